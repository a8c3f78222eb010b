// Summarizes the management cluster failure and the region failure that affect the most workload clusters.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Plan} from "../../model/plan/plan.js";
import {analyzeOutageImpactAndRecovery} from "./failure.js";
import {computeBlastRadiusPerFailureDomain, type FailureScope} from "./losses.js";
import {findLargestBlastRadius} from "./messages.js";

/** The number of workload clusters that one failure affects, and the time to recover from that failure. */
export interface BlastRadiusAndRecoveryTime {
  readonly down: number;
  readonly unmanaged: number;
  /** The minutes until all running workload clusters are managed again, or 0 if none become unmanaged. */
  readonly recoveryMinutes: number;
}

export interface LargestFailures {
  readonly clusterFailure: BlastRadiusAndRecoveryTime;
  readonly regionFailure: BlastRadiusAndRecoveryTime;
}

export function summarizeLargestFailures(plan: Plan, catalog: Catalog): LargestFailures {
  const losses = evaluateAsNumbers(() => computeBlastRadiusPerFailureDomain(plan, catalog));
  const summarize = (scope: FailureScope): BlastRadiusAndRecoveryTime => {
    const {down, unmanaged, recoveryMinutes} = evaluateAsNumbers(() =>
      analyzeOutageImpactAndRecovery(findLargestBlastRadius(losses, scope), plan, catalog)
    );
    return {down: down.clusters, unmanaged: unmanaged.clusters, recoveryMinutes: recoveryMinutes.likely};
  };
  return {clusterFailure: summarize("management-cluster"), regionFailure: summarize("region")};
}
