// Selects the parts of a forecast that an exported plan includes.

import type {ActionPlanStep} from "../../analyses/growth/actions.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "../../analyses/growth/capacity-table.js";
import {forecastGrowth, type GrowthForecast} from "../../analyses/growth/forecast.js";
import {getElasticRunway} from "../../analyses/growth/runway.js";
import {defineLazyProperties} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {specifiesGrowth} from "../../model/fleet/projection.js";
import {listReleasedActions} from "./forecast.js";
import {buildHardwareAndCostForecast, type HardwareAndCostForecast} from "./outlook.js";

/** The parts of a growth forecast that are included in an exported plan. */
export interface ExportedGrowthForecast {
  readonly outlook: HardwareAndCostForecast;
  readonly actions: readonly ActionPlanStep[];
  readonly capacity: RemainingCapacityForecast;
}

/**
 * Returns a scenario's monthly hardware and cost, action plan and remaining capacity, or `undefined` if it specifies no
 * growth.
 */
export function buildExportedGrowthForecast(
  scenario: Scenario,
  catalog: Catalog,
  today: string
): ExportedGrowthForecast | undefined {
  return specifiesGrowth(scenario) ? selectExportedParts(forecastGrowth(scenario, catalog, today)) : undefined;
}

export function selectExportedParts(forecast: GrowthForecast): ExportedGrowthForecast {
  const {catalog} = forecast;
  return defineLazyProperties(
    {},
    {
      outlook: () => buildHardwareAndCostForecast(forecast, catalog),
      actions: () => listReleasedActions(forecast),
      capacity: () => forecastRemainingCapacity(forecast, getElasticRunway(forecast))
    }
  );
}
