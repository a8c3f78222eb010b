// Writes the model's validated tables as JSON. Every page loads this file.

import {library} from "./tables.js";

const {catalog} = await library();
process.stdout.write(JSON.stringify(catalog));
