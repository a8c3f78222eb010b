// Turns the frozen copies that releases up to 0.12.0 saved as options into a sheet.

import {listFieldsInGroup, type ScenarioInput} from "../../../inputs/scenario/fields.js";
import {pickChosenFields} from "../../../inputs/scenario/scenario.js";
import {withExplicitStartDate} from "../../../model/fleet/projection.js";
import {moveToPlace} from "../../designs/candidates/providers.js";
import {addPlan, identifyPlan} from "./options.js";
import {createSheet, type Sheet, type SheetContext, updateOption} from "./sheet.js";

/** An option as an earlier release saved it. */
export interface SavedCopy {
  /** The settings as they were saved, with their start month and any recorded result. */
  readonly input: ScenarioInput;
  /** The name that the user gave it, or "". */
  readonly name: string;
  /** The title of its row under Servers or cloud. Such an option was the current plan in that place. */
  readonly place?: string;
}

/** Returns the plan that the decision memo showed for a copy. A copy with a place needs every price book. */
export function resolveCopy(
  {input, place}: SavedCopy,
  plan: ScenarioInput,
  {books, catalog}: SheetContext
): ScenarioInput {
  const moved = place && moveToPlace(plan, place, input, books, catalog);
  if (moved || input.start) return moved || input;

  // Only the earliest links lack a start month. Their options had the plan's growth.
  const growth = listFieldsInGroup("Growth").flatMap((key) =>
    key in plan && key !== "sizedFor" ? [[key, plan[key]]] : []
  );
  return {...Object.fromEntries(growth), ...input};
}

/** Adds a resolved copy as an option. One that the sheet has already only gives it a name. */
export function addCopy(sheet: Sheet, {input, name}: SavedCopy, context: SheetContext): ReturnType<typeof addPlan> {
  const {catalog, today} = context;
  const {start, ...undated} = input;
  const sharedStart = sheet.shared.start as string | null | undefined;
  const isSameStart = start === (sharedStart ?? withExplicitStartDate(undated, catalog, today).start);
  const dated = isSameStart ? {...undated, ...(sharedStart && {start: sharedStart})} : input;

  // A copy of another plan was known by that plan's name.
  const title = name || (input.name === (sheet.shared.name ?? undefined) ? "" : (input.name ?? ""));
  const added = addPlan(sheet, dated, context, title);
  return added.option.name || !title
    ? added
    : {...added, sheet: updateOption(added.sheet, added.option.id, {name: title})};
}

/**
 * Returns a sheet with the plan, its baseline and each copy as an option. All keep their figures.
 *
 * @param copies the results of `resolveCopy()`, with the management clusters that they recorded
 */
export function migrateCopies(
  plan: ScenarioInput,
  baseline: ScenarioInput,
  copies: readonly SavedCopy[],
  context: SheetContext
): Sheet {
  const first = createSheet(pickChosenFields(plan, context.catalog));
  const hasBaseline = identifyPlan(baseline, context) !== identifyPlan(plan, context);
  const added = hasBaseline ? addCopy(first, {input: baseline, name: ""}, context) : undefined;
  const start = added ? {...added.sheet, baseline: added.option.id} : first;
  return copies.reduce((sheet, copy) => addCopy(sheet, copy, context).sheet, start);
}
