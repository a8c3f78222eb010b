// Writes the comparison of the model's predictions with measurements as JSON for the Sources page.

import {buildEvidence} from "../evidence/compare.js";
import {measuredTables} from "../evidence/tables.js";
import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

const {catalog, reference} = await loadBuiltInTables();
writeDataFile<"evidence">(buildEvidence(catalog, {...reference, ...measuredTables}));
