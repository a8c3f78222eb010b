// Writes the scale tier table as JSON for the Scale map page.

import {writeDataFile} from "./data-files.js";
import {buildScaleTierTable} from "./scale-tier-table.js";
import {loadBuiltInPriceBook, loadBuiltInTables} from "./tables.js";

const {catalog} = await loadBuiltInTables();
writeDataFile<"scale-tiers">(buildScaleTierTable({...catalog, prices: await loadBuiltInPriceBook("onprem")}));
