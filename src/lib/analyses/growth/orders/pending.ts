// Lists the approved orders that have not arrived yet. The forecast counts their hardware as owned, so they are shown
// next to the ledger and are never part of it. Their rows never change: a later correction or price is noted beside them.

import {max, sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../../common/engine/common-formulas.js";
import {memoize} from "../../../common/engine/memoize.js";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {lazy} from "../../../common/engine/value.js";
import {
  type Approval,
  type ApprovedItem,
  type ApprovedOrder,
  getOwnedHardware,
  hasRunningPools
} from "../../../inputs/scenario/approval.js";
import {getFleetSize} from "../../../inputs/scenario/fleet/normalize.js";
import {listCustomVmSizes} from "../../../inputs/scenario/vm-sizes.js";
import {HYPERVISOR_LICENSE_NAME} from "../../../model/cost/licenses.js";
import {listOwnedServers} from "../../../model/cost/owned-servers.js";
import {computeDeliveryDate} from "../../../model/fleet/projection.js";
import {getPlanOrigin} from "../../../model/plan/origin.js";
import {countLicenses} from "../../bom/license-counts.js";
import type {GrowthForecast} from "../forecast.js";
import {roundToNearestCent} from "../prepayments.js";
import {
  isLicense,
  isUsedUp,
  isVmOnServer,
  type OrderItem,
  type Product,
  roundQuantity,
  type UndatedItem
} from "./item.js";
import {addDates, hasLeadTime, waitForServers} from "./ledger.js";
import {type FirstOrder, listPurchases} from "./purchases.js";
import {type RecordedItem, restoreItem, restoreItemized} from "./record.js";
import {getOrder, type Ledger, listOrders} from "./schedule.js";

export interface RestoredOrder {
  readonly record: ApprovedOrder;
  /** The start of the approved plan, or the end of the lead time if that is later. */
  readonly delivery: string;
  /** Whether the user had no hardware before this order. */
  readonly isFirst: boolean;
  /** The items of the ledger, as they were approved. */
  readonly approved: readonly OrderItem[];
  /** The same items, less what the user says was not delivered. */
  readonly items: readonly OrderItem[];
  /** The purchase list, as it was approved. */
  readonly listItemized: () => OrderItem[];
}

/** Lists the latest approved order, after the earlier ones that had not arrived when it was approved. */
export const listApprovedOrders = memoize((ledger: Ledger): RestoredOrder[] => {
  const {approved} = ledger.growth.scenario;
  const {undelivered = [], ...latest} = approved ?? {};
  return approved
    ? [...undelivered, latest as ApprovedOrder].map((order) => restoreOrder(order, approved, ledger))
    : [];
});

/** Lists the approved orders whose delivery date has not passed, oldest first. An undated order counts as delivered. */
export function listPendingOrders(ledger: Ledger): RestoredOrder[] {
  const {scenario, today} = ledger.growth;
  if (scenario.approved?.isUndated) return [];
  return listApprovedOrders(ledger).filter(
    ({delivery, items}) => today <= delivery && items.some((item) => item.quantity > 0 && !isVmOnServer(item))
  );
}

export const listPendingItems = (ledger: Ledger): OrderItem[] => listPendingOrders(ledger).flatMap(({items}) => items);

function restoreOrder(record: ApprovedOrder, approved: Approval, ledger: Ledger): RestoredOrder {
  const {growth, current} = ledger;
  const {scenario} = growth;
  const {date, start, currency} = record;
  const restore = (item: ApprovedItem) => restoreItem(item, approved, current);
  const restored = record.order.map(restore);
  const arrival = restored.some(hasLeadTime) ? computeDeliveryDate({...scenario, priceBook: "onprem"}, date) : date;
  const delivery = max([arrival, start]) ?? start;

  const listsOtherServers = !isSameData(listOwnedServers(scenario), listOwnedServers({...scenario, ownHosts: {}}));
  const isCorrected = listsOtherServers || getOwnedHardware(scenario) !== approved.design;
  const missing = restored.map((item) => {
    const known = item.missing ?? 0;
    return known + (isCorrected ? countMissing(subtract(item, known), ledger) : 0);
  });

  const toOrderItem = ({missing: _, ...item}: RecordedItem, lacks = 0): OrderItem => {
    const yearlyUnitPrice = findNewLicensePrice(item, ledger);
    return {
      ...addDates(item, 0, {...growth, start, today: date}),
      ...item,
      approval: {
        date,
        delivery,
        ...(currency && {currency}),
        ...(lacks && {missing: lacks}),
        ...(yearlyUnitPrice !== undefined && {yearlyUnitPrice})
      }
    };
  };
  const dated = restored.map((item, index) => toOrderItem(item, missing[index]));
  const items = record.itemized ? dated : waitForServers(dated);
  const paysPerVm = listCustomVmSizes(scenario.vmSizes).length > 0;

  return {
    record,
    delivery,
    isFirst: record.isFirst ?? startsEmpty(approved, restored),
    approved: items,
    items: items.map((item) => subtract(item, item.approval?.missing ?? 0)).filter(({quantity}) => quantity),
    listItemized: lazy(() => restoreItemized(record, restore, paysPerVm).map((item) => toOrderItem(item)))
  };
}

function subtract<Item extends UndatedItem>(item: Item, missing: number): Item {
  if (!missing) return item;
  const quantity = roundQuantity(item.quantity - missing);
  const scale = (usd: number) => roundToNearestCent((usd * quantity) / item.quantity);
  const total = item.total && roundQuantity(item.total - missing);
  return {...item, quantity, total, upfront: scale(item.upfront), monthly: scale(item.monthly)};
}

/** Counts what the user removed from an approved item, which the ledger orders again. A release can be missing too. */
function countMissing(item: UndatedItem, {installed}: Ledger): number {
  if (isUsedUp(item)) return 0;

  const held = sum(installed, ({product, quantity}) => (isItemOf(item, product) ? quantity : 0));
  if (item.quantity < 0) return held > (item.total ?? 0) ? item.quantity : 0;
  return Math.max(0, Math.min(item.quantity, roundQuantity((item.total ?? item.quantity) - held)));
}

const listTodaysPurchases = memoize((ledger: Ledger) =>
  listPurchases(ledger.plan, getPlanOrigin(ledger.current).catalog)
);

/** A license is a subscription, so the TCO uses today's price. Returns that price if it is not the recorded one. */
function findNewLicensePrice(item: UndatedItem, ledger: Ledger): number | undefined {
  if (!isLicense(item)) return undefined;

  const {unitPrice} =
    listTodaysPurchases(ledger).find(({name, unit}) => name === item.name && unit === item.unit) ?? {};
  const recorded = item.quantity * (item.yearlyUnitPrice ?? 0) || MONTHS_PER_YEAR * item.monthly;
  // A smaller difference comes from rounding the monthly amount.
  return unitPrice !== undefined && Math.abs(item.quantity * unitPrice - recorded) >= 1 ? unitPrice : undefined;
}

/**
 * Lists the approved items with what their vendors charge, as the purchase list does. That includes the management
 * plane's priced licenses, and excludes running costs such as power, which nobody orders.
 */
export function listApprovedCharges(ledger: Ledger): OrderItem[] {
  return listPendingOrders(ledger).flatMap(({approved, listItemized}) => {
    const paysPerVm = listItemized().some(({kind, monthly}) => (kind === "vm" || kind === "node") && monthly > 0);
    const isBilled = ({kind, cloudRegion}: OrderItem) =>
      cloudRegion !== undefined || kind === "license" || (paysPerVm && kind !== "server" && kind !== "drives");
    const licenses = listItemized().filter(
      ({kind, name, monthly, approval}) =>
        kind === "license" && name !== HYPERVISOR_LICENSE_NAME && (monthly || approval?.yearlyUnitPrice)
    );
    return [...approved.map((item) => (isBilled(item) ? item : {...item, monthly: 0})), ...licenses];
  });
}

/** Returns whether an item is a product. Earlier records have no line, and before 0.6.0 a shorter specification. */
export function isItemOf(item: Product, product: Product): boolean {
  return (
    item.kind === product.kind &&
    item.name === product.name &&
    item.region === product.region &&
    (!item.role || item.role === product.role) &&
    (!item.line || item.line.id === product.line?.id) &&
    `, ${product.specification},`.includes(`, ${item.specification},`)
  );
}

function startsEmpty({ownedBefore, design}: Approval, items: readonly UndatedItem[]): boolean {
  return (
    !ownedBefore && !design.clusters.some(hasRunningPools) && items.every(({quantity, total = 0}) => total <= quantity)
  );
}

/** Returns the first order, with the licenses for the first period's nodes. */
export function getFirstOrder(forecast: GrowthForecast): FirstOrder {
  return {
    today: getFleetSize(forecast.current.scenario),
    items: getOrder(forecast, 0),
    approved: listPendingItems(forecast),
    due: listOrders(forecast)
      .flatMap(({month, isDue, items}) => (month > 0 && isDue ? items : []))
      .filter(({kind, quantity}) => quantity > 0 && (kind === "server" || kind === "drives")),
    ...countLicenses(forecast.periods[0].plan, forecast.catalog)
  };
}
