// Carries a change of the fleet's regions to every option, including the cells that the selected one hides.

import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {followRegionList, listRegionNames} from "../../../inputs/scenario/region-references.js";
import {keepPlaces} from "../../../inputs/scenario/rename-regions.js";
import {completeScenario} from "../../../inputs/scenario/scenario.js";
import {withNearestPriceRegion} from "../../designs/candidates/providers.js";
import {addScope, type Cells, omitScope, PRICE_REGION, REGION_ORDER, splitCells, toSettings} from "./cells.js";
import {NOTEBOOK_CELL} from "./notebook-cells.js";
import {applyOption, getSelected, type Sheet, type SheetContext} from "./sheet.js";

export type Rename = readonly [from: string, to: string];

export function renameRegion(sheet: Sheet, [from, to]: Rename): Sheet {
  const rename = (name: string) => (name === from ? to : name);
  const known = [...new Set(sheet.options.flatMap((option) => listRegionNames(applyOption(sheet, option).input)))];

  function renameCell([scoped, value]: [string, unknown]): [string, unknown] {
    const id = omitScope(scoped);
    if (id.endsWith(`@${from}`)) return [`${id.slice(0, -from.length)}${to}${scoped.slice(id.length)}`, value];
    if (value === null || id.includes(".") || NOTEBOOK_CELL.test(id)) return [scoped, value];
    if (id === REGION_ORDER) return [id, (value as string[]).map(rename)];

    const settings = toSettings(id, value);
    const regions = settings.regions ?? known.map((name) => ({name, share: 1 / known.length}));
    const next = regions.map((region) => ({...region, name: rename(region.name)}));
    const followed = {
      ...settings,
      ...followRegionList({...settings, regions}, next),
      ...(settings.regions && {regions: next})
    };
    return [scoped, splitCells(followed)[id] ?? null];
  }

  const renameAll = (cells: Cells) => Object.fromEntries(Object.entries(cells).map(renameCell));
  return {
    ...sheet,
    shared: renameAll(sheet.shared),
    options: sheet.options.map((option) => ({...option, changes: renameAll(option.changes)}))
  };
}

/**
 * Gives new regions their prices in each cloud.
 *
 * @param renamed the sheet before the edit, with any new names
 */
export function followRegions(start: Sheet, renamed: Sheet, edited: Sheet, context: SheetContext): Sheet {
  const before = applyOption(start).input;
  const after = applyOption(edited).input;
  const isRename = renamed !== start;

  // A typed name gets its location a moment later, once the gazetteer has loaded.
  const findLocation = (name: string, input: ScenarioInput) =>
    input.regionLocations?.find((entry) => entry.startsWith(`${name}:`));
  const added = listRegionNames(after).filter(
    (name) => !listRegionNames(before).includes(name) || (!findLocation(name, before) && findLocation(name, after))
  );

  const shared = {...edited.shared};
  if (added.length && shared[REGION_ORDER] && !("fleet" in getSelected(edited).changes))
    shared[REGION_ORDER] = [...new Set([...(shared[REGION_ORDER] as string[]), ...listRegionNames(after)])];

  for (const [index, option] of added.length ? edited.options.entries() : []) {
    const {input} = applyOption(edited, option);
    const [old = {}, named = {}] = [start, renamed].map((sheet) => applyOption(sheet, sheet.options[index]).input);
    const regions = isRename ? keepPlaces(old, named, context.catalog).regions : priceRegions(input, context);
    for (const {name, priceRegion} of regions ?? [])
      if (priceRegion && added.includes(name)) shared[addScope(PRICE_REGION + name, input)] = priceRegion;
  }
  return {...edited, shared};
}

/** Returns a plan's regions with the nearest region of the cloud that it was moved to. */
function priceRegions(input: ScenarioInput, {books, catalog}: SheetContext): ScenarioInput["regions"] {
  const book = books.find(({id}) => id !== "onprem" && id === input.priceBook);
  const scenario = completeScenario(input, catalog);
  return book && scenario.regions.map((region) => withNearestPriceRegion(region, book, books, scenario, catalog));
}
