// Renders the CLI's help text for tests.

import {cliCommandNames} from "../../src/cli/flags.js";
import {formatHelp} from "../../src/cli/help.js";
import {readHelpTemplate} from "../../src/data/tables.js";

/** Returns the full help of every command and then the overview, without the final line break. */
export function helpText(): string {
  const template = readHelpTemplate();
  const commands = cliCommandNames.map((command) => formatHelp(template, command, true));
  return [...commands, formatHelp(template)].join("\n").trimEnd();
}

/** Returns what `headroom COMMAND --help` prints, or `headroom --help` without a command. */
export const commandHelp = (command?: string, listsAllFlags = false): string =>
  formatHelp(readHelpTemplate(), command, listsAllFlags).trimEnd();
