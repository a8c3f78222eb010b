// Writes the text templates of the order list as JSON for the site.

import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify((await loadBuiltInTables()).operations.orders));
