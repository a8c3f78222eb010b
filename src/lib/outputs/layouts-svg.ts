// Draws the layout table as a standalone SVG for a slide.

import {max} from "d3-array";
import type {Caveats} from "../analyses/decision/caveats.js";
import type {LayoutComparison, PricedLayout} from "../analyses/designs/comparison.js";
import type {RegionOption} from "../analyses/designs/region-options.js";
import type {FailureSummary} from "../analyses/failure/largest.js";
import {formatRoundTrip} from "../analyses/regions/round-trips.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {formatPercent} from "../common/text/format.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {formatTcoChange, hasPrice, listLabels, listUsedParts} from "./layouts.js";
import {ROUND_TRIP_HEADING, UNMANAGED_HEADING} from "./region-rows.js";
import {
  type Block,
  type Column,
  colors,
  drawBar,
  drawTexts,
  renderTcoTableSvg,
  small,
  type Text
} from "./tco-table-svg.js";

const columns = {
  layout: {x: 44, width: 226},
  bar: {x: 282, width: 190},
  upfront: {x: 478, width: 112, isNumeric: true},
  monthly: {x: 594, width: 94, isNumeric: true},
  tco: {x: 690, width: 118, isNumeric: true},
  cluster: {x: 832, width: 212},
  region: {x: 1_050, width: 194}
} as const satisfies Record<string, Column>;

/** Says what the totals include besides payments, and what they leave out. Costs with an amount come first. */
function describeScope(excludedCosts: readonly string[], hasDepreciation: boolean): string {
  const hasAmount = /\d/.test(excludedCosts[0] ?? "");
  return [
    hasDepreciation && "The TCO includes depreciation of existing hardware.",
    hasAmount && "Not included:",
    ...excludedCosts
  ]
    .filter(Boolean)
    .join(" ");
}

/**
 * @param cause the benchmark that explains the headline, if one does
 * @param byRegions the comparison by number of regions, which becomes a second table
 */
export function renderLayoutsSvg(
  {rows, headline, scope, notes, months}: LayoutComparison,
  currency: Currency,
  {risk, excludedCosts, missingLicenses, hasDepreciation}: Caveats,
  cause = "",
  byRegions: readonly RegionOption[] = []
): string {
  const tco = formatTcoLabel(months);
  const all = [...rows, ...byRegions];
  const amountHeadings = [
    `${tco} by tier`,
    "Upfront",
    "Monthly",
    missingLicenses ? `${tco} without\u00a0${missingLicenses}` : tco
  ];
  const toHeadings = (first: string, ...last: string[]) =>
    Object.values(columns).map((column, index) => [[first, ...amountHeadings, ...last][index] ?? "", column] as const);
  const toRow = (row: PricedLayout, cells: readonly Text[][]) => ({
    isCurrent: row.isCurrent,
    draw: (top: number) => drawRow(row, cells, all, currency, top)
  });
  const sequel = {
    title: "Cost by number of management regions",
    headings: toHeadings("Management clusters in", ROUND_TRIP_HEADING, UNMANAGED_HEADING),
    rows: byRegions.map((row) =>
      toRow(row, [[{text: formatRoundTrip(row.roundTrip)}], [{text: formatPercent(row.unmanagedShare)}]])
    )
  };

  return renderTcoTableSvg({
    headline,
    subheading: cause,
    scope,
    risk: risk?.text,
    headings: toHeadings("Layout", "If a management cluster fails", "If a region fails"),
    rows: rows.map((row) => toRow(row, [row.clusterFailure, row.regionFailure].map(describeFailure))),
    sequel: byRegions.length ? sequel : undefined,
    legend: listUsedParts(all.filter(hasPrice)),
    notes: [describeScope(excludedCosts, hasDepreciation), ...notes].filter(Boolean)
  });
}

const describeFailure = ({impact, recovery, isCovered}: FailureSummary): Text[] => [
  {text: impact},
  small(recovery, isCovered ? colors.good : colors.soft)
];

/** @param cells the texts of the last two columns */
function drawRow(
  row: PricedLayout,
  cells: readonly Text[][],
  rows: readonly PricedLayout[],
  currency: Currency,
  y: number
): Block[] {
  const {design} = row.offer;
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);
  const currentTco = rows.find(({isCurrent}) => isCurrent)?.offer.design.tco ?? 0;
  const labels = [...(row.isCurrent ? ["This plan"] : []), ...listLabels(row)].join(", ");
  const price = [{text: formatUsd(design.tco), isBold: true}, small(formatTcoChange(design.tco, currentTco, currency))];

  const highest = max(rows.filter(hasPrice), ({offer}) => offer.design.tco) || 1;
  const bar = hasPrice(row) ? drawBar(design.tcoParts, highest, columns.bar, y) : {markup: "", bottom: y};
  return [
    drawTexts(
      [{text: row.name, isBold: true}, small(labels, colors.good), small(row.description), small(design.details)],
      columns.layout,
      y
    ),
    bar,
    drawTexts([small(convertDollarAmountsInText(row.verdict, currency), colors.bad)], columns.bar, bar.bottom),
    drawTexts([{text: hasPrice(row) ? formatUsd(design.upfront) : "–"}], columns.upfront, y),
    drawTexts([{text: formatUsd(row.monthly)}], columns.monthly, y),
    drawTexts(hasPrice(row) ? price : [{text: "–"}], columns.tco, y),
    drawTexts(cells[0] ?? [], columns.cluster, y),
    drawTexts(cells[1] ?? [], columns.region, y)
  ];
}
