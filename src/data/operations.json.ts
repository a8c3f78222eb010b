// Writes the operations tables, such as checklists and alerts, as JSON for the site.

import {selectOperationsPageTables} from "../lib/catalog/load.js";
import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify(selectOperationsPageTables(await loadBuiltInTables())));
