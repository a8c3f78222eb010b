import type {PriceBook} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import type {Cost} from "../cost/cost.js";
import {changeableIds} from "../cost/pricing.js";
import type {Notice} from "../model/bill.js";
import type {Plan} from "../plan/plan.js";
import {spreadProblemIn} from "../risk/marks.js";
import type {Uncertainty} from "../risk/parameters.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {quotaRequest, quotasOver} from "../sizing/quotas.js";
import {formatCount, formatUsd} from "../text/format.js";

/** What each means is said in data/text/help.txt. */
const codes = {done: 0, nothingDone: 1, badInput: 2, failed: 3, nothingChecked: 4} as const;

export type ExitCode = (typeof codes)[keyof typeof codes];

export const exitCode = (ending: keyof typeof codes): ExitCode => codes[ending];

/**
 * Why a plan does not hold a bound of its cost, to stand after "cost" or "cost from 2027-01-01"; undefined where it does.
 * Where a part of the bill has no price, nobody knows whether the whole holds it.
 *
 * @param most USD a month
 */
export function costProblem(
  cost: Pick<Cost, "month" | "unpriced"> | undefined,
  most: number | undefined
): string | undefined {
  if (most === undefined || !cost) return undefined;
  const {month, unpriced} = cost;
  if (month.plan > most) return `${formatUsd(month.plan)} a month, which is more than ${formatUsd(most)}`;
  const [first] = unpriced;
  if (!first) return undefined;
  const parts = formatCount(unpriced.length, "parts");
  return `not known to be within ${formatUsd(most)} a month, as ${parts} of the bill ${unpriced.length === 1 ? "has" : "have"} no price: ${first.message.replace(/\.$/, "")}`;
}

/** What stands in the way of a plan beside its limits, which are told by themselves: "residency, the clusters of ...". */
export function obstacleProblem({notices}: {readonly notices: readonly Notice[]}): string[] {
  return notices.flatMap(({code, obstacle}) =>
    obstacle && code !== "limit-hard" ? [`${code}, ${obstacle.replace(/\.$/, "")}`] : []
  );
}

/** The quotas that a plan needs more of, each with what to ask for: "aws/vpcs (Ask AWS for 101 VPCs)". */
export function quotaProblems({quotas, scenario}: Pick<Plan, "quotas" | "scenario">, catalog: Catalog): string[] {
  return quotasOver(quotas).map(
    (quota) => `${quota.id} (${quotaRequest(quota, {...quota, id: quota.region}, scenario, catalog)})`
  );
}

/** @throws Error with one line that names a figure that is marked as uncertain and cannot be */
export function rejectWrongSpread({marks}: Uncertainty, parameters: Parameters<typeof spreadProblemIn>[2]): void {
  for (const [id, spread] of Object.entries(marks)) {
    const problem = spreadProblemIn(id, spread, parameters);
    if (problem) throw new Error(`--uncertain ${id} ${problem}`);
  }
}

/**
 * Refuses a price that no book has: typed into a flag it is a slip. Links and files keep theirs with a notice, as they may
 * be of another book.
 *
 * @throws Error with one line that names the price
 */
export function rejectUnknownPrice({prices = {}}: ScenarioInput, books: readonly PriceBook[]): void {
  const unknown = Object.keys(prices).find((id) => !books.some((book) => changeableIds(book).has(id)));
  if (unknown === undefined) return;
  const [only, ...others] = books;
  const of = only && !others.length ? `the book ${only.id}` : "a price book";
  throw new Error(`--prices must name prices of ${of}, as the cost page lists them, got ${JSON.stringify(unknown)}`);
}
