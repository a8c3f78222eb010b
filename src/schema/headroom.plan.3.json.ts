// Publishes the JSON Schema of version 3 plan files on the site.

import {readFileSync} from "node:fs";

process.stdout.write(readFileSync("schema/headroom.plan.3.json"));
