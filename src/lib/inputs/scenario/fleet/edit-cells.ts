// Applies the text of a fleet table cell to the rows that it stands for.

import {apportionByWeight} from "../../../common/engine/apportion.js";
import type {NumberParseOptions} from "../../../common/text/numbers.js";
import {parseLocalizedNumber} from "../../../common/text/numbers.js";
import {
  getErrorMessage,
  MAX_NAME_LENGTH,
  makeUniqueName,
  quoteForMessage,
  unwrapParseResult
} from "../../../common/text/parse.js";
import {generateRowName} from "../drafts.js";
import {scenarioFields} from "../fields.js";
import {FormError} from "../forms/form.js";
import {
  allowedControlPlaneReplicaCounts,
  clusterProfileFieldMaximums,
  GLOBAL_REGION,
  sumClustersAndMachinesInProfiles
} from "../parse.js";
import type {ProfileTarget} from "./profile-growth.js";
import {PROFILE_GROWTH_REQUIREMENT, type ProfileGrowth, parseProfileGrowth} from "./profile-growth.js";
import {
  countClusters,
  countControlPlanes,
  getLargestWorkers,
  nameProfile,
  roundMean,
  withRegion,
  withWorkers
} from "./profiles.js";
import {resizeProfiles} from "./resize-profiles.js";
import {findFinalSize, shareGrowth} from "./rows.js";
import type {FleetColumn, RowScope, TableRow} from "./table.js";
import {fleetColumns, isInScope, sumRows} from "./table.js";

type Rows = readonly TableRow[];

/** Returns the edited rows, or throws an error that completes a sentence about the column. */
type CellEditor = (rows: Rows, text: string) => Rows;

const PERCENT_CHANGE = /^[-+−]\s*(\d+(?:[.,]\d+)?)\s*%$/;
const DIFFERENCE = /^[-+−]\s*(\d.*)$/;
const FACTOR = /^[x×*]\s*(\d+(?:[.,]\d+)?)$|^(\d+(?:[.,]\d+)?)\s*[x×]$/i;

/** Reads a number, or a change of the current one such as "+20", "+50%" or "x2". */
export function readNumber(text: string, current: number | string, options: NumberParseOptions): number {
  const changed = applyChange(text, Number(current), options);
  if (changed === undefined) return unwrapParseResult(parseLocalizedNumber(text, {...options, written: "box"}));

  const rounded = (options.integer ? Math.round : roundMean)(changed);
  return unwrapParseResult(parseLocalizedNumber(String(rounded), {...options, written: "program"}));
}

/** Returns `undefined` if the text is not a change. */
function applyChange(text: string, current: number, options: NumberParseOptions): number | undefined {
  const toNumber = (digits: string) => Number(digits.replace(",", "."));
  const [, before, times = before] = FACTOR.exec(text) ?? [];
  if (times) return current * toNumber(times);

  const direction = text.startsWith("+") ? 1 : -1;
  const [, percent] = PERCENT_CHANGE.exec(text) ?? [];
  if (percent) return current * (1 + (direction * toNumber(percent)) / 100);

  const [, amount] = DIFFERENCE.exec(text) ?? [];
  if (!amount) return undefined;
  return current + direction * unwrapParseResult(parseLocalizedNumber(amount, {...options, min: 0, written: "box"}));
}

function checkName(text: string, separators: string): string {
  const separator = [...separators].find((character) => text.includes(character));
  if (separator) throw new Error(`must not contain "${separator}", got ${quoteForMessage(text)}`);
  if (!text || text.length > MAX_NAME_LENGTH)
    throw new Error(`must have 1 to ${MAX_NAME_LENGTH} characters, got ${text.length}`);
  return text;
}

/** One row can lose all of its workers, but several keep their proportions, and so one worker per cluster. */
function countFewestMachines(rows: Rows): number {
  if (rows.length > 1) return sumClustersAndMachinesInProfiles(resizeProfiles(rows, {machines: 0})).machines;
  return Math.max(countControlPlanes(rows), countClusters(rows));
}

function setMachines(rows: Rows, machines: number): Rows {
  if (rows.length > 1) return resizeProfiles(rows, {machines});
  return rows.map((row) => withWorkers(row, machines / row.clusters - row.controlPlaneMachines));
}

/** Divides a subtotal's target among its rows. A row that is set not to grow stays as it is, if the others can reach it. */
function shareTarget(rows: Rows, growth: ProfileTarget): Rows {
  const growing = rows.filter((row) => findFinalSize(row) !== row.clusters);
  const rest = growth.target - countClusters(rows) + countClusters(growing);
  if (!growing.length || rest < growing.length) return shareGrowth(rows, growth);

  const shared = shareGrowth(growing, {...growth, target: rest});
  return rows.map((row) => shared[growing.indexOf(row)] ?? row);
}

/** Reads a rate, a target or a change such as "+20". A bare number below the current size could be any of them. */
function readGrowth(typed: string, clusters: number): ProfileGrowth {
  const text = typed.replace(/%\s*(?:\/|per )year$/i, "%").replace(/^−/, "-");
  const [amount = "", date = ""] = text.split(/(?= by )/i);
  const changed = amount.endsWith("%") ? undefined : applyChange(amount, clusters, {integer: true});
  const growth = parseProfileGrowth(changed === undefined ? text : `to ${Math.round(changed)}${date}`);
  if (!growth) throw new Error(`must be ${PROFILE_GROWTH_REQUIREMENT}, got ${quoteForMessage(text)}`);

  if (changed === undefined && "target" in growth && growth.target < clusters && !growth.by && /^\d/.test(text))
    throw new Error(
      `is ambiguous. Enter ${text}% for an annual rate, +${text} to add clusters, or "to ${text}" to shrink from ${clusters}`
    );
  return growth;
}

const maximums = clusterProfileFieldMaximums;

const editors: Readonly<Record<FleetColumn, CellEditor>> = {
  name: (rows, text) => rows.map((row) => ({...row, name: checkName(text, ",:")})),
  region(rows, text) {
    if (text === GLOBAL_REGION) throw new Error(`must not be "${GLOBAL_REGION}", which names the global tier`);
    return rows.map((row) =>
      withRegion(row, /^(?:all(?: regions)?)?$/i.test(text) ? undefined : checkName(text, ",:@"))
    );
  },
  clusters(rows, text) {
    if (!readNumber(text, countClusters(rows), {integer: true, min: 0, max: maximums.clusters}))
      return rows.map((row) => ({...row, clusters: 0}));
    const clusters = readNumber(text, countClusters(rows), {integer: true, min: rows.length, max: maximums.clusters});
    const counts = apportionByWeight(
      clusters,
      rows.map((row) => row.clusters)
    );
    return rows.map((row, index) => ({...row, clusters: counts[index] ?? 1}));
  },
  controlPlaneMachines(rows, text) {
    const count = allowedControlPlaneReplicaCounts.find((allowed) => String(allowed) === text);
    if (count === undefined)
      throw new Error(`must be 1, 3 or 5 machines, or 0 if it is managed or hosted, got ${quoteForMessage(text)}`);
    return rows.map((row) => ({...row, controlPlaneMachines: count}));
  },
  workers(rows, text) {
    const clusters = countClusters(rows);
    const min = Math.ceil((100 * (countFewestMachines(rows) - countControlPlanes(rows))) / clusters) / 100;
    const mean = readNumber(text, sumRows(rows).workers, {min, max: maximums.workers});
    if (rows.length === 1) return rows.map((row) => withWorkers(row, mean));
    return setMachines(rows, countControlPlanes(rows) + Math.round(clusters * mean));
  },
  machines(rows, text) {
    const range = {integer: true, min: countFewestMachines(rows), max: scenarioFields.machines.max};
    const {machines} = sumRows(rows);
    const wanted = readNumber(text, machines, range);
    return wanted === machines ? rows : setMachines(rows, wanted);
  },
  growth(rows, text) {
    const growth = text ? readGrowth(text, countClusters(rows)) : undefined;
    return growth && "target" in growth ? shareTarget(rows, growth) : shareGrowth(rows, growth);
  },
  largestWorkers: (rows, text) =>
    rows.map((row) => {
      const range = {integer: true, min: Math.ceil(row.workers), max: maximums.workers};
      return withWorkers(row, row.workers, text ? readNumber(text, getLargestWorkers(row), range) : 0);
    }),
  machineDeployments: (rows, text) =>
    rows.map((row) => ({
      ...row,
      machineDeployments: readNumber(text, row.machineDeployments, {min: 0, max: maximums.machineDeployments})
    }))
};

/** Names a line of the table, such as "Production in Warsaw" or "Warsaw total". */
export function nameScope(scope: RowScope, rows: Rows): string {
  if ("index" in scope) return nameProfile(rows[scope.index] as TableRow);
  return `${"region" in scope ? scope.region : scope.name} total`;
}

/**
 * Returns all rows after an edit of one cell. The rows outside its scope stay as they are, and a closed row has 0 clusters.
 *
 * @throws FormError that names the row, the column and the cause
 */
export function editCell(rows: Rows, scope: RowScope, column: FleetColumn, text: string): TableRow[] {
  const selected = rows.filter((row, index) => isInScope(scope, row, index));
  try {
    if (!selected.length) throw new Error("cannot be set, because no row is in this region. Add a row first");
    const edited = editors[column](selected, text.trim());
    return rows.map((row) => edited[selected.indexOf(row)] ?? row);
  } catch (error) {
    throw new FormError(`${nameScope(scope, rows)}: ${fleetColumns[column]} ${getErrorMessage(error)}.`);
  }
}

/**
 * Keeps the name that was typed into a new row while its region is still that of the row above. A name that is taken
 * there gets a number, which it loses once the row moves to a region where the name is free.
 */
export function settleName(before: TableRow, edited: Rows, index: number): Rows {
  const row = edited[index] as TableRow;
  const listNames = (region: string | undefined) =>
    edited.flatMap((other) => (other !== row && other.region === region ? other.name : []));
  const plain = row.name.replace(/ \(\d+\)$/, "");
  const wasNumbered = row.region !== before.region && plain !== row.name && listNames(before.region).includes(plain);
  if (!wasNumbered && !/^group-\d+$/.test(before.name)) return edited;
  return edited.with(index, {
    ...row,
    name: makeUniqueName(wasNumbered ? plain : row.name, listNames(row.region), MAX_NAME_LENGTH)
  });
}

/** Returns the rows with one more, which has one cluster like those of the last row. */
export function addRow(rows: Rows): TableRow[] {
  const {maxItems} = scenarioFields.classes;
  if (rows.length >= maxItems) throw new FormError(`The table can have at most ${maxItems} rows.`);

  const {controlPlaneMachines, workers, region} = rows.at(-1) as TableRow;
  const row = {
    name: generateRowName("group", rows),
    clusters: 1,
    controlPlaneMachines,
    workers: Math.round(workers),
    machineDeployments: 1
  };
  return [...rows, withRegion(row, region)];
}

/** Fills cells to the right of and below one cell, as a spreadsheet does, and adds any rows that this takes. */
export function pasteCells(rows: Rows, index: number, first: FleetColumn, lines: readonly (readonly string[])[]): Rows {
  const all = Object.keys(fleetColumns) as FleetColumn[];
  const columns = all.slice(all.indexOf(first));
  let pasted = rows;
  for (const [offset, cells] of lines.entries()) {
    if (cells.slice(columns.length).some(Boolean))
      throw new FormError(
        `Pasted row ${offset + 1} has more cells than the table. To map its columns, copy their headings too.`
      );
    if (index + offset === pasted.length) pasted = addRow(pasted);

    for (const [position, text] of cells.entries()) {
      const column = columns[position];
      if (column && pasted[index + offset]?.clusters && (text.trim() || column === "region" || column === "growth"))
        pasted = editCell(pasted, {index: index + offset}, column, text);
    }
  }
  return pasted;
}
