// Lists every priced line as quantity × unit price, in the display currency.

import {formatCurrencyAmount, formatCurrencyWithDecimals} from "../../lib/common/text/currency.js";
import {
  formatCount,
  formatNumber,
  formatPriceWithoutSymbol,
  formatUnitPrice,
  upperFirst
} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../../lib/inputs/catalog/vocabulary.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {findBorrowedPrice} from "../../lib/model/cost/borrowed-prices.js";
import {type CostLineItem, groupIdenticalCostLines, type IdenticalCostLineGroup} from "../../lib/model/cost/cost.js";
import {getCostCategoryLabel} from "../../lib/model/cost/pricing.js";
import {roundPreservingTotal} from "../../lib/model/cost/rounding.js";
import {buildCostTableColumns, labelListPrice} from "../../lib/outputs/cost-lines.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {buildTableRow, renderExplainableNumber, renderTable} from "../table.js";
import {formatPriceItemName, renderPriceSourceLink} from "./price-names.js";

/** Unit prices below this amount show up to six decimals, so that users can verify hourly prices. */
const SMALL_PRICE = 10;

export function renderCostLineItemTable({plan, catalog, currency}: PlanRenderContext): HTMLElement {
  const {cost, scenario} = plan;
  if (!cost) return el("div", "");

  const lineGroups = groupIdenticalCostLines(cost.lines).filter(({month}) => month.plan);
  const total = Math.round(cost.month.plan * currency.rate);
  const amounts = roundPreservingTotal(
    lineGroups.map(({month}) => month.plan * currency.rate),
    total
  );
  const columns = buildCostTableColumns(plan, catalog);
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const formatLinePrice = (price: number) =>
    formatCurrencyWithDecimals(price, currency, price < SMALL_PRICE ? formatUnitPrice : formatPriceWithoutSymbol);

  const rows = lineGroups.map((group, index) => {
    const {line, path, month} = group;
    const cells = buildTableRow(columns, {line, merged: group, month: month.plan});
    return {
      Component: formatComponentName(line, group.managementClusters),
      Region: cells.Region,
      Item: formatItemName(String(cells.Item), line, catalog),
      Quantity: cells.Quantity,
      Unit: cells.Unit,
      "Unit price": renderExplainableNumber(
        line.unitPrice.plan * currency.rate,
        `${path.replace("like=", "")}.unitPrice.plan`,
        formatLinePrice
      ),
      "Amortized monthly": renderExplainableNumber(amounts[index], `${path}.month.plan`, formatAmount),
      "As of": cells["As of"],
      Source: renderSource(group, scenario, catalog)
    };
  });

  const hasDiscount = scenario.discountPercent > 0 && cost.priceBook !== "onprem";
  const discount = hasDiscount
    ? ` Unit prices are net of your ${formatNumber(scenario.discountPercent)}% discount.`
    : "";
  return renderTable(
    `Amortized monthly cost is quantity × unit price, rounded so that the rows add up to the total.${discount}`,
    rows,
    {
      total: {Component: "Total", "Amortized monthly": renderExplainableNumber(total, "cost.month.plan", formatAmount)}
    }
  );
}

/** Links to the source of a row's price, and says whether it is a list price. */
function renderSource(group: IdenticalCostLineGroup, scenario: Scenario, catalog: Catalog): HTMLElement {
  const label = labelListPrice(group.line, scenario, catalog);
  return el(
    "span",
    "",
    label && el("small", "", `${label} from `),
    renderPriceSourceLink(group.line.source, catalog),
    renderBorrowedNote(group, scenario, catalog)
  );
}

/** Says where a row's price comes from if one of its regions has no price of its own. */
function renderBorrowedNote(
  {line, regions}: IdenticalCostLineGroup,
  scenario: Scenario,
  catalog: Catalog
): HTMLElement | "" {
  const [price] = regions.flatMap((region) => findBorrowedPrice({...line, region}, scenario, catalog)?.price ?? []);
  if (!price) return "";

  const note = price.isUnlisted ? `Estimated: not listed in ${price.region}` : `Borrowed from ${price.region}`;
  return el("div", "", el("small", "", note));
}

/** Formats a cost line's component name, such as "Control plane (mc1)" or "Control plane (6 management clusters)". */
function formatComponentName({role, kind, managementCluster}: CostLineItem, count: number): string {
  const name = upperFirst(role ? getBomRoleDisplayName(role) : getCostCategoryLabel(kind));
  if (!role || !managementCluster) return name;
  return `${name} (${count > 1 ? formatCount(count, "management clusters") : managementCluster})`;
}

/** Makes a storage item's description readable. For example, "gp3, capacity" becomes "EBS gp3 (capacity)". */
function formatItemName(description: string, {item}: CostLineItem, {prices}: Catalog): string {
  if (!prices || !item.includes("/")) return description;
  return description.replace(item.replace("/", ", "), formatPriceItemName(item, prices));
}
