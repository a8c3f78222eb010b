// Compares node pools with the size that their load requires.

import {type ModelValue, toNumberFromOneSample} from "../../common/engine/value.js";
import type {BomComponentRole} from "../../inputs/tiers/registry.js";
import {
  type BomLineHardware,
  getNodeOrInstanceCount,
  isReplaceableByManagedControlPlane,
  type TraceableBomLine
} from "../base/bill.js";
import {isWithinUsableCapacity, utilizationFormula} from "../base/limits.js";
import type {ClusterDemand} from "../design/demand.js";
import {getNodeSize, type NodePool, type TraceableDesign} from "../design/design.js";
import {computeRequiredNodeSize} from "./required-size.js";
import type {PoolUtilization} from "./violations.js";

export type PoolUsage = Omit<PoolUtilization, "cluster">;

const resources = ["vcpu", "memoryGiB"] as const;

export const isPoolOverloaded = ({utilization}: PoolUsage): boolean => !isWithinUsableCapacity(utilization);

/** Measures the node pools of a management cluster, except those that a managed Kubernetes service runs. */
export function measurePools(pools: readonly NodePool[], demand: ClusterDemand): PoolUsage[] {
  const {scenario} = demand.context;
  const isManaged = scenario.managedControlPlane && scenario.priceBook !== "onprem";
  const findPool = ({role}: BomLineHardware) => pools.find((pool) => pool.role === role);
  const usages =
    demand.prescribedPools()?.flatMap((prescribed) => compareWithPrescribed(findPool(prescribed), prescribed)) ??
    pools.flatMap((pool) => compareWithLoad(pool, pools, demand));
  return isManaged ? usages.filter((usage) => !isReplaceableByManagedControlPlane(usage)) : usages;
}

/** Measures the VMs of the global tier. A bucket has no nodes, so it is left out. */
export function measureGlobalTier(
  lines: TraceableDesign["globalTier"],
  required: readonly TraceableBomLine[]
): PoolUtilization[] {
  const linesById = new Map(lines.map((line) => [line.id, line]));
  return required
    .filter(({objectTB}) => !objectTB)
    .flatMap((line) => compareWithPrescribed(linesById.get(line.id), line))
    .map((usage) => ({...usage, cluster: null}));
}

function compareWithLoad(pool: NodePool, pools: readonly NodePool[], demand: ClusterDemand): PoolUsage[] {
  const hostingNodes = demand.hostingNodes();
  if (pool.role === "hosted-control-planes") return hostingNodes ? compareWithPrescribed(pool, hostingNodes) : [];

  const required = computeRequiredNodeSize(pool, pools, demand);
  return resources.map((resource) => compare(pool.role, resource, required[resource], getNodeSize(pool, resource)));
}

/** Compares a pool, which may be missing, with a given node count and size. */
function compareWithPrescribed(pool: NodePool | undefined, prescribed: BomLineHardware): PoolUsage[] {
  const {role} = prescribed;
  const nodes = compare(
    role,
    "nodes",
    getNodeOrInstanceCount(prescribed).plan,
    pool ? getNodeOrInstanceCount(pool).plan : 0
  );
  if (!pool) return [nodes];
  return [
    nodes,
    ...resources.map((resource) => compare(role, resource, prescribed[resource].plan, getNodeSize(pool, resource)))
  ];
}

function compare(
  role: BomComponentRole,
  resource: PoolUsage["resource"],
  needed: ModelValue,
  available: ModelValue
): PoolUsage {
  const required = toNumberFromOneSample(needed);
  return {role, resource, required, utilization: utilizationFormula.apply(required, toNumberFromOneSample(available))};
}
