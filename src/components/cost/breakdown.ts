// Breaks down today's cost by tier, and by region, management cluster or cost type. The tables update during a slider
// drag.

import {max, sum} from "d3-array";
import {type Bom, type BomCostColumnKey, bomCostColumnKeys, isFirstOrderLineId} from "../../lib/analyses/bom/bom.js";
import {
  type BomGroup,
  type BomTotals,
  groupBom,
  groupBomByLocation,
  sumBomLines
} from "../../lib/analyses/bom/groups.js";
import {convertDollarAmountsInText, formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {escapeDottedPathSegment, formatPercent, upperFirst} from "../../lib/common/text/format.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import {GLOBAL_REGION} from "../../lib/inputs/scenario/parse.js";
import {usesBareMetalNodes} from "../../lib/inputs/scenario/scenario.js";
import {paysChargebackRates} from "../../lib/model/cost/chargeback-rates.js";
import {FLEET_WIDE_COST_GROUP_ID} from "../../lib/model/cost/cost.js";
import {getCostCategoryLabel} from "../../lib/model/cost/pricing.js";
import {roundPreservingTotal} from "../../lib/model/cost/rounding.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../../lib/notices/existing-host-fit.js";
import {describeCostOnSharedHosts} from "../../lib/notices/headline.js";
import {needsForecastForUpfront} from "../bom-table.js";
import {renderMoneyDeltaFromBaseline} from "../delta.js";
import {createSegmentedControl, dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {renderInlineStackedBar} from "../meter.js";
import {dimUntilServerIsChosen, type PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber} from "../table.js";
import {type MoneyTableRow, renderMoneyTable} from "./amount-table.js";
import {renderSitePrices} from "./site-prices.js";
import {buildCurrentAndBaselineCostBoms, type CostPagePlansAndForecasts} from "./view.js";

const GLOBAL_TIER_COLOR = "var(--tier-thanos)";

const groupingNames = {region: "Region", cluster: "Management cluster", kind: "Cost type"} as const;
type Grouping = keyof typeof groupingNames;

/** The selected cost grouping. It is module state so that it survives the table's rebuild after a scenario change. */
let chosen: Grouping | undefined;

/**
 * The heading of each cost column, and the property that holds its amount in a BOM line's cost (`lineField`) and in the
 * plan's total cost (`planField`). The property names are used to look up a clicked amount's formula.
 */
const columns: Readonly<Record<BomCostColumnKey, {heading: string; lineField: string; planField: string}>> = {
  upfront: {heading: "Upfront", lineField: "atStart", planField: "upfront"},
  monthly: {heading: "Monthly", lineField: "eachMonth", planField: "eachMonth"},
  amortized: {heading: "Amortized monthly", lineField: "month", planField: "month"}
};

export function renderCostByBomTierSection(view: CostPagePlansAndForecasts): HTMLElement {
  const table = dimUntilServerIsChosen(bomBreakdown(view, "tier"), view.live);
  return el("div", "", el("div", "section-head", el("h2", "", "Cost by tier")), table);
}

export function renderCostBreakdownWithGroupBy(view: CostPagePlansAndForecasts): HTMLElement {
  const root = el("div", "");
  const select = (next: Grouping) => {
    chosen = next;
    render();
  };
  const render = () => {
    // The cost of the only region is the total.
    const grouping = chosen ?? (view.live.plan.scenario.regions.length > 1 ? "region" : "kind");
    const title = el("h2", "", `Cost by ${grouping === "kind" ? "type" : groupingNames[grouping].toLowerCase()}`);
    const control = createSegmentedControl("Group the cost by", groupingNames, grouping, select);
    root.replaceChildren(
      el("div", "section-head", title, el("span", "actions", control)),
      grouping === "region" ? bomBreakdown(view, "region") : amortizedBreakdown(view.live, grouping),
      grouping === "region" ? renderGlobalTierLegend(view) : "",
      grouping === "region" || !chosen ? renderSitePrices(view.live) : ""
    );
  };
  render();
  return dimUntilServerIsChosen(root, view.live);
}

/**
 * Renders a footnote on how the cost of shared hardware is split among the table's rows. Returns "" for a cloud plan.
 */
export function renderCostAllocationFootnote({plan, catalog, currency}: PlanRenderContext): HTMLElement | "" {
  const {cost, scenario} = plan;
  if (cost?.priceBook !== "onprem") return "";

  const existingHostFit = checkExistingHostCapacity(plan, catalog);
  const notes = [
    formatMessage(catalog, "cost-shares", {
      isBareMetal: usesBareMetalNodes(scenario),
      isExisting: scenario.hosts !== "new" && !paysChargebackRates(scenario, catalog.prices)
    }),
    describeCostOnSharedHosts(cost, scenario, catalog),
    existingHostFit && describeExistingHostCapacityCheck(existingHostFit, plan, catalog)
  ];
  return el("p", "footnote", convertDollarAmountsInText(notes.filter(Boolean).join(" "), currency));
}

/** Names the segment of a region's bar that is the global tier. Returns "" if the plan has none. */
function renderGlobalTierLegend(view: CostPagePlansAndForecasts): HTMLElement | "" {
  const {lines} = buildCurrentAndBaselineCostBoms(view).bom;
  const share = sumGlobalTier(lines) / sumBomLines(lines).amortized;
  if (!share) return "";

  const region = view.live.plan.scenario.regions[0]?.name;
  const text = `${region} includes the global tier, which is ${formatPercent(share)} of the total`;
  return el("p", "legend", el("span", "", el("i", {style: `background: ${GLOBAL_TIER_COLOR}`}), text));
}

const sumGlobalTier = (lines: Bom["lines"]): number =>
  sumBomLines(lines.filter(({region}) => region === GLOBAL_REGION)).amortized;

function bomBreakdown(view: CostPagePlansAndForecasts, by: "tier" | "region"): HTMLElement {
  const {live, forecast} = view;
  const {currency} = live;
  const {bom, before} = buildCurrentAndBaselineCostBoms(view);
  const total = sumBomLines(bom.lines);
  const listGroups = (lines: Bom, {plan}: PlanRenderContext) =>
    by === "tier" ? groupBom(lines, by) : groupBomByLocation(lines, plan.scenario.regions[0]?.name ?? "");
  const groups = listGroups(bom, live);
  const groupsBefore = new Map(listGroups(before, view.baseline).map((group) => [group.key, group]));
  const largest = max(groups, ({amortized}) => amortized) ?? 0;

  const isShown = {upfront: total.upfront > 0, monthly: true, amortized: total.amortized !== total.monthly};
  const keys = bomCostColumnKeys.filter((key) => isShown[key]);
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const cells = (
    values: BomTotals,
    baseline: BomTotals | undefined,
    getPath: (key: BomCostColumnKey) => string
  ): ElementChild[] =>
    keys.map((key) => {
      const path = getPath(key);
      const text = path ? renderExplainableNumber(values[key], path, formatAmount) : formatAmount(values[key]);
      const cell = [
        values[key] ? text : "–",
        renderMoneyDeltaFromBaseline(values[key], baseline?.[key] ?? 0, currency)
      ];
      const needsForecast = key === "upfront" && (!path || values === total) && needsForecastForUpfront(live);
      return needsForecast ? dimElementWhenStale(el("span", "", cell), forecast?.input === live.input) : cell;
    });

  const toRow = (group: BomGroup): MoneyTableRow => {
    const getPath = (key: BomCostColumnKey) =>
      group.condition && `cost.byLine.${group.condition}.${columns[key].lineField}.plan`;
    const color = group.tier ? `var(--tier-${group.tier})` : "var(--edge)";
    const global = by === "region" ? sumGlobalTier(group.lines) : 0;
    const segments = [
      {amount: group.amortized - global, color: by === "region" ? "var(--accent)" : color},
      {amount: global, color: GLOBAL_TIER_COLOR}
    ];
    return {
      label: group.name,
      cells: [...shareCells(segments, largest, total.amortized), ...cells(group, groupsBefore.get(group.key), getPath)]
    };
  };
  const removedRows = [...groupsBefore.values()]
    .filter((group) => keys.some((key) => group[key]) && !groups.some(({key}) => key === group.key))
    .map(
      (group): MoneyTableRow => ({
        label: group.name,
        cells: ["", "–", ...cells(sumBomLines([]), group, () => "")],
        kind: "quiet"
      })
    );
  const hasAddedPurchase = bom.lines.some(({id}) => isFirstOrderLineId(id));
  const totalPath = (key: BomCostColumnKey) =>
    key === "upfront" && hasAddedPurchase ? "" : `cost.${columns[key].planField}.plan`;

  return renderMoneyTable(
    `Cost by ${by}`,
    [upperFirst(by), "", "Share", ...keys.map((key) => columns[key].heading)],
    [...groups.map(toRow), ...removedRows],
    [{label: "Total", cells: ["", "", ...cells(total, sumBomLines(before.lines), totalPath)], kind: "total"}]
  );
}

/**
 * Renders a table of the amortized monthly cost per management cluster or per cost category. It has no upfront or
 * monthly payment columns, because the plan does not split those amounts this way.
 */
function amortizedBreakdown({plan: {cost}, currency}: PlanRenderContext, by: "cluster" | "kind"): HTMLElement {
  if (!cost) return el("div", "");

  const field = by === "cluster" ? "byManagementCluster" : "byKind";
  const allCategories =
    by === "cluster"
      ? cost.byManagementCluster.map(({id, month}) => ({
          id,
          month,
          name: id === FLEET_WIDE_COST_GROUP_ID ? "Shared by the fleet" : id
        }))
      : cost.byKind.map(({id, month}) => ({id, month, name: upperFirst(getCostCategoryLabel(id))}));
  const categories = allCategories.filter(({month}) => month.plan > 0);
  const total = Math.round(cost.month.plan * currency.rate);
  const amounts = roundPreservingTotal(
    categories.map(({month}) => month.plan * currency.rate),
    total
  );

  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const rows = categories.map(({id, name}, index): MoneyTableRow => {
    const amount = amounts[index] ?? 0;
    const figure = renderExplainableNumber(
      amount,
      `cost.${field}.${escapeDottedPathSegment(id)}.month.plan`,
      formatAmount
    );
    return {label: name, cells: [...shareCells([{amount, color: "var(--accent)"}], max(amounts) ?? 0, total), figure]};
  });
  return renderMoneyTable(
    `Cost by ${groupingNames[by].toLowerCase()}`,
    [groupingNames[by], "", "Share", columns.amortized.heading],
    rows,
    [{label: "Total", cells: ["", "", renderExplainableNumber(total, "cost.month.plan", formatAmount)], kind: "total"}]
  );
}

/** Returns two table cells for the parts of an amount: a bar scaled to the largest row, and their share of the total. */
function shareCells(parts: readonly {amount: number; color: string}[], largest: number, total: number): ElementChild[] {
  const amount = sum(parts, (part) => part.amount);
  const segments = parts.flatMap((part) => (part.amount ? {share: part.amount / largest, color: part.color} : []));
  return amount ? [renderInlineStackedBar(segments), formatPercent(amount / total)] : ["", "–"];
}
