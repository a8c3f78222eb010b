// Estimates the CPU and memory used on each node of a management cluster while one node of the same pool is down.

import {sumFormula} from "../../common/engine/common-formulas.js";
import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {
  createValueCitingScenarioField,
  figure,
  type ModelValue,
  toLowPlanHigh,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import {type BomComponentRole, getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {BomLineHardware} from "../base/bill.js";
import {type CpuOrMemoryKey, cpuAndMemoryLabels, cpuAndMemoryUnits, mapCpuAndMemory} from "../base/resources.js";
import {getPlatformWithEnabledComponents} from "../demand/platform.js";
import {type ComponentCpuAndMemory, listCpuAndMemoryByComponent} from "./platform-breakdown.js";
import type {SizedManagementCluster} from "./size-cluster.js";

/** The CPU (cores) and memory (GiB) used on each remaining node of a node pool, with one node down. */
export interface NodeUsageWithOneNodeDown extends Readonly<Record<CpuOrMemoryKey, LowPlanHigh<ModelValue>>> {
  /** The ID of the node pool's line in the plan's BOM (`bill`). */
  readonly id: string;
  readonly role: BomComponentRole;
}

/**
 * Lists the load per node of each node pool, except the pool for hosted control planes. The list is empty if the plan
 * takes node sizes from the NKP scaling guide, because such a plan's capacity limits already compare the load with the
 * planned nodes.
 */
export function estimateNodeUsageWithOneNodeDown(cluster: SizedManagementCluster): NodeUsageWithOneNodeDown[] {
  if (!getSizingMethodTraits(cluster.context.scenario).resizesNodes) return [];

  const components = listCpuAndMemoryByComponent(cluster);
  const pools = cluster.rows().filter(({role}) => role !== "hosted-control-planes");
  return pools.map((pool) => {
    const onPool = components.filter(({role}) => role === pool.role);
    return {
      id: `${cluster.fleetShare.id}-${pool.role}`,
      role: pool.role,
      ...mapCpuAndMemory((key) => estimateLoadPerNode(pool, onPool, key, cluster))
    };
  });
}

function estimateLoadPerNode(
  pool: BomLineHardware,
  components: readonly ComponentCpuAndMemory[],
  key: CpuOrMemoryKey,
  {context, sharedDemand}: SizedManagementCluster
): LowPlanHigh<ModelValue> {
  const unit = cpuAndMemoryUnits[key];
  const nodes = toNumberBranchingOnSamples(pool.nodes.plan);
  // API server CPU is added separately, because its requests stay on each node while its usage moves.
  const apiServer = key === "vcpu" ? components.find(({id}) => id === "api-server") : undefined;
  const sumComponents = (label: string, areReplicated: boolean) => {
    const matching = components.filter(
      (component) => component !== apiServer && hasReplicaPerNode(component, nodes) === areReplicated
    );
    if (!matching.length) return createValueCitingScenarioField("platform", label, unit, 0);
    return figure(label, unit, sumFormula, ...matching.map((component) => component[key]));
  };

  const label = `${getBomRoleDisplayName(pool.role)}: ${cpuAndMemoryLabels[key]} per node with one node down`;
  const load = toLowPlanHigh(figure(label, unit)`
    {replicated load}${sumComponents("Pods with a replica on each node", true)} / {nodes}${pool.nodes.plan}
    + {movable load}${sumComponents("Load that moves off a failed node", false)} / max(1, {nodes} − 1)
    + {per-node overhead}${getPlatformWithEnabledComponents(context).perNode[key]}`);
  if (!apiServer) return load;

  return toLowPlanHigh(figure(`${label}, including the API server`, unit)`
    {other pods}${load} + max({API server request}${context.rule("api-server-request")},
    {API server CPU}${toLowPlanHigh(sharedDemand().apiServerCores)} / max(1, {nodes}${pool.nodes.plan} − 1))`);
}

/** Returns whether the other nodes already run replicas of a component, so that a node failure adds no load to them. */
function hasReplicaPerNode({group, role}: ComponentCpuAndMemory, nodes: number): boolean {
  return group === "control-plane" || (group === "monitoring" && (role === "observability" || nodes === 2));
}
