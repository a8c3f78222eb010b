// Renders the guide's printed figures beside the calculated sizing and the user's own, with the reason for each gap.

import type {BomTotals} from "../../lib/analyses/bom/groups.js";
import type {ScalingGuideComparison} from "../../lib/analyses/compare/guide/comparison.js";
import type {SizingMethod} from "../../lib/analyses/compare/guide/designs.js";
import {
  hasOwnNodes,
  omitLines,
  sizingMethods,
  toCalculatedInput,
  toGuideInput
} from "../../lib/analyses/compare/guide/designs.js";
import type {Quotation} from "../../lib/analyses/compare/guide/printed.js";
import {quoteTotal} from "../../lib/analyses/compare/guide/printed.js";
import type {GuideRow} from "../../lib/analyses/compare/guide/rows.js";
import type {OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatPercent} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listFieldsInGroup} from "../../lib/inputs/scenario/fields.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {withoutOrder} from "../../lib/model/plan/bom-plan.js";
import {formatScalingGuideComparisonCsv} from "../../lib/outputs/guide-comparison.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {createDownloadButton} from "../download.js";
import {registerDisplayedPlan} from "../explain.js";
import {formatDownloadFileName} from "../files.js";
import {createScenarioChangeButton, getScenarioStore} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {makeFocusableWhenScrollable, renderExplainableNumber} from "../table.js";
import {ask} from "../workers/ask.js";

type Design = SizingMethod | "yours";
type Forecasts = BackgroundCalculationResult<Partial<Record<Design, OverviewPageGrowthForecast>>> | undefined;

/** Forecasts each design of the comparison, under the plan's own growth. */
export async function forecastGrowthPerSizingMethod(input: ScenarioInput): Promise<NonNullable<Forecasts>["value"]> {
  const {catalog} = await getScenarioStore();
  const growth = Object.fromEntries(
    listFieldsInGroup("Growth").flatMap((key) => (key in input ? [[key, input[key]]] : []))
  );
  const inputs = {
    guide: {...growth, ...toGuideInput(input)},
    calculated: toCalculatedInput(input, catalog),
    ...(hasOwnNodes(input, catalog) && {yours: omitLines(input)})
  };
  const entries = Object.entries(inputs).map(async ([channel, each]) => [
    channel,
    await ask("forecast", each, {channel})
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

export function createComparisonDownload(comparison: ScalingGuideComparison, live: PlanRenderContext): HTMLElement {
  const name = formatDownloadFileName("guide-comparison", comparison.calculated.plan.scenario, "csv");
  const build = () => ({name, content: formatScalingGuideComparisonCsv(comparison)});
  return createDownloadButton("Export comparison (CSV)", build, {source: live});
}

export function renderGuideTable(
  comparison: ScalingGuideComparison,
  live: PlanRenderContext,
  forecasts: Forecasts
): HTMLElement {
  const {scaleTier, rows, yours, summary, mismatches, matchingChanges} = comparison;
  for (const method of [...sizingMethods, "yours"] as const) {
    const design = comparison[method];
    if (design) registerDisplayedPlan(withoutOrder(design.plan), live.catalog, method);
  }

  const own = yours ? (["calculated", "yours"] as const) : (["calculated"] as const);
  const titles = {
    guide: `The guide as printed (${scaleTier})`,
    calculated: "Calculated, per management cluster",
    yours: `Yours, for ${formatCount(yours?.plan.scenario.clusters ?? 0, "clusters")}`
  };
  const cell = (design: Design, ...content: ElementChild[]) =>
    el("td", {"data-plan": design, "data-label": titles[design]}, content);

  // The reason has a line of its own below the sizes, which then need not wrap.
  const renderGroup = (tag: "tbody" | "tfoot", heading: ElementChild, cells: ElementChild, why: ElementChild) =>
    el(
      tag,
      "",
      el("tr", "", el("th", {scope: "rowgroup", rowspan: "2"}, heading), cells),
      el("tr", "", el("td", {class: "why", colspan: String(own.length + 1)}, why))
    );
  const renderRow = (row: GuideRow) =>
    renderGroup(
      "tbody",
      [row.tier && renderSwatch(row.tier), row.name],
      [cell("guide", renderQuotation(row.printed)), own.map((design) => cell(design, renderSizes(row, design)))],
      renderDifference(row)
    );

  const printedTotal = renderQuotation(quoteTotal(comparison.guide.plan.tier.id, live.catalog));
  const total = renderGroup(
    "tfoot",
    "Total for this fleet",
    (["guide", ...own] as const).map((design) =>
      cell(
        design,
        design === "guide" && el("div", "printed", printedTotal),
        renderTotals(design, comparison, live, forecasts)
      )
    ),
    [
      `The fleet is ${formatPercent(comparison.guide.plan.tier.position)} of the way through its tier, so the guide's bold total takes each range at that point, rounded to whole nodes and usual sizes.`,
      ...summary
    ].join(" ")
  );

  const name = "The guide's sizes and the calculated sizing";
  const headings = ["Tier", titles.guide, ...own.map((design) => titles[design])];
  const table = el(
    "table",
    "",
    el("caption", "visually-hidden", name),
    el(
      "thead",
      "",
      el(
        "tr",
        "",
        headings.map((text) => el("th", {scope: "col"}, text))
      )
    ),
    rows.filter(({tier, printed}) => tier ?? printed).map(renderRow),
    total
  );
  const caveats = mismatches.filter(({kind}) => kind !== "components").map(({text}) => text);
  return el(
    "div",
    "guide-comparison",
    makeFocusableWhenScrollable(el("div", {class: "table", role: "region", "aria-label": name}, table)),
    el("p", "footnote", caveats.join(" "), " ", matchButton(matchingChanges))
  );
}

const renderLines = (lines: readonly string[]): ElementChild =>
  lines.length ? lines.map((line, index) => [index > 0 && el("br", ""), line]) : el("span", "soft", "None");

const renderQuotation = (printed: Quotation | undefined): ElementChild => [
  renderLines(printed?.lines ?? []),
  printed && [" ", el("small", "", `(${printed.section})`)]
];

function renderSizes(row: GuideRow, design: "calculated" | "yours"): ElementChild {
  const group = row[design];
  return [
    renderLines(row.sizes[design]),
    group && group.vcpu > 0 && [" ", el("small", "", "(fleet-wide: ", renderHardware(group, group.condition), ")")]
  ];
}

function renderDifference({why, isGuideLess, evidence}: GuideRow): ElementChild {
  const {kind, text, id} = evidence ?? {};
  const label = id ? el("a", {href: `./measurements.html#${id}`}, kind) : kind;
  return [
    isGuideLess && el("b", "", "The guide recommends less. "),
    why,
    evidence && el("span", "soft", " ", el("b", "", label, ":"), ` ${text}`)
  ];
}

const renderHardware = ({vcpu, memoryGiB}: Pick<BomTotals, "vcpu" | "memoryGiB">, condition: string): ElementChild => [
  renderExplainableNumber(vcpu, `bought.${condition}.vcpu.plan`),
  " vCPU, ",
  renderExplainableNumber(memoryGiB, `bought.${condition}.memoryGiB.plan`),
  " GiB"
];

function renderTotals(
  design: Design,
  comparison: ScalingGuideComparison,
  {currency, input}: PlanRenderContext,
  forecasts: Forecasts
): ElementChild {
  const {totals} = comparison[design] ?? comparison.calculated;
  const format = (amount: number) => formatCurrencyAmount(amount, currency);
  const money = forecasts?.value[design]?.money;
  const tco = money ? `${formatTcoLabel(money.months)} with growth: ${formatUsdInCurrency(money.tco, currency)}` : "…";
  return [
    el("div", "", `${formatCount(totals.vms, "VMs")}, `, renderHardware(totals, "totals")),
    el("small", "", renderExplainableNumber(totals.amortized, "cost.month.plan", format), "/month amortized. "),
    dimElementWhenStale(el("small", "", tco), forecasts?.input === input)
  ];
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
