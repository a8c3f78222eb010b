// Writes the scale tier table as JSON for the Scale map page.

import {buildScaleTierTable} from "./scale-tier-table.js";
import {loadBuiltInPriceBook, loadBuiltInTables} from "./tables.js";

const {catalog} = await loadBuiltInTables();
process.stdout.write(JSON.stringify(buildScaleTierTable({...catalog, prices: await loadBuiltInPriceBook("onprem")})));
