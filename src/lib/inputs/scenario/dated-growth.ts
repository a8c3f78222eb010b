// Tells whether a scenario's growth refers to the calendar, so that its plan depends on the day on which it starts.

import type {ScenarioInput} from "./fields.js";
import {indexProfileGrowth, isDatedTarget} from "./fleet/profile-growth.js";

export function hasDatedGrowth(input: ScenarioInput): boolean {
  const {by = "none", targetDate = "none", mode, growthEvents = [], profileGrowth} = input;
  const hasDatedRow = [...indexProfileGrowth(profileGrowth).values()].some(isDatedTarget);
  return by !== "none" || targetDate !== "none" || mode === "milestones" || growthEvents.length > 0 || hasDatedRow;
}

/** Returns whether a scenario's dates come closer every month, because nothing records when its plan starts. */
export function lacksStartDate(input: ScenarioInput): boolean {
  return hasDatedGrowth(input) && (input.start ?? "auto") === "auto" && !input.approved;
}
