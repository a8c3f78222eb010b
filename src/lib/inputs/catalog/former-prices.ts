// Lists the prices and sources of earlier releases that have changed since. A price book that was downloaded from such
// a release has them too, and only the rows that the user edited are the user's own.

import {findRowById} from "./lookup.js";
import type {PriceBook} from "./price-books.js";
import type {PriceRow} from "./price-schemas.js";

export interface FormerPrice {
  readonly likely: number;
  readonly source: string;
}

/** The on-premises prices of 0.8.0, by ID. */
export const formerPrices: Readonly<Record<string, FormerPrice>> = {
  "onprem/parts/usd-per-gib": {likely: 25, source: "counterpoint-memory"},
  "onprem/parts/usd-per-tb": {likely: 365, source: "servernews-ssd"},
  "onprem/server-usd": {likely: 35_000, source: "37signals"},
  "onprem/one-socket/server-usd": {likely: 18_600, source: "server-prices"},
  "onprem/two-sockets/server-usd": {likely: 41_200, source: "server-prices"},
  "onprem/16-cores/server-usd": {likely: 10_000, source: "headroom"},
  "onprem/32-cores/server-usd": {likely: 12_900, source: "headroom"},
  "onprem/support-rate": {likely: 0.1, source: "headroom"}
};

/** The sources that AWS on-demand prices cited through 0.12.0, before SkyPilot's catalog confirmed them. */
const FORMER_AWS_SOURCES = ["karpenter-aws", "coroot-pricing", "eu-cloud-prices-aws", "cloud-pricing-simulator"];

/** Returns a price as an earlier release exported it if `source` is one that it cited then, or else the price itself. */
export function restoreFormerCitation(price: PriceRow, source: string): PriceRow {
  const isFormer = price.source === "skypilot-catalog" && FORMER_AWS_SOURCES.includes(source);
  return isFormer ? {...price, source, note: "Matches skypilot-catalog"} : price;
}

/** Returns the row that a cloud price had in 0.8.0, where Azure's price between continents was that of global peering. */
export function findFormerCloudPrice({id, item}: PriceRow, book: PriceBook): PriceRow | undefined {
  if (item !== "transfer/continent") return undefined;
  return findRowById((book.builtIn ?? book).services, id.replace(item, "transfer/global-peering"));
}
