// Builds a plan's notices from the templates in data/text/notices.csv.

import {type MessageParams, renderMessage} from "../common/text/message-template.js";
import {getRowById} from "../inputs/catalog/lookup.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {FieldKey} from "../inputs/scenario/fields.js";
import type {Notice} from "../model/base/bill.js";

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
