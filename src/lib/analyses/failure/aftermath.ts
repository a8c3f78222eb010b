// Plans the management clusters that survive the failure of a management cluster or a region, with the load that they
// take over.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {isConfined} from "../../inputs/scenario/residency.js";
import type {TraceableBomLine} from "../../model/base/bill.js";
import type {ClusterAndMachineCounts} from "../../model/base/context.js";
import type {TraceableManagementClusterDemand} from "../../model/demand/demand.js";
import type {Design, PlanConstraints, SubfleetPlacement} from "../../model/design/design.js";
import {findServerModel} from "../../model/design/hosts.js";
import {failsOverToOtherRegions} from "../../model/placement/failover-policy.js";
import {followsGeography} from "../../model/placement/rule.js";
import {buildTraceablePlan, type TraceablePlan} from "../../model/plan/plan.js";
import {runsInRegion} from "./capacity.js";
import {createZeroClusterAndMachineCounts, type TraceableFailureBlastRadius} from "./losses.js";
import {applyAssignments, findHeir, listAssignments} from "./nearest-takeover.js";
import {countRegionFailoverTargets, listFailoverTargets} from "./resilience.js";
import {buildScenarioWithoutRegion, moveShareToOtherRegions} from "./surviving-fleet.js";

/** The state of the management plane after a management cluster or a region fails. */
export interface PostFailureState {
  /** The management clusters that fail. */
  readonly lost: readonly TraceableManagementClusterDemand[];
  /** The number of surviving management clusters that can take over the workload clusters. */
  readonly failoverTargets: number;
  /** The number of management clusters at the hub that rebuilds a lost region, if geography decides. */
  readonly heirClusters?: number;
  /** The workload clusters that data residency rules prevent from being rebuilt in another region. */
  readonly stranded: ClusterAndMachineCounts;
  /** Returns whether a BOM line's hardware is lost. */
  readonly isLost: (line: TraceableBomLine) => boolean;
  /** The plan after failover, or `undefined` if nothing fails over or is left to manage. */
  readonly after: TraceablePlan | undefined;
}

export function computeAftermath(
  loss: TraceableFailureBlastRadius,
  plan: TraceablePlan,
  catalog: Catalog
): PostFailureState {
  if (loss.scope === "region" && plan.demand.managementClusters.every(({region}) => region !== loss.region))
    return keepManagementClusters(loss.region, plan, catalog);

  const {next, assignments, ...rest} = (loss.scope === "region" ? removeFailedRegion : removeFailedCluster)(
    loss,
    plan,
    catalog
  );
  const {design} = plan;
  const standby = loss.scope === "region" ? undefined : findStandbyId(plan);
  const survivors = design.subfleets.map((subfleet) =>
    standby
      ? replaceWithStandby(loss.id, standby, subfleet)
      : {...subfleet, clusters: subfleet.clusters.filter(({id}) => rest.lost.every((cluster) => cluster.id !== id))}
  );

  // A management cluster that no other can take over from is rebuilt where it was.
  const isRebuilt = loss.scope !== "region" && !rest.failoverTargets;
  const constraints: PlanConstraints = {
    mode: "grow",
    deployed: {...design, subfleets: survivors},
    placement: isRebuilt
      ? design.subfleets
      : assignments
        ? survivors.map((subfleet) => applyAssignments(subfleet, assignments))
        : loss.scope === "region"
          ? survivors.map(reassignRemoteRegions)
          : survivors,
    serverModel: findServerModel(design.hosts)
  };
  // The failure uses up the reserve, so the survivors need not keep another.
  const withoutReserve = next && ({...next, survive: "none", failoverReserve: "none"} as const);
  return {...rest, after: withoutReserve && buildTraceablePlan(withoutReserve, catalog, constraints)};
}

/** A region that is no hub takes no management cluster with it, so nothing fails over and nothing is planned again. */
function keepManagementClusters(region: string, plan: TraceablePlan, catalog: Catalog): PostFailureState {
  const {scenario, management, demand} = plan;
  const hub =
    followsGeography({scenario, catalog}) && management.regions.find(({name}) => name === region)?.managedFrom;
  return {
    lost: [],
    heirClusters: demand.managementClusters.filter((cluster) => cluster.region === hub).length,
    failoverTargets: countRegionFailoverTargets(region, plan),
    stranded: findStrandedLoad(region, plan),
    isLost: () => false,
    after: undefined
  };
}

/** By load, the failover reserve assumes that the remaining regions are divided again after one is lost. */
const reassignRemoteRegions = (subfleet: SubfleetPlacement): SubfleetPlacement => ({
  ...subfleet,
  clusters: subfleet.clusters.map((cluster) => ({...cluster, remoteRegions: []}))
});

/** Returns the ID of the standby of a plan that has one environment, or `undefined` if there is no standby. */
function findStandbyId({management, demand}: TraceablePlan): string | undefined {
  const {regions} = management.environments?.[0] ?? management;
  const host = regions.find(({hasStandby}) => hasStandby);
  return host && demand.managementClusters.findLast(({region}) => region === host.name)?.id;
}

/** Gives a failed management cluster's share of the fleet to the standby's nodes. */
function replaceWithStandby(failedId: string, standbyId: string, subfleet: Design["subfleets"][number]) {
  const pools = subfleet.clusters.find(({id}) => id === standbyId)?.pools ?? [];
  const active = subfleet.clusters.filter(({id}) => id !== standbyId);
  return {...subfleet, clusters: active.map((cluster) => (cluster.id === failedId ? {...cluster, pools} : cluster))};
}

function removeFailedRegion({region}: TraceableFailureBlastRadius, plan: TraceablePlan, catalog: Catalog) {
  const managementClusters = plan.demand.managementClusters;
  const lost = managementClusters.filter((cluster) => cluster.region === region);
  const isLost = (id: string) => lost.some((cluster) => cluster.id === id);
  const rebuiltClusters = plan.management.environments?.flatMap(({ids}) => (ids.every(isLost) ? ids : [])).length ?? 0;
  const survivors = managementClusters.length - lost.length;
  const failoverTargets = countRegionFailoverTargets(region, plan);
  const stranded =
    plan.scenario.regions.length > 1 ? findStrandedLoad(region, plan) : createZeroClusterAndMachineCounts();
  const assignments = followsGeography({scenario: plan.scenario, catalog})
    ? listAssignments(region, plan, catalog)
    : undefined;
  const heir = assignments && findHeir(region, assignments, plan.scenario);

  return {
    lost,
    failoverTargets,
    assignments,
    heirClusters: managementClusters.filter((cluster) => cluster.region === heir).length,
    stranded,
    isLost: (line: TraceableBomLine) => runsInRegion(line, region, plan.scenario),
    next: buildScenarioWithoutRegion(region, survivors + rebuiltClusters || lost.length, stranded, plan, heir)
  };
}

/**
 * Simulates the loss of one management cluster. Returns how many others can take over, and the resulting scenario
 * (`next`). If none can, the scenario includes a replacement. Without a standby, other regions take over from a
 * region's last management cluster, and buy hardware at their own prices. With a reserve for the whole region, they
 * take over from any.
 */
function removeFailedCluster({id, region}: TraceableFailureBlastRadius, plan: TraceablePlan, catalog: Catalog) {
  const {demand, scenario} = plan;
  const lost = demand.managementClusters.filter((cluster) => cluster.id === id);
  const others = demand.managementClusters.filter((cluster) => cluster.id !== id);
  const targets = listFailoverTargets({id, region}, plan);
  const stranded = createZeroClusterAndMachineCounts();
  const isMoved = targets.length > 0 && !findStandbyId(plan) && others.every((cluster) => cluster.region !== region);
  const managementClusters = targets.length ? others.length : others.length + 1;
  const hosting = targets.map((target) => target.region);
  const afterLoss = followsGeography({scenario, catalog}) ? listAssignments(region, plan, catalog) : undefined;
  const buildNext = () => {
    // By geography, whole regions only change their hub.
    if (isMoved) return afterLoss ? scenario : buildScenarioWithoutRegion(region, managementClusters, stranded, plan);
    if (!failsOverToOtherRegions(region, hosting, scenario)) return scenario;
    return moveShareToOtherRegions(
      {id, region},
      plan,
      afterLoss && new Map([...afterLoss.values()].flatMap((hubs) => [...hubs]))
    );
  };

  return {
    lost,
    failoverTargets: targets.length,
    assignments: afterLoss && (isMoved ? afterLoss : listAssignments(undefined, plan, catalog)),
    stranded,
    isLost: (line: TraceableBomLine) => line.managementCluster === id,
    next: buildNext()
  };
}

/** Returns the clusters and machines that data residency rules tie to a region, so they cannot be rebuilt elsewhere. */
function findStrandedLoad(region: string, {management, scenario}: TraceablePlan): ClusterAndMachineCounts {
  const regionLoad = management.regions.find(({name}) => name === region);
  if (!regionLoad || !isConfined(region, scenario)) return createZeroClusterAndMachineCounts();
  return {clusters: regionLoad.workloadClusters, machines: regionLoad.machines};
}
