// Capitalizes text fragments for use at the start of a sentence or label.

import {upperFirst} from "./format.js";

const LOWERCASE_NAME = /^(?:etcd|v[A-Z])/;

/** Capitalizes the first letter, unless the text starts with a name such as etcd, vCPU or vCenter. */
export function toSentenceCase(text: string): string {
  return LOWERCASE_NAME.test(text) ? text : upperFirst(text);
}
