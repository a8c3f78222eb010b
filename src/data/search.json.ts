import {searchIndex} from "./search-index.js";
import {library} from "./tables.js";

process.stdout.write(JSON.stringify(searchIndex(await library())));
