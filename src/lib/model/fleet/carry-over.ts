// Carries deployed hardware into a new design. A node pool is kept for as long as it passes evaluation.

import {bisector, range} from "d3-array";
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
import {isQuorumPool} from "../../inputs/scenario/pool-choices.js";
import type {BomComponentRole} from "../../inputs/tiers/registry.js";
import {
  type BomLineHardware,
  createBomLineHardware,
  getNodeOrInstanceCount,
  type TraceableBomLine
} from "../base/bill.js";
import {mapNodeGroupSizeFields, type NodeGroupSizeField, nodeGroupSizeFieldLabels} from "../base/guide.js";
import {mapCpuAndMemory} from "../base/resources.js";
import type {SizedManagementCluster} from "../cluster/size-cluster.js";
import type {ClusterDemand} from "../design/demand.js";
import {
  type BucketContents,
  type DesignConstraints,
  getNodeSize,
  isOwnedPool,
  isSmaller,
  matchClusters,
  type NodePool
} from "../design/design.js";
import {isKeptService} from "../evaluation/guide-tier.js";
import {compareWithService, isPoolOverloaded, measurePools, type PoolUsage} from "../evaluation/pool-usage.js";
import {NO_CHOICES} from "../nodes/cluster-choices.js";
import {findDedicatedTiers} from "../nodes/dedicated-nodes.js";
import {getNodeCatalog, holds} from "../nodes/node-catalog.js";
import {sizeNodeGroupsForEstimatedLoad} from "../nodes/node-groups.js";
import {computeRequiredDisk} from "../nodes/required-size.js";
import type {NamedSubfleet} from "./cluster-count.js";
import {restoreFormulas} from "./draft-formulas.js";
import {enlargeOwnedPools} from "./owned-pools.js";

/** Gives a subfleet's management clusters the node pools of their deployed counterparts, enlarged where necessary. */
export function carryOverClusters(subfleet: NamedSubfleet, constraints: DesignConstraints): NamedSubfleet {
  const {deployed, tracedDraft, enlargesChosenPools} = constraints;
  if (!deployed && !enlargesChosenPools) return subfleet;

  const counterparts = matchClusters(
    subfleet.parts,
    deployed?.subfleets.find(({name}) => name === subfleet.name)
  );
  // Management clusters with the same load and the same deployed pools share one result.
  const carry = memoize(
    (pools: readonly NodePool[] | undefined, demand: ClusterDemand, automatic: SizedManagementCluster["rows"]) =>
      lazy(() => (pools ? carryOverCluster(pools, automatic, demand, constraints) : automatic()))
  );

  const sized = subfleet.sized.map((cluster, index) => {
    const pools = counterparts[index]?.pools;
    const automatic = enlargesChosenPools ? cluster.enlargedRows : cluster.rows;
    if (!pools && automatic === cluster.rows) return cluster;

    const rows = carry(pools, cluster.clusterDemand, automatic);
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
  {keeps, downsizes, isDraft = false}: DesignConstraints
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
    const pools = enlarged.map((pool) =>
      isOwnedPool(pool) && findPool(missing, "etcd") ? {...pool, hostsEtcd: false} : pool
    );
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
  const {count, size, diskGB} = pool.choice ?? {};
  if (!deployed) return pool;
  const isEnlarged =
    (count !== undefined && countMachines(deployed) > count) ||
    (size !== undefined && resources.some((key) => planned(deployed[key]) > size[key])) ||
    (diskGB !== undefined && planned(deployed.storageGB) > diskGB);
  if (!isEnlarged) return pool;
  return resizePool(deployed, diskGB === undefined ? {storageGB: planned(pool.storageGB)} : {});
}

/**
 * Keeps each deployed pool of the global tier that carries its load. A bucket has no nodes, so it is always `sized`.
 *
 * @param sized The pools that would be built today, in the order of `required`.
 */
export function carryOverGlobalTier(
  sized: readonly TraceableBomLine[],
  required: readonly TraceableBomLine[],
  {deployed, keeps, downsizes, tracedDraft}: DesignConstraints,
  scenario: Scenario
): readonly TraceableBomLine[] {
  if (!deployed) return sized;
  const pools = sized.flatMap((pool, index): TraceableBomLine | [] => {
    const current = deployed.globalTier.find(({id}) => id === pool.id);
    const isKept = !downsizes && isKeptService(pool, scenario);
    if (pool.objectTB) return isKept && current?.objectTB ? keepBucketSize(pool, current.objectTB) : pool;
    if (!current) return keeps === "all" ? [] : pool;

    // Disk targets follow the load.
    const {iops, writeMBps, latencyMs} = pool;
    const old: TraceableBomLine = {
      ...(keeps === "all" ? current : adoptChoice(current, pool)),
      iops,
      ...(writeMBps !== undefined && {writeMBps}),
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

const planned = (range: LowPlanHigh<ModelValue>): number => toNumberFromOneSample(range.plan);
const findPool = (pools: readonly NodePool[], role: BomComponentRole) => pools.find((pool) => pool.role === role);
const resources = ["vcpu", "memoryGiB"] as const;

const countMachines = (pool: NodePool): number => planned(getNodeOrInstanceCount(pool));

function hasSameNodes(a: NodePool, b: NodePool): boolean {
  return countMachines(a) === countMachines(b) && resources.every((key) => planned(a[key]) === planned(b[key]));
}

/** Returns whether a newly sized pool can stand for a deployed one, without enlarging a disk that still has space. */
function isInterchangeable(deployed: NodePool, sized: NodePool, usages: readonly PoolUsage[]): boolean {
  return (
    hasSameNodes(deployed, sized) &&
    (planned(sized.storageGB) <= planned(deployed.storageGB) || usages.some(isPoolOverloaded))
  );
}

/** Returns whether a pool needs more or larger nodes. A disk can be enlarged in place. */
const lacksNodes = (usages: readonly PoolUsage[]): boolean =>
  usages.some((usage) => usage.resource !== "storageGB" && isPoolOverloaded(usage));

/** Keeps each deployed pool that carries its load, and enlarges the others to at most their automatic size. */
function carryOverPools(
  running: readonly NodePool[],
  automatic: readonly BomLineHardware[],
  demand: ClusterDemand,
  isDraft: boolean
): readonly BomLineHardware[] {
  const deployed = running.map((pool) => adoptChoice(pool, findPool(automatic, pool.role)));
  const hasSameRoles = deployed.length === automatic.length && automatic.every(({role}) => findPool(deployed, role));
  const usages = measurePools(deployed, demand);
  if (!hasSameRoles && contradictsSettings(deployed, automatic, demand)) return automatic;

  // Tiers move to dedicated nodes when the cluster has to change anyway.
  if (lacksNodes(usages) && automatic.some(({role}) => !findPool(deployed, role))) {
    if (isDraft) return automatic;
    const pools = automatic.map((pool) => {
      const old = findPool(deployed, pool.role) ?? pool;
      return isQuorumPool(pool.role) ? keepLargerNodes(pool, old) : old;
    });
    return carryOverPools(pools, automatic, demand, false);
  }

  const references =
    hasSameRoles || demand.prescribedPools()
      ? automatic
      : [
          ...automatic.filter(({choice}) => choice),
          ...sizeNodeGroupsForEstimatedLoad(
            {demand: demand.load(), context: demand.context, choices: NO_CHOICES},
            findDedicatedTiers(deployed)
          ),
          ...automatic
        ];
  return deployed.map((pool) => {
    const reference = findPool(references, pool.role);
    const own = usages.filter(({role}) => role === pool.role);
    if (reference && isNewlyChosen(reference, pool)) return reference;
    if (reference && hasSameRoles && isInterchangeable(pool, reference, own))
      return resizePool(reference, {storageGB: planned(pool.storageGB)});
    if (!reference || !lacksNodes(own)) return keepPool(pool, reference, own);
    return addNodesOfSameSize(pool, reference, deployed, demand) ?? avoidShrinking(reference, pool);
  });
}

/** Returns a replacement that has no less vCPU and memory than the pool that it replaces. */
function avoidShrinking(replacement: NodePool, old: NodePool): NodePool {
  if (replacement.choice) return replacement;
  if (isQuorumPool(old.role) || hasSameSize(replacement, old)) return keepLargerNodes(replacement, old);

  const nodes = Math.max(
    countMachines(replacement),
    ...resources.map((key) => Math.ceil(planned(old.total[key]) / planned(replacement[key])))
  );
  const storageGB = Math.ceil(planned(old.total.storageGB) / Math.max(nodes, countMachines(old)));
  return resizePool(replacement, {nodes, storageGB});
}

const hasSameSize = (pool: NodePool, old: NodePool): boolean =>
  resources.every((key) => planned(pool[key]) === planned(old[key]));

/** Raises the size of a replacement's nodes to that of the old ones. */
function keepLargerNodes<Pool extends NodePool>(replacement: Pool, old: NodePool): Pool {
  return replacement.choice
    ? replacement
    : resizePool(
        replacement,
        mapNodeGroupSizeFields((key) => planned(old[key]))
      );
}

/** A recorded pool carries no choice. It takes on one that it matches, so that it keeps its nodes for growth. */
function adoptChoice<Pool extends NodePool>(pool: Pool, {choice}: Partial<NodePool> = {}): Pool {
  if (!choice || pool.choice) return pool;
  const {count, size, diskGB} = choice;
  const matches =
    (count ?? countMachines(pool)) === countMachines(pool) &&
    (diskGB ?? planned(pool.storageGB)) === planned(pool.storageGB) &&
    (!size || resources.every((key) => size[key] === planned(pool[key])));
  return matches ? {...pool, choice} : pool;
}

/** A pool that the user chose replaces a recorded one that does not match it. */
const isNewlyChosen = (pool: NodePool, deployed: NodePool): boolean => Boolean(pool.choice && !deployed.choice);

const settingByRole = {
  etcd: "etcdNodes",
  observability: "observabilityNodes",
  controllers: "controllerNodes"
} as const satisfies Partial<Record<BomComponentRole, string>>;

/** Returns whether the user added or removed a pool, as opposed to a fleet that has crossed a threshold for one. */
function contradictsSettings(
  deployed: readonly NodePool[],
  automatic: readonly NodePool[],
  {context}: ClusterDemand
): boolean {
  const differing = [...deployed, ...automatic].filter(
    ({role}) => !findPool(deployed, role) || !findPool(automatic, role)
  );
  return differing.some((pool) => {
    const setting = settingByRole[pool.role as keyof typeof settingByRole];
    if (setting) return context.scenario[setting] !== "auto" || Boolean(pool.choice && automatic.includes(pool));
    return pool.role === "hosted-control-planes" || context.scenario.managementTopology !== "standard";
  });
}

/** Workers are replaced by another size only if more of the same would cost this many times as much. */
const REPLACEMENT_THRESHOLD = 1.25;

/** Adds nodes to an automatic worker pool until it carries its load, unless `replacement` is clearly cheaper. */
function addNodesOfSameSize(
  pool: NodePool,
  replacement: NodePool,
  pools: readonly NodePool[],
  demand: ClusterDemand
): NodePool | undefined {
  if (isQuorumPool(pool.role) || pool.choice || demand.prescribedPools()) return undefined;
  if (hasSameSize(pool, replacement)) return undefined;

  const {offers} = getNodeCatalog(demand.context);
  const getPrice = (other: NodePool) =>
    offers.find((offer) =>
      holds(
        offer,
        mapCpuAndMemory((key) => planned(other[key]))
      )
    )?.price ?? Number.NaN;
  const most = (REPLACEMENT_THRESHOLD * countMachines(replacement) * getPrice(replacement)) / getPrice(pool);
  if (!Number.isFinite(most)) return undefined;

  const withCount = (count: number): NodePool => {
    const scale = (bound: ModelValue) => Math.round((toNumberFromOneSample(bound) * count) / countMachines(pool));
    return {...pool, nodes: {low: scale(pool.nodes.low), plan: count, high: scale(pool.nodes.high)}};
  };
  const measure = (count: number) =>
    measurePools(
      pools.map((other) => (other === pool ? withCount(count) : other)),
      demand
    ).filter(({role}) => role === pool.role);
  const counts = range(countMachines(pool) + 1, Math.floor(most) + 1);
  const count = counts[bisector((nodes: number) => Number(!lacksNodes(measure(nodes)))).left(counts, 1)];
  return count === undefined ? undefined : keepPool(withCount(count), undefined, measure(count));
}

/**
 * Returns a pool whose nodes stay as they are. Its specified size follows the load up to the size that was bought, and
 * its disks grow with their data.
 */
function keepPool<Pool extends NodePool>(
  pool: Pool,
  automatic: NodePool | undefined,
  usages: readonly PoolUsage[]
): Pool {
  const getRequired = (key: PoolUsage["resource"]) =>
    Math.ceil(usages.find(({resource}) => resource === key)?.required ?? 0);
  const diskGB = automatic ? planned(automatic.storageGB) : 0;
  return resizePool(
    pool,
    {
      ...mapCpuAndMemory((key) => Math.min(toNumberFromOneSample(getNodeSize(pool, key)), getRequired(key))),
      storageGB: pool.choice?.diskGB ? diskGB : getRequired("storageGB")
    },
    automatic ?? pool
  );
}

const citeDeployedPool = <Pool extends NodePool>(pool: Pool): Pool => resizePool(pool, {}, pool);

/**
 * Raises a pool's sizes to at least `minimum`.
 *
 * @param ranges The pool that has the low and high estimates. If it is given, every size cites the deployed pool.
 */
function resizePool<Pool extends NodePool>(
  pool: Pool,
  minimum: Partial<Record<NodeGroupSizeField, number>>,
  ranges?: NodePool
): Pool {
  const getSize = (key: NodeGroupSizeField) => Math.max(planned(pool[key]), minimum[key] ?? 0);
  const isRaised = (key: NodeGroupSizeField) => getSize(key) > planned(pool[key]);
  if (!ranges && !isOwnedPool(pool) && !(["nodes", "storageGB", ...resources] as const).some(isRaised)) return pool;

  const cite = (name: string, unit: string, value: number) =>
    createValueCitingScenarioField(
      isOwnedPool(pool) ? "ownNodes" : "clusters",
      `${pool.component}: ${name} of the deployed pool`,
      unit,
      value
    );
  const citeRange = (
    {name, unit}: {name: string; unit: string},
    size: number,
    {low, high}: LowPlanHigh<ModelValue>
  ) => {
    const plan = cite(name, unit, size);
    const citeBound = (bound: ModelValue) => (typeof bound === "number" ? cite(name, unit, bound) : bound);
    return {
      low: toNumberFromOneSample(low) < size && !isOwnedPool(pool) ? citeBound(low) : plan,
      plan,
      high: toNumberFromOneSample(high) > size ? citeBound(high) : plan
    };
  };
  const sizes = mapNodeGroupSizeFields((key) =>
    ranges || isOwnedPool(pool) || isRaised(key)
      ? citeRange(nodeGroupSizeFieldLabels[key], getSize(key), (ranges ?? pool)[key])
      : pool[key]
  );

  const isService = "instances" in pool;
  const count = isService
    ? citeRange(nodeGroupSizeFieldLabels.nodes, countMachines(pool), getNodeOrInstanceCount(ranges ?? pool))
    : sizes.nodes;
  const {provisioned: _, unsharedVcpu, ...rest} = pool;
  return {
    ...rest,
    ...createBomLineHardware(pool, sizes, count),
    ...(isService && {instances: count.plan, instanceRange: count}),
    ...(unsharedVcpu !== undefined && {
      unsharedVcpu: cite("vCPU without overcommit", "vCPU", toNumberFromOneSample(unsharedVcpu))
    })
  } as Pool;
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
