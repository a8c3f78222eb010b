// Describes the capacity that is installed over the course of a forecast: management clusters, scaling limits, hardware
// and quotas. The headroom search tests fleets of different sizes against it.

import {greatest, group} from "d3-array";
import {MONTHS_PER_YEAR} from "../../../common/engine/common-formulas.js";
import {memoize} from "../../../common/engine/memoize.js";
import {getModelParameterRow} from "../../../inputs/catalog/lookup.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {checkExistingHostCapacityByRegion, hasExistingHostInventory} from "../../../model/cost/existing-hosts.js";
import {evaluate} from "../../../model/evaluation/evaluate.js";
import {type DesignWithDemand, estimateDemand} from "../../../model/fleet/resolve-design.js";
import {type ExistingNodeGroup, listExistingNodeGroups} from "../../../model/nodes/existing-nodes.js";
import {
  findRequiredNodePoolResizes,
  type NodePoolResize,
  placeFleetOnExistingNodes
} from "../../../model/plan/existing-design.js";
import {type Plan, plan} from "../../../model/plan/plan.js";
import type {GrowthForecast} from "../forecast.js";
import {
  getHardwareRequiredByPlan,
  type HardwareInventory,
  isInventoryInsufficient,
  rentsInstances
} from "../inventory.js";
import {
  measureDesignUsage,
  measureExistingHostUsage,
  measureMaxClustersPerManagementCluster,
  measureNodeUsagePerBomTier,
  measureObjectStorageUsage,
  measureProviderQuotaUsage,
  measurePurchasedServerUsage,
  measureScalingLimitUsage,
  type ResourceUsageAndCapacity
} from "./gauges.js";

/**
 * One kind of capacity (hardware, management clusters or a quota) as it stands between two expansions. Its functions
 * test whether a plan fits.
 */
export interface InstalledCapacityPeriod {
  /** The month in which the capacity is installed, or `undefined` if it exists before the forecast starts. */
  readonly since: number | undefined;
  /** Returns whether a plan exceeds this installed capacity. */
  readonly isExceededBy: (planned: Plan) => boolean;
  /** Returns how much of each installed resource a plan uses. */
  readonly gauges: (planned: Plan) => readonly ResourceUsageAndCapacity[];
  /** The same tests for a fixed design. They are faster, because they do not design hardware for the fleet first. */
  readonly withoutPlan?: {
    readonly isExceededBy: (scenario: Scenario) => boolean;
    readonly gauges: (scenario: Scenario, getPlan: () => Plan) => readonly ResourceUsageAndCapacity[];
  };
  /** Whether this capacity can never run out, which lets a capacity search skip it. */
  readonly isUnlimited?: boolean;
  /** The node upgrades that provide this capacity. They are set only for a running management cluster. */
  readonly changes?: readonly NodePoolResize[];
}

/**
 * The kinds of capacity that can run out: management clusters, scaling limits, the etcd storage quota, hardware, object
 * storage and provider account quotas. If several run out at the same fleet size, the first one listed is reported.
 */
export const bottleneckCategories = ["management", "limits", "quota", "hardware", "objects", "account"] as const;
export type BottleneckCategory = (typeof bottleneckCategories)[number];

/** The history of each kind of capacity, such as hardware: its initial state, then one entry per expansion. */
export type InstalledCapacityTimelines = Readonly<Record<BottleneckCategory, readonly InstalledCapacityPeriod[]>>;

function capacityFromGauges(gauges: InstalledCapacityPeriod["gauges"], since?: number): InstalledCapacityPeriod {
  return {since, gauges, isExceededBy: (planned) => gauges(planned).some(({isExceeded}) => isExceeded)};
}

function unlimitedCapacity(since?: number): InstalledCapacityPeriod {
  return {...capacityFromGauges(() => [], since), isUnlimited: true};
}

/** Lists the capacity of each kind that exists before a forecast starts, and every later change to it. */
export function buildInstalledCapacityTimelines(
  forecast: GrowthForecast,
  catalog: Catalog
): InstalledCapacityTimelines {
  // These kinds are assumed to be raised once and for good, in the first month that exceeds them.
  const untilRaised = (gauges: InstalledCapacityPeriod["gauges"]) => {
    const initial = capacityFromGauges(gauges);
    const exceeded = forecast.months.find(({plan}) => initial.isExceededBy(plan));
    return exceeded ? [initial, unlimitedCapacity(exceeded.fleet.month)] : [initial];
  };
  const isQuota = ({kind}: ResourceUsageAndCapacity) => kind === "quota";
  const {scenario} = forecast.growth;
  const hasEtcdQuota = scenario.ownNodes.etcdQuotaGiB !== undefined;
  const hasProviderQuotas = Object.keys(scenario.quota).length > 0;

  return {
    quota: hasEtcdQuota
      ? untilRaised((planned) => measureScalingLimitUsage(planned, catalog, true).filter(isQuota))
      : [unlimitedCapacity()],
    management: buildManagementTimeline(forecast, catalog),
    // A limit that is exceeded even after the plan has added management clusters has no remedy.
    limits: [
      {
        since: undefined,
        isExceededBy: (planned) => planned.evaluation.violations.limits.some(({code}) => code === "limit"),
        gauges: (planned) => measureScalingLimitUsage(planned, catalog)
      }
    ],
    hardware: buildHardwareTimeline(forecast, catalog),
    objects: hasExistingHostInventory(scenario)
      ? untilRaised((planned) => measureObjectStorageUsage(planned, catalog))
      : [unlimitedCapacity()],
    account: hasProviderQuotas ? untilRaised(measureProviderQuotaUsage) : [unlimitedCapacity()]
  };
}

/**
 * Plans a scenario with a given layout and management cluster count, even if the fleet needs more management clusters.
 */
export function planWithFixedManagementClusterCount(
  {layout, clusters}: Plan["management"],
  scenario: Plan["scenario"],
  catalog: Catalog
): Plan {
  return plan({...scenario, layout, managementClusters: clusters}, catalog);
}

/**
 * Returns the management clusters at the start of a forecast: the single running cluster if the scenario lists its
 * nodes, or else those in the plan.
 */
export function getInitialManagementClusters({scenario, management}: Plan, catalog: Catalog): Plan["management"] {
  const outgrowsRunningCluster = listExistingNodeGroups(scenario).length > 0 && management.clusters > 1;
  return outgrowsRunningCluster
    ? plan({...scenario, layout: "single", managementClusters: 1}, catalog).management
    : management;
}

const gaugeUtilization = ({used, capacity = used}: ResourceUsageAndCapacity) => used / capacity;

/**
 * Returns whether a resource is full enough to be reported as the reason for adding a management cluster. The threshold
 * is "nearly-full" in data/rules.csv, 99% by default.
 */
export function isResourceNearlyFull(gauge: ResourceUsageAndCapacity, catalog: Catalog): boolean {
  return gaugeUtilization(gauge) > getModelParameterRow(catalog, "nearly-full").value / 100;
}

function buildManagementTimeline({months, scaleOuts}: GrowthForecast, catalog: Catalog): InstalledCapacityPeriod[] {
  // Management clusters are never removed, so each region keeps its highest count.
  const highestCounts = new Map<string, number>();
  const install = (management: Plan["management"], since?: number): InstalledCapacityPeriod => {
    for (const {name, managementClusters} of management.regions)
      highestCounts.set(name, Math.max(managementClusters, highestCounts.get(name) ?? 0));
    const counts = new Map(highestCounts);

    const isExceededBy = (planned: Plan) =>
      planned.management.regions.some(({name, managementClusters}) => managementClusters > (counts.get(name) ?? 0));
    const gauges = (planned: Plan) => {
      const fixedPlan = isExceededBy(planned)
        ? planWithFixedManagementClusterCount(management, planned.scenario, catalog)
        : planned;
      const isSolvedByScaleOut = ({id}: ResourceUsageAndCapacity) =>
        planned.evaluation.untunableLimits.every((limit) => limit.id !== id || limit.demand <= limit.usable);
      const limits = measureScalingLimitUsage(fixedPlan, catalog).filter(isSolvedByScaleOut);

      // The cause of a scale-out is the fullest limit if it is nearly full, and otherwise the cluster's size.
      const fullest = isExceededBy(planned) && greatest(limits, gaugeUtilization);
      const isCausedByLimit = fullest && isResourceNearlyFull(fullest, catalog);
      return [
        ...limits.map((gauge) => (isCausedByLimit && gauge === fullest ? {...gauge, isExceeded: true} : gauge)),
        measureMaxClustersPerManagementCluster(fixedPlan, isExceededBy(planned) && !isCausedByLimit)
      ];
    };
    return {since, isExceededBy, gauges};
  };

  const scaleOutsByMonth = group(scaleOuts, ({month}) => month);
  return months.flatMap(({plan: planned}, month) => {
    if (month) return scaleOutsByMonth.has(month) ? install(planned.management, month) : [];
    const initial = install(getInitialManagementClusters(planned, catalog));
    return initial.isExceededBy(planned) ? [initial, install(planned.management, 0)] : initial;
  });
}

/**
 * Lists the hardware that is in place over a forecast. If the user has a running management cluster, the list starts
 * with its nodes, and switches to the forecast's purchases once the fleet needs a second management cluster.
 */
function buildHardwareTimeline(forecast: GrowthForecast, catalog: Catalog): InstalledCapacityPeriod[] {
  const {growth, months, orders} = forecast;
  const [start] = months;
  if (!start) return [];

  const hasExistingHosts = hasExistingHostInventory(growth.scenario);
  const install = (inventory: HardwareInventory, since?: number): InstalledCapacityPeriod => ({
    since,
    isExceededBy: (planned) =>
      hasExistingHosts
        ? checkExistingHostCapacityByRegion(planned, catalog, inventory.hosts).some(
            ({fitsWithOneLost}) => !fitsWithOneLost
          )
        : isInventoryInsufficient(inventory, getHardwareRequiredByPlan(planned, catalog)),
    gauges: (planned) =>
      hasExistingHosts
        ? measureExistingHostUsage(planned, inventory.hosts, catalog)
        : [
            ...measurePurchasedServerUsage(planned, inventory, catalog),
            ...measureNodeUsagePerBomTier(planned, inventory, catalog)
          ]
  });
  const inventoryIn = (month: number) =>
    orders.findLast((order) => order.month <= month)?.after ?? getHardwareRequiredByPlan(start.plan, catalog);
  const ordersFrom = (firstMonth: number) =>
    orders.flatMap(({month, after: next}) => (month >= firstMonth ? install(next, month) : []));

  const periodsFrom = (month: number, since?: number) =>
    rentsInstances(start.plan)
      ? buildDesignTimeline(months.slice(month), since, catalog)
      : [install(inventoryIn(month), since), ...ordersFrom(month + 1)];

  const nodes = listExistingNodeGroups(growth.scenario);
  if (nodes.length) {
    const scaleOutMonth = months.find(({plan, fleet}) => fleet.month > 0 && plan.management.clusters > 1)?.fleet.month;
    if (scaleOutMonth === undefined) return buildNodeTimeline(nodes, months, catalog);
    return [
      ...buildNodeTimeline(nodes, months.slice(0, scaleOutMonth), catalog),
      ...periodsFrom(scaleOutMonth, scaleOutMonth)
    ];
  }

  // The first order counts as initial capacity, unless it adds hosts to existing ones.
  if (!hasExistingHosts) return periodsFrom(0);
  return [install({...inventoryIn(0), hosts: new Map()}), ...ordersFrom(0)];
}

/**
 * Lists a running management cluster's nodes and their upgrades over time. An upgrade in month 0 is sized for that
 * month, and a later upgrade is sized for the next 12 months.
 */
function buildNodeTimeline(
  initialNodes: readonly ExistingNodeGroup[],
  months: GrowthForecast["months"],
  catalog: Catalog
): InstalledCapacityPeriod[] {
  const install = (nodes: readonly ExistingNodeGroup[], since?: number) =>
    installDesign((scenario) => placeFleetOnExistingNodes(nodes, scenario, catalog), since, catalog);

  let nodes = initialNodes;
  const upgrades = months.flatMap(({plan}, month) => {
    if (!findRequiredNodePoolResizes(nodes, plan, catalog).length) return [];

    const largest = greatest(months.slice(month, month + (month ? MONTHS_PER_YEAR : 1)), ({fleet}) => fleet.machines);
    const changes = findRequiredNodePoolResizes(nodes, largest?.plan ?? plan, catalog);
    const upgraded = changes.map(({needed}) => needed);
    nodes = [...nodes.filter(({role}) => upgraded.every((pool) => pool.role !== role)), ...upgraded];
    return {...install(nodes, month), changes};
  });
  return [install(initialNodes), ...upgrades];
}

/** Lists the instances that a cloud forecast runs: those of its first month, and of each month that changes them. */
function buildDesignTimeline(
  months: GrowthForecast["months"],
  since: number | undefined,
  catalog: Catalog
): InstalledCapacityPeriod[] {
  const instances = months.map(({plan}) =>
    plan.provisioned?.lines.map(({lineId, item, count}) => [lineId, item, count.plan]).join()
  );
  return months.flatMap(({plan: {design}, fleet}, index) => {
    if (index && instances[index] === instances[index - 1]) return [];
    return installDesign(
      (scenario) => ({design, demand: estimateDemand(scenario, design, catalog)}),
      index ? fleet.month : since,
      catalog
    );
  });
}

/** Returns the capacity of a fixed design. `place` divides a fleet among its management clusters. */
function installDesign(
  place: (scenario: Scenario) => DesignWithDemand,
  since: number | undefined,
  catalog: Catalog
): InstalledCapacityPeriod {
  const placeOnce = memoize(place);
  const isExceededBy = (scenario: Scenario) => {
    const {design, demand} = placeOnce(scenario);
    return evaluate(design, demand).violations.pools.length > 0;
  };
  const gauges = (scenario: Scenario, getPlan: () => Plan) => measureDesignUsage(placeOnce(scenario), getPlan, catalog);
  return {
    since,
    isExceededBy: ({scenario}) => isExceededBy(scenario),
    gauges: (planned) => gauges(planned.scenario, () => planned),
    withoutPlan: {isExceededBy, gauges}
  };
}
