import {sum} from "d3-array";
import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import type {Cost} from "../lib/cost/cost.js";
import {forAddedHosts, type Money, moneyRows, paidParts} from "../lib/growth/money.js";
import type {Plan} from "../lib/plan/plan.js";
import type {RollUp} from "../lib/plan/roll-up.js";
import {formatUsd} from "../lib/text/format.js";
import {siteRoot} from "./explain.js";
import {number} from "./table.js";

interface MoneyOptions {
  readonly catalog: Pick<Catalog, "sentences">;
  /** `draws(input, {about: "budget", today}, location.search)`: it has a line of its own, so that no figure changes. */
  readonly budget?: number | undefined;
  /** The cost of the page's plan, which explains the figures that it has too. */
  readonly cost?: Cost | undefined;
}

let shownBudget: number | undefined;

/** The years of the page's plan, for its files: with the budget that the page shows, which is drawn here if it is not there yet. */
export async function yearsShown({scenario}: Plan, catalog: Catalog) {
  const {budgeted} = await import("../lib/risk/budget.js");
  return budgeted(scenario, catalog, new Date().toISOString().slice(0, 10), location.search, shownBudget);
}

/** What no formula of one plan gives is worked out in a section of the page Cost. */
const toCost = (section: string, text: string) =>
  html`<a href=${`${siteRoot()}pages/cost.html#${section}`}>${text}</a>`;

/** The field of the plan's cost that explains each row. The TCO has none, because it spans many plans. */
const costKeys = {start: "upfront", month: "eachMonth", amortized: "month", total: undefined} as const;

/** Lists the upfront, monthly and amortized monthly cost and the TCO: `moneyList(outlook.money, {catalog, budget, cost})`. */
export function moneyList(money: Money | undefined, {catalog, budget, cost}: MoneyOptions): HTMLElement {
  shownBudget = budget;
  if (!money) return html`<div hidden></div>`;
  const rows = moneyRows(money, catalog, budget ?? "awaited").map(({id, name, usd, notes}) => {
    const key = costKeys[id];
    const isExplained = usd && key && Math.round(cost?.[key].plan ?? 0) === usd;
    const section = id === "amortized" ? "parts" : "payments";
    const figure = isExplained ? number(usd, `cost.${key}.plan`, formatUsd) : toCost(section, formatUsd(usd));
    const said = notes.map((note, at) => html`<small>${at ? toCost("uncertainty", note) : note}</small>`);
    return html`<div><dt>${name}</dt><dd><b>${figure}</b>${said}</dd></div>`;
  });
  return html`<dl class="money">${rows}</dl>`;
}

/**
 * The two columns of what is paid, for a table of the bill: `lines` has the cells for each of its sums, `besides` the rows of what
 * belongs to none, and they add up to `total`.
 */
export function paidColumns(plan: Plan, sums: readonly RollUp[], money?: Money) {
  const parts = paidParts(plan, sums, money);
  const cells = ({usd, paths}: {readonly usd: readonly number[]; readonly paths: readonly string[]}) => {
    const [start, month] = usd.map((amount, index) =>
      amount && paths[index] ? number(amount, `${paths[index]}.plan`) : amount || ""
    );
    return {"Upfront (USD)": start, "Monthly (USD)": month};
  };
  const all = [0, 1].map((column) => sum(parts, ({usd}) => usd[column]));
  return {
    lines: parts.slice(0, sums.length).map(cells),
    besides: parts.slice(sums.length).map((part) => ({name: part.name, ...cells(part)})),
    total: cells({usd: all, paths: [forAddedHosts(plan, money) ? "" : "cost.upfront", "cost.eachMonth"]})
  };
}
