import {verifyText} from "../operations/health-check/terminal-report.js";
import {formatMessage} from "../model/messages.js";
import {describeAssumptions} from "../operations/health-check/assumptions.js";
import {fleetOf, withSnapshotPools} from "../operations/health-check/cluster.js";
import {fioCommand, readFio} from "../operations/health-check/fio.js";
import {resultsOf} from "../operations/health-check/measurements.js";
import {MOST_LIST_BYTES, readObjectLists} from "../operations/health-check/objects.js";
import {promqlScript, readPrometheus} from "../operations/health-check/prometheus.js";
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

/** Where nobody says which fleet it is, that of the answers is planned, at the prices of its provider. */
export async function verify(call: Call): Promise<Answer> {
  const {command, files, looks, today} = call;
  const {format, print, failOn, managementCluster} = command;
  const tables = files.verify();
  const read = <T>(flag: "prometheus" | "fio" | "objects", parse: (text: string, name: string) => T[], most?: number) =>
    command[flag]?.flatMap((name) => withErrorPrefix(`--${flag} ${name}:`, () => parse(files.read(name, most), name)));
  const input = await scenarioOf(call);
  const answers = read("prometheus", (text, name) => readPrometheus(text, tables.queries, name));
  const isGiven = input.clusters !== undefined || input.classes !== undefined;
  const fleet = answers && !isGiven ? {...fleetOf(answers, tables.queries, call.catalog), ...input} : input;
  const catalog = await call.withPrices(fleet);
  const planned = plan(fleet, catalog);
  if (print === "fio") files.say(`${formatMessage(tables, "fio/warning")} ${formatMessage(tables, "latencies")}`);
  if (print === "fio") return {output: `${fioCommand(tables.fioOptions).command}\n`};
  if (print) return {output: print === "promql" ? promqlScript(planned, tables, catalog) : tables.objectsScript};

  const fio = read("fio", (text, name) => readFio(text, command.fio?.[1] ? name : ""));
  const found = {own: looks.at(-1), fio, answers, lists: read("objects", readObjectLists, MOST_LIST_BYTES)};
  const results = resultsOf(found, planned, {...tables, catalog, managementCluster});
  const {values, ...measured} = results.measured ?? {values: undefined, limits: []};
  const saved =
    command.madeBy === undefined
      ? undefined
      : await readScenario(command.madeBy, `${flagName("madeBy", command)} ${command.madeBy}`, call);
  const madeBy = saved && plan(saved, await call.withPrices(saved));
  const {limits} = measured;
  const isDetected = found.own !== undefined || (answers !== undefined && !isGiven && fleet.clusters !== undefined);
  const assumptions = isDetected ? describeAssumptions(fleet, planned.scenario, tables, found.own) : [];
  const cluster =
    found.own && review(looks, planned, {catalog, tables: {...files.tables(), ...tables}, today, limits, madeBy});
  const missed = failures(results, tables);
  const asJson = () => ({
    ...{schema: "headroom.verify/1", verdict: verdict(planned, results, tables), missed, read: results.read},
    ...{fio: results.fio, prometheus: values && measured, cluster, assumptions},
    scenario: values && withSnapshotPools(asInputs(values, planned, command.input), found.own) // for --scenario
  });
  const parts =
    format === "markdown"
      ? ["### Headroom", ...assumptions.map(escapeMarkdown), cluster && reviewText(cluster, format)]
      : [
          ...assumptions.map((sentence) => wrap(sentence)),
          cluster && reviewText(cluster, "text"),
          verifyText(planned, results, tables)
        ];
  const output = format === "json" ? json(asJson()) : `${paragraphs(...parts)}\n`;
  if (isUnchecked(results)) return {output, over: "nothing was checked", exitCode: exitCode("nothingChecked")};
  if (!failOn) return {output, over: missed.length ? `targets missed: ${missed.join("; ")}` : ""};
  const modelled = planned.limits.filter(({id}) => limits.every((limit) => limit.id !== id));
  const over = failedChecks([{plan: {...planned, limits: [...limits, ...modelled]}}], catalog, call);
  return {output: format === "markdown" ? output + failureMarkdown(over) : output, over};
}
