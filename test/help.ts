// Renders the CLI's help text for tests.

import {readHelpTemplate} from "../src/data/tables.js";
import {formatHelpForAllCommands, formatHelp as renderHelp} from "../src/lib/cli/help.js";

/** Returns the help of every command and then the overview, without the final line break. */
export const helpText = (): string => formatHelpForAllCommands(readHelpTemplate()).trimEnd();

/** Returns what `headroom COMMAND --help` prints, or `headroom --help` without a command. */
export const commandHelp = (command?: string): string => renderHelp(readHelpTemplate(), command).trimEnd();
