// Defines the CLI's commands and every flag that is not a scenario setting, each with its parser and help text.

import {parseCellRules, parseColumnMapping} from "../importers/table/fields.js";
import type {ParameterDistribution} from "../lib/analyses/risk/distributions.js";
import {parseSimulationSetting} from "../lib/analyses/risk/link.js";
import {parseDistribution} from "../lib/analyses/risk/overrides.js";
import type {DistributionOverridesByParameterId} from "../lib/analyses/risk/parameters.js";
import {parseSweepShard, sweepFormats} from "../lib/analyses/sweep/rows.js";
import {parsePartialDate} from "../lib/common/text/dates.js";
import {parseEncoding} from "../lib/common/text/encodings.js";
import {parseLocalizedNumber} from "../lib/common/text/numbers.js";
import {
  findChoiceByIdOrLabel,
  quoteForMessage,
  splitCommaSeparatedList,
  throwInvalidValue,
  unwrapParseResult
} from "../lib/common/text/parse.js";
import {parseSheetNames} from "../lib/common/text/sheets.js";
import {cloudsWithPublicPriceList} from "../lib/inputs/catalog/price-books.js";
import {capacityLimitSeverities, type LimitSeverity} from "../lib/inputs/catalog/vocabulary.js";
import {scenarioFields} from "../lib/inputs/scenario/fields.js";
import {parseFieldText} from "../lib/inputs/scenario/parse.js";
import {scaleTierPresets} from "../lib/inputs/scenario/scale-tiers.js";
import {suggestValue} from "./mistakes.js";
import {SINGLE_FILE_COMMANDS} from "./out-file.js";

export const cliCommandNames =
  "plan bom compare designs layouts explain risk grow sweep config verify cluster prices serve site".split(" ");

/** The definition of one flag: the commands that accept it, its parser and its help text. */
export interface CliFlagDefinition<Value = unknown> {
  /**
   * The placeholder for the flag's value in the help, or "" for a boolean flag. "FILE" means that the flag also accepts
   * "-" for standard input, and "FILE..." means that it can be repeated.
   */
  readonly value: string;
  readonly commands: readonly string[];
  /** Parses the flag's value, or throws an Error whose message is printed after the flag's name. */
  readonly read: (text: string, command: string) => Value;
  /** The allowed values by command name, for a flag that accepts only a fixed set. */
  readonly choices?: Readonly<Record<string, readonly string[]>>;
  readonly help: string;
  /** Help text that replaces `help` for specific commands, by command name. */
  readonly helpByCommand?: Readonly<Record<string, string>>;
}

/**
 * Defines a CLI flag. The help text follows the call as a template literal:
 *
 *     defineFlag(readPort, "N", "serve")`Port to listen on.`
 *
 * @param value the value's placeholder in the help
 * @param commandList the commands that accept the flag, separated by spaces
 */
const defineFlag =
  <Value>(read: CliFlagDefinition<Value>["read"], value: string, commandList: string) =>
  ([help = ""]: TemplateStringsArray): CliFlagDefinition<Value> => ({
    value,
    commands: commandList.split(" "),
    read,
    help: help.trim()
  });

const textFlag = (value: string, commandList: string) => defineFlag((given) => given, value, commandList);
const switchFlag = (commandList: string) => defineFlag(() => true, "", commandList);

const choiceFlag =
  <const Word extends string>(value: string, choices: Readonly<Record<string, readonly Word[]>>) =>
  (help: TemplateStringsArray): CliFlagDefinition<Word> => {
    const read = (given: string, command: string) => parseFlagChoice(choices[command] ?? [], given);
    return {...defineFlag(read, value, Object.keys(choices).join(" "))(help), choices};
  };

const formats = {
  plan: ["json", "table", "scenario"],
  bom: ["table", "csv", "markdown"],
  compare: ["table", "json", "csv", "markdown"],
  designs: ["table", "json", "csv"],
  layouts: ["table", "json"],
  explain: ["text", "json"],
  risk: ["json", "csv", "table"],
  grow: ["json", "csv", "table"],
  config: ["table", "json"],
  sweep: sweepFormats,
  verify: ["text", "json", "markdown"]
} as const;
const rowTables = {
  grow: ["months", "schedule", "payments"],
  risk: ["results", "parameters", "tornado"]
} as const;
const scripts = {verify: ["fio", "promql", "kubectl"], cluster: ["script"]} as const;

/**
 * The names of the simulated quantities that `headroom risk --outcome` can select. The flag also accepts `limit/ID`,
 * which selects a capacity limit's utilization.
 */
export const riskOutcomeChoices = ["month", "nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const;

const readDraws = (given: string) => unwrapParseResult(parseSimulationSetting("draws", given));
const readSeed = (given: string) => unwrapParseResult(parseSimulationSetting("seed", given));

const SINGLE_SCENARIO_COMMANDS = "plan bom designs layouts explain risk grow sweep config verify cluster serve site";
const OUT_COMMANDS = `${SINGLE_FILE_COMMANDS} config sweep prices site`;
const PRICED_COMMANDS = "plan bom compare designs layouts explain risk grow sweep";
const scaleTiers = Object.fromEntries(
  `${SINGLE_SCENARIO_COMMANDS} compare`.split(" ").map((command) => [command, scaleTierPresets.map(({id}) => id)])
);

/**
 * The definition of every flag that is not a scenario setting, keyed by its camelCase name: `failOn` is --fail-on.
 * help.ts fills in the ((placeholders)) in the help text.
 */
export const cliFlagDefinitions = {
  scenario: textFlag("FILE", SINGLE_SCENARIO_COMMANDS)`
    Saved file or web page, or a quoted link. Flags override it.`,
  scaleTier: choiceFlag("NAME", scaleTiers)`The web UI's example fleet of this size. Flags override its values.`,
  replace: switchFlag(`${SINGLE_SCENARIO_COMMANDS} compare`)`
    Let the flags that follow replace the same flags earlier on the command line. Without it, a repeated flag is an error.`,
  cluster: textFlag("FILE...", SINGLE_SCENARIO_COMMANDS)`
    Usage snapshot of a running management cluster (see "headroom cluster --help"). It supplies the fleet size, existing nodes
    and measured usage. Several snapshots, or a directory of them, also supply the growth rate. A scenario file and
    flags override these values.`,
  madeBy: textFlag("FILE", "verify")`
    Scenario or plan that the cluster was deployed from. The report lists the differences and their likely causes.`,
  book: textFlag(
    "FILE",
    `${PRICED_COMMANDS} serve site`
  )`Custom price book as a CSV or Excel file, in the format that the Cost page exports.`,
  columns: defineFlag(parseColumnMapping, "LIST", `${SINGLE_SCENARIO_COMMANDS} compare`)`
    Correct the column mapping of an imported list or quote, as HEADING=FIELD pairs such as
    "Site=name,Size=workers,Status=ignore".`,
  cells: defineFlag(parseCellRules, "LIST", `${SINGLE_SCENARIO_COMMANDS} compare`)`
    Say what the cells of a fleet list mean. HEADING:VALUE=MEANING settles one value, such as "Status:Sunset=skip", as
    count, skip, controlPlane, worker or a number. HEADING=RULE settles a column: sum or one word for cells such as
    "healthy: 5, danger: 1", a number or skip for cells without a number, and all or live+degraded for a status.`,
  sheets: defineFlag(parseSheetNames, "LIST", `${SINGLE_SCENARIO_COMMANDS} compare`)`
    Sheets to read from the fleet list, or else from the other imported file, such as "Americas,Europe".`,
  encoding: defineFlag(parseEncoding, "NAME", `${SINGLE_SCENARIO_COMMANDS} compare`)`
    Encoding of an imported table that is not Unicode, such as windows-1250, shift_jis or euc-kr. Default: the likeliest.`,
  confirmPrices: defineFlag(splitCommaSeparatedList, "LIST", `${SINGLE_SCENARIO_COMMANDS} compare`)`
    Suppress the warning for custom prices that differ from the built-in price by a factor of 100 or more.
    Accepts price IDs or "all".`,
  format: {
    ...choiceFlag("FORMAT", formats)`Output format.`,
    helpByCommand: {
      plan: `Output format. Use scenario for a short file of your settings, which --scenario reads. For CSV files, run
        "headroom bom".`
    }
  },
  details: {
    ...switchFlag("plan bom grow layouts")`
      Add the action plan, per-node requirements, optional tiers, cost breakdown, all limits, quotas and notes. Implies
      --format table. With --format json, it adds demand, targets, quotas, failure and costLines.`,
    helpByCommand: {
      bom: "Add each node pool, with its disk targets and cost. Implies --format table.",
      grow: "Add limits, purchase periods, the order schedule and payments by year. Implies --format table.",
      layouts: "Add the isolation questions, the upgrade order and cost items. Implies --format table."
    }
  },
  depth: defineFlag(readDepth, "N", "explain")`
    Levels of operands to print, or all. Default: 2. JSON always has every level.`,
  table: choiceFlag("NAME", {bom: ["bom", "purchases", "storage", "network"]})`Table to print.`,
  rows: choiceFlag("NAME", rowTables)`Table to export. Implies --format csv.`,
  importLast: switchFlag("compare")`
    Apply imported files, such as --classes, only to the last scenario. The others keep their own fleets.`,
  failOn: {
    ...defineFlag(readFailOn, "LIST", "plan bom compare grow verify")`
      Exit with status 3 if the plan meets any of these comma-separated conditions. ((conditions))`,
    helpByCommand: {
      compare: "Exit with status 3 if the last scenario meets any of these comma-separated conditions. ((conditions))",
      grow: "Exit with status 3 if any month meets any of these comma-separated conditions. ((conditions))",
      verify:
        "Exit with status 3 if any of these comma-separated conditions is met. Without this flag, the check fails if a performance target is missed. ((conditions))"
    }
  },
  today: defineFlag(readFullDate, "DATE", "plan bom compare designs layouts explain risk grow sweep config verify")`
    Date to plan from, such as 2027-01-31. Hardware orders due before this date are marked late. Default: the current date.`,
  neededBy: defineFlag(readFullDate, "DATE", "bom")`
    Date by which the hardware must be delivered. Implies --table purchases. Default: the date in the order schedule.`,
  out: {
    ...textFlag("PATH", OUT_COMMANDS)`Output file. It must not exist unless you add --force.`,
    helpByCommand: {
      plan: "Output file. It must not exist unless you add --force. Without --format, its extension selects the format.",
      config: "Output directory. It must be empty unless you add --force.",
      site: "Empty directory for the site, or a new .html file for one web page."
    }
  },
  force: {
    ...switchFlag(OUT_COMMANDS)`Overwrite the output file.`,
    helpByCommand: {
      config:
        "Overwrite generated files in the output directory. Your settings in values.sh and any files that you added are kept.",
      site: "Overwrite the web page, or the site's files in the output directory. Other files are kept."
    }
  },
  with: defineFlag(readNames, "NAME,...", "config")`
    Optional files to add. The files that your plan requires are always generated. ((parts))`,
  only: textFlag("sizing", "config")`
    Generate only overlays for an existing stack: node pools, controller and control plane settings, Helm values and
    alerts.`,
  diff: textFlag(
    "DIR",
    "config"
  )`Print the lines that would change in a directory created with --out. Nothing is written.`,
  check: textFlag("FILE", "config")`
    Validate the component flags in a manifest, flag list, patch, Helm values file, systemd unit, script, or kubeadm,
    RKE2 or k3s configuration (up to 64 MB). Exits with status 3 if a flag is invalid, or 4 if none is recognized.`,
  etcdVersion: textFlag("VERSION", "config")`etcd minor version, such as v3.5. Default: ((etcd)).`,
  kubernetesVersion: textFlag("VERSION", "config")`Kubernetes minor version, such as v1.33. Default: ((kubernetes)).`,
  fio: textFlag("FILE...", "verify")`JSON output of fio from one or more nodes. Repeat the flag for each file.`,
  prometheus: textFlag("FILE...", "verify")`
    Output of the script from "--print promql". To supply the result of a single query, name the file after that
    query in the script, such as etcd-size.json.`,
  objects: textFlag("FILE...", "verify")`Cluster API objects, as listed by kubectl or by the "--print kubectl" script.`,
  managementCluster: {
    ...textFlag("ID", "verify config")`Management cluster that was measured, such as mc2. Default: the largest.`,
    helpByCommand: {config: "Management cluster to configure, such as mc2. Default: the largest."}
  },
  print: {
    ...choiceFlag("TOOL", scripts)`Print the command or script that collects the measurements.`,
    helpByCommand: {cluster: "Print the script that collects the usage snapshot."}
  },
  growth: textFlag("FILE", SINGLE_SCENARIO_COMMANDS)`JSON file with growth settings only. Flags override its values.`,
  step: defineFlag(
    readStep,
    "N",
    SINGLE_SCENARIO_COMMANDS
  )`Months of growth that each hardware purchase covers. Alias for --purchase-months. Takes precedence if both are set.`,
  uncertain: {
    ...defineFlag(
      readUncertainRanges,
      "LIST",
      "risk grow"
    )`Comma-separated ranges for uncertain parameters. ((ranges))`,
    helpByCommand: {
      grow: `Comma-separated ranges for uncertain parameters, including growth settings such as growth/clustersPercent.
        If you set --uncertain, --draws or --seed, the forecast includes P10 to P90 ranges and the probability of
        exceeding each limit. ((ranges))`
    }
  },
  draws: defineFlag(readDraws, "N", "risk grow")`Number of simulations. Default: ((draws)).`,
  seed: defineFlag(readSeed, "N", "risk grow")`Random seed. The same seed gives the same results. Default: ((seed)).`,
  outcome: defineFlag(readOutcome, "NAME", "risk")`
    Result to run the sensitivity analysis on. Use month for the amortized monthly cost, or limit/ID for the
    utilization of a limit, such as limit/etcd-db. Values: ((riskOutcomes)), limit/ID. Default: month.`,
  regionsCount: textFlag("RANGE", "sweep")`Number of equally sized regions, such as 1..5.`,
  shard: defineFlag(parseSweepShard, "I/N", "sweep")`
    Run only shard I of N, counting from 1. Concatenate the shards in order to get the full sweep.`,
  parquet: switchFlag(
    "sweep"
  )`Also write a Parquet file next to the --out file. Requires the @duckdb/node-api package.`,
  job: textFlag("N", "sweep")`Print a Kubernetes Indexed Job that runs the sweep in N shards. Requires --image.`,
  image: textFlag("IMAGE", "sweep")`
    Container image for the Job. Its working directory must contain the Headroom repository and its dependencies.`,
  claim: textFlag("NAME", "sweep")`PersistentVolumeClaim that the Job writes to. Default: headroom-sweep.`,
  parallelism: textFlag("N", "sweep")`Number of shards that the Job runs concurrently. Default: all.`,
  cloud: choiceFlag("CLOUD", {prices: cloudsWithPublicPriceList})`Cloud provider.`,
  region: defineFlag(readNames, "LIST", "prices")`Cloud regions, such as westeurope,northeurope.`,
  from: defineFlag(
    readAddress,
    "URL",
    "prices"
  )`URL of the price list, such as a mirror. Default: the provider's public API.`,
  keyFile: textFlag("FILE", "prices")`File that contains an API key. Required for Google Cloud.`,
  port: defineFlag(readPort, "N", "serve")`Port to listen on. Default: 3000.`,
  host: textFlag("NAME", "serve")`Address to listen on. Default: 127.0.0.1, which accepts only local connections.`,
  help: switchFlag(cliCommandNames.join(" "))`Show the common flags. Use "--help all" to show every flag.`
} satisfies Record<string, CliFlagDefinition>;

/** Returns the default format of a command when standard output is a terminal, or undefined if it has no formats. */
export function getDefaultOutputFormatForTty(command: string): string | undefined {
  const available: readonly string[] = cliFlagDefinitions.format.choices?.[command] ?? [];
  return available.includes("table") ? "table" : available[0];
}

export type CliFlagKey = keyof typeof cliFlagDefinitions;

/** Returns the option that the user's text names, or throws an Error that lists the valid options. */
export function parseFlagChoice<Word extends string>(options: readonly Word[], given: string): Word {
  const option = findChoiceByIdOrLabel(given, options);
  if (option !== undefined) return option;
  throw new Error(`must be one of ${options.join(", ")}, got ${quoteForMessage(given)}${suggestValue(given, options)}`);
}

function readNames(given: string): string[] {
  return [...new Set(given.split(/[\s,;]+/).filter(Boolean))];
}

function readFullDate(given: string): string {
  const expectation = "must be a date such as 2027-01-31";
  const parsed = parsePartialDate(given, {requirement: expectation});
  if ("problem" in parsed) throw new Error(parsed.problem);
  return parsed.date.length < "2027-01-31".length ? throwInvalidValue(expectation, given) : parsed.date;
}

function readStep(given: string): number | "auto" {
  return unwrapParseResult(parseFieldText({...scenarioFields.purchaseMonths, default: "auto"}, given)) as
    | number
    | "auto";
}

function readDepth(given: string): number {
  if (given === "all") return Number.POSITIVE_INFINITY;
  return /^[1-9]\d*$/.test(given)
    ? Number(given)
    : throwInvalidValue("must be all or a number of levels, such as 3", given);
}

function readPort(given: string): number {
  return unwrapParseResult(parseLocalizedNumber(given, {integer: true, min: 0, max: 65_535, written: "program"}));
}

function readAddress(given: string): string {
  const isHttp = URL.canParse(given) && ["http:", "https:"].includes(new URL(given).protocol);
  return isHttp ? given : throwInvalidValue("must be a URL such as https://example.org/prices", given);
}

function readOutcome(given: string) {
  if (given.startsWith("limit/")) return given as `limit/${string}`;
  const expectation = `must be one of ${riskOutcomeChoices.join(", ")} or limit/ID, such as limit/etcd-db`;
  return findChoiceByIdOrLabel(given, riskOutcomeChoices) ?? throwInvalidValue(expectation, given);
}

/**
 * Parses the value of --uncertain, a list of ID=RANGE pairs that override the ranges from which Monte Carlo parameters
 * are sampled.
 */
function readUncertainRanges(given: string): DistributionOverridesByParameterId {
  const ranges = new Map<string, ParameterDistribution>();
  for (const pair of given.split(/[,;](?=[^,;=]*=)/).filter((entry) => entry.trim())) {
    const [id = "", ...value] = pair.split("=").map((side) => side.trim());
    const parsed = parseDistribution(value.join("="), id);
    if ("problem" in parsed) throw new Error(`${id} ${parsed.problem}`);
    if (ranges.has(id)) throw new Error(`${id} is specified twice`);
    ranges.set(id, parsed.spread);
  }
  return Object.fromEntries(ranges);
}

/** The parsed conditions of --fail-on. The command exits with status 3 if the plan meets any of them. */
export interface FailOnConditions {
  /**
   * Which exceeded capacity limits fail the command. "hard" means only hard limits, "advice" adds soft limits, and
   * "policy" also adds the user's --policy-cap.
   */
  readonly limit?: LimitSeverity;
  readonly quota?: true;
  readonly requirements?: true;
  readonly usdPerMonth?: number;
}

function readFailOn(given: string): FailOnConditions {
  const expectation =
    'must be hard, soft, policy, quota, requirements or a monthly cost limit in USD, such as "cost>50000"';
  const conditions = given.split(/,(?!\d)/).map((condition): FailOnConditions => {
    const word = findChoiceByIdOrLabel(condition.trim(), [...capacityLimitSeverities, "quota", "requirements"]);
    if (word === "quota" || word === "requirements") return {[word]: true};
    if (word) return {limit: word};
    const usd = /^cost\s*>(.+)$/i.exec(condition.trim())?.[1] ?? throwInvalidValue(expectation, given);
    return {
      usdPerMonth: unwrapParseResult(
        parseLocalizedNumber(usd, {min: 0, unit: "USD/month", written: "program", requirement: expectation})
      )
    };
  });
  return Object.assign({}, ...conditions);
}
