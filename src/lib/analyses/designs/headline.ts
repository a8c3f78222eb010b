// States who manages the fleet of the plan on screen.

import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getMaxRttMs} from "../../model/base/round-trips.js";
import {listHubNames} from "../../model/placement/hubs.js";
import {listLinks, listSlowLinks} from "../../model/placement/latency.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {findWorstRoundTrip} from "../regions/round-trips.js";

/** A headline names at most this many hubs. */
const MAX_NAMED = 3;

/** Says who manages a plan's fleet, such as "Frankfurt and Dallas manage all 8 regions within 168 ms". */
export function describePlacement({today, ordered}: BomPlan, catalog: Catalog): string {
  const {management, scenario} = ordered;
  const {length: regions} = scenario.regions;
  if (regions === 1)
    return formatMessage(catalog, "layout-headline/one-region", {
      count: management.clusters,
      clusters: today.scenario.clusters
    });

  const slow = [...new Set(listSlowLinks(ordered, catalog).map(({region}) => region))];
  if (slow.length)
    return formatMessage(catalog, "layout-headline/slow", {regions: slow, maxMs: getMaxRttMs(scenario, catalog)});

  const worst = findWorstRoundTrip(listLinks(ordered, catalog));
  if (!worst) return formatMessage(catalog, "layout-headline/local");

  const hubs = listHubNames(management);
  return formatMessage(catalog, "layout-headline/hubs", {
    hubs: hubs.length <= MAX_NAMED && hubs,
    count: hubs.length,
    regions,
    isPair: regions === 2,
    ms: !worst.hasUnknown && worst.ms
  });
}
