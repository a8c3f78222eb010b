// Files an edit of the selected plan in the sheet: with the selected option if that has the cell, and otherwise with all.

import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {getDisplayCurrency} from "../../../common/text/currency.js";
import {changeExchangeRate} from "../../../inputs/scenario/exchange-rate.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {formatPoolChoices, listPoolChoices} from "../../../inputs/scenario/pool-choices.js";
import {completeScenario, resolvePriceBookId} from "../../../inputs/scenario/scenario.js";
import {parseNodeShape} from "../../../inputs/scenario/vm-sizes.js";
import {
  addScope,
  type Cells,
  cloudOnlyIds,
  isChoice,
  isCommon,
  isSameCell,
  listChangedCells,
  nameFact,
  omitScope,
  PRICE_REGION,
  REGION_ORDER,
  splitCells,
  toSettings
} from "./cells.js";
import {followValueNames, NOTEBOOK_CELL} from "./notebook-cells.js";
import {followRegions, type Rename, renameRegion} from "./regions.js";
import {
  applyOption,
  getSelected,
  isHeld,
  listLockedCells,
  type Sheet,
  type SheetContext,
  updateOption
} from "./sheet.js";

export interface EditKind {
  /** Whether the edit is for the selected option alone. A lock, an approval and kept hubs always are. */
  readonly isOwn?: boolean;
  readonly renames?: readonly Rename[];
}

/** Files an edit. It takes the whole edited plan, because controls also write values that they keep. */
export function editSheet(start: Sheet, after: ScenarioInput, context: SheetContext, kind: EditKind = {}): Sheet {
  const converted = followRenamedValues(followExchangeRate(start, after), after);
  const sheet = (kind.renames ?? []).reduce(renameRegion, converted);
  const option = getSelected(sheet);
  const before = applyOption(sheet).input;
  const old = splitCells(before);
  const next = splitCells(after);
  const isChanged = (id: string) => !isSameCell(id, old, next);

  // Whatever an edit of the option's own fleet drops or adds still holds for the shared fleet.
  const locked = after.lockHardware && !before.lockHardware ? listLockedCells(after) : [];
  const isAllOwn = kind.isOwn || ("fleet" in option.changes && isChanged("fleet"));
  // A lock that has moved to another place left its pools with that place, where another locked option can hold them.
  const unlocked = before.lockHardware && !after.lockHardware ? listLockedCells(after).map(omitScope) : [];
  const isResult = (id: string) =>
    (locked.length > 0 && !nameFact(id)) ||
    unlocked.includes(id) ||
    (id === "approval" && Boolean(after.approved)) ||
    (id === "layout" && Boolean(after.keptPlacement?.length) && !isSameData(before.keptPlacement, after.keptPlacement));
  const isRedesign = (id: string) =>
    isHeld(option) && !isChanged("fleet") && ["layout", "place", REGION_ORDER].includes(id);

  // A comparison of clouds starts on equal terms.
  const isCarried = (id: string) => cloudOnlyIds.includes(id) && resolvePriceBookId(after) !== "onprem";

  const shared = {...sheet.shared};
  const changes = {...option.changes};
  for (const id of new Set([...Object.keys({...old, ...next}), ...locked.map(omitScope)])) {
    // An imported list has no price regions, which is no reason to forget them.
    if (id.startsWith(PRICE_REGION) && !next[id] && isChanged("fleet")) continue;

    const scoped = addScope(id, after);
    if (scoped !== addScope(id, before)) {
      // The plan has moved. The old place keeps its value, and a new one starts with what can move.
      const isUsed = sheet.options.some((other) => addScope(id, applyOption(sheet, other).input) === scoped);
      const carried = id === "pools" ? omitNamedSizes(after.pools) : (isChanged(id) || isCarried(id)) && next[id];
      if (carried && !isUsed && !(scoped in shared)) shared[scoped] = carried;
    } else if (isChanged(id) || locked.includes(scoped)) {
      const isOwn = !isCommon(id) && (isAllOwn || scoped in changes || isResult(id) || isRedesign(id));
      (isOwn ? changes : shared)[scoped] = id === "place" && isOwn ? pinPlace(after, context) : (next[id] ?? null);
      // The failure to survive is also a requirement, which the other options then meet or miss.
      if (id === "survive" && !isAllOwn && !locked.length) shared.survive = next.survive ?? null;
    }
  }
  return followRegions(converted, sheet, updateOption({...sheet, shared}, option.id, {changes}), context);
}

/** Makes the selected option exactly a plan. The first edit can move it to a place whose own values the second replaces. */
export const assignPlan = (sheet: Sheet, input: ScenarioInput, context: SheetContext, kind: EditKind = {}): Sheet =>
  editSheet(editSheet(sheet, input, context, kind), input, context, {...kind, renames: []});

/** "Auto" would let an option on new servers follow the provider into a cloud. A hybrid fleet has no single place. */
export function pinPlace(input: ScenarioInput, {catalog}: SheetContext): unknown {
  const {priceBook, hosts, regionProviders} = completeScenario(input, catalog);
  if (regionProviders.length) return splitCells(input).place ?? null;
  return splitCells({...input, priceBook, ...(priceBook === "onprem" && {hosts})}).place;
}

/** A shape such as 8x32 exists everywhere, but an instance type or a VM size's name does not. */
function omitNamedSizes(pools: readonly string[] = []): string[] | undefined {
  const choices = listPoolChoices(pools).map((each) =>
    parseNodeShape(each.size ?? "") ? each : {...each, size: undefined}
  );
  const kept = formatPoolChoices(choices);
  return kept.length ? kept : undefined;
}

/** Amounts are stored in USD. If an edit corrects the rate, those in every cell keep the value that was typed. */
function followExchangeRate(sheet: Sheet, after: ScenarioInput): Sheet {
  const currency = getDisplayCurrency(applyOption(sheet).input);
  const rate = after.currency?.[currency.code];
  if (!rate || rate === currency.rate) return sheet;

  const convert = (cells: Cells): Cells =>
    Object.fromEntries(
      Object.entries(cells).map(([id, value]) => {
        const settings = toSettings(id, value);
        return [id, splitCells({...settings, ...changeExchangeRate(settings, currency, rate)})[omitScope(id)] ?? value];
      })
    );
  return convertCells(sheet, convert);
}

/** A formula that only another option has also uses the new name of a value. */
function followRenamedValues(sheet: Sheet, after: ScenarioInput): Sheet {
  const {input} = applyOption(sheet);
  return input.values ? convertCells(sheet, (cells) => followValueNames(cells, input, after)) : sheet;
}

const convertCells = (sheet: Sheet, convert: (cells: Cells) => Cells): Sheet => ({
  ...sheet,
  shared: convert(sheet.shared),
  options: sheet.options.map((option) => ({...option, changes: convert(option.changes)}))
});

/** Lists the choices and Notebook cells that changed for every option between two states of a sheet. */
export const listSharedEdits = (before: Sheet, after: Sheet): string[] =>
  listChangedCells(before.shared, after.shared).filter((id) => isChoice(id) || NOTEBOOK_CELL.test(id));

/** Takes the shared edits since an earlier state of the sheet back from all options but the selected one. */
export function confineEdits(before: Sheet, after: Sheet, context: SheetContext): Sheet {
  const {input} = applyOption(after);
  const shared = {...after.shared};
  const changes = {...getSelected(after).changes};
  for (const id of listSharedEdits(before, after)) {
    changes[id] = id === "place" ? pinPlace(input, context) : (shared[id] ?? null);
    shared[id] = before.shared[id] ?? null;
  }
  return updateOption({...after, shared}, after.selected, {changes});
}
