// Checks the other placements and the remedy that a plan is offered, by taking each.

import {max} from "d3-array";
import {expect, test} from "vitest";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listPlacementOffers} from "../../src/lib/analyses/designs/offers/placement.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {links, regions, sweep} from "../../src/library.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {commandOutput} from "../support/cli-files.js";
import {inCities} from "../support/places.js";

const options = {today: "2027-01-12"};

const listOffers = (input: ScenarioInput) =>
  runSteps(listPlacementOffers(createFleet(input, getCatalog(input), options.today)));
const getTco = (input: ScenarioInput) => sweep({}, input, {...options, tco: true})[0]?.tcoUsd ?? Number.NaN;
const listHubs = (input: ScenarioInput) =>
  regions(input, options).flatMap(({name, managementClusters}) => (managementClusters ? name : []));
const getWorstMs = (input: ScenarioInput) =>
  max(links(input, options), ({failedHub, roundTripMs}) => (failedHub ? undefined : roundTripMs));

/** Takes an offer, and checks that it saves what it says and stays within 200 ms. */
function take(id: string, input: ScenarioInput): ScenarioInput {
  const offer = listOffers(input).find((each) => each.id === id);
  const changed = {...input, ...offer?.changes};
  expect(offer?.addedUsd).toBeLessThan(0);
  expect(getTco(changed) - getTco(input)).toBeCloseTo(Number(offer?.addedUsd), -1);
  expect(getWorstMs(changed)).toBeLessThanOrEqual(200);
  return changed;
}

test("another home saves a hub", () => {
  const cities = inCities({"Sao Paulo": 0.1, Ashburn: 0.3, Frankfurt: 0.3, Tokyo: 0.25, prod: 0.05});
  const fleet = {clusters: 200, maxRttMs: 200, ...cities};
  expect(listHubs(fleet)).toEqual(["Sao Paulo", "Ashburn"]);
  expect(listHubs(take("home", fleet))).toEqual(["Ashburn"]);
});

test("another assignment relieves a hub that is just over a step", () => {
  const fleet: ScenarioInput = {
    clusters: 1_090,
    machines: 13_080,
    provider: "vsphere",
    hosts: "new",
    sizedFor: "first-order",
    survive: "region",
    hubs: ["Sydney", "Tokyo", "Dubai"],
    ...inCities({Sydney: 1 / 16, Osaka: 2 / 16, Tokyo: 10 / 16, Dubai: 2 / 16, Seoul: 1 / 16})
  };
  expect(listHubs(take("assignment", fleet))).toEqual(listHubs(fleet));
});

test("a well-placed fleet gets no offer", () => {
  expect(listOffers({clusters: 100, ...inCities(["Frankfurt", "Paris", "London"])})).toEqual([]);
});

test("the remedy for a slow link is the fewest hubs, not one in each region", async () => {
  const flags = "plan --clusters 200 --regions Frankfurt,London,Singapore,Sydney,Melbourne --format table";
  const [, remedy = ""] = /Remedy:.*? Add (.*?)\.\n/s.exec(await commandOutput(flags)) ?? [];
  expect(remedy.replace(/\s+/g, " ")).toBe("--layout regional --management-regions 2");

  const remedied = await commandOutput(`${flags} ${remedy.replace(/\s+/g, " ")}`);
  expect(remedied.match(/^mc\d/gm)).toHaveLength(2);
  expect(remedied).not.toContain("[latency]");
});
