import type {RuleRow} from "../catalog/schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {type Estimate, eachLevel} from "../engine/estimates.js";
import {memoize} from "../engine/memoize.js";
import {fromTable, type SourcedRow, type Value} from "../engine/value.js";

export function estimateIn<R extends SourcedRow & Estimate>(
  file: string,
  rows: readonly R[],
  id: string
): Estimate<Value> {
  const row = rowById(rows, id, file);
  return eachLevel((level) => fromTable<SourcedRow & Estimate>(file, row, level));
}

export function layoutConstant(id: string, {layoutConstants}: Catalog): Estimate<Value> {
  return estimateIn("layouts/constants.csv", layoutConstants, id);
}

const indexOf = memoize((rows: readonly {readonly id: string}[]) => new Map(rows.map((row) => [row.id, row])));

export function rowById<R extends {readonly id: string}>(rows: readonly R[], id: string, file: string): R {
  const row = indexOf(rows).get(id) as R | undefined;
  if (!row) throw new Error(`${file}: row ${id} is missing`);
  return row;
}

export function ruleRow(catalog: Catalog, id: string): RuleRow {
  return rowById(catalog.rules, id, "rules.csv");
}

export function ruleValue(catalog: Catalog, id: string): Value {
  return fromTable("rules.csv", ruleRow(catalog, id), "value");
}
