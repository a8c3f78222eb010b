// Warns if growth milestones contradict the fleet size.

import {formatCount} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {projectFleetAtMonth, resolveForecastInputs} from "../lib/model/fleet/projection.js";

/** Returns a warning if milestones start the forecast at another size than the scenario's, or else `undefined`. */
export function describeMilestoneConflict(input: ScenarioInput, catalog: Catalog, today: string): string | undefined {
  if (input.mode !== "milestones" || !input.milestones?.length) return undefined;

  const planned = completeScenario(input, catalog).clusters;
  const {clusters} = projectFleetAtMonth(0, resolveForecastInputs(completeScenario(input, catalog), today));
  if (clusters === planned) return undefined;
  return `the plan is for ${formatCount(planned, "clusters")}, but the milestones start the forecast at ${formatCount(clusters, "clusters")}. Omit the fleet size, or change the first milestone.`;
}
