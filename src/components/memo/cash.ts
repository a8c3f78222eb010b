// Renders the memo's table of payments, which is one section of the comparison sheet.

import {createPaymentSection} from "../../lib/outputs/sheet/details.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {SheetState} from "../sheet/watch.js";
import {renderTable} from "../table.js";

export function renderMemoPayments(sheet: SheetState): HTMLElement {
  const rows = createPaymentSection(sheet).rows.map(({label, cells}) => ({
    Payment: label,
    ...Object.fromEntries(sheet.columns.map(({name}, index) => [name, el("span", "number", cells[index]?.text ?? "–")]))
  }));
  const table = renderTable("Payments by option", rows, {hideCaption: true, initialRows: rows.length});
  return dimElementWhenStale(table, isCurrentScenario(sheet.input));
}
