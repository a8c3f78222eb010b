/** The Cost page's Download menu. These files have released columns, which are in USD. */

import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {budgetOf} from "../draws.js";
import {download} from "../explain.js";
import {downloads} from "../files.js";
import {today} from "../today.js";

export function costDownloads(input: ScenarioInput): HTMLElement {
  return downloads(
    download("Line items in USD (CSV)", "cost", "csv", async (plan, catalog, link) => {
      const {formatCostCsv: costCsv} = await import("../../lib/export/cost.js");
      return costCsv(plan, catalog, link);
    }),
    download("Cost workbook in USD (Excel)", "cost", "xlsx", async (plan, catalog, link) => {
      const [{buildCostWorkbook: costXlsx}, {forecastWithBudget: budgeted}, budget] = await Promise.all([
        import("../../lib/export/workbooks.js"),
        import("../../lib/risk/budget.js"),
        budgetOf(input)
      ]);
      return costXlsx(plan, catalog, link, budgeted(plan.scenario, catalog, today(), location.search, budget));
    })
  );
}
