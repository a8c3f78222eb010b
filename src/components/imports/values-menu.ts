// Opens the values of a column, like a spreadsheet's filter. The user says which count, and what each one means.

import type {Grid, GridColumn, GridRow} from "../../importers/fleet/account.js";
import {
  type Meaning,
  type Reading,
  setCell,
  setFillsDown,
  setHeaderRow,
  setMeaning
} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN} from "../../importers/table/fields.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {createCloseButton} from "../dialog.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {findCorrection, findRoleColumn, isCountField, isDataRow} from "./fleet-grid.js";
import type {FleetView} from "./fleet-view.js";
import {createCheckbox, createNamedButton, createNumberBox, createSelect} from "./frame.js";

/** A column, and optionally the index of one of its rows. */
interface Target {
  readonly sheet: string;
  readonly heading: string;
  readonly row: number | undefined;
}

export interface ValuesMenu {
  readonly open: (view: FleetView, target: Target, anchor: Element) => void;
  /** Brings an open menu up to date. */
  readonly show: (view: FleetView) => void;
}

interface Value {
  readonly text: string;
  rows: number;

  isOpen: boolean;
}

const MAX_LISTED = 100;
const MIN_SEARCHED = 8;
/** The menu opens at least this far above the bottom of the window. */
const MIN_HEIGHT_PX = 380;
const MARGIN_PX = 8;

export function createValuesMenu(dialog: HTMLElement): ValuesMenu {
  const title = el("h3", {tabindex: "-1"});
  const top = el("div", "import-cell");
  const search = el("input", {type: "search", placeholder: "Search the values", "aria-label": "Search the values"});
  const commands = el("div", "row");
  const list = el("ul", "rows");
  const header = el("header", "", title, createCloseButton("Close the values", close));
  const attributes = {class: "import-values", popover: "", role: "dialog", "aria-label": "Values"};
  const element = el("div", attributes, header, top, search, commands, list);
  dialog.append(element);
  let shown: {view: FleetView; target: Target} | undefined;
  let openerName = "";

  /** Closes the menu. The control that opened it may have been redrawn since. */
  function close(): void {
    element.hidePopover();
    const opener = [...dialog.querySelectorAll("button")].find(({ariaLabel}) => ariaLabel === openerName);
    (opener ?? dialog.querySelector<HTMLElement>("[role=grid]"))?.focus({preventScroll: true});
  }

  function draw(): void {
    if (!shown || !element.matches(":popover-open")) return;
    const {view, target} = shown;
    const grid = view.account.grids.find(({name}) => name === target.sheet);
    const position = grid?.columns.findIndex(({heading}) => heading === target.heading) ?? -1;
    const column = grid?.columns[position];
    if (!grid || !column) {
      close();
      return;
    }

    const row = grid.rows[target.row ?? -1];
    const all = listValues(view, column.heading, row?.cells[position] ?? "");
    const query = search.value.trim().toLowerCase();
    const matches = all.filter(({text}) => text.toLowerCase().includes(query));
    const choose = (counted: readonly Value[], skipped: readonly Value[]) =>
      view.edit((edits) => chooseValues(edits, column, counted, skipped));

    title.textContent = column.heading;
    top.replaceChildren(
      ...el(
        "div",
        "",
        row && renderCellEditor(view, grid, row, position, close),
        all.some(({text}) => !text) && renderFillDown(view, column)
      ).childNodes
    );
    search.hidden = all.length < MIN_SEARCHED;
    commands.replaceChildren(
      el("span", "soft", query ? formatCount(matches.length, "values") : "Rows by value"),
      createButton("Count all", () => choose(matches, []), "text-link"),
      createButton("Skip all", () => choose([], matches), "text-link")
    );

    const {scrollTop} = list;
    const lines = matches.slice(0, MAX_LISTED).map((value) =>
      renderValue(column, value, column === findRoleColumn(grid), {
        set: (meaning) => view.edit((edits) => setMeaning(edits, column.heading, value.text, meaning)),
        count: () => choose([value], []),
        keepOnly: () =>
          choose(
            [value],
            all.filter((other) => other !== value)
          )
      })
    );
    const more = matches.length - MAX_LISTED;
    list.replaceChildren(...lines, more > 0 ? el("li", "aside", `Search to find ${formatNumber(more)} more.`) : "");
    list.scrollTop = scrollTop;
  }

  search.addEventListener("input", draw);
  element.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.preventDefault(); // It would also close the preview.
    close();
  });

  return {
    open(view, target, anchor) {
      shown = {view, target};
      openerName = anchor.ariaLabel ?? "";
      search.value = "";
      if (!element.matches(":popover-open")) element.showPopover();
      draw();
      list.scrollTop = 0;

      const {left, bottom} = anchor.getBoundingClientRect();
      const toPixels = (wanted: number, most: number) => `${Math.max(MARGIN_PX, Math.min(wanted, most))}px`;
      element.style.setProperty("--top", toPixels(bottom, innerHeight - MIN_HEIGHT_PX));
      element.style.setProperty("--left", toPixels(left, innerWidth - element.offsetWidth - MARGIN_PX));
      (element.querySelector<HTMLElement>("input:not([hidden])") ?? title).focus();
    },
    show(view) {
      shown &&= {view, target: shown.target};
      draw();
    }
  };
}

/** Lists a column's values in all sheets, in the order of the file. The value of the user's cell is first. */
function listValues({account}: FleetView, heading: string, first: string): Value[] {
  const values = new Map<string, Value>([[first, {text: first, rows: 0, isOpen: false}]]);
  for (const {columns, rows} of account.grids) {
    const position = columns.findIndex((column) => column.heading === heading);
    for (const {cells, result} of position < 0 ? [] : rows.filter(isDataRow)) {
      const text = cells[position] ?? "";
      const value = values.get(text) ?? {text, rows: 0, isOpen: false};
      values.set(text, value);
      value.rows++;

      if (result.state === "open" && result.item.text !== undefined && result.item.headings[0] === heading)
        value.isOpen = true;
    }
  }
  return [...values.values()].filter(({rows}) => rows);
}

const getMeaning = ({values}: GridColumn, text: string): Meaning | undefined =>
  Object.hasOwn(values, text) ? values[text] : undefined;

/** Counts some values and skips others. A value that counts again gets back the role or number that was proposed. */
function chooseValues(
  edits: Reading,
  column: GridColumn,
  counted: readonly Value[],
  skipped: readonly Value[]
): Reading {
  const own = edits.columns?.[column.heading];
  const values = new Map(Object.entries(own?.values ?? {}));
  for (const {text} of skipped) values.set(text, "skip");
  for (const {text} of counted) {
    const meaning = getMeaning(column, text);
    if (values.get(text) === "skip" && column.field !== "status") values.delete(text);
    else if (meaning === "skip" || meaning === "open") values.set(text, "count");
  }
  return {...edits, columns: {...edits.columns, [column.heading]: {...own, values: Object.fromEntries(values)}}};
}

function renderValue(
  column: GridColumn,
  {text, rows, isOpen}: Value,
  hasRoles: boolean,
  {set, count, keepOnly}: {set: (meaning: Meaning) => void; count: () => void; keepOnly: () => void}
): HTMLElement {
  const {field} = column;
  const meaning = getMeaning(column, text);
  const name = text || "(empty)";
  const isCounted = meaning !== "skip";
  const box = createCheckbox(`Count ${name}`, isCounted && meaning !== "open", (isChecked) =>
    isChecked ? count() : set("skip")
  );
  box.indeterminate = meaning === "open";

  const number = typeof meaning === "number" ? meaning : undefined;
  const roles = [
    ["count", "As written"],
    ["controlPlane", "Control plane"],
    ["worker", "Worker"]
  ] as const;
  return el(
    "li",
    isOpen ? "open" : "",
    el("label", "", box, el("span", text ? "" : "soft", name.slice(0, 120))),
    isCountField(field) && !/^\d+$/.test(text) && createNumberBox(`Read ${name} as`, number, set),
    hasRoles &&
      isCounted &&
      createSelect(`Role of ${name}`, roles, String(meaning ?? "count"), (id) => set(id as Meaning)),
    el("small", "", formatCount(rows, "rows")),
    createNamedButton("Only", name, keepOnly, "text-link")
  );
}

/** Renders a box that corrects one cell, and a button that makes its row the header. */
function renderCellEditor(
  {account, edit}: FleetView,
  {name, columns, headerRow}: Grid,
  row: GridRow,
  position: number,
  close: () => void
): ElementChild {
  const {key, number, cells, result} = row;
  const {heading, field} = columns[position] as GridColumn;
  const original = cells[position] ?? "";
  const box = el("input", {type: "text", value: findCorrection(account, row, heading, position) ?? original});
  box.ariaLabel = `Cell in row ${number}`;
  box.addEventListener("change", () => edit((edits) => setCell(edits, key ?? "", heading, original, box.value.trim())));
  box.addEventListener("keydown", (event) => event.key === "Enter" && setTimeout(close));

  const useAsHeader = () => {
    close();
    edit((edits) => setHeaderRow(edits, name, number));
  };
  return [
    key !== undefined && field !== IGNORE_COLUMN && el("label", "", el("span", "soft", `Only row ${number}`), box),
    result.state === "skipped" && el("small", "", `Skipped because ${result.reason}.`),
    headerRow !== undefined &&
      headerRow !== number &&
      !account.reading.isTransposed &&
      result.state !== "counted" &&
      createButton(`Use row ${number} as the header`, useAsHeader, "text-link")
  ];
}

const renderFillDown = ({edit}: FleetView, {heading, fillsDown}: GridColumn): HTMLElement =>
  el(
    "label",
    "",
    createCheckbox("Fill empty cells from above", fillsDown, (isChecked) =>
      edit((edits) => setFillsDown(edits, heading, isChecked))
    ),
    "Fill empty cells from above"
  );
