// Creates the buttons that export the storage and network tables. The code that writes the files loads on demand.

import type {UserDisk} from "../../lib/analyses/bom/disk-verdict.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {PlanBomLine} from "../../lib/model/base/bill.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {formatTableCsv} from "../../lib/outputs/tables/table.js";
import {describeDiskAcceptanceTest} from "../../operations/health-check/disk-acceptance.js";
import type {HealthCheckDefinitions} from "../../operations/health-check/tables.js";
import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";

export function createStorageExportButton(): HTMLElement {
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {buildStorageTable} = await import("../../lib/outputs/tables/storage.js");
    return formatTableCsv(buildStorageTable(computeMonthlyGrowthForecastSync(bomPlan, catalog)));
  };
  return createPlanDownloadButton("Export CSV", "storage-requirements", "csv", build, {
    name: "Export CSV: storage",
    className: "primary"
  });
}

/** Creates the menu with the wide file, which adds each volume's load, the user's disk verdicts and the fio test. */
export function createStorageDownloadMenu(
  {fioOptions}: HealthCheckDefinitions,
  userDisk: UserDisk | undefined
): HTMLElement {
  const describeTest = (plan: Plan, line: PlanBomLine) => describeDiskAcceptanceTest(plan, fioOptions, line);
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {formatStorageCsv, listPlansToExport} = await import("../../lib/outputs/storage-network.js");
    const plans = listPlansToExport(computeMonthlyGrowthForecastSync(bomPlan, catalog));
    return formatStorageCsv(plans, catalog, {describeTest, userDisk});
  };
  return createDownloadMenu(
    createPlanDownloadButton("Wide storage table (CSV): all columns, for scripts", "storage", "csv", build)
  );
}

export function createNetworkExportButton(): HTMLElement {
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {formatNetworkCsv, listPlansToExport} = await import("../../lib/outputs/storage-network.js");
    return formatNetworkCsv(listPlansToExport(computeMonthlyGrowthForecastSync(bomPlan, catalog)), catalog);
  };
  return createPlanDownloadButton("Export CSV", "network", "csv", build, {name: "Export CSV: network"});
}
