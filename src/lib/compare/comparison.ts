import type {Plan} from "../plan/plan.js";
import {fields, type ScenarioInput} from "../scenario/fields.js";
import {optionText} from "../scenario/link.js";
import {formatCount} from "../text/format.js";

export interface Comparison {
  readonly scenarios: readonly ScenarioInput[];
  readonly pick?: number | undefined;
  readonly reason: string;
}

export const letters = ["a", "b", "c", "d", "e"] as const;
export const MOST_COMPARED = letters.length;

export const MOST_REASON = 600;

/** Returns the name under which a scenario is saved: its own name, or else its size and layout. */
export function scenarioName({scenario, management}: Pick<Plan, "scenario" | "management">): string {
  return (
    scenario.name || `${formatCount(scenario.clusters, "clusters")} (${optionText(fields.layout, management.layout)})`
  );
}
