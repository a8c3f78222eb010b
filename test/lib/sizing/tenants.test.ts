import {expect, test} from "vitest";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

const planOf = (input: ScenarioInput) => plan(input, catalog);
const demandOf = (input: ScenarioInput) => {
  const [own] = planOf({clusters: 100, layout: "single", ...input}).demand.managementClusters;
  if (!own) throw new Error("no management cluster");
  return own;
};

test("hosted control planes and tenants are stored: they add to etcd, the API server and the limits", () => {
  const bare = demandOf({controlPlaneMachines: 0});
  const pods = demandOf({controlPlaneMachines: 0, hostedControlPlanes: "hypershift"});
  expect(pods.objects.likely - bare.objects.likely).toBe(100 * 78 * 2);
  expect(pods.logicalMB.likely - bare.logicalMB.likely).toBeCloseTo((100 * 78 * 2 * 8) / 1_000, 9);
  const [without, apps] = [demandOf({}), demandOf({tenants: {"argo-cd": 50}})];
  expect(apps.customResources.likely - without.customResources.likely).toBe(5_000);
  expect(apps.logicalMB.likely - without.logicalMB.likely).toBeCloseTo((5_000 * 15) / 1_000, 9);
  // 75 MB, decoded in the one version that is served, and three definitions
  const held = 2.4e-3 * (75 * 6.2 + 3 * 2.5);
  expect(apps.apiServerMemoryGB.likely - without.apiServerMemoryGB.likely).toBeCloseTo(held, 9);
  const used = (input: ScenarioInput) =>
    planOf({clusters: 100, ...input}).limits.find(({id}) => id === "custom-resources")?.demand;
  expect(used({tenants: {"argo-cd": 50}})).toBe((used({}) ?? 0) + 5_000);
});

test("objects of another tenant count as one type, by their number or by their bytes", () => {
  const fullest = (input: ScenarioInput) =>
    planOf({clusters: 100, ...input}).limits.find(({id}) => id === "objects-per-type");
  expect(fullest({tenants: {"argo-cd": 5}})?.of).toBe(fullest({})?.of);
  // 5,000 objects of 15 kB: 75 of 100 MB, but half of 10,000 objects
  const own = fullest({tenants: {own: 50}, ownTenant: {meanKB: 15}});
  expect(own).toMatchObject({of: "Custom operator", unit: "MB", demand: 75, utilisation: 0.75});
  // 20,000 of the 50,000 applications that ran in one cluster, which held their bytes
  const apps = fullest({tenants: {"argo-cd": 200}});
  expect(apps).toMatchObject({
    of: "Argo CD",
    unit: "objects",
    demand: 20_000,
    utilisation: 0.4,
    source: "cnoe-argo-cd"
  });
  expect(fullest({tenants: {flux: 50}})).toMatchObject({of: "Flux", unit: "objects", demand: 5_000});
});

test("operators of one's own that take longer for all objects than until the next resync never catch up", () => {
  const queue = (ownTenant: ScenarioInput["ownTenant"]) => {
    const {notices} = planOf({clusters: 500, machines: 500, tenants: {own: 6}, ...(ownTenant && {ownTenant})});
    return notices.find(({code}) => code === "own-queue")?.message;
  };
  // 3,000 objects of 2 s each are 100 minutes of work; ten at once do it in the 10 minutes of a resync
  expect(queue({seconds: 2})).toMatch(
    /^Your custom operators .* need 100 min to reconcile the 3,000 objects .* every 10 min\. Raise their concurrency to 10,/
  );
  expect(queue({seconds: 2, workers: 10})).toBeUndefined();
  expect(queue({})).toBeUndefined();
});

test("memory of Argo CD for its applications follows the objects in each", () => {
  const memory = (objectsPerApplication: number) =>
    plan({clusters: 100, platform: "argo-cd", objectsPerApplication}, catalog).platform?.parts.find(
      ({id}) => id === "argo-cd"
    )?.memoryGiB.plan ?? Number.NaN;
  // 2,000 applications of 0.002 GiB with 18 objects: ten times the objects take nine times 4 GiB more
  expect(memory(180) - memory(18)).toBeCloseTo(36, 6);
});

// KEP-95, "Custom Resources, Cluster Wide": 80,000 with 8 GB of etcd
test.each([0, 20, 100, 200])("custom resources share one limit, with %i applications in each cluster too", (each) => {
  const fleet = {
    clusters: 300,
    machines: 7_500,
    provider: "metal3",
    platform: "argo-cd",
    applicationsPerCluster: each
  } as const;
  const custom = (input: ScenarioInput) => planOf(input).limits.find(({id}) => id === "custom-resources");
  expect(custom(fleet)).toMatchObject({capacity: 80_000, usable: 64_000, by: "recommended by Kubernetes"});
  expect(custom(fleet)?.demand).toBeLessThanOrEqual(64_000);
  if (each >= 100) expect(custom({...fleet, managementClusters: 1})?.status).toBe("over");
});

test("a limit that Headroom worked out is credited to nobody else", () => {
  const own = catalog.limits.filter(({kind}) => kind === "estimate");
  expect(own.map(({id}) => id)).toEqual(expect.arrayContaining(["bytes-per-type", "bytes-per-namespace", "series"]));
  for (const {by, sentence} of own) expect(`${by} ${sentence}`).not.toMatch(/Kubernetes|measured|tested|recommend/);
});
