// Keeps the store's plan and its sheet in step.

import type {PlanDocument} from "../../lib/analyses/compare/document.js";
import {listChangedCells, toCells} from "../../lib/analyses/compare/sheet/cells.js";
import {assignPlan, type EditKind, editSheet} from "../../lib/analyses/compare/sheet/edit.js";
import {identifyPlan} from "../../lib/analyses/compare/sheet/options.js";
import {applyOption, type Sheet, type SheetContext} from "../../lib/analyses/compare/sheet/sheet.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listRenames} from "../../lib/inputs/scenario/rename-regions.js";
import {listNewNames} from "./setup.js";

type Plans = Pick<PlanDocument, "value" | "sheet">;

export const hasSameCells = (a: ScenarioInput, b: ScenarioInput): boolean =>
  !listChangedCells(toCells(a), toCells(b)).length;

/** Files an edited plan in the sheet. The resulting plan differs if it has moved to a place with values of its own. */
export function fileEdit(before: Plans, edited: ScenarioInput, context: SheetContext, kind: EditKind = {}): Plans {
  if (!before.sheet) return {value: edited, sheet: undefined};

  const isRename = listNewNames(before.value, edited, context.catalog).length > 0;
  const renames = isRename ? listRenames(before.value, edited).map(([from, to]) => [from.name, to.name] as const) : [];
  const sheet = editSheet(before.sheet, edited, context, {...kind, renames});
  const {input, problem} = applyOption(sheet);
  if (problem) return {value: edited, sheet: assignPlan(sheet, edited, context)};
  return {value: hasSameCells(input, edited) ? edited : input, sheet};
}

/** Returns a key that is equal for a sheet and the same sheet read from a link. */
export function identifySheet(sheet: Sheet | undefined, context: SheetContext): string {
  const options = sheet?.options.map((option) => [
    option.id,
    option.name,
    Object.keys(option.changes).sort(),
    identifyPlan(applyOption(sheet, option).input, context)
  ]);
  return JSON.stringify([options, sheet?.selected, sheet?.baseline]);
}
