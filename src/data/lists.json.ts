// Writes the column headings and messages for importing cluster lists, host lists and vendor quotes as JSON.

import {loadBuiltInTables} from "./tables.js";

const {headings, quoted, listSentences} = (await loadBuiltInTables()).operations;

process.stdout.write(JSON.stringify({headings, quoted, listSentences}));
