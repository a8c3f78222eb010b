// Forecasts every number of hubs, failure to survive and kind of reserve, without the search's screening or ranking.

import {max, range} from "d3";
import {assessDesign} from "../../src/lib/analyses/designs/assessment/assess.js";
import {summarizeLargestFailures} from "../../src/lib/analyses/failure/largest.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {findConflictBetweenScenarioFields} from "../../src/lib/inputs/scenario/scenario.js";
import {links} from "../../src/library.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {TODAY} from "./fleets.js";

const levels = ["none", "management-cluster", "region"] as const;

export interface Measured {
  readonly input: ScenarioInput;
  readonly tco: number;
  readonly works: boolean;
  readonly managementClusters: number;
  /** The index of the failure that it survives. */
  readonly level: number;
  readonly ms: number;
  readonly takeoverMs: number;
  readonly blastRadius: number;
  readonly movedClusters: number;
}

export function measure(input: ScenarioInput): Measured {
  const design = assessDesign(input, getCatalog(input), TODAY);
  const trips = links(input, {today: TODAY});
  const findWorst = (isTakeover: boolean) =>
    max(trips, ({failedHub, roundTripMs}) => (Boolean(failedHub) === isTakeover ? roundTripMs : 0)) ?? 0;
  return {
    ...design,
    input,
    works: design.meetsRequirements && !design.lacksHeadroom,
    level: Math.max(0, (levels as readonly unknown[]).indexOf(input.survive)),
    ms: findWorst(false),
    takeoverMs: findWorst(true)
  };
}

/** Returns whether the failure analysis finds that the other hubs take over any region without new hardware. */
export function coversRegion(input: ScenarioInput): boolean {
  const catalog = getCatalog(input);
  return summarizeLargestFailures(forecastGrowth(input, catalog, TODAY).plan, catalog).regionFailure.isCovered;
}

/** Lists the designs that work and keep the fleet's requirement. A count is raised only to meet a requirement. */
export function listWorkingDesigns(fleet: ScenarioInput): Measured[] {
  const size = fleet.regions?.length ?? 1;
  const found = [measure(fleet)];
  if (fleet.lockHardware) return found.filter(({works}) => works);

  for (const hubs of range(1, size + 1))
    for (const survive of levels.slice(found[0]?.level, hubs > 1 ? 3 : 2)) {
      const layout: ScenarioInput =
        size === 1 ? {} : hubs === 1 ? {layout: "multi"} : {layout: "regional", managementRegions: hubs};
      const canShare = hubs > 2 && hubs === size && !fleet.approved && !fleet.residency;
      const variants: Record<typeof survive, ScenarioInput[]> = {
        none: [{}],
        "management-cluster": [{failoverReserve: "spread"}, {failoverReserve: "standby"}],
        region: [{}, ...(canShare ? [{placement: "balanced"} as const] : [])]
      };

      for (const variant of variants[survive]) {
        const input = {...fleet, ...layout, survive, ...variant};
        if (findConflictBetweenScenarioFields(input)) continue;
        const first = measure(input);
        const counts = first.works ? [] : [1, 2].map((more) => first.managementClusters + more);
        found.push(first, ...counts.map((minManagementClusters) => measure({...input, minManagementClusters})));
      }
    }

  // Survivors may share a lost region only if all of them are near enough.
  return found.filter(
    ({works, input, takeoverMs}) =>
      works && (input.placement !== "balanced" || takeoverMs <= (Number(fleet.maxRttMs) || 200))
  );
}
