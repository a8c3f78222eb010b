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
import {computeMonthlyGrowthForecastSync} from "../limits/forecast.js";

export function createStorageExportButton(
  {fioOptions}: HealthCheckDefinitions,
  userDisk: UserDisk | undefined
): HTMLElement {
  const describeTest = (plan: Plan, line: PlanBomLine) => describeDiskAcceptanceTest(plan, fioOptions, line);
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {buildStorageTable} = await import("../../lib/outputs/tables/storage.js");
    const forecast = computeMonthlyGrowthForecastSync(bomPlan, catalog);
    return formatTableCsv(buildStorageTable(forecast, {describeTest, userDisk}));
  };
  return createPlanDownloadButton("Export CSV", "storage-requirements", "csv", build, {
    name: "Export CSV: storage",
    className: "primary"
  });
}

export function createNetworkExportButton(): HTMLElement {
  const build = async (bomPlan: BomPlan, catalog: Catalog) => {
    const {buildNetworkTable} = await import("../../lib/outputs/tables/network.js");
    return formatTableCsv(buildNetworkTable(computeMonthlyGrowthForecastSync(bomPlan, catalog)));
  };
  return createPlanDownloadButton("Export CSV", "network", "csv", build, {name: "Export CSV: network"});
}
