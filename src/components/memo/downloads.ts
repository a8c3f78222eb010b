// Renders the buttons that print and download the decision memo.

import {describeAssumption, movesTco} from "../../lib/analyses/decision/assumptions/describe.js";
import {buildDecisionMemoSpreadsheetRows, formatDecisionMemoCsv} from "../../lib/outputs/memo.js";
import {createButton, el} from "../dom.js";
import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {getScenarioStore} from "../page-scenario.js";
import {printCompletePage} from "../print.js";
import {createSheetFiles, loadExportedSheet} from "../sheet/downloads.js";
import {listLayoutColumns} from "../sheet/layout-columns.js";
import {ask} from "../workers/ask.js";
import {describeLicenseRisk} from "./break-even.js";
import type {DecisionInput} from "./decision-input.js";
import type {DecisionMemoState} from "./follow-memo.js";

export function createMemoDownloadButtons(
  {memo, forecast}: DecisionMemoState,
  rationale: {readonly value: string},
  decision: DecisionInput
): HTMLElement {
  const {input} = forecast;
  const listExcludedCosts = async () => {
    const licenseRisk = await describeLicenseRisk((await getScenarioStore()).catalog, input, "export");
    return licenseRisk ? [...memo.excludedCosts, licenseRisk] : memo.excludedCosts;
  };
  const listOpenFacts = async () =>
    (await ask("assumptions", input, {channel: "export"}))
      .filter(movesTco)
      .map((assumption) => describeAssumption(assumption, forecast.currency));
  const cells = async () =>
    buildDecisionMemoSpreadsheetRows(
      {...memo, excludedCosts: await listExcludedCosts()},
      {
        sheet: await loadExportedSheet(listLayoutColumns),
        decision: decision.getText(),
        rationale: rationale.value,
        budget: await ask("budget", input, {channel: "export"}),
        openFacts: await listOpenFacts()
      }
    );
  const excelFile = async () =>
    (await import("../../lib/outputs/excel-files.js")).buildSingleSheetExcelFile("Decision memo", await cells());

  const options = {source: forecast};
  return el(
    "div",
    "row screen-only",
    createButton("Print or save as PDF", printCompletePage, "primary"),
    createDownloadMenu(
      createPlanDownloadButton("Memo (Excel)", "memo", "xlsx", excelFile, options),
      createPlanDownloadButton("Memo (CSV)", "memo", "csv", async () => formatDecisionMemoCsv(await cells()), options),
      ...Object.values(createSheetFiles(listLayoutColumns, "options", "Options"))
    )
  );
}
