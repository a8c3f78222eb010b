// Provides the steps that the forms for owned pools and hosts share.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import {getOwnedHardware, NO_HARDWARE, type OwnedHardware} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {
  type FormColumn,
  FormError,
  type FormRowValues,
  parseNumberCell,
  type ScenarioChanges,
  toFormOptions,
  toValidatedScenarioChanges
} from "../../inputs/scenario/forms/form.js";

/** Returns the column that selects a row's region, or none if the fleet has one region. */
export function createRegionColumns({regions}: Scenario): FormColumn[] {
  const options = toFormOptions(regions.map(({name}) => name));
  return regions.length > 1 ? [{name: "region", label: "Region", control: "select", options, width: 1.7}] : [];
}

type NumberReader = (column: string, label: string, options: Parameters<typeof parseNumberCell>[3]) => number;

/** Returns a function that parses a required number in one row of a form. It throws a `FormError` for anything else. */
export function createNumberReader(form: string, rows: readonly FormRowValues[], row: number): NumberReader {
  return (column, label, options) => {
    const subject = `${form}, row ${row + 1}: ${label}`;
    const value = parseNumberCell(rows, {row, column}, subject, options);
    if (value === undefined) throw new FormError(`${subject} is required.`, {row, column});
    return value;
  };
}

/** Returns the change that replaces part of what the user has. It stores nothing if that matches the approved plan. */
export function toOwnedChanges(scenario: Scenario, edits: Partial<OwnedHardware>): ScenarioChanges {
  const owned = {...(getOwnedHardware(scenario) ?? NO_HARDWARE), ...edits};
  const isImplied = isSameData(owned, scenario.approved?.design ?? NO_HARDWARE);
  return isImplied ? {owned: undefined} : toValidatedScenarioChanges("owned", owned);
}
