// Decides what `config --out` writes into a folder, so that the user's values survive. `config --diff` reports the same
// result.

import {getErrorMessage} from "../../../lib/common/text/parse.js";
import type {ConfigFile, OutputFileReader} from "../config-file.js";
import type {ConfigAndAlertGenerationInputs} from "../context.js";
import {
  detectExistingOptionalFileGroups,
  generateConfigFiles,
  hasGeneratedHeader,
  listShellVariables
} from "../files.js";
import type {ConfigNotice} from "../notices.js";
import {findVariableReferences} from "../template-renderer.js";
import {type EndpointShellVariable, isPlaceholderAddress, listEndpointShellVariables} from "./addresses.js";
import {findLastNonEmptyAssignment, parseShellAssignments, type ShellAssignment} from "./assignments.js";
import {keepFolderNamespaces} from "./kept-namespaces.js";
import {
  buildAddressCountMismatchNotices,
  buildFileNotOverwrittenNotice,
  buildMisplacedValuesNotices,
  buildMissingAddressNotices,
  buildMissingShellVariableNotices,
  buildValuesMigratedNotices
} from "./value-notices.js";
import {
  findUserEditedAssignments,
  generateUserValuesFile,
  SOURCE_VALUES_SH_LINE_PATTERN,
  USER_VALUES_FILE_NAME
} from "./values-file.js";

export interface ConfigFolderUpdate {
  /** The files to write. They include values.sh only if the folder does not have it. */
  readonly files: readonly ConfigFile[];
  /** The paths of generated files that are not overwritten, because the user has filled them in. */
  readonly keptPaths: readonly string[];
  readonly notices: readonly ConfigNotice[];
}

/**
 * Determines which files to write to an output directory, without losing the user's values. Optional file groups that
 * are already in the directory are regenerated too.
 */
export function prepareConfigFolderUpdate(
  planned: ConfigAndAlertGenerationInputs,
  requestedGroups: readonly string[],
  read: OutputFileReader
): ConfigFolderUpdate {
  const {context, notices: namespaceNotices} = keepFolderNamespaces(planned, read);
  const groups = [...requestedGroups, ...findExistingGroups(context, read)];
  const defaultFiles = generateConfigFiles(context, groups);
  const variables = listShellVariables(context);
  const settings = listEndpointShellVariables(
    defaultFiles.map(({path}) => path),
    context
  );

  // Collect the user's values. values.sh takes precedence over edits to generated files.
  const valuesText = read(USER_VALUES_FILE_NAME);
  const values = parseShellAssignments(valuesText ?? "");
  const previous = read("variables.sh") ?? "";
  const edits = findUserEditedAssignments(previous, variables).filter(
    ({name}) => !findLastNonEmptyAssignment(values, name)
  );
  const addresses = resolveAddresses(settings, values, read);

  // Generate the files with these values.
  const generated = addresses.size ? generateConfigFiles({...context, addresses}, groups) : defaultFiles;
  const keptPaths = generated.filter((file) => isFilledIn(file, read)).map(({path}) => path);
  const files = generated.filter(({path}) => !keptPaths.includes(path));

  const isNewFolder = valuesText === undefined && previous === "";
  const entries = valuesText === undefined ? parseShellAssignments(previous) : [...values, ...edits];
  const notices = [
    ...(isNewFolder ? [] : buildMissingShellVariableNotices(variables, entries)),
    ...(isNewFolder ? [] : buildMissingAddressNotices(settings, addresses, values)),
    ...buildAddressCountMismatchNotices(settings, addresses),
    ...keptPaths.map(buildFileNotOverwrittenNotice),
    ...namespaceNotices
  ];

  if (valuesText === undefined) {
    const valuesFile = generateUserValuesFile({variables, settings, addresses, previous});
    return {
      files: [...files.slice(0, 1), valuesFile, ...files.slice(1)], // after the README
      keptPaths,
      notices: [...buildValuesMigratedNotices(edits, [...addresses.keys()], variables), ...notices]
    };
  }
  return {
    files: files.map((file) => (file.path === "variables.sh" ? restoreEdits(file, edits) : file)),
    keptPaths,
    notices: [...buildMisplacedValuesNotices(edits), ...notices]
  };
}

function findExistingGroups(context: ConfigAndAlertGenerationInputs, read: OutputFileReader): string[] {
  if (read("README.md") === undefined && read("variables.sh") === undefined) return [];

  // A manifest or script without Headroom's header belongs to the user, even if an optional file has the same path.
  const has = (path: string): boolean => {
    const text = read(path);
    return text !== undefined && (hasGeneratedHeader(text) || !/\.(?:yaml|sh)$/.test(path));
  };
  return detectExistingOptionalFileGroups({has}, context);
}

/**
 * Returns the user's endpoints and URLs, keyed by shell variable name. Each comes from values.sh, or else from a
 * generated manifest that the user has edited.
 */
function resolveAddresses(
  settings: readonly EndpointShellVariable[],
  values: readonly ShellAssignment[],
  read: OutputFileReader
): Map<string, readonly string[]> {
  const addresses = new Map<string, readonly string[]>();
  for (const setting of settings) {
    const assignment = findLastNonEmptyAssignment(values, setting.name);
    const list = assignment ? parseAddresses(assignment, setting, read) : findEditedAddresses(setting, read);
    if (list) addresses.set(setting.name, list);
  }
  return addresses;
}

function parseAddresses(
  {name, value, isLiteral}: ShellAssignment,
  setting: EndpointShellVariable,
  read: OutputFileReader
): string[] {
  const {format, example} = setting;
  const list = value.trim().split(/\s+/);

  // An address that came from an edited manifest stays valid in any format, such as Thanos's dnssrv+ names.
  const isInUse = (address: string) => findEditedAddresses(setting, read)?.includes(address);
  const isValid = list.every((address) => format.test(address) || isInUse(address));
  if (isLiteral && isValid) return list;

  const problem = isLiteral ? "is not a valid address" : "must be literal text, because Headroom does not run the file";
  throw new Error(`${name} in ${USER_VALUES_FILE_NAME} ${problem}. Example: ${name}='${example}'`);
}

function findEditedAddresses({paths, extract}: EndpointShellVariable, read: OutputFileReader): string[] | undefined {
  const lists = paths.map((path) => {
    const text = read(path) ?? "";
    try {
      return extract(text);
    } catch (error) {
      throw new Error(`${path} ${getErrorMessage(error)}`);
    }
  });
  return lists.find((list) => !list.every(isPlaceholderAddress));
}

/**
 * Returns whether the user has customized the on-disk copy of a file that is meant to be edited, such as
 * alerting/routing.yaml. Such a file must not be overwritten.
 */
function isFilledIn({path, text}: ConfigFile, read: OutputFileReader): boolean {
  const hasReplaced = (variable: string) => read(path)?.includes(variable) === false;
  const hasChangedContent = () => normalize(read(path) ?? text) !== normalize(text);

  if (path === "object-store/secret.yaml") return hasReplaced("{OBJECT_STORE_BUCKET}") || hasStoredKey(read(path));
  if (path === "alerting/routing.yaml") return findVariableReferences(text).some((name) => hasReplaced(`{${name}}`));
  if (path === "clusters/upstream/variables.sh") return hasChangedContent();
  if (/^regions\/.*\/clusters\/kustomization\.yaml$/.test(path)) return hasChangedContent();
  return false;
}

const hasStoredKey = (secret = ""): boolean =>
  /^ *(?:(?:access|secret|storage_account)_key|service_account): (?!["']?\$\{)/m.test(secret);

/**
 * Strips comments, whitespace and list syntax from YAML, so that files from different Headroom versions can be
 * compared. For example, `[a, b]` and a block list of a and b become equal.
 */
function normalize(text: string): string {
  return text
    .replace(/^\s*#.*$/gm, "")
    .replace(/^\s*- |[[\],]/gm, " ")
    .replace(/\s+/g, " ")
    .trim();
}

/**
 * Copies the user's edits from the old variables.sh into the regenerated variables.sh. The edits are not moved to
 * values.sh, because Headroom never changes an existing values.sh.
 */
function restoreEdits(file: ConfigFile, edits: readonly ShellAssignment[]): ConfigFile {
  const statements = edits.map(({statement}) => statement);
  return {...file, text: file.text.replace(SOURCE_VALUES_SH_LINE_PATTERN, (line) => [line, ...statements].join("\n"))};
}
