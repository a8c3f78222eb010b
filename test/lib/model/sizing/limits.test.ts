import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {capacityLimitSeverities} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {Design} from "../../../../src/lib/model/design/design.js";
import {evaluateFleet} from "../../../../src/lib/model/fleet/resolve-design.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const buildPlan = (input: ScenarioInput) => plan(input, catalog);
const limit = ({limits}: Plan, id: string) => limits.find((row) => row.id === id);
const exceededLimits = ({limits}: Plan, name?: string) =>
  limits.filter((row) => row.status === "over" && (!name || row.class === name)).map(({id}) => id);

/** The most Machines benchmarked with all controllers running: 260 clusters of 100. */
const benchmarkedMachines = 26_000;

describe("the capacity limit check", () => {
  test("matches hand-calculated Machine and etcd utilization for 500 clusters", () => {
    const planned = buildPlan({
      clusters: 500,
      machines: 10_000,
      headroomPercent: 0,
      platform: "cluster-api",
      capiVersion: "v1.14"
    });
    expect(limit(planned, "objects-per-type")).toMatchObject({
      utilisation: 10_000 / benchmarkedMachines,
      usable: benchmarkedMachines,
      status: "ok",
      of: "Machine",
      source: "capi-measured"
    });
    expect(limit(planned, "etcd-db")?.utilisation).toBeCloseTo((12 + 1.2 * (244.56 + 40 * 500 * 0.0057)) / 6_442.45, 4);
    expect(planned.binding).toBe("objects-per-type");
  });

  test("reports a hard limit violation for 15,000 clusters on one management cluster", () => {
    const planned = buildPlan({clusters: 15_000, machines: 100_000, layout: "single", basis: "guide"});
    expect(exceededLimits(planned, "hard")).toContain("api-memory");
    expect(planned.needed.policy).toEqual({managementClusters: 30, limit: "clusters-per-management-cluster"});
    expect(
      listNotices(planned)
        .filter(({code}) => code === "limit-hard")
        .map(({message}) => message)
    ).toContainEqual(expect.stringContaining("Each control plane node requires"));
  });

  test("adds the fewest management clusters needed to stay within hard limits", () => {
    const input = {clusters: 300, crsPayloadKB: 20_000, headroomPercent: 0};
    const planned = buildPlan(input);
    expect(planned.management.raised).toBe(true);
    expect(exceededLimits(planned, "hard")).toEqual([]);
    expect(listNotices(planned).map(({code}) => code)).toContain("raised-by-limit");
    const fewer = buildPlan({...input, layout: "multi", managementClusters: planned.management.clusters - 1});
    expect(exceededLimits(fewer, "hard")).not.toEqual([]);
    expect(buildPlan({...input, layout: "single"}).management.clusters).toBe(1);
    expect(buildPlan({...input, basis: "guide"}).management.raised).toBe(false);
  });

  // 26,000 Machines are 1,300 clusters of 20.
  test.each([0, 20])("subtracts none of %i percent headroom from the largest tested size", (headroomPercent) => {
    const countManagementClusters = (clusters: number) =>
      buildPlan({
        growthPercent: 0,
        clusters,
        machines: 20 * clusters,
        provider: "aws",
        platform: "cluster-api",
        headroomPercent
      }).management.clusters;
    expect([1_300, 1_301].map(countManagementClusters)).toEqual([1, 2]);
  });

  test("adds management clusters to preserve the configured headroom", () => {
    // A Prism Central holds 12,500 VMs, or 625 clusters of 20. With 20% headroom that is 500, and with 50% it is 312.
    const countManagementClusters = (clusters: number, headroomPercent: number) =>
      buildPlan({
        growthPercent: 0,
        clusters,
        machines: 20 * clusters,
        vmManagerScope: "management-cluster",
        headroomPercent
      }).management.clusters;
    expect([500, 501].map((clusters) => countManagementClusters(clusters, 20))).toEqual([1, 2]);
    expect([312, 313].map((clusters) => countManagementClusters(clusters, 50))).toEqual([1, 2]);
    const planned = buildPlan({growthPercent: 0, clusters: 500, machines: 10_000});
    expect(planned.limits.every(({utilisation}) => utilisation <= 0.8)).toBe(true);
  });

  test("adds management clusters until each has the configured headroom", async () => {
    let raised = 0;
    await fc.assert(
      fc.property(scenario, (input) => {
        const automatic: ScenarioInput = {...input, managementClusters: "auto"};
        const {scenario: used, limits, management} = buildPlan(automatic);
        if (used.basis === "guide" || used.layout === "single" || used.layout === "sharded") return;
        if (management.raised) raised++;
        expect(buildPlan({...automatic, headroomPercent: 0}).management.clusters).toBeLessThanOrEqual(
          management.clusters
        );
        // No more management clusters can be added.
        if (management.clusters >= Math.min(200, used.clusters)) return;
        for (const {id, demand, usable, capacity} of limits) {
          if (catalog.limits.find((row) => row.id === id)?.remedy !== "clusters") continue;
          expect([id, demand <= usable * (1 + 1e-9), usable <= capacity]).toEqual([id, true, true]);
        }
      }),
      // A limit forces a second management cluster in this example.
      {numRuns: tries(100), examples: [[{clusters: 700, machines: 14_000}]]}
    );
    expect(raised).toBeGreaterThan(0);
  });

  test("sorts limits by utilization and derives each limit's status from its utilization", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = buildPlan(input);
        const {limits, binding, scenario} = planned;
        const tight = scenario.headroomPercent ? 1 - scenario.headroomPercent / 100 : 0.7;
        // Thanos Receive adds ingesters as series grow, so that limit binds only once it is tight.
        const isElastic = scenario.centraliseMetrics && limits[0]?.id === "series" && limits[0].utilisation < tight;
        expect(binding).toBe(limits[isElastic ? 1 : 0]?.id);
        limits.forEach((row, index) => {
          const next = limits[index + 1];
          expect(row.low <= row.utilisation && row.utilisation <= row.high).toBe(true);
          expect(row.status).toBe(row.utilisation > 1 ? "over" : row.utilisation < tight ? "ok" : "tight");
          if (!next) return;
          expect(row.utilisation).toBeGreaterThanOrEqual(next.utilisation);
          if (row.utilisation === next.utilisation)
            expect(capacityLimitSeverities.indexOf(row.class)).toBeLessThanOrEqual(
              capacityLimitSeverities.indexOf(next.class)
            );
        });
      }),
      {numRuns: tries(100)}
    );
  });

  test("reports an exceeded limit when the given nodes have too little memory or CPU", () => {
    const {scenario: base, bill} = buildPlan({clusters: 300, basis: "demand", provider: "metal3"});
    const isWithinLimits = (size: "vcpu" | "memoryGiB", role: string, share: number) => {
      const rows = bill.map((row) => {
        const scaled = share * row[size].plan;
        return row.role === role ? {...row, [size]: {low: scaled, plan: scaled, high: scaled}} : row;
      });
      const clusters = [{id: "mc1", region: "region-1", pools: rows}];
      const design: Design = {
        subfleets: [{name: "", layout: "single", clusters}],
        globalTier: [],
        hosted: [],
        hosts: []
      };
      return evaluateFleet(design, base, catalog).verdict === "passes";
    };
    expect(isWithinLimits("memoryGiB", "control-plane", 1)).toBe(true);
    expect(isWithinLimits("memoryGiB", "control-plane", 0.5)).toBe(false);
    expect(isWithinLimits("vcpu", "platform", 0.2)).toBe(false);
  });
});
