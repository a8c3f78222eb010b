import type {Catalog} from "../../catalog/tables.js";
import {memoize} from "../../engine/memoize.js";
import {defineLazyProperties} from "../../engine/value.js";
import {formatMessage} from "../../model/messages.js";
import type {Scenario} from "../../scenario/fields.js";
import {scaleScenario} from "../../sizing/placement/placement.js";
import {formatCount, formatQuantity} from "../../text/format.js";
import {toSentenceCase} from "../../text/sentence-case.js";
import {dateText} from "../dates.js";
import {forecastGrowth, type GrowthForecast} from "../forecast.js";
import type {GrowthMonth} from "../inventory.js";
import {type Gauge, limitGauges} from "./gauges.js";
import {firstManagement, planWithFixedClusterCount} from "./installed-capacity.js";
import {createHeadroomSearch, findMaxClusters, formatAmount, MAX_CLUSTERS, orNull, type Shortage} from "./search.js";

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

export function forecastHeadroom(ahead: GrowthForecast): Room {
  const {end, clustersIn, shortagesIn} = createHeadroomSearch(ahead);
  return defineLazyProperties(
    {},
    {
      enough: () => end()?.clusters ?? null,
      rows: () => rowsOf(ahead),
      months: () => ahead.months.map(({fleet: {month, date, clusters}}) => ({date, clusters, room: clustersIn(month)})),
      shortages: () => ahead.months.flatMap((_, month) => shortagesIn(month).slice(0, 1))
    }
  );
}

export function roomNow(scenario: Scenario, catalog: Catalog): Room {
  return forecastHeadroom(
    forecastGrowth({...scenario, to: "none", by: "none", mode: "compound", horizon: 0}, catalog, ANY_DAY)
  );
}

const ANY_DAY = "2000-01-01";

const idsOf = (gauges: readonly Gauge[]) => [...new Set(gauges.map(({id}) => id))];
const shortOf = (gauges: readonly Gauge[], id: string) => gauges.find((gauge) => gauge.id === id && gauge.isShort);

/** No row ends before the room does, and those that end the room or the management clusters end with them. */
function rowsOf(ahead: GrowthForecast): RoomRow[] {
  const {months, catalog} = ahead;
  const {atStart, end, like, shortagesIn} = createHeadroomSearch(ahead);
  const [first, managed] = [end(), atStart("management")];
  const full = managed.last;
  const ends = new Map([
    ...(full < MAX_CLUSTERS ? [[managed.reason(), full] as const] : []),
    ...(first ? [[first.reason, first.clusters] as const] : [])
  ]);
  const management = firstManagement((months[0] as GrowthMonth).plan, catalog);
  const held = memoize((clusters: number) =>
    limitGauges(planWithFixedClusterCount(management, scaleScenario(like, clusters), catalog), catalog, true)
  );
  const idsIn = (gauges: Found["gauges"]) =>
    idsOf(
      [like.clusters, ...Array.from(ends.values(), (last) => last + 1)].flatMap((clusters, index) =>
        gauges(clusters).filter(({id}) => !index || ends.has(id))
      )
    );
  const limits = idsIn(held).map((id) => ({
    id,
    gauges: held,
    clusters: ends.get(id) ?? lastWithin(held, id, like.clusters)
  }));
  const size = ends.has("size") ? [{id: "size", gauges: managed.gauges, clusters: full}] : [];
  const hardware = [atStart("hardware"), atStart("objects"), atStart("account")].flatMap(({gauges, last}) =>
    idsIn(gauges).flatMap((id) => {
      const isOver = (clusters: number) => shortOf(gauges(clusters), id) !== undefined;
      const isFitted = id.startsWith("machines/") && !ends.has(id); // more management clusters take more, full or not
      if (isFitted && (last >= full || !isOver(Math.max(full, like.clusters)))) return [];
      const guess = last < full && isOver(full) ? full : last + 1;
      return {id, gauges, clusters: ends.get(id) ?? findMaxClusters(isOver, last, guess, Math.ceil(last / 4) + 1)};
    })
  );
  return [...size, ...limits, ...hardware]
    .map((found) => ({...found, clusters: Math.max(found.clusters, first?.clusters ?? MAX_CLUSTERS)}))
    .sort((a, b) => a.clusters - b.clusters || Number(b.id === first?.reason) - Number(a.id === first?.reason))
    .map((found) => rowOf(found, ahead, shortagesIn, catalog));
}

/** What is used of a limit grows nearly along a line, which leads to where it ends. */
function lastWithin(gauges: (clusters: number) => readonly Gauge[], id: string, now: number): number {
  const filled = (clusters: number) => {
    const {used = 0, capacity = 1} = gauges(clusters).find((gauge) => gauge.id === id) ?? {};
    return used / capacity;
  };
  const along = (a: number, b: number) => {
    const each = (filled(b) - filled(a)) / (b - a);
    return each > 0 ? Math.max(1, Math.min(MAX_CLUSTERS, Math.floor(b + (1 - filled(b)) / each))) : MAX_CLUSTERS;
  };
  const far = along(now, now < MAX_CLUSTERS / 4 ? 4 * now : Math.floor(now / 2));
  const isOver = (clusters: number) => shortOf(gauges(clusters), id) !== undefined;
  const guess = isOver(now) ? 1 : far === now || (far === MAX_CLUSTERS && !isOver(far)) ? far : along(now, far);
  return findMaxClusters(isOver, isOver(now) ? 0 : now, guess, 1);
}

interface Found {
  readonly id: string;
  readonly gauges: (clusters: number) => readonly Gauge[];
  readonly clusters: number;
}

/** A row tells of the region or the resource that is short first. */
function rowOf(
  {id, gauges, clusters}: Found,
  {months}: GrowthForecast,
  shortagesIn: (month: number) => readonly Shortage[],
  catalog: Catalog
): RoomRow {
  const [now, then] = [months[0]?.fleet.clusters ?? 1, months.at(-1)?.fleet.clusters ?? 1];
  const part = clusters < MAX_CLUSTERS ? shortOf(gauges(clusters + 1), id)?.part : undefined;
  const at = (count: number) => {
    const own = gauges(count).filter((gauge) => gauge.id === id);
    return own.find((gauge) => gauge.part === part) ?? own[0];
  };
  const {kind, words, unit, used, capacity} = at(now) ?? {...(at(clusters + 1) as Gauge), used: 0};
  const name = formatMessage(catalog, `room/${kind}`, words);
  const isShort = ({fleet}: GrowthMonth) =>
    fleet.clusters > clusters || (fleet.month > 0 && shortagesIn(fleet.month).some(({reason}) => reason === id));
  return {
    ...{id, name: toSentenceCase(name), note: formatMessage(catalog, `room-note/${kind}`, words)},
    ...{unit, used, capacity: capacity ?? at(Math.max(1, clusters))?.used ?? used},
    later: months.length > 1 ? (at(then)?.used ?? 0) : null,
    clusters: orNull(clusters),
    runsOut: (months.length > 1 && months.find(isShort)?.fleet.date) || null
  };
}

export function roomCells({id, used, capacity, later, unit, clusters, runsOut}: RoomRow) {
  const amount = (value: number) => formatQuantity(value, unit, formatAmount);
  const isHardware = /^(?:hosts|machines)\//.test(id);
  const ending = runsOut === null ? "" : `${isHardware ? "full" : "reached"} in ${dateText(runsOut)}`;
  return {
    now:
      used > capacity
        ? `${amount(used)} needed, ${amount(capacity)} usable`
        : `${formatAmount(used)} of ${amount(capacity)}`,
    later: later === null ? "" : amount(later),
    enough: clusters === null ? `over ${formatCount(MAX_CLUSTERS, "clusters")}` : formatCount(clusters, "clusters"),
    until: used > capacity ? "over capacity now" : ending
  };
}
