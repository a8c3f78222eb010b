// Provides the catalog and price books to the library. In the published package, scripts/bundle.ts replaces this module
// with the same values as inline JSON, and refers to both exports by name.

import {type PriceBook, type PriceBookId, priceBooks} from "../lib/catalog/price-books.js";
import {library, priceBook} from "./tables.js";

export const {catalog} = await library();

export const books: Readonly<Record<PriceBookId, PriceBook>> = Object.fromEntries(
  await Promise.all(priceBooks.map(async (id) => [id, await priceBook(id)]))
) as Record<PriceBookId, PriceBook>;
