// Reduces the plan of one fleet size to the figures that the scale map shows.

import {buildBom} from "../bom/bom.js";
import {type BomTotals, sumBomLines} from "../bom/groups.js";
import type {Catalog} from "../catalog/tables.js";
import type {GuideTierId} from "../catalog/vocabulary.js";
import {type Plan, plan} from "../plan/plan.js";
import {describeProblem} from "../plan/summary.js";
import type {ScenarioInput} from "../scenario/fields.js";

/** A fleet size, which is one point on the scale map. */
export interface FleetPoint {
  readonly clusters: number;
  readonly machines: number;
}

/** The figures that the scale map shows for one fleet size. */
export interface FleetSummary extends FleetPoint {
  readonly tier: GuideTierId;
  readonly managementClusters: number;
  /** The name of the limit with the highest utilization. */
  readonly closestLimit: string;
  readonly utilization: number;
  /** Why the plan cannot be built or exceeds a limit; "" if it can be built. */
  readonly problem: string;
  /** The BOM's totals in the display currency; `undefined` if the plan was not priced. */
  readonly bom: BomTotals | undefined;
}

/** Returns the settings that all fleets on a map share: everything except the fleet's size and its cluster profiles. */
export function withoutFleetSize({clusters, machines, classes, ...settings}: ScenarioInput): ScenarioInput {
  return settings;
}

/**
 * Reduces a plan to the figures that the scale map shows.
 *
 * @param isPriced whether to include the BOM, which doubles the time that a plan takes
 */
export function summarizePlanForScaleMap(planned: Plan, catalog: Catalog, isPriced: boolean): FleetSummary {
  const closest = planned.limits.find(({id}) => id === planned.binding);
  return {
    clusters: planned.scenario.clusters,
    machines: planned.scenario.machines,
    tier: planned.tier.id,
    managementClusters: planned.management.clusters,
    closestLimit: closest?.label ?? "None",
    utilization: closest?.utilisation ?? 0,
    problem: describeProblem(planned, catalog),
    bom: isPriced ? sumBomLines(buildBom(planned).lines) : undefined
  };
}

/** A fleet to plan. Its cluster profiles, if any, add up to its size. */
export type FleetInput = FleetPoint & Pick<ScenarioInput, "classes">;

/** Plans each fleet with the same settings. */
export function summarizeFleets(
  settings: ScenarioInput,
  fleets: readonly FleetInput[],
  catalog: Catalog,
  isPriced: boolean
): FleetSummary[] {
  return fleets.map((fleet) => summarizePlanForScaleMap(plan({...settings, ...fleet}, catalog), catalog, isPriced));
}
