// Assigns each region to its nearest hub, and finds the hub that takes it over when that one is lost.

import {ascending, least, max, range, sum} from "d3-array";
import {listKeptHubs} from "../../../inputs/scenario/kept-placement.js";
import type {SizingContext} from "../../base/context.js";
import {listRelativeLoads} from "../../base/region-loads.js";
import {failsOverWithinRegion, findStandbySite} from "../failover-policy.js";
import {applyChosenManagers, countFewestHubs, type Fleet, findKeptHub, type HubChoice, toIndexes} from "../hubs.js";
import {FORBIDDEN, measureReach} from "./reach.js";

/** Returns the nearest of some hubs that may serve a region. Ties go to the home, and then by name. */
function findNearest(region: number, hubs: readonly number[], fleet: Fleet): number | undefined {
  const {measure} = measureReach(fleet);
  const allowed = hubs.filter((hub) => measure(region, hub) < FORBIDDEN);
  const getName = (hub: number) => (hub ? (fleet.scenario.regions[hub]?.name ?? "") : "");
  return least(allowed, (a, b) => measure(region, a) - measure(region, b) || ascending(getName(a), getName(b)));
}

const findStandbyIndex = ({scenario}: Fleet): number | undefined =>
  toIndexes([findStandbySite(scenario) ?? ""], scenario)[0];

/** Returns the index of each region's hub. A region stays with a kept hub, unless a new hub is nearer. */
export function assignNearest(counts: readonly number[], fleet: Fleet): readonly number[] {
  const {scenario} = fleet;
  const hubs = range(counts.length).filter((index) => counts[index]);
  const standby = findStandbyIndex(fleet);
  const active = hubs.filter((hub) => hub !== standby);
  const kept = listKeptHubs(scenario);
  const keptHubs = toIndexes(
    kept.map(({hub}) => hub),
    scenario
  );

  const managers = scenario.regions.map((_, index) => {
    if (counts[index]) return index;

    const former = findKeptHub(index, kept, scenario);
    const stays = former !== undefined && active.includes(former);
    const preferred = stays ? active.filter((hub) => hub === former || !keptHubs.includes(hub)) : active;
    return findNearest(index, preferred, fleet) ?? findNearest(index, hubs, fleet) ?? hubs[0] ?? index;
  });
  return applyChosenManagers(managers, counts, scenario);
}

/**
 * Returns the index of each region's hub after one hub is lost. A standby site takes over if it may, and otherwise the
 * nearest hub. The entry is `undefined` for a region that no other hub may manage.
 *
 * @param managers the index of each region's hub before the loss
 */
export function assignAfterLoss(lost: number, managers: readonly number[], fleet: Fleet): (number | undefined)[] {
  const {scenario} = fleet;
  const hubs = managers.filter((hub, index) => hub === index && hub !== lost);
  const standby = hubs.filter((hub) => hub === findStandbyIndex(fleet));
  return managers.map((hub, index) => {
    if (hub !== lost) return hub;
    if (index === lost && failsOverWithinRegion(scenario.regions[index]?.name ?? "", scenario)) return undefined;
    return findNearest(index, standby, fleet) ?? findNearest(index, hubs, fleet);
  });
}

/** Lists the assignments that the hubs are weighed for: the normal one, and with a reserve, each loss of a hub. */
export function listWeighedAssignments({allowed}: HubChoice, fleet: Fleet): (readonly (number | undefined)[])[] {
  const {scenario} = fleet;
  const managers = assignNearest(
    scenario.regions.map((_, index) => Number(allowed.includes(index))),
    fleet
  );
  const takesOver = countFewestHubs(scenario) > 1 || findStandbySite(scenario) !== undefined;
  return [managers, ...(takesOver ? allowed.map((lost) => assignAfterLoss(lost, managers, fleet)) : [])];
}

/** A hub takes over whole regions, so a small hub or a standby site can need as much as a large one. */
export function weighHubs(hubs: HubChoice, context: SizingContext): readonly number[] {
  if (context.regionWeights) return context.regionWeights();

  const loads = listRelativeLoads(context);
  const assignments = listWeighedAssignments(hubs, context);
  return loads.map(
    (_, hub) => max(assignments, (managers) => sum(loads, (load, index) => (managers[index] === hub ? load : 0))) ?? 0
  );
}
