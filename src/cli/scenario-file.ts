// Implements `headroom plan --format scenario`, which writes a scenario that is short enough to review.

import {type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {toScenarioFile} from "../lib/inputs/scenario/file.js";
import {lockMachineRatio} from "../lib/inputs/scenario/machine-ratio.js";
import type {UnsealedResult} from "../lib/inputs/scenario/saved-result.js";
import {pickNonDefaultFields} from "../lib/inputs/scenario/scenario.js";
import {toStandardNames} from "../lib/inputs/scenario/short-forms.js";
import {withExplicitStartDate} from "../lib/model/fleet/projection.js";
import type {CliInvocation} from "./invocation.js";
import {readSavedScenario} from "./saved-scenario.js";

const MAX_LINE_LENGTH = 100;

/** Formats the settings that differ from the defaults, in their short forms and with one per line, and their result. */
export async function formatShortScenario(
  input: ScenarioInput,
  result: UnsealedResult | undefined,
  {command, catalog, files, today}: CliInvocation
): Promise<string> {
  const changed = pickNonDefaultFields(input.approved ? input : withExplicitStartDate(input, catalog, today), catalog);
  const locked = lockMachineRatio(changed);
  const saved = command.scenario === undefined ? {} : (await readSavedScenario(command.scenario, catalog, files)).input;
  // Prices stay in the currency that they were given in.
  const typed = {...saved, ...command.input};
  const {regions = scenarioFields.regions.default} = changed;
  const hasOnlyNames = regions.every(({name, share, ...rest}) => share === regions[0]?.share && isEmpty(rest));

  const settings = {
    ...(changed.clusters && {clusters: changed.clusters}),
    ...(Number.isInteger(locked.machinesPerCluster) && {machinesPerCluster: locked.machinesPerCluster}),
    ...(Number.isInteger(locked.machinesPerCluster) ? locked : changed),
    ...(changed.regions && hasOnlyNames && {regions: regions.map(({name}) => name)}),
    ...(changed.server && typed.server && {server: typed.server}),
    ...(changed.vmSizes && typed.vmSizes && {vmSizes: typed.vmSizes})
  };
  return `${formatJson(toScenarioFile(toStandardNames(settings), result), "", true)}\n`;
}

const isEmpty = (object: object): boolean => Object.values(object).every((value) => value === undefined);

/** Formats JSON with each array or object on one line if it fits. */
function formatJson(value: unknown, indent: string, isExpanded = false): string {
  if (typeof value !== "object" || !value) return JSON.stringify(value);

  const isArray = Array.isArray(value);
  const items = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(([key, item]) => (isArray ? "" : `${JSON.stringify(key)}: `) + formatJson(item, `${indent}  `));
  const [open, close] = isArray ? "[]" : "{}";
  const line = `${open}${items.join(", ")}${close}`;
  if (!isExpanded && line.length <= MAX_LINE_LENGTH) return line;
  return `${open}\n${items.map((item) => `${indent}  ${item}`).join(",\n")}\n${indent}${close}`;
}
