// Simulates the selected workload cluster in a worker. The result depends on the page's form as well as the scenario.

import type {LoadRanges} from "../../lib/analyses/risk/load-ranges.js";
import type {WorkloadClusterDataTables} from "../../lib/analyses/workload/figures.js";
import {reportLoadFailure} from "../load-failure.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import {ask} from "../workers/ask.js";
import type {WorkloadClusterSizingReport} from "./analysis.js";

/** The simulated ranges of `cluster`. They are outdated once the page shows another report. */
export interface WorkloadClusterRanges extends LoadRanges {
  readonly cluster: WorkloadClusterSizingReport;
}

export interface WorkloadClusterSimulator {
  /** Yields `undefined`, and then the result of each simulation. */
  readonly results: AsyncGenerator<WorkloadClusterRanges | undefined>;
  readonly simulate: (cluster: WorkloadClusterSizingReport, reference: WorkloadClusterDataTables["reference"]) => void;
}

export function createWorkloadClusterSimulator(): WorkloadClusterSimulator {
  let notify: (ranges: WorkloadClusterRanges | undefined) => void = () => {};
  let latest: WorkloadClusterSizingReport | undefined;

  const results = createGeneratorFromScenarioStore<WorkloadClusterRanges | undefined>((_, listener) => {
    notify = listener;
    notify(undefined);
  });
  const simulate: WorkloadClusterSimulator["simulate"] = (cluster, {workloadFigures, workloadLimits}) => {
    latest = cluster;
    const workload = {settings: cluster.settings, reference: {workloadFigures, workloadLimits}};
    ask("ranges", cluster.input, {args: [workload]}).then(
      (ranges) => cluster === latest && notify({...ranges, cluster}),
      (error) => {
        if (!reportLoadFailure(error)) throw error;
      }
    );
  };
  return {results, simulate};
}
