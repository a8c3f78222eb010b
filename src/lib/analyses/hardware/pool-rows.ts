// Lists a plan's node pools as the user edits them: with their hardware, their utilization and what they lack.

import {greatest, group, groups, index, sum, transpose} from "d3-array";
import {GB_PER_GIB} from "../../common/engine/formula-compiler.js";
import {memoize} from "../../common/engine/memoize.js";
import type {ModelValuesAsNumbers} from "../../common/engine/value.js";
import {formatNumber} from "../../common/text/format.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import type {PoolSelector, PoolSettings} from "../../inputs/scenario/pool-choices.js";
import {formatPoolSelector} from "../../inputs/scenario/pool-choices.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {formatNodeShape} from "../../inputs/scenario/vm-sizes.js";
import type {BomTierId} from "../../inputs/tiers/registry.js";
import {getBomTierContainingRole} from "../../inputs/tiers/registry.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import type {PlanBomLine} from "../../model/base/bill.js";
import {getNodeOrInstanceCount} from "../../model/base/bill.js";
import type {CpuAndMemory} from "../../model/base/resources.js";
import {mapCpuAndMemory} from "../../model/base/resources.js";
import {findLineCost, findMachines} from "../../model/cost/bom-costs.js";
import {roundUpToOrderableDiskGiB} from "../../model/cost/disk-size.js";
import type {PodUsage} from "../../model/fleet/pool-loads.js";
import {clusterPoolRoles} from "../../model/nodes/cluster-choices.js";
import type {Capacity, PoolCapacity} from "../../model/plan/capacity.js";
import {isProvidedByManagedService} from "../../model/plan/hardware.js";
import {limitKinds} from "../../model/plan/resource-uses.js";
import type {Plan} from "../../model/plan/values.js";
import {describePoolShortfall, findPoolShortfalls} from "../../notices/pool-notices.js";
import {getBomTierNameForRole} from "../bom/bom.js";

/** The use of CPU or memory on each node of a pool, with one node down. */
export interface NodeUtilization {
  readonly used: number;
  readonly usedHigh: number;
  readonly nodeSize: number;
  /** The use at which the pool has no headroom left. It is `undefined` if the load does not decide that. */
  readonly usable: number | undefined;
}

/** A node pool in one environment and region. */
export interface PoolRow {
  /** The ID of the pool's entry in `plan.poolLoads`. */
  readonly id: string;
  readonly location: Required<PoolSelector>;
  readonly name: string;
  readonly tier: BomTierId;
  /** The IDs of the BOM lines of this pool, one for each management cluster that has it. */
  readonly lineIds: readonly string[];
  readonly isInGlobalTier: boolean;
  /** What one management cluster buys, as the settings that would choose it. */
  readonly hardware: PoolSettings & {readonly count: number; readonly size: string};
  readonly diskGiB: number;
  /** What the user chose. */
  readonly chosen: Readonly<Record<keyof PoolSettings, boolean>>;
  readonly usage: CpuAndMemory<NodeUtilization>;
  readonly pods: readonly ModelValuesAsNumbers<PodUsage>[];
  /** The amortized cost of all of `lineIds`, in USD per month. */
  readonly usdPerMonth: number;
  /** A phrase that says what the pool lacks, or `undefined` if it is large enough. */
  readonly shortfall: string | undefined;
}

/** Lists the pools that the plan runs itself. Those of a managed Kubernetes service are left out. */
export const listPoolRows = memoize((planned: Plan, catalog: Catalog): PoolRow[] => {
  const lines = index(planned.bill, ({id}) => id);
  const usages = group(planned.evaluation.pools, ({lineId}) => lineId);
  const shortfalls = findPoolShortfalls(planned);
  const server = findBareMetalServerSize(planned, catalog);

  return planned.poolLoads.flatMap((load): PoolRow | [] => {
    const {id, role, environment, region, lineIds, pods} = load;
    const required = lines.get(id);
    if (!required || isProvidedByManagedService(load, planned)) return [];

    const machines = findMachines(planned, id);
    const {choice} = required;
    const isSizedByGuide = getSizingMethodTraits(planned.scenario).usesScaleTiers && !choice;
    // A node that is too large for one machine is split, and so is its load.
    const parts = choice?.size || !machines ? 1 : machines.count.plan / getNodeOrInstanceCount(required).plan;
    const usage = mapCpuAndMemory((key): NodeUtilization => {
      const bought = (required.nodes.plan > 0 ? server?.[key] : undefined) ?? machines?.[key].plan;
      const nodeSize = (choice?.size ? undefined : bought) ?? required[key].plan;
      const needed = usages.get(id)?.find(({resource}) => resource === key)?.required;
      // etcd and the global services have minimum sizes, so their required size does not follow their load.
      const followsLoad = role !== "etcd" && clusterPoolRoles.includes(role);
      const usable =
        isSizedByGuide || !needed || (!followsLoad && needed <= nodeSize)
          ? undefined
          : nodeSize * Math.min(1, load[key].plan / needed);
      return {used: load[key].plan / parts, usedHigh: load[key].high / parts, nodeSize, usable};
    });
    const shortfall = greatest(
      lineIds.flatMap((lineId) => shortfalls.get(lineId) ?? []),
      ({utilization}) => utilization
    );
    return {
      id,
      location: {pool: role, environment, region},
      name:
        required.managementCluster && clusterPoolRoles.includes(role)
          ? getBomTierNameForRole(role)
          : required.component,
      tier: getBomTierContainingRole(role).id,
      lineIds,
      isInGlobalTier: !clusterPoolRoles.includes(role),
      hardware: describeHardware(required, planned),
      diskGiB: roundUpToOrderableDiskGiB(Math.ceil(required.storageGB.plan / GB_PER_GIB - 1e-9)),
      chosen: {count: Boolean(choice?.count), size: Boolean(choice?.size), disk: Boolean(choice?.diskGB)},
      usage,
      pods,
      usdPerMonth: sum(lineIds, (lineId) => findLineCost(planned, lineId)?.month.plan),
      shortfall: shortfall && describePoolShortfall(shortfall)
    };
  });
});

/** Returns the settings that choose the hardware that a plan buys for a BOM line. */
function describeHardware(required: PlanBomLine, planned: Plan): PoolRow["hardware"] {
  const machines = findMachines(planned, required.id);
  const node = machines ?? required;
  const instanceType = machines && !machines.hosts && machines.item;
  // A node that is too large for one machine is split, and so is its disk.
  const nodes = getNodeOrInstanceCount(required).plan;
  const count = machines?.count.plan ?? nodes;
  const storageGB = Math.ceil((required.storageGB.plan * nodes) / count);
  return {
    count,
    size: instanceType || formatNodeShape({vcpu: node.vcpu.plan, memoryGiB: node.memoryGiB.plan}),
    disk: storageGB ? `${storageGB}GB` : undefined
  };
}

/** Returns the size of the server that each bare-metal node occupies, or `undefined` if the nodes are VMs. */
function findBareMetalServerSize({provisioned, scenario}: Plan, {prices}: Catalog): CpuAndMemory<number> | undefined {
  const [server] = provisioned?.orders ?? [];
  if (!server || !usesBareMetalNodes(scenario)) return undefined;

  const id = "onprem/threads-per-core";
  const threads = scenario.prices[id] ?? prices?.host.find((row) => row.id === id)?.likely ?? 1;
  return {vcpu: threads * server.cores, memoryGiB: server.memoryGiB};
}

/** Management clusters with the same pools, or the global tier. */
export interface PoolGroup {
  readonly environment: string;
  readonly regions: readonly string[];
  /** The number of management clusters, which is 0 for the global tier. */
  readonly clusters: number;
  /** For each pool, its row in each of `regions`. */
  readonly pools: readonly (readonly [PoolRow, ...PoolRow[]])[];
}

/** Groups pools by management cluster. Regions with the same hardware share a group unless `byRegion` is set. */
export function groupPoolRows(rows: readonly PoolRow[], byRegion = false): PoolGroup[] {
  const places = groups(rows, ({location, isInGlobalTier}) =>
    JSON.stringify([isInGlobalTier, location.environment, location.region])
  ).map(([, pools]) => pools);
  const getKey = (pools: readonly PoolRow[]) =>
    JSON.stringify(
      pools.map(({location, hardware, chosen}) => [
        location.pool,
        location.environment,
        byRegion && location.region,
        hardware.count,
        hardware.size,
        chosen,
        chosen.disk && hardware.disk
      ])
    );

  return groups(places, getKey).map(([, identical]) => {
    const firsts = identical.map(([first]) => first as PoolRow);
    return {
      environment: firsts[0]?.location.environment ?? "",
      regions: firsts.map(({location}) => location.region ?? ""),
      clusters: sum(firsts, ({lineIds, isInGlobalTier}) => (isInGlobalTier ? 0 : lineIds.length)),
      pools: transpose<PoolRow>(identical) as [PoolRow, ...PoolRow[]][]
    };
  });
}

/** Returns the key that identifies a pool across plans. */
export const getPoolKey = ({location}: Pick<PoolRow, "location">): string => formatPoolSelector(location);

/** A pool's capacity as it is shown. `clusters` is `null` if the management clusters are full first. */
export interface ShownCapacity extends PoolCapacity {
  /** The series per query that Thanos Query is sized for. It is present if the fleet's size does not limit that pool. */
  readonly querySeries?: number;
}

/** Drops a capacity that the fleet cannot reach, because a scaling limit comes first. */
export function hideBeyondLimits(pool: PoolCapacity, capacity: Capacity, {scenario}: Plan): PoolCapacity {
  const isReachable =
    pool.clusters !== null && pool.clusters <= Math.max(scenario.clusters, capacity.within(limitKinds).clusters);
  return isReachable ? pool : {...pool, clusters: null};
}

export function findPoolCapacity(row: PoolRow, capacity: Capacity, planned: Plan, catalog: Catalog): ShownCapacity {
  const shown = hideBeyondLimits(capacity.ofPool(row.lineIds), capacity, planned);
  const isSizedByQueries =
    row.location.pool === "thanos-query" && !getSizingMethodTraits(planned.scenario).usesScaleTiers;
  if (shown.clusters !== null || !isSizedByQueries) return shown;
  return {
    ...shown,
    querySeries: getModelParameterRow(applyOverrides(catalog, planned.scenario), "thanos-max-query-series").value
  };
}

/** Formats the capacity of a pool, such as "Full at 325", "Fits 263, then grows" or "Not the limit". */
export function formatPoolCapacity({clusters, isFixed, querySeries}: ShownCapacity): string {
  if (clusters !== null)
    return isFixed ? `Full at ${formatNumber(clusters)}` : `Fits ${formatNumber(clusters)}, then grows`;
  return querySeries ? `Up to ${formatNumber(querySeries)} series per query` : "Not the limit";
}
