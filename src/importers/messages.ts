// Formats the notes and errors of an import.

import type {MessageParams} from "../lib/common/text/message-template.js";
import {quoteForMessage} from "../lib/common/text/parse.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import type {MessageId} from "../lib/inputs/catalog/names.js";
import type {OperationsTables} from "../lib/inputs/catalog/tables.js";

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

const MAX_LISTED_NAMES = 20;

/**
 * Returns the quoted names of the first few rows for use in a message, followed by an item such as "3 more" if needed.
 */
export function listQuotedRowNames(rows: readonly {readonly name: string}[]): string[] {
  const names = rows.slice(0, MAX_LISTED_NAMES).map(({name}) => quoteForMessage(name));
  return rows.length > names.length ? [...names, `${rows.length - names.length} more`] : names;
}
