// Publishes the JSON Schema of version 1 scenario files on the site.

import {readFileSync} from "node:fs";

process.stdout.write(readFileSync("schema/headroom.scenario.1.json"));
