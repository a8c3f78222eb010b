// Writes the comparison sheet for the saved web page.

import {escapeHtml} from "../../common/text/html.js";
import type {ComparisonSheet} from "../sheet/columns.js";
import {listColumnLabels, listMainRows} from "../sheet/rows.js";

/** Returns a section that stays as it was saved, with or without scripts. */
export function formatOptionsSection(sheet: ComparisonSheet): string {
  const {columns} = sheet;
  const formatNotes = (...notes: readonly (string | false | undefined)[]) =>
    notes.map((note) => (note ? `<br><small>${escapeHtml(note)}</small>` : "")).join("");
  const getClass = (index: number) => (columns[index]?.isSelected ? ' class="selected"' : "");

  const headings = columns.map((column, index) => {
    const notes = formatNotes(column.isSelected && "Selected", column.caption, ...listColumnLabels(column, sheet));
    return `<th scope="col"${getClass(index)}><strong>${escapeHtml(column.name)}</strong>${notes}</th>`;
  });
  const rows = listMainRows(sheet).map(({label, note, cells}) => {
    const values = cells.map(
      (cell, index) =>
        `<td${getClass(index)}>${escapeHtml(cell?.text ?? "–")}${formatNotes(cell?.change, cell?.note)}</td>`
    );
    return `<tr><th scope="row">${escapeHtml(label)}${formatNotes(note)}</th>${values.join("")}</tr>`;
  });

  return `<section id="options" class="card">
<h2>Options as saved</h2>
<div class="table saved-options" role="region" aria-label="Options" tabindex="0"><table>
<thead><tr><th scope="col">Option</th>${headings.join("")}</tr></thead>
<tbody>
${rows.join("\n")}
</tbody>
</table></div>
</section>`;
}
