// Turns a forecast's orders and shortages into the action plan, which says what to order or change and by when.

import {ascending, greatest, max, pairs} from "d3-array";
import {formatLongDate} from "../../common/text/dates.js";
import type {MessageParams} from "../../common/text/message-template.js";
import {toSentenceCase} from "../../common/text/sentence-case.js";
import {formatMessage, formatVariant} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getBomTierContainingRole} from "../../inputs/tiers/registry.js";
import {getCapacityLimitRow} from "../../model/base/context.js";
import {formatForecastDate, isDueWithinOneMonth} from "../../model/base/forecast-dates.js";
import {formatLimitUsage} from "../../model/base/limits.js";
import {isOwnedPool} from "../../model/design/design.js";
import {measureHosts} from "../../model/evaluation/host-usage.js";
import {computeDeliveryDate, type MonthlyFleetSize, type OrderDeadline} from "../../model/fleet/projection.js";
import {evaluateFleet} from "../../model/fleet/resolve-design.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import {isSizedForGrowth} from "../../model/plan/bom-plan.js";
import {listNodePoolResizes, type NodePoolResize, planInstalledNodes} from "../../model/plan/existing-design.js";
import {getPlanHardwareTotals, getServerModel, isProvidedByManagedService} from "../../model/plan/hardware.js";
import type {Period} from "../../model/plan/periods.js";
import type {Plan} from "../../model/plan/plan.js";
import {limitKinds, type ResourceKind} from "../../model/plan/resource-uses.js";
import {checkExistingHostCapacity} from "../../notices/existing-host-fit.js";
import {getEtcdDiskTargets} from "../bom/prerequisites.js";
import {listOutgrownPools, type OutgrownPool} from "./chosen-pools.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {countMovedClusters, mergesClusters} from "./migrations.js";
import {rentsInstances, sumRentedAlongside} from "./orders/cloud-resources.js";
import {describeAddedVms, describeOrder, describeReservation, sumCapacity, sumQuantity} from "./orders/describe.js";
import type {HostCapacity} from "./orders/host-capacity.js";
import {isVmOnServer, type OrderItem} from "./orders/item.js";
import {computePurchaseDeadline, waitForServers} from "./orders/ledger.js";
import {listPendingItems} from "./orders/pending.js";
import {findLastCoveredMonth, getOrder, isPurchase, listHeld, listPurchaseMonths} from "./orders/schedule.js";
import {type CapacityShortage, getRunway, listMissingRegions} from "./runway.js";

/** The kinds of action that an action plan can contain. "version" occurs only in files from earlier releases. */
const actionPlanStepKinds = ["order", "reserve", "flags", "quota", "management-clusters", "limit", "version"] as const;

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
  /** The ID of the resource that must grow, if the task has no `shortage`. */
  readonly reason?: string | undefined;
  /** The message that gives the reason, if it is not the one for `id`. */
  readonly why?: string | undefined;
  readonly path?: string;
  /** Sentences to append to the reason, without a final period. */
  readonly note?: string;
}

/** Returns the action plan for a forecast, the earliest deadline first. All pages and exports share this list. */
export function buildActionPlan(forecast: GrowthForecast, catalog: Catalog): ActionPlanStep[] {
  const {scenario, start, today} = forecast.growth;
  const {shortages} = getRunway(forecast);
  const isRunning = listExistingNodeGroups(scenario).length > 0;

  const tasks = [
    // The etcd quota comes first, because a full etcd rejects every other change.
    ...shortages.filter(({kind}) => kind === "quota").map(etcdQuotaTask),
    ...(isRunning ? [] : [...initialOrderTasks(forecast), ...firstWorkerTasks(forecast)]),
    ...shortages.flatMap((shortage) => unresolvedShortageTasks(shortage, forecast)),
    ...forecast.periods.flatMap(({start: month}) => [
      ...scaleOutTasks(month, forecast),
      ...nodeTasks(month, forecast),
      ...tierNodeTasks(month, forecast),
      ...orderTasks(month, forecast)
    ]),
    ...vmTasks(forecast),
    ...listOutgrownPools(forecast.months).map((pool) => poolTask(pool, forecast)),
    ...flagTasks(forecast),
    ...etcdDiskTasks(forecast),
    ...forecast.quotaWarnings.map(quotaTask)
  ];

  const actions = tasks.map((task) => {
    const {kind, id = kind, params, shortage, path = "", note} = task;
    const {date, orderBy, late} = task.deadline;
    const why = shortage
      ? describeCapacityShortage(shortage, catalog)
      : formatVariant(catalog, "reason", task.why ?? id, params);
    const isFirst = date === start && !shortage;
    const isOrdered =
      kind === "order" &&
      !["objects", "nodes", "tier-nodes", "pool-outgrown", "start"].includes(id) &&
      isDueWithinOneMonth(orderBy, today);
    const arrival = isOrdered && computeDeliveryDate(scenario, today);
    const delivery = arrival && arrival > (isFirst ? today : date) && formatLongDate(arrival);
    return {
      kind,
      date: max([orderBy, today]) ?? today,
      neededBy: date,
      late,
      what: formatVariant(catalog, "action", id, params),
      why: formatMessage(catalog, "reason/late", {
        why,
        note,
        arrival: delivery,
        isWaiting: isFirst && Boolean(delivery)
      }),
      reason: shortage?.reason ?? task.reason ?? "",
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
  if (!now || !(rentsInstances(now.period.plan) || now.period.plan.cost?.fits.length)) return [];
  const {date} = now.fleet;
  const {clusters} = now.period.plan.scenario;
  const rows = getOrder(forecast, 0).filter(({cloudRegion}) => cloudRegion !== undefined);
  const what = describeOrder(rows, catalog);
  if (!what && forecast.installed.length) return [];

  const {plan} = now.period;
  const managed = forecast.installed.length
    ? 0
    : plan.bill.filter((line) => line.role !== "etcd" && isProvidedByManagedService(line, plan)).length;
  const params = {what: what || "unpriced hardware", clusters, managed: managed > 0 && managed};
  return [{kind: "order", id: "start", deadline: withoutLeadTime(date), params, path: vcpuPathAt(0)}];
}

/** Returns the step for VMs that running management clusters need now, if they fit on the servers without an order. */
function vmTasks(forecast: GrowthForecast): Task[] {
  const order = waitForServers(getOrder(forecast, 0), listPendingItems(forecast));
  const added = order.filter((item) => isVmOnServer(item) && item.quantity > 0);
  const vms = sumQuantity(added, "vm");
  if (!vms || !forecast.stock.isBuilt || order.some(({kind}) => kind === "server" || kind === "management-cluster"))
    return [];

  const params = {
    vms,
    isResize: order.some(({quantity}) => quantity < 0),
    clusters: forecast.periods[0].plan.scenario.clusters
  };
  return [
    {
      kind: "management-clusters",
      id: "vms",
      why: "start",
      deadline: withoutLeadTime(max(added, ({neededBy}) => neededBy) ?? forecast.growth.start),
      params,
      path: vcpuPathAt(0)
    }
  ];
}

function etcdQuotaTask(shortage: CapacityShortage): Task {
  return {kind: "flags", id: "etcd-quota", deadline: withoutLeadTime(shortage.date), params: {}, shortage};
}

/** Returns the step for a shortage that no order can prevent: a limit without a remedy, or hosts that are too small. */
function unresolvedShortageTasks(shortage: CapacityShortage, forecast: GrowthForecast): Task[] {
  const {kind, month, date, reason} = shortage;
  const {months, catalog} = forecast;
  const {
    fleet,
    plan,
    period: {design}
  } = months[month] as GrowthForecastMonth;
  if (
    limitKinds.includes(kind) &&
    plan.evaluation.violations.limits.some((limit) => "limit" in limit && limit.limit === reason)
  ) {
    const params = {isSplit: getCapacityLimitRow(reason, catalog).remedy === "clusters"};
    return [{kind: "limit", deadline: withoutLeadTime(date), params, shortage}];
  }

  const isTooSmall =
    kind === "hardware" &&
    design.hosts[0]?.kind === "listed" &&
    measureHosts(design).some(({isExceeded}) => isExceeded);
  const deadline = computePurchaseDeadline(fleet, forecast);
  return isTooSmall
    ? [{kind: "order", id: "larger-hosts", deadline, params: {}, shortage, path: vcpuPathAt(month)}]
    : [];
}

const findPrevented = (month: number, kind: ResourceKind, forecast: GrowthForecast) =>
  getRunway(forecast)
    .listPrevented(month)
    .find((shortage) => shortage.kind === kind);

function scaleOutTasks(month: number, forecast: GrowthForecast): Task[] {
  const {growth, months, catalog} = forecast;
  const {period, fleet} = months[month] as GrowthForecastMonth;
  const added = getOrder(forecast, month).filter(({kind}) => kind === "management-cluster");
  const moved = countMovedClusters(period, forecast);
  if (!added.length && !moved) return [];

  const params = {
    more: sumQuantity(added, "management-cluster"),
    places: growth.scenario.regions.length > 1 && added.map(({region}) => region),
    moved
  };
  const isMerge = !added.length && mergesClusters(period, forecast);
  const isNewRegion = !month && listMissingRegions(forecast).length > 0;
  return [
    {
      kind: "management-clusters",
      id: added.length ? "management-clusters" : isMerge ? "merge" : "move",
      why: isMerge ? "merge" : isNewRegion ? "new-region" : "management-clusters",
      deadline: withoutLeadTime(fleet.date),
      params,
      shortage: isNewRegion ? undefined : findPrevented(month, "management", forecast),
      note: moved ? "" : formatMessage(catalog, "reason/no-moves"),
      path: `growth.${month}.management.clusters`
    }
  ];
}

/** Lists the resizes of a running management cluster's nodes in a month. */
export function listNodeResizes(month: number, {current, months, catalog}: GrowthForecast): NodePoolResize[] {
  const {plan} = (months[month] as GrowthForecastMonth).period;
  const before = month ? months[month - 1]?.period.plan : planInstalledNodes(current);
  return before ? listNodePoolResizes(before.design, plan, catalog) : [];
}

function nodeTasks(month: number, forecast: GrowthForecast): Task[] {
  const {months, catalog} = forecast;
  const resizes = listNodeResizes(month, forecast);
  const deadline = withoutLeadTime((months[month] as GrowthForecastMonth).fleet.date);
  return resizes.map(({current: {role}, what}) => {
    const reason = `machines/${role === "worker" ? "platform" : role}` as const;
    const prevented = findPrevented(month, "hardware", forecast);
    const shortage = resizes.length === 1 || prevented?.reason === reason ? prevented : undefined;
    return {kind: "order", id: "nodes", deadline, params: {what, machines: formatMessage(catalog, reason)}, shortage};
  });
}

/** Returns the step for the tiers that join a running management cluster, or that grow beside it. */
function tierNodeTasks(month: number, forecast: GrowthForecast): Task[] {
  const {fleet, period} = forecast.months[month] as GrowthForecastMonth;
  const changed = getOrder(forecast, month).filter(
    ({kind, role}) => kind === "node" && role !== "control-plane" && role !== "platform"
  );
  const added = changed.filter(({quantity}) => quantity > 0);
  if (!added.length || !period.plan.bill.some(isOwnedPool)) return [];

  const params = {
    nodes: sumQuantity(added, "node"),
    tiers: [...new Set(added.flatMap(({role}) => (role ? getBomTierContainingRole(role).name : [])))],
    isResize: changed.length > added.length,
    clusters: period.plan.scenario.clusters
  };
  return [{kind: "order", id: "tier-nodes", deadline: withoutLeadTime(fleet.date), params}];
}

/**
 * Converts a month's order to action plan steps, normally one. The first month gets two if it both reserves capacity on
 * existing hosts and orders more hosts.
 */
function orderTasks(month: number, forecast: GrowthForecast): Task[] {
  const {growth, months, catalog} = forecast;
  const {
    fleet,
    period: {plan, design}
  } = months[month] as GrowthForecastMonth;
  const hostKind = design.hosts[0]?.kind;
  const isOnPremises = growth.scenario.priceBook === "onprem";
  const order = getOrder(forecast, month).filter(
    ({kind, cloudRegion, upfront, paidOn}) => kind !== "node" && !(isOnPremises && cloudRegion) && (!upfront || paidOn)
  );
  const isSeparateStorage = ({kind, specification}: OrderItem) =>
    hostKind === "listed" && kind === "objectTB" && !specification;
  const items = order.filter((item) => !isSeparateStorage(item));

  const deadline = computePurchaseDeadline(fleet, forecast);
  const path = vcpuPathAt(month);
  const params = {what: describeOrder(order.filter(isSeparateStorage), catalog)};
  const storage: Task[] = params.what
    ? [{kind: "order", id: "objects", deadline, params, shortage: findPrevented(month, "objects", forecast), path}]
    : [];
  if (!items.some((item) => isPurchase(item, forecast))) return storage;

  const lastCovered = findLastCoveredMonth(forecast, month);
  const until = lastCovered.fleet.month > 0 && formatForecastDate(lastCovered.fleet.date);
  const [shortage] = getRunway(forecast)
    .listPrevented(month)
    .filter(({kind}) => kind !== "objects");
  const shared = {
    clusters: fleet.clusters,
    date: formatForecastDate(fleet.date),
    until: !month && (Boolean(forecast.todaysMoney?.forGrowth) || isSizedForGrowth(forecast.bomPlan)) && until
  };
  const task = (kind: "order" | "reserve", what: string): Task => {
    const replacesServers =
      month > 0 && getServerModel(plan) !== getServerModel((months[month - 1] as GrowthForecastMonth).period.plan);
    const lacksEndDate = month > 0 || (hostKind === "servers" && !shared.until);
    const notes = [
      month > 0 && shortage && shortage.month > month + 1 && formatMessage(catalog, "reason/period", shared),
      replacesServers && formatMessage(catalog, "reason/replacement"),
      lacksEndDate && describeCoverage(fleet, lastCovered.fleet, catalog)
    ];
    return {
      kind,
      deadline,
      params: {...shared, what},
      shortage,
      why: month ? "grows" : undefined,
      note: notes.filter(Boolean).join(". "),
      path
    };
  };

  const buysServers = items.some(({kind}) => kind === "server");
  const purchase = () => task("order", describeOrder(items, catalog));
  if ((hostKind !== "reserved" && hostKind !== "listed") || (month && buysServers)) return [...storage, purchase()];

  const total = sumCapacity(listHeld(forecast, month).map(({product, quantity}) => ({...product, quantity})));
  const vms = describeAddedVms(items, months[month - 1]?.period.plan, plan, catalog);
  const reservation = task("reserve", vms || describeReservation(items, total.vcpu, catalog));
  if (month) return [...storage, reservation];

  const details = {
    ...describeReservedGrowth(total, forecast.plan),
    grown: isSizedForGrowth(forecast.bomPlan) && forecast.plan.scenario.clusters,
    lasts: isSizedForGrowth(forecast.bomPlan) ? until : formatCoverage(forecast),
    isChosen: plan.bill.some((line) => line.choice && !isOwnedPool(line)),
    fits: checkExistingHostCapacity(plan, catalog)?.fitsWithOneLost === true
  };
  const first = {...reservation, shortage: undefined, params: {...reservation.params, ...details}};
  return [...storage, ...(buysServers ? [purchase()] : []), first];
}

/** Names the last month that the first order covers, which can be several periods away. It is `false` for the start. */
function formatCoverage(forecast: GrowthForecast): string | false {
  const next = listPurchaseMonths(forecast).find((month) => month > 0) ?? forecast.months.length;
  const {fleet} = findLastCoveredMonth(forecast, next - 1);
  return fleet.month > 0 && formatForecastDate(fleet.date);
}

/**
 * Returns the numbers for a message that explains why more capacity is reserved than today's fleet needs: today's vCPU
 * and memory. Returns `{}` if nothing extra is reserved.
 */
function describeReservedGrowth(reserved: HostCapacity, plan: Plan): MessageParams {
  const totals = getPlanHardwareTotals(plan);
  const rented = sumRentedAlongside(plan);
  const vcpu = {plan: totals.vcpu.plan - rented.vcpu};
  const memoryGiB = {plan: totals.memoryGiB.plan - rented.memoryGiB};
  if (reserved.vcpu <= vcpu.plan && reserved.memoryGiB <= memoryGiB.plan) return {};

  return {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, isHybrid: rented.vcpu > 0};
}

/** States how much growth a purchase covers. Returns "" if it covers none. */
function describeCoverage(first: MonthlyFleetSize, {clusters, date}: MonthlyFleetSize, catalog: Catalog): string {
  return clusters > first.clusters
    ? formatMessage(catalog, "reason/coverage", {clusters, date: formatForecastDate(date)})
    : "";
}

/** The order that provides the hardware is a step of its own, so this one has no lead time. */
function poolTask(
  {name, lineId, fleet: {month, date}, from, to}: OutgrownPool,
  {months, catalog}: GrowthForecast
): Task {
  // The pool is enlarged at the start of the period in which it would be full.
  const {design} = (months[month - 1] as GrowthForecastMonth).period.plan;
  const isFull = ({plan}: GrowthForecastMonth) =>
    evaluateFleet(design, plan.scenario, catalog).violations.pools.some((pool) => pool.lineId === lineId);
  const {fleet} = months.slice(month).find(isFull) ?? (months[month] as GrowthForecastMonth);
  const params = {name, from, to, date: formatForecastDate(fleet.date)};
  return {kind: "order", id: "pool-outgrown", deadline: withoutLeadTime(date), params, path: vcpuPathAt(month)};
}

/** Returns the step to set the controller flags at installation, if any period exceeds a limit without them. */
function flagTasks(forecast: GrowthForecast): Task[] {
  const {periods, growth} = forecast;
  const hasQuota = growth.scenario.ownNodes.etcdQuotaGiB !== undefined; // A known quota is reported as a shortage.
  const exceeded = periods.flatMap(({start, plan}) =>
    plan.limits.flatMap(({id, withoutFlags}) =>
      withoutFlags?.status === "over" && !(id === "etcd-db" && hasQuota)
        ? {id, withoutFlags, start, clusters: plan.scenario.clusters}
        : []
    )
  );
  const worst = greatest(exceeded, ({withoutFlags}) => withoutFlags.utilisation);
  if (!worst) return [];

  const params = {
    use: formatLimitUsage(worst.withoutFlags),
    clusters: worst.clusters,
    isBuilt: forecast.stock.isBuilt,
    isApproved: growth.scenario.approved !== null
  };
  const path = `growth.${findLastCoveredMonth(forecast, worst.start).fleet.month}.limits.${worst.id}.withoutFlags.utilisation`;
  return [{kind: "flags", id: "flags", why: "flags", deadline: withoutLeadTime(growth.start), params, path}];
}

/** Returns a step for each period that raises the targets of etcd disks on premises. Cloud volumes are in the orders. */
function etcdDiskTasks({periods, months, growth}: GrowthForecast): Task[] {
  if (growth.scenario.priceBook !== "onprem") return [];

  const getTargets = ({plan}: Period) => {
    const lines = plan.bill.filter(({hostsEtcd}) => hostsEtcd);
    const {sequentialIops = 0, throughputMBps = 0} = getEtcdDiskTargets(lines, plan);
    return {iops: max(lines, ({iops}) => iops) ?? 0, sequentialIops, throughputMBps};
  };
  return pairs(periods).flatMap(([previous, period]): Task | [] => {
    const targets = getTargets(period);
    if (targets.sequentialIops <= getTargets(previous).sequentialIops) return [];

    const {date} = (months[period.start] as GrowthForecastMonth).fleet;
    const params = {...targets, clusters: period.plan.scenario.clusters};
    return {kind: "limit", id: "etcd-disk", deadline: withoutLeadTime(date), params};
  });
}

function quotaTask({date, message}: GrowthForecast["quotaWarnings"][number]): Task {
  return {kind: "quota", deadline: withoutLeadTime(date), params: {request: message}};
}

/** Returns the task to add the first workers to a small management cluster that began with only control plane nodes. */
function firstWorkerTasks({months}: GrowthForecast): Task[] {
  const firstMonth = months.find(({period}) => period.plan.bill.some(({role}) => role === "platform"));
  // The guide's smaller tiers have workers under other names.
  if (!firstMonth?.fleet.month || firstMonth.period.plan.scenario.basis === "guide") return [];
  const {month, date} = firstMonth.fleet;
  const {clusters} = firstMonth.period.plan.scenario;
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
