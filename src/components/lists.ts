// Lets users fill a setting from a spreadsheet or CSV file, such as a list of clusters or hosts.

import {FileAttachment} from "observablehq:stdlib";
import {html} from "htl";
import type {InventoryImportLookups} from "../lib/lists/list.js";
import type {ImportableFieldKey} from "../lib/lists/lists.js";
import {scenarioFields} from "../lib/scenario/fields.js";
import {upperFirst} from "../lib/text/format.js";
import {getErrorMessage} from "../lib/text/parse.js";
import {createFilePickerButton, readUploadedBytes, TABLE_IMPORT_FILE_TYPES} from "./files.js";
import type {ScenarioChangeHandler, ScenarioFieldControl} from "./inputs.js";

/** Loads the column headings, patterns and messages that are needed to import inventory files. */
export const loadInventoryImportTables = (): Promise<InventoryImportLookups> =>
  FileAttachment("../data/lists.json").json();

/**
 * Adds a button that fills a scenario field from a file. A message about the import's result stays visible until the
 * field's value changes.
 */
export function addFileImportButton(
  key: ImportableFieldKey,
  text: string,
  input: ScenarioFieldControl,
  apply: ScenarioChangeHandler
): ScenarioFieldControl {
  const message = html`<div role="alert"></div>`;
  let lastValue = "";

  const importFile = async (file: File) => {
    try {
      const [{importScenarioField}, {decodeTableFile}] = await Promise.all([
        import("../lib/lists/lists.js"),
        import("../lib/text/table-file.js")
      ]);
      const imported = await importScenarioField(
        key,
        async (format) => decodeTableFile(await readUploadedBytes(file), format),
        await loadInventoryImportTables()
      );
      const problem = apply(imported.input);
      if (problem) throw new Error(problem.replace(/\.$/, ""));
      message.replaceChildren(
        html`<p class="aside">${[`Imported ${file.name}`, ...imported.notes.map(upperFirst)].join(". ")}.</p>`
      );
    } catch (error) {
      message.replaceChildren(
        html`<p class="message">${file.name}: ${getErrorMessage(error)}. No settings were changed.</p>`
      );
    }
  };

  const show: ScenarioFieldControl["show"] = (context) => {
    const {scenario} = context;
    if (JSON.stringify(scenario[key]) !== lastValue) message.replaceChildren();
    lastValue = JSON.stringify(scenario[key]);
    input.show(context);
  };

  const importButton = createFilePickerButton(
    text,
    `${scenarioFields[key].label} file`,
    importFile,
    TABLE_IMPORT_FILE_TYPES
  );
  return Object.assign(html`<div class="listed">${input}${importButton}${message}</div>`, {show});
}
