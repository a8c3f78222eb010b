// Renders the buttons that print and download the decision memo.

import {buildDecisionMemoSpreadsheetRows, formatDecisionMemoCsv} from "../../lib/outputs/memo.js";
import {createButton, el} from "../dom.js";
import {createPlanDownloadButton} from "../explain.js";
import {createDownloadMenu} from "../files.js";
import {printCompletePage} from "../print.js";
import {requestP90TcoUsd} from "../workers/worker-queries.js";
import type {DecisionInput} from "./decision-input.js";
import type {DecisionMemoState} from "./follow-memo.js";

export function createMemoDownloadButtons(
  {memo, forecast}: DecisionMemoState,
  rationale: {readonly value: string},
  decision: DecisionInput
): HTMLElement {
  const {catalog, input} = forecast;
  const cells = async () =>
    buildDecisionMemoSpreadsheetRows(memo, rationale.value, catalog, await requestP90TcoUsd(input), decision.getText());
  const workbook = async () =>
    (await import("../../lib/outputs/workbooks.js")).buildSingleSheetWorkbook("Decision memo", await cells());
  const comparison = async () =>
    (await import("../../lib/outputs/compare.js")).formatPlanComparisonCsv(memo.options, catalog);

  return el(
    "div",
    "row screen-only",
    createButton("Print or save as PDF", printCompletePage, "primary"),
    createDownloadMenu(
      createPlanDownloadButton("Memo (Excel)", "memo", "xlsx", workbook),
      createPlanDownloadButton("Memo (CSV)", "memo", "csv", async () => formatDecisionMemoCsv(await cells())),
      createPlanDownloadButton("Detailed comparison (CSV)", "comparison", "csv", comparison)
    )
  );
}
