import {helpTemplate} from "../src/data/tables.js";
import {helpText as filled} from "../src/lib/cli/help.js";

/** What --help prints, without the end of its last line. */
export const helpText = () => filled(helpTemplate()).trimEnd();
