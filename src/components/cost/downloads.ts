// Renders the Cost page's Download menu. The columns of these files are a released interface, so they stay in USD.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createPlanDownloadButton} from "../explain.js";
import {createDownloadMenu} from "../files.js";
import {getTodayIsoDate} from "../state/today.js";
import {requestP90TcoUsd} from "../workers/worker-queries.js";

export function createCostDownloadMenu(input: ScenarioInput): HTMLElement {
  return createDownloadMenu(
    createPlanDownloadButton("Line items in USD (CSV)", "cost", "csv", async (plan, catalog, link) => {
      const {formatCostCsv} = await import("../../lib/outputs/cost.js");
      return formatCostCsv(plan, catalog, link);
    }),
    createPlanDownloadButton("Cost workbook in USD (Excel)", "cost", "xlsx", async (plan, catalog, link) => {
      const [{buildCostWorkbook}, {forecastGrowthWithP90Budget}, budget] = await Promise.all([
        import("../../lib/outputs/workbooks.js"),
        import("../../lib/analyses/risk/budget.js"),
        requestP90TcoUsd(input)
      ]);
      const forecast = forecastGrowthWithP90Budget(plan.scenario, catalog, getTodayIsoDate(), location.search, budget);
      return buildCostWorkbook(plan, catalog, link, forecast);
    })
  );
}
