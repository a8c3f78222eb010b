// Words the doubts about a fleet list's columns as questions, with the choices that answer them.

import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, quoteHeadings} from "../table/messages.js";
import {SUM, type WordedColumn} from "./cell-rules.js";
import type {ColumnChoices} from "./choices.js";
import type {Column, ColumnSet} from "./columns.js";
import {type Ambiguity, mapHeadings} from "./questions.js";
import {ALL, findStatusDoubt, toStatus} from "./status.js";

/** Marks the answer that a column's rule gives, so that the user can change it. Any other rule leaves no question. */
function applyRule(ambiguity: Ambiguity, rule: string | undefined): Ambiguity | undefined {
  if (!rule) return ambiguity;
  const chosen = ambiguity.answers.findIndex(({choices}) => Object.values(choices.cells ?? {}).includes(rule));
  return chosen < 0 ? undefined : {...ambiguity, chosen};
}

/** Asks which of several columns for one count is today's. An answer ignores the others. */
export function askCurrent(
  rivals: readonly (readonly Column[])[],
  set: ColumnSet,
  tables: InventoryImportLookupTables
): Ambiguity | undefined {
  const isUsed = ({index}: Column) =>
    set.mappings.some((column) => column.index === index && column.field !== IGNORE_COLUMN);
  if (!rivals[0]?.some(isUsed)) return undefined;
  return {
    text: formatInventoryImportMessage(tables, "clusters/ask-current"),
    answers: rivals.map((own) => ({
      label: formatTruncatedList(quoteHeadings(own)),
      choices: {columns: mapHeadings(IGNORE_COLUMN, rivals.filter((other) => other !== own).flat())}
    }))
  };
}

/** Asks which numbers count in cells that have several. One answer applies to all such columns. */
export function askCells(
  worded: readonly WordedColumn[],
  set: ColumnSet,
  {cells}: ColumnChoices,
  tables: InventoryImportLookupTables
): Ambiguity | undefined {
  const ignored = set.list(IGNORE_COLUMN).map(({index}) => index);
  const used = worded.filter(({index, labels}) => labels.length > 1 && !ignored.includes(index));
  const unsettled = used.filter(({heading}) => !cells[heading]);
  const asked = unsettled.length ? unsettled : used;
  const [first] = asked;
  if (!first) return undefined;

  const shared = first.labels.filter((label) => asked.every(({usual}) => usual.includes(label)));
  const answers = [SUM, ...shared].map((rule) => ({
    label: rule === SUM ? "All of them" : `Only "${rule}"`,
    choices: {cells: mapHeadings(rule, asked)}
  }));
  const text = formatInventoryImportMessage(tables, "clusters/ask-cells", {names: quoteHeadings(asked)});
  return applyRule({text, answers}, cells[first.heading]);
}

const MAX_STATUS_ANSWERS = 3;

/** Asks which statuses count, if some are neither those of running clusters nor of retired ones. */
export function askStatus(
  set: ColumnSet,
  {cells}: ColumnChoices,
  tables: InventoryImportLookupTables
): Ambiguity | undefined {
  const doubt = findStatusDoubt(set);
  if (!doubt) return undefined;

  const {column, running, others} = doubt;
  const quote = (statuses: readonly string[]) =>
    formatTruncatedList(statuses.map((status) => `"${column.filled.find((cell) => toStatus(cell) === status)}"`));
  const subsets = [
    running,
    ...(others.length > 1 && others.length <= MAX_STATUS_ANSWERS ? others.map((other) => [...running, other]) : [])
  ];
  const answers = [
    ...subsets.map((statuses) => ({
      label: `Only ${quote(statuses)}`,
      choices: {cells: mapHeadings(statuses.join("+"), [column])}
    })),
    {label: `Also ${quote(others)}`, choices: {cells: mapHeadings(ALL, [column])}}
  ];
  const text = formatInventoryImportMessage(tables, "clusters/ask-status", {names: quoteHeadings([column])});
  return applyRule({text, answers}, cells[column.heading]);
}

/** Asks whether the regions are in the column whose heading says so, or in the one that holds places. */
export function askRegion(
  rivals: readonly Column[],
  tables: InventoryImportLookupTables,
  {keepsRegions}: InventoryImportOptions
): Ambiguity | undefined {
  if (!rivals.length || keepsRegions) return undefined;
  return {
    text: formatInventoryImportMessage(tables, "clusters/ask-region"),
    answers: rivals.toReversed().map((column) => ({
      label: `${quoteHeadings([column])} (${formatTruncatedList([...new Set(column.filled)])})`,
      choices: {columns: mapHeadings("region", [column])}
    }))
  };
}
