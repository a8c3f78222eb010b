// Finds the fleets of an approved forecast, such as those for which it resizes its VMs on the hosts that it has.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {listHostsInUse} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {normalizeFleet, toFleetSize} from "../../inputs/scenario/fleet/normalize.js";
import {countClusters} from "../../inputs/scenario/fleet/profiles.js";
import {scaleClusterProfiles} from "../../inputs/scenario/fleet/resize-profiles.js";
import {countClustersIn, listProfilesIn} from "../base/region-profiles.js";
import {scaleScenarioToClusterCount} from "../placement/fleet-scaling.js";
import {findCalendarEnd, resolveGrowth} from "./calendar.js";

/**
 * Lists the workload clusters at the end of each approved purchase period that today's fleet has outgrown, smallest
 * first. The list is empty unless VMs can be resized without an order.
 */
export function listOutgrownPeaks(scenario: Scenario, catalog: Catalog): number[] {
  const {approved, owned, pools, clusters} = scenario;
  if (approved?.periodsFrom === undefined || owned || pools.length) return [];
  if (!listHostsInUse(approved.design).some(({kind}) => kind !== "reserved")) return [];

  const {origin = 0, periodsFrom, clusters: forecast} = approved;
  const horizon = forecast.length - 1;
  const growth = resolveGrowth(scenario, catalog);
  // The approval records no events, and those of today's scenario count from another start.
  const approvedGrowth = {...growth, events: [], settings: {...growth.settings, horizon}};

  const peaks: number[] = [];
  for (let month = 0; month < horizon;) {
    month = findCalendarEnd(month, {origin, periodsFrom}, approvedGrowth);
    peaks.push(Math.max(...forecast.slice(0, month + 1)));
  }
  return [...new Set(peaks)].filter((peak) => peak > Number(forecast[0]) && peak < clusters);
}

/**
 * Returns today's fleet at a size that the approved forecast has, with each region at its approved share of it.
 *
 * @param choose picks a region's size from its approved size and today's
 */
export function scaleAsApproved(
  scenario: Scenario,
  clusters: number,
  choose: (approved: number, today: number) => number = (approved) => approved
): Scenario {
  const {approved} = scenario;
  const month = approved?.clusters.indexOf(clusters) ?? -1;
  const fleet = normalizeFleet(scenario);
  // Only a fleet whose rows all name their regions can be scaled by region without dividing a row.
  const regions = (fleet.rows.every(({region}) => region) && approved?.regions) || [];
  const rows = regions.flatMap((region) => {
    const profiles = listProfilesIn([region], fleet);
    return scaleClusterProfiles(
      profiles,
      profiles.length && choose(region.clusters[month] ?? 0, countClusters(profiles))
    );
  });
  return rows.length ? {...scenario, ...toFleetSize(rows, scenario)} : scaleScenarioToClusterCount(scenario, clusters);
}

export interface RegionProgress {
  readonly name: string;
  readonly clusters: number;
  readonly expected: number;
}

/** Compares each region's workload clusters with a month of the approved forecast, if that recorded regions. */
export function compareRegions(scenario: Scenario, month: number): RegionProgress[] {
  const {regions: approved} = scenario.approved ?? {};
  if (!approved) return [];
  const current = scenario.regions.map(({name}) => name);
  return [...new Set([...current, ...approved.map(({name}) => name)])].map((name) => ({
    name,
    clusters: current.includes(name) ? countClustersIn({name}, normalizeFleet(scenario)) : 0,
    expected: approved.find((region) => region.name === name)?.clusters[month] ?? 0
  }));
}
