// Finds which hub takes over each region when a hub is lost.

import {toNumberBranchingOnSamples, toNumberFromOneSample} from "../../common/engine/value.js";
import type {SizingContext} from "../base/context.js";
import {splitIntoSubfleets} from "../base/environments.js";
import {listRelativeLoads} from "../base/region-loads.js";
import {findRoundTripMs} from "../base/round-trips.js";
import {assignByLoad} from "./by-load.js";
import {failsOverToOtherRegions, failsOverWithinRegion, findStandbySite} from "./failover-policy.js";
import {assignAfterLoss} from "./geography/nearest-hub.js";
import {toIndexes} from "./hubs.js";
import type {Link} from "./latency.js";
import type {ManagementClusterPlacement, RegionManagementAssignment} from "./placement.js";
import {followsGeography} from "./rule.js";

/**
 * Returns the hub of each region of a subfleet after a region is lost, or `undefined` where none may manage it. By load,
 * the other regions are divided again, and the lost one goes to no single hub.
 */
export function listHubsAfterLoss(
  lost: string,
  regions: readonly RegionManagementAssignment[],
  context: SizingContext
): (string | undefined)[] {
  const {scenario} = context;
  const [position = -1] = toIndexes([lost], scenario);
  const toName = (hub: number | undefined) => (hub === undefined ? undefined : regions[hub]?.name);
  if (followsGeography(context)) {
    const managers = toIndexes(
      regions.map(({managedFrom}) => managedFrom),
      scenario
    );
    return assignAfterLoss(position, managers, context).map(toName);
  }

  const omitLost = (amounts: readonly number[]) => amounts.map((amount, index) => (index === position ? 0 : amount));
  const counts = omitLost(regions.map(({managementClusters}) => toNumberBranchingOnSamples(managementClusters)));
  const managers = assignByLoad(omitLost(listRelativeLoads(context)), counts);
  return managers.map((hub, index) => (counts[hub] && index !== position ? toName(hub) : undefined));
}

/** Returns whether other regions must take over a hub's load, because it or its only management cluster can fail. */
export function isLossCovered(
  {name, managementClusters}: RegionManagementAssignment,
  {scenario}: SizingContext
): boolean {
  // Data residency keeps the lost clusters from being rebuilt elsewhere, but the regions that they managed still move.
  if (scenario.survive === "region" || findStandbySite(scenario)) return scenario.regions.length > 1;
  return toNumberBranchingOnSamples(managementClusters) === 1 && !failsOverWithinRegion(name, scenario);
}

/** The link over which another hub manages a region once its own hub has failed. */
export interface Takeover extends Link {
  readonly lost: string;
  readonly clusters: number;
  /** The environment, customer or provider that has its own management clusters, or "". */
  readonly subfleet: string;
}

/**
 * Lists every region that moves when a hub is lost. A hub's own region is among them if its workload clusters can
 * outlive the hub's management clusters and go to another hub.
 */
export function listTakeovers(management: ManagementClusterPlacement, fleet: SizingContext): Takeover[] {
  if (fleet.scenario.regions.length < 2) return [];

  return splitIntoSubfleets(fleet).flatMap(({name: subfleet, context}) => {
    const {scenario, catalog} = context;
    const {regions} = management.environments?.find(({name}) => name === subfleet) ?? management;
    const hubs = regions.filter(({name, managedFrom}) => name === managedFrom);
    const hubNames = hubs.map(({name}) => name);

    return hubs.flatMap((hub) => {
      const lost = hub.name;
      const isAlone =
        toNumberFromOneSample(hub.managementClusters) === 1 && !regions.some(({hasStandby}) => hasStandby);
      const leavesRegion =
        !failsOverWithinRegion(lost, scenario) && (isAlone || failsOverToOtherRegions(lost, hubNames, scenario));
      // By load, all other hubs share the hub's own workload clusters.
      const listManagers = (name: string, next: string | undefined) => {
        if (name === lost && !leavesRegion) return [];
        return name === lost && !followsGeography(context)
          ? hubNames.filter((other) => other !== lost)
          : next
            ? [next]
            : [];
      };

      const after = listHubsAfterLoss(lost, regions, context);
      return regions.flatMap(({name: region, managedFrom, workloadClusters}, index) => {
        const clusters = toNumberFromOneSample(workloadClusters);
        const managers = managedFrom === lost && clusters ? listManagers(region, after[index]) : [];
        return managers.map((manager) => ({
          lost,
          region,
          manager,
          clusters: Math.ceil(clusters / managers.length),
          subfleet,
          ms: findRoundTripMs(manager, region, scenario, catalog)
        }));
      });
    });
  });
}
