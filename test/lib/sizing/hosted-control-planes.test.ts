import fc from "fast-check";
import {expect, test} from "vitest";
import {computeCurrentHeadroom} from "../../../src/lib/growth/headroom/table.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {estimateRollout} from "../../../src/lib/rollout/rollout.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog, pricedCatalog} from "../../library.js";
import {tries} from "../../tries.js";

const hosted = {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "hypershift", layout: "single"} as const;
const lineOf = (input: ScenarioInput) =>
  plan({...hosted, ...input}, catalog).bill.find(({role}) => role === "hosted-control-planes");
/** Nodes of 16 vCPU and 64 GiB, filled to 80 %, and one to spare. */
const nodesFor = (vcpu: number, gib: number) => Math.ceil(Math.max(vcpu / 16, gib / 64) / 0.8) + 1;

// HyperShift, management cluster sizing: 6 vCPU and 22 GiB up to 10 workers, 14 and 47 up to 100, above 24 and 86.
test("a control plane of HyperShift has the size that its workers ask for", () => {
  const nodes = (workers: number) => lineOf({clusters: 100, machines: 100 * workers})?.nodes.plan;
  for (const workers of [3, 5, 10]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(600, 2_200)]);
  for (const workers of [30, 50, 100]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(1_400, 4_700)]);
  for (const workers of [200, 500]) expect([workers, nodes(workers)]).toEqual([workers, nodesFor(2_400, 8_600)]);
});

test("of classes each has its own size, however near to the next", () => {
  const shape = {controlPlaneMachines: 0, machineDeployments: 1};
  const classes = [
    {name: "edge", clusters: 40, workers: 10, ...shape},
    {name: "mean", clusters: 20, workers: 11, ...shape},
    {name: "large", clusters: 10, workers: 101, ...shape},
    {name: "own", clusters: 60, workers: 5, controlPlaneMachines: 3, machineDeployments: 1}
  ];
  const {clusters: _, controlPlaneMachines: __, ...mixed} = hosted;
  const line = plan({...mixed, classes}, catalog).bill.find(({role}) => role === "hosted-control-planes");
  expect(line?.nodes.plan).toBe(nodesFor(40 * 6 + 20 * 14 + 10 * 24, 40 * 22 + 20 * 47 + 10 * 86));
});

test("hosted control planes never ask for less with more clusters or more workers, and high has the size of each cluster", () => {
  const size = fc.record({clusters: fc.integer({min: 1, max: 400}), each: fc.integer({min: 1, max: 300})});
  fc.assert(
    fc.property(
      size,
      fc.integer({min: 0, max: 60}),
      fc.integer({min: 0, max: 2_000}),
      ({clusters, each}, more, workers) => {
        const machines = clusters * each;
        const before = lineOf({clusters, machines});
        const after = lineOf({clusters: clusters + more, machines: Math.max(machines + workers, clusters + more)});
        for (const bound of ["low", "plan", "high"] as const)
          expect(after?.nodes[bound]).toBeGreaterThanOrEqual(before?.nodes[bound] ?? Number.NaN);
        const gib = each <= 10 ? 22 : each <= 100 ? 47 : 86;
        expect(before?.nodes.high).toBeGreaterThanOrEqual(nodesFor(0, clusters * gib));
      }
    ),
    {numRuns: tries(100)}
  );
});

test("pods fill nodes where they ask for little, and figures of one's own count for every size", () => {
  expect(lineOf({hostedFigures: {cores: 1, memoryGiB: 2}})?.nodes.plan).toBe(Math.ceil((90 * 78) / 250) + 1);
  expect(lineOf({hostedFigures: {cores: 9}, machines: 90})?.nodes.plan).toBe(nodesFor(90 * 9, 90 * 22));
  expect(lineOf({hostedControlPlanes: "kkp"})?.nodes.plan).toBe(Math.ceil((90 * 6) / 250) + 1);
});

const kubermatic = {...hosted, clusters: 100, machines: 300, hostedControlPlanes: "kkp"} as const;
const said = (input: ScenarioInput, code: string) =>
  plan({...kubermatic, ...input}, catalog).notices.find((one) => one.code === code)?.message;

// Karpenter issue 2287: AWS attaches 27 devices to a node, so that 300 volumes take 12. The plan's 25 is from Kubernetes.
test("volumes decide where a node attaches few: on AWS 100 control planes take 12 nodes and a spare", () => {
  const line = lineOf({...kubermatic, provider: "aws"});
  expect(line?.nodes.plan).toBe(Math.ceil(300 / 27) + 1);
  // 25 / 3 control planes of 0.37 cores and 1.16 GiB fit the smallest node; on Azure a smaller one attaches fewer
  expect([line?.vcpu.plan, line?.memoryGiB.plan, lineOf({...kubermatic, provider: "azure"})?.vcpu.plan]).toEqual([
    4, 16, 16
  ]);
  expect(line?.storageGB.plan).toBe(100 + Math.ceil((25 / 3) * 16.1));
  expect(said({provider: "aws"}, "control-planes-hosted")).toContain(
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
] as const)("with %j, hosted control planes take %i nodes, and volumes are counted", (input, nodes) => {
  expect(lineOf({...kubermatic, ...input})?.nodes.plan).toBe(nodes);
  expect(said(input, "control-planes-hosted")).not.toContain("not counted");
});

test("where nobody published how many volumes a node attaches, the plan says that it does not count them", () => {
  expect(said({provider: "metal3"}, "control-planes-hosted")).toContain("volume attachment limit is not checked");
});

test("the room ends with the volumes that the nodes attach, one node lost", async () => {
  const {rows, enough} = computeCurrentHeadroom(
    plan({...kubermatic, clusters: 95, provider: "aws"}, catalog).scenario,
    await pricedCatalog("aws")
  );
  expect(enough).toBe((12 * 25) / 3);
  expect(rows[0]).toMatchObject({
    name: "Hosted control plane node volume capacity",
    used: 285,
    capacity: 300
  });
});

// Kubermatic issue 3748: a new version for 100 clusters started 300 pods. The half that stands twice is taken from it.
test("a new version for all at once is warned of with its pods and nodes, and the plan has room for ten", () => {
  expect(said({provider: "gcp"}, "hosted-surge")).toMatch(
    /300 surge pods\. For the 100 control planes .* requires 1 extra node\. Upgrade 10 at/
  );
  const nodes = (pods: number) => lineOf({clusters: 10, hostedControlPlanes: "kkp", hostedFigures: {pods}})?.nodes.plan;
  expect([nodes(16), nodes(17)]).toEqual([2, 3]); // ten of 17 pods and half as many again are more than 250
});

// Kubermatic issue 12051: 11 clusters at once. How long one takes is our estimate, and no figure of the report.
test("from eleven clusters on the pace of Kubermatic's controller is warned of, and counts in the time to create them", () => {
  const pace = (clusters: number) => said({clusters, machines: 3 * clusters}, "hosted-pace");
  expect([pace(10), pace(11)]).toEqual([undefined, expect.stringContaining("Raise maximumParallelReconciles")]);
  const {time} = estimateRollout(plan(kubermatic, catalog), catalog);
  expect(time.waits.find(({id}) => id === "control-planes")?.minutes).toBe((100 / 10) * 3);
  expect(said({hostedControlPlanes: "hypershift"}, "hosted-pace")).toContain("is not included");
});
