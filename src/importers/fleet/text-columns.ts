// Finds the columns of a fleet list that hold its names, groups, provider, growth and status.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {parseProfileGrowth} from "../../lib/inputs/scenario/fleet/profile-growth.js";
import {isNumericCell} from "../table/cell-numbers.js";
import type {InventoryImportOptions} from "../table/list.js";
import type {InventoryImportLookupTables} from "../table/messages.js";
import {SHEET_HEADING} from "../table/sheets.js";
import {type Column, type ColumnSet, countValues, rankColumns} from "./columns.js";
import {namesControlPlaneKind, recognizeControlPlaneType} from "./control-plane-types.js";
import {MAX_SINGLE_CLUSTERS} from "./fleet-rows.js";
import {isDetail, isEnvironment, isPlainCount} from "./headings.js";
import {findHolding, selectsProvider} from "./place-columns.js";
import {recognizeProvider} from "./provider-names.js";
import {getRowKind} from "./row-kinds.js";
import {findRowFilter, holdsStatus} from "./status.js";

const RATE_HEADING = /^(?:(?:annual|yearly|yoy) )?growth(?: (?:rate|%|yoy))*$/;
/** The headings of columns that group clusters, apart from their environment. */
const GROUP_HEADING = /^(?:tier|purpose|profile|team|business unit)$/;

/** Maps the text columns other than places. One that holds the plan's row names is the group, so that a reimport matches. */
export function assignTexts(
  set: ColumnSet,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): void {
  const {scenario = {}} = options;
  if (set.find("largestWorkers") && !set.find("fleetGrowth"))
    set.assign(
      "fleetGrowth",
      set.all.find(({heading}) => heading.toLowerCase() === "fleet growth")
    );
  assignFilters(set, tables);
  set.assign("status", ...set.listTexts().filter((column) => holdsStatus(column, set)));
  if (!set.find("provider")) set.assign("provider", findProvider(set, options));
  assignName(set);
  if (!set.find("group")) set.assign("group", findGroup(set, scenario));
  if (!set.find("growth")) set.assign("growth", findGrowth(set, options));

  // Any other column that can leave a row out is a status too, so that a remembered reading keeps using it.
  set.assign("status", ...set.listFree().filter((column) => findRowFilter(column, set)));
}

/** Maps the columns that have a value that excludes a row: a retired status, or the role or ID of a management cluster. */
function assignFilters(set: ColumnSet, {headings}: InventoryImportLookupTables): void {
  for (const {column: field, leftOutAt} of headings.filter(({list}) => list === "classes")) {
    const fits = ({words}: Column) =>
      field === "status" || (field === "role" ? words === "roles" : words === "id" || words === "cluster id");
    const excludes = ({filled}: Column) => filled.some((cell) => leftOutAt.includes(cell.toLowerCase()));
    set.assign(field, ...set.listSpare().filter((column) => fits(column) && excludes(column)));
  }
}

/** Finds the column that names providers or kinds of control plane. Any heading will do if some are managed services. */
function findProvider(set: ColumnSet, options: InventoryImportOptions): Column | undefined {
  const rateCells = (column: Column) => {
    const values = [...new Set(column.filled)];
    const known = values.filter((value) => recognizeProvider(value) || namesControlPlaneKind(value));
    return Number(known.length > 0) + Number(2 * known.length >= values.length);
  };
  const isCandidate = (column: Column) => {
    const {subject, measure, words, filled} = column;
    if (subject === "provider") return words !== "cluster type" || rateCells(column) > 0;
    if (measure === "controlPlane" && isPlainCount(column)) return true;
    const listsServices = !isDetail({subject}) && filled.some((cell) => recognizeControlPlaneType(cell) === "managed");
    return listsServices && selectsProvider(options) && rateCells(column) > 1;
  };
  const rateHeading = ({subject, words}: Column) => Number(subject === "provider") + Number(words === "provider");
  return rankColumns(set.listTexts().filter(isCandidate), rateCells, rateHeading)[0];
}

/** Chooses a label for the rows of a list without a name column. */
function assignName(set: ColumnSet): void {
  const kind = getRowKind(set);
  if (set.find("name", "group") || kind === "pool" || kind === "node") return;

  const labels = set
    .listTexts()
    .filter(({subject, filled}) => !isDetail({subject}) && subject !== "flavor" && !filled.every(isNumericCell));
  const type = labels.find(({subject}) => subject === "provider");
  const identifier = set.listNumbers().find(({index, repeats}) => index === 0 && !repeats);
  const unique = labels.filter(({repeats}) => !repeats);
  const name =
    kind === "cluster"
      ? (unique.find(({words}) => /\bname$/.test(words)) ?? unique[0] ?? identifier)
      : (type ?? labels.find((column) => countValues(column) > 1) ?? labels[0]);
  set.assign("name", name);
}

function findGroup(set: ColumnSet, {classes}: ScenarioInput): Column | undefined {
  const name = set.find("name");
  if (name?.filled.some((cell) => classes?.some((row) => row.name === cell))) return undefined;
  const held = findHolding(set, classes);
  if (held || (name && set.find("clusters"))) return held;

  // A short list keeps a row for each cluster, unless it asks for groups.
  const isLong =
    !name || (getRowKind(set) === "cluster" ? name.cells.length : new Set(name.filled).size) > MAX_SINGLE_CLUSTERS;
  const repeating = set.listTexts().filter(({repeats}) => repeats);
  const implied =
    repeating.find((column) => column.subject === "environment") ??
    repeating.find(({heading, filled}) => heading === SHEET_HEADING && filled.every(isEnvironment)) ??
    repeating.find(({words}) => GROUP_HEADING.test(words));
  return repeating.find(({words}) => words === "group") ?? (isLong || repeating.some(isRate) ? implied : undefined);
}

const isRate = ({words, filled}: Column): boolean =>
  RATE_HEADING.test(words) && filled.every((cell) => "percent" in (parseProfileGrowth(cell) ?? {}) && cell !== "0");

/** Finds the growth of each row. A bare number could be a rate or a target, so it counts only in an exported table. */
function findGrowth(set: ColumnSet, {scenario = {}, resizesPlan}: InventoryImportOptions): Column | undefined {
  const isTable = set.find("name") && set.find("clusters");
  const holdsGrowth = ({cells}: Column) => cells.every((cell) => /^(?:|0|none|to \d.*|.*\d ?%)$/i.test(cell));
  const own = set.all.find(
    (column) => column.heading.toLowerCase() === "growth" && (set.find("largestWorkers") || holdsGrowth(column))
  );
  if (isTable && own) return own;

  const hasFleetGrowth = (scenario.growthPercent ?? scenario.to ?? scenario.mode) !== undefined;
  const keepsGrowth = resizesPlan && hasFleetGrowth && !scenario.profileGrowth?.length;
  return keepsGrowth
    ? undefined
    : set.listSpare().find((column) => isRate(column) && (!column.per || column.per === "year"));
}
