// Creates the button that downloads the BOM as CSV. The code that writes the file loads on demand.

import {createPlanDownloadButton} from "../explain.js";
import {getScenarioStore} from "../page-scenario.js";
import {ask} from "../workers/ask.js";

export function createBomExportButton(): HTMLElement {
  const button = createPlanDownloadButton("Export BOM (CSV)", "bom", "csv", async (plan, catalog) => {
    const {value: input} = await getScenarioStore();
    const [{formatBomWithPurchases}, {addedPurchase, firstOrder}] = await Promise.all([
      import("../../lib/outputs/bom.js"),
      ask("forecast", input, {channel: "export"})
    ]);
    return formatBomWithPurchases(plan, catalog, {addedPurchase, firstOrder});
  });
  button.querySelector("button")?.classList.add("primary");
  return button;
}
