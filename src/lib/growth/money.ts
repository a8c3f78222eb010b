import {sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {licencesOf, paidOnce} from "../cost/cost.js";
import {say} from "../model/say.js";
import {dateText} from "./dates.js";
import type {GrowthMonth} from "./inventory.js";
import type {Payment} from "./purchases.js";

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
  /** In all months before that day, which come to more as the fleet grows. */
  readonly allMonths: number;
  /** At once after the start: for more than there was, and in place of what has run out. */
  readonly later: number;
  readonly total: number;
  /** The day that is looked ahead to, as an ISO date, and the months until then. */
  readonly until: string;
  readonly months: number;
  /** The clusters on that day, where they are not those of the start. */
  readonly toClusters: number | null;
  /** The servers that the start buys, and whether the months have the upkeep of hosts in them. */
  readonly servers: number;
  readonly isOnHosts: boolean;
  readonly lacksLicences: boolean;
}

/** @param payments the start first; none without prices */
export function moneyOf(months: readonly GrowthMonth[], payments: readonly Payment[]): Money | undefined {
  const [start, ...years] = payments;
  const [first, last] = [months[0], months.at(-1)];
  if (!start || !first?.paid || !first.plan.cost || !last?.paid) return undefined;
  const usd = (paid: readonly Payment[], of: (payment: Payment) => number) => Math.round(100 * sum(paid, of)) / 100;
  return {
    atStart: start.total,
    ownAtStart: paidOnce(first.plan.cost),
    eachMonth: first.paid.byMonth,
    lastMonth: last.paid.byMonth,
    allMonths: usd(years, ({byMonth}) => byMonth),
    later: usd(years, ({bought, renewed}) => bought + renewed),
    total: usd(payments, ({total}) => total),
    until: last.fleet.date,
    months: months.length - 1,
    toClusters: last.fleet.clusters === first.fleet.clusters ? null : last.fleet.clusters,
    servers: sum(first.begun, ({family, units}) => (family === "hosts" ? units : 0)),
    isOnHosts: first.plan.scenario.priceBook === "onprem",
    lacksLicences: licencesOf(first.plan.cost) === null
  };
}

/** The three figures in whole USD, as every page and file has them. */
export function moneyRows(money: Money, catalog: Pick<Catalog, "sentences">, budget?: number | "awaited") {
  const whole = (key: "atStart" | "ownAtStart" | "eachMonth" | "lastMonth" | "later" | "total") =>
    Math.round(money[key]);
  const told = {
    ...money,
    until: dateText(money.until),
    isPaid: whole("atStart") > 0,
    own: whole("ownAtStart"),
    lastMonth: whole("lastMonth") !== whole("eachMonth") && whole("lastMonth"),
    later: whole("later"),
    budget: budget !== "awaited" && budget
  };
  const row = (id: string, usd: number, ...more: string[]) => ({
    name: say(catalog, `money/${id}`, told),
    usd,
    notes: [`${id}-note`, ...more].flatMap((note) => say(catalog, `money/${note}`, told) || [])
  });
  return [
    row("start", whole("atStart")),
    row("month", whole("eachMonth")),
    row("total", whole("total"), ...(budget ? ["budget"] : []))
  ];
}
