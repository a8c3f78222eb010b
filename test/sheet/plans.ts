// Defines the plans that the sheet's tests start from, and prices them.

import {getTodayIsoDate} from "../../src/components/state/today.js";
import {identifyPlan} from "../../src/lib/analyses/compare/sheet/options.js";
import type {SheetContext} from "../../src/lib/analyses/compare/sheet/sheet.js";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import {withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../src/lib/inputs/scenario/scenario.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {catalog} from "../support/library.js";
import {catalogs} from "../support/priced.js";
import {xlOnNkp} from "../support/xl.js";

export const today = getTodayIsoDate();
export const books = Object.values(catalogs).flatMap(({prices}) => prices ?? []);
export const context: SheetContext = {catalog, today, books};

const priced = new Map<string, Catalog>();

export function prepare(input: ScenarioInput): ReturnType<typeof prepareScenario> {
  const ids = resolvePriceBookIds(input);
  const tables =
    priced.get(ids.join()) ??
    withPriceBooks(
      catalog,
      ids.flatMap((id) => catalogs[id].prices ?? [])
    );
  priced.set(ids.join(), tables);
  return prepareScenario(input, tables, today);
}

export const forecast = (input: ScenarioInput): GrowthForecast =>
  forecastGrowth(prepare(input).input, prepare(input).catalog, today);
export const getTco = (input: ScenarioInput): number => Math.round(forecast(input).money?.tco ?? 0);
export const getKey = (input: ScenarioInput): string => identifyPlan(input, context);

export const places: Record<string, string> = {
  Frankfurt: "50.1/8.7",
  Dublin: "53.3/-6.3",
  Dallas: "32.8/-96.8",
  Sydney: "-33.9/151.2",
  Leeds: "53.8/-1.5"
};
const shares = [[], [1], [0.6, 0.4], [0.5, 0.3, 0.2], [0.4, 0.3, 0.2, 0.1]];
export const at = (...names: string[]) => ({
  // Equal regions would be ranked by name, which a rename changes.
  regions: names.map((name, index) => ({name, share: shares[names.length]?.[index] ?? 1})),
  regionLocations: names.map((name) => `${name}:${places[name]}`),
  sizedFor: "first-order" as const
});
export const table = (names: string[], clusters: number) =>
  names.flatMap((region, index) => [
    {
      name: "Production",
      region,
      clusters: clusters + 7 * index,
      controlPlaneMachines: 3,
      workers: 27,
      machineDeployments: 1
    },
    {
      name: "Test",
      region,
      clusters: Math.ceil(clusters / 2),
      controlPlaneMachines: 1,
      workers: 6,
      machineDeployments: 1
    }
  ]);

export const plans: Record<string, ScenarioInput> = {
  xl: xlOnNkp,
  servers: {clusters: 150, machines: 3_300, provider: "vsphere", hosts: "new", ...at("Frankfurt", "Dublin")},
  table: {
    classes: table(["Frankfurt", "Dallas", "Sydney"], 30),
    provider: "vsphere",
    hosts: "new",
    ownBook: "ours.csv",
    ...at("Frankfurt", "Dallas", "Sydney")
  },
  aws: {clusters: 400, provider: "aws", discountPercent: 18, to: 900, ...at("Dublin", "Dallas", "Sydney")},
  hubs: {
    clusters: 260,
    hubs: ["Frankfurt", "Dallas"],
    residency: ["Frankfurt+Leeds"],
    ...at("Frankfurt", "Dallas", "Leeds", "Sydney")
  },
  hybrid: {clusters: 200, provider: "vsphere", regionProviders: ["Dublin:aws"], ...at("Frankfurt", "Dublin", "Dallas")}
};
