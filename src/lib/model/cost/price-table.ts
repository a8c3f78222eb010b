// Builds and filters the entries of the price table, and flags prices that are probably typos.

import type {Currency} from "../../common/text/currency.js";
import {formatNumber, formatUpToTenDecimals} from "../../common/text/format.js";
import {findRowById} from "../../inputs/catalog/lookup.js";
import {isPriceStale, type PriceBook} from "../../inputs/catalog/price-books.js";
import type {CostAssumptionRow, PriceRow} from "../../inputs/catalog/price-schemas.js";
import {findPrice, listPrices} from "../../inputs/catalog/regional-prices.js";
import type {NameToNumberMap} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {getServerSpec} from "../../inputs/scenario/server-spec.js";
import {parseSitePriceId} from "../../inputs/scenario/site-prices.js";
import {findPriceRegion} from "../base/price-regions.js";
import type {PlanCostBreakdown} from "./cost.js";

/** One row of the price table: a price or a cost parameter, with its provenance. */
export interface PriceTableEntry extends Pick<PriceRow, "id" | "asOf" | "confidence" | "kind" | "source" | "note"> {
  /** The name of the priced item or of the parameter. */
  readonly what: string;
  /** The region, commitment term and price tier as display text. It is "" for a cost parameter. */
  readonly where: string;
  /** The price book region, such as us-east-1. It is "all" for a cost parameter or a price that applies everywhere. */
  readonly region: string;
  /** The price, or the likely estimate of a cost parameter, in `unit`. */
  readonly usd: number;
  /** The plausible range of a parameter, or `null` for a price. */
  readonly span: {readonly low: number; readonly high: number} | null;
  readonly unit: string;
  /** Whether the entry is undated or more than a year old. */
  readonly stale: boolean;
}

/**
 * Lists all cost parameters and listed prices of a price book as table entries, with the parameters first.
 *
 * @param ids further entries to list, such as those of unlisted instance types
 * @param regions the regions whose prices to list
 */
export function listPriceTableEntries(
  book: PriceBook,
  today: string,
  ids: readonly string[] = [],
  regions = book.regions
): PriceTableEntry[] {
  const listed = [...book.host, ...book.traffic, ...listPrices(book, regions)].map(({id}) => id);
  return [...new Set([...listed, ...ids])].flatMap((id) => findPriceTableEntry(book, id, today) ?? []);
}

/** Returns the entry with an ID, or `undefined` if the book has no such price or parameter. */
export function findPriceTableEntry(book: PriceBook, key: string, today = ""): PriceTableEntry | undefined {
  const {id, region = ""} = parseSitePriceId(key);
  const parameter = findRowById(book.host, id) ?? findRowById(book.traffic, id);
  if (parameter) return {...toParameterEntry(parameter, isPriceStale(parameter.date, today)), id: key, where: region};

  const price = findPrice(book, id);
  return price && toPriceEntry(price, isPriceStale(price.asOf, today));
}

function toPriceEntry(row: PriceRow, stale: boolean): PriceTableEntry {
  const {id, item, region, usd, unit, asOf, confidence, kind, source, note, ratio, ratioOf} = row;
  const derived = ratio === null ? "" : `${ratio} × ${ratioOf}`;
  const notes = [note, derived].filter(Boolean).join("; ");
  const where = [region === "all" ? "all regions" : region, row.term ?? "", formatPriceTier(row)]
    .filter(Boolean)
    .join(", ");
  return {id, what: item, where, region, usd, span: null, unit, asOf, stale, confidence, kind, source, note: notes};
}

function formatPriceTier({above, upTo, allUpfront}: PriceRow): string {
  const tier = above || upTo !== null ? `above ${above}${upTo === null ? "" : ` up to ${upTo}`}` : "";
  return [tier, allUpfront ? "paid upfront" : ""].filter(Boolean).join(", ");
}

function toParameterEntry(row: CostAssumptionRow, stale: boolean): PriceTableEntry {
  const {id, label, low, likely, high, unit, date, confidence, kind, source, why} = row;
  const known = {id, what: label, where: "", region: "all", usd: likely, span: {low, high}, unit};
  return {...known, asOf: date, stale, confidence, kind, source, note: why};
}

/**
 * A price is suspicious if it is this many times higher or lower than the known price. Cents mistaken for dollars give
 * a factor of 100, and a misread comma gives 1,000.
 */
const SUSPICIOUS_PRICE_RATIO = 100;

/** Returns whether a price is at least 100 times higher or lower than a known price. */
export function isPriceSuspicious(usd: number, known: number): boolean {
  const ratio = Math.max(usd / known, known / usd);
  return usd > 0 && known > 0 && ratio > SUSPICIOUS_PRICE_RATIO - 1e-9;
}

/**
 * Returns a warning if a price is at least 100 times higher or lower than the known price, which suggests a misplaced
 * decimal separator. Returns `undefined` if the price is plausible.
 *
 * @param owner whose price the known price is, as worded in the warning, such as "Headroom's"
 */
export function describeSuspiciousPrice(
  {what, where, usd: known, unit}: Pick<PriceTableEntry, "what" | "where" | "usd" | "unit">,
  usd: number,
  owner: string
): string | undefined {
  if (!isPriceSuspicious(usd, known)) return undefined;
  const [times, direction] = usd < known ? [known / usd, "lower"] : [usd / known, "higher"];
  const name = [what, where].filter(Boolean).join(", ");
  const amount = (value: number) => [formatUpToTenDecimals(value), unit].filter(Boolean).join(" ");
  return `${name}: ${amount(usd)} is ${formatNumber(Math.round(times))}× ${direction} than ${owner} ${amount(known)}`;
}

/** Returns a warning if the price in the `server` setting is far from that of the price book's default server. */
export function describeSuspiciousQuote(
  server: readonly string[],
  book: PriceBook,
  currency: Currency
): string | undefined {
  return describeSuspiciousServerPrice("Server quote", getServerSpec(server).usd, book, currency);
}

/** Does the same for any server price, which the warning calls `what`. */
export function describeSuspiciousServerPrice(
  what: string,
  usd: number | undefined,
  {host}: PriceBook,
  {code, rate}: Currency
): string | undefined {
  if (usd === 0) return `${what}: at a price of 0, the TCO leaves out the servers`;

  const known = host.find(({id}) => id === "onprem/server-usd")?.likely ?? 0;
  const convert = (amount = 0) => Number((amount * rate).toFixed(2));
  return describeSuspiciousPrice(
    {what, where: "", usd: convert(known), unit: code},
    convert(usd),
    "a typical server's"
  );
}

/** Returns a warning, by price ID, for each custom or overridden price that is far from the built-in price. */
export function findSuspiciousPrices(
  book: PriceBook,
  changed: NameToNumberMap,
  shipped: PriceBook
): ReadonlyMap<string, string> {
  const stored = [...book.host, ...book.traffic, ...book.instances, ...book.services].map(({id}) => id);
  const entries = [...stored, ...Object.keys(changed)].flatMap((id) => findPriceTableEntry(book, id) ?? []);
  const warnings = entries.flatMap(({id, usd, span}) => {
    const before = findPriceTableEntry(shipped, id);
    const warning = before && checkEntry(before, Object.hasOwn(changed, id) ? {usd: changed[id] ?? 0} : {usd, ...span});
    return warning === undefined ? [] : [[id, warning] as const];
  });
  return new Map(warnings);
}

function checkEntry(known: PriceTableEntry, {usd, low, high}: {readonly usd: number; low?: number; high?: number}) {
  const checkBound = (name: "low" | "high", value: number | undefined) =>
    known.span && value !== undefined
      ? describeSuspiciousPrice({...known, what: `${known.what}, ${name}`, usd: known.span[name]}, value, "Headroom's")
      : undefined;
  return describeSuspiciousPrice(known, usd, "Headroom's") ?? checkBound("low", low) ?? checkBound("high", high);
}

/** The display label of each filter that the user can apply to the price table. */
export const priceTableFilterLabels = {
  regions: "In this plan's regions",
  used: "Used by this plan",
  changed: "Overridden",
  stale: "Over a year old or undated",
  all: "All"
} as const;
type PriceFilter = keyof typeof priceTableFilterLabels;

/** The parts of a price book that a plan uses. */
export interface PriceIdsAndRegionsInUse {
  /** The price book regions whose prices the fleet uses. */
  readonly regions: ReadonlySet<string>;
  /** The IDs of the prices in the plan's cost lines. */
  readonly used: ReadonlySet<string>;
  /** The IDs of the prices that the scenario overrides. */
  readonly changed: ReadonlySet<string>;
}

/** Collects the price book regions and price IDs that a plan uses, and the price IDs that it overrides. */
export function collectPriceIdsAndRegionsInUse(
  scenario: Scenario,
  book: PriceBook,
  cost: PlanCostBreakdown | undefined
): PriceIdsAndRegionsInUse {
  const names = [GLOBAL_REGION, ...scenario.regions.map(({name}) => name)];
  return {
    regions: new Set(names.flatMap((name) => findPriceRegion(name, {book, scenario}) ?? [])),
    used: new Set(cost?.lines.map(({priceId}) => priceId).filter(Boolean)),
    changed: new Set(Object.keys(scenario.prices))
  };
}

/** Keeps the entries that match the filter and every search word, with the plan's used and overridden prices first. */
export function filterPriceTableEntries(
  entries: readonly PriceTableEntry[],
  {search, filter, use}: {readonly search: string; readonly filter: PriceFilter; readonly use: PriceIdsAndRegionsInUse}
): PriceTableEntry[] {
  const terms = search.toLowerCase().split(/\s+/).filter(Boolean);
  const hits = entries.filter((entry) => matchesFilter(entry, filter, use) && matchesTerms(entry, terms));
  const isFirst = ({id}: PriceTableEntry) => use.used.has(id) || use.changed.has(id);
  return [...hits.filter(isFirst), ...hits.filter((entry) => !isFirst(entry))];
}

function matchesFilter(
  {id, region, stale}: PriceTableEntry,
  filter: PriceFilter,
  use: PriceIdsAndRegionsInUse
): boolean {
  if (filter === "regions") return region === "all" || use.regions.has(region) || use.used.has(id);
  return filter === "stale" ? stale : filter === "all" || use[filter].has(id);
}

function matchesTerms({id, what, where, unit, source, note}: PriceTableEntry, terms: readonly string[]): boolean {
  const text = `${id} ${what} ${where} ${unit} ${source} ${note}`.toLowerCase();
  return terms.every((word) => text.includes(word));
}
