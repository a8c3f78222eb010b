// Creates the button that downloads a plan's Excel file. The code that builds the Excel file is loaded on demand.

import {createPlanDownloadButton} from "./download.js";
import {readQuery} from "./state/address.js";
import {getTodayIsoDate} from "./state/today.js";
import {ask} from "./workers/ask.js";

export function createExcelDownloadButton(): HTMLElement {
  return createPlanDownloadButton("Plan (Excel)", "plan", "xlsx", async (plan, catalog, link) => {
    const [{buildPlanExcelFile}, {forecastGrowthWithP90Budget}, budget] = await Promise.all([
      import("../lib/outputs/excel-files.js"),
      import("../lib/analyses/risk/budget.js"),
      ask("budget", plan.inputs, {channel: "export"})
    ]);
    const forecast = forecastGrowthWithP90Budget(plan.inputs, catalog, getTodayIsoDate(), readQuery(), budget);
    return buildPlanExcelFile(plan, forecast, link);
  });
}
