// Creates the button that downloads the request for quote. The BOM page and the Orders page share it.

import {createPlanDownloadButton} from "../download.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";
import {loadPurchaseOrderDescriptions} from "../order-texts.js";

export function createQuoteDownloadButton(title: string): HTMLElement {
  return createPlanDownloadButton(title, "quote", "xlsx", async (plan, catalog) => {
    const [{buildQuoteRequestExcelFile}, texts] = await Promise.all([
      import("../../lib/outputs/excel-files.js"),
      loadPurchaseOrderDescriptions()
    ]);
    return buildQuoteRequestExcelFile(computeMonthlyGrowthForecastSync(plan, catalog), texts);
  });
}
