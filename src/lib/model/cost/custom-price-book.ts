// Exports a price book as CSV and applies the user's edited CSV over a built-in book.

import {type CsvCell, formatCsv, truncateErrorMessageList} from "../../common/text/format.js";
import {computeFnv1aHash} from "../../common/text/parse.js";
import {findFormerCloudPrice, formerPrices, restoreFormerCitation} from "../../inputs/catalog/former-prices.js";
import {findPriceTierGapsAndOverlaps, type PriceBook} from "../../inputs/catalog/price-books.js";
import type {CostAssumptionRow, PriceRow} from "../../inputs/catalog/price-schemas.js";
import {findPrice, listImportedPrices, listPrices, listReferenceRegions} from "../../inputs/catalog/regional-prices.js";
import {confidenceLevels} from "../../inputs/catalog/vocabulary.js";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import {getAllowedRangeForMapKey} from "../../inputs/scenario/parse.js";
import {userSuppliedPriceCitation} from "../base/cost-parameters.js";
import {
  addCustomPrice,
  createMutablePriceBook,
  isInstancePrice,
  type MutablePriceBook,
  type PriceCsvColumnName,
  type PriceCsvRowReader,
  parsePriceCsv,
  priceCsvColumnNames
} from "./custom-price-rows.js";
import {userSuppliedPriceDefaultProvenance} from "./pricing.js";

/**
 * Formats a price book as CSV that the user can edit and load again. It covers the reference regions, the regions with
 * imported prices and `priceRegions`, so that the file stays small enough for browser storage.
 */
export function formatPriceBookCsv(book: PriceBook, priceRegions: readonly string[] = []): string {
  const regions = book.regions.filter(
    ({region, isReference}) => isReference || priceRegions.includes(region) || listImportedPrices(book, region).length
  );
  return formatPriceCsv(book, listPrices(book, regions), [...book.host, ...book.traffic]);
}

/** Formats some of a book's prices and parameters as CSV. */
export function formatPriceCsv(
  book: PriceBook,
  rows: readonly PriceRow[],
  parameters: readonly CostAssumptionRow[] = []
): string {
  const {shapes} = createMutablePriceBook(book);
  const regions = listReferenceRegions(book);
  const prices = rows.map(({derivation: _derivation, ...price}) => {
    const shape = isInstancePrice(price) ? shapes.get(price.item) : undefined;
    const region = regions.find((row) => row.region === price.region);
    return {
      ...price,
      up_to: price.upTo,
      all_upfront: price.allUpfront,
      as_of: price.asOf,
      vcpu: shape?.vcpu,
      memory_gib: shape?.memoryGiB,
      architecture: shape?.architecture,
      local_disk_gb: shape?.localDiskGB,
      continent: region?.continent,
      latitude: region?.latitude,
      longitude: region?.longitude
    };
  });
  return formatCsv(priceCsvColumnNames, [...prices, ...parameters.map(toParameterCells)]);
}

function toParameterCells(input: CostAssumptionRow): Partial<Record<PriceCsvColumnName, CsvCell>> {
  const {id, label, low, likely, high, unit, date, confidence, source, why} = input;
  return {id, item: label, unit, low, likely, high, as_of: date, confidence, source, note: why};
}

/** A built-in price book with the user's CSV applied to it. */
export interface PriceBookCsvImportResult {
  readonly book: PriceBook;
  /** The headings of non-empty columns that were ignored because they are not price book columns. */
  readonly ignoredColumns: string[];
}

/**
 * Merges the user's price CSV into a price book. A row with a known ID overrides that price or cost parameter, and a
 * row with a new ID adds a price.
 *
 * The first row for a new instance type needs the columns vcpu and memory_gib. The first row for a new region needs
 * continent, latitude and longitude.
 *
 * @throws Error that lists up to ten problems, each with its row and column
 */
export function loadCustomPriceBook(
  text: string,
  base: PriceBook,
  {name = "custom prices"} = {}
): PriceBookCsvImportResult {
  const problems: string[] = [];
  const {rows, ignoredColumns} = parsePriceCsv(text, problems);
  const draft = createMutablePriceBook(omitRedefinedRegions(base, rows));

  const seen = new Set<string>();
  for (const row of rows) {
    const id = row.required("id");
    if (seen.has(id)) row.report("id", `${id} appears twice`);
    else if (id) applyRow(row, id, draft);
    seen.add(id);
  }
  if (!rows.length) problems.push("must have at least one row below the header");

  const book = buildPriceBook(draft);
  if (!problems.length)
    for (const {id, upTo, due} of findPriceTierGapsAndOverlaps(book.services))
      problems.push(`${id}, column up_to: must be ${due ?? "empty"}, got ${upTo ?? "nothing"}`);
  if (problems.length) throw new Error(truncateErrorMessageList(problems).join("\n"));

  return {
    book: {
      ...book,
      builtIn: base.builtIn ?? base,
      customName: name,
      version: `${base.version}+${computeFnv1aHash(text)}`
    },
    ignoredColumns
  };
}

/**
 * Removes the regions that a file defines itself, by giving their coordinates. Files from before 0.8.0 did so for any
 * region but a reference region, with their own IDs and price tiers.
 */
function omitRedefinedRegions(book: PriceBook, rows: readonly PriceCsvRowReader[]): PriceBook {
  const defined = new Set(rows.flatMap((row) => (row.text("latitude") && row.text("region")) || []));
  for (const {region} of listReferenceRegions(book)) defined.delete(region);
  defined.delete("all");
  if (!defined.size) return book;

  const omit = <Row extends {readonly region: string}>(table: readonly Row[]) =>
    table.filter(({region}) => !defined.has(region));
  const {regions, rates, instances, services} = book;
  return {...book, regions: omit(regions), rates: omit(rates), instances: omit(instances), services: omit(services)};
}

function applyRow(row: PriceCsvRowReader, id: string, draft: MutablePriceBook): void {
  const input = draft.inputs.get(id);
  const price = findPrice(draft.base, id);
  if (input) draft.inputs.set(id, overrideParameter(row, input));
  else if (!price) addCustomPrice(row, id, draft);
  else if (!isFormerPrice(row, price, draft.base)) draft.prices.set(id, overridePrice(row, price));
}

/** Returns whether a row is an unedited copy of a built-in price that has since been corrected. */
function isFormerPrice(row: PriceCsvRowReader, price: PriceRow, book: PriceBook): boolean {
  const former = findFormerCloudPrice(price, book);
  return former !== undefined && row.text("source") === former.source && Number(row.text("usd")) === former.usd;
}

function overridePrice(row: PriceCsvRowReader, price: PriceRow): PriceRow {
  const {region, item, term, unit, above} = price;
  row.agree({region, item, term, unit, above, up_to: price.upTo});
  const usd = row.requiredQuantity("usd", {unit}, price.usd);
  const allUpfront = row.yesNo("all_upfront") ?? price.allUpfront;
  const {derivation, isUnlisted, ...stored} = price;
  const source = row.text("source") || price.source;
  const known = restoreFormerCitation(price, source);
  // Another source that confirms a derived price makes it a listed one.
  const isSame = usd === price.usd && !isUnlisted && (!derivation || source === known.source);
  const changes = {usd, allUpfront, ...readProvenance(row, known, isSame)};
  return isSame ? {...price, ...changes} : {...stored, ...changes, ratio: null, ratioOf: ""};
}

function overrideParameter(row: PriceCsvRowReader, input: CostAssumptionRow): CostAssumptionRow {
  row.agree({unit: input.unit});
  const value = row.text("likely") ? "likely" : "usd"; // A two-column file has only id and usd.
  if (value === "likely" && row.text("usd"))
    row.report("usd", "must be empty for a parameter; put the value in the likely column");

  const {min, max, percent} = getAllowedRangeForMapKey(scenarioFields.prices, input.id);
  const bounds = {min, percent, unit: input.unit, ...(percent && {max})};
  const likely = row.requiredQuantity(value, bounds, input.likely);
  const low = row.quantity("low", bounds, input.low) ?? likely;
  const high = row.quantity("high", bounds, input.high) ?? likely;
  if (!row.isWrong && (low > likely || likely > high))
    row.report("likely", `must be between low (${low}) and high (${high}), got ${likely}`);

  const former = formerPrices[input.id];
  const isCurrent = low === input.low && likely === input.likely && high === input.high;
  const citesFormer = !isCurrent && former !== undefined && row.text("source") === former.source;
  const isUnchanged = citesFormer ? likely === former.likely : isCurrent;
  const known = {...input, asOf: input.date, note: input.why, ...(citesFormer && {source: former.source})};
  const {asOf: date, note: why, ...origin} = readProvenance(row, known, isUnchanged);
  return {...input, low, likely, high, date, why, ...origin};
}

/**
 * Reads where a price came from (date, confidence, source and note) from a row of the user's CSV. A changed price does
 * not inherit the built-in source or note, because they no longer describe it.
 * @param known the built-in price's provenance
 * @param isSame whether the row leaves the built-in price unchanged
 */
function readProvenance(
  row: PriceCsvRowReader,
  known: Pick<PriceRow, "asOf" | "confidence" | "source" | "note">,
  isSame: boolean
) {
  const before = isSame ? known : userSuppliedPriceDefaultProvenance;
  const source = row.text("source") || known.source;
  const note = row.text("note") ?? known.note;
  return {
    ...(!isSame && userSuppliedPriceCitation),
    asOf: row.text("as_of") === undefined ? before.asOf : row.date("as_of"),
    confidence: row.oneOf("confidence", confidenceLevels) ?? before.confidence,
    source: isSame || source !== known.source ? source : userSuppliedPriceCitation.source,
    note: isSame || note !== known.note ? note : ""
  };
}

/**
 * Converts the working copy of a CSV import back to a read-only price book. If price A is recorded as a multiple of
 * price B and the import changed B, A keeps its amount but loses its link to B.
 */
function buildPriceBook({base, prices, inputs, shapes, regions}: MutablePriceBook): PriceBook {
  const rows = [...prices.values()].map((price) => {
    const basis = prices.get(price.ratioOf);
    const isRatioValid = !basis || basis.usd === findPrice(base, basis.id)?.usd;
    return isRatioValid ? price : {...price, ratio: null, ratioOf: ""};
  });
  return {
    ...base,
    regions: [...regions.values()],
    shapes: [...shapes.values()],
    instances: rows.filter(isInstancePrice),
    services: rows.filter((price) => !isInstancePrice(price)),
    host: base.host.map((input) => inputs.get(input.id) ?? input),
    traffic: base.traffic.map((input) => inputs.get(input.id) ?? input)
  };
}

/** Merges the user's price CSV into a built-in price book. Returns the book unchanged if the CSV has errors. */
export function applyCustomPriceBookIfValid(text: string, base: PriceBook, name: string): PriceBook {
  try {
    return {...loadCustomPriceBook(text, base).book, customName: name};
  } catch {
    return base;
  }
}
