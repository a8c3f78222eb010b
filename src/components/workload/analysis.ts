// Sizes the selected workload cluster, and registers the explanations of its figures.

import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {splitSentences} from "../../lib/text/format.js";
import type {WorkloadTables} from "../../lib/workload/figures.js";
import {findProfileOrLargest, withProfileNodeCount} from "../../lib/workload/profiles.js";
import {
  explainWorkload,
  findExtrapolationWarnings,
  sizeWorkloadCluster,
  summarizeWorkloadCluster,
  type WorkloadClusterSizing
} from "../../lib/workload/workload.js";
import {registerPagePlan} from "../explain.js";
import type {LivePlan} from "../live-plan.js";
import type {WorkloadFormValue} from "./form.js";

export interface WorkloadAnalysis extends WorkloadClusterSizing {
  readonly input: ScenarioInput;
  readonly heading: string;
  readonly lead: string;
}

export function analyzeWorkload(
  {input, plan, catalog}: LivePlan,
  selection: WorkloadFormValue,
  reference: WorkloadTables["reference"]
): WorkloadAnalysis {
  const tables = {catalog, reference};
  const settings = withProfileNodeCount(
    selection.settings,
    findProfileOrLargest(plan.scenario.classes, selection.profile)
  );
  registerPagePlan(plan, catalog, "", (currentPlan, _, path) => explainWorkload(currentPlan, settings, tables, path));

  const cluster = sizeWorkloadCluster(plan, settings, tables);
  const [heading = "", ...rest] = splitSentences(
    summarizeWorkloadCluster(cluster, findExtrapolationWarnings(cluster, tables), catalog)
  );
  return {...cluster, input, heading: heading.replace(/\.$/, ""), lead: rest.join(" ")};
}
