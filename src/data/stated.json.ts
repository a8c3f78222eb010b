// Writes the audit of the totals printed in the NKP scaling guide as JSON for the site.

import {recomputeScalingGuideTotals} from "../lib/inputs/catalog/stated-totals.js";
import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

writeDataFile<"stated">(recomputeScalingGuideTotals((await loadBuiltInTables()).catalog));
