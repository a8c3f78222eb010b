// Writes and reads the growth of a whole fleet as one cell of an exported fleet table.

import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {type Scenario, type ScenarioInput, scenarioFields} from "../fields.js";
import {formatFieldAsEditableText} from "../link.js";
import {parseFieldText} from "../parse.js";
import {describeProfileGrowth, parseProfileGrowth} from "./profile-growth.js";

const growthKeys = [
  "growthPercent",
  "to",
  "targetDate",
  "mode",
  "per",
  "clustersPercent",
  "machinesPercent",
  "clustersNumber",
  "machinesNumber",
  "milestones",
  "growthEvents"
] as const;

/**
 * Formats a rate or a target as a row's growth is written, such as "40%" or "To 600 by Dec 2028". Any other growth is
 * a list of settings, such as "mode=linear & clustersNumber=30". The default growth is "".
 */
export function formatFleetGrowth(scenario: Scenario): string {
  const {growthPercent, to, targetDate} = scenario;
  const keys = growthKeys.filter((key) => !isSameData(scenario[key], scenarioFields[key].default));
  const hasOnly = (...allowed: string[]) => keys.every((key) => allowed.includes(key));

  if (growthPercent !== "auto" && hasOnly("growthPercent")) return describeProfileGrowth({percent: growthPercent});
  if (to !== "none" && hasOnly("to", "targetDate") && /^none$|-01$/.test(targetDate))
    return describeProfileGrowth({target: to, by: targetDate === "none" ? undefined : targetDate.slice(0, 7)});
  return keys.map((key) => `${key}=${formatFieldAsEditableText(key, scenario)}`).join(" & ");
}

/** Returns the settings that a cell states, or `undefined` if it is invalid. */
export function parseFleetGrowth(text: string): ScenarioInput | undefined {
  const growth = parseProfileGrowth(text);
  if (growth && "percent" in growth) return {growthPercent: growth.percent};
  if (growth) return {to: growth.target, ...(growth.by && {targetDate: `${growth.by}-01`})};

  const entries = text.split("&").map((setting) => {
    const [name, value = ""] = setting.split("=").map((part) => part.trim());
    const key = growthKeys.find((each) => each === name);
    const parsed = key && parseFieldText(scenarioFields[key], value);
    return parsed && "value" in parsed ? ([key, parsed.value] as const) : undefined;
  });
  return entries.every((entry) => entry !== undefined) ? Object.fromEntries(entries) : undefined;
}

/** Returns the settings that remove a scenario's growth, so that none of it outranks an imported one. */
export const resetFleetGrowth = (scenario: ScenarioInput): ScenarioInput =>
  Object.fromEntries(growthKeys.flatMap((key) => (key in scenario ? [[key, scenarioFields[key].default]] : [])));
