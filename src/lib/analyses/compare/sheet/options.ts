// Adds options to the sheet and removes them.

import {max, sort} from "d3-array";
import {isObject} from "../../../common/text/parse.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {completeScenario, pickChosenFields} from "../../../inputs/scenario/scenario.js";
import {getScenarioKey} from "../scenario-key.js";
import {addScope, filterCells, isChoice, isCommon, joinCells, listChangedCells, omitScope, toCells} from "./cells.js";
import {assignPlan, editSheet, pinPlace} from "./edit.js";
import {
  applyOption,
  findOption,
  getSelected,
  type Sheet,
  type SheetContext,
  type SheetOption,
  selectOption
} from "./sheet.js";

/** A sheet, and the option that was asked for. If the sheet had that plan already, it is unchanged. */
export interface Addition {
  readonly sheet: Sheet;
  readonly option: SheetOption;
}

/** Returns a key that is equal for the same plan, in whatever order its prices and locations were entered. */
export function identifyPlan(input: ScenarioInput, {catalog, today}: SheetContext): string {
  // A file has the approval at today's exchange rate, and a sheet has it as it was recorded.
  const approved = input.approved && completeScenario(input, catalog).approved;
  const sorted = Object.entries(approved ? {...input, approved} : input).map(([key, value]) => {
    if (key === "regionLocations" || key === "regionProviders") return [key, sort(value as string[])];
    return [
      key,
      isObject(value) && key !== "approved" ? Object.fromEntries(sort(Object.entries(value), ([name]) => name)) : value
    ];
  });
  return getScenarioKey(Object.fromEntries(sorted), catalog, today);
}

const getNextId = ({options}: Sheet): number => (max(options, ({id}) => id) ?? 0) + 1;

/** Returns the new sheet with its last option, unless an earlier option is the same plan. */
function keepIfNew(sheet: Sheet, added: Sheet, context: SheetContext): Addition {
  const option = added.options.at(-1) as SheetOption;
  const key = identifyPlan(applyOption(added, option).input, context);
  const twin = sheet.options.find((other) => {
    const {input, problem} = applyOption(sheet, other);
    return !problem && identifyPlan(input, context) === key;
  });
  return twin ? {sheet, option: twin} : {sheet: added, option};
}

/**
 * Adds a variant of an option, such as another layout or a cloud. The selection stays.
 *
 * @param after the plan of the option with the ID `from`, with the changes that make it the new option
 * @param changes the cells that the new option starts with
 */
export function addVariant(
  sheet: Sheet,
  from: number,
  after: ScenarioInput,
  context: SheetContext,
  name = "",
  changes = (findOption(sheet, from) as SheetOption).changes
): Addition {
  const copy = {id: getNextId(sheet), name, changes};
  const edited = editSheet({...sheet, options: [...sheet.options, copy], selected: copy.id}, after, context, {
    isOwn: true
  });
  return keepIfNew(sheet, {...edited, selected: sheet.selected}, context);
}

/** Adds a whole plan, such as one that an earlier release saved. It keeps its figures, and so any facts of its own. */
export function addPlan(sheet: Sheet, input: ScenarioInput, context: SheetContext, name = ""): Addition {
  const own = toCells(pickChosenFields(input, context.catalog));
  const isSeenBy = (plan: ScenarioInput, id: string) => addScope(omitScope(id), plan) === id;
  const plans = sheet.options.map((option) => applyOption(sheet, option).input);

  // Two spellings of one value must not count as a change.
  const spelled = {...sheet.shared, ...toCells(pickChosenFields(joinCells(sheet.shared), context.catalog))};
  const shared = {...sheet.shared};
  const changes: Record<string, unknown> = {};
  for (const id of listChangedCells(own, spelled)) {
    if (isCommon(id) || !isSeenBy(input, id)) continue;
    // The first option in a place brings that place's discount and price book.
    const isOwn = input.lockHardware || plans.some((plan) => isSeenBy(plan, id));
    (isOwn ? changes : shared)[id] = id === "place" ? pinPlace(input, context) : (own[id] ?? null);
  }
  return keepIfNew(
    sheet,
    {...sheet, shared, options: [...sheet.options, {id: getNextId(sheet), name, changes}]},
    context
  );
}

/** Returns the sheet as the baseline had it. Options that were added or edited since stay as they are. */
export function resetSheet(sheet: Sheet, baseline: ScenarioInput, context: SheetContext): Sheet {
  return assignPlan({...sheet, selected: sheet.baseline}, baseline, context);
}

/** Returns the selected option's plan without the edits that all options have had since the baseline. */
export function undoSharedEdits(sheet: Sheet, baseline: ScenarioInput, context: SheetContext): ScenarioInput {
  const reset = resetSheet(sheet, baseline, context);
  const {input, problem} = applyOption(reset, findOption(reset, sheet.selected));
  return problem ? applyOption(sheet).input : input;
}

/**
 * Moves a what-if into a new option, and selects that. New facts stay with every option, unless the what-if has
 * nothing else.
 *
 * @param before the result of `undoSharedEdits()`
 */
export function keepWhatIf(sheet: Sheet, before: ScenarioInput, context: SheetContext, name: string): Addition {
  const after = applyOption(sheet).input;
  const [old, next] = [toCells(before), toCells(after)];
  const hasChoices = listChangedCells(old, next).some(isChoice);
  const isUndone = (id: string) => (hasChoices ? isChoice(id) : !isCommon(id));
  const undone = joinCells({...filterCells(next, (id) => !isUndone(id)), ...filterCells(old, isUndone)});

  const added = addVariant(assignPlan(sheet, undone, context), sheet.selected, after, context, name);
  return {...added, sheet: selectOption(added.sheet, added.option.id)};
}

/** Removes an option. If it was selected, the first other one that applies takes its place. Returns `undefined` if none does. */
export function removeOption(sheet: Sheet, id: number): Sheet | undefined {
  const options = sheet.options.filter((option) => option.id !== id);
  const heir =
    id === sheet.selected ? options.find((option) => !applyOption(sheet, option).problem) : getSelected(sheet);
  return heir && {...sheet, options, selected: heir.id, baseline: id === sheet.baseline ? heir.id : sheet.baseline};
}
