// Lists a fleet's designs as `headroom designs` reports them, and its plan in each value of --layout.

import {
  comparedManagementLayoutIds,
  computeLayoutBlastRadiusAndLatency,
  type LayoutBlastRadiusAndLatency,
  type LayoutInput,
  planWithManagementLayout
} from "../../src/lib/analyses/designs/candidates/layouts.js";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../src/lib/analyses/designs/options/list.js";
import {buildDesignReport, rankOptions} from "../../src/lib/analyses/designs/report.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import type {ModelValuesAsNumbers} from "../../src/lib/common/engine/value.js";
import {evaluateAsNumbers} from "../../src/lib/common/engine/value.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {ManagementClusterLayoutId} from "../../src/lib/model/placement/placement.js";
import {deriveBomPlan} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {listReleasedDesigns} from "../../src/lib/outputs/released/designs.js";

export function searchDesigns(input: ScenarioInput, catalog: Catalog, today: string) {
  const fleet = createFleet(input, catalog, today);
  const list = runSteps(listOptions(fleet));
  const rows = rankOptions(list, fleet);
  const designs = listReleasedDesigns({rows}).map((design, index) => ({
    ...(rows[index] as (typeof rows)[number]).design,
    ...design
  }));
  return {designs, relaxations: list.advice?.relaxations ?? []};
}

export type DesignSearchResult = ReturnType<typeof searchDesigns>;

export const reportDesigns = (input: ScenarioInput, catalog: Catalog, today: string) => ({
  ...buildDesignReport(input, catalog, today),
  ...searchDesigns(input, catalog, today)
});

/** One management cluster layout, such as Regional, with the plan, blast radii and latencies used to compare it. */
interface EvaluatedManagementLayout extends LayoutInput, ModelValuesAsNumbers<LayoutBlastRadiusAndLatency> {
  readonly id: ManagementClusterLayoutId;
  readonly isCurrent: boolean;
}

/** Plans a fleet in every layout, and computes the blast radius and latency of each. */
export function planAllLayouts(input: ScenarioInput, catalog: Catalog): EvaluatedManagementLayout[] {
  const current = plan(input, catalog);
  return comparedManagementLayoutIds.map((id) => {
    const planned = planWithManagementLayout(id, current, input, catalog);
    const shown = deriveBomPlan(planned.plan).ordered;
    const figures = evaluateAsNumbers(() => computeLayoutBlastRadiusAndLatency(shown, catalog));
    return {id, isCurrent: planned.plan === current, ...planned, plan: shown, ...figures};
  });
}
