// Reads and writes the entries of `regionLocations`. locate.ts adds them once, when a name is entered.

import {memoize} from "../../common/engine/memoize.js";
import {quoteForMessage} from "../../common/text/parse.js";
import type {Coordinates} from "../catalog/distance.js";

/** Where a region is. */
export interface Location extends Coordinates {
  /** The place, such as "Leeds, GB". It is "" for coordinates that the user entered. */
  readonly label: string;
  /** Whether it was matched from the region's name, and not entered. */
  readonly isAutomatic: boolean;
}

/** The entry of a region that must not be located by its name. */
export const UNKNOWN_LOCATION = "unknown";

const MAX_ENTRY_LENGTH = 200;

/** Matches "53.8/-1.5" and "~53.8/-1.5/Leeds/GB". Slashes stand for commas, which separate the entries. */
const LOCATED = /^(~?)(-?\d+(?:\.\d+)?)\/(-?\d+(?:\.\d+)?)(?:\/(.*))?$/;

/** Returns each region's entry: a location, or else text that names a place or is `UNKNOWN_LOCATION`. */
export const parseLocations = memoize(
  (entries: readonly string[]): ReadonlyMap<string, Location | string> =>
    new Map(
      entries.map((entry) => {
        const [region = "", text = ""] = entry.split(":");
        return [region, parseLocation(text) ?? text.replaceAll("/", ", ")];
      })
    )
);

function parseLocation(text: string): Location | undefined {
  const [, tilde, latitude, longitude, label = ""] = LOCATED.exec(text) ?? [];
  if (!latitude) return undefined;
  return {
    latitude: Number(latitude),
    longitude: Number(longitude),
    label: label.replaceAll("/", ", "),
    isAutomatic: tilde === "~"
  };
}

export function formatLocation(region: string, {latitude, longitude, label, isAutomatic}: Location): string {
  return `${region}:${isAutomatic ? "~" : ""}${[latitude, longitude, ...(label ? label.split(/, */) : [])].join("/")}`;
}

/** Lists the entries that the user made. The others follow from the regions' names. */
export const listEnteredLocations = ({
  regionLocations = []
}: {
  readonly regionLocations?: readonly string[];
}): string[] => regionLocations.filter((entry) => !entry.includes(":~"));

/** Names a location, such as "Leeds, GB" or "53.8, -1.5". */
export const nameLocation = ({label, latitude, longitude}: Location): string => label || `${latitude}, ${longitude}`;

/** Writes a location for a spreadsheet, such as "Leeds, GB (53.8, -1.5)". A `~` marks an automatic match. */
export function formatLocationCell(location: Location | string): string {
  if (typeof location === "string") return location === UNKNOWN_LOCATION ? `(${UNKNOWN_LOCATION})` : location;
  const {label, isAutomatic, latitude, longitude} = location;
  return `${label} (${isAutomatic ? "~" : ""}${latitude}, ${longitude})`.trim();
}

/** Returns a region's entry for the text of `formatLocationCell()`, or `undefined` for any other text. */
export function parseLocationCell(region: string, text: string): string | undefined {
  const [, label = "", place = ""] = /^([^():]*)\((.*)\)$/.exec(text) ?? [];
  if (place === UNKNOWN_LOCATION && !label) return `${region}:${place}`;

  const location = parseLocation(place.replace(", ", "/"));
  const entry = location && formatLocation(region, {...location, label: label.trim()});
  return entry && isValidEntry(entry) ? entry : undefined;
}

/** Describes entries, such as "dc1 (Leeds, GB), dc2 (unknown)". */
export const describeLocations = (entries: readonly string[]): string =>
  Array.from(
    parseLocations(entries),
    ([region, place]) => `${region} (${typeof place === "string" ? place : nameLocation(place)})`
  ).join(", ");

/** Checks region:place entries. A list is split at commas, so this rejoins a place such as "Ashburn, VA". */
export function validateLocations(parts: readonly string[]): {value: string[]} | {problem: string} {
  const value: string[] = [];
  for (const part of parts) {
    const previous = part.includes(":") ? undefined : value.pop();
    const [region = "", ...place] = (previous ? `${previous}/${part}` : part).split(":");
    value.push(
      `${region.trim()}:${place
        .join(":")
        .trim()
        .replace(/\s*[,/]\s*/g, "/")}`
    );
  }

  const invalid = value.find((entry) => !isValidEntry(entry));
  if (invalid) {
    const example = "such as dc1:Leeds, or region:latitude/longitude pairs, such as dc1:53.8/-1.5";
    return {problem: `must be region:city pairs, ${example}, got ${quoteForMessage(invalid.replace(/:$/, ""))}`};
  }
  return parseLocations(value).size < value.length ? {problem: "must list each region once"} : {value};
}

function isValidEntry(entry: string): boolean {
  const [region, text = "", ...extra] = entry.split(":");
  if (!region || extra.length || entry.length > MAX_ENTRY_LENGTH || /\p{Cc}/u.test(entry)) return false;

  const location = parseLocation(text);
  return location ? Math.abs(location.latitude) <= 90 && Math.abs(location.longitude) <= 180 : /^\p{L}/u.test(text);
}

/** Returns the entries of both lists. Where both locate a region, the later list wins. */
export function mergeLocations(earlier: readonly string[], later: readonly string[]): string[] {
  const replaced = parseLocations(later);
  return [...earlier.filter((entry) => !replaced.has(entry.split(":")[0] ?? "")), ...later];
}
