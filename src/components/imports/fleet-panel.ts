// Renders the result of a cluster list: what is open, the totals by region, and what the user should check.

import {groups, rollup, sum} from "d3-array";
import type {Account, Grid, Totals} from "../../importers/fleet/account.js";
import type {ImportedFleet} from "../../importers/fleet/imported-fleet.js";
import {editColumns, mergeReadings} from "../../importers/fleet/reading.js";
import {IGNORE_COLUMN} from "../../importers/table/fields.js";
import {formatMonthAndYear} from "../../lib/common/text/dates.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {findRoleColumn, getFieldLabel} from "./fleet-grid.js";

import type {FinishedFleet, FleetView} from "./fleet-view.js";
import {createNamedButton, createSelect, renderNotes, toSentence} from "./frame.js";
import {renderOpenItems} from "./open-items.js";

const MAX_REGIONS = 100;
const MAX_UNUSED_COLUMNS = 12;
/** A column with more different values names things, and does not sort them into kinds. */
const MAX_KINDS = 8;
const MAX_VALUE_LENGTH = 60;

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
  const fresh = notes.filter((note) => !account.lost.includes(note));
  const warnings = fresh.filter((note) => fleet?.warnings.includes(note));
  return [
    fleet && renderOmissions(fleet),
    account.totals.clusters > 0 ? renderTotals(account) : el("p", "import-total", "Nothing is counted yet"),
    problem && el("p", "finding", toSentence(problem)),
    renderOpenItems(view),
    renderAssumedControlPlanes(view),
    renderLost(account),
    warnings.length > 0 &&
      el(
        "div",
        "finding advice",
        warnings.map((note) => el("p", "", toSentence(note)))
      ),
    renderRegions(account),
    fleet && renderTargets(view, fleet),
    el(
      "div",
      "import-details",
      renderColumns(view),
      account.totals.clusters > 0 && renderUnusedColumns(view),
      renderNotes(fresh.filter((note) => !warnings.includes(note)))
    )
  ];
}

const countControlPlane = ({rows}: Grid): number =>
  sum(rows, ({result}) => (result.state === "counted" ? result.controlPlane : 0));

function renderTotals({totals, grids, rowKind, open}: Account): HTMLElement {
  const controlPlane = sum(grids, countControlPlane);
  const roles = `${formatNumber(Math.round(controlPlane))} control plane, ${formatCount(Math.round(totals.machines - controlPlane), "workers")}.`;
  return el(
    "p",
    "import-total",
    formatTotals(totals),
    el("small", "", roles),
    el("small", "", open.length ? "The open rows are not included." : rowKinds[rowKind])
  );
}

/** Says that the control plane of a list of pools or nodes is assumed, because its own rows may be among the workers. */
function renderAssumedControlPlanes({account, sheet, openValues}: FleetView): ElementChild {
  const grid = account.grids.find(({name}) => name === sheet);
  const column = grid && findRoleColumn(grid);
  if (!grid || !column || !countControlPlane(grid)) return undefined;
  const isStated = grid.columns.some(
    ({field, values}) => field.startsWith("controlPlane") || Object.values(values).includes("controlPlane")
  );
  if (isStated) return undefined;

  const button = createButton(
    "Choose the control plane rows",
    () => openValues(grid, column.heading, button),
    "text-link"
  );
  const assumed = formatCount(Math.round(countControlPlane(grid)), "control plane machines");
  return el(
    "div",
    "finding advice",
    el("p", "", `No row is read as a control plane, so the total assumes ${assumed}.`),
    button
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

function renderRegions({regions, totals, grids}: Account): ElementChild {
  if (!totals.clusters) return undefined;
  if (!regions.some(({region}) => region)) {
    const column = grids.flatMap(({columns}) => columns).find(({field}) => field === "region");
    const cause = column
      ? `"${column.heading}" is read as the region, but is empty`
      : "No column is read as the region";
    return el("p", "aside", `${cause}. If a column names the sites, choose Region above it.`);
  }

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

/** Names the columns of each field and those that are not used, because the grid shows only the first. */
function renderColumns({account, sheet, revealColumn}: FleetView): ElementChild {
  const {columns = []} = account.grids.find(({name}) => name === sheet) ?? {};
  const used = columns.filter(({field}) => field !== IGNORE_COLUMN);
  const unused = columns.filter(({field}) => field === IGNORE_COLUMN);

  const lines = groups([...used, ...unused.slice(0, MAX_UNUSED_COLUMNS)], ({field}) => field).map(([field, same]) =>
    el(
      "div",
      "",
      `${getFieldLabel(field)}: `,
      same.map(({heading}, index) => [
        index > 0 && ", ",
        createNamedButton(heading, "go to its column", () => revealColumn(heading), "text-link")
      ]),
      field === IGNORE_COLUMN && unused.length > same.length && ` and ${unused.length - same.length} more`
    )
  );
  return lines.length > 0 && [el("h3", "", "Are the right columns used?"), el("div", "aside import-columns", lines)];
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

/** Lists the values of the columns that could be a status, because the grid shows only the first rows. */
function renderUnusedColumns({account, openValues}: FleetView): ElementChild {
  const columns = account.grids.flatMap((grid) => {
    const counted = grid.rows.filter(({result}) => result.state === "counted");
    return grid.columns.flatMap(({heading, field}, position) =>
      field === IGNORE_COLUMN || field === "status"
        ? {grid, heading, texts: counted.map(({cells}) => cells[position] ?? "")}
        : []
    );
  });

  const lines = groups(columns, ({heading}) => heading).flatMap(([heading, same]) => {
    const summary = summarizeKinds(same.flatMap(({texts}) => texts));
    if (!summary || !same[0]) return [];
    const {grid} = same[0];
    const button = createButton(heading, () => openValues(grid, heading, button), "text-link");
    return el("li", "", button, el("small", "", summary));
  });
  return [
    el("h3", "", "Should every row count?"),
    el("p", "aside", "Clear a row's checkbox to skip it. Click a cell to correct it, or to skip all rows like it."),
    lines.length > 0 && el("ul", {class: "rows", "aria-label": "Values of the counted rows"}, lines)
  ];
}

/** Counts the rows of each value, or returns `undefined` if the values do not sort the rows into kinds. */
function summarizeKinds(texts: readonly string[]): string | undefined {
  const kinds = rollup(
    texts,
    ({length}) => length,
    (text) => text
  );
  // A column that is mostly empty, such as remarks or a retirement date, singles out rows.
  const isSparse = 2 * (kinds.get("") ?? 0) > texts.length;
  const isNumeric = kinds.size > 2 && [...kinds.keys()].every((text) => /^v?[\d.,]+$/.test(text));
  if (kinds.size < 2 || (!isSparse && (kinds.size > MAX_KINDS || kinds.size === texts.length || isNumeric)))
    return undefined;

  const listed = [...kinds]
    .slice(0, MAX_KINDS)
    .map(([text, rows]) => `${text.slice(0, MAX_VALUE_LENGTH) || "empty"} (${formatNumber(rows)})`);
  return [...listed, ...(kinds.size > MAX_KINDS ? [`${formatNumber(kinds.size - MAX_KINDS)} more`] : [])].join(", ");
}
