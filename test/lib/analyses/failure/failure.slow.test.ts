import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explainPlanOrFailureValue} from "../../../../src/lib/analyses/failure/explain.js";
import {analyzeZoneClusterAndRegionOutages as failureOf} from "../../../../src/lib/analyses/failure/failure.js";
import {
  describeFailureTolerance,
  explainMissingNPlusOneRedundancy,
  findWorstFailure
} from "../../../../src/lib/analyses/failure/messages.js";
import {findPrice} from "../../../../src/lib/inputs/catalog/regional-prices.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {aws} from "../../../support/priced.js";
import {tries} from "../../../support/tries.js";
import {multiRegionScenario, numberedRegions} from "../designs/fleets.js";

/** The fleet from defects A7 and A9: two equal regions with the same prices. */
const twoRegions: ScenarioInput = {
  clusters: 140,
  machines: 3_100,
  priceBook: "aws",
  basis: "guide",
  regions: numberedRegions(2)
};

const analyzeFailures = (input: ScenarioInput, tables = catalog) => {
  const planned = plan(input, tables);
  return {planned, ...failureOf(planned, tables)};
};
const summarizeRows = (input: ScenarioInput, tables = catalog) =>
  analyzeFailures(input, tables).rows.map(({scope, id, down, unmanaged, outcome, survived}) => [
    scope,
    id,
    down.clusters,
    unmanaged.clusters,
    outcome,
    survived
  ]);

describe("failure analysis", () => {
  test("distinguishes clusters that go down from clusters that become unmanaged", () => {
    expect(summarizeRows({...twoRegions, layout: "single"})).toEqual([
      ["site", "r1", 0, 0, "goes-on", true],
      ["management-cluster", "mc1", 0, 140, "restored", false],
      ["region", "r1", 70, 70, "restored", false],
      ["region", "r2", 70, 0, "goes-on", true]
    ]);
    expect(summarizeRows({...twoRegions, layout: "regional"})).toEqual([
      ["site", "r1", 0, 0, "goes-on", true],
      ["management-cluster", "mc1", 0, 70, "taken-over-with-more", false],
      ["region", "r1", 70, 0, "taken-over-with-more", true],
      ["region", "r2", 70, 0, "taken-over-with-more", true]
    ]);
  });

  test("reports the same failover hardware and cost for the loss of either of two equal regions", () => {
    const {rows, planned} = analyzeFailures({...twoRegions, layout: "regional"}, aws);
    const [first, second] = rows.filter(({scope}) => scope === "region");
    expect(planned.bill.some(({role}) => role === "fleet-control-plane")).toBe(true);
    expect(first?.missing).toEqual(second?.missing);
    expect(first?.missing.month).toBeGreaterThan(0);
  });

  test("prices failover hardware in the surviving region", () => {
    const regions = ["us-east", "eu-west"].map((name) => ({name, share: 0.5}));
    const {rows} = analyzeFailures({...twoRegions, regions, layout: "regional"}, aws);
    const [manager, east, west] = rows.filter(({scope}) => scope !== "site");
    expect([manager?.id, east?.id, west?.id]).toEqual(["mc1", "us-east", "eu-west"]);
    // Because mc1 is in us-east, the management cluster in eu-west takes over in both cases.
    expect(manager?.missing).toEqual(east?.missing);
    expect(west?.missing.vcpu).toBe(east?.missing.vcpu);
    expect(east?.message).toMatch(/more hardware in eu-west-1: /);
    expect(west?.message).toMatch(/more hardware in us-east-1: /);
    const usd = (region: string) =>
      (aws.prices && findPrice(aws.prices, `aws/${region}/m6a.4xlarge/on-demand`)?.usd) ?? Number.NaN;
    expect((east?.missing.month ?? 0) / (west?.missing.month ?? 0)).toBeCloseTo(usd("eu-west-1") / usd("us-east-1"), 2);
  });

  test("counts only the hardware that the two surviving regions lack for failover", () => {
    const fleet = {clusters: 1_500, layout: "regional", fleetController: true} as const;
    const {rows, planned} = analyzeFailures({...fleet, regions: numberedRegions(3)});
    const regions = ["r1", "r3"].map((name) => ({name, share: 0.5}));
    const after = plan({...fleet, regions, managementClusters: 2}, catalog);
    const surviving = planned.bill.filter(({region}) => region !== "r2");
    const missingRoles = rows.find(({scope, id}) => scope === "region" && id === "r2")?.missing.byRole ?? [];
    expect(missingRoles.length).toBeGreaterThan(3);
    for (const {role, nodes, vcpu} of missingRoles) {
      const sum = (bill: readonly PlanBomLine[], getValue: (line: PlanBomLine) => number) =>
        bill.filter((line) => line.role === role).reduce((total, line) => total + getValue(line), 0);
      const shortfall = (getValue: (line: PlanBomLine) => number) =>
        Math.max(0, sum(after.bill, getValue) - sum(surviving, getValue));
      expect([nodes, vcpu]).toEqual([shortfall((line) => line.nodes.plan), shortfall((line) => line.total.vcpu.plan)]);
    }
  });

  test("reports that a full rebuild is required when the only management cluster fails", () => {
    const {rows, planned} = analyzeFailures({clusters: 300, priceBook: "aws", capiVersion: "v1.13"}, aws);
    const region = rows.find(({scope}) => scope === "region");
    expect(region?.missing.vcpu).toBe(planned.provisioned?.totals.vcpu.plan);
    expect(region?.down.clusters).toBe(300);
    const lost = rows.find(({scope}) => scope === "management-cluster");
    expect(lost?.recoveryMinutes.likely).toBeGreaterThan(40);
    expect(lost?.message).toMatchInlineSnapshot(
      `"If management cluster mc1 in region-1 fails, 300 workload clusters keep running, unmanaged (RTO: 1.8 h). No management cluster is available for failover. Build a new one and restore it from a backup."`
    );
  });

  // In a benchmark, the controllers took over 1,000 clusters of 8 machines in 591 s.
  test("includes the controllers' takeover time in the RTO", () => {
    const constants = catalog.constants.map((row) =>
      row.id.startsWith("takeover-") ? {...row, low: 0, likely: 0} : row
    );
    const [withTakeover = 0, withoutTakeover = 0] = [catalog, {...catalog, constants}].map(
      (tables) =>
        findWorstFailure(analyzeFailures({clusters: 1_000, machines: 8_000}, tables), "management-cluster")
          .recoveryMinutes.likely
    );
    expect((withTakeover - withoutTakeover) / (591 / 60)).toSatisfy((ratio: number) => ratio > 0.85 && ratio < 1.15);
  });

  test("counts a third of the clusters with one control plane machine as down in a zone outage", () => {
    const site = (input: ScenarioInput) => findWorstFailure(analyzeFailures(input), "site");
    expect(site({clusters: 300, controlPlaneMachines: 1}).down).toEqual({clusters: 100, machines: 2_000});
    expect(site({clusters: 300}).down).toEqual({clusters: 0, machines: 2_000});
    const classes = [
      {name: "edge", clusters: 60, controlPlaneMachines: 1, workers: 2, machineDeployments: 1},
      {name: "core", clusters: 40, controlPlaneMachines: 3, workers: 9, machineDeployments: 1}
    ];
    expect(site({classes}).down.clusters).toBe(20);
  });

  test("counts hosted control planes as down when their management cluster fails", () => {
    const hosted = {controlPlaneMachines: 0, hostedControlPlanes: "hypershift"} as const;
    const singleLayout = {clusters: 200, machines: 4_000, regions: numberedRegions(2), layout: "single"} as const;
    expect(summarizeRows({...singleLayout, ...hosted}).slice(1)).toEqual([
      ["management-cluster", "mc1", 200, 0, "restored", false],
      ["region", "r1", 200, 0, "restored", false],
      ["region", "r2", 100, 0, "goes-on", true]
    ]);
    expect(summarizeRows({...singleLayout, ...hosted, hostedControlPlanes: "managed"})[1]?.slice(2, 4)).toEqual([
      0, 200
    ]);
    const {rows} = analyzeFailures({...singleLayout, ...hosted, layout: "regional"});
    const lost = rows.find(({scope}) => scope === "management-cluster");
    expect([lost?.survived, lost?.rebuildHours]).toEqual([false, 0]);
    expect(lost?.recoveryMinutes.likely).toBeGreaterThan(0);
    expect(lost?.message).toContain("100 workload clusters go down. Hosted control planes go down");
    const classes = [
      {name: "hosted", clusters: 60, controlPlaneMachines: 0, workers: 2, machineDeployments: 1},
      {name: "own", clusters: 40, controlPlaneMachines: 3, workers: 9, machineDeployments: 1}
    ];
    expect(summarizeRows({classes, hostedControlPlanes: "kkp"})[1]?.slice(2, 4)).toEqual([60, 40]);
  });

  test("estimates rebuild time from the combined provisioning rate of all management clusters", () => {
    const fleet = {clusters: 900, machines: 14_000, platform: "cluster-api", managementClusters: 2} as const;
    const {rows, planned} = analyzeFailures({...fleet, provider: "vsphere", prismCreateSeconds: 60});
    const hours = (scope: string) => rows.find((row) => row.scope === scope)?.rebuildHours;
    expect(planned.management.clusters).toBe(2);
    // Each management cluster creates 7,000 machines, 10 at a time, in one minute each.
    expect(hours("region")).toBeCloseTo(estimateCreationAndUpgradeTimes(planned, catalog).provisioning.hours, 9);
    expect(hours("region")).toBeCloseTo(14_000 / (2 * 10 * 60), 9);
    expect(hours("site")).toBeCloseTo(4_667 / (2 * 10 * 60), 9);
    const {substituted, terms} = explainPlanOrFailureValue(
      withoutOrder(planned),
      catalog,
      "failure.worst.region.rebuildHours"
    );
    expect([substituted, terms?.[2]?.label, terms?.[2]?.substituted]).toEqual([
      "14000 × 60 / (20 × 3,600)",
      "Provisioning concurrency across 2 management clusters",
      "2 × 10"
    ]);
  });

  test("reports when a hard limit prevents failover", () => {
    const {rows} = analyzeFailures({
      clusters: 20_000,
      machines: 400_000,
      regions: numberedRegions(2),
      layout: "regional",
      managementClusters: 2,
      basis: "guide"
    });
    const worst = findWorstFailure({rows}, "region");
    expect(worst.outcome).toBe("beyond-limits");
    expect(worst.message).toMatch(
      /cannot manage the rebuilt clusters without exceeding a hard limit: .*; the limit is/
    );
  });

  test("adds no recovery cost on servers with spare capacity, unless their region is lost", async () => {
    const {rows, planned} = analyzeFailures(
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

  test("describes recovery as a failover after losing a management cluster, and as a rebuild after losing a region", () => {
    const input = {...twoRegions, layout: "regional", sizedFor: "today"} as const;
    const [, manager, region] = analyzeFailures(input).rows.map(({message}) => message);
    expect(manager).toMatch(/keep running, unmanaged .* Failover requires a backup and more hardware: 7 nodes/);
    expect(region).toMatch(
      /the other 70 remain managed\. The fleet controller cluster also goes down\. .* To manage the rebuilt clusters, the rest of the management plane needs more hardware: 7 /
    );
  });

  test("has consistent cluster counts and finite, non-negative numbers for any fleet", async () => {
    await fc.assert(
      fc.property(multiRegionScenario, (input) => {
        const {rows, planned} = analyzeFailures(input);
        const {clusters, regions, hostedControlPlanes} = planned.scenario;
        const lost = rows.filter(({scope}) => scope === "region");
        expect(lost.map(({id}) => id)).toEqual(regions.map(({name}) => name));
        const down = lost.reduce((sum, {down}) => sum + down.clusters, 0);
        if (hostedControlPlanes === "managed") expect(down).toBe(clusters);
        // A hosted control plane goes down with its own region or with its management cluster's region.
        else expect(down).toBeGreaterThanOrEqual(clusters);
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

  test("warns in every outage summary when failover would exceed a limit", () => {
    // The remaining management cluster is within the benchmark at 3,000 Machines, but not at 27,000.
    const fleet = (machines: number) =>
      analyzeFailures({clusters: 300, machines, layout: "multi", managementClusters: 2});
    const small = fleet(3_000);
    const large = fleet(27_000);
    const row = findWorstFailure(large, "management-cluster");
    expect(row.exceeds).toContainEqual(expect.stringMatching(/Machine objects/));
    expect(row.message).toContain(`The added load exceeds a limit: ${row.exceeds.join(", and ")}.`);
    expect(describeFailureTolerance(large, catalog)).toContain(
      `a management cluster fails, the remaining management clusters would be overloaded: ${row.exceeds.join(", and ")}`
    );
    expect(row.stops).toEqual(["150 clusters keep running, unmanaged."]);
    expect(describeFailureTolerance(small, catalog)).not.toMatch(/limit|overloaded/);
  });

  test("reports the vCPU that the remaining zones lack after a zone outage", () => {
    const large = findWorstFailure(analyzeFailures({clusters: 1_800, machines: 45_000}), "site");
    expect(large.missing.vcpu).toBeGreaterThan(0);
    expect(large.stops[0]).toContain(`No outage, but a shortfall of ${large.missing.vcpu} vCPU`);
  });

  test("reports whether centralized metrics survive the loss of each region", () => {
    const regions = (input: ScenarioInput) => analyzeFailures(input).rows.filter(({scope}) => scope === "region");
    const central = {clusters: 100, centraliseMetrics: true};
    const [first, second] = regions({...central, regions: numberedRegions(2)});
    for (const row of [first, ...regions(central)])
      expect(row?.message).toContain("Centralized metrics are unavailable for all clusters");
    expect(second?.message).toContain(`Centralized metrics remain available in ${first?.id}`);
    expect(JSON.stringify(regions({clusters: 100, regions: numberedRegions(2)}))).not.toContain("metrics");
  });
});

describe("the warning that a plan cannot tolerate the loss of a management cluster", () => {
  const describeGap = (input: ScenarioInput) => explainMissingNPlusOneRedundancy(analyzeFailures(input), catalog);
  const pair = {layout: "multi", managementClusters: 2} as const;

  test("names the limit that failover would exceed", () => {
    // Rancher supports 5,000 nodes, and the remaining management cluster would have all 9,000.
    const gap = describeGap({...pair, clusters: 350, machines: 9_000, provider: "vsphere", platform: "rancher"});
    expect(gap).toMatch(/^No failover capacity\. .*9,000 machines.*5,000/);
  });

  test("says that a single management cluster has no failover target", () => {
    expect(describeGap({clusters: 60})).toMatch(/^No failover capacity\. .*no other can take over/);
  });

  test("says when the remaining management clusters need extra hardware to take over", () => {
    expect(describeGap({...twoRegions, layout: "regional"})).toMatch(/^No failover capacity\. .*need more hardware/);
  });

  test("counts the hosted control planes that go down", () => {
    expect(describeGap({...pair, clusters: 200, hostedControlPlanes: "kamaji"})).toContain(
      "100 hosted control planes go down"
    );
  });

  test("is empty if the remaining management cluster can take over without changes", () => {
    expect(describeGap({...pair, clusters: 4, platform: "cluster-api"})).toBe("");
  });
});
