// Undoes the layout of a spreadsheet that was made for people: formatting, footnotes, sections and merged cells.

import {groups, max, range, sort, transpose} from "d3-array";
import {isNumericCell} from "../table/cell-numbers.js";
import type {RawImportedTable, RawImportedTableRow as Row} from "../table/raw-table.js";
import {isTotalLabel} from "../table/total-labels.js";
import type {Column} from "./columns.js";
import {readHeading} from "./headings.js";

/** The heading of the column that holds the title of each row's section. */
export const SECTION_HEADING = "Section";

const MARKDOWN = /^(\*\*|__|[*`])(.+)\1$|^\[([^\]]+)\]\([^)]*\)$/;
const DITTO = /^(?:["”〃]|''|ditto|same as above)$/i;
const REGION_LABEL = /(?:^|[\s,;/'"])(?:region|site|location|datacenter)['"]? ?[=:] ?['"]?([\w.-]+)/i;
const REMARK = /^(?:[*#†(]|(?:notes?|source|nb|legend|updated)\b)|\S+ \S+ \S+ \S+/i;

/** Returns the number of a row, or that of its column or record. */
export const getNumber = (row: Row | undefined): number => Number(row?.place.split(" ")[1]);
const countFilled = ({cells}: Row): number => cells.filter(Boolean).length;

/**
 * Returns a table with one record in each row. The other rows become its asides.
 *
 * @param isTransposed Whether the clusters run across the page, if the user said so.
 */
export function flattenSheet(
  source: RawImportedTable,
  isHeaderChosen: boolean,
  isTransposed: boolean | undefined
): RawImportedTable {
  if (source.isFromObjects) return source;

  const toPlain = (cell: string) => cell.replace(MARKDOWN, "$2$3");
  const hasHeader = isHeaderChosen ? source.headerRow !== 0 : !startsWithRecord(source);
  const headed = liftRegionLabel(joinHeaderRows(dropMargin(hasHeader ? source : numberColumns(source))));
  const plain: Row[] = [];
  for (const row of headed.rows) {
    const cells = row.cells.map((cell, index) =>
      DITTO.test(cell) ? (plain.at(-1)?.cells[index] ?? cell) : toPlain(cell)
    );
    plain.push({...row, cells, isStruck: row.isStruck || Boolean(cells.find(Boolean)?.startsWith("~~"))});
  }

  const remarks = source.separator && !isTransposed ? findRemarks(plain, source.headings.length) : [];
  // The text between Markdown tables is in the margin, to the left of their first bar.
  const table = dropMargin(setAside({...headed, rows: plain}, remarks, "it is a remark"));
  return splitRoles(liftTableTitles(liftSections((isTransposed ?? runsAcross(table)) ? turnUpright(table) : table)));
}

function setAside(table: RawImportedTable, rows: readonly Row[], reason: string | undefined): RawImportedTable {
  const removed = new Set(rows);
  return {
    ...table,
    rows: table.rows.filter((row) => !removed.has(row)),
    asides: [...(table.asides ?? []), ...rows.map((row) => ({number: getNumber(row), cells: row.cells, reason}))]
  };
}

/** Removes the empty columns to the left of a table. */
function dropMargin(table: RawImportedTable): RawImportedTable {
  const {headings, rows, cellsAbove} = table;
  const margin = headings.findIndex((heading, index) => heading || rows.some(({cells}) => cells[index]));
  if (margin < 1) return table;
  return {
    ...table,
    headings: headings.slice(margin),
    cellsAbove: cellsAbove?.slice(margin),
    asides: (table.asides ?? []).map((aside) => ({
      ...aside,
      cells: aside.cells.slice(Math.min(margin, aside.cells.findIndex(Boolean)))
    })),
    rows: rows.map((row) => ({...row, cells: row.cells.slice(margin)}))
  };
}

/** Returns whether a list had no headings, so that its columns are only numbered. */
export const lacksHeader = ({headings}: RawImportedTable): boolean =>
  headings.length > 0 && headings.every((heading, index) => heading === nameColumn(index));

/** Returns whether the supposed header is a record, because it has a count like the cells below it. */
function startsWithRecord({headings, rows, separator}: RawImportedTable): boolean {
  const toShape = (cell = "") => cell.replace(/\d+/g, "0").replace(/s$/, "");
  const isCount = (heading: string, index: number) =>
    /^(?!20\d\d)\d+(?: [a-z]+)?$/i.test(heading) &&
    rows.slice(0, 3).every(({cells}) => toShape(cells[index]) === toShape(heading));
  return Boolean(separator) && rows.length > 0 && headings.some(isCount);
}

function numberColumns(table: RawImportedTable): RawImportedTable {
  const {headings, headerRow, rows, asides = []} = table;
  const all = headerRow ? [{place: `row ${headerRow}`, cells: headings}, ...rows] : rows;
  return {
    ...table,
    headings: range(max(all, ({cells}) => cells.length) ?? 0).map(nameColumn),
    headerRow: 0,
    asides: asides.filter(({number}) => number !== headerRow),
    rows: all
  };
}

/** Returns the heading of a column that has none. */
export const nameColumn = (index: number): string => `Column ${index + 1}`;

/** Adds a Region column to a list that has its regions only among its labels, as in "env=prod, region=austin". */
function liftRegionLabel(table: RawImportedTable): RawImportedTable {
  const {headings, rows} = table;
  const index = headings.findIndex((heading) => /^(?:labels|tags)$/i.test(heading));
  if (index < 0 || headings.some((heading) => ["region", "site"].includes(readHeading(heading).subject ?? "")))
    return table;

  const regions = rows.map(({cells}) => REGION_LABEL.exec(cells[index] ?? "")?.[1] ?? "");
  if (2 * regions.filter(Boolean).length <= rows.length) return table;
  const pad = ({cells}: Row) => headings.map((_, column) => cells[column] ?? "");
  return {
    ...table,
    headings: [...headings, "Region"],
    rows: rows.map((row, position) => ({...row, cells: [...pad(row), regions[position] ?? ""]}))
  };
}

/** Joins a header of two rows, in which a heading such as "Production" spans "Clusters" and "Nodes". */
function joinHeaderRows(table: RawImportedTable): RawImportedTable {
  const {headings, rows, cellsAbove = [], separator} = table;
  const [first, second] = rows;
  const join = (upper: readonly string[], lower: readonly string[]) =>
    Array.from({length: Math.max(upper.length, lower.length)}, (_, index) => {
      const span = upper.slice(1, index + 1).findLast(Boolean) ?? "";
      if (!lower[index]) return upper[index] ?? "";
      return (/^per /i.test(span) ? `${lower[index]} ${span}` : `${span} ${lower[index]}`).trim();
    });

  const headsNumbers = (cell: string, index: number) =>
    cell && !headings[index] && isNumericCell(second?.cells[index] ?? "");
  if (separator && first && !first.cells[0] && !first.cells.some(isNumericCell) && first.cells.some(headsNumbers))
    return {...setAside(table, [first], undefined), headings: join(headings, first.cells)};

  const labels = headings.filter(Boolean);
  const needsUpper = new Set(labels).size < labels.length || (!headings[0] && cellsAbove[0]);
  return needsUpper && cellsAbove.slice(1).some(Boolean) && !cellsAbove.includes("Column Labels")
    ? {...table, headings: join(cellsAbove, headings)}
    : table;
}

/** Lists the comment lines of a table, and the notes or legend below it. */
function findRemarks(rows: readonly Row[], width: number): Row[] {
  const getText = ({cells}: Row) => cells.find(Boolean) ?? "";
  const end = rows.findLastIndex((row) => countFilled(row) > Math.max(1, (width - 1) / 2)) + 1;
  // Below the table, a sparse row is a remark if it reads like one, or if an empty line sets it off.
  const gap = rows.findIndex((row, index) => index >= end && getNumber(row) > getNumber(rows[index - 1]) + 1);
  return rows.filter((row, index) => {
    const isText = countFilled(row) === 1 && REMARK.test(getText(row));
    if (rows[index - 1]?.cells.some(isTotalLabel) && readHeading(getText(row)).per === "cluster") return true;
    if (!end || index < end) return isText && getText(row).startsWith("#");
    return (
      isText ||
      (gap >= 0 &&
        index >= gap &&
        !row.cells.some(isTotalLabel) &&
        (countFilled(row) === 1 || !row.cells.some(isNumericCell)))
    );
  });
}

/** Returns whether a table has its counts down the first column, and a column for each cluster or group. */
function runsAcross({headings, rows, separator}: RawImportedTable): boolean {
  const countsFleet = (text = "") => {
    const {measure, qualifier} = readHeading(text);
    return !qualifier && (measure === "machines" || measure === "workers" || measure === "clusters");
  };
  const isCountRow = ({cells: [label, ...cells]}: Row) => countsFleet(label) && cells.some(isNumericCell);
  const hasCountColumn = headings.slice(1).some((heading) => {
    const {measure, isTotal} = readHeading(heading);
    return measure && measure !== "sites" && !(isTotal && measure === "amount");
  });
  return Boolean(separator) && !hasCountColumn && rows.slice(0, 20).some(isCountRow);
}

function turnUpright(table: RawImportedTable): RawImportedTable {
  const {headings, rows} = table;
  const lines = [headings, ...rows.map(({cells}) => headings.map((_, index) => cells[index] ?? ""))];
  const [[, ...labels] = [], ...columns] = transpose<string>(lines);
  return {
    ...table,
    headings: ["Item", ...labels],
    isTransposed: true,
    asides: [{number: 1, cells: [headings[0] ?? "", ...labels], reason: undefined}],
    rows: columns.map((cells, index) => ({place: `column ${index + 2}`, cells}))
  };
}

/** Splits a column whose heading has both roles, such as "Masters / Workers" above "3 / 7". */
function splitRoles(table: RawImportedTable): RawImportedTable {
  const split = (text = "") => text.split(/ ?(?:[/+,&]|\band\b) ?/);
  const listMeasures = (heading: string) => split(heading).map((part) => readHeading(part).measure);
  const index = table.headings.findIndex(
    (heading, column) =>
      listMeasures(heading).join() === "controlPlane,workers" &&
      table.rows.slice(0, 20).some(({cells}) => /^\d/.test(cells[column] ?? "") && split(cells[column]).length === 2)
  );
  if (index < 0 || table.headings.some((heading) => readHeading(heading).measure === "controlPlane")) return table;

  const rows = table.rows.map((row) => {
    const [controlPlane = "", ...workers] = split(row.cells[index]).map((part) => part.replace(/^(\d+)\D*$/, "$1"));
    return {...row, cells: row.cells.toSpliced(index, 1, controlPlane, workers.join("+"))};
  });
  return {...table, headings: table.headings.toSpliced(index, 1, ...split(table.headings[index])), rows};
}

/** Turns the rows that only head a section, such as "EMEA", into a column. */
function liftSections(table: RawImportedTable): RawImportedTable {
  const {headings, rows, separator} = table;
  const isTitle = (row: Row | undefined) => row !== undefined && countFilled(row) === 1 && Boolean(row.cells[0]);
  const startsSection = (row: Row, index: number) =>
    isTitle(row) && index + 1 < rows.length && !isTitle(rows[index + 1]);
  // The title of the first section can be above the header, which each section then repeats.
  const [first] = rows;
  const titles = rows.filter(startsSection);
  const repeatsHeader =
    titles.length > 0 && titles.every((row) => rows[rows.indexOf(row) + 1]?.section !== row.section);
  const hasSections = repeatsHeader || (headings.length > 2 && first && startsSection(first, 0) && titles.length > 1);
  if (!separator || !hasSections) return table;

  // If the other rows leave the first column empty, the titles belong in it.
  const isOwnColumn = rows.every((row) => isTitle(row) || !row.cells[0] || isTotalLabel(row.cells[0]));
  let title = table.cellsAbove?.[0] ?? "";
  const records = rows.flatMap((row, position) => {
    if (startsSection(row, position)) {
      title = row.cells[0] ?? "";
      return [];
    }
    const cells = headings.map((_, index) => row.cells[index] ?? "");
    return {...row, cells: isOwnColumn ? cells.with(0, cells[0] || title) : [...cells, title]};
  });
  return {
    ...setAside(table, titles, "it heads a section"),
    headings: isOwnColumn ? headings : [...headings, SECTION_HEADING],
    rows: records
  };
}

/** Turns the titles of several tables with one header, such as "## Leeds" or "# Site: Leeds", into a column. */
function liftTableTitles(table: RawImportedTable): RawImportedTable {
  const {headings, rows, asides = []} = table;
  if (!rows.at(-1)?.section || headings.includes(SECTION_HEADING)) return table;

  const sections = groups(rows, ({section}) => section).map(([, own]) => own);
  const comments = sort(
    asides.filter(({cells, reason}) => reason && cells[0]?.startsWith("#")),
    ({number}) => -number
  );
  const titles = sections.map(([first]) => {
    const end = comments.findLastIndex(({number}) => number > getNumber(first)) + 1;
    return comments.splice(end)[0];
  });
  const texts = titles.map((title) => title?.cells.join(" ").replace(/^#+/, "").trim() ?? "");
  const isTooWide = rows.some(({cells}) => cells.slice(headings.length).some(Boolean));
  // In a list of nodes, a title can name the cluster, so equal titles would merge clusters.
  const isDistinct = new Set(texts.filter(Boolean)).size === sections.length;
  if (sections.length < 2 || !isDistinct || isTooWide) return table;

  const [label = ""] = /^[^:]+: /.exec(texts[0] ?? "") ?? [];
  const start = texts.every((text) => text.startsWith(label)) ? label.length : 0;
  const used = new Set(titles);
  return {
    ...table,
    headings: [...headings, SECTION_HEADING],
    asides: asides.map((aside) => (used.has(aside) ? {...aside, reason: "it heads a section"} : aside)),
    rows: sections.flatMap((own, position) =>
      own.map((row) => ({
        ...row,
        cells: [...headings.map((_, index) => row.cells[index] ?? ""), texts[position]?.slice(start) ?? ""]
      }))
    )
  };
}

/**
 * Returns whether a column's empty cells continue the cell above, as those of a merged cell do. Such a column never has
 * the same value twice in a row, and either leads the table or has several runs.
 */
export function isMerged({cells, index}: Column, nameIndex: number): boolean {
  const runs = cells.filter((cell, row) => cell && cells[row + 1] === "").length;
  const repeatsAbove = cells.some((cell, row) => cell && cell === cells[row - 1]);
  return Boolean(cells[0]) && !repeatsAbove && runs >= (index <= nameIndex ? 1 : 2);
}

/**
 * Returns whether filling a column down would put a town in two countries. A column with fewer names than there are
 * countries holds areas such as EMEA, which do span several.
 */
export function crossesBorder({cells}: Column, country: Column | undefined): boolean {
  const countries = country?.cells ?? [];
  const countNames = (names: readonly string[]) => new Set(names.filter(Boolean)).size;
  const isAbroad = (row: number) =>
    Boolean(countries[row] && countries[row - 1] && countries[row] !== countries[row - 1]);
  return countNames(cells) > countNames(countries) && cells.some((cell, row) => !cell && isAbroad(row));
}
