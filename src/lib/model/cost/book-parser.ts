// Lets a page load the parser of custom price books, which few users need.

import type {applyCustomPriceBookIfValid} from "./custom-price-book.js";

let parser: typeof applyCustomPriceBookIfValid | undefined;

export async function loadBookParser(): Promise<void> {
  parser ??= (await import("./custom-price-book.js")).applyCustomPriceBookIfValid;
}

/** @throws Error if `loadBookParser()` has not finished */
export const applyCustomBook: typeof applyCustomPriceBookIfValid = (text, book, name) => {
  if (!parser) throw new Error(`the price book ${name} has not loaded yet. Reload the page`);
  return parser(text, book, name);
};
