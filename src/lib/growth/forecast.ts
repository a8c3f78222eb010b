import {greatest} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {type Cost, paidOnce} from "../cost/cost.js";
import {withServer} from "../cost/servers.js";
import {sumOfCents} from "../engine/common-formulas.js";
import {bounds, eachBound} from "../engine/estimates.js";
import {memoize} from "../engine/memoize.js";
import {defineLazyProperties, evaluateAsNumbers} from "../engine/value.js";
import {ruleRow} from "../model/catalog-lookup.js";
import type {Explanation} from "../model/explanation.js";
import {formatMessage} from "../model/messages.js";
import {explain} from "../plan/explain.js";
import {quotaNotice} from "../plan/open-quotas.js";
import {type Plan, plan} from "../plan/plan.js";
import {fields, type Scenario, type ScenarioInput} from "../scenario/fields.js";
import type {GrowthKey} from "../scenario/growth-fields.js";
import {completeScenario} from "../scenario/scenario.js";
import {traitsOf} from "../sizing/base/basis-traits.js";
import {limitRowOf} from "../sizing/base/context.js";
import {sizeFleet} from "../sizing/fleet/size-fleet.js";
import {dateText} from "./dates.js";
import {
  deadlineOf,
  type FleetSize,
  fleetAtMonth,
  type Growth,
  type MonthlyFleet,
  resolveGrowthSettings,
  scenarioAt
} from "./fleet.js";
import {addedHosts, type GrowthMonth, type Held, ownedBy, ownedCosts, requiredInventory} from "./inventory.js";
import {limitsAhead} from "./limits.js";
import {moneyOf} from "./money.js";
import {cashPlan, type GrowthPurchase, monthsAhead, type Order, ordersOf, purchasesOf} from "./purchases.js";

export type GrowthForecast = ReturnType<typeof forecastGrowth>;

/** @param today ISO date, UTC */
export function forecastGrowth(scenario: ScenarioInput, catalog: Catalog, today: string) {
  const growth = resolveGrowthSettings(completeScenario(scenario, catalog), today);
  return forecastThroughMonth(growth.settings.horizon, growth, catalog);
}

/** The first months of a growth, as if nothing came after them. */
export function forecastThroughMonth(last: number, growth: Growth, catalog: Catalog) {
  const fleets = Array.from({length: last + 1}, (_, month) => fleetAtMonth(month, growth));
  const planOf = createFleetPlanner(growth.scenario, catalog);
  const plans = fleets.map((fleet) => planOf(fleet));
  const orders = ordersOf(
    fleets,
    plans.map((one) => requiredInventory(one, catalog)),
    growth
  );
  const months = monthsOf(fleets, plans, orders, growth, catalog);
  const purchases = purchasesOf(months, orders, growth, catalog);
  const payments = cashPlan(months);
  const rises = managementRises(months, purchases, growth);
  /** `horizon + 1` months, the start the first; `money` is undefined without prices. */
  const known = {
    growth,
    catalog,
    months,
    planOf,
    orders,
    rises,
    purchases,
    payments,
    money: moneyOf(months, payments, catalog)
  };
  return defineLazyProperties(known, {
    limits: () => limitsAhead(months, growth, catalog),
    tiers: () => tierChanges(months, purchases, growth),
    moreManagers: () => firstScaleOut(months, rises, growth, catalog),
    warnings: () => warningsAhead(months, catalog),
    notices: () => growthNotices(months, growth, catalog)
  });
}

/** Sums are exact, in cents. */
function monthsOf(
  fleets: readonly MonthlyFleet[],
  plans: readonly Plan[],
  orders: readonly Order[],
  growth: Growth,
  catalog: Catalog
): GrowthMonth[] {
  const ordered = new Map(orders.map(({month, months = monthsAhead(month, growth, false)}) => [month, months]));
  const held = ownedCosts(
    plans.map((planned, month) => ({
      fleet: planned.scenario,
      kept: [...ownedBy(planned.cost, growth.scenario, catalog.prices), ...addedHosts(planned, catalog)],
      ahead: ordered.get(month) ?? 1
    }))
  );
  const cents = {low: 0, plan: 0, high: 0};
  return fleets.flatMap((fleet, index) => {
    const [plan, own] = [plans[index], held[index]];
    if (!plan || !own) return [];
    const cost = plan.cost && eachBound((bound) => plus(plan.cost?.month[bound] ?? 0, plus(own.idle, own.rounding)));
    const spent = cost && eachBound((bound) => cents[bound] / 100);
    for (const bound of bounds) cents[bound] += Math.round((cost?.[bound] ?? 0) * 100);
    const paid = plan.cost && cost && paidIn(plan.cost, cost.plan, own, index === 0);
    return [{fleet, plan, cost, idle: cost ? own.idle : 0, spent, paid, begun: own.begun}];
  });
}

/** On hosts that are there nothing is paid at once, and a month has a share in what they have cost. */
function paidIn(planned: Cost, cost: number, {bought, renewed, share}: Held, isStart: boolean) {
  const own = paidOnce(planned);
  const before = planned.upfront.plan > own ? 0 : planned.month.plan - planned.eachMonth.plan;
  return {bought: plus(bought, isStart ? own : 0), renewed, byMonth: sumOfCents.apply(cost, -share, -before)};
}

function plus(a: number, b: number): number {
  return (Math.round(a * 100) + Math.round(b * 100)) / 100;
}

const serverOf = ({cost}: Plan) => cost?.hosts[0]?.server;

/** With servers as they stand, or with larger ones where a machine does not fit them. */
function planWith(server: string | undefined, scenario: Scenario, catalog: Catalog): Plan {
  const planned = plan(scenario, withServer(server, catalog));
  return server !== undefined && planned.cost?.unpriced.length ? plan(scenario, catalog) : planned;
}

/**
 * Plans each fleet once. All buy servers of the size that the fleet of the scenario buys: whose hosts are there adds more of
 * the same.
 */
export const createFleetPlanner = memoize(plannerOf, (scenario, catalog) => [catalog, JSON.stringify(scenario)], 1);

function plannerOf(scenario: Scenario, catalog: Catalog): (fleet: FleetSize) => Plan {
  const isBuying = scenario.hosts === "new" && catalog.prices?.id === "onprem";
  const server = isBuying ? serverOf(plan(scenario, catalog)) : undefined;
  return memoize(
    (fleet: FleetSize) => planWith(server, scenarioAt(scenario, fleet), catalog),
    ({clusters, machines, classes}) => [JSON.stringify([clusters, machines, classes])]
  );
}

/**
 * The first month that takes more management clusters than the one before, and what they are for: the plan has them, so
 * that none of its own limits shows it.
 */
function firstScaleOut(
  months: readonly GrowthMonth[],
  rises: ReturnType<typeof managementRises>,
  growth: Growth,
  catalog: Catalog
) {
  const countAt = (index: number) => months[index]?.plan.management.clusters ?? 0;
  const index = months.findIndex((_, at) => at > 0 && countAt(at) > countAt(at - 1));
  const [before, then] = [months[index - 1], months[index]];
  if (!before || !then) return undefined;
  const rise = rises.find(({month}) => month === index);
  const {layout, clusters: from} = before.plan.management;
  const {figures, sized} = evaluateAsNumbers(() =>
    sizeFleet({...then.plan.scenario, layout, managementClusters: from}, catalog)
  );
  const isUsedUp = ({id, demand, usable}: (typeof figures.limits)[number]) =>
    demand > usable && limitRowOf(id, catalog).mend === "clusters";
  const hubClusters = ruleRow(catalog, "hub-clusters").value;
  const isTooLarge = traitsOf(figures.scenario).nodesGrow && sized.some(({grown}) => grown > 1);
  return {
    ...deadlineOf(then.fleet, growth),
    ...(rise && {orderBy: rise.orderBy, late: rise.late}), // with the purchase that brings its hardware
    from,
    to: countAt(index),
    /** Ids of those of which as many management clusters as before would use too much. */
    limits: figures.limits.filter(isUsedUp).map(({id}) => id),
    /** Why none is planned as large as one would be then; empty where their size asks for no more of them. */
    size: isTooLarge ? formatMessage(catalog, `growth-size/${from > 1 ? "alike" : "largest"}`, {most: hubClusters}) : ""
  };
}

function tierChanges(months: readonly GrowthMonth[], purchases: readonly GrowthPurchase[], growth: Growth) {
  return months.flatMap(({fleet, plan}, index) => {
    const from = months[index - 1]?.plan.tier.id ?? plan.tier.id;
    return from === plan.tier.id ? [] : [{...stepAt(fleet, purchases, growth), from, to: plan.tier.id}];
  });
}

/** When the next management clusters must stand, and in which region. What stands stays: a fall needs none. */
function managementRises(months: readonly GrowthMonth[], purchases: readonly GrowthPurchase[], growth: Growth) {
  const standing = new Map<string, number>();
  return months.flatMap(({fleet, plan: {management}}) =>
    management.regions.flatMap(({name: region, managementClusters: to}) => {
      const from = standing.get(region) ?? 0;
      if (to <= from) return [];
      standing.set(region, to);
      return fleet.month
        ? [{...stepAt(fleet, purchases, growth), region, from, to, clusters: management.clusters}]
        : [];
    })
  );
}

/**
 * Something that comes with the growth is ordered with the purchase that brings its hardware, which may be some months
 * earlier: `purchase` is its number, or null where existing capacity is enough.
 */
function stepAt(fleet: MonthlyFleet, purchases: readonly GrowthPurchase[], growth: Growth) {
  const last = purchases.findLast(
    ({month, onHosts, reserved, hosts}) =>
      month > 0 && month <= fleet.month && (!onHosts || reserved || hosts.length > 0)
  );
  const own = deadlineOf(fleet, growth);
  if (
    !last ||
    last.month + monthsAhead(last.month, growth, last.reserved !== null && !last.hosts.length) <= fleet.month
  )
    return {...own, late: false, purchase: null};
  return {...own, orderBy: last.orderBy, late: last.late, purchase: last.number};
}

/** Warnings of the plans that come with growth, each at its first month. */
function warningsAhead(months: readonly GrowthMonth[], catalog: Catalog) {
  const known = new Set<string>([QUOTAS]);
  const others = months.flatMap(({fleet: {month, date}, plan}) =>
    plan.notices.flatMap(({level, code, message}) => {
      if (known.has(code)) return [];
      if (level === "warning" || month === 0) known.add(code);
      return level === "warning" && month > 0 ? [{code, message, month, date}] : [];
    })
  );
  return [...quotasAhead(months, catalog), ...others].sort((a, b) => a.month - b.month);
}

const QUOTAS = "quotas";

/**
 * What to ask the provider for, once for the largest fleet: from the first month on in which there is too little. A fleet
 * that runs has got what it is beyond.
 */
function quotasAhead(months: readonly GrowthMonth[], catalog: Catalog) {
  const asking = months.flatMap(({fleet, plan}) => {
    const asked = quotaNotice(plan, catalog, months[0]?.plan);
    return asked ? {fleet, message: asked.message} : [];
  });
  const [first, largest] = [asking[0], greatest(asking, ({fleet}) => fleet.clusters)];
  if (!first || !largest) return [];
  const {clusters, month, date} = largest.fleet;
  const message = formatMessage(catalog, "reason/quota-ahead", {
    message: largest.message,
    clusters,
    date: month && dateText(date)
  });
  return [{code: QUOTAS, message, month: first.fleet.month, date: first.fleet.date}];
}

/**
 * Explains a number of the plan of a month, `growth.12.totals.nodes.plan`, or of the plan at hand.
 *
 * @throws Error that names the part of the path that leads nowhere
 */
export function explainGrowth(
  months: readonly GrowthMonth[],
  current: Plan,
  catalog: Catalog,
  path: string
): Explanation {
  const [head, month = "", ...rest] = path.split(".");
  if (head !== "growth") return explain(current, catalog, path);
  const at = months[Number(month)];
  if (!at)
    throw new Error(
      `growth.${month}: is not a forecast month; use a month from 0 to ${months.length - 1}, such as growth.0.totals.nodes.plan`
    );
  return explain(at.plan, withServer(serverOf(at.plan), catalog), rest.join("."));
}

/** Something a reader of the growth must know; `field` is the input that would change it. */
interface GrowthNotice {
  readonly code: "bounded" | "classes-dropped" | "milestones-missing" | "milestones-ended" | "start-past";
  readonly message: string;
  readonly field: GrowthKey;
}

function growthNotices(months: readonly GrowthMonth[], growth: Growth, catalog: Catalog): GrowthNotice[] {
  const {settings, scenario, start, today} = growth;
  const [outside, alike] = [({fleet}: GrowthMonth) => fleet.bounded, ({fleet}: GrowthMonth) => !fleet.classes.length];
  const dateOf = (found: GrowthMonth | undefined) => found && dateText(found.fleet.date);
  const last = settings.milestones.at(-1)?.date;
  const end = months.at(-1)?.fleet.date ?? "";
  const byMilestones = settings.mode === "milestones";
  const found = [
    ["bounded", "mode", dateOf(months.find(outside))],
    ["classes-dropped", "machinesPercent", scenario.classes.length ? dateOf(months.find(alike)) : undefined],
    ["milestones-missing", "milestones", byMilestones && !last ? dateText(start) : undefined],
    ["milestones-ended", "milestones", byMilestones && last && last < end ? dateText(last) : undefined],
    ["start-past", "start", start < today ? dateText(start) : undefined]
  ] as const;
  const fillings = {clusters: fields.clusters.max, machines: fields.machines.max, end: dateText(end)};
  return found.flatMap(([code, field, date]) =>
    date ? [{code, message: formatMessage(catalog, `growth-notice/${code}`, {...fillings, date}), field}] : []
  );
}
