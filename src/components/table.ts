// Renders accessible tables, and the clickable numbers that open an explanation.

import type {LowPlanHigh} from "../lib/common/engine/estimates.js";
import {
  type ColumnDefinitions,
  getPlannedCellValue,
  isLowPlanHighCell,
  keyColumnsByTitle
} from "../lib/common/text/columns.js";
import {formatNumber} from "../lib/common/text/format.js";
import {createButton, el} from "./dom.js";

/**
 * Renders a number as a button that opens its formula and sources, or "–" if there is no value. `path` is the dotted
 * path to the number in the plan, such as "totals.vcpu.plan".
 */
export function renderExplainableNumber(
  value: number | null | undefined,
  path: string,
  format = formatNumber
): HTMLElement | string {
  if (value == null) return "–";
  const button = document.createElement("button");
  button.type = "button";
  button.className = "number";
  button.dataset.explain = path;
  button.ariaHasPopup = "dialog";
  button.textContent = format(value);
  return button;
}

/**
 * Renders the planned value of a low/planned/high estimate as a button that opens its formula and sources. `path` is
 * the dotted path to the estimate in the plan, such as "totals.vcpu".
 */
export const renderExplainablePointEstimate = (
  range: LowPlanHigh | undefined,
  path: string,
  format?: (value: number) => string
): HTMLElement | string => renderExplainableNumber(range?.plan, `${path}.plan`, format);

type Cell = Node | string | number | undefined;
type Row = Readonly<Record<string, Cell>>;

/**
 * Formats an item as table cells, keyed by column title. In a column with a `path`, users can click the number to see
 * its formula. A low/planned/high estimate shows only its planned value, or a dash if that is zero in such a column.
 */
export function buildTableRow<Item>(columns: ColumnDefinitions<Item>, row: Item): Row {
  const cells = Object.entries(keyColumnsByTitle(columns)).map(([title, column]) => {
    const {path, write = formatNumber} = column;
    const value = column(row);
    const cell = getPlannedCellValue(value);
    if (!path) return [title, typeof cell === "number" ? write(cell) : String(cell ?? "")];
    const shown = typeof cell === "number" && (cell || !isLowPlanHighCell(value)) ? cell : null;
    return [title, renderExplainableNumber(shown, isLowPlanHighCell(value) ? `${path(row)}.plan` : path(row), write)];
  });
  return Object.fromEntries(cells);
}

interface TableOptions {
  readonly total?: Row | readonly Row[];
  /** The number of rows to show initially. A "Show all" button reveals the rest. */
  readonly initialRows?: number;
  readonly id?: string;
  readonly ids?: readonly string[];
  /** Shows the caption only to screen readers. Use it if a heading above the table says the same. */
  readonly hideCaption?: boolean;
}

/**
 * Renders objects as a table with one column per key. Numeric columns are right-aligned and empty columns are omitted.
 * If there are no rows, it returns a hidden element.
 */
export function renderTable(
  caption: string,
  rows: readonly Row[],
  {total, initialRows = 12, id, ids, hideCaption = false}: TableOptions = {}
): HTMLElement {
  if (!rows.length) return el("div", {hidden: ""});

  const totals = [total ?? []].flat();
  const allKeys = new Set([...rows, ...totals].flatMap((row) => Object.keys(row)));
  const columns = [...allKeys].filter((name) => rows.some((row) => !isEmpty(row[name])));
  const listNonEmptyCells = (name: string) => rows.map((row) => row[name]).filter((cell) => !isEmpty(cell));
  const numeric = new Set(columns.filter((name) => listNonEmptyCells(name).every(isNumber)));

  const element = document.createElement("table");
  element.createCaption().append(caption);
  element.caption?.classList.toggle("visually-hidden", hideCaption);

  const renderRow = (row: Row, tag: "th" | "td" = "td") => {
    const tr = document.createElement("tr");
    const rowId = ids?.[rows.indexOf(row)];
    if (rowId) tr.id = rowId;
    for (const [index, name] of columns.entries()) {
      const cell = document.createElement(name.trim() ? (index === 0 ? "th" : tag) : "td");
      if (cell.tagName === "TH") cell.setAttribute("scope", tag === "th" ? "col" : "row");
      cell.classList.toggle("numeric", numeric.has(name));
      cell.classList.toggle("none", isEmpty(row[name]));
      cell.dataset.label = name.trim();
      const content = row[name] ?? "";
      cell.append(typeof content === "number" ? formatNumber(content) : content);
      tr.append(cell);
    }
    return tr;
  };

  element.createTHead().append(renderRow(Object.fromEntries(columns.map((name) => [name, name])), "th"));
  const bodyRows = rows.map((row) => renderRow(row));
  element.createTBody().append(...bodyRows);
  if (total) element.createTFoot().append(...totals.map((row) => renderRow(row)));

  return makeFocusableWhenScrollable(
    el(
      "div",
      {class: columns.length > 2 ? "table stacks" : "table", role: "region", "aria-label": caption, id},
      element,
      collapseWithShowAllButton(bodyRows, initialRows)
    )
  );
}

const overflowObserver = new ResizeObserver((entries) => {
  for (const {target} of entries)
    if (!target.isConnected) overflowObserver.unobserve(target);
    else if (target.scrollWidth > target.clientWidth) target.setAttribute("tabindex", "0");
    else target.removeAttribute("tabindex");
});

/** Makes a container focusable only while it overflows horizontally, so that keyboard users can scroll it. */
export function makeFocusableWhenScrollable(box: HTMLElement): HTMLElement {
  overflowObserver.unobserve(box); // Observing the container again forces a new check.
  overflowObserver.observe(box);
  return box;
}

/**
 * Hides the items after the first `visibleCount`, and returns a "Show all" button that reveals them. If that would hide
 * two items or fewer, it hides nothing and returns "".
 */
export function collapseWithShowAllButton(items: readonly HTMLElement[], visibleCount: number): HTMLElement | string {
  const hiddenItems = items.length > visibleCount + 2 ? items.slice(visibleCount) : [];
  if (!hiddenItems.length) return "";

  const showAll = () => {
    control.remove();
    for (const item of hiddenItems) item.hidden = false;
  };
  const control = el(
    "div",
    "show-all",
    createButton(`Show all ${items.length}`, showAll),
    el("small", "print-only", `Showing the first ${visibleCount} of ${items.length}`)
  );
  for (const item of hiddenItems) item.hidden = true;
  return control;
}

const isEmpty = (cell: Cell): boolean => cell === undefined || cell === "" || cell === "–";

function isNumber(cell: Cell): boolean {
  if (typeof cell === "string") return /^[+−]?(?:\p{Sc}|\S+\u00a0)?[\d.,]+%?$/u.test(cell);
  return typeof cell === "number" || (cell instanceof HTMLElement && cell.matches(".number, .numeric"));
}
