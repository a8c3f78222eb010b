// Renders the collapsed tables of the Layouts page: cost differences, upgrade order, cross-region latency and the
// figures of every layout.

import {groups} from "d3-array";
import {
  buildLayoutCostTable,
  getLayoutNameAndDescription,
  roundLayoutCostColumn
} from "../../lib/analyses/designs/candidates/describe.js";
import {explainPlanValueInAnyLayout} from "../../lib/analyses/designs/candidates/explain.js";
import {
  type EvaluatedManagementLayout,
  planAllLayouts,
  planLayoutsWithVariants
} from "../../lib/analyses/designs/candidates/layouts.js";
import type {FailureScope} from "../../lib/analyses/failure/losses.js";
import {countMaxClustersDown, findLargestBlastRadius} from "../../lib/analyses/failure/messages.js";
import type {ClusterLayoutComparison} from "../../lib/analyses/queries/layout-forecast.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatList, formatPercent, upperFirst} from "../../lib/common/text/format.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {formatLimitUsage} from "../../lib/model/base/limits.js";
import {getPlanHardwareTotals} from "../../lib/model/plan/plan.js";
import {scheduleUpgradeStages} from "../../lib/model/rollout/upgrade-order.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {registerReadOnlyPlan} from "../explain.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderExplainablePointEstimate, renderTable} from "../table.js";

const plansByLayout = memoize(planAllLayouts);

/**
 * Renders a table of the monthly cost items (amortized) that differ between viable layouts. The current layout is
 * first.
 */
export function renderLayoutCostDifferenceTable({
  input,
  catalog,
  currency,
  value
}: BackgroundCalculationResult<ClusterLayoutComparison>): HTMLElement {
  const allLayouts = planLayoutsWithVariants(input, catalog);
  const options = value.columns.flatMap((column) =>
    allLayouts.filter(
      ({id, plan}) => id === column.id && getLayoutNameAndDescription(plan, catalog).name === column.name
    )
  );
  const costItems = buildLayoutCostTable(options, catalog);
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const amountCell = (amount: number | undefined, path: string) => {
    if (path) return renderExplainableNumber(amount, path, formatAmount);
    return amount ? plainNumber(formatAmount(amount)) : "–";
  };

  const columns = options.map(({id, plan}, index) => {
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
    const {name} = getLayoutNameAndDescription(plan, catalog);
    const numbers = cells.map(({path}, row) => amountCell(amounts[row], path));

    // A variant shares its ID with another layout, so its numbers must be explained from its own plan.
    if (allLayouts.find((layout) => layout.id === id)?.plan !== plan) {
      registerReadOnlyPlan(plan, catalog, "variant", explainPlanValueInAnyLayout);
      const inVariant = (cell: ElementChild) => el("span", {"data-plan": "variant"}, cell);
      return {name, cells: numbers.map(inVariant), total: inVariant(total)};
    }
    return {name, cells: numbers, total};
  });

  const rows = costItems.map(({name}, row) => ({
    Item: name,
    ...Object.fromEntries(columns.map((column) => [column.name, column.cells[row]]))
  }));
  const total = {Item: "Total", ...Object.fromEntries(columns.map((column) => [column.name, column.total]))};
  const caption =
    "Amortized monthly cost for today's fleet. Unlike the monthly costs above, it includes hardware depreciation and prepaid commitments.";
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

const rttOrigins = {set: "Your input", estimated: "Estimated from distance", unknown: "Assumed"} as const;

export function renderCrossRegionLatencyTable({input, catalog}: PlanRenderContext): HTMLElement {
  const links = plansByLayout(input, catalog).flatMap(({id, plan, fleetRtt}) =>
    fleetRtt.map((link, index) => ({
      ...link,
      layout: getLayoutNameAndDescription(plan, catalog).name,
      path: `layouts.${id}.fleetRtt.${index}.rtt.ms.likely`
    }))
  );
  if (!links.length)
    return dimElementWhenStale(
      el(
        "p",
        "",
        "No layout for this fleet uses cross-region management. Enter your regions in Settings to estimate round-trip times."
      )
    );

  const rows = groups(links, ({from, to}) => `${from} and ${to}`).flatMap(([regions, pairLinks]) =>
    pairLinks.slice(0, 1).map(({rtt, exceedsMaxRtt, path}) => ({
      Regions: regions,
      Layouts: formatList([...new Set(pairLinks.map(({layout}) => layout))]),
      "RTT (ms)": renderExplainableNumber(rtt.ms.likely, path),
      Source: rttOrigins[rtt.origin],
      Assessment: exceedsMaxRtt ? "Above the recommended maximum" : "Acceptable"
    }))
  );
  return dimElementWhenStale(
    renderTable(
      "Round-trip time (RTT) between regions, and the layouts that send management traffic between them",
      rows,
      {
        initialRows: 6
      }
    )
  );
}

/** Renders a note on why the plan does not run a single etcd cluster across the fleet's regions. */
export function renderStretchedEtcdNote({input, catalog}: PlanRenderContext): HTMLElement {
  const current = plansByLayout(input, catalog).find((option) => option.isCurrent);
  return dimElementWhenStale(el("span", "", current?.stretchedEtcdWarning));
}

export function renderLayoutSizeAndBlastRadiusTable({input, catalog}: PlanRenderContext): HTMLElement {
  const rows = plansByLayout(input, catalog).map((option) => {
    const {id, plan} = option;
    const hardware = getPlanHardwareTotals(plan);
    const [closest] = plan.limits;
    return {
      Layout: getLayoutNameAndDescription(plan, catalog).name,
      "Management clusters": renderExplainableNumber(plan.management.clusters, `layouts.${id}.management.clusters`),
      vCPU: renderExplainablePointEstimate(hardware.vcpu, `layouts.${id}.${hardware.paths.vcpu}`),
      "Fleet affected if a management cluster fails": blastRadiusCell(option, "management-cluster"),
      "Fleet affected if a region fails": blastRadiusCell(option, "region"),
      "Clusters down if a management cluster fails": clustersDownCell(option, "management-cluster"),
      "Clusters down if a region fails": clustersDownCell(option, "region"),
      "Closest limit": closest && formatLimitUsage(closest)
    };
  });
  return dimElementWhenStale(renderTable("All layouts at today's fleet size, including any that cannot be used", rows));
}

function blastRadiusCell({id, losses}: EvaluatedManagementLayout, scope: FailureScope): HTMLElement | string {
  const loss = findLargestBlastRadius(losses, scope);
  return renderExplainableNumber(
    loss.clusterShare,
    `layouts.${id}.losses.${losses.indexOf(loss)}.clusterShare`,
    formatPercent
  );
}

function clustersDownCell({id, losses}: EvaluatedManagementLayout, scope: FailureScope): HTMLElement | string {
  const down = countMaxClustersDown(losses, scope);
  const index = losses.findIndex((loss) => loss.scope === scope && loss.down.clusters === down);
  return renderExplainableNumber(down, `layouts.${id}.losses.${index}.down.clusters`);
}
