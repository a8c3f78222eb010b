// Tells the formats of scenario files apart, and names the files that are mistaken for one.

import {formatList} from "../../common/text/format.js";
import {isObject, JSON_LABEL, quoteForMessage} from "../../common/text/parse.js";
import {findSettingKey} from "./short-forms.js";

/** The start of a file shows its kind. Looking up every key of a large file would take minutes. */
const SAMPLED_KEYS = 500;
const SAMPLED_LENGTH = 1_000_000;

export const isWebPage = (text: string): boolean => /^\s*<(?:!doctype html|html|!--)/i.test(text);

/** Returns whether a text is Kubernetes manifests, in YAML or JSON. */
export const isManifest = (text: string): boolean =>
  !isWebPage(text) && /^[ \t\ufeff{]*"?apiVersion"?:/m.test(text) && /"?\bkind"?:/.test(text);

/** Returns whether a text has a table among other lines, as a report or an email does. No scenario has such a line. */
export const hasTable = (text: string): boolean =>
  !/^(?:<|\{\s*")/m.test(text) &&
  text.split("\n", 100).some((line) => /^[\p{L}|][^:]*$/u.test(line) && line.split(/\t|\|+| {2,}/).length > 3);

/** Returns whether a scenario is YAML. JSON can also follow lines such as "headroom: a warning", or a tool's label. */
export function isYaml(text: string): boolean {
  if (isWebPage(text) || /^\ufeff?\s*\{/.test(text) || /^\{/m.test(text)) return false;

  const keys = Array.from(
    text.slice(0, SAMPLED_LENGTH).matchAll(/^\ufeff?["']?([\w$-]+)["']?:(?:\s|$)/gm),
    ([, key = ""]) => key
  );
  return (
    keys.slice(0, SAMPLED_KEYS).some((key) => key === "schema" || findSettingKey(key)) ||
    (keys.length > 0 && !JSON_LABEL.test(text))
  );
}

/** Throws if most of an object's fields are not settings, as in package.json. A typo gets a better error later. */
export function rejectOtherFile(content: Readonly<Record<string, unknown>>): void {
  const keys = Object.keys(content).slice(0, SAMPLED_KEYS);
  const unknown = keys.filter((key) => !findSettingKey(key));
  if (unknown.length < 3 || unknown.length <= keys.length / 2) return;

  const examples = formatList(unknown.slice(0, 3).map((key) => quoteForMessage(key)));
  throw new Error(`is not a scenario. It has fields such as ${examples}, instead of settings such as "clusters"`);
}

/** This is well above the number of parameters that a scenario can override. */
const MAX_ENTRIES = 20_000;

/** Throws if a file, or one of its fields, has far more entries than any scenario. Validating them would take seconds. */
export function rejectOversizedFile(content: Readonly<Record<string, unknown>>): void {
  const isOversized = (value: unknown) => isObject(value) && Object.keys(value).length > MAX_ENTRIES;
  const subject = isOversized(content) ? "it" : Object.keys(content).find((key) => isOversized(content[key]));
  if (subject) throw new Error(`is too large for a scenario, because ${subject} has more than 20,000 entries`);
}

/** The longest name of a saved scenario or an option. */
export const MAX_SAVED_NAME_LENGTH = 80;
