// Lists the approved orders that have not arrived yet. The forecast counts their hardware as owned, so they are shown
// next to the ledger and are never part of it.

import {max, sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../../common/engine/common-formulas.js";
import {memoize} from "../../../common/engine/memoize.js";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {
  type Approval,
  type ApprovedItem,
  type ApprovedOrder,
  getOwnedHardware,
  hasRunningPools
} from "../../../inputs/scenario/approval.js";
import {listCustomVmSizes} from "../../../inputs/scenario/vm-sizes.js";
import {listOwnedServers} from "../../../model/cost/owned-servers.js";
import {computeDeliveryDate} from "../../../model/fleet/projection.js";
import {getPlanOrigin} from "../../../model/plan/origin.js";
import type {Plan} from "../../../model/plan/plan.js";
import {countLicenses} from "../../bom/license-counts.js";
import {type FirstOrder, listPurchases, type Purchase} from "../../bom/purchases.js";
import type {GrowthForecast} from "../forecast.js";
import {roundToNearestCent} from "../prepayments.js";
import {locateInCloud} from "./cloud-resources.js";
import {
  isUsedUp,
  isVmOnServer,
  type OrderItem,
  type OrderItemKind,
  type Product,
  roundQuantity,
  type UndatedItem
} from "./item.js";
import {addDates, hasLeadTime, waitForServers} from "./ledger.js";
import {getOrder, type Ledger, listOrders} from "./schedule.js";

export interface PendingOrder extends Omit<ApprovedOrder, "order"> {
  /** The start of the approved plan, or the end of the lead time if that is later. */
  readonly delivery: string;
  readonly items: readonly OrderItem[];
}

/** Lists the approved orders whose delivery date has not passed, oldest first. An undated order counts as delivered. */
export const listPendingOrders = memoize((ledger: Ledger): PendingOrder[] => {
  const {scenario, today} = ledger.growth;
  const {approved} = scenario;
  if (!approved || approved.isUndated) return [];

  const listsOtherServers = !isSameData(listOwnedServers(scenario), listOwnedServers({...scenario, ownHosts: {}}));
  const isCorrected = listsOtherServers || getOwnedHardware(scenario) !== approved.design;
  return [...(approved.undelivered ?? []), approved].flatMap(({date, start, order, licenses, isFirst}) => {
    const restored = order.map((item) => repriceLicense(restoreItem(item, approved, ledger.current), ledger));
    const arrival = restored.some(hasLeadTime) ? computeDeliveryDate({...scenario, priceBook: "onprem"}, date) : date;
    const delivery = max([arrival, start]) ?? start;
    const items = (isCorrected ? restored.flatMap((item) => applyCorrection(item, ledger)) : restored).map(
      (item): OrderItem => ({...addDates(item, 0, {...ledger.growth, start, today: date}), approval: {date, delivery}})
    );
    if (today > delivery || !items.some((item) => item.quantity > 0 && !isVmOnServer(item))) return [];
    return {
      date,
      start,
      delivery,
      items: waitForServers(items),
      isFirst: isFirst ?? startsEmpty(approved, restored),
      ...(licenses && {licenses})
    };
  });
});

export const listPendingItems = (ledger: Ledger): OrderItem[] => listPendingOrders(ledger).flatMap(({items}) => items);

export type License = Pick<ApprovedItem, "name" | "specification" | "unit" | "quantity">;

/**
 * Lists the platform licenses of an approved order. An approval from before 0.6.0 records none. If it is the first, it
 * bought all that the user has.
 */
export function listApprovedPlatformLicenses(order: PendingOrder, purchases: readonly Purchase[]): readonly License[] {
  const isOwned = ({kind, owned}: Purchase) =>
    owned > 0 && (kind === "management-license" || kind === "workload-license");
  const owned = order.isFirst ? purchases.filter(isOwned) : [];
  return order.licenses ?? owned.map((license) => ({...license, quantity: license.owned}));
}

/**
 * Lists the approved items with what their vendors charge, as the purchase list does. That includes the management
 * plane's priced licenses, and excludes running costs such as power, which nobody orders.
 */
export function listApprovedCharges(ledger: Ledger): OrderItem[] {
  return listPendingOrders(ledger).flatMap((order) => {
    const purchases = listPurchases(ledger.plan, getPlanOrigin(ledger.current).catalog);
    const {date, start, delivery, items} = order;
    const licenses = listApprovedPlatformLicenses(order, purchases).flatMap(({name, specification, unit, quantity}) => {
      const {kind, unitPrice} = purchases.find((other) => other.name === name && other.unit === unit) ?? {};
      if (kind !== "management-license" || !unitPrice) return [];

      const monthly = roundToNearestCent((unitPrice * quantity) / MONTHS_PER_YEAR);
      const license = {name, specification, unit, quantity, region: "", total: undefined, upfront: 0, monthly};
      const dated = addDates({...license, kind: "license"}, 0, {...ledger.growth, start, today: date});
      return {...dated, approval: {date, delivery}};
    });
    return [...items.map((item) => (isBilledMonthly(item, ledger) ? item : {...item, monthly: 0})), ...licenses];
  });
}

/** On premises, only licenses and VMs from the user's list of sizes are. Other monthly amounts are running costs. */
function isBilledMonthly({kind, cloudRegion}: OrderItem, {growth}: Ledger): boolean {
  if (cloudRegion !== undefined || kind === "license") return true;
  return kind !== "server" && kind !== "drives" && listCustomVmSizes(growth.scenario.vmSizes).length > 0;
}

/** Returns whether an item is a product. An item from before 0.6.0 has no node pool, and a shorter specification. */
export function isItemOf(item: Product, product: Product): boolean {
  return (
    item.kind === product.kind &&
    item.name === product.name &&
    item.region === product.region &&
    (!item.role || item.role === product.role) &&
    `, ${product.specification},`.includes(`, ${item.specification},`)
  );
}

/** Leaves out what the user removed from the approved hardware, because the ledger orders that again. */
function applyCorrection(item: UndatedItem, {installed}: Ledger): UndatedItem | [] {
  if (isUsedUp(item)) return item;

  const held = sum(installed, ({product, quantity}) => (isItemOf(item, product) ? quantity : 0));
  if (item.quantity < 0) return held > (item.total ?? 0) ? [] : item;

  const missing = (item.total ?? item.quantity) - held;
  if (missing <= 0) return item;

  const quantity = roundQuantity(item.quantity - missing);
  const scale = (usd: number) => roundToNearestCent((usd * quantity) / item.quantity);
  return quantity > 0
    ? {...item, quantity, total: held, upfront: scale(item.upfront), monthly: scale(item.monthly)}
    : [];
}

/** A license is a subscription, so a price that is entered after an approval corrects it, as it does the TCO. */
function repriceLicense(item: UndatedItem, {current}: Ledger): UndatedItem {
  if (item.kind !== "license") return item;
  const {unitPrice} =
    listPurchases(current, getPlanOrigin(current).catalog).find(({kind}) => kind === "hypervisor-license") ?? {};
  if (!unitPrice) return item;

  const {priceNote: _, ...priced} = item;
  return {...priced, monthly: roundToNearestCent((unitPrice * item.quantity) / MONTHS_PER_YEAR)};
}

/** Completes a recorded item. One from before 0.6.0 has only its name, quantity and upfront price. */
function restoreItem(item: ApprovedItem, {design}: Approval, plan: Plan): UndatedItem {
  const [, vcpu, memoryGiB] = /([\d.]+) vCPU ([\d.]+) GiB RAM/.exec(item.specification.replaceAll(",", "")) ?? [];
  const kind = item.kind ?? inferKind(item);
  const restored = {
    total: undefined,
    monthly: 0,
    ...item,
    kind,
    ...(vcpu && {size: {vcpu: Number(vcpu), memoryGiB: Number(memoryGiB)}})
  };
  if (item.kind) return restored;

  if (kind === "server") return {...restored, total: design.hosts.find(({region}) => region === item.region)?.count};
  const isInCloud = ["instance", "volume", "service", "commitment"].includes(kind);
  return isInCloud ? {...restored, ...locateInCloud(item.region, plan)} : restored;
}

const kindsByUnit = new Map<string, OrderItemKind>([
  ["servers", "server"],
  ["hosts", "server"],
  ["sets", "drives"],
  ["cores", "license"],
  ["instances", "instance"],
  ["VMs", "vm"],
  ["nodes", "node"],
  ["TB", "objectTB"]
]);

function inferKind({name, specification, unit}: ApprovedItem): OrderItemKind {
  if (specification === "Cost that you entered") return "one-time";
  if (unit === "vCPU") return name === "CPU" ? "vcpu" : "commitment";
  if (unit === "GiB") return name === "RAM" ? "memoryGiB" : name === "Disk" ? "diskGiB" : "volume";
  return kindsByUnit.get(unit) ?? "service";
}

function startsEmpty({ownedBefore, design}: Approval, items: readonly UndatedItem[]): boolean {
  return (
    !ownedBefore && !design.clusters.some(hasRunningPools) && items.every(({quantity, total = 0}) => total <= quantity)
  );
}

/** Returns the first order, with the licenses for the first period's nodes. */
export function getFirstOrder(forecast: GrowthForecast): FirstOrder {
  return {
    items: getOrder(forecast, 0),
    approved: listPendingItems(forecast),
    due: listOrders(forecast)
      .flatMap(({month, isDue, items}) => (month > 0 && isDue ? items : []))
      .filter(({kind, quantity}) => quantity > 0 && (kind === "server" || kind === "drives")),
    ...countLicenses(forecast.periods[0].plan, forecast.catalog)
  };
}
