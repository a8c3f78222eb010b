// Works out which hardware a growing fleet must order and when, and groups the resulting payments by calendar year.

import {group, pairs, sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {formatMonthAndYear} from "../../common/text/dates.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {BomComponentRole} from "../../inputs/catalog/vocabulary.js";
import {sumOneTimeCosts} from "../../model/cost/cost.js";
import {hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import {findPriceRegionMapping, getCloudRegionToDeployIn} from "../../model/cost/pricing.js";
import {evaluateFleet} from "../../model/fleet/resolve-design.js";
import type {Plan} from "../../model/plan/plan.js";
import {addMonths, formatForecastDate} from "./dates.js";
import {
  computeOrderDeadline,
  type GrowthForecastInputs,
  isFleetSmallerOrEqual,
  type MonthlyFleetSize,
  type OrderDeadline
} from "./fleet.js";
import {
  buildHardwareResourceQuantities,
  type GrowthForecastMonth,
  getHardwareRequiredByPlan,
  type HardwareInventory,
  type HardwareResourceQuantities,
  hardwareResourceNames,
  isInventoryInsufficient,
  type MonthlyPayments,
  mergeInventoriesByMaxQuantity,
  roundToNearestCent,
  sumInventoryResources,
  zeroHardwareResourceQuantities
} from "./inventory.js";

/** The resources before and after a purchase, and their difference. */
interface ResourceChange {
  readonly before: HardwareResourceQuantities;
  readonly after: HardwareResourceQuantities;
  readonly added: HardwareResourceQuantities;
}

/** The change in the resources of one node role in one region. */
interface RoleChange extends ResourceChange {
  readonly region: string;
  readonly role: BomComponentRole;
}

/** The change in the cloud instances of one type in one region. `added` is negative for instances that are replaced. */
interface InstanceChange extends ResourceChange {
  readonly region: string;
  readonly item: string;
}

/** The change in the number of servers in one region. */
interface ServerChange {
  readonly region: string;
  readonly before: number;
  readonly after: number;
  readonly added: number;
}

/** The peak vCPU of the management plane's instances in one cloud region, before and after a purchase. */
interface QuotaChange {
  readonly region: string;
  readonly before: number;
  readonly vcpu: number;
}

/** One purchase or reservation of hardware in a forecast, with its deadline and cost. */
export interface ScheduledHardwarePurchase extends OrderDeadline {
  /** The purchase's sequence number in the forecast, starting at 1. */
  readonly number: number;
  /** The last month within the planning horizon that the purchase covers. */
  readonly lastsTo: number;
  /** The cloud instances that the purchase adds or replaces. The list is empty without prices. */
  readonly machines: readonly InstanceChange[];
  /** The vCPU quota required in each cloud region, excluding workload clusters. The list is empty on premises. */
  readonly quotas: readonly QuotaChange[];
  /**
   * Whether the plan runs on premises. If so, `hosts` lists the servers to buy and `lines` the nodes that run on them.
   */
  readonly onHosts: boolean;
  /** The capacity reserved on existing hosts before and after the purchase, or `null` if nothing is reserved. */
  readonly reserved: {readonly before: HardwareResourceQuantities; readonly after: HardwareResourceQuantities} | null;
  /** The total disk space reserved after this purchase, rounded up as in the BOM, or `null` if nothing is reserved. */
  readonly reservedDiskGiB: number | null;
  readonly hosts: readonly ServerChange[];
  /** The servers that get hard drives for object storage. */
  readonly drives: readonly ServerChange[];
  /** Whether object storage is ordered separately instead of running on the servers. */
  readonly ordersObjects: boolean;
  /** The new cloud commitments that `upfront` pays for, excluding renewals. */
  readonly terms: readonly {readonly region: string; readonly family: string; readonly vcpu: number}[];
  /** The node roles whose resources this purchase changes, by region. */
  readonly lines: readonly RoleChange[];
  /** The net change in resources. It sums `machines` in a cloud, where it can be negative, and `lines` otherwise. */
  readonly added: HardwareResourceQuantities;
  /** The amortized monthly cost in USD in the month before the purchase is needed, or `undefined` without prices. */
  readonly costBefore: number | undefined;
  /** The amortized monthly cost in USD in the month in which the purchase is needed, or `undefined` without prices. */
  readonly costAfter: number | undefined;
  /** The one-time payment in USD for servers or prepaid commitments, excluding renewals in the same month. */
  readonly upfront: number | undefined;
}

/** Lists what must be bought and when, so that every month has the hardware that its plan needs. */
export function buildScheduledHardwarePurchases(
  months: readonly GrowthForecastMonth[],
  orders: readonly HardwarePurchaseOrder[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): ScheduledHardwarePurchase[] {
  const due = withPrepaymentOrders(months, orders, catalog);
  const running = months.map(({plan}) => sumCloudInstances(plan));
  const peakVcpu = trackPeakVcpu(running);

  return due.map(({month, before: installed, after: next}, index) => {
    const current = months[month];
    if (!current) throw new Error(`month ${month} is outside the planning horizon`);

    const lastsTo = (due[index + 1]?.month ?? months.length) - 1;
    const machines = diffInstances(running[Math.max(0, month - 1)], running[month]);
    const quotas = diffQuotas(peakVcpu[month - 1], peakVcpu[lastsTo]);
    const lines = diffRoles(installed, next);
    const onHosts = next.hosts !== undefined;
    const changes: readonly {readonly added: HardwareResourceQuantities}[] = quotas.length ? machines : lines;

    return {
      number: index + 1,
      lastsTo,
      machines,
      quotas,
      ...computePurchaseDeadline(current.fleet, growth),
      onHosts,
      reserved: next.isReserved ? {before: sumInventoryResources(installed), after: sumInventoryResources(next)} : null,
      reservedDiskGiB: next.isReserved ? next.diskGiB : null,
      hosts: diffServers(installed.hosts, next.hosts),
      drives: diffServers(installed.drives, next.drives),
      ordersObjects: next.countedResources.includes("objectTB"),
      terms: onHosts ? [] : current.newAssets.map(({region, family, units}) => ({region, family, vcpu: units})),
      lines,
      added: buildHardwareResourceQuantities((amount) => sum(changes, ({added}) => added[amount])),
      costBefore: months[month - 1]?.cost?.plan,
      costAfter: current.cost?.plan,
      upfront: current.paid?.purchased
    };
  });
}

/** Returns whether a deadline is overdue or at most one month away. */
export const isDueWithinOneMonth = (date: string, today: string): boolean => date <= addMonths(today, 1);

/**
 * Adds an empty purchase order for each month that prepays for something new without adding capacity, so that the
 * payment is still listed. For example, a switch to another instance family needs a new commitment. Like-for-like
 * renewals get no order.
 */
function withPrepaymentOrders(
  months: readonly GrowthForecastMonth[],
  orders: readonly HardwarePurchaseOrder[],
  catalog: Catalog
): HardwarePurchaseOrder[] {
  return months.flatMap(({paid}, month): HardwarePurchaseOrder[] => {
    const last = orders.findLast((order) => order.month <= month);
    if (last?.month === month) return [last];
    if (month === 0 || !paid?.purchased || !months[0]) return [];
    const installed = last?.after ?? getHardwareRequiredByPlan(months[0].plan, catalog);
    return [{month, before: installed, after: installed}];
  });
}

const EMPTY_INVENTORY: HardwareInventory = {
  roles: new Map(),
  hosts: new Map(),
  drives: new Map(),
  diskGiB: 0,
  isReserved: false,
  countedResources: []
};

/**
 * Returns the last day to order the hardware that a forecast month needs. If the deadline for the first month has
 * already passed, it moves to today and is not marked late.
 */
export function computePurchaseDeadline(fleet: MonthlyFleetSize, growth: GrowthForecastInputs): OrderDeadline {
  const deadline = computeOrderDeadline(fleet, growth);
  return fleet.month === 0 && deadline.late ? {...deadline, orderBy: growth.today, late: false} : deadline;
}

function diffRoles(installed: HardwareInventory, next: HardwareInventory): RoleChange[] {
  return [...next.roles].flatMap(([key, {region, role, ...holding}]) => {
    const before = buildHardwareResourceQuantities((amount) => installed.roles.get(key)?.[amount] ?? 0);
    const after = buildHardwareResourceQuantities((amount) => holding[amount]);
    const added = buildHardwareResourceQuantities((amount) => after[amount] - before[amount]);
    return hardwareResourceNames.some((amount) => added[amount] !== 0) ? [{region, role, before, after, added}] : [];
  });
}

function diffServers(installed: HardwareInventory["hosts"], next: HardwareInventory["hosts"]): ServerChange[] {
  return [...(next ?? [])].flatMap(([region, after]) => {
    const before = installed?.get(region) ?? 0;
    return after > before ? [{region, before, after, added: after - before}] : [];
  });
}

/** The total resources of a plan's cloud instances, keyed by cloud region and instance type, such as m6a.xlarge. */
type CloudInstances = ReadonlyMap<
  string,
  {readonly region: string; readonly item: string; readonly resources: HardwareResourceQuantities}
>;

/**
 * Sums a plan's cloud instances, without disks, which grow on demand. The result is empty on premises or without
 * prices.
 */
function sumCloudInstances(plan: Plan): CloudInstances {
  const running = new Map<string, {region: string; item: string; resources: HardwareResourceQuantities}>();
  const {cost} = plan;
  if (cost?.priceBook === "onprem") return running;

  for (const {item, count, vcpu, memoryGiB, region: name} of plan.provisioned?.lines ?? []) {
    const place = findPriceRegionMapping(cost?.places ?? [], name);
    const region = place ? getCloudRegionToDeployIn(place) : name;
    const key = `${region}/${item}`;
    const subtotal = running.get(key)?.resources ?? zeroHardwareResourceQuantities;
    const lineAmounts = {
      ...zeroHardwareResourceQuantities,
      nodes: count.plan,
      vcpu: count.plan * vcpu.plan,
      memoryGiB: count.plan * memoryGiB.plan
    };
    running.set(key, {
      region,
      item,
      resources: buildHardwareResourceQuantities((amount) => subtotal[amount] + lineAmounts[amount])
    });
  }
  return running;
}

/** Returns the instances to add and remove in order to get from one set of running instances to another. */
function diffInstances(from: CloudInstances = new Map(), to: CloudInstances = new Map()): InstanceChange[] {
  return Array.from(new Map([...to, ...from]), ([key, {region, item}]) => {
    const before = from.get(key)?.resources ?? zeroHardwareResourceQuantities;
    const after = to.get(key)?.resources ?? zeroHardwareResourceQuantities;
    return {
      region,
      item,
      before,
      after,
      added: buildHardwareResourceQuantities((amount) => after[amount] - before[amount])
    };
  }).filter(({added}) => added.nodes !== 0);
}

/** Returns, for each month, the highest vCPU that each region has had up to that month. */
function trackPeakVcpu(months: readonly CloudInstances[]): ReadonlyMap<string, number>[] {
  let peak: ReadonlyMap<string, number> = new Map();
  return months.map((running) => {
    const now = new Map<string, number>();
    for (const {region, resources} of running.values()) now.set(region, resources.vcpu + (now.get(region) ?? 0));
    for (const [region, vcpu] of peak) now.set(region, Math.max(vcpu, now.get(region) ?? 0));
    peak = now;
    return now;
  });
}

/** Returns the vCPU quota that each region requires before and after a purchase, based on its peak vCPU usage. */
function diffQuotas(before: ReadonlyMap<string, number> = new Map(), after: typeof before = new Map()): QuotaChange[] {
  return Array.from(after, ([region, vcpu]) => ({region, before: before.get(region) ?? 0, vcpu}));
}

/** A purchase order that enlarges the hardware inventory, and the month in which the hardware is needed. */
export interface HardwarePurchaseOrder {
  readonly month: number;
  /** The inventory before the order. */
  readonly before: HardwareInventory;
  /** The inventory after the order. */
  readonly after: HardwareInventory;
  /** The months of growth that the order covers, if that is longer than the scenario's usual purchase interval. */
  readonly months?: number;
}

/**
 * Schedules a purchase order for each month whose plan needs more hardware than has been acquired. The first order
 * is for month 0, and an order can cover several months of growth.
 */
export function schedulePurchaseOrders(
  fleets: readonly MonthlyFleetSize[],
  needs: readonly HardwareInventory[],
  growth: GrowthForecastInputs
): HardwarePurchaseOrder[] {
  const orders: HardwarePurchaseOrder[] = [];
  const [first] = needs;
  let installed = first?.hosts?.size || first?.isReserved ? EMPTY_INVENTORY : first;
  for (const [month, needed] of needs.entries()) {
    const fleet = fleets[month];
    if (!installed || !fleet || (installed !== EMPTY_INVENTORY && !isInventoryInsufficient(installed, needed)))
      continue;
    // Hardware that supported an earlier fleet is assumed to support any fleet that is no larger.
    if (fleets.slice(0, month).some((earlier) => isFleetSmallerOrEqual(fleet, earlier))) continue;

    const isOnUnknownHosts = needed.isReserved && !hasExistingHostInventory(growth.scenario);
    // Outgrown servers are replaced, so the order starts from none.
    if (installed.serverModel !== needed.serverModel) installed = {...installed, hosts: new Map(), drives: new Map()};
    const minimum = needs
      .slice(month, month + countMonthsCoveredByOrder(month, growth, isOnUnknownHosts))
      .filter(({serverModel}) => serverModel === needed.serverModel)
      .reduce(mergeInventoriesByMaxQuantity, installed);
    const end = needs.findIndex((later, index) => index > month && isInventoryInsufficient(minimum, later));
    // Disk space is reserved for as long as the CPU and memory last.
    const hasDisks = isOnUnknownHosts || (needed.isReserved && month > 0);
    const next: HardwareInventory = hasDisks
      ? needs.slice(month, end < 0 ? undefined : end).reduce(mergeInventoriesByMaxQuantity, minimum)
      : minimum;

    orders.push({month, before: installed, after: next});
    installed = next;
  }
  return first?.hosts?.size && !first.isReserved ? mergeIntoFirstOrder(orders, fleets, growth) : orders;
}

/** Schedules an order for each month whose fleet outgrows the previous month's cloud instances. */
export function scheduleCloudOrders(plans: readonly Plan[], catalog: Catalog): HardwarePurchaseOrder[] {
  return pairs(plans).flatMap(([previous, current], index) => {
    const before = getHardwareRequiredByPlan(previous, catalog);
    const after = getHardwareRequiredByPlan(current, catalog);
    if (!isInventoryInsufficient(before, after)) return [];

    // Downsizing can enlarge one pool by merging another into it.
    const isOutgrown =
      !current.constraints.downsizes ||
      evaluateFleet(previous.design, current.scenario, catalog).violations.pools.length > 0;
    return isOutgrown ? {month: index + 1, before, after} : [];
  });
}

/** Merges into the first purchase order every later one that must also be placed now to arrive in time. */
function mergeIntoFirstOrder(
  orders: readonly HardwarePurchaseOrder[],
  fleets: readonly MonthlyFleetSize[],
  growth: GrowthForecastInputs
): HardwarePurchaseOrder[] {
  const isDue = ({month}: HardwarePurchaseOrder) =>
    isDueWithinOneMonth(computePurchaseDeadline(fleets[month] as MonthlyFleetSize, growth).orderBy, growth.today);
  const first = orders[0];
  const last = orders.findLast((order) => isDue(order) && order.after.serverModel === first?.after.serverModel);
  if (!first || !last?.month) return [...orders];
  const months = last.month + countMonthsCoveredByOrder(last.month, growth, false);
  return [{...first, after: last.after, months}, ...orders.filter(({month}) => month > last.month)];
}

/**
 * Returns how many months of demand an order must cover, starting with `month`. This is normally the scenario's
 * purchase interval. It is 1 in a cloud and for the initial servers, and at least 13 (this month plus a year) for
 * capacity reserved on existing hosts.
 */
export function countMonthsCoveredByOrder(
  month: number,
  {scenario, settings}: GrowthForecastInputs,
  isReserved: boolean
): number {
  if (scenario.priceBook !== "onprem") return 1;
  if (isReserved) return Math.max(settings.step, MONTHS_PER_YEAR + 1);
  return month ? settings.step : 1;
}

/** The payments of one period in USD. The period is the start of the forecast or one calendar year. */
export interface PaymentTotalsForPeriod extends MonthlyPayments {
  /** The ISO dates of the period's first and last month. */
  readonly from: string;
  readonly to: string;
  /** The length of the period in months. It is 0 for the upfront payment. */
  readonly months: number;
  readonly total: number;
}

const MAX_PAYMENT_ROWS = 8;

/**
 * Returns the upfront payment followed by the payments of each calendar year, or an empty list without prices. The
 * payments add up to the amortized cost of all months plus the prepayments that are not yet amortized at the end.
 */
export function groupPaymentsByYear(months: readonly GrowthForecastMonth[]): PaymentTotalsForPeriod[] {
  const [first] = months;
  if (!first?.paid) return [];
  const date = first.fleet.date;
  const start = {from: date, to: date, months: 0, ...first.paid, byMonth: 0, total: first.paid.purchased};

  // Servers that are needed at the planning horizon must be paid for before it.
  const forLastDay = first.plan.scenario.priceBook === "onprem" ? (months.at(-1)?.paid?.purchased ?? 0) : 0;
  const monthlyPayments = months.slice(0, -1).flatMap(({fleet, paid}, index, {length}): PaymentTotalsForPeriod[] => {
    if (!paid) return [];
    const payment = {...paid, purchased: (index ? paid.purchased : 0) + (index === length - 1 ? forLastDay : 0)};
    return [
      {
        ...payment,
        from: fleet.date,
        to: fleet.date,
        months: 1,
        total: payment.purchased + payment.renewed + payment.byMonth
      }
    ];
  });
  const years = group(monthlyPayments, ({from}) => from.slice(0, 4));
  return [start, ...Array.from(years.values(), sumPayments)];
}

/** One row of the payment table: a period, or the total of all periods. */
export interface PaymentScheduleRow extends PaymentTotalsForPeriod {
  readonly name: string;
  readonly isTotal: boolean;
}

/**
 * Returns the rows of the payment table: upfront, each year, and the total. Later years are merged to stay within eight
 * rows.
 */
export function buildPaymentScheduleRows(payments: readonly PaymentTotalsForPeriod[]): PaymentScheduleRow[] {
  if (!payments.length) return [];
  const maxPeriods = MAX_PAYMENT_ROWS - 1;
  const shown =
    payments.length > maxPeriods
      ? [...payments.slice(0, maxPeriods - 1), sumPayments(payments.slice(maxPeriods - 1))]
      : payments;
  const rows = shown.map((payment) => ({...payment, name: describePaymentPeriod(payment), isTotal: false}));
  return [...rows, {...sumPayments(payments), name: "Total payments", isTotal: true}];
}

/** Explains how the payments differ from the amortized cost because of prepayments. Returns "" without prices. */
export function explainPaymentsVsAmortizedCost(
  {
    months,
    payments
  }: {readonly months: readonly GrowthForecastMonth[]; readonly payments: readonly PaymentTotalsForPeriod[]},
  catalog: Catalog
): string {
  const last = months.at(-1);
  if (!last?.spent || !payments.length) return "";
  const cost = last.spent.plan;
  const roundIfNonzero = (usd: number) => (usd >= 1 ? Math.round(usd) : undefined);
  const {priceBook, hosts} = last.plan.scenario;
  const kind = priceBook !== "onprem" ? "terms" : hosts === "new" ? "hosts" : "existing";
  return formatMessage(catalog, `growth-prepaid/${kind}`, {
    date: formatForecastDate(last.fleet.date),
    usd: Math.round(cost),
    idle: roundIfNonzero(sum(months.slice(0, -1), ({idle}) => idle)),
    later: roundIfNonzero(sumPayments(payments).total - cost - (last.plan.cost ? sumOneTimeCosts(last.plan.cost) : 0))
  });
}

/** Returns the name of a row of payments: "Upfront (Jan 2027)", "Apr–Dec 2027" or "Jan 2032–Mar 2036". */
export function describePaymentPeriod({from, to, months}: PaymentTotalsForPeriod): string {
  const month = (date: string) => formatMonthAndYear(date).slice(0, 3);
  const year = (date: string) => date.slice(0, 4);
  const end = `${month(to)} ${year(to)}`;

  if (months === 0) return `Upfront (${end})`;
  if (months === 1) return end;
  return year(from) === year(to) ? `${month(from)}–${end}` : `${month(from)} ${year(from)}–${end}`;
}

function sumPayments(payments: readonly PaymentTotalsForPeriod[]): PaymentTotalsForPeriod {
  const sumUsd = (getAmount: (payment: PaymentTotalsForPeriod) => number) =>
    roundToNearestCent(sum(payments, getAmount));
  return {
    from: payments[0]?.from ?? "",
    to: payments.at(-1)?.to ?? "",
    months: sum(payments, ({months}) => months),
    purchased: sumUsd(({purchased}) => purchased),
    renewed: sumUsd(({renewed}) => renewed),
    byMonth: sumUsd(({byMonth}) => byMonth),
    total: sumUsd(({total}) => total)
  };
}
