import {type CloudProvider, cloudProviders, type PriceBook} from "../catalog/price-books.js";
import type {PriceRow} from "../catalog/price-schemas.js";
import {architectures, commitments, confidences, continents, priceUnits} from "../catalog/vocabulary.js";
import {dateReader, type ReadDate} from "../text/dates.js";
import type {DelimitedRow} from "../text/delimited.js";
import {type NumberOptions, readNumber} from "../text/numbers.js";
import {optionNamed} from "../text/parse.js";
import {columnName, numbersIn, readTextTable, type TableForm} from "../text/tables.js";
import {ownSource} from "./pricing.js";

/** The columns of a price book as a file. `low`, `likely` and `high` are for inputs, the last ones for what is new. */
const columnKinds = {
  id: "text",
  region: "text",
  item: "text",
  term: "text",
  usd: "number",
  unit: "text",
  above: "number",
  up_to: "number",
  all_upfront: "text",
  as_of: "text",
  confidence: "text",
  source: "text",
  note: "text",
  low: "number",
  likely: "number",
  high: "number",
  vcpu: "number",
  memory_gib: "number",
  architecture: "text",
  local_disk_gb: "number",
  continent: "text",
  latitude: "number",
  longitude: "number"
} as const;
export type OwnColumn = keyof typeof columnKinds;
export const ownColumns = Object.keys(columnKinds) as OwnColumn[];

/** Together their cells show which sign stands before the decimals. */
const numberColumns = ownColumns.filter((column) => columnKinds[column] === "number");

export const priceBookForm: TableForm = {
  columns: "id and usd, or id and likely",
  isHeader: (names) => names.includes("id") && (names.includes("usd") || names.includes("likely")),
  dates: "as_of"
};

function noHeader([first]: readonly DelimitedRow[], separator: string): string {
  const got = first ? JSON.stringify(first.cells.join(separator).slice(0, 60)) : "nothing";
  return `row ${first?.number ?? 1}: must be a header row that includes id and usd, got ${got}; add the line id,usd above the prices`;
}

/** The columns of a header by their places; what is no column of a price book is undefined. */
function columnsOf(header: readonly string[], row: number): (OwnColumn | undefined)[] {
  const columns = header.map((cell) => ownColumns.find((known) => known === columnName(cell)));
  const twice = columns.find((column, index) => column && columns.indexOf(column) < index);
  if (twice) throw new Error(`row ${row}: column ${twice} appears twice`);
  return columns;
}

const MOST_CHARACTERS = 2_000_000;
const MOST_ROWS = 20_000;

/** A price so many times off another is asked about: cents for dollars are a hundredfold, a misread comma is a thousandfold. */
const FAR = 100;

export function isFarOff(usd: number, known: number): boolean {
  const ratio = Math.max(usd / known, known / usd);
  return usd > 0 && known > 0 && ratio > FAR - 1e-9;
}

interface Written {
  readonly numbers: Pick<NumberOptions, "decimal" | "written">;
  /** The sign before the decimals where the separator is in use; a file need not keep to it. */
  readonly usualMark: "." | ",";
  readonly dateOf: (text: string) => ReadDate;
}

export class OwnRow {
  constructor(
    readonly number: number,
    private readonly cells: ReadonlyMap<OwnColumn, string>,
    private readonly problems: string[],
    private readonly written: Written
  ) {}

  /** Whether something was reported of this row: what follows from it need not be. */
  isWrong = false;

  report(column: OwnColumn, problem: string): null {
    this.isWrong = true;
    this.problems.push(`row ${this.number}, column ${column}: ${problem}`);
    return null;
  }

  /** Undefined where the file has no such column. */
  text(column: OwnColumn): string | undefined {
    return this.cells.get(column);
  }

  required(column: OwnColumn): string {
    const text = this.text(column);
    if (!text) this.report(column, "is missing");
    return text ?? "";
  }

  /**
   * A number of at least 0, or null where the cell is empty.
   *
   * @param known what the book has in its place: of two readings the usual one is taken if it is near that
   */
  quantity(column: OwnColumn, options: NumberOptions = {}, known = 0): number | null {
    const text = this.text(column);
    if (!text) return null;
    const {numbers, usualMark} = this.written;
    const taken = {min: 0, ...options, ...numbers};
    const read = readNumber(text, taken);
    if ("value" in read) return read.value;
    const usual = readNumber(text, {...taken, decimal: usualMark});
    const isMeant = !numbers.decimal && "value" in usual && known > 0 && !isFarOff(usual.value, known);
    return isMeant ? usual.value : this.report(column, read.problem);
  }

  requiredQuantity(column: OwnColumn, options: NumberOptions = {}, known = 0): number {
    return this.required(column) ? (this.quantity(column, options, known) ?? 0) : 0;
  }

  requiredPositive(column: OwnColumn): number {
    const problems = this.problems.length;
    const value = this.requiredQuantity(column);
    if (value === 0 && this.problems.length === problems)
      this.report(column, `must be a number greater than 0, got ${JSON.stringify(this.text(column))}`);
    return value;
  }

  /** A spreadsheet writes TRUE and FALSE, in its language. */
  yesNo(column: OwnColumn): boolean | null {
    const text = this.text(column)?.toLowerCase();
    if (!text) return null;
    if (["true", "yes", "wahr", "ja"].includes(text)) return true;
    if (["false", "no", "falsch", "nein"].includes(text)) return false;
    return this.report(column, `must be true or false, got ${JSON.stringify(this.text(column))}`);
  }

  date(column: OwnColumn): string | null {
    const text = this.text(column);
    if (!text) return null;
    const read = this.written.dateOf(text);
    return "date" in read ? read.date : this.report(column, read.problem);
  }

  oneOf<const T extends string>(column: OwnColumn, values: readonly T[]): T | null {
    const text = this.text(column);
    const value = text ? optionNamed(text, values) : null;
    if (value !== undefined) return value;
    return this.report(column, `must be one of ${values.join(", ")}, got ${JSON.stringify(text)}`);
  }

  /** Cells that are not empty have to say what is known already. */
  agree(known: Partial<Record<OwnColumn, string | number | null>>): void {
    for (const [column, value] of Object.entries(known) as [OwnColumn, string | number | null][]) {
      const text = this.text(column);
      if (!text || (typeof value === "number" ? this.mayBe(text, value) : text === value)) continue;
      this.report(column, `must be ${JSON.stringify(String(value ?? ""))} for this id, got ${JSON.stringify(text)}`);
    }
  }

  private mayBe(text: string, value: number): boolean {
    const {decimal} = this.written.numbers;
    const readings = (decimal ? [decimal] : ([".", ","] as const)).map((mark) => readNumber(text, {decimal: mark}));
    return readings.some((read) => "value" in read && read.value === value);
  }
}

/**
 * Splits the text of a price book into rows; empty ones are left out, and so is what stands above the header.
 *
 * @throws Error for what is no such table at all.
 */
export function readOwnRows(text: string, problems: string[]) {
  if (text.length > MOST_CHARACTERS)
    throw new Error(`must be at most ${MOST_CHARACTERS} characters long, got ${text.length}`);
  const {rows, header, filled: below, separator} = readTextTable(text, priceBookForm);
  if (!header) throw new Error(noHeader(rows, separator));
  const names = header.cells;
  const columns = columnsOf(names, header.number);
  if (below.length > MOST_ROWS) throw new Error(`must have at most ${MOST_ROWS} rows, got ${below.length}`);
  const cellsOf = (wanted: readonly OwnColumn[]) =>
    below.flatMap(({cells}) => cells.filter((_, index) => wanted.some((column) => column === columns[index])));
  const written: Written = {
    numbers: numbersIn(cellsOf(numberColumns), separator),
    usualMark: separator === "," ? "." : ",",
    dateOf: dateReader(cellsOf(["as_of"]), {months: true})
  };
  const own = below.map(({number, cells, width}) => {
    if (width < names.length || cells.length > names.length)
      throw new Error(`row ${number}: has ${width} cells, but the header has ${names.length}`);
    const named = columns.flatMap((column, i) => (column ? [[column, unguarded(cells[i] ?? "")] as const] : []));
    return new OwnRow(number, new Map(named), problems, written);
  });
  const isUnread = (name: string, index: number) => name && !columns[index] && below.some(({cells}) => cells[index]);
  /** Columns that hold something and are none of a price book, by their names in the file. */
  return {rows: own, unread: names.filter(isUnread)};
}

/** Takes off the apostrophe that keeps a spreadsheet from reading a text as a formula. */
const unguarded = (cell: string) => cell.replace(/^'(?=[=+\-@])/, "");

export type Parts = ReturnType<typeof partsOf>;

export function partsOf(base: PriceBook) {
  const prices = [...base.instances, ...base.services];
  return {
    base,
    prices: new Map(prices.map((row) => [row.id, row])),
    /** Ids of prices by what they are for. */
    subjects: new Map(prices.map((row) => [subject(row), row.id])),
    inputs: new Map([...base.host, ...base.traffic].map((row) => [row.id, row])),
    shapes: new Map(base.shapes.map((row) => [row.instance, row])),
    regions: new Map(base.regions.map((row) => [row.region, row]))
  };
}

/** Instances are priced by the hour and named without a slash, services such as control-plane/standard with one. */
export const isInstance = ({unit, item}: {readonly unit: string; readonly item: string}) =>
  unit === "USD/h" && !item.includes("/");

/** Adds a price whose id the book does not have, with its instance and region where they are new too. */
export function newPrice(row: OwnRow, id: string, parts: Parts): void {
  const provider = cloudProviders.find((known) => known === parts.base.id);
  if (!provider)
    return void row.report(
      "id",
      `${id} is not in the ${parts.base.id} price book; use an ID such as onprem/server-usd`
    );
  if (!id.startsWith(`${provider}/`))
    return void row.report("id", `must start with ${provider}/, got ${JSON.stringify(id)}`);
  const price = readPrice(row, id);
  if (price.region && price.region !== "all") addRegion(row, price.region, provider, parts);
  if (isInstance(price)) addShape(row, price.item, provider, parts);
  const twin = parts.subjects.get(subject(price));
  if (twin) row.report("id", `duplicates ${twin}, which has the same region, item, term and price tier`);
  parts.subjects.set(subject(price), id);
  parts.prices.set(id, price);
}

/** What a price is for; no two prices are for the same. */
const subject = ({region, item, term, above}: PriceRow) => `${region} ${item} ${term} ${above}`;

function readPrice(row: OwnRow, id: string): PriceRow {
  const unit = row.required("unit") ? row.oneOf("unit", priceUnits) : null;
  const item = row.required("item");
  const term = row.oneOf("term", commitments);
  if (unit && isInstance({unit, item}) && !row.text("term")) row.report("term", "is missing");
  return {
    id,
    region: row.required("region"),
    item,
    term,
    usd: row.requiredQuantity("usd"),
    unit: unit ?? "USD/h",
    above: row.quantity("above") ?? 0,
    upTo: row.quantity("up_to"),
    allUpfront: row.yesNo("all_upfront") ?? false,
    asOf: row.date("as_of"),
    confidence: row.oneOf("confidence", confidences) ?? "high",
    ratio: null,
    ratioOf: "",
    ...ownSource,
    source: row.text("source") || ownSource.source,
    note: row.text("note") ?? ""
  };
}

function addShape(row: OwnRow, instance: string, provider: CloudProvider, {base, shapes}: Parts): void {
  const known = shapes.get(instance);
  if (known) {
    const {vcpu, memoryGiB, architecture, localDiskGB} = known;
    row.agree({vcpu, memory_gib: memoryGiB, architecture, local_disk_gb: localDiskGB});
  }
  if (!instance || known) return;
  const family = instance.split(".")[0] ?? instance;
  const localDiskGB = row.quantity("local_disk_gb");
  const kin = base.shapes.find((shape) => shape.family === family);
  shapes.set(instance, {
    id: `${provider}/${instance}`,
    instance,
    family,
    architecture: row.oneOf("architecture", architectures) ?? "x86",
    vcpu: row.requiredPositive("vcpu"),
    memoryGiB: row.requiredPositive("memory_gib"),
    localDiskGB: localDiskGB || null,
    localDisk: localDiskGB ? "nvme" : "",
    localIops: null,
    sharedCores: kin?.sharedCores ?? false,
    sustainedUse: kin?.sustainedUse ?? 0,
    volumes: kin?.volumes ?? base.volumes.map(({id}) => id.slice(provider.length + 1)),
    volumeIops: null,
    ...ownSource,
    note: ""
  });
}

function addRegion(row: OwnRow, region: string, provider: CloudProvider, {regions}: Parts): void {
  const known = regions.get(region);
  if (known) return void row.agree({continent: known.continent, latitude: known.latitude, longitude: known.longitude});
  row.required("continent");
  const signed = {min: -Number.MAX_VALUE};
  regions.set(region, {
    id: `${provider}/${region}`,
    region,
    place: region,
    continent: row.oneOf("continent", continents) ?? "north-america",
    latitude: row.requiredQuantity("latitude", signed),
    longitude: row.requiredQuantity("longitude", signed),
    isDefault: false,
    ...ownSource
  });
}
