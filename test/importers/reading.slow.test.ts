// Checks that a reading accounts for every row, that edits correct it, and that a plan carries it over.

import {readdirSync, readFileSync} from "node:fs";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {Account} from "../../src/importers/fleet/account.js";
import type {FleetSource} from "../../src/importers/fleet/fleet-file.js";
import {openFleetList} from "../../src/importers/fleet/read-fleet.js";
import {
  mergeReadings,
  type Reading,
  setCell,
  setField,
  setHeaderRow,
  setMeaning,
  setRowCounted,
  setSheets,
  setTransposed
} from "../../src/importers/fleet/reading.js";
import {buildInventoryParseOptions} from "../../src/importers/table/list.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../src/lib/inputs/scenario/file.js";
import {isFleetText} from "../../src/lib/inputs/scenario/file-kinds.js";
import {parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {readCsvOrSpreadsheetFile} from "../../src/system/read-file.js";
import {FLEET_LISTS, importFleet, listFlags, tryFlags} from "../support/fleet-lists.js";
import {catalog, operations} from "../support/library.js";

const lines = (text: string) => text.replaceAll("|", "\n");
const finding = (name: string) => `${FLEET_LISTS}/findings/${name}`;
const load = (path: string) => readCsvOrSpreadsheetFile(path, buildInventoryParseOptions("classes", operations));
const read = (source: FleetSource, edits: Reading = {}, scenario: ScenarioInput = {}): Account =>
  openFleetList(source, operations, {scenario, isConfirmed: true})(edits);
const listRows = ({grids}: Account) => grids.flatMap(({rows}) => rows);
const listStates = (account: Account) => listRows(account).map(({result}) => result.state);
const findKey = (account: Account, name: string) => listRows(account).find(({cells}) => cells[0] === name)?.key ?? "";
const remember = (account: Account): ScenarioInput => ({fleetReading: account.finish().input.fleetReading ?? ""});

describe("the account", () => {
  test("gives every row a result", () => {
    const account = read(lines("My fleet|Cluster,Site,Nodes,Status|a,x,4,Live|b,y,9,Retired|c,y,TBD,Live|Total,,13,"));
    expect(listStates(account)).toEqual(["skipped", "header", "counted", "skipped", "open", "skipped"]);
    expect(account.regions).toEqual([{region: "x", clusters: 1, machines: 4}]);
    expect(account.finish).toThrow('got "TBD"');
  });

  test("credits each pool with its own machines", () => {
    const account = read(lines("Cluster,Pool,Nodes|a,x,4|a,masters,3|a,y,2"));
    expect(listRows(account).map(({result}) => result)).toMatchObject([
      {state: "header"},
      {clusters: 1, machines: 4, controlPlane: 0},
      {clusters: 0, machines: 3, controlPlane: 3},
      {clusters: 0, machines: 2, controlPlane: 0}
    ]);
  });

  test.each(["known", "cold-3", "cold-4"])(
    "of each list of %s adds up, and its remembered reading repeats it",
    async (folder) => {
      const files = readdirSync(`${FLEET_LISTS}/${folder}`).filter((file) => !/^(?:answers|expected)\./.test(file));
      for (const file of files) {
        const contents = await load(`${FLEET_LISTS}/${folder}/${file}`);
        const account = read(contents);
        const counted = listRows(account).flatMap(({result}) => (result.state === "counted" ? result : []));
        const added = {clusters: sum(counted, (row) => row.clusters), machines: sum(counted, (row) => row.machines)};
        expect(added, file).toEqual(account.totals);
        if (account.problem || account.open.length) continue;

        const {regions, open, lost} = read(contents, {}, remember(account));
        expect({regions, open, lost}, file).toEqual({regions: account.regions, open: [], lost: []});
      }
    },
    60_000
  );
});

describe("a control plane pool with an unknown name", () => {
  const text = lines("Cluster,Pool,Nodes|a,plan de contrôle,3|a,applicatif,9|b,plan de contrôle,1|b,applicatif,4");

  test.each(["nodePool", "nodeRole"])("counts once if it gets its role in a %s column", (field) => {
    const edits = setField({}, "Pool", field);
    expect(read(text, edits).totals.machines).toBe(17 + 2 * 3);
    expect(read(text, setMeaning(edits, "Pool", "plan de contrôle", "controlPlane")).totals.machines).toBe(17);
  });

  test.each(["nodePool", "nodeRole"])("counts once if it is retyped in a %s column, and is remembered", (field) => {
    const edits = setField({}, "Pool", field);
    const key = findKey(read(text, edits), "a");
    const account = read(text, setCell(edits, key, "Pool", "plan de contrôle", "control plane"));
    expect(account.totals.machines).toBe(17 + 3);
    expect(read(text, {}, remember(account)).totals).toEqual(account.totals);
  });
});

test("a site without clusters is a region in the account and the plan, until its row is skipped", () => {
  const text = lines("Region,Clusters,Nodes per cluster|Leeds,3,5|York,2,5|Hull,0,0");
  const listRegions = (account: Account) => [
    account.regions.map(({region}) => region),
    account.finish().input.regions?.map(({name}) => name)
  ];
  const account = read(text);
  expect(listStates(account).at(-1)).toBe("counted");
  expect(listRegions(account)).toEqual(Array(2).fill(["Leeds", "York", "Hull"]));
  const skipped = read(text, setRowCounted({}, findKey(account, "Hull"), false));
  expect(listRegions(skipped)).toEqual(Array(2).fill(["Leeds", "York"]));
});

describe("tables with one header", () => {
  const markdown = (row: string) => `| Cluster | Nodes |\n|---|---|\n| ${row} |\n`;

  test.each([
    ["Markdown", `# Fleet\n\n## Alpha\n\n${markdown("a | 4")}\n## Beta\n\n${markdown("b | 6")}`],
    [
      "a terminal",
      lines(
        "# Site: Alpha|$ list|Cluster         Nodes|a               4||# Site: Beta|$ list|Cluster         Nodes|b               6"
      )
    ]
  ])("have their titles as a column in %s", (_, text) => {
    const {grids, regions} = read(text, setField({}, "Section", "region"));
    expect(grids[0]?.columns.map(({heading}) => heading)).toEqual(["Cluster", "Nodes", "Section"]);
    expect(regions).toEqual([
      {region: "Alpha", clusters: 1, machines: 4},
      {region: "Beta", clusters: 1, machines: 6}
    ]);
  });

  test("have no such column if one lacks a title", () => {
    const {grids} = read(`## Alpha\n\n${markdown("a | 4")}\n${markdown("b | 6")}\n## Notes\n`);
    expect(grids[0]?.columns.map(({heading}) => heading)).toEqual(["Cluster", "Nodes"]);
  });

  test("of nodes are each said to be a cluster", () => {
    const table =
      "NAME   STATUS   ROLES           AGE|n1     Ready    control-plane   9d|n2     Ready    <none>          9d";
    const account = read(lines(`${table}|${table}`));
    expect(account.totals).toEqual({clusters: 2, machines: 4});
    expect(account.finish().notes).toContain("counted each row as one node, and each table as one cluster");
  });
});

describe("a cell that cannot be read", () => {
  test.each(["50+", "50x", "50*", "ca. 50", ">50", "50-60", "many"])(
    "such as %s leaves its row open, and its column a count",
    (cell) => {
      const text = lines(`Name,Region,Clusters,Masters,Workers|Production,x,${cell},3,27|Test,x,${cell},1,9`);
      const account = read(text);
      expect(account.grids[0]?.columns[2]?.field).toBe("clusters");
      expect(listStates(account)).toEqual(["header", "open", "open"]);

      const edits = setMeaning(setField({}, "Workers", "workersPerCluster"), "Clusters", cell, 50);
      expect(read(text, edits).totals).toEqual({clusters: 100, machines: 50 * 30 + 50 * 10});
    }
  );

  test("is not one that a spreadsheet wrote with an exponent", () => {
    expect(read(lines("Name,Clusters,Nodes per cluster|a,5.0E+01,3")).totals.clusters).toBe(50);
  });

  test("is settled by the flag that is printed, whatever its text", async () => {
    const text = lines("Cluster,Nodes|a,4|b,a=b: $x");
    expect((await importFleet(text)).said).toContain("(--cells 'Nodes:a b: $x=skip')");
    expect((await importFleet(text, "--cells", "Nodes:a b: $x=7")).fleet?.machines).toBe(11);
  });
});

describe("roles in a cell", () => {
  test.each([
    ["a,3 ctrl-plane + 24 workers|b,3 ctrl-plane + 9 workers|c,3 ctrl-plane + 40 workers", 82, 73],
    ["lab-a,1 CP + 2 workers|lab-b,1 CP + 6 workers|shop,12 workers", 25, 20]
  ])("are kept in %s", async (rows, machines, workers) => {
    expect((await importFleet(lines(`Cluster,Nodes|${rows}`))).fleet).toMatchObject({machines, workers});
  });

  test("are open if a word is unknown", async () => {
    const text = lines("Cluster,Nodes|a,3 brains + 24 workers|b,1 brains + 9 workers");
    expect(listFlags((await importFleet(text)).said)).toContainEqual(["--cells", "Nodes:brains=controlPlane"]);
    const {fleet} = await importFleet(text, "--cells", "Nodes:brains=controlPlane");
    expect(fleet).toMatchObject({machines: 37, workers: 33});
  });

  test("are not the names of nodes", async () => {
    const {fleet} = await importFleet(lines("Cluster,Nodes|a,master 1|a,worker 1|a,worker 2|b,master 1"));
    expect(fleet).toMatchObject({clusters: 2, machines: 4});
  });
});

describe("YAML keyed by name", () => {
  test.each([
    "clusters:\n  pay-prod:\n    control_plane_nodes: [a, b, c]\n    worker_nodes: [d, e]\n  lab:\n    control_plane_nodes: [f]\n    worker_nodes: [g, h]\n",
    "# Our fleet\npay-prod:\n  masters: 3\n  workers: 2\nlab.1:\n  masters: 1\n  workers: 2\n",
    "pay-prod: {masters: 3, workers: 2}\nlab: {masters: 1, workers: 2}\n"
  ])("is a fleet list in %j", (text) => {
    expect([isFleetText(text), read(text).format]).toEqual([true, "YAML"]);
    expect(read(text).totals).toEqual({clusters: 2, machines: 8});
  });

  test.each(["clusters: 300\nmachines: 900\n", "overrides:\n  tested/machine: 5\n"])(
    "is not the scenario %j",
    (text) => {
      expect(isFleetText(text)).toBe(false);
    }
  );
});

describe("an edit", () => {
  test("leaves out one of two equal rows, and counts a total", () => {
    const text = lines("Cluster,Nodes|a,4|a,4|Total,8");
    const [, , second, total] = listRows(read(text));
    const edits = setRowCounted(setRowCounted({}, second?.key ?? "", false), total?.key ?? "", true);
    expect(read(text, edits).totals).toEqual({clusters: 2, machines: 12});
  });

  test("corrects a cell only while it has its text", () => {
    const text = lines("Cluster,Nodes|a,12|b,TBD");
    const account = read(text, setCell({}, findKey(read(text), "b"), "Nodes", "TBD", "8"));
    expect(account.totals.machines).toBe(20);
    expect(read(text.replace("TBD", "5"), {}, remember(account)).totals.machines).toBe(17);
  });

  test("chooses the header, which can show another separator", () => {
    const edits = setField(setHeaderRow({}, "", 3), "Kisten", "machines");
    expect(read(lines("Hello; all|See below|Ding,Kisten|a,4|b,9"), edits).totals).toEqual({clusters: 2, machines: 13});
  });

  test("turns a table whose clusters run across", () => {
    const edits = setField(setTransposed({}, true), "Kisten", "machines");
    expect(read(lines("Ding,a,b|Kisten,4,9"), edits).totals).toEqual({clusters: 2, machines: 13});
  });

  test("settles the struck-out rows of an Excel file", async () => {
    const contents = await load(finding("struck-rows.xlsx"));
    const sheets = setSheets({}, ["Production", "Staging", "Development"]);
    const struck = listRows(read(contents, sheets)).filter(({isStruck}) => isStruck);
    expect(struck.map(({result}) => result.state)).toEqual(Array(5).fill("open"));

    const edits = struck.reduce((all, {key = ""}) => setRowCounted(all, key, false), sheets);
    expect(read(contents, edits).totals).toEqual({clusters: 46, machines: 702});
  });

  test("settles the clusters whose names say that they are retired", async () => {
    const contents = await load(finding("retired-names.xlsx"));
    const sheets = setSheets({}, ["Production", "Staging", "Development"]);
    const account = read(contents, sheets);
    const open = listRows(account).filter(({result}) => result.state === "open");
    expect(open.map(({cells}) => cells[0])).toEqual(Array(5).fill(expect.stringContaining("(retired)")));
    expect(account.finish).toThrow("may or may not be in service");

    const edits = open.reduce((all, {key = ""}) => setRowCounted(all, key, false), sheets);
    expect(read(contents, edits).totals).toEqual({clusters: 46, machines: 702});
  });

  test("settles an unknown role, which is one open column and not an error in each row", async () => {
    const contents = await load(finding("unknown-roles.csv"));
    expect(read(contents).open).toMatchObject([{kind: "column", headings: ["Mstr"]}]);
    expect(read(contents, setField({}, "Mstr", "controlPlaneMachines")).open).toEqual([]);
  });

  test("combines sheets that have different headers", async () => {
    expect(await tryFlags(finding("mixed-sheets.xlsx"))).toContain("13/118");
  });
});

describe("a remembered reading", () => {
  const text = (name: string) => readFileSync(finding(name), "utf8");
  const countAll = (account: Account) =>
    account.open.reduce((all, {answers}) => mergeReadings(all, answers[0]?.edit ?? {}), {} as Reading);

  test("leaves a new status open", () => {
    const plan = remember(read(text("statuses-q1.csv"), setMeaning({}, "Status", "Sunset", "skip")));
    const next = read(text("statuses-q2.csv"), {}, plan);
    expect(next.open.map(({text}) => text)).toEqual(["Upgrading", "Running", "Maintenance"]);
    expect(read(text("statuses-q2.csv"), countAll(next), plan).totals.clusters).toBe(20);
  });

  test("applies to each column that still matches, and leaves a new heading open", () => {
    const edits = setField(setField(setField({}, "Nodes", "ignore"), "Size", "machines"), "Size Q2 2027", "target");
    const plan = remember(read(text("sizes-q1.csv"), edits));
    const next = read(text("sizes-q2.csv"), {}, plan);
    expect(next.open.map(({headings}) => headings)).toEqual([["Size Q3 2027"]]);
    expect(next.lost).toEqual([expect.stringContaining('"Size Q2 2027"')]);
    expect(read(text("sizes-q2.csv"), setField({}, "Size Q3 2027", "target"), plan).totals.machines).toBe(306);
  });

  test("reopens an ignored number if a count is gone", () => {
    const plan = remember(read(lines("Cluster,Nodes,Size|a,2,9"), setField({}, "Size", "machines")));
    expect(read(lines("Cluster,Nodes|a,9"), {}, plan).open).toMatchObject([{headings: ["Nodes"]}]);
  });

  test("leaves out the same cluster in a sorted list, and says if it is gone", () => {
    const first = lines("Cluster,Nodes|a,4|b,9");
    const plan = remember(read(first, setRowCounted({}, findKey(read(first), "a"), false)));
    expect(read(lines("Cluster,Nodes|c,1|b,9|a,5"), {}, plan).totals).toEqual({clusters: 2, machines: 10});
    expect(read(lines("Cluster,Nodes|b,9"), {}, plan).notes).toEqual([expect.stringContaining('"a"')]);
  });

  test.each(['{"columns":{"a":"boxes"}}', '{"sheets":3}', "Nodes=workers"])(
    "is refused if it is %s",
    (fleetReading) => {
      expect(() => read(lines("Cluster,Nodes|a,4"), {}, {fleetReading})).toThrow("the plan's fleetReading must be");
    }
  );

  const former = {fleetColumns: "Size=workers", fleetCells: "Status=active", fleetSheets: "A,B", fleetEncoding: "gbk"};
  test.each([
    ["file", () => validateScenario(former)],
    ["link", () => parseScenarioQuery(`${new URLSearchParams(former)}&v=19`, catalog).input]
  ])("is migrated from the four settings of a %s", (_, parse) => {
    expect(JSON.parse(parse().fleetReading ?? "")).toEqual({
      encoding: "gbk",
      sheets: ["A", "B"],
      columns: {Size: {field: "workers"}, Status: {rule: "active"}}
    });
  });

  test("from 0.12.0 no longer drops the statuses that it never saw", () => {
    const {open, totals} = read(text("statuses-q2.csv"), {}, validateScenario({fleetCells: "Status=active"}));
    expect([open.map(({text}) => text), totals.clusters]).toEqual([
      ["Upgrading", "Running", "Maintenance", "Sunset"],
      14
    ]);
  });
});
