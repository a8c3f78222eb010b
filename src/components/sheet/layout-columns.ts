// Chooses the columns of Layouts and of the memo: the user's options, and the layouts that none of them covers.

import {sort} from "d3-array";
import {identifyFamily} from "../../lib/analyses/compare/sheet/names.js";
import {identifyLayout} from "../../lib/analyses/compare/sheet/removed.js";
import {
  applyOption,
  findOption,
  findUnsurvived,
  getSelected,
  listOwnFacts,
  listUnmet,
  type Sheet,
  type SheetOption
} from "../../lib/analyses/compare/sheet/sheet.js";
import type {Option, OptionList} from "../../lib/analyses/designs/options/rows.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listSheetShortfalls} from "../state/judge-options.js";
import {getSheet} from "../state/options.js";
import type {ScenarioStore} from "../state/store.js";
import {type AskOptions, ask, askForOptions} from "../workers/ask.js";
import {type ColumnRequest, listOptionColumns, loadSheet, type PageColumn, type PageSheet} from "./columns.js";

/** A column with what decides its position. */
interface Entry extends ColumnRequest {
  readonly level: string;
  readonly hubs: number;
  readonly count: number;
}

const levels = ["none", "management-cluster", "region"];

export async function listLayoutColumns(store: ScenarioStore, channel: string): Promise<ColumnRequest[]> {
  const sheet = getSheet(store);
  const base = findBase(sheet);
  const isBaseOnScreen = base.id === sheet.selected && !listSheetShortfalls(sheet).length;
  const [{columns}, own, other] = await Promise.all([
    loadSheet(store, listOptionColumns(store), channel),
    channel === "page" ? askForOptions(store.value) : ask("options", store.value, {args: ["short"], channel}),
    !isBaseOnScreen &&
      askForLayouts(sheet, base, {
        args: ["short"],
        channel: `${channel}-base`,
        isDisposable: channel === "page"
      })
  ]);

  // Advice to leave the plan on screen comes first, unless it ignores the required failure. Otherwise, selecting a
  // cloud or a what-if does not move the label.
  const advised =
    other && (!own.advice?.recommendation || listSheetShortfalls(sheet).length) ? base : getSelected(sheet);
  const best = (advised === base ? other || own : own).rows.find(({isRecommended}) => isRecommended);
  const recommended =
    best &&
    columns.find((column) => (best.isCurrent ? column.request.optionId === advised.id : isSameDesign(column, best)));
  const options = columns.map(
    ({request, figures}): Entry => ({
      ...request,
      isRecommended: request === recommended?.request,
      level: figures?.level ?? "",
      hubs: figures?.hubs.length ?? 0,
      count: figures?.managementClusters ?? 0
    })
  );

  const suggest = (row: Option, {id}: SheetOption): Entry => ({
    key: `layout-${id}-${row.id}`,
    optionId: id,
    changes: row.changes,
    isRecommended: row === best,
    level: row.level,
    hubs: row.hubs.length,
    count: row.offer.design.managementClusters
  });
  const isCovered = (row: Option) => row.isCurrent || row === best || columns.some((column) => hasLayout(column, row));
  const isRemoved = ({name}: Option) => sheet.removed?.includes(identifyLayout(name));
  const suggestions = [
    ...(best && !recommended && !isRemoved(best) ? [suggest(best, advised)] : []),
    ...(other || own).defaults.flatMap((row) => (isCovered(row) || isRemoved(row) ? [] : suggest(row, base)))
  ];

  // The order depends on no price and on no selection, so that neither moves a column.
  const families = sheet.options.map(identifyFamily);
  return sort(
    [...options, ...suggestions],
    ({optionId}) => families.indexOf(identifyFamily(findOption(sheet, optionId) as SheetOption)),
    ({level}) => levels.indexOf(level) >>> 0,
    ({hubs}) => hubs,
    ({count}) => count
  ).map(({level: _level, hubs: _hubs, count: _count, ...request}) => request);
}

export const loadLayoutSheet = async (store: ScenarioStore, channel: string): Promise<PageSheet> =>
  loadSheet(store, await listLayoutColumns(store, channel), channel);

/** Resolves to an option's other layouts. They are searched under the shared requirements, even if it misses those. */
export async function askForLayouts(
  sheet: Sheet,
  option: SheetOption,
  options: AskOptions<"options">
): Promise<OptionList> {
  const {input} = applyOption(sheet, option);
  const missed = [...(findUnsurvived(sheet, option) ? ["survive"] : []), ...listUnmet(sheet, option)];
  if (!missed.length) return ask("options", input, options);

  const required: ScenarioInput = Object.fromEntries(missed.map((id) => [id, sheet.shared[id]]));
  const list = await ask("options", {...input, ...required}, options);
  const rebased = new Map<Option, Option>();
  for (const row of [...list.rows, ...list.defaults])
    rebased.set(row, {...row, isCurrent: false, changes: {...required, ...row.changes}});

  const rebase = (row: Option) => rebased.get(row) as Option;
  return {...list, rows: list.rows.map(rebase), defaults: list.defaults.map(rebase)};
}

/**
 * Returns the option whose other layouts are suggested. It is the first, so that selecting a cloud or a what-if leaves
 * the suggestions as they are. An option that differs only in its layout has the same ones, and saves a second search,
 * provided that it is sized for the required failure.
 */
function findBase(sheet: Sheet): SheetOption {
  const selected = getSelected(sheet);
  const first = sheet.options.find(
    (option) => !applyOption(sheet, option).problem && !listOwnFacts(sheet, option).length
  );
  const {approved, lockHardware, hubs, managedFrom, keptPlacement} = applyOption(sheet).input;
  const isPlaced = lockHardware || [hubs, managedFrom, keptPlacement].some((names) => names?.length);
  const isAlike =
    first && !isPlaced && !listSheetShortfalls(sheet).length && identifyFamily(first) === identifyFamily(selected);
  return !first || approved || isAlike ? selected : first;
}

/** Returns whether an option has a row's layout, on equal terms. */
const hasLayout = ({figures, ownFacts}: PageColumn, {name, offer}: Option): boolean =>
  !ownFacts.length &&
  figures?.layout === name.replace(/ \(.*\)$/, "") &&
  figures.managementClusters === offer.design.managementClusters;

const isSameDesign = (column: PageColumn, row: Option): boolean =>
  hasLayout(column, row) && Math.round(column.figures?.cost?.design.tco ?? 0) === Math.round(row.offer.design.tco);
