// Writes the health check's queries, scripts and messages as JSON for the site.

import {library, verifyTables} from "./tables.js";

process.stdout.write(JSON.stringify(verifyTables((await library()).catalog)));
