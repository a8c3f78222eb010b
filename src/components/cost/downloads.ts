// Renders the Cost page's Download menu. The columns of the line items are a released interface, so they stay in USD.

import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {createExcelDownloadButton} from "../plan-excel.js";

export function createCostDownloadMenu(): HTMLElement {
  return createDownloadMenu(
    createPlanDownloadButton("Line items in USD (CSV)", "cost", "csv", async (plan, catalog, link) => {
      const {formatCostCsv} = await import("../../lib/outputs/cost.js");
      return formatCostCsv(plan.ordered, catalog, link);
    }),
    createExcelDownloadButton()
  );
}
