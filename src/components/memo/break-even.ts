// Tells the memo's readers which hypervisor license price would make a cloud cheaper than the servers they approve.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";

/**
 * Resolves to the verdict of Servers or cloud with its break-even price. It is "" unless the plan buys servers that cost
 * less than a cloud only before their license.
 *
 * @param channel keeps a download's requests from replacing those of the page
 */
export async function describeLicenseRisk(tables: Catalog, input: ScenarioInput, channel = ""): Promise<string> {
  const {plan, bomPlan, currency} = await loadPricesAndComputePlan(tables, input);
  if (!plan.cost?.notIncluded.some(({id}) => id === "hypervisor")) return "";

  const [{forecastCostPerProvider, requestBreakEvenPrice}, hosting] = await Promise.all([
    import("../cost/forecasts.js"),
    import("../../lib/outputs/hosting.js")
  ]);
  const all = hosting.buildHostingTable(
    await forecastCostPerProvider(tables, input, channel),
    bomPlan.inputs,
    currency
  );
  const table = {...all, rows: hosting.listDefaultRows(all)};
  const breakEven = hosting.describeBreakEven(await requestBreakEvenPrice(table, channel), table);
  return breakEven && `${hosting.describeHostingVerdict(table)}. ${breakEven}`;
}
