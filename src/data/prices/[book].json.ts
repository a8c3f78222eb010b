// Writes one price book as JSON for the site. Framework passes the book's ID as --book.

import {parseArgs} from "node:util";
import {priceBookIds} from "../../lib/inputs/catalog/price-books.js";
import {writeDataFile} from "../data-files.js";
import {loadBuiltInPriceBook} from "../tables.js";

const {values} = parseArgs({options: {book: {type: "string"}}});
const id = priceBookIds.find((known) => known === values.book);
if (!id) throw new Error(`--book: must be one of ${priceBookIds.join(", ")}, got ${values.book ?? "nothing"}`);
writeDataFile<`prices/${typeof id}`>(await loadBuiltInPriceBook(id));
