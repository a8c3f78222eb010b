// Breaks a chosen cloud instance into billable items (compute hours, volume capacity, IOPS and boot disk) and prices
// them.

import {HOURS_PER_MONTH, MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, type LowPlanHigh, type LowPlanHighKey} from "../../common/engine/estimates.js";
import {type Formula, formula} from "../../common/engine/formula.js";
import {GB_PER_GIB} from "../../common/engine/formula-compiler.js";
import {createValueCitingTableCell, figure, type ModelValue} from "../../common/engine/value.js";
import {getPriceTablePath} from "../../inputs/catalog/price-books.js";
import type {PriceRow} from "../../inputs/catalog/price-schemas.js";
import {type BomLineMachines, getNodeOrInstanceCount} from "../base/bill.js";
import {formatOrderableDiskExpression} from "./disk-size.js";
import {
  type CloudRegionOfferings,
  computeQuantityInPriceTier,
  getBootDiskGB,
  type InstanceRequirements,
  type PricedInstanceType,
  type PricedInstanceWithDisks,
  type PricedVolume,
  type SelectedCloudDisk
} from "./instances.js";
import {
  attributeCostToBomLine,
  type CostCategory,
  createCostLine,
  getEffectivePriceWithCitation,
  type RateContext,
  type TraceableCostLine
} from "./pricing.js";
import {computeMinVolumeGiB} from "./volume-performance.js";

/**
 * One item that a cloud bills for an instance, such as compute hours or volume capacity, with the formula for its
 * quantity.
 */
export interface CloudInstanceCharge {
  /**
   * The item's name, such as "compute", "capacity" or "iops". It is unique per BOM line and is the suffix of the cost
   * line's ID.
   */
  readonly part: string;
  readonly kind: CostCategory;
  readonly row: PriceRow;
  readonly offer?: PricedInstanceType;
  /** The amount billed per node each month, in the price's unit: instance hours, GiB, IOPS or whole disks. */
  readonly quantityPerNode: number;
  /**
   * The formula for the amount billed for all nodes, such as nodes × 730 hours. Its first operand is the node count.
   */
  readonly rule: Formula;
  /** The disk requirements to pass to the `rule` formula after the node count, in order. */
  readonly terms: readonly ("storageGB" | "systemGB" | "iops")[];
}

type Tier = Pick<PriceRow, "above" | "upTo">;

/** Returns formula text for the part of a quantity within a price tier, such as "max(0, min(x, 500) − 100)". */
const formatTierOperand = (quantity: string, {above, upTo}: Tier) => {
  const capped = upTo === null ? quantity : `min(${quantity}, ${upTo})`;
  return above === 0 ? capped : `max(0, ${capped} − ${above})`;
};

/** Builds the formula for a total billed amount: nodes × instances per node (`parts`) × `quantity` per instance. */
const perMachineFormula = (parts: number, ...quantity: string[]) =>
  formula(["{instances}", ...(parts === 1 ? [] : [`${parts} parts`]), ...quantity].join(" × "));

/** Returns formula text that divides a named operand by `parts`, such as "{IOPS} / 2", or "{IOPS}" for one part. */
export const formatDivisionExpression = (name: string, parts: number): string =>
  parts === 1 ? `{${name}}` : `{${name}} / ${parts}`;

/** Returns the formula text that converts GB to whole GiB and applies a minimum volume size. */
export const formatGbToVolumeGiBExpression = (minGiB: number, gb: string): string =>
  `max(${minGiB}, ceil(${gb} / ${GB_PER_GIB}))`;

/** Lists the items on the cloud bill for one node: instance hours, data disk and boot disk. */
export function listCloudInstanceCharges(
  candidate: PricedInstanceWithDisks,
  need: InstanceRequirements,
  market: CloudRegionOfferings
): CloudInstanceCharge[] {
  const offer = market.offers.find(({shape}) => shape.instance === candidate.instance);
  if (!offer) return [];

  const {parts, disk, system} = candidate;
  const rule = perMachineFormula(parts, `${HOURS_PER_MONTH} h`);
  const findVolume = (choice: SelectedCloudDisk | null) => market.volumes.find(({name}) => name === choice?.volume);
  const volume = findVolume(disk);
  const boot = findVolume(system);

  return [
    {
      part: "compute",
      kind: "compute",
      row: offer.row,
      offer,
      quantityPerNode: parts * HOURS_PER_MONTH,
      rule,
      terms: []
    },
    ...(volume ? listDataDiskPurchases(volume, candidate, need) : []),
    ...(boot && system ? listBootDiskPurchases(boot, system, parts) : [])
  ];
}

function listBootDiskPurchases(
  volume: PricedVolume,
  {sizeGiB}: SelectedCloudDisk,
  parts: number
): CloudInstanceCharge[] {
  if (volume.disk.length)
    return buildTierPurchases("system", volume.disk, () => ({
      quantityPerNode: parts,
      rule: perMachineFormula(parts),
      terms: []
    }));
  const size = formatGbToVolumeGiBExpression(volume.volume.minGiB, "{boot disk GB}");
  return buildTierPurchases("system", volume.capacity, (row) => ({
    quantityPerNode: parts * computeQuantityInPriceTier(sizeGiB, row),
    rule: perMachineFormula(parts, formatTierOperand(formatOrderableDiskExpression(size), row)),
    terms: ["systemGB"]
  }));
}

function listDataDiskPurchases(
  volume: PricedVolume,
  {parts, disk}: PricedInstanceWithDisks,
  need: InstanceRequirements
): CloudInstanceCharge[] {
  if (volume.disk.length)
    return buildTierPurchases("disk", volume.disk, () => ({
      quantityPerNode: parts,
      rule: perMachineFormula(parts),
      terms: []
    }));
  const size = formatGbToVolumeGiBExpression(
    computeMinVolumeGiB(need, volume.volume, parts) ?? 0,
    formatDivisionExpression("storage in GB", parts)
  );
  const capacity = buildTierPurchases("capacity", volume.capacity, (row) => ({
    quantityPerNode: parts * computeQuantityInPriceTier(disk.sizeGiB, row),
    rule: perMachineFormula(parts, formatTierOperand(formatOrderableDiskExpression(size), row)),
    terms: ["storageGB"]
  }));
  if (disk.extraIops === 0) return capacity;

  const iops = buildTierPurchases("iops", volume.iops, (row) => ({
    quantityPerNode: parts * computeQuantityInPriceTier((need.iops ?? 0) / parts, row),
    rule: perMachineFormula(parts, formatTierOperand(formatDivisionExpression("IOPS per instance", parts), row)),
    terms: ["iops"]
  }));
  return [...capacity, ...iops];
}

/**
 * Builds one disk charge for each volume pricing tier in `rows` that the usage reaches. The charges are named like
 * "iops", "iops-tier-1" and "iops-tier-2".
 */
function buildTierPurchases(
  itemName: string,
  rows: readonly PriceRow[],
  purchase: (row: PriceRow) => Omit<CloudInstanceCharge, "part" | "kind" | "row">
): CloudInstanceCharge[] {
  return rows
    .map(
      (row, tier): CloudInstanceCharge => ({
        part: tier ? `${itemName}-tier-${tier}` : itemName,
        kind: "block",
        row,
        ...purchase(row)
      })
    )
    .filter(({quantityPerNode}) => quantityPerNode > 0);
}

/**
 * Returns the low, planned or high estimate of a BOM line's node count, or its replica count if the line describes
 * pods.
 */
export function getBomLineNodeCount(line: BomLineMachines, bound: LowPlanHighKey): ModelValue {
  return getNodeOrInstanceCount(line)[bound];
}

/**
 * Builds one cost line for each billable item of a BOM line, with low, planned and high amounts.
 *
 * The high estimate may use a larger instance or disk than the planned one. An item that only the high estimate needs,
 * such as an extra volume or price tier, has a quantity of 0 in the other estimates.
 */
export function priceCloudInstanceCharges(
  line: BomLineMachines,
  bought: LowPlanHigh<readonly CloudInstanceCharge[]>,
  pricing: RateContext
): TraceableCostLine[] {
  const parts = new Set([...bought.plan, ...bought.high, ...bought.low].map(({part: itemName}) => itemName));
  return Array.from(parts, (itemName) => {
    const at = (bound: LowPlanHighKey) => bought[bound].find((purchase) => purchase.part === itemName);
    const template = (at("plan") ?? at("high") ?? at("low")) as CloudInstanceCharge;
    const fallback = at("plan") ?? withZeroQuantity(template);
    const purchases = buildLowPlanHigh((bound) => at(bound) ?? fallback);
    return pricePurchase(line, purchases, pricing);
  });
}

const zeroQuantity = formula("{machines} × 0");

function withZeroQuantity(purchase: CloudInstanceCharge): CloudInstanceCharge {
  return {...purchase, quantityPerNode: 0, rule: zeroQuantity, terms: []};
}

function pricePurchase(
  line: BomLineMachines,
  bought: LowPlanHigh<CloudInstanceCharge>,
  pricing: RateContext
): TraceableCostLine {
  const {part: itemName, kind, row} = bought.plan;
  const identity = {
    ...attributeCostToBomLine(line, itemName, kind),
    item: row.item,
    priceId: row.id,
    unit: row.unit.replace("USD/", "")
  };
  const price = computeUnitPrice(bought.plan, pricing);
  const unitPrice = buildLowPlanHigh((bound) =>
    bought[bound].row === row ? price : computeUnitPrice(bought[bound], pricing)
  );
  const quantity = buildLowPlanHigh((bound) => {
    const {row, rule, terms} = bought[bound];
    const operands = {systemGB: getBootDiskGB(pricing.catalog), iops: line.iops, storageGB: line.storageGB[bound]};
    return figure(
      row.item,
      identity.unit,
      rule,
      getBomLineNodeCount(line, bound),
      ...terms.flatMap((term) => operands[term] ?? [])
    );
  });
  return createCostLine(identity, unitPrice, quantity, row, pricing, computeUpfront(bought, unitPrice, quantity));
}

function computeUnitPrice({row, offer}: CloudInstanceCharge, pricing: RateContext): ModelValue {
  const price = getEffectivePriceWithCitation(row, pricing);
  if (!offer?.discounted) return price;
  const {book} = pricing;
  const label = `Price of ${row.item} in ${row.region} with sustained use discount`;
  const discount = createValueCitingTableCell(getPriceTablePath(book.id, "shapes"), offer.shape, "sustainedUse");
  return figure(label, row.unit)`{price}${price} × (1 − {discount}${discount})`;
}

/**
 * Returns the low, planned and high prepayment for a cloud commitment in USD, or `null` if the planned instance is paid
 * monthly. A low or high estimate whose instance is paid monthly uses the planned prepayment.
 */
function computeUpfront(
  bought: LowPlanHigh<CloudInstanceCharge>,
  unitPrice: LowPlanHigh<ModelValue>,
  quantity: LowPlanHigh<ModelValue>
): LowPlanHigh<ModelValue> | null {
  if (!bought.plan.row.allUpfront) return null;
  return buildLowPlanHigh((end) => {
    const bound = bought[end].row.allUpfront ? end : "plan";
    const months = bought[bound].row.term === "3yr" ? 3 * MONTHS_PER_YEAR : MONTHS_PER_YEAR;
    const rule = formula(`{hourly price} × {hours per month} × ${months} months, to the cent`);
    return figure("Upfront (CapEx)", "USD", rule, unitPrice[bound], quantity[bound]);
  });
}
