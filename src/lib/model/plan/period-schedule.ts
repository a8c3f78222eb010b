// Divides the planning horizon into purchase periods, which count from the month in which the opening stock runs out.

import {range} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {getRuleFraction} from "../../inputs/catalog/lookup.js";
import {countMonthsUntil} from "../base/forecast-dates.js";
import {compareRegions} from "../fleet/approved-peaks.js";
import {type Calendar, findCalendarEnd} from "../fleet/calendar.js";
import {findFirst, type Period, type PeriodInputs, planPeriod, type Stock} from "./periods.js";
import type {Plan} from "./values.js";

export interface Periods {
  readonly periods: readonly [Period, ...Period[]];
  /** The month from which periods count. It is 0, or the month in which the opening stock runs out. */
  readonly periodsFrom: number;
  /** The month in which the first period began. It is negative if an earlier approval set the calendar. */
  readonly origin: number;
  /** Whether an approved plan has used up its hardware or its first period, so that month 0 needs its order at once. */
  readonly isStockDue: boolean;
}

/**
 * Divides the planning horizon into periods, and designs each one on the hardware of the one before.
 *
 * @param limit the number of periods after which to stop
 */
export function planPeriods(inputs: PeriodInputs, limit = Infinity): Periods {
  const {growth} = inputs;
  const periods: Period[] = [];
  let schedule = openSchedule(inputs);

  do {
    const start = periods.at(-1)?.end ?? 0;
    let period = planScheduledPeriod(start, schedule, periods, inputs);
    if (schedule.covers && !schedule.covers(period.plan)) {
      schedule = endStock(schedule, schedule.covers, period, periods, inputs);
      period = planScheduledPeriod(start, schedule, periods, inputs);
    }
    periods.push(period);
    schedule = keepApprovedOrders(schedule, period.end, inputs.stock);
  } while (periods.length < limit && (periods.at(-1) as Period).end < growth.settings.horizon);

  return {
    periods: periods as [Period, ...Period[]],
    periodsFrom: schedule.periodsFrom,
    origin: schedule.origin % growth.settings.step,
    isStockDue: schedule.isStockDue && growth.scenario.approved !== null
  };
}

/**
 * Returns the plan that the user's hosts must carry if month 0 is to add none. An order that is due anyway covers its
 * whole period, and one becomes due if running hardware does not last until the next month.
 */
export function planOpeningLoad({periods, periodsFrom, isStockDue}: Periods, inputs: PeriodInputs): Plan {
  const {current} = inputs;
  if (isStockDue || periodsFrom <= 0) return periods[0].plan;
  if (openSchedule(inputs).isChosen) return current;

  const next = planPeriod({start: 0, end: 1, last: 1}, [], inputs).plan;
  return isSameData(next.design.hosted, current.design.hosted) ? current : next;
}

/** A calendar, with what is known so far about the opening stock. */
interface Schedule extends Calendar {
  /** Returns whether a plan fits the stock. It is absent once the month in which the stock runs out is known. */
  readonly covers: Stock["covers"] | undefined;
  /** Whether the calendar is that of an approved plan. */
  readonly isApproved: boolean;
  /** Whether the stock is the first order that the user chose, as opposed to hardware that happens to be there. */
  readonly isChosen: boolean;
  /** Whether chosen hardware carries today's fleet, but runs out within the first month. */
  readonly isFull: boolean;
  readonly isStockDue: boolean;
}

/** Starts from an approved plan's calendar. Otherwise, a stock is assumed to last until a period proves that it does not. */
function openSchedule(inputs: PeriodInputs): Schedule {
  const {growth, stock} = inputs;
  const approved = findApprovedCalendar(inputs);
  // Only chosen hardware that was full from its first day leaves an approval whose next period starts after one month.
  const wasFull = approved?.periodsFrom === 1;
  return {
    origin: approved?.origin ?? 0,
    periodsFrom: approved?.periodsFrom ?? (stock.covers ? growth.settings.horizon : 0),
    covers: approved?.isOrderDue ? undefined : stock.covers,
    isApproved: approved !== undefined,
    isChosen: !stock.isBuilt || growth.scenario.pools.length > 0 || wasFull,
    isFull: false,
    isStockDue: stock.isShort || Boolean(approved?.isPastFirstPeriod)
  };
}

/** Plans the period that starts in a month. Full hardware is still the first order, but only under today's load. */
function planScheduledPeriod(
  start: number,
  schedule: Schedule,
  earlier: readonly Period[],
  inputs: PeriodInputs
): Period {
  const end = findCalendarEnd(start, schedule, inputs.growth);
  return planPeriod({start, end, last: schedule.isFull && start === 0 ? 0 : end}, earlier, inputs);
}

/** Moves the calendar to the month of a period in which the stock runs out. The order must arrive by its first day. */
function endStock(
  schedule: Schedule,
  covers: (planned: Plan) => boolean,
  {start, end}: Period,
  earlier: readonly Period[],
  inputs: PeriodInputs
): Schedule {
  const lastsThrough = (last: number) =>
    covers(planPeriod({start, end: Math.max(1, last), last}, earlier, inputs).plan);
  const runsOut = findFirst(range(start, end - 1), (month) => !lastsThrough(month + 1)) ?? end - 1;
  const isFull = runsOut === 0 && schedule.isChosen && inputs.growth.settings.horizon > 1 && lastsThrough(0);
  const periodsFrom = isFull ? 1 : runsOut;
  return {...schedule, periodsFrom, covers: undefined, isFull, isStockDue: schedule.isStockDue || periodsFrom === 0};
}

/** After its first period, an approved calendar already has the orders that come before its hardware runs out. */
function keepApprovedOrders(schedule: Schedule, start: number, {coversApproved}: Stock): Schedule {
  const {isApproved, covers, periodsFrom} = schedule;
  if (!isApproved || !covers) return schedule;
  return {...schedule, covers: start < periodsFrom ? (coversApproved ?? covers) : undefined};
}

/**
 * Returns the calendar of an approved plan, in the months of the new forecast. A fleet that is ahead of its forecast
 * keeps the calendar too, unless it must order at once, so that it never orders later.
 */
function findApprovedCalendar({growth, stock: {isShort}, catalog}: PeriodInputs) {
  const {
    scenario: {approved, clusters},
    start,
    settings
  } = growth;
  if (approved?.periodsFrom === undefined) return undefined;

  const elapsed = Math.max(0, countMonthsUntil(start, approved.start));
  const expected = approved.clusters[elapsed] ?? 0;
  const margin = getRuleFraction(catalog, "forecast-tolerance") * expected;
  // Today can be up to a month before the start, so a fleet on its forecast can still have the previous month's size.
  const least = Math.min(expected, approved.clusters[elapsed - 1] ?? expected);
  const isAhead = [{clusters, expected}, ...compareRegions(growth.scenario, elapsed)].some(
    (part) => part.clusters > part.expected + margin
  );
  if (!expected || (isAhead ? isShort : clusters < least - margin)) return undefined;

  const {origin = 0} = approved;
  const periodsFrom = approved.periodsFrom - elapsed;
  const nextOrder =
    approved.periodsFrom > 0 ? approved.periodsFrom : settings.step + (approved.periodsFrom % settings.step);
  return {
    origin: origin - elapsed,
    periodsFrom,
    isOrderDue: elapsed >= nextOrder,
    isPastFirstPeriod:
      elapsed >= Math.min(nextOrder, settings.step + (origin % settings.step)) || growth.arrivedClusters > 0
  };
}
