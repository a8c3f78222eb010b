// Implements `headroom verify`, the health check that compares a running cluster's measurements with the plan.

import {checkTotalBudget, findRequirementMisses} from "../lib/analyses/designs/assessment/requirements.js";
import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {escapeMarkdown, joinParagraphs} from "../lib/common/text/format.js";
import {withErrorPrefix} from "../lib/common/text/parse.js";
import {wrapText} from "../lib/common/text/terminal.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import {deriveBomPlan, planBom} from "../lib/model/plan/bom-plan.js";
import {plan} from "../lib/model/plan/plan.js";
import {describeAssumedScenarioSettings} from "../operations/health-check/assumptions.js";
import {buildFioCommand, parseFioResults} from "../operations/health-check/fio.js";
import {runHealthCheck} from "../operations/health-check/measurements.js";
import {MAX_OBJECT_LIST_BYTES, parseKubernetesObjectLists} from "../operations/health-check/objects.js";
import {buildPromqlScript, parsePrometheusResults} from "../operations/health-check/prometheus.js";
import {
  adjustScenarioForObservedMachinePools,
  inferScenarioFromPrometheusResults
} from "../operations/health-check/snapshot.js";
import {formatHealthCheckTerminalReport} from "../operations/health-check/terminal-report.js";
import {
  applyMeasurementsToScenario,
  formatHealthCheckVerdict,
  hasNoComparableMeasurements,
  listDiskFailures,
  listHealthCheckFailures
} from "../operations/health-check/verdict.js";
import {reviewRunningCluster} from "../operations/review.js";
import {formatClusterReview} from "../operations/review-report.js";
import {formatFlagName} from "./arguments.js";
import {formatJsonOutput, type PartialCommandResult} from "./environment.js";
import {getExitCode} from "./exit-codes.js";
import {checkPlan, type Failure} from "./fail-on.js";
import {printUnusedPrices} from "./ignored-inputs.js";
import {buildScenarioFromFlagsAndFiles, readScenarioFromFile} from "./inputs.js";
import type {CliInvocation} from "./invocation.js";
import {reachVerdict} from "./verdict.js";

/** Runs `headroom verify`, the health check. If no fleet size is given, it is inferred from the measurements. */
export async function runVerifyCommand(call: CliInvocation): Promise<PartialCommandResult> {
  const {command, files, snapshots, today} = call;
  const {format, print, failOn, managementCluster} = command;
  const tables = files.loadHealthCheckTables();
  const readFiles = <T>(
    flag: "prometheus" | "fio" | "objects",
    parse: (text: string, name: string) => T[],
    maxBytes?: number
  ) =>
    command[flag]?.flatMap((name) =>
      withErrorPrefix(`--${flag} ${name}:`, () => parse(files.read(name, maxBytes), name))
    );

  // Plan the fleet that the measurements are compared with.
  const input = await buildScenarioFromFlagsAndFiles(call);
  const queryResults = readFiles("prometheus", (text, name) => parsePrometheusResults(text, tables.queries, name));
  const hasFleetSize = input.clusters !== undefined || input.classes !== undefined;
  const fleet =
    queryResults && !hasFleetSize
      ? {...inferScenarioFromPrometheusResults(queryResults, tables.queries, call.catalog), ...input}
      : input;
  const catalog = await call.loadPricedCatalog(fleet);
  const planned = plan(fleet, catalog);

  // --print only shows how to collect the measurements.
  if (print === "fio") {
    files.log(`${formatMessage(tables, "fio/warning")} ${formatMessage(tables, "latencies")}`);
    return {output: `${buildFioCommand(tables.fioOptions).command}\n`};
  }
  if (print) return {output: print === "promql" ? buildPromqlScript(planned, tables, catalog) : tables.objectsScript};

  await printUnusedPrices(fleet, call);

  // Compare the measurements with the plan, and with the plan that the cluster was deployed from.
  const fio = readFiles("fio", (text, name) => parseFioResults(text, command.fio?.[1] ? name : ""));
  const measurements = {
    snapshot: snapshots.at(-1),
    fio,
    answers: queryResults,
    lists: readFiles("objects", parseKubernetesObjectLists, MAX_OBJECT_LIST_BYTES)
  };
  const results = runHealthCheck(measurements, deriveBomPlan(planned), {...tables, catalog, managementCluster});
  const {values, ...measured} = results.measured ?? {values: undefined, limits: []};
  const saved =
    command.madeBy === undefined
      ? undefined
      : await readScenarioFromFile(command.madeBy, `${formatFlagName("madeBy")} ${command.madeBy}`, call);
  const baseline = saved && planBom(saved, await call.loadPricedCatalog(saved));
  const {limits} = measured;
  const isDetected =
    measurements.snapshot !== undefined ||
    (queryResults !== undefined && !hasFleetSize && fleet.clusters !== undefined);
  const assumptions = isDetected
    ? describeAssumedScenarioSettings(fleet, planned.scenario, tables, measurements.snapshot)
    : [];
  const cluster =
    measurements.snapshot &&
    reviewRunningCluster(snapshots, planned, {
      catalog,
      tables: {...files.loadConfigTables(), ...tables},
      today,
      limits,
      baseline
    });
  const missed = listHealthCheckFailures(results, tables);

  const asJson = () => ({
    schema: "headroom.verify/1",
    verdict: formatHealthCheckVerdict(planned, results, tables),
    missed,
    read: results.read,
    fio: results.fio,
    prometheus: values && measured,
    cluster,
    assumptions,
    // This can be passed back to --scenario.
    scenario:
      values &&
      adjustScenarioForObservedMachinePools(
        applyMeasurementsToScenario(values, planned, command.input),
        measurements.snapshot
      )
  });
  const sections =
    format === "markdown"
      ? [...assumptions.map(escapeMarkdown), cluster && formatClusterReview(cluster, format)]
      : [
          ...assumptions.map((sentence) => wrapText(sentence)),
          cluster && formatClusterReview(cluster, "text"),
          formatHealthCheckTerminalReport(planned, results, tables)
        ];
  const title = format === "markdown" ? "### Headroom\n\n" : "";
  const formatOutput = (opening = "") =>
    format === "json" ? formatJsonOutput(asJson()) : `${title}${opening}${joinParagraphs(...sections)}\n`;

  if (hasNoComparableMeasurements(results))
    return {output: formatOutput(), over: "nothing was checked", exitCode: getExitCode("nothingChecked")};
  if (!failOn) return {output: formatOutput(), over: missed.length ? `targets missed: ${missed.join("; ")}` : ""};

  // --fail-on uses the measured utilization of a limit if there is one, and otherwise the modeled utilization.
  const modeledLimits = planned.limits.filter(({id}) => limits.every((limit) => limit.id !== id));
  const months = [{plan: {...planned, limits: [...limits, ...modeledLimits]}}];
  const forecast = forecastGrowth(fleet, catalog, today);
  // A health check reports only today's load.
  const misses = [...findRequirementMisses(months, catalog), ...checkTotalBudget(forecast)];
  const failures: Failure[] = [
    ...listDiskFailures(results, tables).map((miss) => ({kind: "design", reason: `slow-disk: ${miss}`}) as const),
    ...checkPlan(() => forecast, call, {months, misses})
  ];
  const {opening, over} = reachVerdict(failures, call);
  return {output: formatOutput(opening), over};
}
