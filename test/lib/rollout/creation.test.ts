import {expect, test} from "vitest";
import {plan} from "../../../src/lib/plan/plan.js";
import {estimateRollout} from "../../../src/lib/rollout/rollout.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

const rolled = (input: ScenarioInput) => estimateRollout(plan(input, catalog), catalog);

test("rollout().time is that of the slowest: provider, rate limits, CPU, controllers, or a single cluster", () => {
  const quick = {prismConcurrency: 200, prismCreateSeconds: 5} as const;
  const slowest = (input: ScenarioInput) => rolled(input).time.slowest;
  expect(slowest({clusters: 300})).toBe("provider");
  expect(slowest({clusters: 60, capiVersion: "v1.12", ...quick})).toBe("clients");
  expect(slowest({clusters: 100, machines: 800, capiVersion: "v1.14", ...quick})).toBe("cpu");
  expect(slowest({clusters: 3_000, machines: 3_000, layout: "single", ...quick})).toBe("controllers");
  expect(slowest({clusters: 2, machines: 16})).toBe("cluster");
  const {time} = rolled({clusters: 300});
  expect(time.minutes).toBe(Math.max(...time.waits.map(({minutes}) => minutes)));
});

test("rollout().cpu is more for workers that one MachineDeployment creates at once than for the same in two", () => {
  const seconds = (machineDeployments: number) =>
    rolled({clusters: 1, machines: 100, machineDeployments}).cpu.seconds.likely;
  expect(seconds(2)).toBe(seconds(4));
  // two runs of 97 workers took 337 and 473 s without the provider, and one of 47 took 116
  expect(seconds(1)).toSatisfy((one: number) => one > 337 && one < 473);
  expect(seconds(2) / (2 * 116)).toBeCloseTo(1, 0);
});

// S004: a new machine takes 2 to 5 minutes to become a node; machines of a control plane are created one by one.
test("rollout().newCluster is the time of the machines that wait for each other, however few clusters there are", () => {
  const minutes = (input: ScenarioInput) => rolled({clusters: 1, ...input}).newCluster;
  expect(minutes({machines: 8, controlPlaneMachines: 3})).toEqual({low: 6, likely: 10.5, high: 15});
  expect(minutes({machines: 1, controlPlaneMachines: 1}).likely).toBe(3.5);
  expect(minutes({machines: 4, controlPlaneMachines: 1}).likely).toBe(7); // workers join the first machine
  expect(minutes({machines: 4, controlPlaneMachines: 0}).likely).toBe(3.5); // a control plane that is there already
  expect(minutes({machines: 1, controlPlaneMachines: 1, prismCreateSeconds: 600}).likely).toBe(10);
});

const creation = (input: ScenarioInput) => estimateRollout(plan(input, catalog), catalog).creation;
const qps = (input: ScenarioInput) => creation(input).limits.map((limit) => limit.qps);

test("creation() counts the calls of Metal3's first 100 clusters at 20 a second as 10 minutes at most", () => {
  const {calls, limits} = creation({
    clusters: 100,
    machines: 100,
    machineDeployments: 0,
    capiVersion: "v1.4",
    provider: "metal3"
  });
  expect(calls).toEqual({low: 3_000, likely: 6_000, high: 12_000});
  expect(limits[0]?.qps).toBe(20);
  expect(limits[0]?.minutes.high).toBe(10);
});

test("creation() follows the defaults of the version, and the slowest client", () => {
  expect(qps({capiVersion: "v1.14"})).toEqual([100, 200]);
  expect(qps({capiVersion: "v1.12"})).toEqual([20, 200]);
  expect(qps({capiVersion: "v1.14", providerVersion: "v1.8"})).toEqual([20, 20]);
  expect(qps({capiVersion: "v1.14", provider: "metal3"})).toEqual([20, 200]);
  expect(qps({capiVersion: "v1.3", provider: "aws"})).toEqual([20, 20]);
});

const provisioning = (input: ScenarioInput) => estimateRollout(plan(input, catalog), catalog).provisioning;

test("provisioning() takes what is published of the provider until its pace is set", () => {
  const aws = {clusters: 300, provider: "aws"} as const; // 6,000 machines, 10 at once
  expect(provisioning(aws).hours).toBeCloseTo((6_000 * 35) / 36_000, 9);
  expect(provisioning({...aws, prismCreateSeconds: 60, prismConcurrency: 10}).hours).toBe(10);
  expect(provisioning({clusters: 100, machines: 2_500}).addresses).toBe(7_500); // golden-domain G58, from S001
});

// Bare Metal Operator: 20 hosts at once; issues of it and of OpenShift's installer: 3 to 45 minutes for each
test("provisioning() of Metal3 installs 20 hosts at once, in 3 to 45 minutes each", () => {
  const fleet = {
    clusters: 1_000,
    machines: 1_000,
    controlPlaneMachines: 1,
    provider: "metal3",
    layout: "single"
  } as const;
  const {seconds, atOnce, hours} = provisioning(fleet);
  expect([atOnce, seconds.low / 60, seconds.high / 60]).toEqual([20, 3, 45]);
  expect(hours).toBeCloseTo((1_000 * 20) / 20 / 60, 9);
  const [own] = plan(fleet, catalog).demand.managementClusters;
  expect([own?.provisioningHours.low, own?.provisioningHours.high]).toEqual([2.5, 37.5]);
  expect(plan({...fleet, upgradeWindowHours: 2}, catalog).notices.map(({code}) => code)).toContain("upgrade-window");
});

test("provisioning() of the largest management cluster is what the demand model says of it", () => {
  for (const input of [{clusters: 300}, {clusters: 1_800, machines: 45_000}, {clusters: 60, prismCreateSeconds: 45}]) {
    const planned = plan(input, catalog);
    const {managementCluster, provisioning: ours} = estimateRollout(planned, catalog);
    const demand = planned.demand.managementClusters.find(({id}) => id === managementCluster);
    expect(ours.hours).toBeCloseTo(demand?.provisioningHours.likely ?? Number.NaN, 9);
    expect(ours.addresses).toBe(demand?.ipAddresses.likely);
  }
});
