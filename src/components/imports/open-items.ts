// Renders what keeps rows of a cluster list open, each with the answers that settle it.

import {groups, sum} from "d3-array";
import type {OpenItem} from "../../importers/fleet/account.js";
import {editColumns, type Meaning, mergeReadings, setField, setMeaning} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN} from "../../importers/table/fields.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {type ElementChild, el} from "../dom.js";
import type {FleetView} from "./fleet-view.js";
import {createNamedButton, createNumberBox, toSentence} from "./frame.js";

/** The next items of a column appear as these are settled, so that one column does not hide the others. */
const MAX_ITEMS = 4;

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
      items.length > 2 && items[0]?.kind === "number" && renderColumnAnswers(view, items, numbers),
      items
        .filter((item, index) => index < MAX_ITEMS || item === view.chosen)
        .map((item) => renderItem(view, item, numbers.get(item) ?? [])),
      items.length > MAX_ITEMS && el("p", "aside", `${formatNumber(items.length - MAX_ITEMS)} more follow these.`)
    )
  );
}

function renderItem({edit, reveal, chosen}: FleetView, item: OpenItem, rows: readonly number[]): ElementChild {
  const {kind, reason, headings, text = "", answers} = item;
  const [heading = ""] = headings;
  const place = rows.length > 1 ? formatCount(rows.length, "rows") : `Row ${rows[0]}`;
  const isAboutRows = rows.length > 0 && kind !== "column" && kind !== "sheets";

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

/** Renders the answers for all of a column's cells without a number. If there are many, the column is often wrong. */
function renderColumnAnswers({edit}: FleetView, items: readonly OpenItem[], numbers: RowNumbers): ElementChild {
  const heading = items[0]?.headings[0] ?? "";
  const rows = sum(items, (item) => numbers.get(item)?.length);
  const settle = (meaning: Meaning) => {
    const values = Object.fromEntries(items.map(({text = ""}) => [text, meaning]));
    edit((edits) => mergeReadings(edits, editColumns([heading], {values})));
  };
  return [
    el("h3", "", `${formatCount(rows, "rows")} have no number in ${heading}`),
    el(
      "div",
      "import-answer",
      createNumberBox(`Number for all open cells in ${heading}`, undefined, settle),
      createNamedButton("Skip all", heading, () => settle("skip")),
      createNamedButton("Ignore column", heading, () => edit((edits) => setField(edits, heading, IGNORE_COLUMN)))
    )
  ];
}
