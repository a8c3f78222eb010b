import {tryParseJson} from "../../../text/parse.js";

/** A line of a text with those above and beside it by its depth, so that YAML, JSON, units and scripts are read alike. */
export interface Line {
  readonly number: number;
  /** What stands before its colon, or "". */
  readonly key: string;
  /** What stands behind the key, or the whole line; "" for an item of a list that has lines of its own. */
  readonly value: string;
  readonly depth: number;
  /** The line that it lies below; undefined for the text as a whole. */
  readonly above?: Line | undefined;
  /** The lines of its block by their keys. */
  readonly siblings: ReadonlyMap<string, Line>;
  /** The last word above it that stood alone in its block and says whose the flags after it are. */
  readonly heading: string;
  below: Map<string, Line>;
  headingBelow: string;
  /** The value of the first line below it. */
  first?: string;
}

/** Definitions, second copies of an object and prose, which tell of flags and set none. */
const PROSE =
  /^["']?(?:openAPIV3Schema|description|annotations|managedFields|status)["']?:|^(?:Description|Documentation)=/;
const KEY = /^["']?([^\s"':{}[\]]+)["']?:(?:\s+(.*))?$/;

/** What lies below a line until something does: most lines have nothing, and a map each would be most of the memory. */
const NOTHING = new Map<string, Line>();

/** A list of more lines than these has whole objects, and no arguments whose container is named behind them. */
const LONG_LIST = 2_000;

/**
 * The lines of a text, a document or an item of a long list at a time, so that a large text is never there as a whole.
 *
 * @param isHeading whether a word that stands alone says whose the flags after it are
 */
export function* scanDocuments(text: string, isHeading: (word: string) => boolean): Generator<readonly Line[]> {
  let lines: Line[] = [];
  const root = {number: 0, key: "", value: "", depth: -1, siblings: NOTHING, heading: ""};
  let last: Line = {...root, below: NOTHING, headingBelow: ""};
  let proseDepth = Number.POSITIVE_INFINITY;
  for (const {number, content, depth} of unquoted(piecesOf(text))) {
    if (depth > proseDepth) continue;
    proseDepth = PROSE.test(content) ? depth : Number.POSITIVE_INFINITY;
    if (depth === proseDepth) continue;
    let above = last;
    while (above.above && above.depth >= depth) above = above.above;
    const [, key = "", written = ""] = KEY.exec(content) ?? ["", "", content];
    const value = written.replace(/^[[\]{},]+$/, ""); // brackets alone open or close a block
    const isNew = above.below === NOTHING || above.below.has(key); // with a key that it has had, another document begins
    if (isNew) [above.below, above.headingBelow] = [new Map(), ""];
    if ((!key && number - above.number > LONG_LIST) || (!above.above && !above.below.size)) {
      yield lines;
      lines = [];
    }
    const {below: siblings, headingBelow: heading} = above;
    last = {number, key, value, depth, above, siblings, heading, below: NOTHING, headingBelow: ""};
    if (key) siblings.set(key, last);
    above.first ??= value;
    if (isHeading(plain(content))) above.headingBelow = plain(content);
    lines.push(last);
  }
  yield lines;
}

type Piece = Pick<Line, "number" | "depth"> & {readonly content: string};

/** A file that stands in quotes with \n between its lines, as JSON has it, is read like one that stands in a block. */
function* unquoted(pieces: Iterable<Piece>): Generator<Piece> {
  for (const piece of pieces) {
    const {number, content, depth} = piece;
    const [, key = "", quoted] = (content.includes("\\n") && /^(\S+:\s+)?(".*"),?$/.exec(content)) || [];
    const text = quoted && tryParseJson(quoted);
    yield typeof text === "string" ? {number, content: key.trim(), depth} : piece;
    if (typeof text === "string")
      for (const inner of piecesOf(text)) yield {number, content: inner.content, depth: depth + 1 + inner.depth};
  }
}

/** A map in braces, or a list of such, that begins a line or the value of its key. */
const BRACES = /^(?:["']?[^\s"':{}[\]]+["']?:\s*)?(?:\[\s*)*\{\s*(?:"[^"]*":|'?[\w./-]+'?:\s)/;

function* piecesOf(text: string): Generator<Piece> {
  let number = 0;
  let commandDepth: number | undefined;
  let braces: Braces = {depth: 0, open: 0};
  for (const written of codeOf(text)) {
    number++;
    const content = written.replace(/(?:^|\s)#.*$/, "").trim();
    if (!content) continue;
    const depth = Math.max(written.search(/\S/), commandDepth === undefined ? 0 : commandDepth + 0.1);
    commandDepth = content.endsWith("\\") ? (commandDepth ?? depth) : undefined;
    if (braces.open > 0 && depth > braces.depth) {
      yield* inBraces(content, number, braces);
      continue;
    }
    const [dash = ""] = /^-\s+/.exec(content) ?? [];
    const own = content.slice(dash.length);
    const [isMap, hasBraces] = [KEY.test(own), BRACES.test(own)];
    if (dash && (isMap || !hasBraces)) yield {number, content: isMap ? "" : own, depth: depth + 0.5}; // below its key, also where it is no deeper
    braces = {depth: depth + (dash && !isMap ? 0.5 : dash.length), open: 0};
    if (hasBraces) yield* inBraces(own, number, braces);
    else if (!dash || isMap) yield {number, content: own, depth: braces.depth};
  }
}

/** Where a map in braces began, and how many brackets of it are open: it may go on in the next lines. */
interface Braces {
  readonly depth: number;
  open: number;
}

const QUOTED = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'`;
/** A text in quotes, a place of a template or a shell, a list without maps, or else one sign. */
const TOKEN = new RegExp(String.raw`${QUOTED}|\{\{[^{}]*\}\}|\$\{[^{}]*\}|\[(?:[^[\]{}]|\$\{[^{}]*\})*\]|.`, "g");

/** What stands in braces as if it stood on lines of its own, a little deeper for each bracket. */
function* inBraces(text: string, number: number, braces: Braces): Generator<Piece> {
  let written = "";
  for (const [token] of `${text},`.matchAll(TOKEN)) {
    if (!/^[[\]{},]$/.test(token)) {
      written += token;
      continue;
    }
    const opens = token === "{" || token === "[";
    const content = written.trim().replace(/^("[^"]*":)(?=\S)/, "$1 ");
    if (content || opens) yield {number, content, depth: braces.depth + Math.min(braces.open, DEEPEST) / (2 * DEEPEST)};
    if (token !== ",") braces.open = Math.max(0, braces.open + (opens ? 1 : -1));
    written = "";
  }
}

const DEEPEST = 64;

/** The lines of a text. Of Markdown only those of its blocks of code, as its prose tells of flags and sets none. */
function* codeOf(text: string): Generator<string> {
  if (/^\s*(?:\[\s*)*[[{]\s*"/.test(text) && !/[\r\n]/.test(text.trim())) return yield* jsonLines(text);
  const fence = /^(?:```|~~~)/m;
  let isCode = !fence.test(text);
  for (const [, line = ""] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    const isFence = fence.test(line);
    if (isFence) isCode = !isCode;
    yield isCode && !isFence ? line.replaceAll("\t", "  ") : "";
  }
}

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[^\s"[\]{},:]+|\S/g;

/** JSON that stands on one line, as it stands on many; it is never parsed as a whole, which takes twenty times its size. */
function* jsonLines(text: string): Generator<string> {
  let [line, depth] = ["", 0];
  const indented = () => "  ".repeat(Math.min(DEEPEST, Math.max(0, depth))) + line;
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    if (token === "}" || token === "]") {
      if (line) yield indented();
      [line, depth] = ["", depth - 1];
    }
    line += token === ":" ? ": " : token.includes("\\u") ? JSON.stringify(tryParseJson(token) ?? "") : token;
    if (token !== "{" && token !== "[" && token !== ",") continue;
    yield indented();
    [line, depth] = ["", depth + Number(token !== ",")];
  }
  yield indented();
}

const LONGEST_NAME = 253;

/** A name without quotes and what else stands around it; a longer text is none. */
export const plain = (text = "") => (text.length > 2 * LONGEST_NAME ? "" : text.replace(/^["'\s]+|["',:\s]+$/g, ""));
