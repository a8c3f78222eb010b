// Builds user-facing messages from the templates in data/text/messages.

import {type MessageParams, renderMessage} from "../../common/text/message-template.js";
import {getRowById} from "./lookup.js";
import type {Catalog} from "./tables.js";

/** Returns a message from data/text/messages with its placeholders filled in. */
export function formatMessage(catalog: Pick<Catalog, "sentences">, id: string, params: MessageParams = {}): string {
  return renderMessage(getRowById(catalog.sentences, id, "text/messages").text, params);
}
