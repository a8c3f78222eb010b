// Checks the gaps in the rule that every row is counted, skipped or open, and that choices follow their rows.

import {describe, expect, test} from "vitest";
import type {Account} from "../../src/importers/fleet/account.js";
import {openFleetList} from "../../src/importers/fleet/read-fleet.js";
import {type Reading, setCell, setMeaning, setRowCounted} from "../../src/importers/fleet/reading.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {importFleet, tryFlags} from "../support/fleet-lists.js";
import {catalog, operations} from "../support/library.js";

const lines = (text: string) => text.replaceAll("|", "\n");
const read = (text: string, edits: Reading = {}, scenario: ScenarioInput = {}): Account =>
  openFleetList(lines(text), operations, {scenario, isConfirmed: true})(edits);
const listRows = ({grids}: Account) => grids.flatMap(({rows}) => rows).filter(({key}) => key !== undefined);
const listStates = (account: Account) => listRows(account).map(({result}) => result.state);
const findKey = (text: string, name: string) => listRows(read(text)).find(({cells}) => cells.includes(name))?.key ?? "";
const remember = (text: string, edits: Reading): ScenarioInput => ({
  fleetReading: read(text, edits).finish().input.fleetReading ?? ""
});

describe("a row that is named like a total", () => {
  test("is skipped if it adds up cells with instance types", () => {
    const list =
      "Cluster,Provider,Nodes|orders,EKS,12x m6i.xlarge|search,EKS,20x m6i.xlarge + 4x g5.xlarge|billing,EKS,6x m6i.xlarge|Total,,42";
    expect(read(list).totals).toEqual({clusters: 3, machines: 42});
  });

  test("is open if nothing shows that it is one", async () => {
    const list = "Cluster,Nodes|north,7|south,TBD|Total,16";
    expect(listStates(read(list, setMeaning({}, "Nodes", "TBD", 9)))).toEqual(["counted", "counted", "open"]);
    expect(await tryFlags(lines(list.replace("north,7|south,TBD|Total,16", "north,7|total,3|south,9")))).toEqual([
      "3/19",
      "2/16"
    ]);
  });
});

describe("sizes in a list", () => {
  test.each([
    ["Nodes (master/worker)", "3 / 40", "3 / 25", 71],
    ["Nodes (master/worker)", "3 / 4", "3 / 5", 15],
    ["Workers/CP", "40/3", "25/1", 69]
  ])("are read from %s with %s", (heading, a, b, machines) => {
    expect(read(`Cluster,Site,${heading}|a,Oslo,${a}|b,Oslo,${b}`).totals).toEqual({clusters: 2, machines});
  });

  test.each([
    ['Cluster,Site,Size|a,Oslo,"3 masters, 40 workers"|b,Oslo,"3 masters, 90 workers"', "2/136"],
    ["Cluster,Site,Control nodes,CPU nodes,GPU nodes|a,Oslo,3,8,0|b,Oslo,3,5,0|c,Oslo,3,4,6", "3/32"]
  ])("are open in %s, and the first flag counts them", async (list, expected) => {
    expect(read(list).open.length).toBeGreaterThan(0);
    expect((await tryFlags(lines(list)))[0]).toBe(expected);
  });

  test("are not assumed beside a remark that counts nodes", () => {
    expect(read("Cluster,Site,Setup|a,Oslo,two racks with 40 nodes|b,Oslo,new").open).toMatchObject([
      {headings: ["Setup"]}
    ]);
  });

  test("are assumed beside numbers that are not nodes", () => {
    expect(read("Cluster,Site,Memory,Notes|a,Oslo,512 GiB,2 teams|b,Oslo,256 GiB,since 2021").totals.machines).toBe(40);
  });
});

describe("the choices for a row", () => {
  const list = "Cluster,Site,Nodes,Status|a,Oslo,4,Live|b,Oslo,9,Live|c,Bergen,6,Live|d,Bergen,5,Retired";
  const withOwners = "Cluster,Owner,Site,Nodes,Status|c,Kim,Bergen,6,Live|a,Lee,Oslo,4,Live|b,Kim,Oslo,9,Live";
  const acceptOwner: Reading = {columns: {Owner: {field: "ignore"}}};

  test("outlast a new column and another order", () => {
    const edits = setCell(setRowCounted({}, findKey(list, "a"), false), findKey(list, "b"), "Nodes", "9", "19");
    expect(read(withOwners, acceptOwner, remember(list, edits)).totals).toEqual({clusters: 2, machines: 25});
  });

  test("that 1.0.0 stored under its first two texts still apply", () => {
    const fleetReading = JSON.stringify({rows: {"a|Lee": {meaning: "skip"}}});
    expect(read(withOwners, {}, {fleetReading}).totals).toEqual({clusters: 2, machines: 15});
  });

  test("follow its ID through a new name", () => {
    const before = "ID,Cluster,Nodes|c-17,a,4|c-4,b,9";
    const scenario = remember(before, setRowCounted({}, findKey(before, "a"), false));
    expect(read("ID,Cluster,Nodes|c-17,alpha,4|c-4,b,9", {}, scenario).totals.machines).toBe(9);
  });

  test("become a note once it is gone", () => {
    const account = read(
      list.replace("a,Oslo,4,Live|", ""),
      {},
      remember(list, setRowCounted({}, findKey(list, "a"), false))
    );
    expect(account.notes.join()).toContain('"a, Oslo"');
    expect(account.finish().fleet?.warnings).toEqual([]);
  });

  test("are gone once it is ticked again", () => {
    const key = findKey(list, "a");
    const scenario = remember(list, setRowCounted(setRowCounted({}, key, false), key, true));
    expect(read(list.replace("4,Live", "4,Retired"), {}, scenario).totals).toEqual({clusters: 2, machines: 15});
  });

  test("include its answer for TBD, which no other row gets", () => {
    const scenario = remember("Cluster,Nodes|a,4|b,TBD", setMeaning({}, "Nodes", "TBD", 9));
    expect(listStates(read("Cluster,Nodes|a,4|b,TBD|c,TBD", {}, scenario))).toEqual(["counted", "counted", "open"]);
  });
});

describe("a provider that is not listed", () => {
  const objects = [
    "apiVersion: cluster.x-k8s.io/v1beta2|kind: Cluster|metadata: {name: red}|spec:",
    "  infrastructureRef: {kind: KubevirtCluster, name: red}|  topology: {controlPlane: {replicas: 3}}"
  ].join("|");

  test.each([objects, "Cluster,Provider,Nodes|a,KubeVirt,8", "Cluster,Provider,Site,Nodes|a,KubeVirt,Oslo,8"])(
    "is the generic one in %s",
    async (text) => {
      const {input = {}} = await importFleet(lines(text));
      expect(completeScenario(input, catalog).provider).toBe("other");
    }
  );
});

test("a Chinese heading for a site gives the regions", () => {
  expect(read("集群名称,所在机房,节点总数|a,北京一号,9|b,上海二号,12").regions.map(({region}) => region)).toEqual([
    "北京一号",
    "上海二号"
  ]);
});

test("a name that is cut has a note", () => {
  const {notes} = read(`Name,Clusters,Workers per cluster|${"x".repeat(41)},5,3|b,2,2`).finish();
  expect(notes.join()).toContain("40 characters");
});
