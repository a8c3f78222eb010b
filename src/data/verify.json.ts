// Writes the health check's queries, scripts and messages as JSON for the site.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInHealthCheckTables, loadBuiltInTables} from "./tables.js";

writeDataFile<"verify">(loadBuiltInHealthCheckTables((await loadBuiltInTables()).catalog));
