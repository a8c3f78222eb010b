// Writes a decision memo as spreadsheet cells, with the same rows and the same currency as the page.

import type {DecisionMemo} from "../analyses/compare/memo.js";
import {buildCostSummaryRows} from "../analyses/growth/money.js";
import {convertDollarAmountsInText, formatUsdInCurrency, getDisplayCurrency} from "../common/text/currency.js";
import {BYTE_ORDER_MARK, type CsvCell, formatCsvLine} from "../common/text/format.js";
import {buildSheetCells} from "./sheet/cells.js";
import type {ComparisonSheet} from "./sheet/columns.js";
import {judgeSelection} from "./sheet/verdict.js";

/** What the page adds to a memo. */
export interface MemoExtras {
  readonly sheet?: ComparisonSheet;
  /** The request as the page shows it, if the user may have edited it. */
  readonly decision?: string;
  readonly rationale?: string;
  /** The P90 budget in USD. */
  readonly budget?: number | undefined;
  readonly openFacts?: readonly string[];
}

/** Says how the selected option compares with the cheapest other one. Returns "" if there is none. */
export function describeAlternative(sheet: ComparisonSheet): string {
  const verdict = judgeSelection(sheet);
  return verdict ? `${verdict.headline}. ${verdict.detail}`.trim() : "";
}

export function buildDecisionMemoSpreadsheetRows(memo: DecisionMemo, extras: MemoExtras = {}): CsvCell[][] {
  const {title, date, forecast, summary, warnings, excludedCosts, risks, actions, openIssues, assumptions, prices} =
    memo;
  const {sheet, decision = memo.decision, rationale, budget, openFacts = []} = extras;
  const {plan, money, catalog} = forecast;
  const currency = getDisplayCurrency(plan.scenario);
  const convert = (text: string) => convertDollarAmountsInText(text, currency);
  const tco = money && buildCostSummaryRows(money, catalog, budget).at(-1);

  return [
    [title, date],
    ...warnings.map((text) => ["Warning", convert(text)]),
    ["Summary", [summary, sheet && describeAlternative(sheet)].filter(Boolean).join(" ")],
    ...(memo.guideGap ? [["Scaling guide", memo.guideGap]] : []),
    ...(memo.decision ? [["Decision requested", decision]] : []),
    ...(tco ? [[tco.name, `${formatUsdInCurrency(money.tco, currency)}. ${convert(tco.notes.join(" "))}`]] : []),
    ...(rationale ? [["Rationale", rationale]] : []),
    [],
    ...(sheet ? [...buildSheetCells(sheet), []] : []),
    ...excludedCosts.map((text) => ["Excluded cost", convert(text)]),
    ...openFacts.map((text) => ["This plan assumes", text]),
    ...risks.map((text, index) => [`Risk ${index + 1}`, convert(text)]),
    [],
    ["Appendix"],
    ["Action plan", convert(actions.join(". "))],
    ...openIssues.map((text) => ["Open issue", convert(text)]),
    ...prices.map((text) => ["Assumption", text]),
    ...assumptions.flatMap((group) => group.assumptions.map(({label, value}) => ["Assumption", `${label}: ${value}`]))
  ];
}

/** Formats the cells of a decision memo as CSV, with a byte order mark so that Excel reads it as UTF-8. */
export function formatDecisionMemoCsv(cells: readonly (readonly CsvCell[])[]): string {
  return `${BYTE_ORDER_MARK}${cells.map(formatCsvLine).join("")}`;
}
