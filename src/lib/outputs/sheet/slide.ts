// Draws the comparison sheet as one 16:9 slide.

import {sum} from "d3-array";
import {costParts} from "../../analyses/designs/assessment/tco-parts.js";
import {splitSentences} from "../../common/text/format.js";
import {escapeHtml} from "../../common/text/html.js";
import {type Area, type Block, colors, combine, drawBox, drawTexts, FONT, small, type Text} from "../svg-text.js";
import {type ComparisonSheet, getRecommendedLabel} from "./columns.js";
import {listUsedParts} from "./details.js";
import {type Cell, hasMaps, listColumnLabels, listMainRows} from "./rows.js";

const WIDTH = 1_280;
const HEIGHT = 720;
const MARGIN = 32;
const PADDING = 10;
const LABEL_WIDTH = 180;
const MIN_COLUMN_WIDTH = 200;
const MAX_COLUMN_WIDTH = 300;
const BAR_HEIGHT = 10;
const MAP_HEIGHT = 104;

export interface SlideText {
  readonly headline: string;
  readonly detail: string;
  /** The biggest risk of the selected option, or "". */
  readonly risk: string;
  /** What all columns share and leave out. */
  readonly notes: readonly string[];
}

/** Returns the SVG elements of a column's map at a size, or "" if it has none. */
export type DrawColumnMap = (index: number, width: number, height: number) => string;

export function renderSheetSlide(sheet: ComparisonSheet, text: SlideText, drawMap?: DrawColumnMap): string {
  const {columns} = sheet;
  const fitted = (WIDTH - 2 * MARGIN - LABEL_WIDTH) / columns.length;
  const columnWidth = Math.floor(Math.max(MIN_COLUMN_WIDTH, Math.min(MAX_COLUMN_WIDTH, fitted)));
  const tableWidth = LABEL_WIDTH + columns.length * columnWidth;
  const page: Area = {x: MARGIN, width: Math.max(WIDTH - 2 * MARGIN, tableWidth)};
  const getArea = (index: number): Area => ({
    x: MARGIN + LABEL_WIDTH + index * columnWidth + PADDING,
    width: columnWidth - 2 * PADDING
  });

  const title = drawTexts(
    [
      {text: text.headline, size: 28, isBold: true},
      {text: text.detail, size: 17}
    ],
    page,
    MARGIN - PADDING
  );
  const tableTop = title.bottom + PADDING;
  const rows: Block[] = [];
  const addRow = (
    label: readonly Text[],
    drawCell: (index: number, area: Area, top: number) => Block,
    hasRule = true
  ) => {
    const top = rows.at(-1)?.bottom ?? tableTop;
    const cells = columns.map((_, index) => drawCell(index, getArea(index), top + PADDING / 2));
    const {markup, bottom} = combine(
      [drawTexts(label, {x: MARGIN, width: LABEL_WIDTH}, top + PADDING / 2), ...cells],
      PADDING / 2
    );
    rows.push({markup: (hasRule ? drawBox(MARGIN, top, tableWidth, 1, colors.line) : "") + markup, bottom});
  };

  addRow([], (index, area, top) => drawTexts(listHeadingTexts(sheet, index), area, top), false);
  if (drawMap && hasMaps(sheet))
    addRow(
      [{text: "Management clusters", color: colors.soft}],
      (index, {x, width}, top) => ({
        markup: `<svg x="${x}" y="${top}" width="${width}" height="${MAP_HEIGHT}">${drawBox(0, 0, width, MAP_HEIGHT, "#ffffff")}${drawMap(index, width, MAP_HEIGHT)}</svg>`,
        bottom: top + MAP_HEIGHT
      }),
      false
    );
  for (const {id, label, note = "", cells} of listMainRows(sheet))
    addRow([{text: label, color: colors.soft}, small(note)], (index, area, top) =>
      drawCell(cells[index], id === "tco", area, top)
    );

  const table = combine(rows);
  const {x} = getArea(columns.findIndex(({isSelected}) => isSelected));
  const highlight = drawBox(x - PADDING, tableTop, columnWidth, table.bottom - tableTop, colors.chosen);
  const legend = drawLegend(listUsedParts(sheet), page, table.bottom + PADDING);
  const [risk, ...riskDetails] = splitSentences(text.risk);
  const footer = drawTexts(
    [
      {text: risk ? `Biggest risk of this plan: ${risk}` : "", size: 15, color: colors.bad, isBold: true},
      small(riskDetails.join(" "), colors.ink),
      small(text.notes.filter(Boolean).join(" "))
    ],
    page,
    legend.bottom + PADDING
  );

  // A drawing that is too large for a slide is scaled down and centered.
  const width = page.width + 2 * MARGIN;
  const scale = Math.min(1, WIDTH / width, HEIGHT / (footer.bottom + 2 * PADDING));
  const transform = `translate(${((WIDTH - scale * width) / 2).toFixed(1)} 0) scale(${scale.toFixed(3)})`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img"`,
    ` font-family="${FONT}"><title>${escapeHtml(text.headline)}</title>${drawBox(0, 0, WIDTH, HEIGHT, "#ffffff")}`,
    `<g transform="${transform}">${title.markup}${highlight}${table.markup}${legend.markup}${footer.markup}</g></svg>\n`
  ].join("");
}

function listHeadingTexts(sheet: ComparisonSheet, index: number): Text[] {
  const column = sheet.columns[index];
  if (!column) return [];

  const states = [column.isSelected && "This plan", column.isRecommended && getRecommendedLabel(sheet)].filter(Boolean);
  return [
    {text: column.name, size: 18, isBold: true},
    small(states.join(", "), colors.good),
    small(column.caption),
    ...listColumnLabels(column, sheet).map((label) => small(label, colors.bad))
  ];
}

function drawCell(cell: Cell | undefined, isLarge: boolean, area: Area, top: number): Block {
  const {text = "–", change = "", note = "", tone, share, parts} = cell ?? {};
  const value = {text, color: tone ? colors[tone] : colors.ink, ...(isLarge && {size: 22, isBold: true})};
  const texts = drawTexts([value, small(note)], area, top);
  const beside = drawTexts([small(change)], {...area, isNumeric: true}, top + PADDING);
  if (share === undefined) return combine([texts]);

  const total = sum(Object.values(parts ?? {}));
  const segments = parts
    ? costParts.map(({id, color}) => ({color, size: (parts[id] ?? 0) / total}))
    : [{color: colors.bar, size: 1}];
  let {x} = area;
  let markup = texts.markup + beside.markup;
  for (const {color, size} of segments.filter(({size}) => size > 0)) {
    markup += drawBox(x, texts.bottom + 2, size * share * area.width, BAR_HEIGHT, color);
    x += size * share * area.width;
  }
  return {markup, bottom: texts.bottom + BAR_HEIGHT + 4};
}

const LEGEND_ITEMS_PER_LINE = 6;

function drawLegend(parts: typeof costParts, page: Area, top: number): Block {
  const width = Math.floor(page.width / LEGEND_ITEMS_PER_LINE);
  const items = parts.map(({name, color}, index) => {
    const x = page.x + (index % LEGEND_ITEMS_PER_LINE) * width;
    const y = top + Math.floor(index / LEGEND_ITEMS_PER_LINE) * 2 * PADDING;
    const label = drawTexts([small(name)], {x: x + 1.5 * PADDING, width}, y);
    return {...label, markup: drawBox(x, y + 3, PADDING, PADDING, color) + label.markup};
  });
  return combine([...items, {markup: "", bottom: top}]);
}
