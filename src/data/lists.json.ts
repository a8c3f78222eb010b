// Writes the column headings and messages for importing cluster lists, host lists and vendor quotes as JSON.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInTables} from "./tables.js";

const {headings, quoted, listSentences} = (await loadBuiltInTables()).operations;

writeDataFile<"lists">({headings, quoted, listSentences});
