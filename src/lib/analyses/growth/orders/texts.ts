// Renders the descriptions of order items from data/text/orders.csv.

import {type MessageParams, renderMessage} from "../../../common/text/message-template.js";
import {getRowById} from "../../../inputs/catalog/lookup.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {OrderItem} from "./item.js";

export type ItemText = Pick<OrderItem, "name" | "specification" | "requirements" | "unit" | "note">;

export function renderItemText({orderTexts}: Catalog, id: string, params: MessageParams): ItemText {
  const row = getRowById(orderTexts, id, "text/orders.csv");
  const full = renderMessage(row.specification, params);
  const summary = renderMessage(row.summary, params);
  const note = renderMessage(row.note, params);
  return {
    name: renderMessage(row.item, params),
    specification: summary || full,
    unit: renderMessage(row.unit, params),
    ...(summary && summary !== full && {requirements: full}),
    ...(note && {note})
  };
}
