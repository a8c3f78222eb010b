// Decides whether a plan survives the failure that its scenario names, without new hardware.

import {formatPercent, lowerFirst} from "../../../common/text/format.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../../../inputs/catalog/vocabulary.js";
import {formatLimitUsage} from "../../../model/base/limits.js";
import {
  failsOverWithinRegion,
  keepsZoneReserve,
  resolveFailoverReserve
} from "../../../model/placement/failover-policy.js";
import {usesHostedControlPlanes} from "../../../model/placement/placement.js";
import type {Plan} from "../../../model/plan/plan.js";
import {hasHardwareShortfall} from "../../failure/capacity.js";
import {analyzeZoneClusterAndRegionOutages} from "../../failure/failure.js";
import {losesQuorum} from "../../failure/losses.js";
import {countRegionFailoverTargets, listFailoverTargets} from "../../failure/resilience.js";

/** The name of each failure that a plan can be required to survive, for use in a sentence. */
export const survivedFailureLabels = {
  none: "a node",
  zone: "a zone",
  "management-cluster": "a management cluster",
  region: "a region"
} as const;

type Obstacle = readonly [messageId: string, params?: MessageParams];

const resourceLabels = {
  vcpu: "CPU",
  memoryGiB: "memory",
  pods: "pod slots",
  nodes: "nodes",
  storageGB: "disk"
} as const;

/** Returns a clause that says why a plan does not survive the required failure, or "" if it does. */
export function findSurvivalObstacle(plan: Plan, catalog: Catalog): string {
  const obstacle = findPlacementObstacle(plan, catalog) ?? findCapacityObstacle(plan, catalog);
  return obstacle ? formatMessage(catalog, `survive/${obstacle[0]}`, obstacle[1]) : "";
}

/** Finds a failure that leaves nothing to take over, however large the nodes are. */
function findPlacementObstacle(plan: Plan, catalog: Catalog): Obstacle | undefined {
  const {scenario} = plan;
  const clusters = plan.demand.managementClusters;
  if (scenario.survive === "zone")
    return clusters.some(({id}) => losesQuorum(id, plan, catalog)) ? ["one-node"] : undefined;

  if (scenario.survive === "region" && scenario.regions.length < 2) return ["one-region"];
  if (usesHostedControlPlanes(scenario)) return ["hosted"];

  const alone = clusters.find((cluster) => !listFailoverTargets(cluster, plan).length);
  if (alone) return ["no-target", {region: failsOverWithinRegion(alone.region, scenario) && alone.region}];

  const stranded =
    scenario.survive === "region" && clusters.find(({region}) => !countRegionFailoverTargets(region, plan));
  return stranded ? ["no-region", {region: stranded.region}] : undefined;
}

function findCapacityObstacle(plan: Plan, catalog: Catalog): Obstacle | undefined {
  const {scenario, evaluation} = plan;
  const hasReserve =
    scenario.survive === "zone" ? keepsZoneReserve(scenario) : resolveFailoverReserve(scenario) !== "none";
  if (!hasReserve) return simulateFailures(plan, catalog);

  // A plan with a reserve is evaluated against its load after the failure.
  const pool = evaluation.violations.pools.find(({resource}) => resource !== "storageGB");
  if (pool) {
    const name = lowerFirst(getBomRoleDisplayName(pool.role));
    return ["pool", {pool: name, percent: formatPercent(pool.utilization), resource: resourceLabels[pool.resource]}];
  }

  if (scenario.survive === "zone" || !evaluation.violations.limits.length) return undefined;
  const isRelievedByScaleOut = (id: string) => catalog.limits.find((row) => row.id === id)?.remedy === "clusters";
  const limit = evaluation.untunableLimits.find(({id, status}) => status === "over" && isRelievedByScaleOut(id));
  return limit && ["limit", {limit: formatLimitUsage(limit)}];
}

/** Runs the failure analysis, because a plan without a reserve may still happen to have enough spare capacity. */
function simulateFailures(plan: Plan, catalog: Catalog): Obstacle | undefined {
  const {survive} = plan.scenario;
  const rows = analyzeZoneClusterAndRegionOutages(plan, catalog).rows.filter(
    ({scope}) => scope === survive || (scope === "management-cluster" && survive === "region")
  );

  const short = rows.find(({missing}) => hasHardwareShortfall(missing))?.missing;
  if (short) return ["short", {vcpu: short.vcpu, memoryGiB: short.memoryGiB, nodes: short.nodes}];

  const [limit] = rows.flatMap(({exceeds}) => exceeds);
  return limit === undefined ? undefined : ["limit", {limit}];
}
