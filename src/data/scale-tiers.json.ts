// Writes the scale tier table as JSON for the Scale map page.

import {buildScaleTierTable} from "./scale-tier-table.js";
import {library, priceBook} from "./tables.js";

const {catalog} = await library();
process.stdout.write(JSON.stringify(buildScaleTierTable({...catalog, prices: await priceBook("onprem")})));
