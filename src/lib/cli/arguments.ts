import {MOST_COMPARED} from "../compare/comparison.js";
import type {ListKey} from "../lists/lists.js";
import {fieldKeys, fields, flagOf, type ScenarioInput} from "../scenario/fields.js";
import {releasedFlag, releasedValue, standardFlag} from "../scenario/flag-names.js";
import {parseField} from "../scenario/parse.js";
import {runsOnNamed} from "../scenario/runs-on.js";
import {type Axis, gridProblem, isAxis, REGIONS_COUNT, readAxis, readRegionsCount} from "../sweep/grid.js";
import {formatList} from "../text/format.js";
import {valueOrThrow, withErrorPrefix} from "../text/parse.js";
import {commands, type Flag, type FlagKey, flags, terminalFormat} from "./flags.js";
import {suggestName} from "./suggest.js";

type ValueOf<Key extends FlagKey> = ReturnType<(typeof flags)[Key]["read"]>;
type Values = {
  readonly [Key in FlagKey]?: Key extends "cluster" | "fio" | "prometheus" | "objects" ? string[] : ValueOf<Key>;
};

export interface Command extends Values {
  readonly name: string;
  /** What stands behind the name: the files of compare, the path of explain, the command of help. */
  readonly words: readonly string[];
  /** Fields that are set by flags; they win over those of a file. */
  readonly input: ScenarioInput;
  readonly axes: readonly Axis[];
  /** Tables in place of the lists of `input`. */
  readonly lists?: Readonly<Partial<Record<ListKey, string>>>;
  /** Flags that were typed with their released name although they have a standard one. */
  readonly releasedNames?: readonly string[];
}

const table = new Map<string, Flag & {readonly key: string}>(
  Object.entries(flags).map(([key, flag]) => [flagOf(key), {...flag, key}])
);
const fieldOf = (flag: string) => fieldKeys.find((key) => flagOf(key) === flag);

/** A file that a spreadsheet saves, standard input, or a path such as /dev/fd/63: no list of classes or hosts is written like that. */
const TABLE_FILE = /\.(?:csv|tsv|txt|xlsx)(?:\.gz)?$|^-$|^[^:/]*\/[^:]*$/i;

/** No file is called 2027-01:300:6000. */
const MILESTONES = /^$|^\d[^/\\]*:/;

export interface ParseOptions {
  /** Whether standard output is a terminal, which makes the table the default format. */
  readonly isTerminal?: boolean;
}

/** @throws Error with a one-line message that names the flag and the values it accepts. */
export function parseArguments(args: readonly string[], {isTerminal = false}: ParseOptions = {}): Command {
  const {given, words: all} = split(args);
  if (given.some(({flag}) => flag === "help") || all[0] === "help" || all.includes("-h")) return helpCommand(all);

  const [name = "", ...words] = all;
  const reject = (problem: string | undefined) => rejectLine(problem, name);
  if (name) reject(commandProblem(name));
  for (const one of given) reject(flagProblem(one, name));
  reject(commandProblem(name));
  rejectSecondInput(given, words);
  reject(wordsProblem(name, words));

  const releasedNames = given.flatMap(({flag, typed}) => (typed === standardFlag(flag) ? [] : flag));
  let command: Command = {name, words, input: {}, axes: [], ...(releasedNames.length > 0 && {releasedNames})};
  for (const {flag, typed, text = ""} of given) {
    if (isIgnored(flag, name)) continue;
    command = {...command, ...withErrorPrefix(`--${typed}`, () => readFlag(flag, releasedValue(flag, text), command))};
  }
  reject(conflict(command));

  const defaultFormat = isTerminal ? terminalFormat(name) : flags.format.words?.[name]?.[0];
  const format = impliedFormats(command)[0]?.format ?? defaultFormat;
  return {format, rows: flags.rows.words?.[name]?.[0], ...command} as Command;
}

/** Returns the flag for a field or flag key, with hyphens, as the user typed it or else by its standard name. */
export function flagName(key: string, {releasedNames = []}: Pick<Command, "releasedNames">): string {
  const flag = flagOf(key);
  return `--${releasedNames.includes(flag) ? flag : standardFlag(flag)}`;
}

function helpCommand(words: readonly string[]): Command {
  const topic = words.find((word) => word !== "help" && word !== "-h");
  if (topic !== undefined) rejectLine(commandProblem(topic), "");
  return {name: "help", words: topic === undefined ? [] : [topic], input: {}, axes: []};
}

/** Throws a usage error, if there is a problem, that points to the help of the command. */
function rejectLine(problem: string | undefined, name: string): void {
  if (!problem) return;
  const help = commands.includes(name) ? `headroom ${name} --help` : "headroom --help";
  throw new Error(`${problem}${problem.endsWith("?") ? "" : "."} See "${help}".`);
}

/** A flag on the command line. */
interface GivenFlag {
  /** The released name, which identifies the flag. */
  readonly flag: string;
  /** The name that the user typed, which can be an alias. */
  readonly typed: string;
  /** The value, or undefined if there is none. */
  readonly text: string | undefined;
}

/** Flags are --name value or --name=value; a value may start with one hyphen, as negative numbers do. */
function split(args: readonly string[]): {given: GivenFlag[]; words: string[]} {
  const rest = [...args];
  const given: GivenFlag[] = [];
  const words: string[] = [];

  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, typed, assigned] = /^--([^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
    if (typed === undefined) {
      words.push(arg);
      continue;
    }

    const flag = releasedFlag(typed);
    const {value} = table.get(flag) ?? {};
    const earlier = value !== "FILE..." && given.find((other) => other.flag === flag);
    if (earlier) {
      const alias = earlier.typed === typed ? "" : ` (--${earlier.typed} is the same flag)`;
      throw new Error(`--${typed} is specified twice${alias}`);
    }

    const takesNext = value !== "" && !rest[0]?.startsWith("--");
    given.push({flag, typed, text: assigned ?? (takesNext ? rest.shift() : undefined)});

    // The shell expands --cluster *.txt to several files.
    while (flag === "cluster" && /^[^-].*[.]txt$/.test(rest[0] ?? "")) given.push({flag, typed, text: rest.shift()});
  }
  return {given, words};
}

function rejectSecondInput(given: readonly GivenFlag[], words: readonly string[]): void {
  const takesFile = (flag: string) =>
    ["classes", "own-hosts", "milestones"].includes(flag) || table.get(flag)?.value.startsWith("FILE");
  const readers = [
    ...given.flatMap(({flag, typed, text}) => (text === "-" && takesFile(flag) ? `--${typed}` : [])),
    ...words.filter((word) => word === "-")
  ];
  if (readers.length > 1)
    throw new Error(
      `standard input can be read only once, but ${formatList(readers)} each read it. Use files instead.`
    );
}

function commandProblem(name: string): string | undefined {
  if (commands.includes(name)) return undefined;
  const suggestion = name && suggestName(name, [...commands, "help"]);
  if (suggestion) return `unknown command ${JSON.stringify(name)}. Did you mean "${suggestion}"?`;
  const problem = name ? `unknown command ${JSON.stringify(name)}` : "missing command";
  return `${problem}. Use ${formatList(commands, "or")}`;
}

function wordsProblem(name: string, words: readonly string[]): string | undefined {
  if (name === "explain")
    return words.length === 1 ? undefined : "explain requires exactly one path, such as totals.nodes.plan";
  if (name === "compare" && (words.length < 2 || words.length > MOST_COMPARED))
    return `compare requires 2 to ${MOST_COMPARED} scenario files, got ${words.length}`;
  if (name === "compare" || !words.length) return undefined;
  const hint = name === "verify" ? ". Repeat the flag for each file" : "";
  return `unexpected argument ${JSON.stringify(words[0])}${hint}`;
}

function commandsOf(flag: string): readonly string[] | undefined {
  if (fieldOf(flag)) return commands.filter((name) => name !== "prices");
  return table.get(flag)?.commands;
}

/** Pipelines pass some flags to every command, so the cluster command ignores them. */
function isIgnored(flag: string, name: string): boolean {
  return name === "cluster" && ["format", "book", "fail-on"].includes(flag);
}

/** Returns why a flag cannot be used, or undefined if it can. `name` is "" if the command is missing. */
function flagProblem({flag, typed, text}: GivenFlag, name: string): string | undefined {
  const owners = commandsOf(flag);
  if (!owners) return describeUnknownFlag(typed, name);

  const isSwitch = table.get(flag)?.value === "";
  if (isSwitch && text !== undefined) return `--${typed} does not accept a value`;
  if (!isSwitch && text === undefined) return `--${typed} requires a value`;

  if (!name || owners.includes(name) || isIgnored(flag, name)) return undefined;
  const isWidelyUsed = owners.length > commands.length / 2;
  return isWidelyUsed ? `--${typed} cannot be used with ${name}` : `--${typed} applies only to ${formatList(owners)}`;
}

function describeUnknownFlag(typed: string, name: string): string {
  const available = [...fieldKeys.map(flagOf), ...table.keys()].filter(
    (flag) => !name || commandsOf(flag)?.includes(name)
  );
  const suggestion = suggestName(typed, [...available.map(standardFlag), ...available]);
  return `unknown flag --${typed}${suggestion ? `. Did you mean --${standardFlag(suggestion)}?` : ""}`;
}

function readFlag(flag: string, text: string, command: Command): Partial<Command> {
  const {name, input, axes} = command;
  if (flag === REGIONS_COUNT) return {axes: [...axes, readRegionsCount(text)]};
  const own = table.get(flag);
  if (own?.value === "FILE...") return {[own.key]: [...(command[own.key as "fio"] ?? []), text]};
  if (own) return {[own.key]: own.read(text, name)};
  const key = fieldOf(flag) ?? "name";
  const isFile =
    key === "milestones" ? !MILESTONES.test(text) : /^(?:classes|ownHosts)$/.test(key) && TABLE_FILE.test(text);
  if (isFile) return {lists: {...command.lists, [key]: text}};
  if (name === "sweep" && isAxis(fields[key], text)) return {axes: [...axes, readAxis(key, text)]};
  const service = key === "provider" && runsOnNamed(text);
  if (service) return {input: {...service.input, ...input}}; // a flag of its own wins, wherever it stands
  return {input: {...input, [key]: valueOrThrow(parseField(fields[key], text))}};
}

/** Returns the flags on the command line that work with only one output format. */
function impliedFormats({neededBy, rows, details}: Command): {flag: string; format: string}[] {
  return [
    ...(neededBy ? [{flag: "--needed-by", format: "order"}] : []),
    ...(rows ? [{flag: "--rows", format: "csv"}] : []),
    ...(details ? [{flag: "--details", format: "table"}] : [])
  ];
}

function conflict(command: Command): string | undefined {
  const {name, out, force, job} = command;
  const implied = impliedFormats(command);
  const format = command.format ?? implied[0]?.format;
  const mismatch = implied.find((one) => one.format !== format);
  if (mismatch) return `${mismatch.flag} requires --format ${mismatch.format}`;
  if (out === "") return `--out requires a ${name === "config" ? "directory" : "file"} name`;
  if (force && out === undefined && job === undefined) return "--force requires --out";
  return conflicts[name]?.(command);
}

/** Why each of these flags cannot be combined with --job. */
const jobConflicts = {
  shard: "each pod runs its own shard",
  out: "the pods write to the volume claim",
  force: "the pods always overwrite the output of earlier attempts",
  book: "the pods cannot read that file. Pass your prices with --prices instead"
} as const;

const firstGiven = <Key extends FlagKey>(command: Command, ...keys: Key[]) =>
  keys.find((key) => command[key] !== undefined);

const conflicts: Readonly<Record<string, (command: Command) => string | undefined>> = {
  config({out, check, diff, format}) {
    if (diff === "") return "--diff requires a directory name";
    if (diff !== undefined && (out ?? check) !== undefined) return "--diff cannot be combined with --out or --check";
    if (check !== undefined && out !== undefined) return "--check cannot be combined with --out";
    if (format === "json") return out && "--format json cannot be combined with --out";
    return (out ?? diff ?? check) ? undefined : "config requires --out DIR, --diff DIR, --check FILE or --format json";
  },
  verify(command) {
    const result = firstGiven(command, "fio", "prometheus", "objects", "cluster");
    if (!command.cluster && (command.madeBy !== undefined || command.format === "markdown"))
      return `${command.madeBy === undefined ? "--format markdown" : flagName("madeBy", command)} requires --cluster`;
    if (!command.print)
      return result ? undefined : "verify requires --cluster, --fio, --prometheus, --objects or --print";
    if (result) return `--print cannot be combined with --${result}`;
    const unused = firstGiven(command, "format", "managementCluster", "failOn");
    return unused && `--print cannot be combined with --${flagOf(unused)}`;
  },
  sweep(command) {
    const {axes, input, book, parquet, out, format, job} = command;
    if (input.regions && axes.some(({flag}) => flag === REGIONS_COUNT))
      return `--${REGIONS_COUNT} cannot be combined with --regions`;
    if (book !== undefined && axes.some(({key, points}) => key === "priceBook" && points.length > 1))
      return `${flagName("book", command)} cannot be combined with multiple --price-book values`;
    if (parquet && (!out || format === "ndjson")) return "--parquet requires --out and CSV output";
    const ofJob = job === undefined && firstGiven(command, "image", "claim", "parallelism");
    if (ofJob) return `--${ofJob} requires --job`;
    const unused = job !== undefined && firstGiven(command, "shard", "out", "force", "book");
    return unused
      ? `${flagName(unused, command)} cannot be combined with --job because ${jobConflicts[unused]}`
      : gridProblem({axes});
  },
  prices({cloud, region = [], keyFile}) {
    if (!cloud) return `--cloud must be one of ${flags.cloud.words?.prices?.join(", ")}`;
    if (!region.length) return "--region must list one or more regions, such as westeurope";
    if (cloud !== "gcp" || keyFile !== undefined) return undefined;
    return "--cloud gcp requires --key-file with the path of a file that contains an API key";
  }
};
