// Renders the BOM page's menu of other files. The code for those files is loaded on demand.

import type {P10P50P90} from "../../lib/analyses/risk/summary.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type BomPlan, withoutOrder} from "../../lib/model/plan/bom-plan.js";
import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {createWorkbookDownloadButton} from "../plan-workbook.js";
import {readQuery} from "../state/address.js";
import {getTodayIsoDate} from "../state/today.js";
import {ask} from "../workers/ask.js";
import {createPurchaseListButton} from "./export-button.js";
import {createQuoteDownloadButton} from "./quote-button.js";

export function createBomDownloadMenu(): HTMLElement {
  return createDownloadMenu(
    createPurchaseListButton(),
    createWorkbookDownloadButton(),
    createQuoteDownloadButton("Request for quote (Excel): for vendors, without prices"),
    createPlanDownloadButton("Wide BOM (CSV): all columns, for scripts", "bom", "csv", async (bomPlan, catalog) => {
      const [{formatBomWithPurchases}, {money, firstOrder}] = await Promise.all([
        import("../../lib/outputs/bom.js"),
        ask("forecast", bomPlan.inputs, {channel: "export"})
      ]);
      return formatBomWithPurchases({bomPlan, money}, catalog, firstOrder);
    }),
    createPlanDownloadButton("Plan (JSON): all results, for scripts", "plan", "json", async (plan, catalog) => {
      const {formatPlanJson} = await import("../../lib/outputs/released/plan-file.js");

      return formatPlanJson(plan, catalog, await simulateCost(withoutOrder(plan.today), catalog), getTodayIsoDate());
    })
  );
}

/**
 * Returns the P10 to P90 range of the amortized monthly cost from a Monte Carlo simulation. The simulation applies any
 * uncertainty ranges that the user has set in the page's URL.
 */
async function simulateCost(bomPlan: BomPlan, catalog: Catalog): Promise<P10P50P90 | undefined> {
  const {simulateCostPercentiles} = await import("../../lib/analyses/risk/risk.js");
  const {parseSimulationUrlQuery} = await import("../../lib/analyses/risk/link.js");
  return simulateCostPercentiles(bomPlan, catalog, parseSimulationUrlQuery(readQuery()).uncertainty);
}
