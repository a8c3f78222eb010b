import {describe, expect, test} from "vitest";
import {judgeRunningCluster} from "../../../../src/lib/analyses/growth/running-cluster.js";
import {buildOrdersForecast} from "../../../../src/lib/analyses/queries/orders.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type OpenPlan, openPlan} from "../../../answers/user.js";

const TODAY = "2026-12-30";
const fleet: ScenarioInput = {clusters: 28, machines: 250, growthPercent: 0, basis: "demand", sizedFor: "first-order"};

/**
 * NKP's pods for this fleet request about 29 vCPU, and a worker of 8 vCPU has about 7 left after its own agents. They
 * therefore need five running workers, or six with a spare.
 */
function openCluster(workers: number, settings: ScenarioInput = {}): OpenPlan {
  const ownNodes = {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16, workers, workerVcpu: 8, workerGiB: 32};
  return openPlan({...fleet, ...settings, ownNodes: {...ownNodes, ...settings.ownNodes}}, TODAY);
}

describe("judgeRunningCluster", () => {
  test.each([
    [3, "too-small"],
    [5, "not-redundant"],
    [6, "fits"]
  ])("judges %i workers as %s", (workers, verdict) => {
    expect(judgeRunningCluster(openCluster(workers).forecast())).toBe(verdict);
  });

  test("says that NKP's default four workers run", () => {
    expect(judgeRunningCluster(openCluster(4).forecast())).toBe("not-redundant");
  });

  test.each([1, 2])("does not call %i control plane nodes N+1, because etcd would lose its quorum", (controlPlanes) => {
    expect(judgeRunningCluster(openCluster(6, {ownNodes: {controlPlanes}}).forecast())).toBe("not-redundant");
  });

  test.each([
    [1, "too-small"],
    [2, "fits"]
  ])("judges an idle control plane with %i vCPU as %s, because kubeadm requires 2", (controlPlaneVcpu, verdict) => {
    const idle = {clusters: 2, machines: 6, platform: "cluster-api", ownNodes: {controlPlaneVcpu}} as const;
    const forecast = openCluster(3, idle).forecast();
    expect(judgeRunningCluster(forecast)).toBe(verdict);
    expect(forecast.plan.bill.find(({role}) => role === "control-plane")?.vcpu.plan).toBeGreaterThanOrEqual(2);
  });

  test("judges today's fleet, whatever its growth and headroom", () => {
    expect(judgeRunningCluster(openCluster(6, {growthPercent: 200, headroomPercent: 50}).forecast())).toBe("fits");
  });

  test("calls any hardware too small for more VMs than one Prism Central holds", () => {
    const ownNodes = {controlPlaneVcpu: 64, controlPlaneGiB: 256, workerVcpu: 64, workerGiB: 256};
    const {forecast} = openCluster(30, {clusters: 1_500, machines: 45_000, ownNodes});
    expect(judgeRunningCluster(forecast())).toBe("too-small");
  });

  test("has no verdict without nodes", () => {
    expect(judgeRunningCluster(openPlan(fleet, TODAY).forecast())).toBeUndefined();
  });
});

describe("the Overview of a running cluster", () => {
  test.each([
    [3, /6 nodes are too small.* 3 workers/],
    [5, /8 nodes .*not N\+1.* 1 worker$/],
    [6, /9 nodes fit 28 clusters/]
  ])("counts the nodes with %i workers, and those that are missing to six", async (workers, heading) => {
    expect((await openCluster(workers).ask("keyFigures")).nextOrder?.heading).toMatch(heading);
  });

  test("gives the runway of those nodes apart from the runway after the order", async () => {
    expect(await openCluster(5).ask("keyFigures")).toMatchObject({ownedRunway: {months: 0}, runwayMonths: undefined});
    expect(await openCluster(6).ask("keyFigures")).toMatchObject({ownedRunway: undefined, runwayMonths: undefined});
  });
});

test.each([
  [3, "Too small"],
  [4, "Not N+1"]
])("Orders calls a pool of %i workers %s, as the verdict does", (workers, label) => {
  expect(Object.values(buildOrdersForecast(openCluster(workers).forecast()).capacities)).toContain(label);
});
