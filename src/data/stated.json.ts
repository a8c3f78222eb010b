// Writes the audit of the totals printed in the NKP scaling guide as JSON for the site.

import {recomputeScalingGuideTotals} from "../lib/catalog/stated-totals.js";
import {loadBuiltInTables} from "./tables.js";

process.stdout.write(JSON.stringify(recomputeScalingGuideTotals((await loadBuiltInTables()).catalog)));
