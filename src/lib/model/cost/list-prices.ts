// Tells which cost lines use a cloud's list price.

import {listLoadedPriceBooks} from "../../inputs/catalog/catalog-prices.js";
import {findPrice} from "../../inputs/catalog/regional-prices.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {userSuppliedPriceCitation} from "../base/cost-parameters.js";
import type {TraceableCostLine} from "./pricing.js";

/** Reports whether a cost line is based on a cloud's list price, rather than on an estimate or the user's own price. */
export function usesListPrice(
  {priceId, priceKind, source}: Pick<TraceableCostLine, "priceId" | "priceKind" | "source">,
  catalog: Catalog
): boolean {
  if (priceKind !== "published" || source === userSuppliedPriceCitation.source) return false;

  const book = listLoadedPriceBooks(catalog).find(({id}) => priceId.startsWith(`${id}/`));
  const price = book && findPrice(book, priceId);
  // An imported price can name any source, so only its section marks it as the user's.
  return price !== undefined && price.section !== userSuppliedPriceCitation.section;
}
