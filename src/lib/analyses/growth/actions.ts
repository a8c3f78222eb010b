// Turns a growth forecast into the action plan, which says what to order or change and by when, and into the monthly
// outlook of hardware and cost.

import {ascending, groups, least, max, min, rollups, sort, sum} from "d3-array";
import {defineLazyProperties} from "../../common/engine/value.js";
import {formatLongDate} from "../../common/text/dates.js";
import type {MessageParams} from "../../common/text/message-template.js";
import {toSentenceCase} from "../../common/text/sentence-case.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getCapacityLimitRow} from "../../model/base/context.js";
import {formatLimitUsage} from "../../model/base/limits.js";
import {
  checkExistingHostCapacity,
  type ExistingHostCapacityCheck,
  hasExistingHostInventory
} from "../../model/cost/existing-hosts.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import {getPlanHardwareTotals, type Plan} from "../../model/plan/plan.js";
import {listOutgrownPools, type OutgrownPool} from "./chosen-pools.js";
import {formatForecastDate} from "./dates.js";
import {computeDeliveryDate, type OrderDeadline, specifiesGrowth} from "./fleet.js";
import {forecastGrowth, type GrowthForecast} from "./forecast.js";
import {isOutgrownBeforeDelivery} from "./headline.js";
import {type CapacityShortage, getFleetCapacityCalculator} from "./headroom/search.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "./headroom/table.js";
import {type GrowthForecastMonth, rentsInstances, roundToNearestCent, sumRentedAlongside} from "./inventory.js";
import type {ForecastCostTotals} from "./money.js";
import {getServerModel} from "./monthly-plans.js";
import {computePurchaseDeadline, isDueWithinOneMonth, type ScheduledHardwarePurchase} from "./purchases.js";
import {describeRebalancing} from "./rebalancing.js";
import {describeOrder, describeReservation} from "./schedule/describe.js";
import {findFirstMonthOnPlannedHardware} from "./schedule/running-cluster.js";
import {buildOrderSchedule, type ScheduleRow} from "./schedule/schedule.js";

/** An amount of hardware in vCPU, GiB of memory and GB of disk. */
export interface CpuMemoryDiskTotals {
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
}

/** The fleet size, and the management plane's hardware and cost, in one month of a growth forecast. */
export interface MonthlyHardwareAndCost {
  /** The first day of the forecast month, as an ISO date in UTC. */
  readonly date: string;
  readonly clusters: number;
  readonly machines: number;
  readonly managementClusters: number;
  /**
   * The resources that the pods request, including headroom. It is `undefined` for plans sized by the NKP scaling
   * guide.
   */
  readonly needed: Omit<CpuMemoryDiskTotals, "storageGB"> | undefined;
  /** The total size of the nodes in the month's plan. */
  readonly planned: CpuMemoryDiskTotals;
  /**
   * The hardware that is available. This is the first of these that applies: the free N+1 capacity of the hosts that
   * the user listed, the running cluster's nodes, the reserved capacity, or the planned nodes.
   */
  readonly has: CpuMemoryDiskTotals;
  /**
   * The most utilized capacity limit, excluding those that a component flag can raise. Its `utilisation` is a ratio.
   */
  readonly limit: {readonly id: string; readonly label: string; readonly utilisation: number} | undefined;
  /** The amortized cost of the month in USD, or `undefined` without prices. */
  readonly usd: number | undefined;
}

/** The hardware and cost of a growing fleet, month by month up to the planning horizon. */
export interface HardwareAndCostForecast {
  readonly from: string;
  readonly to: string;
  /** The months from the start up to and including the planning horizon. */
  readonly months: readonly MonthlyHardwareAndCost[];
  /** The amortized cost in USD of each calendar year before the horizon. The list is empty without prices. */
  readonly years: readonly {readonly year: number; readonly months: number; readonly usd: number}[];
  /** The amortized cost in USD of all months before the horizon, or `undefined` without prices. */
  readonly total: number | undefined;
  /** The payments within the horizon, or `undefined` without prices. */
  readonly money: ForecastCostTotals | undefined;
  /**
   * How the initial fleet fits on the existing hosts and when it outgrows them, or `undefined` if the user listed no
   * hosts.
   */
  readonly hosts: (ExistingHostCapacityCheck & {readonly tooFewFrom: string | undefined}) | undefined;
}

/** Summarizes a forecast as the hardware and amortized cost of each month and year. */
export function buildHardwareAndCostForecast(
  {months, purchases, money}: Pick<GrowthForecast, "months" | "purchases" | "money">,
  catalog: Catalog
): HardwareAndCostForecast {
  const reservedIn = ({fleet}: GrowthForecastMonth) =>
    purchases.findLast(({month}) => month <= fleet.month)?.reserved?.after;
  const monthlyCosts = months
    .slice(0, -1)
    .flatMap(({fleet, cost}) => (cost ? {year: fleet.date.slice(0, 4), usd: cost.plan} : []));

  return {
    from: months[0]?.fleet.date ?? "",
    to: months.at(-1)?.fleet.date ?? "",
    months: months.map((month) => summarizeMonth(month, reservedIn(month), catalog)),
    years: rollups(
      monthlyCosts,
      (yearMonths) => ({months: yearMonths.length, usd: roundToNearestCent(sum(yearMonths, ({usd}) => usd))}),
      ({year}) => Number(year)
    ).map(([year, sums]) => ({year, ...sums})),
    total: months.at(-1)?.spent?.plan,
    money,
    hosts: forecastExistingHostFit(months, catalog)
  };
}

function forecastExistingHostFit(
  months: readonly GrowthForecastMonth[],
  catalog: Catalog
): HardwareAndCostForecast["hosts"] {
  const now = months[0] && checkExistingHostCapacity(months[0].plan, catalog);
  const full = now && months.find(({plan}) => !checkExistingHostCapacity(plan, catalog)?.fitsWithOneLost);
  return now && {...now, tooFewFrom: full?.fleet.date};
}

function summarizeMonth(
  {fleet: {date, clusters, machines}, plan, cost}: GrowthForecastMonth,
  reserved: CpuMemoryDiskTotals | undefined,
  catalog: Catalog
): MonthlyHardwareAndCost {
  const {vcpu, memoryGiB, storageGB} = getPlanHardwareTotals(plan);
  const planned = {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: Math.round(storageGB.plan)};
  const available = checkExistingHostCapacity(plan, catalog)?.free ?? sumExistingNodes(plan) ?? reserved ?? planned;
  const rented = available === planned ? {vcpu: 0, memoryGiB: 0} : sumRentedAlongside(plan);
  const fullest = plan.limits.find(({id}) => getCapacityLimitRow(id, catalog).remedy !== "flags");

  return {
    date,
    clusters,
    machines,
    managementClusters: plan.management.clusters,
    needed: sumRequestsWithHeadroom(plan),
    planned,
    has: {
      vcpu: available.vcpu + rented.vcpu,
      memoryGiB: available.memoryGiB + rented.memoryGiB,
      storageGB: available.storageGB ?? planned.storageGB
    },
    limit: fullest && {id: fullest.id, label: fullest.label, utilisation: fullest.utilisation},
    usd: cost?.plan
  };
}

/** Returns the total size of a running management cluster's nodes, or `undefined` if the scenario has none. */
function sumExistingNodes({scenario}: Plan) {
  const pools = listExistingNodeGroups(scenario);
  const total = (key: "vcpu" | "memoryGiB") => sum(pools, (pool) => pool.nodes * pool[key]);
  return pools.length ? {vcpu: total("vcpu"), memoryGiB: total("memoryGiB"), storageGB: undefined} : undefined;
}

function sumRequestsWithHeadroom({platform, scenario: {headroomPercent}}: Plan): MonthlyHardwareAndCost["needed"] {
  if (!platform) return undefined;
  const withHeadroom = (key: "vcpu" | "memoryGiB") =>
    platform.parts.reduce((sum, part) => sum + part[key].plan, 0) / (1 - headroomPercent / 100);
  return {vcpu: withHeadroom("vcpu"), memoryGiB: withHeadroom("memoryGiB")};
}

/** The kinds of action that an action plan can contain. "version" occurs only in files from earlier releases. */
export const actionPlanStepKinds = [
  "order",
  "reserve",
  "flags",
  "quota",
  "management-clusters",
  "limit",
  "version"
] as const;

/** One step of the action plan, such as ordering servers or adding a management cluster. */
export interface ActionPlanStep {
  readonly kind: (typeof actionPlanStepKinds)[number];
  /** The last day to act, as an ISO date that allows for lead time. An overdue action has today's date. */
  readonly date: string;
  /** The ISO date by which the result must be in place. */
  readonly neededBy: string;
  readonly late: boolean;
  /** The instruction, such as "Reserve 44 vCPU, 176 GiB of memory and 1 TB of disk". */
  readonly what: string;
  /** The purpose of the action, or the consequence of skipping it. */
  readonly why: string;
  /** The ID of the resource or limit that runs out without the action. It is empty if nothing runs out. */
  readonly reason: string;
  /**
   * The dotted path to the forecast value that triggers the action, such as `growth.12.management.clusters`. It is ""
   * if no single value does.
   */
  readonly path: string;
}

/**
 * An action plan step before its text is formatted. Its message templates are looked up by `id`, or by `kind` if it has
 * no `id`.
 */
interface Task {
  readonly kind: ActionPlanStep["kind"];
  readonly id?: string;
  readonly deadline: Omit<OrderDeadline, "month">;
  readonly params: MessageParams;
  /** The resource or limit that runs out unless this task is done, if any. */
  readonly shortage?: CapacityShortage | undefined;
  readonly path?: string;
  /** Sentences to append to the reason, without a final period. */
  readonly note?: string;
}

/** Returns the action plan for a forecast, the earliest deadline first. All pages and exports share this list. */
export function buildActionPlan(forecast: GrowthForecast, catalog: Catalog): ActionPlanStep[] {
  const {scenario, start, today} = forecast.growth;
  const {shortagesIn} = getFleetCapacityCalculator(forecast);
  // The etcd quota comes first, because a full etcd rejects every other change.
  const sortsAfterQuota = ({kind}: CapacityShortage) => kind !== "quota";
  const shortages = sort(
    forecast.months.flatMap((_, month) => shortagesIn(month)),
    sortsAfterQuota
  );

  const isRunning = listExistingNodeGroups(scenario).length > 0;
  const firstPlannedMonth = findFirstMonthOnPlannedHardware(forecast);
  // Next to hardware on premises, later cloud instances and VMs need no action, so only the schedule lists them.
  const isOnPremises = scenario.priceBook === "onprem";
  const schedule = buildOrderSchedule(forecast).filter(
    ({month, kind, cloudRegion}) =>
      month >= firstPlannedMonth && kind !== "vm" && !(isOnPremises && cloudRegion !== undefined)
  );

  const tasks = [
    ...(isRunning ? [] : [...initialOrderTasks(forecast), ...firstWorkerTasks(forecast)]),
    ...shortages.flatMap((shortage) => shortageTasks(shortage, forecast, schedule)),
    ...groups(schedule, ({order}) => order).flatMap(([, rows]) => orderTasks(rows, forecast)),
    ...listOutgrownPools(forecast.months).map(poolTask),
    ...flagTasks(forecast),
    ...forecast.quotaWarnings.map(quotaTask)
  ];

  const actions = tasks.map(({kind, id = kind, deadline: {date, orderBy, late}, params, shortage, path = "", note}) => {
    const why = shortage ? describeCapacityShortage(shortage, catalog) : formatMessage(catalog, `reason/${id}`, params);
    const isFirst = date === start && !shortage;
    const isOrdered =
      kind === "order" &&
      !["objects", "nodes", "pool-outgrown", "start"].includes(id) &&
      isDueWithinOneMonth(orderBy, today);
    const arrival = isOrdered && computeDeliveryDate(scenario, today);
    const delivery = arrival && arrival > (isFirst ? today : date) && formatLongDate(arrival);
    return {
      kind,
      date: max([orderBy, today]) ?? today,
      neededBy: date,
      late,
      what: formatMessage(catalog, `action/${id}`, params),
      why: formatMessage(catalog, "reason/late", {
        why,
        note,
        arrival: delivery,
        isWaiting: isFirst && Boolean(delivery)
      }),
      reason: shortage?.reason ?? "",
      path
    };
  });
  return actions.sort((a, b) => ascending(a.date, b.date));
}

/** Describes what runs out and when, in one clause such as "memory runs out in September 2027, beyond 108 clusters". */
export function describeCapacityShortage({lack, clusters, month, date}: CapacityShortage, catalog: Catalog): string {
  return formatMessage(catalog, "reason/shortage", {lack, clusters, date: month && formatForecastDate(date)});
}

/**
 * Formats an action and its reason on one line, without a final period: "Now: Reserve 44 vCPU. Required today for 60
 * clusters".
 */
export function formatActionWithDeadlineAndReason({what, why, ...action}: ActionPlanStep, today: string): string {
  return `${formatActionDeadline(action, today)}: ${what}. ${toSentenceCase(why).replace(/\.$/, "")}`;
}

/** Formats an action's deadline as "Now" if it is due within a month, and otherwise like "By March 2028". */
export function formatActionDeadline({date}: Pick<ActionPlanStep, "date">, today: string): string {
  return isDueWithinOneMonth(date, today) ? "Now" : `By ${formatForecastDate(date)}`;
}

/** Returns the deadline for an action that takes effect at once: the last day to act is `date` itself. */
const withoutLeadTime = (date: string) => ({date, orderBy: date, late: false});
const vcpuPathAt = (month: number) => `growth.${month}.bought.totals.vcpu.plan`;

/** Returns the action plan step that launches the first month's instances, or no step outside a cloud. */
function initialOrderTasks(forecast: GrowthForecast): Task[] {
  const {months, catalog} = forecast;
  const [now] = months;
  if (!now || !(rentsInstances(now.plan) || now.plan.cost?.fits.length)) return [];
  const {date, clusters} = now.fleet;
  const rows = buildOrderSchedule(forecast).filter(
    ({order, cloudRegion}) => order === 0 && (rentsInstances(now.plan) || cloudRegion !== undefined)
  );
  const params = {what: describeOrder(rows, catalog) || "unpriced hardware", clusters};
  return [{kind: "order", id: "start", deadline: withoutLeadTime(date), params, path: vcpuPathAt(0)}];
}

/**
 * Returns the action plan steps that prevent a shortage, such as raising the etcd quota, resizing nodes or adding a
 * management cluster. Scheduled purchases and provider quota requests get their steps elsewhere.
 */
function shortageTasks(shortage: CapacityShortage, forecast: GrowthForecast, schedule: readonly ScheduleRow[]): Task[] {
  const {kind, month, date} = shortage;
  const {growth, months, catalog} = forecast;
  const {plan, fleet} = months[month] as GrowthForecastMonth;
  const due = computePurchaseDeadline(fleet, growth);
  const path = vcpuPathAt(month);

  if (kind === "quota")
    return [{kind: "flags", id: "etcd-quota", deadline: withoutLeadTime(date), params: {}, shortage}];
  if (kind === "account") return []; // A single increase request covers all provider quotas.
  if (kind === "objects") return [{kind: "order", id: "objects", deadline: due, params: {}, shortage, path}];
  if (kind === "limits") {
    const params = {isSplit: getCapacityLimitRow(shortage.reason, catalog).remedy === "clusters"};
    return [{kind: "limit", deadline: withoutLeadTime(date), params, shortage}];
  }

  if (kind === "management") {
    const added = forecast.scaleOuts.filter((scaleOut) => scaleOut.month === month);
    const places = growth.scenario.regions.length > 1 && added.map(({region}) => region);
    const isFirst = isOutgrownBeforeDelivery(shortage, forecast) && forecast.scaleOuts[0]?.month === month;
    const totalClusters = plan.management.clusters;
    const params = {
      more: sum(added, ({from, to}) => to - from) || totalClusters - 1,
      places,
      all: totalClusters,
      now: months[0]?.plan.management.clusters
    };
    const id = isFirst ? "first-management-clusters" : "management-clusters";
    return [
      {
        kind: "management-clusters",
        id,
        deadline: withoutLeadTime(date),
        params,
        shortage,
        note: isFirst ? "" : describeRebalancing(month, forecast),
        path: `growth.${month}.management.clusters`
      }
    ];
  }

  const changes = getFleetCapacityCalculator(forecast).timelines.hardware.find(({since}) => since === month)?.changes;
  if (changes)
    return changes.map(({current: pool, what, resource: resourceId}): Task => {
      const tier = pool.role === "worker" ? "platform" : pool.role;
      const params = {
        what,
        machines: formatMessage(catalog, `machines/${tier}`),
        resource: formatMessage(catalog, `own-hosts/${resourceId}`)
      };
      const isFirst = changes.length === 1 || shortage.reason === `machines/${tier}`;
      return {
        kind: "order",
        id: "nodes",
        deadline: withoutLeadTime(date),
        params,
        shortage: isFirst ? shortage : undefined
      };
    });

  const isTooSmall =
    hasExistingHostInventory(growth.scenario) && !schedule.some((row) => row.month === month && row.kind === "server");
  return isTooSmall ? [{kind: "order", id: "larger-hosts", deadline: due, params: {}, shortage, path}] : [];
}

/** Returns the purchase that an order makes, or `undefined` if it only renews, releases or enlarges volumes. */
function findPurchaseForOrder(
  rows: readonly ScheduleRow[],
  forecast: GrowthForecast
): ScheduledHardwarePurchase | undefined {
  const {purchases, months, growth} = forecast;
  const additions = rows.filter(({kind, quantity}) => quantity > 0 && !kindsWithoutStep.includes(kind));
  const month = min(additions, (row) => row.month);
  if (month === undefined) return undefined;

  // A running cluster starts on the planned hardware later than the forecast assumes.
  const isDeferred = month > 0 && month === findFirstMonthOnPlannedHardware(forecast);
  const purchase = isDeferred
    ? purchases.findLast((candidate) => candidate.month <= month)
    : purchases.find((candidate) => additions.some((row) => row.month === candidate.month));
  const {fleet} = months[month] as GrowthForecastMonth;
  return purchase && {...purchase, ...computePurchaseDeadline(fleet, growth)};
}

const kindsWithoutStep: readonly ScheduleRow["kind"][] = [
  "renewal",
  "volume",
  "service",
  "management-cluster",
  "one-time"
];

/**
 * Converts one order of the schedule to action plan steps, normally one. The first month gets two if it both reserves
 * capacity on existing hosts and orders more hosts.
 */
function orderTasks(rows: readonly ScheduleRow[], forecast: GrowthForecast): Task[] {
  const purchase = findPurchaseForOrder(rows, forecast);
  if (!purchase) return [];

  const {month, reserved} = purchase;
  const {growth, months, catalog} = forecast;
  const shortages = getFleetCapacityCalculator(forecast).shortagesIn(month);
  const buysServers = rows.some(({kind}) => kind === "server");
  const {plan, fleet} = months[month] as GrowthForecastMonth;

  const [first] = shortages;
  const hardwareShortage = shortages.find(({kind}) => kind === "hardware");
  const isForManagement = first?.kind === "management" && first.clusters >= (hardwareShortage?.clusters ?? 0);
  const until = !month && forecast.money?.forGrowth && formatForecastDate(months[purchase.lastsTo]?.fleet.date ?? "");
  const params = {
    clusters: fleet.clusters,
    date: formatForecastDate(fleet.date),
    isKnown: hasExistingHostInventory(growth.scenario),
    until
  };

  const task = (kind: "order" | "reserve", what: string, shortage?: CapacityShortage): Task => {
    const id = shortage || !month ? kind : "renewal";
    const lacksEndDate = month ? shortage : !reserved && !until;
    const replacesServers =
      month > 0 && getServerModel(plan) !== getServerModel((months[month - 1] as GrowthForecastMonth).plan);
    const note = [
      replacesServers && formatMessage(catalog, "reason/replacement"),
      lacksEndDate && purchase.onHosts && describeCoverage(purchase, forecast)
    ]
      .filter(Boolean)
      .join(". ");
    return {kind, id, deadline: purchase, params: {...params, what}, shortage, note, path: vcpuPathAt(month)};
  };

  const shortage = isForManagement ? first : hardwareShortage;
  const order = () => task("order", describeOrder(rows, catalog), shortage);
  if (!reserved || (month && buysServers)) return [order()];

  const what = describeReservation(rows, reserved.after.vcpu, catalog);
  if (month) return [task("reserve", what, shortage)];

  const coveredUntil =
    !params.isKnown && purchase.lastsTo > 0 && formatForecastDate(months[purchase.lastsTo]?.fleet.date ?? "");
  const fits = checkExistingHostCapacity(plan, catalog)?.fitsWithOneLost === true;
  const growthWords = describeReservedGrowth(purchase, months);
  const reservation: Task = {
    ...task("reserve", what),
    params: {...params, ...growthWords, what, lasts: coveredUntil, fits}
  };
  return buysServers ? [order(), reservation] : [reservation];
}

/**
 * Returns the numbers for a message that explains why more capacity is reserved than today's fleet needs: today's vCPU
 * and memory, and how many management clusters are added later. Returns `{}` if nothing extra is reserved.
 */
function describeReservedGrowth(
  {reserved, lastsTo}: ScheduledHardwarePurchase,
  months: readonly GrowthForecastMonth[]
): MessageParams {
  const {plan} = months[0] as GrowthForecastMonth;
  const totals = getPlanHardwareTotals(plan);
  const rented = sumRentedAlongside(plan);
  const vcpu = {plan: totals.vcpu.plan - rented.vcpu};
  const memoryGiB = {plan: totals.memoryGiB.plan - rented.memoryGiB};
  if (!reserved || (reserved.after.vcpu <= vcpu.plan && reserved.after.memoryGiB <= memoryGiB.plan)) return {};

  const added = (months[lastsTo] as GrowthForecastMonth).plan.management.clusters - plan.management.clusters;
  return {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, isHybrid: rented.vcpu > 0, laterManagers: Math.max(0, added)};
}

/** States how much growth a purchase covers. Returns "" if it covers none. */
function describeCoverage({month, lastsTo}: ScheduledHardwarePurchase, {months, catalog}: GrowthForecast): string {
  const {clusters, date} = (months[lastsTo] as GrowthForecastMonth).fleet;
  if (clusters <= (months[month] as GrowthForecastMonth).fleet.clusters) return "";
  return formatMessage(catalog, "reason/coverage", {clusters, date: formatForecastDate(date)});
}

/** The order that provides the hardware is a step of its own, so this one has no lead time. */
function poolTask({name, fleet: {month, date, clusters}, from, to}: OutgrownPool): Task {
  const params = {name, from, to, clusters, date: formatForecastDate(date)};
  return {kind: "order", id: "pool-outgrown", deadline: withoutLeadTime(date), params, path: vcpuPathAt(month)};
}

function flagTasks({limits, growth}: GrowthForecast): Task[] {
  const hasQuota = growth.scenario.ownNodes.etcdQuotaGiB !== undefined; // A known quota is reported as a shortage.
  const first = least(
    limits.flatMap(({id, unset}) => (unset && !(id === "etcd-db" && hasQuota) ? [{id, ...unset}] : [])),
    ({month}) => month
  );
  if (!first?.limit.withoutFlags) return [];
  const path = `growth.${first.month}.limits.${first.id}.withoutFlags.utilisation`;
  return [
    {
      kind: "flags",
      deadline: withoutLeadTime(first.date),
      params: {use: formatLimitUsage(first.limit.withoutFlags)},
      path
    }
  ];
}

function quotaTask({date, message}: GrowthForecast["quotaWarnings"][number]): Task {
  return {kind: "quota", deadline: withoutLeadTime(date), params: {request: message}};
}

/** Returns the task to add the first workers to a small management cluster that began with only control plane nodes. */
function firstWorkerTasks({months}: GrowthForecast): Task[] {
  const firstMonth = months.find(({plan}) => plan.bill.some(({role}) => role === "platform"));
  if (!firstMonth?.fleet.month) return [];
  const {month, date, clusters} = firstMonth.fleet;
  return [
    {
      kind: "management-clusters",
      id: "workers",
      deadline: withoutLeadTime(date),
      params: {clusters},
      path: vcpuPathAt(month)
    }
  ];
}

/** The parts of a growth forecast that are included in an exported plan. */
export interface ExportedGrowthForecast {
  readonly outlook: HardwareAndCostForecast;
  readonly actions: readonly ActionPlanStep[];
  readonly capacity: RemainingCapacityForecast;
}

/**
 * Returns a scenario's monthly hardware and cost, action plan and remaining capacity, or `undefined` if it specifies no
 * growth.
 */
export function buildExportedGrowthForecast(
  scenario: Scenario,
  catalog: Catalog,
  today: string
): ExportedGrowthForecast | undefined {
  if (!specifiesGrowth(scenario)) return undefined;
  const forecast = forecastGrowth(scenario, catalog, today);
  return defineLazyProperties(
    {},
    {
      outlook: () => buildHardwareAndCostForecast(forecast, catalog),
      actions: () => buildActionPlan(forecast, catalog),
      capacity: () => forecastRemainingCapacity(forecast)
    }
  );
}
