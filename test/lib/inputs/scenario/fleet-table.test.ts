// Tests the edits of the fleet table, and how they are named.

import {describe, expect, test} from "vitest";
import {hasHeadings, withoutTotals} from "../../../../src/components/fleet/paste.js";
import {formatSettingValue} from "../../../../src/lib/analyses/compare/assumptions.js";
import {describeScenarioChanges} from "../../../../src/lib/inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {addRow, pasteCells} from "../../../../src/lib/inputs/scenario/fleet/edit-cells.js";
import type {FleetColumn, RowScope} from "../../../../src/lib/inputs/scenario/fleet/table.js";
import {listTableRows, sumRows} from "../../../../src/lib/inputs/scenario/fleet/table.js";
import {editFleet, saveRows} from "../../../../src/lib/inputs/scenario/fleet/table-changes.js";
import {describeOvertakenTargets} from "../../../../src/lib/inputs/scenario/fleet/target-warnings.js";
import type {ScenarioChanges} from "../../../../src/lib/inputs/scenario/forms/form.js";
import {countRegionClusters, setClusters} from "../../../../src/lib/inputs/scenario/forms/region-edits.js";
import {formatScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {mergeSettings} from "../../../../src/lib/inputs/scenario/machine-ratio.js";
import {createEqualRegions, formatClusterProfiles} from "../../../../src/lib/inputs/scenario/parse.js";
import {completeScenario, omitFieldsWithNoEffect} from "../../../../src/lib/inputs/scenario/scenario.js";
import {fleetOf, insurer} from "../../../support/fleet-tables.js";
import {catalog} from "../../../support/library.js";

const complete = (input: ScenarioInput) => completeScenario(input, catalog);
const apply = (input: ScenarioInput, changes: ScenarioChanges): ScenarioInput =>
  validateScenario(JSON.parse(JSON.stringify(omitFieldsWithNoEffect({...input, ...changes} as ScenarioInput))));
const edit = (input: ScenarioInput, scope: RowScope, column: FleetColumn, text: string) =>
  apply(input, editFleet(complete(input), scope, column, text));
const listRows = ({classes = []}: ScenarioInput) => formatClusterProfiles(classes);
const listRegions = (input: ScenarioInput) => complete(input).regions.map(({name}) => name);

describe("a subtotal", () => {
  test.each(["128", "x2", "+100%", "2×", "+64"])("doubles Warsaw as %s, and leaves Frankfurt alone", (text) => {
    const edited = edit(insurer, {region: "Warsaw"}, "clusters", text);
    expect(complete(edited)).toMatchObject({clusters: 244, machines: 2_553, regions: insurer.regions});
    expect(edited.classes?.slice(0, 3)).toEqual(insurer.classes?.slice(0, 3));
    expect(describeScenarioChanges(insurer, edited, catalog)).toEqual(["Warsaw: 64 → 128 clusters"]);
  });

  test("gives production 50% more workers, also after another edit", () => {
    const edited = edit(insurer, {name: "Production"}, "workers", "+50%");
    expect(Math.abs(complete(edited).machines - 2_545)).toBeLessThanOrEqual(1);
    expect(edited.classes?.[0]?.largestWorkers).toBe(60);
    expect(describeScenarioChanges(insurer, edit(edited, {region: "Warsaw"}, "clusters", "128"), catalog)).toEqual([
      "Warsaw: 64 → 128 clusters",
      expect.stringMatching(/^Production: [\d.]+ → [\d.]+ workers per cluster$/)
    ]);
  });

  test("divides the rows that name no region, and their targets", () => {
    const input = {...fleetOf("a:100:3:9", "b:80:1:3"), regions: insurer.regions ?? [], profileGrowth: ["a:300"]};
    const edited = edit(input, {region: "Warsaw"}, "clusters", "180");
    expect(listRows(edited)).toBe("a:50:3:9:1@Frankfurt,b:40:1:3:1@Frankfurt,a:100:3:9:1@Warsaw,b:80:1:3:1@Warsaw");
    expect(edited.profileGrowth).toEqual(["a@Frankfurt:150", "a@Warsaw:150"]);
    expect(describeScenarioChanges(input, edited, catalog)).toEqual(["Warsaw: 90 → 180 clusters"]);
  });

  test.each(["none", "10"])("leaves a row whose growth is %s out of its target", (flat) => {
    const rows = ["paint:120:3:0@East", "weld:160:3:1@East", "dc:10:3:37@East", "dc:20:3:37@West"];
    const edited = edit({...fleetOf(...rows), profileGrowth: [`dc@East:${flat}`]}, {region: "East"}, "growth", "710");
    expect(edited.profileGrowth).toEqual(["paint@East:300", "weld@East:400", `dc@East:${flat}`]);
    expect(sumRows(listTableRows(complete(edited)).slice(0, 3)).growth).toBe("To 710");
  });

  test("names the rows that it takes past their targets", () => {
    const input = {
      ...fleetOf("a:120:3:0@East", "b:100:3:1@East", "a:50:3:0@West"),
      profileGrowth: ["a@East:220", "b:300"]
    };
    const describeRows = (scenario: ScenarioInput) => describeOvertakenTargets(complete(scenario), "2027-01-08");
    expect(describeRows(input)).toBe("");
    expect(describeRows(edit(input, {region: "East"}, "clusters", "x2"))).toContain(
      "shrink a in East from 240 to 220."
    );
  });

  test("names the targets whose month is over", () => {
    const input = {
      ...fleetOf("a:120:3:0", "b:100:3:1"),
      profileGrowth: ["a:220 by 2026-12", "b:300 by 2027-01"],
      to: 520,
      targetDate: "2026-06-01"
    };
    expect(describeOvertakenTargets(input, "2027-01-08")).toContain(
      "has passed for the fleet (June 2026) and a (December 2026),"
    );
  });

  test("renames a region or a group wherever it is used", () => {
    const input = {
      ...insurer,
      profileGrowth: ["Staging@Warsaw:10%"],
      pools: ["platform@Warsaw=6"],
      environments: [{name: "live"}, {name: "test", classes: ["Staging"]}]
    };
    expect(edit(edit(input, {region: "Warsaw"}, "region", "Krakow"), {name: "Staging"}, "name", "QA")).toMatchObject({
      regions: [{name: "Frankfurt"}, {name: "Krakow"}],
      profileGrowth: ["QA@Krakow:10%"],
      pools: ["platform@Krakow=6"],
      environments: [{}, {classes: ["QA"]}]
    });
  });
});

describe("a row", () => {
  test("of two numbers stays two numbers", () => {
    const edited = edit({clusters: 300, machines: 6_001}, {index: 0}, "clusters", "600");
    expect(complete(edited)).toMatchObject({clusters: 600, machines: 12_002, classes: []});
  });

  test.each<[FleetColumn, string, string]>([
    ["clusters", "+1,000", "edge:1040:1:2:1"],
    ["clusters", "-10", "edge:30:1:2:1"],
    ["workers", "+ 1.5", "edge:40:1:3.5:1"],
    ["workers", "−1", "edge:40:1:1:1"],
    ["machines", "+40", "edge:40:1:3:1"]
  ])("changes its %s by %s", (column, text, row) => {
    expect(listRows(edit(fleetOf("edge:40:1:2"), {index: 0}, column, text))).toBe(row);
  });

  test("leaves the fleet's size behind if it is the last one", () => {
    const input = fleetOf("edge:40:1:2");
    expect(apply(input, saveRows([], complete(input)))).toEqual({clusters: 40, machines: 120});
  });

  test("shows and keeps the machines per region of an earlier plan", () => {
    const input = {
      regions: insurer.regions ?? [],
      clusters: 100,
      machines: 1_100,
      regionMachines: {Frankfurt: 1_000, Warsaw: 100}
    };
    expect(listRows(edit(input, {index: 1}, "clusters", "60"))).toBe(
      "Default:50:3:17:1@Frankfurt,Default:60:1:1:1@Warsaw"
    );
  });

  test("opens a region, which goes away with it unless a setting names it", () => {
    const moved = edit(insurer, {index: 5}, "region", "Oslo");
    expect(listRegions(moved)).toEqual(["Frankfurt", "Warsaw", "Oslo"]);
    expect(edit(moved, {index: 5}, "region", "Warsaw")).toEqual(insurer);
    expect(listRegions(edit({...moved, residency: ["Oslo"]}, {index: 5}, "region", "Warsaw"))).toContain("Oslo");
  });

  test("is spread over the other regions if its region is removed", () => {
    const input = mergeSettings(insurer, {regions: createEqualRegions(2)});
    expect(complete(validateScenario(input))).toMatchObject({clusters: 180, machines: 1_973, classes: {length: 3}});
  });

  test.each<[FleetColumn, string, string]>([
    ["clusters", "many", "Production in Frankfurt: Clusters must be"],
    ["clusters", "-101%", "Production in Frankfurt: Clusters must be"],
    ["clusters", "-59", "Production in Frankfurt: Clusters must be"],
    ["controlPlaneMachines", "2", "Control plane must be 1, 3 or 5"],
    ["machines", "7", "Machines must be"],
    ["growth", "fast", "Growth must be"],
    ["largestWorkers", "3", "Workers in the largest cluster must be"],
    ["name", "a,b", 'Name must not contain ","'],
    ["region", "Warsaw", "Production in Warsaw: Another row has this name and region"]
  ])("rejects %s as %s", (column, text, message) => {
    expect(() => edit(insurer, {index: 0}, column, text)).toThrow(message);
  });

  test("can have @ in its name, but not the key of another row", () => {
    expect(fleetOf("me@work:1:3:2@eu").classes).toMatchObject([{name: "me@work", region: "eu"}]);
    expect(() => validateScenario(fleetOf("a@eu:1:3:2", "a:1:3:2@eu"))).toThrow("a@eu");
    expect(() => validateScenario({...fleetOf("a:1:3:2@eu"), regions: ["us"]})).toThrow('got "eu"');
  });
});

test("pasted cells replace two numbers with rows and regions", () => {
  const scenario = complete({});
  const lines = [
    ["Production", "Frankfurt", "50", "3", "17.5", "1,025", "20%"],
    ["Stores", "Warsaw", "900", "1", "2", "", "To 1,500"]
  ];
  const pasted = apply({}, saveRows(pasteCells(listTableRows(scenario), 0, "name", lines), scenario));
  expect(listRows(pasted)).toBe("Production:50:3:17.5:1@Frankfurt,Stores:900:1:2:1@Warsaw");
  expect(pasted.profileGrowth).toEqual(["Production@Frankfurt:20%", "Stores@Warsaw:1500"]);
  expect(listRegions(pasted)).toEqual(["Frankfurt", "Warsaw"]);
});

test("the regions table shows each region's rows, and scales them", () => {
  expect(countRegionClusters(complete(insurer))).toEqual([116, 64]);
  expect(complete(apply(insurer, setClusters("Warsaw", "128", complete(insurer)))).machines).toBe(2_553);
});

test("the memo gives the rows' shares, which are never stored", () => {
  expect(formatSettingValue("regions", complete(insurer))).toBe("Frankfurt (64%), Warsaw (36%)");
  expect(formatScenarioQuery(insurer, catalog)).toContain("regions=Frankfurt,Warsaw&");
});

describe("a what-if in the table", () => {
  const input = fleetOf("Prod:81:3:9@Columbus", "Test:20:1:3@Columbus", "Prod:10:3:9@Dayton");

  test("closes a row or a site with 0, but not the whole fleet", () => {
    expect(listRows(edit(input, {index: 1}, "clusters", "0"))).toBe("Prod:81:3:9:1@Columbus,Prod:10:3:9:1@Dayton");
    const closed = edit(input, {region: "Columbus"}, "clusters", "0");
    expect([listRows(closed), listRegions(closed)]).toEqual(["Prod:10:3:9:1@Dayton", ["Dayton"]]);
    expect(() => edit(closed, {index: 0}, "clusters", "0")).toThrow("at least one cluster");
  });

  test.each([
    ["0", "none"],
    ["+20", "101"],
    ["x2", "162"],
    ["+20%", "20%"],
    ["100", "100"],
    ["to 30", "30"]
  ])("reads the growth %s as %s", (text, growth) => {
    expect(edit(input, {index: 0}, "growth", text).profileGrowth).toEqual([`Prod@Columbus:${growth}`]);
  });

  test("refuses a bare number that would shrink a row", () => {
    expect(() => edit(input, {index: 0}, "growth", "30")).toThrow(
      'Enter 30% for an annual rate, +30 to add clusters, or "to 30"'
    );
  });

  test("keeps the name of a new row that is typed before its region", () => {
    const added = apply(input, saveRows(addRow(listTableRows(complete(input))), complete(input)));
    const moved = edit(edit(added, {index: 3}, "name", "Prod"), {index: 3}, "region", "Toledo");
    expect(moved.classes?.[3]).toMatchObject({name: "Prod", region: "Toledo"});
  });

  test("skips the total among pasted cells", () => {
    const lines = ["A,Frankfurt,10,3,5", "B,Warsaw,20,1,2", "Total,,30,,,140"].map((line) => line.split(","));
    expect([hasHeadings(lines), withoutTotals(lines, "name")]).toEqual([false, lines.slice(0, 2)]);
  });

  test.each([
    "Estate|Cluster\tNodes|a\t5",
    "Host\tCluster\tRole|n1\ta\tworker",
    "NAME  NODES|a     5",
    "Cluster\tSize|a\t9 nodes"
  ])("imports the paste %j as a list", (text) => {
    expect(hasHeadings(text.split("|").map((line) => line.split("\t")))).toBe(true);
  });
});
