import {invalidTiers, isStale, type PriceBook} from "../catalog/price-books.js";
import type {CostInputRow, PriceRow} from "../catalog/price-schemas.js";
import {confidences} from "../catalog/vocabulary.js";
import type {Amounts} from "../scenario/field-kinds.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {amountBounds, GLOBAL} from "../scenario/parse.js";
import {type Cell, firstTen, formatCsv, formatExact, formatNumber} from "../text/format.js";
import {checksum} from "../text/parse.js";
import type {Cost} from "./cost.js";
import {
  isFarOff,
  isInstance,
  newPrice,
  type OwnColumn,
  type OwnRow,
  ownColumns,
  type Parts,
  partsOf,
  readOwnRows
} from "./custom-price-rows.js";
import {ownPrice, ownSource, priceRegionOf} from "./pricing.js";

export function formatPriceBook(book: PriceBook): string {
  const {shapes, regions} = partsOf(book);
  const prices = [...book.instances, ...book.services].map((price) => {
    const shape = isInstance(price) ? shapes.get(price.item) : undefined;
    const region = regions.get(price.region);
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
  return formatCsv(ownColumns, [...prices, ...[...book.host, ...book.traffic].map(inputCells)]);
}

function inputCells(input: CostInputRow): Partial<Record<OwnColumn, Cell>> {
  const {id, label, low, likely, high, unit, date, confidence, source, why} = input;
  return {id, item: label, unit, low, likely, high, as_of: date, confidence, source, note: why};
}

/**
 * Applies the user's file to a price book: a known id changes a price or an input, a new one adds a price. An instance
 * that the book does not know needs vcpu and memory_gib, a region continent, latitude and longitude, each once.
 *
 * @throws Error that names row and column of what is wrong, ten times at most.
 */
export function openPriceBook(text: string, base: PriceBook, {name = "custom prices"} = {}) {
  const problems: string[] = [];
  const parts = partsOf(base);
  const {rows, unread} = readOwnRows(text, problems);
  const seen = new Set<string>();
  for (const row of rows) {
    const id = row.required("id");
    if (seen.has(id)) row.report("id", `${id} appears twice`);
    else if (id) applyRow(row, id, parts);
    seen.add(id);
  }
  if (!rows.length) problems.push("must have at least one row below the header");
  const book = bookOf(parts);
  if (!problems.length)
    for (const {id, upTo, due} of invalidTiers(book.services))
      problems.push(`${id}, column up_to: must be ${due ?? "empty"}, got ${upTo ?? "nothing"}`);
  if (problems.length) throw new Error(firstTen(problems).join("\n"));
  return {book: {...book, own: name, version: `${base.version}+${checksum(text)}`}, unread};
}

/** Throws as openPriceBook does. */
export function parsePriceBook(...args: Parameters<typeof openPriceBook>): PriceBook {
  return openPriceBook(...args).book;
}

function applyRow(row: OwnRow, id: string, parts: Parts): void {
  const input = parts.inputs.get(id);
  const price = parts.prices.get(id);
  if (input) parts.inputs.set(id, changedInput(row, input));
  else if (price) parts.prices.set(id, changedPrice(row, price));
  else newPrice(row, id, parts);
}

function changedPrice(row: OwnRow, price: PriceRow): PriceRow {
  const {region, item, term, unit, above} = price;
  row.agree({region, item, term, unit, above, up_to: price.upTo});
  const usd = row.requiredQuantity("usd", {unit}, price.usd);
  const allUpfront = row.yesNo("all_upfront") ?? price.allUpfront;
  const changed = {...price, usd, allUpfront, ...originOf(row, price, usd === price.usd)};
  return usd === price.usd ? changed : {...changed, ratio: null, ratioOf: ""};
}

function changedInput(row: OwnRow, input: CostInputRow): CostInputRow {
  row.agree({unit: input.unit});
  const value = row.text("likely") ? "likely" : "usd"; // whoever writes two columns has no likely
  if (value === "likely" && row.text("usd"))
    row.report("usd", "must be empty for a parameter; put the value in the likely column");
  const {min, max, percent} = amountBounds(fields.prices, input.id);
  const bounds = {min, percent, unit: input.unit, ...(percent && {max})};
  const likely = row.requiredQuantity(value, bounds, input.likely);
  const low = row.quantity("low", bounds, input.low) ?? likely;
  const high = row.quantity("high", bounds, input.high) ?? likely;
  if (!row.isWrong && (low > likely || likely > high))
    row.report("likely", `must be between low (${low}) and high (${high}), got ${likely}`);
  const same = low === input.low && likely === input.likely && high === input.high;
  const {asOf: date, note: why, ...origin} = originOf(row, {...input, asOf: input.date, note: input.why}, same);
  return {...input, low, likely, high, date, why, ...origin};
}

/** What a row says of where its figure is from. What was said of the figure that it replaces is not true of it. */
function originOf(row: OwnRow, known: Pick<PriceRow, "asOf" | "confidence" | "source" | "note">, isSame: boolean) {
  const before = isSame ? known : ownPrice;
  const [source, note] = [row.text("source") || known.source, row.text("note") ?? known.note];
  return {
    ...(!isSame && ownSource),
    asOf: row.text("as_of") === undefined ? before.asOf : row.date("as_of"),
    confidence: row.oneOf("confidence", confidences) ?? before.confidence,
    source: isSame || source !== known.source ? source : ownSource.source,
    note: isSame || note !== known.note ? note : ""
  };
}

/** A derived price stays where the price changes that it is a ratio of, and is then no longer a ratio of it. */
function bookOf({base, prices, inputs, shapes, regions}: Parts): PriceBook {
  const before = new Map([...base.instances, ...base.services].map(({id, usd}) => [id, usd]));
  const rows = [...prices.values()].map((price) => {
    const holds = price.ratio === null || prices.get(price.ratioOf)?.usd === before.get(price.ratioOf);
    return holds ? price : {...price, ratio: null, ratioOf: ""};
  });
  return {
    ...base,
    regions: [...regions.values()],
    shapes: [...shapes.values()],
    instances: rows.filter(isInstance),
    services: rows.filter((price) => !isInstance(price)),
    host: base.host.map((input) => inputs.get(input.id) ?? input),
    traffic: base.traffic.map((input) => inputs.get(input.id) ?? input)
  };
}

/** A book of one's own over the shipped one; a book of another provider, or one that no longer holds, changes nothing. */
export function withOwnBook(text: string, base: PriceBook, name: string): PriceBook {
  try {
    return {...parsePriceBook(text, base), own: name};
  } catch {
    return base;
  }
}

/** `region` is "all" for prices of every region and for inputs; `span` is what the book holds for possible of an input. */
export type PriceEntry = ReturnType<typeof priceEntry | typeof inputEntry>;

export function priceEntries(book: PriceBook, today: string): PriceEntry[] {
  return [
    ...[...book.host, ...book.traffic].map((row) => inputEntry(row, isStale(row.date, today))),
    ...[...book.instances, ...book.services].map((row) => priceEntry(row, isStale(row.asOf, today)))
  ];
}

function priceEntry(row: PriceRow, stale: boolean) {
  const {id, item, region, usd, unit, asOf, confidence, kind, source, note, ratio, ratioOf} = row;
  const derived = ratio === null ? "" : `${ratio} × ${ratioOf}`;
  const notes = [note, derived].filter(Boolean).join("; ");
  const where = [region === "all" ? "all regions" : region, row.term ?? "", tierText(row)].filter(Boolean).join(", ");
  return {id, what: item, where, region, usd, span: null, unit, asOf, stale, confidence, kind, source, note: notes};
}

function tierText({above, upTo, allUpfront}: PriceRow): string {
  const tier = above || upTo !== null ? `above ${above}${upTo === null ? "" : ` up to ${upTo}`}` : "";
  return [tier, allUpfront ? "paid upfront" : ""].filter(Boolean).join(", ");
}

function inputEntry(row: CostInputRow, stale: boolean) {
  const {id, label, low, likely, high, unit, date, confidence, kind, source, why} = row;
  const known = {id, what: label, where: "", region: "all", usd: likely, span: {low, high}, unit};
  return {...known, asOf: date, stale, confidence, kind, source, note: why};
}

/**
 * Why a price is asked about before it counts: it is a hundred times off the known one, as a slip of the comma makes
 * it. Undefined where it may well be meant.
 */
export function priceDoubt({what, where, usd: known, unit}: PriceEntry, usd: number, whose: string) {
  if (!isFarOff(usd, known)) return undefined;
  const [times, than] = usd < known ? [known / usd, "lower"] : [usd / known, "higher"];
  const name = [what, where].filter(Boolean).join(", ");
  const amount = (value: number) => [formatExact(value), unit].filter(Boolean).join(" ");
  return `${name}: ${amount(usd)} is ${formatNumber(Math.round(times))}× ${than} than ${whose} ${amount(known)}`;
}

/** The doubts about the prices in use by their ids: those of a book of one's own, and those that a scenario changes. */
export function priceDoubts(book: PriceBook, changed: Amounts, shipped: PriceBook): ReadonlyMap<string, string> {
  const known = new Map(priceEntries(shipped, "").map((entry) => [entry.id, entry]));
  const doubts = priceEntries(book, "").flatMap(({id, usd, span}) => {
    const before = known.get(id);
    const doubt = before && doubtOf(before, Object.hasOwn(changed, id) ? {usd: changed[id] ?? 0} : {usd, ...span});
    return doubt === undefined ? [] : [[id, doubt] as const];
  });
  return new Map(doubts);
}

function doubtOf(known: PriceEntry, {usd, low, high}: {readonly usd: number; low?: number; high?: number}) {
  const end = (name: "low" | "high", value: number | undefined) =>
    known.span && value !== undefined
      ? priceDoubt({...known, what: `${known.what}, ${name}`, usd: known.span[name]}, value, "Headroom's")
      : undefined;
  return priceDoubt(known, usd, "Headroom's") ?? end("low", low) ?? end("high", high);
}

export const priceFilters = {
  regions: "In this plan's regions",
  used: "Used by this plan",
  changed: "Overridden",
  stale: "Over a year old or undated",
  all: "All"
} as const;
type PriceFilter = keyof typeof priceFilters;

type PriceUse = ReturnType<typeof priceUse>;

/** Regions of the book that the fleet has its prices from, and ids of the prices that it pays or that are changed. */
export function priceUse(scenario: Scenario, book: PriceBook, cost: Cost | undefined) {
  const names = [GLOBAL, ...scenario.regions.map(({name}) => name)];
  return {
    regions: new Set(names.flatMap((name) => priceRegionOf(name, {book, scenario}) ?? [])),
    used: new Set(cost?.lines.map(({priceId}) => priceId).filter(Boolean)),
    changed: new Set(Object.keys(scenario.prices))
  };
}

/** The entries that pass the filter and have all words somewhere; what the plan pays, or somebody changed, comes first. */
export function filterPrices(
  entries: readonly PriceEntry[],
  {search, filter, use}: {readonly search: string; readonly filter: PriceFilter; readonly use: PriceUse}
): PriceEntry[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const hits = entries.filter((entry) => passes(entry, filter, use) && hasWords(entry, words));
  const isFirst = ({id}: PriceEntry) => use.used.has(id) || use.changed.has(id);
  return [...hits.filter(isFirst), ...hits.filter((entry) => !isFirst(entry))];
}

function passes({id, region, stale}: PriceEntry, filter: PriceFilter, use: PriceUse): boolean {
  if (filter === "regions") return region === "all" || use.regions.has(region);
  return filter === "stale" ? stale : filter === "all" || use[filter].has(id);
}

function hasWords({id, what, where, unit, source, note}: PriceEntry, words: readonly string[]): boolean {
  const text = `${id} ${what} ${where} ${unit} ${source} ${note}`.toLowerCase();
  return words.every((word) => text.includes(word));
}
