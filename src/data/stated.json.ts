// Writes the audit of the guide's stated totals as JSON for the site.

import {auditTotals} from "../lib/catalog/stated-totals.js";
import {library} from "./tables.js";

process.stdout.write(JSON.stringify(auditTotals((await library()).catalog)));
