// Detects plans whose worker count is set by the pod limit per node, and proposes a higher limit.

import {greatest} from "d3-array";
import {evaluateAsNumbers, toLikelyNumber} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import type {Notice} from "../model/base/bill.js";
import {createSizingContext} from "../model/base/context.js";
import {countNodesForTotalLoad} from "../model/nodes/pool-load.js";
import {getWorkerPoolLoad} from "../model/nodes/pool-pods.js";
import {getWorkerPoolRules} from "../model/nodes/worker-pools.js";
import type {Plan, TraceablePlan} from "../model/plan/plan.js";
import {createNotice} from "./notice.js";

/** The round limit that a node's default /24 pod range holds. NKP accepts up to 256. */
const DENSE_PODS_PER_NODE = 250;

/** Finds the largest automatic pool of platform workers that would have fewer nodes without the pod limit. */
function findPodLimitedWorkers({bill, demand, scenario}: TraceablePlan, catalog: Catalog) {
  const context = createSizingContext(scenario, catalog);
  const pools = demand.managementClusters.flatMap((cluster) => {
    const lines = bill.filter(({managementCluster}) => managementCluster === cluster.id);
    const workers = lines.find(({role, choice}) => role === "platform" && !choice?.count);
    if (!workers) return [];

    const {slots, ...load} = getWorkerPoolLoad("platform", lines, cluster, context);
    const nodes = toLikelyNumber(workers.nodes.plan);
    if (!slots || toLikelyNumber(slots.requiredNodes ?? 0) < nodes) return [];

    const size = {vcpu: workers.vcpu.plan, memoryGiB: workers.memoryGiB.plan};
    const {minNodes} = getWorkerPoolRules("platform", cluster, context);
    const otherwise = toLikelyNumber(countNodesForTotalLoad("Nodes", load, size, minNodes));
    const limit = toLikelyNumber(slots.perNode);
    // A managed service sets the limit by instance type and network mode.
    const canRaise = limit < DENSE_PODS_PER_NODE && !scenario.managedControlPlane;
    return otherwise < nodes ? {nodes, otherwise, limit, canRaise} : [];
  });
  return greatest(pools, ({nodes}) => nodes);
}

/** Returns the scenario change for 250 pods per node, or `undefined` unless a lower limit decides the worker count. */
export function proposeHigherPodLimit(plan: Plan, catalog: Catalog): ScenarioInput | undefined {
  const workers = evaluateAsNumbers(() => findPodLimitedWorkers(plan, catalog));
  return workers?.canRaise
    ? {overrides: {...plan.scenario.overrides, "rule/node-pods": DENSE_PODS_PER_NODE}}
    : undefined;
}

export function buildPodLimitNotices(plan: TraceablePlan, catalog: Catalog): Notice[] {
  const workers = findPodLimitedWorkers(plan, catalog);
  return workers
    ? [createNotice(catalog, "pod-limit", {...workers, dense: workers.canRaise && DENSE_PODS_PER_NODE})]
    : [];
}
