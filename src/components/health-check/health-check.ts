/** Runs a health check on the user's files or on the sample. The code for a snapshot loads with the first snapshot. */

import type {Catalog, ConfigTables} from "../../lib/catalog/tables.js";
import {detectScenario, type LoadedFiles} from "../../lib/operations/detected-scenario.js";
import {describeAssumptions} from "../../lib/operations/health-check/assumptions.js";
import {readMeasurements, resultsOf} from "../../lib/operations/health-check/measurements.js";
import {createSampleSnapshots} from "../../lib/operations/health-check/sample.js";
import type {VerifyTables} from "../../lib/operations/health-check/tables.js";
import {type Results, verdict} from "../../lib/operations/health-check/verdict.js";
import type {Review} from "../../lib/operations/review.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {show} from "../explain.js";
import {type LivePlan, planLive} from "../live-plan.js";
import {today} from "../today.js";

export interface HealthCheckTables {
  readonly catalog: Catalog;
  readonly verify: VerifyTables;
  readonly flags: ConfigTables;
}

export interface HealthCheck extends LivePlan {
  readonly isSample: boolean;
  readonly files: LoadedFiles;
  readonly results: Results;
  /** Whether the measurements meet their targets and limits, in a sentence or two. */
  readonly verdict: string;
  /** `undefined` without a snapshot. */
  readonly review: Review | undefined;
  /** The settings that the files show. */
  readonly detected: ScenarioInput;
  readonly assumptions: readonly string[];
}

/** Compares files with a scenario. Returns `undefined` if the files contain no measurements. */
export async function checkHealth(
  files: LoadedFiles,
  input: ScenarioInput,
  tables: HealthCheckTables
): Promise<HealthCheck | undefined> {
  const {verify} = tables;
  const live = await planLive(tables.catalog, input);
  const {plan, catalog} = live;
  const results = resultsOf(files, plan, {...verify, catalog});
  if (!results.fio && !results.measured) return undefined;

  // A link omits default values, so a detected value that equals its default is missing from `input` after a reload.
  const detected = detectScenario(files, verify, tables.catalog);
  const describesFleet = files.own || (files.answers && input.clusters);
  const assumptions = describesFleet
    ? describeAssumptions({...detected, ...input}, plan.scenario, verify, files.own)
    : [];

  const review = files.own && (await reviewSnapshots(files, live, results, tables));
  show(plan, catalog);
  return {
    ...live,
    isSample: false,
    files,
    results,
    verdict: verdict(plan, results, verify),
    review,
    detected,
    assumptions
  };
}

/** Checks the sample against its own scenario. It neither reads nor changes the user's plan and files. */
export async function checkSample(tables: HealthCheckTables): Promise<HealthCheck | undefined> {
  const files = readMeasurements(createSampleSnapshots(today()), tables.verify);
  const check = await checkHealth(files, detectScenario(files, tables.verify, tables.catalog), tables);
  return check && {...check, isSample: true};
}

async function reviewSnapshots(
  files: LoadedFiles,
  {plan, catalog}: LivePlan,
  results: Results,
  tables: HealthCheckTables
): Promise<Review> {
  const {review} = await import("../../lib/operations/review.js");
  const original = files.madeBy && (await planLive(tables.catalog, files.madeBy));
  return review(files.looks, plan, {
    catalog,
    tables: {...tables.flags, ...tables.verify},
    today: today(),
    limits: results.measured?.limits,
    madeBy: original?.plan
  });
}
