// Checks answers that hold only for particular plans, which the drawn fleets rarely produce.

import {readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {judgeUserDisk} from "../../src/lib/analyses/bom/disk-verdict.js";
import {describeRequestedDecision} from "../../src/lib/analyses/compare/decision.js";
import {describeFailureTolerance, findWorstFailure} from "../../src/lib/analyses/failure/messages.js";
import {buildGrowthTimeline} from "../../src/lib/analyses/growth/growth-path.js";
import {
  buildForecastHeadline,
  describeCapacity,
  describeSupportedFleet
} from "../../src/lib/analyses/growth/headline.js";
import {describeNextOrder} from "../../src/lib/analyses/growth/next-order.js";
import {getRunway} from "../../src/lib/analyses/growth/runway.js";
import {editPools, lockHardware} from "../../src/lib/analyses/hardware/edits.js";
import {listPoolRows} from "../../src/lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import type {BomPlan} from "../../src/lib/model/plan/bom-plan.js";
import {listFioMisses, parseFioResults} from "../../src/operations/health-check/fio.js";
import type {reportDesigns} from "../support/designs.js";
import {reference, verify} from "../support/library.js";
import {type OpenPlan, openPlan} from "./user.js";

const TODAY = "2026-12-31";
const example = openPlan(initialExampleScenario, TODAY);

test("the site and the CLI both fail a 4 ms disk with 380 sequential IOPS", async () => {
  const text = readFileSync("test/fixtures/fio-4ms.json", "utf8");
  const listMisses = (bomPlan: BomPlan) => listFioMisses(parseFioResults(text), bomPlan, verify());
  const disk = {latencyMs: 4, measurements: reference.etcdDiskLatency, listMisses};
  const {over} = await example.run("verify --fio fio.json", {"fio.json": text});

  expect(over).toMatch(/380.*500/);
  expect(judgeUserDisk(disk, example.bom(), example.catalog).plan).toEqual({
    passes: false,
    text: expect.stringContaining(over.replace("targets missed: ", ""))
  });
});

test("the guide's next order starts with the VMs of its BOM", () => {
  const guide = example.change({basis: "guide"});
  const vms = guide.bom().ordered.provisioned?.totals.instances.plan;
  expect(describeNextOrder(guide.forecast())).toMatch(new RegExp(`^Order ${vms} VMs now`));
});

test("the growth path adds management clusters within the year before it enters their area of the map", async () => {
  const growing = example.change({growthPercent: 30});
  const path = await growing.ask("path");
  const cells = await growing.ask(
    "fleets",
    path.map(({clusters, machines}) => ({clusters, machines})),
    false
  );
  // At 30% a year, 45,000 machines pass 3 × 26,000 after 25.2 months.
  const entry = cells.findIndex(({managementClusters}) => managementClusters > 3);
  expect(entry).toBe(26);

  const added = buildGrowthTimeline(path).find(({managementClusters}) => managementClusters > 3);
  expect(path.slice(entry - 12, entry + 1).map(({date}) => date)).toContain(added?.date);
});

test("the RTO is judged on the first order's hardware, as the layout table's failover column is", async () => {
  const regions = ["Frankfurt", "Dublin"].map((name) => ({name, share: 0.5}));
  const fleet = {clusters: 140, machines: 3_100, regions, provider: "vsphere", hosts: "new", horizon: 12} as const;
  const plan = openPlan({...fleet, sizedFor: "first-order", rtoMinutes: 60}, "2026-12-31");
  const regional = (await plan.ask("options", "short")).rows.find(({name}) => name === "Regional with failover");
  expect([regional?.clusterFailure.isCovered, regional?.meetsRequirements]).toEqual([true, true]);
});

describe("a hospital's six hosts", () => {
  const ownHosts = {hosts: 6, cores: 32, memoryGiB: 512, usedPercent: 50};
  const fleet = {clusters: 90, machines: 1_820, growthPercent: 30, provider: "vsphere"} as const;
  const hospital = openPlan({...fleet, ownHosts, sizedFor: "first-order"}, TODAY);

  test("run out in the month for which the action plan orders a host", () => {
    const forecast = hospital.resize(840).forecast();
    const host = forecast.orders.find(({kind}) => kind === "server");
    expect(host?.neededBy).toBe("2028-08-01");
    expect(buildForecastHeadline(forecast).heading).toMatch(/1 more (host|server) in August 2028/);
  });

  test("support fewer clusters only with the second management cluster", () => {
    const forecast = hospital.resize(1_093).forecast();
    expect(describeSupportedFleet(forecast)).toMatch(/ with 2 management clusters\.$/);
    for (const text of [describeCapacity(forecast), buildForecastHeadline(forecast).lead])
      expect(text).toMatch(/Capacity: [\d,]+ clusters with 2 management clusters,/);
  });
});

describe("an approved plan on four servers", async () => {
  // With NKP's own load, this fleet would get five smaller servers.
  const unloaded = {tenants: {nkp: 0}, overrides: {"rule/node-pods": 110}};
  const plan = openPlan({...unloaded, clusters: 260, hosts: "new", sizedFor: "first-order"}, TODAY);
  const saved = (await plan.run("plan --format json")).output;
  const approved = plan.change({approved: JSON.parse(saved).approval});
  const ahead = approved.change({clusters: 520, machines: 5_200});

  test("fails its check if a renamed region orders them again", async () => {
    const check = (name: string) =>
      plan
        .change({regions: [{name, share: 1}]})
        .run("plan --format scenario --approved approved.json --fail-on hard", {"approved.json": saved});
    expect((await check("region-1")).over).toBe("");
    expect((await check("dc1")).over).toMatch(/4 servers in region-1.*Order 4 servers now/);
  });

  test("has a server due now in the next order, the purchase list and the memo", async () => {
    const {output} = await ahead.run("bom --table purchases --format csv");
    expect(describeNextOrder(ahead.forecast())).toMatch(/^Order 1 server now/);
    expect(output).toMatch(/"Total of the next order, due now",+[1-9]/);
    expect(output).not.toContain("Total to order now");
    expect(describeRequestedDecision(ahead.forecast(), false)).toMatch(/Approve an addition.*order 1 server/);
  });

  test("lists that server in the table of servers, at the price of its parts", async () => {
    // $4,000 + 32 cores × $85 + 256 GiB × $35 + 3.84 TB × $750. The 520 clusters pass the capacity of 528 in February.
    const {output} = await ahead.run("plan --format table");
    expect(output).toMatch(/^Server for growth +region-1 +servers +1 +\$18,560 +\$18,560 in February 2027$/m);
  });

  test("does not call that server the spare", async () => {
    const {output} = await ahead.run("bom --table purchases --format csv");
    expect(csvParse(output.slice(1)).findLast(({Item}) => Item === "Server")?.Notes).toBe(
      "Estimated price as of August 2026"
    );
  });
});

test.each([
  [7_000, "$7,000 under"],
  [-250, "$250 over"]
])("the memo compares a TCO with a total budget that differs by %i", (difference, text) => {
  const totalBudget = Math.round(example.forecast().money?.tco ?? 0) + difference;
  expect(describeRequestedDecision(example.change({totalBudget}).forecast(), false)).toContain(`The plan is ${text}`);
});

describe("an insurer's two data centers", () => {
  const regions = ["DC1", "DC2"].map((name) => ({name, share: 0.5}));
  const fleet = {clusters: 700, regions, provider: "vsphere", centraliseMetrics: true, hosts: "new"} as const;
  const plan = openPlan({...fleet, survive: "management-cluster", sizedFor: "first-order"}, TODAY);

  test("keep their approved capacity once the fleet exceeds it", async () => {
    const approved = plan.change({approved: JSON.parse((await plan.run("plan --format json")).output).approval});
    const getCapacity = (opened: OpenPlan) => getRunway(opened.forecast()).initial.within().clusters;
    const capacity = getCapacity(approved);
    expect(capacity).toBeGreaterThanOrEqual(840);
    expect(getCapacity(approved.resize(capacity + 1))).toBe(capacity);
  });

  test("do not claim to survive a region whose recovery needs more hardware", async () => {
    const {failure} = JSON.parse((await plan.run("plan --format json --details")).output);
    expect(describeFailureTolerance(failure, plan.catalog)).toContain(
      "a region fails, recovery requires more hardware"
    );
  });
});

describe("a hosting provider's control planes on Hetzner", () => {
  const fleet = {clusters: 900, provider: "hetzner", hostedControlPlanes: "kamaji"} as const;
  const plan = openPlan({...fleet, currency: {EUR: 0.92}}, TODAY);

  test("cost no more than the plain plan once an unmet requirement is dropped", async () => {
    const {advice} = await plan.change({survive: "management-cluster"}).ask("options", "short");
    expect(advice?.relaxations.map(({tco}) => tco)).toEqual([plan.forecast().money?.tco]);
  });

  test("get no failover design, because none would survive", async () => {
    const {designs}: ReturnType<typeof reportDesigns> = JSON.parse((await plan.run("designs --format json")).output);
    expect(designs).toMatchObject([{failoverReserve: "none", meetsRequirements: true}]);
  });

  test("are not the lowest-cost design if another costs slightly less", async () => {
    const one = plan.resize(830);
    const two = one.change({minManagementClusters: 2});
    const saving = 1 - Number(one.forecast().money?.tco) / Number(two.forecast().money?.tco);
    expect(saving).toBeGreaterThan(0);
    expect(saving).toBeLessThan(0.05);

    const {headline, designs}: ReturnType<typeof reportDesigns> = JSON.parse(
      (await two.run("designs --format json")).output
    );
    expect(headline).toBe("No other design is better in every way");
    expect(designs.find(({isLowestCost}) => isLowestCost)?.tco).toBe(one.forecast().money?.tco);
  });

  test("state the load balancers in the BOM row that pays for them", async () => {
    const readRow = async (changes: ScenarioInput) => {
      const {output} = await plan.change(changes).run("bom --format csv");
      return csvParse(output.slice(1)).find(({Tier}) => Tier === "Hosted control planes") ?? {};
    };
    const [own, shared] = [await readRow({}), await readRow({hostedFigures: {balancers: 0}})];
    const stated = Number(/€([\d,]+)/.exec(own.Notes ?? "")?.[1]?.replaceAll(",", ""));
    expect(Math.abs(Number(own["Monthly (EUR)"]) - Number(shared["Monthly (EUR)"]) - stated)).toBeLessThan(20);
  });

  test("have one TCO, in euros, in the forecast's report", async () => {
    const {output, lines} = await plan.run("grow --details");
    const amounts = Array.from((output || lines.join("")).matchAll(/^ *3-year TCO +(\S+)/gm), ([, amount]) => amount);
    const tco = Math.round(0.92 * Number(plan.forecast().money?.tco)).toLocaleString("en-US");
    expect(amounts).toEqual([`€${tco}`, `€${tco}`]);
  });
});

test("the failure summary gives the shortfall of a zone failure, until the plan has a reserve for it", async () => {
  const plan = openPlan({clusters: 600}, TODAY);
  const summarize = async (changes: ScenarioInput) => {
    const {failure} = JSON.parse((await plan.change(changes).run("plan --format json --details")).output);
    return {
      text: describeFailureTolerance(failure, plan.catalog),
      vcpu: findWorstFailure(failure, "site").missing.vcpu
    };
  };
  const {text, vcpu} = await summarize({});
  expect(text).toContain(`If a zone fails, management continues with a shortfall of ${vcpu} vCPU`);
  expect((await summarize({survive: "zone"})).text).toContain("If a zone fails, the remaining hardware can manage");
});

test("a BOM for today orders all of its servers, although next year's VMs pack onto fewer", () => {
  // Next year's workers have twice the memory, so there are fewer, and these servers run out of CPU first.
  const fleet = {clusters: 850, machines: 12_750, provider: "vsphere", hosts: "new", sizedFor: "today"} as const;
  const plan = openPlan({...fleet, server: ["10x512:7.68TB"]}, TODAY);
  const {money, periods} = plan.forecast();
  const listed = plan.bom().ordered.cost?.hosts[0]?.hosts.plan ?? 0;
  expect(periods[0].plan.cost?.hosts[0]?.hosts.plan).toBeLessThan(listed);
  expect([money?.servers, money?.alreadyPaid]).toEqual([listed, undefined]);
});

test.each<ScenarioInput>([{to: 200}, {mode: "milestones", milestones: [{date: "2028-01-01", clusters: 200}]}])(
  "a budget covers a fleet that does not have to shrink to %j",
  async (growth) => {
    const fleet = {clusters: 100, provider: "aws", totalBudget: 80_000} as const;
    const plan = openPlan({...fleet, ...growth}, TODAY);
    const covered = (await plan.ask("budgetClusters")) ?? 0;
    const steady = openPlan({...fleet, growthPercent: 0}, TODAY);
    const fits = (opened: OpenPlan) => Number(opened.forecast().money?.tco) <= fleet.totalBudget;

    expect(covered).toBeGreaterThan(200);
    expect([plan.resize(covered), steady.resize(covered), steady.resize(covered + 1)].map(fits)).toEqual([
      true,
      true,
      false
    ]);
  }
);

describe("a standby that is larger than the other management cluster in its region", () => {
  const regions = [
    {name: "eu", share: 0.2},
    {name: "us", share: 0.8}
  ];
  const fleet = {clusters: 800, regions, layout: "regional", failoverReserve: "standby"} as const;
  const plan = openPlan(fleet, TODAY);
  const countWorkers = ({bom}: OpenPlan) =>
    bom().ordered.bill.flatMap(({role, nodes}) => (role === "platform" ? nodes.plan : []));

  test("keeps its pools when the plan is locked", async () => {
    const [eu = 0, , us] = countWorkers(plan);
    const locked = plan.change(lockHardware(plan.bom(), plan.catalog));

    expect(us).toBeGreaterThan(eu);
    expect(countWorkers(locked)).toEqual([eu, us, us]);
    expect((await locked.run("plan --fail-on hard")).over).toBe("");
  });

  test("follows the choice for its region until it has its own", () => {
    const chosen = plan.change({pools: ["platform=20", "platform@eu=15"]});
    const {ordered} = chosen.bom();
    const edits = listPoolRows(ordered, plan.catalog)
      .filter(({id}) => id === "mc2-platform")
      .map((row) => [row, {count: 18}] as const);

    expect(countWorkers(chosen)).toEqual([15, 15, 20]);
    expect(countWorkers(plan.change({pools: editPools(ordered, plan.catalog, edits)}))).toEqual([15, 18, 20]);
  });
});

test("the guide's sizing warns if its nodes cannot hold the fleet's metrics", async () => {
  const plan = openPlan({clusters: 500, basis: "guide", centraliseMetrics: true}, TODAY);
  const warns = async ({run}: OpenPlan) => (await run("plan --format table")).output.includes("[guide-below-demand]");

  expect([await warns(plan), await warns(plan.change({metricsFilter: "all"}))]).toEqual([false, true]);
});

test.each([5, 60])("the larger of both sizing methods has disks for the volumes of %i clusters", (clusters) => {
  const plan = openPlan({clusters, basis: "larger", centraliseMetrics: true}, TODAY);
  const locked = plan.change(lockHardware(plan.bom(), plan.catalog));

  expect(locked.bom().ordered.evaluation.violations.pools).toEqual([]);
});
