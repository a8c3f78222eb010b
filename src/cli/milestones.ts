// Derives the fleet size from growth milestones, so that every command plans the fleet that the forecast starts with.

import {formatCount} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {
  defaultFleetSizeToFirstMilestone,
  projectFleetAtMonth,
  resolveForecastInputs
} from "../lib/model/fleet/projection.js";

const projectFirstMonth = (input: ScenarioInput, catalog: Catalog, today: string) =>
  projectFleetAtMonth(0, resolveForecastInputs(completeScenario(input, catalog), today));

/**
 * Gives a scenario with milestones and no fleet size the size of the forecast's first month. That is the first
 * milestone, or a size between two milestones if the first has passed.
 */
export function sizeFleetFromMilestones(input: ScenarioInput, catalog: Catalog, today: string): ScenarioInput {
  if (input.regionClusters || input.environments?.some(({clusters}) => clusters)) return input;
  const sized = defaultFleetSizeToFirstMilestone(input, today);
  if (sized === input) return input;

  const {clusters, machines} = projectFirstMonth(sized, catalog, today);
  return {...sized, clusters, ...(sized.machines !== undefined && {machines})};
}

/** Returns a warning if milestones start the forecast at another size than the scenario's, or else `undefined`. */
export function describeMilestoneConflict(input: ScenarioInput, catalog: Catalog, today: string): string | undefined {
  if (input.mode !== "milestones" || !input.milestones?.length) return undefined;

  const planned = completeScenario(input, catalog).clusters;
  const {clusters} = projectFirstMonth(input, catalog, today);
  if (clusters === planned) return undefined;
  return `the plan is for ${formatCount(planned, "clusters")}, but the milestones start the forecast at ${formatCount(clusters, "clusters")}. Omit the fleet size, or change the first milestone.`;
}
