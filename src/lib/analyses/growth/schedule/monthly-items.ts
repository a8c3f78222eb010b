// Lists every change in what a growing fleet holds, month by month. The order schedule, the action plan, the cost by
// year and the released purchase formats are all groupings of this list.

import {ascending, sum} from "d3-array";
import {roundToCents} from "../../../common/engine/formula-compiler.js";
import {memoize} from "../../../common/engine/memoize.js";
import {formatNumber} from "../../../common/text/format.js";
import {getCloudRegionToDeployIn} from "../../../model/base/price-regions.js";
import {selectItems} from "../../../model/cost/line-items.js";
import type {Plan} from "../../../model/plan/plan.js";
import type {GrowthForecast} from "../forecast.js";
import {
  type GrowthForecastMonth,
  getHardwareRequiredByPlan,
  isHardwareAsset,
  rentsInstances,
  type ServerOrCloudCommitment
} from "../inventory.js";
import {listChargebackHoldings} from "./chargeback-vms.js";
import {listCloudHoldings} from "./cloud-resources.js";
import {listCapacityHoldings} from "./host-capacity.js";
import {getProductKey, type Holding, listHoldingChanges, type OrderItem, type Product} from "./item.js";

/** Returns a forecast's order items by month. Month 0 has everything that a new management plane starts with. */
export const listMonthlyOrderItems = memoize((forecast: GrowthForecast): readonly OrderItem[] => {
  const items = [
    ...listManagementClusterItems(forecast),
    ...listAssetItems(forecast.months, "hardware"),
    ...listHoldingChanges(listHoldingsByMonth(forecast)),
    ...listAssetItems(forecast.months, "commitments"),
    ...listOneTimeCostItems(forecast.months[0] as GrowthForecastMonth)
  ];
  return items.sort((a, b) => ascending(a.month, b.month));
});

/** Returns what each month rents in a cloud, or holds on premises apart from servers. */
function listHoldingsByMonth({months, orders, catalog}: GrowthForecast): Holding[][] {
  const plans = months.map(({plan}) => plan);
  if (plans.every(rentsInstances)) return plans.map(listCloudHoldings);

  let holdings: Holding[] = [];
  return plans.map((plan, month) => {
    const ordered = orders.find((order) => order.month === month)?.after;
    const inventory = ordered ?? (month ? undefined : getHardwareRequiredByPlan(plan, catalog));
    // A fleet that lists its hosts grows into them, so it has no reservation to enlarge.
    const growsIntoHosts = month > 0 && inventory?.isReserved && !inventory.countedResources.length;
    if (inventory && !growsIntoHosts) holdings = listCapacityHoldings(inventory, plan, catalog);
    return [...listChargebackHoldings(plan), ...holdings, ...(plan.cost?.priceBooks ? listCloudHoldings(plan) : [])];
  });
}

function listManagementClusterItems({scaleOuts}: GrowthForecast): OrderItem[] {
  const product = {kind: "management-cluster", name: "Management cluster", specification: "", unit: ""} as const;
  return scaleOuts.map(({month, region, from, to}) => ({
    ...product,
    region,
    month,
    quantity: to - from,
    total: to,
    upfront: 0,
    monthly: 0
  }));
}

/** Lists the servers and drives, or the cloud commitments, that are bought or renewed. */
function listAssetItems(months: readonly GrowthForecastMonth[], selected: "hardware" | "commitments"): OrderItem[] {
  const owned = new Map<string, number>();
  const isSelected = (asset: ServerOrCloudCommitment) => isHardwareAsset(asset) === (selected === "hardware");

  return months.flatMap(({fleet: {month}, plan, newAssets, renewedAssets}) => {
    const toItem = (asset: ServerOrCloudCommitment) => ({
      ...(isHardwareAsset(asset) ? describeHardware(asset, plan) : describeCommitment(asset, plan)),
      month,
      quantity: asset.units,
      total: undefined,
      upfront: roundToCents(asset.units * asset.upfrontPerUnit),
      monthly: 0
    });

    const added = newAssets.filter(isSelected).map((asset): OrderItem => {
      const item = toItem(asset);
      if (!isHardwareAsset(asset)) return item;
      const total = asset.units + (owned.get(getProductKey(item)) ?? 0);
      owned.set(getProductKey(item), total);
      return {...item, total, monthly: asset.units * computeRunningCostPerUnit(asset, plan)};
    });
    const renewed = renewedAssets.filter(isSelected).map((asset): OrderItem => {
      const item = toItem(asset);
      return {...item, kind: "renewal", name: `${item.name} (${isHardwareAsset(asset) ? "replacement" : "renewal"})`};
    });
    return [...added, ...renewed];
  });
}

function describeHardware({family, region}: ServerOrCloudCommitment, {provisioned}: Plan): Product {
  if (family === "drives")
    return {kind: "drives", name: "Hard drives", specification: "One set per server", region, unit: "sets"};

  const server = provisioned?.orders.find(({id}) => id === "host");
  if (!server)
    return {kind: "server", name: "Host", specification: "Same as your existing hosts", region, unit: "hosts"};

  const specification = `${formatNumber(server.cores)} cores, ${formatNumber(server.memoryGiB)} GiB RAM`;
  return {kind: "server", name: "Server", specification, region, unit: "servers"};
}

/** Fleet regions that share a cloud region also share its commitments, which are then listed under the cloud region. */
function describeCommitment({family, region: cloudRegion, termMonths}: ServerOrCloudCommitment, {cost}: Plan): Product {
  const [place, ...others] = cost?.places.filter((each) => getCloudRegionToDeployIn(each) === cloudRegion) ?? [];
  return {
    kind: "commitment",
    name: `${family} commitment`,
    specification: `${termMonths} months`,
    region: place && !others.length ? place.region : cloudRegion,
    cloudRegion,
    unit: "vCPU",
    family
  };
}

/** Returns the monthly support, license, power and space cost of one server or one set of drives, in USD. */
function computeRunningCostPerUnit({family, region}: ServerOrCloudCommitment, {lineItems}: Plan): number {
  const charges = selectItems(lineItems, "servers")
    .flatMap((item) => item.charges)
    .filter(({line}) => line.region === region && line.id.includes("drives") === (family === "drives"));
  const units = charges.find(({line}) => line.upfront)?.line.quantity.plan;
  return units ? sum(charges, ({eachMonth}) => eachMonth?.plan) / units : 0;
}

function listOneTimeCostItems({plan: {lineItems}}: GrowthForecastMonth): OrderItem[] {
  return selectItems(lineItems, "expense").flatMap(({name, cost: {atStart}}): OrderItem[] => {
    if (!atStart) return [];
    const product = {kind: "one-time", name, specification: "Cost that you entered", region: "", unit: ""} as const;
    return [{...product, month: 0, quantity: 1, total: undefined, upfront: atStart.plan, monthly: 0}];
  });
}

/**
 * Returns the ISO date on which an item is paid, or `undefined` if that is after the planning horizon. Items are paid
 * when they are needed, except that servers for the last day of the forecast are paid in the month before.
 */
export function findPaymentDate({month, cloudRegion, kind}: OrderItem, {months}: GrowthForecast): string | undefined {
  if (month < months.length - 1) return months[month]?.fleet.date;
  return cloudRegion === undefined && kind !== "renewal" ? months[month - 1]?.fleet.date : undefined;
}
