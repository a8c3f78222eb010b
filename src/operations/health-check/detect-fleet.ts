// Detects a fleet's infrastructure provider and MachinePools from a snapshot of its management cluster.

import {greatest, sum} from "d3-array";
import {type Scenario, type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";

/** Object counts by resource type, such as "machines.cluster.x-k8s.io". */
type ObjectCounts = ReadonlyMap<string, number>;

/** The number of MachinePools in a management cluster, and their total replicas. */
export interface MachinePoolTotals {
  readonly count: number;
  /** The total replicas of all MachinePools, or `undefined` if the snapshot does not record it. */
  readonly replicas: number | undefined;
}

export interface SnapshotCapiResourceCounts {
  readonly objects: ObjectCounts;
  readonly pools: MachinePoolTotals;
  /** The replicas of all KubeadmControlPlanes, or `undefined` if the snapshot lists none. */
  readonly controlPlaneMachines: number | undefined;
}

const CORE_GROUP = "cluster.x-k8s.io";
const INFRASTRUCTURE_GROUP = `infrastructure.${CORE_GROUP}`;

/**
 * Returns the evidence for detecting a management cluster's infrastructure provider, as [resource type, object count]
 * pairs for types such as awsmachines.
 *
 * If no machines exist, a sole installed provider's machine type is returned with a count of 0. Failing that, the
 * providers' machine pool types are used.
 *
 * @param controllers the Cluster API labels of the installed controllers, such as "infrastructure-aws"
 */
export function listProviderMachineResourceCounts(
  objects: ObjectCounts,
  controllers: readonly string[]
): [string, number][] {
  const machines = infrastructureTypes(objects, "machines");
  if (machines.some(([, count]) => count > 0)) return machines;

  const installed = [...new Set(controllers)].flatMap((label): [string, number][] => {
    const [, name] = /^infrastructure-(.+)/.exec(label) ?? [];
    return name ? [[`${name.replace(/\W/g, "")}machines.${INFRASTRUCTURE_GROUP}`, 0]] : [];
  });
  if (installed.length === 1) return installed;

  const pools = infrastructureTypes(objects, "machinepools").filter(([, count]) => count > 0);
  if (pools.length) return pools;

  // Older snapshots also list the types that have no objects.
  return installed.length ? installed : machines;
}

/**
 * Corrects a detected scenario for MachinePools, whose workers may have no Machine objects and so go uncounted. It
 * updates the machine count, or removes it if it is unknown, and the worker groups per cluster. A fleet with both
 * MachinePools and MachineDeployments is modeled as the more common kind.
 */
export function adjustScenarioForMachinePools(fleet: ScenarioInput, counts: SnapshotCapiResourceCounts): ScenarioInput {
  const {objects, pools} = counts;
  const {clusters} = fleet;
  if (!clusters || !pools.count) return fleet;

  const deployments = objects.get(`machinedeployments.${CORE_GROUP}`) ?? 0;
  const groupsPerCluster = Math.max(1, Math.round((pools.count + deployments) / clusters));
  const hasMachines = poolsHaveMachines(counts, clusters, deployments);
  const machineObjects = objects.get(`machines.${CORE_GROUP}`) ?? 0;
  const machines = hasMachines ? machineObjects : machineObjects + (pools.replicas ?? Number.NaN);
  const isCounted = machines >= clusters && machines <= scenarioFields.machines.max;

  const {machines: _, ...rest} = fleet;
  return {
    ...rest,
    ...(isCounted && {machines}),
    machineDeployments: Math.min(groupsPerCluster, scenarioFields.machineDeployments.max),
    ...(pools.count >= deployments && {workersIn: poolKind(objects, hasMachines)})
  };
}

function poolKind(objects: ObjectCounts, hasMachines: boolean): Scenario["workersIn"] {
  const [type = ""] = greatest(infrastructureTypes(objects, "machinepools"), ([, count]) => count) ?? [];
  if (type.includes("managedmachinepools")) return "managed-pools";
  return hasMachines ? "pool-machines" : "machine-pools";
}

/** Returns whether MachinePool workers have their own Machine objects. */
function poolsHaveMachines(counts: SnapshotCapiResourceCounts, clusters: number, deployments: number): boolean {
  // Azure and Oracle have a resource type for these machines. On AWS, the only sign is that there are more Machines
  // than the control planes account for.
  const {objects, controlPlaneMachines} = counts;
  if (sum(infrastructureTypes(objects, "machinepoolmachines"), ([, count]) => count) > 0) return true;
  if (deployments > 0) return false;

  // A rolling upgrade adds one control plane machine to a cluster.
  const maxControlPlaneMachines =
    (controlPlaneMachines ?? scenarioFields.controlPlaneMachines.max * clusters) + clusters;
  return (objects.get(`machines.${CORE_GROUP}`) ?? 0) > maxControlPlaneMachines;
}

function infrastructureTypes(objects: ObjectCounts, suffix: string): [string, number][] {
  return [...objects].filter(([type]) => type.endsWith(`${suffix}.${INFRASTRUCTURE_GROUP}`));
}
