// Maps the regions of a fleet to the regions of a price book.

import {least} from "d3-array";
import type {Formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import type {PriceBook} from "../../inputs/catalog/price-books.js";
import type {PriceRegionRow} from "../../inputs/catalog/price-schemas.js";
import type {Region} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";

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
}

const continents: Readonly<Record<string, PriceRegionRow["continent"]>> = {
  us: "north-america",
  usa: "north-america",
  na: "north-america",
  america: "north-america",
  eu: "europe",
  europe: "europe",
  emea: "europe",
  ap: "asia",
  apac: "asia",
  asia: "asia"
};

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
 * Chooses the price book region for a region of the fleet. Returns `undefined` if the region sets a `priceRegion` that
 * is not recognized.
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
export function getCloudRegionToDeployIn({region, priceRegion, origin}: FleetToPriceRegionMapping): string {
  return origin === "nearest" ? region : priceRegion;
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

  const named = findPlaceByName(priceRegion ?? name, [...book.regions, ...(book.places ?? [])]);
  const priced = named && (book.regions.includes(named) ? named : findNearestByCoordinates(named, book.regions));
  if (priceRegion !== undefined) return at(priced, "nearest");
  if (!priced) return at(book.regions.find(({isDefault}) => isDefault) ?? book.regions[0], "default");
  return at(priced, isDifferentRegion(name, priced) ? "nearest" : "name");
}

/**
 * Returns whether a name such as us-west-1 denotes a cloud region other than the given one. A zone such as us-east-1a
 * counts as its region.
 */
function isDifferentRegion(name: string, {region}: PriceRegionRow): boolean {
  return /\d/.test(name) && !normalizeName(name).startsWith(region);
}

/**
 * Finds the cloud region that a name refers to. The name may be a region, with or without its number, a city or a
 * continent.
 */
function findPlaceByName(name: string, places: readonly PriceRegionRow[]): PriceRegionRow | undefined {
  const normalized = normalizeName(name);
  const continentNamed = inferContinent(normalized);
  return (
    places.find(({region}) => region === normalized) ??
    places.find(({region}) => withoutNumber(region) === withoutNumber(normalized)) ??
    places.find(({place}) => place.toLowerCase().replaceAll(" ", "-") === normalized) ??
    places.find(({continent}) => continent === continentNamed)
  );
}

const normalizeName = (name: string) => name.trim().toLowerCase().replaceAll(/[ _.]/g, "-");

/** Infers the continent from a name such as "apac", or from the prefix of a cloud region such as "ap-south-1". */
function inferContinent(normalized: string): PriceRegionRow["continent"] | undefined {
  const first = /^([a-z]+)(-[a-z]+)+-?\d+$/.exec(normalized)?.[1] ?? normalized;
  return Object.hasOwn(continents, first) ? continents[first] : undefined;
}

/** Strips the number and zone from a region name: "us-east-1a" becomes "us-east", and "eastus2" becomes "eastus". */
function withoutNumber(region: string): string {
  return region.replace(/-?\d+(-?[a-z])?$/, "");
}

type Place = Pick<PriceRegionRow, "latitude" | "longitude">;

/** Returns the place with the shortest great-circle distance to `to`, or `undefined` if the list is empty. */
export function findNearestByCoordinates<P extends Place>(to: Place, places: readonly P[]): P | undefined {
  const distance = ({latitude, longitude}: Place) =>
    greatCircleDistanceFormula.apply(to.latitude, to.longitude, latitude, longitude);
  return least(places, distance);
}
