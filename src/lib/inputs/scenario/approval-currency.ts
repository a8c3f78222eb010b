// Keeps an approval in its own currency. Its amounts are stored in USD with the rate of its day, so a plan in the same
// currency at another rate needs other USD amounts to show the same figures.

import {memoize} from "../../common/engine/memoize.js";
import {type Currency, getDisplayCurrency} from "../../common/text/currency.js";
import type {Approval, ApprovedOrder} from "./approval.js";
import type {ScenarioInput} from "./fields.js";

/** The fields of an approval and of owned hardware that are amounts in USD. */
const amountKeys = ["upfront", "monthly", "yearlyUnitPrice", "tco", "depreciation", "upfrontPerUnit", "monthlyPerUnit"];

/** Multiplies every amount in a record. */
export const scaleAmounts = <Stored>(record: Stored, factor: number): Stored =>
  JSON.parse(
    JSON.stringify(record, (key, value) =>
      amountKeys.includes(key) && typeof value === "number" ? Number((value * factor).toPrecision(12)) : value
    )
  );

/** Changes an approval and each earlier order in it. `change` does not get the earlier orders. */
export function mapApprovedOrders(
  {undelivered, earlier, ...own}: Approval,
  change: <Order extends ApprovedOrder>(order: Order) => Order
): Approval {
  return {
    ...change(own),
    ...(undelivered && {undelivered: undelivered.map(change)}),
    ...(earlier && {earlier: earlier.map((approval) => mapApprovedOrders(approval, change))})
  };
}

/** Gives an approval from release 1.0.0 or earlier the currency of the file or link that has it. */
export function withFileCurrency(approval: Approval, file: ScenarioInput): Approval {
  return mapApprovedOrders(approval, (order) => ({...order, currency: order.currency ?? getDisplayCurrency(file)}));
}

/** Restates the orders that were approved in a currency at today's rate for it. Returns `approval` if none needs that. */
export const restateApproval = memoize((approval: Approval, code: string, rate: number): Approval => {
  const hasOtherRate = (currency: Currency | undefined): currency is Currency =>
    currency?.code === code && currency.rate !== rate;
  const orders = [approval, ...(approval.earlier ?? [])].flatMap((each) => [each, ...(each.undelivered ?? [])]);
  if (!orders.some(({currency}) => hasOtherRate(currency))) return approval;

  return mapApprovedOrders(approval, (order) =>
    hasOtherRate(order.currency) ? {...scaleAmounts(order, order.currency.rate / rate), currency: {code, rate}} : order
  );
});
