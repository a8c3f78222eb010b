// Chooses the columns of a fleet list that hold its regions, and those that locate them.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {type Column, type ColumnSet, countValues, liesWithin, rankColumns} from "./columns.js";
import {findState, isPlace} from "./geography.js";
import {namesIdentifier, namesStores, type Subject} from "./headings.js";
import {isStatusCell} from "./status.js";

/** The headings that can only mean a region, from the likeliest. */
const REGION_HEADINGS = ["region", "data center", "datacenter", "location", "zone"];
/** What other headings can name, from the likeliest to be a region. */
const PLACE_SUBJECTS: readonly (Subject | undefined)[] = ["region", "site", "city", "country", "state"];

/** Matches a name such as "Mid-Atlantic", "North Campus" or "DC2", but not an identifier such as "prod-east". */
const PLACE_NAME =
  /(?:^|[ -])(?:(?:North|South|Mid)-?(?:[Ee]ast|[Ww]est)?(?:ern)?|(?:East|West)(?:ern)?|Central|Nord|Süd|Ost|Atlantic|Pacific|Gulf|Lakes|Coast|Mountain|Plains|Valley|Midlands|Campus|Building|Plant|Site|Hall|HQ|DC ?\d*)(?:$|[ -])|[^ -~]\d*DC\d*$/;
const SAMPLED_NAMES = 30;

function holdsMostly({filled}: Column, test: (name: string) => unknown): boolean {
  const names = [...new Set(filled)].slice(0, SAMPLED_NAMES);
  return names.length > 0 && 3 * names.filter(test).length >= 2 * names.length;
}

/** Returns whether most of a column's values are cities, countries or cloud regions, or are worded like places. */
const holdsPlaces = (column: Column, {geography}: InventoryImportOptions): boolean =>
  holdsMostly(column, (name) => PLACE_NAME.test(name) || (geography && isPlace(name, geography)));

const holdsStates = (column: Column, {geography}: InventoryImportOptions): boolean =>
  (column.subject === "state" ||
    (!column.subject && countValues(column) > 2 && column.filled.every(({length}) => length === 2))) &&
  !column.filled.every(isStatusCell) &&
  holdsMostly(column, (name) => geography && findState(name, geography));

/** Returns whether a plan was saved with a fleet. */
const hasSavedFleet = ({regions, classes, approved}: ScenarioInput): boolean =>
  Boolean(regions ?? classes?.length ?? approved);

/** Returns whether a managed service may set the provider. On the command line, a flag or a saved plan comes first. */
export const selectsProvider = ({suggestsFlags, keepsRegions, scenario = {}}: InventoryImportOptions): boolean =>
  !suggestsFlags || !(keepsRegions || scenario.provider !== undefined || hasSavedFleet(scenario));

/** Finds the column in which most cells have the name of one of the plan's regions or rows. */
export const findHolding = (set: ColumnSet, items: readonly {readonly name: string}[] = []): Column | undefined =>
  set
    .listSpare()
    .find(({filled}) => 2 * filled.filter((cell) => items.some(({name}) => name === cell)).length > filled.length);

/**
 * Maps the region, and the city, state and country that locate it.
 *
 * @returns The column whose heading names a place and the one whose cells do, if they disagree. The first is assumed.
 */
export function assignPlaces(set: ColumnSet, options: InventoryImportOptions): Column[] {
  const rivals = set.find("region") ? [] : chooseRegion(set, options);
  set.assign("region", rivals[0]);

  const about = (subject: Subject) => set.listTexts().filter((column) => column.subject === subject);
  const found = {
    city: about("city"),
    state: set.listTexts().filter((column) => holdsStates(column, options)),
    country: about("country")
  };
  for (const [field, [column]] of Object.entries(found))
    if (set.find("region") && !set.find(field)) set.assign(field, column);
  return rivals.length > 1 ? rivals : [];
}

function chooseRegion(set: ColumnSet, options: InventoryImportOptions): Column[] {
  const {scenario = {}} = options;
  const isPlain = (column: Column) => REGION_HEADINGS.includes(column.words) && !column.per;
  const plain = set.listSpare().filter(isPlain);
  const planned = findHolding(set, scenario.regions);
  if (planned && (!plain.length || plain.includes(planned))) return [planned];

  const candidates = [...new Set([...plain, ...listRegionCandidates(set, options)])];
  const known = candidates.filter((column) => holdsPlaces(column, options) || holdsStates(column, options));
  const isHeaded = (column: Column) => column.subject !== "state" && PLACE_SUBJECTS.includes(column.subject);

  // Names such as "Nordics" and "Hall B" are places too, if they group or divide the known ones. A zone can be a network.
  const fitsKnown = (column: Column) =>
    column.words !== "zone" &&
    known.every((other) => liesWithin(other, column) || liesWithin(column, other)) &&
    (isPlain(column) || (column.subject === "site" && !known.some(({subject}) => subject === "site")) || !known.length);
  const rateHeading = (column: Column) => {
    if (column.words === "zone" && !known.includes(column)) return 0;
    if (isPlain(column)) return 20 - REGION_HEADINGS.indexOf(column.words);
    return PLACE_SUBJECTS.includes(column.subject) ? 10 - PLACE_SUBJECTS.indexOf(column.subject) : 0;
  };
  const [best, ...others] = rankColumns(
    candidates,
    (column) => known.includes(column) || fitsKnown(column),
    rateHeading
  );
  if (!best) return [];

  const headed = isHeaded(best) ? undefined : others.find((column) => isHeaded(column) && !known.includes(column));
  return headed ? [headed, best] : [best];
}

/** Lists the columns that could hold regions, by their heading or by their cells. */
function listRegionCandidates(set: ColumnSet, options: InventoryImportOptions): Column[] {
  const texts = set.listTexts();
  const has = (subject: Subject) => texts.some((column) => column.subject === subject);
  const isGrouped = Boolean(set.find("clusters"));
  const hasName = Boolean(set.find("name"));
  const listsStores = !isGrouped && set.all.some(namesStores);

  return texts.filter((column) => {
    const {subject, repeats, filled} = column;
    if (subject === "region" || subject === "country") return true;
    // A town with a store or two is an address, and the stores of a country make a region.
    if (subject === "city") return !listsStores || 2 * countValues(column) <= filled.length;
    // A site that never repeats can be a place, or only the name of its cluster.
    if (subject === "site")
      return (
        repeats ||
        holdsPlaces(column, options) ||
        (!has("city") && (isGrouped || (hasName && !namesIdentifier(column) && !has("country"))))
      );

    if (
      subject === "state" &&
      repeats &&
      filled.every((cell) => cell.length < 4 && cell === cell.toUpperCase() && !isStatusCell(cell))
    )
      return true;

    const isUnnamed =
      !subject || column.words.endsWith(" region") || subject === "state" || (isGrouped && subject === "cluster");
    return (
      isUnnamed && (repeats || isGrouped || hasName) && (holdsPlaces(column, options) || holdsStates(column, options))
    );
  });
}
