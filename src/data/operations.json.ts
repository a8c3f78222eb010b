// Writes the operations tables, such as checklists and alerts, as JSON for the site.

import {selectOperationsPageTables} from "../lib/inputs/catalog/load.js";
import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

writeDataFile<"operations">(selectOperationsPageTables(await loadBuiltInTables()));
