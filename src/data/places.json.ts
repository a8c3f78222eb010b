// Writes the gazetteer as JSON. A page loads it only for a region that has no location yet.

import {writeDataFile} from "./data-files.js";
import {loadBuiltInPlaces} from "./tables.js";

writeDataFile<"places">(loadBuiltInPlaces());
