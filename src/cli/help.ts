// Builds the help text from data/text/help.txt, the flag table and the scenario fields.

import {MAX_COMPARED_SCENARIOS} from "../lib/analyses/compare/comparison.js";
import {defaultSimulationSettings} from "../lib/analyses/risk/parameters.js";
import {formatList, joinParagraphs} from "../lib/common/text/format.js";
import {formatTitledSection, preventLineBreaks, wrapText} from "../lib/common/text/terminal.js";
import {
  type ChoiceField,
  type FieldDefinition,
  getAutoOrNoneKeyword,
  type NumberField
} from "../lib/inputs/scenario/field-kinds.js";
import {
  type FieldKey,
  fieldGroupNames,
  fieldKeys,
  listFieldsInGroup,
  scenarioFields,
  toFlagName
} from "../lib/inputs/scenario/fields.js";
import {modernizeLegacyFlagName, modernizeLegacyFlagValue} from "../lib/inputs/scenario/flag-names.js";
import {infrastructureOptions} from "../lib/inputs/scenario/runs-on.js";
import {OPTIONAL_FILE_GROUPS} from "../operations/config/optional-files.js";
import {renderTextTemplate} from "../operations/config/template-renderer.js";
import {DEFAULT_VERSION_DESCRIPTIONS} from "../operations/config/versions.js";
import {
  type CliFlagDefinition,
  type CliFlagKey,
  cliFlagDefinitions,
  getDefaultOutputFormatForTty,
  riskOutcomeChoices
} from "./flags.js";

type Key = CliFlagKey | FieldKey;

const fleetFlags: readonly Key[] = ["clusters", "machines", "provider", "platform", "regions", "scenario"];

/** The flags that each command's help lists first, by command name. */
const commonFlags: Readonly<Record<string, readonly Key[]>> = {
  plan: [...fleetFlags, "growthPercent", "centraliseMetrics", "format", "details", "failOn"],
  grow: [...fleetFlags, "growthPercent", "to", "by", "horizon", "format", "rows", "failOn"],
  designs: [...fleetFlags, "survive", "rtoMinutes", "maxBlastRadius", "budget", "growthPercent", "format"],
  layouts: [...fleetFlags, "remoteManagement", "environments", "rtoMinutes", "residency", "upgradeFirst", "format"],
  compare: ["format", "failOn", "priceBook"],
  risk: [...fleetFlags, "outcome", "uncertain", "draws", "format"],
  explain: [...fleetFlags, "overrides", "format"],
  sweep: [...fleetFlags, "out", "force", "format"],
  config: ["out", "force", "only", "with", "diff", "check", ...fleetFlags],
  cluster: ["print"],
  verify: ["cluster", "madeBy", "fio", "prometheus", "objects", "print", "format", "failOn", "clusters", "scenario"],
  prices: ["cloud", "region", "out"],
  serve: ["port", "host", ...fleetFlags]
};

/** CLI-only sentences that the help appends to the site's description of a setting. */
const commandLineNotes: Readonly<Partial<Record<FieldKey, string>>> = {
  clustersPercent:
    "Set the period with --per. For an annual rate, you can use --growth-percent instead, which takes precedence.",
  ownHosts: "The utilization applies to memory, disk and CPU, unless you set CPU separately with the cpuPercent key."
};

/** CLI-only descriptions for the settings whose description on the site does not apply to the CLI. */
const commandLineHelp: Readonly<Partial<Record<FieldKey, string>>> = {
  basis:
    'Sizing method. Use "demand" to size for the expected load, "guide" for the sizes in the unofficial NKP scaling guide, or "larger" for the higher of the two on each BOM line.',
  policyCap:
    "Your policy limit on workload clusters per management cluster. Auto means no limit. With --basis guide, Auto means 500 clusters (600 for the guide's XL design).",
  ownBook:
    "Name of a price book that was imported in the web UI. This flag records only the name. To load the prices, use --price-file."
};

/** The terminal column at which flag descriptions start. */
const DESCRIPTION_COLUMN = 32;

/** The values for the ((placeholders)) in the help text. */
const placeholders = {
  ...DEFAULT_VERSION_DESCRIPTIONS,
  parts: ["", "all: All optional files.", ...OPTIONAL_FILE_GROUPS.map(({name, about}) => `${name}: ${about}.`)].join(
    "\n"
  ),
  riskOutcomes: riskOutcomeChoices.join(", "),
  mostCompared: MAX_COMPARED_SCENARIOS,
  draws: defaultSimulationSettings.draws,
  seed: defaultSimulationSettings.seed,
  conditions: [
    "",
    "hard: the plan is infeasible or exceeds a hard limit.",
    "soft: the plan is infeasible or exceeds a hard or soft limit.",
    "policy: the plan is infeasible or exceeds a hard limit, a soft limit or --policy-cap.",
    "quota: the plan exceeds --quota or a default provider quota. Quotas that cannot be checked are reported but do not cause a failure.",
    "requirements: the plan misses --survive, --rto-minutes, --max-blast-radius or --budget.",
    '"cost>50000": the amortized monthly cost exceeds $50,000.'
  ].join("\n"),
  ranges: [
    "",
    "Low, likely and high values: input/clusters=250~300~400",
    "10th, 50th and 90th percentiles (put P before the first value): price/onprem/pue=P1.4~1.5~1.8",
    "Fixed value: price/onprem/pue=1.5",
    'To list the IDs, run "headroom risk --rows parameters".'
  ].join("\n")
};

/**
 * Returns the help of a command, or the overview if no command is given.
 *
 * @param template The text of data/text/help.txt: the overview, then a `== NAME` section for each command.
 */
export function formatHelp(template: string, command?: string): string {
  const [overview = "", ...sections] = template.split(/^== /m);
  if (command === undefined) return renderTextTemplate(overview, placeholders);

  const text = sections.find((candidate) => candidate.startsWith(`${command}\n`));
  if (text === undefined) throw new Error(`data/text/help.txt has no section for ${command}`);
  return renderTextTemplate(text.slice(command.length + 1), {...placeholders, flags: describeFlags(command)});
}

/** Lists the flags of a command: the common ones, its other flags, and then the scenario fields by group. */
function describeFlags(command: string): string {
  const common = commonFlags[command] ?? [];
  const list = (title: string, keys: readonly Key[]) =>
    formatTitledSection(title, ...keys.map((key) => formatFlagHelp(key, command)));

  // The cluster command tolerates scenario flags, but they have no effect on its script.
  if (command === "cluster") return list("Flags", common);

  const isOther = (key: Key) => !common.includes(key);
  const commandFlagKeys = (Object.keys(cliFlagDefinitions) as CliFlagKey[]).filter((key) =>
    cliFlagDefinitions[key].commands.includes(command)
  );
  const fieldGroups = command === "prices" ? [] : fieldGroupNames;
  return joinParagraphs(
    list("Common flags", common),
    list("Other flags", commandFlagKeys.filter(isOther)),
    ...fieldGroups.map((group) => list(`Scenario flags (${group})`, listFieldsInGroup(group).filter(isOther))),
    'Use - as a FILE to read standard input. Run "headroom --help" to see the exit codes.'
  );
}

/** The help text for one flag. */
interface HelpEntry {
  /** The placeholder for the flag's value, such as "FILE", or "" if the flag takes no value. */
  readonly value: string;
  readonly sentences: readonly (string | false | undefined)[];
}

function formatFlagHelp(key: Key, command: string): string {
  const released = toFlagName(key);
  const name = modernizeLegacyFlagName(released);
  const {value, sentences} = isField(key) ? fieldEntry(key) : flagEntry(cliFlagDefinitions[key], command);
  const alias = name !== released && preventLineBreaks(`Formerly --${released}.`);
  const description = [...sentences, alias].filter(Boolean).join(" ");

  const usage = `  --${name} ${value}`.trimEnd();
  if (usage.length + 2 <= DESCRIPTION_COLUMN) return wrapText(description, usage.padEnd(DESCRIPTION_COLUMN));
  return `${usage}\n${wrapText(description, " ".repeat(DESCRIPTION_COLUMN))}`;
}

function isField(key: Key): key is FieldKey {
  return fieldKeys.some((field) => field === key);
}

function flagEntry(flag: CliFlagDefinition, command: string): HelpEntry {
  const help = renderTextTemplate(joinLines(flag.helpByCommand?.[command] ?? flag.help), placeholders).trimEnd();
  const options = flag.choices?.[command];
  return {
    value: flag.value,
    sentences: [
      help,
      options && listValues(options),
      flag === cliFlagDefinitions.format && describeDefaultFormat(command),
      flag === cliFlagDefinitions.rows && `Default: ${options?.[0]}.`
    ]
  };
}

function describeDefaultFormat(command: string): string {
  const piped = cliFlagDefinitions.format.choices?.[command]?.[0];
  const atTerminal = getDefaultOutputFormatForTty(command);
  return atTerminal === piped ? `Default: ${piped}.` : `Default: ${atTerminal} in a terminal, otherwise ${piped}.`;
}

function fieldEntry(key: FieldKey): HelpEntry {
  const field: FieldDefinition = scenarioFields[key];
  const {value, sentences} = describeValues(field, toFlagName(key));
  const note = key === "provider" ? describeManagedServices() : commandLineNotes[key];
  return {value, sentences: [commandLineHelp[key] ?? joinLines(field.help), note, ...sentences]};
}

function describeManagedServices(): string {
  const services = infrastructureOptions.flatMap(({id, input}) => (input.managedControlPlane ? id : []));
  return `You can also use ${formatList(services, "or")} to run both the workload and management clusters on managed Kubernetes. The in-memory provider is for testing.`;
}

/** Describes the values that a scenario field accepts, and its default. */
function describeValues(field: FieldDefinition, flag: string): HelpEntry {
  const entry = (value: string, ...sentences: HelpEntry["sentences"]): HelpEntry => ({value, sentences});
  const byDefault = (value: unknown) => preventLineBreaks(`Default: ${value}.`);

  switch (field.type) {
    case "number":
      return entry("N", describeRange(field), field.default !== "derived" && byDefault(field.default));
    case "date":
      return entry("DATE", "Format: YYYY-MM or YYYY-MM-DD.", byDefault(field.default));
    case "switch":
      return entry("BOOL", listValues(["true", "false"]), byDefault(field.default));
    case "choice":
      return entry(
        "NAME",
        listValues(field.options.map((option) => nameOption(option, field, flag))),
        byDefault(modernizeLegacyFlagValue(flag, field.default))
      );
    case "text":
      return entry("TEXT", `Up to ${field.maxLength} characters.`);
    case "approval":
    case "hardware":
      return entry("RECORD", "RECORD is JSON, or the value in a share link.");
    case "regions":
      return entry("LIST", `Up to ${field.maxItems} regions.`, byDefault(`one region named ${field.default[0]?.name}`));
    case "environments":
      return entry("LIST", `Up to ${field.maxItems} environments.`);
    case "names":
      if (flag === "vmSizes")
        return entry(
          "LIST|FILE",
          `Up to ${field.maxItems} sizes. FILE is a table of sizes, or the output of "openstack flavor list" or "kubectl get virtualmachineclass".`
        );
      return entry("LIST", `Up to ${field.maxItems} ${flag === "growthEvents" ? "events" : "names"}.`);
    case "classes":
      return entry(
        "LIST|FILE",
        `Up to ${field.maxItems} profiles.`,
        "FILE has one row per profile or cluster, and can be a cluster list from kubectl, tanzu or rancher."
      );
    case "milestones":
      return entry(
        "LIST|FILE",
        `Up to ${field.maxItems} milestones, such as 2027-06:400:8000.`,
        "FILE is a CSV or Excel file with the same columns."
      );
    case "amounts": {
      if (flag === "overrides") return entry("ID=VALUE", "Repeat the flag, or separate pairs with commas.");
      if (flag === "currency") return entry("CODE:RATE");
      const keys = field.names?.map((name) => modernizeLegacyFlagValue(flag, name));
      const lead = field.entryUnits ? "You can also enter key:number pairs with these keys" : "Keys";
      const accepted = keys ? `${lead}: ${keys.join(", ")}.` : `Up to ${field.maxItems} entries.`;
      if (!field.sizes) return entry("KEY:N,...", accepted);
      return entry(
        "LIST|FILE",
        accepted,
        `Up to ${field.sizes} host types per region. FILE is a host list, an RVTools export or a response of Prism's host APIs.`
      );
    }
  }
}

function describeRange(field: NumberField): string {
  const special = getAutoOrNoneKeyword(field);
  if (field.allowedValues) return listValues([...(special ? [special] : []), ...field.allowedValues.map(String)]);
  return `Range: ${field.min} to ${field.max}.`;
}

/** Formats an allowed flag value for the help, adding the site's label if it differs: "demand (Calculated)". */
function nameOption(option: string, {labels}: ChoiceField, flag: string): string {
  const name = modernizeLegacyFlagValue(flag, option);
  const label = labels?.[option];
  const letters = (text: string) => text.toLowerCase().replace(/[^a-z\d]/g, "");
  return label && name === option && !letters(label).includes(letters(name))
    ? `${name} (${label.replace(/^Hosted \((.*)\)$/, "$1").replace(/ \((.*)\)$/, ", $1")})`
    : name;
}

function joinLines(text: string): string {
  return text.replace(/\s+/g, " ");
}

function listValues(values: readonly string[]): string {
  return `${values.length === 1 ? "Value" : "Values"}: ${values.join(", ")}.`;
}
