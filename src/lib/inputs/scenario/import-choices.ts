// Migrates the four settings in which releases before 1.0 remembered an import to `fleetReading`.

import {toFlagName} from "./fields.js";

export const formerImportKeys = ["fleetColumns", "fleetCells", "fleetSheets", "fleetEncoding"] as const;

const splitPairs = (text: string) =>
  Array.from(
    text.matchAll(/([^=]+)=([^,=]+)(?:,|$)/gy),
    ([, heading = "", value = ""]) => [heading.trim(), value.trim()] as const
  );

/** Returns the entries of a link or file with one reading in place of the former settings. */
export function migrateImportChoices<Value>(entries: readonly [string, Value][]): [string, Value | string][] {
  const findKey = ([name, value]: [string, Value]) =>
    typeof value === "string" ? formerImportKeys.find((key) => name === key || name === toFlagName(key)) : undefined;
  const former = new Map(entries.filter(findKey).map((entry) => [findKey(entry), String(entry[1])]));
  const [fields = "", rules = "", sheets, encoding] = formerImportKeys.map((key) => former.get(key) || undefined);
  const others = entries.filter((entry) => !findKey(entry));
  if (!(fields || rules || sheets || encoding) || others.some(([name, value]) => name === "fleetReading" && value))
    return others;

  const columns = new Map<string, object>(splitPairs(fields).map(([heading, field]) => [heading, {field}]));
  for (const [heading, rule] of splitPairs(rules))
    columns.set(heading, {...columns.get(heading), rule: rule.toLowerCase()});
  const reading = {encoding, sheets: sheets?.split(","), columns: Object.fromEntries(columns)};
  return [...others, ["fleetReading", JSON.stringify(reading)]];
}
