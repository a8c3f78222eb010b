import {sort} from "d3-array";
import type {Catalog, ConfigTables} from "../catalog/tables.js";
import type {Estimate} from "../engine/estimates.js";
import {type Action, scheduleActions, whenWords} from "../growth/actions.js";
import {addMonths, dateText, firstOfNextMonth, monthsUntil} from "../growth/dates.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import {createHeadroomSearch} from "../growth/headroom/search.js";
import type {RoomRow} from "../growth/headroom/table.js";
import {forecastHeadroom} from "../growth/headroom/table.js";
import {formatMessage} from "../model/messages.js";
import type {Plan} from "../plan/plan.js";
import type {Limit} from "../sizing/base/limits.js";
import {ownNodesOf} from "../sizing/nodes/existing-nodes.js";
import {formatShort, upperFirst} from "../text/format.js";
import {changesSince} from "./changes.js";
import {differences} from "./differences.js";
import type {OwnCluster} from "./health-check/cluster.js";
import type {VerifyTables} from "./health-check/tables.js";
import {judgeCluster, type Mend} from "./own-cluster.js";
import {
  dayOf,
  daysApart,
  fasterWords,
  leadingTrend,
  outgrowing,
  type Pace,
  pacedGrowth,
  paceOf,
  ruleOf,
  shareOf,
  type Trend
} from "./pace.js";

interface Reviewing {
  readonly catalog: Catalog;
  readonly tables: ConfigTables & VerifyTables;
  readonly today: string;
  /** As they were measured at the newest look. */
  readonly limits?: readonly Limit[] | undefined;
  /** The plan that the cluster was made by. */
  readonly madeBy?: Plan | undefined;
}

export type Review = ReturnType<typeof review>;

/** A running cluster by the looks at it, the oldest first: what changed, how long it lasts, and what to do when. */
export function review(looks: readonly OwnCluster[], plan: Plan, given: Reviewing) {
  const {catalog, tables, today, limits = [], madeBy} = given;
  const [own, before] = [looks.at(-1) as OwnCluster, looks.at(-2)];
  const judged = judgeCluster(own, plan, catalog, tables, today, limits);
  const ahead = forecastGrowth(plan.scenario, catalog, today);
  const pace = paceOf(looks, tables);
  const [paced, {settings}] = [pacedGrowth(pace), ahead.growth];
  const isPaced = paced && (Object.keys(paced) as (keyof typeof paced)[]).every((key) => settings[key] === paced[key]);
  const isOld = before && daysApart(own.taken, today) > ruleOf(tables, "gap");
  const notes = [...pace.notes, ...(isOld ? [formatMessage(tables, "pace/old", {day: dayOf(own)})] : [])];
  const faster = fasterThanFleet(pace, own.taken, ahead.months.at(-1)?.fleet.date ?? today, limits, tables);
  const [first] = faster;
  const next = judged.room.length ? nextShortage(ahead) : undefined;
  const sooner = first && !(next && next.date <= first.date) ? first : undefined;
  const byFleet = () => (judged.room.length ? outlookWords(ahead, isPaced ? pace : undefined, tables) : []);
  const outlook = sooner
    ? [
        formatMessage(tables, "outlook", {span: pace.span, lack: sooner.lack, date: dateText(sooner.date)}),
        sooner.range
      ]
    : byFleet();
  const causes = faster.map((one) =>
    formatMessage(tables, "faster/cause", one === sooner ? {what: one.what} : {...one, date: dateText(one.date)})
  );
  const isAtEase = (isPaced || sooner) && outlook.length && !createHeadroomSearch(ahead).shortagesIn(0).length;
  const [heading = "", ...lead] = isAtEase
    ? [...outlook, ...causes, judged.sentence]
    : [judged.sentence, ...outlook, ...causes];
  return {
    ...judged,
    /** What is short now comes before what the pace leads to. */
    heading,
    lead: lead.filter(Boolean).join(" "),
    room: judged.room.length ? atOwnPace(forecastHeadroom(ahead).rows, faster) : [],
    end: ahead.months.at(-1)?.fleet.date,
    since: before && formatMessage(tables, "since", {day: dayOf(before)}),
    changes: before ? changesSince(before, own, catalog, tables) : [],
    pace: {...pace, notes},
    steps: stepsOf(judged.mends, ahead, faster, tables),
    differences: madeBy ? differences(own, madeBy, catalog, tables) : []
  };
}

const nextShortage = (ahead: GrowthForecast) =>
  ahead.months.slice(1).flatMap(({fleet}) => createHeadroomSearch(ahead).shortagesIn(fleet.month))[0];

/** What runs out next as the fleet grows, and on what growth that rests. */
function outlookWords(ahead: GrowthForecast, pace: Pace | undefined, tables: VerifyTables): string[] {
  const {growth, months} = ahead;
  const {mode, clustersPercent, per} = growth.settings;
  const next = nextShortage(ahead);
  const last = months.at(-1)?.fleet;
  const trend = pace && leadingTrend(pace);
  const dateAt = (end: "low" | "high") => {
    const times = trend ? trend.perMonth.likely / trend.perMonth[end] : 0;
    const month = next && times > 0 && months[Math.max(1, Math.round(next.month * times))];
    return month ? dateText(month.fleet.date) : "";
  };
  const [early, late] = [dateAt("high"), dateAt("low")];
  const growing = {span: pace?.span, percent: mode === "compound" && clustersPercent, per, to: last?.clusters};
  const [date, isMore] = [
    dateText(next?.date ?? last?.date ?? ""),
    createHeadroomSearch(ahead).shortagesIn(0).length > 0
  ];
  const outlook = formatMessage(tables, "outlook", {...growing, lack: next?.lack, date, isMore});
  return [outlook, formatMessage(tables, "outlook-range", early === late ? {} : {early, late})];
}

type Faster = ReturnType<typeof fasterThanFleet>[number];

/**
 * What surely grows faster than the fleet and at its own pace is full by the day `until`, the first to be full first.
 * A plan has it grow with the fleet: what grows by itself is a fault to be found, and no reason to buy.
 */
function fasterThanFleet(pace: Pace, taken: string, until: string, limits: readonly Limit[], tables: VerifyTables) {
  const found = outgrowing(pace).flatMap((trend) => {
    const {id} = trend;
    const limit = limits.find((one) => one.id === tables.queries.find((query) => query.id === id)?.limit);
    if (!limit || limit.utilisation >= 1) return [];
    const first = firstOfNextMonth(taken);
    const [months, share] = [monthsUntil(until, first) + 1, shareOf(trend)];
    const fullIn = (end: keyof Estimate) => Math.ceil((1 / limit.utilisation - 1) / shareOf(trend, end));
    if (fullIn("likely") > months) return [];
    const [early, late] = (["high", "low"] as const).map(
      (end) => fullIn(end) <= months && dateText(addMonths(first, fullIn(end) - 1))
    );
    return {
      ...{id, date: addMonths(first, fullIn("likely") - 1)},
      what: fasterWords(trend, tables),
      lack: formatMessage(tables, `faster-lack/${id}`),
      range: formatMessage(tables, "outlook-range", early === late ? {} : {early, late}),
      note: formatMessage(tables, "faster/note"),
      /** How many times that of today it is in the end. */
      times: 1 + share * months
    };
  });
  return sort(found, ({date}) => date);
}

/** The rows of a room, in which what grows faster than the fleet goes by its own pace, and stands by its date. */
function atOwnPace(rows: readonly RoomRow[], faster: readonly Faster[]): RoomRow[] {
  const paced = rows.map((row) => {
    const isMemory = row.id === "machines/control-plane" && row.unit === "GiB";
    const own = faster.find(({id}) => (id === "etcd-size" ? row.id === "etcd-db" : isMemory));
    if (!own || (row.runsOut && row.runsOut <= own.date)) return row;
    return {...row, later: row.used * own.times, runsOut: own.date, note: `${row.note}; ${own.note}`};
  });
  return faster.length ? sort(paced, ({runsOut}) => runsOut ?? undefined) : paced;
}

/** Returns the reason for a step as a full sentence. The name etcd stays lowercase. */
export function formatReason(why: string): string {
  const sentence = why.startsWith("etcd") ? why : upperFirst(why);
  return sentence.endsWith(".") ? sentence : `${sentence}.`;
}

export function trendCells({label, unit, now, perMonth, inYear}: Trend) {
  const range = ({low, likely, high}: Trend["inYear"], write = formatShort) =>
    `${write(likely)} (${write(low)} to ${write(high)})`;
  return {
    Metric: unit ? `${label} (${unit})` : label,
    Current: formatShort(now),
    "Growth per month": range(perMonth),
    "In 12 months": range(inYear, (value) => formatShort(unit ? value : Math.round(value)))
  };
}

/**
 * What to change, among all that the growth asks for. What both have has the date of the growth, and its words where no
 * command does it. Commands for flags are those of today's fleet and versions, so none are given for a later day.
 */
function stepsOf(mends: readonly Mend[], ahead: GrowthForecast, faster: readonly Faster[], tables: VerifyTables) {
  const {today, start} = ahead.growth;
  const hasNodes = ownNodesOf(ahead.growth.scenario).length > 0; // without them the hardware is that of a new cluster
  const actions = scheduleActions(ahead, ahead.catalog).filter(
    ({kind}) => hasNodes || !["order", "reserve"].includes(kind)
  );
  const changes = createHeadroomSearch(ahead).supplies.hardware.flatMap(({changes = []}) => changes);
  const flags = actions.find(({kind, reason}) => kind === "flags" && !reason);
  const areFlagsDue = !flags || whenWords(flags, today) === whenWords({date: today}, today);
  const actionOf = ({kind, setting}: Mend) =>
    kind === "nodes"
      ? actions.find(({what}) => what === changes.find(({own}) => own.role === setting)?.what)
      : actions.find(({reason}) => reason === (kind === "quota" ? "etcd-db" : setting));
  const step = (date: string | null, problem: string, why = "", command = "") => {
    return {when: date ? whenWords({date}, today) : formatMessage(tables, "undated"), date, problem, why, command};
  };
  const ofAction = ({date, what, why}: Action) => step(date, what, why);
  const own = mends.flatMap((mend) => {
    const [{kind, problem, command}, action] = [mend, actionOf(mend)];
    const full = kind === "quota" && faster.find(({id}) => id === "etcd-size");
    if (full && !(action && action.date <= full.date)) return step(full.date, problem, "", command);
    if (action) return command ? step(action.date, problem, action.why, command) : ofAction(action);
    if (kind === "flags" && !areFlagsDue) return [];
    return step(kind === "quota" || kind === "nodes" ? null : start, problem, "", command);
  });
  const said = [...mends.map(actionOf), areFlagsDue && flags];
  const others = actions.filter((action) => !said.includes(action)).map(ofAction);
  const searches = faster.map(({id, lack, date}) =>
    step(start, formatMessage(tables, `faster-step/${id}`), `${lack} in ${dateText(date)}`)
  );
  return sort([...own, ...searches, ...others], ({date}) => (date && date < start ? start : date));
}
