// Parses --set, which overrides limits and model parameters. It accepts the same IDs as --uncertain.

import {
  quoteForMessage,
  splitCommaSeparatedList,
  unwrapParseResult,
  withErrorPrefix
} from "../lib/common/text/parse.js";
import type {NameToNumberMap} from "../lib/inputs/scenario/field-kinds.js";
import {findFieldKey, type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {toLegacyFlagValue} from "../lib/inputs/scenario/flag-names.js";
import {parseFieldText, validateFieldValue} from "../lib/inputs/scenario/parse.js";

/**
 * Returns `input` with the ID=VALUE overrides of one --set flag added, such as limit/prism-vms=25000. An ID that names
 * a price or a scenario input is stored in that setting instead of among the overrides.
 *
 * @throws Error if a pair is malformed, or if `input` already has a value for its ID
 */
export function applySetFlag(text: string, input: ScenarioInput): ScenarioInput {
  return text.trim() ? splitCommaSeparatedList(text).reduce(applyPair, input) : input;
}

function applyPair(input: ScenarioInput, pair: string): ScenarioInput {
  const [, id, value] = /^([^=:\s]+)\s*[=:]\s*(.+)$/.exec(pair.trim()) ?? [];
  if (id === undefined || value === undefined)
    throw new Error(
      `must be ID=VALUE pairs without thousands separators, such as limit/prism-vms=25000, got ${quoteForMessage(pair)}`
    );
  if (value.includes("~")) throw new Error(`${id} must be a single number. For a range, use --uncertain`);
  if (id === "price/price-level" || id === "price/region-prices")
    throw new Error(`${id} applies only to simulations. To scale cloud prices, use --discount-percent`);

  const [kind, name = ""] = id.split(/\/(.*)/);
  if (kind === "price") return addEntry(input, "prices", toLegacyFlagValue("prices", name), value);

  const key = (kind === "input" || kind === "growth") && findFieldKey(name);
  if (!key) return addEntry(input, "overrides", id, value);
  if (key in input) throw new Error(`${id} is specified twice`);
  return {...input, [key]: withErrorPrefix(id, () => unwrapParseResult(parseFieldText(scenarioFields[key], value)))};
}

function addEntry(input: ScenarioInput, key: "prices" | "overrides", id: string, value: string): ScenarioInput {
  if (Object.hasOwn(input[key] ?? {}, id)) throw new Error(`${id} is specified twice`);

  const field = scenarioFields[key];
  const entry = unwrapParseResult(parseFieldText(field, `${id}:${value}`)) as NameToNumberMap;
  return {...input, [key]: unwrapParseResult(validateFieldValue(field, {...input[key], ...entry}))};
}
