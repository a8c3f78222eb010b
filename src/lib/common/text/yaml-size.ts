// Measures YAML lists without building the document, which needs over 100× the text's size in memory.

import {CST, Lexer} from "yaml";

/**
 * Returns whether YAML has more than `maxItems` documents, or a block or flow collection with more items than that.
 * It stops reading as soon as the limit is exceeded.
 */
export function exceedsYamlItemLimit(text: string, maxItems: number): boolean {
  const blocks: {column: number; items: number}[] = [];
  const flows: number[] = [];
  let documents = 0;
  let startsDocument = true;

  for (const {type, column} of readTokens(text)) {
    if (type === "doc-start" || type === "doc-end") {
      startsDocument = true;
      continue;
    }
    if (startsDocument && ++documents > maxItems) return true;
    startsDocument = false;

    if (type === "flow-seq-end" || type === "flow-map-end") flows.pop();
    else if (flows.length) {
      // The limit is checked at the item after a comma, because a trailing comma adds no item.
      const commas = flows.at(-1) ?? 0;
      if (commas >= maxItems) return true;
      if (type === "comma") flows[flows.length - 1] = commas + 1;
    } else {
      const isItem = type === "seq-item-ind";
      while ((blocks.at(-1)?.column ?? -1) >= column + (isItem ? 1 : 0)) blocks.pop();
      const block = blocks.at(-1);
      if (isItem && block?.column !== column) blocks.push({column, items: 1});
      else if (isItem && block && ++block.items > maxItems) return true;
    }
    if (type === "flow-seq-start" || type === "flow-map-start") flows.push(0);
  }
  return false;
}

/** Yields the type and column of each token, except whitespace, comments and the text of block scalars. */
function* readTokens(text: string): Generator<{type: CST.TokenType | null; column: number}> {
  let column = 0;
  let isScalar = false;
  for (const source of new Lexer().lex(text)) {
    if (source === CST.SCALAR) isScalar = true;
    if (source === CST.SCALAR || source === CST.DOCUMENT || source === CST.FLOW_END) continue;

    const type = isScalar ? "scalar" : CST.tokenType(source);
    isScalar = false;
    if (type !== "comment" && /^\S/.test(source)) yield {type, column};
    const lineStart = source.lastIndexOf("\n") + 1;
    column = (lineStart ? 0 : column) + source.length - lineStart;
  }
}
