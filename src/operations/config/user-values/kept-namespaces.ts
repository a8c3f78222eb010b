// Finds the namespaces of an existing folder that the plan no longer has. Clusters cannot move between namespaces, so
// they may still be running there.

import {formatList} from "../../../lib/common/text/format.js";
import type {OutputFileReader} from "../config-file.js";
import {type ConfigGenerationInputs, listWorkloadClusterNamespaces, listWorkspaces} from "../context.js";
import type {ConfigNotice} from "../notices.js";

const BACKUP_SCRIPT = "backup/clusters.sh";
const NAMESPACE = /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/;

/** Returns the inputs with the folder's own NKP workspaces and backed-up namespaces, and a note if it has any. */
export function keepFolderNamespaces<Inputs extends ConfigGenerationInputs>(
  planned: Inputs,
  read: OutputFileReader
): {context: Inputs; notices: ConfigNotice[]} {
  const workspaces = listWorkspaces(planned);
  const isAutomatic = workspaces.length > 0 && planned.plan.scenario.workspaces === "auto";
  const keptWorkspaces = isAutomatic ? readNamespaces(read("variables.sh"), "workspaces", workspaces) : [];
  const inUse = listWorkloadClusterNamespaces({...planned, keptWorkspaces});
  const keptBackups = readNamespaces(read(BACKUP_SCRIPT), "left", inUse);

  const messages = [
    keptWorkspaces.length > 0 &&
      `This directory keeps its NKP workspaces ${formatList(keptWorkspaces)}, although the plan needs only ${workspaces.length}. To put no new clusters there, add --workspaces ${workspaces.length}.`,
    keptBackups.length > 0 &&
      `The backups still include ${formatList(keptBackups)}, which the plan no longer uses. Once a namespace has no clusters, you can remove it from ${BACKUP_SCRIPT}.`
  ];
  return {
    context: {...planned, keptWorkspaces, keptBackups},
    notices: messages.flatMap((message) => (message ? {level: "note", code: "namespaces-kept", message} : []))
  };
}

/** Returns the namespaces in a script's Bash array, other than the `known` ones. */
function readNamespaces(script: string | undefined, array: string, known: readonly string[]): string[] {
  const words = new RegExp(`^${array}=\\(([^)]*)\\)`, "m").exec(script ?? "")?.[1] ?? "";
  const names = words.replace(/#.*/g, "").split(/[\s"']+/);
  return [...new Set(names)].filter((name) => NAMESPACE.test(name) && !known.includes(name));
}
