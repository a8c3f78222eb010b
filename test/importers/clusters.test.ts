import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {scenarioFields} from "../../src/lib/inputs/scenario/fields.js";
import {
  clusterProfileNumericFields,
  parseClusterProfiles,
  validateFieldValue
} from "../../src/lib/inputs/scenario/parse.js";
import {parseClusterList} from "../support/cluster-list.js";
import {operations} from "../support/library.js";
import {tries} from "../support/tries.js";

describe("cluster list import", () => {
  test("skips decommissioned clusters, and names them", () => {
    const {value, notes} = parseClusterList(
      "Name,Nodes,Status\na,5,Live\nold,6,Decommissioned\nc,7,Running",
      operations
    );
    expect(value.map(({name}) => name).sort()).toEqual(["a", "c"]);
    expect(notes.join()).toMatch(/"old".*Decommissioned/);
  });

  test("reads a column of growth rates, unless it resizes a plan that has its own", () => {
    const scenario = {classes: parseClusterProfiles("games:2:3:5,ci:1:3:5"), profileGrowth: ["games:40%"]};
    const text = "name,workload,nodes,annual_growth\na,games,8,80%\nb,games,8,80%\nc,ci,8,5%";
    expect(parseClusterList(text, operations, {scenario}).settings?.profileGrowth).toEqual(["games:80%", "ci:5%"]);
    expect(parseClusterList(text, operations).settings?.profileGrowth).toEqual(["a:80%", "b:80%", "c:5%"]);
    const resized = {resizesPlan: true, scenario: {growthPercent: 30}};
    expect(parseClusterList(text, operations, resized).settings?.profileGrowth).toBeUndefined();
  });

  test("accepts both form labels and JSON field names as column headers", () => {
    const classes = parseClusterProfiles("edge:1200:1:0:1,standard:18:3:17:2");
    for (const text of [
      "name,clusters,controlPlaneMachines,workers,machineDeployments\nedge,1200,1,0,1\nstandard,18,3,17,2",
      'Our fleet\n\nNotes,Workers,Control-plane machines,Clusters,Name,MachineDeployments\n,0,1,"1,200",edge,\nnew,17,3,18,standard,2',
      "Name;Clusters;Control plane machines;Workers;Machine deployments\r\nedge;1.200;1;0;1\r\nstandard;18;3;17;2\r\n;;;;\r\nTotal;1.218;4;17;3"
    ])
      expect(parseClusterList(text, operations).value, text).toEqual(classes);
  });

  const header = "name,clusters,control-plane machines,workers\n";
  const read = (rows: string) => {
    const {value: classes, notes} = parseClusterList(header + rows, operations);
    return {names: classes.map(({name}) => name), notes};
  };

  test("skips and reports total rows in any supported language", () => {
    const twoRows = "managed,200,0,10\nown,100,3,17\n";
    for (const total of ["TOTAL", "Total:", "Gesamtergebnis", "Total general", "Összesen", "Итого", "合計", "Σ"])
      expect(read(`${twoRows}${total},300,3,27`)).toEqual({
        names: ["managed", "own"],
        notes: [`skipped row 4 ("${total}") because it is a total`]
      });
    expect(read(`${twoRows}Subtotal,300,3,27\nlarge,5,3,7\nTotal,305,6,34`)).toEqual({
      names: ["managed", "own", "large"],
      notes: ['skipped row 4 ("Subtotal") because it is a total', 'skipped row 6 ("Total") because it is a total']
    });
    expect(read(`${twoRows},300,3,27`)).toEqual({
      names: ["managed", "own"],
      notes: ["skipped row 4 because it is a total"]
    });
  });

  test('does not mistake a name such as "Total Energies" for a total row', () => {
    const named = [
      "Total Energies",
      "total-quality",
      "Gesamtschulen",
      "Summe der Standorte",
      "Sumatra",
      "Totaalbouw",
      "合計所"
    ];
    expect(read(named.map((name, index) => `${name},${index + 1},3,${index}\n`).join(""))).toEqual({
      names: named,
      notes: []
    });
  });

  test("keeps and reports a named cluster whose counts happen to equal the sum of the rows above it", () => {
    for (const rows of ["dev,50,0,3\ntest,50,0,3\nprod,100,0,6", "a,1,1,0\nb,1,0,1\nTotal Energies,2,1,1"]) {
      const last = /(.*?),/.exec(rows.split("\n")[2] ?? "")?.[1];
      const {names, notes} = read(rows);
      expect(names).toHaveLength(3);
      expect(notes).toEqual([`included row 4 ("${last}"), although it equals the sum of the rows above it`]);
    }
  });

  test("replaces a line break in a name with a space", () => {
    expect(read('"edge\nsmall",100,3,17').names, "a line break within a cell").toEqual(["edge small"]);
  });

  test("groups over ten clusters by size, and records the largest of each group", () => {
    const workers = [1, 2, 3, 8, 16, 32, 64, 99, 102, 201, 900];
    const {value, notes} = parseClusterList(
      `name,CP,workers\n${workers.map((n) => `c${n},3,${n}`).join("\n")}`,
      operations
    );
    expect(value.slice(-2)).toEqual(parseClusterProfiles("31-100 workers:3:3:65:1:99,Over 100 workers:3:3:401:1:900"));
    expect(notes).toEqual([
      "grouped 11 rows into 5 cluster profiles with the same totals: 11 clusters and 1,461 machines"
    ]);
  });

  test("preserves fleet totals when it merges rows", async () => {
    const row = fc.tuple(
      fc.integer({min: 1, max: 40}),
      fc.constantFrom(0, 1, 3, 5),
      fc.integer({min: 1, max: 300}),
      fc.nat(9)
    );
    await fc.assert(
      fc.property(fc.array(row, {minLength: 1, maxLength: 120, size: "max"}), (rows) => {
        const {value} = parseClusterList(
          `${header.trim()} per cluster,MDs\n${rows.map((cells, at) => `c${at % 7},${cells}`).join("\n")}`,
          operations
        );
        const totals = (all: readonly (readonly number[])[]) => [
          ...[0, 1, 3, 5].map((size) => sum(all, ([clusters, planes]) => (planes === size ? clusters : 0))),
          ...[2, 3].map((at) => sum(all, (cells) => Math.round(Number(cells[0]) * Number(cells[at]))))
        ];
        expect(validateFieldValue(scenarioFields.classes, value)).toEqual({value});
        expect(totals(value.map((profile) => clusterProfileNumericFields.map((key) => profile[key])))).toEqual(
          totals(rows)
        );
      }),
      {numRuns: tries(240), endOnFailure: true}
    );
  });
});
