// Renders the notes below the BOM.

import {explainExtraNkpWorkers} from "../../lib/analyses/bom/default-workers.js";
import {describeEndpointCost} from "../../lib/analyses/bom/endpoints.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {describeRegionsUsingDefaultPrices} from "../../lib/notices/cost-notices.js";
import {estimatesSeriesCount} from "../../lib/notices/demand-notices.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../../lib/notices/existing-host-fit.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";

export function renderBomNotes(live: PlanRenderContext): HTMLElement {
  const {plan, catalog, currency} = live;
  const existingHosts = checkExistingHostCapacity(plan, catalog);
  const notes = [
    plan.cost?.hosts.length && "Server cost is allocated to the rows by vCPU, memory and disk.",
    explainExtraNkpWorkers(plan, catalog),
    existingHosts &&
      convertDollarAmountsInText(describeExistingHostCapacityCheck(existingHosts, plan, catalog), currency),
    plan.cost && describeRegionsUsingDefaultPrices(plan.cost, catalog),
    convertDollarAmountsInText(describeEndpointCost(plan, catalog), currency),
    estimatesSeriesCount(plan.scenario) &&
      "Thanos sizing uses an estimated series count; measure yours before you order."
  ].flatMap((note) => note || []);

  return el("p", "footnote bom-notes", notes.join(" "));
}
