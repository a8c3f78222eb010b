// Draws an imported file as a spreadsheet. Only the rows in view are in the document, so a list can be of any length.

import {max, range} from "d3-array";
import {formatCount} from "../../lib/common/text/format.js";
import {createButton, type ElementChild, el, setText} from "../dom.js";

export interface GridColumn {
  /** The field menu and the heading. */
  readonly head: ElementChild;
  readonly heading: string;
  /** The label that the field menu shows. */
  readonly field: string;
  readonly state: "used" | "ignored" | "open";
}

export interface GridRow {
  /** The row's number in the file. */
  readonly number: string;
  readonly cells: readonly string[];
  readonly state?: "counted" | "skipped" | "open" | "header" | "preamble";
  readonly result?: ElementChild;
  /** The index of the cell that keeps the row open, or leaves it out. */
  readonly markedColumn?: number | undefined;
  readonly isStruck?: boolean | undefined;
}

export interface GridContent {
  readonly columns: readonly GridColumn[];
  readonly rowCount: number;
  readonly getRow: (index: number) => GridRow;
  /** Without these, the grid has neither checkboxes nor results. */
  readonly actions?: {
    readonly toggleRow: (index: number) => void;
    readonly openResult: (index: number, cell: HTMLElement) => void;
    readonly openCell: (index: number, column: number, cell: HTMLElement) => void;
  };
}

export interface Grid {
  readonly element: HTMLElement;
  readonly show: (content: GridContent) => void;
  /** Scrolls to a cell, and makes it the one that the keys act on. */
  readonly reveal: (row: number, column?: number) => void;
  readonly focus: () => void;
}

/** It matches `--row` in imports.css. */
const ROW_REM = 2;
const SPARE_ROWS = 8;
const MEASURED_ROWS = 100;
const [MIN_CHARACTERS, MAX_CHARACTERS] = [10, 24];
const MAX_HEAD_CHARACTERS = 16;
const MAX_CELL_LENGTH = 200;
const ACTIVE_CELL = "import-active-cell";

export function createGrid(): Grid {
  const head = el("thead", "");
  const body = el("tbody", "");
  const table = el("table", {role: "grid", tabindex: "0", "aria-label": "Rows of the file"}, head, body);
  const element = el("div", "import-grid", table);
  const more = createButton("", () => element.scrollBy({left: element.clientWidth / 2}), "text-link");
  more.tabIndex = -1; // The keyboard reaches each column directly.
  let content: GridContent = {columns: [], rowCount: 0, getRow: () => ({number: "", cells: []})};
  /** Column -1 holds the checkbox, and the one after the last holds the result. */
  let active = {row: 0, column: -1};
  let drawn = "";

  const getRowHeight = () => ROW_REM * Number.parseFloat(getComputedStyle(document.documentElement).fontSize);

  function drawRows(): void {
    const height = getRowHeight();
    const inView = Math.ceil(innerHeight / height);
    const top = Math.min(Math.floor(element.scrollTop / height), content.rowCount - inView);
    const first = Math.max(0, (Math.floor(top / SPARE_ROWS) - 1) * SPARE_ROWS);
    const end = Math.min(content.rowCount, first + inView + 3 * SPARE_ROWS);
    if (drawn !== `${first} ${end}`)
      body.replaceChildren(
        renderSpacer(first),
        ...range(first, end).map((index) => renderRow(content, index)),
        renderSpacer(content.rowCount - end)
      );
    drawn = `${first} ${end}`;

    body.querySelector(`#${ACTIVE_CELL}`)?.removeAttribute("id");
    const cell = findActiveCell();
    cell?.setAttribute("id", ACTIVE_CELL);
    if (cell) table.setAttribute("aria-activedescendant", ACTIVE_CELL);
    else table.removeAttribute("aria-activedescendant");
  }

  const findActiveCell = () =>
    body.querySelector<HTMLTableRowElement>(`[data-index="${active.row}"]`)?.cells[active.column + 1];

  function reveal(row: number, column = active.column): void {
    const lastColumn = content.columns.length - (content.actions ? 0 : 1);
    active = {row: clamp(row, 0, content.rowCount - 1), column: clamp(column, -1, lastColumn)};

    const height = getRowHeight();
    const room = element.clientHeight - head.offsetHeight;
    element.scrollTop = clamp(element.scrollTop, (active.row + 1) * height - room, active.row * height);
    drawRows();

    // The first and the last column stay in place, and cover the cells that scroll under them.
    const cell = findActiveCell();
    if (!cell || !content.columns[active.column]) return;
    const left = head.querySelector("th")?.offsetWidth ?? 0;
    const right = head.querySelector<HTMLElement>(".result")?.offsetWidth ?? 0;
    const least = cell.offsetLeft + cell.offsetWidth + right - element.clientWidth;
    element.scrollLeft = clamp(element.scrollLeft, least, cell.offsetLeft - left);
  }

  function openActiveCell(): void {
    const cell = findActiveCell();
    if (cell && content.columns[active.column]) content.actions?.openCell(active.row, active.column, cell);
    else if (active.column < 0) content.actions?.toggleRow(active.row);
    else if (cell) content.actions?.openResult(active.row, cell);
  }

  table.addEventListener("keydown", (event) => {
    if (event.target !== table) return;
    const {row, column} = active;
    const page = Math.floor((element.clientHeight - head.offsetHeight) / getRowHeight());
    const isFar = event.ctrlKey || event.metaKey;
    const commands: Readonly<Record<string, () => void>> = {
      ArrowUp: () => reveal(row - 1),
      ArrowDown: () => reveal(row + 1),
      ArrowLeft: () => reveal(row, column - 1),
      ArrowRight: () => reveal(row, column + 1),
      PageUp: () => reveal(row - page),
      PageDown: () => reveal(row + page),
      Home: () => (isFar ? reveal(0) : reveal(row, -1)),
      End: () => (isFar ? reveal(content.rowCount) : reveal(row, content.columns.length)),
      " ": () => {
        reveal(row);
        content.actions?.toggleRow(row);
      },
      Enter: () => {
        reveal(row);
        openActiveCell();
      }
    };
    if (!commands[event.key]) return;
    event.preventDefault();
    commands[event.key]?.();
  });

  body.addEventListener("click", ({target}) => {
    const cell = (target as Element).closest<HTMLTableCellElement>("td, th");
    const index = cell?.parentElement?.dataset.index;
    if (!cell || !index) return;

    active = {row: Number(index), column: cell.cellIndex - 1};
    table.focus({preventScroll: true});
    drawRows();
    openActiveCell();
  });

  /** Counts the columns to the right of the view, because many systems hide the scroll bar. */
  function showMoreColumns(): void {
    const edge = more.parentElement?.getBoundingClientRect().left ?? 0;
    const hidden = [...head.querySelectorAll("select")].filter((menu) => menu.getBoundingClientRect().right > edge);
    setText(more, hidden.length ? `+${formatCount(hidden.length, "columns")} ›` : "");
    more.hidden = !hidden.length;
  }

  const follow = () => {
    drawRows();
    showMoreColumns();
  };
  element.addEventListener("scroll", follow, {passive: true});
  new ResizeObserver(follow).observe(element);

  function show(next: GridContent): void {
    content = next;
    const {columns, rowCount, actions} = next;
    const sample = range(Math.min(rowCount, MEASURED_ROWS))
      .map(next.getRow)
      .filter(({state}) => state !== "preamble" && state !== "header");
    const heads = columns.map(({head: controls, heading, field, state}, index) => {
      const longest = max(sample, ({cells}) => cells[index]?.length) ?? 0;
      const longestWord = max(heading.split(" "), ({length}) => length) ?? 0;
      const headWidth = Math.min(Math.max(longestWord, heading.length / 2, field.length) + 4, MAX_HEAD_CHARACTERS);
      const width = clamp(Math.max(1.15 * longest, headWidth), MIN_CHARACTERS, MAX_CHARACTERS);
      return el("th", {scope: "col", class: state, style: `--characters: ${width}`, "aria-label": heading}, controls);
    });

    head.replaceChildren(
      el(
        "tr",
        {"aria-rowindex": "1"},
        el("th", {scope: "col"}, "Row"),
        heads,
        actions && el("th", {scope: "col", class: "result", "aria-label": "Result"}, more, "Result")
      )
    );
    table.style.setProperty("--digits", String(Math.max(2, rowCount ? next.getRow(rowCount - 1).number.length : 0)));
    table.ariaRowCount = String(rowCount + 1);
    active = {row: clamp(active.row, 0, rowCount - 1), column: Math.min(active.column, columns.length)};
    drawn = "";
    follow();
  }

  const focus = () => {
    element.scrollIntoView({block: "nearest"});
    table.focus({preventScroll: true, focusVisible: true});
  };
  return {element, show, reveal, focus};
}

const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

const renderSpacer = (rows: number): HTMLElement =>
  el("tr", {"aria-hidden": "true", style: `height: calc(${rows} * var(--row))`});

function renderRow({columns, getRow, actions}: GridContent, index: number): HTMLElement {
  const {number, cells, state, result, markedColumn, isStruck} = getRow(index);
  const checkbox =
    actions &&
    state !== "header" &&
    state !== "preamble" &&
    el("input", {
      type: "checkbox",
      tabindex: "-1",
      checked: state !== "skipped" && "",
      "aria-label": `Count row ${number}`
    });
  const renderCell = (column: GridColumn, position: number) => {
    const text = (cells[position] ?? "").slice(0, MAX_CELL_LENGTH);
    const className = position === markedColumn ? "marked" : column.state;
    return el(
      "td",
      {class: className, title: text.length > MIN_CHARACTERS && text},
      isStruck ? el("s", "", text) : text
    );
  };

  const resultCell = actions && el("td", "result", result);
  if (resultCell) resultCell.title = resultCell.textContent;
  return el(
    "tr",
    {class: state, "data-index": String(index), "aria-rowindex": String(index + 2)},
    el("th", {scope: "row"}, checkbox, number),
    columns.map(renderCell),
    resultCell
  );
}
