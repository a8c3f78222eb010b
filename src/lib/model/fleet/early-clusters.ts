// Finds the management clusters that a new plan builds before it needs them. Nodes are never given back, so a management
// cluster that fills up before the next one is added keeps its large nodes for good.

import {bisector, range, sum} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {isQuorumPool} from "../../inputs/scenario/pool-choices.js";
import {hasExistingHostInventory} from "../../inputs/scenario/scenario.js";
import type {ClusterDemand} from "../design/demand.js";
import {matchClusters, type NodePool} from "../design/design.js";
import {scaleScenarioToClusterCount} from "../placement/fleet-scaling.js";
import {findPeak, resolveGrowth} from "./calendar.js";
import type {NamedSubfleet} from "./cluster-count.js";
import {pricePools} from "./enlarge-pools.js";
import {hasAutomaticCount} from "./lookahead.js";
import {withFleetSize} from "./projection.js";
import {findPool} from "./resize-pool.js";

/** Designs one subfleet of a fleet, with the fewest management clusters. */
type Solve = (fleet: Scenario) => NamedSubfleet | undefined;

/** Designs are compared at fleet sizes that are this factor apart. */
const SIZE_STEP = 1.02;

/** Nothing is built early for a fleet that is over this many times the first period's, because it would stand empty. */
const MAX_GROWTH = 2;

/** Totals within this factor differ only by how nodes were rounded, which does not pay for a management cluster. */
const ROUNDING_FACTOR = 1.02;

/** At this share of another management cluster, larger nodes cost as much in three years as that cluster does in one. */
const MIN_EXCESS = 1 / 3;

/** Returns the largest fleet for which a plan builds early, or `undefined` if it builds nothing early. */
export function findEarlyFleet(scenario: Scenario, catalog: Catalog): Scenario | undefined {
  if (scenario.lookahead !== "horizon" || scenario.scaleOutAt !== "none" || !hasAutomaticCount(scenario))
    return undefined;

  // The user's hosts have limited room, so building early would buy a host that the fleet does not need yet.
  if (hasExistingHostInventory(scenario)) return undefined;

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
  const largest = Math.min(last.clusters, MAX_GROWTH * first.clusters);
  const steps = range(Math.floor(toStep(first.clusters)), Math.ceil(toStep(largest)) + 1);
  const solveAt = memoize((step: number) =>
    solve(scaleScenarioToClusterCount(scenario, Math.round(SIZE_STEP ** step)))
  );
  const findAddition = (reached: number) =>
    steps[bisector((step: number) => count(solveAt(step))).right(steps, reached)];

  let step: number | undefined = findAddition(early);
  while (step !== undefined) {
    const full = solveAt(step - 1);
    const relieved: NamedSubfleet | undefined = solveAt(step);
    if (full && relieved && needsMoreHardware(full, relieved)) early = Math.min(most, count(relieved));
    step = count(relieved) < most ? findAddition(count(relieved)) : undefined;
  }
  return early;
}

/**
 * Returns whether full management clusters need more hardware in all than relieved ones, or else so much more in larger
 * nodes and further tiers that adding the next one early pays.
 */
function needsMoreHardware(full: NamedSubfleet, relieved: NamedSubfleet): boolean {
  const price = (sized: NamedSubfleet["sized"]) =>
    sum(sized, ({rows, clusterDemand}) => pricePools(rows(), clusterDemand));
  if (price(full.sized) > ROUNDING_FACTOR * price(relieved.sized)) return true;

  const clusters = relieved.sized.map((cluster) => ({...cluster, region: cluster.fleetShare.region}));
  const counterparts = matchClusters(full.parts, {clusters});
  const excess = sum(full.sized, ({rows, clusterDemand}, index) =>
    priceExcess(rows(), counterparts[index]?.rows() ?? rows(), clusterDemand)
  );
  const added = clusters.filter((cluster) => !counterparts.includes(cluster));
  return excess > MIN_EXCESS * price(added);
}

/** Prices the larger control plane and etcd nodes, and the further tiers. Workers only add up to what the load needs. */
function priceExcess(pools: readonly NodePool[], relieved: readonly NodePool[], demand: ClusterDemand): number {
  const isCounted = ({role}: NodePool) => isQuorumPool(role) || !findPool(relieved, role);
  return pricePools(pools.filter(isCounted), demand) - pricePools(relieved.filter(isCounted), demand);
}
