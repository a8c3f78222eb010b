// Lays out prose and tables for a terminal.

import {max, maxIndex, sum} from "d3-array";

const DEFAULT_WIDTH = 100;
/** Tables do not fit in fewer columns, and prose is hard to read in more. */
const MIN_WIDTH = 80;
const MAX_WIDTH = 120;

let terminalWidth = DEFAULT_WIDTH;

/** Sets the width of all later output, as the CLI does once at startup. An unknown width, such as a pipe's, is 100. */
export function setTerminalWidth(columns: number | undefined): void {
  terminalWidth = Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, Math.floor(columns || DEFAULT_WIDTH)));
}

export const getTerminalWidth = (): number => terminalWidth;

const NO_BREAK_SPACE = "\u00a0";
const COLUMN_GAP = "  ";

/** The width below which wrapped text in a table column becomes hard to read. */
const READABLE_WIDTH = 24;

/** Matches the spaces at which a line can break: all except those between a number and its unit. */
const WORD_BREAK = /\n|(?<!\d) | (?!(?:[GMT]i?B|vCPU|ms)\b)/;

/** Matches consecutive flags with their values. The last value must differ from a word, as 300 and a=b do. */
const FLAGS = /(?<![\w-])(?:--[a-z-]+ (?:(?!and |or )[^\s]*[^\s,.;] )?(?=--[a-z]))*--[a-z-]+(?: [a-z]*[\d:=/'@-]\S*)?/g;

/** Matches a flag with its value, a link, a query or a list of pairs, which a line break would make invalid. */
const PASTED_VALUE = /--[a-z][\w-]*[\u00a0=]|\w[:=][\d/]|count\(\{/;

/** Matches East Asian characters and emoji, which occupy two columns. */
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/gu;

/** Matches a number with an optional sign, currency and unit, or a dash for a missing number. */
const NUMBER = /^(?:[+−-]?(?:\p{Sc}|\p{L}+\u00a0)?\d[\d,.]*(?:%| [A-Za-z/]+)?|–)$/u;

/** Returns the number of terminal columns that a line occupies. */
export function measureDisplayWidth(line: string): number {
  return [...line.replace(WIDE, "  ")].length;
}

/** Marks a phrase, such as a flag and its value, so that wrapping keeps it on one line. */
export function preventLineBreaks(phrase: string): string {
  return phrase.replaceAll(" ", NO_BREAK_SPACE);
}

/**
 * Wraps text to the terminal width. Existing line breaks are kept, and a long flag or value overflows the line.
 *
 * @param prefix The start of the first line, such as a bullet.
 * @param indent The start of the other lines. The default aligns them with the text of the first line.
 */
export function wrapText(text: string, prefix = "", indent = " ".repeat(prefix.length)): string {
  const lines = breakLines(
    text.replace(FLAGS, preventLineBreaks),
    terminalWidth - prefix.length,
    terminalWidth - indent.length
  );
  return lines.map((line, index) => `${index ? indent : prefix}${line}`.trimEnd()).join("\n");
}

export function formatBulletList(items: readonly string[]): string {
  return items.map((item) => wrapText(item, "- ")).join("\n");
}

/**
 * Formats a section of a terminal report: "Title:", then each nonempty part on a new line. Returns "" if all are empty.
 */
export function formatTitledSection(title: string, ...parts: readonly (string | false | undefined)[]): string {
  const lines = parts.filter(Boolean);
  return lines.length ? [wrapText(`${title}:`), ...lines].join("\n") : "";
}

/** The cells of a table row, or a subheading that spans all columns. */
export type TerminalTableRow = readonly string[] | string;

/**
 * Formats a table that fits the terminal, wrapping cells if necessary. Numeric columns are right-aligned, and columns
 * without any values are omitted. Returns "" if there are no rows.
 */
export function formatTerminalTable(headings: readonly string[], rows: readonly TerminalTableRow[]): string {
  const body = rows.filter((row) => typeof row !== "string");
  const columns = headings
    .map((heading, index) => ({heading, index, cells: body.flatMap((row) => row[index] || [])}))
    .filter(({cells}) => cells.length > 0)
    .map((column) => ({...column, isNumeric: column.cells.every((cell) => NUMBER.test(cell))}));
  if (!columns.length) return "";

  const widths = fitColumns(columns);

  const formatRow = (row: readonly string[], isHeader = false): string => {
    const cells = columns.map(({index, isNumeric}, position) => {
      const width = widths[position] ?? 0;
      return {lines: breakLines(row[index] ?? "", width), width, isNumeric};
    });
    const height = max(cells, ({lines}) => lines.length) ?? 1;
    const formatLine = (_: unknown, line: number) =>
      cells
        .map(({lines, width, isNumeric}) => {
          // Headings are aligned with the bottom of the header, next to their values.
          const text = lines[isHeader ? line - height + lines.length : line] ?? "";
          const padding = " ".repeat(Math.max(0, width - measureDisplayWidth(text)));
          return isNumeric ? padding + text : text + padding;
        })
        .join(COLUMN_GAP)
        .trimEnd();
    return Array.from({length: height}, formatLine).join("\n");
  };

  const lines = rows.map((row, index) =>
    typeof row === "string" ? (index ? "\n" : "") + wrapText(row) : formatRow(row)
  );
  return [formatRow(headings, true), ...lines].join("\n");
}

interface TerminalColumn {
  readonly heading: string;
  readonly cells: readonly string[];
  readonly isNumeric: boolean;
}

/**
 * Returns column widths that fit the terminal. Each step narrows the widest columns first: it wraps long text, then
 * headings, then the remaining text, then the units of numbers, and splits words only as a last resort.
 */
function fitColumns(columns: readonly TerminalColumn[]): number[] {
  const longestLine = (texts: readonly string[]) => measureLongestSegment(texts, /\n/);
  const longestWord = (texts: readonly string[]) => measureLongestSegment(texts, WORD_BREAK);
  const narrowest = ({heading, cells, isNumeric}: TerminalColumn) =>
    Math.max(longestWord([heading]), isNumeric ? longestLine(cells) : longestWord(cells));
  const wrapHeading = (column: TerminalColumn) =>
    Math.max(narrowest(column), Math.min(READABLE_WIDTH, longestLine(column.cells)));
  const wrapLongText = (column: TerminalColumn) => Math.max(wrapHeading(column), longestLine([column.heading]));
  const wrapUnits = ({heading, cells}: TerminalColumn) => longestWord([heading, ...cells]);
  const splitWords = () => 2;

  const widths = columns.map(({heading, cells}) => longestLine([heading, ...cells]));
  const available = terminalWidth - COLUMN_GAP.length * (columns.length - 1);

  for (const getMinimumWidth of [wrapLongText, wrapHeading, narrowest, wrapUnits, splitWords]) {
    const minimums = columns.map(getMinimumWidth);
    while (sum(widths) > available) {
      const widest = maxIndex(widths, (width, index) => (width > (minimums[index] ?? 0) ? width : undefined));
      if (widest < 0) break;
      widths[widest] = (widths[widest] ?? 0) - 1;
    }
  }
  return widths;
}

function measureLongestSegment(texts: readonly string[], separator: RegExp): number {
  const segments = texts.flatMap((text) => text.split(separator));
  return max(segments, measureDisplayWidth) ?? 0;
}

/** Breaks text into lines at spaces. A word that is longer than a line is split, unless the user may have to paste it. */
function breakLines(text: string, firstWidth: number, otherWidth = firstWidth): string[] {
  const lines: string[] = [];
  const fits = (line: string) => measureDisplayWidth(line) <= (lines.length ? otherWidth : firstWidth);

  for (const paragraph of text.split("\n")) {
    let line = "";
    for (const word of paragraph.split(WORD_BREAK).filter(Boolean)) {
      const extended = line ? `${line} ${word}` : word;
      if (fits(extended)) {
        line = extended;
        continue;
      }

      if (line) lines.push(line);
      line = "";
      for (const character of PASTED_VALUE.test(word) ? [word] : word) {
        if (line && !fits(line + character)) {
          lines.push(line);
          line = "";
        }
        line += character;
      }
    }
    lines.push(line);
  }
  return lines.map((line) => line.replaceAll(NO_BREAK_SPACE, " "));
}
