// Groups a forecast's payments by fiscal year.

import {sum} from "d3-array";
import {formatMonthAndYear} from "../../common/text/dates.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {sumOneTimeCosts} from "../../model/cost/cost.js";
import {groupByYear} from "./fiscal-year.js";
import type {GrowthForecastMonth, MonthlyPayments} from "./forecast-month.js";
import type {OrderItem} from "./orders/item.js";
import {roundToNearestCent} from "./prepayments.js";

/** The payments of one period in USD. The period is the start of the forecast or one fiscal year. */
export interface PaymentTotalsForPeriod extends MonthlyPayments {
  /** The ISO dates of the period's first and last month. */
  readonly from: string;
  readonly to: string;
  /** The length of the period in months. It is 0 for the upfront payment. */
  readonly months: number;
  readonly total: number;
}

const MAX_PAYMENT_ROWS = 8;

/** Adds up the prepayments of some order items. */
export function sumPrepayments(orders: readonly OrderItem[]): Pick<MonthlyPayments, "purchased" | "renewed"> {
  const total = (isRenewal: boolean) =>
    roundToNearestCent(sum(orders, ({kind, upfront}) => ((kind === "renewal") === isRenewal ? upfront : 0)));
  return {purchased: total(false), renewed: total(true)};
}

/**
 * Returns the upfront payment followed by the payments of each fiscal year, or an empty list without prices. The
 * payments add up to the amortized cost of all months plus the prepayments that are not yet amortized at the end.
 */
export function groupPaymentsByYear(months: readonly GrowthForecastMonth[]): PaymentTotalsForPeriod[] {
  const [first] = months;
  if (!first?.paid) return [];
  const date = first.fleet.date;
  const start = {from: date, to: date, months: 0, ...first.paid, byMonth: 0, total: first.paid.purchased};

  const toPayment = (month: GrowthForecastMonth): PaymentTotalsForPeriod => {
    const {purchased = 0, renewed = 0} = month === first ? {} : {...month.paid};
    const byMonth = month.paid?.byMonth ?? 0;
    const {date} = month.fleet;
    return {purchased, renewed, byMonth, from: date, to: date, months: 1, total: purchased + renewed + byMonth};
  };

  const years = groupByYear(months, first.period.plan.scenario);
  return [start, ...years.map(([, inYear]) => sumPayments(inYear.map(toPayment)))];
}

/** One row of the payment table: a period, or the total of all periods. */
export interface PaymentScheduleRow extends PaymentTotalsForPeriod {
  readonly name: string;
  readonly isTotal: boolean;
}

/**
 * Returns the rows of the payment table: upfront, each year, and the total. Later years are merged to stay within eight
 * rows.
 */
export function buildPaymentScheduleRows(payments: readonly PaymentTotalsForPeriod[]): PaymentScheduleRow[] {
  if (!payments.length) return [];
  const maxPeriods = MAX_PAYMENT_ROWS - 1;
  const shown =
    payments.length > maxPeriods
      ? [...payments.slice(0, maxPeriods - 1), sumPayments(payments.slice(maxPeriods - 1))]
      : payments;
  const rows = shown.map((payment) => ({...payment, name: describePaymentPeriod(payment), isTotal: false}));
  return [...rows, {...sumPayments(payments), name: "Total payments", isTotal: true}];
}

/** Explains how the payments differ from the amortized cost because of prepayments. Returns "" without prices. */
export function explainPaymentsVsAmortizedCost(
  {
    months,
    payments
  }: {readonly months: readonly GrowthForecastMonth[]; readonly payments: readonly PaymentTotalsForPeriod[]},
  catalog: Catalog
): string {
  const last = months.at(-1);
  if (!last?.spent || !payments.length) return "";
  const cost = last.spent.plan;
  const roundIfNonzero = (usd: number) => (usd >= 1 ? Math.round(usd) : undefined);
  const {priceBook, hosts} = last.period.plan.scenario;
  const kind = priceBook !== "onprem" ? "terms" : hosts === "new" ? "hosts" : "existing";
  return formatMessage(catalog, `growth-prepaid/${kind}`, {
    date: formatForecastDate(last.fleet.date),
    usd: Math.round(cost),
    idle: roundIfNonzero(sum(months.slice(0, -1), ({idle}) => idle)),
    later: roundIfNonzero(
      sumPayments(payments).total - cost - (last.period.plan.cost ? sumOneTimeCosts(last.period.plan.cost) : 0)
    )
  });
}

/** Returns the name of a row of payments: "Upfront (Jan 2027)", "Apr–Dec 2027" or "Jan 2032–Mar 2036". */
export function describePaymentPeriod({
  from,
  to,
  months
}: Pick<PaymentTotalsForPeriod, "from" | "to" | "months">): string {
  const month = (date: string) => formatMonthAndYear(date).slice(0, 3);
  const year = (date: string) => date.slice(0, 4);
  const end = `${month(to)} ${year(to)}`;

  if (months === 0) return `Upfront (${end})`;
  if (months === 1) return end;
  return year(from) === year(to) ? `${month(from)}–${end}` : `${month(from)} ${year(from)}–${end}`;
}

function sumPayments(payments: readonly PaymentTotalsForPeriod[]): PaymentTotalsForPeriod {
  const sumUsd = (getAmount: (payment: PaymentTotalsForPeriod) => number) =>
    roundToNearestCent(sum(payments, getAmount));
  return {
    from: payments[0]?.from ?? "",
    to: payments.at(-1)?.to ?? "",
    months: sum(payments, ({months}) => months),
    purchased: sumUsd(({purchased}) => purchased),
    renewed: sumUsd(({renewed}) => renewed),
    byMonth: sumUsd(({byMonth}) => byMonth),
    total: sumUsd(({total}) => total)
  };
}
