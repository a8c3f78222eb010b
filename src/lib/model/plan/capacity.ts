// Finds the fleet size at which a plan outgrows its nodes, its servers or its management clusters.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {capacityLimitSeverities, type LimitSeverity} from "../../inputs/catalog/vocabulary.js";
import type {EvaluatedCapacityLimit} from "../base/limits.js";
import {findCapacityByBisection} from "../fleet/capacity-search.js";
import {evaluateFleet} from "../fleet/resolve-design.js";
import {scaleScenarioToClusterCount} from "../placement/placement.js";
import {getPlanHardwareTotals, type Plan, plan} from "./plan.js";

/** Returns whether a limit's severity is at least `upTo`, where hard > advice (soft) > policy. Used by `--fail-on`. */
export function isLimitAtLeastAsSevereAs(limit: Pick<EvaluatedCapacityLimit, "class">, upTo: LimitSeverity): boolean {
  return capacityLimitSeverities.indexOf(limit.class) <= capacityLimitSeverities.indexOf(upTo);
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
  capacity: headroom,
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
  readonly onHardware: number;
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
export function findMaxSupportedWorkloadClusters(currentPlan: Plan, catalog: Catalog): MaxSupportedWorkloadClusters {
  const {scenario, design, capacity: headroom} = currentPlan;
  const current = getPlanHardwareTotals(currentPlan);
  const planAt = (clusters: number) =>
    plan(scaleScenarioToClusterCount(scenario, clusters), catalog, {deployed: design});
  const layoutCapacity = Math.max(scenario.clusters, headroom.clusters);
  const atCapacity = layoutCapacity > scenario.clusters ? getPlanHardwareTotals(planAt(layoutCapacity)) : current;

  // On purchased servers, the nodes can grow until the servers are full.
  const serverModel = design.servers[0]?.model;
  const exceedsAt = (clusters: number) => {
    const fleet = scaleScenarioToClusterCount(scenario, clusters);
    if (serverModel === undefined) return evaluateFleet(design, fleet, catalog).violations.pools.length > 0;
    const {cost} = plan(fleet, catalog, {deployed: design, serverModel});
    const countServers = (name: string) => design.servers.find(({region}) => region === name)?.count ?? 0;
    return !cost || cost.unpriced.length > 0 || cost.hosts.some(({region, hosts}) => hosts.plan > countServers(region));
  };
  const hardwareCapacity = exceedsAt(layoutCapacity)
    ? findCapacityByBisection(exceedsAt, {fits: scenario.clusters, exceeds: layoutCapacity})
    : layoutCapacity;

  const additional = (key: "nodes" | "vcpu" | "memoryGiB") => Math.max(0, atCapacity[key].plan - current[key].plan);
  return {
    onHardware: hardwareCapacity,
    layout: headroom.clusters,
    more: {nodes: additional("nodes"), vcpu: additional("vcpu"), memoryGiB: additional("memoryGiB")}
  };
}
