// Builds user-facing messages from the templates in data/text/messages.

import {type MessageParams, renderMessage} from "../../common/text/message-template.js";
import {getRowById} from "./lookup.js";
import type {MessageId} from "./names.js";
import type {Catalog} from "./tables.js";

/** Returns a message from data/text/messages with its placeholders filled in. */
export function formatMessage(catalog: Pick<Catalog, "sentences">, id: MessageId, params: MessageParams = {}): string {
  return renderMessage(getRowById(catalog.sentences, id, "text/messages").text, params);
}

/** The endings of the message IDs that start with `Prefix` and a slash. */
export type MessageKey<Prefix extends string, Id = MessageId> = Id extends `${Prefix}/${infer Key}` ? Key : never;

type MessageGroup<Id = MessageId> = Id extends `${infer Group}/${string}` ? Group : never;

/** Formats a message whose key is known only at run time, such as a table row's ID. Throws if there is none. */
export function formatVariant(
  catalog: Pick<Catalog, "sentences">,
  group: MessageGroup,
  key: string,
  params?: MessageParams
): string {
  return formatMessage(catalog, `${group}/${key}` as MessageId, params);
}
