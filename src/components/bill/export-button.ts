// Creates the button that downloads the BOM as CSV. The code that writes the file loads on demand.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {getInputs} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {createPlanDownloadButton} from "../download.js";
import {ask} from "../workers/ask.js";

export function createBomExportButton(): HTMLElement {
  const build = async (plan: Plan, catalog: Catalog) => {
    const [{formatBomWithPurchases}, {addedPurchase, firstOrder}] = await Promise.all([
      import("../../lib/outputs/bom.js"),
      ask("forecast", getInputs(plan), {channel: "export"})
    ]);
    return formatBomWithPurchases(plan, catalog, {addedPurchase, firstOrder});
  };
  return createPlanDownloadButton("Export BOM (CSV)", "bom", "csv", build, {className: "primary"});
}
