// Creates the button that downloads the request for quote. The BOM page and the Orders page share it.

import {createPlanDownloadButton} from "../download.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";
import {loadPurchaseOrderDescriptions} from "../order-texts.js";

export function createQuoteDownloadButton(title: string): HTMLElement {
  return createPlanDownloadButton(title, "quote", "xlsx", async (plan, catalog) => {
    const [{buildQuoteRequestWorkbook}, texts] = await Promise.all([
      import("../../lib/outputs/workbooks.js"),
      loadPurchaseOrderDescriptions()
    ]);
    return buildQuoteRequestWorkbook(computeMonthlyGrowthForecastSync(plan, catalog), texts);
  });
}
