// Finds the place that a name such as "Leeds DC2" refers to. A wrong location is worse than none, so a place applies only
// if it accounts for every word of the name.

import {group} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {lazy} from "../../common/engine/value.js";
import {measureDistanceKm} from "./distance.js";
import type {Place} from "./place-schemas.js";

export interface PlaceMatch {
  /** It is `undefined` if the name is unknown or ambiguous. */
  readonly place: Place | undefined;
  /** The places that the name could mean, if none applies. */
  readonly suggestions: readonly Place[];
}

export type PlaceFinder = (name: string) => PlaceMatch;

/** Words that say nothing about location. */
const FILLER = new Set(
  `dc rz cpd az dr hq pop colo site data center centre datacenter datacentre region zone hall campus office plant factory
  branch store stores prod production dev test qa uat staging lab edge core primary secondary backup main onprem equinix
  north south east west central a b c`.split(/\s+/)
);
/** The country codes that apply alone. Others are often states, metros or departments, such as CA, SV and IT. */
const CLEAR_COUNTRY_CODES = new Set("us gb de fr nl es pl ch dk fi ie cz jp kr sg hk au nz br mx za cn".split(" "));
const LETTERS: Readonly<Record<string, string>> = {ø: "o", ł: "l", ß: "ss", æ: "ae", ı: "i", đ: "d"};
const DIRECTION = /^(north|south|east|west)$/;
const MAX_NAME_WORDS = 6;

/** Places within this distance count as the same. */
export const NEAR_KM = 200;
/** An area such as "EMEA" contains the places within this distance of its main city. */
const AREA_KM = 6_400;

function toWords(name: string): string[] {
  const plain = name
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .replace(/[øłßæıđ]/g, (letter) => LETTERS[letter] ?? letter);
  return (plain.match(/\p{L}+/gu) ?? []).map((word) => (word === "saint" ? "st" : word));
}

/** Reduces a name to its letters, so that "Saint-Étienne" and "st etienne" are equal. */
export const toPlaceKey = (name: string): string => toWords(name).join("");

/** Names a place in a way that finds it again, such as "Portland, ME, US" or "Germany". */
export function labelPlace({kind, name, state, country}: Place): string {
  const parts = {area: [name.toUpperCase()], country: [name], state: [name, country]}[kind as string];
  return (parts ?? [name, state, country]).filter(Boolean).join(", ");
}

/** Consecutive words of a name that are a place's name, alias or code. */
interface Mention {
  readonly place: Place;
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

const indexPlaces = memoize((places: readonly Place[]) =>
  group(
    places.flatMap((place) => listKeys(place).map((key) => ({key, place}))),
    ({key}) => key
  )
);

/** Returns a function that matches names with a gazetteer, which it loads and indexes on first use. */
export function createPlaceFinder(loadPlaces: () => readonly Place[]): PlaceFinder {
  const getIndex = lazy(() => indexPlaces(loadPlaces()));

  return (name) => {
    const words = toWords(name);
    const mentions = words.flatMap((_, start) =>
      words.slice(start, start + MAX_NAME_WORDS).flatMap((_, length) => {
        const end = start + length + 1;
        return (getIndex().get(words.slice(start, end).join("")) ?? []).map((entry) => ({...entry, start, end}));
      })
    );
    const candidates = mentions.filter((mention) => isCandidate(mention, mentions, name));

    const explained = candidates.filter((mention) => explainsName(mention, mentions, words)).map(({place}) => place);
    const place = explained.length ? pickIfAlike(explained) : findStandIn(name, mentions, words);
    const suggestions = explained.length ? explained : candidates.map((mention) => mention.place);
    return {place, suggestions: place ? [] : [...new Set(suggestions)]};
  };
}

function listKeys({kind, name, aliases, country, state}: Place): string[] {
  const code = kind === "country" ? country : kind === "state" ? state : "";
  return [name, ...aliases.split("|"), code].filter(Boolean).map(toPlaceKey);
}

const covers = ({start, end}: Mention, position: number) => start <= position && position < end;

const isPartOf = (a: Mention, b: Mention) => b.start <= a.start && a.end <= b.end && b.end - b.start > a.end - a.start;

const isCode = ({key, place}: Mention) => key === place.state.toLowerCase() || key === place.country.toLowerCase();

/** Returns whether a mention can locate a region, instead of only qualifying another mention. */
function isCandidate(mention: Mention, all: readonly Mention[], name: string): boolean {
  // Two letters with a number are often a facility: CH2 is in Chicago.
  const isClearCode = mention.place.kind === "country" && CLEAR_COUNTRY_CODES.has(mention.key) && !/\d/.test(name);
  return (
    !FILLER.has(mention.key) && (!isCode(mention) || isClearCode) && !all.some((other) => isPartOf(mention, other))
  );
}

/** Returns whether each word beside a mention is filler, or a place that contains it. */
function explainsName(mention: Mention, all: readonly Mention[], words: readonly string[]): boolean {
  const {kind} = mention.place;
  const context = all.filter(({start, place}) => !covers(mention, start) && contains(place, mention.place));
  if (kind === "namesake" && context.every(({place}) => place.kind === "area")) return false;

  // "Canada West" is far from Canada's largest city.
  const hasDirection = words.some((word, position) => DIRECTION.test(word) && !covers(mention, position));
  if (hasDirection && (kind === "country" || kind === "area")) return false;

  return words.every(
    (word, position) => FILLER.has(word) || [mention, ...context].some((each) => covers(each, position))
  );
}

function contains(outer: Place, inner: Place): boolean {
  if (inner.kind === "area") return false;
  if (outer.kind === "area") return measureDistanceKm(outer, inner) < AREA_KM;
  if (outer.country !== inner.country || inner.kind === "country") return false;
  if (outer.kind === "state") return outer.state === inner.state;
  return outer.kind === "country" || (inner.kind !== "state" && measureDistanceKm(outer, inner) < NEAR_KM);
}

/** Returns the most exact of some places, or `undefined` if they are far apart. */
function pickIfAlike(places: readonly Place[]): Place | undefined {
  const [first] = places;
  if (!first || places.some((place) => measureDistanceKm(place, first) >= NEAR_KM)) return undefined;
  return places.find(({kind}) => kind === "city") ?? first;
}

/**
 * Returns the state or country that follows an unknown town, as in "Gyor Hungary" or "Spartanburg, SC". A code or a
 * state needs a comma or parentheses, because it can also be a department or a person.
 */
function findStandIn(name: string, mentions: readonly Mention[], words: readonly string[]): Place | undefined {
  const townWords = toWords(name.split(/[,(/]/)[0] ?? "").length;
  const areas = mentions.filter((mention) => {
    const {kind} = mention.place;
    const isSetOff = mention.start >= townWords && (kind === "country" || kind === "state");
    const isNamed = isSetOff || (kind === "country" && !isCode(mention));
    return isNamed && !mentions.some((other) => isPartOf(mention, other));
  });

  const countries = areas.filter(({end}) => end === words.length);
  const states = areas.filter((state) =>
    countries.some(
      ({start, place}) => start === state.end && state.place.kind === "state" && contains(place, state.place)
    )
  );
  const found = states.length ? states : countries;
  const town = words.slice(0, found[0]?.start);
  const hasTown = town.some((word) => !FILLER.has(word)) && !town.some((word) => DIRECTION.test(word));
  return hasTown ? pickIfAlike(found.map(({place}) => place)) : undefined;
}
