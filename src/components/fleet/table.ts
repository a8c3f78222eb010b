// Renders the editable fleet table and its subtotals. Its inputs stay in place, so that they keep the focus.

import {tsvParseRows} from "d3-dsv";
import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {addRow, nameScope, pasteCells} from "../../lib/inputs/scenario/fleet/edit-cells.js";
import {describeTargetDate} from "../../lib/inputs/scenario/fleet/profile-growth.js";
import {spreadRows} from "../../lib/inputs/scenario/fleet/rows.js";
import type {FleetColumn, RowScope, TableRow} from "../../lib/inputs/scenario/fleet/table.js";
import {fleetColumns, isInScope, listSubtotals, listTableRows, sumRows} from "../../lib/inputs/scenario/fleet/table.js";
import {editFleet, saveRows} from "../../lib/inputs/scenario/fleet/table-changes.js";
import {describeOvertakenTargets} from "../../lib/inputs/scenario/fleet/target-warnings.js";
import type {ScenarioChanges, ScenarioFormContext} from "../../lib/inputs/scenario/forms/form.js";
import {FormError, toFormOptions} from "../../lib/inputs/scenario/forms/form.js";
import {findTargetDate} from "../../lib/model/fleet/growth-target.js";
import {createButton, el, setText} from "../dom.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "../inputs.js";
import {setSelectOptions} from "../inputs.js";
import {getTodayIsoDate} from "../state/today.js";
import {createErrorMessageElement} from "../text-box.js";
import type {Cell} from "./cell.js";
import {createCell} from "./cell.js";
import {hasHeadings, withoutTotals} from "./paste.js";

const rowColumns = ["name", "region", "clusters", "controlPlaneMachines", "workers", "machines", "growth"] as const;
const detailColumns = ["largestWorkers", "machineDeployments"] as const;
const subtotalColumns = ["name", "clusters", "workers", "machines", "growth"] as const;

const HINT =
  "Workers are the mean per cluster. Type a value or a change, such as +20, +50% or x2, or paste from a spreadsheet.";

const ESTIMATED_SPLIT =
  "The split of each row among the regions is an estimate, because the plan has only each region's totals. Import your list again for exact rows.";

interface Line {
  readonly element: HTMLElement;
  readonly show: (scope: RowScope, rows: readonly TableRow[]) => void;
}

/** Applies the changes that an edit gives, and returns whether it was valid. */
type Edit = (getChanges: (scenario: Scenario) => ScenarioChanges) => boolean;

interface TableActions {
  readonly edit: Edit;
  readonly clearError: () => void;
  readonly remove: (index: number) => void;
  readonly regionListId: string;
}

let tableCount = 0;

/** Creates the table. `importList` receives pasted text that has headings, so that the user can map its columns. */
export function createFleetTable(apply: ScenarioChangeHandler, importList: (file: File) => void): ScenarioFieldControl {
  let scenario: Scenario;
  const message = createErrorMessageElement();
  const overtaken = el("small", {class: "warning", role: "status"});
  const estimate = el("small", {hidden: ""}, ESTIMATED_SPLIT);
  const regionList = el("datalist", {id: `fleet-regions-${++tableCount}`});
  const table = el(
    "table",
    {class: "fleet-rows", "aria-label": "Fleet rows"},
    renderHead(rowColumns, fleetColumns.name, "Actions")
  );
  const subtotals = el(
    "table",
    {class: "fleet-subtotals", "aria-label": "Fleet subtotals"},
    renderHead(subtotalColumns, "Subtotal")
  );
  const rowLines: Line[] = [];
  const subtotalLines: Line[] = [];

  const edit: Edit = (getChanges) => {
    let problem: string;
    try {
      problem = apply(getChanges(scenario));
    } catch (error) {
      if (!(error instanceof FormError)) throw error;
      problem = error.message;
    }
    message.textContent = problem && `${problem} The plan is unchanged.`;
    return !problem;
  };
  const editRows = (change: (rows: readonly TableRow[]) => readonly TableRow[]) =>
    edit((current) => saveRows(change(listTableRows(current)), current));

  const add = createButton(
    "Add row",
    () => editRows(addRow) && rowLines.at(-1)?.element.querySelector("input")?.focus()
  );
  const actions: TableActions = {
    edit,
    clearError: () => setText(message, ""),
    remove(index) {
      if (editRows((rows) => rows.toSpliced(index, 1)) && index >= rowLines.length) add.focus();
    },
    regionListId: regionList.id
  };

  table.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text/plain").replace(/[\r\n]+$/, "") ?? "";
    const {target} = event;
    if (!/[\t\n]/.test(text) || !(target instanceof HTMLInputElement)) return;
    event.preventDefault();

    const lines = tsvParseRows(text).filter((cells) => cells.some(Boolean));
    const index = rowLines.findIndex(({element}) => element.contains(target));
    const column = target.name as FleetColumn;
    if (hasHeadings(lines)) importList(new File([text], "pasted table"));
    else editRows((rows) => pasteCells(rows, index, column, withoutTotals(lines, column)));
  });
  for (const each of [table, subtotals]) each.addEventListener("keydown", moveWithArrows);

  function show(context: ScenarioFormContext): void {
    if (context.scenario === scenario) return;
    scenario = context.scenario;
    const rows = listTableRows(scenario);
    const totals = listSubtotals(rows, scenario.regions);

    setText(message, "");
    setText(overtaken, describeOvertakenTargets(scenario, getTodayIsoDate()));
    estimate.hidden = !scenario.classes.length || rows.length <= scenario.classes.length;
    setSelectOptions(regionList, toFormOptions(scenario.regions.map(({name}) => name)));
    showLines(
      table,
      rowLines,
      rows.map((_, index) => ({index})),
      rows,
      () => createRow(actions)
    );
    showLines(subtotals, subtotalLines, totals, spreadRows(rows, scenario.regions), () => createSubtotal(actions));
    subtotals.hidden = !totals.length;
    showTargetDates(table, rows, scenario);
    element.classList.toggle(
      "has-targets",
      rows.some(({growth}) => growth && "target" in growth)
    );
    table.classList.toggle("is-uniform", !scenario.classes.length && rows.length === 1);
  }

  const footer = el("div", "row", add, el("small", "", HINT));
  const element = el(
    "div",
    "fleet-table",
    el("div", "fleet-tables", el("div", "", table, footer, estimate, overtaken), subtotals),
    message,
    regionList
  );
  return Object.assign(element, {show});
}

function renderHead(columns: readonly FleetColumn[], first: string, hidden?: string): HTMLElement {
  const headings = columns.map((column, index) =>
    el("th", {scope: "col", "data-column": column}, index ? fleetColumns[column] : first)
  );
  return el(
    "thead",
    "",
    el("tr", "", headings, hidden && el("th", "row-actions", el("span", "visually-hidden", hidden)))
  );
}

function showLines(
  table: HTMLElement,
  lines: Line[],
  scopes: readonly RowScope[],
  rows: readonly TableRow[],
  create: () => Line
): void {
  for (const {element} of lines.splice(scopes.length)) element.remove();
  for (const [index, scope] of scopes.entries()) {
    lines[index] ??= create();
    if (!lines[index].element.parentNode) table.append(lines[index].element);
    lines[index].show(scope, rows);
  }
}

/** Shows the fleet's date under each target that has none of its own. */
function showTargetDates(table: HTMLElement, rows: readonly TableRow[], scenario: Scenario): void {
  for (const [index, note] of table.querySelectorAll<HTMLElement>(".target-date").entries()) {
    const growth = rows[index]?.growth;
    const isUndated = growth && "target" in growth && !growth.by;
    setText(note, isUndated ? describeTargetDate(findTargetDate(scenario, getTodayIsoDate())) : "");
  }
}

const renderCell = ({input}: Cell): HTMLElement => el("td", {"data-column": input.name}, input);

function createRow({edit, clearError, remove, regionListId}: TableActions): Line {
  let index = 0;
  let shown: TableRow | undefined;
  const create = (column: FleetColumn) =>
    createCell(column, (text) => edit((scenario) => editFleet(scenario, {index}, column, text)), clearError);
  const cells = rowColumns.map(create);
  const detailCells = detailColumns.map(create);
  cells[rowColumns.indexOf("region")]?.input.setAttribute("list", regionListId);

  const labels = detailCells.map(({input}) => el("label", "", fleetColumns[input.name as FleetColumn], input));
  const details = el("tr", {class: "row-details", hidden: ""}, el("td", {colspan: String(cells.length + 1)}, labels));
  const more = createButton(
    "⋯",
    () => {
      details.hidden = !details.hidden;
      more.ariaExpanded = String(!details.hidden);
    },
    "quiet"
  );
  more.ariaExpanded = "false";
  const removeButton = createButton("×", () => remove(index), "quiet remove");
  const element = el(
    "tbody",
    "",
    el("tr", "", cells.map(renderCell), el("td", "row-actions", more, removeButton)),
    details
  );
  element.querySelector('td[data-column="growth"]')?.append(el("small", "target-date"));

  function show(scope: RowScope, rows: readonly TableRow[]): void {
    if ("index" in scope) index = scope.index;
    if (isSameData(rows[index], shown) && !element.querySelector("[aria-invalid]")) return;
    shown = rows[index];

    const name = nameScope(scope, rows);
    const values = sumRows(rows.slice(index, index + 1));
    const placeholders: Partial<Record<FleetColumn, string>> = {region: "All regions", growth: "Like fleet"};
    for (const cell of [...cells, ...detailCells]) {
      const column = cell.input.name as FleetColumn;
      cell.show(values[column], `${name}: ${fleetColumns[column]}`, placeholders[column]);
    }
    more.ariaLabel = `More fields of ${name}`;
    removeButton.ariaLabel = `Remove ${name}`;
  }
  return {element, show};
}

function createSubtotal({edit, clearError}: TableActions): Line {
  let scope: RowScope;
  const resolve = (column: FleetColumn): FleetColumn => (column === "name" && "region" in scope ? "region" : column);
  const cells = subtotalColumns.map((column) =>
    createCell(column, (text) => edit((scenario) => editFleet(scenario, scope, resolve(column), text)), clearError)
  );
  const element = el("tbody", "", el("tr", "", cells.map(renderCell)));

  function show(next: RowScope, rows: readonly TableRow[]): void {
    scope = next;
    element.className = "region" in scope ? "of-region" : "of-name";
    const members = rows.filter((row, index) => isInScope(scope, row, index));
    const values = {...sumRows(members), ...scope};
    const growth = members.some((row) => row.growth) ? "Mixed" : "Like fleet";
    for (const cell of cells) {
      const column = resolve(cell.input.name as FleetColumn);
      cell.show(
        values[column],
        `${nameScope(scope, rows)}: ${fleetColumns[column]}`,
        column === "growth" ? growth : ""
      );
    }
  }
  return {element, show};
}

/** Moves the focus up or down a column. In a cell with suggestions, those keys choose among them. */
export function moveWithArrows(event: KeyboardEvent): void {
  const {target, key} = event;
  if (!(target instanceof HTMLInputElement) || target.list || (key !== "ArrowUp" && key !== "ArrowDown")) return;
  event.preventDefault();
  const line = target.closest("tbody");
  const next = key === "ArrowUp" ? line?.previousElementSibling : line?.nextElementSibling;
  next?.querySelector<HTMLElement>(`[name="${target.name}"]`)?.focus();
}
