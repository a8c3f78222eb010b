// Turns a sheet of a cluster list into the grid's columns and rows, with a field menu above and a result beside them.

import type {Account, Grid, GridColumn, GridRow, RowResult} from "../../importers/fleet/account.js";
import {setField, setRowCounted} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind} from "../../importers/table/fields.js";
import {formatCount, upperFirst} from "../../lib/common/text/format.js";
import {type ElementChild, el} from "../dom.js";
import type {FleetView, RowFilter} from "./fleet-view.js";
import {createSelect, UNUSED_LABEL} from "./frame.js";
import type {GridContent} from "./grid.js";
import {isQuestion} from "./open-items.js";

const fields = inventoryFieldsByFileKind.classes;
/** The importer lists the common fields first. */
const COMMON_FIELDS = 8;

/** Lists the rows that a filter shows. The header is left out if no title is above it, because the grid has it. */
export function listShownRows({rows}: Grid, filter: RowFilter): readonly GridRow[] {
  if (filter !== "all") return rows.filter((row) => row.result.state === filter && isDataRow(row));
  return rows[0]?.result.state === "header" ? rows.slice(1) : rows;
}

export const isDataRow = ({key}: GridRow): boolean => key !== undefined;

export function describeGrid(view: FleetView, grid: Grid): GridContent {
  const {account, filter, edit, answer, openValues} = view;
  const rows = listShownRows(grid, filter);

  return {
    columns: grid.columns.map((column) => ({
      heading: column.heading,
      field: getFieldLabel(column.field),
      state: column.isOpen ? "open" : column.field === IGNORE_COLUMN ? "ignored" : "used",
      head: [renderFieldMenu(view, column), renderHeading(view, grid, column)]
    })),
    rowCount: rows.length,
    getRow(index) {
      const row = rows[index] as GridRow;
      const {number, result, isStruck} = row;
      const openHeading = result.state === "open" && result.item.text !== undefined && result.item.headings[0];
      return {
        number: String(number),
        cells: isDataRow(row) ? grid.columns.map((_, position) => formatCell(account, grid, row, position)) : row.cells,
        state: isDataRow(row) || result.state === "header" ? result.state : "preamble",
        result: renderResult(result, account.rowKind),
        markedColumn: grid.columns.findIndex(({heading}) => heading === openHeading),
        isStruck
      };
    },
    actions: {
      toggleRow(index) {
        const {key, result} = rows[index] ?? {};
        if (key !== undefined) edit((edits) => setRowCounted(edits, key, result?.state === "skipped"));
      },
      openResult(index, cell) {
        const row = rows[index] as GridRow;
        if (row.result.state === "open") answer(row.result.item);
        if (row.result.state !== "skipped") return;

        // The menu has the whole reason, and the value that skips the row if there is one.
        const cause = grid.columns.find(({values}, position) => values[row.cells[position] ?? ""] === "skip");
        openValues(grid, (cause ?? grid.columns[0])?.heading ?? "", cell, grid.rows.indexOf(row));
      },
      openCell: (index, column, cell) =>
        openValues(grid, grid.columns[column]?.heading ?? "", cell, grid.rows.indexOf(rows[index] as GridRow))
    }
  };
}

/** Shows a sheet that is not read, so that the user can decide on it. */
export function describeUnreadSheet(read: () => Account): GridContent {
  let grid: Grid | undefined;
  try {
    [grid] = read().grids;
  } catch {
    // Its tab reports the cause if the user chooses it.
  }
  const rows = grid ? listShownRows(grid, "all") : [];
  return {
    columns: (grid?.columns ?? []).map(({heading}) => ({
      heading,
      field: "",
      state: "ignored",
      head: el("span", "heading", heading)
    })),
    rowCount: rows.length,
    getRow: (index) => ({number: String(rows[index]?.number), cells: rows[index]?.cells ?? []})
  };
}

function renderFieldMenu({edit}: FleetView, {heading, field}: GridColumn): HTMLElement {
  const options = [IGNORE_COLUMN, ...Object.keys(fields)].map((id) => [id, getFieldLabel(id)] as const);
  const select = createSelect(nameFieldMenu(heading), options, field, (id) =>
    edit((edits) => setField(edits, heading, id))
  );
  select.append(el("optgroup", {label: "More"}, [...select.options].slice(1 + COMMON_FIELDS)));
  return Object.assign(select, {value: field, title: getFieldLabel(field)});
}

export const nameFieldMenu = (heading: string): string => `Import ${heading} as`;

export const isCountField = (field: string): boolean => field !== IGNORE_COLUMN && !fields[field]?.type;

/** Finds the column whose values say which nodes or pools are the control plane. */
export const findRoleColumn = ({columns}: Grid): GridColumn | undefined =>
  ["nodeRole", "node", "nodePool"].flatMap((id) => columns.filter(({field}) => field === id))[0];

export const getFieldLabel = (field: string): string => fields[field]?.label ?? UNUSED_LABEL;

function renderHeading({openValues}: FleetView, grid: Grid, {heading}: GridColumn): HTMLElement {
  const attributes = {"aria-label": `Values of ${heading}`, "aria-haspopup": "dialog", title: heading};
  const button = el("button", {type: "button", class: "quiet heading", ...attributes}, heading);
  button.onclick = () => openValues(grid, heading, button);
  return button;
}

/** Returns what the user entered for a cell, or `undefined` if it is read as written. */
export function findCorrection({reading}: Account, {key, cells}: GridRow, heading: string, position: number) {
  const [original, corrected] = reading.rows?.[key ?? ""]?.cells?.[heading] ?? [];
  return original === (cells[position] ?? "") ? corrected : undefined;
}

/** Formats a cell with what it is read as, such as "TBD → 6". */
function formatCell(account: Account, {columns}: Grid, row: GridRow, position: number): string {
  const {heading, values} = columns[position] as GridColumn;
  const text = row.cells[position] ?? "";
  const meaning = values[text];
  const readAs = findCorrection(account, row, heading, position) ?? (typeof meaning === "number" ? meaning : text);
  return String(readAs) === text ? text : `${text} → ${readAs}`;
}

function renderResult(result: RowResult, rowKind: Account["rowKind"]): ElementChild {
  if (result.state === "header") return "Header";
  if (result.state === "skipped") return el("span", "reason", upperFirst(result.reason));
  if (result.state === "open")
    return isQuestion(result.item) ? el("span", "soft", "Not counted yet") : `Open: ${result.item.reason}`;

  const {clusters, machines, region} = result;
  const size = formatCount(machines, "machines");
  const isPart = !clusters && (rowKind === "pool" || rowKind === "node");
  const added = isPart ? `+${size}` : `${formatCount(clusters, "clusters")}, ${size}`;
  return [rowKind === "cluster" && clusters === 1 ? size : added, region && el("span", "soft", ` in ${region}`)];
}
