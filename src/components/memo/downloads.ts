// Renders the buttons that print and download the decision memo.

import {buildMemoCells, formatMemoCsv} from "../../lib/export/memo.js";
import {button, el} from "../dom.js";
import {budgetOf} from "../draws.js";
import {download} from "../explain.js";
import {downloads} from "../files.js";
import type {MemoState} from "./follow-memo.js";

export function memoDownloads({memo, forecast}: MemoState, rationale: {readonly value: string}): HTMLElement {
  const {catalog, input} = forecast;
  const cells = async () => buildMemoCells(memo, rationale.value, catalog, await budgetOf(input));
  const workbook = async () =>
    (await import("../../lib/export/workbooks.js")).buildSingleSheetWorkbook("Decision memo", await cells());
  const comparison = async () =>
    (await import("../../lib/export/compare.js")).formatComparisonCsv(memo.options, catalog);

  return el(
    "div",
    "row screen-only",
    button("Print or save as PDF", () => print(), "primary"),
    downloads(
      download("Memo (Excel)", "memo", "xlsx", workbook),
      download("Memo (CSV)", "memo", "csv", async () => formatMemoCsv(await cells())),
      download("Detailed comparison (CSV)", "comparison", "csv", comparison)
    )
  );
}
