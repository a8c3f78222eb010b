// Writes the text templates of the hardware order list as JSON for the site.

import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify((await loadBuiltInTables()).operations.orders));
