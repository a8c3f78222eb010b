// Adapts the order list to a plan that starts from existing hardware, which orders only the ledger's differences.

import {sum} from "d3-array";
import {getBomTierNameForRole} from "../analyses/bom/bom.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {listHardwareBoughtForGrowth} from "../analyses/growth/money.js";
import {listCloudHoldings} from "../analyses/growth/orders/cloud-resources.js";
import {
  formatScheduleRegion,
  isVmOnServer,
  type OrderItem,
  type OrderItemKind,
  subtractHoldings
} from "../analyses/growth/orders/item.js";
import {getOrder} from "../analyses/growth/orders/schedule.js";
import {roundToNearestCent} from "../analyses/growth/prepayments.js";
import type {PurchaseOrderRow} from "./order-row.js";

/** The order list describes these in more detail than the ledger does, or they are not ordered at all. */
const omittedKinds: readonly OrderItemKind[] = ["license", "management-cluster"];

/**
 * Lists the first order's items. Their monthly cost is in the rows for what is in use, so they have only an upfront price.
 *
 * @param describe Returns the full specification of a server or its drives, and `undefined` for any other item.
 */
export function buildAdditionRows(
  forecast: GrowthForecast,
  describe: (item: OrderItem) => Partial<PurchaseOrderRow> | undefined,
  getDates: (item: OrderItem) => Pick<PurchaseOrderRow, "orderBy" | "neededBy">
): PurchaseOrderRow[] {
  const items = getOrder(forecast, 0);
  // VMs already state their CPU and memory.
  const isInVms = ({kind, region}: OrderItem) =>
    (kind === "vcpu" || kind === "memoryGiB") && items.some((vm) => vm.kind === "vm" && vm.region === region);

  return items.flatMap((item): PurchaseOrderRow | [] => {
    const {kind, name, specification, quantity, unit, upfront} = item;
    if (omittedKinds.includes(kind) || isInVms(item) || isVmOnServer(item)) return [];

    const tier = item.role && getBomTierNameForRole(item.role);
    const common = {tier, specification, unit, quantity: Math.abs(quantity), place: formatScheduleRegion(item)};
    if (quantity < 0) return {list: "other", item: `Release: ${name}`, ...common};

    const price = upfront > 0 && {unitUpfront: upfront / quantity, upfront};
    if (kind === "one-time") return {list: "other", item: name, ...common, ...price};
    return {list: "order", item: name, ...common, ...price, ...getDates(item), ...describe(item)};
  });
}

/** Turns a priced row into a running cost, which covers both what the user has and what is added. */
export function toRunningCostRow(row: PurchaseOrderRow): PurchaseOrderRow {
  const {orderBy, neededBy, quantityAdjustment, ...rest} = row;
  const item = row.list === "order" ? `In use: ${row.item}` : row.item;
  return {...rest, list: "other", item, unitUpfront: 0, upfront: 0};
}

/** Lists the cloud resources and commitments that the first order of a new plan adds to those required today. */
export function buildCloudGrowthRows(
  forecast: GrowthForecast,
  dates: Pick<PurchaseOrderRow, "orderBy" | "neededBy">
): PurchaseOrderRow[] {
  const {current, periods, money} = forecast;
  const changes = subtractHoldings(listCloudHoldings(periods[0].plan), listCloudHoldings(current));
  const rows = changes.map(
    ({name, role, specification, unit, quantity, ...product}): PurchaseOrderRow => ({
      list: "order",
      item: `${name} ${quantity < 0 ? "replaced " : ""}for growth`,
      tier: role && getBomTierNameForRole(role),
      specification,
      unit,
      quantity,
      place: formatScheduleRegion(product),
      ...dates
    })
  );

  const listedUsd =
    (current.cost?.upfront.plan ?? 0) + sum(listHardwareBoughtForGrowth(forecast), (item) => item.upfront);
  const upfront = roundToNearestCent((money?.atStart ?? 0) - listedUsd);
  if (!changes.length || !upfront) return rows;
  return [
    ...rows,
    {list: "order", item: "Commitments for growth", quantity: 1, unitUpfront: upfront, upfront, ...dates}
  ];
}
