// Lets users fill a setting from a spreadsheet or CSV file, such as a list of clusters or hosts.

import {FileAttachment} from "observablehq:stdlib";
import {html} from "htl";
import type {ImportableScenarioFieldKey} from "../importers/lists.js";
import type {InventoryImportLookupTables} from "../importers/table/messages.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {scenarioFields} from "../lib/inputs/scenario/fields.js";
import type {ScenarioFormContext} from "../lib/inputs/scenario/forms/form.js";
import {ACCEPTED_SPREADSHEET_FILE_TYPES, createFilePickerButton, createFolderPickerButton} from "./files.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "./inputs.js";

/** Loads the column headings, patterns and messages that are needed to import inventory files. */
export const loadInventoryImportTables = (): Promise<InventoryImportLookupTables> =>
  FileAttachment("../data/lists.json").json();

export type ImportControl = ScenarioFieldControl & {readonly importFile: (file: File) => void};

/**
 * Adds an import button to a setting's form control, so that users can fill in the setting from a spreadsheet. They
 * confirm the import in a preview dialog. The success or error message stays until the setting changes.
 */
export function addFileImportButton(
  key: ImportableScenarioFieldKey,
  text: string,
  input: ScenarioFieldControl,
  apply: ScenarioChangeHandler
): ImportControl {
  const message = html`<div role="alert"></div>`;
  let shown: ScenarioFormContext | undefined;
  let lastValue = "";

  /** Reads a file or the files of a folder, and opens its preview. A pasted table that leaves nothing to review is applied at once. */
  const importFile = async (file: File | File[], isPasted = false) => {
    const name = Array.isArray(file) ? (file[0]?.webkitRelativePath.split("/")[0] ?? "Folder") : file.name;
    try {
      const [{previewList}, tables] = await Promise.all([
        import("./imports/preview-list.js"),
        loadInventoryImportTables()
      ]);
      const onImported = (totals: string) =>
        message.replaceChildren(html`<p class="aside">Imported ${name}: ${totals}.</p>`);
      message.replaceChildren();
      await previewList({key, file, name, isPasted, tables, context: shown, apply, onImported});
    } catch (error) {
      message.replaceChildren(
        html`<p class="message">${name}: ${getErrorMessage(error)}. No settings were changed.</p>`
      );
    }
  };

  if (key === "milestones")
    input.addEventListener("paste", (event) => {
      const pasted = event.clipboardData?.getData("text/plain") ?? "";
      if (!/[\t\n]/.test(pasted.trim())) return;
      event.preventDefault();
      importFile(new File([pasted], "pasted table"), true);
    });

  const show: ScenarioFieldControl["show"] = (context) => {
    shown = context;
    const {scenario} = context;
    if (JSON.stringify(scenario[key]) !== lastValue) message.replaceChildren();
    lastValue = JSON.stringify(scenario[key]);
    input.show(context);
  };

  const importButton = createFilePickerButton(
    text,
    `${scenarioFields[key].label} file`,
    (file) => importFile(file),
    `${ACCEPTED_SPREADSHEET_FILE_TYPES},.json,.yaml,.yml,.md`
  );
  if (key === "classes")
    importButton.append(" ", createFolderPickerButton("Import a folder", "GitOps folder", importFile));
  return Object.assign(html`<div class="listed">${input}${importButton}${message}</div>`, {show, importFile});
}
