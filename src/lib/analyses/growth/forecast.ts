// Forecasts a growing fleet month by month. It projects each month's fleet, plans it, derives the orders that the plans
// require, and adds up the payments.

import {greatest, group, pairs} from "d3-array";
import {exactCostSumFormula} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, type LowPlanHigh, lowPlanHighKeys} from "../../common/engine/estimates.js";
import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {defineLazyProperties, lazy} from "../../common/engine/value.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../inputs/catalog/vocabulary.js";
import {type Scenario, type ScenarioInput, scenarioFields} from "../../inputs/scenario/fields.js";
import {listGrowthEvents} from "../../inputs/scenario/growth-events.js";
import type {GrowthFieldKey} from "../../inputs/scenario/growth-fields.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {getCapacityLimitRow} from "../../model/base/context.js";
import type {Explanation} from "../../model/base/explanation.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {getPrepaidTermMonths} from "../../model/cost/cost.js";
import {
  computeOrderDeadline,
  type GrowthForecastInputs,
  type OrderDeadline,
  projectFleetAtMonth,
  resolveForecastInputs,
  withFleetSize
} from "../../model/fleet/projection.js";
import {countManageableClusters} from "../../model/plan/capacity.js";
import {listOwnedHosts} from "../../model/plan/existing-design.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {buildQuotaActionRequiredNotice} from "../../notices/open-quotas.js";
import {listNotices, listWarnings} from "../../notices/plan-notices.js";
import {explain} from "../explain/explain.js";
import type {BucketFillCurve} from "./bucket-fill.js";
import {createBucketFillCurve, priceUnbilledStorage} from "./bucket-fill.js";
import {computeExistingHostDepreciation, sumHostDepreciation} from "./depreciation.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {buildLimitTimelines, type LimitUtilizationTimeline} from "./limit-timelines.js";
import {type ForecastCostTotals, summarizeForecastCosts} from "./money.js";
import type {DesignedMonth} from "./monthly-hosts.js";
import {addHosts} from "./monthly-hosts.js";
import {planEachMonth} from "./monthly-plans.js";
import type {OrderItem} from "./orders/item.js";
import {buildLedger} from "./orders/ledger.js";
import type {Ledger} from "./orders/schedule.js";
import {findHardwareDeadline} from "./orders/schedule.js";
import {listOwnedLots, valueOwnedLots} from "./owned-lots.js";
import {groupPaymentsByYear, type PaymentTotalsForPeriod, sumPrepayments} from "./payments.js";
import type {Lot} from "./prepayments.js";
import {
  computeServerAndCommitmentCosts,
  countHeldHardware,
  listExtraHostsToBuy,
  listServersAndCloudCommitments,
  type MonthlyServerAndCommitmentCost,
  sumOwedAfterHorizon
} from "./prepayments.js";
import {MIN_STEP_MONTHS} from "./steps.js";

/**
 * The monthly plans, purchases and payments of a growing fleet. The properties from `limits` onward are computed
 * lazily, on first access.
 */
export interface GrowthForecast extends Ledger {
  readonly catalog: Catalog;
  readonly payments: readonly PaymentTotalsForPeriod[];
  /** The servers and commitments that are held after the first order. */
  readonly firstLots: readonly Lot[];
  /** The upfront cost, monthly cost and TCO, or `undefined` without prices. */
  readonly money: ForecastCostTotals | undefined;
  readonly limits: readonly LimitUtilizationTimeline[];
  /** The additions of management clusters after the start, one per month and region. */
  readonly scaleOuts: readonly RegionScaleOut[];
  readonly tiers: readonly ScaleTierChange[];
  /** The first addition of management clusters, or `undefined` if there is none within the horizon. */
  readonly firstScaleOut: FirstScaleOut | undefined;
  readonly warnings: readonly ForecastWarning[];
  /** The subset of `warnings` that ask for a provider quota increase. It is much faster to compute than `warnings`. */
  readonly quotaWarnings: readonly ForecastWarning[];
  readonly notices: readonly GrowthNotice[];
}

/** An increase in the number of management clusters in one region. */
interface RegionScaleOut extends OrderDeadline {
  readonly region: string;
  readonly from: number;
  readonly to: number;
  /** The number of management clusters in all regions after the increase. */
  readonly clusters: number;
}

/** A month in which the fleet enters another scale tier (a fleet size class, from Small to Extreme). */
interface ScaleTierChange extends OrderDeadline {
  readonly from: ScalingGuideTierId;
  readonly to: ScalingGuideTierId;
}

/** The first increase in the number of management clusters, and its causes. */
interface FirstScaleOut extends OrderDeadline {
  readonly from: number;
  readonly to: number;
  /** The IDs of the limits that would be exceeded without the increase. */
  readonly limits: readonly string[];
  /**
   * A sentence that explains why the existing management clusters cannot be enlarged instead of adding more. It is ""
   * unless management cluster size is one reason for adding more.
   */
  readonly size: string;
}

/** A plan warning, and the first forecast month in which it appears. */
interface ForecastWarning {
  readonly code: string;
  readonly message: string;
  readonly month: number;
  readonly date: string;
}

/**
 * Forecasts a scenario from its start date to its planning horizon.
 *
 * @param today the current ISO date, in UTC
 */
export function forecastGrowth(scenario: ScenarioInput, catalog: Catalog, today: string): GrowthForecast {
  return getForecaster(catalog)(completeScenario(scenario, catalog), today);
}

/** A plan, its offers and its exports share a forecast, and pages alternate between a scenario and its baseline. */
const MAX_CACHED_FORECASTS = 2;

const getForecaster = memoize((catalog: Catalog) =>
  memoizeByValue((scenario: Scenario, today: string) => {
    const growth = resolveForecastInputs(scenario, today);
    return forecastThroughMonth(growth.settings.horizon, growth, catalog);
  }, MAX_CACHED_FORECASTS)
);

/** Returns a growth forecast that ends `last` months after its start, instead of at the scenario's planning horizon. */
export function forecastThroughMonth(last: number, growth: GrowthForecastInputs, tables: Catalog): GrowthForecast {
  const catalog = applyOverrides(tables, growth.scenario);
  const fleets = Array.from({length: last + 1}, (_, month) => projectFleetAtMonth(month, growth));
  const fill = createBucketFillCurve(growth, catalog);
  const scenarios = fleets.map((fleet) => completeScenario(withFleetSize(growth.scenario, fleet), catalog));
  const designs = addHosts(planEachMonth({fleets, scenarios, catalog}, fill), growth);
  const needs = designs.map(({fleet, plan, design}) => ({
    fleet,
    assets: [...listServersAndCloudCommitments(plan.cost, growth.scenario, catalog), ...listExtraHostsToBuy(plan)],
    held: countHeldHardware(design.hosts)
  }));
  const today = (designs[0] as DesignedMonth).plan;
  const ownedLots = listOwnedLots(
    countHeldHardware(listOwnedHosts(today)),
    needs.flatMap(({assets}) => assets),
    growth
  );
  const prepayments = computeServerAndCommitmentCosts(needs, ownedLots);
  const {installed, orders} = buildLedger(designs, prepayments, ownedLots, growth, catalog);
  const lifetime = catalog.prices ? getPrepaidTermMonths(growth.scenario, catalog.prices) : 1;
  const ownedUsd = valueOwnedLots(ownedLots, lifetime, growth);
  const months = addCosts(designs, prepayments, orders, fill, ownedUsd);
  const payments = groupPaymentsByYear(months, orders);

  const owedAfterward = sumOwedAfterHorizon(prepayments.at(-1)?.lots ?? [], last);

  const ledger = {
    growth,
    catalog,
    months,
    installed,
    orders,
    payments,
    firstLots: prepayments[0]?.lots ?? [],
    money: summarizeForecastCosts({months, orders, installed}, payments, ownedUsd, owedAfterward)
  };
  const scaleOuts = lazy(() => listRegionScaleOuts(ledger));
  const quotaWarnings = lazy(() => collectQuotaRequests(months, catalog));
  return defineLazyProperties(ledger, {
    limits: () => buildLimitTimelines(months, growth, catalog),
    scaleOuts,
    tiers: () => findScaleTierChanges(ledger),
    firstScaleOut: () => findFirstScaleOut(months, scaleOuts(), growth, catalog),
    warnings: () => [...quotaWarnings(), ...collectWarnings(months)].sort((a, b) => a.month - b.month),
    quotaWarnings,
    notices: () => growthNotices(months, growth, catalog)
  });
}

/**
 * Adds each month's cost and payments. Totals are summed in cents so that they are exact.
 *
 * @param ownedUsd The value of what is already paid for, which is spread over the forecast.
 */
function addCosts(
  months: readonly DesignedMonth[],
  prepayments: readonly MonthlyServerAndCommitmentCost[],
  orders: readonly OrderItem[],
  fill: BucketFillCurve,
  ownedUsd: number
): GrowthForecastMonth[] {
  const unbilledByMonth = priceUnbilledStorage(
    months.map(({plan}) => plan),
    fill
  );
  const ordersByMonth = group(orders, ({month}) => month);
  const cents = {low: 0, plan: 0, high: 0};

  return months.map((month, index) => {
    const planned = month.plan.cost;
    if (!planned)
      return {
        ...month,
        cost: undefined,
        idle: 0,
        depreciation: 0,
        unbilledStorage: 0,
        spent: undefined,
        paid: undefined
      };

    const {idle, rounding, share} = prepayments[index] as MonthlyServerAndCommitmentCost;
    const unbilled = unbilledByMonth[index] as LowPlanHigh;
    const cost = buildLowPlanHigh((bound) => addUsd(planned.month[bound] - unbilled[bound], addUsd(idle, rounding)));
    const spent = buildLowPlanHigh((bound) => cents[bound] / 100);
    for (const bound of lowPlanHighKeys) cents[bound] += Math.round(cost[bound] * 100);

    // Prepayments and the depreciation of existing hosts are costs of this month, but not its payments.
    const byMonth = exactCostSumFormula.apply(cost.plan, -share, -sumHostDepreciation(planned));
    const paid = {...sumPrepayments(ordersByMonth.get(index) ?? []), byMonth};
    const depreciation = computeExistingHostDepreciation(month.plan) + ownedUsd / Math.max(1, months.length - 1);
    return {...month, cost, idle, depreciation, unbilledStorage: unbilled.plan, spent, paid};
  });
}

function addUsd(a: number, b: number): number {
  return (Math.round(a * 100) + Math.round(b * 100)) / 100;
}

/**
 * Returns the first month that adds management clusters and the reasons for adding them, or `undefined` if no month
 * does.
 */
function findFirstScaleOut(
  months: readonly GrowthForecastMonth[],
  rises: readonly RegionScaleOut[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): FirstScaleOut | undefined {
  const countAt = (index: number) => months[index]?.plan.management.clusters ?? 0;
  const index = months.findIndex((_, at) => at > 0 && countAt(at) > countAt(at - 1));
  const before = months[index - 1];
  const after = months[index];
  if (!before || !after) return undefined;

  const rise = rises.find(({month}) => month === index);
  const {clusters: from} = before.plan.management;
  // A step lasts a quarter, so the fleet that outgrows the previous management clusters can be a later month's.
  const {scenario} = (
    months
      .slice(index, index + MIN_STEP_MONTHS)
      .find(({plan: {scenario}}) => scenario.clusters > countManageableClusters(before.plan)) ?? after
  ).plan;
  const figures = plan(scenario, catalog, {placement: before.design.subfleets});
  const requiresScaleOut = ({id, demand, usable}: (typeof figures.limits)[number]) =>
    demand > usable && getCapacityLimitRow(id, catalog).remedy === "clusters";
  const hubClusters = getModelParameterRow(catalog, "hub-clusters").value;
  const isTooLarge =
    getSizingMethodTraits(figures.scenario).resizesNodes &&
    figures.demand.managementClusters.some(({clusters}) => clusters > hubClusters);

  return {
    ...computeOrderDeadline(after.fleet, growth),
    ...(rise && {orderBy: rise.orderBy, late: rise.late}), // Use the deadline of the purchase that provides the hardware.
    from,
    to: countAt(index),
    limits: figures.limits.filter(requiresScaleOut).map(({id}) => id),
    size: isTooLarge ? formatMessage(catalog, `growth-size/${from > 1 ? "alike" : "largest"}`, {most: hubClusters}) : ""
  };
}

function findScaleTierChanges(ledger: Ledger): ScaleTierChange[] {
  return pairs(ledger.months).flatMap(([previous, {fleet, plan}]) => {
    const from = previous.plan.tier.id;
    return from === plan.tier.id ? [] : {...findHardwareDeadline(ledger, fleet.month), from, to: plan.tier.id};
  });
}

function listRegionScaleOuts(ledger: Ledger): RegionScaleOut[] {
  return ledger.orders.flatMap(({kind, month, region, quantity, total: to = 0}) => {
    if (kind !== "management-cluster" || !month) return [];
    const {clusters} = (ledger.months[month] as GrowthForecastMonth).plan.management;
    return {...findHardwareDeadline(ledger, month), region, from: to - quantity, to, clusters};
  });
}

/** Returns the plan warnings that growth introduces, except for quotas, each with the first month that has it. */
function collectWarnings([start, ...later]: readonly GrowthForecastMonth[]): ForecastWarning[] {
  const seenCodes = new Set([QUOTA_WARNING_CODE, ...(start ? listNotices(start.plan) : []).map(({code}) => code)]);
  return later.flatMap(({fleet: {month, date}, plan}) =>
    listWarnings(plan).flatMap(({code, message}) => {
      if (seenCodes.has(code)) return [];
      seenCodes.add(code);
      return {code, message, month, date};
    })
  );
}

const QUOTA_WARNING_CODE = "quotas";

/**
 * Returns at most one request to raise provider quotas, sized for the largest fleet and dated to the first month that
 * needs an increase. A running fleet is assumed to already have enough quota for its current usage.
 */
function collectQuotaRequests(months: readonly GrowthForecastMonth[], catalog: Catalog): ForecastWarning[] {
  const requests = months.flatMap(({fleet, plan}) => {
    const notice = buildQuotaActionRequiredNotice(plan, catalog, months[0]?.plan);
    return notice ? {fleet, message: notice.message} : [];
  });
  const first = requests[0];
  const largest = greatest(requests, ({fleet}) => fleet.clusters);
  if (!first || !largest) return [];
  const {clusters, month, date} = largest.fleet;
  const message = formatMessage(catalog, "reason/quota-ahead", {
    message: largest.message,
    clusters,
    date: month && formatForecastDate(date)
  });
  return [{code: QUOTA_WARNING_CODE, message, month: first.fleet.month, date: first.fleet.date}];
}

/**
 * Returns the formula and sources behind a number in a forecast, given a dotted path such as
 * `growth.12.totals.nodes.plan` for month 12. A path without the `growth` prefix refers to the current plan.
 *
 * @throws Error if the path does not exist. The message names the invalid segment.
 */
export function explainForecastValue(
  months: readonly GrowthForecastMonth[],
  current: Plan,
  catalog: Catalog,
  path: string
): Explanation {
  const [head, month = "", ...rest] = path.split(".");
  if (head !== "growth") return explain(current, catalog, path);
  const forecastMonth = months[Number(month)];
  if (!forecastMonth)
    throw new Error(
      `growth.${month}: is not a forecast month; use a month from 0 to ${months.length - 1}, such as growth.0.totals.nodes.plan`
    );
  return explain(forecastMonth.plan, catalog, rest.join("."));
}

/** A caveat about the forecast. `field` is the scenario input that the user can change to resolve it. */
interface GrowthNotice {
  readonly code:
    | "bounded"
    | "classes-dropped"
    | "milestones-missing"
    | "milestones-ended"
    | "start-past"
    | "events-past";
  readonly message: string;
  readonly field: GrowthFieldKey;
}

function growthNotices(
  months: readonly GrowthForecastMonth[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): GrowthNotice[] {
  const {settings, scenario, start, today} = growth;
  const isClamped = ({fleet}: GrowthForecastMonth) => fleet.bounded;
  const hasNoProfiles = ({fleet}: GrowthForecastMonth) => !fleet.classes.length;
  const formatMonth = (month: GrowthForecastMonth | undefined) => month && formatForecastDate(month.fleet.date);
  const last = settings.milestones.at(-1)?.date;
  const end = months.at(-1)?.fleet.date ?? "";

  const pastEvent = listGrowthEvents(scenario.growthEvents).find(
    (event) => !growth.events.some(({date}) => date === event.date)
  );

  const byMilestones = settings.mode === "milestones";
  const candidates = [
    ["bounded", "mode", formatMonth(months.find(isClamped))],
    [
      "classes-dropped",
      "machinesPercent",
      scenario.classes.length ? formatMonth(months.find(hasNoProfiles)) : undefined
    ],
    ["milestones-missing", "milestones", byMilestones && !last ? formatForecastDate(start) : undefined],
    ["milestones-ended", "milestones", byMilestones && last && last < end ? formatForecastDate(last) : undefined],
    ["start-past", "start", start < today ? formatForecastDate(start) : undefined],
    ["events-past", "growthEvents", pastEvent && formatForecastDate(pastEvent.date)]
  ] as const;

  const params = {
    clusters: scenarioFields.clusters.max,
    machines: scenarioFields.machines.max,
    end: formatForecastDate(end)
  };
  return candidates.flatMap(([code, field, date]) =>
    date ? [{code, message: formatMessage(catalog, `growth-notice/${code}`, {...params, date}), field}] : []
  );
}
