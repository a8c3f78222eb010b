// Renders the five scale tiers side by side, each with the calculated sizing and the guide's. The figures come from a
// data loader.

import type {ScaleTierCostRow} from "../../data/scale-tier-table.js";
import {explainPlanOrBomNumberAtPath} from "../../lib/analyses/bom/explain.js";
import {getTotalDiskGiBExplanationPath} from "../../lib/analyses/bom/paths.js";
import {type Currency, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber, upperFirst} from "../../lib/common/text/format.js";
import type {ScalingGuideTierRow} from "../../lib/inputs/catalog/schemas.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {getOptionLabel} from "../../lib/inputs/scenario/link.js";
import {getInfrastructureOption} from "../../lib/inputs/scenario/runs-on.js";
import {type ScaleTierPreset, scaleTierPresets} from "../../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {getScaleTierRow} from "../../lib/model/base/guide.js";
import {resolvePlatformId} from "../../lib/model/demand/platform.js";
import {planBom} from "../../lib/model/plan/bom-plan.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {registerReadOnlyPlan} from "../explain.js";
import {replaceScenarioAndResetBaseline} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {makeFocusableWhenScrollable, renderExplainableNumber} from "../table.js";

interface TierColumn {
  readonly preset: ScaleTierPreset;
  readonly tier: ScalingGuideTierRow;
  readonly calculated: ScaleTierCostRow;
  readonly guide: ScaleTierCostRow;
}

type NumericField = {
  [Key in keyof ScaleTierCostRow]: ScaleTierCostRow[Key] extends number ? Key : never;
}[keyof ScaleTierCostRow];

export interface ScaleTierTableView {
  readonly element: HTMLElement;
  /** Highlights the current fleet's scale tier. The table is rebuilt only if that tier or the currency has changed. */
  readonly show: (live: PlanRenderContext) => void;
}

/**
 * Creates the table that compares the five scale tiers, which are the NKP scaling guide's fleet size classes. `catalog`
 * must include the price book that `rows` were priced with.
 */
export function createScaleTierTableView(rows: readonly ScaleTierCostRow[], catalog: Catalog): ScaleTierTableView {
  const element = el("div", "");
  let shownKey = "";

  function showPlan(live: PlanRenderContext): void {
    const key = JSON.stringify([live.bomPlan.today.tier.id, live.currency]);
    if (key === shownKey) return;
    shownKey = key;

    // Opening a plan replaces the button that was pressed, so its successor takes the focus.
    const buttons = () => [...element.querySelectorAll("button")];
    const focused = buttons().findIndex((candidate) => candidate.matches(":focus"));
    element.replaceChildren(buildTierTable(rows, catalog, live));
    buttons()[focused]?.focus();
  }

  return {element, show: showPlan};
}

function buildTierTable(rows: readonly ScaleTierCostRow[], catalog: Catalog, live: PlanRenderContext): HTMLElement {
  const {currency} = live;
  const columns = scaleTierPresets.flatMap((preset): TierColumn[] => {
    const findRow = (method: string) => rows.find((row) => row.tier === preset.id && row.method === method);
    const calculated = findRow("demand");
    const guide = findRow("guide");
    return calculated && guide ? [{preset, tier: getScaleTierRow(preset.id, catalog), calculated, guide}] : [];
  });
  const isCurrent = ({tier}: TierColumn) => tier.id === live.bomPlan.today.tier.id;

  const row = (heading: string, content: (column: TierColumn) => ElementChild, className = "") =>
    el(
      "tr",
      className,
      el("th", {scope: "row"}, heading),
      columns.map((column) => el("td", isCurrent(column) ? "current" : "", content(column)))
    );
  const figureRow = (heading: string, key: NumericField, path: string, format = formatNumber) =>
    row(heading, (column) =>
      methodPair(column, (sizing) => explainableFigure(sizing, column, key, path, format, catalog))
    );
  const moneyRow = (heading: string, key: NumericField, path: string) =>
    figureRow(heading, key, path, (usd) => formatUsdInCurrency(usd, currency));

  const headings = columns.map((column) =>
    el(
      "th",
      {scope: "col", class: isCurrent(column) && "current"},
      tierHeading(column.tier, isCurrent(column), catalog)
    )
  );
  const body = [
    row("Architecture in the NKP guide", ({tier}) => tier.architecture),
    row("Example fleet", ({preset}) => describeExample(preset.input)),
    row("Dedicated pools", ({preset}) => describeDedicatedNodes(preset.input)),
    row(
      "Sizing method",
      (column) => methodPair(column, ({method}) => (method === "guide" ? "NKP guide" : "Calculated")),
      "methods"
    ),
    row("Management clusters", (column) => managementClusterCell(column, catalog)),
    figureRow("VMs", "vms", "bought.totals.instances.plan"),
    row("vCPU", (column) => methodPair(column, (sizing) => vcpuWithBar(sizing, column, catalog))),
    figureRow("RAM (GiB)", "memoryGiB", "bought.totals.memoryGiB.plan"),
    figureRow("Disk (GiB)", "diskGiB", getTotalDiskGiBExplanationPath()),
    figureRow("Object storage (TB)", "objectTB", "totals.objectTB.plan"),
    row("etcd disk IOPS", (column) => methodPair(column, ({etcdIops}) => formatNumber(etcdIops))),
    row("etcd p99 latency", (column) => methodPair(column, ({etcdLatencyMs}) => `≤ ${formatNumber(etcdLatencyMs)} ms`)),
    rows.some(({upfront}) => upfront > 0) && moneyRow("Upfront (CapEx)", "upfront", "cost.upfront.plan"),
    moneyRow("Monthly (OpEx)", "monthly", "cost.eachMonth.plan"),
    moneyRow("Amortized monthly", "amortized", "cost.month.plan"),
    row("Open the plan", (column) => openButton(column, currency), "open-plan")
  ];

  const name = "The five scale tiers";
  const table = el(
    "table",
    "",
    el("caption", "visually-hidden", name),
    el("thead", "", el("tr", "", el("td", ""), headings)),
    el("tbody", "", body)
  );
  return el(
    "div",
    "",
    makeFocusableWhenScrollable(el("div", {class: "table scale-tiers", role: "region", "aria-label": name}, table)),
    columns.map(({tier, guide}) => guide.problem && el("p", "footnote", problemNote(tier, guide))),
    el("p", "footnote", describeAssumptions(catalog))
  );
}

/** Renders two values side by side in a table cell: Headroom's calculated value, then the NKP scaling guide's. */
function methodPair({calculated, guide}: TierColumn, content: (sizing: ScaleTierCostRow) => ElementChild): HTMLElement {
  const guideLabel = el("span", "visually-hidden", "; guide: ");
  return el("div", "methods-pair", el("span", "", content(calculated)), el("span", "", guideLabel, content(guide)));
}

/** Renders a number that shows its formula when clicked. The plan that it comes from is computed only on that click. */
function explainableFigure(
  sizing: ScaleTierCostRow,
  {preset}: TierColumn,
  key: NumericField,
  path: string,
  format: (value: number) => string,
  catalog: Catalog
): ElementChild {
  if (!sizing[key]) return "–";
  const name = `${sizing.tier}-${sizing.method}`;
  const element = el("span", {"data-plan": name}, renderExplainableNumber(sizing[key], path, format));
  element.addEventListener("click", () =>
    registerReadOnlyPlan(
      planBom({...preset.input, basis: sizing.method}, catalog),
      catalog,
      name,
      explainPlanOrBomNumberAtPath
    )
  );
  return element;
}

function managementClusterCell(column: TierColumn, catalog: Catalog): HTMLElement {
  return methodPair(column, (sizing) => [
    explainableFigure(sizing, column, "managementClusters", "management.clusters", formatNumber, catalog),
    sizing.problem && el("small", "warning", "Over a limit")
  ]);
}

/** Renders a vCPU count with a bar, scaled to the larger of Headroom's calculated count and the NKP scaling guide's. */
function vcpuWithBar(sizing: ScaleTierCostRow, column: TierColumn, catalog: Catalog): ElementChild {
  const share = sizing.vcpu / Math.max(column.calculated.vcpu, column.guide.vcpu);
  return [
    explainableFigure(sizing, column, "vcpu", "bought.totals.vcpu.plan", formatNumber, catalog),
    el("i", {class: "share", style: `width: ${Math.round(100 * share)}%`})
  ];
}

function openButton({preset}: TierColumn, {code, rate}: Currency): HTMLElement {
  const name = `the calculated ${preset.label} plan`;
  const input: ScenarioInput = {
    ...preset.input,
    ...(code !== "USD" && {currency: {[code]: rate}})
  };
  const element = createButton("Open", () => replaceScenarioAndResetBaseline(input, `Opened ${name}.`));
  element.ariaLabel = `Open ${name}`;
  return element;
}

function tierHeading(tier: ScalingGuideTierRow, isCurrent: boolean, {tiers}: Catalog): ElementChild {
  const formatRange = (from: number, to: number | null, isFromExcluded: boolean) => {
    if (to === null) return `Over ${formatNumber(from)}`;
    if (!from) return `Under ${formatNumber(to)}`;
    return `${formatNumber(isFromExcluded ? from + 1 : from)}–${formatNumber(to)}`;
  };

  // A boundary belongs to the lower tier, unless that tier ends below it.
  const lower = tiers.find(({rank}) => rank === tier.rank - 1);
  return [
    el("b", "", tier.label),
    isCurrent && [" ", el("span", "tag", "Your tier")],
    el("small", "", `${formatRange(tier.clustersFrom, tier.clustersTo, lower !== undefined)} clusters`),
    el("small", "", `${formatRange(tier.machinesFrom, tier.machinesTo, lower?.machinesBelow === null)} machines`),
    isCurrent && el("small", "", "Figures are for the example fleet, not yours")
  ];
}

function describeExample(input: ScaleTierPreset["input"]): ElementChild {
  return [
    formatCount(input.clusters, "clusters"),
    el("small", "", `${formatCount(input.machines, "machines")}, ${formatCount(input.regions?.length ?? 1, "regions")}`)
  ];
}

function describeDedicatedNodes(input: ScenarioInput): string {
  const names = [
    input.observabilityNodes === "own" && "observability",
    input.controllerNodes === "own" && "controllers",
    input.etcdNodes === "own" && "etcd",
    input.fleetController && "fleet controller",
    input.centraliseMetrics && "Thanos"
  ];
  return upperFirst(names.filter(Boolean).join(", "));
}

function problemNote(tier: ScalingGuideTierRow, {problem}: ScaleTierCostRow): ElementChild {
  return [el("b", "", `NKP guide design (${tier.label}). `), problem];
}

function describeAssumptions(catalog: Catalog): string {
  const overheads = catalog.editions.flatMap(({label, overheadLow, overheadHigh}) =>
    overheadHigh ? `${overheadLow}–${overheadHigh}% for ${label}` : []
  );
  const scenario = completeScenario({}, catalog);
  const platform = getOptionLabel(scenarioFields.platform, resolvePlatformId(scenario));
  return [
    `This table uses the default settings, not yours: ${getInfrastructureOption(scenario).name} with ${platform}, on-premises prices, and existing hosts with no upfront cost.`,
    `Calculated sizing gives these fleets the guide's dedicated pools, except for etcd, which NKP runs on the control plane. It can therefore have more VMs than your plan of the same size. It includes N+1 and ${scenario.headroomPercent}% headroom. It is the first order, which covers ${formatCount(scenario.purchaseMonths, "months")} of growth.`,
    "Opening a plan replaces your settings.",
    `The NKP guide columns exclude the guide's edition overhead (${overheads.join(", ")}), so a smaller fleet with an NKP edition can require more.`
  ].join(" ");
}
