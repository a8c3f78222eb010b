// Forecasts a growing fleet month by month. It projects each month's fleet, plans it, derives the orders that the plans
// require, and adds up the payments.

import {greatest} from "d3-array";
import {exactCostSumFormula} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, type LowPlanHigh, lowPlanHighKeys} from "../../common/engine/estimates.js";
import {defineLazyProperties, lazy} from "../../common/engine/value.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../inputs/catalog/vocabulary.js";
import {type ScenarioInput, scenarioFields} from "../../inputs/scenario/fields.js";
import type {GrowthFieldKey} from "../../inputs/scenario/growth-fields.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {getCapacityLimitRow} from "../../model/base/context.js";
import type {Explanation} from "../../model/base/explanation.js";
import {type PlanCostBreakdown, sumOneTimeCosts} from "../../model/cost/cost.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {buildQuotaActionRequiredNotice} from "../../notices/open-quotas.js";
import {listNotices, listWarnings} from "../../notices/plan-notices.js";
import {explain} from "../explain/explain.js";
import {createBucketFillCurve, priceUnbilledStorage} from "./bucket-fill.js";
import {formatForecastDate} from "./dates.js";
import {sumHostDepreciation} from "./depreciation.js";
import {
  computeOrderDeadline,
  type GrowthForecastInputs,
  type MonthlyFleetSize,
  type OrderDeadline,
  projectFleetAtMonth,
  resolveForecastInputs
} from "./fleet.js";
import {
  computeServerAndCommitmentCosts,
  type GrowthForecastMonth,
  getHardwareRequiredByPlan,
  listExtraHostsToBuy,
  listServersAndCloudCommitments,
  type MonthlyServerAndCommitmentCost,
  type MonthlyServerAndCommitmentNeeds,
  rentsInstances
} from "./inventory.js";
import {buildLimitTimelines, type LimitUtilizationTimeline} from "./limit-timelines.js";
import {type ForecastCostTotals, summarizeForecastCosts} from "./money.js";
import {type FleetPlanners, getServerModel, planEachMonth} from "./monthly-plans.js";
import {
  buildScheduledHardwarePurchases,
  countMonthsCoveredByOrder,
  groupPaymentsByYear,
  type HardwarePurchaseOrder,
  type PaymentTotalsForPeriod,
  type ScheduledHardwarePurchase,
  scheduleCloudOrders,
  schedulePurchaseOrders
} from "./purchases.js";

/**
 * The monthly plans, purchases and payments of a growing fleet. The properties from `limits` onward are computed
 * lazily, on first access.
 */
export interface GrowthForecast extends FleetPlanners {
  readonly growth: GrowthForecastInputs;
  readonly catalog: Catalog;
  /** The months from the start up to and including the planning horizon. */
  readonly months: readonly GrowthForecastMonth[];

  readonly orders: readonly HardwarePurchaseOrder[];
  /** The additions of management clusters, one per month and region. */
  readonly scaleOuts: readonly RegionScaleOut[];
  readonly purchases: readonly ScheduledHardwarePurchase[];
  readonly payments: readonly PaymentTotalsForPeriod[];
  /** The upfront cost, monthly cost and TCO, or `undefined` without prices. */
  readonly money: ForecastCostTotals | undefined;
  readonly limits: readonly LimitUtilizationTimeline[];
  readonly tiers: readonly ScaleTierChange[];
  /** The first addition of management clusters, or `undefined` if there is none within the horizon. */
  readonly firstScaleOut: FirstScaleOut | undefined;
  readonly warnings: readonly ForecastWarning[];
  /** The subset of `warnings` that ask for a provider quota increase. It is much faster to compute than `warnings`. */
  readonly quotaWarnings: readonly ForecastWarning[];
  readonly notices: readonly GrowthNotice[];
}

/**
 * The deadline to order the hardware for a change such as a new management cluster, and the purchase that covers it.
 */
interface PurchaseDeadline extends OrderDeadline {
  /** The sequence number of the purchase that provides the hardware, or `null` if existing capacity is enough. */
  readonly purchase: number | null;
}

/** An increase in the number of management clusters in one region. */
interface RegionScaleOut extends PurchaseDeadline {
  readonly region: string;
  readonly from: number;
  readonly to: number;
  /** The number of management clusters in all regions after the increase. */
  readonly clusters: number;
}

/** A month in which the fleet enters another scale tier (a fleet size class, from Small to Extreme). */
interface ScaleTierChange extends PurchaseDeadline {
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
  const growth = resolveForecastInputs(completeScenario(scenario, catalog), today);
  return forecastThroughMonth(growth.settings.horizon, growth, catalog);
}

/** Returns a growth forecast that ends `last` months after its start, instead of at the scenario's planning horizon. */
export function forecastThroughMonth(last: number, growth: GrowthForecastInputs, tables: Catalog): GrowthForecast {
  const catalog = applyOverrides(tables, growth.scenario);
  const fleets = Array.from({length: last + 1}, (_, month) => projectFleetAtMonth(month, growth));
  const fill = createBucketFillCurve(growth.scenario, catalog);
  const {plans, ...planners} = planEachMonth(fleets, growth.scenario, catalog, fill);
  const orders = plans.every(rentsInstances)
    ? scheduleCloudOrders(plans, catalog)
    : schedulePurchaseOrders(
        fleets,
        plans.map((monthPlan) => getHardwareRequiredByPlan(monthPlan, catalog)),
        growth
      );
  const months = buildMonths(fleets, plans, priceUnbilledStorage(plans, fill), orders, growth, catalog);
  const purchases = buildScheduledHardwarePurchases(months, orders, growth, catalog);
  const payments = groupPaymentsByYear(months);
  const scaleOuts = findRegionScaleOuts(months, purchases, growth);

  const eagerResults = {
    growth,
    catalog,
    months,
    ...planners,
    orders,
    scaleOuts,
    purchases,
    payments,
    money: summarizeForecastCosts(months, payments, catalog)
  };
  const quotaWarnings = lazy(() => collectQuotaRequests(months, catalog));
  return defineLazyProperties(eagerResults, {
    limits: () => buildLimitTimelines(months, growth, catalog),
    tiers: () => findScaleTierChanges(months, purchases, growth),
    firstScaleOut: () => findFirstScaleOut(months, scaleOuts, growth, catalog),
    warnings: () => [...quotaWarnings(), ...collectWarnings(months)].sort((a, b) => a.month - b.month),
    quotaWarnings,
    notices: () => growthNotices(months, growth, catalog)
  });
}

/**
 * Combines each month's fleet and plan with its cost and payments. Totals are summed in cents so that they are exact.
 */
function buildMonths(
  fleets: readonly MonthlyFleetSize[],
  plans: readonly Plan[],
  unbilled: readonly LowPlanHigh[],
  orders: readonly HardwarePurchaseOrder[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): GrowthForecastMonth[] {
  const monthsCovered = new Map(
    orders.map(({month, months = countMonthsCoveredByOrder(month, growth, false)}) => [month, months])
  );
  const commitmentCosts = computeServerAndCommitmentCosts(
    plans.map(
      (planned, month): MonthlyServerAndCommitmentNeeds => ({
        fleet: planned.scenario,
        assets: [
          ...listServersAndCloudCommitments(planned.cost, growth.scenario, catalog),
          ...listExtraHostsToBuy(planned, catalog)
        ],
        // No servers are bought ahead for the months after their replacement.
        monthsCovered: plans
          .slice(month, month + (monthsCovered.get(month) ?? 1))
          .filter((later) => getServerModel(later) === getServerModel(planned)).length
      })
    )
  );

  const cents = {low: 0, plan: 0, high: 0};
  return fleets.flatMap((fleet, index) => {
    const plan = plans[index];
    const commitments = commitmentCosts[index];
    if (!plan || !commitments) return [];

    const cost =
      plan.cost &&
      buildLowPlanHigh((bound) =>
        addUsd(
          (plan.cost?.month[bound] ?? 0) - (unbilled[index]?.[bound] ?? 0),
          addUsd(commitments.idle, commitments.rounding)
        )
      );
    const spent = cost && buildLowPlanHigh((bound) => cents[bound] / 100);
    for (const bound of lowPlanHighKeys) cents[bound] += Math.round((cost?.[bound] ?? 0) * 100);
    const paid = plan.cost && cost && computePayments(plan.cost, cost.plan, commitments, index === 0);
    return [
      {
        fleet,
        plan,
        cost,
        idle: cost ? commitments.idle : 0,
        unbilledStorage: unbilled[index]?.plan ?? 0,
        spent,
        paid,
        newAssets: commitments.newAssets,
        renewedAssets: commitments.renewedAssets
      }
    ];
  });
}

/**
 * Splits a month's cash payments in USD into new purchases (`purchased`), renewals (`renewed`) and recurring charges
 * (`byMonth`). Depreciation of existing hosts is excluded, because it is not a payment.
 */
function computePayments(
  planned: PlanCostBreakdown,
  cost: number,
  {purchased, renewed, share}: MonthlyServerAndCommitmentCost,
  isStart: boolean
) {
  const oneTimeCosts = sumOneTimeCosts(planned);
  const depreciation = sumHostDepreciation(planned);
  return {
    purchased: addUsd(purchased, isStart ? oneTimeCosts : 0),
    renewed,
    byMonth: exactCostSumFormula.apply(cost, -share, -depreciation)
  };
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
  const {layout, clusters: from} = before.plan.management;
  // This month's plan already has the added management clusters, so size its fleet with the previous count to find the
  // causes.
  const figures = plan({...after.plan.scenario, layout, managementClusters: from}, catalog);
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

function findScaleTierChanges(
  months: readonly GrowthForecastMonth[],
  purchases: readonly ScheduledHardwarePurchase[],
  growth: GrowthForecastInputs
): ScaleTierChange[] {
  return months.flatMap(({fleet, plan}, index) => {
    const from = months[index - 1]?.plan.tier.id ?? plan.tier.id;
    return from === plan.tier.id ? [] : [{...findPurchaseDeadline(fleet, purchases, growth), from, to: plan.tier.id}];
  });
}

/** Lists each month in which a region needs more management clusters than in any earlier month. */
function findRegionScaleOuts(
  months: readonly GrowthForecastMonth[],
  purchases: readonly ScheduledHardwarePurchase[],
  growth: GrowthForecastInputs
): RegionScaleOut[] {
  const highestCounts = new Map<string, number>();
  return months.flatMap(({fleet, plan: {management}}) =>
    management.regions.flatMap(({name: region, managementClusters: to}) => {
      const from = highestCounts.get(region) ?? 0;
      if (to <= from) return [];
      highestCounts.set(region, to);
      return fleet.month
        ? [{...findPurchaseDeadline(fleet, purchases, growth), region, from, to, clusters: management.clusters}]
        : [];
    })
  );
}

/**
 * Returns the order deadline for the hardware that a month needs. If a purchase already covers that month, its deadline
 * is used.
 */
function findPurchaseDeadline(
  fleet: MonthlyFleetSize,
  purchases: readonly ScheduledHardwarePurchase[],
  growth: GrowthForecastInputs
): PurchaseDeadline {
  const last = purchases.findLast(
    ({month, onHosts, reserved, hosts}) =>
      month > 0 && month <= fleet.month && (!onHosts || reserved || hosts.length > 0)
  );
  const deadline = computeOrderDeadline(fleet, growth);
  if (
    !last ||
    last.month + countMonthsCoveredByOrder(last.month, growth, last.reserved !== null && !last.hosts.length) <=
      fleet.month
  )
    return {...deadline, late: false, purchase: null};
  return {...deadline, orderBy: last.orderBy, late: last.late, purchase: last.number};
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
  readonly code: "bounded" | "classes-dropped" | "milestones-missing" | "milestones-ended" | "start-past";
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
    ["start-past", "start", start < today ? formatForecastDate(start) : undefined]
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
