// Parses the simulation settings in a URL query: the number of simulations, the seed and the user's parameter ranges.

import {type NumberParseResult, parseLocalizedNumber} from "../../common/text/numbers.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {plan} from "../../model/plan/plan.js";
import type {ParameterDistribution} from "./distributions.js";
import {findDistributionOverrideProblem, parseDistribution} from "./overrides.js";
import {defaultSimulationSettings, listUncertainModelParameters, type SimulationSettings} from "./parameters.js";

const bounds = {draws: {min: 100, max: 100_000}, seed: {min: 0, max: 999_999}};

type RiskField = keyof typeof bounds;

/** The simulation settings parsed from a URL query, and a message for each setting that was ignored. */
export interface ParsedSimulationSettings {
  readonly uncertainty: SimulationSettings;
  readonly problems: readonly string[];
}

/** Parses the simulation settings in a URL query, which are the parameters that start with `u.`. It never throws. */
export function parseSimulationUrlQuery(query: string): ParsedSimulationSettings {
  const overrides: Record<string, ParameterDistribution> = {};
  const numbers = {draws: defaultSimulationSettings.draws, seed: defaultSimulationSettings.seed};
  const problems: string[] = [];

  for (const [name, text] of new URLSearchParams(query)) {
    if (!name.startsWith("u.")) continue;
    const key = name.slice(2);
    if (key === "draws" || key === "seed") {
      const parsed = parseSimulationSetting(key, text);
      if ("value" in parsed) numbers[key] = parsed.value;
      else problems.push(`${name} ${parsed.problem}; using ${defaultSimulationSettings[key]} instead`);
    } else if (Object.hasOwn(overrides, key)) problems.push(`${name} appears twice; using the first value`);
    else {
      const parsed = parseDistribution(text, key);
      if ("problem" in parsed) problems.push(`${name} ${parsed.problem}; using the plan's default`);
      else Object.defineProperty(overrides, key, {value: parsed.spread, enumerable: true});
    }
  }

  return {uncertainty: {marks: overrides, ...numbers}, problems};
}

/** Explains each `u.*` parameter that a scenario's simulation ignores because it is malformed, unknown or out of range. */
export function listSimulationQueryProblems(query: string, input: ScenarioInput, catalog: Catalog): string[] {
  const {uncertainty, problems} = parseSimulationUrlQuery(query);
  const parameters = listUncertainModelParameters(plan(input, catalog), catalog, {});
  const rejected = Object.entries(uncertainty.marks).flatMap(([id, distribution]) => {
    const problem = findDistributionOverrideProblem(id, distribution, parameters);
    return problem ? `u.${id} ${problem}. It was ignored` : [];
  });
  return [...problems, ...rejected];
}

/** Parses the number of simulations or the seed, and checks that it is in range. */
export function parseSimulationSetting(key: RiskField, text: string): NumberParseResult {
  return parseLocalizedNumber(text, {...bounds[key], integer: true, written: "program"});
}
