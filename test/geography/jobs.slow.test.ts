// Checks the figures that three planning jobs depend on: mines on satellite links, ports with data residency, and a
// SaaS fleet on Azure.

import {min} from "d3-array";
import {JSDOM} from "jsdom";
import {describe, expect, test} from "vitest";
import {buildArchitectureDiagram} from "../../src/lib/analyses/bom/architecture.js";
import {buildBom} from "../../src/lib/analyses/bom/bom.js";
import {stateBiggestRisk} from "../../src/lib/analyses/decision/caveats.js";
import {summarizeLargestFailures} from "../../src/lib/analyses/failure/largest.js";
import {measureColumn} from "../../src/lib/analyses/queries/column.js";
import {computePoolOutlook} from "../../src/lib/analyses/queries/pool-outlook.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {renderArchitectureSvg} from "../../src/lib/outputs/architecture-svg.js";
import {listLabels} from "../../src/lib/outputs/layouts.js";
import {links, parseFleet, regions} from "../../src/library.js";
import {openPlan} from "../answers/user.js";
import {manufacturer} from "../support/geography.js";
import {inCities} from "../support/places.js";

const today = "2027-01-12";

describe("a list of mines", () => {
  const {scenario, notes} = parseFleet(
    [
      "Town,Country,Clusters,Total nodes",
      "Perth,Australia,6,66",
      "Yarrabin,Australia,2,14",
      "Santiago,Chile,4,42",
      "Peru,Peru,1,6"
    ].join("\n")
  );

  test("names the towns that only their country locates", () => {
    expect(notes.filter((note) => note.includes("only the country"))).toEqual([
      expect.stringMatching(/"Yarrabin", and/)
    ]);
    expect(regions(scenario).find(({name}) => name === "Yarrabin")?.location).toBe("Australia");
  });

  const countBy = (heading: string, rows: readonly string[]) => {
    const {classes = []} = parseFleet([`${heading},Country,Clusters,Total nodes`, ...rows].join("\n")).scenario;
    return (name: string) => classes.reduce((total, row) => total + (row.region === name ? row.clusters : 0), 0);
  };

  test("does not copy a town into the row of another country", () => {
    const rows = ["Perth,Australia,6,66", "Darwin,Australia,3,21", ",Chile,2,13", "Santiago,Chile,4,42", ",Chile,1,6"];
    expect(countBy("Town", rows)("Darwin")).toBe(3);
  });

  test("still copies an area that spans countries", () => {
    const rows = ["EMEA,Germany,6,66", ",France,3,21", "APAC,Japan,2,13", ",India,4,42"];
    expect(["EMEA", "APAC"].map(countBy("Region", rows))).toEqual([9, 6]);
  });
});

describe("a satellite link", () => {
  const mines: ScenarioInput = {
    clusters: 40,
    ...inCities(["Perth", "Santiago", "Lima", "Adelaide"]),
    hubs: ["Perth", "Santiago"],
    managedFrom: ["Lima:Santiago"]
  };
  const getMs = (input: ScenarioInput, name: string) =>
    links(input, {today}).find(({region, failedHub}) => region === name && !failedHub)?.roundTripMs ?? Number.NaN;

  test.each(["Perth/Lima", "Lima/Perth"])("entered as %s also delays the link to another hub", (pair) => {
    const input = {...mines, regionRtt: {[pair]: 600}};
    expect(getMs(input, "Lima")).toBe(600 + getMs(mines, "Lima"));
    expect(getMs(input, "Adelaide")).toBe(getMs(mines, "Adelaide"));
  });

  test("is not inferred from a slow route on the ground, or beside a fast link", () => {
    expect(getMs({...mines, regionRtt: {"Perth/Lima": 400}}, "Lima")).toBe(getMs(mines, "Lima"));
    expect(getMs({...mines, regionRtt: {"Perth/Lima": 600, "Adelaide/Lima": 290}}, "Lima")).toBe(getMs(mines, "Lima"));
  });

  test("has a remedy that names the hub that it adds", async () => {
    const input = {...mines, managedFrom: [], regionRtt: {"Perth/Lima": 600}};
    expect(stateBiggestRisk(openPlan(input, today).forecast())?.remedy?.label).toMatch(
      /^Switch to 3 hubs .* and Lima$/
    );
  });
});

describe("a plan with three named hubs", () => {
  const plan = openPlan(manufacturer, today);

  test("lists each remote vCenter with its own hub", () => {
    const {ordered} = plan.bom();
    const listed = buildBom(ordered).lines.flatMap(({region, prerequisites = []}) =>
      prerequisites.flatMap((text) => /^vCenter.* in (.+): /.exec(text)?.[1] ?? []).map((name) => [name, region])
    );
    expect(listed.length).toBeGreaterThan(10);
    expect(ordered.management.regions.map(({name, managedFrom}) => [name, managedFrom])).toEqual(
      expect.arrayContaining(listed)
    );
  });

  test("shows the Overview and the memo that two of them are enough", async () => {
    const {rows} = await plan.ask("options", "short");
    const cheapest = rows.filter(({isLowestCost}) => isLowestCost);
    expect(cheapest.map(({hubs}) => hubs)).toEqual([["Frankfurt", "Chicago"]]);
    expect(cheapest.flatMap((row) => listLabels(row, rows))).toContain("Cheapest that qualifies");
  });

  test("does not say that a residency group with two hubs cannot fail over", () => {
    const hubs = ["Frankfurt", "Stuttgart", "Chicago", "Singapore"];
    const {bom, catalog} = plan.change({hubs, residency: ["Frankfurt+Stuttgart+Brno"]});
    expect(summarizeLargestFailures(bom().ordered, catalog).regionFailure.recovery).toMatch(
      /^The other regions can take over(?!, except)/
    );
  });
});

describe("two hubs of unequal size", () => {
  const {bom, forecast} = openPlan(
    {
      clusters: 600,
      machines: 9_000,
      provider: "azure",
      basis: "demand",
      ...inCities({eastus2: 0.85, westeurope: 0.15}),
      layout: "regional",
      sizedFor: "today"
    },
    today
  );

  test("the sheet counts the clusters of the larger one", () => {
    expect(measureColumn(forecast(), "westeurope").outlook?.clusterFailure.unmanaged).toBe(0.85 * 600);
  });

  test("the diagram's legend has the workers of both", () => {
    const priced = buildBom(bom().ordered);
    const svg = new JSDOM(renderArchitectureSvg(buildArchitectureDiagram(bom(), priced), bom())).window.document;
    const legend = [...svg.querySelectorAll("text")].flatMap(({textContent}) =>
      textContent?.startsWith("Platform workers: ") ? textContent : []
    );
    const pools = priced.lines.filter(({tier}) => tier === "platform");
    expect(new Set(pools.map(({quantity, item}) => `${quantity} ${item}`)).size).toBe(2);
    for (const {quantity, item} of pools)
      expect(legend.join()).toMatch(new RegExp(`\\b${quantity}\\b[–\\d]* × ${item}`));
  });
});

test("the BOM's first pool to grow does so at the Overview's capacity, although the rows are small", async () => {
  const sites = ["Perth,3,120", "Adelaide,2,10", "Darwin,2,12"];
  const {scenario} = parseFleet(["Site,Clusters,Total nodes", ...sites].join("\n"));
  const plan = openPlan({...scenario, provider: "nutanix"}, today);
  const {capacities} = computePoolOutlook(plan.forecast());
  expect(min(Object.values(capacities), ({clusters}) => clusters)).toBe((await plan.ask("forecast")).enough);
});
