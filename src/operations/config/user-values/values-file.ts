// Creates values.sh, the file that holds the user's values, and finds values that the user entered in variables.sh.

import {type ConfigFile, createConfigFile} from "../config-file.js";
import type {UserSuppliedShellVariable} from "../setup.js";
import type {EndpointShellVariable} from "./addresses.js";
import {formatShellExport, parseShellAssignments, quoteForShell, type ShellAssignment} from "./assignments.js";

export const USER_VALUES_FILE_NAME = "values.sh";

const HEADER = [
  "# Your values. Headroom creates this file once and never overwrites it.",
  "# shellcheck shell=bash disable=SC2034",
  "",
  "# Enter each value between :- and the closing brace. A variable that is set in the environment takes precedence."
];

const ADDRESS_HEADER = [
  "# Headroom writes the following addresses into manifests. Separate multiple addresses with spaces.",
  "# After a change, run the same headroom config command again with --force."
];

/** Matches the line that ends the user-editable section of variables.sh. All Headroom versions write this line. */
const PLAN_SECTION = /^# From the plan\n(?:export(?: \w+=true)+\n)?/m;

/** Matches the line of variables.sh that loads values.sh. */
export const SOURCE_VALUES_SH_LINE_PATTERN = /^.*BASH_SOURCE.*values\.sh.*$/m;

interface ValuesInput {
  readonly variables: readonly UserSuppliedShellVariable[];
  readonly settings: readonly EndpointShellVariable[];
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  /** The text of the existing variables.sh, or "" if there is none. */
  readonly previous: string;
}

/**
 * Generates values.sh, the file in which the user sets shell variables and endpoints for the deployment scripts. Values
 * that the user already entered in variables.sh or in manifests are carried over.
 */
export function generateUserValuesFile({variables, settings, addresses, previous}: ValuesInput): ConfigFile {
  const migrated = migrateUserSection(previous, variables);
  const migratedNames = new Set(parseShellAssignments(migrated).map(({name}) => name));

  const variableLines = variables
    .filter(({name}) => !migratedNames.has(name))
    .flatMap(({name, comment}) => [`# ${comment}`, formatShellExport(name)]);

  const addressLines = settings.flatMap(({name, description, example}) => [
    `# ${description}, such as ${example}.`,
    `${name}=${quoteForShell(addresses.get(name)?.join(" ") ?? "")}`
  ]);

  const lines = [
    ...HEADER,
    ...(migrated ? [migrated] : []),
    ...variableLines,
    ...(settings.length ? ["", ...ADDRESS_HEADER, ...addressLines] : [])
  ];
  const about = "Your values, which Headroom never overwrites.";
  return {...createConfigFile({path: USER_VALUES_FILE_NAME, text: `${lines.join("\n")}\n`, about}), isPrivate: true};
}

/** Returns the assignments in variables.sh that the user made or changed. */
export function findUserEditedAssignments(
  previous: string,
  variables: readonly UserSuppliedShellVariable[]
): ShellAssignment[] {
  const assignments = parseShellAssignments(previous.replace(PLAN_SECTION, ""));
  return assignments.filter((assignment) => assignment.value !== "" && !isDefault(assignment, variables));
}

/**
 * Returns whether an assignment still has the default that Headroom wrote. The comment above the assignment records
 * that default, which can differ between Headroom versions.
 */
function isDefault(
  {name, value, previousLine}: ShellAssignment,
  variables: readonly UserSuppliedShellVariable[]
): boolean {
  const recorded = /^# .* Default: (\S+)$/.exec(previousLine)?.[1];
  return value === (recorded ?? variables.find((variable) => variable.name === name)?.defaultValue);
}

/**
 * Returns the user-editable section of an old variables.sh, with the user's comments, helper variables and commands.
 * Values that still equal their default are cleared, so that the defaults of later Headroom versions apply.
 */
function migrateUserSection(previous: string, variables: readonly UserSuppliedShellVariable[]): string {
  const [userSection = "", planSection = ""] = previous.split(PLAN_SECTION);
  let text = userSection
    .replace(/^(?:#.*\n)+\n/, "")
    .replace(/^# (?:Fill in what is yours|Set your values in values\.sh).*\n/m, "")
    .replace(SOURCE_VALUES_SH_LINE_PATTERN, "");

  for (const assignment of parseShellAssignments(text)) {
    if (isDefault(assignment, variables))
      text = text.replace(assignment.statement, () => formatShellExport(assignment.name));
  }

  const addedBelow = findUserEditedAssignments(planSection, variables).map(({statement}) => statement);
  return [text.trim(), ...addedBelow].join("\n");
}
