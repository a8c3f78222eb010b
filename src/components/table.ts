import {html} from "htl";
import type {Range} from "../lib/engine/estimates.js";
import {type ColumnDefinitions, isRangeCell, keyColumnsByTitle, toPlannedCell} from "../lib/text/columns.js";
import {formatNumber} from "../lib/text/format.js";

/** A number that explains itself on a click; `path` names it in the plan: "totals.vcpu.plan". */
export function explainableNumber(
  value: number | null | undefined,
  path: string,
  write = formatNumber
): HTMLElement | string {
  if (value == null) return "–";
  const button = document.createElement("button");
  button.type = "button";
  button.className = "number";
  button.dataset.explain = path;
  button.ariaHasPopup = "dialog";
  button.textContent = write(value);
  return button;
}

/** The planned figure of a range; `path` names the range: "totals.vcpu". */
export const explainableRange = (range: Range | undefined, path: string, write?: (value: number) => string) =>
  explainableNumber(range?.plan, `${path}.plan`, write);

export const wholeUsd = (usd: number) => formatNumber(Math.round(usd));

type Cell = Node | string | number | undefined;
type Row = Readonly<Record<string, Cell>>;

/** A row of `table()` by the list of columns that its files are made of too; a range of nothing is a dash. */
export function cellsOf<Of>(columns: ColumnDefinitions<Of>, row: Of): Row {
  const cells = Object.entries(keyColumnsByTitle(columns, "title")).map(([title, column]) => {
    const {path, write = formatNumber} = column;
    const value = column(row);
    const cell = toPlannedCell(value);
    if (!path) return [title, typeof cell === "number" ? write(cell) : String(cell ?? "")];
    const shown = typeof cell === "number" && (cell || !isRangeCell(value)) ? cell : null;
    return [title, explainableNumber(shown, isRangeCell(value) ? `${path(row)}.plan` : path(row), write)];
  });
  return Object.fromEntries(cells);
}

interface TableOptions {
  readonly total?: Row | readonly Row[];
  /** How many rows are shown at first; a button shows the others. */
  readonly few?: number;
  readonly id?: string;
  readonly ids?: readonly string[];
  /** Keeps the caption for those who hear it, where a heading above says the same. */
  readonly hideCaption?: boolean;
}

/**
 * A table of objects, whose keys are its columns. Columns of numbers stand to the right, and those in which no row has anything are
 * left out; so is a table without rows.
 */
export function table(
  caption: string,
  rows: readonly Row[],
  {total, few = 12, id, ids, hideCaption = false}: TableOptions = {}
): HTMLElement {
  if (!rows.length) return html`<div hidden></div>`;
  const totals = [total ?? []].flat();
  const named = new Set([...rows, ...totals].flatMap((row) => Object.keys(row)));
  const columns = [...named].filter((name) => rows.some((row) => !isEmpty(row[name])));
  const filled = (name: string) => rows.map((row) => row[name]).filter((cell) => !isEmpty(cell));
  const numeric = new Set(columns.filter((name) => filled(name).every(isNumber)));
  const made = document.createElement("table");
  made.createCaption().append(caption);
  made.caption?.classList.toggle("visually-hidden", hideCaption);
  const line = (row: Row, tag: "th" | "td" = "td") => {
    const tr = document.createElement("tr");
    const at = ids?.[rows.indexOf(row)];
    if (at) tr.id = at;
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
  made.createTHead().append(line(Object.fromEntries(columns.map((name) => [name, name])), "th"));
  const lines = rows.map((row) => line(row));
  made.createTBody().append(...lines);
  if (total) made.createTFoot().append(...totals.map((row) => line(row)));
  made.style.setProperty("--columns", String(columns.length));
  return scrolling(
    html`<div class=${columns.length > 2 ? "table stacks" : "table"} role="region" aria-label=${caption} id=${id ?? false}>${made}${collapseAfter(lines, few)}</div>`
  );
}

const overflow = new ResizeObserver((entries) => {
  for (const {target} of entries)
    if (!target.isConnected) overflow.unobserve(target);
    else if (target.scrollWidth > target.clientWidth) target.setAttribute("tabindex", "0");
    else target.removeAttribute("tabindex");
});

/** Has a box take the focus only while there is something to scroll in it. */
export function scrolling(box: HTMLElement): HTMLElement {
  overflow.unobserve(box); // so that calling this again checks the box again
  overflow.observe(box);
  return box;
}

/** Hides all but the first few of many, until somebody presses the button that it returns, or an address names one. */
export function collapseAfter(items: readonly HTMLElement[], few: number): HTMLElement | string {
  const later = items.length > few + 2 ? items.slice(few) : [];
  if (!later.length) return "";
  const press = () => {
    rest.remove();
    for (const item of later) item.hidden = false;
  };
  const rest = html`<div class="show-all"><button type="button" onclick=${press}>Show all ${items.length}</button><small class="print-only">Showing the first ${few} of ${items.length}</small></div>`;
  for (const item of later) item.hidden = true;
  return rest;
}

const isEmpty = (cell: Cell): boolean => cell === undefined || cell === "" || cell === "–";

function isNumber(cell: Cell): boolean {
  if (typeof cell === "string") return /^[+−]?(?:\p{Sc}|\S+\u00a0)?[\d.,]+%?$/u.test(cell);
  return typeof cell === "number" || (cell instanceof HTMLElement && cell.matches(".number"));
}
