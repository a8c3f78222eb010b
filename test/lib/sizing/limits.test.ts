import fc from "fast-check";
import {expect, test} from "vitest";
import {limitClasses} from "../../../src/lib/catalog/vocabulary.js";
import {evaluateLimitsOnHardware} from "../../../src/lib/plan/capacity.js";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const planOf = (input: ScenarioInput) => plan(input, catalog);
const limit = ({limits}: Plan, id: string) => limits.find((row) => row.id === id);
const over = ({limits}: Plan, name?: string) =>
  limits.filter((row) => row.status === "over" && (!name || row.class === name)).map(({id}) => id);

/** The most Machines that ran under all managers: 200 clusters of 100. */
const machinesRun = 20_000;

test("500 clusters of 20 machines in one use half of the Machines that anybody measured and 6.9 % of etcd", () => {
  const planned = planOf({clusters: 500, machines: 10_000, headroomPercent: 0});
  expect(limit(planned, "objects-per-type")).toMatchObject({
    utilisation: 10_000 / machinesRun,
    usable: machinesRun,
    status: "ok",
    of: "Machine",
    source: "capi-measured"
  });
  expect(limit(planned, "etcd-db")?.utilisation).toBeCloseTo((12 + 1.2 * (244.56 + 40 * 500 * 0.0057)) / 6_442.45, 4);
  expect(planned.binding).toBe("prism-vms"); // 80 % of 12,500
});

test("15,000 clusters and 100,000 machines in one management cluster are over by a hard limit", () => {
  const planned = planOf({clusters: 15_000, machines: 100_000, layout: "single", basis: "guide"});
  expect(over(planned, "hard")).toContain("api-memory");
  expect(planned.needed.policy).toEqual({managementClusters: 30, limit: "clusters-per-management-cluster"});
  expect(planned.notices.filter(({code}) => code === "limit-hard").map(({message}) => message)).toContainEqual(
    expect.stringContaining("Each control plane node requires")
  );
});

test("hard limits raise an automatic number of management clusters to the least that is under them", () => {
  const input = {clusters: 300, crsPayloadKB: 20_000, headroomPercent: 0};
  const planned = planOf(input);
  expect(planned.management.raised).toBe(true);
  expect(over(planned, "hard")).toEqual([]);
  expect(planned.notices.map(({code}) => code)).toContain("raised-by-limit");
  const fewer = planOf({...input, layout: "multi", managementClusters: planned.management.clusters - 1});
  expect(over(fewer, "hard")).not.toEqual([]);
  expect(planOf({...input, layout: "single"}).management.clusters).toBe(1);
  expect(planOf({...input, basis: "guide"}).management.raised).toBe(false);
});

// 80 % of 20,000 Machines are 16,000: 800 clusters of 20
test("an automatic number of management clusters keeps free what it is asked to", () => {
  const managers = (clusters: number, headroomPercent?: number) =>
    planOf({
      clusters,
      machines: 20 * clusters,
      provider: "aws",
      platform: "cluster-api",
      ...(headroomPercent !== undefined && {headroomPercent})
    }).management.clusters;
  expect([800, 801].map((clusters) => managers(clusters))).toEqual([1, 2]);
  expect([1_000, 1_001].map((clusters) => managers(clusters, 0))).toEqual([1, 2]);
  expect([500, 501].map((clusters) => managers(clusters, 50))).toEqual([1, 2]);
  const planned = planOf({clusters: 500, machines: 10_000});
  expect(planned.limits.every(({utilisation}) => utilisation <= 0.8)).toBe(true);
});

test("no automatic plan begins with more of a limit than may be used, nor with fewer managers for more kept free", () => {
  let raised = 0;
  fc.assert(
    fc.property(scenario, (input) => {
      const automatic: ScenarioInput = {...input, managementClusters: "auto"};
      const {scenario: used, limits, management} = planOf(automatic);
      if (used.basis === "guide" || used.layout === "single" || used.layout === "sharded") return;
      if (management.raised) raised++;
      expect(planOf({...automatic, headroomPercent: 0}).management.clusters).toBeLessThanOrEqual(management.clusters);
      if (management.clusters >= Math.min(200, used.clusters)) return; // there can be no more of them
      for (const {id, demand, usable, capacity} of limits) {
        if (catalog.limits.find((row) => row.id === id)?.mend !== "clusters") continue;
        expect([id, demand <= usable * (1 + 1e-9), usable <= capacity]).toEqual([id, true, true]);
      }
    }),
    {numRuns: tries(100), examples: [[{clusters: 700, machines: 14_000}]]} // which a limit gives a second one
  );
  expect(raised).toBeGreaterThan(0);
});

test("limits of any scenario are sorted, and their status follows the utilisation", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      const planned = planOf(input);
      const {limits, binding, scenario} = planned;
      const tight = scenario.headroomPercent ? 1 - scenario.headroomPercent / 100 : 0.7;
      expect(binding).toBe(limits[0]?.id);
      limits.forEach((row, index) => {
        const next = limits[index + 1];
        expect(row.low <= row.utilisation && row.utilisation <= row.high).toBe(true);
        expect(row.status).toBe(row.utilisation > 1 ? "over" : row.utilisation < tight ? "ok" : "tight");
        if (!next) return;
        expect(row.utilisation).toBeGreaterThanOrEqual(next.utilisation);
        if (row.utilisation === next.utilisation)
          expect(limitClasses.indexOf(row.class)).toBeLessThanOrEqual(limitClasses.indexOf(next.class));
      });
    }),
    {numRuns: tries(100)}
  );
});

test("given hardware is judged as it is, by demand too: less memory or fewer cores carry fewer clusters", () => {
  const {scenario: base, bill} = planOf({clusters: 300, basis: "demand", provider: "metal3"});
  const carried = (size: "vcpu" | "memoryGiB", role: string, share: number) => {
    const rows = bill.map((row) => {
      const most = share * row[size].plan;
      return row.role === role ? {...row, [size]: {low: most, plan: most, high: most}} : row;
    });
    return evaluateLimitsOnHardware(base, {managementClusters: 1, rows}, 300, catalog).every(
      ({status}) => status !== "over"
    );
  };
  expect(carried("memoryGiB", "control-plane", 1)).toBe(true);
  expect(carried("memoryGiB", "control-plane", 0.5)).toBe(false);
  expect(carried("vcpu", "platform", 0.2)).toBe(false);
});
