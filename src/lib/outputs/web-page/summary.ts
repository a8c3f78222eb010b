// Writes the headline, key figures and BOM that a saved web page shows without scripts, as in a mail preview.

import type {Bom} from "../../analyses/bom/bom.js";
import {type BomColumn, bomCostColumns, bomHardwareColumns} from "../../analyses/bom/columns.js";
import {
  type BomTotals,
  describeBomLineSizes,
  formatMachineCount,
  getMachineNoun,
  groupBom,
  sumBomLines
} from "../../analyses/bom/groups.js";
import type {Risk} from "../../analyses/decision/design-risks.js";
import {buildOrderBom} from "../../analyses/growth/order-bom.js";
import {describeTcoParts} from "../../analyses/growth/tco-caption.js";
import {describeFinalMonthly} from "../../analyses/queries/forecast-notes.js";
import type {OverviewPageGrowthForecast} from "../../analyses/queries/overview.js";
import {convertDollarAmountsInText, formatCurrencyAmount, formatUsdInCurrency} from "../../common/text/currency.js";
import {formatCount, formatNumber} from "../../common/text/format.js";
import {escapeHtml} from "../../common/text/html.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {describeServersToOrder} from "../../notices/headline.js";
import {describeMonthly, describePlacement, describeUpfront, getMonthlyFigure} from "../../notices/key-figures.js";
import {describeNeed} from "../../notices/need.js";
import {listUnusedPriceWarnings} from "../../notices/plan-notices.js";
import {describeProblemForLead} from "../../notices/problems.js";
import {describeClusterCountReason, describeSizedFleet} from "../../notices/summary.js";

export interface SavedFigures {
  readonly bomPlan: BomPlan;
  readonly catalog: Catalog;
  readonly forecast: OverviewPageGrowthForecast;
  /** The plan's biggest risk, in its currency. */
  readonly risk: Risk | undefined;
  readonly today: string;
  /** The HTML from `formatOptionsSection()`, if the document has options. */
  readonly options?: string;
}

export function formatSummary(title: string, figures: SavedFigures): string {
  const {bomPlan, catalog, forecast, risk, today} = figures;
  const {provisioned, cost} = bomPlan.ordered;
  const bom = buildOrderBom({bomPlan, money: forecast.money});
  const problem = describeProblemForLead(bomPlan.ordered);
  const warnings = [
    problem,
    ...listUnusedPriceWarnings(bomPlan.ordered).map(({message}) => message),
    ...forecast.misses.map(({message}) => convertDollarAmountsInText(message, bom.currency))
  ].filter(Boolean);
  const sizedFor = describeSizedFleet(bomPlan, today);
  const isDecisive = risk?.kind === "decisive";
  const {lead, isNews} = forecast.nextOrder ?? {};
  const reason = problem || (isDecisive && !isNews) ? "" : lead || describeClusterCountReason(bomPlan, catalog);
  const biggest = risk && !problem ? formatMessage(catalog, "biggest-risk", {risk: risk.text}) : "";
  const servers = provisioned && cost && describeServersToOrder(provisioned, cost, catalog);

  return `<main id="summary">
${tag("p", title)}
${tag("h1", forecast.nextOrder?.heading || describeNeed(bomPlan, formatMachineCount(bom.lines)))}
${warnings.map((text) => `<p>${tag("strong", text)}</p>`).join("\n")}
${tag("p", sizedFor ? `${sizedFor}. ${reason}`.trim() : reason)}
${biggest && isDecisive ? `<p>${tag("strong", biggest)}</p>` : ""}
${formatKeyFigures(figures, bom)}
${biggest && !isDecisive ? tag("p", biggest) : ""}
${figures.options ?? ""}<h2>Bill of materials (BOM)</h2>
${formatBomTable(bom)}
${servers ? tag("p", `${servers} Server cost is allocated by vCPU, memory and disk.`) : ""}
<p>This is a summary. To change the plan or export the BOM, download this file and open it in a web browser.</p>
</main>`;
}

const tag = (name: string, text: string): string => `<${name}>${escapeHtml(text)}</${name}>`;

function formatKeyFigures({bomPlan, catalog, forecast}: SavedFigures, bom: Bom): string {
  const plan = bomPlan.ordered;
  const {lines, currency, adjustment} = bom;
  const {money, months, capacityNote} = forecast;
  const total = sumBomLines(lines);
  const runway = forecast.runwayMonths;
  const monthly = getMonthlyFigure(plan);
  const figures: [name: string, value: string, ...notes: string[]][] = [
    ["Management clusters", formatNumber(plan.management.clusters), describePlacement(plan)],
    [
      "Compute",
      `${formatNumber(total.vcpu)} vCPU`,
      `${formatMachineCount(lines)}, ${formatNumber(total.memoryGiB)} GiB RAM`
    ],
    [
      "Capacity runway",
      runway === undefined ? `${months.length - 1}+ months` : formatCount(runway, "months"),
      capacityNote
    ],
    [
      "Upfront (CapEx)",
      formatCurrencyAmount(total.upfront, currency),
      adjustment?.paid?.remainder ?? describeUpfront(plan, adjustment?.name)
    ],
    [
      monthly.name,
      formatCurrencyAmount(total[monthly.key], currency),
      describeMonthly(plan, total, catalog, currency),
      monthly.key === "monthly" ? describeFinalMonthly(forecast, currency) : ""
    ]
  ];
  if (money) {
    const licenses = money.missingLicenses ? `, without ${money.missingLicenses}` : "";
    figures.push([
      formatTcoLabel(money.months),
      formatUsdInCurrency(money.tco, currency),
      describeTcoParts(money, currency) + licenses
    ]);
  }

  const items = figures.map(([name, value, ...notes]) => {
    const lines = [tag("b", value), ...notes.filter(Boolean).map((note) => tag("small", note))];
    return `<div>${tag("dt", name)}<dd>${lines.join("<br>")}</dd></div>`;
  });
  return `<dl class="key-figures">\n${items.join("\n")}\n</dl>`;
}

function formatBomTable(bom: Bom): string {
  const total = sumBomLines(bom.lines);
  const groups = groupBom(bom, "tier").filter(({tier, upfront, amortized}) => tier || upfront || amortized);
  const isUsed = ({key}: BomColumn) => groups.some((group) => group[key]);
  const hardware = bomHardwareColumns.filter(isUsed);
  const costs = bomCostColumns
    .filter(isUsed)
    .filter(({key}) => key !== "amortized" || total.amortized !== total.monthly);

  const formatRow = (name: string, details: readonly string[], values: BomTotals) => {
    const cells = [
      ...hardware.map(({key}) => values[key] && formatNumber(values[key])),
      ...costs.map(({key}) => values[key] && formatCurrencyAmount(values[key], bom.currency))
    ].map((text) => `<td class="figure">${escapeHtml(text || "–")}</td>`);
    return `<tr>${tag("th", name)}<td>${details.map(escapeHtml).join("<br>")}</td>${cells.join("")}</tr>`;
  };
  const rows = groups.map((group) => {
    const shortfall = group.lines.find((line) => line.shortfall)?.shortfall;
    const sizes = group.condition ? describeBomLineSizes(group.lines) : [];
    return formatRow(group.name, shortfall ? [...sizes, `Too small. ${shortfall}.`] : sizes, group);
  });
  const headings = [...hardware, ...costs].map(
    ({key, heading}) =>
      `<th class="figure">${key === "vms" && getMachineNoun(bom.lines) !== "VM" ? "Count" : heading}</th>`
  );

  return `<div class="bom" role="region" aria-label="Bill of materials" tabindex="0"><table>
<thead><tr><th>Tier</th><th>Specification</th>${headings.join("")}</tr></thead>
<tbody>
${rows.join("\n")}
</tbody>
<tfoot>${formatRow("Total", [], total)}</tfoot>
</table></div>`;
}
