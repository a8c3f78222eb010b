// Splits a configuration text into a tree of lines by indentation, so that YAML, JSON, systemd units and scripts can be
// searched in the same way.

import {tryParseJson} from "../../../lib/common/text/parse.js";

/** A line of a configuration text, linked to its parent, siblings and children by indentation. */
export interface ParsedConfigLine {
  readonly number: number;
  /** The text before the line's colon, or "" if the line has no key. */
  readonly key: string;
  /** The text after the key, or the whole line if it has no key. It is "" for a list item that contains a map. */
  readonly value: string;
  readonly depth: number;
  /** The enclosing line, or `undefined` for the root. */
  readonly above?: ParsedConfigLine | undefined;
  /** The lines that share this line's parent, indexed by their YAML key. */
  readonly siblings: ReadonlyMap<string, ParsedConfigLine>;
  /**
   * The component name that heads this line's list, such as the `- etcd` line above etcd's flags, or "" if there is
   * none.
   */
  readonly heading: string;
  children: Map<string, ParsedConfigLine>;
  childHeading: string;
  /** The `value` of the first line nested under this line, or `undefined` if it has no nested lines. */
  first?: string;
}

/**
 * Matches the keys of schemas, descriptions, annotations and status fields, which can mention flags but do not set
 * them.
 */
const PROSE =
  /^["']?(?:openAPIV3Schema|description|annotations|managedFields|status)["']?:|^(?:Description|Documentation)=/;
const KEY = /^["']?([^\s"':{}[\]]+)["']?:(?:\s+(.*))?$/;

/** The empty map that all lines without children share, because a separate map for each would dominate memory use. */
const NO_CHILDREN = new Map<string, ParsedConfigLine>();

/**
 * The line count above which a YAML list is assumed to hold whole Kubernetes objects, as in `kubectl get -o yaml`. Its
 * remaining items are scanned one at a time to save memory.
 */
const LONG_LIST_LINES = 2_000;

/**
 * Parses YAML, JSON or a shell script into lines that are nested by indentation. To limit memory use, it yields one
 * document, or one item of a very long list, at a time.
 *
 * @param isHeading returns whether a line is just a component name, such as "etcd", that heads a list of flags
 */
export function* scanConfigDocuments(
  text: string,
  isHeading: (word: string) => boolean
): Generator<readonly ParsedConfigLine[]> {
  let lines: ParsedConfigLine[] = [];
  const root = {number: 0, key: "", value: "", depth: -1, siblings: NO_CHILDREN, heading: ""};
  let last: ParsedConfigLine = {...root, children: NO_CHILDREN, childHeading: ""};
  let proseDepth = Number.POSITIVE_INFINITY;

  for (const {number, content, depth} of expandQuotedFiles(splitFragments(text))) {
    if (depth > proseDepth) continue;
    proseDepth = PROSE.test(content) ? depth : Number.POSITIVE_INFINITY;
    if (depth === proseDepth) continue;

    let parent = last;
    while (parent.above && parent.depth >= depth) parent = parent.above;
    const [, key = "", raw = ""] = KEY.exec(content) ?? ["", "", content];
    const value = raw.replace(/^[[\]{},]+$/, ""); // brackets alone open or close a block

    // A repeated key starts a new document.
    const isNew = parent.children === NO_CHILDREN || parent.children.has(key);
    if (isNew) {
      parent.children = new Map();
      parent.childHeading = "";
    }
    if ((!key && number - parent.number > LONG_LIST_LINES) || (!parent.above && !parent.children.size)) {
      yield lines;
      lines = [];
    }

    const {children: siblings, childHeading: heading} = parent;
    last = {number, key, value, depth, above: parent, siblings, heading, children: NO_CHILDREN, childHeading: ""};
    if (key) siblings.set(key, last);
    parent.first ??= value;
    if (isHeading(trimQuotesAndPunctuation(content))) parent.childHeading = trimQuotesAndPunctuation(content);
    lines.push(last);
  }
  yield lines;
}

type Fragment = Pick<ParsedConfigLine, "number" | "depth"> & {readonly content: string};

/** Expands a file that is embedded in a JSON string into separate lines, as if it were a YAML block scalar. */
function* expandQuotedFiles(fragments: Iterable<Fragment>): Generator<Fragment> {
  for (const fragment of fragments) {
    const {number, content, depth} = fragment;
    const [, key = "", quoted] = (content.includes("\\n") && /^(\S+:\s+)?(".*"),?$/.exec(content)) || [];
    const text = quoted && tryParseJson(quoted);
    yield typeof text === "string" ? {number, content: key.trim(), depth} : fragment;
    if (typeof text === "string")
      for (const inner of splitFragments(text)) yield {number, content: inner.content, depth: depth + 1 + inner.depth};
  }
}

/** Matches a line that opens a YAML flow-style map, as in `{a: 1}`, `key: {a: 1}` or `key: [{a: 1}]`. */
const BRACES = /^(?:["']?[^\s"':{}[\]]+["']?:\s*)?(?:\[\s*)*\{\s*(?:"[^"]*":|'?[\w./-]+'?:\s)/;

/** Matches the start of a YAML string whose line breaks become spaces: a folded block, or an unclosed quote. */
const FOLDED_STRING = /^(\s*)(?:- +(?:[\w.-]+: +)?|[\w.-]+: +)(?:>[-+\d]{0,2}\s*(?:#.*)?|"[^"]*|'[^']*)$/;

/** Indents the continuation lines of each command in a folded YAML string, so that they nest under the program. */
function* indentFoldedCommands(lines: Iterable<string>): Generator<string> {
  let stringDepth = Number.POSITIVE_INFINITY;
  let previous = "";

  for (const line of lines) {
    const content = line.trim();
    const depth = line.search(/\S/);
    const isYaml = KEY.test(content) || content.startsWith("- ");
    const continuesCommand =
      previous &&
      depth > stringDepth &&
      !isYaml &&
      !/(?:[;&|]|\s-\w*c(?: +["'])?)$/.test(previous) &&
      !/^[;&|]/.test(content);
    // A leading word is an argument of the command, and must not be mistaken for a program.
    const isArgument = continuesCommand && /(?:^|\s)--[\w-]+$/.test(previous);
    yield continuesCommand
      ? " ".repeat(depth + 1) + (isArgument ? content.replace(/^[^-\s]\S*\s*/, "") : content)
      : line;

    if (content && (depth <= stringDepth || isYaml)) {
      stringDepth = FOLDED_STRING.exec(line)?.[1]?.length ?? Number.POSITIVE_INFINITY;
      previous = /["']/.test(content) && !KEY.test(content) ? content : "";
    } else previous = content;
  }
}

function* splitFragments(text: string): Generator<Fragment> {
  let number = 0;
  let commandDepth: number | undefined;
  let braces: Braces = {depth: 0, open: 0};
  for (const raw of indentFoldedCommands(readCodeLines(text))) {
    number++;
    const content = raw.replace(/(?:^|\s)#.*$/, "").trim();
    if (!content) continue;
    const depth = Math.max(raw.search(/\S/), commandDepth === undefined ? 0 : commandDepth + 0.1);
    commandDepth = content.endsWith("\\") ? (commandDepth ?? depth) : undefined;
    if (braces.open > 0 && depth > braces.depth) {
      yield* splitFlowMap(content, number, braces);
      continue;
    }

    const [dash = ""] = /^-\s+/.exec(content) ?? [];
    const body = content.slice(dash.length);
    const isMap = KEY.test(body);
    const hasBraces = BRACES.test(body);
    // The extra half level nests a list item under its key even if both have the same indentation.
    if (dash && (isMap || !hasBraces)) yield {number, content: isMap ? "" : body, depth: depth + 0.5};
    braces = {depth: depth + (dash && !isMap ? 0.5 : dash.length), open: 0};
    if (hasBraces) yield* splitFlowMap(body, number, braces);
    else if (!dash || isMap) yield {number, content: body, depth: braces.depth};
  }
}

/**
 * The parser state inside a YAML flow-style map (`{a: 1}`), which can span lines: the indentation depth at which the
 * map starts, and the number of unclosed brackets.
 */
interface Braces {
  readonly depth: number;
  open: number;
}

const QUOTED = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'`;
/** Matches a quoted string, a template or shell placeholder, a list without maps, or any single character. */
const TOKEN = new RegExp(String.raw`${QUOTED}|\{\{[^{}]*\}\}|\$\{[^{}]*\}|\[(?:[^[\]{}]|\$\{[^{}]*\})*\]|.`, "g");

/**
 * Splits a YAML flow-style map, such as `{a: 1, b: 2}`, into one fragment per entry. Nested entries get a greater
 * depth.
 */
function* splitFlowMap(text: string, number: number, braces: Braces): Generator<Fragment> {
  let raw = "";
  for (const [token] of `${text},`.matchAll(TOKEN)) {
    if (!/^[[\]{},]$/.test(token)) {
      raw += token;
      continue;
    }
    const opens = token === "{" || token === "[";
    const content = raw.trim().replace(/^("[^"]*":)(?=\S)/, "$1 ");
    if (content || opens)
      yield {number, content, depth: braces.depth + Math.min(braces.open, MAX_DEPTH) / (2 * MAX_DEPTH)};
    if (token !== ",") braces.open = Math.max(0, braces.open + (opens ? 1 : -1));
    raw = "";
  }
}

const MAX_DEPTH = 64;

/** Yields the lines of a text. In Markdown, lines outside code blocks are emptied, because prose sets no flags. */
function* readCodeLines(text: string): Generator<string> {
  if (/^\s*(?:\[\s*)*[[{]\s*"/.test(text) && !/[\r\n]/.test(text.trim())) return yield* splitJsonLines(text);
  const fence = /^(?:```|~~~)/m;
  let isCode = !fence.test(text);
  for (const [, line = ""] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    const isFence = fence.test(line);
    if (isFence) isCode = !isCode;
    yield isCode && !isFence ? line.replaceAll("\t", "  ") : "";
  }
}

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[^\s"[\]{},:]+|\S/g;

/**
 * Yields single-line JSON as indented lines. It avoids `JSON.parse`, which needs about 20× the text's size in memory.
 */
function* splitJsonLines(text: string): Generator<string> {
  let line = "";
  let depth = 0;
  const indented = () => "  ".repeat(Math.min(MAX_DEPTH, Math.max(0, depth))) + line;
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    if (token === "}" || token === "]") {
      if (line) yield indented();
      line = "";
      depth--;
    }
    line += token === ":" ? ": " : token.includes("\\u") ? JSON.stringify(tryParseJson(token) ?? "") : token;
    if (token !== "{" && token !== "[" && token !== ",") continue;
    yield indented();
    line = "";
    if (token !== ",") depth++;
  }
  yield indented();
}

const MAX_NAME_LENGTH = 253;

/** Strips quotes, whitespace and trailing punctuation from a name. Returns "" if the text is too long to be a name. */
export const trimQuotesAndPunctuation = (text = ""): string =>
  text.length > 2 * MAX_NAME_LENGTH ? "" : text.replace(/^["'\s]+|["',:\s]+$/g, "");
