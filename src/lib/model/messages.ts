// Builds user-facing messages and notices from the templates in data/text.

import type {Catalog} from "../catalog/tables.js";
import type {FieldKey} from "../scenario/fields.js";
import {type MessageParams, renderMessage} from "../text/message-template.js";
import type {Notice} from "./bill.js";
import {getRowById} from "./catalog-lookup.js";

/** Returns a message from data/text/messages with its placeholders filled in. */
export function formatMessage(catalog: Pick<Catalog, "sentences">, id: string, params: MessageParams = {}): string {
  return renderMessage(getRowById(catalog.sentences, id, "text/messages").text, params);
}

/**
 * Builds a plan's warning or informational message from its template in data/text/notices.csv. `overrides` replaces the
 * template's level, field or source.
 */
export function createNotice(
  {noticeTexts}: Pick<Catalog, "noticeTexts">,
  id: string,
  params: MessageParams = {},
  overrides: Partial<Pick<Notice, "level" | "field" | "source">> = {}
): Notice {
  const row = getRowById(noticeTexts, id, "text/notices.csv");
  const [code = id] = id.split("/");
  const {level = row.level, field = row.field as FieldKey | "", source = row.source} = overrides;

  return {
    level,
    code,
    message: renderMessage(row.text, params),
    ...(field && {field}),
    ...(source && {source}),
    ...(row.obstacle && {obstacle: renderMessage(row.obstacle, params)})
  };
}
