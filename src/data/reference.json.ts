// Writes the reference tables as JSON for the site.

import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify((await loadBuiltInTables()).reference));
