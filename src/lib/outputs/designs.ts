// Formats the ranked designs and the ways to save as a terminal report.

import {describeDesignVerdict} from "../analyses/designs/assessment/assess.js";
import {describeBudgetCoverage} from "../analyses/designs/assessment/budget.js";
import {formatMinutes, type RequirementMiss} from "../analyses/designs/assessment/requirements.js";
import {describeUnpricedWan} from "../analyses/designs/assessment/wan.js";
import type {Offer} from "../analyses/designs/offers/offer.js";
import type {Option} from "../analyses/designs/options/rows.js";
import type {DesignReport} from "../analyses/designs/report.js";
import {formatRecoveryTime} from "../analyses/failure/hardware-wait.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {formatPercent, joinParagraphs, upperFirst} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {formatTcoLabel} from "../model/cost/cost.js";
import {formatFlagsForText} from "./flags-to-add.js";
import {describeAdvice, summarizeLayout} from "./layouts.js";
import {formatFixes} from "./layouts-text.js";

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
    `Ways to save money (${formatTcoLabel(months)}, each on its own)`,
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
  const {headline, list, savings, clustersWithinBudget} = report;
  const {months} = list;
  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const formatUsd = (usd: number) => formatUsdInCurrency(usd, currency);

  const formatName = (row: Option, index: number) => {
    const {labels} = summarizeLayout(row, list, currency);
    return [`${index + 1}. ${row.name}`, ...(labels.length ? [`(${labels.join(", ")})`] : [])].join("\n");
  };

  const rows = report.rows.map(({design, ...row}, index) => [
    formatName(row, index),
    formatUsd(design.tco),
    formatUsd(design.amortizedMonthly),
    formatRecoveryTime(design, formatMinutes).replace(" + ", "\n+ "),
    formatPercent(design.blastRadius),
    formatPercent(design.regionBlastRadius),
    row.meetsRequirements ? "Yes" : "No"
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

  const notes = report.rows.map(({design, description, changes}, index) => {
    const wan = upperFirst(describeUnpricedWan(design.unpricedWanMbps, catalog));
    const sentences = [description, design.details, convert(describeDesignVerdict(design)), wan];
    const text = sentences.flatMap((sentence) => (sentence ? `${sentence.replace(/\.$/, "")}.` : []));
    return wrapText([...text, formatFlagsForText(changes, given)].join(" ").trim(), `${index + 1}. `);
  });

  return joinParagraphs(
    wrapText(`${convert(headline)}. ${describeAdvice(list)}`.trim()),
    clustersWithinBudget !== null &&
      wrapText(`${describeBudgetCoverage(clustersWithinBudget, catalog)} with the current settings.`),
    formatTerminalTable(headings, rows),
    formatTitledSection("Details and flags to add", ...notes),
    formatFixes(list.advice, currency, given),
    formatWaysToSave(savings, months, currency, given)
  );
}
