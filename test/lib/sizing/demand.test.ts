import fc from "fast-check";
import {expect, test} from "vitest";
import {demandFigureKeys, fleetFigureKeys, type Provider} from "../../../src/lib/catalog/vocabulary.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";
import {fleet, scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const demandOf = (input: ScenarioInput) => plan(input, catalog).demand;
const single = (input: ScenarioInput) => {
  const [own] = demandOf({...input, layout: "single"}).managementClusters;
  if (!own) throw new Error("no management cluster");
  return own;
};

test("plan(500 clusters of 20 machines) asks for what was worked out by hand", () => {
  const own = single({clusters: 500, machines: 10_000});
  expect(own.objects.likely).toBe(49_500);
  expect(own.customResources.likely).toBe(35_000);
  const cluster = 27.757 + 20.356 + 23.07; // custom resources, those of a MachineDeployment, Secrets and the like
  const stored = (500 * cluster + 1_500 * (20.362 + 14.3) + 8_500 * (16.648 + 1.85)) / 1_000;
  expect(own.logicalMB.likely).toBeCloseTo(stored, 6);
  expect(own.etcdCleanMB.likely).toBeCloseTo(12 + 1.2 * stored, 6);
  expect(own.etcdDbMB.likely).toBeCloseTo(12 + 1.2 * (stored + 40 * 500 * 0.0057), 6);
  expect(own.capiSeries.likely).toBe(930_000);
  expect([own.controlPlaneMachines, own.workers, own.machineDeployments]).toEqual([1_500, 8_500, 500]);
});

test("plan() of any scenario: low <= likely <= high, nothing negative, and the fleet is its parts together", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      const {fleet: all, managementClusters} = demandOf(input);
      for (const part of managementClusters) {
        for (const key of demandFigureKeys) {
          const {low, likely, high} = part[key];
          expect([key, 0 <= low && low <= likely && likely <= high && high < Infinity]).toEqual([key, true]);
        }
        expect(part.workers).toBeGreaterThanOrEqual(0);
        expect(part.controlPlaneMachines + part.workers).toBeCloseTo(part.machines, 6);
      }
      for (const key of fleetFigureKeys) {
        for (const level of ["low", "likely", "high"] as const) {
          const each = managementClusters.map((part) => part[key][level]);
          // the compactor works on one group of blocks at a time
          const whole = key === "compactorDiskGB" ? Math.max(...each) : each.reduce((total, one) => total + one, 0);
          expect(Math.abs(all[key][level] - whole)).toBeLessThanOrEqual(1e-9 * whole);
        }
      }
    }),
    {numRuns: tries(150)}
  );
});

test("demand never falls with more clusters or machines, at any level", () => {
  fc.assert(
    fc.property(
      fleet,
      fc.integer({min: 0, max: 2_000}),
      fc.integer({min: 0, max: 40_000}),
      (input, clusters, machines) => {
        const more = {
          clusters: Math.min(50_000, input.clusters + clusters),
          machines: Math.min(2_000_000, Math.max(input.machines + machines, input.clusters + clusters))
        };
        const [before, after] = [single(input), single(more)];
        for (const key of demandFigureKeys) {
          for (const level of ["low", "likely", "high"] as const) {
            expect([key, level, after[key][level] >= before[key][level] * (1 - 1e-12)]).toEqual([key, level, true]);
          }
        }
      }
    ),
    {numRuns: tries(200)}
  );
});

test("demand is continuous but for whole-number steps: one machine more changes little", () => {
  const steps = new Set(["etcdQuotaGiB", "etcdAlarmMB", "etcdMemoryGiB", "shards"]); // quotas and shards are whole
  for (const machines of [600, 2_400, 6_000, 9_999, 30_000]) {
    const guide = {clusters: 300, basis: "guide"} as const;
    const [before, after] = [single({...guide, machines}), single({...guide, machines: machines + 1})];
    for (const key of demandFigureKeys.filter((name) => !steps.has(name))) {
      const change = Math.abs(after[key].likely - before[key].likely) / Math.max(1, before[key].likely);
      expect([key, change < 0.01]).toEqual([key, true]);
    }
  }
});

// Kinds of a machine: GCPMachine; VSphereMachine and VSphereVM; Metal3Machine with data, claim, host and its hardware.
test("a provider's manager asks for memory and CPU by the objects that it caches and reconciles", () => {
  const manager = (provider: Provider) => {
    const found = single({clusters: 300, machines: 6_000, provider}).controllers.find(
      ({id}) => id === "infrastructure"
    );
    if (!found) throw new Error(`${provider} has no manager`);
    return found;
  };
  const [few, more, most] = [manager("gcp"), manager("vsphere"), manager("metal3")];
  for (const figure of ["memoryGiB", "restMemoryGiB", "cores"] as const) {
    for (const level of ["low", "likely", "high"] as const) {
      expect(few[figure][level]).toBeLessThan(more[figure][level]);
      expect(more[figure][level]).toBeLessThan(most[figure][level]);
    }
  }
  // as many objects as with vSphere, but its manager reads Secrets past its cache
  expect(manager("openstack").memoryGiB.likely).toBeLessThan(more.memoryGiB.likely);
  // the same number of objects as with GCP, every ten hours instead of ten minutes
  expect(manager("nutanix").cores.likely).toBeLessThan(few.cores.likely);
});

test("classes give control planes, workers and MachineDeployments in their proportions", () => {
  const own = single({
    classes: [
      {name: "edge", clusters: 80, controlPlaneMachines: 1, workers: 0, machineDeployments: 0},
      {name: "large", clusters: 20, controlPlaneMachines: 3, workers: 47, machineDeployments: 4}
    ]
  });
  expect([own.clusters, own.machines]).toEqual([100, 80 + 20 * 50]);
  expect(own.controlPlaneMachines).toBeCloseTo(80 + 60, 9);
  expect(own.workers).toBeCloseTo(940, 9);
  expect(own.machineDeployments).toBeCloseTo(80, 9);
});
