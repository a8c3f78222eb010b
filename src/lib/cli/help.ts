// Builds the help text from data/text/help.txt, the flag table and the scenario fields.

import {MOST_COMPARED} from "../compare/comparison.js";
import {parts} from "../operations/config/parts.js";
import {defaultWords} from "../operations/config/versions.js";
import {renderTextTemplate} from "../operations/config/yaml.js";
import {certainAsData} from "../risk/parameters.js";
import {type ChoiceField, type Field, type NumberField, specialValueOf} from "../scenario/field-kinds.js";
import {type FieldKey, fieldKeys, fields, fieldsOf, flagOf, groups} from "../scenario/fields.js";
import {standardFlag, standardValue} from "../scenario/flag-names.js";
import {runsOnChoices} from "../scenario/runs-on.js";
import {formatList, paragraphs} from "../text/format.js";
import {keepTogether, section, wrap} from "../text/terminal.js";
import {commands, type Flag, type FlagKey, flags, riskOutcomes, terminalFormat} from "./flags.js";

type Key = FlagKey | FieldKey;

const fleetFlags: readonly Key[] = ["clusters", "machines", "provider", "platform", "regions", "scenario"];

/** The help of each command lists these flags first. */
const commonFlags: Readonly<Record<string, readonly Key[]>> = {
  plan: [...fleetFlags, "growthPercent", "centraliseMetrics", "format", "details", "failOn"],
  grow: [...fleetFlags, "growthPercent", "to", "by", "horizon", "format", "rows", "failOn"],
  layouts: [...fleetFlags, "remoteManagement", "environments", "outageMinutes", "residency", "upgradeFirst", "format"],
  compare: ["format", "failOn", "priceBook"],
  risk: [...fleetFlags, "outcome", "uncertain", "draws", "format"],
  explain: [...fleetFlags, "format"],
  sweep: [...fleetFlags, "out", "force", "format"],
  config: ["out", "force", "with", "diff", "check", ...fleetFlags],
  cluster: ["print"],
  verify: ["cluster", "madeBy", "fio", "prometheus", "objects", "print", "format", "failOn", "clusters", "scenario"],
  prices: ["cloud", "region", "out"],
  serve: ["port", "host", ...fleetFlags]
};

/** The CLI help appends these notes to the setting descriptions that it shares with the site. */
const commandLineNotes: Readonly<Partial<Record<FieldKey, string>>> = {
  clustersPercent:
    "Set the period with --per. For an annual rate, you can use --growth-percent instead, which takes precedence.",
  ownHosts: "usedPercent is the utilization of memory, disk and CPU. Set cpuPercent if CPU utilization differs."
};

/** These descriptions replace the site's text for settings where that text does not apply to the CLI. */
const commandLineHelp: Readonly<Partial<Record<FieldKey, string>>> = {
  ownBook: "Name of a price book imported on the site. To load a price book in the CLI, use --price-file."
};

/** Flag descriptions start at this column. */
const DESCRIPTION_COLUMN = 32;

/** These values replace the ((placeholders)) in the help text. */
const placeholders = {
  ...defaultWords,
  parts: ["", "all: All optional files.", ...parts.map(({name, about}) => `${name}: ${about}.`)].join("\n"),
  riskOutcomes: riskOutcomes.join(", "),
  mostCompared: MOST_COMPARED,
  draws: certainAsData.draws,
  seed: certainAsData.seed,
  conditions: [
    "",
    "hard: the plan is infeasible or exceeds a hard limit.",
    "soft: the plan is infeasible or exceeds a hard or soft limit.",
    "policy: the plan is infeasible or exceeds a hard limit, a soft limit or --policy-cap.",
    "quota: the plan exceeds --quota or a default provider quota. Quotas that cannot be checked are listed.",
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
export function helpText(template: string, command?: string): string {
  const [overview = "", ...sections] = template.split(/^== /m);
  if (command === undefined) return renderTextTemplate(overview, placeholders);

  const text = sections.find((candidate) => candidate.startsWith(`${command}\n`));
  if (text === undefined) throw new Error(`data/text/help.txt has no section for ${command}`);
  return renderTextTemplate(text.slice(command.length + 1), {...placeholders, flags: describeFlags(command)});
}

/** Returns the help of every command, followed by the overview. */
export function allHelpText(template: string): string {
  return [...commands.map((command) => helpText(template, command)), helpText(template)].join("\n");
}

/** Lists the flags of a command: the common ones, its other flags, and then the scenario fields by group. */
function describeFlags(command: string): string {
  const common = commonFlags[command] ?? [];
  const list = (title: string, keys: readonly Key[]) =>
    section(title, ...keys.map((key) => formatFlagHelp(key, command)));

  // The cluster command tolerates scenario flags, but they have no effect on its script.
  if (command === "cluster") return list("Flags", common);

  const isOther = (key: Key) => !common.includes(key);
  const commandFlagKeys = (Object.keys(flags) as FlagKey[]).filter((key) => flags[key].commands.includes(command));
  const fieldGroups = command === "prices" ? [] : groups;
  return paragraphs(
    list("Common flags", common),
    list("Other flags", commandFlagKeys.filter(isOther)),
    ...fieldGroups.map((group) => list(`Scenario flags (${group})`, fieldsOf(group).filter(isOther))),
    'Use - as a FILE to read standard input. Run "headroom --help" to see the exit codes.'
  );
}

/** A help entry holds the text that is printed for one flag. */
interface HelpEntry {
  /** The flag's value is shown as this placeholder, which is "" if the flag has no value. */
  readonly value: string;
  readonly sentences: readonly (string | false | undefined)[];
}

function formatFlagHelp(key: Key, command: string): string {
  const released = flagOf(key);
  const name = standardFlag(released);
  const {value, sentences} = isField(key) ? fieldEntry(key) : flagEntry(flags[key], command);
  const alias = name !== released && keepTogether(`Formerly --${released}.`);
  const description = [...sentences, alias].filter(Boolean).join(" ");

  const usage = `  --${name} ${value}`.trimEnd();
  if (usage.length + 2 <= DESCRIPTION_COLUMN) return wrap(description, usage.padEnd(DESCRIPTION_COLUMN));
  return `${usage}\n${wrap(description, " ".repeat(DESCRIPTION_COLUMN))}`;
}

function isField(key: Key): key is FieldKey {
  return fieldKeys.some((field) => field === key);
}

function flagEntry(flag: Flag, command: string): HelpEntry {
  const help = renderTextTemplate(joinLines(flag.helpByCommand?.[command] ?? flag.help), placeholders).trimEnd();
  const options = flag.words?.[command];
  return {
    value: flag.value,
    sentences: [
      help,
      options && listValues(options),
      flag === flags.format && describeDefaultFormat(command),
      flag === flags.rows && `Default: ${options?.[0]}.`
    ]
  };
}

function describeDefaultFormat(command: string): string {
  const piped = flags.format.words?.[command]?.[0];
  const atTerminal = terminalFormat(command);
  return atTerminal === piped ? `Default: ${piped}.` : `Default: ${atTerminal} in a terminal, otherwise ${piped}.`;
}

function fieldEntry(key: FieldKey): HelpEntry {
  const field: Field = fields[key];
  const {value, sentences} = describeValues(field, flagOf(key));
  const note = key === "provider" ? describeManagedServices() : commandLineNotes[key];
  return {value, sentences: [commandLineHelp[key] ?? joinLines(field.help), note, ...sentences]};
}

function describeManagedServices(): string {
  const services = runsOnChoices.flatMap(({id, input}) => (input.managedControlPlane ? id : []));
  return `In addition to the values below, you can use ${formatList(services, "or")} to run both the workload and management clusters on managed Kubernetes. The in-memory provider is for testing.`;
}

/** Describes the values that a scenario field accepts, and its default. */
function describeValues(field: Field, flag: string): HelpEntry {
  const entry = (value: string, ...sentences: HelpEntry["sentences"]): HelpEntry => ({value, sentences});
  const byDefault = (value: unknown) => keepTogether(`Default: ${value}.`);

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
        byDefault(standardValue(flag, field.default))
      );
    case "text":
      return entry("TEXT", `Up to ${field.most} characters.`);
    case "regions":
      return entry("LIST", `Up to ${field.most} regions.`, byDefault(field.default[0]?.name));
    case "environments":
      return entry("LIST", `Up to ${field.most} environments.`);
    case "names":
      return entry("LIST", `Up to ${field.most} names.`);
    case "classes":
      return entry(
        "LIST|FILE",
        `Up to ${field.most} profiles.`,
        "FILE has one row per profile or cluster, and can be a cluster list from kubectl, tanzu or rancher."
      );
    case "milestones":
      return entry(
        "LIST|FILE",
        `Up to ${field.most} milestones, such as 2027-06:400:8000.`,
        "FILE is a CSV or Excel file with the same columns."
      );
    case "amounts": {
      if (flag === "currency") return entry("CODE:RATE");
      const keys = field.names?.map((name) => standardValue(flag, name));
      const lead = field.spoken ? "You can also enter key:number pairs with these keys" : "Keys";
      const accepted = keys ? `${lead}: ${keys.join(", ")}.` : `Up to ${field.most} entries.`;
      if (!field.sizes) return entry("KEY:N,...", accepted);
      return entry("LIST|FILE", accepted, `Up to ${field.sizes} host sizes. FILE is a host list or an RVTools export.`);
    }
  }
}

function describeRange(field: NumberField): string {
  const special = specialValueOf(field);
  if (field.among) return listValues([...(special ? [special] : []), ...field.among.map(String)]);
  return `Range: ${field.min} to ${field.max}.`;
}

/** Returns an option as the user types it, with its label on the site if the two differ: "demand (Calculated)". */
function nameOption(option: string, {words: labels}: ChoiceField, flag: string): string {
  const name = standardValue(flag, option);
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
