// Provides real places, and the round trips that Microsoft measured between their Azure regions (CC BY 4.0, see
// `azure-latency` in data/sources.csv).

import {readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {loadBuiltInPlaces} from "../../src/data/tables.js";
import {createPlaceFinder} from "../../src/lib/inputs/catalog/gazetteer.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {locateRegions} from "../../src/lib/inputs/scenario/locate.js";
import {catalog} from "./library.js";

export const findPlace = createPlaceFinder(loadBuiltInPlaces);

/** Locates the regions of a scenario, as the site, the CLI and the library do on entry. */
export const locate = (input: ScenarioInput): ScenarioInput => locateRegions(input, findPlace, catalog).input;

/** Returns located regions with the given shares, or with equal ones. */
export function inCities(cities: readonly string[] | Readonly<Record<string, number>>): ScenarioInput {
  const shares: [string, number][] = Array.isArray(cities)
    ? cities.map((name) => [name, 1 / cities.length])
    : Object.entries(cities);
  return locate({regions: shares.map(([name, share]) => ({name, share}))});
}

const rows = csvParse(readFileSync("test/fixtures/places/round-trips.csv", "utf8"));

/** Each site has three names: its city, its Azure region, and one that is no place. */
export const sites = rows.map(({city = "", area = "", azure = ""}, index) => ({
  area,
  city,
  azure,
  numbered: `site-${index + 10}`
}));

const findSite = (name: string) => sites.findIndex(({city, azure, numbered}) => [city, azure, numbered].includes(name));

/** Returns the measured round trip between two sites, in whole milliseconds. */
export const getMeasuredMs = (from: string, to: string): number =>
  Number(rows[findSite(from)]?.[sites[findSite(to)]?.azure ?? ""]);
