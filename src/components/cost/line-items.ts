/** Lists every priced line as quantity × unit price, in the display currency. */

import {foldCosts, inWholeUsd} from "../../lib/cost/cost.js";
import {costColumns} from "../../lib/export/cost-lines.js";
import {formatAmount, formatFractionalAmount} from "../../lib/text/currency.js";
import {formatNumber, formatPrice, formatUnitPrice, upperFirst} from "../../lib/text/format.js";
import {el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {cellsOf, number, table} from "../table.js";

/** Unit prices below this keep up to six decimals, so that an hourly price can be checked. */
const SMALL_PRICE = 10;

export function lineItems({plan, catalog, currency}: LivePlan): HTMLElement {
  const {cost, scenario} = plan;
  if (!cost) return el("div", "");

  const folded = foldCosts(cost.lines).filter(({month}) => month.plan);
  const total = Math.round(cost.month.plan * currency.rate);
  const amounts = inWholeUsd(
    folded.map(({month}) => month.plan * currency.rate),
    total
  );
  const columns = costColumns(plan, catalog);
  const writeAmount = (amount: number) => formatAmount(amount, currency);
  const writePrice = (price: number) =>
    formatFractionalAmount(price, currency, price < SMALL_PRICE ? formatUnitPrice : formatPrice);

  const rows = folded.map((alike, index) => {
    const {line, path, month} = alike;
    const cells = cellsOf(columns, {line, alike, month: month.plan});
    return {
      Component: upperFirst(String(cells.Component)),
      Region: cells.Region,
      Item: cells.Item,
      Quantity: cells.Quantity,
      Unit: cells.Unit,
      "Unit price": number(
        line.unitPrice.plan * currency.rate,
        `${path.replace("like=", "")}.unitPrice.plan`,
        writePrice
      ),
      "Amortized monthly": number(amounts[index], `${path}.month.plan`, writeAmount),
      "As of": cells["As of"],
      Source: sourceLink(line.source)
    };
  });

  const hasDiscount = scenario.discountPercent > 0 && cost.priceBook !== "onprem";
  const discount = hasDiscount
    ? ` Unit prices are net of your ${formatNumber(scenario.discountPercent)}% discount.`
    : "";
  return table(`Amortized monthly cost is quantity × unit price.${discount}`, rows, {
    total: {Component: "Total", "Amortized monthly": number(total, "cost.month.plan", writeAmount)}
  });
}

export function sourceLink(source: string): HTMLElement | string {
  if (source === "scenario" || source === "own") return "Entered by you";
  return el("a", {href: `./measurements.html#${source}`}, source);
}
