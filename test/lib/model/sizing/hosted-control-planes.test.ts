import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {listPrerequisites} from "../../../../src/lib/analyses/bom/prerequisites.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {convertVcpuToCores} from "../../../../src/lib/model/cost/host-packing.js";
import {getCapacity} from "../../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {onprem} from "../../../support/priced.js";
import {tries} from "../../../support/tries.js";

const hosted = {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "hypershift", layout: "single"} as const;
const planHostedNodes = (input: ScenarioInput) =>
  plan({...hosted, ...input}, catalog).bill.find(({role}) => role === "hosted-control-planes");
/** Counts the nodes of 16 vCPU and 64 GiB that a load requires at 80% utilization, plus one spare. */
const nodesFor = (vcpu: number, gib: number) => Math.ceil(Math.max(vcpu / 16, gib / 64) / 0.8) + 1;

describe("hosted control plane sizing", () => {
  // HyperShift's management cluster sizing guide gives 6 vCPU and 22 GiB for up to 10 workers, 14 vCPU and 47 GiB for
  // up to 100, and 24 vCPU and 86 GiB above that.
  test("sizes each HyperShift control plane by its cluster's worker count", () => {
    const nodes = (workers: number) => planHostedNodes({clusters: 100, machines: 100 * workers})?.nodes.plan;
    for (const workers of [3, 5, 10]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(600, 2_200)]);
    for (const workers of [30, 50, 100]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(1_400, 4_700)]);
    for (const workers of [200, 500]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(2_400, 8_600)]);
  });

  test.each(["kamaji", "k0smotron", "kkp", "hypershift"] as const)(
    "gives the three etcd members of one %s control plane a node each",
    (hostedControlPlanes) => {
      for (const more of [{}, {vmSizes: ["any"]}, {provider: "aws"}] satisfies ScenarioInput[])
        expect(planHostedNodes({clusters: 1, machines: 3, hostedControlPlanes, ...more})?.nodes.plan).toBe(3);
    }
  );

  test("sizes the control planes of each cluster profile separately", () => {
    const shape = {controlPlaneMachines: 0, machineDeployments: 1};
    const classes = [
      {name: "edge", clusters: 40, workers: 10, ...shape},
      {name: "mean", clusters: 20, workers: 11, ...shape},
      {name: "large", clusters: 10, workers: 101, ...shape},
      {name: "own", clusters: 60, workers: 5, controlPlaneMachines: 3, machineDeployments: 1}
    ];
    const {clusters: _, controlPlaneMachines: __, ...mixed} = hosted;
    const line = plan({...mixed, classes}, catalog).bill.find(({role}) => role === "hosted-control-planes");
    // A row that averages just above a size's workers needs that size's requests in proportion.
    const requests = (small: number, medium: number) => 40 * small + 20 * small * 1.1 + 10 * medium * 1.01;
    expect(line?.nodes.plan).toBe(nodesFor(requests(6, 14), requests(22, 47)));
  });

  test("never has less memory for a larger fleet, and its high estimate has memory for every control plane", async () => {
    const size = fc.record({clusters: fc.integer({min: 1, max: 400}), each: fc.integer({min: 1, max: 300})});
    await fc.assert(
      fc.property(
        size,
        fc.integer({min: 0, max: 60}),
        fc.integer({min: 0, max: 2_000}),
        ({clusters, each: workersPerCluster}, addedClusters, workers) => {
          const machines = clusters * workersPerCluster;
          const before = planHostedNodes({clusters, machines});
          const after = planHostedNodes({
            clusters: clusters + addedClusters,
            machines: Math.max(machines + workers, clusters + addedClusters)
          });
          for (const bound of ["low", "plan", "high"] as const)
            expect(after?.total.memoryGiB[bound]).toBeGreaterThanOrEqual(before?.total.memoryGiB[bound] ?? Number.NaN);
          const gib = workersPerCluster <= 10 ? 22 : workersPerCluster <= 100 ? 47 : 86;
          expect(before?.nodes.high).toBeGreaterThanOrEqual(nodesFor(0, clusters * gib));
        }
      ),
      // In this example, the larger fleet gets fewer nodes of twice the size.
      {numRuns: tries(100), examples: [[{clusters: 5, each: 1}, 0, 92]]}
    );
  });

  test("applies user-entered CPU and memory per control plane, and the pods-per-node limit", () => {
    expect(planHostedNodes({hostedFigures: {cores: 1, memoryGiB: 2}})?.nodes.plan).toBe(Math.ceil((90 * 78) / 250) + 1);
    const standard = {"rule/hosted-node-vcpu": 16};
    expect(planHostedNodes({hostedFigures: {cores: 9}, machines: 90, overrides: standard})?.nodes.plan).toBe(
      nodesFor(90 * 9, 90 * 22)
    );
    expect(planHostedNodes({hostedControlPlanes: "kkp", overrides: standard})?.nodes.plan).toBe(
      Math.ceil((90 * 6) / 250) + 1
    );
  });

  test("puts a few small control planes on standard workers", () => {
    const nodes = planHostedNodes({hostedControlPlanes: "kamaji", clusters: 5});
    expect([nodes?.nodes.plan, nodes?.vcpu.plan, nodes?.memoryGiB.plan]).toEqual([3, 8, 32]);
  });
});

const kubermatic = {...hosted, clusters: 100, machines: 300, hostedControlPlanes: "kkp"} as const;
const findMessage = (input: ScenarioInput, code: string) =>
  listNotices(plan({...kubermatic, ...input}, catalog)).find((notice) => notice.code === code)?.message;

describe("the volume attachment check for hosted control planes", () => {
  // In Karpenter issue 2287, AWS attaches 27 devices per node, so 300 volumes require 12 nodes. The plan uses the
  // Kubernetes limit of 25.
  test("requires 12 nodes plus a spare to attach 300 volumes on AWS", () => {
    const line = planHostedNodes({...kubermatic, provider: "aws"});
    expect(line?.nodes.plan).toBe(Math.ceil(300 / 27) + 1);
    // The 25 / 3 control planes of 0.37 cores and 1.16 GiB fit the smallest node. On Azure, smaller nodes attach fewer
    // volumes.
    expect([
      line?.vcpu.plan,
      line?.memoryGiB.plan,
      planHostedNodes({...kubermatic, provider: "azure"})?.vcpu.plan
    ]).toEqual([4, 16, 16]);
    expect(line?.storageGB.plan).toBe(100 + Math.ceil((25 / 3) * 16.1));
    expect(findMessage({provider: "aws"}, "control-planes-hosted")).toContain(
      "13 dedicated nodes. The node count is driven by volumes."
    );
  });

  test.each([
    [{provider: "vsphere"}, Math.ceil(300 / 59) + 1],
    [{provider: "hetzner"}, Math.ceil(300 / 16) + 1],
    [{provider: "gcp"}, Math.ceil(630 / 250) + 1],
    [{provider: "metal3", hostedFigures: {nodeVolumes: 10}}, 300 / 10 + 1],
    [{provider: "aws", hostedFigures: {volumes: 0}}, Math.ceil(630 / 250) + 1],
    [{provider: "aws", hostedControlPlanes: "kamaji"}, Math.ceil(44 / 16 / 0.8) + 1]
  ] as const)("with the settings %j, plans %i nodes for 100 control planes", (input, nodes) => {
    expect(planHostedNodes({...kubermatic, ...input})?.nodes.plan).toBe(nodes);
    expect(findMessage(input, "control-planes-hosted")).not.toContain("not counted");
  });

  test("warns that the limit is unchecked when the provider publishes none", () => {
    expect(findMessage({provider: "metal3"}, "control-planes-hosted")).toContain(
      "volume attachment limit is not checked"
    );
  });

  test("grows the pool beyond the volumes that can be attached with one node down", async () => {
    const planned = plan({...kubermatic, clusters: 95, provider: "aws"}, await pricedCatalog("aws"));
    expect(getCapacity(planned).ofPool(["mc1-hosted-control-planes"])).toEqual({
      clusters: (12 * 25) / 3,
      isFixed: false
    });
  });
});

describe("hosted control plane rollout", () => {
  // In Kubermatic issue 3748, upgrading 100 clusters started 300 pods. The 50% surge comes from that report.
  test("warns about the surge pods and nodes needed to upgrade all clusters at once", () => {
    expect(findMessage({provider: "gcp"}, "hosted-surge")).toMatch(
      /300 surge pods\. For the 100 control planes .* requires 1 extra node\. Upgrade 10 at/
    );
  });

  test("reserves surge capacity for upgrading ten control planes at a time", () => {
    const nodes = (pods: number) =>
      planHostedNodes({clusters: 10, hostedControlPlanes: "kkp", hostedFigures: {pods}})?.nodes.plan;
    // Ten control planes of 34 pods, plus 50% surge, exceed two nodes of 250 pods. One more node is the spare.
    expect([nodes(33), nodes(34)]).toEqual([3, 4]);
  });

  // Kubermatic issue 12051 reports 11 clusters at once. The time per cluster is our estimate, not part of the report.
  test("warns about Kubermatic's reconcile concurrency above ten clusters", () => {
    const pace = (clusters: number) => findMessage({clusters, machines: 3 * clusters}, "hosted-pace");
    expect([pace(10), pace(11)]).toEqual([undefined, expect.stringContaining("Raise maximumParallelReconciles")]);
  });

  test("includes Kubermatic's reconcile concurrency in the creation time", () => {
    const {time} = estimateCreationAndUpgradeTimes(plan(kubermatic, catalog), catalog);
    expect(time.waits.find(({id}) => id === "control-planes")?.minutes).toBe((100 / 10) * 3);
  });

  test("notes that HyperShift's control plane creation time is not included", () => {
    expect(findMessage({hostedControlPlanes: "hypershift"}, "hosted-pace")).toContain("is not included");
  });
});

describe("nodes that run hosted etcd members", () => {
  test("have etcd's 10 ms fsync target and an IOPS target", () => {
    const line = planHostedNodes({});
    expect(line?.latencyMs).toBe(10);
    expect(line?.iops).toBeGreaterThanOrEqual(500); // etcd's recommendation for heavily loaded clusters
  });

  test("get one physical core per vCPU", () => {
    expect(convertVcpuToCores({role: "hosted-control-planes"}, 16, {critical: 1, other: 2})).toBe(16);
  });

  test("attach three volumes per k0smotron control plane", () => {
    // 300 volumes at 25 per node, plus one spare node.
    const input = {clusters: 100, machines: 300, provider: "aws", hostedControlPlanes: "k0smotron"} as const;
    expect(planHostedNodes(input)?.nodes.plan).toBe(13);
  });
});

test("the hosting pool in a cloud is sized for the loss of a zone", async () => {
  const aws = await pricedCatalog("aws");
  const fleet = {clusters: 500, provider: "aws", hostedControlPlanes: "kamaji"} as const;
  const [usual, forZone] = [plan(fleet, aws), plan({...fleet, survive: "zone"}, aws)];
  const sumVcpu = ({bill}: typeof usual) =>
    bill.find(({role}) => role === "hosted-control-planes")?.total.vcpu.plan ?? 0;

  expect(forZone.evaluation.violations.pools).toEqual([]);
  // Two of three zones carry the load.
  expect(sumVcpu(forZone) / sumVcpu(usual)).toBeGreaterThan(1.3);
});

describe("Kamaji's tenants", () => {
  const planTenants = (workers: number, input: ScenarioInput = {}) =>
    plan(
      {
        clusters: 600,
        machines: 600 * workers,
        managementClusters: 1,
        controlPlaneMachines: 0,
        hostedControlPlanes: "kamaji",
        platform: "cluster-api",
        ...input
      },
      catalog
    );
  const getGiBEach = (workers: number, input?: ScenarioInput) =>
    Number(
      planTenants(workers, input).poolLoads.find(({role}) => role === "hosted-control-planes")?.pods[0]?.memoryGiB
    ) / 600;

  // Two idle replicas with 20 Nodes, 600 pods and 40 CRDs used 1.05 GiB without etcd, in one run on Kubernetes 1.34.
  test("have the memory that was measured, and more for larger clusters", () => {
    expect(getGiBEach(20)).toBeGreaterThan(1.05);
    expect(getGiBEach(20)).toBeLessThan(1.25);
    // 27 more workers store 27 × 30 × 16 kB, which two API servers hold 2.4 times and three etcd members 1.73 times.
    expect(getGiBEach(30) - getGiBEach(3)).toBeCloseTo((12.96e6 * (2 * 2.4 + 3 * 1.73)) / 2 ** 30);
  });

  test("have memory for NKP's CRDs, unless the user counted them", () => {
    const nkp = {platform: "nkp"} as const;
    // Two API servers hold 60 more CRDs of 2.5 MB each, 2.4 times.
    expect(getGiBEach(20, nkp) - getGiBEach(20)).toBeCloseTo((2 * 60 * 2.5e6 * 2.4) / 2 ** 30);
    expect(getGiBEach(20, {...nkp, overrides: {"constant/workload-crds": 40}})).toBeCloseTo(getGiBEach(20));
  });

  test("have the memory that the user entered", () => {
    expect(getGiBEach(20, {hostedFigures: {memoryGiB: 0.5}})).toBeCloseTo(0.5);
    expect(getGiBEach(20, {overrides: {"hosted/kamaji/memoryGiB": 0.7}})).toBeCloseTo(0.7);
  });

  test("have a DataStore per 100, and 30 snapshots of about 15 MB each", () => {
    const find = (name: string) => listPrerequisites(planTenants(20)).find((item) => item.name === name);
    expect(find("Kamaji DataStore")?.quantity).toBe(6);
    const backupGB = Number.parseInt(find("Backup location")?.details ?? "", 10);
    expect(backupGB).toBeGreaterThan(600 * 30 * 0.0146);
    expect(backupGB).toBeLessThan(300);
  });
});

test("control planes with less memory never cost more", () => {
  const fleet = {clusters: 600, controlPlaneMachines: 0, hostedControlPlanes: "kamaji"} as const;
  const costs = [0.8, 0.95, 1.15, 1.5, 2, 2.4, 3].map((memoryGiB) =>
    Number(plan({...fleet, hostedFigures: {memoryGiB}}, onprem).cost?.month.plan)
  );
  expect(costs).toEqual(costs.toSorted((a, b) => a - b));
});
