// Decides whether a plan survives the failure that its scenario names, and recovers in time, without new hardware.

import {sum} from "d3-array";
import {formatDuration, formatPercent, lowerFirst} from "../../../common/text/format.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../../../inputs/catalog/vocabulary.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {formatLimitUsage} from "../../../model/base/limits.js";
import {
  failsOverWithinRegion,
  keepsZoneReserve,
  resolveFailoverReserve
} from "../../../model/placement/failover-policy.js";
import {usesHostedControlPlanes} from "../../../model/placement/workload-control-planes.js";
import type {Plan} from "../../../model/plan/plan.js";
import {hasHardwareShortfall} from "../../failure/capacity.js";
import {analyzeZoneClusterAndRegionOutages} from "../../failure/failure.js";
import {listManagementShortfalls, MINUTES_PER_DAY, sumRecoveryMinutes} from "../../failure/hardware-wait.js";
import {losesQuorum} from "../../failure/losses.js";
import {failureScopeLabels, toRecoveryTime} from "../../failure/messages.js";
import {countRegionFailoverTargets, findSlowestRecovery, listFailoverTargets} from "../../failure/resilience.js";
import {analyzeUncoveredFailures} from "../../failure/slowest.js";

/** The name of each failure that a plan can be required to survive, for use in a sentence. */
export const survivedFailureLabels = {
  none: "a node",
  zone: "a zone",
  "management-cluster": "a management cluster",
  region: "a region"
} as const;

/** Says that a plan keeps no reserve for a required failure, in the words of the comparison sheet. */
export const describeUnsurvived = (required: Scenario["survive"], catalog: Catalog): string =>
  `${formatMessage(catalog, "layout-row/misses", {failure: survivedFailureLabels[required]})}.`;

type Obstacle = readonly [messageId: MessageKey<"survive">, params?: MessageParams];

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
export function findPlacementObstacle(plan: Plan, catalog: Catalog): Obstacle | undefined {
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
  // As in the failure analysis, a cap that is only policy does not stop a failover.
  const limit = evaluation.untunableLimits.find(
    (each) => each.status === "over" && each.class !== "policy" && isRelievedByScaleOut(each.id)
  );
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

/** Returns a clause that says why a lack of hardware makes a plan miss its RTO, or "" if it does not. */
export function findRecoveryObstacle(plan: Plan, rtoMinutes: number, catalog: Catalog): string {
  const {leadMonths: months, leadDays: days} = plan.scenario;
  if (!months && days * MINUTES_PER_DAY < rtoMinutes) return "";

  for (const row of analyzeUncoveredFailures(plan, catalog)) {
    const failure = failureScopeLabels[row.scope];
    if (row.outcome === "beyond-limits") return formatMessage(catalog, "recovery/limits", {failure});

    const short = listManagementShortfalls(row.missing, plan);
    if (!short.length || sumRecoveryMinutes(toRecoveryTime(row)) <= rtoMinutes) continue;

    // A restore onto free capacity waits for nothing. If it is too slow, the check of the recovery time says so.
    const isOnFreeCapacity = row.scope === "region" && !row.hardwareWaitDays;
    if (isOnFreeCapacity && row.recoveryMinutes.likely <= findSlowestRecovery(plan, catalog).minutes) continue;

    const amounts = {vcpu: sum(short, ({vcpu}) => vcpu), memoryGiB: sum(short, ({memoryGiB}) => memoryGiB)};
    const rebuild = !row.hardwareWaitDays && formatDuration(row.recoveryMinutes.likely);
    return formatMessage(catalog, "recovery/hardware", {failure, ...amounts, rebuild, months, days});
  }
  return "";
}
