// Converts the open facts of a plan to rows for the library and `headroom/workbook`.

import {type Assumption, rankAssumptions} from "../analyses/decision/assumptions/rank.js";
import {runSteps} from "../analyses/designs/steps.js";
import {forecastGrowth, type GrowthForecast} from "../analyses/growth/forecast.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {type DateOptions, type RowSource, readScenario, resolveToday} from "./row-functions.js";

/** A fact that the plan assumes, with the TCO at a low and a high example. The examples are not bounds. */
export interface AssumptionRow {
  /** The name that `confirmed` takes, such as "pods". */
  readonly id: string;
  readonly label: string;
  /** The value that the plan assumes, as text. */
  readonly assumed: string;
  /** The plan's own TCO. */
  readonly tcoUsd: number;
  /** It equals `tcoUsd` if no example lowers the TCO. */
  readonly lowTcoUsd: number;
  /** It equals `tcoUsd` if no example raises the TCO. */
  readonly highTcoUsd: number;
  /** Names the example that gives `lowTcoUsd`, such as "at 15". */
  readonly lowExample: string | null;
  readonly highExample: string | null;
  /** The settings to add to the scenario to get `lowTcoUsd`. */
  readonly lowChanges: ScenarioInput;
  readonly highChanges: ScenarioInput;
}

export function listAssumptionRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): AssumptionRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  return toAssumptionRows(forecastGrowth(input, catalog, resolveToday(source, options)));
}

export const toAssumptionRows = (forecast: GrowthForecast): AssumptionRow[] =>
  runSteps(rankAssumptions(forecast)).map(toAssumptionRow);

function toAssumptionRow({id, label, assumed, tco, low, high}: Assumption): AssumptionRow {
  return {
    id,
    label,
    assumed,
    tcoUsd: tco,
    lowTcoUsd: low?.tco ?? tco,
    highTcoUsd: high?.tco ?? tco,
    lowExample: low?.at ?? null,
    highExample: high?.at ?? null,
    lowChanges: low?.changes ?? {},
    highChanges: high?.changes ?? {}
  };
}
