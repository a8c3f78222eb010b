// Builds the headroom table: each resource that can run out, how much of it is used, and how many workload clusters it
// supports if nothing is added after the start.

import {memoize} from "../../../common/engine/memoize.js";
import {defineLazyProperties} from "../../../common/engine/value.js";
import {formatCount, formatQuantity} from "../../../common/text/format.js";
import {toSentenceCase} from "../../../common/text/sentence-case.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {completeScenario} from "../../../inputs/scenario/scenario.js";
import {createSizingContext} from "../../../model/base/context.js";
import {
  extrapolateToFullUtilization,
  findCapacityByExponentialSearch,
  MAX_WORKLOAD_CLUSTERS
} from "../../../model/fleet/capacity-search.js";
import {sizeAllManagementClusters} from "../../../model/fleet/subfleets.js";
import {scaleScenarioToClusterCount} from "../../../model/placement/placement.js";
import {formatForecastDate} from "../dates.js";
import {forecastGrowth, type GrowthForecast} from "../forecast.js";
import type {GrowthForecastMonth} from "../inventory.js";
import {measureOneScalingLimit, measureScalingLimitUsage, type ResourceUsageAndCapacity} from "./gauges.js";
import {getInitialManagementClusters, planWithFixedManagementClusterCount} from "./installed-capacity.js";
import {
  type CapacityAtForecastStart,
  type CapacityShortage,
  formatUsageOrCapacityNumber,
  getFleetCapacityCalculator
} from "./search.js";

/** A placeholder for today's date in a forecast without growth, whose capacity does not depend on the date. */
const ARBITRARY_DATE = "2000-01-01";

/**
 * The factor by which the fleet is scaled up to measure how fast a limit's usage grows per workload cluster. A large
 * factor reduces rounding error.
 */
const SLOPE_SAMPLE_FACTOR = 4;

/** The first step of the exponential search for hardware capacity, as a fraction of a cluster count known to fit. */
const HARDWARE_STEP_FRACTION = 0.25;

/** One row of the headroom table: a resource or limit, its usage, and when it runs out if no capacity is added. */
export interface ResourceHeadroomRow {
  /** The ID of the resource, such as "hosts/memoryGiB" or "machines/platform", or the ID of a limit. */
  readonly id: string;
  readonly name: string;
  /** The condition under which the capacity applies, such as "with one host down". */
  readonly note: string;
  readonly unit: string;
  readonly used: number;
  readonly capacity: number;
  /** The usage at the planning horizon, or `null` if there is no forecast. */
  readonly later: number | null;
  /**
   * The number of workload clusters that the resource supports, or `null` if it supports even `MAX_WORKLOAD_CLUSTERS`.
   */
  readonly clusters: number | null;
  /** The date of the first month in which the resource runs out, or `null` if it lasts through the forecast. */
  readonly runsOut: string | null;
}

/**
 * How many workload clusters a management plane supports at the start of a forecast and in each month, and which
 * resources run out first.
 */
export interface RemainingCapacityForecast {
  /**
   * The number of workload clusters that fit if no capacity is added, or `null` if even `MAX_WORKLOAD_CLUSTERS` fits.
   */
  readonly enough: number | null;
  /** The resources and limits, in the order in which they run out. */
  readonly rows: readonly ResourceHeadroomRow[];
  /** The fleet size and capacity in each month, assuming that every action is completed on time. */
  readonly months: readonly {readonly date: string; readonly clusters: number; readonly capacity: number | null}[];
  /** The first shortage of each month that has one. */
  readonly shortages: readonly CapacityShortage[];
}

/**
 * Returns how many workload clusters fit in each month of a forecast, and which resources run out when. Each property
 * is computed on first use.
 */
export function forecastRemainingCapacity(forecast: GrowthForecast): RemainingCapacityForecast {
  const {initialCeiling, capacityIn, shortagesIn} = getFleetCapacityCalculator(forecast);
  return defineLazyProperties(
    {},
    {
      enough: () => initialCeiling()?.clusters ?? null,
      rows: () => buildRows(forecast),
      months: () =>
        forecast.months.map(({fleet: {month, date, clusters}}) => ({date, clusters, capacity: capacityIn(month)})),
      shortages: () => forecast.months.flatMap((_, month) => shortagesIn(month).slice(0, 1))
    }
  );
}

/** Returns the usage and remaining capacity of each resource for a scenario's current fleet, ignoring growth. */
export function computeCurrentRemainingCapacity(scenario: Scenario, catalog: Catalog): RemainingCapacityForecast {
  const withoutGrowth: Scenario = {...scenario, to: "none", by: "none", mode: "compound", horizon: 0};
  return forecastRemainingCapacity(forecastGrowth(withoutGrowth, catalog, ARBITRARY_DATE));
}

/** Returns each resource's usage and capacity with the fleet scaled to the given number of workload clusters. */
type GaugeReader = CapacityAtForecastStart["gaugesAt"];

/**
 * One resource and the number of workload clusters that it supports, which is `MAX_WORKLOAD_CLUSTERS` if it never runs
 * out.
 */
interface ResourceCapacity {
  readonly id: string;
  readonly gaugesAt: GaugeReader;
  readonly maxClusters: number;
}

/**
 * Bottlenecks already found by the capacity search (search.ts), with the workload clusters that each supports. The
 * headroom table reuses these counts so that it never disagrees with the search.
 */
interface KnownCapacities {
  readonly currentClusters: number;
  /** The number of workload clusters at which the initial management clusters are full. */
  readonly managementCapacity: number;
  /**
   * Maps a resource ID to the number of workload clusters that the resource supports. It covers only the management
   * clusters' bottleneck and the whole plan's bottleneck.
   */
  readonly byResource: ReadonlyMap<string, number>;
}

function buildRows(forecast: GrowthForecast): ResourceHeadroomRow[] {
  const {initialCapacity, initialCeiling, initialTemplate} = getFleetCapacityCalculator(forecast);
  const lowest = initialCeiling();
  const management = initialCapacity("management");

  const byResource = new Map<string, number>();
  if (management.maxClusters < MAX_WORKLOAD_CLUSTERS) byResource.set(management.findReason(), management.maxClusters);
  if (lowest) byResource.set(lowest.reason, lowest.clusters);
  const known = {currentClusters: initialTemplate.clusters, managementCapacity: management.maxClusters, byResource};

  const limits = measureLimits(forecast, initialTemplate, known);
  const size = byResource.has("size")
    ? [{id: "size", gaugesAt: management.gaugesAt, maxClusters: management.maxClusters}]
    : [];
  const hardware = (["hardware", "objects", "account"] as const).flatMap((kind) =>
    measureHardware(initialCapacity(kind), known)
  );

  // No resource runs out before the plan as a whole does, and the plan's bottleneck comes first in a tie.
  const planCapacity = lowest?.clusters ?? MAX_WORKLOAD_CLUSTERS;
  const isBottleneck = ({id}: ResourceCapacity) => Number(id === lowest?.reason);
  return [...size, ...limits, ...hardware]
    .map((resource) => ({...resource, maxClusters: Math.max(resource.maxClusters, planCapacity)}))
    .sort((a, b) => a.maxClusters - b.maxClusters || isBottleneck(b) - isBottleneck(a))
    .map((resource) => buildRow(resource, forecast));
}

/**
 * Lists the IDs of the resources that the current fleet uses, plus any bottleneck that appears only in a larger fleet.
 */
function listResourceIds(gaugesAt: GaugeReader, {currentClusters, byResource}: KnownCapacities): string[] {
  const current = gaugesAt(currentClusters);
  const bottlenecks = [...byResource.values()]
    .flatMap((maxClusters) => gaugesAt(maxClusters + 1))
    .filter(({id}) => byResource.has(id));
  return [...new Set([...current, ...bottlenecks].map(({id}) => id))];
}

function findShortGauge(gauges: readonly ResourceUsageAndCapacity[], id: string): ResourceUsageAndCapacity | undefined {
  return gauges.find((gauge) => gauge.id === id && gauge.isExceeded);
}

/** Finds how many workload clusters each scaling limit allows if no management clusters are added. */
function measureLimits(
  {months, catalog}: GrowthForecast,
  template: Scenario,
  known: KnownCapacities
): ResourceCapacity[] {
  const management = getInitialManagementClusters((months[0] as GrowthForecastMonth).plan, catalog);
  const allGaugesAt = memoize((clusters: number) =>
    measureScalingLimitUsage(
      planWithFixedManagementClusterCount(management, scaleScenarioToClusterCount(template, clusters), catalog),
      catalog,
      true
    )
  );

  // A search checks only its own limit, and most limits do not need node sizes.
  const fixed: Scenario = {...template, layout: management.layout, managementClusters: management.clusters};
  const placeFleet = memoize((clusters: number) =>
    sizeAllManagementClusters(
      createSizingContext(completeScenario(scaleScenarioToClusterCount(fixed, clusters), catalog), catalog)
    )
  );

  return listResourceIds(allGaugesAt, known).map((id) => {
    const gaugesAt = memoize((clusters: number) => measureOneScalingLimit(id, placeFleet(clusters)));
    return {
      id,
      gaugesAt,
      maxClusters: known.byResource.get(id) ?? findLimitCapacity(gaugesAt, id, known.currentClusters)
    };
  });
}

/**
 * Finds how many workload clusters one limit allows. The search starts from a linear extrapolation of the limit's
 * usage, which is close because usage grows almost linearly with the cluster count.
 */
function findLimitCapacity(gaugesAt: GaugeReader, id: string, currentClusters: number): number {
  const exceedsAt = (clusters: number) => findShortGauge(gaugesAt(clusters), id) !== undefined;
  if (exceedsAt(currentClusters)) return findCapacityByExponentialSearch(exceedsAt, {fits: 0, guess: 1, firstStep: 1});

  const pointAt = (clusters: number) => {
    const {used = 0, capacity = 1} = gaugesAt(clusters).find((gauge) => gauge.id === id) ?? {};
    return {clusters, ratio: used / capacity};
  };
  const extrapolateThrough = (clusters: number) =>
    Math.max(1, Math.floor(extrapolateToFullUtilization(pointAt(currentClusters), pointAt(clusters))));

  // Estimate from a distant sample, which is a smaller fleet if a larger one cannot be planned. Then refine once.
  const largerSample = SLOPE_SAMPLE_FACTOR * currentClusters;
  const estimate = extrapolateThrough(
    largerSample < MAX_WORKLOAD_CLUSTERS ? largerSample : Math.floor(currentClusters / 2)
  );
  const isFinal = estimate === currentClusters || (estimate === MAX_WORKLOAD_CLUSTERS && !exceedsAt(estimate));
  const guess = isFinal ? estimate : extrapolateThrough(estimate);

  return findCapacityByExponentialSearch(exceedsAt, {fits: currentClusters, guess, firstStep: 1});
}

/** Finds how many workload clusters each hardware resource or provider quota supports. */
function measureHardware(
  {gaugesAt, maxClusters: fits}: CapacityAtForecastStart,
  known: KnownCapacities
): ResourceCapacity[] {
  const {currentClusters, managementCapacity, byResource} = known;
  const runsOutBeforeManagement = fits < managementCapacity;

  return listResourceIds(gaugesAt, known).flatMap((id) => {
    const knownCapacity = byResource.get(id);
    const exceedsAt = (clusters: number) => findShortGauge(gaugesAt(clusters), id) !== undefined;

    // A new management cluster needs more nodes however full the existing ones are. A tier's nodes therefore get a row
    // only if they run out while the management clusters still have capacity.
    if (id.startsWith("machines/") && knownCapacity === undefined) {
      if (!runsOutBeforeManagement || !exceedsAt(Math.max(managementCapacity, currentClusters))) return [];
    }

    const guess = runsOutBeforeManagement && exceedsAt(managementCapacity) ? managementCapacity : fits + 1;
    const firstStep = Math.ceil(HARDWARE_STEP_FRACTION * fits) + 1;
    return {
      id,
      gaugesAt,
      maxClusters: knownCapacity ?? findCapacityByExponentialSearch(exceedsAt, {fits, guess, firstStep})
    };
  });
}

/**
 * Builds the table row that shows a resource's usage and when it runs out. For a resource that is measured per region,
 * the row shows the region that runs out first.
 */
function buildRow({id, gaugesAt, maxClusters}: ResourceCapacity, forecast: GrowthForecast): ResourceHeadroomRow {
  const {months, catalog} = forecast;
  const {causesShortageIn} = getFleetCapacityCalculator(forecast);
  const hasForecast = months.length > 1;
  const hasCeiling = maxClusters < MAX_WORKLOAD_CLUSTERS;

  const shortScope = hasCeiling ? findShortGauge(gaugesAt(maxClusters + 1), id)?.scope : undefined;
  const gaugeAt = (clusters: number) => {
    const gauges = gaugesAt(clusters).filter((gauge) => gauge.id === id);
    return gauges.find(({scope}) => scope === shortScope) ?? gauges[0];
  };

  // A resource that the current fleet does not use yet is described by its gauge at the ceiling.
  const current = gaugeAt(months[0]?.fleet.clusters ?? 1) ?? {
    ...(gaugeAt(maxClusters + 1) as ResourceUsageAndCapacity),
    used: 0
  };
  const {kind, params, unit, used, capacity} = current;
  const isExceededIn = ({fleet}: GrowthForecastMonth) =>
    fleet.clusters > maxClusters || (fleet.month > 0 && causesShortageIn(current, fleet.month));

  return {
    id,
    name: toSentenceCase(formatMessage(catalog, `room/${kind}`, params)),
    note: formatMessage(catalog, `room-note/${kind}`, params),
    unit,
    used,
    capacity: capacity ?? gaugeAt(Math.max(1, maxClusters))?.used ?? used,
    later: hasForecast ? (gaugeAt(months.at(-1)?.fleet.clusters ?? 1)?.used ?? 0) : null,
    clusters: hasCeiling ? maxClusters : null,
    runsOut: hasForecast ? (months.find(isExceededIn)?.fleet.date ?? null) : null
  };
}

/** The display text of each column in a table row that shows a resource's usage and when it runs out. */
export interface FormattedResourceHeadroomRow {
  /** The current usage and the capacity, such as "12 of 64 GiB". */
  readonly now: string;
  /** The usage at the planning horizon. It is empty if there is no forecast. */
  readonly later: string;
  /** The number of workload clusters that the resource supports. */
  readonly enough: string;
  /** The month in which the resource runs out. It is empty if the resource lasts through the forecast. */
  readonly until: string;
}

/** Formats a resource's usage, its capacity in workload clusters and the month in which it runs out as table cells. */
export function formatResourceHeadroomRow({
  id,
  used,
  capacity,
  later,
  unit,
  clusters,
  runsOut
}: ResourceHeadroomRow): FormattedResourceHeadroomRow {
  const formatWithUnit = (value: number) => formatQuantity(value, unit, formatUsageOrCapacityNumber);
  const isHardware = /^(?:hosts|machines)\//.test(id);
  const runsOutText = runsOut === null ? "" : `${isHardware ? "full" : "reached"} in ${formatForecastDate(runsOut)}`;

  return {
    now:
      used > capacity
        ? `${formatWithUnit(used)} needed, ${formatWithUnit(capacity)} usable`
        : `${formatUsageOrCapacityNumber(used)} of ${formatWithUnit(capacity)}`,
    later: later === null ? "" : formatWithUnit(later),
    enough:
      clusters === null ? `over ${formatCount(MAX_WORKLOAD_CLUSTERS, "clusters")}` : formatCount(clusters, "clusters"),
    until: used > capacity ? "over capacity now" : runsOutText
  };
}
