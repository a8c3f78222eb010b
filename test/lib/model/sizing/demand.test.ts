import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  fleetAggregatedLoadMetricKeys,
  type InfrastructureProviderId,
  predictedLoadMetricKeys
} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {fleet, scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const planDemand = (input: ScenarioInput) => plan(input, catalog).demand;
const planSingleCluster = (input: ScenarioInput) => {
  const [cluster] = planDemand({...input, layout: "single"}).managementClusters;
  if (!cluster) throw new Error("no management cluster");
  return cluster;
};

describe("the management cluster load model", () => {
  test("matches a hand calculation for 500 clusters of 20 machines", () => {
    const demand = planSingleCluster({clusters: 500, machines: 10_000, platform: "cluster-api"});
    expect(demand.objects.likely).toBe(49_500);
    expect(demand.customResources.likely).toBe(35_000);
    // The terms are the cluster's custom resources, its MachineDeployment's resources, and Secrets and similar
    // objects.
    const cluster = 27.757 + 20.356 + 23.07;
    const stored = (500 * cluster + 1_500 * (20.362 + 14.3) + 8_500 * (16.648 + 1.85)) / 1_000;
    expect(demand.logicalMB.likely).toBeCloseTo(stored, 6);
    expect(demand.etcdCleanMB.likely).toBeCloseTo(12 + 1.2 * stored, 6);
    expect(demand.etcdDbMB.likely).toBeCloseTo(12 + 1.2 * (stored + 40 * 500 * 0.0057), 6);
    // NKP has 400 series per cluster, and one for the certificate of each control plane machine.
    expect(planSingleCluster({clusters: 500, machines: 10_000}).capiSeries.likely).toBe(500 * 400 + 1_500);
    expect([demand.controlPlaneMachines, demand.workers, demand.machineDeployments]).toEqual([1_500, 8_500, 500]);
  });

  test("doubles Prometheus's CPU, but not its memory, at half the scrape interval", () => {
    const [fast, slow] = [30, 60].map((scrapeSeconds) => planSingleCluster({clusters: 300, scrapeSeconds}));
    expect(fast?.prometheusCores.likely).toBeCloseTo(2 * Number(slow?.prometheusCores.likely), 9);
    expect(fast?.prometheusMemoryGB).toEqual(slow?.prometheusMemoryGB);
  });

  test("has non-negative low <= likely <= high estimates that sum to the fleet totals", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const {fleet: all, managementClusters} = planDemand(input);
        for (const part of managementClusters) {
          for (const key of predictedLoadMetricKeys) {
            const {low, likely, high} = part[key];
            expect([key, 0 <= low && low <= likely && likely <= high && high < Infinity]).toEqual([key, true]);
          }
          expect(part.workers).toBeGreaterThanOrEqual(0);
          expect(part.controlPlaneMachines + part.workers).toBeCloseTo(part.machines, 6);
        }
        for (const key of fleetAggregatedLoadMetricKeys) {
          for (const level of ["low", "likely", "high"] as const) {
            const each = managementClusters.map((part) => part[key][level]);
            // The compactor processes one group of blocks at a time.
            const expected =
              key === "compactorDiskGB" ? Math.max(...each) : each.reduce((total, value) => total + value, 0);
            expect(Math.abs(all[key][level] - expected)).toBeLessThanOrEqual(1e-9 * expected);
          }
        }
      }),
      {numRuns: tries(150)}
    );
  });

  test("never decreases with more clusters or machines", async () => {
    await fc.assert(
      fc.property(
        fleet,
        fc.integer({min: 0, max: 2_000}),
        fc.integer({min: 0, max: 40_000}),
        (input, clusters, machines) => {
          const larger = {
            clusters: Math.min(50_000, input.clusters + clusters),
            machines: Math.min(2_000_000, Math.max(input.machines + machines, input.clusters + clusters))
          };
          const before = planSingleCluster(input);
          const after = planSingleCluster(larger);
          for (const key of predictedLoadMetricKeys) {
            for (const level of ["low", "likely", "high"] as const) {
              expect([key, level, after[key][level] >= before[key][level] * (1 - 1e-12)]).toEqual([key, level, true]);
            }
          }
        }
      ),
      {numRuns: tries(200)}
    );
  });

  test("changes each estimate by less than 1% when one machine is added, except quotas and shard counts", () => {
    // Quotas and shard counts change in whole steps.
    const steps = new Set(["etcdQuotaGiB", "etcdAlarmMB", "etcdMemoryGiB", "shards"]);
    for (const machines of [600, 2_400, 6_000, 9_999, 30_000]) {
      const guide = {clusters: 300, basis: "guide"} as const;
      const before = planSingleCluster({...guide, machines});
      const after = planSingleCluster({...guide, machines: machines + 1});
      for (const key of predictedLoadMetricKeys.filter((name) => !steps.has(name))) {
        const change = Math.abs(after[key].likely - before[key].likely) / Math.max(1, before[key].likely);
        expect([key, change < 0.01]).toEqual([key, true]);
      }
    }
  });

  // A machine has one kind on GCP (GCPMachine) and two on vSphere (VSphereMachine and VSphereVM). On Metal3 it has a
  // Metal3Machine plus data, claim, host and hardware objects.
  test("sizes the infrastructure controller by the objects that it caches and reconciles", () => {
    const manager = (provider: InfrastructureProviderId) => {
      const found = planSingleCluster({clusters: 300, machines: 6_000, provider}).controllers.find(
        ({id}) => id === "infrastructure"
      );
      if (!found) throw new Error(`${provider} has no manager`);
      return found;
    };
    const gcp = manager("gcp");
    const vsphere = manager("vsphere");
    const metal3 = manager("metal3");
    for (const figure of ["memoryGiB", "restMemoryGiB", "cores"] as const) {
      for (const level of ["low", "likely", "high"] as const) {
        expect(gcp[figure][level]).toBeLessThan(vsphere[figure][level]);
        expect(vsphere[figure][level]).toBeLessThan(metal3[figure][level]);
      }
    }
    // OpenStack has as many objects as vSphere, but its controller does not cache Secrets.
    expect(manager("openstack").memoryGiB.likely).toBeLessThan(vsphere.memoryGiB.likely);
    // Nutanix has as many objects as GCP, but resyncs every ten hours instead of every ten minutes.
    expect(manager("nutanix").cores.likely).toBeLessThan(gcp.cores.likely);
  });

  test("sums control plane machines, workers and MachineDeployments over cluster profiles", () => {
    const cluster = planSingleCluster({
      classes: [
        {name: "edge", clusters: 80, controlPlaneMachines: 1, workers: 0, machineDeployments: 0},
        {name: "large", clusters: 20, controlPlaneMachines: 3, workers: 47, machineDeployments: 4}
      ]
    });
    expect([cluster.clusters, cluster.machines]).toEqual([100, 80 + 20 * 50]);
    expect(cluster.controlPlaneMachines).toBeCloseTo(80 + 60, 9);
    expect(cluster.workers).toBeCloseTo(940, 9);
    expect(cluster.machineDeployments).toBeCloseTo(80, 9);
  });
});
