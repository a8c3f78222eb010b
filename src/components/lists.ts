// Lets users fill a setting from a spreadsheet or CSV file, such as a list of clusters or hosts.

import {FileAttachment} from "observablehq:stdlib";
import {html} from "htl";
import type {ImportableScenarioFieldKey} from "../importers/lists.js";
import type {InventoryImportLookupTables} from "../importers/messages.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {ACCEPTED_SPREADSHEET_FILE_TYPES, createFilePickerButton, readUploadedBytes} from "./files.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "./inputs.js";

/** Loads the column headings, patterns and messages that are needed to import inventory files. */
export const loadInventoryImportTables = (): Promise<InventoryImportLookupTables> =>
  FileAttachment("../data/lists.json").json();

/**
 * Adds an import button to a setting's form control, so that users can fill in the setting from a spreadsheet. They
 * confirm the import in a preview dialog. The success or error message stays until the setting changes.
 */
export function addFileImportButton(
  key: ImportableScenarioFieldKey,
  text: string,
  input: ScenarioFieldControl,
  apply: ScenarioChangeHandler
): ScenarioFieldControl {
  const message = html`<div role="alert"></div>`;
  let lastValue = "";
  let scenarioInput: ScenarioInput = {};

  /** Reads a file, and opens its preview. A pasted table that leaves nothing to review is applied at once. */
  const importFile = async (file: File, isPasted = false) => {
    try {
      const [
        {importScenarioFieldFromFile},
        {buildInventoryParseOptions, detectInventoryFormatAndColumns},
        {decodeTableFile},
        {openImportPreview},
        tables
      ] = await Promise.all([
        import("../importers/lists.js"),
        import("../importers/list.js"),
        import("../lib/common/text/table-file.js"),
        import("./import-preview.js"),
        loadInventoryImportTables()
      ]);
      const contents = await decodeTableFile(await readUploadedBytes(file), buildInventoryParseOptions(key, tables));

      message.replaceChildren();
      openImportPreview({
        fileName: file.name,
        list: key,
        applyLabel: "Import",
        skipsIfClear: isPasted,
        inspect: (columns) => detectInventoryFormatAndColumns(contents.text, key, tables, {columns}).layout,
        read(columns) {
          const imported = importScenarioFieldFromFile(key, contents, tables, {columns, scenario: scenarioInput});
          const applyImport = () => {
            const problem = apply(imported.input);
            if (problem) throw new Error(problem.replace(/\.$/, ""));
            message.replaceChildren(html`<p class="aside">Imported ${file.name}: ${imported.totals}.</p>`);
          };
          return {...imported, apply: applyImport};
        }
      });
    } catch (error) {
      message.replaceChildren(
        html`<p class="message">${file.name}: ${getErrorMessage(error)}. No settings were changed.</p>`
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
    const {scenario} = context;
    // The site always shows a provider, even if it is the default.
    scenarioInput = {provider: context.scenario.provider, ...context.input};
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
  return Object.assign(html`<div class="listed">${input}${importButton}${message}</div>`, {show});
}
