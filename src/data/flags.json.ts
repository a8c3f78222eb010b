// Writes the component flags and configuration templates as JSON for the site.

import {configTables, library} from "./tables.js";

process.stdout.write(JSON.stringify(configTables(await library())));
