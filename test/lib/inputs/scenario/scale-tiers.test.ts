import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {
  applyScenarioPreset,
  exampleFleets,
  initialExampleScenario,
  omitSettingsInheritedFromExample,
  type ScaleTierPreset,
  scaleTierPresets
} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {includesBomTier} from "../../../../src/lib/inputs/tiers/registry.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {describeDesignProblem} from "../../../../src/lib/notices/problems.js";
import {catalog} from "../../../support/library.js";

const findPreset = (id: string) => scaleTierPresets.find((preset) => preset.id === id) as ScaleTierPreset;
const getPreset = (id: string): ScenarioInput => findPreset(id).input;
const regionsNamed = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));

describe("scale tier presets", () => {
  // The ranges are from the guide's "Scale Tiers Overview".
  test.each([
    {id: "small", clusters: [1, 20], machines: [0, 499]},
    {id: "medium", clusters: [21, 100], machines: [500, 2_500]},
    {id: "large", clusters: [101, 500], machines: [2_501, 10_000]},
    {id: "xl", clusters: [501, 2_000], machines: [10_001, 50_000]},
    {id: "extreme", clusters: [2_001, Number.POSITIVE_INFINITY], machines: [50_001, Number.POSITIVE_INFINITY]}
  ] as const)("$id has cluster and machine counts within the NKP scaling guide's range for that scale tier", (tier) => {
    for (const key of ["clusters", "machines"] as const) {
      expect(getPreset(tier.id)[key]).toBeGreaterThanOrEqual(tier[key][0]);
      expect(getPreset(tier.id)[key]).toBeLessThanOrEqual(tier[key][1]);
    }
  });

  test.each([...scaleTierPresets, ...exampleFleets])("$id is within all capacity limits", ({input}) => {
    expect(describeDesignProblem(plan(input, catalog))).toBe("");
  });

  test("the site's example is XL with Argo CD, and can build all six tiers", () => {
    expect(initialExampleScenario).toEqual({...getPreset("xl"), platform: "argo-cd", etcdNodes: "own"});
    const planned = plan(initialExampleScenario, catalog);
    for (const tier of ["control-plane", "etcd", "observability", "fleet", "thanos", "object-storage"] as const)
      expect(includesBomTier(planned.bill, tier), tier).toBe(true);
    expect(listWarnings(planned).map(({code}) => code)).not.toContain("pool-unsupported");
  });

  test.each(scaleTierPresets)("$id has no dedicated etcd on NKP", (preset) => {
    expect(includesBomTier(plan(applyScenarioPreset({}, preset), catalog).bill, "etcd")).toBe(false);
  });
});

describe("applying a scale tier preset", () => {
  test("keeps the provider and the currency", () => {
    const userSettings = {provider: "aws", currency: {EUR: 0.92}} as const;
    expect(applyScenarioPreset({...userSettings, clusters: 90}, findPreset("large"))).toEqual({
      ...userSettings,
      ...getPreset("large"),
      etcdNodes: "own"
    });
  });

  test.each([
    ["EKS", {provider: "aws", workersIn: "managed-pools", managedControlPlane: true}, 3, 0],
    ["hosted control planes", {hostedControlPlanes: "kamaji"}, 0, 0],
    ["self-managed control planes", {provider: "aws"}, 3, undefined]
  ] as const)("keeps %s when it replaces a fleet table", (_name, settings, controlPlaneMachines, expected) => {
    const classes = [{name: "Stores", clusters: 9, controlPlaneMachines, workers: 2, machineDeployments: 1}];
    const applied = applyScenarioPreset({...settings, classes}, findPreset("large"));
    const {etcdNodes: _, ...others} = applied;
    expect(others).toEqual({...settings, ...getPreset("large"), controlPlaneMachines: expected});
  });

  test("replaces all settings of the previous preset", () => {
    expect(applyScenarioPreset(getPreset("xl"), findPreset("small"))).toEqual(getPreset("small"));
  });

  test("clears the user's layout, management cluster count and growth target", () => {
    const applied = applyScenarioPreset({managementClusters: 2, layout: "regional", to: 200}, findPreset("xl"));
    expect(applied).toEqual(getPreset("xl"));
  });

  test("keeps the user's regions if the preset has several regions", () => {
    const regions = regionsNamed("dc1", "dc2");
    expect(applyScenarioPreset({regions}, findPreset("xl")).regions).toEqual(regions);
  });

  test("replaces the user's only region if the preset has several regions", () => {
    expect(applyScenarioPreset({regions: regionsNamed("dc1")}, findPreset("xl")).regions).toHaveLength(3);
  });

  test("keeps only the user's first region if the preset has one region", () => {
    expect(applyScenarioPreset({regions: regionsNamed("dc1", "dc2")}, findPreset("small")).regions).toEqual(
      regionsNamed("dc1")
    );
  });
});

describe("removing the default example's settings from a scenario", () => {
  test("leaves an empty scenario if the user changed nothing", () => {
    expect(omitSettingsInheritedFromExample(initialExampleScenario)).toEqual({});
  });

  test("keeps the user's settings and regions", () => {
    const userSettings = {provider: "aws", etcdNodes: "shared", regions: regionsNamed("dc1", "dc2")} as const;
    expect(omitSettingsInheritedFromExample({...initialExampleScenario, ...userSettings})).toEqual(userSettings);
  });

  test("keeps both the cluster and machine counts if the user changed either", () => {
    expect(omitSettingsInheritedFromExample({...initialExampleScenario, clusters: 350})).toEqual({
      clusters: 350,
      machines: 45_000
    });
  });
});
