// Tells the formats of scenario files apart, and names the files that are mistaken for one.

import {formatList} from "../../common/text/format.js";
import {isObject, JSON_LABEL, quoteForMessage, tryParseJson} from "../../common/text/parse.js";
import {migrateImportChoices} from "./import-choices.js";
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

/** Returns whether a text is a list of clusters, manifests or a command's output, and not a plan. */
export function isFleetText(text: string): boolean {
  if (isWebPage(text)) return false;
  if (isManifest(text) || hasTable(text) || /^\s*(?:\[|- |---\s+- )/.test(text)) return true;

  // An API's response can also have "clusters" or "name", but a scenario has no list of clusters.
  const json = tryParseJson(text);
  if (isObject(json)) {
    const hasRecords = ([key, value]: [string, unknown]) =>
      (Array.isArray(value) ? isObject(value[0]) : key === "clusters" && isObject(value)) &&
      (key === "clusters" || !findSettingKey(key));
    return json.schema === undefined && Object.entries(json).slice(0, SAMPLED_KEYS).some(hasRecords);
  }
  if (!isYaml(text)) return !/^\s*\{/m.test(text);

  // YAML lists its clusters below one key, or has a key for each.
  const sample = text.slice(0, SAMPLED_LENGTH).replace(/(?:^| +)#.*/gm, "");
  const entries = [...sample.matchAll(/^["']?([\w.$-]+)["']?:[ \t]*(\S?)/gm)].slice(0, SAMPLED_KEYS);
  return (
    /^(?:clusters|items):[ \t\r]*\n\s*(?:- |["']?[\w.-]+["']?:)/m.test(sample) ||
    (entries.length > 0 && entries.every(([, key = "", value]) => !findSettingKey(key) && (!value || value === "{")))
  );
}

/** Throws if most of an object's fields are not settings, as in package.json. A typo gets a better error later. */
export function rejectOtherFile(content: Readonly<Record<string, unknown>>): void {
  const keys = migrateImportChoices(Object.entries(content).slice(0, SAMPLED_KEYS)).map(([key]) => key);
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
