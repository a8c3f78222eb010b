// Tells whether a BOM's upfront cost is the plan's own, or needs the forecast.

import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import {listOwnedServers} from "../../model/cost/owned-servers.js";
import type {Plan} from "../../model/plan/values.js";

/**
 * Returns whether the upfront payment can differ from the plan's own upfront cost, because the user already has some of
 * the hardware, or because the BOM leaves out the servers for growth. Other BOMs need not wait for the forecast.
 */
export function isUpfrontAdjusted({cost, scenario}: Plan): boolean {
  return (scenario.sizedFor === "today" && Boolean(cost?.upfront.plan)) || hasPaidHardware(scenario);
}

export function hasPaidHardware(scenario: Scenario): boolean {
  return (
    Boolean(getOwnedHardware(scenario)) || hasExistingHostInventory(scenario) || listOwnedServers(scenario).length > 0
  );
}
