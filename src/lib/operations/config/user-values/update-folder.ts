// Decides what `config --out` writes into a folder, so that the user's values survive. `config --diff` reports the same
// result.

import {errorMessage} from "../../../text/parse.js";
import type {ConfigFile} from "../config-file.js";
import type {FleetContext} from "../context.js";
import {filesFor, isGenerated, listVariables, partsIn} from "../files.js";
import type {ConfigNotice} from "../notices.js";
import {namesIn} from "../yaml.js";
import {type AddressSetting, isPlaceholder, listAddressSettings} from "./addresses.js";
import {type Assignment, findValue, parseAssignments} from "./assignments.js";
import {
  reportAddressCounts,
  reportEdits,
  reportKeptFile,
  reportMigration,
  reportMissingAddresses,
  reportMissingVariables
} from "./value-notices.js";
import {createValuesFile, findEdits, LOADS_VALUES, VALUES_FILE} from "./values-file.js";

/** Returns the text of a file in the folder, or undefined if the file does not exist. */
export type ReadFile = (path: string) => string | undefined;

export interface FolderUpdate {
  /** The files to write. They include values.sh only if the folder does not have it. */
  readonly files: readonly ConfigFile[];
  /** The paths of generated files that the user has filled in, which are not written. */
  readonly keptPaths: readonly string[];
  readonly notices: readonly ConfigNotice[];
}

/** Determines which files to write to an output directory. Optional file groups that it already has are updated too. */
export function planFolderUpdate(
  context: FleetContext,
  requestedGroups: readonly string[],
  read: ReadFile
): FolderUpdate {
  const groups = [...requestedGroups, ...findExistingGroups(context, read)];
  const defaultFiles = filesFor(context, groups);
  const variables = listVariables(context);
  const settings = listAddressSettings(
    defaultFiles.map(({path}) => path),
    context
  );

  // Collect the user's values. values.sh takes precedence over edits to generated files.
  const valuesText = read(VALUES_FILE);
  const values = parseAssignments(valuesText ?? "");
  const previous = read("variables.sh") ?? "";
  const edits = findEdits(previous, variables).filter(({name}) => !findValue(values, name));
  const addresses = resolveAddresses(settings, values, read);

  // Generate the files with these values.
  const generated = addresses.size ? filesFor({...context, addresses}, groups) : defaultFiles;
  const keptPaths = generated.filter((file) => isFilledIn(file, read)).map(({path}) => path);
  const files = generated.filter(({path}) => !keptPaths.includes(path));

  const isNewFolder = valuesText === undefined && previous === "";
  const entries = valuesText === undefined ? parseAssignments(previous) : [...values, ...edits];
  const notices = [
    ...(isNewFolder ? [] : reportMissingVariables(variables, entries)),
    ...(isNewFolder ? [] : reportMissingAddresses(settings, addresses, values)),
    ...reportAddressCounts(settings, addresses),
    ...keptPaths.map(reportKeptFile)
  ];

  if (valuesText === undefined) {
    const valuesFile = createValuesFile({variables, settings, addresses, previous});
    return {
      files: [...files.slice(0, 1), valuesFile, ...files.slice(1)], // after the README
      keptPaths,
      notices: [...reportMigration(edits, [...addresses.keys()], variables), ...notices]
    };
  }
  return {
    files: files.map((file) => (file.path === "variables.sh" ? restoreEdits(file, edits) : file)),
    keptPaths,
    notices: [...reportEdits(edits), ...notices]
  };
}

function findExistingGroups(context: FleetContext, read: ReadFile): string[] {
  if (read("README.md") === undefined && read("variables.sh") === undefined) return [];

  // A manifest or script without Headroom's header belongs to the user, even if an optional file has the same path.
  const has = (path: string): boolean => {
    const text = read(path);
    return text !== undefined && (isGenerated(text) || !/\.(?:yaml|sh)$/.test(path));
  };
  return partsIn({has}, context);
}

/** Returns the addresses by variable name: from values.sh, or else from a manifest that the user has edited. */
function resolveAddresses(
  settings: readonly AddressSetting[],
  values: readonly Assignment[],
  read: ReadFile
): Map<string, readonly string[]> {
  const addresses = new Map<string, readonly string[]>();
  for (const setting of settings) {
    const assignment = findValue(values, setting.name);
    const list = assignment ? parseAddresses(assignment, setting, read) : findEditedAddresses(setting, read);
    if (list) addresses.set(setting.name, list);
  }
  return addresses;
}

function parseAddresses({name, value, isLiteral}: Assignment, setting: AddressSetting, read: ReadFile): string[] {
  const {format, example} = setting;
  const list = value.trim().split(/\s+/);

  // An address that came from an edited manifest stays valid in any format, such as Thanos's dnssrv+ names.
  const isInUse = (address: string) => findEditedAddresses(setting, read)?.includes(address);
  const isValid = list.every((address) => format.test(address) || isInUse(address));
  if (isLiteral && isValid) return list;

  const problem = isLiteral ? "is not a valid address" : "must be literal text, because Headroom does not run the file";
  throw new Error(`${name} in ${VALUES_FILE} ${problem}. Example: ${name}='${example}'`);
}

function findEditedAddresses({paths, extract}: AddressSetting, read: ReadFile): string[] | undefined {
  const lists = paths.map((path) => {
    const text = read(path) ?? "";
    try {
      return extract(text);
    } catch (error) {
      throw new Error(`${path} ${errorMessage(error)}`);
    }
  });
  return lists.find((list) => !list.every(isPlaceholder));
}

/** Returns whether the file is one that users complete in place, and the user has done so. */
function isFilledIn({path, text}: ConfigFile, read: ReadFile): boolean {
  const hasReplaced = (variable: string) => read(path)?.includes(variable) === false;
  const hasChangedContent = () => normalize(read(path) ?? text) !== normalize(text);

  if (path === "object-store/secret.yaml") return hasReplaced("{OBJECT_STORE_BUCKET}") || hasStoredKey(read(path));
  if (path === "alerting/routing.yaml") return namesIn(text).some((name) => hasReplaced(`{${name}}`));
  if (path === "clusters/upstream/variables.sh") return hasChangedContent();
  if (/^regions\/.*\/clusters\/kustomization\.yaml$/.test(path)) return hasChangedContent();
  return false;
}

const hasStoredKey = (secret = ""): boolean => /^ *(?:access|secret)_key: (?!"?\$\{)/m.test(secret);

/** Removes comments and layout, which differ between versions: `[a, b]` and a block list of a and b become equal. */
function normalize(text: string): string {
  return text
    .replace(/^\s*#.*$/gm, "")
    .replace(/^\s*- |[[\],]/gm, " ")
    .replace(/\s+/g, " ")
    .trim();
}

/** Keeps values that the user entered in variables.sh although values.sh exists, because values.sh is never changed. */
function restoreEdits(file: ConfigFile, edits: readonly Assignment[]): ConfigFile {
  const statements = edits.map(({statement}) => statement);
  return {...file, text: file.text.replace(LOADS_VALUES, (line) => [line, ...statements].join("\n"))};
}
