// Computes what the next workload clusters add to the cost of the management plane.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {type ScenarioInput, scenarioFields} from "../../inputs/scenario/fields.js";
import {scaleScenarioToClusterCount} from "../../model/placement/placement.js";
import {type Plan, plan} from "../../model/plan/plan.js";

const NEXT_CLUSTERS = 100;

/** The extra cost of adding workload clusters. Amounts are in USD for all added clusters together. */
export interface CostOfAddingClusters {
  readonly clusters: number;
  readonly upfront: number;
  readonly monthly: number;
  readonly amortized: number;
  readonly addedManagementClusters: number;
  /**
   * The workload cluster count at which the fleet first needs another management cluster, or `undefined` if the added
   * clusters fit in the existing ones.
   */
  readonly threshold: number | undefined;
  /** The label of a capacity limit that the fleet exceeds only after the clusters are added. */
  readonly exceededLimit: string | undefined;
}

/**
 * Returns the extra cost of adding 100 workload clusters of the current size. Returns `undefined` if any hardware
 * has no price, or the fleet already has the maximum cluster count.
 */
export function computeCostOfAddingClusters(input: ScenarioInput, catalog: Catalog): CostOfAddingClusters | undefined {
  const current = plan(input, catalog);
  const planAt = (clusters: number): Plan => plan(scaleScenarioToClusterCount(current.scenario, clusters), catalog);

  const from = current.scenario.clusters;
  const to = Math.min(scenarioFields.clusters.max, from + NEXT_CLUSTERS);
  const next = planAt(to);
  if (to === from || !current.cost || !next.cost) return undefined;
  if (current.cost.unpriced.length || next.cost.unpriced.length) return undefined;

  const added = Math.max(0, next.management.clusters - current.management.clusters);
  const needsMore = (clusters: number) => planAt(clusters).management.clusters > current.management.clusters;
  const exceeded = ({limits}: Plan) => limits.filter(({status}) => status === "over").map(({label}) => label);
  return {
    clusters: to - from,
    upfront: next.cost.upfront.plan - current.cost.upfront.plan,
    monthly: next.cost.eachMonth.plan - current.cost.eachMonth.plan,
    amortized: next.cost.month.plan - current.cost.month.plan,
    addedManagementClusters: added,
    threshold: added ? findFirst(needsMore, from, to) : undefined,
    exceededLimit: exceeded(next).find((label) => !exceeded(current).includes(label))
  };
}

/** Bisects for the first whole number that passes a test, given that `from` fails it and `to` passes it. */
function findFirst(passes: (value: number) => boolean, from: number, to: number): number {
  if (to - from <= 1) return to;
  const middle = Math.floor((from + to) / 2);
  return passes(middle) ? findFirst(passes, from, middle) : findFirst(passes, middle, to);
}
