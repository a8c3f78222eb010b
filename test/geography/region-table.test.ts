// Checks the edits that the map and the regions table offer, by the plans that they lead to.

import {describe, expect, test} from "vitest";
import {listManagers, setHubRule, setManager, setRole} from "../../src/lib/analyses/regions/edit-hubs.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../src/lib/inputs/scenario/forms/form.js";
import {
  addRegion,
  countRegionClusters,
  removeRegion,
  renameRegion,
  setClusters,
  setLocation,
  setRoundTrip
} from "../../src/lib/inputs/scenario/forms/region-edits.js";
import {listResidencyChoices, setResidency} from "../../src/lib/inputs/scenario/forms/residency-choices.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {plan, regions} from "../../src/library.js";
import {manufacturer, plants, spreadOver} from "../support/geography.js";
import {inCities} from "../support/places.js";
import {onprem} from "../support/priced.js";

const complete = (input: ScenarioInput) => completeScenario(input, onprem);
const toFleet = (input: ScenarioInput) => ({input, catalog: onprem, plan: planBom(input, onprem).ordered});
const apply = (input: ScenarioInput, changes: ScenarioChanges): ScenarioInput =>
  Object.fromEntries(Object.entries({...input, ...changes}).filter(([, value]) => value !== undefined));
const listHubs = (input: ScenarioInput) => regions(input).flatMap(({name, role}) => (role === "remote" ? [] : name));
const findRow = (input: ScenarioInput, region: string) => regions(input).find(({name}) => name === region);

const three: ScenarioInput = {clusters: 100, machines: 2_000, ...inCities({London: 0.5, Paris: 0.3, Tokyo: 0.2})};

describe("a role", () => {
  const withRole = (input: ScenarioInput, name: string, role: Parameters<typeof setRole>[1]) =>
    apply(input, setRole(name, role, toFleet(input)));

  test("adds or removes one hub, and leaves the others", () => {
    const two = withRole(plants, "Chicago", "hub");
    expect(listHubs(two)).toEqual(["Frankfurt", "Chicago"]);
    expect(findRow(two, "Toledo USA")?.managedFrom).toBe("Chicago");
    expect(listHubs(withRole(manufacturer, "Chicago", "remote"))).toEqual(["Frankfurt", "Singapore"]);
  });

  test("moves the home", () => {
    expect(findRow(withRole(manufacturer, "Chicago", "home"), "Chicago")?.role).toBe("home");
    expect(listHubs(withRole(three, "Paris", "home"))).toEqual(["Paris"]);
  });

  test("makes a standby site, which manages no other region", () => {
    const input = withRole(three, "Paris", "standby");
    expect(findRow(input, "Paris")).toMatchObject({role: "standby", managementClusters: 1});
    expect(findRow(input, "Tokyo")?.managedFrom).toBe("London");
  });

  test("drops an assignment to a hub that closes", () => {
    const input = withRole({...manufacturer, managedFrom: ["Pune:Chicago"]}, "Chicago", "remote");
    expect(findRow(input, "Pune")?.managedFrom).toBe("Singapore");
  });

  test.each<[ScenarioInput, string, RegExp]>([
    [three, "London", /^London is the only active hub/],
    [{...manufacturer, residency: ["Chicago"]}, "Chicago", /Chicago/],
    [{...manufacturer, lockHardware: true}, "Chicago", /hubs cannot change\. Unlock/]
  ])("is refused with its reason (%#)", (input, name, message) => {
    expect(() => withRole(input, name, "remote")).toThrow(message);
  });
});

describe("Managed from", () => {
  test("overrides the nearest hub until it is cleared", () => {
    const chosen = apply(manufacturer, setManager("Pune", "Frankfurt", toFleet(manufacturer)));
    expect(findRow(chosen, "Pune")?.managedFrom).toBe("Frankfurt");
    expect(findRow(apply(chosen, setManager("Pune", undefined, toFleet(chosen))), "Pune")?.managedFrom).toBe(
      "Singapore"
    );
  });

  test("closes the hub that it is set on", () => {
    const input = apply(manufacturer, setManager("Singapore", "Chicago", toFleet(manufacturer)));
    expect(listHubs(input)).toEqual(["Frankfurt", "Chicago"]);
    expect(findRow(input, "Singapore")?.managedFrom).toBe("Chicago");
  });

  test("offers only the hubs that residency allows", () => {
    const input = {...manufacturer, residency: ["Frankfurt+Brno"], regionRtt: {"Frankfurt/Brno": 14}};
    expect(listManagers("Brno", toFleet(input))).toEqual([["Frankfurt", "Frankfurt (14\u00a0ms)"]]);
  });
});

test("listing the automatic hubs changes no figure, and a limit replaces the list", () => {
  const input = {...plants, maxRttMs: 200};
  const listed = apply(input, setHubRule("listed", toFleet(input)));
  expect(listed.hubs).toEqual(["Frankfurt", "Chicago"]);
  expect(plan(listed).bom).toEqual(plan(input).bom);
  expect(listHubs(apply(manufacturer, setHubRule(2, toFleet(manufacturer))))).toHaveLength(2);
});

describe("residency", () => {
  const countries: Record<string, string> = {Frankfurt: "DE", Stuttgart: "DE", Brno: "CZ", London: "GB", Chicago: "US"};
  const input: ScenarioInput = {clusters: 100, hubs: ["Chicago"], ...inCities(Object.keys(countries))};
  const list = (name: string, from = input) => listResidencyChoices(name, complete(from), (each) => countries[each]);

  test("offers the EU and the country by name", () => {
    expect(list("Stuttgart").slice(0, 4)).toMatchObject([
      {label: "None", isCurrent: true},
      {label: "This region only", members: ["Stuttgart"]},
      {label: "EU", members: ["Frankfurt", "Stuttgart", "Brno"]},
      {label: "Germany", members: ["Frankfurt", "Stuttgart"]}
    ]);
    expect(list("London").map(({label}) => label)).not.toContain("EU");
  });

  test("has the EU managed from the EU", () => {
    const members = ["Frankfurt", "Stuttgart", "Brno"];
    const resident = apply(input, setResidency("Brno", members, complete(input)));
    for (const name of members) expect(members).toContain(findRow(resident, name)?.managedFrom);
    expect(list("Frankfurt", resident).find(({isCurrent}) => isCurrent)?.label).toBe("EU");
    expect(setResidency("Brno", [], complete(resident))).toEqual({residency: ["Frankfurt+Stuttgart"]});
  });
});

describe("a region's cells", () => {
  const count = (changes: ScenarioChanges) => countRegionClusters(complete(apply(three, changes)));

  test("change its clusters and no other region's", () => {
    const changes = setClusters("Tokyo", "70", complete(three));
    expect([count(changes), changes.machines]).toEqual([[50, 30, 70], 3_000]);
    expect(count(setClusters("Tokyo", "0", complete(three)))).toEqual([50, 30, 0]);
    expect(count(removeRegion("Paris", complete(three)))).toEqual([50, 20]);
  });

  test("take a percentage, which keeps the fleet's size", () => {
    expect(count(setClusters("Tokyo", "60%", complete(three)))).toEqual([25, 15, 60]);
  });

  test("add a region without changing the bill", () => {
    const added = apply(three, addRegion(complete(three)));
    expect(countRegionClusters(complete(added))).toEqual([50, 30, 20, 0]);
    expect(plan(added).bom).toEqual(plan(three).bom);
  });

  test("split a region among a list of names", () => {
    expect(count(renameRegion("Tokyo", "Tokyo, Osaka", complete(three)))).toEqual([50, 30, 10, 10]);
  });

  test("replace an entered round trip in either direction, and clear it", () => {
    const entered = complete({...three, regionRtt: {"Tokyo/London": 230}});
    expect(setRoundTrip("Tokyo", "London", "210 ms", entered)).toEqual({regionRtt: {"London/Tokyo": 210}});
    expect(apply(three, setRoundTrip("Tokyo", "London", "", entered)).regionRtt ?? {}).toEqual({});
  });

  test.each<[() => unknown, RegExp]>([
    [() => setClusters("Tokyo", "many", complete(three)), /^Tokyo: Clusters .*"many"/],
    [() => setRoundTrip("Tokyo", "Paris", "-4", complete(three)), /^Tokyo: Round trip to Paris must be/],
    [() => setLocation("Tokyo", "95, 10", complete(three)), /^Tokyo: Location must be .*"95, 10"/],
    [() => addRegion(complete(spreadOver(50))), /at most 50 regions, and this makes 51/],
    [() => renameRegion("Hanoi", "a, b, c", complete(spreadOver(50))), /at most 50 regions, and this makes 52/]
  ])("name the region, the column and the cause of an error (%#)", (edit, message) => {
    expect(edit).toThrow(message);
  });
});
