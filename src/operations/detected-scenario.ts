// Derives the settings that describe a running management cluster from the files that were collected there.

import {toDecimalYear} from "../lib/analyses/growth/etcd-quota.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import type {ParsedHealthCheckFiles} from "./health-check/measurements.js";
import {inferScenarioFromPrometheusResults, inferScenarioFromSnapshot} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {
  fitMetricTrendsToSnapshots,
  type MetricTrendsAcrossSnapshots,
  toLinearGrowthSettings
} from "./observed-growth.js";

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

  const found = inferScenarioFromSnapshot(snapshot, tables.queries, catalog);
  const observed = fitMetricTrendsToSnapshots(snapshots, tables);
  return {...withEtcdGrowth(found, observed, snapshot.collectedAt), ...toLinearGrowthSettings(observed)};
}

/** Adds the measured growth of the etcd database to a plan, so that every page dates its quota as the health check does. */
export function withEtcdGrowth(
  input: ScenarioInput,
  {trends}: MetricTrendsAcrossSnapshots,
  collectedAt: string
): ScenarioInput {
  const trend = trends.find(({id}) => id === "etcd-size");
  const [etcdDbMB = 0, etcdGrowthMB = 0] = [trend?.now, trend?.perMonth.likely].map((mb = 0) =>
    Math.min(Number(mb.toFixed(1)), scenarioFields.ownNodes.max)
  );
  if (!input.ownNodes?.etcdQuotaGiB || etcdDbMB <= 0 || etcdGrowthMB <= 0) return input;
  return {...input, ownNodes: {...input.ownNodes, etcdDbMB, etcdGrowthMB, snapshotYear: toDecimalYear(collectedAt)}};
}
