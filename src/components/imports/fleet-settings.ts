// Renders the controls above a cluster list's grid: the sheets, the rows to show, and the header.

import type {Account, Grid} from "../../importers/fleet/account.js";
import {setHeaderRow, setSheets, setTransposed} from "../../importers/fleet/reading.js";
import type {DecodedSheet} from "../../lib/common/text/files.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {createButton, createSegmentedControl, type ElementChild, el} from "../dom.js";
import {isDataRow} from "./fleet-grid.js";
import type {FleetView, RowFilter} from "./fleet-view.js";
import {createCheckbox, renderSetting} from "./frame.js";

/** The header menu lists this many rows. The menu of a cell can choose any row. */
const HEADER_CHOICES = 20;
const MAX_CHOICE_LENGTH = 60;

type RowCounts = Record<Exclude<RowFilter, "all">, number>;

/** Counts the data rows of all sheets that are read. */
export function countRows({grids}: Account): RowCounts {
  const counts = {counted: 0, skipped: 0, open: 0};
  for (const {rows} of grids)
    for (const row of rows) if (isDataRow(row) && row.result.state !== "header") counts[row.result.state]++;
  return counts;
}

/** Renders a tab for each sheet. Its checkbox reads the sheet, and its name shows it. */
export function renderSheetTabs({account, sheet, edit, show}: FleetView, sheets: readonly DecodedSheet[]): HTMLElement {
  const used = account.reading.sheets;
  const choose = (names: readonly string[]) => edit((edits) => setSheets(edits, names));

  const tabs = sheets.map(({name, text, isHidden}) => {
    const isUsed = used.includes(name);
    const others = used.filter((other) => other !== name);
    const box = createCheckbox(`Read the sheet ${name}`, isUsed, () => {
      const names = isUsed ? others : [...used, name];
      box.checked ||= !names.length; // One sheet is always read.
      if (!names.length) return;
      choose(names);
      if (!isUsed || name === sheet) show(names.at(-1) ?? "", "all");
    });
    box.disabled = text === undefined;
    const button = createButton(isHidden ? `${name} (hidden)` : name, () => show(name, "all"), "text-link");
    Object.assign(button, {ariaPressed: String(name === sheet), disabled: text === undefined});
    return el("span", "import-sheet", box, button);
  });
  return el(
    "div",
    {class: "whole-line", role: "group", "aria-label": "Sheets"},
    el("span", "soft", "Sheets"),
    tabs,
    !used.includes(sheet) && [
      el("span", "warning", "This sheet is not counted."),
      createButton("Read only this sheet", () => choose([sheet]))
    ]
  );
}

export function renderRowFilter({account, sheet, filter, show}: FleetView, counts: RowCounts): HTMLElement {
  const labels = {
    all: "All rows",
    counted: `${formatNumber(counts.counted)} counted`,
    skipped: `${formatNumber(counts.skipped)} skipped`,
    ...(counts.open > 0 && {open: `${formatNumber(counts.open)} open`})
  };
  return createSegmentedControl<RowFilter>("Rows to show", labels, filter, (id) => {
    const matching = account.grids.filter(({rows}) => rows.some((row) => row.result.state === id && isDataRow(row)));
    show(matching.some(({name}) => name === sheet) ? sheet : (matching[0]?.name ?? sheet), id);
  });
}

/** Renders the choice of the header row and of the direction. Records, such as JSON, have neither. */
export function renderLayout({account, edit}: FleetView, {name, headerRow, rows}: Grid): ElementChild {
  if (headerRow === undefined) return undefined;

  const choices = rows
    .filter(({number}, index) => index < HEADER_CHOICES || number === headerRow)
    .map(({number, cells}) => {
      const text = cells.filter(Boolean).join(", ").slice(0, MAX_CHOICE_LENGTH);
      return [String(number), `${number}: ${text}`] as const;
    });
  const transposed = createCheckbox("Swap rows and columns", Boolean(account.reading.isTransposed), (isChecked) =>
    edit((edits) => setTransposed(edits, isChecked))
  );
  return [
    !account.reading.isTransposed &&
      renderSetting("Header row", [...choices, ["0", "None"]], String(headerRow), (number) =>
        edit((edits) => setHeaderRow(edits, name, Number(number)))
      ),
    el("label", "", transposed, "Swap rows and columns")
  ];
}
