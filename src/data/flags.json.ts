// Writes the component flags and configuration templates as JSON for the site.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInConfigTables, loadBuiltInTables} from "./tables.js";

writeDataFile<"flags">(loadBuiltInConfigTables(await loadBuiltInTables()));
