// Maps the regions of a fleet to the regions of a price book.

import {least} from "d3-array";
import type {Formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import type {PriceBook} from "../../inputs/catalog/price-books.js";
import type {PriceRegionRow} from "../../inputs/catalog/price-schemas.js";
import type {Region} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {locateRegion} from "./region-names.js";

/**
 * Returns the price book region, such as us-east-1, whose prices apply to a named region of the scenario, or
 * `undefined` if none matches. "global" and unknown names are treated as the scenario's first region.
 */
export function findPriceRegion(
  region: string,
  {book, scenario}: {readonly book: PriceBook; readonly scenario: Pick<Scenario, "regions">}
): string | undefined {
  const found = scenario.regions.find(({name}) => name === region) ?? scenario.regions[0];
  return found && mapToPriceRegion(found, book)?.priceRegion;
}

/**
 * How a price book region was chosen: set by the user, matched by name, nearest to a region that has no prices, or the
 * book's default.
 */
type PriceRegionOrigin = "set" | "name" | "nearest" | "default";

/** A region of the fleet, and the price book region whose prices it uses. */
export interface FleetToPriceRegionMapping {
  readonly region: string;
  readonly priceRegion: string;
  /** The location of the price book region, such as Dublin. */
  readonly place: string;
  readonly origin: PriceRegionOrigin;
  /** The cloud region to deploy in, if it borrows the prices of `priceRegion`. */
  readonly cloudRegion?: string;
}

const EARTH_RADIUS_KM = 6_371;

/** The haversine formula for the distance in km between two points, given their coordinates in degrees. */
export const greatCircleDistanceFormula: Formula = {
  prose: "distance",
  names: ["latitude a", "longitude a", "latitude b", "longitude b"],
  format: (latA, lonA, latB, lonB) => `great-circle distance from ${latA}°, ${lonA}° to ${latB}°, ${lonB}°`,
  apply: (latA, lonA, latB, lonB) => {
    const radians = (degrees: number) => (degrees * Math.PI) / 180;
    const half = (from: number, to: number) => Math.sin(radians(to - from) / 2) ** 2;
    const h = half(latA, latB) + Math.cos(radians(latA)) * Math.cos(radians(latB)) * half(lonA, lonB);
    return 2 * EARTH_RADIUS_KM * Math.asin(Math.min(1, Math.sqrt(h)));
  }
};

/**
 * Chooses the price book region for a region of the fleet. Returns `undefined` if the book has no regions.
 */
export function mapToPriceRegion({name, priceRegion}: Region, book: PriceBook): FleetToPriceRegionMapping | undefined {
  return findPlaceCached(book, name, priceRegion);
}

const findPlaceCached = memoize(findPlace);

/**
 * Finds the entry that says which cloud region's prices a fleet region uses. "global" gets the first entry. A region
 * on premises has none.
 */
export function findPriceRegionMapping(
  places: readonly FleetToPriceRegionMapping[],
  region: string
): FleetToPriceRegionMapping | undefined {
  return region === GLOBAL_REGION ? places[0] : places.find((place) => place.region === region);
}

/**
 * Returns the cloud region to deploy in, which is normally the region whose prices are used. If the user's region
 * borrows its nearest neighbor's prices, the result is still the user's region.
 */
export function getCloudRegionToDeployIn({cloudRegion, priceRegion}: FleetToPriceRegionMapping): string {
  return cloudRegion ?? priceRegion;
}

function findPlace(
  book: PriceBook,
  name: string,
  priceRegion: string | undefined
): FleetToPriceRegionMapping | undefined {
  const at = (row: PriceRegionRow | undefined, origin: PriceRegionOrigin) =>
    row && {region: name, priceRegion: row.region, place: row.place, origin};
  const exactMatch = book.regions.find(({region}) => region === priceRegion);
  if (exactMatch) return at(exactMatch, "set");

  const located = locateRegion(priceRegion ?? name, book);
  if (!located) return at(book.regions.find(({isDefault}) => isDefault) ?? book.regions[0], "default");

  const {location, match} = located;
  const own = book.regions.find(({region}) => region === location.region);
  if (own && match !== "similar") return at(own, priceRegion === undefined ? "name" : "set");

  const nearest = own ?? findNearestByCoordinates(location, book.regions);
  const isOwnCloud = location.id.startsWith(`${book.id}/`);
  // A place in another cloud, such as "westeurope" on AWS, only says roughly where to deploy.
  const isArea = priceRegion === undefined && !/\d/.test(name) && !isOwnCloud;
  if (isArea) return at(nearest, "name");

  const place = at(nearest, "nearest");
  return place && {...place, cloudRegion: isOwnCloud && match !== "similar" ? location.region : (priceRegion ?? name)};
}

type Place = Pick<PriceRegionRow, "latitude" | "longitude">;

/** Returns the place with the shortest great-circle distance to `to`, or `undefined` if the list is empty. */
export function findNearestByCoordinates<P extends Place>(to: Place, places: readonly P[]): P | undefined {
  const distance = ({latitude, longitude}: Place) =>
    greatCircleDistanceFormula.apply(to.latitude, to.longitude, latitude, longitude);
  return least(places, distance);
}
