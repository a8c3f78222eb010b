// Defines the standard names of flags and flag values whose released names are British or misleading. Help and output
// show the standard names. The released names keep working, and files and links still use them.

import {type ScenarioInput, toFlagName} from "./fields.js";

/** Maps each released flag name to its standard name. */
const standardFlags: ReadonlyMap<string, string> = new Map([
  ["book", "price-file"],
  ["centralise-metrics", "centralize-metrics"],
  ["free", "available-capacity"],
  ["hosted-figures", "hosted-resources"],
  ["licences", "licenses"],
  ["made-by", "baseline"],
  ["own-costs", "monthly-costs"],
  ["own-hosts", "existing-hosts"],
  ["own-nodes", "existing-nodes"],
  ["own-tenant", "custom-operator"],
  ["prism-concurrency", "provisioning-concurrency"],
  ["prism-create-seconds", "provisioning-seconds"],
  ["quota-each", "quota-usage"],
  ["reaction-minutes", "response-minutes"],
  ["tenants", "extra-objects"],
  ["upgrade-first", "upgrade-strategy"]
]);

/** Maps each released keyword in a flag value to its standard form. */
type KeywordMap = Readonly<Record<string, string>>;

const nodeKeywords: KeywordMap = {own: "dedicated"};
const priceKeywords: KeywordMap = {amortisation: "amortization", licence: "license", utilisation: "utilization"};

/** Maps each released flag name to the keywords in its value that have a standard form. */
const standardKeywords: ReadonlyMap<string, KeywordMap> = new Map([
  ["etcd-nodes", nodeKeywords],
  ["observability-nodes", nodeKeywords],
  ["controller-nodes", nodeKeywords],
  ["connection", {steady: "reliable", unsteady: "intermittent"}],
  ["layout", {multi: "centralized"}],
  ["upgrade-first", {part: "staged"}],
  ["fail-on", {advice: "soft"}],
  ["own-costs", {licences: "licenses"}],
  ["prices", priceKeywords],
  ["confirm-prices", priceKeywords],
  ["uncertain", priceKeywords]
]);

/** Returns the standard name of a flag, without hyphens in front, for its released name. */
export function toStandardFlagName(flag: string): string {
  return standardFlags.get(flag) ?? flag;
}

/** Returns the released name of a flag for either of its names. */
export function toReleasedFlagName(flag: string): string {
  return [...standardFlags].find(([, standard]) => standard === flag)?.[0] ?? flag;
}

/** Rewrites the value of a flag with standard words, such as `dedicated` for `own`. */
export function toStandardFlagValue(flag: string, value: string): string {
  return replaceWords(value, Object.entries(standardKeywords.get(flag) ?? {}));
}

/** Rewrites the value of a flag with the released words that the parsers expect. */
export function toReleasedFlagValue(flag: string, value: string): string {
  const pairs = Object.entries(standardKeywords.get(flag) ?? {});
  return replaceWords(
    value,
    pairs.map(([released, standard]) => [standard, released])
  );
}

/** Formats a scenario field as the user would type it: `--etcd-nodes dedicated`. */
export function formatFlag(key: keyof ScenarioInput, value: string): string {
  const flag = toFlagName(key);
  return `--${toStandardFlagName(flag)} ${toStandardFlagValue(flag, value)}`;
}

function replaceWords(text: string, pairs: readonly (readonly [from: string, to: string])[]): string {
  const replacements = new Map(pairs);
  return text.replace(/[a-z]+/gi, (word) => replacements.get(word.toLowerCase()) ?? word);
}
