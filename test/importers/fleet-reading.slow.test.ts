// Checks the rules by which a fleet list is read: its sizes, its doubts, its regions and a reimport.

import {readFileSync} from "node:fs";
import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {loadBuiltInPlaces} from "../../src/data/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {toRows} from "../../src/lib/inputs/scenario/fleet/rows.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {formatFleetCsv} from "../../src/lib/outputs/tables/fleet.js";
import {commandLine} from "../support/cli-files.js";
import {parseClusterList} from "../support/cluster-list.js";
import {FLEET_LISTS, importFleet, summarizeFleet, tryFlags} from "../support/fleet-lists.js";
import {fleetOf} from "../support/fleet-tables.js";
import {importList, LISTS} from "../support/import-list.js";
import {catalog, operations} from "../support/library.js";

const finding = (name: string) => `${FLEET_LISTS}/findings/${name}`;
const lines = (text: string) => text.replaceAll("|", "\n");

describe("a size beside a cluster count", () => {
  test.each([
    ["a heading says per cluster", "Region,Clusters,Avg nodes|a,2,10|b,3,20", 80],
    ["a row has fewer nodes than clusters", "Region,Clusters,Nodes|a,20,10|b,3,20", 260],
    ["the total is the multiplied sum", "Region,Clusters,Nodes|a,2,10|b,3,20|Total,5,80", 80],
    ["the total is the plain sum", "Region,Clusters,Nodes|a,2,10|b,3,20|Total,5,30", 30],
    ["a heading says total", "Region,Clusters,Total nodes|a,2,10|b,3,20", 30],
    ["the row is the unit", "Site,Clusters,Nodes per site|a,2,10|b,3,20", 30],
    ["the control plane is per cluster", "Region,Clusters,Masters,Workers|a,2,3,10|b,3,3,20", 95],
    ["the control plane covers the row", "Region,Clusters,Masters,Workers|a,2,6,10|b,3,7,20", 43],
    ["the sites multiply", "Region,Sites,Clusters per site,Nodes per site|a,10,2,8|b,5,1,3", 95]
  ])("is settled if %s", async (_, text, machines) => {
    const {fleet, said} = await importFleet(lines(text));
    expect(fleet?.machines, said).toBe(machines);
  });

  test.each([
    [finding("machine-totals.csv"), "140/134000", "140/3100"],
    [finding("saas.csv"), "325/557000", "325/7450"],
    [finding("plants-16.csv"), "74/3885", "74/579"],
    [lines("Environment,Region,Clusters,Workers|a,x,2,10|b,x,3,20"), "5/95", "5/45"],
    [lines("Region,Clusters,Nodes,Total|a,2,10,20|b,3,20,60|Total,5,30,80"), "5/80", "5/30"]
  ])("is open in %j, and the printed flags settle it", async (source, ...totals) => {
    expect(await tryFlags(source)).toEqual(totals);
  });

  test("is also open for --classes", async () => {
    const files = {"a.csv": readFileSync(finding("machine-totals.csv"), "utf8")};
    await expect(commandLine("plan --classes a.csv", files)).rejects.toThrow("per cluster or for the whole row");
  });

  test("is settled by a total row for --classes", async () => {
    const {scenario} = await importList("classes", `${FLEET_LISTS}/known/railway.csv`, "--columns", "Site=name");
    expect(scenario?.machines).toBe(282);
  });
});

describe("a doubt", () => {
  test.each([
    ["Cluster,Nodes|a,12|b,30|Total,77", 'gives 77 for "Nodes", but the imported rows add up to 42'],
    ["Cluster,Masters,Workers,Quorum|a,3,4,2|b,3,9,2", '"Quorum" could count more nodes'],
    ["Cluster,Workers,Qty|a,4,20", '"Qty", which could be a count'],
    ["Cluster,Nodes,Wing|a,4,x|b,9,x|c,5,z", "found no region column"]
  ])("about %j is reported", async (text, note) => {
    expect((await importFleet(lines(text))).said).toContain(note);
  });

  test.each([
    [`${LISTS}/rvtools-vhost.csv`, "--existing-hosts"],
    [`${LISTS}/hosts-live-optics.xlsx`, "--existing-hosts"],
    [`${LISTS}/milestones-quarter.csv`, "--milestones"]
  ])("refuses %s as a fleet", async (path, flag) => {
    expect(await importFleet(path)).toEqual({said: expect.stringContaining(flag)});
  });

  test("about the hospital's cells names the first of them", async () => {
    expect((await importFleet(finding("hospital.csv"))).said).toMatch(/row 9\b[^:]*, column Workers: .*"TBD"/);
  });

  test.each([
    ["Crates=clusters", "Name,Crates,Nodes|a,20,4|b,2,9", 22, 98],
    ["Red=clusters,Blue=clusters", "Name,Red,Blue,Nodes|a,20,1,4|b,2,3,9", 26, 129],
    ["Part=nodePool", "Name,Part,Nodes|a,x,4|a,y,9|b,x,2", 2, 21],
    ["Box=node,Herd=name", "Box,Herd|p,a|q,a|r,b", 2, 3],
    ["Pool=ignore", "Cluster,Pool,Nodes|a,x,4|a,y,9", 2, 13]
  ])("about what a row is, is settled by %s", async (columns, list, clusters, machines) => {
    const {fleet, said} = await importFleet(lines(list), "--columns", columns);
    expect(fleet, said).toMatchObject({clusters, machines});
  });
});

describe("the regions of a list", () => {
  const listRegions = ({regions = []}: ScenarioInput = {}) => regions.map(({name}) => name).sort();
  const inRegions = (names: readonly string[]) => ["Region,Nodes", ...names.map((name) => `"${name}",5`)].join("\n");

  test.each([
    [finding("spellings.csv"), ["Dublin", "London"]],
    [finding("region-case.csv"), ["Dublin", "Frankfurt"]],
    [finding("hospital-fixed.csv"), ["Cleveland DC", "Columbus DC", "Dayton DC"]],
    [inRegions(["West Europe", "westeurope", "US East (N. Virginia)", "us-east-1"]), ["West Europe", "us-east-1"]],
    [inRegions(["München", "Munich", "Munich", "Frankfurt", "eu-central-1"]), ["Frankfurt", "Munich", "eu-central-1"]]
  ])("have one spelling each in %j", async (source, regions) => {
    const {input, said} = await importFleet(source);
    expect([listRegions(input), said]).toEqual([regions, expect.stringContaining("as the region")]);
  });

  test("stay apart if their numbers differ", async () => {
    const names = ["DC 1-1", "DC 11", "FRA1", "FRA2", "Leeds", "Leeds DR"];
    expect(listRegions((await importFleet(inRegions(names))).input)).toEqual(names);
  });

  test.each([[[]], [["--provider", "aws"]]])("are all kept by --classes with %j", async (flags) => {
    expect((await importList("classes", finding("eleven-regions.csv"), ...flags)).scenario?.regions).toHaveLength(11);
  });

  test("are located by their country, and include a site without clusters", async () => {
    const {input, fleet} = await importFleet(
      finding("plants.csv"),
      "--columns",
      "Nodes=machinesInRow",
      "--hubs",
      "Singapore"
    );
    expect([listRegions(input).length, fleet?.regions.Singapore, fleet?.machines]).toEqual([17, undefined, 579]);
    expect(input?.regionLocations?.join()).toMatch(/Valencia:[^,]*\/ES,.*Birmingham:[^,]*\/US/);
  });

  test("are located by their city, and tell namesakes apart", async () => {
    const byCity = await importFleet(lines("Cluster,DC,City,Nodes|a,DC1,Leeds,5|b,DC2,Tokyo,5|c,DC2,Tokyo,5"));
    expect(byCity.input?.regionLocations?.join()).toMatch(/DC1:.*Leeds.*DC2:.*Tokyo/);
    const namesakes = await importFleet(lines("Cluster,Site,Country,Nodes|a,Birmingham,UK,5|b,Birmingham,USA,5"));
    expect(listRegions(namesakes.input)).toEqual(["Birmingham UK", "Birmingham USA"]);
  });

  test("become countries beyond 50", async () => {
    const {input, fleet, said} = await importFleet(finding("stores.csv"));
    expect([listRegions(input).length, fleet?.clusters, said]).toEqual([
      7,
      600,
      expect.stringContaining("into 7 countries")
    ]);
  });

  test("join their nearest neighbor beyond 50", async () => {
    const countries = loadBuiltInPlaces().filter(
      ({kind, name}) =>
        kind === "country" && /^[A-Z][a-z]+$/.test(name) && !/Georgia|Jordan|Chad|Netherlands|Jersey/.test(name)
    );
    const names = [...countries.slice(0, 49).map(({name}) => name), "Amsterdam", "Amsterdam", "Haarlem"];
    const {fleet, said} = await importFleet(inRegions(names));
    expect(Object.keys(fleet?.regions ?? {}), said).toHaveLength(50);
    expect(fleet?.regions.Amsterdam).toBe(3);
  });

  test("fail the gate if they are too many and cannot be located", async () => {
    const texts = {"a.csv": inRegions(range(51).map((index) => `r${index}`))};
    const {over, output} = await commandLine("plan a.csv --fail-on hard --format scenario", texts);
    expect([over, JSON.parse(output).regions.length]).toEqual([expect.stringContaining("the import left out"), 50]);
  });

  test("give way to shares that --regions writes", async () => {
    const planRows = async (regions: string) =>
      summarizeFleet((await importList("classes", finding("growth.csv"), "--regions", regions)).scenario ?? {});
    expect((await planRows("Frankfurt,Dublin")).regions).toEqual({Frankfurt: 100, Dublin: 400});
    expect((await planRows("Frankfurt:0.5,Dublin:0.5")).regions).toEqual({});

    const {said} = await commandLine("plan --classes a:1:3:5@x,b:9:3:5@y --regions x:0.5,y:0.5 --format scenario");
    expect(said.join()).toContain("the shares in --regions have no effect");
  });
});

describe("a reimport", () => {
  const texts = {
    "plan.json": readFileSync(finding("growth-0.9.json"), "utf8"),
    "a.csv": readFileSync(finding("growth.csv"), "utf8")
  };
  const planAgain = async (line: string, files: Record<string, string>) => {
    const {output, said} = await commandLine(`${line} --format scenario`, files);
    return {output, said: said.join("\n"), input: JSON.parse(output) as ScenarioInput};
  };

  test.each(["--scenario plan.json --classes a.csv", "a.csv --scenario plan.json"])(
    "by %s keeps the growth of 0.9.0",
    async (flags) => {
      const {output, said} = await commandLine(`grow ${flags} --format json`, texts);
      // Frankfurt grows to 300, and Dublin's 400 grow 20% a year for three years.
      expect(JSON.parse(output).forecast.at(-1).clusters).toBe(300 + Math.round(400 * 1.2 ** 3));
      expect(said.join()).not.toMatch(/place-by-load|shrink/);
    }
  );

  test("warns of a target that shrinks rows", async () => {
    expect((await planAgain("plan --classes a.csv --profile-growth Production:300", texts)).said).toContain(
      "shrink Production in Frankfurt from 100 to 60"
    );
  });

  test("keeps growth on rows that were named by size, although the list has environments", () => {
    const text = [
      "Cluster,Env,Workers",
      ...range(12).map((n) => `c${n},${n % 2 ? "prod" : "dev"},${n < 4 ? 2 : 8}`)
    ].join("\n");
    const {value, settings} = parseClusterList(text, operations, {scenario: {profileGrowth: ["1-4 workers:50"]}});
    expect(toRows({classes: value, ...settings}).find(({growth}) => growth)).toMatchObject({
      clusters: 4,
      growth: {target: 50}
    });
  });

  test("repeats the plan's column choices", async () => {
    const list = lines("Region,Clusters,Nodes|x,2,10|y,3,20");
    const first = await planAgain("plan a.csv --columns Nodes=machinesInRow", {"a.csv": list});
    const second = await planAgain("plan a.csv --scenario plan.json", {
      "a.csv": list.replace("20", "25"),
      "plan.json": first.output
    });
    expect(second.said).toContain("5 clusters and 35 machines");
    expect(second.input.fleetReading).toContain('"Nodes":"machinesInRow"');
  });

  test("by --classes takes the list's regions, unless --regions names the plan's", async () => {
    const files = {
      "a.csv": lines("Cluster,Site,Nodes|a,x,5|b,x,5|c,y,5"),
      "plan.json": '{"provider": "vsphere", "regions": ["us", "eu"]}'
    };
    expect((await planAgain("plan --scenario plan.json --classes a.csv", files)).input.regions).toEqual(["x", "y"]);
    expect((await planAgain("plan --scenario plan.json --classes a.csv --regions us,eu", files)).input.regions).toEqual(
      ["us", "eu"]
    );
  });

  test("of an exported table without regional rows has the same rows and shares", async () => {
    const regions = [
      {name: "us", share: 0.6},
      {name: "eu", share: 0.4}
    ];
    const scenario = completeScenario({...fleetOf("a:100:3:5", "b:50:1:2"), regions}, catalog);
    const {input} = await importFleet(formatFleetCsv(scenario));
    expect(completeScenario(input ?? {}, catalog)).toMatchObject({classes: scenario.classes, regions});
  });

  test.each<[ScenarioInput, object]>([
    [fleetOf("a:4:3:5@=2+2", "b:2:1:2@eu"), {"=2+2": 4, eu: 2}],
    [
      {
        ...fleetOf("a:4:3:5@eu"),
        regions: [
          {name: "hub", share: 0.5},
          {name: "eu", share: 0.5}
        ]
      },
      {eu: 4}
    ]
  ])("of exported table %# has the same regions", async (scenario, regions) => {
    const {input, fleet, said} = await importFleet(formatFleetCsv(completeScenario(scenario, catalog)));
    expect(fleet, said).toEqual({...summarizeFleet(scenario), regions});
    expect(input?.regions?.map(({name}) => name)).toEqual(scenario.regions?.map(({name}) => name));
  });
});
