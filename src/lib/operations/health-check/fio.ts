import {greatest, groups, least} from "d3-array";
import type {FioOption} from "../../catalog/operations-schemas.js";
import {metricLabels} from "../../catalog/vocabulary.js";
import {formatMessage} from "../../model/messages.js";
import type {Plan} from "../../plan/plan.js";
import {targetPath, targetValue} from "../../sizing/demand/targets.js";
import {formatList} from "../../text/format.js";
import {isObject, withErrorPrefix} from "../../text/parse.js";
import {checkValue} from "./limits.js";
import {type JsonDocument, numberOf, readDocuments} from "./result-file.js";
import type {VerifyTexts} from "./tables.js";

const jobs = ["etcd-wal", "concurrent"] as const;

/**
 * The fio command that writes as etcd does, and then asks for the concurrent IOPS that guides print.
 *
 * @param values of options by their id, such as a directory of one's own, in place of the table's
 */
export function fioCommand(options: readonly FioOption[], values: Readonly<Record<string, string>> = {}) {
  const written = (row: FioOption) => write(row.option, values[row.id] ?? row.value);
  const lines = [
    ["fio", ...options.filter(({job}) => job === "all").map(written)],
    ...jobs.map((name) => [`--name=${name}`, ...options.filter(({job}) => job === name).map(written)])
  ];
  return {command: lines.map((line) => line.join(" ")).join(" \\\n  ")};
}

function write(option: string, value: string): string {
  if (!value) return `--${option}`;
  return `--${option}=${/^[\w./:,-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`}`;
}

type WalJob = NonNullable<ReturnType<typeof readJob>["wal"]>;

/** `name` is the file, the host, or its number in the file, where there are several. */
export type FioResult = ReturnType<typeof readFio>[number];

type Part = Readonly<Record<string, unknown>>;
/** A share of writes without flush that is no more than the last one of each job. */
const FLUSHED = 0.9;
const asJson = "Run fio with --output-format=json";

/**
 * Reads the JSON of fio: a result for each node, be they one after the other or by `fio --client`. Of a run that reports
 * as it goes the last report counts.
 *
 * @param file what the file is called, where several are read
 * @throws Error with one line of what is wrong, or of what the job would have to do
 */
export function readFio(text: string, file = "") {
  const documents = readDocuments(text, {instead: asJson, key: "jobs"});
  const results = documents.flatMap(resultsIn).filter(({jobs}, index, all) => !isContinued(jobs, all[index + 1]?.jobs));
  const foreign = isObject(documents.at(-1)) ? 'the "jobs" field is missing' : "expected a JSON object, got an array";
  if (!results.length) throw new Error(`not a fio result: ${foreign}. ${asJson}`);
  return results.map((result, index) => {
    const own = results.length > 1 ? result.host || `result ${index + 1}` : "";
    const name = [file, own].filter(Boolean).join(", ");
    return {name, ...withErrorPrefix(own && `${own}:`, () => readNode(result))};
  });
}

/** What `fio --client` calls the sum of all nodes. */
const SUM = "All clients";

function resultsIn(document: JsonDocument) {
  if (!isObject(document)) return [];
  const {jobs, client_stats: ofClients, "fio version": version, "global options": global} = document;
  const of = {version: typeof version === "string" ? version : "", global};
  if (Array.isArray(jobs)) return [{host: "", jobs, ...of}];
  if (!Array.isArray(ofClients)) return [];
  const own = ofClients.filter(isObject).filter(({jobname}) => jobname !== SUM);
  const nodes = groups(own, ({hostname, port}) => `${hostname}:${port}`);
  const isAlone = (host: string) => nodes.filter(([other]) => nameOf(other) === nameOf(host)).length === 1;
  return nodes.map(([host, jobs]) => ({host: isAlone(host) ? nameOf(host) : host, jobs, ...of}));
}

const nameOf = (host: string) => host.replace(/:\d+$/, "");

const LEAST_REPORT_MS = 100;

/** Whether jobs go on in the next report of the same run: some have written more in more time, the others are done. */
function isContinued(jobs: readonly unknown[], next: readonly unknown[] | undefined): boolean {
  if (jobs.length !== next?.length) return false;
  const steps = jobs.map((job, index) => {
    const [now, then] = [progressOf(job), progressOf(next[index])];
    if (now.options !== then.options) return "another";
    const [writes, ms] = [then.writes - now.writes, then.ms - now.ms];
    if (writes === 0 && ms === 0) return "done";
    return writes > 0 && ms >= LEAST_REPORT_MS ? "goes on" : "another";
  });
  return steps.includes("goes on") && !steps.includes("another");
}

function progressOf(job: unknown) {
  const {jobname, write, "job options": options} = partIn(job);
  const {total_ios: writes, runtime: ms} = partIn(write);
  return {options: JSON.stringify([jobname, options]), writes: numberOf(writes), ms: numberOf(ms)};
}

function readNode({jobs, version, global}: ReturnType<typeof resultsIn>[number]) {
  if (/^fio-(?:[0-2]\.|3\.0\b)/.test(version)) throw new Error(`${version} is not supported. Use fio-3.1 or later`);
  const read = jobs.map((job, index) => readJob(job, index, global));
  const wal = read.flatMap((job) => job.wal ?? []);
  const leftOut = read.flatMap(({problem}) => problem ?? []);
  if (!wal.length) throw new Error(leftOut[0] ?? "no job simulates etcd writes. Run fio with --rw=write --fdatasync=1");
  const [concurrent, ...slower] = read.flatMap((job) => job.concurrent ?? []).sort((a, b) => b.iops - a.iops);
  return {
    version,
    wal,
    ...(concurrent && {concurrent}),
    leftOut: [...leftOut, ...slower.map(({name}) => `job ${name} has lower IOPS than job ${concurrent?.name}`)]
  };
}

export function p99Of({percentiles}: Pick<WalJob, "percentiles">): number {
  return percentiles.find(({percent}) => percent === 99)?.ms ?? Number.NaN;
}

function readJob(job: unknown, index: number, global: unknown) {
  if (!isObject(job)) throw new Error(`jobs[${index}] must be an object`);
  const name = typeof job.jobname === "string" ? job.jobname : `jobs[${index}]`;
  const problem = wrongJob(job);
  if (problem) return {problem: `job ${name} ${problem}`};
  const options = {...partIn(global), ...partIn(job["job options"])};
  const figures = figuresOf(partIn(job.write), name);
  const flushes = flushesOf(job, options);
  if (!flushes && !isObject(job.sync) && options.fdatasync !== undefined)
    return {problem: `job ${name} has no flush latencies. Use fio 3.4 or later`};
  if (!flushes && (options.direct ?? "0") !== "0") return {concurrent: figures}; // else its IOPS are those of memory
  if (!flushes) return {problem: `job ${name} writes to the page cache and never flushes. Add --fdatasync=1`};
  if (flushes.count !== undefined && flushes.count < FLUSHED * figures.writes)
    return {problem: `job ${name} has only ${flushes.count} flushes for ${figures.writes} writes. Use --fdatasync=1`};
  const writers = writersOf(options); // etcd is one writer: of several that are reported as one, the IOPS are shared out
  const percentiles = percentilesOf(flushes.latencies, name);
  return {wal: {...figures, iops: figures.iops / writers, percentiles, evidence: flushes.evidence, writers}};
}

/** Figures of the writes; fio before 3.5 has the bandwidth in KiB alone. */
function figuresOf(write: Part, name: string) {
  const iops = figure(write, "iops", name);
  const hasBytes = write.bw_bytes !== undefined || write.bw === undefined;
  const bytesPerSecond = hasBytes ? figure(write, "bw_bytes", name) : 1_024 * figure(write, "bw", name);
  return {name, iops, megabytesPerSecond: bytesPerSecond / 1e6, writes: figure(write, "total_ios", name)};
}

function writersOf({numjobs, group_reporting: grouped}: Part): number {
  const jobs = Math.floor(Number(numjobs));
  return grouped !== undefined && grouped !== "0" && jobs > 1 ? jobs : 1;
}

function wrongJob(job: Part): string | undefined {
  const error = numberOf(job.error);
  if (error) return `failed with error ${job.error ?? "unknown"}`;
  if (operations(job.read)) return "includes reads, but the etcd test must only write. Use --rw=write --fdatasync=1";
  if (operations(job.trim)) return "includes trims, but the etcd test must only write. Use --rw=write --fdatasync=1";
  return operations(job.write) ? undefined : "wrote no data";
}

const operations = (part: unknown) => numberOf(partIn(part).total_ios);

function percentilesOf({percentile}: Part, name: string) {
  if (!isObject(percentile))
    throw new Error(`job ${name}: sync.lat_ns.percentile is missing. Run fio with percentiles enabled`);
  const read = Object.entries(percentile).map(([percent, ns]) => ({percent: Number(percent), ms: numberOf(ns) / 1e6}));
  const wrong = read.find(({percent, ms}) => !(percent >= 0 && percent <= 100 && ms >= 0 && Number.isFinite(ms)));
  const got = JSON.stringify(percentile).slice(0, 60);
  if (wrong) throw new Error(`job ${name}: sync percentiles must be numbers in nanoseconds, got ${got}`);
  if (!read.some(({percent}) => percent === 99))
    throw new Error(`job ${name}: the sync p99 is missing. Include 99 in --percentile_list`);
  return read.sort((a, b) => a.percent - b.percent);
}

function partIn(part: unknown): Part {
  return isObject(part) ? part : {};
}

function figure(write: Part, key: string, name: string): number {
  const value = numberOf(write[key]);
  if (Number.isFinite(value) && value >= 0) return value;
  throw new Error(
    `job ${name}: write.${key} must be a non-negative number, got ${JSON.stringify(write[key]) ?? "nothing"}`
  );
}

/** Values of --sync with which every write waits for the disk. */
const flushing: readonly unknown[] = ["1", "sync", "dsync"];

/**
 * How a job of fio flushed: counted, by latencies that are there, or with each write. Undefined where it did not.
 * Source: stat.c; flushes have latencies from 3.4 on, and are counted from 3.18 on.
 */
function flushesOf({sync, write}: Part, options: Part) {
  const latencies = partIn(partIn(sync).lat_ns);
  const count = numberOf(latencies.N);
  if (count > 0) return {count, latencies, evidence: {flushes: count}};
  if (numberOf(latencies.max) > 0 && !("N" in latencies)) return {latencies, evidence: {}};
  if (!flushing.includes(options.sync)) return undefined;
  const ofWrites = ["clat_ns", "lat_ns"].map((key) => partIn(partIn(write)[key])).find(({percentile}) => percentile);
  return {latencies: ofWrites ?? {}, evidence: {sync: String(options.sync)}};
}

export type CheckedFio = ReturnType<typeof checkFio>;

const shown = [50, 90, 95, 99.9, 99.99];
const FEWEST_WRITES = 1_000;
/** No disk flushes this fast; memory does. */
const MEMORY_MS = 0.005;

/**
 * Pass or fail against the plan's targets for etcd's disk, which every node has to keep: each target is held against the
 * worst of them. The p99 decides; the other percentiles are there to see.
 */
export function checkFio(results: readonly FioResult[], {targets}: Plan, texts: VerifyTexts) {
  const held = (metric: "fsync-p99" | "sequential-iops" | "iops", measured: number | null, why: string, more = {}) => {
    const [found, target] = [targets.find((one) => one.metric === metric), targetValue(targets, metric)];
    if (!found || target === undefined) return [];
    const row = {id: metric, label: metricLabels[metric], unit: "IOPS", atLeast: true, ...more};
    return [checkValue({...row, measured, why, target, explain: targetPath(found)})];
  };
  const worstWords = (count: number, name = "") => (count > 1 ? formatMessage(texts, "fio/worst", {count, name}) : "");
  const isOneNode = new Set(results.map(({name}) => name)).size === 1;
  const jobs = results.flatMap(({name, wal}) =>
    wal.map((job) => ({...job, name: isOneNode ? `job ${job.name}` : name}))
  );
  const [slowest, fewest] = [greatest(jobs, p99Of), least(jobs, ({iops}) => iops)];
  const flushes = [99, ...shown].flatMap((percent) => {
    const {ms} = slowest?.percentiles.find((one) => one.percent === percent) ?? {};
    const why =
      percent === 99 ? worstWords(jobs.length, slowest?.name) : percent > 99 ? formatMessage(texts, "fio/tail") : "";
    const row = {id: `fsync-p${percent}`, label: `fdatasync p${percent}`, unit: "ms", atLeast: false};
    return ms === undefined ? [] : held("fsync-p99", ms, why, {...row, decides: percent === 99});
  });
  const parallel = results.flatMap(({name, concurrent}) => (concurrent ? {name, iops: concurrent.iops} : []));
  const [weakest, without] = [least(parallel, ({iops}) => iops), results.length - parallel.length];
  const told =
    results.length > 1 && weakest ? formatMessage(texts, "fio/worst", {count: parallel.length, ...weakest}) : "";
  // where a node has no such job, the others can miss the target but not keep it
  const concurrent = held("iops", weakest?.iops ?? null, told).filter(({status}) => !without || status === "fail");
  const rows = [
    ...flushes,
    ...(fewest ? held("sequential-iops", fewest.iops, worstWords(jobs.length, fewest.name)) : []),
    ...(concurrent.length ? concurrent : held("iops", null, formatMessage(texts, "fio/one-by-one", {without})))
  ];
  return {
    rows,
    /** What makes the result doubtful, a sentence each. */
    notes: notesOf(results, texts)
  };
}

/** How far results can be trusted; what is not so on every node stands after the names of the others. */
function notesOf(results: readonly FioResult[], texts: VerifyTexts): string[] {
  const all = results.flatMap(({name, wal, leftOut}) => {
    const notes = [
      ...wal.flatMap((job) => notesOfJob(job, texts)),
      ...leftOut.map((job) => formatMessage(texts, "fio/left-out", {job}))
    ];
    return Array.from(new Set(notes), (note) => ({name, note}));
  });
  return groups(all, ({note}) => note).map(([note, nodes]) =>
    nodes.length < results.length ? `${formatList(nodes.map(({name}) => name))}: ${note}` : note
  );
}

function notesOfJob({name, evidence, percentiles, writers, writes}: WalJob, texts: VerifyTexts): string[] {
  const median = percentiles.find(({percent}) => percent === 50);
  return [
    formatMessage(texts, "fio/flushed", {name, ...evidence}),
    ...(writers > 1 ? [formatMessage(texts, "fio/writers", {writers})] : []),
    ...(writes < FEWEST_WRITES ? [formatMessage(texts, "fio/few", {writes, above: Math.ceil(writes / 100)})] : []),
    ...(median && median.ms < MEMORY_MS ? [formatMessage(texts, "fio/memory", {ms: String(MEMORY_MS)})] : [])
  ];
}
