// Derives the settings that describe a running management cluster from the files that were collected there.

import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import type {ParsedHealthCheckFiles} from "./health-check/measurements.js";
import {inferScenarioFromPrometheusResults, inferScenarioFromSnapshot} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {fitMetricTrendsToSnapshots, toLinearGrowthSettings} from "./observed-growth.js";

export type {ParsedHealthCheckFiles};

/**
 * Infers scenario settings from health check files: the fleet size, nodes and versions, and also the growth rate if
 * there are enough snapshots.
 */
export function inferScenarioFromHealthCheckFiles(
  files: ParsedHealthCheckFiles,
  tables: HealthCheckDefinitions,
  catalog: Catalog
): ScenarioInput {
  const {snapshot, snapshots, answers = []} = files;
  if (!snapshot) return inferScenarioFromPrometheusResults(answers, tables.queries, catalog);
  return {
    ...inferScenarioFromSnapshot(snapshot, tables.queries, catalog),
    ...toLinearGrowthSettings(fitMetricTrendsToSnapshots(snapshots, tables))
  };
}
