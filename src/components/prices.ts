import {FileAttachment} from "observablehq:stdlib";
import type {PriceBook, PriceBookId} from "../lib/catalog/price-books.js";
import type {Catalog} from "../lib/catalog/tables.js";
import {memoize} from "../lib/engine/memoize.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {resolvePriceBookId} from "../lib/scenario/scenario.js";
import {savedBook} from "./storage.js";

export const priceFiles = {
  onprem: FileAttachment("../data/prices/onprem.json"),
  aws: FileAttachment("../data/prices/aws.json"),
  gcp: FileAttachment("../data/prices/gcp.json"),
  azure: FileAttachment("../data/prices/azure.json"),
  hetzner: FileAttachment("../data/prices/hetzner.json"),
  oci: FileAttachment("../data/prices/oci.json")
};

export const priceBook = memoize((id: PriceBookId): Promise<PriceBook> => priceFiles[id].json());

/** The tables with the price book of a scenario, shipped or one's own; the same object until the book changes. */
export function withPrices(tables: Catalog, input: ScenarioInput): Promise<Catalog> {
  const text = input.ownBook ? savedBook(input.ownBook) : "";
  return load(tables, resolvePriceBookId(input), text && (input.ownBook ?? ""), text);
}

const load = memoize(async (tables: Catalog, id: PriceBookId, name: string, text: string): Promise<Catalog> => {
  const book = await priceBook(id);
  if (!text) return {...tables, prices: book};
  const {applyCustomPriceBookIfValid: withOwnBook} = await import("../lib/cost/custom-price-book.js");
  return {...tables, prices: withOwnBook(text, book, name)};
});
