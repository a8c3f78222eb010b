// Loads a price book from data/prices and checks that its tables are consistent with each other.

import {group, pairs} from "d3-array";
import type {z} from "zod";
import {computeContentHash} from "../../common/text/parse.js";
import {
  cloudProviders,
  findPriceTierGapsAndOverlaps,
  getPriceTablePath,
  type PriceBook,
  type PriceBookId,
  type PriceTableName,
  priceTableNames,
  UNPRICED_REGIONS_FILE
} from "./price-books.js";
import {
  costAssumptionRowSchema,
  familyRateSchema,
  instanceTypeSchema,
  type PriceRegionRow,
  type PriceRow,
  priceRegionSchema,
  priceRowSchema,
  unpricedRegionSchema,
  volumeTypeSchema
} from "./price-schemas.js";
import {type DataFileReader, findBrokenReferences, parseDataTable, throwIfValidationErrors} from "./read-table.js";
import {findPrice} from "./regional-prices.js";
import {type CitedSource, citedSourceSchema} from "./schemas.js";
import {type ConfidenceLevel, commitmentTerms, type ParameterProvenanceKind} from "./vocabulary.js";

interface PriceTableFile {
  readonly table: PriceTableName;
  readonly file: string;
  readonly rows: readonly (Pick<PriceRegionRow, "id" | "source" | "kind"> & {readonly confidence?: ConfidenceLevel})[];
}

/** The largest accepted error in a derived price. It allows for rounding to six decimals and floating-point error. */
const PRICE_TOLERANCE_USD = 0.5e-6 + 1e-9;

/**
 * Runs the price book checks that involve more than one row.
 *
 * @throws Error that lists the problems
 */
function checkPrices(book: PriceBook, sources: readonly CitedSource[]): void {
  const evidenceBySource = new Map(sources.map(({id, kind}) => [id, kind]));
  const getPath = (table: PriceTableName) => getPriceTablePath(book.id, table);
  const instances = getPath("instances");
  const services = getPath("services");
  const regions = [...book.regions.map(({region}) => region), "all"];
  const shapes = book.shapes.map(({instance}) => instance);
  const families = book.shapes.map(({family}) => family);
  const volumes = book.volumes.map(({id}) => id.slice(`${book.id}/`.length));

  throwIfValidationErrors([
    ...priceTableNames.flatMap((table) => {
      const sheet: PriceTableFile = {table, file: getPath(table), rows: book[table]};
      return [
        ...findMisprefixedIds(sheet, book.id),
        ...findBrokenReferences(sheet.file, sheet.rows, {source: sources}),
        ...findOverstatedConfidence(sheet, evidenceBySource)
      ];
    }),
    ...findWrongDerivedPrices(instances, book.instances, book),
    ...findWrongDerivedPrices(services, book.services, book),
    ...findPriceTierGapsAndOverlaps(book.services).map(
      ({id, upTo, due: expectedUpTo}) =>
        `${services} row ${id}, column upTo: must be ${expectedUpTo ?? "empty"}, got ${upTo ?? "nothing"}`
    ),
    ...findUnknownNames(book, "rates", "region", "regions", regions),
    ...findUnknownNames(book, "rates", "family", "shapes", families),
    ...findUnknownNames(book, "instances", "region", "regions", regions),
    ...findUnknownNames(book, "services", "region", "regions", regions),
    ...findUnknownNames(book, "instances", "item", "shapes", shapes),
    ...findUnknownNames(book, "shapes", "volumes", "volumes", volumes),
    ...findOverpricedCommitments(instances, book.instances),
    ...findUnorderedBounds(getPath("host"), book.host),
    ...findUnorderedBounds(getPath("traffic"), book.traffic)
  ]);
}

/** Reports row IDs that lack their price book's prefix, which happens when a row is copied from another price book. */
function findMisprefixedIds({table, file, rows}: PriceTableFile, book: PriceBookId): string[] {
  const prefix = table === "traffic" ? "traffic/" : `${book}/`;
  return rows
    .filter(({id}) => !id.startsWith(prefix))
    .map(({id}) => `${file} row ${id}, column id: must begin with ${prefix}`);
}

/**
 * Reports rows whose source is only an estimate, but that are not marked as estimates or claim high confidence. Rows
 * that cite Headroom itself are exempt.
 */
function findOverstatedConfidence(
  {file, rows}: PriceTableFile,
  evidenceBySource: ReadonlyMap<string, ParameterProvenanceKind>
): string[] {
  return rows.flatMap(({id, source, kind, confidence}) => {
    if (evidenceBySource.get(source) !== "estimate" || source === "headroom") return [];
    const location = `${file} row ${id}, column`;
    if (kind !== "estimate")
      return [`${location} kind: must be estimate because ${source} is an estimate, got ${kind}`];
    return confidence === "high" ? [`${location} confidence: must not be high because ${source} is an estimate`] : [];
  });
}

/** Reports derived prices that do not equal their ratio times their base price. */
function findWrongDerivedPrices(file: string, rows: readonly PriceRow[], book: PriceBook): string[] {
  return rows.flatMap(({id, usd, ratio, ratioOf, kind}) => {
    const location = `${file} row ${id}, column`;
    if (ratio === null) return ratioOf ? [`${location} ratio: must not be empty if ratioOf is set`] : [];
    const base = findPrice(book, ratioOf);
    if (!base) return [`${location} ratioOf: ${ratioOf || "an empty value"} is not a known price ID`];
    if (kind !== "estimate") return [`${location} kind: a derived price must be an estimate, got ${kind}`];
    const expectedUsd = ratio * base.usd;
    return Math.abs(usd - expectedUsd) > PRICE_TOLERANCE_USD
      ? [`${location} usd: must be ${ratio} x ${base.usd} = ${expectedUsd.toFixed(6)}, got ${usd}`]
      : [];
  });
}

/** Reports each value in `column` of `table` that is not in `names`, the valid values from the price table `list`. */
function findUnknownNames(
  book: PriceBook,
  table: PriceTableName,
  column: string,
  list: PriceTableName,
  names: readonly string[]
) {
  const lists = {[column]: names.map((id) => ({id}))};
  return findBrokenReferences(getPriceTablePath(book.id, table), book[table], lists, getPriceTablePath(book.id, list));
}

/** Reports prices that are higher for a longer commitment than for a shorter one. */
function findOverpricedCommitments(file: string, rows: readonly PriceRow[]): string[] {
  return [...group(rows, ({region, item}) => `${region} ${item}`).values()].flatMap((terms) => {
    const sorted = commitmentTerms.flatMap((commitment) => terms.filter(({term}) => term === commitment));
    return pairs(sorted).flatMap(([shorter, {id, usd}]) =>
      usd > shorter.usd
        ? `${file} row ${id}, column usd: ${usd} is higher than the shorter-term price ${shorter.id} (${shorter.usd})`
        : []
    );
  });
}

function findUnorderedBounds(file: string, rows: PriceBook["host"]): string[] {
  return rows
    .filter(({low, likely, high}) => low > likely || likely > high)
    .map(
      ({id, low, likely, high}) =>
        `${file} row ${id}, column likely: must satisfy low ≤ likely ≤ high, got ${low}, ${likely}, ${high}`
    );
}

/**
 * Reads and validates a built-in price book.
 *
 * @throws Error that names the file, row and column of each problem
 */
export async function loadPriceBook(id: PriceBookId, read: DataFileReader): Promise<PriceBook> {
  const texts: string[] = [];
  const readFile = <T extends z.ZodType<{id: string}>>(file: string, row: T) => {
    const text = read(file);
    texts.push(`${file}\n${text}`);
    return parseDataTable(file, text, row);
  };
  const readPriceTable = <T extends z.ZodType<{id: string}>>(book: PriceBookId, name: PriceTableName, row: T) =>
    readFile(getPriceTablePath(book, name), row);

  const isCloud = id !== "onprem";
  // A cloud that lists every instance price has only a header in its rates.
  const hasRates = isCloud && read(getPriceTablePath(id, "rates")).trim().includes("\n");
  const otherClouds = isCloud ? cloudProviders.filter((cloud) => cloud !== id) : [];
  const tables = {
    regions: isCloud ? readPriceTable(id, "regions", priceRegionSchema) : [],
    places: otherClouds.flatMap((other) => readPriceTable(other, "regions", priceRegionSchema)),
    unpricedRegions: isCloud ? readFile(UNPRICED_REGIONS_FILE, unpricedRegionSchema) : [],
    shapes: isCloud ? readPriceTable(id, "shapes", instanceTypeSchema) : [],
    volumes: isCloud ? readPriceTable(id, "volumes", volumeTypeSchema) : [],
    rates: hasRates ? readPriceTable(id, "rates", familyRateSchema) : [],
    instances: isCloud ? readPriceTable(id, "instances", priceRowSchema) : [],
    services: isCloud ? readPriceTable(id, "services", priceRowSchema) : [],
    host: isCloud ? [] : readPriceTable(id, "host", costAssumptionRowSchema),
    traffic: readPriceTable(id, "traffic", costAssumptionRowSchema)
  };

  const book: PriceBook = {id, customName: "", version: await computeContentHash(texts), ...tables};
  checkPrices(book, parseDataTable("sources.csv", read("sources.csv"), citedSourceSchema));
  return book;
}
