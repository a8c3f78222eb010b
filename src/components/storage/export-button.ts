// Exports the storage or the network table, for the BOM and for the end of the forecast.

import type {UserDisk} from "../../lib/analyses/bom/disk-verdict.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {getInputs} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import type * as CsvFormats from "../../lib/outputs/storage-network.js";
import {describeDiskAcceptanceTest} from "../../operations/health-check/disk-acceptance.js";
import type {HealthCheckDefinitions} from "../../operations/health-check/tables.js";
import {createButton, el} from "../dom.js";
import {downloadFile, formatDownloadFileName} from "../files.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Creates the button that exports every volume's requirements and load, the user's disk verdicts and the fio test. */
export function createStorageExportButton(
  live: PlanRenderContext,
  {fioOptions}: HealthCheckDefinitions,
  userDisk: UserDisk | undefined
): HTMLElement {
  const describeTest = (plan: Plan) => describeDiskAcceptanceTest(plan, fioOptions);
  return createExportButton(live, "storage", (formats, plans) =>
    formats.formatStorageCsv(plans, live.catalog, {describeTest, userDisk})
  );
}

export function createNetworkExportButton(live: PlanRenderContext): HTMLElement {
  return createExportButton(live, "network", (formats, plans) => formats.formatNetworkCsv(plans, live.catalog));
}

function createExportButton(
  {plan, catalog}: PlanRenderContext,
  table: string,
  format: (formats: typeof CsvFormats, plans: readonly CsvFormats.DatedPlan[]) => string
): HTMLElement {
  const message = el("span", {role: "alert", class: "message"});
  const exportTable = async () => {
    try {
      const formats = await import("../../lib/outputs/storage-network.js");
      const plans = formats.listPlansToExport(computeMonthlyGrowthForecastSync(plan, catalog));
      downloadFile(formatDownloadFileName(table, getInputs(plan), "csv"), format(formats, plans), "text/csv");
      message.textContent = "";
    } catch (error) {
      message.textContent = `Download failed: ${getErrorMessage(error)}.`;
    }
  };
  const button = Object.assign(createButton("Export CSV", exportTable), {ariaLabel: `Export CSV: ${table}`});
  return el("span", "download", button, message);
}
