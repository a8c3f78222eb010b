import {expect, test} from "vitest";
import {growthOf} from "../../../src/lib/growth/growth.js";
import {nodesVerdict, ownNodesAdvice} from "../../../src/lib/operations/own-nodes.js";
import {nodesNeeded} from "../../../src/lib/plan/capacity.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {overviewOf} from "../../../src/lib/risk/overview.js";
import {type OwnNodes, ownNodesOf} from "../../../src/lib/sizing/own-nodes.js";
import {nodeFigures, readCluster, scenarioOf} from "../../../src/lib/verify/cluster.js";
import {catalog, verify} from "../../library.js";
import {lines, written} from "../../own-cluster.js";

const fleet = (clusters: number) => plan({clusters, machines: 22 * clusters, provider: "aws"}, catalog);
const nodesOf = (workers: number, workerGiB: number, controlPlaneVcpu = 4) =>
  ownNodesOf({
    ownNodes: {controlPlanes: 3, controlPlaneVcpu, controlPlaneGiB: 16, workers, workerVcpu: 8, workerGiB}
  });

test("nodeFigures(nodes) takes machines for the size that they are sold as", () => {
  const sold = (memoryGiB: number) =>
    nodeFigures([{nodes: 3, role: "worker", vcpu: 8, memoryGiB, storageGB: 100}], catalog).workerGiB;
  expect([3.8, 7.6, 15.6, 31.26, 32, 61.8, 377].map(sold)).toEqual([4, 8, 16, 32, 32, 64, 384]);
  expect([11.6, 23.2, 46.9, 93].map(sold)).toEqual([12, 24, 48, 96]); // as virtual machines of one's own
  expect(sold(0)).toBe(0);
});

test.each([10, 60, 85, 140])(
  "nodesVerdict(nodes, plan) finds the nodes that a plan of %i clusters asks for enough",
  (clusters) => {
    const planned = fleet(clusters);
    const nodes = planned.bill.map(
      ({role, nodes, vcpu, memoryGiB}): OwnNodes => ({
        role: role === "control-plane" ? role : "worker",
        ...{nodes: nodes.plan, vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: 100}
      })
    );
    expect(nodes).toHaveLength(2);
    expect(nodesVerdict(nodes, planned, catalog).enough).toBe(true);
  }
);

test("nodesVerdict(nodes, plan) follows the size of the workers without a cliff", () => {
  const planned = fleet(85);
  const carried = [20, 24, 28, 30, 31, 32, 36].map((gib) => nodesVerdict(nodesOf(3, gib), planned, catalog).clusters);
  for (const [index, clusters] of carried.entries()) expect(clusters).toBeGreaterThanOrEqual(carried[index - 1] ?? 0);
  expect(carried[4]).toBeGreaterThan(0.9 * (carried[5] ?? 0)); // 31 GiB are 3 % less than 32
});

test.each([0, 3])(
  "nodesNeeded(nodes, plan) names nodes that are enough, and none where one's own are, of %i workers",
  (workers) => {
    const planned = fleet(400);
    const own = nodesOf(workers, 16);
    const needed = nodesNeeded(own, planned, catalog);
    expect(needed.map(({needed: {role}}) => role)).toEqual(["control-plane", "worker"]);
    const changed = needed.map((one) => one.needed);
    expect(nodesVerdict(own, planned, catalog).enough).toBe(false);
    expect(nodesVerdict(changed, planned, catalog).enough).toBe(true);
    expect(nodesNeeded(changed, planned, catalog)).toEqual([]);
  }
);

const measuredAs = (line: string, by: string) =>
  plan(scenarioOf(readCluster(written(lines).replace(line, by)), verify().queries, catalog), catalog);

test("ownNodesAdvice(plan) says first that etcd's quota is nearly full", () => {
  const {sentence} = ownNodesAdvice(measuredAs("database 1.5e+09", "database 2.0e+09"), catalog);
  expect(sentence).toMatch(/^etcd takes 93 % of its quota: raise it now[.] Your 7 nodes are big enough/); // 2.0 / 2.147
  expect(ownNodesAdvice(measuredAs("", ""), catalog).sentence).toMatch(/^Your 7 nodes/); // 70 %
});

test("ownNodesAdvice(plan) enlarges a control plane that is too small", () => {
  const planned = measuredAs("control-plane 4 16384256Ki", "control-plane 2 4148044Ki");
  const {needed, sentence} = ownNodesAdvice(planned, catalog);
  expect(sentence).toMatch(/The control plane is short of memory first[.]$/); // 4 GB for the API server alone
  // the smallest nodes of data/rules.csv: 60 % of 16 GiB hold the API server, and 70 % of two times 4 vCPU its 3 cores
  expect(needed.map(({what}) => what)).toEqual([
    "Enlarge the control-plane nodes from 2 vCPU and 4 GiB to 4 vCPU and 16 GiB"
  ]);
  const changed = [...needed.map((one) => one.needed), ...ownNodesOf(planned.scenario).slice(1)];
  expect(nodesVerdict(changed, planned, catalog).enough).toBe(true);
});

test("overviewOf(input) begins with what a running cluster needs at once", () => {
  const file = written(lines).replace("1.5e+09", "2.0e+09").replace("4 16384256Ki", "2 4148044Ki");
  const {actions} = overviewOf(
    growthOf(scenarioOf(readCluster(file), verify().queries, catalog), {}, catalog, "2026-12-22")
  );
  expect(actions.slice(0, 2).map(({date, what}) => `${date}: ${what}`)).toEqual([
    "2027-01-01: Raise the quota of etcd",
    "2027-01-01: Enlarge the control-plane nodes from 2 vCPU and 4 GiB to 4 vCPU and 16 GiB"
  ]);
});
