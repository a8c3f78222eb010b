// Previews an imported file before it changes the plan, and lets the user correct how it is read.

import {html} from "htl";
import type {ImportedFleet} from "../importers/fleet/imported-fleet.js";
import {type Answer, mergeChoices, OpenQuestionError, type Question} from "../importers/fleet/questions.js";
import type {ListInspection} from "../importers/lists.js";
import {CellError} from "../importers/table/cell-numbers.js";
import {
  type FieldIdByColumnHeading,
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind
} from "../importers/table/fields.js";
import type {DetectedFormatAndColumnMapping, ImportChoices, RowEdit} from "../importers/table/list.js";
import type {DecodedSheet} from "../lib/common/text/files.js";
import {upperFirst} from "../lib/common/text/format.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {createDialog, showDialog} from "./dialog.js";
import {createButton} from "./dom.js";
import {renderEncoding, renderSheets} from "./import-file.js";
import {
  renderCellProblems,
  renderColumnRules,
  renderQuestion,
  renderResultingRows,
  renderRowKind
} from "./import-rows.js";

/** The preview of an imported file that has been parsed but not yet applied to the scenario. */
export interface FileImportAwaitingConfirmation {
  readonly totals: string;
  readonly fleet?: Pick<ImportedFleet, "omissions" | "recount">;
  /** Inputs to show below the totals. They must be valid before the import is applied. */
  readonly form?: HTMLFormElement;
  readonly notes: readonly string[];
  readonly input?: ScenarioInput;
  readonly zeroed?: readonly string[];
  readonly questions?: readonly Question[];
  readonly layout?: DetectedFormatAndColumnMapping | undefined;
  /**
   * Writes the imported data to the scenario, or throws if the result is invalid. If it is absent, the dialog's confirm
   * button is disabled.
   */
  readonly apply?: () => void;
}

/** The user's corrections to the last imported list. They apply to any list that has all of its headings. */
export interface RememberedColumns {
  readonly headings: readonly string[];
  readonly columns: FieldIdByColumnHeading;
}

type Edits = Readonly<Record<string, RowEdit>>;

export interface ImportPreviewOptions {
  readonly remembered?: RememberedColumns | undefined;
  readonly fileName: string;
  /** The kind of file, such as a vendor quote, which determines the fields that users can map its columns to. */
  readonly list: InventoryFileKind;
  /** Whether to apply the import without the dialog if it has no notes. */
  readonly skipsIfClear?: boolean;
  readonly applyLabel: string;
  /** Parses the file for the preview, with the user's corrections. Throws if the file is invalid. */
  readonly read: (choices: ImportChoices, edits: Edits) => FileImportAwaitingConfirmation;
  /** Reads the file as far as its columns, so that the user can correct them even if parsing fails. */
  readonly inspect: (choices: ImportChoices) => Partial<ListInspection>;
  /** The sheets to choose from, if the file has several. */
  readonly sheets?: readonly DecodedSheet[] | undefined;
  /** The encoding in which the file was opened, if it is not Unicode. */
  readonly encoding?: string | undefined;
}

/**
 * Opens a modal dialog that previews an import.
 *
 * @throws Error if the file is so malformed that it has no columns to show
 */
export function openImportPreview(options: ImportPreviewOptions): void {
  const {fileName, list, skipsIfClear, applyLabel, inspect, sheets, encoding} = options;
  let corrections: ImportChoices = {columns: recallColumns(options)};
  let edits: Edits = {};
  let pending: FileImportAwaitingConfirmation | undefined;
  const cellErrors = new Map<string, CellError>();
  /** The questions that the user answered. They stay on screen, so that an answer can be changed. */
  const answered = new Map<string, Question>();

  const choices = html`<div></div>`;
  const result = html`<div role="status"></div>`;
  const rows = html`<div></div>`;
  const mapping = html`<div></div>`;
  const applyButton = html<HTMLButtonElement>`<button type="button" class="primary">${applyLabel}</button>`;
  const dialog = createDialog(`Import ${fileName}`, [choices, result, rows, mapping], {
    className: "import-preview",
    name: "Import preview",
    actions: [createButton("Cancel", () => dialog.close()), applyButton]
  });

  const showError = (error: unknown, notes: readonly string[] = []) => {
    pending = undefined;
    applyButton.disabled = true;
    const message = omitFlags(getErrorMessage(error));
    result.replaceChildren(
      html`<p class="message">${fileName}: ${message}. No settings were changed.</p>`,
      renderNotes(notes)
    );
  };
  const correct = (choices: ImportChoices) => {
    corrections = mergeChoices(corrections, choices);
    refresh();
  };
  const correctColumns = (columns: FieldIdByColumnHeading) => {
    answered.clear();
    correct({columns});
  };
  // Another sheet or encoding has other rows and headings.
  const reopen = (choices: ImportChoices) => {
    answered.clear();
    cellErrors.clear();
    edits = {};
    correct(choices);
  };
  const answer = (question: Question, chosen: Answer) => {
    answered.set(question.text, {...question, chosen});
    corrections = withoutAnswers(corrections, question);
    correct(chosen.choices);
  };
  const settleColumn = (heading: string, rule: string) => {
    // An empty rule takes back one that the plan remembers.
    corrections = mergeChoices(corrections, {cells: {[heading]: rule}});
    setTimeout(refresh);
  };
  const editRow = (place: string, edit: RowEdit) => {
    edits = {...edits, [place]: edit};
    // A text box reports its change before the focus reaches the next control.
    setTimeout(refresh);
  };

  /** Redraws the dialog, and keeps the focus on the same control. */
  function refresh(): void {
    const {name, value, type} = document.activeElement as HTMLInputElement;
    update();
    const controls = [...dialog.querySelectorAll<HTMLInputElement>("select, input")];
    if (name) controls.find((other) => other.name === name && (type !== "radio" || other.value === value))?.focus();
  }

  function update(): void {
    const {preview, error, invalid} = readAroundCells(options, corrections, edits);
    const open = error instanceof OpenQuestionError ? error.question : undefined;
    const current = open ? [open] : (preview?.questions ?? []);
    const questions = new Map([...answered, ...current.map((question) => [question.text, question] as const)]);
    const inspection = tryInspect();
    for (const each of invalid) cellErrors.set(`${each.row.place}:${each.column.index}`, each);
    const problems = [...cellErrors.values()]
      .map((each) => ({error: each, isOpen: invalid.includes(each)}))
      .filter(({error: {row}, isOpen}) => isOpen || row.place in edits);

    pending = invalid.length ? undefined : preview;
    applyButton.disabled = !pending?.apply;
    if (preview) {
      const shown = invalid.length
        ? html`<p><strong>${preview.totals}</strong> in the other rows</p>`
        : renderTotals(preview);
      result.replaceChildren(shown, preview.form ?? "", renderNotes(invalid.length ? [] : preview.notes));
    } else if (open || invalid.length) result.replaceChildren(renderNotes(inspection.notes ?? []));
    else showError(error, inspection.notes);

    const [fleet, otherTable] = inspection.lists ?? [];
    choices.replaceChildren(
      sheets ? renderSheets(sheets, inspection.sheets ?? corrections.sheets ?? [], reopen) : "",
      encoding ? renderEncoding(corrections.encoding ?? encoding, reopen) : "",
      fleet?.columns.length && !otherTable && !fleet.source.isFromObjects ? renderRowKind(fleet, correctColumns) : "",
      ...Array.from(questions.values(), (question) => renderQuestion(question, (chosen) => answer(question, chosen))),
      renderColumnRules(
        [...cellErrors.values()],
        preview?.zeroed ?? [],
        {...fleet?.choices.cells, ...corrections.cells},
        settleColumn
      ),
      problems.length ? renderCellProblems(problems, edits, editRow) : ""
    );
    rows.replaceChildren(fleet && preview?.input ? renderResultingRows(preview.input) : "");
    const layout = preview?.layout ?? inspection.layout;
    const correctColumn = (heading: string, field: string) => correctColumns({[heading]: field});
    mapping.replaceChildren(layout?.columns.length ? renderColumnMapping(layout, list, correctColumn) : "");
  }

  /** Once the dialog is open, a choice that makes the file unreadable only shows its error. */
  function tryInspect(): Partial<ListInspection> {
    try {
      return inspect(corrections);
    } catch (error) {
      if (!dialog.open) throw error;
      return {};
    }
  }

  applyButton.addEventListener("click", () => {
    if (pending?.form?.reportValidity() === false) return;
    try {
      pending?.apply?.();
      dialog.close();
    } catch (error) {
      showError(error);
    }
  });

  update();
  if (skipsIfClear && pending?.apply && !pending.notes.length) {
    pending.apply();
    return;
  }
  showDialog(dialog);
  dialog.querySelector("h2")?.focus();
}

/** Each invalid cell takes one more pass over the list, so the dialog lists this many at a time. */
const MAX_INVALID_CELLS = 10;

/** Reads a list. The rows of a cluster list that have an invalid cell are set aside, so that the rest can be shown. */
function readAroundCells(
  {read, list}: ImportPreviewOptions,
  choices: ImportChoices,
  edits: Edits
): {preview?: FileImportAwaitingConfirmation; error?: unknown; invalid: CellError[]} {
  const invalid: CellError[] = [];
  for (;;) {
    const skips = Object.fromEntries(invalid.map(({row}) => [row.place, {isSkipped: true}]));
    try {
      return {preview: read(choices, {...edits, ...skips}), invalid};
    } catch (error) {
      if (list !== "classes" || !(error instanceof CellError) || invalid.length === MAX_INVALID_CELLS)
        return {error, invalid};
      invalid.push(error);
    }
  }
}

function recallColumns({remembered, inspect}: ImportPreviewOptions): FieldIdByColumnHeading {
  if (!remembered || !Object.keys(remembered.columns).length) return {};
  const found = inspect({columns: remembered.columns}).layout?.columns.map(({heading}) => heading) ?? [];
  return remembered.headings.every((heading) => found.includes(heading)) ? remembered.columns : {};
}

/** Takes back every answer to a question, so that another one can apply. */
function withoutAnswers(choices: ImportChoices, {answers}: Question): ImportChoices {
  const keep = (key: "columns" | "cells") =>
    Object.fromEntries(
      Object.entries(choices[key] ?? {}).filter(
        ([heading]) => !answers.some((answer) => answer.choices[key]?.[heading])
      )
    );
  return {...choices, columns: keep("columns"), cells: keep("cells")};
}

function renderNotes(notes: readonly string[]): HTMLElement | string {
  const items = notes.map((note) => html`<li>${upperFirst(omitFlags(note)).replace(/(?<!\.)$/, ".")}</li>`);
  return items.length ? html`<ul>${items}</ul>` : "";
}

/** Renders the preview's first line. If clusters were left out, it says so, and gives the command that counts them. */
function renderTotals({totals, fleet}: FileImportAwaitingConfirmation): HTMLElement {
  if (!fleet?.omissions.length) return html`<p><strong>${totals}</strong></p>`;

  const {recount} = fleet;
  return html`<div><p class="message"><strong>The import left out part of the fleet.</strong> It counted only ${totals}.</p>
    ${recount && html`<p>Run this command in the parent folder, and import ${recount.file}:</p>`}
    ${recount && html`<pre><code>${recount.command}</code></pre>`}</div>`;
}

/** Removes the CLI's way to follow a message's advice. The dialog offers a growth target as a question. */
const omitFlags = (message: string) =>
  message
    .replace(/\. You can set a growth target\..*/, "")
    .replace(
      / \(--(?:(?:columns|cells|sheets) ".*?"|sheets|encoding|currency|existing-hosts|milestones|provider[^)]*)\)/g,
      ""
    );

const MAX_EXAMPLE_LENGTH = 40;

function renderColumnMapping(
  {format, columns}: DetectedFormatAndColumnMapping,
  list: InventoryFileKind,
  onChange: (heading: string, field: string) => void
): HTMLElement {
  const choices = Object.entries({[IGNORE_COLUMN]: {label: "Ignored"}, ...inventoryFieldsByFileKind[list]});
  const mappedFirst = [...columns].sort(
    (a, b) => Number(a.field === IGNORE_COLUMN) - Number(b.field === IGNORE_COLUMN)
  );

  const rows = mappedFirst.map(({heading, example, field}) => {
    const select = html<HTMLSelectElement>`<select name=${heading} aria-label=${`Import ${heading} as`}></select>`;
    select.append(...choices.map(([id, {label}]) => new Option(label, id, false, id === field)));
    select.addEventListener("change", () => onChange(heading, select.value));
    const shortExample = example.length > MAX_EXAMPLE_LENGTH ? `${example.slice(0, MAX_EXAMPLE_LENGTH)}…` : example;
    return html`<tr><th scope="row">${heading}</th><td>${shortExample}</td><td>${select}</td></tr>`;
  });
  return html`<div><p class="aside">Detected format: ${format}</p>
    <table class="import-columns"><thead><tr><th>Column</th><th>First row</th><th>Import as</th></tr></thead><tbody>${rows}</tbody></table></div>`;
}
