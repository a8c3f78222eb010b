// Answers capacity questions about fixed hardware: which limits a fleet reaches on it, which node upgrades the fleet
// needs, and at what fleet size a plan is outgrown.

import {groups, maxIndex, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {capacityLimitSeverities, type LimitSeverity} from "../catalog/vocabulary.js";
import {memoize} from "../engine/memoize.js";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../engine/value.js";
import type {BomLineHardware} from "../model/bill.js";
import {getModelParameterRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {Scenario} from "../scenario/fields.js";
import {createSizingContext, type ManagementClusterFleetShare} from "../sizing/base/context.js";
import {findManagementClusterContext, isSplitByEnvironmentOrCustomer} from "../sizing/base/environments.js";
import {classifyFleetScaleTier} from "../sizing/base/guide.js";
import {
  type EvaluatedCapacityLimit,
  listPeakUsagePerCapacityLimit,
  pinCapacityLimitsToPlannedNodeSize
} from "../sizing/base/limits.js";
import {estimateManagementClusterDemand} from "../sizing/demand/demand.js";
import {checkAllCapacityLimits} from "../sizing/evaluation/limit-usage.js";
import {findCapacityByBisection} from "../sizing/fleet/capacity-search.js";
import {sizeAllManagementClusters} from "../sizing/fleet/subfleets.js";
import {convertExistingNodeGroupToBomLine, type ExistingNodeGroup} from "../sizing/nodes/existing-nodes.js";
import {getAssumedManagementNodeCount} from "../sizing/nodes/node-groups.js";
import {
  placeManagementClusters,
  scaleScenarioToClusterCount,
  splitFleetAmongManagementClusters
} from "../sizing/placement/placement.js";
import {getPlanHardwareTotals, type Plan, type PlanHardwareTotals, plan} from "./plan.js";

/** Returns whether a limit's severity is at least `upTo`, where hard > advice (soft) > policy. Used by `--fail-on`. */
export function isLimitAtLeastAsSevereAs(limit: Pick<EvaluatedCapacityLimit, "class">, upTo: LimitSeverity): boolean {
  return capacityLimitSeverities.indexOf(limit.class) <= capacityLimitSeverities.indexOf(upTo);
}

interface Hardware {
  readonly managementClusters: number;
  readonly rows: readonly ModelValuesAsNumbers<BomLineHardware>[];
}

/**
 * Returns the utilization of every capacity limit when `clusters` workload clusters run on the given management
 * hardware.
 */
export function evaluateLimitsOnHardware(
  scenario: Scenario,
  {managementClusters, rows}: Hardware,
  clusters: number,
  catalog: Catalog
): EvaluatedCapacityLimit[] {
  const multiLayout = scenario.regions.length > 1 ? "regional" : "multi";
  const singleLayout = scenario.layout === "sharded" ? "sharded" : "single";
  const layout = managementClusters > 1 ? multiLayout : singleLayout;
  const fixedScenario = pinCapacityLimitsToPlannedNodeSize({
    ...scaleScenarioToClusterCount(scenario, clusters),
    managementClusters,
    layout
  });

  return evaluateAsNumbers(() => {
    const fleetContext = createSizingContext(fixedScenario, catalog);
    const management = isSplitByEnvironmentOrCustomer(fixedScenario)
      ? sizeAllManagementClusters(fleetContext).management
      : placeManagementClusters(fleetContext);

    // Only the fullest management cluster counts, so clusters with the same share of the fleet are evaluated once.
    const uses = groups(
      splitFleetAmongManagementClusters(management),
      (fleetShare) => `${fleetShare.clusters} ${fleetShare.machines}`
    ).map(([, [first]]) => {
      const share = first as ManagementClusterFleetShare;
      const context = findManagementClusterContext(share.id, management, fleetContext);
      const demand = estimateManagementClusterDemand(share, getAssumedManagementNodeCount(context), context);
      return {
        ...share,
        uses: checkAllCapacityLimits({
          ...management,
          demand,
          rows,
          fleetTier: classifyFleetScaleTier(context).id,
          context
        })
      };
    });
    return listPeakUsagePerCapacityLimit(uses, fleetContext);
  });
}

/** Identifies the capacity limit on one resource of one node pool, such as the memory of the control plane nodes. */
interface NodePoolCapacityLimit {
  readonly nodes: "control plane" | "others";
  readonly resource: "vcpu" | "memoryGiB";
  readonly limit: string;
}

/**
 * Returns a function from a workload cluster count to the total vCPU or memory (GiB) that one node pool of the largest
 * management cluster needs.
 */
function createRequirementEstimator(
  scenario: Scenario,
  {managementClusters, rows}: Hardware,
  resource: NodePoolCapacityLimit,
  baseCatalog: Catalog
): (clusters: number) => number {
  const workerSize = rows.find(({role}) => role === "platform")?.[resource.resource].plan;
  const catalog = withExistingWorkerSize(resource.resource, workerSize, baseCatalog);

  // A cluster that already has workers keeps using them.
  const managementTopology = workerSize ? "standard" : scenario.managementTopology;
  const overrides = {basis: "demand", managementClusters, managementTopology} as const;

  return (clusters) => {
    const {bill, ladder} = plan({...scaleScenarioToClusterCount(scenario, clusters), ...overrides}, catalog);
    const lines = bill.filter(
      ({managementCluster, instances}) =>
        managementCluster === ladder.largestManagementCluster && instances === undefined
    );
    return sumPoolResource(lines, resource);
  };
}

/** A resize that a node pool of a running management cluster needs to support the fleet: more nodes or larger nodes. */
export interface NodePoolResize {
  /** The node pool as it is now. */
  readonly current: ExistingNodeGroup;
  /** The node pool after the change. */
  readonly needed: ExistingNodeGroup;
  /** The resource, vCPU or memory, with the largest shortfall. */
  readonly resource: NodePoolCapacityLimit["resource"] | undefined;
  /** The change, as an instruction for the user. */
  readonly what: string;
  /** The reason for the change. */
  readonly why: string;
}

/**
 * Returns the resizes that existing node pools need to support a plan's fleet: more worker nodes, or larger control
 * plane nodes. Pools that are already large enough are left out.
 */
export function findRequiredNodePoolResizes(
  nodes: readonly ExistingNodeGroup[],
  {scenario}: Plan,
  catalog: Catalog
): NodePoolResize[] {
  const hardware = {managementClusters: 1, rows: nodes.map(convertExistingNodeGroupToBomLine)};
  const {clusters} = scenario;
  const exceeded = evaluateLimitsOnHardware(scenario, hardware, clusters, catalog).filter(
    ({status}) => status === "over"
  );

  // A cluster without workers gets an empty pool of default workers, to which nodes can be added.
  const defaultSize = {
    vcpu: getModelParameterRow(catalog, "worker-vcpu").value,
    memoryGiB: getModelParameterRow(catalog, "worker-memory").value
  };
  const emptyPools = nodes.some(({role}) => role === "worker")
    ? []
    : [{...defaultSize, role: "worker", nodes: 0, storageGB: 0} as const];

  return [...nodes, ...emptyPools].flatMap((pool): NodePoolResize | [] => {
    const isWorker = pool.role === "worker";
    const resources = nodePoolResourceLimits.filter((resource) => (resource.nodes === "others") === isWorker);
    const requirements = resources.map((resource) => {
      const requiredFor = createRequirementEstimator(scenario, hardware, resource, catalog);
      const required = requiredFor(clusters);
      // Every plan has at least the hardware for one cluster, so that minimum counts only if a limit is exceeded.
      const isBinding = required > requiredFor(1) || exceeded.some(({id}) => id === resource.limit);
      return {
        size: growInHalfSteps(pool[resource.resource], required / pool.nodes),
        count: isBinding ? required / pool[resource.resource] : 0
      };
    });

    const count = Math.ceil(Math.max(...requirements.map((requirement) => requirement.count)));
    if (count <= pool.nodes) return [];

    const [vcpu = 0, memoryGiB = 0] = requirements.map(({size}) => size);
    const needed = {...pool, ...(isWorker ? {nodes: count} : {vcpu, memoryGiB})};
    return {
      current: pool,
      needed,
      resource: resources[maxIndex(requirements, ({count}) => count)]?.resource,
      what: describeNodePoolResize(pool, needed, catalog),
      why: formatMessage(catalog, "nodes/needed", {clusters})
    };
  });
}

/**
 * Describes how to get from a current node pool to the required one, by adding workers or resizing the control plane.
 */
export function describeNodePoolResize(
  current: ExistingNodeGroup,
  needed: ExistingNodeGroup,
  catalog: Catalog
): string {
  const from = `${current.vcpu} vCPU and ${current.memoryGiB} GiB`;
  return formatMessage(catalog, `nodes/${current.role}`, {
    ...needed,
    from,
    more: needed.nodes - current.nodes,
    isMore: current.nodes > 0
  });
}

/** Rounds a node size up to 1×, 1.5×, 2× and so on of the current size, because nobody resizes a node by 1 GiB. */
function growInHalfSteps(current: number, needed: number): number {
  return Math.ceil((current * Math.max(2, Math.ceil((2 * needed) / current))) / 2);
}

const workerSizeRuleIds = {vcpu: "worker-vcpu", memoryGiB: "worker-memory"} as const;

/**
 * Returns a catalog for calculating how much of one resource (vCPU or memory) a running cluster's nodes need. Workers
 * get `size` of that resource and an excess of the other, so that only `resource` decides their count.
 *
 * The vCPU in etcd's hardware recommendations is set to 0. Those recommendations assume dedicated machines, and the API
 * server CPU limit already leaves capacity for etcd.
 */
const withExistingWorkerSize = memoize(
  (resource: NodePoolCapacityLimit["resource"], size: number | undefined, catalog: Catalog): Catalog => {
    const overrideRule = (id: string, defaultValue: number) => {
      // If workers exist, even a small fleet uses them.
      if (id === "usual-fleet-clusters" && size) return 0;
      // On a worker below a quarter of the default size, the pods that run on every node would use most of the
      // capacity.
      if (id === workerSizeRuleIds[resource]) return Math.max(size ?? defaultValue, defaultValue / 4);
      return Object.values<string>(workerSizeRuleIds).includes(id) ? 100 * defaultValue : defaultValue;
    };
    const rules = catalog.rules.map((rule) => ({...rule, value: overrideRule(rule.id, rule.value)}));
    return {...catalog, rules, etcdClasses: catalog.etcdClasses.map((row) => ({...row, vcpu: 0}))};
  }
);

/** Pairs each node pool resource, such as control plane memory, with the ID of the capacity limit that checks it. */
export const nodePoolResourceLimits: readonly NodePoolCapacityLimit[] = [
  {nodes: "control plane", resource: "vcpu", limit: "api-cpu"},
  {nodes: "control plane", resource: "memoryGiB", limit: "api-memory"},
  {nodes: "others", resource: "vcpu", limit: "controller-cpu"},
  {nodes: "others", resource: "memoryGiB", limit: "controller-memory"}
];

function sumPoolResource(
  rows: readonly ModelValuesAsNumbers<BomLineHardware>[],
  {nodes, resource}: NodePoolCapacityLimit
): number {
  const poolRows = rows.filter(
    ({role}) => (role === "control-plane" || role === "etcd") === (nodes === "control plane")
  );
  return sum(poolRows, (row) => row.nodes.plan * row[resource].plan);
}

/** The smallest fleet that exceeds the capacity of a plan's management clusters. */
export interface SmallestFleetOverCapacity {
  readonly clusters: number;
  readonly machines: number;
  /** The capacity limit that this fleet exceeds. It is absent if the planner would add a management cluster instead. */
  readonly by?: EvaluatedCapacityLimit;
  /** The number of management clusters that this fleet requires. */
  readonly managementClusters: number;
}

/**
 * Returns the label for the point at which a growing fleet outgrows its plan: "Next management cluster" if one would be
 * added, or else "Capacity exceeded".
 */
export function getPlanOutgrownLabel(
  outgrown: SmallestFleetOverCapacity | null,
  {management}: Pick<Plan, "management">
): string {
  return outgrown && outgrown.managementClusters <= management.clusters
    ? "Capacity exceeded"
    : "Next management cluster";
}

/**
 * Returns the smallest fleet that a plan's management clusters cannot support, or `null` if they support even the
 * largest fleet that Headroom accepts.
 */
export function findSmallestFleetOverCapacity({
  room: headroom,
  scenario,
  management,
  limits
}: Plan): SmallestFleetOverCapacity | null {
  const {next} = headroom;
  if (!next) return null;

  const clusters = headroom.clusters + 1;
  const required = next.managementClusters;
  const limit = required > management.clusters ? undefined : limits.find(({id}) => id === next.limit);
  return {
    clusters,
    machines: scaleScenarioToClusterCount(scenario, clusters).machines,
    ...(limit && {by: limit}),
    managementClusters: required
  };
}

/** The number of workload clusters that a plan supports on its planned hardware, and with more or larger nodes. */
export interface MaxSupportedWorkloadClusters {
  /** The largest number of workload clusters that the planned hardware supports as it is. */
  readonly bought: number;
  /**
   * The largest number of workload clusters that the planned management clusters support if their nodes are scaled up.
   */
  readonly layout: number;
  /** The extra nodes, vCPU and memory needed to support `layout` workload clusters. */
  readonly more: {readonly nodes: number; readonly vcpu: number; readonly memoryGiB: number};
}

/**
 * Finds how many workload clusters a plan supports on its planned hardware, and how many it supports with more or
 * larger nodes but no additional management cluster.
 */
export function findMaxSupportedWorkloadClusters(
  {scenario, room: headroom, ...currentPlan}: Plan,
  catalog: Catalog
): MaxSupportedWorkloadClusters {
  const current = getPlanHardwareTotals(currentPlan);
  const hardwareAt = (clusters: number) =>
    getPlanHardwareTotals(plan(scaleScenarioToClusterCount(scenario, clusters), catalog));
  const exceedsCurrent = ({vcpu, memoryGiB, hosts}: PlanHardwareTotals) =>
    hosts && current.hosts
      ? hosts.plan > current.hosts.plan
      : vcpu.plan > current.vcpu.plan || memoryGiB.plan > current.memoryGiB.plan;

  const layoutCapacity = Math.max(scenario.clusters, headroom.clusters);
  const atCapacity = layoutCapacity > scenario.clusters ? hardwareAt(layoutCapacity) : current;
  const bounds = {fits: scenario.clusters, exceeds: layoutCapacity};
  const hardwareCapacity = exceedsCurrent(atCapacity)
    ? findCapacityByBisection((clusters) => exceedsCurrent(hardwareAt(clusters)), bounds)
    : layoutCapacity;

  const additional = (key: "nodes" | "vcpu" | "memoryGiB") => Math.max(0, atCapacity[key].plan - current[key].plan);
  return {
    bought: hardwareCapacity,
    layout: headroom.clusters,
    more: {nodes: additional("nodes"), vcpu: additional("vcpu"), memoryGiB: additional("memoryGiB")}
  };
}
