// Draws the map and the layout table as one 16:9 slide.

import {max} from "d3-array";
import type {Caveats} from "../analyses/decision/caveats.js";
import type {Option, OptionList} from "../analyses/designs/options/rows.js";
import type {FailureSummary} from "../analyses/failure/largest.js";
import {formatRoundTrip} from "../analyses/regions/round-trips.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {formatPercent} from "../common/text/format.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {
  describeAdvice,
  describeHubs,
  formatTcoChange,
  hasPrice,
  listLabels,
  listUsedParts,
  ROUND_TRIP_HEADING,
  UNMANAGED_HEADING
} from "./layouts.js";
import {
  type Block,
  type Column,
  colors,
  drawBar,
  drawTexts,
  MARGIN,
  renderTcoTableSvg,
  small,
  type Text
} from "./tco-table-svg.js";

export const SLIDE_MAP = {width: 600, height: 380} as const;

const wideColumns = {
  layout: {x: 44, width: 226},
  bar: {x: 282, width: 190},
  upfront: {x: 478, width: 112, isNumeric: true},
  monthly: {x: 594, width: 94, isNumeric: true},
  tco: {x: 690, width: 118, isNumeric: true},
  cluster: {x: 832, width: 212},
  region: {x: 1_050, width: 194}
} as const satisfies Record<string, Column>;

/** The columns that fit beside the map. */
const narrowColumns = {
  layout: {x: 664, width: 272},
  tco: {x: 930, width: 118, isNumeric: true},
  roundTrip: {x: 1_050, width: 84, isNumeric: true},
  unmanaged: {x: 1_130, width: 110, isNumeric: true}
} as const satisfies Record<string, Column>;

export interface SlideExtras {
  /** The benchmark that explains the costs, if one does. */
  readonly cause?: string;
  /** The sentence on the WAN's break-even price. */
  readonly wan?: string;
  /** An SVG element of the size `SLIDE_MAP`, and a sentence that explains its symbols. */
  readonly map?: {readonly markup: string; readonly key: string} | undefined;
}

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

export function renderLayoutsSvg(
  {rows, headline, advice, scope, notes, months}: OptionList,
  currency: Currency,
  {risk, excludedCosts, missingLicenses, hasDepreciation}: Caveats,
  {cause = "", wan = "", map}: SlideExtras = {}
): string {
  const tco = formatTcoLabel(months);
  const total = missingLicenses ? `${tco} without\u00a0${missingLicenses}` : tco;
  const titles = map
    ? ["Layout", total, ROUND_TRIP_HEADING, UNMANAGED_HEADING]
    : ["Layout", `${tco} by tier`, "Upfront", "Monthly", total, "If a management cluster fails", "If a region fails"];
  const drawRow = map ? drawNarrowRow : drawWideRow;

  return renderTcoTableSvg({
    isWidescreen: true,
    headline: convertDollarAmountsInText(headline, currency),
    subheading: describeAdvice({rows, advice}),
    scope,
    risk: risk?.text,
    aside: map && {tableX: narrowColumns.layout.x - 12, draw: (top) => drawMap(map, top)},
    headings: Object.values(map ? narrowColumns : wideColumns).map((column, index) => [titles[index] ?? "", column]),
    rows: rows.map((row) => ({isCurrent: row.isCurrent, draw: (top) => drawRow(row, rows, currency, top)})),
    legend: map ? [] : listUsedParts(rows.filter(hasPrice)),
    notes: [[describeScope(excludedCosts, hasDepreciation), cause, wan, ...notes].filter(Boolean).join(" ")]
  });
}

function drawMap({markup, key}: NonNullable<SlideExtras["map"]>, top: number): Block {
  const {width, height} = SLIDE_MAP;
  const frame = `<rect width="${width}" height="${height}" fill="none" stroke="${colors.line}"/>`;
  const caption = drawTexts([small(key)], {x: MARGIN, width: 1.2 * width}, top + height + 4);
  return {...caption, markup: `<g transform="translate(${MARGIN} ${top})">${markup}${frame}</g>${caption.markup}`};
}

const describeFailure = ({impact, recovery, isCovered}: FailureSummary): Text[] => [
  {text: impact},
  small(recovery, isCovered ? colors.good : colors.soft)
];

const describeLabels = (row: Option, rows: readonly Option[]): Text =>
  small([...(row.isCurrent ? ["This plan"] : []), ...listLabels(row, rows)].join(", "), colors.good);

function describeTco(row: Option, rows: readonly Option[], currency: Currency): Text[] {
  const {tco} = row.offer.design;
  const currentTco = rows.find(({isCurrent}) => isCurrent)?.offer.design.tco ?? 0;
  return hasPrice(row)
    ? [{text: formatUsdInCurrency(tco, currency), isBold: true}, small(formatTcoChange(tco, currentTco, currency))]
    : [{text: "–"}];
}

function drawNarrowRow(row: Option, rows: readonly Option[], currency: Currency, y: number): Block[] {
  const {name, problem, roundTrip, isSlow, unmanagedShare, regionFailure} = row;
  const texts = [
    {text: name, isBold: true},
    describeLabels(row, rows),
    small(describeHubs(row)),
    small(convertDollarAmountsInText(problem, currency), colors.bad)
  ];
  return [
    drawTexts(texts, narrowColumns.layout, y),
    drawTexts(describeTco(row, rows, currency), narrowColumns.tco, y),
    drawTexts(
      [{text: formatRoundTrip(roundTrip), ...(isSlow && {color: colors.bad, isBold: true})}],
      narrowColumns.roundTrip,
      y
    ),
    drawTexts(
      [
        {text: formatPercent(unmanagedShare)},
        small(regionFailure.brief, regionFailure.isCovered ? colors.good : colors.soft)
      ],
      narrowColumns.unmanaged,
      y
    )
  ];
}

function drawWideRow(row: Option, rows: readonly Option[], currency: Currency, y: number): Block[] {
  const {design} = row.offer;
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);
  const highest = max(rows.filter(hasPrice), ({offer}) => offer.design.tco) || 1;
  const bar = hasPrice(row) ? drawBar(design.tcoParts, highest, wideColumns.bar, y) : {markup: "", bottom: y};
  const texts = [
    {text: row.name, isBold: true},
    describeLabels(row, rows),
    small(row.description),
    small(design.details)
  ];
  return [
    drawTexts(texts, wideColumns.layout, y),
    bar,
    drawTexts(
      [small(convertDollarAmountsInText(row.problem, currency), colors.bad), small(row.tradeOffs)],
      wideColumns.bar,
      bar.bottom
    ),
    drawTexts([{text: hasPrice(row) ? formatUsd(design.upfront) : "–"}], wideColumns.upfront, y),
    drawTexts([{text: formatUsd(design.monthly)}], wideColumns.monthly, y),
    drawTexts(describeTco(row, rows, currency), wideColumns.tco, y),
    drawTexts(describeFailure(row.clusterFailure), wideColumns.cluster, y),
    drawTexts(describeFailure(row.regionFailure), wideColumns.region, y)
  ];
}
