// Renders the form of a structured setting. Invalid rows stay as typed, and the plan keeps the last valid value.

import {upperFirst} from "../../lib/common/text/format.js";
import {
  type FormCellAddress,
  FormError,
  type FormRowValues,
  type ScenarioFormContext,
  type SettingFormDefinition
} from "../../lib/inputs/scenario/forms/form.js";
import {createButton, el} from "../dom.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "../inputs.js";
import {findScenarioStore} from "../page-scenario.js";
import {createErrorMessageElement, TYPING_PAUSE_MS} from "../text-box.js";
import {createSettingsFormInput, type SettingsFormInput} from "./form-cell.js";

/** Creates the editor for a setting with several values, such as the list of regions, and applies valid edits. */
export function createMultiValueSettingEditor(
  form: SettingFormDefinition,
  help: string,
  apply: ScenarioChangeHandler
): ScenarioFieldControl {
  const {label, layout, list} = form;
  const body = el("div", "form-rows");
  const hint = el("small", form.hint ? "hint" : "help", help);
  const message = createErrorMessageElement();
  const add = list && createButton(list.addText ?? `Add ${list.noun}`, addRow, "add");

  let context: ScenarioFormContext;
  let rows: readonly FormRowValues[] = [];
  const cells: SettingsFormInput[][] = [];
  /** The setting's last known rows as JSON, for detecting changes made outside this form, such as Undo. */
  let savedRows = "";
  let isApplying = false;
  let timer: NodeJS.Timeout | undefined;

  /** Applies the rows to the scenario, and returns the error if they are invalid. */
  function applyRows(): FormError | undefined {
    clearTimeout(timer);
    isApplying = true;
    try {
      const problem = apply(form.toChanges(rows, context));
      return problem ? new FormError(problem) : undefined;
    } catch (error) {
      if (error instanceof FormError) return error;
      throw error;
    } finally {
      isApplying = false;
    }
  }

  function showError(error: FormError | undefined, edited?: FormCellAddress): void {
    message.textContent = error ? `${error.message} The plan keeps the last valid value.` : "";
    const invalid = error && (error.cell ?? edited);
    for (const [row, line] of cells.entries()) {
      const columns = form.columns(context, rows, row);
      for (const [index, {control}] of line.entries()) {
        const isInvalid = invalid?.row === row && invalid.column === columns[index]?.name;
        control.ariaInvalid = isInvalid ? "true" : null;
      }
    }
  }

  function createCell(row: number, index: number): SettingsFormInput {
    const column = () => form.columns(context, rows, row)[index] ?? {name: "", label: ""};
    const cell = createSettingsFormInput(column());
    let isEdited = false;
    let endPreview: ((isAccepted: boolean) => void) | undefined;

    const record = () => {
      isEdited = true;
      rows = rows.with(row, {...rows[row], [column().name]: cell.read()});
    };
    const finish = () => {
      if (!cells[row]?.includes(cell)) return; // removing a focused cell also fires these events
      record();
      isEdited = false;
      const edited = {row, column: column().name};
      rows = form.afterEdit?.(rows, row, edited.column, context) ?? rows;
      render();
      const error = applyRows();
      showError(error, edited);
      // The refused text stays in its cell while the plan returns to its earlier value.
      isApplying = true;
      endPreview?.(!error);
      isApplying = false;
      endPreview = undefined;
    };
    cell.element.addEventListener("input", () => {
      endPreview ??= findScenarioStore()?.beginTyping();
      record();
      clearTimeout(timer);
      // An error waits until the user leaves the cell, because more text may follow.
      if (cell.read().trim() && !column().waitsForCommit)
        timer = setTimeout(() => applyRows() || showError(undefined), TYPING_PAUSE_MS);
    });
    cell.element.addEventListener("change", finish);
    cell.element.addEventListener("focusout", () => isEdited && finish());
    return cell;
  }

  function createRow(line: readonly SettingsFormInput[], row: number): HTMLElement {
    const elements = line.map(({element}) => element);
    if (!list) return el("div", "form-row", el("div", "cells", elements));

    const remove = createButton("×", () => removeRow(row), "quiet");
    remove.ariaLabel = `Remove ${list.noun} ${row + 1}`;
    return el("div", "form-row", el("div", "cells", elements), remove);
  }

  /** Renders the form's rows, reusing the existing inputs so that they keep keyboard focus. */
  function render(): void {
    cells.splice(rows.length);
    for (const surplus of [...body.children].slice(rows.length)) surplus.remove();

    for (const [row, texts] of rows.entries()) {
      const columns = form.columns(context, rows, row);
      if (cells[row]?.length !== columns.length) {
        const line = columns.map((_, index) => createCell(row, index));
        const previous = body.children[row];
        cells[row] = line;
        if (previous) previous.replaceWith(createRow(line, row));
        else body.append(createRow(line, row));
      }
      for (const [index, column] of columns.entries()) {
        const name = list ? `${upperFirst(list.noun)} ${row + 1}: ${column.label}` : column.label;
        cells[row]?.[index]?.update(column, texts[column.name] ?? "", name);
      }
    }

    for (const remove of body.querySelectorAll("button")) remove.disabled = rows.length === list?.minRows;
    if (add) add.disabled = rows.length >= list.maxRows;
    if (form.hint) hint.textContent = form.hint(context);
  }

  function replaceRows(next: readonly FormRowValues[]): void {
    rows = next;
    render();
    showError(applyRows());
  }

  function addRow(): void {
    const firstNew = rows.length;
    replaceRows(list?.add(rows, context) ?? rows);
    cells[firstNew]?.find(({control}) => !control.matches(".output"))?.control.focus();
  }

  function removeRow(row: number): void {
    const remaining = rows.toSpliced(row, 1);
    replaceRows(list?.afterRemove?.(remaining) ?? remaining);
    add?.focus();
  }

  function show(next: ScenarioFormContext): void {
    context = next;
    const saved = form.toRows(context);
    const isReplaced = JSON.stringify(saved) !== savedRows && !isApplying;
    savedRows = JSON.stringify(saved);
    if (isReplaced) {
      clearTimeout(timer);
      rows = saved;
    }
    render();
    if (isReplaced) showError(undefined);
  }

  const title = el("span", "form-title", label);
  const children = layout === "inline" ? [title, body, hint] : [title, hint, body, add];
  const element = el("div", {class: `form as-${layout}`, role: "group", "aria-label": label}, children, message);
  if (!form.hint) element.title = help;
  return Object.assign(element, {show});
}
