// Formats the ranked designs and the ways to save as a terminal report, JSON or CSV.

import {describeDesignVerdict} from "../analyses/designs/assessment/assess.js";
import {describeBudgetCoverage} from "../analyses/designs/assessment/budget.js";
import {formatMinutes, type RequirementMiss} from "../analyses/designs/assessment/requirements.js";
import {describeUnpricedWan} from "../analyses/designs/assessment/wan.js";
import type {Offer} from "../analyses/designs/offers/offer.js";
import type {DesignReport} from "../analyses/designs/report.js";
import type {RankedDesign} from "../analyses/designs/search.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {formatCsv, formatList, formatPercent, joinParagraphs, lowerFirst, upperFirst} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {formatFlagsForText, listFlags} from "./flags-to-add.js";

/** Formats the requirements that a plan misses as a section, or returns "" if it misses none. */
export function formatMissedRequirements(misses: readonly RequirementMiss[], currency: Currency): string {
  if (!misses.length) return "";
  return formatTitledSection(
    "Missed requirements",
    formatBulletList(misses.map(({message}) => convertDollarAmountsInText(message, currency))),
    'Run "headroom designs" with the same flags to find a design that meets them.'
  );
}

function formatWaysToSave(savings: readonly Offer[], months: number, currency: Currency, given: ScenarioInput): string {
  const describe = ({label, note, addedUsd, changes}: Offer) =>
    [
      `${formatUsdInCurrency(-addedUsd, currency)}: ${label} (${formatFlagsForText(changes, given)}).`,
      note && `${convertDollarAmountsInText(note, currency)}.`
    ]
      .join(" ")
      .trim();
  return formatTitledSection(
    `Ways to save (${formatTcoLabel(months)}, each on its own)`,
    formatBulletList(savings.map(describe))
  );
}

/** Formats the terminal report. Here and below, `given` holds the settings that are already on the command line. */
export function formatDesignReport(
  report: DesignReport,
  currency: Currency,
  catalog: Catalog,
  given: ScenarioInput = {}
): string {
  const {headline, designs, relaxations, savings, withinBudget, clustersWithinBudget, months} = report;
  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);

  const rows = designs.map((design, index) => [
    `${index + 1}. ${design.name}`,
    formatUsd(design.tco),
    formatUsd(design.amortizedMonthly),
    formatMinutes(design.recoveryMinutes),
    formatPercent(design.blastRadius),
    formatPercent(design.regionBlastRadius),
    design.isRecommended ? "Recommended" : design.meetsRequirements ? "Yes" : "No"
  ]);
  const headings = [
    "DESIGN",
    formatTcoLabel(months).toUpperCase(),
    "AMORTIZED\nMONTHLY",
    "RTO",
    "CLUSTER\nBLAST\nRADIUS",
    "REGION\nBLAST\nRADIUS",
    "MEETS\nREQUIREMENTS"
  ];

  const notes = designs.map((design, index) => {
    const wan = upperFirst(describeUnpricedWan(design.unpricedWanMbps, catalog));
    const sentences = [design.isCurrent && "This plan", design.details, convert(describeDesignVerdict(design)), wan];
    const text = sentences.flatMap((sentence) => (sentence ? `${sentence.replace(/\.$/, "")}.` : []));
    return wrapText([...text, formatFlagsForText(design.changes, given)].join(" ").trim(), `${index + 1}. `);
  });

  const fitting = savings.filter(({id}) => withinBudget?.ids.includes(id)).map(({label}) => lowerFirst(label));
  const remedies = [
    ...(withinBudget ? [{label: `To stay within the budget, ${formatList(fitting)}`, ...withinBudget}] : []),
    ...relaxations
  ].map(({label, tco, changes}) => `${convert(label)}: TCO ${formatUsd(tco)} (${formatFlagsForText(changes, given)}).`);

  return joinParagraphs(
    wrapText(`${convert(headline)}.`),
    clustersWithinBudget !== null &&
      `${describeBudgetCoverage(clustersWithinBudget, catalog)} with the current settings.`,
    formatTerminalTable(headings, rows),
    formatTitledSection("Details and flags to add", ...notes),
    formatTitledSection("Closest options", formatBulletList(remedies)),
    formatWaysToSave(savings, months, currency, given)
  );
}

/** Adds the flags that, appended to the searched command line, reproduce each design, saving and relaxation. */
export function buildDesignsJson(
  {designs, savings, relaxations, withinBudget, cheaperDesign, ...rest}: DesignReport,
  given: ScenarioInput = {}
): object {
  const withFlags = <Row extends {readonly changes: ScenarioInput}>(row: Row) => ({
    ...row,
    flags: listFlags(row.changes, given).join(" ")
  });
  return {
    schema: "headroom.designs/1",
    ...rest,
    designs: designs.map(({tcoParts: _, ...design}) => withFlags(design)),
    relaxations: relaxations.map(withFlags),
    savings: savings.map(toReleasedSaving).map(withFlags),
    withinBudget: withinBudget && withFlags(withinBudget),
    cheaperDesign: cheaperDesign && withFlags(toReleasedOffer(cheaperDesign)),
    largerStart: null
  };
}

const toReleasedSaving = ({id, label, note, changes, design, addedUsd}: Offer) => ({
  id,
  label,
  tradeOff: note,
  changes,
  tco: design.tco,
  savingUsd: -addedUsd
});

const toReleasedOffer = ({label, note, changes, design, addedUsd}: Offer) => ({
  label,
  effect: note,
  changes,
  tco: design.tco,
  addedUsd
});

/** Returns a design as one flat row. */
function toDesignRow(design: RankedDesign, index: number, given: ScenarioInput) {
  return {
    rank: index + 1,
    design: design.name,
    details: design.details,
    recommended: design.isRecommended,
    current: design.isCurrent,
    meets_requirements: design.meetsRequirements,
    problems: describeDesignVerdict(design),
    layout: design.layout,
    management_clusters: design.managementClusters,
    final_management_clusters: design.finalManagementClusters,
    failover_reserve: design.failoverReserve,
    upfront_usd: design.upfront,
    monthly_usd: design.monthly,
    amortized_monthly_usd: design.amortizedMonthly,
    tco_usd: design.tco,
    rto_minutes: Math.round(design.recoveryMinutes),
    blast_radius_percent: Math.round(1_000 * design.blastRadius) / 10,
    flags: listFlags(design.changes, given).join(" "),
    region_blast_radius_percent: Math.round(1_000 * design.regionBlastRadius) / 10,
    lowest_cost: design.isLowestCost
  };
}

export function formatDesignsCsv({designs}: DesignReport, given: ScenarioInput = {}): string {
  const rows = designs.map((design, index) => toDesignRow(design, index, given));
  return formatCsv(Object.keys(rows[0] ?? {}), rows);
}
