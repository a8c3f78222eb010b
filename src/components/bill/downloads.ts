// Renders the BOM page's export button and the menu of its other files. The code for those files is loaded on demand.

import type {Catalog} from "../../lib/catalog/tables.js";
import {bomCsv} from "../../lib/export/bom.js";
import {buildDetailedBomColumns} from "../../lib/export/detailed-bom.js";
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

/** Downloads the "Reserve now" BOM as CSV. It requests a new forecast, because the one on screen may be outdated. */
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
      const {buildOrderWorkbook} = await import("../../lib/export/workbooks.js");
      return buildOrderWorkbook(
        link,
        buildDetailedBomColumns(plan),
        ...(await prepareOrder(plan, catalog, await budgetOf(plan.scenario)))
      );
    }),
    download("Order list (CSV): the same list as one table", "order", "csv", async (plan, catalog) => {
      const {formatOrderListCsv} = await import("../../lib/export/order.js");
      return formatOrderListCsv(...(await prepareOrder(plan, catalog, await budgetOf(plan.scenario))));
    }),
    download("Request for quote (Excel): for vendors, without prices", "quote", "xlsx", async (plan, catalog) => {
      const {buildQuoteRequestWorkbook} = await import("../../lib/export/workbooks.js");
      return buildQuoteRequestWorkbook(...(await prepareOrder(plan, catalog)));
    }),
    download("Detailed BOM (CSV): all columns, with ranges and sources", "bill", "csv", async (plan, catalog, link) => {
      const {formatDetailedBomCsv} = await import("../../lib/export/plan.js");
      return formatDetailedBomCsv(plan, catalog, link, await simulateCost(plan, catalog));
    }),
    download("Plan (JSON): all results, for scripts", "plan", "json", async (plan, catalog) => {
      const {formatPlanJson} = await import("../../lib/export/plan.js");
      return formatPlanJson(plan, catalog, await simulateCost(plan, catalog), today());
    })
  );
}

type OrderArguments = Parameters<typeof import("../../lib/export/order.js").buildOrderListRows>;

/** Returns the plan, catalog, texts and growth forecast that the order list exporters take as their arguments. */
export async function prepareOrder(plan: Plan, catalog: Catalog, budget?: number): Promise<OrderArguments> {
  const {forecastGrowth} = await import("../../lib/growth/forecast.js");
  const texts = await loadOrderTexts();
  return [plan, catalog, texts, Object.assign(forecastGrowth(plan.scenario, catalog, today()), {budget})];
}

/**
 * Returns the P10 to P90 range of the amortized monthly cost, simulated with the parameter ranges in the page's URL.
 */
async function simulateCost(plan: Plan, catalog: Catalog): Promise<PercentileRange | undefined> {
  const {simulateCostPercentiles} = await import("../../lib/risk/risk.js");
  const {parseUncertainty} = await import("../../lib/risk/link.js");
  return simulateCostPercentiles(plan, catalog, parseUncertainty(location.search).uncertainty);
}
