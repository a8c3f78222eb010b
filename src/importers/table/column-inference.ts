// Maps the columns of an imported table by their cells, where the heading alone does not say what a column holds.

import {greatest, sum} from "d3-array";
import type {OperationsTables} from "../../lib/inputs/catalog/tables.js";
import {findCurrencyMentions, findTitleCurrencies} from "../quotes/quote-currency.js";
import {createTermTest, describeItem} from "../quotes/quote-items.js";
import {isNumericCell} from "./cell-numbers.js";
import {
  findPriceField,
  holdsNumbers,
  isDateCell,
  listSpareColumns,
  PRICE_HEADING,
  type SpareColumn
} from "./column-hints.js";
import type {ColumnToFieldMapping} from "./column-mapping.js";
import {type FieldIdByColumnHeading, IGNORE_COLUMN, type InventoryFileKind} from "./fields.js";
import type {RawImportedTable} from "./raw-table.js";

/** Returns the fields of the columns that their cells identify. */
export function inferColumnsFromCells(
  source: RawImportedTable,
  columns: readonly ColumnToFieldMapping[],
  list: InventoryFileKind,
  tables: Pick<OperationsTables, "quoted">
): FieldIdByColumnHeading {
  const spare = listSpareColumns(source, columns);
  const has = (id: string) => columns.some(({field}) => field === id);
  const map = (column: ColumnToFieldMapping | undefined, field: string) => (column ? {[column.heading]: field} : {});

  if (list === "quote") return map(findDescription(source, columns, tables), "name");

  if (list === "milestones") {
    const findOnly = (test: (column: SpareColumn) => boolean) => {
      const [column, rival] = spare.filter(test);
      return rival ? undefined : column;
    };
    // A count can look like a year, and a year would have a known heading.
    const dates = findOnly(({cells}) => cells.every((cell) => isDateCell(cell) && !/^\d+$/.test(cell)));
    const clusters = findOnly((column) => /clusters\b/i.test(column.heading) && holdsNumbers(column));
    const isTotal = clusters && !NOT_FLEET_SIZE.test(clusters.heading);
    return {
      ...map(has("date") || has("year") ? undefined : dates, "date"),
      ...map(isTotal && !has("clusters") ? clusters : undefined, "clusters")
    };
  }

  if (list === "ownHosts") return inferMemoryUnits(source, columns);

  if (list === "vmSizes") {
    const isName = (column: SpareColumn) => !holdsNumbers(column) && new Set(column.cells).size === column.cells.length;
    const hasCurrency = has("currency") || findTitleCurrencies(source.title).length > 0;
    return {...map(has("name") ? undefined : spare.find(isName), "name"), ...findSizePrice(spare, hasCurrency)};
  }
  return {};
}

const NOT_FLEET_SIZE = /new|add|net|grow|change|delta|increase|migrat|onboard|remov|retir|management|mgmt|per\b|[%+/]/i;

/**
 * Gives free and used memory without a unit that of the total. Used memory could also be a percentage, unless it
 * exceeds 100 or is written as a part of the total.
 */
function inferMemoryUnits({rows}: RawImportedTable, columns: readonly ColumnToFieldMapping[]): FieldIdByColumnHeading {
  const unit = columns.find(({field}) => field.startsWith("memory"))?.field.replace("memory", "");
  const entries = columns.flatMap(({heading, index, field, isExplicit}) => {
    const isUsed = field === "used" || (field === "usedPercent" && /^used$/i.test(heading));
    if (!unit || isExplicit || !(isUsed || field === "free")) return [];

    const cells = rows.flatMap((row) => row.cells[index] || []);
    if (cells.some((cell) => /[a-z]$/i.test(cell))) return field === "usedPercent" ? [[heading, "used"]] : [];
    if (!cells.every((cell) => /\d$/.test(cell))) return [];
    if (!isUsed) return [[heading, `free${unit}`]];
    return field === "used" && cells.some((cell) => Number(cell) > 100 || cell.includes("/"))
      ? [[heading, `used${unit}`]]
      : [];
  });
  return Object.fromEntries(entries);
}

/** Maps the price of a VM size, if one column has it and the file states both its period and its currency. */
function findSizePrice(spare: readonly SpareColumn[], hasCurrency: boolean): FieldIdByColumnHeading {
  const prices = spare.filter(holdsNumbers).flatMap(({heading, cells}) => {
    const text = `${heading} ${cells.find(isNumericCell)}`;
    const isInCurrency = findCurrencyMentions(text).length > 0;
    const isPrice =
      isInCurrency || (hasCurrency && PRICE_HEADING.test(heading) && !/[GT]i?B|transfer|hours/i.test(text));
    // A price per GB or vCPU is not that of the VM.
    if (!isPrice || /(?:\/|per) ?(?:[GT]i?B|v?CPU|core)/i.test(text)) return [];
    const field = findPriceField(text);
    return field ? {heading, field} : [];
  });

  const [price, rival] = prices.some(({field}) => field === "pricePerMonth")
    ? prices.filter(({field}) => field === "pricePerMonth")
    : prices;
  return price && !rival ? {[price.heading]: price.field} : {};
}

const SAMPLED_QUOTE_ROWS = 200;

/**
 * Returns the column that describes a quote's items, if its heading does not show it. That is so if the column with the
 * best heading is missing, is mostly empty or numeric, or leaves all sizes to another column.
 */
function findDescription(
  {rows}: RawImportedTable,
  columns: readonly ColumnToFieldMapping[],
  tables: Pick<OperationsTables, "quoted">
): ColumnToFieldMapping | undefined {
  const price = columns.find(({field}) => field === "price");
  const named = columns.find(({field}) => field === "name");
  if (!price || named?.isExplicit) return undefined;

  const mentions = createTermTest(tables);
  const priced = rows.slice(0, SAMPLED_QUOTE_ROWS).filter(({cells}) => isNumericCell(cells[price.index] ?? ""));
  const measure = (column: ColumnToFieldMapping) => {
    const texts = priced.map(({cells}) => cells[column.index] ?? "").filter((text) => /\p{L}{3}/u.test(text));
    const sizes = sum(texts, (text) => Object.keys(describeItem(text, mentions).size).length);
    return {column, sizes, rows: texts.length, words: sum(texts, (text) => text.split(" ").length)};
  };

  const others = columns.filter(({field, isExplicit}) => field === IGNORE_COLUMN && !isExplicit).map(measure);
  const best = greatest(others, (a, b) => a.sizes - b.sizes || a.words - b.words);
  if (!best?.rows || !named) return best?.rows ? best.column : undefined;

  const current = measure(named);
  const isBetter = best.rows > 2 * current.rows || (!current.sizes && best.sizes > 1 && best.rows >= current.rows);
  return isBetter ? best.column : undefined;
}
