// Explains the numbers of the layout comparison, and of the plan in any layout.

import type {Catalog} from "../../../inputs/catalog/tables.js";
import {type Explanation, evaluateWithExplanations} from "../../../model/base/explanation.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import {deriveBomPlan, planBom} from "../../../model/plan/bom-plan.js";
import {explainStorageOrNetworkValue} from "../../bom/explain-io.js";
import {buildExplainedPlan, getPlanValueAtPath, isExplanation} from "../../explain/explain.js";
import {explainPlanOrFailureValue} from "../../failure/explain.js";
import {breakDownCost} from "./describe.js";
import {
  comparedManagementLayoutIds,
  computeLayoutBlastRadiusAndLatency,
  type LayoutInput,
  planWithManagementLayout
} from "./layouts.js";

const layoutOnlyFields = new Set(["fleetRtt", "costs", "losses"]);

/**
 * Explains how a number in the plan, or in the same fleet's plan for another layout, is calculated.
 *
 * @param path the dotted path to the number, such as `layouts.single.totals.vcpu.plan` or
 *   `layouts.regional.failure.rows.1.clusterShare`
 * @throws Error if the path names an unknown layout or does not lead to a number
 */
export function explainPlanValueInAnyLayout(bomPlan: BomPlan, catalog: Catalog, path: string): Explanation {
  const [head, name, ...keys] = path.split(".");
  if (head !== "layouts")
    return explainStorageOrNetworkValue(bomPlan, catalog, path) ?? explainPlanOrFailureValue(bomPlan, catalog, path);
  const layout = comparedManagementLayoutIds.find((candidate) => candidate === name);
  if (!layout)
    throw new Error(`layouts.${name}: is not a layout; use one of ${comparedManagementLayoutIds.join(", ")}`);

  const today = bomPlan.today;
  const option = planWithManagementLayout(layout, today, today.scenario, catalog);
  const rest = keys.join(".");
  if (layoutOnlyFields.has(keys[0] ?? ""))
    return explainLayoutComparisonValue({input: option.plan.scenario}, rest, catalog);
  return explainPlanOrFailureValue(deriveBomPlan(option.plan), catalog, rest);
}

/**
 * Explains how a number that only the layout comparison shows is calculated, such as a latency or a traffic cost.
 *
 * @param path the dotted path to the number, such as `fleetRtt.0.rtt.ms.low`
 * @throws Error if the path does not lead to a number
 */
export function explainLayoutComparisonValue(
  option: Pick<LayoutInput, "input">,
  path: string,
  catalog: Catalog
): Explanation {
  const planned = buildExplainedPlan(planBom(option.input, catalog), catalog);
  const figures = evaluateWithExplanations(() => ({
    ...computeLayoutBlastRadiusAndLatency(planned, catalog),
    costs: breakDownCost(planned, catalog)
  }));
  const found = getPlanValueAtPath(figures, path.split("."), path);
  if (isExplanation(found)) return found;
  throw new Error(`${path}: is not a number in the layout comparison; try a path such as fleetRtt.0.rtt.ms.likely`);
}
