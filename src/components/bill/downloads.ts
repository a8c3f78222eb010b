// Renders the BOM page's menu of other files. The code for those files is loaded on demand.

import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {createExcelDownloadButton} from "../plan-excel.js";
import {getTodayIsoDate} from "../state/today.js";
import {createPurchaseListButton} from "./export-button.js";
import {createQuoteDownloadButton} from "./quote-button.js";

export function createBomDownloadMenu(): HTMLElement {
  return createDownloadMenu(
    createPurchaseListButton(),
    createExcelDownloadButton(),
    createQuoteDownloadButton("Request for quote (Excel): for vendors, without prices"),
    createPlanDownloadButton("Plan (JSON): all results, for scripts", "plan", "json", async (plan, catalog) => {
      const {buildPlanFile, formatPlanJson} = await import("../../lib/outputs/plan-file.js");
      return formatPlanJson(buildPlanFile(plan, catalog, getTodayIsoDate()));
    })
  );
}
