// Renders the CLI's help text for tests.

import {helpTemplate} from "../src/data/tables.js";
import {allHelpText, helpText as renderHelp} from "../src/lib/cli/help.js";

/** Returns the help of every command and then the overview, without the final line break. */
export const helpText = (): string => allHelpText(helpTemplate()).trimEnd();

/** Returns what `headroom COMMAND --help` prints, or `headroom --help` without a command. */
export const commandHelp = (command?: string): string => renderHelp(helpTemplate(), command).trimEnd();
