// Follows capacity through a forecast: how many workload clusters fit in each month, and when the fleet would outgrow
// what has been ordered. Every search plans several fleets, so results are computed on first use and cached.

import {greatest, sort} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {defineLazyProperties} from "../../common/engine/value.js";
import {formatQuantity} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getBomTierContainingRole} from "../../inputs/tiers/registry.js";
import {getNodeOrInstanceCount} from "../../model/base/bill.js";
import type {Design} from "../../model/design/design.js";
import {listClusters} from "../../model/design/design.js";
import {MAX_WORKLOAD_CLUSTERS} from "../../model/fleet/capacity-search.js";
import {type FleetSize, withFleetSize} from "../../model/fleet/projection.js";
import {scaleScenarioToClusterCount} from "../../model/placement/placement.js";
import type {Capacity, Ceiling} from "../../model/plan/capacity.js";
import {findCapacity} from "../../model/plan/capacity.js";
import {getInstalledCapacity, listOwnedHosts, planInstalledNodes} from "../../model/plan/existing-design.js";
import type {ResourceKind} from "../../model/plan/resource-uses.js";
import {isExhausted, listResourceUses, resourceKinds} from "../../model/plan/resource-uses.js";
import type {Plan} from "../../model/plan/values.js";
import {formatUsageOrCapacityNumber, readResource} from "../../notices/resources.js";
import {extrapolateBucketContents} from "./bucket-fill.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {MIN_STEP_MONTHS} from "./steps.js";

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
}

export interface Runway {
  /** The capacity of what is installed or, in a new plan, of the first order. */
  readonly initial: Capacity;
  /** The shortages by month, and within a month by the number of workload clusters. */
  readonly shortages: readonly CapacityShortage[];
  /** Returns the start of `shortages`, through a month. It does not search the later months. */
  readonly listThrough: (month: number) => readonly CapacityShortage[];
  /** Returns the shortages that a month's order prevents. They can be later, because a step lasts a quarter. */
  readonly listPrevented: (month: number) => readonly CapacityShortage[];
  /** Returns how many workload clusters fit after a month's order, or `null` if any fleet does. */
  readonly capacityIn: (month: number) => number | null;
}

/** The months between two changes of what is fixed. */
interface Period {
  readonly start: number;
  /** The list is empty if month 0 already adds to what is installed. */
  readonly months: readonly GrowthForecastMonth[];
  /** The first month of the next period, and the kinds of capacity that it adds. */
  readonly next: {readonly month: number; readonly kinds: readonly ResourceKind[]} | undefined;
  /** Returns the capacity for fleets with a month's machines per cluster. */
  readonly getCapacity: (month: GrowthForecastMonth) => Capacity;
}

/** A step can be sized for this many months, so it can prevent a shortage in any of them. */
const LOOKAHEAD_MONTHS = 2 * MIN_STEP_MONTHS;

/** These are raised once and for good, in the first month that exceeds them. */
const quotaKinds: readonly ResourceKind[] = ["quota", "account"];

export const getRunway = memoize((forecast: GrowthForecast): Runway => {
  const {months} = forecast;
  const periods = listPeriods(forecast);

  // A period has no shortage before its start, so only the periods that start by a month are searched for it.
  const found: Found[] = [];
  let searched = 0;
  const searchThrough = (month: number) => {
    for (; searched < periods.length && (periods[searched] as Period).start <= month; searched++)
      found.push(...findShortages(periods[searched] as Period, searched === 0, found, forecast));
    return sort(
      found,
      ({shortage}) => shortage.month,
      ({shortage}) => shortage.clusters
    );
  };
  const listThrough = (month: number) =>
    searchThrough(month).flatMap(({shortage, isReached}) => (isReached && shortage.month <= month ? shortage : []));

  const runway = {
    initial: (periods[0] as Period).getCapacity(months[0] as GrowthForecastMonth),
    listThrough,
    listPrevented: (month: number) =>
      searchThrough(Math.max(0, month - 1)).flatMap(({shortage, orderMonth}) => (orderMonth === month ? shortage : [])),
    capacityIn(index: number) {
      const month = months[index] as GrowthForecastMonth;
      const isRaised = (kind: ResourceKind) =>
        quotaKinds.includes(kind) &&
        searchThrough(index).some(({shortage}) => shortage.kind === kind && shortage.month <= index);
      const period = periods.find((candidate) => candidate.months.includes(month)) as Period;
      const {clusters} = period.getCapacity(month).within(resourceKinds.filter((kind) => !isRaised(kind)));
      return clusters < MAX_WORKLOAD_CLUSTERS ? clusters : null;
    }
  };
  return defineLazyProperties(runway, {shortages: () => listThrough(months.length - 1)});
});

/** Returns whether a later fleet is today's fleet scaled to another number of clusters. */
export const keepsMachinesPerCluster = ({clusters, machines}: FleetSize, today: Scenario): boolean =>
  scaleScenarioToClusterCount(today, clusters).machines === machines;

function listPeriods(forecast: GrowthForecast): Period[] {
  const {months, growth} = forecast;
  const today = (months[0] as GrowthForecastMonth).plan;
  const installedCapacity = getInstalledCapacity(today);
  const installedHosts = listOwnedHosts(today);
  const installed = {...((installedCapacity && planInstalledNodes(today)) || today).design, hosts: installedHosts};
  const hasInstalled = installedCapacity !== undefined || installedHosts.length > 0;

  const changes = months.flatMap(({design, change}, month) => {
    const before = months[month - 1]?.design ?? (hasInstalled ? installed : design);
    const kinds = month && !change && design.hosts === before.hosts ? [] : listChangedKinds(before, design);
    return kinds.length ? {month, kinds} : [];
  });

  // All months share one scenario to scale, unless machines grow at a different rate than clusters.
  const getTemplate = memoize(({fleet}: GrowthForecastMonth) =>
    keepsMachinesPerCluster(fleet, growth.scenario) ? growth.scenario : withFleetSize(growth.scenario, fleet)
  );

  return [undefined, ...changes].map((change, index): Period => {
    const next = changes[index];
    const start = change?.month ?? 0;
    const own = months.slice(start, next?.month);
    const upcoming = next ? months.slice(next.month, next.month + LOOKAHEAD_MONTHS) : [];

    const findFor = memoize((template: Scenario) => {
      if (!change && installedCapacity && template === growth.scenario) return installedCapacity;
      const first = !change && installedCapacity ? planInstalledNodes(today) : own[0]?.plan;
      const similar = own.filter((month) => getTemplate(month) === template);
      const grown = greatest(similar.toReversed(), ({fleet}) => fleet.clusters) ?? own.at(-1);
      return findCapacity(first ?? today, {
        ...(grown && {grown: grown.plan}),
        hosts: grown?.design.hosts ?? installedHosts,
        scale: (clusters) => scaleScenarioToClusterCount(template, clusters),
        guess: greatest(upcoming, ({fleet}) => fleet.clusters)?.fleet.clusters,
        getBucket(clusters) {
          const reached = months.slice(start).find(({fleet}) => fleet.clusters >= clusters);
          return reached
            ? reached.plan.constraints.bucket
            : extrapolateBucketContents((months.at(-1) as GrowthForecastMonth).plan);
        }
      });
    });
    return {start, months: own, next, getCapacity: (month) => findFor(getTemplate(month))};
  });
}

/** Lists the kinds of fixed capacity in which two designs differ. */
function listChangedKinds(before: Design, after: Design): ResourceKind[] {
  const describeChoices = (design: Design) =>
    [...listClusters(design).flatMap(({pools}) => pools), ...design.globalTier].flatMap((pool) => {
      const {count, size, diskGB} = pool.choice ?? {};
      const machines = getNodeOrInstanceCount(pool).plan;
      return pool.choice
        ? [[count && machines, size && [pool.vcpu.plan, pool.memoryGiB.plan], diskGB && pool.storageGB.plan]]
        : [];
    });
  const isListed = after.hosts[0]?.kind === "listed";
  const descriptions: readonly [ResourceKind, (design: Design) => unknown][] = [
    ["management", (design) => listClusters(design).map(({region}) => region)],
    [
      "hardware",
      (design) => [describeChoices(design), design.hosts.map((hosts) => (isListed ? {...hosts, objectTB: 0} : hosts))]
    ],
    ["objects", ({hosts}) => isListed && hosts.flatMap(({objectTB}) => objectTB || [])]
  ];
  return descriptions.flatMap(([kind, describe]) => (isSameData(describe(before), describe(after)) ? [] : kind));
}

interface Found {
  readonly shortage: CapacityShortage;
  /** The month of the order that prevents the shortage, or `undefined` if none does. */
  readonly orderMonth: number | undefined;
  /** It is false if something else runs out earlier, and the same order adds both. */
  readonly isReached: boolean;
}

function findShortages(
  period: Period,
  isFirst: boolean,
  earlier: readonly Found[],
  {months, catalog}: GrowthForecast
): Found[] {
  const {next, getCapacity} = period;
  const isExceededIn = (month: GrowthForecastMonth, kind: ResourceKind) =>
    listResourceUses(getCapacity(month).planAt(month.fleet.clusters, kind), kind).some(isExhausted);
  const getCeiling = (month: GrowthForecastMonth, kind: ResourceKind) => {
    const overall = getCapacity(month).within();
    return overall.bottleneck?.kind === kind ? overall : getCapacity(month).within([kind]);
  };

  const found = resourceKinds.flatMap((kind): Found | [] => {
    const isAdded = next?.kinds.includes(kind) === true;
    // The first period gives the runway, so its bottleneck is reported however early the order is.
    const isHeadline = () =>
      isFirst && getCapacity(months[0] as GrowthForecastMonth).within().bottleneck?.kind === kind;
    const beyond =
      next && (isAdded || isHeadline())
        ? months.slice(next.month, isHeadline() ? undefined : next.month + LOOKAHEAD_MONTHS)
        : [];
    const candidates = [...period.months, ...beyond];
    const largest = greatest(
      candidates,
      (a, b) => a.fleet.machines - b.fleet.machines || a.fleet.clusters - b.fleet.clusters
    );
    const last = earlier.findLast(({shortage}) => shortage.kind === kind);
    if (!largest || (last && quotaKinds.includes(kind)) || !(isHeadline() || isExceededIn(largest, kind))) return [];

    const month = candidates.find(
      (candidate) =>
        (getCapacity(candidate) === getCapacity(largest) || isExceededIn(candidate, kind)) &&
        candidate.fleet.clusters > getCeiling(candidate, kind).clusters
    );
    const isContinued = last && last.orderMonth === undefined && month === period.months[0];
    const fleet =
      month &&
      !isContinued &&
      describeCeiling(getCeiling(month, kind), getCapacity(month), catalog, month.fleet.clusters);
    if (!fleet) return [];
    return {
      shortage: {...fleet, month: month.fleet.month, date: month.fleet.date},
      orderMonth: isAdded ? next?.month : undefined,
      isReached: true
    };
  });

  const [due] = sort(found.flatMap(({shortage, orderMonth}) => (orderMonth === undefined ? [] : shortage.month)));
  return found.map((entry) => ({...entry, isReached: entry.orderMonth === undefined || entry.shortage.month === due}));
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
