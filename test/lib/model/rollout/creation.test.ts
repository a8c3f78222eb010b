import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";

const planRollout = (input: ScenarioInput) => estimateCreationAndUpgradeTimes(plan(input, catalog), catalog);

describe("the estimate of fleet creation time", () => {
  test("names the bottleneck: provider, rate limits, CPU, controllers or a single cluster's creation time", () => {
    const quick = {prismConcurrency: 200, prismCreateSeconds: 5} as const;
    const slowest = (input: ScenarioInput) => planRollout(input).time.slowest;
    expect(slowest({clusters: 300})).toBe("provider");
    expect(slowest({clusters: 60, capiVersion: "v1.12", ...quick})).toBe("clients");
    expect(slowest({clusters: 100, machines: 800, capiVersion: "v1.14", ...quick})).toBe("cpu");
    expect(slowest({clusters: 3_000, machines: 3_000, layout: "single", ...quick})).toBe("controllers");
    expect(slowest({clusters: 2, machines: 16})).toBe("cluster");
  });

  test("equals the time that the slowest bottleneck requires", () => {
    const {time} = planRollout({clusters: 300});
    expect(time.minutes).toBe(Math.max(...time.waits.map(({minutes}) => minutes)));
  });

  test("uses more CPU when one large MachineDeployment creates all workers", () => {
    const seconds = (machineDeployments: number) =>
      planRollout({clusters: 1, machines: 100, machineDeployments}).cpu.seconds.likely;
    expect(seconds(2)).toBe(seconds(4));
    // Excluding the provider, two runs with 97 workers took 337 s and 473 s, and one with 47 workers took 116 s.
    expect(seconds(1)).toSatisfy((value: number) => value > 337 && value < 473);
    expect(seconds(2) / (2 * 116)).toBeCloseTo(1, 0);
  });

  // According to S004, a new machine becomes a node in 2 to 5 minutes. Control plane machines are created one at a
  // time.
  test("adds up the sequential machine creations in a single cluster", () => {
    const minutes = (input: ScenarioInput) => planRollout({clusters: 1, ...input}).newCluster;
    expect(minutes({machines: 8, controlPlaneMachines: 3})).toEqual({low: 6, likely: 10.5, high: 15});
    expect(minutes({machines: 1, controlPlaneMachines: 1}).likely).toBe(3.5);
    // Workers join after the first control plane machine is ready.
    expect(minutes({machines: 4, controlPlaneMachines: 1}).likely).toBe(7);
    // A managed control plane already exists.
    expect(minutes({machines: 4, controlPlaneMachines: 0}).likely).toBe(3.5);
    expect(minutes({machines: 1, controlPlaneMachines: 1, prismCreateSeconds: 600}).likely).toBe(10);
  });
});

const creation = (input: ScenarioInput) => estimateCreationAndUpgradeTimes(plan(input, catalog), catalog).creation;
const qps = (input: ScenarioInput) => creation(input).limits.map((limit) => limit.qps);

describe("fleet creation under API rate limits", () => {
  test("takes at most 10 minutes for Metal3's first 100 clusters at 20 QPS", () => {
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

  test("uses the default QPS of the slowest client for each version", () => {
    expect(qps({capiVersion: "v1.14"})).toEqual([100, 200]);
    expect(qps({capiVersion: "v1.12"})).toEqual([20, 200]);
    expect(qps({capiVersion: "v1.14", providerVersion: "v1.8"})).toEqual([20, 20]);
    expect(qps({capiVersion: "v1.14", provider: "metal3"})).toEqual([20, 200]);
    expect(qps({capiVersion: "v1.3", provider: "aws"})).toEqual([20, 20]);
  });
});

const provisioning = (input: ScenarioInput) =>
  estimateCreationAndUpgradeTimes(plan(input, catalog), catalog).provisioning;

describe("machine provisioning time", () => {
  test("uses the provider's published rate unless the scenario overrides it", () => {
    // The fleet has 6,000 machines, created 10 at a time.
    const aws = {clusters: 300, provider: "aws"} as const;
    expect(provisioning(aws).hours).toBeCloseTo((6_000 * 35) / 36_000, 9);
    expect(provisioning({...aws, prismCreateSeconds: 60, prismConcurrency: 10}).hours).toBe(10);
  });

  test("requires three IP addresses per machine", () => {
    // This is golden-domain case G58, from S001.
    expect(provisioning({clusters: 100, machines: 2_500}).addresses).toBe(7_500);
  });

  // The Bare Metal Operator installs 20 hosts at once. Its issues and those of OpenShift's installer report 3 to 45
  // minutes per host.
  test("installs 20 Metal3 hosts at a time, in 3 to 45 minutes each", () => {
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
    const [cluster] = plan(fleet, catalog).demand.managementClusters;
    expect([cluster?.provisioningHours.low, cluster?.provisioningHours.high]).toEqual([2.5, 37.5]);
    expect(listNotices(plan({...fleet, upgradeWindowHours: 2}, catalog)).map(({code}) => code)).toContain(
      "upgrade-window"
    );
  });

  test("matches the provisioning hours and IP address count that plan() gives for the largest management cluster", () => {
    for (const input of [
      {clusters: 300},
      {clusters: 1_800, machines: 45_000},
      {clusters: 60, prismCreateSeconds: 45}
    ]) {
      const planned = plan(input, catalog);
      const {managementCluster, provisioning: estimate} = estimateCreationAndUpgradeTimes(planned, catalog);
      const demand = planned.demand.managementClusters.find(({id}) => id === managementCluster);
      expect(estimate.hours).toBeCloseTo(demand?.provisioningHours.likely ?? Number.NaN, 9);
      expect(estimate.addresses).toBe(demand?.ipAddresses.likely);
    }
  });
});
