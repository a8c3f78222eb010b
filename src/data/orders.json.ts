// Writes the text templates of the order list as JSON for the site.

import {library} from "./tables.js";

process.stdout.write(JSON.stringify((await library()).operations.orders));
