// Follows capacity through a forecast: how many workload clusters fit in each month, and when the fleet would outgrow
// what has been ordered. Every search plans several fleets, so results are computed on first use and cached.

import {difference, greatest, min, sort} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {defineLazyProperties} from "../../common/engine/value.js";
import {formatQuantity} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getFleetSize, listRows, normalizeFleet} from "../../inputs/scenario/fleet/normalize.js";
import {getBomTierContainingRole} from "../../inputs/tiers/registry.js";
import {countClustersIn} from "../../model/base/region-profiles.js";
import {type Design, isOwnedPool, listClusters} from "../../model/design/design.js";
import type {RegionHosts} from "../../model/design/hosts.js";
import {MAX_WORKLOAD_CLUSTERS} from "../../model/fleet/capacity-search.js";
import {type FleetSize, withFleetSize} from "../../model/fleet/projection.js";
import {scaleFleetToClusterCount, scaleScenarioToClusterCount} from "../../model/placement/fleet-scaling.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {isSizedForGrowth} from "../../model/plan/bom-plan.js";
import {keepBucket, scaleBucket} from "../../model/plan/bucket-fill.js";
import {type Capacity, type Ceiling, findCapacity, getCapacity as getPlanCapacity} from "../../model/plan/capacity.js";
import {hasOwnedPools} from "../../model/plan/existing-design.js";
import type {Period} from "../../model/plan/periods.js";
import {
  findEtcdQuotaThreshold,
  isExhausted,
  listResourceUses,
  type ResourceKind,
  resourceKinds
} from "../../model/plan/resource-uses.js";
import {findInstalled, hasFlexiblePools, listChoices, listNodes, runsOnKnownHosts} from "../../model/plan/stock.js";
import type {Plan} from "../../model/plan/values.js";
import {formatUsageOrCapacityNumber, readResource} from "../../notices/resources.js";
import {findMeasuredQuotaFleet} from "./etcd-quota.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {coversGrowth} from "./orders/schedule.js";

/** The largest fleet that fits, and the resource that runs out next. */
export interface MaxSupportedFleet {
  readonly kind: ResourceKind;
  /** The largest number of workload clusters that fits. */
  readonly clusters: number;
  /** The ID of the resource or limit that runs out. */
  readonly reason: string;
  /** A clause that names what runs out, such as "memory runs out". */
  readonly lack: string;
  /** A sentence that compares the capacity with the demand at `clusters + 1`, or "" if there are no numbers. */
  readonly detail: string;
}

/** A month in which the fleet exceeds capacity unless something is bought or changed. */
export interface CapacityShortage extends MaxSupportedFleet {
  readonly month: number;
  readonly date: string;
  /** It is present if the date follows from the resource's measured growth, and not from the fleet's size. */
  readonly isMeasured?: true;
}

export interface Runway {
  /** The capacity of what is installed or, in a new plan, of the first order. */
  readonly initial: Capacity;
  /** Returns the same hardware's capacity for fleets with a month's machines per cluster. */
  readonly initialIn: (month: number) => Capacity;
  /** The shortages by month, and within a month by the number of workload clusters. */
  readonly shortages: readonly CapacityShortage[];
  /** Returns the month of the first shortage, or `undefined` if there is none. It searches only the first hardware. */
  readonly findFirstMonth: () => number | undefined;
  /** Returns the start of `shortages`, through a month. It does not search the later months. */
  readonly listThrough: (month: number) => readonly CapacityShortage[];
  /** Returns the shortages that a month's order prevents. They can be in any month of its period. */
  readonly listPrevented: (month: number) => readonly CapacityShortage[];
  /** Returns how many workload clusters fit after a month's order, or `null` if any fleet does. */
  readonly capacityIn: (month: number) => number | null;
}

/** Consecutive periods whose fixed hardware is the same, or what the user has before the first order. */
interface Stage {
  readonly start: number;
  /** The month of the order that ends the stage, or the month after the horizon. */
  readonly end: number;
  /** The kinds of capacity that this order adds. */
  readonly addedKinds: readonly ResourceKind[];
  /** Returns the capacity for fleets with a month's machines per cluster. */
  readonly getCapacity: (month: GrowthForecastMonth) => Capacity;
}

/** These are raised once and for good, in the first month that exceeds them. */
const quotaKinds: readonly ResourceKind[] = ["quota", "account"];

/** Returns the runway of the hardware as it is. Only on servers and listed hosts can VMs be added without an order. */
export const getRunway = memoize(
  (forecast: GrowthForecast): Runway => createRunway(forecast, !runsOnKnownHosts(forecast.current))
);

/**
 * Returns the runway of the BOM's hardware. It differs from `getRunway()` if the BOM includes an order that is due, or
 * has less than the first order.
 */
export const getBomRunway = memoize((forecast: GrowthForecast): Runway => {
  const {current, plan, bomPlan, stock, periods} = forecast;
  const keepsPools = !runsOnKnownHosts(current);
  const isOwned = stock.isBuilt || stock.isShort;
  if (keepsPools && coversGrowth(forecast) && (!stock.isBuilt || stock.isShort))
    return createRunway(forecast, true, [{start: 0, plan, design: plan.design}, ...periods]);

  const includesOrder = stock.isShort || isSizedForGrowth(bomPlan);
  return isOwned && includesOrder ? createRunway(forecast, keepsPools, periods) : getRunway(forecast);
});

/** Returns the runway if automatic pools are enlarged as needed, on any infrastructure. */
export const getElasticRunway = memoize(
  (forecast: GrowthForecast): Runway =>
    runsOnKnownHosts(forecast.current) ? getRunway(forecast) : createRunway(forecast, false)
);

function createRunway(forecast: GrowthForecast, keepsPools: boolean, hardware = listHardware(forecast)): Runway {
  const {months} = forecast;
  const stages = listStages(hardware, forecast, keepsPools);

  // A stage has no shortage before its start, so only the stages that start by a month are searched for it.
  const found: Found[] = [];
  let searched = 0;
  const searchThrough = (month: number) => {
    for (; searched < stages.length && (stages[searched] as Stage).start <= month; searched++)
      found.push(...findShortages(stages[searched] as Stage, searched === 0, found, forecast));
    return sort(
      found,
      ({shortage}) => shortage.month,
      ({shortage}) => shortage.clusters
    );
  };
  const listThrough = (month: number) =>
    searchThrough(month).flatMap(({shortage, isReached}) => (isReached && shortage.month <= month ? shortage : []));

  const initialIn = (month: number) => (stages[0] as Stage).getCapacity(months[month] as GrowthForecastMonth);

  const runway = {
    initial: initialIn(0),
    initialIn,
    findFirstMonth: () => findFirstShortageMonth(stages[0] as Stage, forecast),
    listThrough,
    listPrevented: (month: number) =>
      searchThrough(Math.max(0, month - 1)).flatMap(({shortage, orderMonth}) => (orderMonth === month ? shortage : [])),
    capacityIn(index: number) {
      const isRaised = (kind: ResourceKind) =>
        quotaKinds.includes(kind) &&
        searchThrough(index).some(({shortage}) => shortage.kind === kind && shortage.month <= index);
      const stage = stages.find(({end}) => index < end) as Stage;
      const {clusters} = stage
        .getCapacity(months[index] as GrowthForecastMonth)
        .within(resourceKinds.filter((kind) => !isRaised(kind)));
      return clusters < MAX_WORKLOAD_CLUSTERS ? clusters : null;
    }
  };
  return defineLazyProperties(runway, {shortages: () => listThrough(months.length - 1)});
}

/**
 * Lists the regions whose clusters the user's hardware cannot manage, because it has no management cluster there. Its
 * capacity is then the few clusters that round to none in those regions, which is no use to a reader.
 */
export function listMissingRegions(forecast: GrowthForecast): string[] {
  const {current} = forecast;
  const installed = findInstalled(current);
  if (!installed) return [];

  const listRegions = ({design}: Plan) => listClusters(design).map(({region}) => region);
  const missing = [...difference(listRegions(current), listRegions(installed))];
  if (!missing.length) return [];

  const {clusters, bottleneck} = getRunway(forecast).initial.within();
  const {approved, regions} = current.scenario;
  const fitted = Math.min(current.scenario.clusters, approved?.clusters[0] ?? regions.length);
  return bottleneck?.kind === "management" && clusters < fitted ? missing : [];
}

/** Returns whether a later fleet is today's fleet scaled to another number of clusters. */
export const keepsMachinesPerCluster = ({clusters, machines}: FleetSize, today: Scenario): boolean =>
  scaleScenarioToClusterCount(today, clusters).machines === machines;

/**
 * Returns the capacity of a BOM's pools. Like the runway, it scales today's fleet table, because the first order's rows
 * are already rounded to whole clusters.
 */
export function getPoolCapacity({inputs, ordered}: BomPlan): Capacity {
  const keepsMix = keepsMachinesPerCluster(ordered.scenario, inputs) && keepsRegions(ordered.scenario, inputs);
  if (listRows(inputs).length === 1 || !keepsMix) return getPlanCapacity(ordered);
  return findCapacity(ordered, {scale: (clusters) => scaleScenarioToClusterCount(inputs, clusters)});
}

/** Returns whether a later fleet has the regional counts of today's fleet at its size, apart from rounding. */
function keepsRegions(later: FleetSize, today: Scenario): boolean {
  if (today.regions.length < 2 || !today.profileGrowth.length) return true;
  const fleet = normalizeFleet({...today, ...getFleetSize(later)});
  const scaled = normalizeFleet(scaleScenarioToClusterCount(today, later.clusters));
  return today.regions.every(
    (region) => Math.abs(countClustersIn(region, fleet) - countClustersIn(region, scaled)) <= 1
  );
}

/**
 * Returns the largest fleet that fits, if only some of its profiles have grown. Otherwise that fleet has today's mix, and
 * the result is `undefined`.
 */
export function findMixAtCapacity(capacity: Capacity, today: Scenario): FleetSize | undefined {
  const {clusters} = capacity.within();
  const hasOtherMix = today.profileGrowth.length > 0 && clusters > today.clusters && clusters < MAX_WORKLOAD_CLUSTERS;
  return hasOtherMix ? scaleFleetToClusterCount(today, clusters) : undefined;
}

type Hardware = Pick<Period, "start" | "plan" | "design">;

/** Lists what the user has, if anything, and then the hardware of each period. */
function listHardware({current, stock, periods}: GrowthForecast): readonly [Hardware, ...Hardware[]] {
  const installed = findInstalled(current) ?? current;
  const opening = {start: 0, plan: installed, design: {...installed.design, hosts: stock.hosts}};
  return stock.isBuilt || stock.isShort ? [opening, ...periods] : periods;
}

function listStages(
  [first, ...later]: readonly [Hardware, ...Hardware[]],
  {current, stock, months, growth}: GrowthForecast,
  keepsPools: boolean
): Stage[] {
  // All months share one scenario to scale, unless machines grow at a different rate than clusters.
  const getTemplate = memoize(({fleet}: GrowthForecastMonth) =>
    keepsMachinesPerCluster(fleet, growth.scenario) && keepsRegions(fleet, growth.scenario)
      ? growth.scenario
      : withFleetSize(growth.scenario, fleet)
  );

  const stages: Stage[] = [];
  let held = first;
  for (const next of [...later, undefined]) {
    const {plan, design} = held;
    const isFixed = keepsPools && (stages.length > 0 || !hasFlexiblePools(current));
    const addedKinds = next ? listChangedKinds(design, next.design, isFixed) : [];
    held = next ?? held;
    if (next && !addedKinds.length) continue;

    const end = next?.start ?? months.length;
    const findFor = memoize((template: Scenario) =>
      findCapacity(plan, {
        keepsPools: isFixed,
        hosts: isFixed && !stock.isShort ? [] : design.hosts,
        scale: (clusters) => scaleScenarioToClusterCount(template, clusters),
        guess: next?.plan.scenario.clusters,
        // Just above the fleet that first needs Thanos Receive, its few large pods may not fit on running workers.
        probe: plan.scenario.centraliseMetrics && hasOwnedPools(plan) ? months[end + 1]?.fleet.clusters : undefined,
        bucket: isFixed ? keepBucket(plan) : scaleBucket(plan)
      })
    );
    stages.push({start: stages.at(-1)?.end ?? 0, end, addedKinds, getCapacity: (month) => findFor(getTemplate(month))});
  }
  return stages;
}

/** Lists the kinds of fixed capacity in which two designs differ. */
function listChangedKinds(before: Design, after: Design, keepsPools: boolean): ResourceKind[] {
  const describeHosts = (hosts: RegionHosts) =>
    hosts.kind === "servers" ? hosts : {...hosts, objectTB: 0, diskGiB: 0};
  const descriptions: readonly [ResourceKind, (design: Design) => unknown][] = [
    ["management", (design) => listClusters(design).map(({region, retained}) => [region, retained])],
    [
      "hardware",
      (design) => [listNodes(design, (pool) => keepsPools || isOwnedPool(pool)), design.hosts.map(describeHosts)]
    ],
    ["objects", ({hosts}) => hosts.flatMap(({kind, objectTB}) => (kind === "listed" && objectTB) || [])]
  ];
  const enlargesChoice = listChoices(before).length > 0 && !isSameData(listChoices(before), listChoices(after));
  return descriptions.flatMap(([kind, describe]) =>
    (kind === "hardware" && enlargesChoice) || !isSameData(describe(before), describe(after)) ? kind : []
  );
}

interface Found {
  readonly shortage: CapacityShortage;
  /** The month of the order that prevents the shortage, or `undefined` if none does. */
  readonly orderMonth: number | undefined;
  /** It is false if something else runs out earlier, and the same order adds both. */
  readonly isReached: boolean;
}

/** The capacity of the first hardware is already known, unless a month has other machines per cluster. */
function findFirstShortageMonth({getCapacity}: Stage, forecast: GrowthForecast): number | undefined {
  const {months, current} = forecast;
  const initial = getCapacity(months[0] as GrowthForecastMonth);
  function isShort(month: GrowthForecastMonth): boolean {
    const capacity = getCapacity(month);
    const {clusters} = month.fleet;
    const isExceeded = (kind: ResourceKind) =>
      listResourceUses(capacity.planAt(clusters, kind), kind).some(isExhausted);
    return (capacity === initial || resourceKinds.some(isExceeded)) && clusters > capacity.within().clusters;
  }

  const largest = findLargestMonth(months);
  const outgrown = largest && isShort(largest) ? months.find(isShort)?.fleet.month : undefined;
  const measured = findEtcdQuotaThreshold(current) ? findMeasuredQuotaFleet(forecast)?.month : undefined;
  return min([outgrown, measured], (month) => month);
}

const findLargestMonth = (months: readonly GrowthForecastMonth[]): GrowthForecastMonth | undefined =>
  greatest(months, (a, b) => a.fleet.machines - b.fleet.machines || a.fleet.clusters - b.fleet.clusters);

function findShortages(stage: Stage, isFirst: boolean, earlier: readonly Found[], forecast: GrowthForecast): Found[] {
  const {months, catalog} = forecast;
  const {start, end, addedKinds, getCapacity} = stage;
  const isExceededIn = (month: GrowthForecastMonth, kind: ResourceKind) =>
    listResourceUses(getCapacity(month).planAt(month.fleet.clusters, kind), kind).some(isExhausted);
  const getCeiling = (month: GrowthForecastMonth, kind: ResourceKind) => {
    const overall = getCapacity(month).within();
    return overall.bottleneck?.kind === kind ? overall : getCapacity(month).within([kind]);
  };

  const byFleet = resourceKinds.flatMap((kind): Found | [] => {
    // An order prevents the shortages of its whole period. The first stage gives the runway, however long that is.
    const isAdded = addedKinds.includes(kind);
    const isHeadline = isFirst && getCapacity(months[0] as GrowthForecastMonth).within().bottleneck?.kind === kind;
    const candidates = months.slice(
      start,
      isHeadline ? undefined : isAdded ? (months[end]?.period.end ?? end) + 1 : end
    );
    const largest = findLargestMonth(candidates);
    const last = earlier.findLast(({shortage}) => shortage.kind === kind);
    if (!largest || (last && quotaKinds.includes(kind)) || !(isHeadline || isExceededIn(largest, kind))) return [];

    const month = candidates.find(
      (candidate) =>
        (getCapacity(candidate) === getCapacity(largest) || isExceededIn(candidate, kind)) &&
        candidate.fleet.clusters > getCeiling(candidate, kind).clusters
    );
    if (!month || (last && last.orderMonth === undefined && month.fleet.month === start)) return [];

    const fleet = describeCeiling(getCeiling(month, kind), getCapacity(month), catalog, month.fleet.clusters);
    if (!fleet) return [];
    const isPrevented = isAdded || (month.fleet.month >= end && (kind === "hardware" || kind === "management"));
    return {
      shortage: {...fleet, month: month.fleet.month, date: month.fleet.date},
      orderMonth: isPrevented ? end : undefined,
      isReached: true
    };
  });

  const found = earlier.some(isQuota) ? byFleet : applyMeasuredGrowth(byFleet, end, forecast);
  const [due] = sort(found.flatMap(({shortage, orderMonth}) => (orderMonth === undefined ? [] : shortage.month)));
  return found.map((entry) => ({...entry, isReached: entry.orderMonth === undefined || entry.shortage.month === due}));
}

const isQuota = ({shortage}: Found): boolean => shortage.kind === "quota";

/** Moves up the etcd quota's shortage, or adds it to a stage that ends in the month `end`, if etcd outgrows the model. */
function applyMeasuredGrowth(found: Found[], end: number, forecast: GrowthForecast): Found[] {
  const {current, catalog} = forecast;
  // A shortage leads to an action, and there is none unless the plan recommends a larger quota.
  const fleet = findEtcdQuotaThreshold(current) && findMeasuredQuotaFleet(forecast);
  if (!fleet || fleet.month >= (found.find(isQuota)?.shortage.month ?? end)) return found;

  const shortage: CapacityShortage = {
    kind: "quota",
    reason: "etcd-db",
    lack: formatMessage(catalog, "room-lack/quota"),
    detail: "",
    clusters: fleet.clusters,
    month: fleet.month,
    date: fleet.date,
    isMeasured: true
  };
  return [...found.filter((entry) => !isQuota(entry)), {shortage, orderMonth: undefined, isReached: true}];
}

/**
 * Describes what runs out beyond a ceiling, or returns `undefined` if nothing does.
 *
 * @param current The size of the fleet. If not even one cluster fits, this fleet's needs are described.
 */
export function describeCeiling(
  {clusters, bottleneck}: Ceiling,
  capacity: Capacity,
  catalog: Catalog,
  current: number
): MaxSupportedFleet | undefined {
  if (!bottleneck) return undefined;
  const {kind, id} = bottleneck;
  const tooMany = clusters ? clusters + 1 : current;
  const exceeding = capacity.planAt(tooMany, kind);
  const {wording, params, unit, used, capacity: available = used} = readResource(bottleneck, exceeding, catalog);
  const newTier = kind === "hardware" && clusters > 0 && findNewTier(capacity.planAt(clusters, kind), exceeding);
  const [takes, has] = [used, available].map((amount) => formatQuantity(amount, unit, formatUsageOrCapacityNumber));

  const detail = formatMessage(catalog, "room-detail", {
    clusters: tooMany,
    takes,
    has,
    own: newTier && formatMessage(catalog, "machines/own", {[newTier]: true}),
    isOver: wording !== "limit" && used > available && takes !== has,
    hasGaps: wording === "hosts" && used <= available
  });
  return {
    kind,
    clusters,
    reason: id,
    lack: formatMessage(catalog, `room-lack/${wording}`, params),
    detail: detail.trim()
  };
}

/** Returns the first BOM tier that has dedicated nodes in the larger plan but not in the smaller. */
function findNewTier(smaller: Plan, larger: Plan): string | undefined {
  const listTiers = ({bill}: Plan) => bill.map(({role}) => getBomTierContainingRole(role).id);
  return listTiers(larger).find((tier) => !listTiers(smaller).includes(tier));
}
