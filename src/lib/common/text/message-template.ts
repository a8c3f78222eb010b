// Renders the message templates in data/text, which support placeholders, plurals, lists and optional sections.

import {formatList, formatNumber} from "./format.js";

/** The value of a message placeholder. A boolean renders as nothing and only turns an optional section on or off. */
export type MessageParamValue = string | number | boolean | readonly string[] | null | undefined;
/** The values of a message's placeholders, by name. */
export type MessageParams = Readonly<Record<string, MessageParamValue>>;

/**
 * Fills in the placeholders of a message template.
 *
 * - `{machines}` inserts a number, a string or a list. `{regions or}` joins a list with "or" instead of "and".
 * - `{clusters cluster is|clusters are}` inserts the value, followed by the singular or plural text.
 * - `[ in {region}]` appears only if none of its placeholders is missing, empty, `false` or 0.
 * - `[for {time}|indefinitely]` renders the first alternative whose placeholders all have content.
 * - `[{nodes} nodes&{disks} disks]` renders every item whose placeholders have content, as a list.
 *
 * @throws Error if a placeholder outside an optional section has no value
 */
export function renderMessage(template: string, params: MessageParams): string {
  return renderMessageParts(template, (name) => params[name])
    .map((segment) => segment.text)
    .join("");
}

/** A segment of a rendered message: either literal text or the value of one placeholder. */
export interface RenderedMessagePart {
  readonly text: string;
  /** The name of the placeholder. It is absent for literal text. */
  readonly name?: string;
}

/** Renders a message template as a list of segments, so that the caller can style or link each placeholder's value. */
export function renderMessageParts(
  template: string,
  getParam: (name: string) => MessageParamValue
): RenderedMessagePart[] {
  const hasAllParams = (section: string) =>
    [...section.matchAll(ALL_PLACEHOLDERS)].every(([, name = ""]) => hasContent(getParam(name)));
  const withSectionsResolved = template.replace(/\[([^\]]*)\]/g, (_, section: string) =>
    section.includes("&")
      ? formatList(section.split("&").filter(hasAllParams))
      : (section.split(/\|(?![^{]*\})/).find(hasAllParams) ?? "")
  );

  return withSectionsResolved.split(/(\{[^}]*\})/).flatMap((token): RenderedMessagePart[] => {
    const [, name, conjunction, singular, plural] = PLACEHOLDER.exec(token) ?? [];
    if (name === undefined) return token ? [{text: token}] : [];

    const value = getParam(name);
    if (value === undefined || value === null)
      throw new Error(`no value for the placeholder {${name}} in: ${template}`);

    const isSingular = value === 1 || (typeof value === "object" && value.length === 1);
    const suffix = isSingular ? singular : plural;
    return [{text: formatParam(value, conjunction), name}, ...(suffix ? [{text: ` ${suffix}`}] : [])];
  });
}

const PLACEHOLDER = /\{(\w+)(?: (or))?(?: ([^|{}]*)\|([^|{}]*))?\}/;
const ALL_PLACEHOLDERS = new RegExp(PLACEHOLDER, "g");

/** Returns what is wrong with a template's syntax, or "" if it renders without leaving any of that syntax in its text. */
export function findTemplateProblem(template: string): string {
  const text = template.replace(ALL_PLACEHOLDERS, "");
  if (/[{}]/.test(text)) return "has a malformed placeholder; write {name} or {name singular|plural}";
  if (/\[[^\]]*\[/.test(text)) return "has an optional section inside another; use two messages instead";

  const outside = text.replace(/\[[^\]]*\]/g, "");
  if (/[[\]]/.test(outside)) return "has a square bracket without its partner";
  return /\S\||\|\S/.test(outside) ? "has alternatives outside an optional section; write [one|other]" : "";
}

const hasContent = (value: MessageParamValue) => (typeof value === "object" ? Boolean(value?.length) : Boolean(value));

function formatParam(value: NonNullable<MessageParamValue>, conjunction?: string): string {
  if (typeof value === "object") return formatTruncatedList(value, conjunction);
  if (typeof value === "boolean") return "";
  return typeof value === "number" ? formatNumber(value) : value;
}

const MAX_LIST_ITEMS = 4;

/** Formats names as "a, b and c". A list of more than four names is shortened to "a, b, c and 7 more". */
export function formatTruncatedList(names: readonly string[], conjunction?: string): string {
  if (names.length <= MAX_LIST_ITEMS) return formatList(names, conjunction);
  const firstNames = names.slice(0, MAX_LIST_ITEMS - 1);
  return formatList([...firstNames, `${formatNumber(names.length - firstNames.length)} more`], conjunction);
}
