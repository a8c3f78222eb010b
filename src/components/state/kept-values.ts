// Keeps the settings that a control replaces, so that they return with the choice that they belong to.

import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import type {FieldKey, ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {fieldKeys, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";

/** The choice made in a control that sets several settings, such as the growth model. */
export interface ControlChoice {
  readonly control: string;
  readonly value: string;
  /** Returns the choice that the control shows for a scenario. */
  readonly read: (input: ScenarioInput) => string;
}

interface KeptValue {
  readonly key: FieldKey;
  readonly before?: unknown;
  readonly after?: unknown;
}

/** What changed when each choice was left, by control and choice. */
export type KeptValues = Readonly<Record<string, readonly KeptValue[]>>;

/** Records what a control set when it left its previous choice. Going back may reset a value that it set without a change. */
export function keepValues(
  kept: KeptValues,
  {control, value, read}: ControlChoice,
  changes: ScenarioChanges,
  before: ScenarioInput,
  after: ScenarioInput
): KeptValues {
  const {[`${control}/${value}`]: _restored, ...others} = kept;
  const changed = fieldKeys
    .filter((key) => key in changes || !isSameData(before[key], after[key]))
    .map((key) => ({key, before: before[key], after: after[key]}));
  return {...others, [`${control}/${read(before)}`]: changed};
}

/** Returns the values that a choice had. One that the user has edited since stays, unless `changes` replaces it anyway. */
export function findKeptValues(
  kept: KeptValues,
  {control, value}: ControlChoice,
  input: ScenarioInput,
  changes: ScenarioChanges
): ScenarioChanges | undefined {
  const values = kept[`${control}/${value}`]?.filter(
    ({key, after}) =>
      key in changes ||
      isSameData(input[key], after) ||
      (input[key] === undefined && after === scenarioFields[key].default)
  );
  return values && Object.fromEntries(values.map(({key, before}) => [key, before]));
}

export const listChangedKeys = (before: ScenarioInput, after: ScenarioInput): FieldKey[] =>
  fieldKeys.filter((key) => !isSameData(before[key], after[key]));
