// Loads the gazetteer in the browser, once a region has a name without a location.

import {FileAttachment} from "observablehq:stdlib";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {needsGazetteer} from "../lib/inputs/scenario/region-places.js";
import type {Locator} from "./state/locator.js";
import {memoizeAsync} from "./state/memoize-async.js";

export const loadLocator = memoizeAsync(async (tables: Catalog): Promise<Locator> => {
  const [{createLocator}, places] = await Promise.all([
    import("./state/locator.js"),
    FileAttachment("../data/places.json").json()
  ]);
  return createLocator(places, tables);
});

/** Returns a scenario with the locations of its regions. */
export async function locateScenario(input: ScenarioInput, tables: Catalog): Promise<ScenarioInput> {
  return needsGazetteer(input, tables) ? (await loadLocator(tables)).locate(input).input : input;
}
