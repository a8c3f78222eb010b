// Builds the script that queries Prometheus for a health check, and parses the results in several formats.

import {formatCount} from "../../lib/common/text/format.js";
import {findNestedObjects, isObject} from "../../lib/common/text/parse.js";
import {addLabelMatcher, MANAGEMENT_CLUSTER_SERIES_MATCHER} from "../../lib/common/text/promql.js";
import type {HealthCheckQuery} from "../../lib/inputs/catalog/operations-schemas.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {widenPromqlRangeWindows} from "../../lib/model/demand/targets.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {type JsonObjectOrArray, parseJsonDocuments} from "./result-file.js";
import type {HealthCheckDefinitions} from "./tables.js";

/**
 * Restricts a PromQL query to the management cluster's own series, excluding those that workload clusters forward. The
 * filter is added even without centralized metrics, because users often generate the queries before describing the
 * fleet.
 */
const localQuery = (query: string): string => addLabelMatcher(query, MANAGEMENT_CLUSTER_SERIES_MATCHER);

/** Builds a shell script that runs every health check query against Prometheus and writes the results to one file. */
export function buildPromqlScript(
  {scenario}: Plan,
  {queries, promqlScript: script}: Pick<HealthCheckDefinitions, "queries" | "promqlScript">,
  catalog: Catalog
): string {
  const fleet = `${formatCount(scenario.clusters, "clusters")} and ${formatCount(scenario.machines, "machines")}`;
  const commands = queries.map(
    ({id, query}) => `ask ${id} '${widenPromqlRangeWindows(localQuery(query), scenario, catalog)}'`
  );
  return script.replace("FLEET", fleet).replace("QUERIES", () => commands.join("\n"));
}

/**
 * One value from a Prometheus query, with its labels. NaN and infinite values are preserved, because they explain
 * missing data.
 */
export interface PrometheusSample {
  readonly labels: ReadonlyMap<string, string>;
  readonly value: number;
}

/**
 * The result of one Prometheus query: either an error or its samples, which are empty if no target exposes the metric.
 */
export type PrometheusResult = {readonly samples: readonly PrometheusSample[]} | {readonly error: string};

/** A set of Prometheus query results, keyed by query id. */
export type PrometheusResultsByQuery = ReadonlyMap<string, PrometheusResult>;

/**
 * Wraps plain numbers, such as those in a cluster snapshot, as Prometheus query results. `figures` maps each query ID
 * to one number or to [resource type, count] pairs.
 */
export function convertValuesToPrometheusResults(
  figures: Readonly<Record<string, number | readonly (readonly [type: string, count: number])[] | undefined>>
): PrometheusResultsByQuery {
  const answers = Object.entries(figures).flatMap(([id, figure = []]): [string, PrometheusResult][] => {
    const samples = (typeof figure === "number" ? [["", figure] as const] : figure).map(([type, value]) => {
      // The API server's metrics split a type into resource and group labels.
      const [resource = "", ...group] = type.split(".");
      return {labels: new Map(Object.entries(type ? {resource, group: group.join(".")} : {})), value};
    });
    return samples.length ? [[id, {samples}]] : [];
  });
  return new Map(answers);
}

const FIX_HINT = "Run headroom-promql.sh, or save a response from the Prometheus /api/v1/query endpoint";

/**
 * Parses a file of Prometheus query results. It accepts the output of headroom-promql.sh, or a single API or promtool
 * response whose file name is the query id. A file can contain several concatenated documents.
 *
 * @throws Error with a one-line description if the file is invalid; a failed query is returned as that query's result
 */
export function parsePrometheusResults(
  text: string,
  queries: readonly HealthCheckQuery[],
  fileName = ""
): PrometheusResultsByQuery[] {
  const promtoolResponse = parsePromtoolOutput(text);
  const documents = promtoolResponse ? [promtoolResponse] : parseJsonDocuments(text, {hint: FIX_HINT, key: "status"});
  const entries = documents.map((document) => {
    const nested = findNestedObjects(document, (object) => queries.some(({id}) => isObject(object[id])));
    if (isObject(document) && nested.length) return nested.flatMap(listEntries);

    // A response under any other key belongs to the query that the file is named after.
    const wrapped = findNestedObjects(document, (object) => "resultType" in object);
    const isKeyedByQuery = isObject(document) && groupByQuery(listEntries(document), queries).length > 0;
    const isWrapped =
      isObject(document) &&
      !isKeyedByQuery &&
      wrapped.length === 1 &&
      queries.some(({id}) => fileName.endsWith(`${id}.json`));
    const answer = asSingleResponse(document) ?? (isWrapped && {status: "success", data: wrapped[0]});
    return answer ? labelByFileName(answer, queries, fileName) : listEntries(document);
  });

  const known = entries.flatMap((namedResults) => groupByQuery(namedResults, queries));
  if (known.length) return known;
  const [first] = entries.flat().map(([name]) => name.slice(0, 80));
  throw new Error(`no result matches a Headroom query${first === undefined ? "" : ` (found ${first})`}. ${FIX_HINT}`);
}

/**
 * Indexes Prometheus results by health check query ID, and drops results of unknown queries. Returns several maps if a
 * query has several results: the first result goes in the first map, the second in the second, and so on.
 */
function groupByQuery(
  namedResults: readonly [string, unknown][],
  queries: readonly HealthCheckQuery[]
): PrometheusResultsByQuery[] {
  const sets: Map<string, PrometheusResult>[] = [];
  for (const [name, content] of namedResults) {
    const query = queries.find(({id, query}) => id === name || query === name || localQuery(query) === name);
    if (!query) continue;
    if (sets.every((set) => set.has(query.id))) sets.push(new Map());
    sets.find((set) => !set.has(query.id))?.set(query.id, readAnswer(content));
  }
  return sets;
}

/**
 * Normalizes a Prometheus API response, its `data` field or its `result` array to a full response. Returns `undefined`
 * for any other JSON.
 */
function asSingleResponse(content: JsonObjectOrArray): object | undefined {
  if (Array.isArray(content)) {
    const isResult =
      content.length > 0 && content.every((entry) => isObject(entry) && ("value" in entry || "values" in entry));
    return isResult ? {status: "success", data: {resultType: "vector", result: content}} : undefined;
  }
  if (!isObject(content)) return undefined;
  if ("resultType" in content && "result" in content) return {status: "success", data: content};
  return typeof content.status === "string" && ("data" in content || "error" in content) ? content : undefined;
}

function labelByFileName(
  content: unknown,
  queries: readonly HealthCheckQuery[],
  fileName: string
): [string, unknown][] {
  const name = fileName.replace(/^.*[/\\]|\.json$/g, "");
  if (queries.some(({id}) => id === name)) return [[name, content]];
  throw new Error(
    'the result does not identify its query. Name the file after a query ID from headroom verify --print promql, such as etcd-size.json, or wrap the result in an object, such as {"etcd-size": …}'
  );
}

function listEntries(content: JsonObjectOrArray): [string, unknown][] {
  if (isObject(content)) return Object.entries(content);
  return content.map((entry, index) => {
    if (!isObject(entry) || !("answer" in entry))
      throw new Error(`entry ${index + 1} must have the form {"query": …, "answer": …}`);
    return [String(entry.id ?? entry.query ?? `entry ${index + 1}`), entry.answer];
  });
}

function readAnswer(answer: unknown): PrometheusResult {
  if (!isObject(answer)) return {error: "not a Prometheus response"};
  const {data, status, error} = answer;
  if (status === "error" || (!isObject(data) && status !== "success"))
    return {error: `Prometheus error: ${String(error ?? status ?? "no details").slice(0, 200)}`};
  if (!isObject(data) || !Array.isArray(data.result)) return {error: "the response has no result"};
  if (data.resultType === "scalar") return parseSamples([{value: data.result}]);
  if (data.resultType === "vector" || data.resultType === "matrix") return parseSamples(data.result);
  return {error: `expected a scalar, vector or matrix, got ${String(data.resultType).slice(0, 20)}`};
}

function parseSamples(result: readonly unknown[]): PrometheusResult {
  const samples = result.map(parseSample);
  const read = samples.filter((sample) => sample !== undefined);
  return read.length === samples.length ? {samples: read} : {error: 'a sample does not have the form [time, "number"]'};
}

function parseSample(sample: unknown): PrometheusSample | undefined {
  if (!isObject(sample)) return undefined;
  const newest = Array.isArray(sample.values) ? sample.values.at(-1) : sample.value;
  if (!Array.isArray(newest)) return undefined;
  const [, raw] = newest;
  const value = typeof raw === "string" ? parseSampleValue(raw) : undefined;
  const labels = Object.entries(isObject(sample.metric) ? sample.metric : {});
  if (value === undefined) return undefined;
  return {labels: new Map(labels.map(([name, label]) => [name, String(label)])), value};
}

/** Parses a Prometheus sample value, which is a string that can also be NaN, +Inf or -Inf. */
function parseSampleValue(raw: string): number | undefined {
  if (/^[-+]?Inf$/.test(raw)) return raw.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  if (raw === "NaN") return Number.NaN;
  const value = Number(raw);
  return raw.trim() === "" || Number.isNaN(value) ? undefined : value;
}

const VALUE = /^(\S{1,40}) @\[([\d.]{1,20})\]$/;
const LABEL = /([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g;

/** Converts the output of `promtool query instant` to an API response. Returns `undefined` for any other text. */
function parsePromtoolOutput(text: string): Readonly<Record<string, unknown>> | undefined {
  const lines = text.trim().split(/\r?\n/);
  const result = lines.map(parsePromtoolLine);
  return result.includes(undefined) ? undefined : {status: "success", data: {resultType: "vector", result}};
}

/** Parses one line of promtool output, such as `{job="etcd"} => 12 @[1700000000.5]`. */
function parsePromtoolLine(line: string): object | undefined {
  const arrow = line.lastIndexOf("=> ");
  const [, value, time] = (arrow >= 0 && VALUE.exec(line.slice(arrow + 3))) || [];
  if (value === undefined) return undefined;
  const metric = Object.fromEntries([...line.slice(0, arrow).matchAll(LABEL)].map(([, name, label]) => [name, label]));
  return {metric, value: [Number(time), value]};
}
