// Carries deployed hardware into a new design. A node pool is kept for as long as it passes evaluation.

import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  createValueCitingScenarioField,
  figure,
  isNumberEvaluatorActive,
  lazy,
  type ModelValue,
  toNumberFromOneSample
} from "../../common/engine/value.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {lacksPool} from "../../inputs/scenario/platform.js";
import {isQuorumPool} from "../../inputs/scenario/pool-choices.js";
import {includesBomTier} from "../../inputs/tiers/registry.js";
import type {BomLineHardware, TraceableBomLine} from "../base/bill.js";
import type {SizedManagementCluster} from "../cluster/size-cluster.js";
import type {ClusterDemand} from "../design/demand.js";
import {
  type BucketContents,
  isOwnedPool,
  isSmaller,
  matchClusters,
  type NodePool,
  type SizingRules
} from "../design/design.js";
import {isKeptService} from "../evaluation/guide-tier.js";
import {compareWithService} from "../evaluation/pool-usage.js";
import {computeRequiredDisk} from "../nodes/required-size.js";
import type {NamedSubfleet} from "./cluster-count.js";
import {restoreFormulas} from "./draft-formulas.js";
import {avoidCostlySplit, carryOverPools} from "./enlarge-pools.js";
import {withHorizonSizes} from "./horizon-sizes.js";
import {enlargeOwnedPools} from "./owned-pools.js";
import {
  adoptChoice,
  citeDeployedPool,
  exceedsChoice,
  findPool,
  hasSameNodes,
  isInterchangeable,
  isNewlyChosen,
  keepLargerNodes,
  keepPool,
  lacksNodes,
  planned,
  resizePool,
  resources
} from "./resize-pool.js";

/** Gives a subfleet's management clusters the node pools of their deployed counterparts, enlarged where necessary. */
export function carryOverClusters(subfleet: NamedSubfleet, constraints: SizingRules): NamedSubfleet {
  const {deployed, tracedDraft, enlargesChosenPools} = constraints;
  if (!deployed && !enlargesChosenPools) return subfleet;

  const running = deployed?.subfleets.find(({name}) => name === subfleet.name);
  const counterparts = matchClusters(subfleet.parts, running);
  // An added management cluster can follow the design of the others.
  const template = running?.clusters.find(({pools}) => !pools.some(({choice}) => choice))?.pools;
  const buildAdded = (automatic: readonly NodePool[], demand: ClusterDemand) =>
    template ? avoidCostlySplit(template, automatic, demand) : automatic;

  // Management clusters with the same load and the same deployed pools share one result.
  const carry = memoize(
    (pools: readonly NodePool[] | undefined, demand: ClusterDemand, automatic: SizedManagementCluster["rows"]) =>
      lazy(() => (pools ? carryOverCluster(pools, automatic, demand, constraints) : buildAdded(automatic(), demand)))
  );

  const laterCounterparts = matchClusters(
    subfleet.parts,
    constraints.atHorizon?.find(({name}) => name === subfleet.name)
  );
  const resize = memoize((rows: SizedManagementCluster["rows"], later: readonly NodePool[], demand: ClusterDemand) =>
    lazy(() => withHorizonSizes(rows(), later, demand))
  );

  const sized = subfleet.sized.map((cluster, index) => {
    const pools = counterparts[index]?.pools;
    const automatic = enlargesChosenPools ? cluster.enlargedRows : cluster.rows;
    if (!pools && !template && automatic === cluster.rows) return cluster;

    const carried = carry(pools, cluster.clusterDemand, automatic);
    const later = laterCounterparts[index]?.pools;
    const rows = later ? resize(carried, later, cluster.clusterDemand) : carried;
    if (!tracedDraft) return {...cluster, rows};

    const draft = tracedDraft.filter(({managementCluster}) => managementCluster === counterparts[index]?.id);
    const restore = (pool: NodePool) =>
      restoreFormulas(pool, findPool(automatic(), pool.role), findPool(draft, pool.role));
    return {...cluster, rows: lazy(() => rows().map(restore))};
  });
  return {...subfleet, sized};
}

function carryOverCluster(
  deployed: readonly NodePool[],
  getAutomatic: SizedManagementCluster["rows"],
  demand: ClusterDemand,
  {keeps, downsizes, isDraft = false}: SizingRules
): readonly NodePool[] {
  if (keeps === "all") return isNumberEvaluatorActive() ? deployed : deployed.map(citeDeployedPool);

  if (deployed.some(isOwnedPool)) {
    const owned = deployed.filter(isOwnedPool);
    // The user may list only the workers, and cannot list etcd nodes.
    const hasOwnEtcd = demand.context.scenario.etcdNodes === "own";
    const missing = findPool(owned, "control-plane")
      ? hasOwnEtcd
        ? getAutomatic().filter(({role}) => role === "etcd")
        : []
      : getAutomatic().filter(({role}) => isQuorumPool(role));
    const enlarged = keeps ? [...missing, ...owned] : enlargeOwnedPools([...missing, ...owned], demand);
    const movesEtcd = findPool(missing, "etcd") && !lacksPool("etcd", demand.context.scenario);
    const pools = enlarged.map((pool) => (isOwnedPool(pool) && movesEtcd ? {...pool, hostsEtcd: false} : pool));
    const getDiskGB = (pool: NodePool) => computeRequiredDisk(pool, pools, demand.load(), demand.context);
    return pools.map((pool) => (isOwnedPool(pool) ? resizePool(pool, {storageGB: getDiskGB(pool)}) : pool));
  }

  const automatic = getAutomatic();
  const pools =
    downsizes && isSmaller(automatic, deployed)
      ? automatic.map((pool) => keepDisks(pool, findPool(deployed, pool.role)))
      : carryOverPools(deployed, automatic, demand, isDraft);
  return keeps ? pools.map((pool) => keepIfEnlarged(pool, findPool(deployed, pool.role))) : pools;
}

/** A disk cannot shrink, so nodes that stay keep theirs. */
function keepDisks(pool: NodePool, deployed: NodePool | undefined): NodePool {
  const stays =
    deployed &&
    pool.choice?.diskGB === undefined &&
    resources.every((key) => planned(pool[key]) === planned(deployed[key]));
  return stays ? resizePool(pool, {storageGB: planned(deployed.storageGB)}) : pool;
}

/** A forecast can enlarge a pool beyond the user's choice. It then stays at that size instead of the chosen one. */
function keepIfEnlarged<Pool extends NodePool>(pool: Pool, deployed: Pool | undefined): Pool {
  if (!deployed || !exceedsChoice(deployed, pool.choice)) return pool;
  return resizePool(deployed, pool.choice?.diskGB === undefined ? {storageGB: planned(pool.storageGB)} : {});
}

/**
 * Keeps each deployed pool of the global tier that carries its load. A bucket has no nodes, so it is `sized`, unless a
 * held design lacks Thanos.
 *
 * @param sized The pools that would be built today, in the order of `required`.
 */
export function carryOverGlobalTier(
  sized: readonly TraceableBomLine[],
  required: readonly TraceableBomLine[],
  {deployed, keeps, downsizes, tracedDraft}: SizingRules,
  scenario: Scenario
): readonly TraceableBomLine[] {
  if (!deployed) return sized;
  const pools = sized.flatMap((pool, index): TraceableBomLine | [] => {
    const current = deployed.globalTier.find(({id}) => id === pool.id);
    const isKept = !downsizes && isKeptService(pool, scenario);
    if (pool.objectTB && keeps === "all" && !current && !includesBomTier(deployed.globalTier, "thanos")) return [];
    if (pool.objectTB) return isKept && current?.objectTB ? keepBucketSize(pool, current.objectTB) : pool;
    if (!current) return keeps === "all" ? [] : pool;

    // Disk targets and hard drives follow the load. An added management cluster can pass its ID on to another region.
    const {region, iops, writeMBps, latencyMs, ceph} = pool;
    const old: TraceableBomLine = {
      ...(keeps === "all" ? current : adoptChoice(current, pool)),
      region,
      iops,
      ...(writeMBps !== undefined && {writeMBps}),
      ...(ceph && {ceph}),
      latencyMs
    };
    if (keeps === "all" || isKept) return isNumberEvaluatorActive() ? old : citeDeployedPool(old);

    if (isNewlyChosen(pool, old)) return pool;

    const usages = compareWithService(old, required[index] ?? pool);
    if (lacksNodes(usages) && !downsizes && !pool.choice) return keepLargerNodes(pool, old);

    const isReplaced =
      lacksNodes(usages) || isInterchangeable(old, pool, usages) || (downsizes && isSmaller([pool], [old]));
    const isSameDisk = pool.choice?.diskGB !== undefined || downsizes;
    const next = isReplaced
      ? resizePool(pool, isSameDisk || !hasSameNodes(pool, old) ? {} : {storageGB: planned(old.storageGB)})
      : keepPool(old, pool, usages);
    return keeps ? keepIfEnlarged(next, old) : next;
  });

  const findSame = ({id}: TraceableBomLine, others: readonly TraceableBomLine[]) =>
    others.find((other) => other.id === id);
  return tracedDraft
    ? pools.map((pool) => restoreFormulas(pool, findSame(pool, sized), findSame(pool, tracedDraft)))
    : pools;
}

function keepBucketSize(line: TraceableBomLine, size: LowPlanHigh<ModelValue>): TraceableBomLine {
  const cite = (tb: ModelValue) =>
    createValueCitingScenarioField("basis", "Object storage already provisioned", "TB", toNumberFromOneSample(tb));
  return {...line, objectTB: {low: cite(size.low), plan: cite(size.plan), high: cite(size.high)}};
}

/** Returns whether a BOM line is the bucket whose size follows from the fleet's samples. */
export const isCalculatedMetricsBucket = ({role, basis}: Pick<BomLineHardware, "role" | "basis">): boolean =>
  role === "object-storage" && basis === "demand";

/** Sizes the metrics bucket for what it holds. Any other BOM line is returned unchanged. */
export function carryOverBucket(line: TraceableBomLine, bucket: BucketContents | undefined): TraceableBomLine {
  if (!bucket || !line.objectTB || !isCalculatedMetricsBucket(line)) return line;

  const cite = (label: string, unit: string, value: number) =>
    createValueCitingScenarioField("objectRetentionDays", label, unit, value);
  const share = bucket.shares ? (bucket.shares[line.id] ?? 0) : 1;
  const size = figure("Object storage", "TB")`
    max({provisioned}${cite("Object storage already provisioned", "TB", share * bucket.provisionedTB)},
    {earlier samples}${cite("Samples retained from earlier months", "TB", share * bucket.earlierTB)}
    + {share}${cite("Share of a full bucket written at this fleet size", "", bucket.currentShare)} × {full bucket}${line.objectTB.plan})`;
  const range = figure("Object storage", "TB")`
    {planned size}${size} × {estimate of a full bucket}${line.objectTB} / {likely full bucket}${line.objectTB.plan}`;
  return {...line, objectTB: {...range, plan: size}};
}
