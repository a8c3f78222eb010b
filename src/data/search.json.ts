// Writes the search index as JSON for the site.

import {buildSearchIndex} from "./search-index.js";
import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify(buildSearchIndex(await loadBuiltInTables())));
