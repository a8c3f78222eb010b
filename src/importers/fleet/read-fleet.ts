// Opens a fleet list, and accounts for its rows under the user's edits, the plan's reading and the proposal.

import {flatRollup, sort} from "d3-array";
import {memoize} from "../../lib/common/engine/memoize.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {toScenarioField} from "../list-field.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables} from "../table/messages.js";
import type {Account, Grid, GridRow, OpenItem, RowResult} from "./account.js";
import {applyReading, type Ledger, type ReadableTable} from "./apply-reading.js";
import {carryOver, openNewValues, toRemembered} from "./carry-over.js";
import {convertParts} from "./clusters.js";
import {type FleetFile, type FleetSource, mapFleetFile} from "./fleet-file.js";
import {createManagedMarker} from "./managed.js";
import {describeUncountable, type MappedList, parseFleetTable, type SheetSource} from "./map-list.js";
import {proposeColumns, proposeCorrections} from "./propose.js";
import {proposeRows} from "./propose-rows.js";
import {mergeReadings, type Reading} from "./reading.js";
import {mergeSpellings, toRegionName} from "./region-spellings.js";
import {recallReading} from "./remembered.js";
import {confineAnswers, dropIdleTicks} from "./row-choices.js";
import {followRows, listRowKeys} from "./row-keys.js";
import {getNumber, nameColumn} from "./sheet-layout.js";
import type {FleetPart} from "./targets.js";

/**
 * Returns the function that reads a list with some edits. An edit to a row or a value reuses the proposal. The function
 * throws only if the text cannot be split into cells, or a chosen sheet does not exist.
 */
export function openFleetList(
  contents: FleetSource,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): (edits: Reading) => Account {
  const {scenario = {}} = options;
  const remembered = recallReading(scenario);
  const sheetNames = typeof contents !== "string" && "sheets" in contents ? contents.sheets?.map(({name}) => name) : [];

  const parse = memoize(
    (sheet: SheetSource, reading: Reading, own: InventoryImportOptions) => parseFleetTable(sheet, reading, tables, own),
    ({name}, {headerRows, isTransposed}) => [JSON.stringify([name, headerRows?.[name], isTransposed])],
    MAX_CACHED_SHEETS
  );
  const map = memoize(
    (reading: Reading) => {
      const own = {
        ...options,
        columns: pick(reading, "field"),
        sheets: reading.sheets?.length ? reading.sheets : undefined
      };
      return mapFleetFile(contents, (sheet) => parse(sheet, reading, own), tables, own);
    },
    (reading) => [
      JSON.stringify([reading.sheets, reading.headerRows ?? {}, reading.isTransposed, pick(reading, "field")])
    ],
    MAX_CACHED_FILES
  );
  const prepare = memoize((list: MappedList) => ({
    ...list,
    keys: listRowKeys(list),
    markManaged: createManagedMarker(list, options)
  }));
  const propose = memoize(
    (list: FleetPart["list"], rules: Readonly<Record<string, string>>): Reading => ({
      columns: proposeColumns(list, rules, tables, options),
      rows: proposeRows(list, list.keys)
    }),
    (list, rules) => [list, JSON.stringify(rules)]
  );

  return (edits) => {
    const {
      file,
      recalled,
      chosen: carried,
      open: newColumns,
      lost
    } = carryOver(remembered, edits, sheetNames ?? [], map, tables);
    const uncountable = file.lists.find((list) => !list.hasRequiredFields && !list.open.length);
    const problem = uncountable && !newColumns.length ? describeUncountable(uncountable, tables) : undefined;
    const undecided = [...(file.open ? [file.open] : []), ...newColumns, ...file.lists.flatMap(({open}) => open)];
    const [blocker] = problem ? [{kind: "column", reason: problem, headings: [], answers: []} as const] : undecided;

    const lists = file.lists.map(prepare);
    const follow = (reading: Reading) => lists.reduce((each, list) => followRows(each, list, list.keys), reading);
    const chosen = follow(carried);
    const complete = (list: FleetPart["list"], own: Reading) =>
      [
        openNewValues(propose(list, pick(own, "rule")), list, recalled, edits),
        proposeCorrections(list, own),
        own
      ].reduce(mergeReadings);
    const parts = lists.map((list): FleetPart => {
      const reading = complete(list, chosen);
      const ledger = blocker ? block(list, reading, blocker) : applyReading(list, reading, scenario, tables);
      return {...ledger, list, reading};
    });

    const chosenRows = Object.keys(follow(recalled).rows ?? {});
    const keys = new Set(chosenRows.length ? lists.flatMap((list) => list.keys) : []);
    const gone = chosenRows.filter((key) => !keys.has(key)).map((key) => `"${key.replaceAll("|", ", ")}"`);

    const values = new Map<string, OpenItem>();
    for (const result of blocker ? [] : parts.flatMap(({results}) => results))
      if (result.state === "open") values.set(`${result.item.reason}\n${result.item.text}`, result.item);
    const open = problem ? [] : [...undecided, ...values.values()];

    const grids = file.sheets.flatMap((sheet) => {
      const part = parts[file.lists.indexOf(sheet.list as MappedList)];
      return part ? toGrid(sheet, part, open) : [];
    });
    const notes = [...file.notes, ...new Set(file.lists.flatMap(({source, notes}) => [...source.notes, ...notes]))];
    if (gone.length) notes.push(formatInventoryImportMessage(tables, "carry/rows", {names: gone}));
    return {
      reading: {
        ...parts.map(({reading}) => reading).reduce(mergeReadings),
        sheets: file.sheets.map(({name}) => name).filter(Boolean),
        isTransposed: file.sheets.some(({table}) => table.isTransposed)
      },
      format: file.lists[0]?.layout.format ?? "",
      rowKind: file.lists[0]?.kind ?? "cluster",
      grids,
      open,
      problem,
      ...sumByRegion(parts, options),
      lost,
      notes,
      finish() {
        if (problem ?? open[0]) throw new Error(problem ?? open[0]?.reason);
        const lasting = parts.reduce((reading, part) => {
          const read = (own: Reading) => applyReading(part.list, complete(part.list, own), scenario, tables).results;
          return confineAnswers(dropIdleTicks(reading, part, read), part);
        }, chosen);
        const stored = toRemembered(parts, lasting, edits, options);
        return toScenarioField("classes", convertParts(parts, file, {notes, lost, stored}, tables, options), options);
      }
    };
  };
}

const MAX_CACHED_SHEETS = 200;
const MAX_CACHED_FILES = 8;

/** Returns one property of each column that has it, by heading. */
const pick = ({columns = {}}: Reading, key: "field" | "rule"): Record<string, string> =>
  Object.fromEntries(
    Object.entries(columns).flatMap(([heading, column]) => (column[key] ? [[heading, column[key]]] : []))
  );

/** Leaves every row open that is not skipped, because a whole column or sheet is. */
function block({keys}: ReadableTable, {rows = {}}: Reading, item: OpenItem): Ledger {
  const results = keys.map((key): RowResult => {
    const {meaning, reason = "you left it out"} = rows[key] ?? {};
    return meaning === "skip" ? {state: "skipped", reason} : {state: "open", item};
  });
  return {results, clusters: [], emptySites: [], lacksSizes: false, notes: []};
}

function toGrid({name, table}: FleetFile["sheets"][number], part: FleetPart, open: readonly OpenItem[]): Grid {
  const {list, reading, results} = part;
  const columns = list.source.headings.map((_, index) => {
    const {heading = nameColumn(index), field = IGNORE_COLUMN} =
      list.columns.find((each) => each.index === index) ?? {};
    const {fillsDown = false, values = {}} = reading.columns?.[heading] ?? {};
    const isOpen = open.some(({kind, headings}) => kind === "column" && headings.includes(heading));
    return {heading, field, fillsDown, values, isOpen};
  });

  const records = list.source.rows.flatMap((row, index): GridRow | [] => {
    if ((row.sheet ?? name) !== name) return [];
    const {cells, isStruck = false} = row;
    return {key: list.keys[index], number: getNumber(row), cells, isStruck, result: results[index] as RowResult};
  });
  const asides = (table.asides ?? []).map(
    ({number, cells, reason}): GridRow => ({
      key: undefined,
      number,
      // Sheets that are read together share one order of columns.
      cells: number === table.headerRow && list.source !== table ? list.source.headings : cells,
      isStruck: false,
      result: reason ? {state: "skipped", reason} : {state: "header"}
    })
  );
  return {name, headerRow: table.headerRow, columns, rows: sort([...asides, ...records], ({number}) => number)};
}

function sumByRegion(
  parts: readonly FleetPart[],
  {scenario, geography}: InventoryImportOptions
): Pick<Account, "regions" | "totals"> {
  const all = parts.flatMap(({clusters, emptySites}) => [
    ...clusters.filter(({profile}) => profile.controlPlaneMachines + profile.workers),
    ...emptySites
  ]);
  const toName = memoize(toRegionName);
  const names = all.map(({row}) => toName(row.cell("region")));
  const spellings = mergeSpellings(names, scenario?.regions?.map(({name}) => name) ?? [], geography);
  const profiles = all.map(({profile}) => profile);
  const regions = flatRollup(
    profiles,
    sumClustersAndMachinesInProfiles,
    (_, index) => spellings.get(names[index] ?? "") ?? ""
  );
  return {
    regions: regions.map(([region, totals]) => ({region, ...totals})),
    totals: sumClustersAndMachinesInProfiles(profiles)
  };
}
