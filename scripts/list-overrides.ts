// Prints every accepted override ID with its default and range as CSV. Each release records its list in
// test/released/overrides.

import {readDataFile} from "../src/data/read-data.js";
import {loadCatalog} from "../src/lib/inputs/catalog/load.js";
import {indexAcceptedParameters} from "../src/lib/inputs/scenario/overrides/parameters.js";

const {catalog} = await loadCatalog(readDataFile);

console.log("id,default,min,max");
for (const {id, defaultValue, min, max} of indexAcceptedParameters(catalog).values())
  console.log([id, defaultValue, min, max].join(","));
