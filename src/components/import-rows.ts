// Renders the parts of a cluster list's preview: what a row is, a question, the cells to correct and the resulting rows.

import {groups} from "d3-array";
import {html} from "htl";
import {SKIP} from "../importers/fleet/cell-rules.js";
import type {MappedList} from "../importers/fleet/map-list.js";
import type {Answer, Question} from "../importers/fleet/questions.js";
import {chooseRowKind, type RowKind, rowKindLabels} from "../importers/fleet/row-kinds.js";
import type {CellError} from "../importers/table/cell-numbers.js";
import type {FieldIdByColumnHeading} from "../importers/table/fields.js";
import type {RowEdit} from "../importers/table/list.js";
import {upperFirst} from "../lib/common/text/format.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {toRows} from "../lib/inputs/scenario/fleet/rows.js";
import {fleetColumns, formatMean, sumRows} from "../lib/inputs/scenario/fleet/table.js";

type ChooseColumns = (columns: FieldIdByColumnHeading) => void;

/** Renders "Each row is a…". A kind for which the list has no columns is disabled. */
export function renderRowKind({kind, set}: MappedList, choose: ChooseColumns): HTMLElement {
  const select = html<HTMLSelectElement>`<select name="row-kind"></select>`;
  for (const [id, label] of Object.entries(rowKindLabels)) {
    const option = new Option(label, id, false, id === kind);
    option.disabled = id !== kind && !chooseRowKind(id as RowKind, set);
    select.append(option);
  }
  select.addEventListener("change", () => choose(chooseRowKind(select.value as RowKind, set) ?? {}));
  return html`<label class="row-kind">Each row is a ${select}</label>`;
}

export function renderQuestion({text, answers, chosen}: Question, choose: (answer: Answer) => void): HTMLElement {
  const options = answers.map(
    (answer) =>
      html`<label><input type="radio" name=${text} value=${answer.label} checked=${answer === chosen} onchange=${() => choose(answer)}>
        <span>${answer.label}${answer.totals && ": "}<strong>${answer.totals}</strong></span></label>`
  );
  return html`<fieldset class="import-question"><legend>${text}</legend>${options}</fieldset>`;
}

/**
 * Renders a text box and a Skip checkbox for each column in which several cells have no number.
 *
 * @param zeroed The headings of the columns in which such cells were read as 0.
 */
export function renderColumnRules(
  errors: readonly CellError[],
  zeroed: readonly string[],
  rules: Readonly<Record<string, string>>,
  onChange: (heading: string, rule: string) => void
): HTMLElement | string {
  const invalid = groups(
    errors.filter(({lacksNumber}) => lacksNumber),
    ({column}) => column.heading
  );
  const filled = Object.keys(rules).filter((heading) => rules[heading] === SKIP || Number(rules[heading]) >= 0);
  const headings = new Set([
    ...invalid.flatMap(([heading, {length}]) => (length > 1 ? heading : [])),
    ...zeroed,
    ...filled
  ]);
  const lines = Array.from(headings, (heading) => {
    const label = `Every ${heading} cell without a number`;
    const rule = rules[heading] ?? "";
    const input = html<HTMLInputElement>`<input type="text" inputmode="numeric" name=${label} aria-label=${label}
      disabled=${rule === SKIP} value=${Number(rule) >= 0 ? rule : ""}>`;
    input.addEventListener("change", () => onChange(heading, input.value.trim()));
    const skip = html<HTMLInputElement>`<input type="checkbox" name=${`Skip ${label}`} checked=${rule === SKIP}
      aria-label=${`Skip every row without a number for ${heading}`}>`;
    skip.addEventListener("change", () => onChange(heading, skip.checked ? SKIP : ""));
    return html`<li><strong>${label}</strong>${input}<label>${skip} Skip rows</label></li>`;
  });
  return lines.length ? html`<ul class="import-cells" aria-label="Columns to settle">${lines}</ul>` : "";
}

/** An invalid cell, which stays listed after the user corrects it. */
export interface CellProblem {
  readonly error: CellError;
  readonly isOpen: boolean;
}

/** Renders a text box and a Skip checkbox for each invalid cell. */
export function renderCellProblems(
  problems: readonly CellProblem[],
  edits: Readonly<Record<string, RowEdit>>,
  onEdit: (place: string, edit: RowEdit) => void
): HTMLElement {
  const lines = problems.map(({error: {row, column, message}, isOpen}) => {
    const edit = edits[row.place] ?? {};
    const label = `${upperFirst(row.place)}, ${column.heading}`;
    const input = html<HTMLInputElement>`<input type="text" name=${label} aria-label=${label} disabled=${Boolean(edit.isSkipped)}
      value=${edit.cells?.[column.index] ?? row.cells[column.index] ?? ""} aria-invalid=${String(isOpen)}>`;
    input.addEventListener("change", () =>
      onEdit(row.place, {...edit, cells: {...edit.cells, [column.index]: input.value.trim()}})
    );

    const skip = html<HTMLInputElement>`<input type="checkbox" name=${`Skip ${label}`} aria-label=${`Skip ${row.place}`} checked=${Boolean(edit.isSkipped)}>`;
    skip.addEventListener("change", () => onEdit(row.place, {...edit, isSkipped: skip.checked}));
    const name = row.cells.find((cell, index) => cell && index !== column.index);
    return html`<li><span>${label}${name && ` (${name})`}</span>${input}<label>${skip} Skip row</label>
      ${isOpen ? html`<small class="message">${upperFirst(message.slice(message.indexOf(`${column.heading}: `) + column.heading.length + 2))}.</small>` : ""}</li>`;
  });
  return html`<ul class="import-cells" aria-label="Cells to correct">${lines}</ul>`;
}

/** Renders the rows that the fleet table will have, and their totals. */
export function renderResultingRows(input: ScenarioInput): HTMLElement {
  const rows = toRows(input);
  const columns = (
    ["name", "region", "clusters", "controlPlaneMachines", "workers", "machines", "growth"] as const
  ).filter((column) => (column !== "region" && column !== "growth") || rows.some((row) => row[column]));
  const renderCells = (cells: Partial<ReturnType<typeof sumRows>>) =>
    columns.map((column) => {
      const value = cells[column] ?? "";
      return html`<td data-column=${column}>${typeof value === "number" ? formatMean(value) : value}</td>`;
    });

  const {clusters, machines} = sumRows(rows);
  return html`<div class="import-rows" role="region" aria-label="Resulting rows" tabindex="0"><table>
    <thead><tr>${columns.map((column) => html`<th scope="col" data-column=${column}>${fleetColumns[column]}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${renderCells(sumRows([row]))}</tr>`)}</tbody>
    <tfoot><tr>${renderCells({name: "Total", clusters, machines})}</tr></tfoot></table></div>`;
}
