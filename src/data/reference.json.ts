// Writes the reference tables as JSON for the site.

import {library} from "./tables.js";

process.stdout.write(JSON.stringify((await library()).reference));
