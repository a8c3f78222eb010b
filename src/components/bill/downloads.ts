/** The BOM page's export button, and the menu of its other files. The code for those files is loaded on demand. */

import type {Catalog} from "../../lib/catalog/tables.js";
import {buildDetailedBomColumns} from "../../lib/export/detailed-bom.js";
import {bomCsv} from "../../lib/export/bom.js";
import type {Plan} from "../../lib/plan/plan.js";
import type {PercentileRange} from "../../lib/risk/summary.js";
import {exportBom} from "../bom-table.js";
import {button} from "../dom.js";
import {budgetOf, exportForecastOf} from "../draws.js";
import {download} from "../explain.js";
import {fileName, menu, save} from "../files.js";
import {bomOf, type LivePlan} from "../live-plan.js";
import {loadOrderTexts} from "../order-texts.js";
import {today} from "../today.js";
import {planReserved, type ShownBom} from "./selection.js";

export function exportButton({scope, today: live}: ShownBom): HTMLElement {
  return button("Export BOM (CSV)", () => (scope === "reserve" ? exportReservedBom(live) : exportBom(live)), "primary");
}

/** Asks for the forecast again, because the one on screen may be for an earlier scenario. */
async function exportReservedBom(live: LivePlan): Promise<void> {
  const forecast = await exportForecastOf(live.input);
  if (!forecast.reserve) return exportBom(live);

  const reserved = planReserved({...live, value: forecast});
  const bom = bomOf(reserved, live.currency, reserved.value.addedPurchase);
  const scope = `Reserve now (covers growth to ${forecast.reserve.until})`;
  save(fileName("bom-reserve-now", live.plan.scenario, "csv"), bomCsv({...bom, scope}), "text/csv");
}

export function otherDownloads(): HTMLElement {
  return menu(
    "Other downloads",
    download("Order list (Excel): items, prices and order dates", "order", "xlsx", async (plan, catalog, link) => {
      const {buildOrderWorkbook: orderXlsx} = await import("../../lib/export/workbooks.js");
      return orderXlsx(
        link,
        buildDetailedBomColumns(plan),
        ...(await prepareOrder(plan, catalog, await budgetOf(plan.scenario)))
      );
    }),
    download("Order list (CSV): the same list as one table", "order", "csv", async (plan, catalog) => {
      const {formatOrderListCsv: orderCsv} = await import("../../lib/export/order.js");
      return orderCsv(...(await prepareOrder(plan, catalog, await budgetOf(plan.scenario))));
    }),
    download("Request for quote (Excel): for vendors, without prices", "quote", "xlsx", async (plan, catalog) => {
      const {buildQuoteRequestWorkbook: quoteXlsx} = await import("../../lib/export/workbooks.js");
      return quoteXlsx(...(await prepareOrder(plan, catalog)));
    }),
    download("Detailed BOM (CSV): all columns, with ranges and sources", "bill", "csv", async (plan, catalog, link) => {
      const {formatDetailedBomCsv: billCsv} = await import("../../lib/export/plan.js");
      return billCsv(plan, catalog, link, await simulateCost(plan, catalog));
    }),
    download("Plan (JSON): all results, for scripts", "plan", "json", async (plan, catalog) => {
      const {formatPlanJson: planFileText} = await import("../../lib/export/plan.js");
      return planFileText(plan, catalog, await simulateCost(plan, catalog), today());
    })
  );
}

type OrderArguments = Parameters<typeof import("../../lib/export/order.js").buildOrderListRows>;

/** Returns the arguments of the functions that write an order list. */
export async function prepareOrder(plan: Plan, catalog: Catalog, budget?: number): Promise<OrderArguments> {
  const {forecastGrowth: growthOf} = await import("../../lib/growth/forecast.js");
  const texts = await loadOrderTexts();
  return [plan, catalog, texts, Object.assign(growthOf(plan.scenario, catalog, today()), {budget})];
}

/** Returns the P10 to P90 range of the amortized monthly cost, with the input ranges that the page's address sets. */
async function simulateCost(plan: Plan, catalog: Catalog): Promise<PercentileRange | undefined> {
  const {simulateCostPercentiles: costInterval} = await import("../../lib/risk/risk.js");
  const {parseUncertainty} = await import("../../lib/risk/link.js");
  return costInterval(plan, catalog, parseUncertainty(location.search).uncertainty);
}
