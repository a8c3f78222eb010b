// Previews a list of hosts, VM sizes or milestones, or a quote. The user corrects it by choosing each column's field.

import {
  type FieldIdByColumnHeading,
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind
} from "../../importers/table/fields.js";
import type {DetectedFormatAndColumnMapping, ImportChoices} from "../../importers/table/list.js";
import type {RawImportedTable} from "../../importers/table/raw-table.js";
import type {DecodedSheet} from "../../lib/common/text/files.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {el} from "../dom.js";
import {renderEncoding} from "./encoding.js";
import {
  createCheckbox,
  createPreviewFrame,
  createSelect,
  keepFocus,
  renderNotes,
  toSentence,
  UNUSED_LABEL
} from "./frame.js";

/** An import that has been read, and has not changed the plan yet. */
export interface PendingImport {
  readonly totals: string;
  /** Inputs to show below the totals. They must be valid before the import is applied. */
  readonly form?: HTMLFormElement;
  readonly notes: readonly string[];
  readonly layout?: DetectedFormatAndColumnMapping | undefined;
  /** Changes the plan, or throws if the result is invalid. */
  readonly apply: () => void;
}

/** The user's corrections to the last imported list. They apply to any list that has all of its headings. */
export interface RememberedColumns {
  readonly headings: readonly string[];
  readonly columns: FieldIdByColumnHeading;
}

interface Inspection {
  readonly layout: DetectedFormatAndColumnMapping;
  readonly source: RawImportedTable;
  readonly notes?: readonly string[];
  /** The names of the sheets that are read. */
  readonly sheets?: readonly string[];
}

export interface ColumnPreviewOptions {
  readonly fileName: string;
  readonly list: InventoryFileKind;
  readonly applyLabel: string;
  readonly remembered?: RememberedColumns | undefined;
  /** Whether to apply the import without the dialog if it has no notes. */
  readonly skipsIfClear?: boolean;
  /** Reads the file with the user's corrections. Throws if it is invalid. */
  readonly read: (choices: ImportChoices) => PendingImport;
  /** Reads the file as far as its columns, so that the user can correct them even if `read` fails. */
  readonly inspect: (choices: ImportChoices) => Inspection;
  /** The sheets to choose from, if the file has several. */
  readonly sheets?: readonly DecodedSheet[] | undefined;
  /** The encoding in which the file was opened, if it is not Unicode. */
  readonly encoding?: string | undefined;
  /** Decodes the file again, for the next calls of `read` and `inspect`. */
  readonly decode?: (encoding: string) => Promise<void>;
}

/** @throws Error if the file is so malformed that it has no columns to show */
export function openColumnPreview(options: ColumnPreviewOptions): void {
  const {fileName, list, applyLabel, skipsIfClear, read, inspect, sheets, encoding, decode} = options;
  const frame = createPreviewFrame(fileName, applyLabel);
  const fields = Object.entries({[IGNORE_COLUMN]: {label: UNUSED_LABEL}, ...inventoryFieldsByFileKind[list]}).map(
    ([id, {label}]) => [id, label] as const
  );
  let choices: ImportChoices = {columns: recallColumns(options)};
  let inspection = inspect(choices);

  function choose(changes: ImportChoices): void {
    choices = {...choices, ...changes};
    keepFocus(frame.dialog, update);
  }

  function update(): PendingImport | undefined {
    let pending: PendingImport | undefined;
    let problem = "";
    try {
      inspection = inspect(choices);
      pending = read(choices);
    } catch (error) {
      problem = toSentence(`${fileName}: ${getErrorMessage(error)}`);
    }

    const {form, apply, totals, notes = inspection.notes ?? [], layout = inspection.layout} = pending ?? {};
    frame.show({
      settings: [
        sheets && renderSheets(sheets, inspection.sheets ?? [], choose),
        encoding &&
          renderEncoding(choices.encoding ?? encoding, (id) => decode?.(id).then(() => choose({encoding: id}))),
        el("span", "aside", `Detected format: ${layout.format}`)
      ],
      panel: [totals ? el("p", "import-total", totals) : el("p", "finding", problem), form, renderNotes(notes)],
      status: apply ? "" : "No settings were changed.",
      apply: apply && (() => form?.reportValidity() !== false && apply())
    });
    showGrid(layout);
    return pending;
  }

  function showGrid({columns}: DetectedFormatAndColumnMapping): void {
    const {rows} = inspection.source;
    frame.grid.show({
      columns: columns.map(({heading, field}) => ({
        heading,
        field: inventoryFieldsByFileKind[list][field]?.label ?? UNUSED_LABEL,
        state: field === IGNORE_COLUMN ? "ignored" : "used",
        head: [
          createSelect(`Import ${heading} as`, fields, field, (id) =>
            choose({columns: {...choices.columns, [heading]: id}})
          ),
          el("span", {class: "heading", title: heading}, heading)
        ]
      })),
      rowCount: rows.length,
      getRow: (index) => ({
        number: /\d+$/.exec(rows[index]?.place ?? "")?.[0] ?? String(index + 1),
        cells: columns.map((column) => rows[index]?.cells[column.index] ?? "")
      })
    });
  }

  const pending = update();
  if (skipsIfClear && pending && !pending.notes.length) pending.apply();
  else frame.open();
}

function recallColumns({remembered, inspect}: ColumnPreviewOptions): FieldIdByColumnHeading {
  if (!remembered || !Object.keys(remembered.columns).length) return {};
  const found = inspect({columns: remembered.columns}).layout.columns.map(({heading}) => heading);
  return remembered.headings.every((heading) => found.includes(heading)) ? remembered.columns : {};
}

/** Renders a checkbox for each sheet with data. The last one that is checked cannot be cleared. */
function renderSheets(
  sheets: readonly DecodedSheet[],
  used: readonly string[],
  choose: (choices: ImportChoices) => void
): HTMLElement {
  const boxes = sheets.map(({name, text, isHidden}) => {
    const isUsed = used.includes(name);
    const box = createCheckbox(`Read the sheet ${name}`, isUsed, () =>
      choose({sheets: isUsed ? used.filter((other) => other !== name) : [...used, name]})
    );
    box.disabled = text === undefined || (isUsed && used.length === 1);
    return el("label", "", box, name, isHidden && " (hidden)");
  });
  return el("span", {class: "row", role: "group", "aria-label": "Sheets"}, el("span", "soft", "Sheets"), boxes);
}
