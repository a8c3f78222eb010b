// Resolves the names of regions and cities, and stores their coordinates in the scenario. Links and files carry them, so
// a later gazetteer does not move a region.

import {formatList} from "../../common/text/format.js";
import {quoteForMessage} from "../../common/text/parse.js";
import {type Coordinates, measureDistanceKm} from "../catalog/distance.js";
import {labelPlace, NEAR_KM, type PlaceFinder} from "../catalog/gazetteer.js";
import type {Place} from "../catalog/place-schemas.js";
import {locateCloudRegion} from "../catalog/region-names.js";
import type {Catalog} from "../catalog/tables.js";
import type {ScenarioInput} from "./fields.js";
import {formatLocation, type Location, parseLocations, UNKNOWN_LOCATION} from "./locations.js";
import {withProfileRegions} from "./region-counts.js";
import {findLocation, needsGazetteer, needsLookup} from "./region-places.js";
import {attachResult, findResult} from "./saved-result.js";

const MAX_SUGGESTIONS = 4;

export interface LocatedScenario {
  readonly input: ScenarioInput;
  /** Why a city in `regionLocations` has no location, to follow that setting's name. It is "" if all have one. */
  readonly problem: string;
}

/** Gives a location to each region whose name or entered city is a place. A recorded result stays valid. */
export function locateRegions(input: ScenarioInput, findPlace: PlaceFinder, catalog: Catalog): LocatedScenario {
  if (!needsGazetteer(input, catalog)) return {input, problem: ""};

  const {regions = [], regionLocations = []} = withProfileRegions(input);
  const stored = parseLocations(regionLocations);
  const problems: string[] = [];
  const entered = [...stored].map(([region, text], index) => {
    const entry = regionLocations[index] ?? "";
    if (typeof text !== "string" || text === UNKNOWN_LOCATION) return entry;

    const location = lookUp(text, findPlace, catalog);
    if (!location) problems.push(describeUnknownCity(region, text, findPlace));
    return location ? formatLocation(region, {...location, isAutomatic: false}) : entry;
  });
  const matched = (regions.length > 1 ? regions : []).flatMap(({name}) => {
    const location = !stored.has(name) && needsLookup(name, catalog) && lookUp(name, findPlace, catalog);
    return location ? formatLocation(name, location) : [];
  });

  const [problem = ""] = problems;
  const entries = [...entered, ...matched];
  if (entries.join() === regionLocations.join()) return {input, problem};

  const located = {...input, regionLocations: entries};
  const record = findResult(input, catalog);
  return {input: record ? attachResult(located, record, catalog) : located, problem};
}

/** Finds a name among the IDs of cloud regions, and then in the gazetteer. */
function lookUp(name: string, findPlace: PlaceFinder, catalog: Catalog): Location | undefined {
  const cloud = locateCloudRegion(name, "onprem", catalog);
  if (cloud?.match === "region") return toLocation(cloud.location, cloud.location.place);

  const {place} = findPlace(name);
  return place && toLocation(place, labelPlace(place));
}

const toLocation = ({latitude, longitude}: Coordinates, label: string): Location => ({
  latitude,
  longitude,
  label,
  isAutomatic: true
});

function describeUnknownCity(region: string, text: string, findPlace: PlaceFinder): string {
  const {suggestions} = findPlace(text);
  const advice = suggestions.length
    ? `Did you mean ${formatSuggestions(suggestions)}?`
    : `Add its country, or enter coordinates, such as ${region}:53.8/-1.5`;
  return `must name a known place, got ${quoteForMessage(text)} for ${quoteForMessage(region)}. ${advice}`;
}

const formatSuggestions = (places: readonly Place[]): string =>
  formatList(
    places.slice(0, MAX_SUGGESTIONS).map((place) => `"${labelPlace(place)}"`),
    "or"
  );

/** Returns a sentence for each region that has no location because its name could mean several places. */
export function describeAmbiguousNames(input: ScenarioInput, findPlace: PlaceFinder, catalog: Catalog): string[] {
  const {regions = [], regionLocations = []} = withProfileRegions(input);
  return (regions.length > 1 ? regions : []).flatMap((region) => {
    const {name} = region;
    if (parseLocations(regionLocations).has(name) || !needsLookup(name, catalog)) return [];

    const {suggestions} = findPlace(name);
    return suggestions.length && !findLocation(region, input, catalog)
      ? `The location of ${name} is unknown. It could be ${formatSuggestions(suggestions)}.`
      : [];
  });
}

/** Drops the automatic location of each renamed region whose new name is another place. Any other name keeps it. */
export function moveRenamedRegions(
  input: ScenarioInput,
  renamed: readonly string[],
  findPlace: PlaceFinder,
  catalog: Catalog
): ScenarioInput {
  const {regionLocations = []} = input;
  const stays = ([region, stored]: [string, Location | string]) => {
    if (typeof stored === "string" || !stored.isAutomatic || !renamed.includes(region)) return true;
    const named = lookUp(region, findPlace, catalog);
    return !named || measureDistanceKm(named, stored) < NEAR_KM;
  };
  const kept = [...parseLocations(regionLocations)].flatMap((entry, index) =>
    stays(entry) ? (regionLocations[index] ?? []) : []
  );
  return kept.length < regionLocations.length ? {...input, regionLocations: kept} : input;
}
