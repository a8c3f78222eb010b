// Derives a fleet's regions, with their sizes and providers, from the rows of an imported cluster list.

import {flatGroup} from "d3-array";
import type {MessageKey} from "../lib/inputs/catalog/messages.js";
import {getProviderMetadata} from "../lib/inputs/catalog/vocabulary.js";
import type {Region} from "../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {sumClustersAndMachinesInProfiles, validateFieldValue} from "../lib/inputs/scenario/parse.js";
import {expandRegionShorthands} from "../lib/inputs/scenario/region-counts.js";
import {
  formatFleetProviders,
  listFleetProviders,
  normalizeRegionProviders
} from "../lib/inputs/scenario/region-providers.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "./messages.js";
import {recognizeProvider} from "./provider-names.js";

/** Matches the letter that makes a region of AWS or Google Cloud a zone, as in us-east-1a or europe-west4-b. */
const ZONE_SUFFIX = /(?<=^[a-z]+-(?:north|south|east|west|central)+-?\d+)-?[a-f]$/;

/**
 * Returns the region settings of the listed clusters, or `undefined` if they do not make a valid list of regions. A
 * region with clusters on two providers becomes two regions. An unrecognized provider is left to the fleet's provider.
 */
export function deriveRegions(clusters: readonly ImportedClusterProfile[]): ScenarioInput | undefined {
  const places = flatGroup(
    clusters,
    ({row}) =>
      row
        .cell("region")
        .replace(/[\s,:@]+/g, " ")
        .trim()
        .replace(ZONE_SUFFIX, ""),
    ({row}) => recognizeProvider(row.cell("provider"))
  ).map(([region, provider, members], _, all) => ({
    name: region && provider && all.filter(([other]) => other === region).length > 1 ? `${region}-${provider}` : region,
    provider,
    ...sumClustersAndMachinesInProfiles(members.map(({profile}) => profile))
  }));
  const checked = validateFieldValue(
    scenarioFields.regions,
    places.map(({name}) => ({name}))
  );
  if ("problem" in checked) return undefined;

  const countByRegion = (key: "clusters" | "machines") =>
    Object.fromEntries(places.map((place) => [place.name, place[key]]));
  const {regions = []} = expandRegionShorthands({
    regions: checked.value as Region[],
    regionClusters: countByRegion("clusters")
  });
  return {
    regions,
    regionMachines: countByRegion("machines"),
    regionProviders: places.flatMap(({name, provider}) => (provider ? `${name}:${provider}` : []))
  };
}

/**
 * Returns notes on the provider column: the providers that were set, and each value that was not recognized or not
 * applied, with the provider that is used instead.
 *
 * @param regions The result of `deriveRegions()`, or `undefined` if the list does not set the regions.
 */
export function describeProviders(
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
  const unknown = values.filter((value) => !recognizeProvider(value)).map((name) => ({name}));
  const recognized = [...new Set(values.flatMap((value) => recognizeProvider(value) ?? []))];
  const unapplied = recognized.filter((id) => !listFleetProviders({provider, regionProviders}).includes(id));
  const blank = regions ? clusters.filter(({row}) => !row.cell("provider")).map(({profile}) => profile) : [];

  const names = (regions ? recognized : unapplied).map((id) => getProviderMetadata(id).name);
  return [
    ...note(regions ? "providers" : "unapplied-providers", names),
    ...note("unknown-providers", listQuotedRowNames(unknown)),
    ...note("blank-providers", listQuotedRowNames(blank))
  ];
}
