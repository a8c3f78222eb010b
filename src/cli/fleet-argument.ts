// Resolves the file in a command such as `headroom bom fleet.csv`, which is a fleet list or a saved plan.

import {isFleetText} from "../lib/inputs/scenario/file-kinds.js";
import {findImportFlag, type ParsedCommand} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";
import {SPREADSHEET_FILE} from "./mistakes.js";
import {isScenarioLink} from "./saved-scenario.js";

/** Returns files in which each argument is read only once, because it can be a pipe that is first read for its kind. */
export function readArgumentsOnce({fleet, positionals}: ParsedCommand, files: CliEnvironment): CliEnvironment {
  const paths = [fleet, ...positionals];
  const texts = new Map<string, string>();
  return {
    ...files,
    read(file, maxBytes) {
      const text = texts.get(file) ?? files.read(file, maxBytes);
      if (paths.includes(file)) texts.set(file, text);
      return text;
    },
    async readTable(file, form) {
      const text = texts.get(file);
      return text === undefined ? files.readTable(file, form) : {text, notes: []};
    }
  };
}

/** Returns whether a path names a list of clusters, a folder of manifests or a command's output, and not a plan. */
export function isFleetList(path: string, files: CliEnvironment): boolean {
  if (isScenarioLink(path)) return false;
  if (SPREADSHEET_FILE.test(path) || files.listFiles(path)) return true;

  let text: string;
  try {
    text = files.read(path);
  } catch {
    // The reader of its likelier kind reports the cause, or decodes the file.
    return !/\.(?:json|ya?ml|html)$/i.test(path);
  }
  return isFleetText(text);
}

/**
 * Returns the command with its argument as --scenario, or as the list to import.
 *
 * @throws Error if a flag names another file of the same kind
 */
export function resolveFleetArgument(command: ParsedCommand, files: CliEnvironment): ParsedCommand {
  const {fleet, scenario, lists, input, book} = command;
  if (fleet === undefined) return command;

  if (!isFleetList(fleet, files)) {
    if (scenario !== undefined) throw new Error(`${fleet} is a saved plan, so it cannot be combined with --scenario`);
    const flag = findImportFlag(command);
    if (flag && !(lists ?? book)) throw new Error(`--${flag} requires a list to import, but ${fleet} is a saved plan`);
    return {...command, scenario: fleet};
  }

  if (lists?.classes ?? input.classes)
    throw new Error(`${fleet} is a fleet list, so it cannot be combined with --classes`);
  return {...command, lists: {...lists, classes: fleet}};
}
