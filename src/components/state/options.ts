// Adds, selects and removes the document's options.

import {MAX_OPTIONS} from "../../lib/analyses/compare/comparison.js";
import {
  filterCells,
  isChoice,
  isCommon,
  joinCells,
  listChangedCells,
  nameFact,
  REGION_ORDER,
  toCells
} from "../../lib/analyses/compare/sheet/cells.js";
import {editSheet} from "../../lib/analyses/compare/sheet/edit.js";
import {holdOptions} from "../../lib/analyses/compare/sheet/hold.js";
import {
  type Addition,
  addVariant,
  keepWhatIf,
  removeOption,
  resetSheet,
  undoSharedEdits
} from "../../lib/analyses/compare/sheet/options.js";
import {recordRemoval} from "../../lib/analyses/compare/sheet/removed.js";
import type {SheetOption} from "../../lib/analyses/compare/sheet/sheet.js";
import {
  applyOption,
  createSheet,
  findOption,
  findUnsurvived,
  getSelected,
  isHeld,
  type Sheet,
  selectOption
} from "../../lib/analyses/compare/sheet/sheet.js";
import {applyChanges} from "../../lib/analyses/designs/candidates/settings.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {lowerFirst} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {MAX_SAVED_NAME_LENGTH} from "../../lib/inputs/scenario/file-kinds.js";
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

/** Sets the failure that every option must survive. That only judges an option that the user added, named or approved. */
export function requireSurvival(store: ScenarioStore, survive: NonNullable<ScenarioInput["survive"]>): void {
  const sheet = getSheet(store);
  const options = sheet.options.map((option) => {
    const {survive: _reserve, ...others} = option.changes;
    const kept = {...others, survive: toCells(applyOption(sheet, option).input).survive ?? null};
    return {...option, changes: isHeld(option) ? kept : others};
  });
  store.setSheet({...sheet, options, shared: {...sheet.shared, survive: survive === "none" ? null : survive}});
}

/**
 * Applies an offer as a what-if. While there are options, its choices become another one, and its facts and
 * requirements apply to all.
 */
export function useOffer(store: ScenarioStore, changes: ScenarioInput, label: string): void {
  const before = store.sheet;
  const after = store.preview(changes);
  const changed = after ? listChangedCells(toCells(store.value), toCells(after)) : [];
  if (!before || !after || !changed.some((id) => isChoice(id) || id === REGION_ORDER)) {
    store.tryOut(changes, `Applied: ${label}.`);
    return;
  }

  const context = store.sheetContext;
  const isShared = (id: string) => isCommon(id) || Boolean(nameFact(id));
  const facts = joinCells({
    ...filterCells(toCells(store.value), (id) => !isShared(id)),
    ...filterCells(toCells(after), isShared)
  });
  const edited = holdOptions(before, editSheet(before, facts, context), context);
  const {name: source} = getSelected(edited);
  const isLayout = changed.some((id) => ["layout", "survive", REGION_ORDER].includes(id));
  const name = source && !isLayout ? `${source} (${lowerFirst(label)})`.slice(0, MAX_SAVED_NAME_LENGTH) : "";
  const {sheet, option} = addVariant(edited, edited.selected, after, context, name);
  const selected = selectOption(sheet, option.id);

  // The only offer with less reserve than is required is the one to relax that requirement.
  const {survive = "none"} = after;
  const missed = !findUnsurvived(before) && findUnsurvived(selected);
  const isRelaxed = missed && (survive === "none" || missed === "region");
  const shared = {...selected.shared, ...(isRelaxed && {survive: toCells(after).survive ?? null})};
  storeAddition(
    store,
    holdOptions(selected, {...selected, shared}, context),
    `Applied: ${label}. You are now using ${sheet === edited ? "the option that has this already" : "a new option"}, and the others are unchanged.`
  );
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
  const remaining = removeOption(before, id);
  if (!remaining) {
    store.notify(`${name} cannot be removed, because no other option applies to this fleet.`);
    return;
  }

  const option = findOption(before, id) as SheetOption;
  const sheet = recordRemoval(remaining, option, store.sheetContext);
  const isApproved = (other: SheetOption) => applyOption(before, other).input.approved;
  const approval = isApproved(option) && !sheet.options.some(isApproved) ? ", with its approval" : "";
  const reset = id === before.baseline && resetSheet(before, store.baseline, store.sheetContext);
  const moved = reset && applyOption(reset, findOption(reset, sheet.selected));
  const baseline = moved && (moved.problem ? applyOption(sheet).input : moved.input);
  store.setSheet(sheet, `Removed ${name}${approval}.`, baseline || store.baseline);
}
