// Decides whether geography or load places a fleet's management clusters, and applies that rule.

import {memoize} from "../../common/engine/memoize.js";
import {hasResidencyGroups} from "../../inputs/scenario/residency.js";
import type {SizingContext} from "../base/context.js";
import {byLoad} from "./by-load.js";
import {findStandbySite} from "./failover-policy.js";
import {chooseHubs} from "./geography/choose-hubs.js";
import {assignNearest, weighHubs} from "./geography/nearest-hub.js";
import {measureReach} from "./geography/reach.js";
import {countFewestHubs, type Fleet, type HubChoice, listUsedRegions, type PlacementRule} from "./hubs.js";

const byGeography: PlacementRule = {chooseHubs, assign: assignNearest, weigh: weighHubs};

/** Returns whether a plan keeps the placement by load, because the user chose it or approved a plan that had it. */
export const keepsLoadRule = ({placement, approved}: Fleet["scenario"]): boolean =>
  placement === "balanced" || (placement === "auto" && approved !== null && !approved.placement);

/** Named hubs and residency groups describe a new placement, so they end the one that a plan kept. */
export function followsGeography(fleet: Fleet): boolean {
  const {scenario} = fleet;
  if (scenario.regions.length < 2) return false;
  if (hasResidencyGroups(scenario) || findStandbySite(scenario)) return true;
  return (scenario.hubs.length > 0 || !keepsLoadRule(scenario)) && measureReach(fleet).hasKnownTrip;
}

const getRule = (fleet: Fleet): PlacementRule => (followsGeography(fleet) ? byGeography : byLoad);

interface Hubs extends HubChoice {
  /** Whether a region with workload clusters may not be a hub. */
  readonly isLimited: boolean;
}

/** Returns the regions that may and must be hubs. */
export const findHubs = memoize(
  (fleet: Fleet): Hubs => {
    const hubs = getRule(fleet).chooseHubs(fleet);
    return {...hubs, isLimited: listUsedRegions(fleet.scenario).some((index) => !hubs.allowed.includes(index))};
  },
  ({scenario, catalog}) => [scenario, catalog]
);

/** Counts the regions that can be hubs. An empty one can if nothing else would survive a region. */
export function countAllowedHubs(fleet: Fleet): number {
  const {allowed, isLimited} = findHubs(fleet);
  return Math.max(isLimited ? 1 : countFewestHubs(fleet.scenario), allowed.length);
}

/** Returns the index of the hub that manages each region, given each region's number of management clusters. */
export const assignRegions = (counts: readonly number[], context: SizingContext): readonly number[] =>
  getRule(context).assign(counts, context);

/** How the regions compete for management clusters. */
interface RegionWeighting extends Pick<HubChoice, "first" | "ties"> {
  readonly weights: readonly number[];
  readonly assign: (counts: readonly number[]) => readonly number[];
}

/** Weighs the regions. Once all that may be hubs are, each region stays with its hub as management clusters are added. */
export function weighRegions(context: SizingContext): RegionWeighting {
  const hubs = findHubs(context);
  const {allowed, isLimited} = hubs;
  const open = context.scenario.regions.map((_, index) => Number(allowed.includes(index)));
  return {
    ...hubs,
    weights: getRule(context).weigh(hubs, context),
    assign: (counts) => assignRegions(isLimited && allowed.every((index) => counts[index]) ? open : counts, context)
  };
}
