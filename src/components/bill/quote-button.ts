// Creates the button that downloads the request for quote. The BOM page and the Orders page share it.

import {createPlanDownloadButton} from "../download.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";

export function createQuoteDownloadButton(title: string): HTMLElement {
  return createPlanDownloadButton(title, "quote", "xlsx", async (plan, catalog) => {
    const {buildQuoteRequestExcelFile} = await import("../../lib/outputs/excel-files.js");
    return buildQuoteRequestExcelFile(computeMonthlyGrowthForecastSync(plan, catalog));
  });
}
