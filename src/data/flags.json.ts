// Writes the component flags and configuration templates as JSON for the site.

import {loadBuiltInConfigTables, loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify(loadBuiltInConfigTables(await loadBuiltInTables())));
