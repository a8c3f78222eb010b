import {priceFile} from "../catalog/price-books.js";
import type {PriceRow} from "../catalog/price-schemas.js";
import {HOURS_PER_MONTH, MONTHS_PER_YEAR} from "../engine/common-formulas.js";
import {type Bound, eachBound, type Range} from "../engine/estimates.js";
import {type Formula, formula} from "../engine/formula.js";
import {GB_PER_GIB} from "../engine/formula-compiler.js";
import {memoize} from "../engine/memoize.js";
import {figure, fromTable, type Value} from "../engine/value.js";
import {type BillLineValues, unitsOfLine} from "../model/bill.js";
import {
  type Candidate,
  type DiskChoice,
  inTier,
  leastGiB,
  type Market,
  type Need,
  type Offer,
  type PricedVolume,
  systemStorage
} from "./instances.js";
import {type CostKind, type CostLineValues, onLine, type Pricing, pricedLine, priceOf} from "./pricing.js";

export interface Purchase {
  /** What it is of a line: compute, capacity, disk, iops, system; unique in a line, and the last part of the cost line's id. */
  readonly part: string;
  readonly kind: CostKind;
  readonly row: PriceRow;
  readonly offer?: Offer;
  readonly each: number;
  readonly rule: Formula;
  readonly terms: readonly ("storageGB" | "systemGB" | "iops")[];
}

/** What a candidate consists of: hours of the instance, and its volumes by tiers of price. Found once for each candidate. */
export const purchasesOf = memoize(findPurchases, (candidate) => [candidate]);

type Tier = Pick<PriceRow, "above" | "upTo">;

/** How a formula writes what of a quantity falls into a tier of its price. */
const inTierText = (quantity: string, {above, upTo}: Tier) => {
  const capped = upTo === null ? quantity : `min(${quantity}, ${upTo})`;
  return above === 0 ? capped : `max(0, ${capped} − ${above})`;
};

/** So much for each machine, and for each of the equal parts that it is bought in. */
const forMachines = (parts: number, ...quantity: string[]) =>
  formula(["{instances}", ...(parts === 1 ? [] : [`${parts} parts`]), ...quantity].join(" × "));

export const partText = (name: string, parts: number) => (parts === 1 ? `{${name}}` : `{${name}} / ${parts}`);

/** Whole GiB of a volume, and not below what its type or its IOPS ask for. */
export const wholeGiB = (atLeast: number, gb: string) => `max(${atLeast}, ceil(${gb} / ${GB_PER_GIB}))`;

function findPurchases(candidate: Candidate, need: Need, market: Market): Purchase[] {
  const offer = market.offers.find(({shape}) => shape.instance === candidate.instance);
  if (!offer) return [];
  const {parts, disk, system} = candidate;
  const rule = forMachines(parts, `${HOURS_PER_MONTH} h`);
  const volumeOf = (choice: DiskChoice | null) => market.volumes.find(({name}) => name === choice?.volume);
  const [volume, boot] = [volumeOf(disk), volumeOf(system)];
  return [
    {part: "compute", kind: "compute", row: offer.row, offer, each: parts * HOURS_PER_MONTH, rule, terms: []},
    ...(volume ? volumePurchases(volume, candidate, need) : []),
    ...(boot && system ? systemPurchases(boot, system, parts) : [])
  ];
}

function systemPurchases(volume: PricedVolume, {sizeGiB}: DiskChoice, parts: number): Purchase[] {
  if (volume.disk.length)
    return named("system", volume.disk, () => ({each: parts, rule: forMachines(parts), terms: []}));
  const size = wholeGiB(volume.volume.minGiB, "{boot disk GB}");
  return named("system", volume.capacity, (row) => ({
    each: parts * inTier(sizeGiB, row),
    rule: forMachines(parts, inTierText(size, row)),
    terms: ["systemGB"]
  }));
}

function volumePurchases(volume: PricedVolume, {parts, disk}: Candidate, need: Need): Purchase[] {
  if (volume.disk.length) return named("disk", volume.disk, () => ({each: parts, rule: forMachines(parts), terms: []}));
  const size = wholeGiB(leastGiB((need.iops ?? 0) / parts, volume) ?? 0, partText("storage in GB", parts));
  const capacity = named("capacity", volume.capacity, (row) => ({
    each: parts * inTier(disk.sizeGiB, row),
    rule: forMachines(parts, inTierText(size, row)),
    terms: ["storageGB"]
  }));
  if (disk.extraIops === 0) return capacity;
  const iops = named("iops", volume.iops, (row) => ({
    each: parts * inTier((need.iops ?? 0) / parts, row),
    rule: forMachines(parts, inTierText(partText("IOPS per instance", parts), row)),
    terms: ["iops"]
  }));
  return [...capacity, ...iops];
}

/** Tiers beyond the first have their number. */
function named(
  part: string,
  rows: readonly PriceRow[],
  purchase: (row: PriceRow) => Omit<Purchase, "part" | "kind" | "row">
): Purchase[] {
  return rows
    .map((row, tier): Purchase => ({part: tier ? `${part}-tier-${tier}` : part, kind: "block", row, ...purchase(row)}))
    .filter(({each}) => each > 0);
}

export function machinesOf(line: BillLineValues, bound: Bound): Value {
  return unitsOfLine(line)[bound];
}

/**
 * The cost lines of what is bought for a line of the bill, a part each. A larger bound may buy a larger instance or disk,
 * paid in the same way; a tier of price that a smaller one does not reach has the quantity 0 there, by its own rule.
 * A part that only the high bound buys, such as an extra volume, has a quantity of 0 at the other bounds.
 */
export function purchaseLines(line: BillLineValues, bought: Range<readonly Purchase[]>, pricing: Pricing) {
  const parts = new Set([...bought.plan, ...bought.high, ...bought.low].map(({part}) => part));
  return Array.from(parts, (part) => {
    const at = (bound: Bound) => bought[bound].find((purchase) => purchase.part === part);
    const named = (at("plan") ?? at("high") ?? at("low")) as Purchase;
    const fallback = at("plan") ?? withZeroQuantity(named);
    const purchases = eachBound((bound) => at(bound) ?? fallback);
    return partLine(line, purchases, pricing);
  });
}

const zeroQuantity = formula("{machines} × 0");

function withZeroQuantity(purchase: Purchase): Purchase {
  return {...purchase, each: 0, rule: zeroQuantity, terms: []};
}

function partLine(line: BillLineValues, bought: Range<Purchase>, pricing: Pricing): CostLineValues {
  const {part, kind, row} = bought.plan;
  const about = {...onLine(line, part, kind), item: row.item, priceId: row.id, unit: row.unit.replace("USD/", "")};
  const price = unitPriceOf(bought.plan, pricing);
  const unitPrice = eachBound((bound) => (bought[bound].row === row ? price : unitPriceOf(bought[bound], pricing)));
  const quantity = eachBound((bound) => {
    const {row, rule, terms} = bought[bound];
    const known = {systemGB: systemStorage(pricing.catalog), iops: line.iops, storageGB: line.storageGB[bound]};
    return figure(row.item, about.unit, rule, machinesOf(line, bound), ...terms.flatMap((term) => known[term] ?? []));
  });
  return pricedLine(about, unitPrice, quantity, row, pricing, upfrontOf(bought, unitPrice, quantity));
}

function unitPriceOf({row, offer}: Purchase, pricing: Pricing): Value {
  const price = priceOf(row, pricing);
  if (!offer?.discounted) return price;
  const {book} = pricing;
  const label = `Price of ${row.item} in ${row.region} with sustained use discount`;
  const discount = fromTable(priceFile(book.id, "shapes"), offer.shape, "sustainedUse");
  return figure(label, row.unit)`{price}${price} × (1 − {discount}${discount})`;
}

/** What is paid at the start of the term, for prices that are paid so; null for others. A bound paid by the month adds nothing. */
function upfrontOf(bought: Range<Purchase>, unitPrice: Range<Value>, quantity: Range<Value>): Range<Value> | null {
  if (!bought.plan.row.allUpfront) return null;
  return eachBound((end) => {
    const bound = bought[end].row.allUpfront ? end : "plan";
    const months = bought[bound].row.term === "3yr" ? 3 * MONTHS_PER_YEAR : MONTHS_PER_YEAR;
    const rule = formula(`{hourly price} × {hours per month} × ${months} months, to the cent`);
    return figure("Upfront (CapEx)", "USD", rule, unitPrice[bound], quantity[bound]);
  });
}
