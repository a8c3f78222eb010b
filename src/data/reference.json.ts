// Writes the reference tables as JSON for the site.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

writeDataFile<"reference">((await loadBuiltInTables()).reference);
