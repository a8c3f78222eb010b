// Estimates the round-trip time (RTT) between two regions from their locations.

import {createExactLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  createValueCitingScenarioField,
  createValueCitingTableCell,
  evaluateAsNumbers,
  figure,
  type ModelValue
} from "../../common/engine/value.js";
import {
  findNearestByCoordinates,
  greatCircleDistanceFormula,
  measureDistanceKm
} from "../../inputs/catalog/distance.js";
import {findRowById, getManagementLayoutParameter} from "../../inputs/catalog/lookup.js";
import {getPriceTablePath, type PriceBookId, UNPRICED_REGIONS_FILE} from "../../inputs/catalog/price-books.js";
import type {RegionLocation} from "../../inputs/catalog/region-names.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import type {Location} from "../../inputs/scenario/locations.js";
import {findLocation, labelLocation, type PlaceSettings} from "../../inputs/scenario/region-places.js";
import {findSatelliteMs} from "./satellites.js";

type Geography = Required<PlaceSettings> & Pick<Scenario, "regionRtt">;
type Anchor = Catalog["anchors"][number];
type Point = Location | RegionLocation;

export interface RoundTrip {
  readonly a: string;
  readonly b: string;
  /** It is `undefined` if the user entered none, and a location is unknown. */
  readonly ms: LowLikelyHigh<ModelValue> | undefined;
  /** Whether the value was entered, or estimated from a satellite link, from measured routes or from the distance alone. */
  readonly origin: "entered" | "satellite" | "routes" | "distance" | "unknown";
}

/** Shorter routes are estimated from their distance alone. */
const SHORT_KM = 2_000;

/** Returns the RTT that the user entered, or else an estimate from the regions' locations. */
export function getRoundTrip(a: string, b: string, fleet: Geography, catalog: Catalog): RoundTrip {
  const enteredMs = findEnteredMs(a, b, fleet);
  if (enteredMs !== undefined) {
    const ms = createValueCitingScenarioField("regionRtt", `RTT between ${a} and ${b} (entered)`, "ms", enteredMs);
    return {a, b, ms: createExactLowLikelyHigh(ms), origin: "entered"};
  }

  const from = locateByName(a, fleet, catalog);
  const to = locateByName(b, fleet, catalog);
  const estimate = from && to && estimateRtt(from, to, catalog);
  const satelliteMs = findSatelliteMs(a, b, fleet, catalog);
  if (!satelliteMs) return {a, b, ...(estimate ?? {ms: undefined, origin: "unknown"})};

  const satellite = createValueCitingScenarioField("regionRtt", "Satellite link (entered)", "ms", satelliteMs);
  const ms = estimate
    ? figure("RTT over a satellite link", "ms")`{satellite link}${satellite} + {on the ground}${estimate.ms}`
    : createExactLowLikelyHigh(satellite);
  return {a, b, ms, origin: "satellite"};
}

/** Returns the likely RTT in whole ms, rounded up. It is 0 within a region, and `undefined` if it is unknown. */
export function findRoundTripMs(a: string, b: string, fleet: Geography, catalog: Catalog): number | undefined {
  if (a === b) return 0;
  const enteredMs = findEnteredMs(a, b, fleet);
  if (enteredMs !== undefined) return Math.ceil(enteredMs);

  const from = locateByName(a, fleet, catalog);
  const to = locateByName(b, fleet, catalog);
  const estimateMs = from && to && estimateWholeMs(from, to, catalog);
  const satelliteMs = findSatelliteMs(a, b, fleet, catalog);
  return satelliteMs ? satelliteMs + (estimateMs ?? 0) : estimateMs;
}

const estimateWholeMs = memoize(
  (a: Point, b: Point, catalog: Catalog) => Math.ceil(evaluateAsNumbers(() => estimateRtt(a, b, catalog).ms).likely),
  (a, b, {layoutConstants, anchors, anchorRtts}) => [layoutConstants, anchors, anchorRtts, a, b]
);

export const findEnteredMs = (a: string, b: string, {regionRtt}: Geography) =>
  regionRtt[`${a}/${b}`] ?? regionRtt[`${b}/${a}`];

const locateAll = memoize(
  (fleet: Geography, catalog: Catalog) =>
    new Map(fleet.regions.map((region) => [region.name, findLocation(region, fleet, catalog)])),
  ({regions, regionLocations, provider, regionProviders}, {cloudRegions}) => [
    regions,
    regionLocations,
    regionProviders,
    cloudRegions,
    provider
  ]
);

/** Returns the location of one of a fleet's regions, or `undefined` if it is unknown. */
export const locateByName = (name: string, fleet: Geography, catalog: Catalog): Point | undefined =>
  locateAll(fleet, catalog).get(name);

/** Returns whether a fleet is in two or more known places, which a map can show. */
export function isMappable(fleet: Geography, catalog: Catalog): boolean {
  const points = [...locateAll(fleet, catalog).values()].filter((point) => point !== undefined);
  return points.some(({latitude, longitude}) => latitude !== points[0]?.latitude || longitude !== points[0].longitude);
}

const findAnchor = memoize(
  (point: Point, anchors: readonly Anchor[]) => findNearestByCoordinates(point, anchors) as Anchor
);

/** Adds the way from each place to its nearest anchor city to the RTT that was measured between those two. */
function estimateRtt(
  a: Point,
  b: Point,
  catalog: Catalog
): {ms: LowLikelyHigh<ModelValue>; origin: "routes" | "distance"} {
  const from = findAnchor(a, catalog.anchors);
  const to = findAnchor(b, catalog.anchors);
  const route =
    findRowById(catalog.anchorRtts, `${from.id}/${to.id}`) ?? findRowById(catalog.anchorRtts, `${to.id}/${from.id}`);
  const directKm = measureDistanceKm(a, b);
  const isFarFromAnchors = measureDistanceKm(a, from) + measureDistanceKm(b, to) > directKm / 2;
  if (!route || directKm < SHORT_KM || isFarFromAnchors) {
    const distance = figure(
      "Great-circle distance",
      "km",
      greatCircleDistanceFormula,
      ...citePoint(a),
      ...citePoint(b)
    );
    return {ms: estimateRttFromDistance(distance, catalog), origin: "distance"};
  }

  const constant = (id: string) => getManagementLayoutParameter(id, catalog);
  const labeled = {...route, label: `RTT between ${from.label} and ${to.label}`, unit: "ms"};
  const measured = createValueCitingTableCell("layouts/anchor-rtts.csv", labeled, "rttMs");
  const access = figure("Distance to the anchor cities", "km")`${measureAccess(a, from)} + ${measureAccess(b, to)}`;
  const factor = constant("rtt-path-factor").likely;
  const speed = constant("rtt-km-per-ms").likely;
  const ms = figure("RTT estimated from measured routes", "ms")`
    ({measured}${measured} + 2 × {distance}${access} × {path factor}${factor} / {km/ms}${speed})
    × {spread}${constant("rtt-anchor-factor")}`;
  return {ms, origin: "routes"};
}

const degrees = ["latitude", "longitude"] as const;

function measureAccess(point: Point, anchor: Anchor): ModelValue {
  const cells = degrees.map((column) => createValueCitingTableCell("layouts/anchors.csv", anchor, column));
  const label = `Distance from ${labelLocation(point)} to ${anchor.label}`;
  return figure(label, "km", greatCircleDistanceFormula, ...citePoint(point), ...cells);
}

function citePoint(point: Point): ModelValue[] {
  if (!("id" in point))
    return degrees.map((column) =>
      createValueCitingScenarioField("regionLocations", `${labelLocation(point)}: ${column}`, "°", point[column])
    );

  const file = point.continent
    ? getPriceTablePath(point.id.replace(/\/.*/, "") as PriceBookId, "regions")
    : UNPRICED_REGIONS_FILE;
  return degrees.map((column) => createValueCitingTableCell(file, point, column));
}

/** Estimates the RTT in ms over a distance in km, from the speed of light in fiber and a factor for indirect routes. */
export function estimateRttFromDistance(distance: ModelValue, catalog: Catalog): LowLikelyHigh<ModelValue> {
  const constant = (id: string) => getManagementLayoutParameter(id, catalog);
  const factor = constant("rtt-path-factor");
  const speed = constant("rtt-km-per-ms");
  const fixed = constant("rtt-fixed");
  return figure("RTT estimated from distance", "ms")`
    2 × {distance}${distance} × {path factor}${factor} / {km/ms}${speed} + {fixed delay}${fixed}`;
}

/** Returns the longest RTT in ms between a hub and a region that it manages: the user's requirement, or else the advice. */
export const getMaxRtt = ({maxRttMs}: Pick<Scenario, "maxRttMs">, catalog: Catalog): ModelValue =>
  maxRttMs === "none"
    ? getManagementLayoutParameter("workload-rtt-advised", catalog).likely
    : createValueCitingScenarioField("maxRttMs", "Maximum round trip", "ms", maxRttMs);

export const getMaxRttMs = (scenario: Pick<Scenario, "maxRttMs">, catalog: Catalog): number =>
  evaluateAsNumbers(() => getMaxRtt(scenario, catalog));
