// Keeps the place, the hubs and the failover reserve of the user's options through edits that do not name them.

import {memoize} from "../../../common/engine/memoize.js";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {listRegionNames} from "../../../inputs/scenario/region-references.js";
import {sharesLostRegion} from "../../../inputs/scenario/shared-failover.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import {plan} from "../../../model/plan/plan.js";
import {
  type Cells,
  filterCells,
  isChoice,
  listChangedCells,
  nameFact,
  REGION_ORDER,
  toCells,
  toSettings
} from "./cells.js";
import {pinPlace} from "./edit.js";
import {namePlace} from "./names.js";
import {NOTEBOOK_FACT} from "./notebook-cells.js";
import {addVariant} from "./options.js";
import {
  applyOption,
  findOption,
  isHeld,
  listUnmet,
  type Sheet,
  type SheetContext,
  type SheetOption,
  selectOption,
  updateOption
} from "./sheet.js";

/**
 * Returns an edited sheet in which each option that the user added, named or approved has its earlier architecture. An
 * edit that the selected one cannot take without losing that selects another option.
 *
 * @param before the sheet before the edit, with any new names of regions
 * @param free the ID of an option that the edit is meant to redesign
 */
export function holdOptions(before: Sheet, after: Sheet, context: SheetContext, free?: number): Sheet {
  let sheet = after;
  for (const option of after.options) {
    const old = findOption(before, option.id);
    if (!old || !isHeld(old) || option.id === free || applyOption(before, old).problem) continue;
    if (option.id === after.selected && isRedesigned(before, after)) continue;
    sheet = updateOption(sheet, option.id, {changes: holdOption({before, old, after, option}, context)});
  }

  const wanted = applyOption(after).input;
  const {input, problem} = applyOption(sheet);
  const isRefused = problem || listChangedCells(toCells(wanted), toCells(input)).some(isRequest);
  if (!isRefused) return sheet;

  // The new option starts from the edit's own result, and so has none of the cells that hold the old one.
  const {sheet: added, option} = addVariant(
    sheet,
    after.selected,
    wanted,
    context,
    "",
    findOption(after, after.selected)?.changes
  );
  return selectOption(added, option.id);
}

/** Hubs and a place can be held in silence. Any other choice that is taken back is one that the user just made. */
const isRequest = (id: string): boolean => isChoice(id) && !id.includes("|") && id !== "layout" && id !== "place";

/** Returns whether an edit names the layout, the place or the home of the selected option. */
function isRedesigned(before: Sheet, after: Sheet): boolean {
  const [old = {}, next = {}] = [before, after].map((sheet) => applyOption(sheet).input);
  const changed = listChangedCells(toCells(old), toCells(next));
  const losesRegion = listRegionNames(old).some((name) => !listRegionNames(next).includes(name));
  const movesHome = changed.includes(REGION_ORDER) && !changed.includes("fleet");
  // A shared failover ends with the failure that it is for.
  const isLayoutNamed =
    changed.includes("layout") && !losesRegion && !(changed.includes("survive") && sharesLostRegion(old));
  return changed.includes("place") || movesHome || isLayoutNamed;
}

/** One option on either side of an edit. */
interface OptionEdit {
  readonly before: Sheet;
  readonly old: SheetOption;
  readonly after: Sheet;
  readonly option: SheetOption;
}

/** Returns the cells that keep an option's architecture. It gains one only if it would otherwise change. */
function holdOption({before, old, after, option}: OptionEdit, context: SheetContext): Cells {
  const {catalog} = context;
  const previous = applyOption(before, old).input;
  const oldCells = toCells(previous);
  const apply = (changes: Cells) => applyOption(after, {...option, changes});
  const listChanged = (changes: Cells) => listChangedCells(oldCells, toCells(apply(changes).input));
  const restore = (ids: readonly string[]): Cells => Object.fromEntries(ids.map((id) => [id, oldCells[id] ?? null]));

  // A requirement that the option missed is judged again once it changes.
  const shared = listChangedCells(before.shared, after.shared);
  const retried = listUnmet(before, old).filter((id) => shared.includes(id));
  const start = filterCells(option.changes, (id) => !retried.some((other) => other === id));
  const changed = listChanged(start);
  if (!changed.some(mayRedesign)) return start;

  const places = [previous, apply(start).input].map((input) => namePlace(input, catalog));
  const isMoved = changed.includes("place") || (places.every(Boolean) && places[0] !== places[1]);
  const named = ["survive", ...(changed.includes("fleet") ? [] : ["layout", REGION_ORDER])];
  const held = {
    ...start,
    ...restore(named.filter((id) => changed.includes(id))),
    ...(shared.includes("layout") && !("layout" in start) && restore(["layout"])),
    ...(isMoved && {place: pinPlace(previous, context)})
  };

  // A fleet with none of the old regions is another fleet, whose hubs are not known.
  const regions = listRegionNames(apply(held).input);
  const oldRegions = listRegionNames(previous);
  if (!oldRegions.some((name) => regions.includes(name)) || oldRegions.length + regions.length < 3) return held;

  const {hubs, isMisplaced} = measureHubs(previous, catalog);
  const isInEachRegion = hasHubInEachRegion(previous, hubs);
  const pinned = {...held, layout: {...toSettings("layout", oldCells.layout), hubs}};
  if (!isInEachRegion && hubs.some((hub) => !regions.includes(hub))) return pinned;

  function keepsHubs(changes: Cells): boolean {
    const {input, problem} = apply(changes);
    if (problem) return false;

    const now = measureHubs(input, catalog);
    return (isInEachRegion || isSameData(now.hubs, hubs)) && (isMisplaced || !now.isMisplaced);
  }

  // The model gives data residency a hub whatever the layout, so the option must do without such a setting.
  const forcing = restore(listChanged(held).filter((id) => isRequest(id) && id !== "regionProviders"));
  // Named hubs would also limit the layouts that are suggested beside the option, so their number is tried first.
  const count = hubs.length > 1 ? {layout: "regional", managementRegions: hubs.length} : {layout: "multi"};
  const counted = {...held, layout: {...toSettings("layout", oldCells.layout), ...count}};
  const tried = isInEachRegion ? [held] : [held, counted, pinned];
  return [...tried, ...tried.map((changes) => ({...changes, ...forcing}))].find(keepsHubs) ?? held;
}

/** Prices, the user's lines and a name size nothing. */
const mayRedesign = (id: string): boolean =>
  !["prices", NOTEBOOK_FACT].includes(nameFact(id) ?? "") &&
  !["name", "currency", "budget", "totalBudget"].includes(id);

/** Such a layout is a rule, which also covers a region that is added or removed. */
const hasHubInEachRegion = (input: ScenarioInput, hubs: readonly string[]): boolean =>
  hubs.length > 1 &&
  hubs.length === listRegionNames(input).length &&
  (input.layout ?? "auto") !== "auto" &&
  !input.hubs?.length &&
  (input.managementClusters ?? "auto") === "auto" &&
  (input.managementRegions ?? "auto") === "auto";

/** Lists a plan's hubs from its home on, and says whether they break a rule such as data residency. */
const measureHubs = memoize((input: ScenarioInput, catalog: Catalog) => {
  const {management, evaluation} = plan(input, catalog);
  const [home = "", ...others] = listHubNames(management);
  return {hubs: [home, ...others.toSorted()], isMisplaced: evaluation.violations.placement.length > 0};
});
