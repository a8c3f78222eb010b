// Remembers the columns that the user removed, so that they do not return as suggestions.

import type {Catalog} from "../../../inputs/catalog/tables.js";
import {createFleet} from "../../designs/candidates/settings.js";
import {nameDesign} from "../../designs/options/names.js";
import {describePlace} from "./names.js";
import {applyOption, type Sheet, type SheetContext, type SheetOption} from "./sheet.js";

/** Returns the key of a suggested layout, given its name, such as "2 hubs (standby)". */
export const identifyLayout = (name: string): string => `layout:${name.replace(/ \(.*\)$/, "")}`;

export const identifyPlace = (sheet: Sheet, option: SheetOption, catalog: Catalog): string =>
  `place:${describePlace(sheet, option, catalog)}`;

/**
 * Notes that an option is gone: its place if no other option runs there, and otherwise its layout.
 *
 * @param after the sheet without the option
 */
export function recordRemoval(after: Sheet, option: SheetOption, {catalog, today}: SheetContext): Sheet {
  const {input, problem} = applyOption(after, option);
  if (problem) return after;

  const place = identifyPlace(after, option, catalog);
  const isShared = after.options.some((other) => identifyPlace(after, other, catalog) === place);
  const key = isShared ? identifyLayout(nameDesign({}, createFleet(input, catalog, today)).name) : place;
  return {...after, removed: [...new Set([...(after.removed ?? []), key])]};
}
