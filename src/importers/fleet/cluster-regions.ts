// Derives a fleet's regions, with their sizes and providers, from the rows of an imported cluster list.

import {flatGroup, greatest, groups, least, sort} from "d3-array";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import {
  genericProviderId,
  getProviderMetadata,
  type InfrastructureProviderId
} from "../../lib/inputs/catalog/vocabulary.js";
import type {ClusterProfile, Region} from "../../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {countClusters} from "../../lib/inputs/scenario/fleet/profiles.js";
import {validateFieldValue} from "../../lib/inputs/scenario/parse.js";
import {expandRegionShorthands} from "../../lib/inputs/scenario/region-counts.js";
import {
  formatFleetProviders,
  listFleetProviders,
  normalizeRegionProviders
} from "../../lib/inputs/scenario/region-providers.js";
import {listChosenHubs} from "../../lib/inputs/scenario/region-references.js";
import {nameHardwareRegion} from "../../lib/inputs/scenario/unnamed-region.js";
import type {InventoryImportOptions, ParsedInventoryTable} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {PLACEHOLDER} from "./columns.js";
import {namesControlPlaneKind} from "./control-plane-types.js";
import {selectsProvider} from "./place-columns.js";
import {recognizeProvider} from "./provider-names.js";
import {toRegionName} from "./region-spellings.js";

/** The provider and region settings that a list implies, with notes for the user. */
export interface FleetLocation {
  readonly settings: ScenarioInput | undefined;
  readonly notes: readonly string[];
  readonly regionOf: DerivedRegions["regionOf"] | undefined;
  /** The note for a region column that neither sets the regions nor matches those of the plan. */
  readonly unapplied?: string;
  /** Whether the regions were dropped, because they are too many once each provider has its own. */
  readonly hasTooManyRegions?: boolean | undefined;
}

interface DerivedRegions {
  /** The regions with their shares of the clusters, and their providers. */
  readonly settings: Required<Pick<ScenarioInput, "regions" | "regionProviders">>;
  readonly regionOf: ReadonlyMap<ClusterProfile, string>;
}

/** Reads the region and provider columns of a table. */
export function locateRows(
  clusters: readonly ImportedClusterProfile[],
  table: Pick<ParsedInventoryTable, "has">,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): FleetLocation {
  const {scenario = {}, keepsRegions} = options;
  const placements = clusters.map(readPlacement).filter(({region}) => region);
  const isExported = table.has("growth") && table.has("largestWorkers");
  const namesProviders = clusters.every(
    (cluster) => (isExported || cluster.row.isManaged || cluster.isUnlisted) && readPlacement(cluster).provider
  );
  if (!placements.length && namesProviders && selectsProvider(options)) {
    const {settings = {}, regionOf} = detectLocation(clusters, false);
    const isSet = !settings.regions && settings.provider === scenario.provider;
    const notes = isSet ? [] : describeProviders(clusters, settings, scenario, tables);
    return {settings: adoptRegions(settings, scenario), regionOf, notes};
  }

  const derived = deriveRegions(placements);

  // An exported fleet table starts with its home, and omits the regions that have no rows of their own.
  const keeps = {
    keepsOthers: placements.length < clusters.length || isExported,
    keepsOrder: isExported || scenario.placement === "balanced"
  };
  const settings = derived && !keepsRegions ? adoptRegions(derived.settings, scenario, keeps) : undefined;

  const params = {regions: settings?.regions?.map(({name}) => name)};
  const id = settings ? "regions" : "kept-regions";
  const note = formatInventoryImportMessage(tables, `clusters/${id}`, params);
  const names = listQuotedRowNames(
    clusters.flatMap((cluster) => (readPlacement(cluster).region ? [] : cluster.profile))
  );
  return {
    settings,
    regionOf: derived?.regionOf,
    hasTooManyRegions: !derived && placements.length > 0 && !keepsRegions,
    notes: [
      ...(settings ? [note] : []),
      ...(settings && names.length ? [formatInventoryImportMessage(tables, "clusters/spread", {names})] : []),
      ...(table.has("provider") ? describeProviders(clusters, settings, scenario, tables) : [])
    ],
    ...(keepsRegions && placements.length > 0 && {unapplied: note})
  };
}

/**
 * Returns the regions to store for a list. Those that the plan has keep their order, prices and provider. The rows give
 * each region's size, so the list's shares are not stored.
 */
function adoptRegions(
  listed: ScenarioInput,
  scenario: ScenarioInput,
  {keepsOthers = false, keepsOrder = false} = {}
): ScenarioInput {
  const {regions: found, regionProviders = []} = listed;
  if (!found) return listed;

  const {regions: own = []} = expandRegionShorthands(scenario);
  const isIn = (regions: readonly Region[]) => (region: Region) => regions.some(({name}) => name === region.name);
  const added = found.filter((region) => !isIn(own)(region));
  // A first import makes its largest region the home. A hub stays, or is added, even if the list has no clusters there.
  const isFirst = !keepsOrder && added.length === found.length;
  const hubs = listChosenHubs(scenario);
  const listedRegions = [
    ...own.filter((region) => isIn(found)(region) || hubs.includes(region.name)),
    ...(isFirst ? startWithLargest(added) : added)
  ];
  const isNew = (hub: string) => listedRegions.every(({name}) => name.toLowerCase() !== hub.toLowerCase());
  const all = [...listedRegions, ...hubs.filter(isNew).map((name) => ({name}))];
  // Rows without a region are spread by the shares, and must not go to a site that has no clusters.
  const isEmpty = ({name}: Pick<Region, "name">) =>
    keepsOthers && found.some((region) => region.name === name && !region.share);
  const share = 1 / all.filter((region) => !isEmpty(region)).length;
  const regions =
    keepsOthers && !added.length ? own : all.map((region) => ({...region, share: isEmpty(region) ? 0 : share}));

  const isStated = listed.provider !== undefined || regionProviders.length > 0;
  const kept = scenario.regionProviders?.filter((entry) => regions.some(({name}) => entry.startsWith(`${name}:`)));
  const hardware = nameHardwareRegion(scenario, regions);
  return {...hardware, ...listed, regions, regionProviders: isStated ? regionProviders : (kept ?? [])};
}

function startWithLargest(regions: readonly Region[]): Region[] {
  const home = least(regions, (a, b) => b.share - a.share || a.name.localeCompare(b.name));
  return sort(regions, (region) => region !== home);
}

/** Reads the providers and regions that Kubernetes objects name. Unlike a column, a provider applies without regions. */
export function locateObjects(
  clusters: readonly ImportedClusterProfile[],
  table: Pick<ParsedInventoryTable, "has">,
  tables: InventoryImportLookupTables,
  {scenario = {}, suggestsFlags}: InventoryImportOptions
): FleetLocation {
  const describe = (id: MessageKey<"clusters">, params: MessageParams) =>
    formatInventoryImportMessage(tables, `clusters/${id}`, params);
  const {settings, main, unplaced, hasTooManyRegions, regionOf} = detectLocation(clusters, true);
  const regions = settings?.regions?.map(({name}) => name);
  const placementNotes = groups(unplaced, ({region}) => region).map(([region, members]) =>
    describe("unplaced", {region, names: listQuotedRowNames(members)})
  );

  if (!settings || !main) {
    const used = formatFleetProviders({provider: scenarioFields.provider.default, regionProviders: [], ...scenario});
    // The CLI reports a missing provider when it knows the whole scenario.
    const missing = suggestsFlags || table.has("provider") ? [] : [describe("no-provider", {used})];
    return {settings, regionOf, notes: [...missing, ...describeProviders(clusters, undefined, scenario, tables)]};
  }

  if (suggestsFlags) return {settings: undefined, regionOf, notes: placementNotes, hasTooManyRegions};

  const regionNotes = regions ? [describe("regions", {regions})] : [];
  return {
    settings: adoptRegions(settings, scenario),
    hasTooManyRegions,
    regionOf,
    notes: [...regionNotes, ...placementNotes, ...describeProviders(clusters, settings, {provider: main}, tables)]
  };
}

interface DetectedLocation {
  readonly settings: ScenarioInput | undefined;
  /** The provider of most clusters. */
  readonly main?: InfrastructureProviderId;
  /** The clusters that name no region, each with the region that it is counted in. */
  readonly unplaced: readonly {readonly name: string; readonly region: string}[];
  readonly hasTooManyRegions?: boolean;
  readonly regionOf?: FleetLocation["regionOf"];
}

/** A cluster with its region, which is "" if unknown, and its provider, if Headroom recognizes it. */
interface Placement {
  readonly profile: ClusterProfile;
  readonly region: string;
  readonly provider: InfrastructureProviderId | undefined;
}

const readPlacement = ({row, profile, region = "", isUnlisted}: ImportedClusterProfile): Placement => ({
  profile,
  region,
  provider: isUnlisted ? genericProviderId : recognizeProvider(row.cell("provider"))
});

/**
 * Marks the clusters whose provider is not listed. A table's column can also hold a remark such as "On premises", so
 * there the plan's own provider comes first, if the user chose one.
 */
export function markUnlisted(
  clusters: readonly ImportedClusterProfile[],
  isFromObjects: boolean,
  {provider}: ScenarioInput
): readonly ImportedClusterProfile[] {
  if (provider && !isFromObjects) return clusters;

  const values = [...new Set(clusters.map(({row}) => row.cell("provider")))];
  const unknown = values.filter((text) => !recognizeProvider(text));
  // A Docker cluster beside real ones is a sandbox, which needs no management cluster of its own.
  const isSandbox = (text: string) => /^docker/i.test(text) && unknown.length < values.length;
  const unlisted = new Set(
    unknown.filter((text) => !PLACEHOLDER.test(text) && !namesControlPlaneKind(text) && !isSandbox(text))
  );
  return clusters.map((cluster) =>
    unlisted.has(cluster.row.cell("provider")) ? {...cluster, isUnlisted: true} : cluster
  );
}

/** Returns the value that most placements have, ignoring those that have none. */
function findCommonest<Key extends "region" | "provider">(
  placements: readonly Placement[],
  key: Key
): Placement[Key] | undefined {
  const byValue = groups(
    placements.filter((placement) => placement[key]),
    (placement) => placement[key]
  );
  return greatest(byValue, ([, members]) => members.length)?.[0];
}

/**
 * Returns the provider and regions that match a list, unless it names no provider. A cluster without a provider gets
 * the commonest one, and a cluster without a region gets its provider's commonest.
 *
 * @param usesRegions Whether to read the regions. Without them, each provider of a hybrid fleet is one region.
 */
export function detectLocation(clusters: readonly ImportedClusterProfile[], usesRegions: boolean): DetectedLocation {
  const stated = clusters.map(readPlacement);
  const main = findCommonest(stated, "provider");
  if (!main) return {settings: undefined, unplaced: []};

  const byProvider = groups(stated, ({provider = main}) => provider);
  const unplaced: {name: string; region: string}[] = [];
  const placements = byProvider.flatMap(([provider, members]) => {
    const commonest = usesRegions ? findCommonest(members, "region") : undefined;
    return members.map(({profile, region}): Placement => {
      if (!commonest) return {profile, provider, region: byProvider.length > 1 ? provider : ""};
      if (!region) unplaced.push({name: profile.name, region: commonest});
      return {profile, provider, region: region || commonest};
    });
  });

  const {settings: regions, regionOf} = deriveRegions(placements) ?? {};
  if (!regions && usesRegions)
    return {...detectLocation(clusters, false), hasTooManyRegions: stated.some(({region}) => region)};

  const {provider = main, regionProviders = []} = normalizeRegionProviders({provider: main, ...regions});
  const sorted = regions && {regions: startWithLargest(regions.regions)};
  return {settings: {...sorted, provider, regionProviders}, regionOf, main, unplaced};
}

/**
 * Returns the region settings of the listed clusters, or `undefined` if they do not make a valid list of regions. A
 * region with clusters on two providers becomes two regions. An unrecognized provider is left to the fleet's provider.
 */
function deriveRegions(placements: readonly Placement[]): DerivedRegions | undefined {
  const places = flatGroup(
    placements,
    ({region}) => region,
    ({provider}) => provider
  ).map(([region, provider, members], _, all) => ({
    name:
      region && provider && all.filter(([other]) => other === region).length > 1
        ? toRegionName(`${region}-${provider}`)
        : region,
    provider,
    profiles: members.map(({profile}) => profile)
  }));
  const checked = validateFieldValue(
    scenarioFields.regions,
    places.map(({name}) => ({name}))
  );
  if ("problem" in checked) return undefined;

  const total = countClusters(placements.map(({profile}) => profile));
  return {
    settings: {
      regions: places.map(({name, profiles}) => ({name, share: total ? countClusters(profiles) / total : 1})),
      regionProviders: places.flatMap(({name, provider}) => (provider ? `${name}:${provider}` : []))
    },
    regionOf: new Map(places.flatMap(({name, profiles}) => profiles.map((profile) => [profile, name] as const)))
  };
}

/**
 * Returns notes on the provider column: the providers that were set, and each value that was not recognized or not
 * applied, with the provider that is used instead.
 *
 * @param regions The result of `deriveRegions()`, or `undefined` if the list does not set the regions.
 */
function describeProviders(
  clusters: readonly ImportedClusterProfile[],
  regions: ScenarioInput | undefined,
  scenario: ScenarioInput,
  tables: InventoryImportLookupTables
): string[] {
  // Imported regions replace the scenario's, so only its main provider remains.
  const fallback = regions ? {...scenario, regionProviders: []} : normalizeRegionProviders(scenario);
  const {provider = scenarioFields.provider.default, regionProviders = []} = fallback;
  const used = formatFleetProviders({provider, regionProviders});
  const note = (id: MessageKey<"clusters">, names: readonly string[]) =>
    names.length ? [formatInventoryImportMessage(tables, `clusters/${id}`, {names, used})] : [];

  const values = [...new Set(clusters.map(({row}) => row.cell("provider")))].filter(Boolean);
  const unlisted = new Set(
    clusters.flatMap(({row, isUnlisted}) => (isUnlisted && regions ? row.cell("provider") : []))
  );
  const unknown = values.filter((value) => !recognizeProvider(value) && !unlisted.has(value)).map((name) => ({name}));
  const recognized = [...new Set(values.flatMap((value) => recognizeProvider(value) ?? []))];
  const unapplied = recognized.filter((id) => !listFleetProviders({provider, regionProviders}).includes(id));
  const blank = regions ? clusters.filter(({row}) => !row.cell("provider")).map(({profile}) => profile) : [];

  const names = (regions ? recognized : unapplied).map((id) => getProviderMetadata(id).name);
  return [
    ...note(regions ? "providers" : "unapplied-providers", names),
    ...note("other-provider", listQuotedRowNames(Array.from(unlisted, (name) => ({name})))),
    ...note("unknown-providers", listQuotedRowNames(unknown)),
    ...note("blank-providers", [...new Set(listQuotedRowNames(blank))])
  ];
}
