import type {Catalog} from "../catalog/tables.js";
import type {FieldKey} from "../scenario/fields.js";
import {type MessageParams, renderMessage} from "../text/message-template.js";
import type {Notice} from "./bill.js";
import {rowById} from "./catalog-lookup.js";

/** Returns a message from data/text/messages with its placeholders filled in. */
export function formatMessage(catalog: Pick<Catalog, "sentences">, id: string, fillings: MessageParams = {}): string {
  return renderMessage(rowById(catalog.sentences, id, "text/messages").text, fillings);
}

/** A notice of data/text/notices.csv; `more` is what the table leaves open. */
export function createNotice(
  {noticeTexts}: Pick<Catalog, "noticeTexts">,
  id: string,
  fillings: MessageParams = {},
  more: Partial<Pick<Notice, "level" | "field" | "source">> = {}
): Notice {
  const row = rowById(noticeTexts, id, "text/notices.csv");
  const [code = id] = id.split("/");
  const {level = row.level, field = row.field as FieldKey | "", source = row.source} = more;
  return {
    level,
    code,
    message: renderMessage(row.text, fillings),
    ...(field && {field}),
    ...(source && {source}),
    ...(row.obstacle && {obstacle: renderMessage(row.obstacle, fillings)})
  };
}
