// Creates the buttons that download the BOM and the purchase list as CSV. The code that writes them loads on demand.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {formatTableCsv} from "../../lib/outputs/tables/table.js";
import {createPlanDownloadButton} from "../download.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";
import {getTodayIsoDate} from "../state/today.js";
import {ask} from "../workers/ask.js";

export function createBomExportButton(): HTMLElement {
  const build = async (bomPlan: BomPlan) => {
    const [{buildBomTable}, {money}] = await Promise.all([
      import("../../lib/outputs/tables/bom.js"),
      ask("forecast", bomPlan.inputs, {channel: "export"})
    ]);
    return formatTableCsv(buildBomTable({bomPlan, money}, getTodayIsoDate()));
  };
  return createPlanDownloadButton("Export BOM (CSV)", "bill-of-materials", "csv", build, {className: "primary"});
}

export function createPurchaseListButton(): HTMLElement {
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {buildPurchaseList} = await import("../../lib/outputs/tables/purchases.js");
    return formatTableCsv(buildPurchaseList(computeMonthlyGrowthForecastSync(bomPlan, catalog)));
  };
  return createPlanDownloadButton("Purchase list (CSV)", "purchase-list", "csv", build);
}
