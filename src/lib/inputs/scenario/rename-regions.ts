// Keeps the prices and the location of a renamed region, so that a rename changes no figure.

import type {PriceBookId} from "../catalog/price-books.js";
import {findDefaultRegion, locateCloudRegion, namesContinent} from "../catalog/region-names.js";
import type {Catalog} from "../catalog/tables.js";
import type {Region} from "./field-kinds.js";
import {type ScenarioInput, scenarioFields} from "./fields.js";
import {formatLocation, parseLocations} from "./locations.js";
import {findLocation, getCloud, labelLocation, needsLookup} from "./region-places.js";
import {resolvePriceBookId} from "./scenario.js";

/** A region before and after an edit. */
type Rename = readonly [before: Region, after: Region];

const getRegions = ({regions = scenarioFields.regions.default}: ScenarioInput) => regions;

/** Returns the price book that prices a region. A management plane can run in a cloud that is not the fleet's provider. */
export function getRegionBook(name: string, input: ScenarioInput): PriceBookId {
  const book = resolvePriceBookId(input);
  return book === resolvePriceBookId({...input, priceBook: "auto"}) ? getCloud(name, input) : book;
}

/** Lists the regions that have a new name in the same position. */
export function listRenames(before: ScenarioInput, after: ScenarioInput): Rename[] {
  const old = getRegions(before);
  const regions = getRegions(after);
  if (old === regions || old.length !== regions.length) return [];
  return regions.flatMap((region, index) =>
    old.some(({name}) => name === region.name) ? [] : [[old[index] as Region, region] as const]
  );
}

/**
 * Returns `after` with the price regions and locations that the old names gave. A new name that is itself a cloud region
 * replaces them.
 */
export function keepPlaces(before: ScenarioInput, after: ScenarioInput, catalog: Catalog): ScenarioInput {
  const renames = listRenames(before, after);
  if (!renames.length) return after;

  const regions = getRegions(after).map((region) => {
    const rename = renames.find(([, renamed]) => renamed === region);
    return rename ? keepPriceRegion(rename, after, catalog) : region;
  });
  const isCloudName = (name: string) => locateCloudRegion(name, "onprem", catalog)?.match === "region";
  const kept = (after.regionLocations ?? []).filter(
    (entry) => !renames.some(([, {name}]) => isCloudName(name) && entry.startsWith(`${name}:~`))
  );

  // A cloud region's ID has no entry that could follow the new name.
  const added = renames.flatMap(([old, {name}]) => {
    const location = regions.length > 1 && !needsLookup(old.name, catalog) && findLocation(old, before, catalog);
    if (!location || isCloudName(name) || parseLocations(kept).has(name)) return [];
    return formatLocation(name, {...location, label: labelLocation(location), isAutomatic: true});
  });
  return {
    ...after,
    regions,
    ...((added.length > 0 || after.regionLocations) && {regionLocations: [...kept, ...added]})
  };
}

function keepPriceRegion([old, region]: Rename, input: ScenarioInput, catalog: Catalog): Region {
  // A hub on premises still pays the region's own cloud for traffic.
  const book = getRegionBook(region.name, input);
  const cloud = book === "onprem" ? getCloud(region.name, input) : book;
  if (cloud === "onprem" || region.priceRegion !== old.priceRegion) return region;

  const findId = (name: string) => locateCloudRegion(name, cloud, catalog)?.location.region;
  const oldId = findId(old.name);
  const id = findId(region.name);
  if (region.priceRegion) {
    const {priceRegion, ...unpinned} = region;
    const namesOther = id !== undefined && id !== oldId && !namesContinent(region.name);
    return namesOther || region.name === priceRegion ? unpinned : region;
  }

  const isPriced = oldId && oldId !== findDefaultRegion(cloud, catalog)?.region;
  return isPriced && !id ? {...region, priceRegion: oldId} : region;
}

/** Returns the cloud region that prices each region, or "" for one on premises. */
export function listPriceRegions(input: ScenarioInput, catalog: Catalog): string[] {
  return getRegions(input).map(({name, priceRegion = name}) => {
    const cloud = getRegionBook(name, input);
    if (cloud === "onprem") return "";
    return (
      (locateCloudRegion(priceRegion, cloud, catalog)?.location ?? findDefaultRegion(cloud, catalog))?.region ?? ""
    );
  });
}
