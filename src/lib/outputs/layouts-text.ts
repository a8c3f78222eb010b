// Formats the layouts as a terminal report.

import type {Fleet} from "../analyses/designs/candidates/settings.js";
import type {Advice, Option, OptionList} from "../analyses/designs/options/rows.js";
import {describeTestedMaximum} from "../analyses/designs/tested-maximum.js";
import {describeWanBreakEven} from "../analyses/designs/wan-break-even.js";
import {formatRoundTrip} from "../analyses/regions/round-trips.js";
import {
  type Currency,
  convertDollarAmountsInText,
  formatCurrencyAmount,
  formatUsdInCurrency,
  getDisplayCurrency
} from "../common/text/currency.js";
import {formatNumber, joinParagraphs} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {formatFlagsForText} from "./flags-to-add.js";
import {describeAdvice, formatWan, type LayoutSummary, summarizeLayout} from "./layouts.js";
import {formatManagementSection} from "./management-text.js";

/**
 * Formats the page's headline, the cost and failures of each layout, and the flags that select it.
 *
 * @param given The settings that are already on the command line, which the suggested flags may have to replace.
 */
export function formatLayoutReport(comparison: OptionList, fleet: Fleet, given: ScenarioInput): string {
  const {rows, headline, advice, scope, months} = comparison;
  const currency = getDisplayCurrency(fleet.input);
  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const layouts = rows.map((row) => ({...summarizeLayout(row, comparison, currency), changes: row.changes}));

  const descriptions = layouts.map(({description, notes, amounts, changes}, index) => {
    const sentences = [description, notes].filter(Boolean).map((sentence) => `${sentence.replace(/\.$/, "")}.`);
    const flags = amounts ? formatFlagsForText(changes, given) : "";
    return wrapText([...sentences, flags].join(" "), `${index + 1}. `);
  });
  const notes = [
    scope,
    describeTestedMaximum(rows, fleet),
    describeWanBreakEven(rows, fleet),
    ...comparison.notes
  ].filter(Boolean);

  return joinParagraphs(
    wrapText(`${convert(headline)}. ${describeAdvice(comparison)}`.trim()),
    formatCostTable(layouts, months, currency),
    fleet.scenario.regions.length > 1 ? formatNetworkTable(rows) : "",
    formatFailureTable(layouts),
    formatManagementSection(fleet.planBom({}), fleet.catalog, fleet.today, given),
    formatTitledSection("Layouts and flags to add", ...descriptions),
    formatFixes(advice, currency, given),
    formatTitledSection("Notes", formatBulletList(notes.map(convert)))
  );
}

/** Formats the changes with which a design qualifies, or returns "" if one already does. */
export function formatFixes(advice: Advice | undefined, currency: Currency, given: ScenarioInput): string {
  const fixes = [...(advice?.budgetFixes ?? []), ...(advice?.relaxations ?? [])].map(
    ({label, design, tco, changes}) =>
      `${convertDollarAmountsInText(label, currency)}: ${design}, TCO ${formatUsdInCurrency(tco, currency)} (${formatFlagsForText(changes, given)}).`
  );
  return formatTitledSection("Closest options", formatBulletList(fixes));
}

function formatCostTable(layouts: readonly LayoutSummary[], months: number, currency: Currency): string {
  const format = (amount: number | undefined) => (amount === undefined ? "–" : formatCurrencyAmount(amount, currency));
  const formatChange = (change = 0) => (change ? `${change > 0 ? "+" : ""}${format(change)}` : "");
  const hasUpfront = layouts.some(({amounts}) => amounts?.upfront);

  const rows = layouts.map(({name, labels, managementClusters, amounts}, index) => [
    [`${index + 1}. ${name}`, ...(labels.length ? [`(${labels.join(", ")})`] : [])].join("\n"),
    formatNumber(managementClusters),
    hasUpfront ? format(amounts?.upfront) : "",
    format(amounts?.monthly),
    format(amounts?.tco),
    formatChange(amounts?.tcoChange)
  ]);
  const tco = formatTcoLabel(months).toUpperCase();
  return formatTerminalTable(["LAYOUT", "MGMT\nCLUSTERS", "UPFRONT", "MONTHLY", tco, "TCO VS.\nTHIS PLAN"], rows);
}

function formatNetworkTable(rows: readonly Option[]): string {
  return formatTerminalTable(
    ["LAYOUT", "PEAK WAN TRAFFIC", "WORST ROUND TRIP"],
    rows.map(({name, wanMbps, roundTrip}, index) => [
      `${index + 1}. ${name}`,
      formatWan(wanMbps),
      formatRoundTrip(roundTrip)
    ])
  );
}

function formatFailureTable(layouts: readonly LayoutSummary[]): string {
  return formatTerminalTable(
    ["LAYOUT", "IF A MANAGEMENT CLUSTER FAILS", "IF A REGION FAILS"],
    layouts.map(({name, clusterFailure, regionFailure}, index) => [
      `${index + 1}. ${name}`,
      clusterFailure,
      regionFailure
    ])
  );
}
