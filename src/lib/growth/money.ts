import {sum} from "d3-array";
import type {AddedPurchase} from "../bom/bom.js";
import type {Catalog} from "../catalog/tables.js";
import {inWholeUsd, lacksLicences, paidOnce, tcoLabel} from "../cost/cost.js";
import {sumOfCents} from "../engine/common-formulas.js";
import {formatMessage} from "../model/messages.js";
import type {Plan} from "../plan/plan.js";
import {formatCount} from "../text/format.js";
import {dateText} from "./dates.js";
import {monthlyDepreciation} from "./depreciation.js";
import {type GrowthMonth, inCents, type Owned} from "./inventory.js";
import {type Payment, paymentRows} from "./purchases.js";

// The label is defined one layer down because the plan's cost headline uses it too.
export {tcoLabel};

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
  /** The first month's payments plus hardware and prepayments spread over their term. It equals the plan's `cost.month`. */
  readonly amortizedMonthly: number;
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
    amortizedMonthly: first.plan.cost.month.plan,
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

/** Returns the depreciation in whole USD, rounded so that the rounded payments and it add up to the rounded TCO. */
export function roundDepreciation({total, tco}: Pick<Money, "total" | "tco">): number {
  return Math.round(tco) - Math.round(total);
}

/** One headline cost in whole USD. Each note is one or more complete sentences. */
export interface MoneyRow {
  readonly id: "start" | "month" | "amortized" | "total";
  readonly name: string;
  readonly usd: number;
  readonly notes: readonly string[];
}

/** Returns the upfront, monthly and amortized monthly cost and the TCO, in that order. The P90 budget is a note on the TCO. */
export function moneyRows(money: Money, catalog: Pick<Catalog, "sentences">, budget?: number): MoneyRow[] {
  const upfront = Math.round(money.atStart);
  const monthly = Math.round(money.eachMonth);
  const amortized = Math.round(money.amortizedMonthly);
  const later = Math.round(money.later);
  const lastMonth = Math.round(money.lastMonth);
  const buysUpfront = money.atStart > money.ownAtStart;

  const included = formatMessage(catalog, "money/total-includes", {
    depreciation: roundDepreciation(money),
    laterHardware: money.isOnHosts && later,
    laterTerms: !money.isOnHosts && later
  });
  const fillings = {
    ...money,
    until: dateText(money.until),
    isPaid: upfront > 0,
    own: buysUpfront && Math.round(money.ownAtStart),
    ownEachMonth: Math.round(money.ownEachMonth),
    hasTerms: !money.isOnHosts && buysUpfront,
    lastMonth: lastMonth !== monthly && lastMonth,
    running: money.forGrowth && money.servers - money.forGrowth,
    spread: amortized - monthly,
    isOnlyExistingHosts: money.depreciation > 0 && money.servers === 0,
    included,
    budget
  };
  const text = (id: string) => formatMessage(catalog, `money/${id}`, fillings);

  const tcoNotes = budget ? [text("total-note"), text("budget")] : [text("total-note")];
  return [
    {id: "start", name: text("start"), usd: upfront, notes: [text("start-note")]},
    {id: "month", name: text("month"), usd: monthly, notes: [text("month-note")]},
    {id: "amortized", name: text("amortized"), usd: amortized, notes: [text("amortized-note")]},
    {id: "total", name: tcoLabel(money.months), usd: Math.round(money.tco), notes: tcoNotes}
  ];
}

/** One row of the cash flow table in whole USD. The keys are the column headings. */
export type CashFlowRow = {
  readonly Period: string;
  readonly "One-time": number | "";
  readonly Recurring: number | "";
  readonly Total: number;
};

/** Returns the payments by year, then their total. Rows and columns add up because recurring payments absorb the rounding. */
export function paidByYear(payments: readonly Payment[]): CashFlowRow[] {
  const [start, ...rows] = paymentRows(payments);
  const [years, all] = [rows.slice(0, -1), rows.at(-1)];
  if (!start || !all) return [];
  const atOnce = [Math.round(start.total), ...inWholeUsd(years.map(({bought, renewed}) => bought + renewed))];
  const monthly = years.map(({byMonth}) => byMonth);
  const byMonth = [0, ...inWholeUsd(monthly, Math.round(all.total) - sum(atOnce))];
  return [start, ...rows].map(({name}, index) => {
    const [once, monthly] = [atOnce[index] ?? sum(atOnce), byMonth[index] ?? sum(byMonth)];
    return {Period: name, "One-time": once, Recurring: monthly, Total: once + monthly};
  });
}

/** Returns the cash flow table: the payments by year, and the totals that lead from all payments to the TCO. */
export function buildCashFlow(
  payments: readonly Payment[],
  money: Money
): {readonly years: CashFlowRow[]; readonly totals: CashFlowRow[]} {
  const paid = paidByYear(payments);
  const depreciation = roundDepreciation(money);
  const totalRow = (name: string, usd: number): CashFlowRow => ({
    Period: name,
    "One-time": "",
    Recurring: "",
    Total: usd
  });

  return {
    years: paid.slice(0, -1),
    totals: [
      ...paid.slice(-1),
      ...(depreciation ? [totalRow("Depreciation of existing hosts", depreciation)] : []),
      totalRow(tcoLabel(money.months), Math.round(money.tco))
    ]
  };
}

/** USD of the start for hosts that join those that are there or that growth needs at once, of which a plan's own cost knows nothing. */
export function forAddedHosts({cost}: Pick<Plan, "cost">, money: Money | undefined): number {
  return money && cost?.priceBook === "onprem" ? sumOfCents.apply(money.atStart, -cost.upfront.plan) : 0;
}

/** Returns the hardware that the first order has in addition to today's plan, or `undefined` if there is none. */
export function findAddedPurchase(plan: Pick<Plan, "cost">, money: Money | undefined): AddedPurchase | undefined {
  const usd = forAddedHosts(plan, money);
  if (!usd) return undefined;
  return {name: money?.forGrowth ? `${formatCount(money.forGrowth, "servers")} for growth` : "Additional hosts", usd};
}
