// Writes the example's precomputed scale map as JSON for the Scale map page.

import {writeDataFile} from "./data-files.js";
import {precomputeExampleScaleMap} from "./example-scale-map.js";
import {loadBuiltInPriceBook, loadBuiltInTables} from "./tables.js";

const {catalog} = await loadBuiltInTables();
const prices = await loadBuiltInPriceBook("onprem");
writeDataFile<"scale-map">(precomputeExampleScaleMap({...catalog, prices}));
