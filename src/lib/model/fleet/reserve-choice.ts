// Chooses between a spread failover reserve and a standby, if the scenario leaves that to Headroom.
// See docs/contributing/fleet-sizing.md.

import type {Scenario} from "../../inputs/scenario/fields.js";
import type {SizingContext} from "../base/context.js";
import {matchClusters, type SubfleetDesign} from "../design/design.js";
import {resolveFailoverReserve} from "../placement/failover-policy.js";
import {type SubfleetSizingResult, sizeWithFewestManagementClusters, withScenarioOverrides} from "./cluster-count.js";

/** Returns whether a scenario requires an automatic reserve that a standby can provide. */
function allowsAutomaticStandby(scenario: Scenario): boolean {
  return (
    scenario.failoverReserve === "auto" &&
    scenario.survive === "management-cluster" &&
    resolveFailoverReserve({...scenario, failoverReserve: "standby"}) === "standby"
  );
}

/** Returns a context that keeps its reserve on a standby, unless its scenario asks for something else. */
export const withAutomaticStandby = (context: SizingContext): SizingContext =>
  allowsAutomaticStandby(context.scenario) ? withScenarioOverrides(context, {failoverReserve: "standby"}) : context;

/**
 * Sizes a subfleet with the cheaper reserve. A spread reserve can take an extra management cluster in every region,
 * while one standby serves them all. The standby is chosen if it needs fewer and still manages every region locally.
 *
 * @param deployed the running management clusters, none of which is given up to change the reserve
 */
export function sizeWithCheaperReserve(context: SizingContext, deployed?: SubfleetDesign): SubfleetSizingResult {
  const spread = sizeWithFewestManagementClusters(context);
  const {regions} = context.scenario;
  if (regions.length < 2 || !allowsAutomaticStandby(context.scenario)) return spread;

  // A standby takes one management cluster more than there are regions, so it cannot beat a smaller count.
  const maxCount = deployed?.hasStandby ? spread.parts.length : spread.parts.length - 1;
  if (maxCount <= regions.length) return spread;

  const standby = sizeWithFewestManagementClusters(withAutomaticStandby(context));
  const keepsDeployed = ({parts}: SubfleetSizingResult) =>
    matchClusters(parts, deployed).filter(Boolean).length === (deployed?.clusters.length ?? 0);
  if (keepsDeployed(standby) !== keepsDeployed(spread)) return keepsDeployed(standby) ? standby : spread;

  const countRegions = ({parts}: SubfleetSizingResult) => new Set(parts.map(({region}) => region)).size;
  return standby.parts.length <= maxCount && countRegions(standby) >= countRegions(spread) ? standby : spread;
}
