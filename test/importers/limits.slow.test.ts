// Checks that a list beyond a reading limit is refused, and never read in part.

import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {importFleet} from "../support/fleet-lists.js";
import {importList} from "../support/import-list.js";

const pivot = (sites: number) =>
  `Environment,Nodes per cluster,${range(sites).map((n) => `s${n} clusters`)}\nProduction,5,${range(sites).fill(1)}`;

describe("a wide table", () => {
  test("is read up to 1,000 columns", async () => {
    expect((await importFleet(pivot(998))).fleet).toMatchObject({clusters: 998, machines: 4_990});
  });

  test("is refused beyond that", async () => {
    expect(await importFleet(pivot(1_200))).toEqual({said: expect.stringContaining("1,000 columns, got 1,202")});
    const hosts = `Host,Cores,RAM,${range(1_000).map((n) => `x${n}`)},Hosts\na,32,512`;
    expect((await importList("existing-hosts", hosts)).said).toContain("at most 1,000 columns");
  });

  test("is read if each column is a cluster", async () => {
    const text = `Cluster,${range(1_200).map((n) => `c${n}`)}\nNodes,${range(1_200).fill(4)}`;
    expect((await importFleet(text)).fleet).toMatchObject({clusters: 1_200, machines: 4_800});
  });
});

describe("a long list", () => {
  test("counts a column that is empty in its first 1,000 rows", async () => {
    const rows = range(1_100).map((n) => `c${n},3,2,${n < 1_050 ? "" : 4}`);
    const {fleet} = await importFleet(["Cluster,Masters,Workers,Infra nodes", ...rows].join("\n"));
    expect(fleet?.machines).toBe(1_100 * 5 + 50 * 4);
  });

  test("reports a retired host after its first 200 rows", async () => {
    const rows = range(300).map((n) => `h${n},32,512,${n < 299 ? "Live" : "Retired"}`);
    const {said} = await importList("existing-hosts", ["Host,Cores,RAM,Lifecycle", ...rows].join("\n"));
    expect(said).toContain('(--columns "Lifecycle=state")');
  });
});

test.each([
  [`NAME  NODES  NOTES\na     4      ${"x".repeat(10_000)}`, "at most 10,000 characters per line"],
  ['Cluster,Nodes,Notes\na,4,"new\nb,9,old', "row 2: a quotation mark is never closed"]
])("text %# that cannot be split completely is refused", async (text, problem) => {
  expect(await importFleet(text)).toEqual({said: expect.stringContaining(problem)});
});

test("rows of numbers above the header are named", async () => {
  expect((await importFleet("a,Leeds,4\nCluster,Site,Nodes\nb,Leeds,9")).said).toContain(
    "skipped row 1 because it is above the"
  );
});
