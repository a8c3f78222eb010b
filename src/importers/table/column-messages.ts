// Describes the columns that an imported table lacks, and those that were not used.

import {max} from "d3-array";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import {findRelevantIgnoredColumns, suggestMissingColumns} from "./column-hints.js";
import {type MappedTable, toStandardUnitFieldId} from "./column-mapping.js";
import {findInvalidCount, tryColumn} from "./column-trial.js";
import {type InventoryFileKind, inventoryFieldsByFileKind} from "./fields.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, toOneLine} from "./messages.js";
import type {RawImportedTableRow} from "./raw-table.js";
import {toolOutputFormatsByFileKind} from "./tool-formats.js";
import {findDataRows} from "./total-rows.js";

/** Says that a file has no table, or is the output of a command that omits the counts. Otherwise, returns `undefined`. */
export function describeUnusableFile(
  table: MappedTable,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string | undefined {
  const {columns, source} = table;
  const tool =
    table.tool ?? toolOutputFormatsByFileKind[list].find(({firstRow}) => firstRow?.test(source.headings.join(" ")));
  if (!columns.length)
    return formatInventoryImportMessage(tables, source.separator ? "nothing" : "no-records", {syntax: source.syntax});
  if (tool?.commandWithCounts)
    return formatInventoryImportMessage(tables, "no-counts", {
      tool: tool.name,
      command: tool.commandWithCounts,
      isHostList: list === "ownHosts"
    });
  return undefined;
}

/** Names the required columns that a table lacks, lists its headings, and suggests a mapping. */
export function describeMissingColumns(
  table: MappedTable,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string {
  const {columns, source} = table;
  const unusable = describeUnusableFile(table, list, tables);
  if (unusable) return unusable;

  // A host that is out of service can have empty cells.
  const hasFilter = columns.some(({field}) => inventoryFieldsByFileKind[list][field]?.type === "filter");
  const {dataRows} = findDataRows(source, columns, list);
  const countFilled = ({cells}: RawImportedTableRow) => cells.filter(Boolean).length;
  const fullest = max(dataRows, countFilled);
  const rows = dataRows.filter((row) => !hasFilter || countFilled(row) === fullest);

  const trial = {...table, source: {...source, rows}};
  const invalidCount = findInvalidCount(trial, list);
  const tried = suggestMissingColumns(trial, list);
  const hints = tried.map((hint) => (invalidCount || hint.problem ? {...hint, heading: undefined} : hint));
  const suggested = hints.flatMap(({heading, field}) => (heading ? {heading: toOneLine(heading), field} : []));
  const headings = columns.slice(0, MAX_LISTED_HEADINGS).map(({heading}) => quoteForMessage(toOneLine(heading)));
  return formatInventoryImportMessage(tables, "missing-columns", {
    missing: hints.map(({field}) => quoteForMessage(getFieldLabel(list, field).replace(/ \(.*/, ""))),
    headings: headings.join(", "),
    more: columns.length - headings.length,
    suggestions: suggested.map(({heading, field}) => `"${heading}" as ${getFieldLabel(list, field)}`),
    problem: invalidCount ?? tried.find(({problem}) => problem)?.problem,
    unmatched: suggested.length < hints.length,
    mapping: hints.map(({heading = "HEADING", field}) => `${toOneLine(heading)}=${field}`).join(),
    mayBePriceBook: list === "quote"
  });
}

const MAX_LISTED_HEADINGS = 40;
const getFieldLabel = (list: InventoryFileKind, field: string) =>
  inventoryFieldsByFileKind[list][field]?.label ?? field;

/** Returns a note for each ignored column that could change the plan. A known tool's other columns cannot. */
export function describeIgnoredColumns(
  table: MappedTable,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string[] {
  const {source, columns, tool} = table;
  if (tool && !source.separator) return [];
  return findRelevantIgnoredColumns(table, list).map(({heading = "", field, alternative, problem}) =>
    formatInventoryImportMessage(tables, problem ? "unusable-column" : "ignored-column", {
      heading: toOneLine(heading),
      field,
      label: getFieldLabel(list, field),
      alternative,
      alternativeLabel: alternative && getFieldLabel(list, alternative),
      replaced:
        field !== "state" &&
        columns.find((column) => toStandardUnitFieldId(list, column.field) === toStandardUnitFieldId(list, field))
          ?.heading,
      canSum: columns.some((column) => column.field === field) && field !== "state",
      problem
    })
  );
}

/**
 * Returns a note for each column that is ignored because another column, with different values, matches the same field
 * better. Throws if the two columns match equally well.
 */
export function checkCompetingColumns(
  table: MappedTable,
  list: InventoryFileKind,
  tables: InventoryImportLookupTables
): string[] {
  const {columns, source} = table;
  return columns.flatMap((other) => {
    const {heading, index, supersededBy: used} = other;
    if (!used || source.rows.every(({cells}) => cells[index] === cells[used.index])) return [];
    const field = columns.find((column) => column.index === used.index)?.field ?? "";
    const params = {used: used.heading, other: heading, field};
    if (used.isTie) {
      const choice = tryColumn(table, list, other, field) ? used.heading : heading;
      const rest = {...table, columns: columns.filter((column) => column.index !== used.index)};
      throw new Error(
        findInvalidCount(rest, list) ?? formatInventoryImportMessage(tables, "tied-columns", {...params, choice})
      );
    }
    // A quote's other prices are compared by value, because one may be the line total.
    return inventoryFieldsByFileKind[list][field]?.type || field === "price"
      ? []
      : formatInventoryImportMessage(tables, "competing-columns", params);
  });
}
