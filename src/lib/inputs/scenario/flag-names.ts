// Maps the stored names of settings and values, where they are British or misleading, to their standard names. Flags,
// help and output use the standard names. Files and links accept both.

import {type ScenarioInput, toFlagName} from "./fields.js";

/** Maps each stored name, written as a flag, to the flag's name. */
const standardFlags: ReadonlyMap<string, string> = new Map([
  ["book", "price-file"],
  ["centralise-metrics", "centralize-metrics"],
  ["free", "available-capacity"],
  ["hosted-figures", "hosted-resources"],
  ["licences", "licenses"],
  ["made-by", "baseline"],
  ["overrides", "set"],
  ["own-costs", "monthly-costs"],
  ["own-hosts", "existing-hosts"],
  ["own-nodes", "existing-nodes"],
  ["own-tenant", "custom-operator"],
  ["pools", "pool"],
  ["prism-concurrency", "provisioning-concurrency"],
  ["prism-create-seconds", "provisioning-seconds"],
  ["quota-each", "quota-usage"],
  ["reaction-minutes", "response-minutes"],
  ["tenants", "extra-objects"],
  ["upgrade-first", "upgrade-strategy"]
]);

/** Maps each legacy keyword in a flag's value to the keyword that help and output show. */
type KeywordMap = Readonly<Record<string, string>>;

const nodeKeywords: KeywordMap = {own: "dedicated"};
const priceKeywords: KeywordMap = {amortisation: "amortization", licence: "license", utilisation: "utilization"};

/** The renamed keywords in each flag's value, keyed by the flag's legacy name. */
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

/** Converts a legacy flag name to the name that help shows: "own-hosts" becomes "existing-hosts". */
export function modernizeLegacyFlagName(flag: string): string {
  return standardFlags.get(flag) ?? flag;
}

/** Converts a flag name to the legacy name that the parsers expect: "existing-hosts" becomes "own-hosts". */
export function toLegacyFlagName(flag: string): string {
  return [...standardFlags].find(([, standard]) => standard === flag)?.[0] ?? flag;
}

/** Replaces legacy keywords in a flag's value with the ones that help shows: "own" becomes "dedicated". */
export function modernizeLegacyFlagValue(flag: string, value: string): string {
  return replaceWords(value, Object.entries(standardKeywords.get(flag) ?? {}));
}

/** Replaces keywords in a flag's value with the legacy ones that the parsers expect: "dedicated" becomes "own". */
export function toLegacyFlagValue(flag: string, value: string): string {
  const pairs = Object.entries(standardKeywords.get(flag) ?? {});
  return replaceWords(
    value,
    pairs.map(([released, standard]) => [standard, released])
  );
}

/** Formats a scenario field as the user would type it: `--etcd-nodes dedicated`. */
export function formatFlag(key: keyof ScenarioInput, value: string): string {
  const flag = toFlagName(key);
  return `--${modernizeLegacyFlagName(flag)} ${modernizeLegacyFlagValue(flag, value)}`;
}

function replaceWords(text: string, pairs: readonly (readonly [from: string, to: string])[]): string {
  const replacements = new Map(pairs);
  return text.replace(/[a-z]+/gi, (word) => replacements.get(word.toLowerCase()) ?? word);
}
