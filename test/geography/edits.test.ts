// Checks which edits of a region are setup, which the baseline shares, and which are what-ifs.

import {expect, test} from "vitest";
import {createLocator} from "../../src/components/state/locator.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {loadBuiltInPlaces} from "../../src/data/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {editFleet} from "../../src/lib/inputs/scenario/fleet/table-changes.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {regions} from "../../src/library.js";
import {getMonthlyCost, planScenario} from "../sizing-properties/fleets.js";
import {catalog} from "../support/library.js";
import {inCities} from "../support/places.js";

const locator = createLocator(loadBuiltInPlaces(), catalog);

/** Renames a region, with the gazetteer loaded before or after the edit. */
function rename(input: ScenarioInput, region: string, name: string, loaded = "before"): ScenarioStore {
  const store = new ScenarioStore(catalog, input);
  if (loaded === "before") store.useLocator(locator);
  expect(store.trySet(editFleet(completeScenario(input, catalog), {region}, "region", name))).toBe("");
  store.useLocator(locator);
  return store;
}

const describeFigures = (input: ScenarioInput) => [
  getMonthlyCost(planScenario(input)),
  regions(input).map(({managementClusters, roundTripMs}) => [managementClusters, roundTripMs])
];

const fleet: ScenarioInput = {
  clusters: 300,
  survive: "region",
  ...inCities({Amsterdam: 0.6, Sydney: 0.3, Zurich: 0.1})
};

test.each(["before", "after"])("a rename changes no figure, with the gazetteer loaded %s it", (loaded) => {
  const store = rename(fleet, "Zurich", "Vault", loaded);
  expect(describeFigures(store.value)).toEqual(describeFigures(fleet));
  expect(store.baseline).toEqual(store.value);
});

test.each(["before", "after"])("a move is a what-if, with the gazetteer loaded %s it", (loaded) => {
  const store = rename(fleet, "Zurich", "Melbourne", loaded);
  expect(regions(store.value)[2]).toMatchObject({name: "Melbourne", managedFrom: "Sydney"});
  expect(store.baseline).toEqual(fleet);
});

test("a renamed cloud region keeps its prices and its location", () => {
  const cloud: ScenarioInput = {
    clusters: 300,
    provider: "aws",
    layout: "regional",
    ...inCities(["us-east-1", "sa-east-1"])
  };
  expect(describeFigures(rename(cloud, "sa-east-1", "blue").value)).toEqual(describeFigures(cloud));
});

test("naming the only row's region leaves a what-if's fleet out of the baseline", () => {
  const store = new ScenarioStore(catalog, {clusters: 2_500, machines: 7_500});
  store.useLocator(locator);
  store.set({clusters: 40, machines: 800});
  store.set(editFleet(completeScenario(store.value, catalog), {index: 0}, "region", "Lisbon"));

  const named = {regions: [{name: "Lisbon"}]};
  expect(completeScenario(store.value, catalog)).toMatchObject({...named, clusters: 40, machines: 800});
  expect(completeScenario(store.baseline, catalog)).toMatchObject({...named, clusters: 2_500, machines: 7_500});
});

test("another price region is a what-if", () => {
  const cloud: ScenarioInput = {clusters: 300, provider: "aws", regions: [{name: "us-east-1", share: 1}]};
  const store = rename(cloud, "us-east-1", "sa-east-1");
  expect(store.baseline).toEqual(cloud);
  expect(getMonthlyCost(planScenario(store.value))).toBeGreaterThan(getMonthlyCost(planScenario(cloud)));
});

test("hubs, assignments and residency groups follow a rename", () => {
  const chosen = {
    ...fleet,
    hubs: ["Amsterdam", "Sydney"],
    managedFrom: ["Zurich:Amsterdam"],
    residency: ["Amsterdam+Zurich"]
  };
  expect(rename(chosen, "Amsterdam", "Vault").value).toMatchObject({
    hubs: ["Vault", "Sydney"],
    managedFrom: ["Zurich:Vault"],
    residency: ["Vault+Zurich"]
  });
});
