// Writes the column headings and messages for importing cluster lists, host lists and quotes as JSON for the site.

import {library} from "./tables.js";

const {headings, quoted, listSentences} = (await library()).operations;

process.stdout.write(JSON.stringify({headings, quoted, listSentences}));
