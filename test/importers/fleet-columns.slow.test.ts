// Checks how the columns of a fleet list are chosen by their cells, and that nothing is left out without a word.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {CAPI_LIST_CLUSTERS_COMMAND} from "../../src/importers/table/tool-formats.js";
import {commandLine} from "../support/cli-files.js";
import {FLEET_LISTS, importFleet, listFlags, tryFlags} from "../support/fleet-lists.js";
import {importList} from "../support/import-list.js";

const finding = (name: string) => `${FLEET_LISTS}/findings/${name}`;
const lines = (text: string) => text.replaceAll("|", "\n");
describe("a count", () => {
  test.each([
    [finding("zero-column.csv"), 3, 27],
    [finding("years.csv"), 3, 33],
    [finding("years-added.csv"), 3, 33],
    [finding("retail.csv"), 1_156, 3_630],
    [lines("Cluster,VMs,Bare metal|a,4,0|b,0,9|c,3,2"), 3, 18],
    [lines("Cluster,Nodes,Servers|a,0,4|b,0,9"), 2, 13],
    [lines("Cluster,Nodes 2025,Nodes,Nodes FY28|a,2,4,8|b,3,9,12"), 2, 13],
    [lines("Cluster,Nodes Q1 2026 (actual),Nodes Q3 2026 (actual)|a,2,4|b,3,9"), 2, 13],
    [lines("Cluster,Nodes|a,4 of 4 ready|b,8/9 ready"), 2, 13],
    [lines("Cluster,Nodes 2026,Nodes 2027 (plan)|a,4,8|b,9,12"), 2, 13],
    [lines("Env,Nodes per cluster,New York clusters,Boston clusters|Prod,5,2,3"), 5, 25],
    [lines("clustername,workernodecount,controlplanenodes|a,4,1"), 1, 5],
    [lines("u_name,u_node_count,Masters|a,9,3"), 1, 9]
  ])("is found in %j", async (source, clusters, machines) => {
    const {fleet, said} = await importFleet(source);
    expect(fleet, said).toMatchObject({clusters, machines});
  });

  test.each([
    [finding("worded-counts.csv"), ["3/27"]],
    [lines('Name,Nodes|a,"healthy: 5, danger: 1, unknown: 0"|b,healthy: 7'), ["2/13"]],
    [lines("Cluster,Masters 2026,Workers 2026,Masters 2027,Workers 2027|a,1,4,3,8"), ["1/5", "1/11"]],
    [lines("Cluster,Nodes Jan,Nodes Feb|a,4,8"), ["1/4", "1/8"]],
    [lines("Cluster,Nodes (2026),Nodes (2027)|a,4,8"), ["1/4", "1/8"]],
    [lines("Cluster,Masters,Workers now,GPU workers now,Workers 2028,GPU workers 2028|a,3,4,1,8,2"), ["1/7", "1/8"]],
    [lines("Cluster,Nodes,Nodes|a,4,8"), ["1/4", "1/8"]],
    [lines("Cluster,Masters,Workers,of which GPU nodes|a,3,4,1"), ["1/7"]],
    [lines("Cluster,Nodes|a,3 masters + 9 nodes"), ["1/12"]]
  ])("is open in %j, and the printed flags settle it", async (source, totals) => {
    expect(await tryFlags(source)).toEqual(expect.arrayContaining(totals));
  });

  test.each([
    ["Nodes=6", 4, 25],
    ["Nodes=skip", 2, 13]
  ])("without a number is settled for the whole column by --cells %s", async (rule, clusters, machines) => {
    const text = lines("Cluster,Nodes|a,4|b,TBD|c,9|d,20-60");
    expect((await importFleet(text)).said).toContain('(--cells "Nodes:TBD=skip")');
    expect((await importFleet(text, "--cells", rule)).fleet).toMatchObject({clusters, machines});
  });

  test.each([
    ["Nodes=green", 'has no "green" in the column "Nodes". Use ready or not ready'],
    ["Nodes=2.5", "must be a whole number"],
    ["Nodes=sum,Boxes=3", 'has no heading for the rule "Boxes"'],
    ["Nodes", "must be HEADING=RULE pairs"]
  ])("rejects --cells %s", async (rule, problem) => {
    const text = `${readFileSync(finding("worded-counts.csv"), "utf8")}${rule.endsWith("5") ? "c4,Lisbon,TBD" : ""}`;
    expect(await importFleet(text, "--cells", rule)).toEqual({said: expect.stringContaining(problem)});
  });

  test('of "n/a" among numbers gets a note, whose advice works', async () => {
    expect((await importFleet(finding("na-masters.csv"))).said).toContain('in the column "Masters", read "n/a" as 0');
    expect((await importFleet(finding("na-masters.csv"), "--cells", "Masters=3")).fleet?.machines).toBe(36);
  });

  test.each([finding("false-count.csv"), lines("Cluster,Masters,Workers,Risk score,Fee (CHF)|a,3,4,2,0|b,3,9,4,90")])(
    "is not suspected in the scores and prices of %j",
    async (source) => {
      const {fleet, said} = await importFleet(source);
      expect([Boolean(fleet), said]).toEqual([true, expect.not.stringContaining('(--columns "')]);
    }
  );
});

describe("a later column", () => {
  const forecast = async (name: string, columns: string) => {
    const files = {"a.csv": readFileSync(finding(name), "utf8")};
    const flags = `--columns ${columns} --today 2027-01-04 --format json`;
    const {forecast: months} = JSON.parse((await commandLine(`grow a.csv ${flags}`, files)).output);
    return (date: string) => months.find((month: {date: string}) => month.date.startsWith(date));
  };

  test("is offered as a target, unless its date has passed", async () => {
    const {said} = await importFleet(finding("years.csv"), "--today", "2028-03-01");
    expect(said).toContain('left out "Workers 2027" and "Workers 2028"');
    expect(said).toMatch(/target\. By December 2028: 3 clusters and 57 machines \(--columns "Workers 2028=target"\)$/m);
  });

  test("of clusters gives each row its target at that date", async () => {
    const {input} = await importFleet(finding("retail.csv"), "--columns", "Stores FY28=target");
    expect(input?.profileGrowth?.map((entry) => entry.split(":")[1]).join()).toBe(
      "620,none,540,none,430,none,310,none"
    );

    const getMonth = await forecast("retail.csv", "StoresFY28=target");
    expect(getMonth("2028-11").clusters).toBeLessThan(1_906);
    for (const date of ["2028-12", "2029-12"]) expect(getMonth(date)).toMatchObject({clusters: 1_906, machines: 5_880});
  });

  test("is updated by a reimport into a saved plan", async () => {
    const list = readFileSync(finding("retail.csv"), "utf8");
    const saved = await commandLine("plan a.csv --columns StoresFY28=target --format scenario", {"a.csv": list});
    const files = {"a.csv": list.replace("620", "700").replace("1,900", "1,980"), "plan.json": saved.output};
    const {output} = await commandLine("plan a.csv --scenario plan.json --format scenario", files);
    const {to, profileGrowth} = JSON.parse(output);
    expect([to, profileGrowth.slice(0, 3).map((entry: string) => entry.split(":")[1])]).toEqual([
      1_986,
      ["700", "none", "540"]
    ]);
  });

  test("of workers gives the machines at each date", async () => {
    const getMonth = await forecast("years.csv", "Workers2027=target,Workers2028=target");
    expect(["2027-02", "2027-12", "2028-12"].map((date) => getMonth(date).machines)).toEqual([33, 43, 57]);
  });

  test("keeps the size of clusters whose nodes cover the row", async () => {
    const {said} = await importFleet(lines("Site,Clusters,Clusters 2040,Total nodes|a,2,4,20|b,3,,15"));
    expect(said).toContain("By December 2040: 7 clusters and 55 machines");
  });

  test.each(["TBD", ""])("does not stand in for today's count of %j", async (cell) => {
    const {said} = await importFleet(lines(`Cluster,Masters,Workers (actual),Workers 2040|a,3,${cell},8`));
    expect(said).toContain("row 2, column Workers (actual)");
  });

  test("needs a date", async () => {
    const text = lines("Cluster,Nodes,Planned nodes|a,4,8");
    expect((await importFleet(text)).said).toContain('left out "Planned nodes"');
    expect((await importFleet(text, "--columns", "Planned nodes=target")).said).toContain("cannot use");
  });
});

describe("the region", () => {
  test("is open if the heading and the cells disagree", async () => {
    const {fleet, said} = await importFleet(finding("business-area.csv"));
    expect([fleet, said]).toEqual([undefined, expect.stringContaining("could be the region")]);
    const answered = await importFleet(finding("business-area.csv"), ...(listFlags(said)[1] ?? []));
    expect(answered.fleet?.regions).toEqual({Boston: 2, Seattle: 1, Lisbon: 2});
  });

  test("is also open for --classes", async () => {
    const {scenario, said} = await importList("classes", finding("business-area.csv"));
    expect([scenario, said]).toEqual([undefined, expect.stringContaining('(--columns "Computer center=region")')]);
  });

  test.each([
    ["Cluster,Business area,Site,Nodes|a,Claims,Leeds,4|b,Billing,Oslo,4", ["Leeds", "Oslo"]],
    ["Cluster,Site,City,Nodes|a,Primary,Leeds,4|b,Standby,Leeds,4|c,Primary,Oslo,4", ["Leeds", "Oslo"]],
    ["Cluster,Region,City,Nodes|a,Ours,Leeds,4|b,Ours,York,4|c,Theirs,Oslo,4", ["Ours", "Theirs"]],
    ["Cluster,City,State,Nodes|a,Portland,ME,4|b,Portland,OR,4", ["Portland ME", "Portland OR"]]
  ])("of %j is ranked by its cells", async (text, regions) => {
    const {fleet, said} = await importFleet(lines(text));
    expect(Object.keys(fleet?.regions ?? {}), said).toEqual(regions);
  });

  test.each([
    [
      finding("city-state.csv"),
      ["Portland/ME/US", "Columbus/GA/US", "Birmingham/AL/US", "Manchester/NH/US", "Athens/GA/US"]
    ],
    [lines("Cluster,City,State,Nodes|a,Paris,Texas,4|b,London,Ontario,4"), ["Texas/US", "London/ON/CA"]],
    [
      lines("Cluster,City,State,Nodes|a,Perth,WA,4|b,Sydney,NSW,4|c,Brisbane,QLD,4"),
      ["Perth/AU", "Sydney/AU", "Brisbane/AU"]
    ],
    [lines("Cluster,City,State,Nodes|a,Athens,OK,4|b,Lisbon,OK,4|c,Oslo,OK,4"), ["Athens/GR", "Lisbon/PT", "Oslo/NO"]]
  ])("of %j is located by its city and state", async (source, places) => {
    const {input} = await importFleet(source);
    const found = input?.regionLocations?.map((entry) => entry.split("/").slice(2).join("/"));
    expect(found?.sort()).toEqual(places.sort());
  });
});

describe("a status", () => {
  const list = lines("Cluster,Status,Nodes|a,Live,4|b,Planned,9|c,Retired,5|d,Degraded,3|Total,,21");

  test("that may not be in service is open", async () => {
    expect(await tryFlags(list.replace("Degraded", "Live"))).toEqual(["3/16", "2/7"]);
    expect(await tryFlags(list.replace("Planned", "Live"))).toEqual(["3/16", "2/13"]);
    expect((await importList("classes", list)).said).toContain('(--cells "Status:Planned=skip")');
  });

  test.each([
    ["Status=all", 16],
    ["Status=degraded+live", 7]
  ])("is settled by --cells %s", async (rule, machines) => {
    const {fleet, said} = await importFleet(list, "--cells", rule);
    expect([fleet?.machines, said]).toEqual([machines, expect.not.stringContaining("total row gives")]);
  });

  test.each([
    ["Cluster,Upgrade status,Nodes|a,Done,4|b,Planned,9", 13],
    ["Cluster,Nodes,Notes|a,4,new disks|b,9,retired|c,5,ask Ann", 9],
    ["Cluster,Lifecycle,Nodes|a,Production,4|b,Non-production,9", 13],
    ["Cluster,Nodes,Deleted at|a,4,|b,9,2025-03-01|c,5,2099-01-01", 9]
  ])("in %j needs no answer", async (text, machines) => {
    expect((await importFleet(lines(text))).fleet?.machines).toBe(machines);
  });
});

describe("a mark in another cell", () => {
  test.each([
    "Cluster,Nodes|a,4|b (retired),9",
    "Cluster,Nodes|a,4|b_DECOM,9",
    "Cluster,Nodes|a,4|~~b~~,9",
    "Cluster,Nodes|a,4|b [planned],9",
    "Cluster,Nodes|a,4|b,9 (retired)",
    "Cluster,Site,Nodes|a,Leeds,4|b,York (closed),9",
    "Cluster,Nodes,Notes|a,4,|b,9,was retired in May",
    "Cluster,Nodes,State|a,4,|b,9,Decom"
  ])("leaves its row open in %j", async (text) => {
    expect(await tryFlags(lines(text))).toEqual(["2/13", "1/4"]);
  });

  test("leaves a row open if few have a date, and its own has passed", async () => {
    const text = lines("Cluster,Nodes,Retirement date|a,1,|b,9,2025-03-01|c,1,2099-01-01|d,1,|e,1,");
    expect(await tryFlags(text)).toEqual(["5/13", "4/4"]);
  });

  test("leaves a pool open", async () => {
    expect(await tryFlags(lines("Cluster,Pool,Nodes|a,x,4|a,y (deleted),9"))).toEqual(["1/16", "1/7"]);
  });

  test.each(["Cluster,Nodes|preview,4|enclosed,9", "Cluster,Nodes,Notes|a,4,|b,9,upgrade planned"])(
    "is not seen in %j",
    async (text) => {
      expect((await importFleet(lines(text))).fleet?.machines).toBe(13);
    }
  );

  test("is settled for the whole column by a rule", async () => {
    const {fleet} = await importFleet(lines("Cluster,Nodes|closed-loop-1,4|closed-loop-2,9"), "--cells", "Cluster=all");
    expect(fleet?.machines).toBe(13);
  });
});

describe("managed clusters", () => {
  test.each([
    [finding("managed.csv"), "aws", 25],
    [lines("Name,Service,Nodes|a,AKS,4|b,AKS,9"), "azure", 13],
    [lines("GKE clusters, March|Name,Region,Nodes|a,us-east4,4|b,europe-west4,9"), "gcp", 13],
    [lines("Cluster,Region,Control plane,Workers|a,us-east-2,managed,4|b,eu-north-1,managed,9"), "aws", 13]
  ])("in %j have only workers, on their provider", async (source, provider, workers) => {
    const {scenario, said} = await importList("classes", source);
    expect(scenario, said).toMatchObject({provider, machines: workers});
    expect((await importFleet(source)).fleet?.workers).toBe(workers);
  });

  test("leave the provider to a flag", async () => {
    const {scenario} = await importList("classes", finding("managed.csv"), "--provider", "vsphere");
    expect(scenario).toMatchObject({provider: "vsphere", regionProviders: []});
  });

  test.each(["EKS Anywhere cluster,Site,Nodes|a,Leeds,9", "Cluster,Site,Nodes|aks-store,Leeds,9"])(
    "are not assumed in %j",
    async (text) => {
      const {scenario} = await importList("classes", lines(text));
      expect(scenario).toMatchObject({provider: "nutanix", classes: [{controlPlaneMachines: 3}]});
    }
  );
});

describe("a refusal", () => {
  test("follows the columns and the notes that led to it", async () => {
    const {said} = await importFleet(lines("Cluster,Owner,Nodes|a,Ann,4|b,Bo,many|c,Cy,5|Total,,9"));
    expect(said).toMatch(/Cluster=name, Nodes=machines.*ignored columns: "Owner".*it is a total.*row 3, column Nodes/s);
  });

  test("of Rancher's Systems Summary gives the kubectl command", async () => {
    for (const {said} of [
      await importFleet(finding("rancher-summary.txt")),
      await importList("classes", finding("rancher-summary.txt"))
    ])
      expect(said.split("\n").at(-1)).toContain(CAPI_LIST_CLUSTERS_COMMAND);
  });
});
