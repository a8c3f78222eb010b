// Implements `headroom verify`, the health check that compares a running cluster's measurements with the plan.

import {formatMessage} from "../model/messages.js";
import {describeAssumptions} from "../operations/health-check/assumptions.js";
import {fleetOf, withSnapshotPools} from "../operations/health-check/cluster.js";
import {fioCommand, readFio} from "../operations/health-check/fio.js";
import {resultsOf} from "../operations/health-check/measurements.js";
import {MOST_LIST_BYTES, readObjectLists} from "../operations/health-check/objects.js";
import {promqlScript, readPrometheus} from "../operations/health-check/prometheus.js";
import {verifyText} from "../operations/health-check/terminal-report.js";
import {asInputs, failures, isUnchecked, verdict} from "../operations/health-check/verdict.js";
import {review} from "../operations/review.js";
import {reviewText} from "../operations/review-report.js";
import {plan} from "../plan/plan.js";
import {escapeMarkdown, paragraphs} from "../text/format.js";
import {withErrorPrefix} from "../text/parse.js";
import {wrap} from "../text/terminal.js";
import {flagName} from "./arguments.js";
import {exitCode, failedChecks, failureMarkdown} from "./exit-codes.js";
import {type Answer, json} from "./files.js";
import {type Call, readScenario, scenarioOf} from "./inputs.js";

/** Runs `headroom verify`. If no fleet size is given, it plans the fleet that the measurements describe. */
export async function verify(call: Call): Promise<Answer> {
  const {command, files, looks, today} = call;
  const {format, print, failOn, managementCluster} = command;
  const tables = files.verify();
  const readFiles = <T>(
    flag: "prometheus" | "fio" | "objects",
    parse: (text: string, name: string) => T[],
    maxBytes?: number
  ) =>
    command[flag]?.flatMap((name) =>
      withErrorPrefix(`--${flag} ${name}:`, () => parse(files.read(name, maxBytes), name))
    );

  // Plan the fleet that the measurements are compared with.
  const input = await scenarioOf(call);
  const queryResults = readFiles("prometheus", (text, name) => readPrometheus(text, tables.queries, name));
  const hasFleetSize = input.clusters !== undefined || input.classes !== undefined;
  const fleet =
    queryResults && !hasFleetSize ? {...fleetOf(queryResults, tables.queries, call.catalog), ...input} : input;
  const catalog = await call.withPrices(fleet);
  const planned = plan(fleet, catalog);

  // --print only shows how to collect the measurements.
  if (print === "fio") {
    files.say(`${formatMessage(tables, "fio/warning")} ${formatMessage(tables, "latencies")}`);
    return {output: `${fioCommand(tables.fioOptions).command}\n`};
  }
  if (print) return {output: print === "promql" ? promqlScript(planned, tables, catalog) : tables.objectsScript};

  // Compare the measurements with the plan, and with the plan that the cluster was deployed from.
  const fio = readFiles("fio", (text, name) => readFio(text, command.fio?.[1] ? name : ""));
  const measurements = {
    own: looks.at(-1),
    fio,
    answers: queryResults,
    lists: readFiles("objects", readObjectLists, MOST_LIST_BYTES)
  };
  const results = resultsOf(measurements, planned, {...tables, catalog, managementCluster});
  const {values, ...measured} = results.measured ?? {values: undefined, limits: []};
  const saved =
    command.madeBy === undefined
      ? undefined
      : await readScenario(command.madeBy, `${flagName("madeBy", command)} ${command.madeBy}`, call);
  const madeBy = saved && plan(saved, await call.withPrices(saved));
  const {limits} = measured;
  const isDetected =
    measurements.own !== undefined || (queryResults !== undefined && !hasFleetSize && fleet.clusters !== undefined);
  const assumptions = isDetected ? describeAssumptions(fleet, planned.scenario, tables, measurements.own) : [];
  const cluster =
    measurements.own &&
    review(looks, planned, {catalog, tables: {...files.tables(), ...tables}, today, limits, madeBy});
  const missed = failures(results, tables);

  const asJson = () => ({
    schema: "headroom.verify/1",
    verdict: verdict(planned, results, tables),
    missed,
    read: results.read,
    fio: results.fio,
    prometheus: values && measured,
    cluster,
    assumptions,
    // This can be passed back to --scenario.
    scenario: values && withSnapshotPools(asInputs(values, planned, command.input), measurements.own)
  });
  const sections =
    format === "markdown"
      ? ["### Headroom", ...assumptions.map(escapeMarkdown), cluster && reviewText(cluster, format)]
      : [
          ...assumptions.map((sentence) => wrap(sentence)),
          cluster && reviewText(cluster, "text"),
          verifyText(planned, results, tables)
        ];
  const output = format === "json" ? json(asJson()) : `${paragraphs(...sections)}\n`;

  if (isUnchecked(results)) return {output, over: "nothing was checked", exitCode: exitCode("nothingChecked")};
  if (!failOn) return {output, over: missed.length ? `targets missed: ${missed.join("; ")}` : ""};

  // --fail-on uses the measured utilization of a limit if there is one, and otherwise the modeled utilization.
  const modeledLimits = planned.limits.filter(({id}) => limits.every((limit) => limit.id !== id));
  const failure = failedChecks([{plan: {...planned, limits: [...limits, ...modeledLimits]}}], catalog, call);
  return {output: format === "markdown" ? output + failureMarkdown(failure) : output, over: failure};
}
