import {ascending, least} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import {memoize} from "../../engine/memoize.js";
import {defineLazyProperties, lazy} from "../../engine/value.js";
import {formatMessage} from "../../model/messages.js";
import {bisectFirst} from "../../plan/capacity.js";
import type {Plan} from "../../plan/plan.js";
import {fields, type Scenario} from "../../scenario/fields.js";
import {scaleScenario} from "../../sizing/placement/placement.js";
import {formatNumber, formatQuantity, formatShort} from "../../text/format.js";
import {scenarioAt} from "../fleet.js";
import type {GrowthForecast} from "../forecast.js";
import type {GrowthMonth} from "../inventory.js";
import {tierOfRole} from "./gauges.js";
import {type InstalledCapacity, type SupplyKind, suppliesOf, supplyKinds} from "./installed-capacity.js";

export interface CapacityCeiling {
  readonly kind: SupplyKind;
  /** The most clusters that there is room for. */
  readonly clusters: number;
  /** The id of the row that runs out. */
  readonly reason: string;
  /** "memory runs out". */
  readonly lack: string;
  /** What one cluster more takes, where figures tell it: "109 clusters take 280 GiB, and there are 256 GiB." */
  readonly detail: string;
}

/** A month in which the fleet has more clusters than there is room for, unless something is done. */
export interface Shortage extends CapacityCeiling {
  readonly month: number;
  readonly date: string;
}

export const MAX_CLUSTERS = fields.clusters.max;

/** Holds the bottleneck names separately, because a `CapacityCeiling` is part of the released JSON. */
const bottlenecks = new WeakMap<CapacityCeiling, () => string>();

/** Returns the resource that limits capacity as a noun phrase, such as "platform worker CPU". */
export function getBottleneck(end: CapacityCeiling): string | undefined {
  return bottlenecks.get(end)?.();
}

/** Each end is searched for by plans, when somebody asks, and once. */
export const createHeadroomSearch = memoize(searchRoom);

function searchRoom(ahead: GrowthForecast) {
  const {months, catalog} = ahead;
  const supplies = suppliesOf(ahead, catalog);
  const {isShort, monthsOf, lastOf, planOf, likeOf} = searches(ahead, supplies);
  const standing = (kind: SupplyKind, at: number) =>
    supplies[kind].findLast(({month}) => month <= at) as InstalledCapacity;
  const endOf = (kind: SupplyKind, at: number, month: GrowthMonth, known?: number): CapacityCeiling => {
    const [supply, like] = [standing(kind, at), likeOf(month)];
    const clusters = known ?? lastOf(supply, like);
    const over = () => (clusters ? planOf(like, clusters + 1) : month.plan);
    const why = lazy(() => reasonOf(supply, planOf(like, Math.max(1, clusters)), over(), catalog));
    const end = defineLazyProperties(
      {kind, clusters},
      {reason: () => why().reason, lack: () => why().lack, detail: () => why().detail}
    );
    bottlenecks.set(end, () => why().bottleneck);
    return end;
  };
  /** The least that there is room for among fleets like that of a month, with what stands at some time. */
  const leastIn = (at: number, month: GrowthMonth) =>
    supplyKinds.reduce<{kind?: SupplyKind; clusters: number}>(
      (found, kind) => {
        const [supply, like] = [standing(kind, at), likeOf(month)];
        const isFar = kind === "limits" && found.kind && !isShort(supply, like, Math.max(1, found.clusters));
        const clusters = isFar || monthsOf(supply, like).fits >= found.clusters ? MAX_CLUSTERS : lastOf(supply, like);
        if (clusters < found.clusters) return {kind, clusters};
        // hardware that is enough for more management clusters may be too little for fewer that are full
        const [now, isOver] = [month.fleet.clusters, (count: number) => isShort(supply, like, count)];
        const isBetween =
          kind === "hardware" && found.kind && found.clusters > now && isOver(found.clusters) && !isOver(now);
        return isBetween ? {kind, clusters: bisectFirst(now, found.clusters, isOver) - 1} : found;
      },
      {clusters: MAX_CLUSTERS}
    );
  const shortagesIn = memoize((index: number): Shortage[] => {
    const [before, month] = [months[index - 1], months[index] as GrowthMonth];
    const found = supplyKinds.flatMap((kind) => {
      const supply = standing(kind, index - 1);
      const isOver = (one: GrowthMonth) => isShort(supply, likeOf(one), one.fleet.clusters);
      const isNew = supply !== standing(kind, index) || !before || !isOver(before);
      if (!isNew || !isOver(month)) return [];
      const end = endOf(kind, index - 1, month);
      return end.clusters < month.fleet.clusters ? Object.assign(end, {month: index, date: month.fleet.date}) : [];
    });
    return found.sort((a, b) => a.clusters - b.clusters);
  });
  const start = months[0] as GrowthMonth;
  const end = lazy(() => {
    const {kind, clusters} = leastIn(-1, start);
    return kind && endOf(kind, -1, start, clusters);
  });
  return {
    supplies,
    /** Where the room of the start ends; undefined where it is enough for all that can be planned. */
    end,
    /** Of a month, the first to run out first. */
    shortagesIn,
    /** For how many clusters there is room in a month, once all that is due by then is done; null for all that can be planned. */
    clustersIn: (index: number) => orNull(leastIn(index, months[index] as GrowthMonth).clusters),
    /** What stands of a kind before the start, read for so many clusters like those of the start, and where it ends. */
    atStart: (kind: SupplyKind) => ({
      gauges: memoize((clusters: number) => standing(kind, -1).gauges(planOf(likeOf(start), clusters))),
      last: lastOf(standing(kind, -1), likeOf(start)),
      reason: () => endOf(kind, -1, start).reason
    }),
    like: likeOf(start)
  };
}

export const orNull = (clusters: number) => (clusters < MAX_CLUSTERS ? clusters : null);
/** Searches among fleets that are alike, which remember what they found. */
function searches(
  {growth: {scenario}, months, planOf: planFor}: GrowthForecast,
  supplies: Record<SupplyKind, InstalledCapacity[]>
) {
  /** Where machines do not follow the clusters, the fleet of each month is like no other. */
  const likeOf = memoize(
    ({fleet}: GrowthMonth): Scenario =>
      scaleScenario(scenario, fleet.clusters).machines === fleet.machines ? scenario : scenarioAt(scenario, fleet)
  );
  const planOf = (like: Scenario, clusters: number) => planFor(scaleScenario(like, clusters));
  const isShort = memoize((supply: InstalledCapacity, like: Scenario, clusters: number) =>
    supply.isShort(planOf(like, clusters))
  );
  /** The largest fleet of the months that a supply is enough for, and the next one until another takes its place. */
  const monthsOf = memoize((supply: InstalledCapacity, like: Scenario) => {
    const [next = months.length] = Object.values(supplies).flatMap(
      (all) => all[all.indexOf(supply) + 1 || -1]?.month ?? []
    );
    const served = months.slice(Math.max(0, supply.month), next + 1).filter((month) => likeOf(month) === like);
    const known = served.map(({fleet}) => fleet.clusters).sort(ascending);
    const fits = known.findLast((clusters) => !isShort(supply, like, clusters)) ?? 0;
    return {fits, over: known.find((clusters) => clusters > fits)};
  });
  const lastOf = memoize((supply: InstalledCapacity, like: Scenario): number => {
    const {fits, over} = monthsOf(supply, like);
    const isOver = (clusters: number) => isShort(supply, like, clusters);
    if (over !== undefined) {
      // most hardware ends where the management clusters of the same month do, whose plans need no prices
      const same =
        supplies.hardware.includes(supply) && supplies.management.find((one) => monthsOf(one, like).over === over);
      const guess = same ? lastOf(same, like) : over;
      return guess >= fits && guess < over && !isOver(guess) && isOver(guess + 1)
        ? guess
        : bisectFirst(fits, over, isOver) - 1;
    }
    // more management clusters may fit again where fewer did not
    const management = supplies.management.at(-1) as InstalledCapacity;
    const full = supplies.management.includes(supply) ? MAX_CLUSTERS : lastOf(management, like);
    if (fits < full && full < MAX_CLUSTERS && isOver(full)) return bisectFirst(fits, full, isOver) - 1;
    return findMaxClusters(isOver, fits, Math.ceil(1.25 * fits), Math.ceil(fits / 2) + 1);
  });
  return {likeOf, planOf, isShort, monthsOf, lastOf};
}

/** The most clusters that fit, from a number that does on: by steps that grow from a guess, and then by halves. */
export function findMaxClusters(
  isOver: (clusters: number) => boolean,
  known: number,
  guess: number,
  first: number
): number {
  let [fits, over] = [known, MAX_CLUSTERS + 1];
  for (
    let [at, step] = [Math.min(MAX_CLUSTERS, Math.max(known + 1, guess)), first];
    fits < at && at < over;
    step *= 4
  ) {
    if (isOver(at)) [over, at] = [at, at - step];
    else [fits, at] = [at, Math.min(MAX_CLUSTERS, at + step)];
  }
  return bisectFirst(fits, over, isOver) - 1;
}

/** The fullest of what is short with one cluster more than there is room for. */
function reasonOf(
  supply: InstalledCapacity,
  fitting: Plan,
  over: Plan,
  catalog: Catalog
): Pick<CapacityCeiling, "reason" | "lack" | "detail"> & {readonly bottleneck: string} {
  const short = supply.gauges(over).filter(({isShort}) => isShort);
  const gauge = least(short, ({used, capacity}) => (used ? (capacity ?? used) / used : 1));
  if (!gauge) throw new Error(`${over.scenario.clusters} clusters exceed capacity, but no bottleneck was found`);
  const {id, kind, words, unit, used, capacity = used} = gauge;
  const tiers = ({bill}: Plan) => bill.map(({role}) => tierOfRole(role));
  const own =
    kind === "hosts" || kind === "machines" ? tiers(over).find((one) => !tiers(fitting).includes(one)) : undefined;
  const [takes, has] = [used, capacity].map((amount) => formatQuantity(amount, unit, formatAmount));
  return {
    reason: id,
    bottleneck: formatMessage(catalog, `room/${kind}`, words),
    lack: formatMessage(catalog, `room-lack/${kind}`, words),
    detail: formatMessage(catalog, "room-detail", {
      ...{clusters: over.scenario.clusters, takes, has},
      own: own && formatMessage(catalog, "machines/own", {[own]: true}),
      isOver: kind !== "limit" && used > capacity && takes !== has,
      hasGaps: kind === "hosts" && used <= capacity
    }).trim()
  };
}

export const formatAmount = (value: number) => (value < 100 ? formatShort(value) : formatNumber(Math.round(value)));
