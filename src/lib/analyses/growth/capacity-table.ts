// Builds the headroom table: each resource that can run out, how much of it is used, and how many workload clusters it
// supports if nothing is added after the start.

import {greatest, max, sort} from "d3-array";
import {defineLazyProperties} from "../../common/engine/value.js";
import {formatCount, formatQuantity} from "../../common/text/format.js";
import {toSentenceCase} from "../../common/text/sentence-case.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import type {Design} from "../../model/design/design.js";
import {countHostsForAntiAffinity, measureHosts} from "../../model/evaluation/host-usage.js";
import type {PoolUtilization} from "../../model/evaluation/violations.js";
import {resolveGrowth} from "../../model/fleet/calendar.js";
import {MAX_WORKLOAD_CLUSTERS} from "../../model/fleet/capacity-search.js";
import type {Ceiling} from "../../model/plan/capacity.js";
import {
  limitKinds,
  listResourceUses,
  type ResourceUse,
  resourceKinds,
  SIZE_RESOURCE_ID
} from "../../model/plan/resource-uses.js";
import {
  formatUsageOrCapacityNumber,
  isPoolOfNextTier,
  nameResource,
  type ResourceReading,
  readResource
} from "../../notices/resources.js";
import {findMeasuredQuotaFleet, findRunningQuotaThreshold, projectMeasuredEtcdMB} from "./etcd-quota.js";
import {buildForecast, type GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {
  type CapacityShortage,
  getBomRunway,
  getElasticRunway,
  getRunway,
  keepsMachinesPerCluster,
  type Runway
} from "./runway.js";

/** One row of the headroom table: a resource or limit, its usage, and when it runs out if no capacity is added. */
export interface ResourceHeadroomRow {
  /** The ID of the resource, such as "hosts/memoryGiB" or "machines/platform", or the ID of a limit. */
  readonly id: string;
  readonly name: string;
  /** The condition under which the capacity applies, such as "with one host down". */
  readonly note: string;
  readonly unit: string;
  readonly used: number;
  /** The usage at which the resource runs out, which leaves its headroom. */
  readonly capacity: number;
  /** The full limit or size, including headroom. Utilization is `used` divided by this amount. */
  readonly maximum: number;
  /** The usage at the planning horizon, or `null` if there is no forecast. */
  readonly later: number | null;
  /**
   * The number of workload clusters that the resource supports, or `null` if it supports even `MAX_WORKLOAD_CLUSTERS`.
   */
  readonly clusters: number | null;
  /** It is present if the resource supports at least `clusters`, and its exact capacity was not searched for. */
  readonly isDistant?: true;
  /** The date of the first month in which the resource runs out, or `null` if it lasts through the forecast. */
  readonly runsOut: string | null;
  /** It is present if the measured growth of the resource, and not the fleet's size, decides when it runs out. */
  readonly isMeasured?: true;
}

/**
 * How many workload clusters a management plane supports at the start of a forecast and in each month, and which
 * resources run out first.
 */
export interface RemainingCapacityForecast {
  /**
   * The number of workload clusters that fit if no capacity is added, or `null` if even `MAX_WORKLOAD_CLUSTERS` fits.
   */
  readonly enough: number | null;
  /** The resources and limits, in the order in which they run out. */
  readonly rows: readonly ResourceHeadroomRow[];
  /** The fleet size and capacity in each month, assuming that every action is completed on time. */
  readonly months: readonly {readonly date: string; readonly clusters: number; readonly capacity: number | null}[];
  /** The first shortage of each month that has one. */
  readonly shortages: readonly CapacityShortage[];
}

/**
 * Returns how many workload clusters fit in each month of a forecast, and which resources run out when. Each property
 * is computed on first use.
 */
export function forecastRemainingCapacity(
  forecast: GrowthForecast,
  runway = getRunway(forecast)
): RemainingCapacityForecast {
  const toNullable = ({clusters}: Ceiling) => (clusters < MAX_WORKLOAD_CLUSTERS ? clusters : null);
  return defineLazyProperties(
    {},
    {
      enough: () => toNullable(runway.initial.within()),
      rows: () => buildRows(forecast, runway),
      months: () =>
        forecast.months.map(({fleet: {month, date, clusters}}) => ({
          date,
          clusters,
          capacity: runway.capacityIn(month)
        })),
      shortages: () => runway.shortages.filter(({month}, index, all) => month !== all[index - 1]?.month)
    }
  );
}

/** Returns the usage and remaining capacity of each resource for a scenario's current fleet, ignoring growth. */
export function computeCurrentRemainingCapacity(scenario: Scenario, catalog: Catalog): RemainingCapacityForecast {
  const growth = resolveGrowth(scenario, catalog);
  const forecast = buildForecast({...growth, settings: {...growth.settings, horizon: 0}}, catalog);
  return forecastRemainingCapacity(forecast, getElasticRunway(forecast));
}

/** A resource is distant if it carries this many times the fleet at which the first one runs out. */
const DISTANT_FACTOR = 2;

/**
 * Lists the resources of the BOM's hardware under the fleet that it is sized for. It searches only for the capacity of
 * those that are near or that the forecast reaches.
 */
export function listNearestResources(forecast: GrowthForecast): ResourceHeadroomRow[] {
  const runway = getBomRunway(forecast);
  const largest = max(forecast.months, ({fleet}) => fleet.clusters) ?? 0;
  const distant = Math.max(largest, DISTANT_FACTOR * runway.initial.within().clusters);
  const step = 10 ** Math.max(0, Math.floor(Math.log10(distant)) - 1);
  return buildRows(forecast, runway, step * Math.ceil(distant / step), forecast.bomPlan.month);
}

/**
 * Lists everything that is fixed. An automatic pool has a row only if it is the bottleneck.
 *
 * @param month the month whose usage the rows show
 */
function buildRows(
  forecast: GrowthForecast,
  runway: Runway,
  distant: number = MAX_WORKLOAD_CLUSTERS,
  month = 0
): ResourceHeadroomRow[] {
  const {initial} = runway;
  const {clusters} = (forecast.months[0] as GrowthForecastMonth).fleet;
  const {bottleneck} = initial.within();
  const ofManagement = initial.within(limitKinds).bottleneck;

  // Unless the user chose its size, a bare-metal node can use its whole server, which has a row of its own.
  const {scenario, bill} = forecast.plan;
  const fillsServer = ({lineId}: PoolUtilization) =>
    usesBareMetalNodes(scenario) && !bill.find(({id}) => id === lineId)?.choice?.size;
  const isListed = ({id, pool}: ResourceUse) =>
    pool
      ? (pool.isChosen || initial.keepsPools) && !fillsServer(pool)
      : id !== SIZE_RESOURCE_ID || id === ofManagement?.id;
  const uses = resourceKinds.flatMap((kind) => listResourceUses(initial.planAt(clusters, kind), kind)).filter(isListed);
  const resources = new Map([...uses, ofManagement ?? [], bottleneck ?? []].flat().map((use) => [use.id, use]));
  // The running cluster's etcd quota replaces the limit that has the same ID.
  const quota = uses.find(({kind}) => kind === "quota");
  if (quota) resources.set(quota.id, quota);

  const rows = Array.from(resources.values(), (use): ResourceHeadroomRow => {
    if (use === bottleneck) return buildRow(use, initial.within(), forecast, runway, month);

    // Some resources have no size of their own, and are measured by their use at the ceiling.
    const hasSize = () =>
      uses.includes(use) &&
      readResource(use, initial.planAt(clusters, use.kind), forecast.catalog).capacity !== undefined;
    return distant < MAX_WORKLOAD_CLUSTERS && initial.carries(use, distant) && hasSize()
      ? {...buildRow(use, {clusters: distant, bottleneck: undefined}, forecast, runway, month), isDistant: true}
      : buildRow(use, initial.ofResource(use), forecast, runway, month);
  });
  return sort(
    rows.map((row) => (row.id === "etcd-db" ? withMeasuredGrowth(row, forecast) : row)),
    (row) => row.clusters ?? MAX_WORKLOAD_CLUSTERS,
    (row) => row.id !== bottleneck?.id,
    (row) => (row.isDistant ? -row.used / row.capacity : 0)
  );
}

/** Forecasts the etcd database from its snapshots, if it reaches its quota sooner that way. */
function withMeasuredGrowth(row: ResourceHeadroomRow, forecast: GrowthForecast): ResourceHeadroomRow {
  const {current, months, catalog} = forecast;
  const {isDistant: _, ...near} = row;
  const fleet = months.length > 1 ? findMeasuredQuotaFleet(forecast) : undefined;
  if (!fleet || fleet.clusters > (row.clusters ?? Infinity)) return row;

  const threshold = findRunningQuotaThreshold(current) ?? row.capacity;
  return {
    ...near,
    note: formatMessage(catalog, "room-note/measured", {quota: current.scenario.ownNodes.etcdQuotaGiB}),
    capacity: threshold,
    maximum: threshold,
    later: projectMeasuredEtcdMB(current, (months.at(-1) as GrowthForecastMonth).fleet.date) ?? row.later,
    clusters: fleet.clusters,
    runsOut: fleet.date,
    isMeasured: true
  };
}

/** For a resource that is measured per region or per pool, the row shows the part that runs out first. */
function buildRow(
  resource: ResourceUse,
  {clusters: maxClusters, bottleneck}: Ceiling,
  forecast: GrowthForecast,
  {initial, initialIn, listThrough}: Runway,
  usageMonth: number
): ResourceHeadroomRow {
  const {id, kind} = resource;
  const {months, growth, catalog} = forecast;
  const hasForecast = months.length > 1;
  const hasCeiling = maxClusters < MAX_WORKLOAD_CLUSTERS;

  const readAt = (clusters: number, hardware = initial, hosted?: Design["hosted"]) => {
    const plan = hardware.planAt(clusters, kind);
    // Evaluation may list a management cluster's size, or a pool that is missing, only beyond the ceiling.
    const isSize = id === SIZE_RESOURCE_ID || isPoolOfNextTier(resource, plan);
    const uses = isSize ? [resource] : listResourceUses(plan, kind).filter((use) => use.id === id);
    const use = uses.find(({scope}) => scope === bottleneck?.scope) ?? greatest(uses, ({utilization}) => utilization);
    const host =
      hosted &&
      use?.host &&
      measureHosts({hosted, hosts: plan.constraints.hosts ?? []}).find(
        ({region, resource}) => region === use.scope && resource === use.host?.resource
      );
    return use && readResource(host ? {...use, host} : use, plan, catalog);
  };
  // A resource that evaluation does not list for the current fleet is described at its ceiling.
  const getUnlistedUse = (clusters: number) =>
    bottleneck?.host?.resource === "hosts"
      ? countHostsForAntiAffinity(initial.planAt(clusters, kind).design, bottleneck.host.region)
      : 0;
  const [loaded, atHorizon] = [months[usageMonth]?.fleet.clusters ?? 1, months.at(-1)?.fleet.clusters ?? 1];
  // The capacity search resizes VMs for each fleet, but under the BOM's own fleet the hosts run the BOM's VMs.
  const isBomFleet = usageMonth === forecast.bomPlan.month;
  const current = readAt(loaded, initialIn(usageMonth), isBomFleet ? forecast.plan.design.hosted : undefined) ?? {
    ...(readAt(maxClusters + 1) as ResourceReading),
    used: getUnlistedUse(loaded)
  };
  const {wording, params, unit, used, capacity: size} = current;
  const getUsedAtCeiling = () => readAt(Math.max(1, maxClusters))?.used ?? used;
  // Hosts are full before their totals are, if no single host has space for the next VM.
  const isFragmented =
    wording === "hosts" && size !== undefined && bottleneck?.host && bottleneck.host.used <= bottleneck.host.capacity;
  const capacity = isFragmented ? Math.min(size, Math.max(used, getUsedAtCeiling())) : (size ?? getUsedAtCeiling());
  // A resource can run out below its ceiling if the machines per cluster change, hardware also after a scale-out, and
  // etcd's quota at its measured growth.
  const isExceededIn = ({fleet}: GrowthForecastMonth) =>
    fleet.clusters > maxClusters ||
    ((kind === "hardware" || kind === "quota" || !keepsMachinesPerCluster(fleet, growth.scenario)) &&
      listThrough(fleet.month).some(({reason, month}) => reason === id && month === fleet.month));

  return {
    id,
    name: toSentenceCase(nameResource(current, catalog)),
    note: formatMessage(catalog, `room-note/${wording}`, params),
    unit,
    used,
    capacity,
    maximum: current.maximum ?? size ?? capacity,
    later: hasForecast ? (readAt(atHorizon)?.used ?? getUnlistedUse(atHorizon)) : null,
    clusters: hasCeiling ? maxClusters : null,
    runsOut: hasForecast ? (months.find(isExceededIn)?.fleet.date ?? null) : null
  };
}

/** The display text of each column in a table row that shows a resource's usage and when it runs out. */
export interface FormattedResourceHeadroomRow {
  /** The current usage and the maximum, such as "12 of 64 GiB". */
  readonly now: string;
  /** The usage at the planning horizon. It is empty if there is no forecast. */
  readonly later: string;
  /** The number of workload clusters that the resource supports. */
  readonly enough: string;
  /** The month in which the resource runs out. It is empty if the resource lasts through the forecast. */
  readonly until: string;
}

/** Formats a resource's usage, its capacity in workload clusters and the month in which it runs out as table cells. */
export function formatResourceHeadroomRow({
  id,
  used,
  capacity,
  maximum,
  later,
  unit,
  clusters,
  isDistant,
  runsOut
}: ResourceHeadroomRow): FormattedResourceHeadroomRow {
  const formatWithUnit = (value: number) => formatQuantity(value, unit, formatUsageOrCapacityNumber);
  const isHardware = /^(?:hosts|machines)\//.test(id);
  const runsOutText = runsOut === null ? "" : `${isHardware ? "full" : "reached"} in ${formatForecastDate(runsOut)}`;

  return {
    now:
      used > capacity
        ? `${formatWithUnit(used)} needed, ${formatWithUnit(capacity)} usable`
        : `${formatUsageOrCapacityNumber(used)} of ${formatWithUnit(maximum)}`,
    later: later === null ? "" : formatWithUnit(later),
    enough:
      clusters === null || isDistant
        ? `over ${formatCount(clusters ?? MAX_WORKLOAD_CLUSTERS, "clusters")}`
        : formatCount(clusters, "clusters"),
    until: used > capacity ? "over capacity now" : runsOutText
  };
}
