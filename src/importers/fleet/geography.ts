// Looks up the places that a fleet list names, in the gazetteer and among the regions of the clouds.

import type {Coordinates} from "../../lib/inputs/catalog/distance.js";
import {type PlaceFinder, toPlaceKey} from "../../lib/inputs/catalog/gazetteer.js";
import type {Place} from "../../lib/inputs/catalog/place-schemas.js";
import {priceBookIds} from "../../lib/inputs/catalog/price-books.js";
import {locateCloudRegion} from "../../lib/inputs/catalog/region-names.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";

export interface Geography {
  readonly findPlace: PlaceFinder;
  readonly catalog: Catalog;
}

/** Returns the coordinates of a cloud region, given its ID. */
export function findCloudRegion(name: string, {catalog}: Geography): Coordinates | undefined {
  const found = locateCloudRegion(name, "onprem", catalog);
  return found?.match === "region" ? found.location : undefined;
}

/** Returns whether a name is that of a place, even if several places have it. */
export function isPlace(name: string, geography: Geography): boolean {
  const {place, suggestions} = geography.findPlace(name);
  const isNamesake = suggestions.some((other) => toPlaceKey(other.name) === toPlaceKey(name));
  return Boolean(place ?? findCloudRegion(name, geography)) || isNamesake;
}

/** Lists the IDs that a display name such as "US East (N. Virginia)" has in each cloud. */
export function listCloudIds(name: string, {catalog}: Geography): string[] {
  if (!/^\(.+\) .|. \(.+\)$/.test(name)) return [];
  return priceBookIds.flatMap((id) => {
    const found = locateCloudRegion(name, id, catalog);
    return found && found.match !== "similar" ? found.location.region : [];
  });
}

/** Returns a key that a city or country shares with its other names, such as "München" and "Munich". */
export function findPlaceKey(name: string, {findPlace}: Geography): string | undefined {
  const {place} = /\d/.test(name) ? {place: undefined} : findPlace(name);
  if (!place || place.kind === "area" || place.kind === "state") return undefined;
  const names = [place.name, ...place.aliases.split("|"), place.kind === "country" ? place.country : ""];
  return names.map(toPlaceKey).includes(toPlaceKey(name))
    ? `${place.name}, ${place.state}, ${place.country}`
    : undefined;
}

/** Returns the state or province that a name or a code such as "GA" stands for. The gazetteer has those of two countries. */
export const findState = (name: string, {findPlace}: Geography, countries = ["US", "Canada"]): Place | undefined =>
  countries.map((country) => findPlace(`x, ${name}, ${country}`).place).find((place) => place?.kind === "state");

/** Returns the cloud that has a region with some ID. */
export function findCloud(name: string, {catalog}: Geography): string | undefined {
  const id = [...catalog.cloudRegions.priced, ...catalog.cloudRegions.unpriced].find((row) =>
    row.id.endsWith(`/${name}`)
  )?.id;
  return id?.split("/")[0];
}
