// Lists the first order and the approved orders with full specifications. The ledger gives every quantity and upfront
// price, and the cost lines give the specifications and monthly prices.

import {group, groups, max, min, sum} from "d3-array";
import {getBomTierNameForRole} from "../analyses/bom/bom.js";
import {
  countNetworkEquipment,
  isHardwarePurchase,
  type LicensePurchase,
  listPurchases,
  SWITCHES_PER_SERVER
} from "../analyses/bom/purchases.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../analyses/growth/forecast-month.js";
import {sumQuantity} from "../analyses/growth/orders/describe.js";
import {
  formatScheduleRegion,
  isVmOnServer,
  type OrderItem,
  type Product,
  roundQuantity
} from "../analyses/growth/orders/item.js";
import {
  getFirstOrder,
  isItemOf,
  type License,
  listApprovedPlatformLicenses,
  listPendingItems,
  listPendingOrders
} from "../analyses/growth/orders/pending.js";
import {getOrder, type Order} from "../analyses/growth/orders/schedule.js";
import {buildOrderSchedule} from "../analyses/growth/orders/table.js";
import {roundToNearestCent} from "../analyses/growth/prepayments.js";
import {lazy} from "../common/engine/value.js";
import {lowerFirst} from "../common/text/format.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getRegionProvider} from "../inputs/scenario/region-providers.js";
import {isAddedHostLine} from "../model/cost/added-hosts.js";
import {type CostLineItem, sumObjectStorageOnHostsTB} from "../model/cost/cost.js";
import {findServersOfLine} from "../model/cost/hosts.js";
import {HYPERVISOR_LICENSE_NAME} from "../model/cost/licenses.js";
import {isMetered} from "../model/cost/metered.js";
import {type GrowthForecastInputs, subtractLeadTime} from "../model/fleet/projection.js";
import {planInstalledNodes} from "../model/plan/existing-design.js";
import type {Plan} from "../model/plan/plan.js";
import {type CostRow, claimShare, comesWith, describesItem, listCostRows, measureCapacity} from "./order-costs.js";
import {
  mergeItems,
  type OrderAmounts,
  type OrderableItem,
  type OrderTexts,
  type PurchaseOrderRow,
  renderItemText
} from "./order-row.js";

/** A plan, and the cost rows that describe its hardware. */
interface Source {
  readonly plan: Plan;
  readonly costs: readonly CostRow[];
}

type Dates = Pick<PurchaseOrderRow, "orderBy" | "neededBy">;

type ItemFilter = (item: OrderItem) => boolean;

function createSource(plan: Plan, {catalog, periods}: GrowthForecast, texts: OrderTexts): Source {
  const life = periods.map((period) => period.plan);
  return {plan, costs: listCostRows(plan, isHardwareCost, catalog, texts, life)};
}

function listLicenses(forecast: GrowthForecast): LicensePurchase[] {
  return listPurchases(forecast.plan, forecast.catalog, getFirstOrder(forecast)).flatMap((purchase) =>
    isHardwarePurchase(purchase) ? [] : purchase
  );
}

/** Lists the items of an order after the first, at the prices of its purchase period. */
export function buildLaterOrderRows(
  {month, items}: Pick<Order, "month" | "items">,
  forecast: GrowthForecast,
  texts: OrderTexts
): PurchaseOrderRow[] {
  const {months, growth, catalog} = forecast;
  const source = createSource((months[month] as GrowthForecastMonth).period.plan, forecast, texts);
  const getDates = (isOnPremises: boolean) => findOrderDates(items, isOnPremises, growth, undefined);
  const licenses = listLicenses(forecast);
  const extras = [
    ...listHypervisorLicenses(items, catalog).map((license) =>
      buildLicenseRow(license, licenses, growth.settings.horizon - month, texts)
    ),
    ...items.flatMap((item) => listAccessories(item, forecast, texts))
  ];
  return [...describeItems(items, source, getDates), ...extras.map((row) => ({...row, ...getDates(true)}))];
}

/**
 * Lists what is approved and what to order now.
 *
 * @param neededBy The ISO date of delivery. Defaults to that of the order schedule.
 */
export function buildFirstOrderRows(
  forecast: GrowthForecast,
  texts: OrderTexts,
  neededBy?: string,
  isListed: ItemFilter = () => true
): PurchaseOrderRow[] {
  const {catalog, periods, growth} = forecast;
  const toSource = (plan: Plan) => createSource(plan, forecast, texts);
  const first = toSource(periods[0].plan);
  const order = getOrder(forecast, 0);
  const licenses = listLicenses(forecast);
  const toLicenseRow = (license: License) => buildLicenseRow(license, licenses, growth.settings.horizon, texts);
  const describe = (items: readonly OrderItem[], bought: readonly License[], source: Source, date?: string) => {
    const getDates = (isOnPremises: boolean) => findOrderDates(items, isOnPremises, growth, date);
    const extras = [...bought.map(toLicenseRow), ...items.flatMap((item) => listAccessories(item, forecast, texts))];
    return [
      ...describeItems(items.filter(isListed), source, getDates),
      ...extras.map((row) => ({...row, ...getDates(growth.scenario.priceBook === "onprem")}))
    ];
  };

  const orderRows = describe(
    order,
    licenses.filter(({quantity}) => quantity > 0),
    first,
    neededBy
  );

  // Approved items keep the disks that were approved, even if the plan now enlarges them.
  const installed = lazy(() => toSource(planInstalledNodes(first.plan) ?? first.plan));
  const approvedRows = listPendingOrders(forecast).flatMap((pending) => {
    const {items, date, delivery} = pending;
    const bought = [...listHypervisorLicenses(items, catalog), ...listApprovedPlatformLicenses(pending, licenses)];
    return describe(items, bought, order.length ? installed() : first).map(
      ({list, upfront, ...row}): PurchaseOrderRow => ({
        ...row,
        list: list === "order" ? "approved" : list,
        approval: {date, delivery},
        approvedUpfront: upfront
      })
    );
  });
  return [...approvedRows, ...orderRows];
}

/** Returns whether a cost follows from the hardware. Any other cost is listed as in the BOM. */
function isHardwareCost(line: CostLineItem): boolean {
  return line.unit === "TB-month" || !(isMetered(line) || line.kind === "own" || line.kind === "licence");
}

function mergeIdentical(rows: readonly OrderableItem[]): PurchaseOrderRow[] {
  const identical = group(rows, ({item, specification, unit, place, tier, latencyMs}) =>
    JSON.stringify([item, specification, unit, place, tier, latencyMs])
  );
  return Array.from(identical.values(), mergeItems);
}

function describeItems(
  items: readonly OrderItem[],
  source: Source,
  getDates: (isOnPremises: boolean) => Dates
): PurchaseOrderRow[] {
  const listed = items.filter(
    (item) => item.kind !== "license" && item.kind !== "management-cluster" && !isVmOnServer(item)
  );
  const claims = listed.flatMap((item) => claimItem(item, source));
  const toOrder = ({cloudRegion}: OrderItem) => ({list: "order", ...getDates(cloudRegion === undefined)}) as const;

  const unspecified = listed.flatMap((item): PurchaseOrderRow | [] => {
    if (claims.some((claim) => claim.item === item)) return [];

    const {kind, name, specification, unit, upfront} = item;
    const common = {
      item: name,
      specification,
      unit,
      tier: item.role && getBomTierNameForRole(item.role),
      place: formatScheduleRegion(item),
      isReserved: kind === "vcpu" || kind === "memoryGiB" || kind === "diskGiB"
    };
    if (item.quantity < 0) return {...common, list: "other", item: `Release: ${name}`, quantity: -item.quantity};

    // VMs and disks already state their capacity.
    const quantity = roundQuantity(
      item.quantity - sum(claims, ({line, row}) => row.quantity * measureCapacity(item, line, source.plan))
    );
    const row = {
      ...common,
      quantity,
      isPaidWithInstances: (kind === "commitment" || item.family !== undefined) && !upfront,
      ...(kind === "volume" && {summary: "Added to existing volumes"}),
      ...(item.monthly > 0 && {addedMonthly: roundToNearestCent((item.monthly * quantity) / item.quantity)}),
      ...(kind === "server" && priceUnusedHosts(item.region, quantity, source.plan)),
      ...(upfront > 0 && {unitUpfront: upfront / quantity, upfront})
    };
    if (kind === "one-time")
      return {...row, list: "other", specification: lowerFirst(specification), unit: "once", eachMonth: 0};
    return quantity > 0 ? {...row, ...toOrder(item)} : [];
  });
  return [...mergeIdentical(claims.map(({item, row}) => ({...row, ...toOrder(item)}))), ...unspecified];
}

/** Returns the amortized cost of added hosts that their VMs' rows do not have, or `undefined` without such hosts. */
function priceUnusedHosts(region: string, quantity: number, {cost}: Plan): Partial<OrderAmounts> | undefined {
  const month = cost?.lines.find((line) => isAddedHostLine(line) && line.region === region)?.month.plan;
  return month ? {month, unitPrice: month / quantity} : undefined;
}

/** The part of a cost row that an order item accounts for. */
interface Claim extends Pick<CostRow, "line" | "row"> {
  readonly item: OrderItem;
}

/** Divides an item among the rows that describe it. The newest management cluster comes first, since it has no nodes yet. */
function claimItem(item: OrderItem, {plan, costs}: Source): Claim[] {
  const matches = costs.filter((cost) => cost.unclaimed > 0 && describesItem(cost, item, plan));
  const claims: Claim[] = [];
  let left = item.quantity;

  for (const cost of matches.toReversed()) {
    if (left <= 0) break;
    const quantity = cost === matches[0] ? left : Math.min(left, roundQuantity(cost.unclaimed * cost.row.quantity));
    if (!quantity) continue;

    const fraction = quantity / cost.row.quantity;
    const upfront = roundToNearestCent((item.upfront * quantity) / item.quantity);
    const name = item.kind === "vm" && item.name !== "VM" ? item.name : cost.row.item;
    const attached = costs.filter(({line, unclaimed}) => unclaimed > 0 && comesWith(line, cost.line));
    claims.unshift(
      {
        item,
        line: cost.line,
        row: {...claimShare(cost, fraction), item: name, quantity, upfront, spares: countSpares(item, cost.line, plan)}
      },
      ...attached.map((other) => ({item, line: other.line, row: claimShare(other, fraction)}))
    );
    left = roundQuantity(left - quantity);
  }
  return claims;
}

/** Counts the spares among a region's first servers. Later servers only add capacity. */
function countSpares({kind, quantity, total}: OrderItem, line: CostLineItem, {cost}: Plan): number {
  const servers = kind === "server" && quantity === total && findServersOfLine(line, cost?.hosts ?? []);
  const joinsOthers = cost?.lines.some(
    (other) => other.kind === kind && other.region === line.region && other.id !== line.id
  );
  return servers && !joinsOthers && quantity >= servers.required ? servers.reserve : 0;
}

/** Counts the servers of other models that an order's region has before it. Later approvals do not count. */
function countOtherServers(item: OrderItem, forecast: GrowthForecast): number {
  const isOther = (product: Product) =>
    product.unit === item.unit && product.region === item.region && !isItemOf(item, product);
  const pending = listPendingItems(forecast);
  const later = item.approval ? pending.slice(pending.indexOf(item) + 1) : [];
  const held = sum(forecast.installed, ({product, quantity}) => (isOther(product) ? quantity : 0));
  return Math.max(0, held - sum(later.filter(isOther), ({quantity}) => quantity));
}

/** Lists the unpriced network equipment and object storage software for an order of servers. */
function listAccessories(item: OrderItem, forecast: GrowthForecast, texts: OrderTexts): PurchaseOrderRow[] {
  const {unit, region, quantity, total = quantity} = item;
  if (unit !== "servers" || quantity <= 0) return [];

  const [{plan}] = forecast.periods;
  const owned = total - quantity + countOtherServers(item, forecast);
  const objectTB = owned ? 0 : Math.ceil(sumObjectStorageOnHostsTB(region, plan));
  // The switches must also have ports for the later orders.
  const later = buildOrderSchedule(forecast).filter((other) => other.month > item.month && other.region === region);
  const params = {
    servers: quantity + Math.max(0, sumQuantity(later, "server")),
    paths: SWITCHES_PER_SERVER,
    [getRegionProvider(region, plan.scenario)]: true
  };
  return Object.entries({"object-store": objectTB, ...countNetworkEquipment({owned, quantity})})
    .filter(([, count]) => count > 0)
    .map(([id, count]) => ({
      list: "order",
      ...renderItemText(texts, `list/${id}`, params),
      quantity: count,
      isEquipment: id !== "object-store",
      place: region
    }));
}

function listHypervisorLicenses(items: readonly OrderItem[], catalog: Catalog): License[] {
  return groups(
    items.filter(({kind}) => kind === "license"),
    ({specification}) => specification
  ).map(([product, same]) => {
    const servers = sumQuantity(
      items.filter(({region}) => same.some((license) => license.region === region)),
      "server"
    );
    const specification = formatMessage(catalog, "purchase/hypervisor-license", {product, servers});
    return {name: HYPERVISOR_LICENSE_NAME, specification, unit: "cores", quantity: sumQuantity(same, "license")};
  });
}

/** Builds a license's row. It has a price only if the management plane's cost includes it. */
function buildLicenseRow(
  license: License,
  licenses: readonly LicensePurchase[],
  termMonths: number,
  texts: OrderTexts
): PurchaseOrderRow {
  const {name, specification, unit, quantity} = license;
  const priced = licenses.find((other) => other.name === name && other.unit === unit);
  const owned = licenses.find((other) => other === license)?.owned;
  const params = {
    name,
    specification,
    unit,
    termMonths,
    owned,
    includedWith: priced?.includedWith,
    isHypervisor: priced?.kind === "hypervisor-license"
  };
  const row = {
    list: "order",
    ...renderItemText(texts, owned ? "list/added-licenses" : "list/license", params),
    quantity,
    license: priced
  } as const;
  if (!priced?.costLines.length || priced.kind === "workload-license") return row;

  const unroundedMonth = (priced.monthly * quantity) / priced.required;
  const month = roundToNearestCent(unroundedMonth);
  return mergeItems([{...row, unroundedMonth, month, eachMonth: month, upfront: 0}]);
}

/** Returns the dates of an order, on premises or in a cloud, unless the user gave a delivery date. */
function findOrderDates(
  order: readonly OrderItem[],
  isOnPremises: boolean,
  {start, settings}: GrowthForecastInputs,
  neededBy: string | undefined
): Dates {
  const items = order.filter(({cloudRegion}) => (cloudRegion === undefined) === isOnPremises);
  if (!neededBy)
    return {
      orderBy: min(items, ({orderBy}) => orderBy) ?? start,
      neededBy: max(items, (item) => item.neededBy) ?? order[0]?.neededBy ?? start
    };

  // Only servers have a lead time.
  const buysServers = items.some(({kind}) => kind === "server");
  const lead = buysServers ? {months: settings.leadMonths, days: settings.leadDays} : {months: 0, days: 0};
  return {orderBy: subtractLeadTime(neededBy, lead), neededBy};
}
