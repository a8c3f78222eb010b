// Formats the notes and errors of an import.

import {formatNumber} from "../../lib/common/text/format.js";
import type {MessageParams} from "../../lib/common/text/message-template.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import type {MessageId} from "../../lib/inputs/catalog/names.js";
import type {OperationsTables} from "../../lib/inputs/catalog/tables.js";

/**
 * The lookup tables for importing cluster lists, host lists and vendor quotes, such as known column headings. They come
 * from data/lists, and are loaded only when the user imports a file.
 */
export type InventoryImportLookupTables = Pick<OperationsTables, "headings" | "quoted" | "listSentences">;

/** Formats a note or error about an imported cluster list, host list or vendor quote, given its message ID. */
export const formatInventoryImportMessage = (
  {listSentences}: InventoryImportLookupTables,
  id: MessageId,
  params?: MessageParams
): string => formatMessage({sentences: listSentences}, id, params);

/** Returns the quoted names of all rows. A message template shortens the list, and says how many it omits. */
export const listQuotedRowNames = (rows: readonly {readonly name: string}[]): string[] =>
  rows.map(({name}) => quoteForMessage(name));

/** Shortens a list that is not passed to a message template. The last item is then a count, such as "3 more". */
export function shortenList(items: readonly string[], max = 20): readonly string[] {
  return items.length > max ? [...items.slice(0, max), `${formatNumber(items.length - max)} more`] : items;
}

/** Puts a heading or cell with line breaks on one line. */
export const toOneLine = (text: string): string => text.replace(/\s+/g, " ");

export const quoteHeadings = (columns: readonly {readonly heading: string}[]): string[] =>
  columns.map(({heading}) => `"${toOneLine(heading)}"`);
