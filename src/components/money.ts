import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import {inWholeUsd} from "../lib/cost/cost.js";
import {type Money, moneyRows} from "../lib/growth/money.js";
import type {Range} from "../lib/model/estimates.js";
import type {Plan} from "../lib/plan/plan.js";
import {extraCosts, type RollUp} from "../lib/plan/roll-up.js";
import {formatNumber} from "../lib/text/format.js";
import {number, paid} from "./table.js";

/**
 * What is paid at the start, each month after that, and in all: `moneyList(outlook.money, {catalog, budget})`. The budget is
 * `draws(input, {about: "budget", growth, today}, location.search)`, and has a line of its own, so that no figure changes.
 */
export function moneyList(
  money: Money | undefined,
  {catalog, budget}: {readonly catalog: Pick<Catalog, "sentences">; readonly budget?: number | undefined}
): HTMLElement {
  if (!money) return html`<div hidden></div>`;
  const rows = moneyRows(money, catalog, budget ?? "awaited").map(
    ({name, usd, notes}) =>
      html`<div><dt>${name}</dt><dd><b>${formatNumber(usd)}</b> <span>USD</span>${notes.map((note) => html`<small>${note}</small>`)}</dd></div>`
  );
  return html`<dl class="money">${rows}</dl>`;
}

/** The cells of a column of whole USD that add up to their total; each part has its amount and the path of that in the plan. */
export function usdCells(parts: readonly (readonly [usd: Range | null | undefined, path: string])[]) {
  const whole = inWholeUsd(parts.map(([usd]) => usd?.plan ?? 0));
  return parts.map(([usd, path], index) => (usd?.plan ? number(whole[index], `${path}.plan`) : ""));
}

/**
 * The two columns of what is paid, for a table of the bill: `lines` has the cells for each of its sums, `besides` the rows of what
 * belongs to none, and they add up to `total`.
 */
export function paidColumns(plan: Plan, sums: readonly RollUp[]) {
  const extras = extraCosts(plan);
  const of = (key: "atStart" | "eachMonth") =>
    sums.map((sum) => [sum[key], `cost.byLine.${sum.condition}.${key}`] as const);
  const starts = usdCells([
    ...of("atStart"),
    ...extras.map(({atStart, path}) => [atStart, path.replace(/month$/, "upfront")] as const)
  ]);
  const months = usdCells([...of("eachMonth"), ...extras.map(({month, path}) => [month, path] as const)]);
  const cells = starts.map((start, index) => ({"USD at the start": start, "USD a month": months[index]}));
  return {
    lines: cells.slice(0, sums.length),
    besides: extras.map(({name}, index) => ({name, ...cells[sums.length + index]})),
    total: paid({atStart: plan.cost?.upfront, eachMonth: plan.cost?.eachMonth}, "cost", "upfront")
  };
}
