import type {Operations} from "../catalog/tables.js";
import {formatMessage} from "../model/messages.js";
import type {MessageParams} from "../text/message-template.js";
import {type NumberOptions, readNumber} from "../text/numbers.js";
import {quoted} from "../text/parse.js";
import {numbersIn, readTextTable, type TableForm, type TableRow, withoutTotals} from "../text/tables.js";

/** The tables of data/lists, which are loaded when somebody gives a file. */
export type ListTables = Pick<Operations, "headings" | "quoted" | "listSentences">;

/** A list has the columns of one of these sets; data/lists/headings.csv says what people and their tools call them. */
const needs = {
  classes: [["controlPlaneMachines", "workers"], ["machines"]],
  ownHosts: [["cores", "memoryGiB"]],
  quote: [["price"]]
};
type List = keyof typeof needs;

const MOST_ROWS = 50_000;

export const said = ({listSentences}: ListTables, id: string, fillings?: MessageParams) =>
  formatMessage({sentences: listSentences}, id, fillings);

const plain = (heading: string) => heading.toLowerCase().replace(/[^\p{L}#%]/gu, "");

/** `columnsIn` gives the columns that a row names; of two headings for one the first in the table counts. */
export function listForm(list: List, tables: ListTables) {
  const known = tables.headings.flatMap((row) => row.headings.map((heading) => ({...row, heading: plain(heading)})));
  const own = known.filter((row) => row.list === list).reverse();
  const headings = new Set(own.map(({heading}) => heading));
  const columnsIn = (cells: readonly string[]) => {
    const names = cells.map(plain).map((name) => (headings.has(name) ? name : name.replace("#", "")));
    const found = own.filter(({heading}) => names.includes(heading));
    return new Map(found.map((row) => [row.column, {...row, at: names.indexOf(row.heading)}]));
  };
  const isEnough = (columns: ReadonlyMap<string, unknown>) =>
    columns.has("name") && needs[list].some((set) => set.every((column) => columns.has(column)));
  const isHeader: TableForm["isHeader"] = (names) => isEnough(columnsIn(names));
  return {columns: said(tables, `columns/${list}`), isHeader, most: MOST_ROWS + 1, columnsIn};
}

/**
 * The rows of a list, without totals and without those that a column rules out, which `notes` name.
 *
 * @throws Error with what is wrong, in words that follow the name of a file; so does `number` of a row
 */
export function readList(text: string, list: List, tables: ListTables) {
  const form = listForm(list, tables);
  const {rows, header, filled, separator, problem} = readTextTable(text, form);
  if (problem) throw new Error(problem);
  const names = header?.cells;
  const got = quoted(filled[0]?.cells.join(", ").replace(/\s+/g, " ") ?? "", 100);
  if (!names)
    throw new Error(said(tables, filled.length ? `unnamed/${list}` : "nothing", {columns: form.columns, got}));
  if (rows.length > form.most) throw new Error(said(tables, "long", {most: MOST_ROWS}));
  const columns = form.columnsIn(names);
  const places = [...columns.values()].flatMap(({column, at}) => (column === "name" ? [] : at));
  const {parts, notes} = withoutTotals(filled, columns.get("name")?.at ?? 0, places);
  const numbers = filled.flatMap(({cells}) => places.map((at) => cells[at] ?? ""));
  const written = numbersIn(numbers, separator);
  const rowOf = ({place, cells}: TableRow) => {
    const cell = (column: string) => cells[columns.get(column)?.at ?? -1] ?? "";
    /** Undefined where the list has no such column. Of "2/3" machines three are wanted, and programs print none as nothing. */
    const number = (column: string, options: NumberOptions) => {
      const {at, times = 1} = columns.get(column) ?? {};
      if (at === undefined) return undefined;
      const amount =
        cell(column)
          .replace(/^\d+ ?\/ ?|^<none>$/, "")
          .replace(/GB$/, "GiB") || (separator === " " ? "0" : "");
      const read = readNumber(amount, {min: 0, ...written, ...options, ...(times < 1 && {whole: true, max: 1e9})});
      if ("problem" in read) throw new Error(`${place}, column ${names[at]}: ${read.problem}`);
      return read.value * times;
    };
    return {place, name: cell("name") || place, cell, number};
  };
  let kept = parts.map(rowOf);
  for (const {column, at, leftOutAt} of columns.values()) {
    const isOut = ({cell}: (typeof kept)[number]) => leftOutAt.includes(cell(column).toLowerCase());
    const out = kept.filter(isOut);
    if (out[0])
      notes.push(said(tables, "left-out", {names: namesOf(out), heading: names[at], value: out[0].cell(column)}));
    kept = kept.filter((row) => !isOut(row));
  }
  if (!kept.length) throw new Error(said(tables, "empty"));
  return {rows: kept, notes, has: (column: string) => columns.has(column)};
}

export const namesOf = (rows: readonly {readonly name: string}[]) => rows.map(({name}) => quoted(name));
