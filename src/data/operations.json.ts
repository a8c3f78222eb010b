// Writes the operations tables, such as checklists and alerts, as JSON for the site.

import {operationsPage} from "../lib/catalog/load.js";
import {library} from "./tables.js";

process.stdout.write(JSON.stringify(operationsPage(await library())));
