// Finds where each region of a scenario is, from its settings and the regions of the clouds. It never reads the gazetteer.

import {getProviderPriceBookId, type PriceBookId} from "../catalog/price-books.js";
import {locateCloudRegion, type RegionLocation} from "../catalog/region-names.js";
import type {Catalog} from "../catalog/tables.js";
import type {Region} from "./field-kinds.js";
import {type ScenarioInput, scenarioFields} from "./fields.js";
import {type Location, nameLocation, parseLocations, UNKNOWN_LOCATION} from "./locations.js";
import {withProfileRegions} from "./region-counts.js";
import {parseRegionProviders} from "./region-providers.js";

/** The settings that locate the regions. */
export type PlaceSettings = Pick<ScenarioInput, "regions" | "regionLocations" | "provider" | "regionProviders">;

type NamedRegion = Omit<Region, "share">;

/**
 * Returns a region's location, or `undefined` if it is unknown. An entered location comes first. After that, a region
 * in a cloud is where it is deployed, and a region on premises is where its name says.
 */
export function findLocation(
  {name, priceRegion}: NamedRegion,
  settings: PlaceSettings,
  catalog: Catalog
): Location | RegionLocation | undefined {
  const stored = settings.regionLocations && parseLocations(settings.regionLocations).get(name);
  if (typeof stored === "string") return undefined;
  if (stored && !stored.isAutomatic) return stored;

  const cloud = getCloud(name, settings);
  if (stored && cloud === "onprem") return stored;

  // On premises, only a cloud region's own ID is certain enough.
  const located = locateCloudRegion(priceRegion ?? name, cloud, catalog);
  return located && (cloud !== "onprem" || located.match === "region") ? located.location : stored;
}

/** Returns the cloud that a region's workload clusters run in, or "onprem". */
export function getCloud(
  name: string,
  {provider = scenarioFields.provider.default, regionProviders}: PlaceSettings
): PriceBookId {
  return getProviderPriceBookId(
    (regionProviders?.length && parseRegionProviders(regionProviders).get(name)) || provider
  );
}

/** Names a location, such as "Leeds, GB" or "53.8, -1.5". */
export function labelLocation(location: Location | RegionLocation): string {
  return "place" in location ? location.place : nameLocation(location);
}

/** Returns whether only the gazetteer could locate a name. A cloud region's ID needs none, and "region-2" is no place. */
export const needsLookup = (name: string, catalog: Catalog): boolean =>
  !/^region-\d+$/.test(name) && locateCloudRegion(name, "onprem", catalog)?.match !== "region";

/** Returns whether `locateRegions()` has a name to look up. One region has no round trips, so it needs no location. */
export function needsGazetteer(input: ScenarioInput, catalog: Catalog): boolean {
  const {regions = [], regionLocations = []} = withProfileRegions(input);
  const stored = parseLocations(regionLocations);
  return (
    [...stored.values()].some((entry) => typeof entry === "string" && entry !== UNKNOWN_LOCATION) ||
    (regions.length > 1 && regions.some(({name}) => !stored.has(name) && needsLookup(name, catalog)))
  );
}
