// Checks whether the nodes of a running management cluster are large enough for its fleet, and recommends changes.

import {sum} from "d3-array";
import {formatPercent} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {
  type EvaluatedCapacityLimit,
  formatLimitUsage,
  getNearLimitUtilizationThreshold
} from "../../model/base/limits.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import {
  describeNodePoolResize,
  findRequiredNodePoolResizes,
  hasOwnedPools,
  type NodePoolResize
} from "../../model/plan/existing-design.js";
import type {Plan} from "../../model/plan/plan.js";
import {
  computeCurrentRemainingCapacity,
  type RemainingCapacityForecast,
  type ResourceHeadroomRow
} from "./capacity-table.js";
import {describeEtcdQuotaAlarm, findRaisableEtcdQuota} from "./etcd-quota.js";

/**
 * Describes two node configurations of a management cluster for comparison, such as "3 workers (8 vCPU, 32 GiB)" and "5
 * workers (8 vCPU, 32 GiB)". If only one node pool differs, the other is left out.
 */
export function describeDifferingNodePools(
  a: Scenario["ownNodes"],
  b: Scenario["ownNodes"],
  texts: Pick<Catalog, "sentences">
): string[] {
  const describeBoth = (overrides: object) =>
    [a, b].map((nodes) => formatMessage(texts, "nodes-of", {...nodes, ...overrides}));
  const workers = describeBoth({controlPlanes: 0});
  const controlPlanes = describeBoth({workers: 0});
  const differing = [workers, controlPlanes].filter(([first, second]) => first !== second);
  return differing.length === 1 && differing[0]?.every(Boolean) ? differing[0] : describeBoth({});
}

/** How many workload clusters the nodes of a running management cluster support, and until when. */
export interface FleetSizeSupportedByExistingNodes {
  readonly enough: boolean;
  /** The number of workload clusters that the nodes support. */
  readonly clusters: number;
  /**
   * The date on which the fleet outgrows the nodes. It is `undefined` if it already has, or never does in the forecast.
   */
  readonly until: string | undefined;
  readonly sentence: string;
  readonly room: readonly ResourceHeadroomRow[];
}

/**
 * Finds how many workload clusters a running management cluster's nodes support, and says whether that is enough. An
 * etcd quota that can be raised does not limit the count, because it does not depend on the nodes. If a capacity
 * forecast is passed, the result also has the date on which the fleet outgrows the nodes.
 */
export function checkExistingNodeCapacity(
  plan: Plan,
  catalog: Catalog,
  forecast?: RemainingCapacityForecast
): FleetSizeSupportedByExistingNodes {
  // The question is about the nodes, even if the plan replaces them.
  const {rows} =
    (hasOwnedPools(plan) && forecast) ||
    computeCurrentRemainingCapacity({...plan.scenario, basis: "demand", pools: []}, catalog);
  const quota = findRaisableEtcdQuota(plan) && rows.find(({id}) => id === "etcd-db");
  const bottleneck = rows.find((row) => row !== quota && row.clusters !== null);
  const clusters = bottleneck?.clusters ?? scenarioFields.clusters.max;
  const required = plan.scenario.clusters;
  const enough = clusters >= required;
  const until = (enough && bottleneck?.runsOut) || undefined;

  const nodes = sum(listExistingNodeGroups(plan.scenario), (pool) => pool.nodes);
  const quotaCapacity = quota?.clusters ?? clusters;
  const sentence = formatMessage(catalog, `nodes/${enough ? "enough" : "short"}`, {
    nodes,
    clusters,
    wanted: required,
    until: until && formatForecastDate(until),
    first: bottleneck?.name,
    isSeveral: nodes > 1,
    free: plan.scenario.headroomPercent,
    quota: quotaCapacity >= required && quotaCapacity < clusters && quotaCapacity
  });
  return {enough, clusters, until, sentence: describeEtcdQuotaAlarm(plan, catalog) + sentence, room: rows};
}

/**
 * Recommends adding worker nodes to a running management cluster, or enlarging its control plane nodes, until it
 * supports its fleet and no measured usage is close to a limit. Control plane nodes grow in steps of 50% of their
 * current size.
 */
export function recommendNodeUpgrades(
  plan: Plan,
  limits: readonly EvaluatedCapacityLimit[],
  catalog: Catalog
): (Pick<NodePoolResize, "needed" | "what"> & {readonly why: string})[] {
  const nodes = listExistingNodeGroups(plan.scenario);
  const changes = new Map(
    findRequiredNodePoolResizes(plan).map(({needed, current: pool}) => [
      pool.role,
      {current: pool, needed, why: formatMessage(catalog, "nodes/needed", {clusters: plan.scenario.clusters})}
    ])
  );

  for (const {nodes: poolName, resource, limit: id} of nodePoolResourceLimits) {
    const limit = limits.find((candidate) => candidate.id === id && candidate.status !== "ok");
    const pool = nodes.find(({role}) => (role === "worker") === (poolName === "others"));
    if (!limit || !pool) continue;

    const scaleFactor = limit.utilisation / getNearLimitUtilizationThreshold(plan.scenario, catalog);
    const [key, minimum] =
      pool.role === "worker"
        ? (["nodes", Math.floor(Math.max(1, pool.nodes - 1) * scaleFactor) + 2] as const)
        : ([resource, Math.ceil((pool[resource] * (Math.floor(2 * scaleFactor) + 1)) / 2)] as const);
    const needed = changes.get(pool.role)?.needed ?? pool;
    const why = formatMessage(catalog, "nodes/tight", {
      use: formatLimitUsage(limit),
      share: formatPercent(limit.utilisation)
    });
    if (minimum > needed[key]) changes.set(pool.role, {current: pool, needed: {...needed, [key]: minimum}, why});
  }

  return Array.from(changes.values(), ({current: pool, needed, why}) => ({
    needed,
    what: describeNodePoolResize(pool, needed, catalog),
    why
  }));
}

/** Identifies the capacity limit on one resource of one node pool, such as the memory of the control plane nodes. */
interface NodePoolCapacityLimit {
  readonly nodes: "control plane" | "others";
  readonly resource: "vcpu" | "memoryGiB";
  readonly limit: string;
}

/** Pairs each node pool resource, such as control plane memory, with the ID of the capacity limit that checks it. */
export const nodePoolResourceLimits: readonly NodePoolCapacityLimit[] = [
  {nodes: "control plane", resource: "vcpu", limit: "api-cpu"},
  {nodes: "control plane", resource: "memoryGiB", limit: "api-memory"},
  {nodes: "others", resource: "vcpu", limit: "controller-cpu"},
  {nodes: "others", resource: "memoryGiB", limit: "controller-memory"}
];
