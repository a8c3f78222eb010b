import {buildLayoutCostTable, roundLayoutCostColumn} from "../../lib/analyses/designs/candidates/describe.js";
import type {OptionList} from "../../lib/analyses/designs/options/rows.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {upperFirst} from "../../lib/common/text/format.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {scheduleUpgradeStages} from "../../lib/model/rollout/upgrade-order.js";
import {hasPrice} from "../../lib/outputs/layouts.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {registerReadOnlyPlan} from "../explain.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import {getLiveFleet} from "./live-fleet.js";

/** Renders the amortized monthly cost items that differ between the options, each with its formula. */
export function renderLayoutCostDifferenceTable(result: BackgroundCalculationResult<OptionList>): HTMLElement {
  const {input, catalog, currency, value} = result;
  const shown = value.defaults.filter(hasPrice);
  const options = shown.map((row) => {
    const bomPlan = getLiveFleet(result).planBom(row.changes);
    return {
      id: bomPlan.ordered.management.layout,
      key: row.id,
      name: row.name,
      bomPlan,
      plan: bomPlan.ordered
    };
  });
  const costItems = buildLayoutCostTable(options, catalog);
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const amountCell = (amount: number | undefined, path: string) => {
    if (path) return renderExplainableNumber(amount, path, formatAmount);
    return amount ? plainNumber(formatAmount(amount)) : "–";
  };

  const columns = options.map(({id, key, name, plan, bomPlan}, index) => {
    const totalUsd = plan.cost?.month.plan ?? 0;
    const cells = costItems.map((item) => item.cells[index] ?? {usd: 0, path: ""});
    const amounts = roundLayoutCostColumn(
      cells.map(({usd}) => usd),
      totalUsd,
      currency
    );
    const total = renderExplainableNumber(totalUsd, `layouts.${id}.cost.month.plan`, (usd) =>
      formatUsdInCurrency(usd, currency)
    );
    const numbers = cells.map(({path}, row) => amountCell(amounts[row], path));

    registerReadOnlyPlan(bomPlan, catalog, key);
    const inPlan = (cell: ElementChild) => el("span", {"data-plan": key}, cell);
    return {name, cells: numbers.map(inPlan), total: inPlan(total)};
  });

  const rows = costItems.map(({name}, row) => ({
    Item: name,
    ...Object.fromEntries(columns.map((column) => [column.name, column.cells[row]]))
  }));
  const total = {Item: "Total", ...Object.fromEntries(columns.map((column) => [column.name, column.total]))};
  const caption =
    "Amortized monthly cost of each layout's BOM. It includes hardware depreciation and prepaid commitments.";
  return dimElementWhenStale(renderTable(caption, rows, {initialRows: 30, total}), isCurrentScenario(input));
}

/** Wraps a formatted amount so that tables recognize it as a number and right-align it, whatever its currency. */
function plainNumber(text: string): HTMLElement {
  return el("span", "number", text);
}

export function renderUpgradeScheduleTable({plan, catalog}: PlanRenderContext): HTMLElement {
  const stages = scheduleUpgradeStages(plan, catalog);
  if (stages.length < 2)
    return dimElementWhenStale(
      el(
        "p",
        "",
        "Controller upgrades reach all clusters at once. To upgrade in stages, choose another upgrade option under Isolation and upgrades."
      )
    );

  const rows = stages.map(({who, managementClusters, from, days}) => ({
    Stage: plan.scenario.regions.some(({name}) => name === who) ? `Region ${who}` : upperFirst(who),
    "Management clusters": formatTruncatedList(managementClusters),
    "Start day": from,
    "Duration (days)": days
  }));
  const caption = "Let each stage soak for the duration shown before you start the next.";
  return dimElementWhenStale(renderTable(caption, rows));
}
