// Provides the catalog and price books to the library. In the published package, scripts/bundle.ts replaces this module
// with the same values as inline JSON, and refers to both exports by name.

import {type PriceBook, type PriceBookId, priceBookIds} from "../lib/inputs/catalog/price-books.js";
import {loadBuiltInPriceBook, loadBuiltInTables} from "./tables.js";

export const {catalog} = await loadBuiltInTables();

export const books: Readonly<Record<PriceBookId, PriceBook>> = Object.fromEntries(
  await Promise.all(priceBookIds.map(async (id) => [id, await loadBuiltInPriceBook(id)]))
) as Record<PriceBookId, PriceBook>;
