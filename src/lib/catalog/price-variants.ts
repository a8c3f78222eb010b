// Tracks catalogs that differ from another only in their price book. Sizing never reads prices, so they can share its
// cached results.

import type {PriceBook} from "./price-books.js";
import type {Catalog} from "./tables.js";

const originals = new WeakMap<Catalog, Catalog>();

/** Returns a copy of a catalog that has another price book. */
export function createPriceVariant(catalog: Catalog, prices: PriceBook): Catalog {
  const variant = {...catalog, prices};
  originals.set(variant, getOriginalCatalog(catalog));
  return variant;
}

/** Returns the catalog that a price variant was copied from. Any other catalog is returned unchanged. */
export const getOriginalCatalog = (catalog: Catalog): Catalog => originals.get(catalog) ?? catalog;
