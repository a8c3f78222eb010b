// Adds, selects and removes the document's options.

import {MAX_OPTIONS} from "../../lib/analyses/compare/comparison.js";
import {
  type Addition,
  addVariant,
  keepWhatIf,
  removeOption,
  resetSheet,
  undoSharedEdits
} from "../../lib/analyses/compare/sheet/options.js";
import {
  applyOption,
  createSheet,
  findOption,
  getSelected,
  type Sheet,
  selectOption,
  updateOption
} from "../../lib/analyses/compare/sheet/sheet.js";
import {applyChanges} from "../../lib/analyses/designs/candidates/settings.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {omitFieldsWithNoEffect} from "../../lib/inputs/scenario/scenario.js";
import type {ScenarioStore} from "./store.js";

const getOwnSheet = memoize(createSheet);

/** Returns the document's sheet, or one with the plan on screen as its only option. */
export const getSheet = ({sheet, value}: ScenarioStore): Sheet => sheet ?? getOwnSheet(value);

/** An option, or a variant of it that is only suggested so far. */
export interface Variant {
  readonly optionId: number;
  /** The settings that turn the option into the suggestion. */
  readonly changes?: ScenarioInput | undefined;
  readonly name?: string | undefined;
}

/** Returns the option that a variant is, and the sheet that has it. The option with its ID must exist. */
export function resolveVariant(
  store: ScenarioStore,
  {optionId, changes, name}: Variant,
  sheet = getSheet(store)
): Addition {
  const option = findOption(sheet, optionId) as Addition["option"];
  if (!changes) return {sheet, option};

  const after = omitFieldsWithNoEffect(applyChanges(applyOption(sheet, option).input, changes));
  return addVariant(sheet, optionId, after, store.sheetContext, name);
}

/** Returns the sheet with some suggestions as options, as far as that leaves room for one more. */
export const withSuggestions = (store: ScenarioStore, suggestions: readonly Variant[]): Sheet =>
  suggestions.reduce(
    (sheet, variant) => (sheet.options.length < MAX_OPTIONS - 1 ? resolveVariant(store, variant, sheet).sheet : sheet),
    getSheet(store)
  );

/** Sets the failure that every option must survive. The selected one follows it, whatever it was sized for. */
export function requireSurvival(store: ScenarioStore, survive: NonNullable<ScenarioInput["survive"]>): void {
  const sheet = getSheet(store);
  const {id, changes} = getSelected(sheet);
  const value = survive === "none" ? null : survive;
  const required = {...sheet, shared: {...sheet.shared, survive: value}};
  store.setSheet("survive" in changes ? updateOption(required, id, {changes: {...changes, survive: value}}) : required);
}

/** Stores a sheet with one more option, or says why it cannot. Returns whether it did. */
export function storeAddition(store: ScenarioStore, sheet: Sheet, message: string): boolean {
  const isFull = sheet.options.length > Math.max(MAX_OPTIONS, getSheet(store).options.length);
  if (isFull) store.notify(`You already have ${MAX_OPTIONS} options. Remove one to add another.`);
  else store.setSheet(sheet, message);
  return !isFull;
}

/** Makes a variant the plan on screen. */
export function useVariant(store: ScenarioStore, variant: Variant, message: string): void {
  const {sheet, option} = resolveVariant(store, variant);
  storeAddition(store, selectOption(sheet, option.id), message);
}

/** Returns the plan that the what-if is a change of: the selected option without the edits that all options have had. */
export const getPlanBeforeWhatIf = (store: ScenarioStore): ScenarioInput =>
  undoSharedEdits(getSheet(store), store.baseline, store.sheetContext);

export function keepWhatIfAsOption(store: ScenarioStore, name: string): boolean {
  const {sheet} = keepWhatIf(getSheet(store), getPlanBeforeWhatIf(store), store.sheetContext, name);
  return storeAddition(store, sheet, `Added ${name}. It is now the plan on screen.`);
}

/** If the baseline was taken from the option, it keeps its fleet and prices, and takes the selected option's choices. */
export function deleteOption(store: ScenarioStore, id: number, name: string): void {
  const before = getSheet(store);
  const sheet = removeOption(before, id);
  if (!sheet) {
    store.notify(`${name} cannot be removed, because no other option applies to this fleet.`);
    return;
  }

  const reset = id === before.baseline && resetSheet(before, store.baseline, store.sheetContext);
  const moved = reset && applyOption(reset, findOption(reset, sheet.selected));
  const baseline = moved && (moved.problem ? applyOption(sheet).input : moved.input);
  store.setSheet(sheet, `Removed ${name}.`, baseline || store.baseline);
}
