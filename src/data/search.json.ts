// Writes the search index as JSON for the site.

import {writeDataFile} from "./data-files.js";
import {buildSearchIndex} from "./search-index.js";
import {loadBuiltInTables} from "./tables.js";

writeDataFile<"search">(buildSearchIndex(await loadBuiltInTables()));
