import fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explainPlanOrFailureValue, analyzeFailures} from "../../../src/lib/failure/failure.js";
import {
  describeRedundancyGap,
  formatFailureSummary,
  describeFailureTolerance,
  findWorstFailure
} from "../../../src/lib/failure/messages.js";
import type {BillLine} from "../../../src/lib/model/bill.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {estimateRollout} from "../../../src/lib/rollout/rollout.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog, pricedCatalog} from "../../library.js";
import {aws} from "../../priced.js";
import {tries} from "../../tries.js";
import {placed, regionsNamed} from "../layout/fleets.js";

/** The fleet of faults A7 and A9: two equal regions with the prices of one. */
const two: ScenarioInput = {clusters: 140, machines: 3_100, priceBook: "aws", basis: "guide", regions: regionsNamed(2)};

const failing = (input: ScenarioInput, by = catalog) => {
  const planned = plan(input, by);
  return {planned, ...analyzeFailures(planned, by)};
};
const rowsOf = (input: ScenarioInput, by = catalog) =>
  failing(input, by).rows.map(({scope, id, down, unmanaged, outcome, survived}) => [
    scope,
    id,
    down.clusters,
    unmanaged.clusters,
    outcome,
    survived
  ]);

test("failureOf(plan) tells clusters that go down with a region from those that lose their manager", () => {
  expect(rowsOf({...two, layout: "single"})).toEqual([
    ["site", "r1", 0, 0, "goes-on", true],
    ["management-cluster", "mc1", 0, 140, "restored", false],
    ["region", "r1", 70, 70, "restored", false],
    ["region", "r2", 70, 0, "goes-on", true]
  ]);
  expect(rowsOf({...two, layout: "regional"})).toEqual([
    ["site", "r1", 0, 0, "goes-on", true],
    ["management-cluster", "mc1", 0, 70, "taken-over-with-more", false],
    ["region", "r1", 70, 0, "taken-over-with-more", true],
    ["region", "r2", 70, 0, "taken-over-with-more", true]
  ]);
});

test("failureOf(plan) prices the same hardware the same in equal regions, with the layer above them", () => {
  const {rows, planned} = failing({...two, layout: "regional"}, aws);
  const [first, second] = rows.filter(({scope}) => scope === "region");
  expect(planned.bill.some(({role}) => role === "fleet-control-plane")).toBe(true);
  expect(first?.missing).toEqual(second?.missing);
  expect(first?.missing.month).toBeGreaterThan(0);
});

test("failureOf(plan) buys what is missing where the others stand, and says so where prices differ", () => {
  const regions = ["us-east", "eu-west"].map((name) => ({name, share: 0.5}));
  const {rows} = failing({...two, regions, layout: "regional"}, aws);
  const [manager, east, west] = rows.filter(({scope}) => scope !== "site");
  expect([manager?.id, east?.id, west?.id]).toEqual(["mc1", "us-east", "eu-west"]);
  expect(manager?.missing).toEqual(east?.missing); // mc1 stands in us-east: either way the one in eu-west takes over
  expect(west?.missing.vcpu).toBe(east?.missing.vcpu);
  expect(east?.message).toMatch(/more hardware in eu-west-1: /);
  expect(west?.message).toMatch(/more hardware in us-east-1: /);
  const usd = (region: string) =>
    aws.prices?.instances.find(({id}) => id === `aws/${region}/m6a.4xlarge/on-demand`)?.usd ?? Number.NaN;
  expect((east?.missing.month ?? 0) / (west?.missing.month ?? 0)).toBeCloseTo(usd("eu-west-1") / usd("us-east-1"), 2);
});

test("failureOf(plan) lacks what the plan of two regions needs beyond the two that are left", () => {
  const fleet = {clusters: 1_500, layout: "regional", fleetController: true} as const;
  const {rows, planned} = failing({...fleet, regions: regionsNamed(3)});
  const regions = ["r1", "r3"].map((name) => ({name, share: 0.5}));
  const after = plan({...fleet, regions, managementClusters: 2}, catalog);
  const left = planned.bill.filter(({region}) => region !== "r2");
  const lacking = rows.find(({scope, id}) => scope === "region" && id === "r2")?.missing.byRole ?? [];
  expect(lacking.length).toBeGreaterThan(3);
  for (const {role, nodes, vcpu} of lacking) {
    const sum = (bill: readonly BillLine[], of: (line: BillLine) => number) =>
      bill.filter((line) => line.role === role).reduce((total, line) => total + of(line), 0);
    const beyond = (of: (line: BillLine) => number) => Math.max(0, sum(after.bill, of) - sum(left, of));
    expect([nodes, vcpu]).toEqual([beyond((line) => line.nodes.plan), beyond((line) => line.total.vcpu.plan)]);
  }
});

test("failureOf(plan) of one management cluster needs the whole of it elsewhere, and the time to build it", () => {
  const {rows, planned} = failing({clusters: 300, priceBook: "aws"}, aws);
  const region = rows.find(({scope}) => scope === "region");
  expect(region?.missing.vcpu).toBe(planned.bought?.totals.vcpu.plan);
  expect(region?.down.clusters).toBe(300);
  const lost = rows.find(({scope}) => scope === "management-cluster");
  expect(lost?.recoveryMinutes.likely).toBeGreaterThan(40);
  expect(lost?.message).toMatchInlineSnapshot(
    `"If management cluster mc1 in region-1 fails, 300 workload clusters keep running, unmanaged (RTO: 1.6 h). No management cluster is available for failover. Build a new one and restore it from a backup."`
  );
});

// Measured: the managers took 1,000 clusters of 8 machines over in 591 s.
test("failureOf(plan) counts the time in which the managers take restored clusters over", () => {
  const constants = catalog.constants.map((row) =>
    row.id.startsWith("takeover-") ? {...row, low: 0, likely: 0} : row
  );
  const [counted = 0, left = 0] = [catalog, {...catalog, constants}].map(
    (tables) =>
      findWorstFailure(failing({clusters: 1_000, machines: 8_000}, tables), "management-cluster").recoveryMinutes.likely
  );
  expect((counted - left) / (591 / 60)).toSatisfy((ratio: number) => ratio > 0.85 && ratio < 1.15);
});

test("failureOf(plan) takes clusters with one control-plane machine down with its site, a third of them", () => {
  const site = (input: ScenarioInput) => findWorstFailure(failing(input), "site");
  expect(site({clusters: 300, controlPlaneMachines: 1}).down).toEqual({clusters: 100, machines: 2_000});
  expect(site({clusters: 300}).down).toEqual({clusters: 0, machines: 2_000});
  const classes = [
    {name: "edge", clusters: 60, controlPlaneMachines: 1, workers: 2, machineDeployments: 1},
    {name: "core", clusters: 40, controlPlaneMachines: 3, workers: 9, machineDeployments: 1}
  ];
  expect(site({classes}).down.clusters).toBe(20);
});

test("failureOf(plan) takes hosted control planes down with the management cluster that they run on", () => {
  const hosted = {controlPlaneMachines: 0, hostedControlPlanes: "hypershift"} as const;
  const two = {clusters: 200, machines: 4_000, regions: regionsNamed(2), layout: "single"} as const;
  expect(rowsOf({...two, ...hosted}).slice(1)).toEqual([
    ["management-cluster", "mc1", 200, 0, "restored", false],
    ["region", "r1", 200, 0, "restored", false],
    ["region", "r2", 100, 0, "goes-on", true]
  ]);
  expect(rowsOf({...two, ...hosted, hostedControlPlanes: "managed"})[1]?.slice(2, 4)).toEqual([0, 200]);
  const {rows} = failing({...two, ...hosted, layout: "regional"});
  const lost = rows.find(({scope}) => scope === "management-cluster");
  expect([lost?.survived, lost?.rebuildHours]).toEqual([false, 0]);
  expect(lost?.recoveryMinutes.likely).toBeGreaterThan(0);
  expect(lost?.message).toContain("100 workload clusters go down. Hosted control planes go down");
  const classes = [
    {name: "hosted", clusters: 60, controlPlaneMachines: 0, workers: 2, machineDeployments: 1},
    {name: "own", clusters: 40, controlPlaneMachines: 3, workers: 9, machineDeployments: 1}
  ];
  expect(rowsOf({classes, hostedControlPlanes: "kkp"})[1]?.slice(2, 4)).toEqual([60, 40]);
});

test("failureOf(plan) makes machines anew at the pace of the rollout, each management cluster its own", () => {
  const fleet = {clusters: 900, machines: 14_000, platform: "cluster-api"} as const;
  const {rows, planned} = failing({...fleet, provider: "vsphere", prismCreateSeconds: 60});
  const hours = (scope: string) => rows.find((row) => row.scope === scope)?.rebuildHours;
  expect(planned.management.clusters).toBe(2);
  expect(hours("region")).toBeCloseTo(estimateRollout(planned, catalog).provisioning.hours, 9); // 7,000 min of 10 at once
  expect(hours("region")).toBeCloseTo(14_000 / (2 * 10 * 60), 9);
  expect(hours("site")).toBeCloseTo(4_667 / (2 * 10 * 60), 9);
  const {substituted, terms} = explainPlanOrFailureValue(planned, catalog, "failure.worst.region.rebuildHours");
  expect([substituted, terms?.[2]?.label, terms?.[2]?.substituted]).toEqual([
    "14000 × 60 / (20 × 3,600)",
    "Provisioning concurrency across 2 management clusters",
    "2 × 10"
  ]);
});

test("failureOf(plan) says which hard limit stands against taking over", () => {
  const {rows} = failing({
    clusters: 20_000,
    machines: 400_000,
    regions: regionsNamed(2),
    layout: "regional",
    managementClusters: 2,
    basis: "guide"
  });
  const worst = findWorstFailure({rows}, "region");
  expect(worst.outcome).toBe("beyond-limits");
  expect(worst.message).toMatch(/cannot manage the rebuilt clusters without exceeding a hard limit: .*; the limit is/);
});

test("servers of one's own that have room spare a purchase, but not those of the region that is lost", async () => {
  const {rows, planned} = failing(
    {clusters: 60, machines: 1_200, platform: "cluster-api", hosts: "new"},
    await pricedCatalog("onprem")
  );
  const missing = rows.map(({scope, missing}) => [scope, missing.month]);
  expect(missing).toEqual([
    ["site", 0],
    ["management-cluster", 0],
    ["region", planned.cost?.month.plan]
  ]);
});

test("failureOf(plan) tells clusters to take over from those that are managed once they are made anew", () => {
  const [, manager, region] = failing({...two, layout: "regional"}).rows.map(({message}) => message);
  expect(manager).toMatch(/keep running, unmanaged .* Failover requires a backup and more hardware: 7 nodes/);
  expect(region).toMatch(
    /the other 70 remain managed\. The fleet controller is down .* To manage the rebuilt clusters, the rest of the management plane needs more hardware: 7 /
  );
});

test("failureOf(plan) of any fleet adds up: nobody is down and unmanaged at once, and nothing is negative or NaN", () => {
  fc.assert(
    fc.property(placed, (input) => {
      const {rows, planned} = failing(input);
      const {clusters, regions, hostedControlPlanes} = planned.scenario;
      const lost = rows.filter(({scope}) => scope === "region");
      expect(lost.map(({id}) => id)).toEqual(regions.map(({name}) => name));
      const down = lost.reduce((sum, {down}) => sum + down.clusters, 0);
      if (hostedControlPlanes === "managed") expect(down).toBe(clusters);
      else expect(down).toBeGreaterThanOrEqual(clusters); // a hosted one goes down with its own region or its manager's
      for (const row of rows) {
        expect(row.down.clusters + row.unmanaged.clusters).toBeLessThanOrEqual(clusters);
        const {missing, recoveryMinutes, rebuildHours} = row;
        const figures = [missing.nodes, missing.vcpu, missing.memoryGiB, recoveryMinutes.high, rebuildHours];
        expect(figures.every((value) => value >= 0 && Number.isFinite(value))).toBe(true);
        for (const key of ["nodes", "vcpu", "memoryGiB"] as const)
          expect(missing.byRole.reduce((sum, role) => sum + role[key], 0)).toBeCloseTo(missing[key], 6);
      }
    }),
    {numRuns: tries(40)}
  );
});

test("every view says so where those that take over exceed a limit", () => {
  // 3,000 Machine objects in the one that is left are tested; 21,000 are not
  const fleet = (machines: number) => failing({clusters: 300, machines, layout: "multi", managementClusters: 2});
  const [small, large] = [fleet(3_000), fleet(21_000)];
  const row = findWorstFailure(large, "management-cluster");
  expect(row.exceeds).toContainEqual(expect.stringMatching(/Machine objects/));
  expect(row.message).toContain(`The added load exceeds a limit: ${row.exceeds.join(", and ")}.`);
  expect(describeFailureTolerance(large, catalog)).toContain(
    `a management cluster fails, the remaining management clusters would be overloaded: ${row.exceeds.join(", and ")}`
  );
  expect(formatFailureSummary(row, catalog)).toContain(`would exceed ${row.exceeds.length} scaling limits`);
  expect(row.stops).toEqual(["150 clusters keep running, unmanaged."]);
  expect(describeFailureTolerance(small, catalog)).not.toMatch(/limit|overloaded/);
  expect(formatFailureSummary(findWorstFailure(small, "management-cluster"), catalog)).not.toContain("limit");
});

test("the loss of each region says what becomes of the metrics of all clusters, in a cell too", () => {
  const regions = (input: ScenarioInput) => failing(input).rows.filter(({scope}) => scope === "region");
  const central = {clusters: 100, centraliseMetrics: true};
  const [first, second] = regions({...central, regions: regionsNamed(2)});
  for (const row of [first, ...regions(central)]) {
    expect(row?.message).toContain("Centralized metrics are unavailable for all clusters");
    expect(row && formatFailureSummary(row, catalog)).toContain("centralized metrics unavailable");
  }
  expect(second?.message).toContain(`Centralized metrics remain available in ${first?.id}`);
  expect(JSON.stringify(regions({clusters: 100, regions: regionsNamed(2)}))).not.toContain("metrics");
});

describe("describeRedundancyGap", () => {
  const gapOf = (input: ScenarioInput) => describeRedundancyGap(failing(input), catalog);
  const pair = {layout: "multi", managementClusters: 2} as const;

  test("names the limit that failover would exceed", () => {
    // Rancher supports 5,000 nodes, and the remaining management cluster would have all 9,000.
    const gap = gapOf({...pair, clusters: 350, machines: 9_000, provider: "vsphere", platform: "rancher"});
    expect(gap).toMatch(/^Not N\+1\. .*9,000 machines.*5,000/);
  });

  test("says that a single management cluster has no failover target", () => {
    expect(gapOf({clusters: 60})).toMatch(/^Not N\+1\. .*no other can take over/);
  });

  test("says that failover requires more hardware", () => {
    expect(gapOf({...two, layout: "regional"})).toMatch(/^Not N\+1\. .*need more hardware/);
  });

  test("counts the hosted control planes that go down", () => {
    expect(gapOf({...pair, clusters: 200, hostedControlPlanes: "kamaji"})).toContain(
      "100 hosted control planes go down"
    );
  });

  test("is empty if the remaining management cluster can take over as it is", () => {
    expect(gapOf({...pair, clusters: 4, platform: "cluster-api"})).toBe("");
  });
});
