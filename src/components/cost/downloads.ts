// Renders the Cost page's Download menu. The columns of these files are a released interface, so they stay in USD.

import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {budgetOf} from "../draws.js";
import {download} from "../explain.js";
import {downloads} from "../files.js";
import {today} from "../today.js";

export function costDownloads(input: ScenarioInput): HTMLElement {
  return downloads(
    download("Line items in USD (CSV)", "cost", "csv", async (plan, catalog, link) => {
      const {formatCostCsv} = await import("../../lib/export/cost.js");
      return formatCostCsv(plan, catalog, link);
    }),
    download("Cost workbook in USD (Excel)", "cost", "xlsx", async (plan, catalog, link) => {
      const [{buildCostWorkbook}, {forecastWithBudget}, budget] = await Promise.all([
        import("../../lib/export/workbooks.js"),
        import("../../lib/risk/budget.js"),
        budgetOf(input)
      ]);
      const forecast = forecastWithBudget(plan.scenario, catalog, today(), location.search, budget);
      return buildCostWorkbook(plan, catalog, link, forecast);
    })
  );
}
