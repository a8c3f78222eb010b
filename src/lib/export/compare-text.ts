/** Formats the report of `headroom compare --format table`. */

import {groups} from "d3-array";
import {type Compared, type ComparedRow, compareAll, comparedFigures, withoutCents} from "../compare/compare.js";
import {partName} from "../cost/pricing.js";
import type {FailureScope} from "../failure/losses.js";
import {moneyRows} from "../growth/money.js";
import {headline} from "../plan/headline.js";
import {formatNumber, formatUsd, formatUsdDelta, paragraphs, upperFirst} from "../text/format.js";
import {formatTable, section, type TableRow, wrap} from "../text/terminal.js";

/** With more scenarios than this, the differences need a table of their own to fit the terminal. */
const MAX_WITH_DIFFERENCES = 3;

const failureTitles: Readonly<Record<FailureScope, string>> = {
  site: "Zone failure",
  "management-cluster": "Management cluster failure",
  region: "Region failure"
};

/** Returns a summary of each scenario and a table of their metrics. Letters stand in for the names, which can be long. */
export function compareReport(compared: readonly Compared[]): string {
  const letters = compared.map((_, index) => String.fromCharCode("A".charCodeAt(0) + index));
  const differenceHeadings = letters.slice(1).map((letter) => `${letter} vs. A`);
  const summaries = compared.map((scenario, index) => wrap(summarize(scenario), `${letters[index]}: `));
  const rows = withoutCents(compareAll(compared).filter(({level}) => level !== "line"));

  if (compared.length <= MAX_WITH_DIFFERENCES) {
    const cells = (row: ComparedRow) => [...valueCells(row), ...differenceCells(row)];
    return paragraphs(...summaries, metricsTable([...letters, ...differenceHeadings], rows, cells));
  }

  const changed = rows.filter(({deltas}) => deltas.some(Boolean));
  return paragraphs(
    ...summaries,
    metricsTable(letters, rows, valueCells),
    section("Differences", metricsTable(differenceHeadings, changed, differenceCells))
  );
}

function summarize({name, plan, catalog, money}: Compared): string {
  const total = money && moneyRows(money, catalog).at(-1);
  const cost = total && [`${total.name}: ${formatUsd(total.usd)}`, ...total.notes.map(upperFirst)].join(". ");
  return [name, headline(plan, catalog), cost && `${cost.replace(/\.$/, "")}.`].filter(Boolean).join("\n");
}

function metricsTable(
  headings: readonly string[],
  rows: readonly ComparedRow[],
  cellsOf: (row: ComparedRow) => string[]
): string {
  const body = groups(rows, groupTitle).flatMap(([title, group]): TableRow[] => [
    `${title}:`,
    ...group.map((row) => [metricName(row), ...cellsOf(row)])
  ]);
  return formatTable(["METRIC", ...headings], body);
}

function groupTitle({level, id}: ComparedRow): string {
  if (level === "total") return "Totals";
  if (level === "failure") return failureTitles[id as FailureScope];
  return id === "etcd" ? id : upperFirst(partName(id));
}

function isMoney({figure}: ComparedRow): boolean {
  return comparedFigures[figure].unit.startsWith("USD");
}

function metricName(row: ComparedRow): string {
  const {label, unit} = comparedFigures[row.figure];
  if (!isMoney(row)) return unit ? `${label} (${unit})` : label;
  return unit.endsWith("/month") && !/month/i.test(label) ? `${label} (per month)` : label;
}

function valueCells(row: ComparedRow): string[] {
  const format = isMoney(row) ? formatUsd : formatNumber;
  return row.values.map((value) => (value ? format(value.plan) : ""));
}

function differenceCells(row: ComparedRow): string[] {
  return row.deltas.slice(1).map((delta) => {
    if (!delta) return "";
    return isMoney(row) ? formatUsdDelta(delta) : `${delta > 0 ? "+" : "−"}${formatNumber(Math.abs(delta))}`;
  });
}
