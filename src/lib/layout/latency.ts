import {greatest, groups} from "d3-array";
import {type PriceBook, priceFile} from "../catalog/price-books.js";
import type {PriceRegionRow} from "../catalog/price-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {greatCircle, pricePlace} from "../cost/pricing.js";
import {certain, type Estimate} from "../engine/estimates.js";
import {figure, fromScenario, fromTable, numberOf, type Value} from "../engine/value.js";
import {layoutConstant} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {PlanValues} from "../plan/plan.js";
import type {Scenario} from "../scenario/fields.js";
import {layerOf} from "../sizing/cluster/shared-services.js";
import {managedRegions} from "../sizing/placement/placement.js";
import {formatShort} from "../text/format.js";

/** The round-trip time between two regions, and whether it is set, estimated from their places, or not known at all. */
export interface RttValues {
  readonly a: string;
  readonly b: string;
  readonly ms: Estimate<Value>;
  readonly origin: "set" | "estimated" | "unknown";
}

type Place = Pick<PriceRegionRow, "id" | "latitude" | "longitude" | "source" | "section" | "kind">;

/**
 * The RTT between two regions: what the scenario says in either order, else by the great circle between the places of
 * their price regions, else a constant for regions of unknown place. Two regions with the prices of one are of unknown
 * place: the price region says nothing about the way between them.
 */
export function rttBetween(a: string, b: string, scenario: Scenario, catalog: Catalog): RttValues {
  const set = scenario.regionRtt[`${a}/${b}`] ?? scenario.regionRtt[`${b}/${a}`];
  if (set !== undefined) {
    const ms = fromScenario("regionRtt", `RTT between ${a} and ${b} (entered)`, "ms", set);
    return {a, b, ms: certain(ms), origin: "set"};
  }
  const {prices} = catalog;
  const [from, to] = [placeOf(a, scenario, prices), placeOf(b, scenario, prices)];
  if (!prices || !from || !to || from === to) {
    return {a, b, ms: layoutConstant("rtt-unknown", catalog), origin: "unknown"};
  }
  return {a, b, ms: estimateRtt(distance([from, to], prices), catalog), origin: "estimated"};
}

function distance(places: readonly [Place, Place], book: PriceBook): Value {
  const file = priceFile(book.id, "regions");
  const cells = places.flatMap((place) => [fromTable(file, place, "latitude"), fromTable(file, place, "longitude")]);
  return figure("Great-circle distance", "km", greatCircle, ...cells);
}

export function rttMatrix(scenario: Scenario, catalog: Catalog): RttValues[] {
  const names = scenario.regions.map(({name}) => name);
  return names.flatMap((a, index) => names.slice(index + 1).map((b) => rttBetween(a, b, scenario, catalog)));
}

/** The place that a region names itself or is named after; the usual price region says nothing about where it is. */
function placeOf(name: string, {regions}: Scenario, prices: PriceBook | undefined): Place | undefined {
  const region = regions.find((region) => region.name === name);
  const found = region && prices && pricePlace(region, prices);
  if (!found || found.origin === "default") return undefined;
  return prices.regions.find(({region}) => region === found.priceRegion);
}

/** The RTT over a distance in km: light in fibre there and back, on a path longer than the great circle. */
export function estimateRtt(distance: Value, catalog: Catalog): Estimate<Value> {
  const constant = (id: string) => layoutConstant(id, catalog);
  const [factor, speed, fixed] = [constant("rtt-path-factor"), constant("rtt-km-per-ms"), constant("rtt-fixed")];
  return figure("RTT estimated from distance", "ms")`
    2 × {distance}${distance} × {path factor}${factor} / {km/ms}${speed} + {fixed delay}${fixed}`;
}

/**
 * The ways over which a layout manages: from the fleet layer to management clusters, or from these to workload clusters. A way
 * is `tooLong` where nobody advises it; nobody names a figure for those from the fleet layer.
 */
export function fleetRttOf(plan: PlanValues, rtts: readonly RttValues[], catalog: Catalog) {
  const advised = numberOf(layoutConstant("workload-rtt-advised", catalog).likely);
  const ways = (pairs: readonly [string, string][], most: number) =>
    pairs.flatMap(([from, to]) => {
      const rtt = rtts.find(({a, b}) => (a === from && b === to) || (a === to && b === from));
      return rtt ? [{from, to, rtt, tooLong: rtt.origin !== "unknown" && numberOf(rtt.ms.likely) > most}] : [];
    });
  return [...ways(fleetTargets(plan), Infinity), ...ways(managedElsewhere(plan), advised)];
}

/** The fleet layer stands in the first region. */
function fleetTargets({management, scenario, bill}: PlanValues): [string, string][] {
  if (layerOf({bill}) === "none") return [];
  const home = scenario.regions[0]?.name ?? "";
  return management.regions
    .filter(({name, managementClusters}) => name !== home && numberOf(managementClusters) > 0)
    .map(({name}) => [home, name]);
}

function managedElsewhere({management}: PlanValues): [string, string][] {
  const afar = managedRegions(management).filter(({name, managedFrom}) => name !== managedFrom);
  const byManager = groups(afar, ({managedFrom}) => managedFrom);
  return byManager.flatMap(([from, all]) =>
    Array.from(new Set(all.map(({name}) => name)), (to): [string, string] => [from, to])
  );
}

/** Why etcd stays in one region, however near the others are: nobody who makes or supports it recommends more. */
export function stretchedSentence(rtts: readonly RttValues[], {regions}: Scenario, catalog: Catalog): string {
  const longest = greatest(rtts, (a, b) => numberOf(a.ms.likely) - numberOf(b.ms.likely));
  if (!longest) return "";
  const {a, b, ms} = longest;
  const id = regions.length === 2 ? "stretched/two" : "stretched/more";
  return formatMessage(catalog, id, {a, b, ms: formatShort(numberOf(ms.likely))});
}
