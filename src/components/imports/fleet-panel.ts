// Renders the result of a cluster list: what is open, the totals by region, and what the user should check.

import {rollup, sum} from "d3-array";
import type {Account, Grid, Totals} from "../../importers/fleet/account.js";
import type {ImportedFleet} from "../../importers/fleet/imported-fleet.js";
import {editColumns, mergeReadings} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN} from "../../importers/table/fields.js";
import {formatMonthAndYear} from "../../lib/common/text/dates.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {createButton, type ElementChild, el} from "../dom.js";
import type {FinishedFleet} from "./fleet-preview.js";
import type {FleetView} from "./fleet-view.js";
import {createSelect, renderNotes, toSentence} from "./frame.js";
import {renderOpenItems} from "./open-items.js";

const MAX_REGIONS = 100;
/** A column with more different values names things, and does not sort them into kinds. */
const MAX_KINDS = 8;

const rowKinds: Readonly<Record<Account["rowKind"], string>> = {
  cluster: "Each row is one cluster.",
  group: "Each row is a group of clusters.",
  pool: "Each row is a node pool.",
  node: "Each row is one node.",
  pivot: "Each row counts clusters in several columns."
};

export const formatTotals = ({clusters, machines}: Totals): string =>
  `${formatCount(clusters, "clusters")} and ${formatCount(Math.round(machines), "machines")}`;

export function renderPanel(
  view: FleetView,
  {finished, problem}: {finished: FinishedFleet | undefined; problem: string | undefined}
): ElementChild {
  const {account} = view;
  const {fleet, notes = account.notes} = finished ?? {};
  return [
    fleet && renderOmissions(fleet),
    account.totals.clusters > 0 && renderTotals(account),
    problem && el("p", "finding", toSentence(problem)),
    renderOpenItems(view),
    renderLost(account),
    renderRegions(account),
    fleet && renderTargets(view, fleet),
    el(
      "div",
      "import-details",
      account.totals.clusters > 0 && renderUnusedColumns(view),
      renderNotes(notes.filter((note) => !account.lost.includes(note)))
    )
  ];
}

function renderTotals({totals, grids, rowKind, open}: Account): HTMLElement {
  const controlPlane = sum(grids, ({rows}) =>
    sum(rows, ({result}) => (result.state === "counted" ? result.controlPlane : 0))
  );
  const roles = `${formatNumber(Math.round(controlPlane))} control plane, ${formatCount(Math.round(totals.machines - controlPlane), "workers")}.`;
  return el(
    "p",
    "import-total",
    formatTotals(totals),
    el("small", "", roles),
    el("small", "", open.length ? "The open rows are not included." : rowKinds[rowKind])
  );
}

/** Says that clusters were left out, and gives the command that counts them. */
const renderOmissions = ({omissions, recount}: ImportedFleet): ElementChild =>
  omissions.length > 0 &&
  el(
    "div",
    "finding",
    el("p", "", el("b", "", "The import left out part of the fleet.")),
    recount && [
      el("p", "", `Run this command in the parent folder, and import ${recount.file}:`),
      el("pre", "", el("code", "", recount.command))
    ]
  );

const renderLost = ({lost}: Account): ElementChild =>
  lost.length > 0 &&
  el(
    "div",
    "finding advice",
    el("h3", "", "Changed since the last import"),
    lost.map((sentence) => el("p", "", toSentence(sentence)))
  );

function renderRegions({regions, totals}: Account): ElementChild {
  if (!totals.clusters) return undefined;
  if (!regions.some(({region}) => region))
    return el("p", "aside", "No column is read as the region. If one names the sites, choose Region above it.");

  const others = regions.slice(MAX_REGIONS);
  const rest = {
    region: formatCount(others.length, "other regions"),
    clusters: sum(others, ({clusters}) => clusters),
    machines: sum(others, ({machines}) => machines)
  };
  const rows = [...regions.slice(0, MAX_REGIONS), ...(others.length ? [rest] : [])].map(
    ({region, clusters, machines}) =>
      el(
        "tr",
        "",
        el("th", {scope: "row", class: !region && "warning"}, region || "No region"),
        [clusters, machines].map((count) => el("td", "numeric", formatNumber(Math.round(count))))
      )
  );
  const headings = ["Region", "Clusters", "Machines"].map((text, index) =>
    el("th", {scope: "col", class: index > 0 && "numeric"}, text)
  );
  return el(
    "table",
    {"aria-label": "Totals by region"},
    el("thead", "", el("tr", "", headings)),
    el("tbody", "", rows)
  );
}

/** Offers the columns for later dates as the plan's growth target. */
function renderTargets({edit}: FleetView, {targets}: ImportedFleet): ElementChild {
  if (!targets.length) return undefined;
  const options = targets.map(
    (target) => [target.date, `${formatMonthAndYear(target.date)}: ${formatTotals(target)}`] as const
  );
  const choose = (chosen: string) =>
    edit((edits) =>
      targets
        .map(({date, headings}) => editColumns(headings, {field: date === chosen ? "target" : IGNORE_COLUMN}))
        .reduce(mergeReadings, edits)
    );
  const selected = targets.find(({isChosen}) => isChosen)?.date ?? "";
  return [el("h3", "", "Growth target"), createSelect("Growth target", [["", "None"], ...options], selected, choose)];
}

/** Lists the values of the unused columns that could be a status, because the grid shows only the first rows. */
function renderUnusedColumns({account, sheet, openValues}: FleetView): ElementChild {
  const grid = account.grids.find(({name}) => name === sheet) ?? (account.grids[0] as Grid);
  const counted = grid.rows.filter(({result}) => result.state === "counted");

  const lines = grid.columns.flatMap(({heading, field}, position) => {
    if (field !== IGNORE_COLUMN && field !== "status") return [];
    const kinds = rollup(
      counted,
      ({length}) => length,
      ({cells}) => cells[position] ?? ""
    );
    const isNumeric = [...kinds.keys()].every((text) => /^v?[\d.,]+$/.test(text));
    if (kinds.size < 2 || kinds.size > MAX_KINDS || kinds.size === counted.length || (isNumeric && kinds.size > 2))
      return [];

    const button = createButton(heading, () => openValues(grid, heading, button), "text-link");
    const texts = Array.from(kinds, ([text, rows]) => `${text.slice(0, 40) || "empty"} (${formatNumber(rows)})`);
    return el("li", "", button, el("small", "", texts.join(", ")));
  });
  return [
    el("h3", "", "Should every row count?"),
    el("p", "aside", "Clear a row's checkbox to skip it. Click a cell to correct it, or to skip all rows like it."),
    lines.length > 0 && el("ul", {class: "rows", "aria-label": "Values of the counted rows"}, lines)
  ];
}
