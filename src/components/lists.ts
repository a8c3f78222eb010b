import {FileAttachment} from "observablehq:stdlib";
import {html} from "htl";
import type {ListImportTables} from "../lib/lists/list.js";
import type {ImportableFieldKey} from "../lib/lists/lists.js";
import {fields} from "../lib/scenario/fields.js";
import {upperFirst} from "../lib/text/format.js";
import {getErrorMessage} from "../lib/text/parse.js";
import {fileButton, readBytes, TABLE_FILES} from "./files.js";
import type {ApplyChanges, FieldInput} from "./inputs.js";

export const listTables = (): Promise<ListImportTables> => FileAttachment("../data/lists.json").json();

/** The input of a field with a button that takes it from a file. What was said of the file stays until the field changes. */
export function withListFile(
  key: ImportableFieldKey,
  text: string,
  input: FieldInput,
  apply: ApplyChanges
): FieldInput {
  const said = html`<div role="alert"></div>`;
  let shown = "";
  const open = async (chosen: File) => {
    try {
      const [{importScenarioField: openList}, {decodeTableFile: fileTable}] = await Promise.all([
        import("../lib/lists/lists.js"),
        import("../lib/text/table-file.js")
      ]);
      const read = await openList(key, async (form) => fileTable(await readBytes(chosen), form), await listTables());
      const problem = apply(read.input);
      if (problem) throw new Error(problem.replace(/\.$/, ""));
      said.replaceChildren(
        html`<p class="aside">${[`Imported ${chosen.name}`, ...read.notes.map(upperFirst)].join(". ")}.</p>`
      );
    } catch (error) {
      said.replaceChildren(
        html`<p class="message">${chosen.name}: ${getErrorMessage(error)}. No settings were changed.</p>`
      );
    }
  };
  const show: FieldInput["show"] = (context) => {
    const {scenario} = context;
    if (JSON.stringify(scenario[key]) !== shown) said.replaceChildren();
    shown = JSON.stringify(scenario[key]);
    input.show(context);
  };
  const opener = fileButton(text, `${fields[key].label} file`, open, TABLE_FILES);
  return Object.assign(html`<div class="listed">${input}${opener}${said}</div>`, {show});
}
