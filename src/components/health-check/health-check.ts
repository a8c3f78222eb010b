// Runs a health check on the user's files or on the sample. The snapshot review code loads with the first snapshot.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../lib/model/plan/bom-plan.js";
import type {DeploymentConfigTables} from "../../operations/config/tables.js";
import {inferScenarioFromHealthCheckFiles, type ParsedHealthCheckFiles} from "../../operations/detected-scenario.js";
import {describeAssumedScenarioSettings} from "../../operations/health-check/assumptions.js";
import {parseMeasurementFiles, runHealthCheck} from "../../operations/health-check/measurements.js";
import {createSampleSnapshots} from "../../operations/health-check/sample.js";
import type {HealthCheckDefinitions} from "../../operations/health-check/tables.js";
import {formatHealthCheckVerdict, type HealthCheckResults} from "../../operations/health-check/verdict.js";
import type {ClusterReview} from "../../operations/review.js";
import {registerDisplayedPlan, registerReadOnlyPlan} from "../explain.js";
import {loadPricesAndComputePlan, type PlanRenderContext} from "../state/live-plan.js";
import {openPlan} from "../state/open-plan.js";
import {getTodayIsoDate} from "../state/today.js";

export interface HealthCheckPageReferenceData {
  readonly catalog: Catalog;
  readonly verify: HealthCheckDefinitions;
  readonly flags: DeploymentConfigTables;
}

export interface CompletedHealthCheck extends PlanRenderContext {
  readonly isSample: boolean;
  readonly files: ParsedHealthCheckFiles;
  readonly results: HealthCheckResults;
  /** A sentence or two on whether the measurements meet their performance targets and capacity limits. */
  readonly verdict: string;
  /** The running cluster's bottlenecks, trends and recommended steps, or `undefined` if no snapshot was loaded. */
  readonly review: ClusterReview | undefined;
  /** The scenario settings that were detected in the user's files, such as the cluster count and provider. */
  readonly detected: ScenarioInput;
  readonly assumptions: readonly string[];
}

/**
 * Runs the health check on the built-in sample if `showsSample` is true, and otherwise on the user's files and
 * scenario.
 */
export function runHealthCheckOnFilesOrSample(
  showsSample: boolean,
  files: ParsedHealthCheckFiles,
  input: ScenarioInput,
  tables: HealthCheckPageReferenceData
): Promise<CompletedHealthCheck | undefined> {
  return showsSample ? checkSample(tables) : checkFiles(files, input, tables);
}

/** Compares the measurements in the loaded files with a scenario's plan. Returns `undefined` if there are none. */
async function checkFiles(
  files: ParsedHealthCheckFiles,
  input: ScenarioInput,
  tables: HealthCheckPageReferenceData
): Promise<CompletedHealthCheck | undefined> {
  const {verify} = tables;
  const shown = await loadPricesAndComputePlan(tables.catalog, input);
  // A running cluster is compared with today's fleet, as in the CLI.
  const live = {...shown, plan: shown.bomPlan.today, bomPlan: withoutOrder(shown.bomPlan.today)};
  const {plan, bomPlan, catalog} = live;
  const results = runHealthCheck(files, shown.bomPlan, {...verify, catalog});
  if (!results.fio && !results.measured) return undefined;

  // A link omits default values, so a detected value that equals its default is missing from `input` after a reload.
  const detected = inferScenarioFromHealthCheckFiles(files, verify, tables.catalog);
  const describesFleet = files.snapshot || (files.answers && input.clusters);
  const assumptions = describesFleet
    ? describeAssumedScenarioSettings({...detected, ...input}, plan.scenario, verify, files.snapshot)
    : [];

  const review = files.snapshot && (await reviewSnapshots(files, live, results, tables));
  registerDisplayedPlan(bomPlan, catalog);
  return {
    ...live,
    isSample: false,
    files,
    results,
    verdict: formatHealthCheckVerdict(plan, results, verify),
    review,
    detected,
    assumptions
  };
}

/** Runs the health check on the sample snapshots. It neither reads nor changes the user's plan and files. */
async function checkSample(tables: HealthCheckPageReferenceData): Promise<CompletedHealthCheck | undefined> {
  const files = parseMeasurementFiles(createSampleSnapshots(getTodayIsoDate()), tables.verify);
  const check = await checkFiles(
    files,
    inferScenarioFromHealthCheckFiles(files, tables.verify, tables.catalog),
    tables
  );
  if (check) registerReadOnlyPlan(check.bomPlan, check.catalog);
  return check && {...check, isSample: true};
}

async function reviewSnapshots(
  files: ParsedHealthCheckFiles,
  {plan, catalog}: PlanRenderContext,
  results: HealthCheckResults,
  tables: HealthCheckPageReferenceData
): Promise<ClusterReview> {
  const {reviewRunningCluster} = await import("../../operations/review.js");
  const saved = files.baseline && (await openPlan(files.baseline, tables.catalog));
  const original = saved && (await loadPricesAndComputePlan(tables.catalog, saved.input));
  return reviewRunningCluster(files.snapshots, plan, {
    catalog,
    tables: {...tables.flags, ...tables.verify},
    today: getTodayIsoDate(),
    limits: results.measured?.limits,
    baseline: original?.bomPlan
  });
}
