// Maps the headings of an imported list to fields. The user's corrections come first, followed by what the cells show,
// the detected tool's columns, the common headings in data/lists/headings.csv and their variants. A cluster list has no
// common headings, because fleet/ chooses its columns by their cells.

import {least} from "d3-array";
import {formatNumber} from "../../lib/common/text/format.js";
import type {OperationsTables} from "../../lib/inputs/catalog/tables.js";
import {listImpliedFields} from "../fleet/headings.js";
import {stripCurrencyCodesAndSymbols} from "../quotes/quote-currency.js";
import {
  type FieldIdByColumnHeading,
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind,
  requiredInventoryFieldsByFileKind
} from "./fields.js";
import {generalizeQuoteHeading, matchHardwareHeading} from "./heading-variants.js";
import type {RawImportedTable} from "./raw-table.js";
import {type InventoryToolOutputFormat, toolOutputFormatsByFileKind} from "./tool-formats.js";

export interface ColumnToFieldMapping {
  /** The column's heading. A repeated heading is numbered, as in "workers (2)". */
  readonly heading: string;
  readonly index: number;
  /** The ID of the field that the column supplies, such as "workers", or "ignore" if the column is unused. */
  readonly field: string;
  /** Whether the user or the tool's format chose the field, even if it is "ignore". */
  readonly isExplicit: boolean;
  /**
   * The winning column, if this column is ignored because both map to the same field. `isTie` is true if the two
   * headings match the field equally well.
   */
  readonly supersededBy?: {readonly heading: string; readonly index: number; readonly isTie: boolean};
}

export interface HeaderRowFieldMapping {
  readonly tool: InventoryToolOutputFormat | undefined;
  readonly columns: readonly ColumnToFieldMapping[];
  readonly hasRequiredFields: boolean;
}

export interface MappedTable extends HeaderRowFieldMapping {
  readonly source: RawImportedTable;
}

/** Returns a key for comparing column headings that ignores case and spacing, but not digits or symbols. */
export const normalizeColumnHeading = (heading: string): string => heading.toLowerCase().replace(/[\s_"-]/g, "");

const toLooseKey = (heading: string) => heading.toLowerCase().replace(/[^\p{L}#%]/gu, "");

/**
 * Returns the ID of the field that holds the same quantity in Headroom's standard unit: "memoryMiB" gives "memoryGiB".
 * A field that needs no conversion keeps its ID.
 */
export const toStandardUnitFieldId = (list: InventoryFileKind, field: string): string =>
  inventoryFieldsByFileKind[list][field]?.convertsTo ?? field;

export const countMappedColumns = ({columns}: HeaderRowFieldMapping): number =>
  columns.filter(({field}) => field !== IGNORE_COLUMN).length;

const USER_RANK = -3;
const INFERRED_RANK = -2;
const TOOL_RANK = -1;
const MAX_COLUMNS = 1_000;

/**
 * Returns a table whose columns can all be mapped. Records get a note instead of an error, because their surplus
 * properties are labels and tags.
 *
 * @throws Error if the table is too wide
 */
export function checkWidth(table: RawImportedTable): RawImportedTable {
  const width = table.headings.length;
  if (width <= MAX_COLUMNS) return table;

  const [limit, found] = [MAX_COLUMNS, width].map((count) => formatNumber(count));
  if (table.separator)
    throw new Error(`must have at most ${limit} columns, got ${found}. List the items in rows instead of columns`);
  return {...table, notes: [...table.notes, `read only the first ${limit} of ${found} properties`]};
}

/**
 * Creates a function that matches each heading in an imported table's header row to a field, such as "workers". The
 * user's `corrections` take precedence over the fields that were `inferred` from the cells, and both over `knownHeadings`.
 */
export function createHeadingToFieldMapper(
  list: InventoryFileKind,
  knownHeadings: OperationsTables["headings"],
  corrections: FieldIdByColumnHeading = {},
  inferred: FieldIdByColumnHeading = {}
): (cells: readonly string[]) => HeaderRowFieldMapping {
  const indexMapping = (mapping: FieldIdByColumnHeading, rank: number) =>
    new Map(
      Object.entries(mapping)
        .filter(([, field]) => field === IGNORE_COLUMN || field in inventoryFieldsByFileKind[list])
        .map(([heading, field]) => [normalizeColumnHeading(heading), {field, rank}])
    );
  const corrected = new Map([...indexMapping(inferred, INFERRED_RANK), ...indexMapping(corrections, USER_RANK)]);
  const common = new Map(
    knownHeadings
      .filter((row) => row.list === list)
      .flatMap(({column, headings}) => headings.map((heading) => ({field: column, heading})))
      .map(({field, heading}, rank) => [toLooseKey(heading), {field, rank}])
  );
  const tools = toolOutputFormatsByFileKind[list].map((tool) => ({
    tool,
    signatures: tool.signatures.map((headings) => headings.map(normalizeColumnHeading)),
    meanings: indexMapping(tool.columns ?? {}, TOOL_RANK)
  }));

  return (cells) => {
    const headings = numberRepeatedHeadings(cells.slice(0, MAX_COLUMNS));
    const keys = new Set(headings.map(normalizeColumnHeading));
    const {tool, meanings} =
      tools.find(({signatures}) => signatures.some((set) => set.every((key) => keys.has(key)))) ?? {};

    const matches = headings.flatMap((heading, index) => {
      if (!heading) return [];
      const key = normalizeColumnHeading(heading);
      const looseKey = toLooseKey(list === "quote" ? stripCurrencyCodesAndSymbols(heading) : heading);
      const match =
        corrected.get(key) ??
        meanings?.get(key) ??
        common.get(looseKey) ??
        common.get(looseKey.replace("#", "")) ??
        (list === "quote"
          ? common.get(generalizeQuoteHeading(heading, looseKey))
          : matchHardwareHeading(list, looseKey));
      return {heading, index, field: match?.field ?? IGNORE_COLUMN, rank: match?.rank ?? 0};
    });

    const columns = matches.map(({heading, index, field, rank}): ColumnToFieldMapping => {
      const column = {heading, index, field, isExplicit: rank === USER_RANK || rank === TOOL_RANK};
      if (field === IGNORE_COLUMN || inventoryFieldsByFileKind[list][field]?.type === "filter") return column;
      const rivals = matches.filter(
        (other) => toStandardUnitFieldId(list, other.field) === toStandardUnitFieldId(list, field)
      );
      const best = least(rivals, (rival) => rival.rank);
      const isRepeated = rank === USER_RANK && inventoryFieldsByFileKind[list][field]?.isRepeatable;
      if (!best || best.index === index || isRepeated) return column;
      const supersededBy = {heading: best.heading, index: best.index, isTie: best.rank === rank};
      return {...column, field: IGNORE_COLUMN, supersededBy};
    });

    const fields = new Set([
      ...columns.map(({field}) => toStandardUnitFieldId(list, field)),
      ...(list === "classes" ? listImpliedFields(headings) : [])
    ]);
    const hasRequiredFields = requiredInventoryFieldsByFileKind[list].some((set) =>
      set.every((field) => fields.has(field))
    );
    return {tool, columns, hasRequiredFields};
  };
}

function numberRepeatedHeadings(headings: readonly string[]): string[] {
  const counts = new Map<string, number>();
  return headings.map((heading) => {
    const count = (counts.get(normalizeColumnHeading(heading)) ?? 0) + 1;
    counts.set(normalizeColumnHeading(heading), count);
    return heading && count > 1 ? `${heading} (${count})` : heading;
  });
}
