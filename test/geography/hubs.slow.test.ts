// Checks where hubs go, what they manage and take over, and how the outputs list them.

import {readFileSync} from "node:fs";
import {rollup} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {bom, forecast, links, parseScenario, plan, regions} from "../../src/library.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {inCities} from "../support/places.js";
import {pricedContextFor} from "../support/priced-context.js";

const options = {today: "2027-01-04"};
const files = {...options, read: (file: string) => readFileSync(`test/fixtures/fleets/${file}`, "utf8")};
const open = (file: string) => parseScenario(files.read(file));

/** Returns the regions that each hub manages. */
const listServed = (scenario: ScenarioInput) =>
  Object.fromEntries(
    rollup(
      regions(scenario, options),
      (rows) => rows.map(({name}) => name).sort(),
      ({managedFrom}) => managedFrom
    )
  );
const listCodes = (scenario: ScenarioInput) => plan(scenario, options).notices.map(({code}) => code);

async function importList(flags: string): Promise<ScenarioInput> {
  return parseScenario(await commandOutput(`plan --classes ${flags} --format json`, {}, files));
}

describe("a manufacturer with 14 plants", () => {
  const plants = open("plants.json");

  test("manages each continent from its data center", () => {
    const scenario: ScenarioInput = {...plants, hubs: ["Frankfurt", "Chicago", "Singapore"], survive: "region"};
    expect(listServed(scenario)).toEqual({
      Frankfurt: ["Brno", "Frankfurt", "Gyor", "Stuttgart", "Valencia Spain", "Wolfsburg"],
      Chicago: ["Birmingham USA", "Chicago", "San Antonio", "Spartanburg", "Toledo USA"],
      Singapore: ["Nagoya", "Penang", "Pune", "Rayong", "Singapore", "Suzhou"]
    });
    expect(
      links(scenario, options).filter(({failedHub, roundTripMs}) => !failedHub && Number(roundTripMs) > 100)
    ).toEqual([]);
  });

  test("is only warned about 200 ms, but gets a hub for an entered maximum", () => {
    expect(Object.keys(listServed(plants))).toEqual(["Frankfurt"]);
    expect(listCodes(plants)).toContain("latency");
    expect(Object.keys(listServed({...plants, maxRttMs: 200}))).toEqual(["Frankfurt", "Chicago"]);
    expect(listCodes({...plants, maxRttMs: 200})).not.toContain("latency");
  });

  test("fails the gate if its chosen hubs miss an entered maximum", async () => {
    const line = "plan --scenario plants.json --hubs Frankfurt,Chicago --fail-on requirements --max-rtt-ms";
    expect((await commandLine(`${line} 100`, {}, files)).over).toMatch(/ms/);
    expect((await commandLine(`${line} 200`, {}, files)).over).toBe("");
  });
});

describe("a retailer with two data centers", () => {
  const stores: ScenarioInput = {
    ...open("stores.json"),
    survive: "region",
    hubs: ["Frankfurt DC", "Dublin DC"],
    failoverReserve: "standby"
  };

  test("manages every store from Frankfurt, and keeps Dublin on standby", () => {
    expect(listServed(stores)).toEqual({
      "Frankfurt DC": ["France", "Frankfurt DC", "Germany", "Italy", "Netherlands", "Poland", "Spain", "UK"],
      "Dublin DC": ["Dublin DC"]
    });
    expect(regions(stores, options).filter(({managementClusters}) => managementClusters)).toMatchObject([
      {name: "Frankfurt DC", role: "home", clusters: 0, managementClusters: 1},
      {name: "Dublin DC", role: "standby", clusters: 0, managementClusters: 1}
    ]);
  });

  test("gives the standby site the nodes of the active one", () => {
    const listNodes = (name: string) =>
      bom(stores, options).flatMap(({region, tier, nodes, vcpu}) =>
        region === name && vcpu ? [[tier, nodes, vcpu]] : []
      );
    expect(listNodes("Dublin DC")).not.toEqual([]);
    expect(listNodes("Dublin DC")).toEqual(listNodes("Frankfurt DC"));
  });
});

describe("a SaaS fleet with EU data residency", async () => {
  const saas = await importList(
    "saas-seven-regions.csv --provider aws --sized-for first-order --survive region --residency eu-west-1+eu-central-1"
  );
  const eu = ["eu-west-1", "eu-central-1"];

  test("has two hubs in the EU", () => {
    expect(listServed(saas)).toEqual({
      "us-east-1": ["ap-northeast-1", "sa-east-1", "us-east-1", "us-west-2"],
      "eu-central-1": ["ap-southeast-1", "eu-central-1"],
      "eu-west-1": ["eu-west-1"]
    });
  });

  test("stays in the EU after a failure", () => {
    const takeovers = links(saas, options).filter(({region}) => eu.includes(region));
    expect(takeovers.map(({region, hub}) => [region, hub]).sort()).toEqual([[...eu].reverse(), eu]);
  });

  test("reports a slow link after a takeover", () => {
    expect(listCodes(saas)).toContain("takeover-latency");
    expect(listCodes(saas)).not.toContain("latency");
  });
});

test("a residency group's metrics stay in it, or the plan says that they leave", () => {
  const cities = inCities(["Chicago", "Paris", "Milan"]);
  const fleet: ScenarioInput = {clusters: 300, centraliseMetrics: true, residency: ["Paris+Milan"], ...cities};
  const buckets = plan(fleet).bom.filter(({objectStorageTB}) => objectStorageTB > 0);
  expect(buckets.map(({region}) => region)).toEqual(["global", expect.stringMatching(/Paris|Milan/)]);
  expect(listCodes(fleet)).not.toContain("metrics-residency");
  expect(listCodes({...fleet, layout: "multi"})).toContain("metrics-residency");
});

describe("the nearest hub", () => {
  const fleet: ScenarioInput = {
    clusters: 200,
    survive: "region",
    ...inCities({Amsterdam: 0.6, Sydney: 0.3, Zurich: 0.1})
  };

  test("manages a region", () => {
    expect(listServed(fleet)).toEqual({Amsterdam: ["Amsterdam", "Zurich"], Sydney: ["Sydney"]});
  });

  test("is the one with the shortest entered round trip", () => {
    const regionRtt = {"Amsterdam/Zurich": 190, "Sydney/Zurich": 5};
    expect(listServed({...fleet, hubs: ["Amsterdam", "Sydney"], regionRtt}).Sydney).toContain("Zurich");
  });

  test("gives way to the user's choice", () => {
    expect(listServed({...fleet, managedFrom: ["Zurich:Sydney"]})).toEqual({
      Amsterdam: ["Amsterdam"],
      Sydney: ["Sydney", "Zurich"]
    });
  });

  test("takes over each region of a lost hub", () => {
    const hubs = ["Frankfurt", "Chicago", "Singapore"];
    const scenario: ScenarioInput = {clusters: 300, survive: "region", hubs, ...inCities([...hubs, "London", "Dubai"])};
    const takeovers = links(scenario).filter(({failedHub}) => failedHub === "Frankfurt");
    expect(Object.fromEntries(takeovers.map(({region, hub}) => [region, hub]))).toMatchObject({London: "Chicago"});
    expect(links(scenario)).toContainEqual(expect.objectContaining({region: "Dubai", hub: "Singapore"}));
  });

  test("is the home for a region without a location", () => {
    const scenario = {...fleet, ...inCities({Amsterdam: 0.6, Sydney: 0.3, prod: 0.1})};
    expect(listServed(scenario).Amsterdam).toContain("prod");
    expect(listCodes(scenario)).toContain("round-trip-unknown");
  });
});

describe("the home", () => {
  test("is the first named hub, and the other regions keep their order", () => {
    const fleet = {...inCities(["Tokyo", "Paris", "Chicago", "Dublin"]), hubs: ["Chicago", "Paris"]};
    expect(regions(fleet).map(({name}) => name)).toEqual(["Chicago", "Tokyo", "Paris", "Dublin"]);
  });

  test("of a first import is its largest region", async () => {
    expect(Object.keys(listServed(await importList("pilot-first.csv --provider aws")))).toEqual(["us-east-1"]);
  });

  test("of an import is the user's choice", async () => {
    const chosen = await importList("pilot-first.csv --provider aws --global-region ap-southeast-2");
    expect(Object.keys(listServed(chosen))).toEqual(["ap-southeast-2"]);
  });
});

test("Europe does not fail over to a tiny region on the other side of the world", () => {
  const fleet: ScenarioInput = {
    clusters: 500,
    survive: "region",
    ...inCities({Frankfurt: 0.58, London: 0.4, Sydney: 0.02})
  };
  expect(Object.keys(listServed(fleet))).toEqual(["Frankfurt", "London"]);
});

test("region failover across 50 regions needs few hubs", () => {
  const regionLocations = Array.from({length: 50}, (_, i) => `r${i}:${40 + (i % 10)}/${Math.floor(i / 10) * 4}`);
  const scenario: ScenarioInput = {
    clusters: 600,
    survive: "region",
    regionLocations,
    regions: regionLocations.map((_, i) => ({name: `r${i}`, share: 0.02}))
  };
  expect(Object.keys(listServed(scenario)).length).toBeLessThanOrEqual(3);
});

test.each([
  [{hubs: ["Oslo"]}, /hubs.*Oslo/],
  [{managedFrom: ["Paris:Oslo"]}, /managedFrom.*Oslo/],
  [{residency: ["Paris+Oslo"]}, /residency.*Oslo/],
  [{residency: ["Paris"], managedFrom: ["Paris:Tokyo"]}, /managedFrom.*Paris/],
  [{maxRttMs: -1}, /maxRttMs/]
])("%j is refused with its field", (settings, message) => {
  expect(() => plan({...inCities(["Tokyo", "Paris"]), ...settings})).toThrow(message);
});

describe("the table of management clusters", () => {
  const matchRow = (clusters: number) =>
    new RegExp(String.raw`mc1\W+Amsterdam\W+Amsterdam and Zurich\W+${clusters}\W+\d\d ms`);

  test.each(["plan", "layouts"])("is in %s", async (command) => {
    const flags = "--clusters 200 --regions Amsterdam:0.6,Sydney:0.3,Zurich:0.1 --hubs Amsterdam,Sydney --format table";
    // The two regions have 140 clusters, and the first order adds 20%.
    expect(await commandOutput(`${command} ${flags}`)).toMatch(matchRow(168));
  });

  test("is in the generated README", () => {
    const fleet = {
      clusters: 200,
      hubs: ["Amsterdam", "Sydney"],
      ...inCities({Amsterdam: 0.6, Sydney: 0.3, Zurich: 0.1})
    };
    expect(generateConfigFiles(pricedContextFor(fleet)).find(({path}) => path === "README.md")?.text).toMatch(
      matchRow(140)
    );
  });
});

test("a standby does not count as an active management cluster as the fleet grows", () => {
  const fleet: ScenarioInput = {
    clusters: 900,
    survive: "management-cluster",
    failoverReserve: "standby",
    minManagementClusters: 10,
    scaleOutAt: 156,
    ...inCities(["Chicago", "Paris"])
  };
  // Each region reaches fewer than 780 clusters, which five management clusters of 156 can carry.
  const last = forecast(fleet, options).at(-1);
  expect(last?.clusters).toBeLessThanOrEqual(2 * 780);
  expect(last?.managementClusters).toBe(2 * 5 + 1);
});

test("a sweep has no column for the locations that Headroom finds", async () => {
  const getHeader = async (names: string) => (await commandLine(`sweep --clusters 10,20 --regions ${names}`)).lines[0];
  expect(await getHeader("Chicago,Paris")).toBe(await getHeader("a,b"));
});
