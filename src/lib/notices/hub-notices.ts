// Builds the notices about hubs: slow or unknown round trips, choices that the plan cannot follow, and metrics that
// leave a residency group.

import {toNumberFromOneSample} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {parseManagers} from "../inputs/scenario/region-fields.js";
import {listResidencyGroups} from "../inputs/scenario/residency.js";
import type {Notice} from "../model/base/bill.js";
import type {SizingContext} from "../model/base/context.js";
import {locateByName} from "../model/base/round-trips.js";
import type {TraceableUnpricedPlan} from "../model/fleet/size-fleet.js";
import {findStandbySite, resolveFailoverReserve} from "../model/placement/failover-policy.js";
import {listLinks, listSlowLinks, selectSlowLinks} from "../model/placement/latency.js";
import {listRegionsAcrossEnvironments} from "../model/placement/placement.js";
import {followsGeography, keepsLoadRule} from "../model/placement/rule.js";
import {listTakeovers} from "../model/placement/takeover.js";
import {createNotice} from "./notice.js";

type PlacedPlan = Pick<TraceableUnpricedPlan, "scenario" | "management">;

export const buildHubNotices = (plan: PlacedPlan, context: SizingContext): Notice[] =>
  plan.scenario.regions.length < 2
    ? []
    : [
        checkLatency(plan, context.catalog),
        checkTakeoverLatency(plan, context),
        checkUnknownLinks(plan, context.catalog),
        checkChosenHubs(plan, context.catalog),
        describeStandbySite(plan, context.catalog),
        keepsLoadRule(plan.scenario) && followsGeography(context) && createNotice(context.catalog, "placement-replaced")
      ].flatMap((notice) => notice || []);

const listOthers = (links: readonly {region: string}[]): string[] =>
  [...new Set(links.map(({region}) => region))].slice(1);

/** Warns if a region is managed over a link with more than the required or advised round-trip time. */
export function checkLatency(plan: PlacedPlan, catalog: Catalog): Notice | undefined {
  const {regionRtt, maxRttMs} = plan.scenario;
  const links = listSlowLinks(plan, catalog);
  const [slowest] = links;
  if (!slowest) return undefined;

  const {region, manager} = slowest;
  const isEstimated = !(`${region}/${manager}` in regionRtt || `${manager}/${region}` in regionRtt);
  return createNotice(catalog, "latency", {
    ...slowest,
    isEstimated,
    isRequired: maxRttMs !== "none",
    isBorrowed: maxRttMs === "none" && plan.scenario.hostedControlPlanes === "managed",
    others: listOthers(links)
  });
}

/** Warns if a failover that the plan keeps capacity for leaves a region far from its new hub. */
function checkTakeoverLatency({scenario, management}: PlacedPlan, context: SizingContext): Notice | undefined {
  if (resolveFailoverReserve(scenario) === "none") return undefined;

  const links = selectSlowLinks(listTakeovers(management, context), scenario, context.catalog);
  const [slowest] = links;
  return slowest && createNotice(context.catalog, "takeover-latency", {...slowest, others: listOthers(links)});
}

/** Notes the round trips that could not be checked against the advised maximum. A required one is missed instead. */
export function checkUnknownLinks(plan: PlacedPlan, catalog: Catalog): Notice | undefined {
  const unknown = plan.scenario.maxRttMs === "none" && findUnknownLinks(plan, catalog);
  return unknown ? createNotice(catalog, "round-trip-unknown", unknown) : undefined;
}

/** Returns the regions whose round trip to their hub is unknown, and the ends that have no location. */
export function findUnknownLinks(
  plan: PlacedPlan,
  catalog: Catalog
): Record<"regions" | "unlocated", string[]> | undefined {
  const {scenario} = plan;
  const links = listLinks(plan, catalog).filter(({ms}) => ms === undefined);
  if (!links.length) return undefined;

  const ends = new Set(links.flatMap(({manager, region}) => [manager, region]));
  return {
    regions: [...new Set(links.map(({region}) => region))],
    unlocated: [...ends].filter((name) => !locateByName(name, scenario, catalog))
  };
}

/** Warns if the layout, the count or the providers keep a plan from following `hubs` or `managedFrom`. */
function checkChosenHubs({scenario, management}: PlacedPlan, catalog: Catalog): Notice | undefined {
  const regions = listRegionsAcrossEnvironments(management);
  const hubs = scenario.hubs.filter(
    (hub) => !regions.some(({name, managedFrom}) => name === hub && managedFrom === hub)
  );
  const managers = parseManagers(scenario.managedFrom);
  const moved = regions.filter(
    ({name, managedFrom, workloadClusters}) =>
      (managers.get(name) ?? managedFrom) !== managedFrom && toNumberFromOneSample(workloadClusters)
  );
  if (!hubs.length && !moved.length) return undefined;
  return createNotice(catalog, "hubs-not-used", {hubs, regions: [...new Set(moved.map(({name}) => name))]});
}

function describeStandbySite({scenario, management}: PlacedPlan, catalog: Catalog): Notice | undefined {
  const site = management.regions.find(
    ({name, managedFrom}) => name === managedFrom && name === findStandbySite(scenario)
  );
  return site && createNotice(catalog, "standby-site", {standby: site.name, active: scenario.hubs.slice(0, -1)});
}

/** Warns if the metrics of a region with data residency are stored outside its group. */
export function checkMetricsResidency(
  {scenario, management, bill}: PlacedPlan & Pick<TraceableUnpricedPlan, "bill">,
  catalog: Catalog
): Notice | undefined {
  const buckets = scenario.residency.length ? bill.filter(({role}) => role === "object-storage") : [];
  if (!buckets.length) return undefined;

  const home = scenario.regions[0]?.name ?? "";
  const leaving = listRegionsAcrossEnvironments(management).filter(({name, managedFrom, workloadClusters}) => {
    const group = listResidencyGroups(scenario).find((members) => members.includes(name));
    const store = buckets.some(({region}) => region === managedFrom) ? managedFrom : home;
    return group && !group.includes(store) && toNumberFromOneSample(workloadClusters) > 0;
  });
  return leaving.length
    ? createNotice(catalog, "metrics-residency", {regions: [...new Set(leaving.map(({name}) => name))]})
    : undefined;
}
