// Describes how the sizing bases (calculated, the NKP scaling guide, or the larger of the two) differ for limits and
// notices.

import type {Scenario} from "../../inputs/scenario/fields.js";

/**
 * How capacity limits and warnings differ between the sizing methods: calculated, NKP scaling guide, or the larger of
 * both. The BOM lines of each method are defined in cluster/basis.ts.
 */
interface SizingMethodTraits {
  /**
   * Whether the plan is sized from the NKP scaling guide's scale tiers, and so uses its performance targets and
   * warnings.
   */
  readonly usesScaleTiers: boolean;
  /**
   * Whether nodes are resized to fit their load. If so, capacity limits are measured against the largest available node
   * instead of the planned node.
   */
  readonly resizesNodes: boolean;
  /**
   * Whether the plan models the platform's components. If not, the NKP scaling guide's maximum cluster count replaces
   * the platform vendor's limits.
   */
  readonly hasPlatform: boolean;
  /**
   * What makes this sizing method add management clusters: an exceeded capacity limit ("limits"), or more workload
   * clusters than one management cluster has been benchmarked with ("size").
   */
  readonly scaleOutTriggers: readonly ("limits" | "size")[];
}

const traits: Readonly<Record<Scenario["basis"], SizingMethodTraits>> = {
  guide: {usesScaleTiers: true, resizesNodes: false, hasPlatform: false, scaleOutTriggers: []},
  demand: {usesScaleTiers: false, resizesNodes: true, hasPlatform: true, scaleOutTriggers: ["limits", "size"]},
  larger: {usesScaleTiers: true, resizesNodes: false, hasPlatform: true, scaleOutTriggers: ["limits"]}
};

export const getSizingMethodTraits = ({basis}: Pick<Scenario, "basis">): SizingMethodTraits => traits[basis];
