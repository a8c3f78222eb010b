// Defines a comparison of scenarios, as it is stored in a share link.

import type {ScenarioInput} from "../../inputs/scenario/fields.js";

/** A set of scenarios to compare, with the user's selection and the reason for it. */
export interface ScenarioComparison {
  readonly scenarios: readonly ScenarioInput[];
  /** The name that the user gave each scenario's option, or "". It is absent if none has a name. */
  readonly names?: readonly string[];
  /** The row of Servers or cloud that each scenario follows, or "". It is absent if none follows one. */
  readonly places?: readonly string[];
  /** The index of the selected scenario, or `undefined` if none is selected. */
  readonly pick?: number | undefined;
  readonly reason: string;
}

/** The letters that identify the compared scenarios in share links and tables. */
export const comparedScenarioLetters = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"] as const;
/** The number of options that a document holds. */
export const MAX_OPTIONS = comparedScenarioLetters.length;
/** The number of scenarios that fit side by side. */
export const MAX_COMPARED_SCENARIOS = 5;

/** The maximum length, in characters, of the user's stated reason for selecting a scenario. */
export const MAX_DECISION_RATIONALE_LENGTH = 600;
