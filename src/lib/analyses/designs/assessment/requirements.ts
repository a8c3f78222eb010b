// Checks a plan, or every month of a forecast, against the scenario's requirements.

import {cumsum, greatest, max, sort} from "d3-array";
import type {LowPlanHigh} from "../../../common/engine/estimates.js";
import {
  type Currency,
  formatCurrencyAmount,
  formatUsdInCurrency,
  getDisplayCurrency,
  USD
} from "../../../common/text/currency.js";
import {formatCount, formatNumber} from "../../../common/text/format.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {formatForecastDate} from "../../../model/base/forecast-dates.js";
import {listLinks} from "../../../model/placement/latency.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import type {Plan} from "../../../model/plan/plan.js";
import {checkOwnBook} from "../../../notices/cost-notices.js";
import {findUnknownLinks} from "../../../notices/hub-notices.js";
import {
  countAllowedClusters,
  countLargestShare,
  findSlowestRecovery,
  meetsBlastRadius
} from "../../failure/resilience.js";
import type {GrowthForecast} from "../../growth/forecast.js";
import type {GrowthForecastMonth} from "../../growth/forecast-month.js";
import {findLastCoveredMonth} from "../../growth/orders/schedule.js";
import {findRecoveryObstacle, findSurvivalObstacle, survivedFailureLabels} from "./survival.js";

/** The scenario fields that state a requirement, in display order. */
export const requirementIds = ["survive", "rtoMinutes", "maxBlastRadius", "maxRttMs", "budget", "totalBudget"] as const;
export type RequirementId = (typeof requirementIds)[number];
type NumericRequirementId = Exclude<RequirementId, "survive">;
/** The requirements that each month must meet on its own. The total budget applies to their sum. */
type MonthlyRequirementId = Exclude<RequirementId, "totalBudget">;

const monthlyRequirementIds = requirementIds.filter((id) => id !== "totalBudget");

export const isBudget = (id: RequirementId): boolean => id === "budget" || id === "totalBudget";

/** Lists the budgets that a scenario sets. */
export const listBudgets = (scenario: Pick<Scenario, RequirementId>): RequirementId[] =>
  requirementIds.filter((id) => isBudget(id) && scenario[id] !== "none");

/** A plan to check. A month of a forecast also has its date, and a cost that includes hardware bought earlier. */
export interface CheckedMonth {
  readonly plan: Plan;
  readonly fleet?: {readonly month: number; readonly date: string};
  readonly cost?: LowPlanHigh | undefined;
  /** Whether the month stands for its whole purchase period, so that a miss can begin earlier. */
  readonly isPeak?: boolean;
  /** The plan whose hardware is ordered, if that is not the hardware of `plan`. */
  readonly ordered?: Plan;
}

/** A requirement that a design misses in at least one month. */
export interface RequirementMiss {
  readonly requirement: RequirementId;
  /** The first month that misses the requirement, where 0 is today's fleet. */
  readonly month: number;
  /** The ISO date of that month, or `null` if only today's plan was checked. */
  readonly date: string | null;
  /** The lowest value of the requirement that every month meets, in its own unit. It is `null` if no number helps. */
  readonly needed: number | null;
  /** A sentence with the size and date of the miss. */
  readonly message: string;
  /** A phrase for a table cell, such as "Misses the RTO from January 2028". */
  readonly summary: string;
}

interface Measure {
  /** Returns the lowest value of the requirement that a month meets. */
  readonly measure: (month: CheckedMonth, catalog: Catalog) => number;
  readonly format: (value: number, currency: Currency) => string;
  /** Formats how far a month is from the target. */
  readonly formatExcess: (value: number, target: number, plan: Plan) => string;
}

/** Formats an RTO in whole minutes, so that it can be compared with the requirement at a glance. */
export const formatMinutes = (minutes: number): string => `${formatNumber(Math.round(minutes))} min`;

const formatMs = (ms: number): string => `${formatNumber(ms)} ms`;

/** Subtracts the amounts as they are shown. A difference that was rounded in USD would not convert to the same figure. */
function formatOverBudget(usd: number, budgetUsd: number, currency: Currency): string {
  const excess = Math.round(usd * currency.rate) - Math.round(budgetUsd * currency.rate);
  return formatCurrencyAmount(Math.max(1, excess), currency);
}

const measures: Readonly<Record<MonthlyRequirementId & NumericRequirementId, Measure>> = {
  rtoMinutes: {
    measure: ({plan}, catalog) => findSlowestRecovery(plan, catalog).minutes,
    format: formatMinutes,
    formatExcess: (minutes, target) => (minutes - target < 0.5 ? "less than 1 min" : formatMinutes(minutes - target))
  },
  maxBlastRadius: {
    measure: ({plan}) => (100 * countLargestShare(plan)) / plan.scenario.clusters,
    format: (percent) => `${formatNumber(percent)}%`,
    formatExcess: (_, target, plan) =>
      formatCount(countLargestShare(plan) - countAllowedClusters(target, plan), "clusters")
  },
  maxRttMs: {
    measure: ({plan}, catalog) => max(listLinks(plan, catalog), ({ms}) => ms) ?? 0,
    format: formatMs,
    formatExcess: (ms, target) => formatMs(ms - target)
  },
  budget: {
    measure: getBudgetedUsd,
    format: formatUsdInCurrency,
    formatExcess: (usd, target, {scenario}) => formatOverBudget(usd, target, getDisplayCurrency(scenario))
  }
};

/** Returns a month's amortized cost. */
export function getBudgetedUsd({plan, cost}: CheckedMonth): number {
  return (cost ?? plan.cost?.month)?.plan ?? 0;
}

/** Lists the fleet that a BOM is sized for and today's fleet, both at the BOM's cost. */
export function listBomLoads({today, ordered}: BomPlan): CheckedMonth[] {
  return [...new Set([ordered, today])].map((plan) => ({plan, ordered, cost: ordered.cost?.month}));
}

/** Formats the value of a numeric requirement with its unit, such as "60 min", "25%" or "$6,000". */
export const formatRequirementValue = (id: NumericRequirementId, value: number): string =>
  measures[id === "totalBudget" ? "budget" : id].format(value, USD);

export const hasRequirements = (scenario: Pick<Scenario, RequirementId>): boolean =>
  requirementIds.some((id) => scenario[id] !== "none");

/** Lists the months that the TCO and a budget cover. The forecast's last month only marks the end of the horizon. */
const listPaidMonths = ({months}: GrowthForecast) => (months.length > 1 ? months.slice(0, -1) : months);

/** Lists today's plan and the peak of each period. A design that passes them passes every month. */
export function listPeaks(forecast: GrowthForecast): CheckedMonth[] {
  const {current, periods, months} = forecast;
  const peaks = periods.map((period) => ({
    plan: period.plan,
    isPeak: true,
    fleet: findLastCoveredMonth(forecast, period.start).fleet,
    cost: greatest(
      listPaidMonths(forecast).filter((month) => month.period === period),
      ({cost}) => cost?.plan ?? 0
    )?.cost
  }));
  const {fleet, cost} = months[0] as GrowthForecastMonth;
  // A budget must cover the BOM's own figure, which can assume more traffic and a fuller bucket than the first month has.
  const printed = forecast.bomPlan.ordered.cost?.month;
  return [
    {plan: current, ordered: forecast.bomPlan.ordered, fleet, cost: greatest([cost, printed], (usd) => usd?.plan)},
    ...peaks
  ];
}

/** Lists the requirements that a forecast misses, each with its exact month. */
export function findForecastMisses(forecast: GrowthForecast): RequirementMiss[] {
  const {months, catalog} = forecast;
  const peaks = listPeaks(forecast);
  const misses = findRequirementMisses(peaks, catalog);
  const total = checkTotalBudget(forecast);
  if (misses.every(({month}) => month === 0)) return [...misses, ...total];

  const paid = listPaidMonths(forecast);
  const getCost = (month = 0) => (paid[month] ?? paid.at(-1))?.cost;
  const everyMonth = [
    ...peaks.map((peak, index) => (index ? {...peak, isPeak: false, cost: getCost(peak.fleet?.month)} : peak)),
    ...months.slice(1).map(({fleet, plan}) => ({fleet, plan, cost: getCost(fleet.month)}))
  ];
  const inOrder = sort(everyMonth, ({fleet}) => fleet?.month);
  return [...findRequirementMisses(inOrder, catalog), ...total];
}

/** It allows for the rounding of a budget that was converted to USD. */
const HALF_CENT = 0.005;

/** Compares the TCO with the total budget. The amount shown, in USD or the plan's currency, is always enough. */
export function checkTotalBudget(forecast: GrowthForecast): RequirementMiss[] {
  const {money, months, catalog} = forecast;
  const {scenario} = forecast.growth;
  const target = scenario.totalBudget;
  if (target === "none" || !money) return [];

  const needed = Math.round(money.tco);
  const currency = getDisplayCurrency(scenario);
  const shownUsd = Math.round(money.tco * currency.rate) / currency.rate;
  if (Math.min(needed, shownUsd - HALF_CENT) <= target)
    return [checkPrices("totalBudget", listPeaks(forecast), catalog) ?? []].flat();

  // Commitments that are due after the horizon can be all that exceeds the budget.
  const spent = cumsum(months.slice(0, -1), ({paid, depreciation}) =>
    paid ? paid.purchased + paid.renewed + paid.byMonth + depreciation : 0
  );
  const {month, date} = (months.at(spent.findIndex((usd) => usd > target)) as GrowthForecastMonth).fleet;
  const size = formatOverBudget(money.tco, target, currency);
  const getSubject = (shownTarget?: string) => formatMessage(catalog, "requirement/totalBudget", {target: shownTarget});
  const params = {subject: getSubject(formatUsdInCurrency(target, currency)), size, date: formatForecastDate(date)};
  const message = `${formatMessage(catalog, "requirement-miss/total", params)}.`;
  const summary = formatMessage(catalog, "requirement-miss/brief", {subject: getSubject(), size});
  return [{requirement: "totalBudget", month, date, needed, message, summary}];
}

/**
 * Lists the requirements that any of the months misses, apart from the total budget. Pass one month to check only
 * today's plan.
 */
export function findRequirementMisses(
  months: readonly CheckedMonth[],
  catalog: Catalog,
  ids: readonly MonthlyRequirementId[] = monthlyRequirementIds
): RequirementMiss[] {
  const scenario = months[0]?.plan.scenario;
  if (!scenario) return [];

  return ids.flatMap((id) => {
    if (id === "survive") return (scenario.survive !== "none" && checkSurvival(months, catalog)) || [];

    const target = scenario[id];
    if (target === "none") return [];

    const miss = checkNumber(id, target, months, catalog);
    if (id === "budget") return miss ?? checkPrices(id, months, catalog) ?? [];
    if (id === "maxRttMs") return miss ?? checkRoundTrips(months, catalog) ?? [];

    const shortage = id === "rtoMinutes" && checkRecoveryHardware(target, months, catalog);
    if (!shortage) return miss ?? [];
    return miss && miss.month < shortage.month ? {...miss, needed: null} : shortage;
  });
}

/** Says when a problem begins, such as "from May 2028", or "by May 2028" for a peak. Returns "" for today's fleet. */
export const formatLaterDate = ({fleet, isPeak}: CheckedMonth, index: number): string =>
  index > 0 && fleet?.month ? `${isPeak ? "by" : "from"} ${formatForecastDate(fleet.date)}` : "";

/** Returns why a month's hardware does not cope with a failure. What the ordered hardware overcomes does not count. */
function findObstacle({plan, ordered = plan}: CheckedMonth, find: (plan: Plan) => string): string {
  const obstacle = find(plan);
  return obstacle && (ordered === plan || find(ordered)) && obstacle;
}

/** Reports an RTO as missed if recovery has to wait for hardware. */
function checkRecoveryHardware(
  target: number,
  months: readonly CheckedMonth[],
  catalog: Catalog
): RequirementMiss | undefined {
  for (const [index, month] of months.entries()) {
    const reason = findObstacle(month, (plan) => findRecoveryObstacle(plan, target, catalog));
    if (!reason) continue;

    const describe = (shownTarget?: string) => {
      const subject = formatMessage(catalog, "requirement/rtoMinutes", {target: shownTarget});
      return formatMessage(catalog, "requirement-miss/hardware", {
        subject,
        date: formatLaterDate(month, index),
        reason: shownTarget && reason
      });
    };
    return {
      requirement: "rtoMinutes",
      month: month.fleet?.month ?? 0,
      date: month.fleet?.date ?? null,
      needed: null,
      message: `${describe(formatMinutes(target))}.`,
      summary: describe()
    };
  }
  return undefined;
}

function checkSurvival(months: readonly CheckedMonth[], catalog: Catalog): RequirementMiss | undefined {
  for (const [index, month] of months.entries()) {
    const reason = findObstacle(month, (plan) => findSurvivalObstacle(plan, catalog));
    if (!reason) continue;

    const params = {failure: survivedFailureLabels[month.plan.scenario.survive], date: formatLaterDate(month, index)};
    return {
      requirement: "survive",
      month: month.fleet?.month ?? 0,
      date: month.fleet?.date ?? null,
      needed: null,
      message: `${formatMessage(catalog, "requirement-miss/survive", {...params, reason})}.`,
      summary: formatMessage(catalog, "requirement-miss/survive", params)
    };
  }
  return undefined;
}

function checkNumber(
  id: keyof typeof measures,
  target: number,
  months: readonly CheckedMonth[],
  catalog: Catalog
): RequirementMiss | undefined {
  const {measure, format, formatExcess} = measures[id];
  const missed = months.flatMap((month, index) => {
    const value = measure(month, catalog);
    const isMissed = id === "maxBlastRadius" ? !meetsBlastRadius(month.plan, target) : value > target;
    return isMissed ? {month, index, value} : [];
  });

  const [first] = missed;
  const worst = greatest(missed, ({value}) => value);
  if (!first || !worst) return undefined;

  const formattedTarget = format(target, getDisplayCurrency(first.month.plan.scenario));
  const size = formatExcess(first.value, target, first.month.plan);
  const worstSize = formatExcess(worst.value, target, worst.month.plan);
  const params = {
    size,
    date: formatLaterDate(first.month, first.index),
    // A share does not grow with the fleet, so its worst month is only a matter of rounding.
    worstSize: worstSize !== size && (id !== "maxBlastRadius" || first.index > 0) && worstSize,
    worstDate: worst.index > 0 && worst.month.fleet && formatForecastDate(worst.month.fleet.date)
  };
  const describe = (variant: MessageKey<"requirement-miss">, shownSize: string, shownTarget?: string) => {
    const subject = formatMessage(catalog, `requirement/${id}`, {target: shownTarget});
    return formatMessage(catalog, `requirement-miss/${variant}`, {...params, size: shownSize, subject});
  };

  // Tables show the summary next to the BOM's RTO, which is for the first order's fleet instead of today's.
  const {ordered} = first.month;
  const bomMinutes = id === "rtoMinutes" && ordered ? measure({plan: ordered}, catalog) : 0;
  const summarySize = ordered && bomMinutes > target ? formatExcess(bomMinutes, target, ordered) : size;

  return {
    requirement: id,
    month: first.month.fleet?.month ?? 0,
    date: first.month.fleet?.date ?? null,
    needed: Math.ceil(worst.value),
    message: `${describe(!params.date ? "today" : first.month.isPeak ? "peak" : "later", size, formattedTarget)}.`,
    summary: describe("brief", summarySize)
  };
}

/** Reports a requirement as missed from the first month in which it cannot be checked. */
function findUnchecked(
  requirement: RequirementId,
  months: readonly CheckedMonth[],
  describe: (plan: Plan, date: string) => string | undefined
): RequirementMiss | undefined {
  for (const [index, month] of months.entries()) {
    const message = describe(month.plan, formatLaterDate(month, index));
    if (!message) continue;

    const [summary = ""] = message.split(/\.(?: |$)/);
    return {
      requirement,
      month: month.fleet?.month ?? 0,
      date: month.fleet?.date ?? null,
      needed: null,
      message,
      summary
    };
  }
  return undefined;
}

/** A budget cannot be checked if the cost is only a minimum, or is not from the user's price book. */
function checkPrices(
  id: RequirementId,
  months: readonly CheckedMonth[],
  catalog: Catalog
): RequirementMiss | undefined {
  const isTotal = id === "totalBudget";
  return findUnchecked(id, months, ({cost, scenario}, date) => {
    if (cost?.unpriced.length) return `${formatMessage(catalog, "requirement-miss/unpriced", {isTotal, date})}.`;
    const isMissing = checkOwnBook(scenario, catalog);
    return isMissing && formatMessage(catalog, "requirement-miss/own-book", {isTotal, book: scenario.ownBook});
  });
}

function checkRoundTrips(months: readonly CheckedMonth[], catalog: Catalog): RequirementMiss | undefined {
  return findUnchecked("maxRttMs", months, (plan, date) => {
    const unknown = findUnknownLinks(plan, catalog);
    return unknown && formatMessage(catalog, "requirement-miss/round-trip", {...unknown, date});
  });
}
