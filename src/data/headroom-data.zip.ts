// Packs the tables in data/ and their descriptions, for download from the Sources page.

import {strToU8, zipSync} from "fflate";
import {listDataFiles, readDataFile} from "./read-data.js";

const paths = listDataFiles("").filter((path) => /\.csv$|README\.md$/.test(path) && !/^(text|search)\//.test(path));
const files = Object.fromEntries(paths.map((path) => [path, strToU8(readDataFile(path))]));

// A fixed date keeps the build reproducible.
process.stdout.write(zipSync(files, {mtime: "2000-01-01T12:00"}));
