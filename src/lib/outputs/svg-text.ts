// Draws text and boxes for a standalone SVG, with fixed light colors and no stylesheet.

import {max} from "d3-array";
import {escapeHtml} from "../common/text/html.js";

export const colors = {
  ink: "#1b1e23",
  soft: "#5d6470",
  line: "#d5d4cf",
  chosen: "#eef1fd",
  good: "#1a7236",
  bad: "#b23c0a",
  bar: "#8c9fe9"
};

export const FONT = "Segoe UI, Helvetica, Arial, sans-serif";
const SMALL = 13;
const LINE_SPACING = 1.35;
/** A generous average width of a character, as a fraction of the font size. SVG text does not wrap by itself. */
const CHARACTER_WIDTH = 0.56;

export interface Area {
  readonly x: number;
  readonly width: number;
  readonly isNumeric?: boolean;
}

export interface Text {
  readonly text: string;
  readonly size?: number;
  readonly color?: string;
  readonly isBold?: boolean;
}

/** A piece of markup, and the y coordinate of its lower edge. */
export interface Block {
  readonly markup: string;
  readonly bottom: number;
}

export const small = (text: string, color = colors.soft): Text => ({text, size: SMALL, color});

/** Draws paragraphs below each other, wrapped to a column. */
export function drawTexts(texts: readonly Text[], {x, width, isNumeric}: Area, top: number): Block {
  const position = isNumeric ? `x="${x + width}" text-anchor="end"` : `x="${x}"`;
  let bottom = top;
  let markup = "";
  for (const {text, size = 16, color = colors.ink, isBold} of texts) {
    const length = Math.floor(width / (CHARACTER_WIDTH * size));
    const unbroken = text.replace(/(\d) (?=(?:min|h|ms|months?)\b)/g, "$1\u00a0");
    for (const line of unbroken.match(new RegExp(`\\S.{0,${length - 1}}(?= |$)|\\S{${length}}`, "gu")) ?? []) {
      markup += `<text ${position} y="${bottom + size}" font-size="${size}" fill="${color}" font-weight="${isBold ? 700 : 400}">${escapeHtml(line)}</text>`;
      bottom += Math.round(LINE_SPACING * size);
    }
  }
  return {markup, bottom};
}

export const drawBox = (x: number, y: number, width: number, height: number, color: string): string =>
  `<rect x="${x.toFixed(1)}" y="${y}" width="${width.toFixed(1)}" height="${height}" fill="${color}"/>`;

export const combine = (blocks: readonly Block[], padding = 0): Block => ({
  markup: blocks.map(({markup}) => markup).join(""),
  bottom: (max(blocks, ({bottom}) => bottom) ?? 0) + padding
});
