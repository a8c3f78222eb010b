// Writes the model's validated tables as JSON. Every page loads this file.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

const {catalog} = await loadBuiltInTables();
writeDataFile<"catalog">(catalog);
