// Stores the reading of a fleet list in the plan, and carries it over to the next list.

import {isObject, tryParseJson} from "../../lib/common/text/parse.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind} from "../table/fields.js";
import type {ColumnReading, Reading} from "./reading.js";

type Test = (value: unknown) => boolean;

const isText: Test = (value) => typeof value === "string";
const isSwitch: Test = (value) => typeof value === "boolean";
const isCount: Test = (value) => typeof value === "number" && value >= 0;
const isRecordOf = (test: Test) => (value: unknown) => isObject(value) && Object.values(value).every(test);
const hasShape = (tests: Readonly<Record<string, Test>>) => (value: unknown) =>
  isObject(value) && Object.entries(value).every(([key, item]) => Object.hasOwn(tests, key) && tests[key]?.(item));
const isField: Test = (value) =>
  value === IGNORE_COLUMN || Object.hasOwn(inventoryFieldsByFileKind.classes, String(value));
const isColumn = hasShape({
  field: isField,
  values: isRecordOf((value) => isCount(value) || /^(?:count|skip|controlPlane|worker)$/.test(String(value))),
  rule: isText,
  fillsDown: isSwitch
});
const isStoredReading = hasShape({
  encoding: isText,
  sheets: (value) => Array.isArray(value) && value.length > 0 && value.every(isText),
  headerRows: isRecordOf(isCount),
  isTransposed: isSwitch,
  isComplete: isSwitch,
  columns: isRecordOf((value) => (isText(value) ? isField(value) : isColumn(value))),
  rows: isRecordOf(
    hasShape({
      meaning: (value) => value === "count" || value === "skip",
      cells: isRecordOf((value) => Array.isArray(value) && value.length === 2 && value.every(isText))
    })
  )
});

/** @throws Error if the plan's reading was edited by hand, and is invalid */
export function recallReading({fleetReading}: ScenarioInput = {}): Reading {
  const stored = fleetReading ? tryParseJson(fleetReading) : {};
  if (!isStoredReading(stored))
    throw new Error('the plan\'s fleetReading must be a reading such as {"columns":{"Size":"workers"}}. Remove it');

  const {columns = {}, ...rest} = stored as Omit<Reading, "columns"> & {
    columns?: Record<string, ColumnReading | string>;
  };
  const expanded = Object.entries(columns).map(([heading, field]) => [
    heading,
    typeof field === "string" ? {field} : field
  ]);
  return {...rest, columns: Object.fromEntries(expanded)};
}

/** Writes a reading as JSON without its empty parts. A column that has only a field is written as that field. */
export function formatReading(reading: Reading): string {
  const isSet = (value: unknown): boolean =>
    value !== undefined && (!isObject(value) || Object.values(value).some(isSet));
  const columns = Object.entries(reading.columns ?? {}).map(([heading, column]) => {
    const {field, ...rest} = column;
    return [heading, isSet(rest) ? column : field];
  });
  const stored = {...reading, columns: Object.fromEntries(columns)};
  return JSON.stringify(stored, (_, value) => (isSet(value) ? value : undefined)) ?? "";
}
