import {listedClouds} from "../catalog/price-books.js";
import {type LimitClass, limitClasses} from "../catalog/vocabulary.js";
import type {Distribution} from "../risk/distributions.js";
import {readRiskField} from "../risk/link.js";
import {parseSpread} from "../risk/marks.js";
import type {UserSpreads} from "../risk/parameters.js";
import {fields} from "../scenario/fields.js";
import {parseField} from "../scenario/parse.js";
import {parseShard, sweepFormats} from "../sweep/rows.js";
import {readDate} from "../text/dates.js";
import {readNumber} from "../text/numbers.js";
import {optionNamed, splitList, throwInvalidValue, valueOrThrow} from "../text/parse.js";

export const commands = "plan compare layouts explain risk grow sweep config verify cluster prices serve".split(" ");

export interface Flag<Value = unknown> {
  /** What the help calls its value; a switch has none. A FILE can be standard input, and FILE... be given again. */
  readonly value: string;
  readonly commands: readonly string[];
  /** @throws Error whose message stands after the name of the flag */
  readonly read: (text: string, command: string) => Value;
  /** The words that it takes with each command, where it takes no others. */
  readonly words?: Readonly<Record<string, readonly string[]>>;
  readonly help: string;
  /** Replaces `help` for the commands in which the flag means something else. */
  readonly helpByCommand?: Readonly<Record<string, string>>;
}

const readBy =
  <Value>(read: Flag<Value>["read"], value: string, of: string) =>
  ([help = ""]: TemplateStringsArray): Flag<Value> => ({value, commands: of.split(" "), read, help: help.trim()});

const text = (value: string, of: string) => readBy((given) => given, value, of);
const toggle = (of: string) => readBy(() => true, "", of);

const choice =
  <const Word extends string>(value: string, words: Readonly<Record<string, readonly Word[]>>) =>
  (help: TemplateStringsArray): Flag<Word> => {
    const read = (given: string, command: string) => oneOf(words[command] ?? [], given);
    return {...readBy(read, value, Object.keys(words).join(" "))(help), words};
  };

const formats = {
  plan: ["json", "csv", "table", "bom", "order"],
  compare: ["table", "json", "csv", "markdown"],
  layouts: ["table", "json"],
  explain: ["text", "json"],
  risk: ["json", "csv", "table"],
  grow: ["json", "csv", "table"],
  config: ["table", "json"],
  sweep: sweepFormats,
  verify: ["text", "json", "markdown"]
} as const;
const rows = {grow: ["months", "purchases", "payments"], risk: ["results", "parameters", "tornado"]} as const;
const scripts = {verify: ["fio", "promql", "kubectl"], cluster: ["script"]} as const;
export const riskOutcomes = ["month", "nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const;

const readDraws = (given: string) => valueOrThrow(readRiskField("draws", given));
const readSeed = (given: string) => valueOrThrow(readRiskField("seed", given));

const OF_ONE_PLAN = "plan layouts explain risk grow sweep config verify cluster serve";
const PRICED = "plan compare layouts explain risk grow sweep";

/**
 * Every flag that is no field of a scenario, with the commands that take it and its help, whose ((places)) help.ts fills.
 * A command has its value under its key; the flag is the key in kebab-case.
 */
export const flags = {
  scenario: text("FILE", OF_ONE_PLAN)`Scenario or plan saved as JSON. Flags override its values.`,
  cluster: text("FILE...", OF_ONE_PLAN)`
    Usage snapshot of a running management cluster (see "headroom cluster --help"). It supplies the fleet size, existing nodes
    and measured usage. Several snapshots, or a directory of them, also supply the growth rate. A scenario file and
    flags override these values.`,
  madeBy: text("FILE", "verify")`
    Scenario or plan that the cluster was deployed from. The report lists the differences and their likely causes.`,
  book: text("FILE", PRICED)`Custom price book as a CSV or Excel file, in the format that the Cost page exports.`,
  confirmPrices: readBy(splitList, "LIST", `${OF_ONE_PLAN} compare`)`
    Suppress the warning for custom prices that differ from the built-in price by a factor of 100 or more.
    Accepts price IDs or "all".`,
  format: {
    ...choice("FORMAT", formats)`Output format.`,
    helpByCommand: {
      plan: `Output format. Use bom for a summary BOM, csv for a detailed BOM, or order for a purchase list. All three
        are written as CSV.`
    }
  },
  details: toggle("plan")`
    Add the action plan, per-node requirements, optional tiers, cost breakdown, all limits, quotas and notes. Implies
    --format table.`,
  rows: choice("NAME", rows)`Table to export. Implies --format csv.`,
  failOn: {
    ...readBy(readFailOn, "LIST", "plan compare grow verify")`
      Exit with status 3 if the plan meets any of these comma-separated conditions. ((conditions))`,
    helpByCommand: {
      compare: "Exit with status 3 if the last scenario meets any of these comma-separated conditions. ((conditions))",
      grow: "Exit with status 3 if any month meets any of these comma-separated conditions. ((conditions))",
      verify:
        "Comma-separated conditions that cause exit status 3. By default, any missed performance target does. ((conditions))"
    }
  },
  today: readBy(readDay, "DATE", "plan compare grow config verify")`
    Date to plan from, such as 2027-01-31. Orders due earlier are marked late. Default: the current date.`,
  neededBy: readBy(readDay, "DATE", "plan")`
    Date by which the hardware must be delivered. Implies --format order. Default: the earliest possible date.`,
  out: {
    ...text("PATH", "config sweep prices")`Output file. It must not exist unless you add --force.`,
    helpByCommand: {config: "Output directory. It must be empty unless you add --force."}
  },
  force: {
    ...toggle("config sweep prices")`Overwrite the output file.`,
    helpByCommand: {
      config:
        "Overwrite generated files in the output directory. Your settings in values.sh and any files that you added are kept."
    }
  },
  with: readBy(readNames, "NAME,...", "config")`
    Optional files to add. The files that your plan requires are always generated. ((parts))`,
  diff: text(
    "DIR",
    "config"
  )`Directory previously written by --out. Prints the lines that would change, and writes nothing.`,
  check: text("FILE", "config")`
    Validate the component flags in a manifest, flag list, patch, Helm values file, systemd unit, script, or kubeadm,
    RKE2 or k3s configuration (up to 64 MB). Exits with status 3 if a flag is invalid, or 4 if none is recognized.`,
  etcdVersion: text("VERSION", "config")`etcd minor version, such as v3.5. Default: ((etcd)).`,
  kubernetesVersion: text("VERSION", "config")`Kubernetes minor version, such as v1.33. Default: ((kubernetes)).`,
  fio: text("FILE...", "verify")`JSON output of fio from one or more nodes. Repeat the flag for each file.`,
  prometheus: text("FILE...", "verify")`
    Query results from the "--print promql" script, or one result in a file named after its query ID, such as
    etcd-size.json.`,
  objects: text("FILE...", "verify")`Cluster API objects, as listed by kubectl or by the "--print kubectl" script.`,
  managementCluster: {
    ...text("ID", "verify config")`Management cluster that was measured, such as mc2. Default: the largest.`,
    helpByCommand: {config: "Management cluster to configure, such as mc2. Default: the largest."}
  },
  print: {
    ...choice("TOOL", scripts)`Print the command or script that collects the measurements.`,
    helpByCommand: {cluster: "Print the script that collects the usage snapshot."}
  },
  growth: text("FILE", OF_ONE_PLAN)`JSON file with growth settings only. Flags override its values.`,
  step: readBy(readStep, "N", OF_ONE_PLAN)`Alias for --purchase-months. Takes precedence if both are set.`,
  uncertain: {
    ...readBy(readMarks, "LIST", "risk grow")`Comma-separated ranges for uncertain parameters. ((ranges))`,
    helpByCommand: {
      grow: `Comma-separated ranges for uncertain parameters, including growth settings such as growth/clustersPercent.
        If you set --uncertain, --draws or --seed, the forecast includes P10 to P90 ranges and the probability of
        exceeding each limit. ((ranges))`
    }
  },
  draws: readBy(readDraws, "N", "risk grow")`Number of simulations. Default: ((draws)).`,
  seed: readBy(readSeed, "N", "risk grow")`Random seed. The same seed gives the same results. Default: ((seed)).`,
  outcome: readBy(readOutcome, "NAME", "risk")`
    Result to run the sensitivity analysis on. Values: ((riskOutcomes)), or limit/ID such as limit/etcd-db. Default:
    month (the amortized monthly cost).`,
  regionsCount: text("RANGE", "sweep")`Number of equally sized regions, such as 1..5.`,
  shard: readBy(parseShard, "I/N", "sweep")`
    Run only shard I of N, counting from 1. Concatenate the shards in order to get the full sweep.`,
  parquet: toggle("sweep")`Also write a Parquet file next to the --out file. Requires the @duckdb/node-api package.`,
  job: text("N", "sweep")`Print a Kubernetes Indexed Job that runs the sweep in N shards. Requires --image.`,
  image: text("IMAGE", "sweep")`
    Container image for the Job. Its working directory must contain the Headroom repository and its dependencies.`,
  claim: text("NAME", "sweep")`PersistentVolumeClaim that the Job writes to. Default: headroom-sweep.`,
  parallelism: text("N", "sweep")`Number of shards that the Job runs concurrently. Default: all.`,
  cloud: choice("CLOUD", {prices: listedClouds})`Cloud provider.`,
  region: readBy(readNames, "LIST", "prices")`Cloud regions, such as westeurope,northeurope.`,
  from: readBy(
    readAddress,
    "URL",
    "prices"
  )`URL of the price list, such as a mirror. Default: the provider's public API.`,
  keyFile: text("FILE", "prices")`File that contains an API key. Required for Google Cloud.`,
  port: readBy(readPort, "N", "serve")`Port to listen on. Default: 3000.`,
  host: text("NAME", "serve")`Address to listen on. Default: 127.0.0.1, which accepts only local connections.`,
  help: toggle(commands.join(" "))`Show this help.`
} satisfies Record<string, Flag>;

/** Returns the default format of a command when standard output is a terminal, or undefined if it has no formats. */
export function terminalFormat(command: string): string | undefined {
  const available: readonly string[] = flags.format.words?.[command] ?? [];
  return available.includes("table") ? "table" : available[0];
}

export type FlagKey = keyof typeof flags;

/** @throws Error whose message stands after the name of a flag */
export function oneOf<Word extends string>(words: readonly Word[], given: string): Word {
  return optionNamed(given, words) ?? throwInvalidValue(`must be one of ${words.join(", ")}`, given);
}

function readNames(given: string): string[] {
  return [...new Set(given.split(/[\s,;]+/).filter(Boolean))];
}

function readDay(given: string): string {
  const takes = "must be a date such as 2027-01-31";
  const read = readDate(given, {takes});
  if ("problem" in read) throw new Error(read.problem);
  return read.date.length < "2027-01-31".length ? throwInvalidValue(takes, given) : read.date;
}

function readStep(given: string) {
  return valueOrThrow(parseField({...fields.purchaseMonths, default: "auto"}, given)) as number | "auto";
}

function readPort(given: string): number {
  return valueOrThrow(readNumber(given, {whole: true, min: 0, max: 65_535, written: "program"}));
}

function readAddress(given: string): string {
  const isOfWeb = URL.canParse(given) && ["http:", "https:"].includes(new URL(given).protocol);
  return isOfWeb ? given : throwInvalidValue("must be a URL such as https://example.org/prices", given);
}

function readOutcome(given: string) {
  if (given.startsWith("limit/")) return given as `limit/${string}`;
  const takes = `must be one of ${riskOutcomes.join(", ")} or limit/ID, such as limit/etcd-db`;
  return optionNamed(given, riskOutcomes) ?? throwInvalidValue(takes, given);
}

function readMarks(given: string): UserSpreads {
  const marks = new Map<string, Distribution>();
  for (const part of given.split(/[,;](?=[^,;=]*=)/).filter((one) => one.trim())) {
    const [id = "", ...value] = part.split("=").map((side) => side.trim());
    const read = parseSpread(value.join("="), id);
    if ("problem" in read) throw new Error(`${id} ${read.problem}`);
    if (marks.has(id)) throw new Error(`${id} is specified twice`);
    marks.set(id, read.spread);
  }
  return Object.fromEntries(marks);
}

/** What a plan shall not be: over a limit of a class or of a harder one, over a quota, or dearer than so much. */
export interface FailOn {
  readonly limit?: LimitClass;
  readonly quota?: true;
  readonly usdPerMonth?: number;
}

function readFailOn(given: string): FailOn {
  const takes = 'must be hard, soft, policy, quota or a monthly cost limit in USD, such as "cost>50000"';
  const conditions = given.split(/,(?!\d)/).map((part): FailOn => {
    const word = optionNamed(part.trim(), [...limitClasses, "quota"]);
    if (word) return word === "quota" ? {quota: true} : {limit: word};
    const usd = /^cost\s*>(.+)$/i.exec(part.trim())?.[1] ?? throwInvalidValue(takes, given);
    return {usdPerMonth: valueOrThrow(readNumber(usd, {min: 0, unit: "USD/month", written: "program", takes}))};
  });
  return Object.assign({}, ...conditions);
}
