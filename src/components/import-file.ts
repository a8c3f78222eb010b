// Renders the preview's controls for a whole file: the sheets of a workbook, and the encoding of a text.

import {html} from "htl";
import type {ImportChoices} from "../importers/table/list.js";
import {legacyEncodings} from "../lib/common/text/encodings.js";
import type {DecodedSheet} from "../lib/common/text/files.js";

type Choose = (choices: ImportChoices) => void;

/** Renders a checkbox for each sheet with data. The last one that is checked cannot be cleared. */
export function renderSheets(sheets: readonly DecodedSheet[], used: readonly string[], choose: Choose): HTMLElement {
  const boxes = sheets.map(({name, text, isHidden}) => {
    const isUsed = used.includes(name);
    const toggle = (event: Event) => {
      const names = isUsed ? used.filter((other) => other !== name) : [...used, name];
      if (names.length) choose({sheets: names});
      else (event.target as HTMLInputElement).checked = true;
    };
    return html`<label><input type="checkbox" name=${`Sheet ${name}`} checked=${isUsed} disabled=${text === undefined} onchange=${toggle}>
      ${name}${isHidden ? " (hidden)" : ""}</label>`;
  });
  return html`<fieldset class="import-sheets"><legend>Sheets</legend>${boxes}</fieldset>`;
}

export function renderEncoding(used: string, choose: Choose): HTMLElement {
  const select = html<HTMLSelectElement>`<select name="encoding"></select>`;
  for (const id of new Set([...Object.keys(legacyEncodings), used])) {
    const known = legacyEncodings[id];
    select.append(new Option(known ? `${known.script} (${known.name})` : id, id, false, id === used));
  }
  select.addEventListener("change", () => choose({encoding: select.value}));
  return html`<label class="row-kind">Encoding ${select}</label>`;
}
