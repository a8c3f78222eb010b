import {group, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {inWholeUsd, lacksLicences, paidOnce} from "../cost/cost.js";
import {linesWhere} from "../model/bill.js";
import {fixedRange} from "../model/estimates.js";
import {say} from "../model/say.js";
import {sumOfCents} from "../model/sums.js";
import type {Plan} from "../plan/plan.js";
import {extraCosts, type RollUp} from "../plan/roll-up.js";
import {formatCount} from "../text/format.js";
import {dateText} from "./dates.js";
import {monthlyDepreciation} from "./depreciation.js";
import {tierOfRole} from "./gauges.js";
import {type GrowthMonth, inCents, type Owned} from "./inventory.js";
import {type Payment, paymentRows} from "./purchases.js";

/**
 * What is paid for a growing fleet from its start to the day that is looked ahead to, in USD: `atStart + allMonths + later`
 * is `total`, to the cent. A plan's cost spreads what is paid at once over years: these figures do not.
 */
export interface Money {
  /** At once at the start: for hosts, or for terms that are paid in full. */
  readonly atStart: number;
  /** What of it are one-time costs that the scenario names. */
  readonly ownAtStart: number;
  /** In the first month; no share of what is paid at once is in it. */
  readonly eachMonth: number;
  /** The same on the day that is looked ahead to. */
  readonly lastMonth: number;
  /** What of each are costs that the scenario names. */
  readonly ownEachMonth: number;
  /** In all months before that day, which come to more as the fleet grows. */
  readonly allMonths: number;
  /** At once after the start: for more than there was, and in place of what has run out. */
  readonly later: number;
  /** Everything that is paid within the planning horizon. */
  readonly total: number;
  /** The depreciation, within the horizon, of the existing hosts that the plan uses. It is a cost but not a payment. */
  readonly depreciation: number;
  /** The total cost of ownership: `total` plus `depreciation`. */
  readonly tco: number;
  /** The day that is looked ahead to, as an ISO date, and the months until then. */
  readonly until: string;
  readonly months: number;
  /** The clusters on that day, where they are not those of the start. */
  readonly toClusters: number | null;
  /** The servers that the start buys, and whether the months have the upkeep of hosts in them. */
  readonly servers: number;
  readonly isOnHosts: boolean;
  readonly lacksLicences: boolean;
  /** Whether servers are bought, and no price of their network was entered. */
  readonly lacksNetwork: boolean;
  /** Those of the servers that a later month needs, before a later order could come. */
  readonly forGrowth: number;
}

/** @param payments the start first; none without prices */
export function moneyOf(
  months: readonly GrowthMonth[],
  payments: readonly Payment[],
  catalog: Catalog
): Money | undefined {
  const [start, ...years] = payments;
  const [first, last] = [months[0], months.at(-1)];
  if (!start || !first?.paid || !first.plan.cost || !last?.paid) return undefined;
  const usd = (paid: readonly Payment[], of: (payment: Payment) => number) => inCents(sum(paid, of));
  const total = usd(payments, (payment) => payment.total);
  const depreciation = inCents(sum(months.slice(0, -1), ({plan}) => monthlyDepreciation(plan, catalog)));
  return {
    atStart: start.total,
    ownAtStart: paidOnce(first.plan.cost),
    eachMonth: first.paid.byMonth,
    lastMonth: last.paid.byMonth,
    ownEachMonth: first.plan.cost.byKind.find(({id}) => id === "own")?.month.plan ?? 0,
    allMonths: usd(years, ({byMonth}) => byMonth),
    later: usd(years, ({bought, renewed}) => bought + renewed),
    total,
    depreciation,
    tco: inCents(total + depreciation),
    until: last.fleet.date,
    months: months.length - 1,
    toClusters: last.fleet.clusters === first.fleet.clusters ? null : last.fleet.clusters,
    servers: serversOf(first.begun),
    isOnHosts: first.plan.scenario.priceBook === "onprem",
    lacksNetwork: first.plan.cost.hosts.length > 0 && !("network" in first.plan.scenario.oneTimeCosts),
    lacksLicences: lacksLicences(first.plan.cost),
    forGrowth: first.plan.cost.hosts.length && serversOf(addedTo(first))
  };
}

const serversOf = (all: readonly Owned[]) => sum(all, ({family, units}) => (family === "hosts" ? units : 0));

/** Hosts and drives that the start pays for, and that the cost of its plan does not have. */
export function addedTo({begun, plan: {cost}}: GrowthMonth): Owned[] {
  return (cost?.priceBook === "onprem" ? begun : []).flatMap((one) => {
    const planned = cost?.hosts.find(({region}) => region === one.region);
    const units = one.units - (planned?.[one.family === "hosts" ? "hosts" : "drives"].plan ?? 0);
    return units > 0 ? {...one, units} : [];
  });
}

/** The three figures in whole USD, as every page and file has them. */
export function moneyRows(money: Money, catalog: Pick<Catalog, "sentences">, budget?: number | "awaited") {
  const whole = (key: "atStart" | "ownAtStart" | "eachMonth" | "lastMonth" | "later" | "tco") => Math.round(money[key]);
  const fillings = {
    ...money,
    until: dateText(money.until),
    isPaid: whole("atStart") > 0,
    own: money.atStart > money.ownAtStart && whole("ownAtStart"),
    ownEachMonth: Math.round(money.ownEachMonth),
    hasTerms: !money.isOnHosts && money.atStart > money.ownAtStart,
    lastMonth: whole("lastMonth") !== whole("eachMonth") && whole("lastMonth"),
    later: whole("later"),
    running: money.forGrowth && money.servers - money.forGrowth,
    budget: budget !== "awaited" && budget
  };
  const row = (id: string, usd: number, ...more: string[]) => ({
    name: say(catalog, `money/${id}`, fillings),
    usd,
    notes: [`${id}-note`, ...more].flatMap((note) => say(catalog, `money/${note}`, fillings) || [])
  });
  return [
    row("start", whole("atStart")),
    row("month", whole("eachMonth")),
    row("total", whole("tco"), ...(budget ? ["budget"] : []))
  ];
}

/** What is paid when, in whole USD that add up across and down to the three figures: the months take their rounding. */
export function paidByYear(payments: readonly Payment[]) {
  const [start, ...rows] = paymentRows(payments);
  const [years, all] = [rows.slice(0, -1), rows.at(-1)];
  if (!start || !all) return [];
  const atOnce = [Math.round(start.total), ...inWholeUsd(years.map(({bought, renewed}) => bought + renewed))];
  const monthly = years.map(({byMonth}) => byMonth);
  const byMonth = [0, ...inWholeUsd(monthly, Math.round(all.total) - sum(atOnce))];
  return [start, ...rows].map(({name}, index) => {
    const [once, monthly] = [atOnce[index] ?? sum(atOnce), byMonth[index] ?? sum(byMonth)];
    return {When: name, "At once": once, "By the month": monthly, "In all": once + monthly};
  });
}

/** USD of the start for hosts that join those that are there or that growth needs at once, of which a plan's own cost knows nothing. */
export function forAddedHosts({cost}: Pick<Plan, "cost">, money: Money | undefined): number {
  return money && cost?.priceBook === "onprem" ? sumOfCents.apply(money.atStart, -cost.upfront.plan) : 0;
}

/**
 * What is paid for sums of the bill, and then for what belongs to none, in whole USD that add up to the first two figures.
 * `paths` name the amounts in the plan, where it has them.
 */
export function paidParts(plan: Plan, sums: readonly RollUp[], money?: Money) {
  const added = forAddedHosts(plan, money);
  const parts = [
    ...sums.map(({name, atStart, eachMonth, condition}) => {
      const paths = [`cost.byLine.${condition}.atStart`, `cost.byLine.${condition}.eachMonth`];
      return {name, atStart, eachMonth, paths};
    }),
    ...extraCosts(plan).map(({name, atStart, month, path}) => ({
      name,
      atStart,
      eachMonth: month,
      paths: [path.replace(/month$/, "upfront"), path]
    })),
    ...(added
      ? [
          {
            name: money?.forGrowth
              ? `${formatCount(money.forGrowth, "more servers")} for growth`
              : "Hosts that you add",
            atStart: fixedRange(added),
            eachMonth: null,
            paths: []
          }
        ]
      : [])
  ];
  const tierOf = (at: number) => {
    const tiers = new Set(linesWhere(plan.bill, sums[at]?.condition ?? "id=").map(({role}) => tierOfRole(role)));
    return tiers.size === 1 ? [...tiers][0] : at;
  };
  const tiers = [...group(parts.keys(), tierOf).values()];
  // tiers are rounded first and their parts within them, so that a tier costs the same in every table
  const [starts, months] = (["atStart", "eachMonth"] as const).map((key) => {
    const amounts = tiers.map((places) => places.map((at) => parts[at]?.[key]?.plan ?? 0));
    const totals = inWholeUsd(amounts.map((all) => sumOfCents.apply(0, ...all)));
    const whole = amounts.flatMap((all, tier) => inWholeUsd(all, totals[tier]));
    return new Map(tiers.flat().map((at, index) => [at, whole[index]]));
  });
  return parts.map(({name, paths}, index) => ({name, paths, usd: [starts?.get(index) ?? 0, months?.get(index) ?? 0]}));
}
