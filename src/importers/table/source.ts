// Detects the syntax of an imported list, and reads it into headings and rows.

import {greatest} from "d3-array";
import {isTableBorderLine} from "../../lib/common/text/aligned-tables.js";
import {type DelimitedRow, MAX_TABLE_CELLS} from "../../lib/common/text/delimited.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {type ParsedTextTable, readTextTable} from "../../lib/common/text/tables.js";
import {countFleetHeadings} from "../fleet/headings.js";
import {parseKubectlTables} from "../manifests/kubectl-tables.js";
import {extractKubernetesObjectMachineCounts, isKubernetesObject} from "../manifests/kubernetes-objects.js";
import {countMachinesPerImportedCluster} from "../manifests/machine-counts.js";
import {createKindFilter} from "../manifests/manifest-kinds.js";
import type {KubernetesObjectMachineCounts} from "../manifests/object-counts.js";
import {splitSiteConfig} from "../manifests/openshift-objects.js";
import {rearrangeMilestones} from "../milestones/milestone-layouts.js";
import {isNumericCell} from "./cell-numbers.js";
import {countMappedColumns, type HeaderRowFieldMapping, normalizeColumnHeading} from "./column-mapping.js";
import type {InventoryFileKind} from "./fields.js";
import type {Aside, RawImportedTable, RawImportedTableRow} from "./raw-table.js";
import {flattenRecord, type ParsedJsonOrYamlObject, parseJsonOrYamlRecords, parseKeyValueRecords} from "./records.js";

export const MAX_IMPORTED_LIST_ROWS = 50_000;
const TOO_MANY_ROWS = "must have at most 50,000 rows";

const syntaxBySeparator: Readonly<Record<string, string>> = {
  " ": "aligned table",
  "|": "table with borders",
  "\t": "tab-separated table"
};

/**
 * Reads the headings and rows of an imported list from a text table, JSON, YAML or another supported syntax. If no row
 * has the required headings, it takes the likeliest row as the header, so that the user can map the columns.
 *
 * @param headerRow The number of the header's row, or 0 for none, if the user chose it.
 * @throws Error if the text is malformed or too large
 */
export function parseRawImportedTable(
  text: string,
  list: InventoryFileKind,
  mapColumns: (cells: readonly string[]) => HeaderRowFieldMapping,
  headerRow?: number
): RawImportedTable {
  const isRow = (record: ParsedJsonOrYamlObject) =>
    isKubernetesObject(record) || mapColumns([...flattenRecord(record).keys()]).hasRequiredFields;
  const structured =
    list === "quote"
      ? undefined
      : parseJsonOrYamlRecords(text.replace(/^\ufeff|^```.*$/gm, ""), MAX_IMPORTED_LIST_ROWS, isRow, {
          skips: list === "classes" ? createKindFilter(text) : undefined
        });
  if (structured) {
    const {records, syntax} = structured;
    const objects = list === "classes" ? records.filter(isKubernetesObject).flatMap(splitSiteConfig) : [];
    if (list === "classes" && !objects.length && /^kind: Kustomization/m.test(text))
      throw new Error('is a Kustomization. Import its folder, or the output of "kubectl kustomize"');
    const table = objects.length
      ? convertResources(
          objects.map((object) => extractKubernetesObjectMachineCounts(object)),
          syntax
        )
      : convertRecords(records, syntax);
    return {
      ...table,
      notes: [...structured.notes, ...table.notes],
      omissions: [...structured.omissions, ...(table.omissions ?? [])]
    };
  }

  const resources = list === "classes" ? parseKubectlTables(text, MAX_IMPORTED_LIST_ROWS + 1) : [];
  if (resources.length) return convertResources(resources, "kubectl tables");

  const readTable = (isHeader: (names: readonly string[]) => boolean) => {
    const isPrompt = (names: readonly string[]) => TERMINAL_NOISE.test(names.join(" ").replaceAll("_", " "));
    const table = readTextTable(text, {
      isHeader: (names) => isHeader(names) && !isPrompt(names),
      maxRows: MAX_IMPORTED_LIST_ROWS + 1
    });
    if (table.problem) throw new Error(table.problem);
    if (table.isTruncated) throw new Error(TOO_MANY_ROWS);
    return table;
  };
  const table = readTable((names) => mapColumns(names).hasRequiredFields);
  if (headerRow !== undefined) return convertTable(moveHeader(table, headerRow, readTable), list);

  const findFleet = () =>
    list === "classes" ? findFleetHeader(readTable, (names) => Boolean(mapColumns(names).tool)) : undefined;
  // A later table with plainer headings must not replace the first one.
  const earlier = table.header && listRecordsAbove(table).length > 1 ? findFleet() : undefined;
  if (earlier?.header && !listRecordsAbove(earlier).length) return convertTable(earlier, list);
  if (table.header || !table.rows.length) return convertTable(table, list);

  const isClusterHeading = (heading: string) => mapColumns([heading]).columns[0]?.field === "clusters";
  const rearranged = list === "milestones" && rearrangeMilestones(table, readTable, isClusterHeading);
  if (rearranged) return {...convertTable(table, list), ...rearranged};

  const blocks = convertRecords(parseKeyValueRecords(text, MAX_IMPORTED_LIST_ROWS), "key-value list");
  if (blocks.rows.length * blocks.headings.length > table.rows.length / 2) return blocks;

  const fleet = findFleet();
  if (fleet) return convertTable(fleet, list);

  // A header has no numbers, and either has known headings or is wider than a title.
  const isHeading = (name: string) => !name || /^[\p{L}#%\p{Sc}]/u.test(name);
  const countKnown = (names: readonly string[]) => countMappedColumns(mapColumns(names));
  const tests = [
    (names: readonly string[]) => countKnown(names) >= 2,
    ...[5, 3, 2].map((width) => (names: readonly string[]) => names.filter(Boolean).length >= width)
  ];
  for (const test of tests) {
    const guess = readTable((names) => names.every(isHeading) && test(names));
    if (guess.header) return convertTable(guess, list);
  }
  return {...convertTable(table, list), headings: table.rows[0]?.cells ?? []};
}

/** Makes a row the header. The text is split again, because that row can show another separator. */
function moveHeader(
  first: ParsedTextTable,
  number: number,
  readTable: (isHeader: (names: readonly string[]) => boolean) => ParsedTextTable
): ParsedTextTable {
  const toLetters = (cells: readonly string[] = []) =>
    cells
      .join("")
      .toLowerCase()
      .replace(/[^\p{L}\d]/gu, "");
  const letters = toLetters(first.rows.find((row) => row.number >= number)?.cells);
  const second = readTable((names) => names.filter(Boolean).length > 1 && toLetters(names) === letters);
  if (second.header?.number === number) return second;

  const table = second.header ? second : first;
  const below = table.rows.filter((row) => row.number > number && !isTableBorderLine(row.cells.join(" ")));
  return {
    ...table,
    header: table.rows.find((row) => row.number === number),
    bodyRows: below.map((row) => ({...row, place: `row ${row.number}`}))
  };
}

const listRecordsAbove = ({rows, header}: Pick<ParsedTextTable, "rows" | "header">): DelimitedRow[] =>
  rows.filter(
    ({number, cells}) => number < (header?.number ?? 0) && cells.filter(Boolean).length > 2 && cells.some(isNumericCell)
  );

const MAX_TITLE_ROWS = 30;

/** Finds the header of a cluster list whose headings are not all known: the widest row of words near the top. */
function findFleetHeader(
  readTable: (isHeader: (names: readonly string[]) => boolean) => ParsedTextTable,
  isToolHeader: (names: readonly string[]) => boolean
): ParsedTextTable | undefined {
  const output = readTable(isToolHeader);
  if (output.header) return output;

  const countWords = (cells: readonly string[]) => (cells.some(isNumericCell) ? 0 : cells.filter(Boolean).length);
  const table = readTable((names) => countWords(names) > 1 && countFleetHeadings(names) > 0);
  if (!table.header) return undefined;

  // The row above can be a header without a known word, as that of a table with a column for each cluster.
  const {number, cells} = table.header;
  const above = table.rows.find((row) => row.number === number - 1);
  if (above && cells.length > 2 && countWords(above.cells.slice(1)) === cells.length - 1)
    return {...table, header: above, bodyRows: [{...table.header, place: `row ${number}`}, ...table.bodyRows]};

  const header =
    greatest(
      [table.header, ...table.bodyRows.slice(0, MAX_TITLE_ROWS)],
      (row) =>
        countWords(row.cells) + Number(row === table.header && !row.cells[0] && row.cells.slice(1).every(Boolean))
    ) ?? table.header;
  return {...table, header, bodyRows: table.bodyRows.filter((row) => row.number > header.number)};
}

/** Converts Kubernetes objects to a table with one row per workload cluster. Throws if there is none. */
export function convertResources(
  resources: readonly KubernetesObjectMachineCounts[],
  syntax: string
): RawImportedTable {
  const {clusters, notes, warnings, omissions} = countMachinesPerImportedCluster(resources);
  const table = convertRecords(
    clusters.map(({record}) => record),
    `Kubernetes objects (${syntax})`
  );
  const rows = table.rows.map((row, index) => ({...row, controlPlaneType: clusters[index]?.controlPlaneType}));
  return {...table, rows, notes: [...omissions, ...warnings, ...notes], warnings, omissions, isFromObjects: true};
}

function convertRecords(records: readonly ParsedJsonOrYamlObject[], syntax: string): RawImportedTable {
  if (records.length > MAX_IMPORTED_LIST_ROWS) throw new Error(TOO_MANY_ROWS);
  const flattened = records.map(flattenRecord);
  const headings = [...new Set(flattened.flatMap((cells) => [...cells.keys()]))];
  if (headings.length * records.length > MAX_TABLE_CELLS)
    throw new Error("has too many properties. Export only names and sizes");

  const rows = flattened.map((cells, index) => ({
    place: `item ${index + 1}`,
    cells: headings.map((heading) => cells.get(heading) ?? "")
  }));
  return {syntax, headings, rows, separator: "", title: "", notes: []};
}

/** Matches a line of pasted terminal output that is not data: a shell or PowerShell prompt, or an eksctl log line. */
const TERMINAL_NOISE = /^(?:[$❯➜](?: +[a-z]|$)|PS [A-Z/].*>|\[?\w+@[\w.-]+[: ].*[$#%]|[\d: -]*\[[ℹ!✔]\])/;

/** Matches the advice that gcloud prints below a table. */
const FOOTNOTE = /^(?:\*+ +- |To upgrade |WARNING: )/;

/** Returns a line such as "=== prod ===" as one cell, although the columns of an aligned table divided it. */
function joinBanner(cells: readonly string[]): readonly string[] {
  const line = cells.filter(Boolean).join(" ");
  return line.startsWith("==") && line.endsWith("==") ? [line.replaceAll("=", "").trim()] : cells;
}

/** Collects a table's data rows, without repeated headers, terminal prompts and tables that have other columns. */
function convertTable(
  {rows: allRows, header, bodyRows, separator, joinedLines}: ParsedTextTable,
  list: InventoryFileKind
): RawImportedTable {
  const headings = header?.cells ?? [];
  const headerKey = normalizeColumnHeading(headings.join(""));
  const rows: RawImportedTableRow[] = [];
  const notes = joinedLines ? [`joined wrapped lines with the rows above them (${joinedLines})`] : [];
  const omissions: string[] = [];
  const reasons = new Map<number, string>();
  const above = allRows.filter(({number}) => number < (header?.number ?? 0));
  const asides: Aside[] = [
    ...above.map(({number, cells}) => ({number, cells, reason: "it is above the header"})),
    ...(header ? [{number: header.number, cells: headings, reason: undefined}] : [])
  ];
  let section = 0;
  let isOtherTable = false;

  // After a gap, a row of words that repeats some of the headings starts another table.
  const startsTable = ({number, cells}: DelimitedRow, position: number) =>
    list === "classes" &&
    number > (bodyRows[position - 1]?.number ?? number) + 1 &&
    !cells.some(isNumericCell) &&
    cells.filter((cell) => cell && headings.includes(cell)).length > 1;

  for (const [position, row] of bodyRows.entries()) {
    const {place} = row;
    const cells = joinBanner(row.cells);
    const line = cells.join(" ").trim();
    const skip = (reason: string) => {
      reasons.set(row.number, reason);
      // The account of a cluster list names every skipped row.
      if (list !== "classes") notes.push(`skipped ${place} because ${reason}`);
    };
    if (normalizeColumnHeading(line) === headerKey) {
      section++;
      isOtherTable = false;
    } else if (/^name(?:space)? +[a-z]\D+$/i.test(line) || startsTable(row, position)) {
      const note = `ignored the table that starts in ${place}, because it has different columns`;
      notes.push(note);
      // kubectl prints other kinds below NAME. A table with the list's own headings has clusters.
      if (separator !== " " && startsTable(row, position)) omissions.push(note);
      isOtherTable = true;
    } else if (separator === " " && FOOTNOTE.test(line)) skip("it is a footnote");
    else if (TERMINAL_NOISE.test(line)) skip("it is a prompt or log message");
    else if (!isOtherTable) {
      rows.push({place, cells, section});
      continue;
    }
    if (isOtherTable && !reasons.has(row.number)) reasons.set(row.number, "it is in another table");
    asides.push({number: row.number, cells: row.cells, reason: reasons.get(row.number)});
  }

  const records = listRecordsAbove({rows: allRows, header});
  if (records.length && list !== "classes")
    notes.push(`skipped ${formatTruncatedList(records.map(({number}) => `row ${number}`))} above the header`);

  const title = above.flatMap(({cells}) => cells).join(" ");
  const rowAbove = allRows.find(({number}) => number + 1 === header?.number);
  const cellsAbove = rowAbove && joinBanner(rowAbove.cells);
  return {
    syntax: syntaxBySeparator[separator] ?? "spreadsheet",
    headings,
    rows,
    separator,
    title,
    cellsAbove,
    headerRow: header?.number ?? 0,
    asides,
    notes,
    omissions
  };
}
