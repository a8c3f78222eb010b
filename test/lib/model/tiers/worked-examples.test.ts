// Works out the sizing rules that move the BOM most by hand, from the parameters in data/. The rules were ranked by
// doubling each formula's result and measuring the amortized cost of eight fleets, from 60 to 15,000 clusters.
// When a parameter changes, change it here too. Never paste a result of the model.

import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {type Explanation, evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import {countPodSlots} from "../../../../src/lib/model/nodes/pod-slots.js";
import {countNodesForTotalLoad, createPoolLoad} from "../../../../src/lib/model/nodes/pool-load.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import type {PodGroup} from "../../../../src/lib/model/sizes/pods.js";
import {catalog} from "../../../support/library.js";

const GIB_PER_MB = 1e6 / 2 ** 30;

/** Returns the values that a plan calculates for each label, on the way to its hardware and its most used limit. */
function collectFigures(input: ScenarioInput): Map<string, number[]> {
  const planned = plan(input, catalog);
  const figures = new Map<string, number[]>();
  const seen = new Set<Explanation>();
  const visit = (step: Explanation) => {
    if (seen.has(step)) return;
    seen.add(step);
    if (step.terms) figures.set(step.label, [...(figures.get(step.label) ?? []), step.value]);
    step.terms?.forEach(visit);
  };

  for (const total of ["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"])
    visit(explain(withoutOrder(planned), catalog, `totals.${total}.plan`));
  visit(explain(withoutOrder(planned), catalog, "limits.objects-per-type.utilisation"));
  return figures;
}

function testFigures(input: ScenarioInput, examples: readonly (readonly [label: string, value: number])[]): void {
  const figures = collectFigures(input);
  test.each(examples)("%s is %d", (label, value) => {
    expect(figures.get(label)).toContainEqual(expect.closeTo(value, 5));
  });
}

// One management cluster for 400 clusters, each with 3 control plane machines, 17 workers and one MachineDeployment.
const fleet: ScenarioInput = {
  clusters: 400,
  machines: 8_000,
  provider: "vsphere",
  platform: "cluster-api",
  capiVersion: "v1.13",
  layout: "single",
  centraliseMetrics: true,
  seriesEstimate: "openshift" // workload-series.test.ts works out the other estimate.
};

describe("the control plane", () => {
  // The kB of each object kind, for a cluster with its MachineDeployment, a control plane machine and a worker.
  const customMB =
    (400 * (9.07 + 9.3 + 2.81 + 4 + 2.7 + (6.53 + 6.65 + 1.79 + 2.72 + 2.7)) +
      1_200 * (10.69 + 4.91 + 5.3 + 4.7) +
      6_800 * (7.31 + 4.78 + 4.7 + 4.7 + 0.036)) /
    1_000;
  const builtInMB = (400 * (0.31 + 0.11 + 2.95 + 4 * 3.15 + 5.7 + 1.4) + 1_200 * 14.3 + 6_800 * 1.85) / 1_000;

  // A custom resource takes 6.2 bytes of heap per byte, in each of two served versions. So do 200 s of 40 writes/s.
  const decodedMB = 6.2 * 2 * customMB + builtInMB;
  const historyMB = (40 * 200 * 5.7 * 2 * 6.2) / 1_000;
  const heapMB = 105 + 35 * 2.5 + decodedMB + historyMB;
  const apiServerMB = 87 + 2.4 * heapMB + (48 * 8_000) / 1_000;

  const databaseMB = 12 + 1.2 * (customMB + builtInMB + (40 * 500 * 5.7) / 1_000);
  const etcdMB = 77 + 1.73 * databaseMB;

  // The fleet has 47,600 objects and 5.06 writes/s, and replaces its 8,000 machines in 8 hours.
  const writes = 0.1 * 5 + 0.5 * 8 + (0.25 * 8_000) / 3_600;
  const apiCores = 0.1 + 0.01 * 47.6 + 0.015 * writes + (4.5 * 8_000) / (8 * 3_600);

  testFigures(fleet, [
    ["Workers", 8_000 - 3 * 400],
    // The Machine limit is the largest benchmarked count.
    ["Utilization: Objects per resource type", 8_000 / 26_000],
    ["Custom resource size", customMB],
    ["Decoded objects", decodedMB],
    ["API server live heap", heapMB],
    ["Memory per API server", apiServerMB / 1_000],
    ["Memory required per API server", ((apiServerMB + etcdMB) * GIB_PER_MB) / 0.6],
    // The 14.2 GiB of the previous row are rounded up.
    ["Control plane with etcd: memory per node (calculated)", 15],
    // Stacked etcd runs in the 30% that the API server leaves free.
    ["Control plane with etcd: vCPU per node (calculated)", Math.ceil(apiCores / 0.7 / (3 - 1))],
    // The smallest standard VM.
    ["Control plane with etcd: vCPU per node", 4],
    ["Control plane with etcd: memory per node", 16]
  ]);

  testFigures({...fleet, etcdNodes: "own"}, [
    ["Control plane: vCPU per node (calculated)", Math.ceil(apiCores / 0.7 / (3 - 1))]
  ]);
});

// A cluster of six machines has 7,606 series. Each further one adds 69, plus 8 per vCPU. A machine runs 30 pods.
const baseSeries = 400 * 7_606;
const podSeries = 400 * 19 * 30 * 22;
const workloadSeries = baseSeries + 400 * 14 * (69 + 8 * 8) + podSeries;
const objectSeries = 400 * (65 + 1 + 6 + 6) + 8_000 * 11;
const series = workloadSeries + objectSeries + 50_000 + 5 * 1_000;

describe("metrics ingestion", () => {
  // Two copies of each sample arrive at twice the steady rate while a backlog clears.
  const peakSamples = 2 * 2 * (workloadSeries / 30);

  testFigures(fleet, [
    ["Series from machines up to the reference cluster size", baseSeries],
    ["Series from pods", podSeries],
    ["Series from workload clusters", workloadSeries],
    ["Series from Cluster API objects", objectSeries],
    ["Total series", series],
    ["Prometheus CPU (all series)", series / 1e6],
    ["Memory of all ingesters", 4 * 70 + (2 * workloadSeries * 7.2) / 1_000],
    ["CPU of all ingesters", (peakSamples * 8.6) / 1e6],
    ["CPU of all routers", (peakSamples * 6.8) / 1e6],
    // Every 180 s, the alerts read two copies of 400 series per node and 16 per pod, with 300 samples each.
    ["CPU of the alert queriers", (2 * 8_000 * (400 + 30 * 16) * (30 + (300 * 62) / 1_000)) / 1e6 / 180],
    // A namespace has 1,500 Machines, and the largest rule reads five series per pod.
    ["Series that the largest rule reads", 2 * 1_500 * 30 * 5],
    ["Prometheus disk (all series)", ((series / 30) * (15 * 86_400 * 1.5 + 3 * 3_600 * (4.4 + 1.5))) / 1e9]
  ]);
});

describe("long-term metrics", () => {
  // Each resolution stays 15 days beyond its retention. A downsampled sample is as large as 4.5 raw ones.
  const rawDays = 30 + 15 + (90 + 15) * ((4.5 * 30) / 300) + (365 + 15) * ((4.5 * 30) / 3_600);

  // Four 14-day blocks of each stream are in memory. With 15% of the pods replaced daily, a block has 3.1× the series.
  const streams = (2 * series) / 5e6;
  const headersMB = 4 * (streams * 0.075 + (2 * series * 3.1 * 1.3 * 44) / 1e6);

  // A query reads 720 samples from 1% of both copies of the series.
  const queried = 0.01 * 2 * series;
  const storeQueryMB = queried * (1.3 / 1_000 + (720 * 3.8) / 1e6);
  const storeLoadMB = (1.1 * headersMB + 4 * storeQueryMB) / 0.9;
  const storeMB = 70 + 2_000 + storeLoadMB;

  testFigures(fleet, [
    ["Days in the largest block", 14],
    ["Object storage (all resolutions)", (2 * (series / 30) * rawDays * 86_400 * 1.5) / 1e12],
    ["Index headers in the working set", headersMB],
    ["Memory per query", storeQueryMB],
    ["Memory per query", queried * (5.5 / 1_000 + (720 * 4.2) / 1e6)],
    ["Store gateway memory load", storeLoadMB],
    ["Pod memory", storeMB],
    ["Memory per Thanos instance", Math.ceil((storeMB * GIB_PER_MB) / 0.75)],
    // The load fits on one instance, and there are two replicas.
    ["Instances", 2]
  ]);
});

describe("the platform", () => {
  // The kubelet, log shipper, node exporter and CSI plugin run on every node.
  testFigures({...fleet, platform: "argo-cd"}, [["Per-node overhead: CPU", 0.18 + 0.35 + 0.1 + 0.205]]);

  // NKP runs one autoscaler for each workload cluster.
  testFigures({clusters: 400, provider: "nutanix"}, [["Cluster Autoscaler: total pods", 400]]);
});

describe("the nodes of a pool", () => {
  const context = createSizingContext(completeScenario(fleet, catalog), catalog);
  const pods = (scheduling: PodGroup["scheduling"], vcpu: number, memoryGiB: number): PodGroup => ({
    id: scheduling,
    name: scheduling,
    scheduling,
    requests: {vcpu, memoryGiB}
  });

  // A node of 8 vCPU and 32 GiB has 7 vCPU and 28 GiB for pods. Requests are divided by 0.8 for 20% headroom.
  test.each([
    ["40 vCPU that move: 50 / 7 = 7.1, plus a spare", [pods("summed", 30, 1), pods("summed", 10, 1)], 9],
    ["100 GiB that move: 125 / 28 = 4.5, plus a spare", [pods("summed", 1, 60), pods("summed", 1, 40)], 6],
    ["40 vCPU that stay: 50 / 7 = 7.1", [pods("sharded", 40, 1)], 8],
    ["100 GiB that stay: 125 / 28 = 4.5", [pods("sharded", 1, 100)], 5],
    [
      "40 vCPU that stay and 8 that move: 50 / 9 + 10 / 8 = 6.8, but 50 / 8 + 10 / 7 = 7.7",
      [pods("sharded", 40, 1), pods("summed", 8, 1)],
      9
    ]
  ])("carry %s", (_, groups, nodes) => {
    const load = createPoolLoad({pods: groups, overhead: {vcpu: 1, memoryGiB: 4}}, context);
    expect(
      evaluateAsNumbers(() => countNodesForTotalLoad("Platform workers: nodes", load, {vcpu: 8, memoryGiB: 32}, 1))
    ).toBe(nodes);
  });

  test("have slots for 400 pods: 500 with headroom / (110 − 2 network pods) = 4.6, plus a spare", () => {
    const groups = [300, 100].map((podCount) => ({...pods("summed", 1, 1), podCount}));
    const slots = countPodSlots(groups, false, {perNode: 110}, 400, context);
    expect(slots?.requiredNodes).toBe(6);
  });
});
