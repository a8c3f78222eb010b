// Derives the settings that describe a running management cluster from the files that were collected there.

import type {Catalog} from "../catalog/tables.js";
import type {ScenarioInput} from "../scenario/fields.js";
import type {ParsedHealthCheckFiles} from "./health-check/measurements.js";
import {inferFleetFromMetrics, inferScenarioFromSnapshot} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {estimateObservedGrowth, toLinearGrowthSettings} from "./observed-growth.js";

export type {ParsedHealthCheckFiles};

/**
 * Infers scenario settings from health check files: the fleet size, nodes and versions, and also the growth rate if
 * there are enough snapshots.
 */
export function detectScenarioFromFiles(
  files: ParsedHealthCheckFiles,
  tables: HealthCheckDefinitions,
  catalog: Catalog
): ScenarioInput {
  const {own: snapshot, looks: snapshots, answers = []} = files;
  if (!snapshot) return inferFleetFromMetrics(answers, tables.queries, catalog);
  return {
    ...inferScenarioFromSnapshot(snapshot, tables.queries, catalog),
    ...toLinearGrowthSettings(estimateObservedGrowth(snapshots, tables))
  };
}
