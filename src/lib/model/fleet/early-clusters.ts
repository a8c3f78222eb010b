// Finds the management clusters that a new plan builds before it needs them. Nodes are never given back, so a management
// cluster that fills up before the next one is added keeps its large nodes for good.

import {bisector, range} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {isQuorumPool} from "../../inputs/scenario/pool-choices.js";
import {mapCpuAndMemory} from "../base/resources.js";
import type {ClusterDemand} from "../design/demand.js";
import {isSmaller, matchClusters, type NodePool} from "../design/design.js";
import {scaleScenarioToClusterCount} from "../placement/fleet-scaling.js";
import {getNodeCatalog, holds} from "../sizes/node-catalog.js";
import {findPeak, resolveGrowth} from "./calendar.js";
import type {NamedSubfleet} from "./cluster-count.js";
import {hasAutomaticCount} from "./lookahead.js";
import {withFleetSize} from "./projection.js";
import {findPool, planned} from "./resize-pool.js";

/** Designs one subfleet of a fleet, with the fewest management clusters. */
type Solve = (fleet: Scenario) => NamedSubfleet | undefined;

/** Designs are compared at fleet sizes that are this factor apart. */
const SIZE_STEP = 1.02;

/** Returns the largest fleet for which a plan builds early, or `undefined` if it builds nothing early. */
export function findEarlyFleet(scenario: Scenario, catalog: Catalog): Scenario | undefined {
  if (scenario.lookahead !== "horizon" || scenario.scaleOutAt !== "none" || !hasAutomaticCount(scenario))
    return undefined;

  const growth = resolveGrowth(scenario, catalog);
  const months = Math.min(growth.settings.horizon, getModelParameterRow(catalog, "early-cluster-months").value);
  const peak = findPeak(0, months, growth);
  return peak.clusters > scenario.clusters ? withFleetSize(scenario, peak) : undefined;
}

/**
 * Returns the highest count on the way from the `first` fleet to the `last` that relieves a management cluster of larger
 * nodes, or the first fleet's count if none does.
 */
export function countEarlyClusters(scenario: Scenario, first: Scenario, last: Scenario, solve: Solve): number {
  const count = (subfleet: NamedSubfleet | undefined) => subfleet?.parts.length ?? 0;
  const most = count(solve(last));
  let early = count(solve(first));
  if (most <= early) return early;

  // The sizes do not depend on today's fleet, so that a larger fleet never starts with fewer management clusters.
  const toStep = (clusters: number) => Math.log(clusters) / Math.log(SIZE_STEP);
  const steps = range(Math.floor(toStep(first.clusters)), Math.ceil(toStep(last.clusters)) + 1);
  const solveAt = memoize((step: number) =>
    solve(scaleScenarioToClusterCount(scenario, Math.round(SIZE_STEP ** step)))
  );
  const findAddition = (reached: number) =>
    steps[bisector((step: number) => count(solveAt(step))).right(steps, reached)];

  let step = findAddition(early);
  while (step !== undefined) {
    const [full, relieved] = [solveAt(step - 1), solveAt(step)];
    if (full && relieved && needsMoreHardware(full, relieved)) early = Math.min(most, count(relieved));
    step = count(relieved) < most ? findAddition(count(relieved)) : undefined;
  }
  return early;
}

/** Returns whether full management clusters have larger nodes, another tier or more hardware in all than relieved ones. */
function needsMoreHardware(full: NamedSubfleet, relieved: NamedSubfleet): boolean {
  const listPools = ({sized}: NamedSubfleet) => sized.flatMap(({rows}): readonly NodePool[] => rows());
  if (!isSmaller(listPools(full), listPools(relieved))) return true;

  const clusters = relieved.sized.map(({fleetShare: {region}, rows}) => ({region, rows}));
  return matchClusters(full.parts, {clusters}).some((after, index) => {
    const before = full.sized[index];
    return after && before?.rows().some((pool) => hasLargerNodes(pool, after.rows(), before.clusterDemand));
  });
}

function hasLargerNodes(pool: NodePool, others: readonly NodePool[], {context}: ClusterDemand): boolean {
  const other = findPool(others, pool.role);
  if (!other) return true;
  // Fewer of the larger workers carry the same load, so their size wastes nothing.
  if (!isQuorumPool(pool.role)) return false;

  // In a cloud, a pool has the size that it requires, and gets the instance type that holds it.
  const getSize = (from: NodePool) => mapCpuAndMemory((key) => planned(from[key]));
  const ordered = getNodeCatalog(context).offers.find((offer) => holds(offer, getSize(other)));
  return ordered !== undefined && !holds(ordered, getSize(pool));
}
