// Renders what keeps rows of a cluster list open, each with the answers that settle it.

import {groups, sum} from "d3-array";
import type {OpenItem} from "../../importers/fleet/account.js";
import {
  editColumns,
  type Meaning,
  mergeReadings,
  setField,
  setMeaning,
  setSheets
} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN} from "../../importers/table/fields.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {createButton, type ElementChild, el} from "../dom.js";
import type {FleetView} from "./fleet-view.js";
import {createNamedButton, createNumberBox, toSentence} from "./frame.js";

/** The next items of a column appear as these are settled, so that one column does not hide the others. */
const MAX_ITEMS = 3;

type RowNumbers = ReadonlyMap<OpenItem, readonly number[]>;

export function renderOpenItems(view: FleetView): ElementChild {
  const {open, grids} = view.account;
  const numbers = new Map(open.map((item) => [item, [] as number[]]));
  for (const {rows} of grids)
    for (const {number, result} of rows) if (result.state === "open") numbers.get(result.item)?.push(number);

  const byColumn = groups(open, ({kind, text, headings}) => (text === undefined ? kind : `${kind} ${headings[0]}`));
  return byColumn.map(([, items]) =>
    el(
      "div",
      {class: "finding", role: "group", "aria-label": "Open rows"},
      items.length > 1 && renderColumnAnswers(view, items, numbers),
      items
        .filter((item, index) => index < MAX_ITEMS || item === view.chosen)
        .map((item) => renderItem(view, item, numbers.get(item) ?? [])),
      items.length > MAX_ITEMS && el("p", "aside", `And ${formatNumber(items.length - MAX_ITEMS)} more.`)
    )
  );
}

/** Returns whether an item is about a whole column or sheet, so that no row can be counted before it is settled. */
export const isQuestion = ({kind}: OpenItem): boolean => kind === "column" || kind === "sheets";

/** The tabs above the grid choose among the sheets, so one button is enough to confirm them. */
const renderSheetsItem = ({account, edit}: FleetView, {reason}: OpenItem): ElementChild => [
  el("p", "", toSentence(reason), " Click a sheet's name to see it, and check each one that counts."),
  el(
    "div",
    "import-answer",
    createButton("Use the checked sheets", () => edit((edits) => setSheets(edits, account.reading.sheets)))
  )
];

function renderItem(view: FleetView, item: OpenItem, rows: readonly number[]): ElementChild {
  if (item.kind === "sheets") return renderSheetsItem(view, item);
  const {edit, reveal, chosen} = view;
  const {kind, reason, headings, text = "", answers} = item;
  const [heading = ""] = headings;
  const place = rows.length > 1 ? formatCount(rows.length, "rows") : `Row ${rows[0]}`;
  const isAboutRows = rows.length > 0 && !isQuestion(item);

  return [
    el(
      "p",
      "",
      toSentence(reason),
      " ",
      isAboutRows && createNamedButton(place, reason, () => reveal(item), "text-link")
    ),
    el(
      "div",
      item === chosen ? "import-answer chosen" : "import-answer",
      kind === "number" &&
        createNumberBox(`Number for ${text || "an empty cell"} in ${heading}`, undefined, (count) =>
          edit((edits) => setMeaning(edits, heading, text, count))
        ),
      answers.map((answer) =>
        createNamedButton(answer.label, reason, () => edit((edits) => mergeReadings(edits, answer.edit)))
      )
    )
  ];
}

/** Renders the answers for all open values of a column. If many cells have no number, the column is often wrong. */
function renderColumnAnswers({edit}: FleetView, items: readonly OpenItem[], numbers: RowNumbers): ElementChild {
  const [{kind, headings}] = items as [OpenItem];
  const [heading = ""] = headings;
  if (items.some(({text}) => text === undefined)) return undefined;

  const rows = formatCount(
    sum(items, (item) => numbers.get(item)?.length),
    "rows"
  );
  const settle = (meaning: Meaning) => {
    const values = Object.fromEntries(items.map(({text = ""}) => [text, meaning]));
    edit((edits) => mergeReadings(edits, editColumns([heading], {values})));
  };
  const isNumber = kind === "number";
  return [
    el("h3", "", isNumber ? `"${heading}" cannot be read in ${rows}` : `${rows} are open`),
    el(
      "div",
      "import-answer",
      isNumber
        ? createNumberBox(`Number for all open cells in ${heading}`, undefined, settle)
        : createNamedButton(kind === "role" ? "All are workers" : "Count all", heading, () =>
            settle(kind === "role" ? "worker" : "count")
          ),
      createNamedButton("Skip all", heading, () => settle("skip")),
      isNumber &&
        createNamedButton("Ignore column", heading, () => edit((edits) => setField(edits, heading, IGNORE_COLUMN)))
    )
  ];
}
