// Checks that the planned nodes can carry the load that is placed on them.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {aws, onprem} from "../../../support/priced.js";

describe("a Red Hat ACM hub", () => {
  const hub = {clusters: 400, provider: "aws", platform: "acm"} as const;
  const sumHubMemoryGiB = (input: ScenarioInput) =>
    sum(plan(input, aws).bill, ({managementCluster, total}) => (managementCluster ? total.memoryGiB.plan : 0));

  test.each(["filtered", "all"] as const)(
    "gets memory for two Prometheus replicas with centralized metrics (filter: %s)",
    (metricsFilter) => {
      const input = {...hub, centraliseMetrics: true, metricsFilter};
      const replicaGiB = (plan(input, aws).demand.fleet.prometheusMemoryGB.likely * 1e9) / 2 ** 30;
      expect(sumHubMemoryGiB(input) - sumHubMemoryGiB(hub)).toBeGreaterThanOrEqual(2 * replicaGiB);
    }
  );

  test("has no less memory with five etcd members than with three", () => {
    expect(sumHubMemoryGiB({...hub, etcdMembers: 5})).toBeGreaterThanOrEqual(sumHubMemoryGiB(hub));
  });

  // Red Hat measured 536 GiB at 3,501 clusters and 198 GiB at 501. Two of the largest VMs (344 GiB) leave 413 GiB
  // after 40% headroom.
  test.each([
    [3_500, true],
    [500, false]
  ])("warns only if it reaches the largest node size (%i clusters, warning: %s)", (clusters, warns) => {
    const fleet = {clusters, machines: clusters, controlPlaneMachines: 1, headroomPercent: 40};
    const notices = listNotices(plan({...fleet, provider: "vsphere", platform: "acm", layout: "single"}, onprem));
    expect(notices.some(({code}) => code === "largest-node-reached")).toBe(warns);
  });
});

describe("a management cluster with hosted control planes", () => {
  // The rows are from OpenShift's "Control plane node sizing".
  test.each([
    {clusters: 300, workers: 120, vcpu: 8, memoryGiB: 32},
    {clusters: 600, workers: 252, vcpu: 16, memoryGiB: 64}
  ])("has at least OpenShift's control plane size for $workers workers", ({clusters, workers, vcpu, memoryGiB}) => {
    const fleet = {clusters, machines: 6 * clusters, provider: "aws", layout: "single"} as const;
    const {bill} = plan({...fleet, hostedControlPlanes: "hypershift"}, aws);
    const findLine = (role: string) => bill.find((line) => line.role === role);
    expect(findLine("hosted-control-planes")?.nodes.plan).toBeGreaterThanOrEqual(workers);
    expect(findLine("control-plane")?.vcpu.plan).toBeGreaterThanOrEqual(vcpu);
    expect(findLine("control-plane")?.memoryGiB.plan).toBeGreaterThanOrEqual(memoryGiB);
  });
});

describe("two management clusters in four regions", () => {
  test.each([[[0.25, 0.25, 0.25, 0.25]], [[0.4, 0.3, 0.2, 0.1]]])(
    "each manage half of the clusters if the regions' shares are %j",
    (shares) => {
      const regions = shares.map((share, index) => ({name: `region-${index + 1}`, share}));
      const {demand} = plan({clusters: 800, regions, managementClusters: 2}, onprem);
      expect(demand.managementClusters.map(({clusters}) => clusters)).toEqual([400, 400]);
    }
  );
});

describe("API server CPU", () => {
  const estimateCores = (input: ScenarioInput) =>
    plan({clusters: 640, machines: 12_800, provider: "aws", layout: "single", ...input}, aws).demand.fleet
      .apiServerCores.likely;

  test("includes the measured cost of replacing every machine", () => {
    // The benchmark replaced 20 machines in 90 CPU seconds. Halving an 8-hour window adds that rate once more.
    const addedCores = estimateCores({upgradeWindowHours: 4}) - estimateCores({upgradeWindowHours: 8});
    expect(addedCores).toBeCloseTo((12_800 * (90 / 20)) / (8 * 3_600), 6);
  });

  test("includes Argo CD's writes", () => {
    // Each of 12,800 Applications is written every 180 s at 15 ms, and 1,000 idle objects use 0.01 cores.
    const addedCores = estimateCores({applicationsPerCluster: 20}) - estimateCores({applicationsPerCluster: 0});
    expect(addedCores).toBeCloseTo((12_800 / 180) * 0.015 + 12.8 * 0.01, 6);
  });
});
