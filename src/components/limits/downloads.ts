// Renders the Limits page's Download menu. The columns of these files are a released interface, so they stay in USD.

import {limitTableColumns} from "../../lib/export/limits.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {renderCsv} from "../../lib/text/columns.js";
import {growthRiskOf} from "../draws.js";
import {download} from "../explain.js";
import {downloads} from "../files.js";
import {planAllMonths} from "./forecast.js";

const loadExports = () => import("../../lib/export/growth.js");

export function limitsDownloads(input: ScenarioInput): HTMLElement {
  return downloads(
    download("All limits (CSV)", "limits", "csv", ({limits}) => renderCsv(limitTableColumns, limits)),
    download("Monthly forecast (CSV)", "growth", "csv", async (plan, catalog, link) => {
      const [{formatForecastCsv}, {bands}] = await Promise.all([loadExports(), growthRiskOf(input)]);
      return formatForecastCsv(planAllMonths(plan, catalog), catalog, link, bands);
    }),
    download("Purchases (CSV)", "purchases", "csv", async (plan, catalog, link) =>
      (await loadExports()).formatPurchasesCsv(planAllMonths(plan, catalog), catalog, link)
    ),
    download("Payments (CSV)", "payments", "csv", async (plan, catalog, link) =>
      (await loadExports()).formatPaymentsCsv(planAllMonths(plan, catalog), catalog, link)
    )
  );
}
