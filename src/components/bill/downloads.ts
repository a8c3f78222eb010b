// Renders the BOM page's export button and the menu of its other files. The code for those files is loaded on demand.

import {forecastGrowth} from "../../lib/analyses/growth/forecast.js";
import type {P10P50P90} from "../../lib/analyses/risk/summary.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {downloadBomCsv} from "../bom-table.js";
import {createButton} from "../dom.js";
import {createPlanDownloadButton} from "../explain.js";
import {createDropdownMenu, downloadFile, formatDownloadFileName} from "../files.js";
import {loadPurchaseOrderDescriptions} from "../order-texts.js";
import {createWorkbookDownloadButton} from "../plan-workbook.js";
import {readQuery} from "../state/address.js";
import {buildBomInCurrency, type PlanRenderContext} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {ask} from "../workers/ask.js";
import {formatBomWithPurchases} from "./csv.js";
import {computePlanWithGrowthReserve, type DisplayedBom} from "./selection.js";

export function createDisplayedBomExportButton({scope, today: live}: DisplayedBom): HTMLElement {
  return createButton(
    "Export BOM (CSV)",
    () => (scope === "reserve" ? exportReservedBom(live) : downloadBomCsv(live)),
    "primary"
  );
}

/**
 * Downloads the "First order" BOM (hardware that also covers growth) as CSV. It requests a fresh growth forecast,
 * because the forecast on screen may be outdated.
 */
async function exportReservedBom(live: PlanRenderContext): Promise<void> {
  const forecast = await ask("forecast", live.input, {channel: "export"});
  if (!forecast.reserve) return downloadBomCsv(live);

  const reserved = computePlanWithGrowthReserve({...live, value: forecast});
  const bom = buildBomInCurrency(reserved, live.currency, reserved.value.addedPurchase);
  // Filters on the Scope column rely on this released label.
  const scope = `Reserve now (covers growth to ${forecast.reserve.until})`;
  downloadFile(
    formatDownloadFileName("bom-reserve-now", live.plan.scenario, "csv"),
    formatBomWithPurchases({...bom, scope}, reserved, forecast.firstOrder),
    "text/csv"
  );
}

export function createBomDownloadMenu(): HTMLElement {
  return createDropdownMenu(
    "Other downloads",
    createWorkbookDownloadButton(),
    createPlanDownloadButton(
      "Request for quote (Excel): for vendors, without prices",
      "quote",
      "xlsx",
      async (plan, catalog) => {
        const {buildQuoteRequestWorkbook} = await import("../../lib/outputs/workbooks.js");
        return buildQuoteRequestWorkbook(...(await loadPurchaseOrderExportArgs(plan, catalog)));
      }
    ),
    createPlanDownloadButton("Plan (JSON): all results, for scripts", "plan", "json", async (plan, catalog) => {
      const {formatPlanJson} = await import("../../lib/outputs/plan.js");
      return formatPlanJson(plan, catalog, await simulateCost(plan, catalog), getTodayIsoDate());
    })
  );
}

type OrderArguments = Parameters<typeof import("../../lib/outputs/order.js").buildPurchaseOrderRows>;

/** Loads the item descriptions and computes the growth forecast, which are the arguments for building an order list. */
async function loadPurchaseOrderExportArgs(plan: Plan, catalog: Catalog): Promise<OrderArguments> {
  const texts = await loadPurchaseOrderDescriptions();
  return [plan, catalog, texts, forecastGrowth(plan.scenario, catalog, getTodayIsoDate())];
}

/**
 * Returns the P10 to P90 range of the amortized monthly cost from a Monte Carlo simulation. The simulation applies any
 * uncertainty ranges that the user has set in the page's URL.
 */
async function simulateCost(plan: Plan, catalog: Catalog): Promise<P10P50P90 | undefined> {
  const {simulateCostPercentiles} = await import("../../lib/analyses/risk/risk.js");
  const {parseSimulationUrlQuery} = await import("../../lib/analyses/risk/link.js");
  return simulateCostPercentiles(plan, catalog, parseSimulationUrlQuery(readQuery()).uncertainty);
}
