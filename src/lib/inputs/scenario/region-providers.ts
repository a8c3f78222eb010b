// Resolves the provider and the price book of each region. A fleet with more than one provider is a hybrid fleet.

import {sum} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {formatList} from "../../common/text/format.js";
import type {PriceBookId} from "../catalog/price-books.js";
import {getProviderPriceBookId, priceBookLabels} from "../catalog/price-books.js";
import {getProviderMetadata} from "../catalog/vocabulary.js";
import type {Region} from "./field-kinds.js";
import type {Scenario, ScenarioInput} from "./fields.js";
import {scenarioFields} from "./fields.js";
import {GLOBAL_REGION} from "./parse.js";
import {resolvePlatformId} from "./platform.js";

type Provider = Scenario["provider"];
type ProviderSettings = Pick<Scenario, "provider" | "regionProviders">;

/** Returns whether a complete scenario has more than one provider. */
export const isHybridFleet = ({regionProviders}: Pick<Scenario, "regionProviders">): boolean =>
  regionProviders.length > 0;

/** Returns whether one hub manages all providers of a hybrid fleet. */
export const usesHybridHub = (scenario: Scenario): boolean =>
  isHybridFleet(scenario) && scenario.hybridManagement === "hub";

/** Converts validated region:provider entries to a map. */
export const parseRegionProviders = (entries: readonly string[] = []): Map<string, Provider> =>
  new Map(entries.map((entry) => entry.split(":") as [string, Provider]));

/** Returns the provider of a region. The global tier runs on the provider of the first region. */
export function getRegionProvider(region: string, scenario: ProviderSettings & Pick<Scenario, "regions">): Provider {
  if (!isHybridFleet(scenario)) return scenario.provider;
  const name = region === GLOBAL_REGION ? (scenario.regions[0]?.name ?? "") : region;
  return parseRegionProviders(scenario.regionProviders).get(name) ?? scenario.provider;
}

/** Lists a fleet's providers, starting with its main provider. */
export const listFleetProviders = ({provider, regionProviders}: ProviderSettings): Provider[] => [
  ...new Set([provider, ...parseRegionProviders(regionProviders).values()])
];

/** Names a fleet's providers, such as "vSphere and AWS". */
export const formatFleetProviders = (scenario: ProviderSettings): string =>
  formatList(listFleetProviders(scenario).map((provider) => getProviderMetadata(provider).name));

/** Returns the price book of a provider's regions. A book that the user chose instead of Auto applies to all regions. */
function selectPriceBookId(
  provider: Provider,
  {provider: main, priceBook}: Pick<Scenario, "provider" | "priceBook">
): PriceBookId {
  return priceBook === getProviderPriceBookId(main) ? getProviderPriceBookId(provider) : priceBook;
}

/** Returns the ID of the price book that prices a region, or the global tier. */
export const getRegionPriceBookId = (region: string, scenario: Scenario): PriceBookId =>
  isHybridFleet(scenario) ? selectPriceBookId(getRegionProvider(region, scenario), scenario) : scenario.priceBook;

/** Lists the price books that a fleet needs, starting with that of its main provider. */
export const listFleetPriceBookIds = (scenario: ProviderSettings & Pick<Scenario, "priceBook">): PriceBookId[] => [
  ...new Set(listFleetProviders(scenario).map((provider) => selectPriceBookId(provider, scenario)))
];

/** Lists the clouds that workload clusters run in. They charge for those clusters' traffic, whatever the price book. */
export const listWorkloadClouds = (scenario: ProviderSettings): PriceBookId[] =>
  listFleetProviders(scenario)
    .map(getProviderPriceBookId)
    .filter((id) => id !== "onprem");

/**
 * Rewrites a scenario so that `regionProviders` lists only the regions that differ from the main provider. The main
 * provider has at least one region, and is on premises if any region is, because lead times and hosts follow it.
 */
export function normalizeRegionProviders(input: ScenarioInput): ScenarioInput {
  if (!input.regionProviders?.length) return input;
  const {provider: stated = scenarioFields.provider.default, regions = scenarioFields.regions.default} = input;
  const named = parseRegionProviders(input.regionProviders);
  const used = regions.map(({name}) => named.get(name) ?? stated);
  const candidates = used.includes(stated) ? [stated, ...used] : used;
  const provider = candidates.find((id) => getProviderPriceBookId(id) === "onprem") ?? candidates[0] ?? stated;
  const regionProviders = regions.flatMap(({name}, index) =>
    used[index] === provider ? [] : `${name}:${used[index]}`
  );
  if (provider === stated) return {...input, regionProviders};

  const {providerVersion: _, priceBook, ...rest} = input;
  const keepsPriceBook = priceBook && priceBook !== getProviderPriceBookId(stated);
  return {...rest, ...(keepsPriceBook && {priceBook}), provider, regionProviders};
}

/** Returns the same fleet as seen by hardware that runs on `provider`. The platform stays that of the whole fleet. */
const viewFromProvider = memoize((scenario: Scenario, provider: Provider): Scenario => {
  if (provider === scenario.provider) return scenario;
  const regionProviders = scenario.regions.flatMap(({name}) => {
    const other = getRegionProvider(name, scenario);
    return other === provider ? [] : `${name}:${other}`;
  });
  return {
    ...scenario,
    provider,
    regionProviders,
    providerVersion: "newest",
    priceBook: selectPriceBookId(provider, scenario),
    platform: resolvePlatformId(scenario)
  };
});

/** Returns the same fleet as seen by hardware that runs in `region`. It is `scenario` itself for a single provider. */
export const viewFromRegion = (region: string, scenario: Scenario): Scenario =>
  isHybridFleet(scenario) ? viewFromProvider(scenario, getRegionProvider(region, scenario)) : scenario;

/** Returns the regions that pass a test, with shares that add up to 1. */
export function selectRegions({regions}: Pick<Scenario, "regions">, test: (name: string) => boolean): Region[] {
  const selected = regions.filter(({name}) => test(name));
  const total = sum(selected, ({share}) => share);
  return selected.map((region) => ({...region, share: region.share / total}));
}

/** Lists the providers whose controllers run on a management cluster of the scenario's main provider. */
export const listManagedProviders = (scenario: ProviderSettings & Pick<Scenario, "hybridManagement">): Provider[] =>
  scenario.hybridManagement === "hub" ? listFleetProviders(scenario) : [scenario.provider];

/** Returns the price book of the provider that hosts the management plane: the hub's, or else the main provider's. */
export const getHostingPriceBookId = (scenario: Scenario): PriceBookId =>
  usesHybridHub(scenario) ? getRegionPriceBookId(scenario.regions[0]?.name ?? "", scenario) : scenario.priceBook;

/**
 * Names where a fleet with several price books runs, such as "on-premises and on AWS". Returns "" for one book, and for
 * a hub outside the main provider.
 */
export function describeHybridHosting(scenario: Scenario): string {
  const ids = listFleetPriceBookIds(scenario);
  return ids.length < 2 || getHostingPriceBookId(scenario) !== scenario.priceBook
    ? ""
    : formatList(ids.map((id) => (id === "onprem" ? "on-premises" : `on ${priceBookLabels[id]}`)));
}
