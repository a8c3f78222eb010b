// Sizes the selected workload cluster, and registers the explanations of its figures.

import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {splitSentences} from "../../lib/text/format.js";
import type {WorkloadClusterDataTables} from "../../lib/workload/figures.js";
import {findProfileOrLargest, withProfileNodeCount} from "../../lib/workload/profiles.js";
import {
  explainWorkloadClusterValue,
  listUntestedScaleWarnings,
  sizeWorkloadCluster,
  summarizeWorkloadCluster,
  type WorkloadClusterSizing
} from "../../lib/workload/workload.js";
import {registerDisplayedPlan} from "../explain.js";
import type {PlanRenderContext} from "../live-plan.js";
import type {WorkloadClusterFormValue} from "./form.js";

export interface WorkloadClusterSizingReport extends WorkloadClusterSizing {
  readonly input: ScenarioInput;
  readonly heading: string;
  readonly lead: string;
}

export function buildWorkloadClusterSizingReport(
  {input, plan, catalog}: PlanRenderContext,
  selection: WorkloadClusterFormValue,
  reference: WorkloadClusterDataTables["reference"]
): WorkloadClusterSizingReport {
  const tables = {catalog, reference};
  const settings = withProfileNodeCount(
    selection.settings,
    findProfileOrLargest(plan.scenario.classes, selection.profile)
  );
  registerDisplayedPlan(plan, catalog, "", (currentPlan, _, path) =>
    explainWorkloadClusterValue(currentPlan, settings, tables, path)
  );

  const cluster = sizeWorkloadCluster(plan, settings, tables);
  const [heading = "", ...rest] = splitSentences(
    summarizeWorkloadCluster(cluster, listUntestedScaleWarnings(cluster, tables), catalog)
  );
  return {...cluster, input, heading: heading.replace(/\.$/, ""), lead: rest.join(" ")};
}
