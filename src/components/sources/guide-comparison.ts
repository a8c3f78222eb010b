// Shows the guide's design next to the calculated sizing, with the cost of each and the reasons for the gap.

import {type BomGroup, type BomTotals, describeBomLineSizes} from "../../lib/analyses/bom/groups.js";
import type {MeasuredVsPredictedValue} from "../../lib/analyses/compare/evidence.js";
import {
  compareWithScalingGuide,
  type ScalingGuideComparison,
  type ScalingGuideComparisonRow
} from "../../lib/analyses/compare/guide-comparison.js";
import {type BySizingMethod, type SizingMethod, sizingMethods} from "../../lib/analyses/compare/guide-designs.js";
import type {ScalingGuideDifferenceReason} from "../../lib/analyses/compare/guide-reasons.js";
import type {OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {withoutOrder} from "../../lib/model/plan/bom-plan.js";
import {formatScalingGuideComparisonCsv} from "../../lib/outputs/guide-comparison.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {createDownloadButton, type Download} from "../download.js";
import {registerDisplayedPlan} from "../explain.js";
import {formatDownloadFileName} from "../files.js";
import {createScenarioChangeButton} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {makeFocusableWhenScrollable, renderExplainableNumber} from "../table.js";
import {ask} from "../workers/ask.js";

type Forecasts = BackgroundCalculationResult<BySizingMethod<OverviewPageGrowthForecast>> | undefined;

/**
 * Forecasts a scenario's growth in a Web Worker twice: with Headroom's calculated sizing and with the NKP scaling
 * guide's.
 */
export async function forecastGrowthPerSizingMethod(
  input: ScenarioInput
): Promise<BySizingMethod<OverviewPageGrowthForecast>> {
  const forecast = (basis: "guide" | "demand") => ask("forecast", {...input, basis}, {channel: basis});
  const [guide, calculated] = await Promise.all([forecast("guide"), forecast("demand")]);
  return {guide, calculated};
}

export function renderScalingGuideComparison(
  live: PlanRenderContext,
  evidence: readonly MeasuredVsPredictedValue[],
  forecasts: Forecasts
): HTMLElement {
  const comparison = compareWithScalingGuide(live.input, live.catalog, evidence);
  for (const method of sizingMethods)
    registerDisplayedPlan(withoutOrder(comparison[method].plan), live.catalog, method);

  const [result, ...details] = comparison.summary;
  return el(
    "div",
    "guide-comparison",
    el("p", "", el("b", "", result), " ", details.join(" ")),
    keyFigures(comparison, live, forecasts),
    mismatchNote(comparison),
    comparisonTable(comparison),
    el(
      "p",
      "",
      createDownloadButton("Export comparison (CSV)", () => buildComparisonFile(comparison), {source: live})
    )
  );
}

function buildComparisonFile(comparison: ScalingGuideComparison): Download {
  const name = formatDownloadFileName("guide-comparison", comparison.calculated.plan.scenario, "csv");
  return {name, content: formatScalingGuideComparisonCsv(comparison)};
}

function keyFigures(comparison: ScalingGuideComparison, live: PlanRenderContext, forecasts: Forecasts): HTMLElement {
  const {currency} = live;
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, currency);
  const figure = (name: string, render: (method: SizingMethod) => ElementChild) => {
    const values = sizingMethods.map((method) =>
      el(
        "dd",
        {"data-plan": method},
        el("small", "", formatMethodName(method, comparison)),
        el("b", "", render(method))
      )
    );
    return el("div", "", el("dt", "", name), values);
  };
  const total = (key: keyof BomTotals, path: string, format?: typeof formatAmount) => (method: SizingMethod) =>
    renderExplainableNumber(comparison[method].totals[key], path, format);

  // These are the amounts that the Overview shows once the user selects a method.
  const forecastAmount = (key: "atStart" | "tco") => (method: SizingMethod) => {
    const usd = forecasts?.value[method].money?.[key];
    return usd === undefined ? "…" : formatUsdInCurrency(usd, currency);
  };
  const months = forecasts?.value.calculated.money?.months;
  const upfront = figure("Upfront (CapEx)", forecastAmount("atStart"));
  const tco = figure(months ? formatTcoLabel(months) : "TCO", forecastAmount("tco"));

  const isCurrent = forecasts?.input === live.input;
  return el(
    "dl",
    "key-figures",
    figure("vCPU required today", total("vcpu", "bought.totals.vcpu.plan")),
    dimElementWhenStale(upfront, isCurrent),
    figure("Monthly (OpEx) today", total("monthly", "cost.eachMonth.plan", formatAmount)),
    figure("Amortized monthly today", total("amortized", "cost.month.plan", formatAmount)),
    dimElementWhenStale(tco, isCurrent)
  );
}

function formatMethodName(method: SizingMethod, {scaleTier}: ScalingGuideComparison): string {
  return method === "guide" ? `NKP guide (${scaleTier})` : "Calculated";
}

function mismatchNote({mismatches, matchingChanges}: ScalingGuideComparison): HTMLElement {
  if (!mismatches.length)
    return el(
      "p",
      "",
      el("b", "", "Directly comparable. "),
      "Both designs have the same capabilities and stay within all limits."
    );

  const items = mismatches.map(({text}) => el("li", "", text));
  const note = el("div", "", el("b", "", "Not directly comparable"), el("ul", "", items));
  return el("div", "caveats", note, matchButton(matchingChanges));
}

function matchButton(changes: ScenarioInput): ElementChild {
  const {etcdMembers, ...components} = changes;
  if (Object.keys(components).length)
    return createScenarioChangeButton(
      "Switch this plan to the guide's components",
      changes,
      "The plan now has the guide's components."
    );
  if (!etcdMembers) return undefined;
  return createScenarioChangeButton(
    `Use ${etcdMembers} etcd members`,
    changes,
    `The plan now has ${etcdMembers} etcd members.`
  );
}

function comparisonTable(comparison: ScalingGuideComparison): HTMLElement {
  const names = sizingMethods.map((method) => formatMethodName(method, comparison));
  const head = el(
    "tr",
    "",
    ["Component", ...names].map((name) => el("th", {scope: "col"}, name)),
    ["Monthly cost (guide)", "Monthly cost (calculated)"].map((name) =>
      el("th", {scope: "col", class: "numeric"}, name)
    ),
    el("th", {scope: "col"}, "Why they differ")
  );
  const rows = comparison.rows.map((row) => tierRow(row, comparison));
  const caption = "The guide's design and the calculated sizing, by component";
  const table = el(
    "table",
    "",
    el("caption", "visually-hidden", caption),
    el("thead", "", head),
    el("tbody", "", clusterCountRow(comparison), rows),
    el("tfoot", "", totalRow(comparison))
  );
  return makeFocusableWhenScrollable(
    el("div", {class: "table", id: "beside", role: "region", "aria-label": caption}, table)
  );
}

interface RowContents {
  readonly name: ElementChild;
  readonly sizing: (method: SizingMethod) => ElementChild;
  readonly cost: (method: SizingMethod) => ElementChild;
  readonly reasons: readonly ScalingGuideDifferenceReason[];
}

function tableRow({name, sizing, cost, reasons}: RowContents, comparison: ScalingGuideComparison): HTMLElement {
  const sizingCells = sizingMethods.map((method) =>
    el("td", {"data-plan": method, "data-label": formatMethodName(method, comparison)}, sizing(method))
  );
  const costCells = sizingMethods.map((method) => el("td", {class: "numeric", "data-plan": method}, cost(method)));
  const why = reasons.map(({text, evidenceId}) =>
    el("div", "", evidenceId ? el("small", "", el("a", {href: `#${evidenceId}`}, text)) : text)
  );
  return el("tr", "", el("th", {scope: "row"}, name), sizingCells, costCells, el("td", "why", why));
}

function clusterCountRow(comparison: ScalingGuideComparison): HTMLElement {
  const sizing = (method: SizingMethod) => {
    const {management, demand} = comparison[method].plan;
    const maxClustersEach = Math.max(...demand.managementClusters.map(({clusters}) => clusters));
    const load = management.clusters > 1 && el("small", "", `Up to ${formatCount(maxClustersEach, "clusters")} each`);
    return [renderExplainableNumber(management.clusters, "management.clusters"), load];
  };
  const reasons = comparison.clusterCountReasons;
  return tableRow({name: "Management clusters", sizing, cost: () => "", reasons}, comparison);
}

function tierRow(row: ScalingGuideComparisonRow, comparison: ScalingGuideComparison): HTMLElement {
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, comparison.guide.bom.currency);
  const sizing = (method: SizingMethod) => {
    const group = row[method];
    return row.tier && (group ? describeHardware(group) : el("span", "absent", "None"));
  };
  const cost = (method: SizingMethod) => {
    const group = row[method];
    if (!group) return "";
    return group.condition
      ? renderExplainableNumber(group.monthly, `cost.byLine.${group.condition}.eachMonth.plan`, formatAmount)
      : formatAmount(group.monthly);
  };
  const name = [row.tier && renderSwatch(row.tier), row.name];
  return tableRow({name, sizing, cost, reasons: row.reasons}, comparison);
}

function describeHardware({vcpu, memoryGiB, lines, condition}: BomGroup): ElementChild {
  const sizes = describeBomLineSizes(lines);
  if (!vcpu) return sizes.join(", ");
  return [vcpuAndMemory({vcpu, memoryGiB}, condition), sizes.map((size) => el("small", "", size))];
}

function vcpuAndMemory({vcpu, memoryGiB}: Pick<BomTotals, "vcpu" | "memoryGiB">, condition: string): ElementChild {
  return [
    renderExplainableNumber(vcpu, `bought.${condition}.vcpu.plan`),
    " vCPU, ",
    renderExplainableNumber(memoryGiB, `bought.${condition}.memoryGiB.plan`),
    " GiB"
  ];
}

function totalRow(comparison: ScalingGuideComparison): HTMLElement {
  const formatAmount = (amount: number) => formatCurrencyAmount(amount, comparison.guide.bom.currency);
  const sizing = (method: SizingMethod) => {
    const {totals} = comparison[method];
    return [vcpuAndMemory(totals, "totals"), el("small", "", `${formatNumber(totals.vms)} VMs`)];
  };
  const cost = (method: SizingMethod) =>
    renderExplainableNumber(comparison[method].totals.monthly, "cost.eachMonth.plan", formatAmount);
  return tableRow({name: "Required today", sizing, cost, reasons: []}, comparison);
}
