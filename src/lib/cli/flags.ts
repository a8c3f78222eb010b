import {listedClouds} from "../catalog/price-books.js";
import {type LimitClass, limitClasses} from "../catalog/vocabulary.js";
import {readRiskField} from "../risk/link.js";
import {parseSpread} from "../risk/marks.js";
import type {UserSpreads} from "../risk/parameters.js";
import type {Spread} from "../risk/spread.js";
import {fields} from "../scenario/fields.js";
import {parseField} from "../scenario/parse.js";
import {parseShard, sweepFormats} from "../sweep/rows.js";
import {readDate} from "../text/dates.js";
import {readNumber} from "../text/numbers.js";
import {accepted, optionNamed, refuse, splitList} from "../text/parse.js";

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
  plan: ["json", "csv", "table", "order"],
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

const readDraws = (given: string) => accepted(readRiskField("draws", given));
const readSeed = (given: string) => accepted(readRiskField("seed", given));

const OF_ONE_PLAN = "plan layouts explain risk grow sweep config verify cluster serve";
const PRICED = "plan compare layouts explain risk grow sweep";

/**
 * Every flag that is no field of a scenario, with the commands that take it and its help, whose ((places)) help.ts fills.
 * A command has its value under its key; the flag is the key in kebab-case.
 */
export const flags = {
  scenario: text("FILE", OF_ONE_PLAN)`a scenario or plan saved as JSON; flags override it`,
  cluster: text("FILE...", OF_ONE_PLAN)`
    what the script of headroom cluster wrote about a running management cluster: its fleet, its nodes and what was
    measured there. Of several files, or a folder of them, also how fast it grows; scenario and flags override it`,
  madeBy: text("FILE", "verify")`
    the scenario or plan that the cluster was made by: says where it differs, and likely why`,
  book: text("FILE", PRICED)`your own price book as CSV or Excel workbook, with the columns that the cost page writes`,
  confirmPrices: readBy(splitList, "LIST", `${OF_ONE_PLAN} compare`)`ids of prices that are right though a hundred times
    off Headroom's, or all: no warning is given for them`,
  format: choice("FORMAT", formats)`what is written; the first is the default`,
  rows: choice("WHAT", rows)`what the rows of CSV are; the first is the default`,
  failOn: readBy(readFailOn, "WHAT", "plan compare grow verify")`
    exit with 3 if the plan, or the last that is compared, cannot be built or exceeds a limit: hard, advice (hard or
    advice) or policy (any); quota, if it needs more than the quotas of --quota or the provider's defaults, and says
    which it could not check; "cost>50000", if it costs more USD a month; or several, comma-separated. With it, verify
    fails on nothing else`,
  today: readBy(readDay, "DATE", "plan compare grow config verify")`
    orders due before this day are late, such as 2027-01-31; today by default`,
  neededBy: readBy(readDay, "DATE", "plan")`when --format order is needed; by default as soon as it can come`,
  out: text("PATH", "config sweep prices")`
    the directory of config, which must be empty, or the file, which must not exist`,
  force: toggle("config sweep prices")`overwrite what is there; values.sh and other files of a directory are kept`,
  with: readBy(readNames, "NAME,...", "config")`further files: ((parts)). Without it only the way that the plan takes`,
  diff: text("DIR", "config")`a directory written by --out; prints the lines that would change, and writes nothing`,
  check: text("FILE", "config")`checks the flags of a manifest, list, patch, chart's values, kubeadm's, RKE2's or k3s'
    configuration, systemd unit or script; up to 64 MB. Exits with 3 if one is wrong, with 4 if it knows none of them`,
  etcdVersion: text("V", "config")`a minor version of etcd, such as v3.5; by default ((etcd))`,
  kubernetesVersion: text("V", "config")`a minor version of Kubernetes, such as v1.33; by default ((kubernetes))`,
  fio: text("FILE...", "verify")`the JSON output of fio, from one node or several; repeat the flag for each file`,
  prometheus: text("FILE...", "verify")`the answers collected by the script, or one in a file named after its query`,
  objects: text("FILE...", "verify")`the Cluster API objects, as listed by --print kubectl or by kubectl itself`,
  managementCluster: text("ID", "verify config")`
    which one of the plan was measured, or is configured, such as mc2; the largest by default`,
  print: choice("WHAT", scripts)`the command or script to measure with`,
  growth: text("FILE", OF_ONE_PLAN)`the fields of growth alone, as JSON; flags override them`,
  step: readBy(readStep, "N", OF_ONE_PLAN)`the same as --purchase-months, over which it wins`,
  uncertain: readBy(readMarks, "LIST", "risk grow")`ranges of uncertain figures, comma-separated:
    input/clusters=250~300~400 for low, likely and high, price/onprem/pue=P1.4~1.5~1.8 for P10, P50 and P90,
    constant/bolt-factor=1.2 for one value; grow also takes growth/clustersPercent and the like. With it, --draws or
    --seed, grow also gives chances, and bands of cost and utilisation`,
  draws: readBy(readDraws, "N", "risk grow")`how many plans are drawn; ((draws)) by default`,
  seed: readBy(readSeed, "N", "risk grow")`the same seed draws the same plans`,
  outcome: readBy(readOutcome, "WHAT", "risk")`the figure whose drivers are shown; ((riskOutcomes)), or limit/ID such as
    limit/etcd-db`,
  regionsCount: text("AXIS", "sweep")`how many regions with equal shares, such as 1..5`,
  shard: readBy(parseShard, "I/N", "sweep")`only part I of N, from 1; all parts in order make up the whole`,
  parquet: toggle("sweep")`
    also writes the rows as Parquet, next to the file of --out; needs the package @duckdb/node-api`,
  job: text("N", "sweep")`prints a Kubernetes Indexed Job of N parts instead; it needs --image`,
  image: text("IMAGE", "sweep")`the Job's container image, with this repository and its packages as working directory`,
  claim: text("NAME", "sweep")`the volume claim the Job writes its parts to; headroom-sweep by default`,
  parallelism: text("N", "sweep")`how many parts of the Job run at once; all by default`,
  cloud: choice("CLOUD", {prices: listedClouds})`whose list is read`,
  region: readBy(readNames, "LIST", "prices")`regions of that cloud, such as westeurope,northeurope`,
  from: readBy(readAddress, "URL", "prices")`
    address of the price list, such as a mirror; by default the provider's own`,
  keyFile: text("FILE", "prices")`a file with the API key that Google's price list requires`,
  port: readBy(readPort, "N", "serve")`3000 by default`,
  host: text("NAME", "serve")`127.0.0.1 by default, which other machines cannot reach`,
  help: toggle(commands.join(" "))`this text`
} satisfies Record<string, Flag>;

export type FlagKey = keyof typeof flags;

/** @throws Error whose message stands after the name of a flag */
export function oneOf<Word extends string>(words: readonly Word[], given: string): Word {
  return optionNamed(given, words) ?? refuse(`must be one of ${words.join(", ")}`, given);
}

function readNames(given: string): string[] {
  return [...new Set(given.split(/[\s,;]+/).filter(Boolean))];
}

function readDay(given: string): string {
  const takes = "must be a day such as 2027-01-31";
  const read = readDate(given, {takes});
  if ("problem" in read) throw new Error(read.problem);
  return read.date.length < "2027-01-31".length ? refuse(takes, given) : read.date;
}

function readStep(given: string) {
  return accepted(parseField({...fields.purchaseMonths, default: "auto"}, given)) as number | "auto";
}

function readPort(given: string): number {
  return accepted(readNumber(given, {whole: true, min: 0, max: 65_535, written: "program"}));
}

function readAddress(given: string): string {
  const isOfWeb = URL.canParse(given) && ["http:", "https:"].includes(new URL(given).protocol);
  return isOfWeb ? given : refuse("must be an address such as https://example.org/prices", given);
}

function readOutcome(given: string) {
  if (given.startsWith("limit/")) return given as `limit/${string}`;
  const takes = `must be one of ${riskOutcomes.join(", ")} or limit/ID, such as limit/etcd-db`;
  return optionNamed(given, riskOutcomes) ?? refuse(takes, given);
}

function readMarks(given: string): UserSpreads {
  const marks = new Map<string, Spread>();
  for (const part of given.split(/[,;](?=[^,;=]*=)/).filter((one) => one.trim())) {
    const [id = "", ...value] = part.split("=").map((side) => side.trim());
    const read = parseSpread(value.join("="), id);
    if ("problem" in read) throw new Error(`${id} ${read.problem}`);
    if (marks.has(id)) throw new Error(`${id} is given twice`);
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
  const takes = `must be one of ${limitClasses.join(", ")}, quota or cost>USD a month, such as "cost>50000"`;
  const conditions = given.split(/,(?!\d)/).map((part): FailOn => {
    const word = optionNamed(part.trim(), [...limitClasses, "quota"]);
    if (word) return word === "quota" ? {quota: true} : {limit: word};
    const usd = /^cost\s*>(.+)$/i.exec(part.trim())?.[1] ?? refuse(takes, given);
    return {usdPerMonth: accepted(readNumber(usd, {min: 0, unit: "USD/month", written: "program", takes}))};
  });
  return Object.assign({}, ...conditions);
}
