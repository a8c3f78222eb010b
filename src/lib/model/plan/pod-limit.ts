// Finds the kubelet's pod limit that a plan's workers rely on.

import {memoize} from "../../common/engine/memoize.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {createSizingContext} from "../base/context.js";
import {findCapacity} from "./capacity.js";
import type {Plan} from "./values.js";

/**
 * Returns the maxPods to set on the workers, apart from those for hosted control planes. It is the usual limit unless a
 * pool needs more before the plan's nodes are full, because raising it replaces the nodes of a running cluster.
 */
export const findPlannedPodLimit = memoize((planned: Plan, catalog: Catalog): number => {
  const usual = getModelParameterRow(createSizingContext(planned.scenario, catalog).catalog, "node-pods").value;
  const listRaised = ({evaluation}: Plan) =>
    evaluation.pools.filter(
      ({resource, role, available}) => resource === "pods" && role !== "hosted-control-planes" && available > usual
    );
  const findNeeded = (sized: Plan) => listRaised(sized).find(({required}) => required > usual)?.available;
  if (!listRaised(planned).length) return usual;

  const planFullNodes = () => {
    const capacity = findCapacity(planned, {keepsPools: true});
    return capacity.planAt(Math.max(planned.scenario.clusters, capacity.within().clusters), "hardware");
  };
  return findNeeded(planned) ?? findNeeded(planFullNodes()) ?? usual;
});
