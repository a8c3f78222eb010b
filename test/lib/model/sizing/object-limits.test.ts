import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {sealResult} from "../../../../src/lib/inputs/scenario/saved-result.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import {checkObjectCount} from "../../../../src/lib/model/evaluation/object-limits.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {openParsed} from "../../../support/saved-plans.js";

const planSteady = (input: ScenarioInput) => plan({growthPercent: 0, ...input}, catalog);
const findLimit = (input: ScenarioInput) =>
  planSteady({layout: "single", ...input}).limits.find(({id}) => id === "objects-per-type");

const azure: ScenarioInput = {
  provider: "azure",
  platform: "cluster-api",
  clusters: 1_200,
  machines: 4_800,
  controlPlaneMachines: 1
};
const flux: ScenarioInput = {
  provider: "metal3",
  platform: "flux",
  clusters: 960,
  machines: 2_880,
  controlPlaneMachines: 1
};
const fleet: ScenarioInput = {
  provider: "vsphere",
  platform: "rancher",
  clusters: 500,
  machines: 1_500,
  tenants: {fleet: 50}
};

describe("the limit per resource type", () => {
  test("counts Azure's two subnets per cluster, not all eight of its objects", () => {
    // With a MachineDeployment, a cluster has two MachineHealthChecks too.
    expect(findLimit({...azure, machineDeployments: 0})).toMatchObject({
      of: "VirtualNetworksSubnet",
      demand: 2_400,
      capacity: 10_000
    });
  });

  // KEP-95 allows 10,000 objects and 100 MB, and about twice as much without a conversion webhook.
  test("is twice as high for Flux", () => {
    // HelmReleases are 45% of 960 × 20 objects.
    expect(findLimit(flux)).toMatchObject({of: "Flux HelmRelease", demand: 8_640, capacity: 20_000, usable: 16_000});
    expect(findLimit({...flux, overrides: {"operator/flux/meanKB": 15}})).toMatchObject({unit: "MB", capacity: 200});
  });

  test("is not raised for a custom operator, which may have a conversion webhook", () => {
    expect(findLimit({clusters: 100, tenants: {own: 50}})).toMatchObject({demand: 5_000, capacity: 10_000});
  });

  test("does not call Flux's limit a tested size", () => {
    const notices = listNotices(planSteady({...flux, applicationsPerCluster: 30}));
    expect(notices.map(({code}) => code)).not.toContain("advice-passed");
  });

  test("yields to SUSE's size for 50 applications on 500 clusters", () => {
    expect(findLimit(fleet)).toMatchObject({of: "Rancher Fleet", demand: 25_000, usable: 25_000});
  });

  test.each([
    ["helmreleases.helm.toolkit.fluxcd.io", 20_000],
    ["bundledeployments.fleet.cattle.io", 25_000],
    ["machinesets.cluster.x-k8s.io", 10_000]
  ])("of %s in a running cluster is %i", (resource, expected) => {
    const {scenario} = planSteady({clusters: 1});
    const usage = evaluateAsNumbers(() => checkObjectCount(resource, 1, "", createSizingContext(scenario, catalog)));
    expect(usage.capacity).toBe(expected);
  });

  // Releases 0.9.0 to 0.11.0 divided 9,600 objects, 8,640 objects and 250 MB by 80% of their limits, and had a limit of 20,000 Machines.
  test.each([
    ["22,000 machines", {clusters: 1_100, machines: 22_000}, 2],
    ["Azure", azure, 2],
    ["Flux", flux, 2],
    ["Fleet", fleet, 4]
  ])("gives %s one management cluster, but a saved plan keeps its own", (_, input, saved) => {
    expect(planSteady(input).management.clusters).toBe(1);

    const settings = {schema: "headroom.scenario/2", version: 18, growthPercent: 0, ...input};
    const file = JSON.stringify({...settings, saved: sealResult({counts: {"": saved}}, settings)});
    expect(plan(openParsed(parseScenarioFile(file, catalog)), catalog).management.clusters).toBe(saved);
  });
});

describe("an object that is too large for etcd", () => {
  const listWarnings = (input: ScenarioInput) =>
    listNotices(planSteady({provider: "vsphere", clusters: 20, applicationsPerCluster: 1, ...input})).filter(
      ({code}) => code === "object-too-large"
    );

  // An Application has 13.2 kB, plus 0.37 kB per object above 18. That passes 1.5 MiB at 4,234 objects.
  test.each([
    [4_233, 0],
    [4_234, 1]
  ])("an Application of %i objects gets %i warnings", (objectsPerApplication, count) => {
    expect(listWarnings({platform: "argo-cd", objectsPerApplication})).toHaveLength(count);
  });

  test("names the setting, and a value that fits", () => {
    expect(listWarnings({platform: "argo-cd", objectsPerApplication: 6_000})).toMatchObject([
      {level: "warning", field: "objectsPerApplication", message: expect.stringMatching(/2\.12 MiB.* 4,200 or fewer/)}
    ]);
  });

  test("can belong to a custom operator", () => {
    expect(listWarnings({tenants: {own: 1}, ownTenant: {meanKB: 1_572}})).toEqual([]);
    expect(listWarnings({tenants: {own: 1}, ownTenant: {meanKB: 1_573}})).toMatchObject([{field: "ownTenant"}]);
  });

  test("is not reported if the plan stores none", () => {
    const large = {objectsPerApplication: 6_000, ownTenant: {meanKB: 2_000}};
    expect(listWarnings({...large, platform: "cluster-api"})).toEqual([]);
    expect(listWarnings({...large, platform: "argo-cd", applicationsPerCluster: 0})).toEqual([]);
  });
});
