// Tracks what a growing fleet owns: the servers and cloud commitments that are paid for over a term, and the hardware
// inventory that each month's plan requires.

import {group, rollup, sum} from "d3-array";
import {HOURS_PER_MONTH} from "../../common/engine/common-formulas.js";
import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {GB_PER_GIB, roundToCents} from "../../common/engine/formula-compiler.js";
import {memoize} from "../../common/engine/memoize.js";
import type {PriceBook} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {BomComponentRole} from "../../inputs/catalog/vocabulary.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import type {PlanBomLine} from "../../model/base/bill.js";
import {getHostRegion} from "../../model/base/host-region.js";
import {findPriceRegionMapping, getCloudRegionToDeployIn} from "../../model/base/price-regions.js";
import {
  type CostLineItem,
  commitmentTermMonths,
  getPrepaidTermMonths,
  isObjectStorageColocatedWithVms,
  type PlanCostBreakdown
} from "../../model/cost/cost.js";
import {computeTotalDiskGiB} from "../../model/cost/disk-size.js";
import {checkExistingHostCapacityByRegion, hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import {selectItems} from "../../model/cost/line-items.js";
import {getRegionCatalog} from "../../model/cost/pricing.js";
import type {VmsProvisionedForBomLine} from "../../model/cost/purchase-summary.js";
import {isProvidedByManagedService, type Plan} from "../../model/plan/plan.js";
import {isOnExistingHosts} from "../../notices/headline.js";
import {isFleetSmallerOrEqual, type MonthlyFleetSize} from "./fleet.js";

/** The servers and cloud commitments, such as reserved instances, that one month's plan requires. */
export interface MonthlyServerAndCommitmentNeeds {
  readonly fleet: Pick<MonthlyFleetSize, "clusters" | "machines">;
  readonly assets: readonly ServerOrCloudCommitment[];
  /** The number of months, including this one, that a purchase in this month must cover. */
  readonly monthsCovered: number;
}

/** Servers or cloud commitments that were bought together. `ends` is the first month after they expire. */
interface Lot extends ServerOrCloudCommitment {
  readonly ends: number;
}

/** The cost of servers and cloud commitments in one month. All amounts are in USD. */
export interface MonthlyServerAndCommitmentCost {
  /** The monthly cost of unused servers and commitments: the cost of all that are owned, minus those required. */
  readonly idle: number;
  /** This month's amortized portion of all prepayments for servers and commitments, in USD. */
  readonly share: number;
  /**
   * The USD added to the last month of a prepaid term so that the rounded monthly amounts total the prepayment. `share`
   * already includes it.
   */
  readonly rounding: number;
  /** The prepayment for additional servers and cloud commitments. */
  readonly purchased: number;
  /** The prepayment for servers and cloud commitments that replace expired ones. */
  readonly renewed: number;
  /** The servers and cloud commitments added this month, excluding replacements for expired ones. */
  readonly newAssets: readonly ServerOrCloudCommitment[];
  readonly renewedAssets: readonly ServerOrCloudCommitment[];
}

/**
 * Computes the cost of servers and cloud commitments (assets) for each month. Missing assets are bought when the fleet
 * grows or existing assets expire. Assets are never returned or exchanged early.
 */
export function computeServerAndCommitmentCosts(
  months: readonly MonthlyServerAndCommitmentNeeds[]
): MonthlyServerAndCommitmentCost[] {
  let lots: readonly Lot[] = [];
  let lastPurchase: MonthlyServerAndCommitmentNeeds | undefined;
  return months.map((current, month) => {
    const ended = lots.filter(({ends}) => ends <= month);
    lots = lots.filter(({ends}) => ends > month);

    const keepsAssets =
      lastPurchase &&
      isFleetSmallerOrEqual(current.fleet, lastPurchase.fleet) &&
      !findMissingAssets(lastPurchase.assets, lots).length;
    // Only hardware has a lead time, so commitments are never bought ahead.
    const needed = months
      .slice(month, month + current.monthsCovered)
      .flatMap(({assets}, ahead) => (ahead ? assets.filter(isHardwareAsset) : assets));
    const purchases = keepsAssets ? [] : findMissingAssets(needed, lots);
    if (!keepsAssets) lastPurchase = current;
    lots = [...lots, ...purchases.map((asset) => ({...asset, ends: month + asset.termMonths}))];

    const newAssets = findMissingAssets(purchases, ended);
    const purchased = sumUsd(newAssets, "upfrontPerUnit");
    const prepaid = lots.filter(({upfrontPerUnit}) => upfrontPerUnit > 0);
    const rounding = computeRoundingCorrection(prepaid.filter(({ends}) => ends === month + 1));
    return {
      idle: computeIdleCost(lots, current.assets),
      share: roundToNearestCent(sumUsd(prepaid, "monthlyPerUnit") + rounding),
      rounding,
      purchased,
      renewed: roundToNearestCent(sumUsd(purchases, "upfrontPerUnit") - purchased),
      newAssets,
      renewedAssets: findMissingAssets(purchases, newAssets)
    };
  });
}

function computeRoundingCorrection(lots: readonly Lot[]): number {
  const shares = sum(lots, (lot) => lot.termMonths * sumUsd([lot], "monthlyPerUnit"));
  return roundToNearestCent(sumUsd(lots, "upfrontPerUnit") - shares);
}

/**
 * Returns the servers and cloud commitments to buy: for each kind, the largest quantity in `needed` minus the quantity
 * in `available`.
 */
function findMissingAssets(
  needed: readonly ServerOrCloudCommitment[],
  available: readonly ServerOrCloudCommitment[]
): ServerOrCloudCommitment[] {
  return Array.from(group(needed, ({kind}) => kind).values()).flatMap((assets) => {
    const largest = assets.reduce((a, b) => (b.units > a.units ? b : a));
    const units = largest.units - countUnits(largest.kind, available);
    return units > 0 ? [{...largest, units}] : [];
  });
}

/** Rounds a USD amount, which may be negative, to two decimals. */
export const roundToNearestCent = (usd: number): number => Math.round(usd * 100) / 100;

function computeIdleCost(
  lots: readonly ServerOrCloudCommitment[],
  required: readonly ServerOrCloudCommitment[]
): number {
  const kinds = new Map([...lots, ...required].map((asset) => [asset.kind, asset]));
  const surplusCost = ({kind, monthlyPerUnit}: ServerOrCloudCommitment) =>
    (countUnits(kind, lots) - countUnits(kind, required)) * monthlyPerUnit;
  return roundToNearestCent(sum(kinds.values(), surplusCost));
}

function countUnits(kind: string, assets: readonly ServerOrCloudCommitment[]): number {
  return sum(assets, (asset) => (asset.kind === kind ? asset.units : 0));
}

/**
 * Sums the monthly or upfront cost of servers and cloud commitments in USD. Each is rounded to cents first, so that the
 * monthly amortization adds up to the prepayments.
 */
function sumUsd(assets: readonly ServerOrCloudCommitment[], costKey: "monthlyPerUnit" | "upfrontPerUnit"): number {
  return roundToNearestCent(sum(assets, (asset) => roundToCents(asset.units * asset[costKey])));
}

/** Servers or a cloud commitment, paid for over a fixed period whether or not they are used. */
export interface ServerOrCloudCommitment {
  /** A key that is equal for interchangeable servers or commitments, such as "hosts/REGION" or "REGION/FAMILY/TERM". */
  readonly kind: string;
  /** The region, under the cloud provider's name for it. */
  readonly region: string;
  /** The instance family, such as m6a, or `hosts` or `drives` for on-premises hardware. */
  readonly family: string;
  readonly termMonths: number;
  /** The number of servers, or the committed vCPU. */
  readonly units: number;
  /** The amortized monthly cost of one unit, in USD. */
  readonly monthlyPerUnit: number;
  /** The prepayment for one unit at the start of the term, in USD. */
  readonly upfrontPerUnit: number;
}

/** Returns whether an asset is a server or its drives, as opposed to a cloud commitment. */
export const isHardwareAsset = ({family}: ServerOrCloudCommitment): boolean =>
  family === "hosts" || family === "drives";

type AssetLine = Omit<ServerOrCloudCommitment, "monthlyPerUnit" | "upfrontPerUnit"> &
  Pick<CostLineItem, "month" | "upfront">;

/**
 * Lists the servers and cloud commitments in a plan's cost. A commitment is counted in vCPU and covers every size of
 * one instance family in one region. It cannot move to another family, because the prices are for non-exchangeable
 * commitments.
 * https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/apply_ri.html
 * https://learn.microsoft.com/azure/cost-management-billing/reservations/exchange-and-refund-azure-reservations
 */
export function listServersAndCloudCommitments(
  cost: PlanCostBreakdown | undefined,
  scenario: Scenario,
  catalog: Catalog
): ServerOrCloudCommitment[] {
  if (!cost) return [];
  const lines = cost.lines.flatMap((line) => {
    const book = getRegionCatalog(line.region, scenario, catalog).prices;
    return (book && toAssetLine(line, cost, scenario, book)) ?? [];
  });
  const kinds = rollup(lines, mergeAssetLines, ({kind}) => kind);
  return [...kinds.values()].flatMap((asset) => (asset && asset.units > 0 ? [asset] : []));
}

/**
 * Lists the hosts that must be bought because a plan does not fit on the existing hosts. Their monthly cost is 0,
 * because the plan's cost already includes all the host capacity that it uses.
 */
export function listExtraHostsToBuy(plan: Plan, catalog: Catalog): ServerOrCloudCommitment[] {
  const permanent = {family: "hosts", termMonths: Number.POSITIVE_INFINITY, monthlyPerUnit: 0};
  return checkExistingHostCapacityByRegion(plan, catalog).flatMap(({region, more: added, usd}) =>
    added ? {...permanent, kind: `hosts/${region}`, region, units: added, upfrontPerUnit: usd} : []
  );
}

function mergeAssetLines(lines: readonly AssetLine[]): ServerOrCloudCommitment | undefined {
  const [first] = lines;
  if (!first) return undefined;
  const {kind, region, family, termMonths} = first;
  const units = sum(lines, (line) => line.units);
  const month = sum(lines, (line) => line.month.plan);
  const upfront = sum(lines, (line) => line.upfront?.plan ?? 0);
  return {kind, region, family, termMonths, units, monthlyPerUnit: month / units, upfrontPerUnit: upfront / units};
}

function toAssetLine(
  line: CostLineItem,
  {places, hosts}: PlanCostBreakdown,
  scenario: Scenario,
  book: PriceBook
): AssetLine | undefined {
  const {kind, region, quantity, month, upfront} = line;
  if (kind === "server" || kind === "drives") {
    const termMonths = getPrepaidTermMonths(scenario, book);
    const family = kind === "server" ? "hosts" : "drives";
    const model = hosts[0]?.server;
    return {
      kind: [family, region, model].filter(Boolean).join("/"),
      region,
      family,
      termMonths,
      units: quantity.plan,
      month,
      upfront
    };
  }
  if (kind !== "compute") return undefined;

  const {prices, shapes} = indexPriceBook(book);
  const price = prices.get(line.priceId);
  const shape = shapes.get(line.item);
  const termMonths = price?.term ? commitmentTermMonths[price.term] : undefined;
  if (!price || !shape || termMonths === undefined) return undefined;

  const machines = Math.round(quantity.plan / HOURS_PER_MONTH);
  const place = findPriceRegionMapping(places, region);
  const cloudRegion = place ? getCloudRegionToDeployIn(place) : price.region;
  return {
    kind: `${cloudRegion}/${shape.family}/${price.term}`,
    region: cloudRegion,
    family: shape.family,
    termMonths,
    units: machines * shape.vcpu,
    month,
    upfront
  };
}

const indexPriceBook = memoize(({instances, shapes}: PriceBook) => ({
  prices: new Map(instances.map((row) => [row.id, row])),
  shapes: new Map(shapes.map((shape) => [shape.instance, shape]))
}));

/** The resources that a hardware inventory counts: nodes, vCPU, memory, disk and object storage. */
export const hardwareResourceNames = ["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const;
/** The name of a resource that a hardware inventory counts, such as "vcpu". */
export type HardwareResourceName = (typeof hardwareResourceNames)[number];
/** An amount of nodes, vCPU, memory, disk and object storage. */
export type HardwareResourceQuantities = Readonly<Record<HardwareResourceName, number>>;

/**
 * The total resources of one node role in one region. In a cloud, they are the sizes of the selected instance types.
 */
export interface NodePoolResourceTotals extends HardwareResourceQuantities {
  readonly region: string;
  /** The region whose hardware runs the role. It differs from `region` only for the global tier. */
  readonly hostRegion: string;
  readonly role: BomComponentRole;
}

/** The hardware that a plan requires, or that has been acquired up to some month. */
export interface HardwareInventory {
  /** The resources of each role, keyed by "region/role". */
  readonly roles: ReadonlyMap<string, NodePoolResourceTotals>;
  /** The number of purchased servers in each region, or `undefined` in a cloud or without prices. */
  readonly hosts: ReadonlyMap<string, number> | undefined;
  /** The model of the purchased servers. Servers of another model are replaced instead of extended. */
  readonly serverModel?: string | undefined;
  /** The number of servers with hard drives in each region. */
  readonly drives: ReadonlyMap<string, number>;
  /** The disk space reserved in each region, with disks rounded up as in the BOM. It is empty unless `isReserved`. */
  readonly diskGiB: ReadonlyMap<string, number>;
  /** Whether the inventory is capacity that is reserved on existing hosts. */
  readonly isReserved: boolean;
  /**
   * The resources whose shortage triggers a purchase or reservation.
   * - With purchased servers, only external object storage is listed, because `hosts` tracks the rest.
   * - In a cloud, storage is omitted, because it grows on demand.
   * - On existing hosts, storage is omitted, because it is reserved along with CPU and memory.
   */
  readonly countedResources: readonly HardwareResourceName[];
}

/** A quantity of zero for every inventory resource. */
export const zeroHardwareResourceQuantities = buildHardwareResourceQuantities(() => 0);

/**
 * Returns the hardware that a plan requires. Cloud instances count at their full size, which may exceed the demand.
 * The result is cached, because capacity searches compare one plan with several inventories.
 */
export const getHardwareRequiredByPlan = memoize(computeRequiredInventory);

function computeRequiredInventory(plan: Plan, catalog: Catalog): HardwareInventory {
  const {cost} = plan;
  // A hybrid fleet with hardware on premises orders only that hardware ahead. Its cloud instances follow each month's plan.
  const isRentedAlongside = (region: string) =>
    cost?.priceBook === "onprem" && getRegionPriceBookId(region, plan.scenario) !== "onprem";
  const items = selectItems(plan.lineItems, "hardware").filter(
    ({required}) => !isProvidedByManagedService(required, plan) && !isRentedAlongside(required.region)
  );
  const isReserved = cost !== undefined && isOnExistingHosts(cost);
  const isOnNewServers = cost?.priceBook === "onprem" && !isReserved;
  const roles = new Map<string, NodePoolResourceTotals>();

  for (const item of items) {
    const {region, role} = item.required;
    const key = `${region}/${role}`;
    const before = roles.get(key) ?? zeroHardwareResourceQuantities;
    const added = getLineResources(item.required, isOnNewServers ? undefined : item.machines);
    roles.set(key, {
      region,
      hostRegion: getHostRegion(region, plan.scenario),
      role,
      nodes: before.nodes + added.nodes,
      vcpu: before.vcpu + added.vcpu,
      memoryGiB: before.memoryGiB + added.memoryGiB,
      storageGB: before.storageGB + added.storageGB,
      objectTB: before.objectTB + added.objectTB
    });
  }

  const counts = [
    ...(cost?.hosts.map(({region, hosts}) => [region, hosts.plan] as const) ?? []),
    ...checkExistingHostCapacityByRegion(plan, catalog).map(({region, more: added}) => [region, added] as const)
  ];
  return {
    roles,
    hosts: cost?.priceBook === "onprem" ? new Map(counts) : undefined,
    serverModel: cost?.hosts[0]?.server,
    drives: new Map(cost?.hosts.map(({region, drives}) => [region, drives.plan])),
    diskGiB: rollup(isReserved ? items.flatMap(({machines}) => machines ?? []) : [], computeTotalDiskGiB, ({region}) =>
      getHostRegion(region, plan.scenario)
    ),
    isReserved,
    countedResources: selectCountedResources(plan, isReserved)
  };
}

function selectCountedResources({cost, scenario}: Plan, isReserved: boolean): readonly HardwareResourceName[] {
  if (!cost) return hardwareResourceNames;
  if (cost.priceBook !== "onprem") return ["nodes", "vcpu", "memoryGiB"];
  if (isReserved) return hasExistingHostInventory(scenario) ? [] : ["vcpu", "memoryGiB"];
  return isObjectStorageColocatedWithVms(cost) ? [] : ["objectTB"];
}

function getLineResources(
  {nodes, total, objectTB: bucket}: PlanBomLine,
  instances: VmsProvisionedForBomLine | undefined
): HardwareResourceQuantities {
  const objectTB = bucket?.plan ?? 0;
  if (!instances) {
    const {vcpu, memoryGiB, storageGB} = total;
    return {nodes: nodes.plan, vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: storageGB.plan, objectTB};
  }
  const {count, vcpu, memoryGiB, disk, systemDisk} = instances;
  return {
    nodes: count.plan,
    vcpu: count.plan * vcpu.plan,
    memoryGiB: count.plan * memoryGiB.plan,
    storageGB: Math.round(count.plan * ((disk?.sizeGiB.plan ?? 0) + (systemDisk?.sizeGiB ?? 0)) * GB_PER_GIB),
    objectTB
  };
}

/**
 * Returns the larger quantity of each resource in an earlier inventory `a` and a later one `b`. Quantities are compared
 * per node role, except that capacity reserved on existing hosts is compared per region, because roles share it.
 */
export function mergeInventoriesByMaxQuantity(a: HardwareInventory, b: HardwareInventory): HardwareInventory {
  const {countedResources: counted, isReserved} = b;
  const before = sumResourcesByHostRegion(a);
  const after = sumResourcesByHostRegion(b);
  const larger = (key: string, region: string, amount: HardwareResourceName) => {
    const earlier = a.roles.get(key)?.[amount] ?? 0;
    const later = b.roles.get(key)?.[amount] ?? 0;
    if (isReserved) return (after.get(region)?.[amount] ?? 0) > (before.get(region)?.[amount] ?? 0) ? later : earlier;
    return Math.max(earlier, later);
  };

  const roles = Array.from(
    new Map([...a.roles, ...b.roles]),
    ([key, holding]) =>
      [
        key,
        {...holding, ...buildHardwareResourceQuantities((amount) => larger(key, holding.hostRegion, amount))}
      ] as const
  );
  const hosts = a.hosts && b.hosts && maxByKey(a.hosts, b.hosts);
  const diskGiB = maxByKey(a.diskGiB, b.diskGiB);
  return {
    roles: new Map(roles),
    hosts,
    serverModel: b.serverModel,
    drives: maxByKey(a.drives, b.drives),
    diskGiB,
    isReserved,
    countedResources: counted
  };
}

/** Sums each resource over all roles and regions of an inventory. */
export function sumInventoryResources({roles}: Pick<HardwareInventory, "roles">): HardwareResourceQuantities {
  return buildHardwareResourceQuantities((amount) => sum(roles.values(), (holding) => holding[amount]));
}

/** Sums each resource over the roles that a region hosts. */
export const sumResourcesByHostRegion = memoize(
  ({roles}: HardwareInventory): ReadonlyMap<string, HardwareResourceQuantities> =>
    rollup(
      roles.values(),
      (holdings) => buildHardwareResourceQuantities((amount) => sum(holdings, (holding) => holding[amount])),
      ({hostRegion}) => hostRegion
    )
);

function maxByKey(a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
  return new Map([...a, ...Array.from(b, ([key, count]) => [key, Math.max(count, a.get(key) ?? 0)] as const)]);
}

/** Returns whether the `installed` hardware lacks any resource, server or drive that is `needed`. */
export function isInventoryInsufficient(installed: HardwareInventory, needed: HardwareInventory): boolean {
  const {hosts, drives, countedResources: counted, isReserved} = needed;
  if (installed.serverModel !== needed.serverModel) return true;

  const lacksResources = (available: HardwareResourceQuantities | undefined, required: HardwareResourceQuantities) =>
    counted.some((amount) => required[amount] > (available?.[amount] ?? 0));
  const getPools = (inventory: HardwareInventory) =>
    isReserved ? sumResourcesByHostRegion(inventory) : inventory.roles;
  const available = getPools(installed);
  if ([...getPools(needed)].some(([key, required]) => lacksResources(available.get(key), required))) return true;

  const exceedsCounts = (counts: ReadonlyMap<string, number> = new Map(), available: typeof counts = new Map()) =>
    [...counts].some(([region, count]) => count > (available.get(region) ?? 0));
  return exceedsCounts(hosts, installed.hosts) || exceedsCounts(drives, installed.drives);
}

/** Builds a set of resource quantities by calling a function for each resource. */
export function buildHardwareResourceQuantities(
  value: (amount: HardwareResourceName) => number
): HardwareResourceQuantities {
  return {
    nodes: value("nodes"),
    vcpu: value("vcpu"),
    memoryGiB: value("memoryGiB"),
    storageGB: value("storageGB"),
    objectTB: value("objectTB")
  };
}

/** One month of a forecast, with its fleet, plan, cost and payments. */
export interface GrowthForecastMonth {
  readonly fleet: MonthlyFleetSize;
  readonly plan: Plan;
  /**
   * The month's amortized cost in USD, including unused servers and commitments, or `undefined` without prices. In the
   * last month of a prepaid term, it also includes a correction for earlier rounding to cents.
   */
  readonly cost: LowPlanHigh | undefined;
  /** The part of `cost` that is for unused servers and commitments. It is 0 without prices. */
  readonly idle: number;
  /** The cost of the part of the plan's metrics bucket that is still empty. It is not billed, so `cost` excludes it. */
  readonly unbilledStorage: number;
  /** The cumulative cost in USD of all earlier months, or `undefined` without prices. */
  readonly spent: LowPlanHigh | undefined;
  readonly paid: MonthlyPayments | undefined;
  /** The additional servers and commitments that are bought in this month. */
  readonly newAssets: readonly ServerOrCloudCommitment[];
  /** The servers and commitments that are bought in this month to replace expired ones. */
  readonly renewedAssets: readonly ServerOrCloudCommitment[];
}

/** The payments of one month, in USD. */
export interface MonthlyPayments {
  /** The one-time payment for additional servers and commitments. */
  readonly purchased: number;
  /** The one-time payment for replacing servers and commitments that have expired. */
  readonly renewed: number;
  /** The recurring payment. */
  readonly byMonth: number;
}

/** Returns whether a plan runs on cloud instances, which can be added and returned in any month. */
export const rentsInstances = ({cost}: Plan): boolean => cost !== undefined && cost.priceBook !== "onprem";

/** Returns the vCPU and memory that a hybrid plan rents in clouds next to its hosts. Both are 0 for any other plan. */
export function sumRentedAlongside({cost, provisioned}: Plan): {vcpu: number; memoryGiB: number} {
  const rented = cost?.priceBook === "onprem" ? (provisioned?.lines.filter(({hosts}) => !hosts) ?? []) : [];
  const total = (key: "vcpu" | "memoryGiB") => sum(rented, (line) => line.count.plan * line[key].plan);
  return {vcpu: total("vcpu"), memoryGiB: total("memoryGiB")};
}
