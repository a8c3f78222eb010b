import {describe, expect, test} from "vitest";
import {importList, LISTS} from "../support/import-list.js";

/** Imports a list whose total rows start with "!", and expects the same scenario as without those rows. */
async function expectSkipped(flag: string, lines: readonly string[]): Promise<void> {
  const data = lines.filter((line) => !line.startsWith("!"));
  const read = (rows: readonly string[]) =>
    importList(flag, rows.join("\n").replaceAll("!", ""), "--provider", "vsphere");
  const {scenario, said} = await read(lines);
  expect(scenario, said).toEqual((await read(data)).scenario ?? expect.unreachable());
  expect(said.match(/because it is a total/g)).toHaveLength(lines.length - data.length);
}

describe("a total row", () => {
  test.each([
    ["subtotals", 6, 120],
    ["subtotals-400", 400, 8_000]
  ])("is skipped and named in %s.csv", async (name, clusters, machines) => {
    const {scenario, said} = await importList("classes", `${LISTS}/${name}.csv`, "--provider", "vsphere");
    expect(scenario).toMatchObject({clusters, machines, regions: [{name: "east"}, {name: "west"}]});
    expect(said).toContain('("west Total") because it is a total');
  });

  test.each([
    "east Total,,42,",
    "east Total,,41,",
    "east Total,2,42,",
    "Total east,2 clusters,42,",
    "east Ergebnis,,42,",
    "east 汇总,,42,",
    "east,Subtotal,42,",
    "Subtotal,east,42,",
    ",east Total,42,",
    ",Total (east),42,",
    ",Sub-total: Eastern sites,42,",
    "east,,42,Total",
    "east,,42,"
  ])("is skipped as %j", (row) =>
    expectSkipped("classes", ["Region,Cluster,Nodes,Notes", "east,a,12,", "east,b,30,", `!${row}`, "west,c,9,"])
  );

  test.each([
    ["classes", "Cluster,Nodes|!Grand Total,51|!east Total,42|a,12|b,30|!west Total,9|c,9"],
    ["classes", "Cluster,Nodes|a,12|b,30|!total,42"],
    ["classes", "Cluster,Nodes|a,12|b,30|!Total,77"],
    ["classes", "Cluster,Node pool,Workers|a,p,4|a,q,6|!a,Total,10|b,p,7|!b,Total,7"],
    [
      "existing-hosts",
      "Rack,Host,Cores,Memory,Memory usage %|r1,a,32,512 GB,60|r1,b,32,512 GB,40|!r1 Total,,64,1024 GB,50"
    ],
    ["vm-sizes", "Family,Name,vCPU,Memory GiB|std,m,4,16|std,l,16,64|!std Total,,20,80"],
    ["milestones", "Phase,Date,Clusters|one,2027-06,300|one,2027-12,400|!one Total,,700|two,2028-06,500"]
  ])("is skipped for --%s %s", (flag, text) => expectSkipped(flag, text.split("|")));
});

describe("a real cluster", () => {
  test.each([
    "total,12,x|a,30,x|b,9,x",
    "a,12,x|total,12,x|b,27,x",
    "a,12,x|b,9,x|total,30,x",
    "a,12,x|Total,30,x|b,9,x",
    "a,17,Total|b,17,Total|c,17,x",
    "a,12,x|b,9,x|total,30,x|,51,Grand Total"
  ])("stays in %s, once its name is confirmed", async (rows) => {
    const list = `Cluster,Nodes,Owner\n${rows.replaceAll("|", "\n")}`;
    const [, name] = /(?:^|\|)(total),/i.exec(rows) ?? [];
    const flags = name ? ["--cells", `Cluster:${name}=count`] : [];
    if (name) expect((await importList("classes", list)).said).toContain(`Count (--cells "${flags[1]}")`);

    const {scenario} = await importList("classes", list, ...flags);
    expect(scenario).toMatchObject({clusters: 3, machines: 51});
  });
});
