import type {Catalog} from "../catalog/tables.js";
import type {FieldKey} from "../scenario/fields.js";
import {type Fillings, fill} from "../text/fill.js";
import type {Notice} from "./bill.js";
import {rowById} from "./rows.js";

/** Returns a message from data/text/messages with its placeholders filled in. */
export function say(catalog: Pick<Catalog, "sentences">, id: string, fillings: Fillings = {}): string {
  return fill(rowById(catalog.sentences, id, "text/messages").text, fillings);
}

/** A notice of data/text/notices.csv; `more` is what the table leaves open. */
export function notice(
  {noticeTexts}: Pick<Catalog, "noticeTexts">,
  id: string,
  fillings: Fillings = {},
  more: Partial<Pick<Notice, "level" | "field" | "source">> = {}
): Notice {
  const row = rowById(noticeTexts, id, "text/notices.csv");
  const [code = id] = id.split("/");
  const {level = row.level, field = row.field as FieldKey | "", source = row.source} = more;
  return {
    level,
    code,
    message: fill(row.text, fillings),
    ...(field && {field}),
    ...(source && {source}),
    ...(row.obstacle && {obstacle: fill(row.obstacle, fillings)})
  };
}
