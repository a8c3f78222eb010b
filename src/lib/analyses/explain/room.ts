// Builds the `room` of a released plan: the capacity of its management clusters, with an explanation.

import type {Formula} from "../../common/engine/formula.js";
import type {ModelValue} from "../../common/engine/value.js";
import {defineLazyProperties, figure, lazy, numberEvaluator} from "../../common/engine/value.js";
import {createManagementClusterCountFormula} from "../../model/placement/count.js";
import {countManageableClusters, countNextManagementClusters, getCapacity} from "../../model/plan/capacity.js";
import {getPlanOrigin} from "../../model/plan/origin.js";
import {plan} from "../../model/plan/plan.js";
import {limitKinds, SIZE_RESOURCE_ID} from "../../model/plan/resource-uses.js";
import type {Plan, TraceablePlan} from "../../model/plan/values.js";

/**
 * How many workload clusters a plan's management clusters can support, at the current machines per workload cluster.
 */
export interface ManagementPlaneCapacity {
  /** The headroom: the percentage of every capacity limit that is kept unused. */
  readonly freePercent: ModelValue;
  /**
   * The largest number of workload clusters that the management clusters support while keeping `freePercent` unused.
   */
  readonly clusters: ModelValue;
  /**
   * What happens when the fleet grows beyond `clusters`, or `null` if even the largest fleet that Headroom accepts
   * fits.
   */
  readonly next: NextStep | null;
}

interface NextStep {
  /**
   * The number of management clusters after capacity is exceeded. It equals today's number if the user fixed that
   * number or if adding management clusters would not help.
   */
  readonly managementClusters: ModelValue;
  /**
   * The ID of the capacity limit that is reached. It is "" if the cause is the maximum management cluster size or a
   * rule in the NKP scaling guide.
   */
  readonly limit: string;
}

/**
 * Creates a formula that always returns `count`, the most workload clusters that fit. The number comes from a search,
 * so the formula only supplies the text that explains it to the user.
 */
export function createMaxClusterCountFormula(count: number): Formula {
  return {
    prose: "searched",
    names: ["clusters", "machines", "headroom"],
    format: (clusters, machines, headroomPercent) =>
      `largest cluster count that leaves ${headroomPercent}% of every limit unused, at the current machines per cluster (${machines} / ${clusters})`,
    apply: () => count
  };
}

/** Each property is computed on first access, because the search sizes several fleets. */
export function describeManagementPlaneCapacity(traced: TraceablePlan): ManagementPlaneCapacity {
  const {sizing, catalog, evaluator} = getPlanOrigin(traced);
  const {input} = sizing.context;
  const planned = lazy(() =>
    evaluator === (numberEvaluator as unknown) ? (traced as Plan) : plan(traced.scenario, catalog, traced.constraints)
  );

  const clusters = () => {
    const formula = createMaxClusterCountFormula(countManageableClusters(planned()));
    return figure(
      "Capacity in workload clusters",
      "clusters",
      formula,
      input("clusters"),
      input("machines"),
      input("headroomPercent")
    );
  };
  const next = () => {
    const {bottleneck} = getCapacity(planned()).within(limitKinds);
    if (!bottleneck) return null;
    const formula = createManagementClusterCountFormula(countNextManagementClusters(planned()));
    const label = "Management clusters required once capacity is exceeded";
    return {
      managementClusters: figure(label, "clusters", formula, traced.management.clusters),
      limit: bottleneck.id === SIZE_RESOURCE_ID ? "" : bottleneck.id
    };
  };
  return defineLazyProperties({}, {freePercent: () => input("headroomPercent"), clusters, next});
}
