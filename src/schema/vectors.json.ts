// Publishes the test vectors on the site: scenarios with their expected plans, for checking ports of the model.

import {readFileSync} from "node:fs";

process.stdout.write(readFileSync("schema/vectors.json"));
