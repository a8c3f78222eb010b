// Turns the places that a fleet list names into regions: one name for each, with a location, and no more than a plan has.

import {flatGroup, group, groups, sum} from "d3-array";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import {labelPlace} from "../../lib/inputs/catalog/gazetteer.js";
import type {MessageKey} from "../../lib/inputs/catalog/messages.js";
import type {Place} from "../../lib/inputs/catalog/place-schemas.js";
import {
  formatLocation,
  listEnteredLocations,
  parseLocationCell,
  parseLocations
} from "../../lib/inputs/scenario/locations.js";
import {MAX_REGIONS} from "../../lib/inputs/scenario/region-fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {findCloudRegion, findPlaceKey, findState, type Geography} from "./geography.js";
import {recognizeProvider} from "./provider-names.js";
import {regroupSites, type Site} from "./region-limit.js";
import {mergeSpellings, toRegionName} from "./region-spellings.js";

export interface PlacedClusters {
  /** The clusters in their original order, each with the final name of its region. */
  readonly clusters: readonly ImportedClusterProfile[];
  /** The entries of `regionLocations` that the City, State and Country columns give. */
  readonly locations: readonly string[];
  readonly notes: readonly string[];
  /** The note on regions that were left out, if any were. */
  readonly omissions: readonly string[];
}

interface Entry {
  readonly cluster: ImportedClusterProfile;
  region: string;
  readonly city: string;
  readonly state: string;
  readonly country: string;
}

export function placeClusters(
  clusters: readonly ImportedClusterProfile[],
  tables: InventoryImportLookupTables,
  {scenario = {}, geography, keepsRegions}: InventoryImportOptions
): PlacedClusters {
  const describe = (id: MessageKey<"clusters">, params: MessageParams) =>
    formatInventoryImportMessage(tables, `clusters/${id}`, params);
  const readNames = (field: string) => clusters.map(({row}) => toRegionName(row.cell(field)));
  const names = readNames("region");
  const spellings = mergeSpellings(names, scenario.regions?.map(({name}) => name) ?? [], geography);
  const countries = readNames("country");
  const countrySpellings = mergeSpellings(countries, [], geography);
  const entries = clusters.map(
    (cluster, index): Entry => ({
      cluster,
      region: spellings.get(names[index] ?? "") ?? "",
      city: cluster.row.cell("city"),
      state: toRegionName(cluster.row.cell("state")),
      country: countrySpellings.get(countries[index] ?? "") ?? ""
    })
  );

  const respelled = groups(
    [...spellings].filter(([name, used]) => name !== used),
    ([, used]) => used
  );
  const notes = respelled.map(([region, pairs]) =>
    describe("spellings", {region, names: listQuotedRowNames(pairs.map(([name]) => ({name})))})
  );
  if (geography) separateNamesakes(entries, geography);

  const omissions: string[] = [];
  const bySite = flatGroup(
    entries.filter(({region}) => region),
    ({region}) => region,
    ({cluster}) => recognizeProvider(cluster.row.cell("provider"))
  );
  if (bySite.length > MAX_REGIONS && !keepsRegions) {
    const sites = bySite.map(
      ([name, provider, members]): Site => ({
        name,
        provider,
        country: findShared(members, "country"),
        clusters: sum(members, ({cluster}) => cluster.profile.clusters),
        location: geography && (findCloudRegion(name, geography) ?? locate(name, members, geography))
      })
    );
    const {method, regions} = regroupSites(sites);
    for (const [index, site] of sites.entries())
      for (const entry of bySite[index]?.[2] ?? []) entry.region = regions.get(site) ?? "";

    const moved = listQuotedRowNames(sites.filter((site) => regions.get(site) !== site.name));
    const params = {sites: sites.length, max: MAX_REGIONS, regions: new Set(regions.values()).size, names: moved};
    (method === "largest" ? omissions : notes).push(describe(`by-${method}`, params));
  }

  const byRegion = [...group(entries, ({region}) => region)];
  const readExported = ([name, members]: (typeof byRegion)[number]) =>
    name ? parseLocationCell(name, findShared(members, "city")) : undefined;
  const located = byRegion.flatMap(([name, members]) => {
    if (readExported([name, members])) return [];
    const isDescribed = name && members.some(({city, state, country}) => city || state || country);
    const place = isDescribed && geography && !findCloudRegion(name, geography) && locate(name, members, geography);
    return place ? {name, place} : [];
  });
  const isCountry = (name: string) => geography && findPlaceKey(name, geography);
  const entered = parseLocations(listEnteredLocations(scenario));
  const rough = located.filter(({name, place}) => place.kind === "country" && !isCountry(name) && !entered.has(name));
  if (rough.length) notes.push(describe("country-only", {names: listQuotedRowNames(rough)}));

  const locations = [
    ...byRegion.flatMap((region) => readExported(region) ?? []),
    ...located.map(({name, place}) => formatLocation(name, {...place, label: labelPlace(place), isAutomatic: true}))
  ];
  return {clusters: entries.map(({cluster, region}) => ({...cluster, region})), locations, notes, omissions};
}

function findShared(entries: readonly Entry[], key: "city" | "state" | "country"): string {
  const values = new Set(entries.map((entry) => entry[key]).filter(Boolean));
  return values.size === 1 ? ([...values][0] ?? "") : "";
}

/** Finds a region by its city, or else by its name, its state or its country. Those two settle a tie between cities. */
function locate(name: string, members: readonly Entry[], geography: Geography): Place | undefined {
  const {findPlace} = geography;
  const country = findShared(members, "country");
  const state = findState(findShared(members, "state"), geography, country ? [country] : undefined);
  const area = state ? `${state.state}, ${state.country}` : country;
  const find = (text: string) =>
    text ? findPlace(area && text !== area ? `${text}, ${area}` : text).place : undefined;
  const found = [find(findShared(members, "city")), find(name), state ?? find(country)].flatMap((place) => place ?? []);
  return (
    found.find(({kind}) => kind !== "country" && kind !== "state") ??
    found.find(({kind}) => kind !== "country") ??
    found[0]
  );
}

/** Adds the state or country to a name that stands for a city in each of several, such as Birmingham. */
function separateNamesakes(entries: readonly Entry[], {findPlace}: Geography): void {
  const isCity = (text: string) => ["city", "namesake"].includes(findPlace(text).place?.kind ?? "");
  for (const key of ["country", "state"] as const)
    for (const [name, members] of groups(entries, ({region}) => region)) {
      const areas = [...new Set(members.map((entry) => entry[key]))];
      // A region that spans several states has no city of its name. The gazetteer lacks many a small namesake.
      const cities = areas.filter((area) => isCity(`${name}, ${area}`));
      const isSplit =
        key === "state" ? cities.length > 0 && members.every(({city}) => !city) : cities.length === areas.length;
      if (name && areas.length > 1 && areas.every(Boolean) && isSplit)
        for (const entry of members) entry.region = toRegionName(`${name} ${entry[key]}`);
    }
}
