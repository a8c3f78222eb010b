import {ascending, least} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {once} from "../model/once.js";
import {say} from "../model/say.js";
import {addLazy, lazy} from "../model/value.js";
import {firstPast} from "../plan/capacity.js";
import type {Plan} from "../plan/plan.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {atClusters} from "../sizing/management.js";
import {formatCount, formatNumber, formatQuantity, formatShort, upperFirst} from "../text/format.js";
import {dateText} from "./dates.js";
import {scenarioAt} from "./fleet.js";
import {type Gauge, limitGauges, tierOfRole} from "./gauges.js";
import {type GrowthAhead, growthOf} from "./growth.js";
import type {GrowthMonth} from "./inventory.js";
import {firstManagement, heldTo, type Supply, type SupplyKind, suppliesOf, supplyKinds} from "./supplies.js";

/** Something that can run out, if nothing is bought or built after the start. */
export interface RoomRow {
  /** "hosts/memoryGiB", "machines/platform", or the id of a limit. */
  readonly id: string;
  readonly name: string;
  /** What its capacity holds for: "with one host down". */
  readonly note: string;
  readonly unit: string;
  readonly used: number;
  readonly capacity: number;
  /** What is used on the day that is planned for; null without such a day. */
  readonly later: number | null;
  /** For how many clusters like those of the fleet it is enough; null for more than can be planned. */
  readonly clusters: number | null;
  /** The first month in which the fleet has more; null where none that is looked ahead to has. */
  readonly runsOut: string | null;
}

/** Where what stands ends, and why. */
export interface RoomEnd {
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
export interface Shortage extends RoomEnd {
  readonly month: number;
  readonly date: string;
}

const MOST = fields.clusters.max;

/** For how many clusters like those of a fleet there is room. */
export interface Room {
  /** The most that there is room for if nothing is bought or built after the start; null for all that can be planned. */
  readonly enough: number | null;
  /** The first to run out stands first. */
  readonly rows: readonly RoomRow[];
  /** With all that is due by each month done. */
  readonly months: readonly {readonly date: string; readonly clusters: number; readonly room: number | null}[];
  /** The first of each month that has one. */
  readonly shortages: readonly Shortage[];
}

export function roomAhead(ahead: GrowthAhead): Room {
  const {end, rows, clustersIn, shortagesIn} = roomOf(ahead);
  return addLazy(
    {},
    {
      enough: () => end()?.clusters ?? null,
      rows,
      months: () => ahead.months.map(({fleet: {month, date, clusters}}) => ({date, clusters, room: clustersIn(month)})),
      shortages: () => ahead.months.flatMap((_, month) => shortagesIn(month).slice(0, 1))
    }
  );
}

/** The room of a fleet as it is. */
export function roomNow(scenario: Scenario, catalog: Catalog): Room {
  return roomAhead(growthOf({...scenario, to: "none", by: "none"}, {horizon: 0}, catalog, ANY_DAY));
}

const ANY_DAY = "2000-01-01";

/** Each end is searched for by plans, when somebody asks, and once. */
export const roomOf = once(searchRoom);

function searchRoom(ahead: GrowthAhead) {
  const {months, catalog} = ahead;
  const supplies = suppliesOf(ahead, catalog);
  const {isShort, lastOf, planOf, likeOf} = searches(ahead, supplies);
  const standing = (kind: SupplyKind, at: number) => supplies[kind].findLast(({month}) => month <= at) as Supply;
  const endOf = (kind: SupplyKind, at: number, month: GrowthMonth): RoomEnd => {
    const [supply, like] = [standing(kind, at), likeOf(month)];
    const clusters = lastOf(supply, like);
    const plans = [planOf(like, Math.max(1, clusters)), clusters ? planOf(like, clusters + 1) : month.plan] as const;
    return {kind, clusters, ...reasonOf(supply, ...plans, catalog)};
  };
  /** The least that there is room for among fleets like that of a month, with what stands at some time. */
  const leastIn = (at: number, month: GrowthMonth) =>
    supplyKinds.reduce<{kind?: SupplyKind; clusters: number}>(
      (found, kind) => {
        const [supply, like] = [standing(kind, at), likeOf(month)];
        const isLess = found.kind ? found.clusters > 0 && isShort(supply, like, found.clusters) : true;
        const clusters = isLess ? lastOf(supply, like) : MOST;
        return clusters < found.clusters ? {kind, clusters} : found;
      },
      {clusters: MOST}
    );
  const shortagesIn = once((index: number): Shortage[] => {
    const [before, month] = [months[index - 1], months[index] as GrowthMonth];
    const found = supplyKinds.flatMap((kind) => {
      const supply = standing(kind, index - 1);
      const isOver = (one: GrowthMonth) => one.fleet.clusters > 0 && isShort(supply, likeOf(one), one.fleet.clusters);
      const isNew = supply !== standing(kind, index) || !before || !isOver(before);
      if (!isNew || !isOver(month)) return [];
      const end = endOf(kind, index - 1, month);
      return end.clusters < month.fleet.clusters ? {...end, month: index, date: month.fleet.date} : [];
    });
    return found.sort((a, b) => a.clusters - b.clusters);
  });
  const start = months[0] as GrowthMonth;
  const end = lazy(() => {
    const {kind} = leastIn(-1, start);
    return kind && endOf(kind, -1, start);
  });
  return {
    supplies,
    /** Where the room of the start ends; undefined where it is enough for all that can be planned. */
    end,
    /** Of a month, the first to run out first. */
    shortagesIn,
    /** For how many clusters there is room in a month, once all that is due by then is done; null for all that can be planned. */
    clustersIn: (index: number) => orNull(leastIn(index, months[index] as GrowthMonth).clusters),
    rows: lazy((): RoomRow[] => {
      const like = likeOf(start);
      const last = (kind: SupplyKind) => lastOf(standing(kind, -1), like);
      const at = (clusters: number) => planOf(like, clusters);
      const management = firstManagement(start.plan, catalog);
      const held = once((clusters: number) =>
        limitGauges(heldTo(management, atClusters(like, clusters), catalog), catalog, true)
      );
      const full = last("management");
      const ofHardware = (["hardware", "objects"] as const).flatMap((kind) => {
        const gauges = once((clusters: number) => standing(kind, -1).gauges(at(clusters)));
        return idsOf(gauges(like.clusters)).flatMap((id) => {
          const isOver = (clusters: number) => shortOf(gauges(clusters), id) !== undefined;
          const isFitted = id.startsWith("machines/"); // more management clusters take more of them, full or not
          if (isFitted && (last(kind) >= full || !isOver(Math.max(full, like.clusters)))) return [];
          return {id, gauges, clusters: lastFitting(isOver, last(kind), last(kind) + 1, Math.ceil(last(kind) / 4) + 1)};
        });
      });
      const reason = full < MOST && endOf("management", -1, start).reason;
      const ofLimits = idsOf(held(like.clusters)).map((id) => {
        const clusters = id === reason ? full : lastWithin(held, id, like.clusters);
        return {id, gauges: held, clusters};
      });
      const size = (clusters: number) => standing("management", -1).gauges(at(clusters));
      const all = [
        ...(reason === "size" ? [{id: reason, gauges: size, clusters: full}] : []),
        ...ofLimits,
        ...ofHardware
      ];
      const first = end()?.reason;
      return all
        .sort((a, b) => a.clusters - b.clusters || Number(b.id === first) - Number(a.id === first))
        .map((found) => rowOf(found, ahead, shortagesIn, catalog));
    })
  };
}

const orNull = (clusters: number) => (clusters < MOST ? clusters : null);
const idsOf = (gauges: readonly Gauge[]) => [...new Set(gauges.map(({id}) => id))];
const shortOf = (gauges: readonly Gauge[], id: string) => gauges.find((gauge) => gauge.id === id && gauge.isShort);

/** Searches among fleets that are alike, which remember what they found. */
function searches({growth: {scenario}, months, planOf: planFor}: GrowthAhead, supplies: Record<SupplyKind, Supply[]>) {
  /** Where machines do not follow the clusters, the fleet of each month is like no other. */
  const likeOf = once(
    ({fleet}: GrowthMonth): Scenario =>
      atClusters(scenario, fleet.clusters).machines === fleet.machines ? scenario : scenarioAt(scenario, fleet)
  );
  const planOf = (like: Scenario, clusters: number) => planFor(atClusters(like, clusters));
  const isShort = once((supply: Supply, like: Scenario, clusters: number) => supply.isShort(planOf(like, clusters)));
  /** Between the months that a supply is enough for and the one in which the next takes its place. */
  const lastOf = once((supply: Supply, like: Scenario) => {
    const [next = months.length] = Object.values(supplies).flatMap(
      (all) => all[all.indexOf(supply) + 1 || -1]?.month ?? []
    );
    const served = months.slice(Math.max(0, supply.month), next + 1).filter((month) => likeOf(month) === like);
    const known = served.map(({fleet}) => fleet.clusters).sort(ascending);
    const isOver = (clusters: number) => isShort(supply, like, clusters);
    const fits = known.findLast((clusters) => !isOver(clusters)) ?? 0;
    const over = known.find((clusters) => clusters > fits);
    if (over !== undefined) return firstPast(fits, over, isOver) - 1;
    return lastFitting(isOver, fits, Math.ceil(1.25 * fits), Math.ceil(fits / 2) + 1);
  });
  return {likeOf, planOf, isShort, lastOf};
}

/** The most clusters that fit, from a number that does on: by steps that grow from a guess, and then by halves. */
function lastFitting(isOver: (clusters: number) => boolean, known: number, guess: number, first: number): number {
  let [fits, over] = [known, MOST + 1];
  for (let [at, step] = [Math.min(MOST, Math.max(known + 1, guess)), first]; fits < at && at < over; step *= 4) {
    if (isOver(at)) [over, at] = [at, at - step];
    else [fits, at] = [at, Math.min(MOST, at + step)];
  }
  return firstPast(fits, over, isOver) - 1;
}

/** What is used of a limit grows nearly along a line, which leads to where it ends. */
function lastWithin(gauges: (clusters: number) => readonly Gauge[], id: string, now: number): number {
  const filled = (clusters: number) => {
    const {used = 0, capacity = 1} = gauges(clusters).find((gauge) => gauge.id === id) ?? {};
    return used / capacity;
  };
  const along = (a: number, b: number) => {
    const each = (filled(b) - filled(a)) / (b - a);
    return each > 0 ? Math.max(1, Math.min(MOST, Math.floor(b + (1 - filled(b)) / each))) : MOST;
  };
  const far = along(now, now < MOST / 4 ? 4 * now : Math.floor(now / 2));
  const isOver = (clusters: number) => shortOf(gauges(clusters), id) !== undefined;
  const guess = isOver(now) ? 1 : far === now || (far === MOST && !isOver(far)) ? far : along(now, far);
  return lastFitting(isOver, isOver(now) ? 0 : now, guess, 1);
}

/** The fullest of what is short with one cluster more than there is room for. */
function reasonOf(
  supply: Supply,
  fitting: Plan,
  over: Plan,
  catalog: Catalog
): Pick<RoomEnd, "reason" | "lack" | "detail"> {
  const short = supply.gauges(over).filter(({isShort}) => isShort);
  const gauge = least(short, ({used, capacity}) => (capacity ?? used) / used);
  if (!gauge) throw new Error(`nothing is short with ${over.scenario.clusters} clusters, for which there is no room`);
  const {id, kind, words, unit, used, capacity = used} = gauge;
  const tiers = ({bill}: Plan) => bill.map(({role}) => tierOfRole(role));
  const own =
    kind === "hosts" || kind === "machines" ? tiers(over).find((one) => !tiers(fitting).includes(one)) : undefined;
  const [takes, has] = [used, capacity].map((amount) => formatQuantity(amount, unit, formatAmount));
  return {
    reason: id,
    lack: say(catalog, `room-lack/${kind}`, words),
    detail: say(catalog, "room-detail", {
      ...{clusters: over.scenario.clusters, takes, has},
      own: own && say(catalog, "machines/own", {[own]: true}),
      isOver: kind !== "limit" && used > capacity && takes !== has,
      hasGaps: kind === "hosts" && used <= capacity
    }).trim()
  };
}

interface Found {
  readonly id: string;
  readonly gauges: (clusters: number) => readonly Gauge[];
  readonly clusters: number;
}

/** A row tells of the region or the resource that is short first. */
function rowOf(
  {id, gauges, clusters}: Found,
  {months}: GrowthAhead,
  shortagesIn: (month: number) => readonly Shortage[],
  catalog: Catalog
): RoomRow {
  const [now, then] = [months[0]?.fleet.clusters ?? 1, months.at(-1)?.fleet.clusters ?? 1];
  const part = clusters < MOST ? shortOf(gauges(clusters + 1), id)?.part : undefined;
  const at = (count: number) => {
    const own = gauges(count).filter((gauge) => gauge.id === id);
    return own.find((gauge) => gauge.part === part) ?? own[0];
  };
  const {kind, words, unit, used, capacity} = at(now) as Gauge;
  const name = say(catalog, `room/${kind}`, words);
  const isShort = ({fleet}: GrowthMonth) =>
    fleet.clusters > clusters || (fleet.month > 0 && shortagesIn(fleet.month).some(({reason}) => reason === id));
  return {
    ...{id, name: name.startsWith("etcd") ? name : upperFirst(name), note: say(catalog, `room-note/${kind}`, words)},
    ...{unit, used, capacity: capacity ?? at(Math.max(1, clusters))?.used ?? used},
    later: months.length > 1 ? (at(then)?.used ?? 0) : null,
    clusters: orNull(clusters),
    runsOut: (months.length > 1 && months.find(isShort)?.fleet.date) || null
  };
}

/** The figures of a row as every table has them. */
export function roomCells({used, capacity, later, unit, clusters, runsOut}: RoomRow) {
  const amount = (value: number) => formatQuantity(value, unit, formatAmount);
  return {
    now: `${formatAmount(used)} of ${amount(capacity)}`,
    later: later === null ? "" : amount(later),
    enough: clusters === null ? `over ${formatCount(MOST, "clusters")}` : formatCount(clusters, "clusters"),
    until: used > capacity ? "too little now" : runsOut === null ? "" : `runs out in ${dateText(runsOut)}`
  };
}

const formatAmount = (value: number) => (value < 100 ? formatShort(value) : formatNumber(Math.round(value)));
