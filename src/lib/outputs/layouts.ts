// Formats the layout table for the page, for spreadsheets and for slides.

import {sum} from "d3-array";
import type {DesignAssessment} from "../analyses/designs/assessment/assess.js";
import {costParts, getLaterCost} from "../analyses/designs/assessment/tco-parts.js";
import type {Advice, Option, OptionList} from "../analyses/designs/options/rows.js";
import type {FailureSummary} from "../analyses/failure/largest.js";
import {type Currency, convertDollarAmountsInText, formatCurrencyAmount} from "../common/text/currency.js";
import {BYTE_ORDER_MARK, type CsvCell, formatCsvLine, roundToThreeDigits} from "../common/text/format.js";
import {formatTruncatedList} from "../common/text/message-template.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {roundPreservingTotal} from "../model/cost/rounding.js";

/** Returns whether a row shows a TCO. A layout that stops working is no saving, unless it is the plan on screen. */
export const hasPrice = ({isCurrent, offer}: Option): boolean => isCurrent || !offer.design.fault;

/** Lists the labels of one of a table's rows. A cheaper row can miss a requirement. */
export function listLabels({isRecommended, isLowestCost, offer}: Option, rows: readonly Option[]): string[] {
  const isUndercut = rows.some((row) => hasPrice(row) && row.offer.design.tco < offer.design.tco);
  const cheapest = isUndercut ? "Cheapest that qualifies" : "Cheapest layout";
  return [isRecommended && "Recommended", isLowestCost && cheapest].flatMap((label) => label || []);
}

/** Names the best row with its reason, for a slide or a terminal, where the reason is not beside the row. */
export function describeAdvice({rows, advice}: {rows: readonly Option[]; advice?: Advice | undefined}): string {
  const best = rows.find(({isBest}) => isBest);
  const opening = advice?.recommendation || (best?.isRecommended && `Headroom recommends this plan, “${best.name}”.`);
  return [opening, best?.reason].filter(Boolean).join(" ");
}

export const ROUND_TRIP_HEADING = "Worst round trip";
export const UNMANAGED_HEADING = "Unmanaged if a region fails";

/** Names a layout's hubs in a few words, such as "Frankfurt and Dallas" or "All 8 regions". */
export function describeHubs({id, hubs, regions, description}: Option): string {
  if (id.startsWith("offer-")) return description;
  const count = sum(regions);
  const isEverywhere = hubs.length === regions.length && hubs.length > 2;
  const names = isEverywhere ? `All ${hubs.length} regions` : formatTruncatedList(hubs);
  return count > hubs.length ? `${names}: ${count} management clusters` : names;
}

export const listUsedParts = (rows: readonly Option[]): typeof costParts =>
  costParts.filter(({id}) => rows.some(({offer}) => offer.design.tcoParts[id]));

/** Formats the difference between two amounts in USD as they are displayed, such as "+€1,099". It is "" for none. */
export function formatTcoChange(usd: number, currentUsd: number, currency: Currency): string {
  const change = Math.round(usd * currency.rate) - Math.round(currentUsd * currency.rate);
  return change ? `${change > 0 ? "+" : ""}${formatCurrencyAmount(change, currency)}` : "";
}

/** Says what later orders add to the TCO of a design that pays upfront, or returns `undefined` if they add little. */
export function describeLaterOrders(design: DesignAssessment, currency: Currency): string | undefined {
  const later = getLaterCost(design);
  if (!design.upfront || later <= 0.01 * design.tco) return undefined;
  return `Includes about ${formatCurrencyAmount(roundToThreeDigits(later * currency.rate), currency)} from later orders`;
}

/** The costs of a layout, in whole units of the display currency. */
export interface LayoutAmounts {
  readonly upfront: number;
  readonly monthly: number;
  readonly tco: number;
  /** The difference from the TCO of the current plan. */
  readonly tcoChange: number;
}

/** A row of the layout table, as files and the terminal state it. */
export interface LayoutSummary {
  readonly name: string;
  readonly description: string;
  readonly labels: readonly string[];
  readonly managementClusters: number;
  /** The costs, or `undefined` if the layout does not work. */
  readonly amounts: LayoutAmounts | undefined;
  readonly clusterFailure: string;
  readonly regionFailure: string;
  /** What the layout misses or gives up, or why it cannot be used. It can be "". */
  readonly notes: string;
}

export function summarizeLayout(row: Option, {rows}: OptionList, currency: Currency): LayoutSummary {
  const {upfront, monthly, tco, details, managementClusters} = row.offer.design;
  const convert = (usd = 0) => Math.round(usd * currency.rate);
  const tcoChange = convert(tco) - convert(rows.find(({isCurrent}) => isCurrent)?.offer.design.tco);
  const amounts = {upfront: convert(upfront), monthly: convert(monthly), tco: convert(tco), tcoChange};
  const describeFailure = ({impact, recovery}: FailureSummary) => `${impact}. ${recovery}`;

  return {
    name: row.name,
    description: [row.description, details].filter(Boolean).join(". "),
    labels: [...(row.isCurrent ? ["This plan"] : []), ...listLabels(row, rows)],
    managementClusters,
    amounts: hasPrice(row) ? amounts : undefined,
    clusterFailure: describeFailure(row.clusterFailure),
    regionFailure: describeFailure(row.regionFailure),
    notes: convertDollarAmountsInText(row.verdict, currency)
  };
}

/**
 * Returns the table as a header and one row per layout. The tiers of a row add up to its TCO.
 *
 * @param hasHubs whether to add the three columns about hubs at the end
 */
export function buildLayoutCells(comparison: OptionList, currency: Currency, hasHubs = false): CsvCell[][] {
  const {rows, months} = comparison;
  const parts = listUsedParts(rows.filter(hasPrice));
  const amountNames = [
    "Upfront",
    "Monthly today",
    formatTcoLabel(months),
    "TCO change from this plan",
    ...parts.map(({name}) => `TCO: ${name}`)
  ];

  const toCells = (row: Option): CsvCell[] => {
    const {amounts, ...summary} = summarizeLayout(row, comparison, currency);
    const byTier = parts.map(({id}) => (row.offer.design.tcoParts[id] ?? 0) * currency.rate);
    const amountCells = amounts
      ? [amounts.upfront, amounts.monthly, amounts.tco, amounts.tcoChange, ...roundPreservingTotal(byTier, amounts.tco)]
      : amountNames.map(() => undefined);
    return [
      summary.name,
      summary.description,
      summary.labels.join(", "),
      summary.managementClusters,
      ...amountCells,
      summary.clusterFailure,
      summary.regionFailure,
      [summary.notes, row.reason].filter(Boolean).join(". ")
    ];
  };

  const header = [
    "Layout",
    "Description",
    "Labels",
    "Management clusters",
    ...amountNames.map((name) => `${name} (${currency.code})`),
    "If a management cluster fails",
    "If a region fails",
    "Notes"
  ];
  if (!hasHubs) return [header, ...rows.map(toCells)];

  return [
    [...header, "Management regions", "Worst round trip (ms)", "Unmanaged if a region fails (%)"],
    ...rows.map((row) => [
      ...toCells(row),
      row.hubs.length,
      row.roundTrip ? row.roundTrip.ms : 0,
      Math.round(100 * row.unmanagedShare)
    ])
  ];
}

export function formatLayoutsCsv(comparison: OptionList, currency: Currency, hasHubs?: boolean): string {
  return BYTE_ORDER_MARK + buildLayoutCells(comparison, currency, hasHubs).map(formatCsvLine).join("");
}
