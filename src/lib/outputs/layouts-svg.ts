// Draws the layout table as a standalone SVG for a slide, with fixed light colors and no stylesheet.

import {max} from "d3-array";
import {type CostParts, costParts} from "../analyses/designs/assessment/tco-parts.js";
import type {LayoutComparison, PricedLayout} from "../analyses/designs/comparison.js";
import type {FailureSummary} from "../analyses/failure/largest.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {escapeHtml} from "../common/text/html.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {formatTcoChange, hasPrice, listLabels, listUsedParts} from "./layouts.js";

const colors = {ink: "#1b1e23", soft: "#5d6470", line: "#d5d4cf", chosen: "#eef1fd", good: "#1a7236", bad: "#b23c0a"};

const WIDTH = 1_280;
const MARGIN = 32;
const PADDING = 12;
const BAR_HEIGHT = 24;
const SMALL = 13;
const LINE_SPACING = 1.35;
/** A generous average width of a character, as a fraction of the font size. SVG text does not wrap by itself. */
const CHARACTER_WIDTH = 0.56;

interface Column {
  readonly x: number;
  readonly width: number;
  readonly isNumeric?: boolean;
}

const page: Column = {x: MARGIN, width: WIDTH - 2 * MARGIN};
const columns = {
  layout: {x: 44, width: 256},
  bar: {x: 312, width: 240},
  monthly: {x: 560, width: 104, isNumeric: true},
  tco: {x: 672, width: 136, isNumeric: true},
  cluster: {x: 832, width: 212},
  region: {x: 1_050, width: 194}
} as const satisfies Record<string, Column>;

interface Text {
  readonly text: string;
  readonly size?: number;
  readonly color?: string;
  readonly isBold?: boolean;
}

/** A piece of markup, and the y coordinate of its lower edge. */
interface Block {
  readonly markup: string;
  readonly bottom: number;
}

const small = (text: string, color = colors.soft): Text => ({text, size: SMALL, color});

export function renderLayoutsSvg(comparison: LayoutComparison, currency: Currency): string {
  const {rows, headline, scope, months} = comparison;
  const tco = formatTcoLabel(months);
  const headings = ["Layout", `${tco} by tier`, "Monthly", tco, "If a management cluster fails", "If a region fails"];

  const drawings: ((top: number) => Block)[] = [
    (top) => drawTexts([{text: headline, size: 26, isBold: true}, small(`Management plane for ${scope}`)], page, top),
    (top) =>
      combine(
        Object.values(columns).map((column, index) =>
          drawTexts([small(headings[index] ?? "")], column, top + 2 * PADDING)
        ),
        PADDING / 2
      ),
    ...rows.map((row) => (top: number) => drawRow(row, rows, currency, top)),
    (top) => drawLegend(listUsedParts(rows.filter(hasPrice)), top + PADDING)
  ];
  const blocks: Block[] = [];
  for (const draw of drawings) blocks.push(draw(blocks.at(-1)?.bottom ?? MARGIN));

  const {markup, bottom: height} = combine(blocks, MARGIN);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img"`,
    ` font-family="Segoe UI, Helvetica, Arial, sans-serif"><title>${escapeHtml(headline)}</title>`,
    `${drawBox(0, 0, WIDTH, height, "#ffffff")}${markup}</svg>\n`
  ].join("");
}

function drawRow(row: PricedLayout, rows: readonly PricedLayout[], currency: Currency, top: number): Block {
  const {design} = row.offer;
  const y = top + PADDING;
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);
  const currentTco = rows.find(({isCurrent}) => isCurrent)?.offer.design.tco ?? 0;
  const labels = [...(row.isCurrent ? ["This plan"] : []), ...listLabels(row)].join(", ");
  const describe = ({impact, recovery, isCovered}: FailureSummary) => [
    {text: impact},
    small(recovery, isCovered ? colors.good : colors.soft)
  ];
  const price = [
    {text: formatUsd(design.tco), isBold: true},
    small(formatTcoChange(design.tco, currentTco, currency)),
    small(design.upfront ? `${formatUsd(design.upfront)} upfront` : "")
  ];

  const highest = max(rows.filter(hasPrice), ({offer}) => offer.design.tco) || 1;
  const bar = hasPrice(row) ? drawBar(design.tcoParts, highest, y) : {markup: "", bottom: y};
  const {markup, bottom} = combine(
    [
      drawTexts(
        [{text: row.name, isBold: true}, small(labels, colors.good), small(row.description), small(design.details)],
        columns.layout,
        y
      ),
      bar,
      drawTexts([small(convertDollarAmountsInText(row.verdict, currency), colors.bad)], columns.bar, bar.bottom),
      drawTexts([{text: formatUsd(row.monthly)}], columns.monthly, y),
      drawTexts(hasPrice(row) ? price : [{text: "–"}], columns.tco, y),
      drawTexts(describe(row.clusterFailure), columns.cluster, y),
      drawTexts(describe(row.regionFailure), columns.region, y)
    ],
    PADDING
  );

  const background = row.isCurrent ? drawBox(page.x, top, page.width, bottom - top, colors.chosen) : "";
  return {markup: background + drawBox(page.x, top, page.width, 1, colors.line) + markup, bottom};
}

function drawBar(parts: CostParts, fullUsd: number, top: number): Block {
  let x: number = columns.bar.x;
  let markup = "";
  for (const {id, color} of costParts) {
    const width = (columns.bar.width * (parts[id] ?? 0)) / fullUsd;
    if (width) markup += drawBox(x, top, width, BAR_HEIGHT, color);
    x += width;
  }
  return {markup, bottom: top + BAR_HEIGHT + PADDING / 3};
}

function drawLegend(parts: typeof costParts, top: number): Block {
  const perLine = 6;
  const width = Math.floor(page.width / perLine);
  return combine(
    parts
      .map(({name, color}, index) => {
        const x = columns.layout.x + (index % perLine) * width;
        const y = top + Math.floor(index / perLine) * 2 * PADDING;
        const label = drawTexts([small(name)], {x: x + 1.5 * PADDING, width}, y);
        return {...label, markup: drawBox(x, y + 2, PADDING, PADDING, color) + label.markup};
      })
      .concat({markup: "", bottom: top})
  );
}

/** Draws paragraphs below each other, wrapped to a column. */
function drawTexts(texts: readonly Text[], {x, width, isNumeric}: Column, top: number): Block {
  const position = isNumeric ? `x="${x + width}" text-anchor="end"` : `x="${x}"`;
  let bottom = top;
  let markup = "";
  for (const {text, size = 16, color = colors.ink, isBold} of texts) {
    const length = Math.floor(width / (CHARACTER_WIDTH * size));
    for (const line of text.match(new RegExp(`\\S.{0,${length - 1}}(?= |$)|\\S{${length}}`, "gu")) ?? []) {
      markup += `<text ${position} y="${bottom + size}" font-size="${size}" fill="${color}" font-weight="${isBold ? 700 : 400}">${escapeHtml(line)}</text>`;
      bottom += Math.round(LINE_SPACING * size);
    }
  }
  return {markup, bottom};
}

const drawBox = (x: number, y: number, width: number, height: number, color: string): string =>
  `<rect x="${x.toFixed(1)}" y="${y}" width="${width.toFixed(1)}" height="${height}" fill="${color}"/>`;

const combine = (blocks: readonly Block[], padding = 0): Block => ({
  markup: blocks.map(({markup}) => markup).join(""),
  bottom: (max(blocks, ({bottom}) => bottom) ?? 0) + padding
});
