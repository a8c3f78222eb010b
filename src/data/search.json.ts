// Writes the search index as JSON for the site.

import {searchIndex} from "./search-index.js";
import {library} from "./tables.js";

process.stdout.write(JSON.stringify(searchIndex(await library())));
