// Writes the health check's queries, scripts and messages as JSON for the site.

import {loadBuiltInHealthCheckTables, loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify(loadBuiltInHealthCheckTables((await loadBuiltInTables()).catalog)));
