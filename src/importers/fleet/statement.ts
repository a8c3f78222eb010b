// Reads a fleet list without a preview: options such as `--cells` edit its reading, and its account is put into words.

import {groups, sum} from "d3-array";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import {normalizeColumnHeading} from "../table/column-mapping.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables} from "../table/messages.js";
import {readLabel} from "../table/total-labels.js";
import type {Account, Grid, GridRow, OpenItem} from "./account.js";
import type {FleetSource} from "./fleet-file.js";
import {formatFlag} from "./open-items.js";
import {openFleetList} from "./read-fleet.js";
import {editColumns, type Meaning, mergeReadings, type Reading, setField, setMeaning, TOTAL_ROW} from "./reading.js";
import {toStatus} from "./status.js";

/** A flag cannot have an equals sign in a heading or value. */
const toKey = (text: string): string => normalizeColumnHeading(text).replaceAll("=", "");

/** @throws Error if the text is malformed, or a rule of `options.cells` does not fit its column */
export function readFleetList(
  contents: FleetSource,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): Account {
  const {columns = {}, cells = {}, sheets} = options;
  const isDecoded = typeof contents !== "string" && "encoding" in contents;
  let edits: Reading = {...(sheets && {sheets}), ...(isDecoded && options.encoding && {encoding: options.encoding})};
  for (const [heading, field] of Object.entries(columns))
    if (field === IGNORE_COLUMN || field in inventoryFieldsByFileKind.classes) edits = setField(edits, heading, field);

  const read = openFleetList(contents, tables, options);
  const first = read(edits);
  for (const [name, rule] of Object.entries(cells)) edits = applyRule(edits, name, rule, first, tables);
  return Object.keys(cells).length ? read(edits) : first;
}

/** Applies a pair of `--cells`, whose name is a heading or HEADING:VALUE. */
function applyRule(
  edits: Reading,
  name: string,
  rule: string,
  {grids}: Account,
  tables: InventoryImportLookupTables
): Reading {
  const columns = grids.flatMap((grid) => grid.columns.map((column, index) => ({...column, index, grid})));
  const whole = columns.find(({heading}) => toKey(heading) === toKey(name));
  const column = whole ?? columns.findLast(({heading}) => toKey(name).startsWith(`${toKey(heading)}:`));
  if (!column) throw new Error(formatInventoryImportMessage(tables, "clusters/unknown-heading", {name}));

  const {heading} = column;
  const words = Object.keys(column.values);
  const own = columns.filter((other) => other.heading === heading);
  const texts = [
    ...new Set([...words, ...own.flatMap(({grid, index}) => grid.rows.map(({cells}) => cells[index] ?? ""))])
  ];
  const isNumber = rule !== "" && Number(rule) >= 0;
  if (whole) {
    const fits = rule.split("+").some((part) => texts.some((text) => toStatus(text) === toStatus(part)));
    if (!fits && !isNumber && !["sum", "skip", "all"].includes(rule))
      throw new Error(formatInventoryImportMessage(tables, "clusters/unknown-rule", {heading, rule, labels: words}));
    return mergeReadings(edits, editColumns([heading], {rule}));
  }

  const meanings: readonly Meaning[] = ["count", "skip", "controlPlane", "worker"];
  const meaning = isNumber ? Number(rule) : meanings.find((id) => toKey(String(id)) === toKey(rule));
  if (meaning === undefined)
    throw new Error(formatInventoryImportMessage(tables, "clusters/unknown-meaning", {name, rule}));

  // "50-60" and "5060" are different values, so only case and spacing are ignored.
  const toValueKey = (text: string) => text.toLowerCase().replace(/[\s=]/g, "");
  const colons = heading.split(":").length;
  const value = name.split(":").slice(colons).join(":").trim();
  const matching = texts.filter((text) => toValueKey(text) === toValueKey(value));
  return (matching.length ? matching : [value]).reduce((all, text) => setMeaning(all, heading, text, meaning), edits);
}

interface PlacedRow extends GridRow {
  readonly grid: Grid;
}

const listRows = ({grids}: Account): PlacedRow[] => grids.flatMap((grid) => grid.rows.map((row) => ({...row, grid})));

function nameRow({grid, number}: PlacedRow, {grids, reading}: Account): string {
  const unit = grid.headerRow === undefined ? "item" : reading.isTransposed ? "column" : "row";
  return `${unit} ${number}${grids.length > 1 ? ` of ${JSON.stringify(grid.name)}` : ""}`;
}

const MAX_ROWS_PER_REASON = 5;

/** Names the first rows that are skipped for each reason, and counts the others. */
export function describeSkippedRows(account: Account): string[] {
  const skipped = listRows(account).flatMap((row) =>
    row.result.state === "skipped" ? {...row, reason: row.result.reason} : []
  );
  const describe = (row: (typeof skipped)[number]) => {
    const {grid, cells, key, reason} = row;
    const label = reason === TOTAL_ROW ? cells.find((cell, index) => readLabel(cell, index)) : undefined;
    const name =
      key &&
      (label ||
        cells[grid.columns.findIndex(({field}) => field === "name")] ||
        (reason !== TOTAL_ROW && cells.find(Boolean)));
    return `skipped ${nameRow(row, account)}${name ? ` (${quoteForMessage(name)})` : ""} because ${reason}`;
  };
  return groups(skipped, ({reason}) => reason).flatMap(([, rows]) => {
    const listed = rows.length > MAX_ROWS_PER_REASON + 1 ? rows.slice(0, MAX_ROWS_PER_REASON) : rows;
    const rest = rows.length - listed.length;
    return [...listed.map(describe), ...(rest ? [`skipped ${formatNumber(rest)} more rows for the same reason`] : [])];
  });
}

/** Counts the rows of each state that has any. */
export function describeRowCounts({grids}: Account): string {
  const counts = ["counted", "skipped", "open"].flatMap((state) => {
    const count = sum(grids, ({rows}) => sum(rows, ({result}) => Number(result.state === state)));
    return count || state === "counted" ? `${formatNumber(count)} ${state}` : [];
  });
  return `rows: ${counts.join(", ")}`;
}

const MAX_LISTED_ITEMS = 6;

/** Says what is open, with the flags that settle each item. Returns `undefined` if the list can be imported. */
export function describeOpenRows(account: Account, tables: InventoryImportLookupTables): string | undefined {
  const {problem, open} = account;
  if (problem ?? !open.length) return problem;

  const rows = listRows(account).flatMap((row) => (row.result.state === "open" ? {...row, item: row.result.item} : []));
  const describe = ({kind, reason, detail, headings: [heading = ""], text, answers}: OpenItem) => {
    const own = rows.filter(({item}) => item.reason === reason && item.text === text);
    const number = formatFlag(setMeaning({}, heading, text ?? "", 0)).replace(/0(.)$/, "NUMBER$1");
    const flags = answers.map(({label, edit}) => `${label} (${formatFlag(edit)})`);
    return formatInventoryImportMessage(tables, "open/item", {
      rows: detail && formatTruncatedList(own.map((row) => nameRow(row, account))),
      heading,
      reason: detail ?? reason,
      answers: [...(kind === "number" ? [`Enter a number (${number})`] : []), ...flags].join(", ")
    });
  };
  const items = open.slice(0, MAX_LISTED_ITEMS).map(describe);
  return formatInventoryImportMessage(tables, "open/rows", {
    rows: rows.length,
    items: items.join(". "),
    more: open.length - items.length
  });
}
