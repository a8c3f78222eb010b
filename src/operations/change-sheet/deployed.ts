// Finds the management clusters that are really there, which a plan's changes start from.

import {memoize} from "../../lib/common/engine/memoize.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {withdrawApproval} from "../../lib/inputs/scenario/withdraw-approval.js";
import {scaleAsApproved} from "../../lib/model/fleet/approved-peaks.js";
import {withDate} from "../../lib/model/fleet/calendar.js";
import {computeDeliveryDate} from "../../lib/model/fleet/projection.js";
import {type BomPlan, planBom, sizeForDeployment} from "../../lib/model/plan/bom-plan.js";
import {planInstalledNodes} from "../../lib/model/plan/existing-design.js";
import {getPlanOrigin} from "../../lib/model/plan/origin.js";
import {type Plan, plan} from "../../lib/model/plan/plan.js";

/**
 * Plans today's fleet on the nodes that run on an ISO date, or returns `undefined` for a new installation. An approved
 * order is not among them until it is delivered, because someone has yet to install it.
 */
export const planDeployedNodes = memoize(({today: current}: BomPlan, today: string): Plan | undefined => {
  let {scenario} = current;
  while (awaitsDelivery(scenario, today)) scenario = {...scenario, ...withdrawApproval(scenario)};
  return planInstalledNodes(scenario === current.scenario ? current : plan(scenario, getPlanOrigin(current).catalog));
});

/** Hardware that the user corrected after an approval is known to be there. */
function awaitsDelivery(scenario: Scenario, today: string): boolean {
  const {approved, owned} = scenario;
  if (!approved || approved.isUndated || owned) return false;
  return today <= approved.start || today <= computeDeliveryDate(scenario, approved.date);
}

/**
 * Plans the fleet that deployed nodes were approved for, which gives the disk targets and flags that they were set up
 * with. Returns `undefined` for nodes that were only entered.
 */
export function planAsApproved(deployed: Plan): BomPlan | undefined {
  const {approved} = deployed.scenario;
  if (!approved) return undefined;

  const fleet = scaleAsApproved(deployed.scenario, approved.clusters[0] ?? 1);
  const input = {...fleet, start: approved.start};
  return sizeForDeployment(planBom(input, withDate(getPlanOrigin(deployed).catalog, input, approved.date)));
}
