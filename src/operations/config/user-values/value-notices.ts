// Tells the user which of their values an update keeps, and which values the plan still needs.

import {formatList} from "../../../lib/common/text/format.js";
import type {ConfigNotice} from "../notices.js";
import type {UserSuppliedShellVariable} from "../setup.js";
import type {EndpointShellVariable} from "./addresses.js";
import type {ShellAssignment} from "./assignments.js";
import {USER_VALUES_FILE_NAME} from "./values-file.js";

const uniqueNames = (items: readonly {readonly name: string}[]): string[] => [...new Set(items.map(({name}) => name))];

/** Returns a note that lists the values copied to a new values.sh, and a warning if any of them is a secret. */
export function buildValuesMigratedNotices(
  edits: readonly ShellAssignment[],
  addressNames: readonly string[],
  variables: readonly UserSuppliedShellVariable[]
): ConfigNotice[] {
  const names = [...uniqueNames(edits), ...addressNames];
  const secrets = uniqueNames(
    edits.filter(
      ({name, value}) =>
        !value.startsWith("$") && variables.some((variable) => variable.name === name && variable.isSecret)
    )
  );

  const notices: ConfigNotice[] = [];
  if (names.length) {
    const message = `Your values for ${formatList(names)} were copied to the new file ${USER_VALUES_FILE_NAME}. Edit them there from now on.`;
    notices.push({level: "note", code: "values-migrated", message});
  }
  if (secrets.length) {
    const message = `Do not commit ${USER_VALUES_FILE_NAME}: it contains ${formatList(secrets)}. Export secrets in your shell instead.`;
    notices.push({level: "warning", code: "values-secret", message});
  }
  return notices;
}

/** Returns a note that asks the user to move their edits from variables.sh to values.sh, if there are any. */
export function buildMisplacedValuesNotices(edits: readonly ShellAssignment[]): ConfigNotice[] {
  if (!edits.length) return [];
  const message = `Your values for ${formatList(uniqueNames(edits))} were preserved in variables.sh. Move them to ${USER_VALUES_FILE_NAME}.`;
  return [{level: "note", code: "values-misplaced", message}];
}

/**
 * Returns a warning about the required variables that values.sh does not mention. An empty assignment is accepted,
 * because the value can come from the environment.
 */
export function buildMissingShellVariableNotices(
  variables: readonly UserSuppliedShellVariable[],
  values: readonly ShellAssignment[]
): ConfigNotice[] {
  const missing = variables.filter(
    ({name, isRequired, defaultValue}) => isRequired && !defaultValue && !values.some((value) => value.name === name)
  );
  if (!missing.length) return [];

  const names = formatList(missing.map(({name, isSecret}) => (isSecret ? `${name} (secret)` : name)));
  const message = `This plan needs ${names}. Set each value in ${USER_VALUES_FILE_NAME}, or export it in your shell. variables.sh describes each variable.`;
  return [{level: "warning", code: "values-missing", message}];
}

/**
 * Returns a warning for each endpoint or URL variable that values.sh does not mention. An empty assignment is accepted,
 * because some addresses exist only after setup.
 */
export function buildMissingAddressNotices(
  settings: readonly EndpointShellVariable[],
  addresses: ReadonlyMap<string, readonly string[]>,
  values: readonly ShellAssignment[]
): ConfigNotice[] {
  const missing = settings.filter(({name}) => !addresses.has(name) && !values.some((value) => value.name === name));
  return missing.map(({name, description, example}) => ({
    level: "warning",
    code: "address-missing",
    message: `${description}: set ${name} in ${USER_VALUES_FILE_NAME}, then rerun this command with --force. Example: ${name}='${example}'`
  }));
}

/** Returns a warning for each variable that lists more or fewer addresses than the plan needs. */
export function buildAddressCountMismatchNotices(
  settings: readonly EndpointShellVariable[],
  addresses: ReadonlyMap<string, readonly string[]>
): ConfigNotice[] {
  return settings.flatMap(({name, count}): ConfigNotice[] => {
    const actualCount = addresses.get(name)?.length ?? count;
    if (actualCount === count) return [];
    const addressCount = `${actualCount} ${actualCount === 1 ? "address" : "addresses"}`;
    const message = `${name} lists ${addressCount}, but this plan needs ${count}. Update it in ${USER_VALUES_FILE_NAME}.`;
    return [{level: "warning", code: "address-count", message}];
  });
}

export function buildFileNotOverwrittenNotice(path: string): ConfigNotice {
  const message = `${path} was not overwritten because you edited it. To regenerate it, delete it and rerun with --force.`;
  return {level: "note", code: "file-kept", message};
}
