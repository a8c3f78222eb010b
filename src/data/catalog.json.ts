// Writes the model's validated tables as JSON. Every page loads this file.

import {loadBuiltInTables} from "./tables.js";

const {catalog} = await loadBuiltInTables();
process.stdout.write(JSON.stringify(catalog));
