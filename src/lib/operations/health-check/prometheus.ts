import type {Query} from "../../catalog/operations-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import type {Plan} from "../../plan/plan.js";
import {withWindows} from "../../sizing/demand/targets.js";
import {formatCount} from "../../text/format.js";
import {isObject} from "../../text/parse.js";
import {addMatcher, LOCAL_SERIES_MATCHER} from "../../text/promql.js";
import {type JsonDocument, readDocuments} from "./result-file.js";
import type {VerifyTables} from "./tables.js";

/** Excludes forwarded series for every plan, because the script is often printed before the fleet is known. */
const localQuery = (query: string): string => addMatcher(query, LOCAL_SERIES_MATCHER);

/** A script that asks a Prometheus every query and writes the answers into one file, as `readPrometheus` takes it. */
export function promqlScript(
  {scenario}: Plan,
  {queries, promqlScript: script}: Pick<VerifyTables, "queries" | "promqlScript">,
  catalog: Catalog
): string {
  const fleet = `${formatCount(scenario.clusters, "clusters")} and ${formatCount(scenario.machines, "machines")}`;
  const asked = queries.map(({id, query}) => `ask ${id} '${withWindows(localQuery(query), scenario, catalog)}'`);
  return script.replace("FLEET", fleet).replace("QUERIES", () => asked.join("\n"));
}

/** One value of an answer with its labels; NaN and infinite ones are kept, for they mean something. */
export interface Sample {
  readonly labels: ReadonlyMap<string, string>;
  readonly value: number;
}

/** What Prometheus said to a query: values, none of them where nothing exposes the metric, or an error. */
export type Answer = {readonly samples: readonly Sample[]} | {readonly error: string};

/** By the ids of their queries. */
export type Answers = ReadonlyMap<string, Answer>;

/** Figures that were counted otherwise, by the ids of the queries that ask for the same: one number, or one for each type. */
export function answersFrom(
  figures: Readonly<Record<string, number | readonly (readonly [type: string, count: number])[] | undefined>>
): Answers {
  const answers = Object.entries(figures).flatMap(([id, figure = []]): [string, Answer][] => {
    const samples = (typeof figure === "number" ? [["", figure] as const] : figure).map(([type, value]) => {
      const [resource = "", ...group] = type.split("."); // as the API server's metrics name a type
      return {labels: new Map(Object.entries(type ? {resource, group: group.join(".")} : {})), value};
    });
    return samples.length ? [[id, {samples}]] : [];
  });
  return new Map(answers);
}

const byScript = "Run headroom-promql.sh, or save a response from the Prometheus /api/v1/query endpoint";

/**
 * Reads answers of the HTTP API of Prometheus: an object or a list of several, as the script writes it, or a single
 * one as it came, of which the name of the file says to which query it belongs. A file may have several of these.
 *
 * @throws Error with one line of what is wrong with the file; an error in a single answer stays with its query
 */
export function readPrometheus(text: string, queries: readonly Query[], fileName = ""): Answers[] {
  const ofPromtool = answerOfPromtool(text);
  const documents = ofPromtool ? [ofPromtool] : readDocuments(text, {instead: byScript, key: "status"});
  const entries = documents.map((document) => {
    const answer = answerIn(document);
    return answer ? single(answer, queries, fileName) : entriesOf(document);
  });
  const known = entries.flatMap((named) => answersIn(named, queries));
  if (known.length) return known;
  const [first] = entries.flat().map(([name]) => name.slice(0, 80));
  throw new Error(`no result matches a Headroom query${first === undefined ? "" : ` (found ${first})`}. ${byScript}`);
}

/** The answers of a document; those to a query that was asked twice are answers of their own. */
function answersIn(named: readonly [string, unknown][], queries: readonly Query[]): Answers[] {
  const sets: Map<string, Answer>[] = [];
  for (const [name, content] of named) {
    const query = queries.find(({id, query}) => id === name || query === name || localQuery(query) === name);
    if (!query) continue;
    if (sets.every((set) => set.has(query.id))) sets.push(new Map());
    sets.find((set) => !set.has(query.id))?.set(query.id, readAnswer(content));
  }
  return sets;
}

/** The answer that a file is as a whole: as the API gives it, its data alone, or its result alone as promtool writes it. */
function answerIn(content: JsonDocument): object | undefined {
  if (Array.isArray(content)) {
    const isResult =
      content.length > 0 && content.every((entry) => isObject(entry) && ("value" in entry || "values" in entry));
    return isResult ? {status: "success", data: {resultType: "vector", result: content}} : undefined;
  }
  if (!isObject(content)) return undefined;
  if ("resultType" in content && "result" in content) return {status: "success", data: content};
  return typeof content.status === "string" && ("data" in content || "error" in content) ? content : undefined;
}

function single(content: unknown, queries: readonly Query[], fileName: string): [string, unknown][] {
  const name = fileName.replace(/^.*[/\\]|\.json$/g, "");
  if (queries.some(({id}) => id === name)) return [[name, content]];
  throw new Error(
    'the result does not identify its query. Name the file after a query ID from headroom verify --print promql, such as etcd-size.json, or wrap the result in an object, such as {"etcd-size": …}'
  );
}

function entriesOf(content: JsonDocument): [string, unknown][] {
  if (isObject(content)) return Object.entries(content);
  return content.map((entry, index) => {
    if (!isObject(entry) || !("answer" in entry))
      throw new Error(`entry ${index + 1} must have the form {"query": …, "answer": …}`);
    return [String(entry.id ?? entry.query ?? `entry ${index + 1}`), entry.answer];
  });
}

function readAnswer(answer: unknown): Answer {
  if (!isObject(answer)) return {error: "not a Prometheus response"};
  const {data, status, error} = answer;
  if (status === "error" || (!isObject(data) && status !== "success"))
    return {error: `Prometheus error: ${String(error ?? status ?? "no details").slice(0, 200)}`};
  if (!isObject(data) || !Array.isArray(data.result)) return {error: "the response has no result"};
  if (data.resultType === "scalar") return samplesOf([{value: data.result}]);
  if (data.resultType === "vector" || data.resultType === "matrix") return samplesOf(data.result);
  return {error: `expected a scalar, vector or matrix, got ${String(data.resultType).slice(0, 20)}`};
}

function samplesOf(result: readonly unknown[]): Answer {
  const samples = result.map(sampleOf);
  const read = samples.filter((sample) => sample !== undefined);
  return read.length === samples.length ? {samples: read} : {error: 'a sample does not have the form [time, "number"]'};
}

function sampleOf(sample: unknown): Sample | undefined {
  if (!isObject(sample)) return undefined;
  const newest = Array.isArray(sample.values) ? sample.values.at(-1) : sample.value;
  if (!Array.isArray(newest)) return undefined;
  const [, written] = newest;
  const value = typeof written === "string" ? numberFrom(written) : undefined;
  const labels = Object.entries(isObject(sample.metric) ? sample.metric : {});
  if (value === undefined) return undefined;
  return {labels: new Map(labels.map(([name, label]) => [name, String(label)])), value};
}

/** Prometheus writes numbers as strings, and NaN, +Inf and -Inf as such. */
function numberFrom(written: string): number | undefined {
  if (/^[-+]?Inf$/.test(written)) return written.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  if (written === "NaN") return Number.NaN;
  const value = Number(written);
  return written.trim() === "" || Number.isNaN(value) ? undefined : value;
}

const VALUE = /^(\S{1,40}) @\[([\d.]{1,20})\]$/;
const LABEL = /([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g;

/** The answer of `promtool query instant` in the form of the API; undefined for any other text. */
function answerOfPromtool(text: string): Readonly<Record<string, unknown>> | undefined {
  const lines = text.trim().split(/\r?\n/);
  const result = lines.map(sampleOfPromtool);
  return result.includes(undefined) ? undefined : {status: "success", data: {resultType: "vector", result}};
}

/** A series, its value and the time: `{job="etcd"} => 12 @[1700000000.5]`. */
function sampleOfPromtool(line: string): object | undefined {
  const arrow = line.lastIndexOf("=> ");
  const [, value, time] = (arrow >= 0 && VALUE.exec(line.slice(arrow + 3))) || [];
  if (value === undefined) return undefined;
  const metric = Object.fromEntries([...line.slice(0, arrow).matchAll(LABEL)].map(([, name, label]) => [name, label]));
  return {metric, value: [Number(time), value]};
}
