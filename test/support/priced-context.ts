// Builds generator contexts whose plans are priced, as in the CLI and on the Deploy page.

import {plan} from "../../src/lib/model/plan/plan.js";
import type {ConfigAndAlertGenerationInputs} from "../../src/operations/config/context.js";
import {fleetContextFor} from "./fleet-context.js";
import {catalogs} from "./priced.js";

export function pricedContextFor(
  ...[input, versions]: Parameters<typeof fleetContextFor>
): ConfigAndAlertGenerationInputs {
  const context = fleetContextFor(input, versions);
  return {...context, plan: plan(input, catalogs[context.plan.scenario.priceBook])};
}
