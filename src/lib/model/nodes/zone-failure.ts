// Decides how many of a pool's nodes one failure takes: a single node or, if the plan must survive that, a whole zone.

import {figure, type ModelValue, type Operand} from "../../common/engine/value.js";
import {getManagementLayoutParameter} from "../../inputs/catalog/lookup.js";
import type {SettingsContext} from "../base/planner.js";

/** Returns the number of zones that pools are spread over, or `undefined` if they need only survive a node failure. */
export function getZonesToSurvive({scenario, catalog}: SettingsContext<"survive">): ModelValue | undefined {
  return scenario.survive === "zone" ? getManagementLayoutParameter("sites", catalog).likely : undefined;
}

/** Counts a pool's nodes with the fullest zone as one node, so that the N+1 formulas cover the loss of that zone. */
export function countZoneAsOneNode(nodes: Operand, zones: ModelValue | undefined): Operand {
  if (zones === undefined) return nodes;
  return figure("Nodes, counting the zone that fails as one", "nodes")`
    {nodes}${nodes} − ceil({nodes} / {zones}${zones}) + 1`;
}
