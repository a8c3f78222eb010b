// Finds the setting that replaces a value in an explanation. Prices and quotas have settings of their own.

import type {Catalog} from "../../catalog/tables.js";
import type {Explanation} from "../../engine/value.js";
import {scenarioFields} from "../fields.js";
import {getAllowedRangeForMapKey} from "../parse.js";
import type {OverrideBounds} from "./bounds.js";
import {findOverridableParameter} from "./parameters.js";

/** Where a scenario stores the user's override of a data table value: a field and an entry within it. */
export interface OverridableScenarioEntry extends OverrideBounds {
  readonly field: "overrides" | "prices" | "quota" | "quotaEach";
  readonly id: string;
  readonly label: string;
  readonly unit: string;
  readonly defaultValue: number | undefined;
}

/**
 * Returns where the scenario stores an override of one value in a formula's explanation, or `undefined` if that value
 * cannot be overridden.
 */
export function findOverridableScenarioEntry(
  term: Explanation,
  catalog: Catalog
): OverridableScenarioEntry | undefined {
  const parameter = findOverridableParameter(term, catalog);
  if (parameter) return {...parameter, field: "overrides"};

  const {cell, label, unit, value} = term;
  const field = cell && findDedicatedField(cell);
  if (!cell || !field) return undefined;
  const {min, max} = getAllowedRangeForMapKey(scenarioFields[field], cell.row);
  return {field, id: cell.row, label, unit, defaultValue: value, min, max, integer: false};
}

function findDedicatedField({
  file,
  column
}: NonNullable<Explanation["cell"]>): OverridableScenarioEntry["field"] | undefined {
  if (file.startsWith("prices/") && ["usd", "low", "likely", "high"].includes(column)) return "prices";
  if (!file.endsWith("/quotas.csv")) return undefined;
  if (column === "value") return "quota";
  return column === "each" ? "quotaEach" : undefined;
}
