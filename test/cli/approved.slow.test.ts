// Reopens saved plans with --approved.

import {readFileSync} from "node:fs";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {readApprovedFile} from "../../src/cli/approved.js";
import type {Approval} from "../../src/lib/inputs/scenario/approval.js";
import {cliFiles, commandLine, commandOutput} from "../support/cli-files.js";
import {catalog} from "../support/library.js";

const readLines = (name: string) => readFileSync(`test/released/${name}.jsonl`, "utf8").trim().split("\n");

// Release 0.4.0 wrote these on 2026-12-29. Their load, limit and failure sections are left out.
const [servers = "", reservation = "", aws = "", environments = "", running = ""] = readLines("plans-0.4.0");

const TODAY = "--today 2026-12-29";
const run = (line: string, saved: string, others = {}) =>
  commandLine(`${line} --approved saved.json ${TODAY}`, {"saved.json": saved, ...others});
const reopen = async (flags: string, saved: string, others = {}) =>
  JSON.parse((await run(`plan ${flags}`, saved, others)).output);

async function importPlan(saved: string): Promise<Approval> {
  const {approve} = await readApprovedFile("saved.json", catalog, cliFiles({read: () => saved}), "2026-12-29");
  return approve({}).approved as Approval;
}

describe("a plan from release 0.4.0", () => {
  test("keeps its own servers, prices, forecast and TCO", async () => {
    const {date, start, clusters, tco, order, design} = await importPlan(servers);
    expect({start, tco, months: clusters.length, last: clusters.at(-1)}).toEqual({
      start: "2027-04-01",
      tco: 154_316.99,
      months: 37,
      last: 686
    });
    expect(date).toBe("2026-12-29");
    expect(order).toMatchObject([{name: "Server", quantity: 9, upfront: 72_000}]);
    expect(design.hosts).toEqual([{kind: "servers", region: "region-1", model: "16-cores", count: 9, withDrives: 0}]);
    expect(design.clusters[0]?.pools.map(({count}) => count)).toEqual([3, 4, 4]);
  });

  test("keeps the reservation for growth that its action plan states", async () => {
    const {design} = await importPlan(reservation);
    expect(design.hosts).toMatchObject([{kind: "reserved", vcpu: 102, memoryGiB: 600, diskGiB: 4_330, objectTB: 7.9}]);
  });

  test("keeps its environments, canary, hard drives and one-time costs", async () => {
    const {design, order} = await importPlan(environments);
    expect(design.clusters.map(({environment, region}) => `${environment} ${region}`)).toEqual([
      "prod a",
      "prod b",
      "dev a",
      "dev b",
      "canary a"
    ]);
    expect(design.hosts).toMatchObject([
      {count: 9, withDrives: 3},
      {count: 7, withDrives: 0}
    ]);
    expect(sum(order, ({upfront}) => upfront)).toBe(198_436);
  });

  test("keeps its commitments, and says that it has no forecast", async () => {
    const {output, said} = await run("plan", aws);
    const {design} = JSON.parse(output).scenario.approved as Approval;
    const paid = sum(design.prepaid, ({units, upfrontPerUnit}) => units * upfrontPerUnit);
    expect(paid).toBeCloseTo(JSON.parse(aws).cost.upfront.plan, 2);
    expect(said.join()).toContain("has no forecast");
  });

  test("keeps its running nodes instead of its BOM", async () => {
    const {design, order} = await importPlan(running);
    expect(design.clusters[0]?.pools).toMatchObject([
      {count: 3, vcpu: 16},
      {count: 8, vcpu: 16}
    ]);
    expect(order).toEqual([]);
    expect((await reopen("--clusters 400", running)).approval.order).toEqual([]);
  });

  test("counts servers that were ordered for growth", async () => {
    const saved = JSON.parse(servers);
    Object.assign(saved.outlook.money, {servers: 11, atStart: 88_000});
    expect((await importPlan(JSON.stringify(saved))).order).toMatchObject([{quantity: 11, upfront: 88_000}]);
  });

  test.each(readLines("plan-2").map((line, index) => [index, line] as const))(
    "opens earlier plan %i too",
    async (_, saved) => {
      expect((await importPlan(saved)).design.clusters).not.toEqual([]);
    }
  );
});

describe("today's plan", () => {
  const FLEET =
    "--clusters 250 --hosts new --centralize-metrics true --series-estimate openshift --clusters-percent 30";
  const save = (flags = FLEET) => commandOutput(`plan ${flags} ${TODAY}`);

  test("orders nothing when it is reopened, and keeps its TCO", async () => {
    const saved = await save();
    const {summary, purchases, approval} = await reopen("", saved);
    expect(approval.order).toEqual([]);
    expect([summary.upfrontUsd, sum(purchases, (row: {upfrontUsd: number}) => row.upfrontUsd)]).toEqual([0, 0]);
    expect(summary.tcoUsd).toBeCloseTo(JSON.parse(saved).summary.tcoUsd, 0);
    expect((await run("plan --fail-on hard", saved)).over).toBe("");
    expect((await run("grow --fail-on hard", saved)).over).toBe("");
  });

  test("keeps a chosen instance type, even without growth settings", async () => {
    const saved = await save("--clusters 300 --provider aws --pool control-plane=3:m6i.2xlarge");
    expect((await run("plan --fail-on hard", saved)).over).toBe("");
  });

  const SMALL_NODES =
    "--existing-nodes controlPlanes:3,controlPlaneVcpu:2,controlPlaneGiB:8,workers:2,workerVcpu:4,workerGiB:8";

  test("gives way to nodes that are entered later", async () => {
    const saved = await save("--clusters 150 --growth-percent 20");
    expect((await run(`plan --fail-on hard ${SMALL_NODES}`, saved)).over).toContain("too small");
  });

  test.each(["", " --growth-percent 20"])("keeps the resize of its own nodes%s", async (growth) => {
    const saved = await save(`--clusters 150 ${SMALL_NODES}${growth}`);
    const {output, over} = await run("plan --fail-on hard", saved);
    const {scenario, approval} = JSON.parse(output);
    expect(scenario.approved.order).toContainEqual(expect.objectContaining({name: "Worker node"}));
    expect([approval.order, over]).toEqual([[], ""]);
  });

  test("supplies the settings unless --scenario does", async () => {
    const saved = await save();
    expect((await reopen("--clusters 320", saved)).scenario).toMatchObject({clusters: 320, hosts: "new"});
    const {scenario} = await reopen("--scenario fleet.json", saved, {"fleet.json": '{"clusters": 90}'});
    expect(scenario).toMatchObject({clusters: 90, hosts: "existing", approved: JSON.parse(saved).approval});
  });

  test("fails --fail-on once its hardware is outgrown, until the addition is approved", async () => {
    const saved = await save();
    const {output, over} = await run("plan --clusters 700 --fail-on hard", saved);
    expect(over).toMatch(/approved hardware is too small for 700 clusters \(Order \d+ servers now/);
    expect((await run("grow --clusters 700 --fail-on soft", saved)).over).toContain("approved");
    expect((await run("plan --clusters 700 --fail-on quota", saved)).over).toContain("approved");
    expect((await run("plan --fail-on hard", output)).over).toBe("");
  });

  test("is read from a scenario file, with the user's corrections", async () => {
    const {approval} = JSON.parse(await save());
    const owned = {...approval.design, hosts: [{...approval.design.hosts[0], count: 3}]};
    const {scenario} = await reopen("", JSON.stringify({clusters: 250, hosts: "new", approved: approval, owned}));
    expect(scenario).toMatchObject({approved: approval, owned});
  });
});

describe("an earlier plan without a forecast", () => {
  const saved = JSON.stringify({...JSON.parse(aws), date: "2026-12-31"});
  const report = async (file: string) => {
    const line = "plan --approved saved.json --today 2028-06-15 --format table";
    return (await commandOutput(line, {"saved.json": file})).replace(/\s+/g, " ");
  };

  test("keeps the day on which it was saved", async () => {
    expect(await report(saved)).toContain("approved on December 31, 2026");
  });

  test("claims no approval or delivery date if it records none", async () => {
    const text = await report(aws);
    expect(text).toContain("approved on an unknown date");
    expect(text).not.toMatch(/June 15, 2028|approved for delivery/);
  });

  test("is rejected if its date is invalid", async () => {
    const file = JSON.stringify({...JSON.parse(saved), date: "2026-02-30"});
    await expect(report(file)).rejects.toThrow("is a plan without a valid date");
  });
});

test.each([
  ['{"clusters": 300}', /^--approved saved\.json: has no approved plan/],
  ["{", /^--approved saved\.json: /],
  [JSON.stringify({...JSON.parse(aws), bill: [{}]}), /^--approved saved\.json: is a plan without a valid bill\.0\.id/],
  [JSON.stringify({...JSON.parse(aws), approval: {date: "soon"}}), /must have a date such as/]
])("rejects file %#, and says why", async (saved, message) => {
  await expect(run("plan", saved)).rejects.toThrow(message);
});
