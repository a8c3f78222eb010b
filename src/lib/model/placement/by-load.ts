// Places management clusters by load alone: the largest regions are hubs, and the least loaded hub manages each other
// region. It applies to fleets without a known round trip, and to the plans of releases up to 0.10.0, so do not change it.

import {least, range, sort, sum} from "d3-array";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {listKeptHubs} from "../../inputs/scenario/kept-placement.js";
import {parseManagers} from "../../inputs/scenario/region-fields.js";
import {listChosenHubs} from "../../inputs/scenario/region-references.js";
import type {SizingContext} from "../base/context.js";
import {listRelativeLoads} from "../base/region-loads.js";
import {
  applyChosenManagers,
  countKeptActive,
  type Fleet,
  findKeptHub,
  type HubChoice,
  listRequiredRegions,
  listUsedRegions,
  type PlacementRule,
  toIndexes
} from "./hubs.js";

function chooseHubs({scenario}: Fleet): HubChoice {
  const {hubs, managedFrom, managementRegions} = scenario;
  const required = listRequiredRegions(scenario);
  const named = toIndexes(listChosenHubs(scenario), scenario);
  const added = [...new Set(named.length ? [0, ...named] : [])].filter((index) => !required.includes(index));
  const needed = new Set([...added, ...required]).size;
  const first = addKeptClusters([...added, ...required], scenario);

  const most = hubs.length ? needed : managementRegions === "auto" ? Infinity : Math.max(managementRegions, needed);
  const pinned = toIndexes(parseManagers(managedFrom).keys(), scenario);
  const others = listUsedRegions(scenario).filter((index) => !pinned.includes(index));
  const allowed = [...new Set([...first, ...others])].slice(0, most);
  return {
    allowed,
    first: first.filter((index) => allowed.includes(index)),
    needed: named.length ? needed : 1,
    reason: hubs.length ? "hubs" : "managedFrom"
  };
}

/** Appends the kept hubs to a list of first management clusters, and then each one's further management clusters. */
function addKeptClusters(first: readonly number[], scenario: Scenario): number[] {
  const kept = countKeptActive(scenario).flatMap(({hub, count}) =>
    toIndexes([hub], scenario).map((index) => ({index, count}))
  );
  const opened = [...first, ...kept.flatMap(({index}) => (first.includes(index) ? [] : index))];
  const countIn = (index: number) => opened.filter((other) => other === index).length;
  return [...opened, ...kept.flatMap(({index, count}) => range(countIn(index), count).map(() => index))];
}

function assign(counts: readonly number[], context: SizingContext): readonly number[] {
  const {scenario} = context;
  const kept = listKeptHubs(scenario);
  const managers = assignByLoad(listRelativeLoads(context), counts).map((hub, index) => {
    const former = kept.length && !counts[index] ? findKeptHub(index, kept, scenario) : undefined;
    return former !== undefined && counts[former] ? former : hub;
  });
  return applyChosenManagers(managers, counts, scenario);
}

/** A region that may not have management clusters adds its load to the region that manages it. */
function weigh({allowed}: HubChoice, context: SizingContext): readonly number[] {
  const loads = listRelativeLoads(context);
  if (listUsedRegions(context.scenario).every((index) => allowed.includes(index)))
    return context.regionWeights?.() ?? loads;

  const open = loads.map((_, index) => Number(allowed.includes(index)));
  const managers = assign(open, context);
  return loads.map((_, index) => sum(loads, (load, other) => (managers[other] === index ? load : 0)));
}

/**
 * Returns, for each region, the index of the region that manages it. A region with management clusters manages itself.
 * The others are assigned, largest first, to the region with the least load per management cluster.
 *
 * @param shares each region's fraction of the fleet
 * @param counts each region's number of management clusters, where a missing entry means none
 */
export function assignByLoad(shares: readonly number[], counts: readonly number[]): number[] {
  const indexes = range(shares.length);
  const getShare = (index: number) => shares[index] ?? 0;
  const managers = counts.flatMap((count, index) => (count ? {index, count, load: getShare(index)} : []));
  const remoteIndexes = indexes.filter((index) => !counts[index]);

  const assignments = [...indexes];
  for (const remote of sort(remoteIndexes, (index) => -getShare(index))) {
    const manager = least(managers, ({load, count}) => load / count);
    if (!manager) break;
    manager.load += getShare(remote);
    assignments[remote] = manager.index;
  }
  return assignments;
}

export const byLoad: PlacementRule = {chooseHubs, assign, weigh};
