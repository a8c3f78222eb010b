// Provides the site's font: the Latin characters of Inter, in every weight.

import {readFileSync} from "node:fs";

const path = import.meta.resolve("@fontsource-variable/inter/files/inter-latin-wght-normal.woff2");
process.stdout.write(readFileSync(new URL(path)));
