// Estimates the CPU and memory of Cluster API's controller managers and related operators.

import {sumOfProductsDividedBy1000Formula, sumValues} from "../../common/engine/common-formulas.js";
import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {createValueCitingScenarioField, figure, type ModelValue} from "../../common/engine/value.js";
import {isVersionAtLeast} from "../../inputs/catalog/versions.js";
import {
  type CapiControllerManagerId,
  capiControllerManagerDisplayNames,
  capiControllerManagerIds,
  predictedLoadMetricDefinitions
} from "../../inputs/catalog/vocabulary.js";
import {isHybridFleet, listManagedProviders} from "../../inputs/scenario/region-providers.js";
import {
  type ClusterContext,
  estimateTotalLoadToCreateClusters,
  isBeforeCapiV1_5,
  type ManagedMachineCountsByRole,
  sumOverClustersAndMachines
} from "../base/context.js";
import {type AuxiliaryControllerCpuAndMemory, estimateAuxiliaryControllerResources} from "./auxiliary-controllers.js";
import {computeResyncRate, getWatchedLoad, reconcilesClusters} from "./managers.js";

type TotalKey = "reconcilesPerSecond" | "controllerQps" | "controllerMemoryGiB" | "controllerCores";

export function sumDemand(key: TotalKey, parts: readonly LowLikelyHigh<ModelValue>[]): LowLikelyHigh<ModelValue> {
  const {label, unit} = predictedLoadMetricDefinitions[key];
  return sumValues(label, unit, parts);
}

/** The peak memory and CPU of one controller manager or operator. */
export interface PodDemand<Id> {
  readonly id: Id;
  readonly memoryGiB: LowLikelyHigh<ModelValue>;
  readonly cores: LowLikelyHigh<ModelValue>;
}

/** The total memory and CPU of Cluster API's controller managers and of the operators that accompany them. */
export interface TotalControllerCpuAndMemory {
  readonly controllerMemoryGiB: LowLikelyHigh<ModelValue>;
  readonly controllerCores: LowLikelyHigh<ModelValue>;
  /** The operators that the provider or hosted control planes require, such as Ironic or Kamaji. */
  readonly operators: readonly AuxiliaryControllerCpuAndMemory[];
}

/**
 * The CPU and memory of each Cluster API controller manager (`pods`), and their totals including related operators
 * (`sizes`).
 */
export interface ControllerCpuAndMemoryBreakdown {
  readonly pods: readonly PodDemand<CapiControllerManagerId>[];
  readonly sizes: TotalControllerCpuAndMemory;
}

/**
 * Estimates the CPU and memory of Cluster API's controller managers and related operators. Sources: Metal3's "Scaling
 * to 1000 clusters" and the README of Metal3's scaling experiments.
 */
export function estimateControllerPodResources(
  load: ManagedMachineCountsByRole,
  context: ClusterContext
): ControllerCpuAndMemoryBreakdown {
  const reconciles = computeProviderReconcileRate(load, context);
  const pods = capiControllerManagerIds.map((id) => estimateManagerPod(id, reconciles, load, context));
  const operators = estimateAuxiliaryControllerResources(load, context);
  const combined = [...pods, ...operators];

  const controllerMemoryGiB = sumDemand(
    "controllerMemoryGiB",
    combined.map(({memoryGiB}) => memoryGiB)
  );
  const controllerCores = sumDemand(
    "controllerCores",
    combined.map(({cores}) => cores)
  );
  return {pods, sizes: {controllerMemoryGiB, controllerCores, operators}};
}

/** What each controller manager's steady-state CPU scales with: clusters, machines or reconciles. */
const steadyCpuUnits = {core: "cluster", kcp: "cluster", cabpk: "machine", infrastructure: "reconcile"} as const;

function estimateManagerPod(
  id: CapiControllerManagerId,
  reconcile: ModelValue,
  load: ManagedMachineCountsByRole,
  context: ClusterContext
): PodDemand<CapiControllerManagerId> {
  const {constant, input} = context;
  const watched = getWatchedLoad(id, load, context);
  const counts = {cluster: watched.clusters, machine: watched.machines, reconcile};
  const creation = {label: `${capiControllerManagerDisplayNames[id]} CPU time to create all machines`, unit: "s"};
  return {
    id,
    memoryGiB: estimatePeakMemory(id, load, context),
    cores: figure(`${capiControllerManagerDisplayNames[id]} CPU`, "cores")`
      {steady-state millicores per unit}${constant(`${id}-cpu-per-${steadyCpuUnits[id]}`)} × {units}${counts[steadyCpuUnits[id]]}
      / 1000
      + {CPU seconds to create all machines}${estimateTotalLoadToCreateClusters(creation, `${id}-seconds`, watched, context)}
      / ({upgrade window in hours}${input("upgradeWindowHours")} × 3600)`
  };
}

const peakMemory = formula(
  "({base memory} + {cache memory}[ + {memory per active cluster} × min({clusters}, {concurrency})]) / 1024"
);

/**
 * Estimates a controller manager's peak memory in GiB, which it reaches while creating clusters or just after starting.
 * The container's memory limit must cover this peak.
 */
function estimatePeakMemory(
  id: CapiControllerManagerId,
  load: ManagedMachineCountsByRole,
  context: ClusterContext
): LowLikelyHigh<ModelValue> {
  const {constant} = context;
  const work = reconcilesClusters(id)
    ? [constant("memory-per-busy-cluster"), load.clusters, constant("busy-clusters")]
    : [];
  const baseAndCache = [estimateBaseMemory(id, context), estimateCacheMemory(id, load, context)];
  return figure(`${capiControllerManagerDisplayNames[id]} memory`, "GiB", peakMemory, ...baseAndCache, ...work);
}

/** Returns a controller manager's memory (MiB) without any clusters. A hub runs one controller for each provider. */
function estimateBaseMemory(
  id: CapiControllerManagerId,
  {constant, scenario}: ClusterContext
): LowLikelyHigh<ModelValue> {
  const base = constant(`${id}-memory`);
  if (id !== "infrastructure" || !isHybridFleet(scenario)) return base;
  const count = createValueCitingScenarioField(
    "regionProviders",
    "Provider controllers",
    "controllers",
    listManagedProviders(scenario).length
  );
  return figure("Base memory of all provider controllers", "MiB")`{base memory}${base} × {controllers}${count}`;
}

/**
 * Estimates the memory (MiB) of a controller manager's object cache. It scales with the size of the cached objects for
 * the infrastructure provider, and with the cluster and machine counts for the other managers.
 */
function estimateCacheMemory(
  id: CapiControllerManagerId,
  load: ManagedMachineCountsByRole,
  {constant, counts, scenario: {capiVersion}}: ClusterContext
): LowLikelyHigh<ModelValue> {
  const memoryPer = (unit: string) => constant(`${id}-memory-per-${unit}`);
  const memory = figure(`${capiControllerManagerDisplayNames[id]} cache memory`, "MiB");
  const factor = findCacheFactor(id, capiVersion);
  if (factor)
    return memory`(${memoryPer("cluster")} × ${load.clusters} + ${memoryPer("machine")} × ${load.machines}) × ${constant(factor)}`;
  if (id !== "infrastructure")
    return memory`${memoryPer("cluster")} × ${load.clusters} + ${memoryPer("machine")} × ${load.machines}`;
  const size = {label: "Provider cache size", unit: "MB"};
  return memory`${memoryPer("byte")} × ${sumOverClustersAndMachines(size, counts.cachedKB, load, sumOfProductsDividedBy1000Formula)} MB in GiB × 1024`;
}

/** Returns the ID of the constant that scales a cache as measured on v1.14 to another version, if it differs there. */
function findCacheFactor(id: CapiControllerManagerId, capiVersion: string): string | undefined {
  if (id === "core" && isVersionAtLeast(capiVersion, "v1.15")) return "core-newer-cache";
  // Versions before v1.5 have their own coefficient.
  const isOlder = !isBeforeCapiV1_5(capiVersion) && !isVersionAtLeast(capiVersion, "v1.14");
  return id === "cabpk" && isOlder ? "cabpk-older-cache" : undefined;
}

function computeProviderReconcileRate(load: ManagedMachineCountsByRole, context: ClusterContext): ModelValue {
  const {counts} = context;
  const objects = sumOverClustersAndMachines(
    {label: "Provider objects", unit: "objects"},
    counts.providerObjects,
    load
  );
  return computeResyncRate("Provider reconcile rate", objects, "infrastructure", context);
}
