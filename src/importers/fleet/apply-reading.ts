// Applies a reading to a table. It knows no heading and no language, and every row ends up counted, skipped or open.

import {range} from "d3-array";
import type {NumberParseOptions} from "../../lib/common/text/numbers.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {countWorkers} from "../../lib/inputs/scenario/fleet/profiles.js";
import {CellError, type CellParser, createCellParser} from "../table/cell-numbers.js";
import {type ColumnToFieldMapping, type MappedTable, toStandardUnitFieldId} from "../table/column-mapping.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind} from "../table/fields.js";
import type {InventoryImportLookupTables} from "../table/messages.js";
import type {RawImportedTableRow} from "../table/raw-table.js";
import {splitRowsByName} from "../table/row-names.js";
import {splitCell} from "./cell-parts.js";
import {convertRowsToClusterProfiles, type ImportedClusterProfile} from "./cluster-rows.js";
import {openRow, openValue} from "./open-items.js";
import {type Meaning, type Reading, type RowReading, TOTAL_ROW} from "./reading.js";
import {countNodes, createRowSizer, type FleetRow, type ReadColumn, withValues} from "./reshape.js";
import type {CountedRow, OpenItem, RowResult} from "./row-results.js";

/** A table with what the reader needs besides a reading. */
export interface ReadableTable extends MappedTable {
  /** The key of each row. */
  readonly keys: readonly string[];
  /** Marks a row whose control plane is a cloud service. */
  readonly markManaged: (row: FleetRow) => FleetRow;
}

export interface Ledger {
  /** The result of each row of the table. */
  readonly results: readonly RowResult[];
  readonly clusters: readonly ImportedClusterProfile[];
  /** The rows that name a site, but count no clusters. The plan gets their regions too. */
  readonly emptySites: readonly ImportedClusterProfile[];
  /** Whether some clusters got `DEFAULT_MACHINES`, because the list has no sizes. */
  readonly lacksSizes: boolean;
  readonly notes: readonly string[];
}

export const DEFAULT_MACHINES = 20;

const lookUp = <Item>(record: Readonly<Record<string, Item>> | undefined, key: string): Item | undefined =>
  record && Object.hasOwn(record, key) ? record[key] : undefined;

export function applyReading(
  table: ReadableTable,
  reading: Reading,
  scenario: ScenarioInput,
  tables: InventoryImportLookupTables
): Ledger {
  const {source, keys} = table;
  const columns = table.columns.map(
    (column): ReadColumn => ({
      ...lookUp(reading.columns, column.heading),
      ...column,
      kind: toStandardUnitFieldId("classes", column.field)
    })
  );
  const byField = new Map(columns.map((column) => [column.kind, column]));
  const has = (field: string) => byField.has(field);
  const getHeading = (field: string) => byField.get(field)?.heading ?? "";
  const results: RowResult[] = source.rows.map(() => ({state: "skipped", reason: "it has no clusters"}));

  // Settle each row by the meanings of its values.
  const written = writeCells(table, columns, reading);
  const meaningful = columns.filter(({values = {}, roles}) => roles ?? Object.keys(values).length > 0);
  const resolved = source.rows.flatMap((row, index) => {
    const outcome = resolveRow(written[index] ?? [], meaningful, lookUp(reading.rows, keys[index] ?? ""));
    if ("cells" in outcome) return {place: row.place, cells: outcome.cells, index, outcome};
    const name = byField.get("node") ?? byField.get("name") ?? columns[0];
    const text = written[index]?.[name?.index ?? 0] ?? "";
    results[index] = outcome.state === "doubtful" ? openRow(outcome.reason, name?.heading ?? "", text) : outcome;
    return [];
  });

  // A cell that is no valid count leaves its row open.
  const attempt = <Result>(rows: readonly FleetRow[], read: () => Result[]): Result[] => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof CellError)) throw error;
      const {heading, index} = error.column;
      const result = openValue("number", heading, written[(error.row as FleetRow).index]?.[index] ?? "", error.problem);
      for (const row of rows) results[row.index] = result;
      return [];
    }
  };

  const parse = createCachedParser(table, resolved);
  const name = source.isFromObjects || has("clusters") ? undefined : byField.get("name");
  const named = name ? splitRowsByName(resolved, name.index, "clusters", tables) : {rows: resolved, notes: []};
  const rows = named.rows.map((row): FleetRow => {
    const {place, cells, index, outcome} = row;
    const {sheet = "", section = 0, controlPlaneType} = source.rows[index] ?? {};
    const {isControlPlane, roles} = outcome;
    const cell = (field: string) => row.cells[byField.get(field)?.index ?? -1] ?? "";
    const numberIn = (column: ColumnToFieldMapping, options: NumberParseOptions) => parse(row, column, options);
    const number = (field: string, options: NumberParseOptions) => {
      const column = byField.get(field);
      return column && numberIn(column, options);
    };
    const name = cell("name") || place;
    // Spreading a row would take several times as long.
    return {
      place,
      cells,
      index,
      sheet,
      section,
      controlPlaneType,
      isControlPlane,
      roles,
      name,
      cell,
      getHeading,
      number,
      numberIn
    };
  });

  // Turn the rows into clusters, whatever they stand for.
  const resize = createRowSizer(columns);
  const sized = source.isFromObjects
    ? rows
    : has("node")
      ? countNodes(rows)
      : rows.flatMap((row) => attempt([row], () => resize(row)));
  const isEmptySite = ({cell}: FleetRow) => cell("clusters") === "0";
  const listed = sized.filter((row) => !isEmptySite(row)).map(table.markManaged);
  const isUnsized = ({cell}: FleetRow) => !has("workers") && !has("machines") && !cell("machines");
  const complete = listed.map((row) => (isUnsized(row) ? withValues(row, {machines: DEFAULT_MACHINES}) : row));
  const clusters = convertRowsToClusterProfiles({...table, rows: complete, has}, scenario, attempt);

  const emptySites = sized.filter((row) => isEmptySite(row) && row.cell("region"));
  for (const {index, name, cell} of emptySites)
    results[index] = {state: "counted", name, region: cell("region"), clusters: 0, machines: 0, controlPlane: 0};
  for (const cluster of clusters) recordCluster(cluster, results);
  return {
    results,
    clusters: clusters.filter(({row}) => results[row.index]?.state !== "open"),
    emptySites: emptySites.map(toEmptySite),
    lacksSizes: listed.some(isUnsized),
    notes: named.notes
  };
}

const toEmptySite = (row: FleetRow): ImportedClusterProfile => ({
  profile: {name: row.name, clusters: 0, controlPlaneMachines: 0, workers: 0, machineDeployments: 0},
  row,
  assumption: undefined
});

/** Returns the cells of each row with the user's corrections, and with the cells above in those that continue them. */
function writeCells(
  {source, keys}: ReadableTable,
  columns: readonly ReadColumn[],
  {rows}: Reading
): (readonly string[])[] {
  const filling = columns.filter(({fillsDown}) => fillsDown);
  const above = new Map<number, string>();
  return source.rows.map((row, position) => {
    const {cells: corrections, reason} = lookUp(rows, keys[position] ?? "") ?? {};
    if (!corrections && !filling.length) return row.cells;

    const cells = source.headings.map((_, index) => row.cells[index] ?? "");
    for (const {heading, index} of columns) {
      const [original, corrected = ""] = lookUp(corrections, heading) ?? [];
      if (original === cells[index]) cells[index] = corrected;
    }
    for (const {index} of reason === TOTAL_ROW ? [] : filling) {
      cells[index] ||= above.get(index) ?? "";
      above.set(index, cells[index]);
    }
    return cells;
  });
}

type ResolvedRow = Pick<FleetRow, "cells" | "isControlPlane" | "roles">;

/** Returns a row with numbers in place of the values that stand for one, or else why it does not count. */
function resolveRow(
  written: readonly string[],
  columns: readonly ReadColumn[],
  {meaning, reason}: RowReading = {}
): ResolvedRow | Exclude<RowResult, CountedRow> | {state: "doubtful"; reason: string} {
  if (meaning === "skip") return {state: "skipped", reason: reason ?? "you left it out"};

  const cells = written.slice();
  let role: Meaning | undefined;
  let roles: FleetRow["roles"];
  let open: {state: "open"; item: OpenItem} | undefined;
  let isConfirmed = meaning !== "open";
  for (const {heading, index, field, kind, values, roles: paired} of columns) {
    const text = written[index] ?? "";
    const own = lookUp(values, text);
    const isCount = field !== IGNORE_COLUMN && !inventoryFieldsByFileKind.classes[field]?.type;
    if (own === "skip" && meaning !== "count")
      return {state: "skipped", reason: `the "${heading}" column is ${text ? quoteForMessage(text) : "empty"}`};
    if (own === "open" && meaning !== "count")
      open ??= openValue(kind === "nodeRole" ? "role" : "status", heading, text);
    if (own === "count" && kind !== "status") isConfirmed = true;
    if (own === "controlPlane" || own === "worker") role = kind === "nodeRole" ? own : (role ?? own);
    if (typeof own === "number") cells[index] = String(own);
    if (own !== undefined || !isCount) continue;

    // The words in a cell have meanings too.
    const pair = paired && /^(\d+) ?[/+] ?(\d+)$/.exec(text);
    const parts = pair
      ? paired.map((each, side) => ({label: "", count: Number(pair[side + 1]), meaning: each}))
      : (splitCell(text)?.map((part) => ({...part, meaning: lookUp(values, part.label)})) ?? []);
    if (!parts.length || parts.some((part) => part.meaning === undefined)) continue;
    const unknown = parts.find((part) => part.meaning === "open");
    if (unknown) open ??= openValue("word", heading, unknown.label);
    const add = (...meanings: Meaning[]) =>
      parts.reduce((total, part) => total + (meanings.includes(part.meaning ?? "open") ? part.count : 0), 0);
    cells[index] = String(add("count", "controlPlane", "worker"));
    if (add("controlPlane")) roles = {controlPlaneMachines: add("controlPlane"), workers: add("count", "worker")};
    else if (add("worker") && !add("count") && kind === "machines") roles = {workers: add("worker")};
  }
  if (!isConfirmed) return {state: "doubtful", reason: reason ?? ""};
  return open ?? {cells, isControlPlane: role === "controlPlane", roles};
}

/** Parses each distinct cell of a column once. */
function createCachedParser(table: MappedTable, rows: readonly RawImportedTableRow[]): CellParser {
  const distinct = table.source.headings.map((_, index) => {
    const {field = IGNORE_COLUMN} = table.columns.find((column) => column.index === index) ?? {};
    const isCount = field !== IGNORE_COLUMN && !inventoryFieldsByFileKind.classes[field]?.type;
    return isCount ? [...new Set(rows.map(({cells}) => cells[index] ?? ""))] : [];
  });
  const samples = range(Math.max(0, ...distinct.map(({length}) => length))).map((row) => ({
    place: "",
    cells: distinct.map((texts) => texts[row] ?? "")
  }));
  const parse = createCellParser({...table.source, rows: samples}, table, "classes");

  const numbers = new Map<string, number>();
  return (row, column, options) => {
    const key = `${column.index} ${options.integer} ${options.min} ${options.max} ${row.cells[column.index]}`;
    const number = numbers.get(key) ?? parse(row, column, options);
    numbers.set(key, number);
    return number;
  };
}

/** Credits a cluster to its rows. Its first row has whatever its other pools or nodes do not. */
function recordCluster({profile, row, parts = []}: ImportedClusterProfile, results: RowResult[]): void {
  const {name} = profile;
  const region = row.cell("region");
  const add = (index: number, clusters: number, machines: number, controlPlane: number) => {
    const result = results[index];
    const before = result?.state === "counted" ? result : undefined;
    if (result?.state !== "open")
      results[index] = {
        state: "counted",
        name: before ? row.cell("name") || before.name : name,
        region: before && before.region !== region ? "" : region,
        clusters: clusters + (before?.clusters ?? 0),
        machines: machines + (before?.machines ?? 0),
        controlPlane: controlPlane + (before?.controlPlane ?? 0)
      };
  };

  const controlPlane = profile.clusters * profile.controlPlaneMachines;
  const machines = controlPlane + countWorkers(profile);
  if (!machines) {
    for (const {index} of [row, ...parts])
      if (results[index]?.state === "skipped") results[index] = {state: "skipped", reason: "it has no machines"};
    return;
  }

  add(row.index, profile.clusters, machines, controlPlane);
  for (const part of parts.filter(({index}) => index !== row.index)) {
    const own = Math.round(part.machines * profile.clusters);
    add(part.index, 0, own, part.isControlPlane ? own : 0);
    add(row.index, 0, -own, part.isControlPlane ? -own : 0);
  }
}
