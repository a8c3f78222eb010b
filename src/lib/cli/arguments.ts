import {type LimitClass, limitClasses} from "../catalog/vocabulary.js";
import {MOST_COMPARED} from "../compare/comparison.js";
import {fieldKeys, fields, flagOf, type ScenarioInput} from "../scenario/fields.js";
import {parseField} from "../scenario/parse.js";
import {runsOnNamed} from "../scenario/runs-on.js";
import {formatList} from "../text/format.js";
import {readNumber} from "../text/numbers.js";
import {optionNamed, splitList} from "../text/parse.js";
import {
  accepted,
  dayOf,
  type Flags,
  formatOf,
  growArguments,
  growFlags,
  pricesArguments,
  pricesFlags,
  printable,
  riskArguments,
  riskFlags,
  splitAxes,
  sweepArguments,
  sweepFlags,
  todayOf,
  wordOf
} from "./command-arguments.js";

const configFlags = ["out", "force", "check", "diff", "etcd-version", "kubernetes-version", "with", "today"] as const;
/** Flags that may be given again, for a file each. */
const resultFlags = ["fio", "prometheus", "objects"];
/** Flags that only some commands take. */
const ownFlags: Readonly<Record<string, readonly string[]>> = {
  plan: ["needed-by", "today"],
  compare: ["today"],
  verify: [...resultFlags, "print", "management-cluster"],
  cluster: ["print"],
  config: configFlags,
  sweep: [...sweepFlags, "out", "force", "parquet"],
  risk: riskFlags,
  grow: growFlags,
  serve: ["port", "host"],
  prices: [...pricesFlags, "out", "force"]
};
/** Flags that are no fields of a scenario. */
const otherFlags: readonly string[] = [
  "format",
  "scenario",
  "cluster",
  "fail-on",
  "book",
  "confirm-prices",
  ...Object.values(ownFlags).flat()
];
/** Flags that name a file to read, of which one can be standard input. */
const fileFlags: readonly string[] = [
  "scenario",
  "cluster",
  "book",
  "check",
  "classes",
  "growth",
  "milestones",
  "key-file",
  ...resultFlags
];
const switches: readonly string[] = ["help", "force", "parquet"];

interface Given {
  readonly flags: Flags;
  /** All values of each flag, in the order in which they were given. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
}

export type Command = ReturnType<typeof parseArguments>;
export type ConfigCommand = ReturnType<typeof configCommand>;
export type VerifyCommand = ReturnType<typeof verifyCommand>;

const commands = {
  plan: planCommand,
  compare: compareCommand,
  explain: explainCommand,
  risk: ({flags}: Given) => ({...riskArguments(flags), ...options(flags)}),
  grow: ({flags}: Given) => ({...growArguments(flags), failOn: failOn(flags), ...options(flags)}),
  sweep: ({flags}: Given) => {
    const {axes, fixed} = splitAxes(flags);
    return {...sweepArguments(flags, axes), ...options(fixed)};
  },
  config: configCommand,
  verify: verifyCommand,
  cluster: ({flags}: Given) => {
    const print = wordOf("print", ["script"], flags);
    return {name: "cluster" as const, print, ...options(flags)};
  },
  prices: ({flags}: Given) => pricesArguments(flags),
  serve: serveCommand
} as const;

/** @throws Error with one line that names the flag and what it takes */
export function parseArguments(args: readonly string[]) {
  const given = split(args);
  const {flags, words} = given;
  const [name, ...rest] = words;
  if (flags.has("help") || name === "help" || words.includes("-h")) return {name: "help" as const};
  rejectForeign(name, flags);
  rejectSecondInput(given);
  rejectUseless(name, flags);
  const known = (Object.keys(commands) as (keyof typeof commands)[]).find((command) => command === name);
  if (!known)
    throw new Error(
      `${name === undefined ? "a command is missing" : `unknown command ${JSON.stringify(name)}`}: must be plan, compare, explain, risk, grow, sweep, config, verify, cluster, prices or serve; see --help`
    );
  if (rest.length && known !== "compare" && known !== "explain") {
    const hint = known === "verify" ? ": give the flag again for each file" : "";
    throw new Error(`${known} takes no other arguments, got ${JSON.stringify(rest[0])}${hint}; see --help`);
  }
  return commands[known]({...given, words: rest});
}

function planCommand({flags}: Given) {
  const format = formatOf("plan", flags);
  const day = flags.get("needed-by");
  if (day !== undefined && format !== "order") throw new Error("--needed-by needs --format order; see --help");
  const neededBy = day === undefined ? undefined : dayOf("needed-by", day);
  const today = todayOf(flags);
  return {name: "plan" as const, format, neededBy, today, failOn: failOn(flags), ...options(flags)};
}

function compareCommand({flags, words: files}: Given) {
  if (files.length < 2 || files.length > MOST_COMPARED)
    throw new Error(`compare takes 2 to ${MOST_COMPARED} scenario files, got ${files.length}; see --help`);
  const format = formatOf("compare", flags);
  return {name: "compare" as const, files, format, today: todayOf(flags), failOn: failOn(flags), ...options(flags)};
}

function explainCommand({flags, words: [path, ...more]}: Given) {
  if (path === undefined || more.length)
    throw new Error("explain takes one path, such as totals.nodes.plan; see --help");
  return {name: "explain" as const, path, format: formatOf("explain", flags), ...options(flags)};
}

function serveCommand({flags}: Given) {
  const port = readNumber(flags.get("port") ?? "3000", {whole: true, min: 0, max: 65_535, written: "program"});
  const host = flags.get("host") ?? "127.0.0.1"; // which only programs of the same machine reach
  return {name: "serve" as const, port: accepted("port", port), host, ...options(flags)};
}

function configCommand({flags}: Given) {
  const format = formatOf("config", flags);
  const [out, force, check, diff, etcd, kubernetes, more = ""] = configFlags.map((flag) => flags.get(flag));
  const problem = disagreement({out, force, check, diff, format});
  if (problem) throw new Error(`${problem}; see --help`);
  const chosen = {etcd, kubernetes};
  const wanted = more.split(/[\s,;]+/).filter(Boolean);
  return {
    name: "config" as const,
    format,
    force: force !== undefined,
    out,
    check,
    diff,
    chosen,
    wanted,
    today: todayOf(flags),
    ...options(flags)
  };
}

function disagreement({
  out,
  force,
  check,
  diff,
  format
}: Readonly<Record<"out" | "force" | "check" | "diff" | "format", string | undefined>>): string | undefined {
  if (out === "" || diff === "") return `--${out === "" ? "out" : "diff"} needs a directory`;
  if (diff !== undefined && (out ?? check) !== undefined) return "--diff writes and checks nothing: use it alone";
  if (check !== undefined && out !== undefined) return "--check writes nothing: leave out --out";
  if (force !== undefined && out === undefined) return "--force needs --out";
  if (check !== undefined || diff !== undefined) return undefined;
  if (format === "json") return out === undefined ? undefined : "--format json writes nothing: leave out --out";
  return out === undefined ? "config needs --out DIR, --diff DIR, --check FILE or --format json" : undefined;
}

function verifyCommand({flags, values}: Given) {
  const [fio, prometheus, objects] = resultFlags.map((flag) => values.get(flag));
  const managementCluster = flags.get("management-cluster");
  const print = flags.has("print") ? wordOf("print", printable, flags) : undefined;
  const hasResult = (fio ?? prometheus ?? objects ?? flags.get("cluster")) !== undefined;
  if (print && hasResult)
    throw new Error("--print does not read results: leave out --fio, --prometheus, --objects and --cluster");
  const stray = print && ["format", "management-cluster"].find((flag) => flags.has(flag));
  if (stray) throw new Error(`--${stray} is for results, not for --print; see --help`);
  if (!print && !hasResult)
    throw new Error("verify needs --cluster, --fio, --prometheus, --objects or --print; see --help");
  const format = formatOf("verify", flags);
  return {name: "verify" as const, format, print, fio, prometheus, objects, managementCluster, ...options(flags)};
}

/** Flags are --name value or --name=value; a value may start with one hyphen, as negative numbers do. */
function split(args: readonly string[]): Given {
  const flags = new Map<string, string>();
  const values = new Map<string, string[]>();
  const words: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const [, name, assigned] = /^--([^=]*)(?:=(.*))?$/s.exec(args[i] ?? "") ?? [];
    if (name === undefined) {
      words.push(args[i] ?? "");
      continue;
    }
    if (flags.has(name) && !resultFlags.includes(name)) throw new Error(`--${name} is given twice`);
    const next = args[i + 1];
    if (name !== "help" && switches.includes(name) && assigned !== undefined)
      throw new Error(`--${name} takes no value; see --help`);
    if (switches.includes(name)) flags.set(name, "");
    else if (assigned !== undefined) flags.set(name, assigned);
    else if (next === undefined || next.startsWith("--"))
      throw new Error(`${isKnown(name) ? `--${name} needs a value` : `unknown flag --${name}`}; see --help`);
    else flags.set(name, args[++i] ?? "");
    values.set(name, [...(values.get(name) ?? []), flags.get(name) ?? ""]);
  }
  return {flags, values, words};
}

/** Standard input, written as a hyphen, can be read once. */
function rejectSecondInput({values, words}: Given): void {
  const flags = fileFlags.flatMap((flag) =>
    (values.get(flag) ?? []).flatMap((value) => (value === "-" ? `--${flag}` : []))
  );
  const readers = [...flags, ...words.filter((word) => word === "-")];
  if (readers.length > 1)
    throw new Error(
      `${formatList(readers)} read standard input, which can be read only once: name a file for the others`
    );
}

const fieldOf = (flag: string) => fieldKeys.find((key) => flagOf(key) === flag);
const isKnown = (flag: string) => otherFlags.includes(flag) || fieldOf(flag) !== undefined;

function rejectForeign(name: string | undefined, flags: Flags): void {
  for (const flag of flags.keys()) {
    const owners = Object.entries(ownFlags).flatMap(([command, own]) => (own.includes(flag) ? [command] : []));
    if (owners.length && !owners.some((command) => command === name))
      throw new Error(`--${flag} only works with ${formatList(owners)}; see --help`);
  }
}

/** What a plan shall not be: over a limit of a class or of one before it, over a quota, or dearer than so many USD a month. */
export interface FailOn {
  readonly limit?: LimitClass;
  readonly quota?: true;
  readonly usdPerMonth?: number;
}

/** Reads a class of limits, quota, cost>N, or several with commas between. */
function failOn(flags: Flags): FailOn | undefined {
  const text = flags.get("fail-on");
  return text === undefined
    ? undefined
    : Object.assign({}, ...text.split(/,(?!\d)/).map((part) => failure(part.trim(), text)));
}

const FAIL_ON = `must be one of ${limitClasses.join(", ")}, quota or cost>USD a month, such as "cost>50000"`;

function failure(part: string, text: string): FailOn {
  const limit = optionNamed(part, limitClasses);
  if (limit) return {limit};
  if (optionNamed(part, ["quota"])) return {quota: true};
  const [, usd] = /^cost\s*>(.*)$/i.exec(part) ?? [];
  const read = readNumber(usd ?? "", {min: 0, unit: "USD/month", written: "program", takes: FAIL_ON});
  if ("value" in read) return {usdPerMonth: read.value};
  throw new Error(`--fail-on ${usd ? read.problem : `${FAIL_ON}, got ${JSON.stringify(text)}`}`);
}

/** A file that a spreadsheet saves, standard input, or a path such as /dev/fd/63: no list of classes is written like that. */
const TABLE_FILE = /\.(?:csv|tsv|txt|xlsx)(?:\.gz)?$|^-$|^[^:/]*\/[^:]*$/i;

export type Options = ReturnType<typeof options>;

function options(flags: Flags) {
  let input: Record<string, unknown> = {};
  for (const [flag, text] of flags) {
    if (otherFlags.includes(flag) || (flag === "classes" && TABLE_FILE.test(text))) continue;
    const key = fieldOf(flag);
    if (!key) throw new Error(`unknown flag --${flag}; see --help`);
    const choice = key === "provider" ? runsOnNamed(text) : undefined;
    if (choice)
      input = {...choice.input, ...input}; // a flag of its own wins, wherever it stands
    else input[key] = accepted(flag, parseField(fields[key], text));
  }
  const [scenario, cluster, book, confirmed, classes = ""] = [
    "scenario",
    "cluster",
    "book",
    "confirm-prices",
    "classes"
  ].map((flag) => flags.get(flag));
  return {
    /** Fields that are set by flags; they win over those of the file. */
    input: input as ScenarioInput,
    scenario,
    /** What headroom-cluster.sh wrote of a running management cluster. */
    cluster,
    /** A table of classes, in place of those of `input`. */
    classesFile: TABLE_FILE.test(classes) ? classes : undefined,
    book,
    /** Prices that are right however far off they are, by their ids; all of them where "all" is among them. */
    confirmed: confirmed === undefined ? [] : splitList(confirmed)
  };
}

/** Flags that most commands take, by the commands that do not, each with what that command has in their place. */
const strangers: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  compare: {scenario: "which takes files", cluster: "which takes files"},
  explain: {"fail-on": "which explains a number; plan takes it"},
  risk: {"fail-on": "which says how likely each limit is to be over; plan and grow take it"},
  sweep: {"fail-on": "whose rows say what is over"},
  verify: {"fail-on": "which fails by itself where a target is missed", book: "which prices nothing"},
  config: {"fail-on": "", book: ""},
  serve: {"fail-on": "", book: "whose cost page opens it", format: "which prints an address"}
};

/** Refuses a flag that a command would have to ignore. */
function rejectUseless(command = "", flags: Flags): void {
  const own = strangers[command] ?? {};
  const flag = Object.keys(own).find((name) => flags.has(name));
  if (flag !== undefined)
    throw new Error(`--${flag} does not work with ${command}${own[flag] && `, ${own[flag]}`}; see --help`);
}
