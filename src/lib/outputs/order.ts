// Builds the order list of a plan: the first order of the schedule with full specifications, the later orders, the other
// costs and the total. `plan --format order` and the request for quote use these rows.

import {group, max, min, range, sum} from "d3-array";
import {getBomTierNameForRole} from "../analyses/bom/bom.js";
import {getEtcdDiskTargets, listPrerequisites} from "../analyses/bom/prerequisites.js";
import {
  countNetworkEquipment,
  type HardwarePurchase,
  isHardwarePurchase,
  type LicensePurchase,
  listPurchases,
  type Purchase,
  SWITCHES_PER_SERVER
} from "../analyses/bom/purchases.js";
import {describeVmManagerSize, listUnpricedRegionalVmManagers} from "../analyses/bom/vm-managers.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildCostSummaryRows, listHardwareBoughtForGrowth, nameDepreciatedAssets} from "../analyses/growth/money.js";
import {formatScheduleRegion, isVmOnServer, type OrderItem} from "../analyses/growth/orders/item.js";
import {findLastCoveredMonth, getOrder} from "../analyses/growth/orders/schedule.js";
import {buildOrderSchedule} from "../analyses/growth/orders/table.js";
import {describeHardwareToReserveNow, listCapacityBeyondPlan} from "../analyses/growth/reserve.js";
import {exactCostSumFormula, HOURS_PER_MONTH} from "../common/engine/common-formulas.js";
import {roundToCents} from "../common/engine/formula-compiler.js";
import type {ColumnDefinitions} from "../common/text/columns.js";
import {USD} from "../common/text/currency.js";
import {type MessageParams, renderMessage} from "../common/text/message-template.js";
import {getRowById} from "../inputs/catalog/lookup.js";
import type {PriceBook} from "../inputs/catalog/price-books.js";
import type {Catalog, OperationsTables} from "../inputs/catalog/tables.js";
import {getRegionProvider} from "../inputs/scenario/region-providers.js";
import {usesBareMetalNodes} from "../inputs/scenario/scenario.js";
import {formatForecastDate} from "../model/base/forecast-dates.js";
import {getHostRegion} from "../model/base/host-region.js";
import {findPriceRegionMapping, getCloudRegionToDeployIn} from "../model/base/price-regions.js";
import {findMachines, indexMonthlyPayments, nameExpense} from "../model/cost/bom-costs.js";
import {
  type CostLineItem,
  getCostLineTermMonths,
  getPrepaidTermMonths,
  lacksLicenseCosts,
  listOmittedCostNames,
  sumObjectStorageOnHostsTB
} from "../model/cost/cost.js";
import {roundUpToOrderableDiskGiB} from "../model/cost/disk-size.js";
import {getHypervisorName} from "../model/cost/licenses.js";
import {type CostCategory, createPricingContext, getCostItemLabel, getRegionCatalog} from "../model/cost/pricing.js";
import type {VmsProvisionedForBomLine} from "../model/cost/purchase-summary.js";
import {findNumericPerformanceTarget} from "../model/demand/targets.js";
import {subtractLeadTime} from "../model/fleet/projection.js";
import type {Plan} from "../model/plan/plan.js";
import {describePurchasedHardware, formatUpfrontAndMonthlyPayments} from "../notices/headline.js";
import {describeHardwareChange, describeTierCostIfFreeOrCheaper} from "../notices/tier-quote.js";
import {listDisabledOptionalBomTiers} from "../notices/tiers.js";
import {describeWorkloadLicenses} from "../notices/workload-licenses.js";
import {formatAmortizationNote} from "./cost-lines.js";
import {buildAdditionRows, buildCloudGrowthRows, toRunningCostRow} from "./order-additions.js";
import type {OrderAmounts, PurchaseOrderRow} from "./order-row.js";
import {formatSheetCsv, type SpreadsheetTableDefinition} from "./sheet.js";
import type {ForecastCostsWithP90Budget} from "./tco-tables.js";

export type {PurchaseOrderRow};

const propertyColumns = (keys: Readonly<Record<string, keyof PurchaseOrderRow>>): ColumnDefinitions<PurchaseOrderRow> =>
  Object.fromEntries(Object.entries(keys).map(([name, key]) => [name, (row: PurchaseOrderRow) => row[key]]));

const CSV_UNIT_UPFRONT = "Unit price at the start (USD)";
const CSV_UPFRONT = "Paid at the start (USD)";
const CSV_MONTHLY = "Paid each month (USD)";
const itemColumns = {Item: "item", Specification: "specification", Quantity: "quantity", Unit: "unit"} as const;
const tierAndLatency = {Tier: "tier", "Max. p99 write latency (ms)": "latencyMs"} as const;

const orderSheet: SpreadsheetTableDefinition<PurchaseOrderRow> = {
  columns: propertyColumns({
    ...itemColumns,
    "Unit price a month (USD)": "unitPrice",
    "Sum a month (USD)": "month",
    [CSV_UNIT_UPFRONT]: "unitUpfront",
    [CSV_UPFRONT]: "upfront",
    Place: "place",
    "Needed by": "neededBy",
    "Order by": "orderBy",
    [CSV_MONTHLY]: "eachMonth",
    List: "list",
    ...tierAndLatency
  }),
  numberFormats: {
    Quantity: "count",
    "Unit price a month (USD)": "price",
    "Sum a month (USD)": "usd",
    [CSV_UNIT_UPFRONT]: "share",
    [CSV_UPFRONT]: "usd",
    [CSV_MONTHLY]: "usd"
  }
};

const UNIT_UPFRONT = "Unit price, upfront (USD)";
const UPFRONT = "Upfront (USD)";
const UNIT_MONTHLY = "Unit price, monthly (USD)";
const MONTHLY = "Monthly (USD)";

/**
 * The definition of the Excel sheet for a request for quote, with upfront and monthly prices. Its
 * totals are formulas, so they update as prices are entered.
 */
export const purchaseOrderSheetDefinition: SpreadsheetTableDefinition<PurchaseOrderRow> = {
  columns: {
    ...propertyColumns({...itemColumns, [UNIT_UPFRONT]: "unitUpfront"}),
    [UPFRONT]: ({unit, upfront}) => upfront ?? (unit && 0),
    [UNIT_MONTHLY]: (row) => row.unitEachMonth,
    [MONTHLY]: (row) => row.eachMonth ?? (row.unit && 0),
    ...propertyColumns({Location: "place", "Order by": "orderBy", "Needed by": "neededBy", ...tierAndLatency})
  },
  numberFormats: {
    Quantity: "count",
    [UNIT_UPFRONT]: "share",
    [UPFRONT]: "usd",
    [UNIT_MONTHLY]: "price",
    [MONTHLY]: "usd"
  },
  products: {[UPFRONT]: ["Quantity", UNIT_UPFRONT], [MONTHLY]: ["Quantity", UNIT_MONTHLY]},
  sums: [UPFRONT, MONTHLY]
};

type OrderTexts = OperationsTables["orders"];

/** Renders the item, specification and unit of a row from its templates in data/text/orders.csv. */
export function renderItemText(
  texts: OrderTexts,
  id: string,
  params: MessageParams
): Record<"item" | "specification" | "unit", string> {
  const {item, specification, unit} = getRowById(texts, id, "text/orders.csv");
  return {
    item: renderMessage(item, params),
    specification: renderMessage(specification, params),
    unit: renderMessage(unit, params)
  };
}

const resourceTextIds = {vcpu: "vcpu", memoryGiB: "memory", diskGiB: "disk", objectTB: "objects"} as const;

/** The kinds of cost that are not ordered from a vendor, and so are listed under "Other costs". */
const nonOrderableCostKinds: readonly CostCategory[] = ["power", "space", "transfer", "own"];

/**
 * Builds a plan's purchase order list, with identical items merged into one row. It is empty if the plan has no prices.
 *
 * The list starts with what to order now, including licenses and unpriced server accessories. Later purchases for growth follow, but
 * are not part of the total. Then come other costs such as electricity, optional BOM tiers, notes and the total. If the
 * user already has hardware, only the additions are ordered, and everything in use is among the other costs.
 *
 * @param neededBy The required delivery date in ISO format. Defaults to that of the order schedule.
 */
export function buildPurchaseOrderRows(
  plan: Plan,
  catalog: Catalog,
  texts: OrderTexts,
  forecast: GrowthForecast & ForecastCostsWithP90Budget,
  neededBy?: string
): PurchaseOrderRow[] {
  const {prices} = catalog;
  const {cost, scenario} = plan;
  const pricing = createPricingContext(scenario, catalog);
  if (!cost || !prices || !pricing) return [];

  const row = (list: PurchaseOrderRow["list"], id: string, params: MessageParams = {}): PurchaseOrderRow => ({
    list,
    ...renderItemText(texts, id, params)
  });
  const addedForGrowth = listHardwareBoughtForGrowth(forecast);
  const purchases = listPurchases(plan, catalog, getOrder(forecast, 0));
  const hardware = purchases.filter(isHardwarePurchase);
  const licenses = purchases.flatMap((purchase) => (isHardwarePurchase(purchase) ? [] : purchase));
  const dates = findOrderDates(forecast, true, neededBy);

  // Turn the cost lines into orderable items, and merge the identical ones.
  const payments = indexMonthlyPayments(cost, pricing);
  const billed = cost.lines.filter(
    (line) =>
      line.quantity.plan > 0 && (line.kind !== "support" || line.unitPrice.plan > 0) && !findPurchase(line, licenses)
  );
  const describeHardware = (purchase: HardwarePurchase | undefined): MessageParams => ({
    specification: purchase?.specification,
    ...(purchase?.kind === "server" && buildServerParams(purchase, plan, catalog))
  });
  const items = Array.from(group(billed, getItemKey).values(), (lines): OrderableItem => {
    const line = lines[0] as CostLineItem;
    const book = getRegionCatalog(line.region, scenario, catalog).prices ?? prices;
    const due = book.id === "onprem" ? dates : findOrderDates(forecast, false, neededBy);
    return {
      ...describeItem(line, plan, book, texts, describeHardware(findPurchase(line, hardware))),
      tier: line.role ? getBomTierNameForRole(line.role) : undefined,
      latencyMs: findLatencyTargetMs(line, plan),
      quantityAdjustment: sum(addedForGrowth, ({region, kind, quantity}) =>
        region === line.region && kind === getServerKind(line) ? quantity : 0
      ),
      unroundedMonth: sum(lines, ({unitPrice, quantity}) => unitPrice.plan * quantity.plan),
      month: exactCostSumFormula.apply(...lines.map(({month}) => month.plan)),
      upfront: exactCostSumFormula.apply(...lines.map(({upfront}) => upfront?.plan ?? 0)),
      eachMonth: exactCostSumFormula.apply(...lines.map((each) => payments.get(each) ?? 0)),
      place: line.kind === "own" ? "" : formatLocation(line.region, plan),
      ...(nonOrderableCostKinds.includes(line.kind) ? {list: "other"} : {list: "order", ...due})
    };
  });
  const identicalItems = group(items, ({item, specification, unit, place, tier, latencyMs}) =>
    JSON.stringify([item, specification, unit, place, tier, latencyMs])
  );
  const pricedRows = Array.from(identicalItems.values(), mergeItems);

  // Add the hosts that the first order includes for growth, and the unpriced accessories of all servers.
  const growthHostRows = addedForGrowth.map(({region, kind, quantity, upfront}) => {
    const amounts = {quantity, unitUpfront: upfront / quantity, upfront, place: region, ...dates};
    const purchase = hardware.find((other) => other.kind === kind && other.region === region);
    if (!purchase) return {...row("order", "list/hosts"), ...amounts};
    if (purchase.costLines.length)
      return {
        ...row("order", `list/more-${kind === "server" ? "hosts" : kind}`),
        ...amounts,
        quantityAdjustment: -quantity
      };

    // Today's fleet requires none, so no other row has the specification.
    const term = getPrepaidTermMonths(scenario, prices);
    return {...row("order", `line/${kind}`, {item: purchase.name, term, ...describeHardware(purchase)}), ...amounts};
  });
  const accessoryRows = purchases.flatMap((purchase) => {
    const {kind, region, owned, quantity: servers} = purchase;
    if (kind !== "server") return [];
    const objectTB = owned ? 0 : Math.ceil(sumObjectStorageOnHostsTB(region, plan));
    const params = {servers, paths: SWITCHES_PER_SERVER, [getRegionProvider(region, scenario)]: true};
    return Object.entries({"object-store": objectTB, ...countNetworkEquipment(purchase)})
      .filter(([, quantity]) => quantity > 0)
      .map(([id, quantity]) => ({
        ...row("order", `list/${id}`, params),
        quantity,
        place: formatLocation(region, plan),
        ...dates
      }));
  });
  const licenseRows = licenses.flatMap((license) =>
    buildLicenseRows(license, forecast.growth.settings.horizon, texts).map((each) => ({
      ...each,
      ...(each.list === "order" && (prices.id === "onprem" ? dates : findOrderDates(forecast, false, neededBy)))
    }))
  );

  // Reserved capacity has no price here, because the monthly amounts are those of today's plan.
  const until = formatForecastDate(findLastCoveredMonth(forecast, 0).fleet.date);
  const growthCapacityRows = listCapacityBeyondPlan(forecast, plan).map(({kind, quantity, region}) => ({
    ...row("order", `list/more-${resourceTextIds[kind]}`, {until}),
    quantity,
    place: region,
    ...dates
  }));

  const describeAddition = ({kind, region}: OrderItem) => {
    const purchase = hardware.find((other) => other.kind === kind && other.region === region);
    if (!purchase) return undefined;
    const params = {item: purchase.name, term: getPrepaidTermMonths(scenario, prices), ...describeHardware(purchase)};
    const latencyMs = kind === "server" ? findNumericPerformanceTarget(plan.targets, "fsync-p99") : undefined;
    return {...renderItemText(texts, `line/${kind}`, params), latencyMs};
  };
  const hasOwned = forecast.installed.length > 0;
  const getDates = ({cloudRegion}: OrderItem) => findOrderDates(forecast, cloudRegion === undefined, neededBy);
  const hardwareRows = hasOwned
    ? buildAdditionRows(forecast, describeAddition, getDates)
    : [
        ...pricedRows.filter(({list}) => list === "order"),
        ...growthHostRows,
        ...growthCapacityRows,
        ...buildCloudGrowthRows(forecast, findOrderDates(forecast, false, neededBy))
      ];
  const firstOrderRows = [...hardwareRows, ...licenseRows, ...accessoryRows];

  // Later orders and optional tiers are for information, and are not part of the total.
  const laterRows = buildOrderSchedule(forecast)
    .filter((item) => item.month > 0 && item.kind !== "recurring" && !isVmOnServer(item))
    .map((later) => ({
      ...row("later", "list/later", {
        name: later.name,
        details: later.specification,
        unit: later.unit,
        period: `${later.year} ${later.quarter}`,
        usd: Math.round(later.upfront)
      }),
      tier: later.role && getBomTierNameForRole(later.role),
      quantity: later.quantity,
      place: formatScheduleRegion(later),
      orderBy: later.orderBy,
      neededBy: later.neededBy
    }));
  const optionalRows = listDisabledOptionalBomTiers(plan, catalog).map(({name, added, why}) => ({
    ...row("other", "list/option", {
      name,
      added: describeHardwareChange(added, catalog),
      outcome: describeTierCostIfFreeOrCheaper(added.month, plan, catalog),
      usd: Math.round(added.month ?? 0),
      why
    }),
    quantity: 0,
    unitPrice: added.month ?? 0,
    month: 0,
    upfront: 0
  }));

  const amortizedNote = formatAmortizationNote(plan, catalog, ["Unit price a month", "Sum a month"]);
  const total = {
    month: cost.month.plan,
    upfront: forecast.money?.atStart ?? cost.upfront.plan,
    eachMonth: cost.eachMonth.plan
  };
  return [
    ...firstOrderRows.filter(({list}) => list === "order"),
    ...laterRows,
    ...firstOrderRows.filter(({list}) => list === "other"),
    ...(hasOwned ? pricedRows.map(toRunningCostRow) : pricedRows.filter(({list}) => list === "other")),
    ...listUnpricedRegionalVmManagers(plan).map((group) => ({
      ...row("other", "list/vm-manager", {name: group.name, region: group.region, size: describeVmManagerSize(group)}),
      quantity: group.instances
    })),
    ...listPrerequisites(plan).map(({name, managementClusters}) => ({
      ...row("other", "list/prerequisite", {name}),
      quantity: managementClusters.length
    })),
    ...optionalRows,
    ...buildNoteRows(plan, catalog, texts, forecast),
    ...(lacksLicenseCosts(cost) ? [row("other", "list/licences")] : []),
    row("other", "list/missing", {parts: listOmittedCostNames(cost).join("; ")}),
    {
      ...row("total", "list/total", {
        paid: formatUpfrontAndMonthlyPayments(plan, catalog, {...total, atStart: total.upfront}),
        contained: amortizedNote
      }),
      ...total
    }
  ];
}

/**
 * Builds the notes below a purchase order. They state the TCO and, if that includes depreciation, the cash total. If
 * the plan reserves hardware for growth, they also compare it with the hardware required today.
 */
function buildNoteRows(
  {provisioned, cost}: Plan,
  catalog: Catalog,
  texts: OrderTexts,
  forecast: GrowthForecast & ForecastCostsWithP90Budget
): PurchaseOrderRow[] {
  const {money, budget} = forecast;
  const reserve = describeHardwareToReserveNow(forecast);
  const tco = money && buildCostSummaryRows(money, catalog, budget).at(-1);
  const note = (id: string, params: MessageParams): PurchaseOrderRow => ({
    list: "note",
    ...renderItemText(texts, `list/${id}`, params)
  });

  const rows: PurchaseOrderRow[] = [];
  if (reserve && provisioned)
    rows.push(
      note("required-today", {hardware: describePurchasedHardware(provisioned, catalog)}),
      note("reserve-now", reserve)
    );
  if (tco) rows.push(note("in-all", {name: tco.name, usd: tco.usd, notes: tco.notes.join(" ")}));
  if (money?.depreciation)
    rows.push(note("payments", {usd: Math.round(money.total), assets: nameDepreciatedAssets(money)}));
  const licenses = cost && describeWorkloadLicenses({cost}, USD);
  if (licenses) rows.push(note("workload-licenses", {licenses}));
  return rows;
}

/**
 * Builds a license's row, and another for the part that covers servers for growth. Only what the plan's cost includes
 * has a price, so that the rows add up to the total.
 */
function buildLicenseRows(license: LicensePurchase, termMonths: number, texts: OrderTexts): PurchaseOrderRow[] {
  const {kind, name, specification, unit, owned, required, forGrowth, monthly, costLines} = license;
  const params = {
    name,
    specification,
    unit,
    termMonths,
    includedWith: license.includedWith,
    isHypervisor: kind === "hypervisor-license"
  };
  const today = {
    list: "order",
    ...renderItemText(texts, "list/license", params),
    quantity: required,
    quantityAdjustment: forGrowth
  } as const;
  const unroundedMonth = sum(costLines, (line) => line.unitPrice.plan * line.quantity.plan);

  const rows: PurchaseOrderRow[] = [
    costLines.length && kind !== "workload-license"
      ? mergeItems([{...today, unroundedMonth, month: monthly, eachMonth: monthly, upfront: 0}])
      : today
  ];
  if (owned) {
    const added = {...renderItemText(texts, "list/added-licenses", {...params, owned}), quantity: license.quantity};
    return [...(license.quantity ? [{list: "order", ...added} as const] : []), ...rows.map(toRunningCostRow)];
  }

  if (forGrowth)
    rows.push({
      list: "order",
      ...renderItemText(texts, "list/more-licenses", params),
      quantity: forGrowth,
      quantityAdjustment: -forGrowth
    });
  return rows;
}

/** Returns the dates of the schedule's first order, on premises or in a cloud, unless the user gave a delivery date. */
function findOrderDates(forecast: GrowthForecast, isOnPremises: boolean, neededBy: string | undefined) {
  const {start, settings} = forecast.growth;
  const items = getOrder(forecast, 0).filter(({cloudRegion}) => (cloudRegion === undefined) === isOnPremises);
  if (!neededBy) return {orderBy: min(items, ({orderBy}) => orderBy) ?? start, neededBy: start};

  // Only servers have a lead time.
  const buysServers = items.some(({kind}) => kind === "server");
  const lead = buysServers ? {months: settings.leadMonths, days: settings.leadDays} : {months: 0, days: 0};
  return {orderBy: subtractLeadTime(neededBy, lead), neededBy};
}

/**
 * Returns a grouping key that combines a disk's capacity, IOPS and throughput charges into one order item. Other cost
 * lines stay separate, so each is its own key.
 */
function getItemKey(line: CostLineItem): CostLineItem | string {
  return line.kind === "block" ? `${line.lineId}/${isSystemDisk(line) ? "system" : "data"}` : line;
}

/**
 * Returns which hardware a purchase or support cost belongs to: "drives" for hard drives, or "server" for
 * servers. Returns false for other kinds of cost.
 */
const getServerKind = ({id, kind}: CostLineItem) =>
  ["server", "drives", "support"].includes(kind) && (id.includes("drives") ? "drives" : "server");

function findPurchase<Row extends Purchase>(line: CostLineItem, purchases: readonly Row[]): Row | undefined {
  return purchases.find(({costLines}) => costLines.includes(line));
}

const isSystemDisk = ({id, lineId}: CostLineItem) => id.startsWith(`${lineId}/system`);

/** A purchase order row with a quantity and prices. `unroundedMonth` is its amortized monthly cost before rounding. */
type OrderableItem = PurchaseOrderRow &
  Pick<OrderAmounts, "quantity" | "month" | "upfront" | "eachMonth"> & {readonly unroundedMonth: number};

/** Merges identical items into one row whose quantity times unit price equals its total, to the cent. */
function mergeItems(items: readonly OrderableItem[]): PurchaseOrderRow {
  const [{unroundedMonth: _, ...first}] = items as [OrderableItem, ...OrderableItem[]];
  const exactQuantity = sum(items, (item) => item.quantity);
  const unroundedMonth = sum(items, (item) => item.unroundedMonth);
  const sumUsd = (key: "month" | "upfront" | "eachMonth") =>
    exactCostSumFormula.apply(...items.map((item) => item[key]));
  const month = sumUsd("month");
  const upfront = sumUsd("upfront");
  const eachMonth = sumUsd("eachMonth");

  // Round half away from zero, as a spreadsheet does.
  const cents = (usd: number) => Math.sign(usd) * roundToCents(Math.abs(usd));
  const exactPrice = (cents(unroundedMonth) === cents(month) ? unroundedMonth : month) / exactQuantity;
  const quantity = roundToFewestDecimals(exactQuantity, (count) => cents(count * exactPrice) === cents(month));
  const unitPrice = roundToFewestDecimals(exactPrice, (price) => cents(quantity * price) === cents(month));
  const unitEachMonth =
    eachMonth === month
      ? unitPrice
      : roundToFewestDecimals(eachMonth / quantity, (price) => cents(quantity * price) === cents(eachMonth));

  return {
    ...first,
    quantity,
    unitPrice,
    month,
    unitUpfront: upfront / exactQuantity,
    upfront,
    unitEachMonth,
    eachMonth
  };
}

/** Rounds a number to the fewest decimals that `isAccurate` accepts, so that prices are readable and still add up. */
function roundToFewestDecimals(number: number, isAccurate: (rounded: number) => boolean): number {
  return (
    range(6)
      .map((decimals) => Number(number.toFixed(decimals)))
      .find((rounded) => rounded > 0 && isAccurate(rounded)) ?? number
  );
}

/** Returns the delivery location: the fleet's region, followed by the cloud region if that has a different name. */
function formatLocation(region: string, {cost, scenario}: Plan): string {
  const name = getHostRegion(region, scenario);
  const place = findPriceRegionMapping(cost?.places ?? [], name);
  const cloudRegion = place ? getCloudRegionToDeployIn(place) : name;
  return cloudRegion === name ? name : `${name} (${cloudRegion})`;
}

/** Returns the name, specification, unit and order quantity of the item that a cost line pays for. */
function describeItem(line: CostLineItem, plan: Plan, prices: PriceBook, texts: OrderTexts, hardware: MessageParams) {
  const pool = findBomLine(line, plan);
  const {kind, item, unit, quantity} = line;
  const machine = findMachines(plan, line.lineId);
  const objects = kind === "hosts" ? pool?.objectTB?.plan : undefined;
  const id = objects ? "line/objects" : (texts.find((row) => row.id === item)?.id ?? `line/${kind}`);

  const params = {
    item: getCostItemLabel(item),
    unit,
    [prices.id]: true,
    tier: plan.scenario.controlPlaneTier.toUpperCase(),
    term: getCostLineTermMonths(line, plan.scenario, prices),
    own: plan.cost && !pool ? nameExpense(line, plan.cost) : item,
    ...(machine && buildMachineParams(line, machine, prices)),
    ...(pool && providesDataDisk(line, plan) && getEtcdDiskTargets([pool], plan)),
    ...hardware
  };

  const isByMachine = kind === "block" || kind === "hosts";
  const count = isByMachine ? (machine?.count.plan ?? 0) : quantity.plan / (unit === "h" ? HOURS_PER_MONTH : 1);
  return {...renderItemText(texts, id, params), quantity: objects ?? count};
}

/**
 * Returns the p99 write latency target in ms of an item that provides a data disk: a volume, a VM or a server. Returns
 * `undefined` for other items, or if there is no target.
 */
function findLatencyTargetMs(line: CostLineItem, plan: Plan): number | undefined {
  if (line.kind === "server") return findNumericPerformanceTarget(plan.targets, "fsync-p99");

  return (providesDataDisk(line, plan) && findBomLine(line, plan)?.latencyMs) || undefined;
}

const findBomLine = ({lineId}: CostLineItem, {bill}: Plan) => bill.find(({id}) => id === lineId);

function providesDataDisk(line: CostLineItem, plan: Plan): boolean {
  return (
    line.kind === "hosts" ||
    (line.kind === "block" && !isSystemDisk(line)) ||
    (line.kind === "compute" && findMachines(plan, line.lineId)?.disk?.item === "local")
  );
}

/** Returns the message parameters that describe a VM or cloud instance and either its data disk or its boot disk. */
function buildMachineParams(
  line: CostLineItem,
  {vcpu, memoryGiB, disk, systemDisk}: VmsProvisionedForBomLine,
  {id, volumes}: PriceBook
) {
  const isSystem = line.kind === "block" ? isSystemDisk(line) : !disk;
  const volume = volumes.find((candidate) => candidate.id === `${id}/${(isSystem ? systemDisk : disk)?.item}`);
  const diskIops = isSystem ? undefined : disk?.iops;
  return {
    vcpu: vcpu.plan,
    memoryGiB: memoryGiB.plan,
    diskGiB: roundUpToOrderableDiskGiB((isSystem ? systemDisk?.sizeGiB : disk?.sizeGiB.plan) ?? 0),
    diskIops,
    volume: volume?.label ?? line.item.replace("/", ", "),
    provisionedIops: volume?.iopsBy === "provisioned" && (diskIops ?? volume.includedIops)
  };
}

/** Returns the message parameters that describe a server: its size, platform, power draw, support and disk targets. */
function buildServerParams({region, servers}: HardwarePurchase, plan: Plan, catalog: Catalog): MessageParams {
  const {cost, scenario} = plan;
  const findLine = (kind: CostCategory) =>
    cost?.lines.find((line) => line.kind === kind && line.region === servers.region && !line.id.includes("drives"));
  const isBareMetal = usesBareMetalNodes(scenario);

  return {
    hypervisor: !isBareMetal && getHypervisorName(region, scenario, catalog),
    hasSupport: !findLine("support")?.unitPrice.plan,
    watts: Math.round((1_000 * (findLine("space")?.quantity.plan ?? 0)) / (findLine("server")?.quantity.plan ?? 1)),
    ...getEtcdDiskTargets(plan.bill, plan),
    // A disk that etcd shares with other pods needs more than etcd alone.
    iops:
      max(plan.bill, (line) => (line.hostsEtcd ? line.iops : undefined)) ??
      findNumericPerformanceTarget(plan.targets, "iops"),
    ms: findNumericPerformanceTarget(plan.targets, "fsync-p99")
  };
}

/** Formats a plan's purchase order as CSV: what to order now and later, other costs, notes and the total. */
export function formatPurchaseOrderCsv(...orderArgs: Parameters<typeof buildPurchaseOrderRows>): string {
  return formatSheetCsv(orderSheet, buildPurchaseOrderRows(...orderArgs));
}
