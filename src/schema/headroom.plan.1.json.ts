// Publishes the JSON Schema of version 1 plan files on the site.

import {readFileSync} from "node:fs";

process.stdout.write(readFileSync("schema/headroom.plan.1.json"));
