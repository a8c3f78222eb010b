// Finds the sheets of an Excel file that the user names, and says which sheets were read.

import type {DecodedSheet} from "./files.js";
import {formatList} from "./format.js";
import {throwInvalidValue} from "./parse.js";

const quoteNames = (sheets: readonly {readonly name: string}[]): string =>
  formatList(sheets.map(({name}) => JSON.stringify(name)));

/** A comma separates the names in a list of sheets, so it is left out of a name. */
export const toSheetChoice = (name: string): string => name.replaceAll(",", "").trim();

export function parseSheetNames(text: string): string[] {
  const names = text.split(",").map(toSheetChoice).filter(Boolean);
  return names.length ? names : throwInvalidValue('must name sheets, such as "Americas,Europe"', text);
}

export const isSheetNamed = (name: string, choice: string): boolean =>
  toSheetChoice(name).toLowerCase() === toSheetChoice(choice).toLowerCase();

/** @throws Error that lists the sheets if none has the name */
export function findSheet<Sheet extends {readonly name: string}>(sheets: readonly Sheet[], choice: string): Sheet {
  const sheet = sheets.find(({name}) => isSheetNamed(name, choice));
  if (!sheet) throw new Error(`has no data in a sheet ${JSON.stringify(choice)}. Its sheets are ${quoteNames(sheets)}`);
  return sheet;
}

/**
 * Returns the notes of the sheets that were used, and names every other one.
 *
 * @param reasons Why some sheets were not read, each as a clause that follows "because".
 */
export function describeSheets(
  all: readonly DecodedSheet[],
  used: readonly DecodedSheet[],
  reasons: ReadonlyMap<DecodedSheet, string> = new Map()
): string[] {
  const name = (sheets: readonly DecodedSheet[]) => `the sheet${sheets.length > 1 ? "s" : ""} ${quoteNames(sheets)}`;
  const unread = new Map<string | undefined, DecodedSheet[]>();
  for (const sheet of all) {
    if (used.includes(sheet) || sheet.status === "joined") continue;
    const reason = reasons.get(sheet) ?? (sheet.isHidden ? "the Excel file hides the data" : undefined);
    unread.set(reason, [...(unread.get(reason) ?? []), sheet]);
  }
  return [
    `used ${name(used)}`,
    ...Array.from(unread, ([reason, sheets]) => `did not read ${name(sheets)}${reason ? `, because ${reason}` : ""}`),
    ...used.flatMap(({name, notes}) => notes.map((note) => (used.length > 1 ? `${name}: ${note}` : note)))
  ];
}
