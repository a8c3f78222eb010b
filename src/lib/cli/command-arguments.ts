import {cloudProviders} from "../catalog/price-books.js";
import {type GrowthInput, type GrowthKey, growthFields, growthKeys} from "../growth/fields.js";
import {parseGrowthField} from "../growth/input.js";
import {readRiskField, type riskFields} from "../risk/link.js";
import {parseSpread} from "../risk/marks.js";
import {certainAsData, type Uncertainty, type UserSpreads} from "../risk/parameters.js";
import type {Spread} from "../risk/spread.js";
import {fieldKeys, fields, flagOf} from "../scenario/fields.js";
import {type Axis, gridProblem, gridSize, isAxis, REGIONS_COUNT, readAxis, readRegionsCount} from "../sweep/grid.js";
import {parseShard, sweepFormats, whole} from "../sweep/rows.js";
import {readDate} from "../text/dates.js";
import {readNumber} from "../text/numbers.js";
import {messageOf, optionNamed} from "../text/parse.js";

export type Flags = ReadonlyMap<string, string>;

/** @throws Error with one line that names the flag and what it takes */
export function accepted<T>(flag: string, read: {readonly value: T} | {readonly problem: string}): T {
  if ("problem" in read) throw new Error(`--${flag} ${read.problem}`);
  return read.value;
}

/** @throws Error with one line that names the flag, the file and what is wrong with it */
export async function reading<T>(flagAndFile: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw new Error(`${flagAndFile}: ${messageOf(error)}`);
  }
}

/** The first word where the flag is not given. */
export function wordOf<const T extends readonly string[]>(flag: string, words: T, flags: Flags): T[number] {
  const text = flags.get(flag) ?? words[0] ?? "";
  const word = optionNamed<T[number]>(text, words);
  if (word === undefined) throw new Error(`--${flag} must be one of ${words.join(", ")}, got ${JSON.stringify(text)}`);
  return word;
}

/** What each command can write; the first is its default. */
export const formats = {
  plan: ["json", "csv", "table", "order"],
  compare: ["table", "json", "csv", "markdown"],
  explain: ["text", "json"],
  risk: ["json", "csv", "table"],
  grow: ["json", "csv", "table"],
  config: ["table", "json"],
  sweep: sweepFormats,
  verify: ["text", "json"]
} as const;

export const formatOf = <C extends keyof typeof formats>(command: C, flags: Flags) =>
  wordOf("format", formats[command], flags);

/** The format, and what the rows of CSV are. */
function tableFormat<const R extends readonly string[]>(command: "risk" | "grow", kinds: R, flags: Flags) {
  const format = formatOf(command, flags);
  const rows = wordOf("rows", kinds, flags);
  if (flags.has("rows") && format !== "csv") throw new Error("--rows needs --format csv; see --help");
  return {format, rows};
}

export const printable = ["fio", "promql", "kubectl"] as const;
export const riskRows = ["results", "parameters", "tornado"] as const;
export const riskOutcomes = ["month", "nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const;

/** Flags that say how uncertain a plan is; grow takes them as well. */
const uncertaintyFlags: readonly string[] = ["uncertain", "draws", "seed"];
export const riskFlags: readonly string[] = [...uncertaintyFlags, "outcome", "rows"];

export type RiskArguments = ReturnType<typeof riskArguments>;

export function riskArguments(flags: Flags) {
  return {
    name: "risk" as const,
    ...tableFormat("risk", riskRows, flags),
    outcome: outcomeOf(flags.get("outcome")),
    uncertainty: uncertaintyOf(flags)
  };
}

function uncertaintyOf(flags: Flags): Uncertainty {
  return {
    marks: marksOf(flags.get("uncertain") ?? ""),
    draws: numberOf("draws", flags),
    seed: numberOf("seed", flags)
  };
}

function outcomeOf(text: string | undefined) {
  const outcome = optionNamed(text ?? riskOutcomes[0], riskOutcomes);
  if (outcome) return outcome;
  if (text?.startsWith("limit/")) return text as `limit/${string}`;
  throw new Error(
    `--outcome must be one of ${riskOutcomes.join(", ")} or limit/ID, such as limit/etcd-db, got ${JSON.stringify(text)}`
  );
}

/** Reads spreads with commas between, such as input/clusters=250~300~400. */
function marksOf(text: string): UserSpreads {
  const marks: Record<string, Spread> = {};
  for (const part of text.split(/[,;](?=[^,;=]*=)/).filter((one) => one.trim() !== "")) {
    const [id = "", ...value] = part.split("=");
    const read = parseSpread(value.join("="), id.trim());
    if ("problem" in read) throw new Error(`--uncertain ${id.trim()} ${read.problem}`);
    if (Object.hasOwn(marks, id.trim())) throw new Error(`--uncertain ${id.trim()} is given twice`);
    Object.defineProperty(marks, id.trim(), {value: read.spread, enumerable: true});
  }
  return marks;
}

function numberOf(key: keyof typeof riskFields, flags: Flags): number {
  const text = flags.get(key);
  return text === undefined ? certainAsData[key] : accepted(key, readRiskField(key, text));
}

export const growRows = ["months", "purchases", "payments"] as const;

/** Fields that flags give as text; milestones come from a file. */
const keys = growthKeys.filter((key): key is Exclude<GrowthKey, "milestones"> => key !== "milestones");

export const growFlags: readonly string[] = [
  ...keys.map(growFlagOf),
  "growth",
  "milestones",
  "today",
  "rows",
  ...uncertaintyFlags
];

/** leadMonths is --lead-months. */
export function growFlagOf(key: GrowthKey): string {
  return key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

export type GrowArguments = ReturnType<typeof growArguments>;

export function growArguments(flags: Flags) {
  const [growth, milestones] = ["growth", "milestones"].map((flag) => flags.get(flag));
  return {
    name: "grow" as const,
    ...tableFormat("grow", growRows, flags),
    growth,
    milestones,
    today: todayOf(flags),
    set: {...(milestones !== undefined && {mode: "milestones"}), ...setByFlags(flags)} as GrowthInput,
    uncertainty: uncertaintyFlags.some((flag) => flags.has(flag)) ? uncertaintyOf(flags) : undefined
  };
}

function setByFlags(flags: Flags): GrowthInput {
  const given = keys.flatMap((key) => {
    const [flag, text] = [growFlagOf(key), flags.get(growFlagOf(key))];
    return text === undefined ? [] : [[key, accepted(flag, parseGrowthField(growthFields[key], text))]];
  });
  return Object.fromEntries(given);
}

/** The day of --today; undefined where it is that of the call. */
export function todayOf(flags: Flags): string | undefined {
  const day = flags.get("today");
  return day === undefined ? undefined : dayOf("today", day);
}

/** @throws Error with one line that names the flag and what it takes */
export function dayOf(flag: string, text: string): string {
  const takes = "must be a day such as 2027-01-31";
  const read = readDate(text, {takes});
  if ("problem" in read) throw new Error(`--${flag} ${read.problem}`);
  if (read.date.length < "2027-01-31".length) throw new Error(`--${flag} ${takes}, got ${JSON.stringify(text)}`);
  return read.date;
}

const jobFlags = ["job", "image", "claim", "parallelism"] as const;

/** An Indexed Job with backoffLimitPerIndex has at most so many pods, unless it limits failed ones as well. */
const MOST_COMPLETIONS = 100_000;
const SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const MOST_NAME = 253;

/** How a sweep is spread over the pods of a Kubernetes Job, each of which is a shard. */
export type JobArguments = NonNullable<ReturnType<typeof jobArguments>>;

function jobArguments(flags: Flags, axes: readonly Axis[]) {
  const stray = jobFlags.find((flag) => flags.has(flag));
  if (stray === undefined) return undefined;
  if (!flags.has("job")) throw new Error(`--${stray} is for --job; see --help`);
  const taken = Object.keys(reasons).find((flag) => flags.has(flag));
  if (taken !== undefined) throw new Error(`--${taken} does not work with --job, whose pods ${reasons[taken]}`);
  const [job = "", parts] = ["job", "parallelism"].map((flag) => flags.get(flag));
  const most = Math.min(MOST_COMPLETIONS, gridSize({axes}));
  const shards = countOf("job", job, "parts, not more than scenarios,", most);
  const parallelism = countOf("parallelism", parts ?? String(shards), "pods, not more than parts,", shards);
  return {shards, parallelism, image: imageOf(flags.get("image")), claim: claimOf(flags.get("claim"))};
}

/** Flags that a Job has no use for. */
const reasons: Readonly<Record<string, string>> = {
  shard: "take one shard each",
  out: "write to the claim",
  force: "write over what an attempt before them left",
  book: "have no such file: put the prices that differ into --prices"
};

function countOf(flag: string, text: string, noun: string, max: number): number {
  const takes = `must be a whole number of ${noun} from 1 to ${max}`;
  return accepted(flag, readNumber(text, {whole: true, min: 1, max, written: "program", takes}));
}

function imageOf(image: string | undefined): string {
  if (image !== undefined && /^\S+$/.test(image)) return image;
  throw new Error(
    `--image must name a container image with Headroom in it, got ${image === undefined ? "none" : JSON.stringify(image)}`
  );
}

function claimOf(claim = "headroom-sweep"): string {
  if (SUBDOMAIN.test(claim) && claim.length <= MOST_NAME) return claim;
  throw new Error(
    `--claim must be a name of at most ${MOST_NAME} lower-case letters, digits, - and ., got ${JSON.stringify(claim)}`
  );
}

export const sweepFlags = ["shard", REGIONS_COUNT, ...jobFlags];

/** Takes the axes out of the flags; what is left sets one value each. */
export function splitAxes(flags: Flags): {readonly axes: Axis[]; readonly fixed: Flags} {
  const axes: Axis[] = [];
  const fixed = new Map<string, string>();
  for (const [flag, text] of flags) {
    const axis = axisOf(flag, text);
    if (axis === undefined) fixed.set(flag, text);
    else if ("problem" in axis) throw new Error(`--${flag} ${axis.problem}`);
    else axes.push(axis);
  }
  if (flags.has(REGIONS_COUNT) && flags.has("regions"))
    throw new Error(`--${REGIONS_COUNT} and --regions both say what regions there are: leave out one`);
  return {axes, fixed};
}

function axisOf(flag: string, text: string): ReturnType<typeof readAxis> | undefined {
  if (flag === REGIONS_COUNT) return readRegionsCount(text);
  const key = fieldKeys.find((candidate) => flagOf(candidate) === flag);
  return key !== undefined && isAxis(fields[key], text) ? readAxis(key, text) : undefined;
}

export type SweepArguments = ReturnType<typeof sweepArguments>;

export function sweepArguments(flags: Flags, axes: readonly Axis[]) {
  const problem = disagreement(flags, axes) ?? gridProblem({axes});
  if (problem) throw new Error(`${problem}; see --help`);
  const job = jobArguments(flags, axes);
  return {
    name: "sweep" as const,
    format: formatOf("sweep", flags),
    axes,
    shard: shardOf(flags),
    force: flags.has("force"),
    parquet: flags.has("parquet"),
    out: flags.get("out"),
    job
  };
}

function disagreement(flags: Flags, axes: readonly Axis[]): string | undefined {
  const books = axes.find(({key}) => key === "priceBook")?.points.length ?? 1;
  if (flags.has("book") && books > 1) return "--book is for one price book: leave out the list of --price-book";
  if (flags.get("out") === "") return "--out needs a file";
  if (flags.has("force") && !flags.has("out") && !flags.has("job")) return "--force needs --out";
  if (flags.has("parquet") && (!flags.has("out") || flags.get("format") === "ndjson" || flags.has("job")))
    return "--parquet is for --out with CSV, and stands beside that file";
  return undefined;
}

function shardOf(flags: Flags) {
  const text = flags.get("shard");
  if (text === undefined) return whole;
  const shard = parseShard(text);
  if ("problem" in shard) throw new Error(`--shard ${shard.problem}`);
  return shard;
}

export const pricesFlags = ["cloud", "region", "from", "key-file"] as const;

export type PricesArguments = ReturnType<typeof pricesArguments>;

export function pricesArguments(flags: Flags) {
  const stray = [...flags.keys()].find((flag) => ![...pricesFlags, "out", "force"].includes(flag));
  if (stray !== undefined) throw new Error(`--${stray} does not work with prices; see --help`);
  const [asked = "", region = "", from, keyFile] = pricesFlags.map((flag) => flags.get(flag));
  const cloud = cloudProviders.find((id) => id === asked.trim().toLowerCase());
  if (!cloud) throw new Error(`--cloud must be one of ${cloudProviders.join(", ")}, got ${JSON.stringify(asked)}`);
  const regions = region.split(/[\s,;]+/).filter(Boolean);
  if (!regions.length) throw new Error("--region must name a region or several, such as westeurope; see --help");
  if (from !== undefined && !isWebAddress(from))
    throw new Error(`--from must be an address such as https://example.org/prices, got ${JSON.stringify(from)}`);
  if (keyFile === undefined && cloud === "gcp")
    throw new Error("--key-file must name a file with an API key: Google's price list asks for one");
  const [out, force] = [flags.get("out"), flags.has("force")];
  if (force && out === undefined) throw new Error("--force needs --out");
  return {name: "prices" as const, cloud, regions: [...new Set(regions)], force, out, from, keyFile};
}

function isWebAddress(text: string): boolean {
  return URL.canParse(text) && ["http:", "https:"].includes(new URL(text).protocol);
}
