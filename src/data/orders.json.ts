// Writes the text templates of the purchase list as JSON for the site.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

writeDataFile<"orders">((await loadBuiltInTables()).operations.orders);
