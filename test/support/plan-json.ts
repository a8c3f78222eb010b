// Reopens plan JSON, for tests of the results that the file itself does not list.

import {type PlanV2, toPlanV2} from "../../src/lib/analyses/explain/plan-v2.js";
import {parseScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {openSavedPlan} from "../../src/lib/model/plan/saved-counts.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {catalog} from "./library.js";

/** Returns the model's results for the BOM of a plan file, on the day that it was written. */
export function reopenPlanJson(text: string): PlanV2 {
  const saved = parseScenarioFile(text, catalog).input;
  const {input, catalog: priced} = prepareScenario(saved, getCatalog(saved), JSON.parse(text).date);
  return toPlanV2(planBom(openSavedPlan(input, priced), priced).ordered, priced);
}
