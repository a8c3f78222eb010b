// Writes one price book as JSON for the site. Framework passes the book's ID as --book.

import {parseArgs} from "node:util";
import {priceBooks} from "../../lib/catalog/price-books.js";
import {priceBook} from "../tables.js";

const {values} = parseArgs({options: {book: {type: "string"}}});
const id = priceBooks.find((known) => known === values.book);
if (!id) throw new Error(`--book: must be one of ${priceBooks.join(", ")}, got ${values.book ?? "nothing"}`);
process.stdout.write(JSON.stringify(await priceBook(id)));
