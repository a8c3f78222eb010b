// Keeps the store's plan and its sheet in step.

import type {PlanDocument} from "../../lib/analyses/compare/document.js";
import {listChangedCells, toCells} from "../../lib/analyses/compare/sheet/cells.js";
import {assignPlan, type EditKind, editSheet} from "../../lib/analyses/compare/sheet/edit.js";
import {holdOptions} from "../../lib/analyses/compare/sheet/hold.js";
import {identifyPlan} from "../../lib/analyses/compare/sheet/options.js";
import type {Rename} from "../../lib/analyses/compare/sheet/regions.js";
import {renameRegion} from "../../lib/analyses/compare/sheet/regions.js";
import {applyOption, type Sheet, type SheetContext} from "../../lib/analyses/compare/sheet/sheet.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listRegionNames} from "../../lib/inputs/scenario/region-references.js";
import {listRenames} from "../../lib/inputs/scenario/rename-regions.js";
import {listNewNames} from "./setup.js";

type Plans = Pick<PlanDocument, "value" | "sheet">;

export const hasSameCells = (a: ScenarioInput, b: ScenarioInput): boolean =>
  !listChangedCells(toCells(a), toCells(b)).length;

/** Files an edited plan in the sheet. The resulting plan differs if it has moved to a place with values of its own. */
export function fileEdit(before: Plans, edited: ScenarioInput, context: SheetContext, kind: EditKind = {}): Plans {
  if (!before.sheet) return {value: edited, sheet: undefined};

  const renames = findRenames(before.value, edited, context);
  const sheet = editSheet(before.sheet, edited, context, {...kind, renames});
  const {input, problem} = applyOption(sheet);
  if (problem) return {value: edited, sheet: assignPlan(sheet, edited, context)};
  return {value: hasSameCells(input, edited) ? edited : input, sheet};
}

function findRenames(before: ScenarioInput, after: ScenarioInput, {catalog}: SheetContext): Rename[] {
  // The rows of an imported list can name other regions. Without rows, a new name in the same place is a rename.
  const isRename = !after.classes?.length || listNewNames(before, after, catalog).length > 0;
  const names = listRegionNames(after);
  return (isRename ? listRenames(before, after) : []).flatMap(([from, to]) =>
    names.includes(from.name) ? [] : [[from.name, to.name] as const]
  );
}

/**
 * Keeps the architecture of the user's options through a filed edit. That can change the plan on screen.
 *
 * @param free the ID of an option that the edit is meant to redesign
 */
export function holdEdit(before: Plans, after: Plans, context: SheetContext, free?: number): Plans {
  if (!before.sheet || !after.sheet) return after;

  const renamed = findRenames(before.value, after.value, context).reduce(renameRegion, before.sheet);
  const sheet = holdOptions(renamed, after.sheet, context, free);
  const {input} = applyOption(sheet);
  return {value: hasSameCells(input, after.value) ? after.value : input, sheet};
}

/** Returns a key that is equal for a sheet and the same sheet read from a link. */
export function identifySheet(sheet: Sheet | undefined, context: SheetContext): string {
  const options = sheet?.options.map((option) => [
    option.id,
    option.name,
    Object.keys(option.changes).sort(),
    identifyPlan(applyOption(sheet, option).input, context)
  ]);
  return JSON.stringify([options, sheet?.selected, sheet?.baseline, sheet?.removed]);
}
