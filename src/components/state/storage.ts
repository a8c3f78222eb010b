// Keeps custom price books in browser storage.

import {listStoredKeys, readBrowserStorage, writeBrowserStorage} from "./browser-storage.js";
import {hasSiteBook, readSiteBook} from "./site-plan.js";

/** Returns the text of a custom price book of the site or in browser storage, or "" if there is none with that name. */
export const readSavedPriceBook = (name: string): string => readSiteBook(name) ?? readBrowserStorage(`book.${name}`);

export const hasSavedPriceBook = (): boolean =>
  hasSiteBook() || listStoredKeys().some((key) => key.startsWith("book."));

/** Removes a custom price book from browser storage, and returns whether it succeeded. */
export const deleteSavedPriceBook = (name: string): boolean => writeBrowserStorage(`book.${name}`, undefined);

/** Saves a custom price book in browser storage. Throws if storage is blocked or full. */
export function savePriceBook(name: string, text: string): void {
  if (!writeBrowserStorage(`book.${name}`, text))
    throw new Error(
      "browser storage is full or blocked. Allow this site to store data, or import a smaller price book"
    );
}
