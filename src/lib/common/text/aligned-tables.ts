// Splits the tables that command-line tools align with spaces or tabs, such as kubectl, PowerShell and eksctl output.

import type {DelimitedRow} from "./delimited.js";

/** A word or phrase, with its position in a line. */
interface Span {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

const WORDS = /\S+/g;
const PHRASES = /\S+(?:\s\S+)*/g;
/** The number of leading characters of a line that are split into cells. */
const MAX_LINE_LENGTH = 10_000;

/** Returns an error message if a line of a space-aligned table is too long to split. */
export function findLongLineError(table: string): string | undefined {
  for (const [line] of table.matchAll(/.+/g))
    if (line.length > MAX_LINE_LENGTH && line.slice(MAX_LINE_LENGTH).trim())
      return `must have at most ${MAX_LINE_LENGTH.toLocaleString("en-US")} characters per line. Export it as CSV or JSON`;
  return undefined;
}

function findSpans(line: string, pattern: RegExp): Span[] {
  return Array.from(line.slice(0, MAX_LINE_LENGTH).matchAll(pattern), ({0: text, index}) => ({
    text,
    start: index,
    end: index + text.length
  }));
}

/** Returns whether a line is only a table border or a header's underline. */
export function isTableBorderLine(line: string): boolean {
  return /^[-=+:|\s\u2500-\u257f]+$/.test(line) && /[-=\u2500-\u257f]{2}/.test(line);
}

/** Returns the headings of a space-aligned header line, or `undefined` if the line is not the header. */
export function findSpaceAlignedHeadings(
  line: string,
  nextLine: string,
  isHeader: (cells: readonly string[]) => boolean
): Span[] | undefined {
  const underlines = isTableBorderLine(nextLine) ? findSpans(nextLine, WORDS) : [];
  const underlined = underlines.map((span, index) => ({
    ...span,
    text: line.slice(span.start, underlines[index + 1]?.start).trim()
  }));

  // Single spaces separate columns only if the next line agrees, because a title also consists of words.
  const words = findSpans(line, WORDS);
  const isSingleSpaced = !/[,;|\t]/.test(line + nextLine) && words.length === findSpans(nextLine, WORDS).length;

  return [
    underlined,
    splitAdjacentHeadings(line, nextLine),
    findSpans(line, PHRASES),
    isSingleSpaced ? words : []
  ].find((spans) => spans.length > 0 && isHeader(spans.map(({text}) => text)));
}

/**
 * Splits a header line into phrases, and separates headings that are one space apart. A word starts a new heading if
 * both it and its phrase start directly above values, as in "CLUSTER NODEGROUP" but not in "MIN SIZE".
 */
function splitAdjacentHeadings(line: string, nextLine: string): Span[] {
  const phrases = findSpans(line, PHRASES);
  const cellStarts = new Set(findSpans(nextLine, PHRASES).map(({start}) => start));
  const words = new Map(findSpans(nextLine, WORDS).map(({start, text}) => [start, text]));

  return phrases.flatMap((phrase) => {
    if (!cellStarts.has(phrase.start)) return phrase;
    // Values can also be one space apart, but only in tool output, which has uppercase headings.
    const isToolHeading = phrases.length > 1 && !/\p{Ll}|\b(?:NAME|GI?B|MI?B)$/u.test(phrase.text);
    const starts = findSpans(phrase.text, WORDS)
      .map(({start}) => phrase.start + start)
      .filter((start) => cellStarts.has(start) || (isToolHeading && /^[a-z\d]/.test(words.get(start) ?? "")));
    return starts.map((start, index) => {
      const text = line.slice(start, starts[index + 1] ?? phrase.end).trim();
      return {text, start, end: start + text.length};
    });
  });
}

/**
 * Converts a space-aligned table, such as kubectl output, to tab-separated text with the same line numbers. It stops
 * after `maxRows + 1` rows, so that callers can detect too many.
 */
export function convertSpaceAlignedTableToTsv(table: string, header: readonly Span[], maxRows = Infinity): string {
  const headerText = header.map(({text}) => text.replace(/\s/g, "")).join("");
  const chunks: string[] = [];
  let headings = header;
  let converted = 0;
  let rows = 0;

  for (const {0: line, index} of table.matchAll(/^[^\S\r\n]*\S.*/gm)) {
    // In concatenated output, each table has its own column widths.
    if (line.length < MAX_LINE_LENGTH && line.replace(/\s/g, "") === headerText)
      headings = locateHeadings(line, header);
    chunks.push(table.slice(converted, index), splitAlignedLine(line, headings).join("\t"));
    converted = index + line.length;
    if (++rows > maxRows) break;
  }
  return chunks.join("");
}

function locateHeadings(line: string, headings: readonly Span[]): Span[] {
  let end = 0;
  return headings.map(({text}) => {
    const start = line.indexOf(text, end);
    end = start + text.length;
    return {text, start, end};
  });
}

/**
 * Splits a line into cells. If the gaps between words do not identify the columns, each word is assigned to the heading
 * above it.
 */
function splitAlignedLine(line: string, headings: readonly Span[]): string[] {
  const phrases = findSpans(line, PHRASES);
  if (phrases.length === headings.length) return phrases.map(({text}) => text);
  const words = findSpans(line, WORDS);
  if (phrases.length === 1 && words.length === headings.length) return words.map(({text}) => text);

  const cells: string[] = [];
  let column = 0;
  let previousEnd = -1;
  for (const {text, start, end} of words) {
    const startsCell = start > previousEnd + 1;
    const belongsFurtherRight = (current: Span | undefined, next: Span | undefined) =>
      current && next && start >= current.end && (startsCell || end > next.start);
    // A value that overflows its column pushes the next value to the right.
    if (previousEnd > (headings[column + 1]?.start ?? Infinity)) column++;
    else while (belongsFurtherRight(headings[column], headings[column + 1])) column++;
    cells[column] = cells[column] ? `${cells[column]} ${text}` : text;
    previousEnd = end;
  }
  return cells;
}

/**
 * Moves the cells of a tab-padded table under their headings. Tools such as eksctl print as many tabs as the alignment
 * requires. Rows of an ordinary tab-separated file are unchanged.
 */
export function alignTabPaddedCellsToHeadings(
  rows: readonly DelimitedRow[],
  headings: readonly string[]
): readonly DelimitedRow[] {
  const namedColumns = headings.filter(Boolean).length;
  const isPadded = headings.length - namedColumns > 1 || !/\p{Ll}/u.test(headings.join(""));
  if (!isPadded) return rows;

  return rows.map((row) => {
    const values = row.cells.filter(Boolean);
    const isShifted = values.length <= namedColumns && row.cells.some((cell, index) => cell && !headings[index]);
    return isShifted ? {...row, cells: headings.map((heading) => (heading && values.shift()) || "")} : row;
  });
}
