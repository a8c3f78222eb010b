import {describe, expect, test} from "vitest";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {planBom, withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {buildScalingChecklists} from "../../src/operations/checklists/checklists.js";
import {createChecklistPlaceholderResolver} from "../../src/operations/checklists/values.js";
import {catalog, operations} from "../support/library.js";
import {plainText} from "../support/plain-text.js";
import {scenarioPresets} from "../support/presets.js";

const listGroups = (input: ScenarioInput, list = 0) =>
  buildScalingChecklists(planBom(input, catalog), operations, catalog)[list]?.groups ?? [];
const listSteps = (input: ScenarioInput, list = 0) =>
  listGroups(input, list).flatMap(({steps}) => steps.map((step) => ({...step, text: plainText(step.text)})));
const stepText = (input: ScenarioInput, id: string) => listSteps(input).find((step) => step.id === id)?.text;
const layouts: readonly ScenarioInput[] = [
  ...scenarioPresets.map(({input}) => input),
  {clusters: 300, layout: "regional", regions: ["a", "b", "c"].map((name) => ({name, share: 1 / 3}))},
  {clusters: 300, layout: "sharded", provider: "metal3"},
  {clusters: 2_000, layout: "single", basis: "demand"},
  {clusters: 3_000, layout: "multi", managementClusters: 12, provider: "aws"},
  {clusters: 50, controlPlaneMachines: 0, machines: 50},
  ...[20, 60, 300, 1_000, 5_000].map((clusters) => ({clusters, provider: "aws", managedControlPlane: true}) as const)
];

describe("operations checklists", () => {
  test("start with the NKP scaling guide's action plan for the scale tier", () => {
    const regions = ["a", "b"].map((name) => ({name, share: 0.5}));
    const length = (clusters: number) => {
      const input: ScenarioInput = {clusters, regions, basis: "guide"};
      const [first] = buildScalingChecklists(planBom(input, catalog), operations, catalog);
      return [first?.title, listGroups(input).length, listSteps(input).length];
    };
    expect(length(10)).toEqual(["Action plan: Small scale tier (4 weeks)", 3, 11]);
    expect(length(60)).toEqual(["Action plan: Medium scale tier (8 weeks)", 4, 13]);
    expect(length(300)).toEqual(["Action plan: Large scale tier (10 weeks)", 5, 10]);
    expect(length(1_000)).toEqual(["Action plan: XL scale tier (12 weeks)", 4, 12]);
    expect(length(5_000)).toEqual(["Action plan: Extreme scale tier (8 months)", 4, 11]);
  });

  test("include the plan's node counts, disk targets and shard counts", () => {
    expect(stepText({clusters: 300, machines: 6_000, basis: "guide"}, "large-2/nodes")).toBe(
      "5 control plane nodes (at least 16 vCPU and 64 GiB each) and 12 workers. Total: 22 nodes, 360 vCPU and 1,360 GiB RAM."
    );
    expect(stepText({clusters: 300, machines: 6_000, basis: "guide"}, "large-2/disks")).toContain(
      "500 sequential IOPS and a WAL fsync p99 below 5 ms"
    );
    expect(stepText({clusters: 300, layout: "sharded", provider: "metal3"}, "large-1/sharding")).toMatch(
      /1 management cluster and \d+ shards per management cluster/
    );
  });

  test("name no tier that the plan lacks", () => {
    for (const clusters of [20, 60, 300, 1_000, 5_000]) {
      const input: ScenarioInput = {clusters, layout: "multi", fleetController: false, etcdNodes: "shared"};
      const texts = listGroups(input).map(({title}) => title);
      texts.push(...listSteps(input).map(({title, text}) => `${title}: ${text}`));
      expect(texts.filter((text) => /shard|fleet controller|Thanos|etcd cluster|a hub/i.test(text))).toEqual([]);
    }
  });

  test("have no unresolved placeholders in any layout", () => {
    for (const input of layouts)
      for (const list of [0, 1, 2]) {
        const texts = listSteps(input, list).map(({id, text}) => `${id}: ${text}`);
        expect(texts.filter((text) => /[{}[\]]|NaN|undefined/.test(text))).toEqual([]);
      }
  });

  test("attach the PromQL query for OOM kills to the step that checks for them", () => {
    const [check] = listSteps({clusters: 60}, 1).filter(({id}) => id === "capi/oom");
    expect(check?.command).toBe(operations.queries.find(({id}) => id === "oom-kills")?.expr);
  });

  test("use every placeholder that operations/values.csv defines", () => {
    const texts = operations.steps.map(({text}) => text).join("\n");
    expect(operations.stepValues.filter(({id}) => !new RegExp(`\\{${id}[ }]`).test(texts))).toEqual([]);
  });

  test("show the same numbers that explain() returns for the plan", () => {
    for (const input of [{clusters: 20}, {clusters: 300}, layouts[5] ?? {}, {clusters: 3_000, machines: 60_000}]) {
      const planned = plan(input, catalog);
      const valueFor = createChecklistPlaceholderResolver(planned, operations, catalog);
      for (const {id} of operations.stepValues) {
        const {value, path} = valueFor(id);
        if (!path) continue;
        const explained = explain(withoutOrder(planned), catalog, path).value;
        const shown = typeof value === "number" ? value : Number.parseFloat(String(value)) / 100;
        expect(Math.abs(shown - explained), `${id} at ${path}`).toBeLessThanOrEqual(Math.max(0.5, 0.01 * explained));
      }
    }
  });

  test("omit control plane and etcd steps when the cloud manages the control plane", () => {
    const cloud = {provider: "aws", priceBook: "aws", managedControlPlane: true, platform: "cluster-api"} as const;
    const fleet: ScenarioInput = {clusters: 250, machines: 5_000, ...cloud};
    // The plan has two workers of the smallest size, with 4 vCPU and 16 GiB each.
    expect(stepText(fleet, "large-2/nodes")).toBe(
      "2 workers. Total: 2 nodes, 8 vCPU and 32 GiB RAM. The cloud provider runs the control plane."
    );
    for (const clusters of [20, 60, 250, 1_000, 5_000]) {
      const steps = [0, 2].flatMap((list) =>
        listSteps({clusters, ...cloud}, list).map(({title, text}) => `${title}: ${text}`)
      );
      expect(steps.filter((text) => /control plane nodes|API servers|\betcd (size|members|below)/.test(text))).toEqual(
        []
      );
      const checks = listSteps({clusters, ...cloud}, 1);
      expect(checks.filter(({id}) => id.startsWith("etcd/") || id === "software/quota")).toEqual([]);
    }
  });
});

describe("API server memory", () => {
  // Measured with 1,000 idle clusters and 12,020 machines: 9.4 GB with two API versions, and 4.4 GB with one.
  test("is estimated to about double from Cluster API v1.10 (one served API version) to v1.14 (two)", () => {
    const memory = (capiVersion: "v1.10" | "v1.14") => {
      const fleet = {clusters: 1_000, machines: 12_020, layout: "single", provider: "in-memory"} as const;
      const {demand} = plan({...fleet, platform: "cluster-api", capiVersion}, catalog);
      return demand.managementClusters[0]?.apiServerMemoryGB.likely ?? 0;
    };
    expect(memory("v1.14") / memory("v1.10")).toBeGreaterThan(1.7);
    expect(memory("v1.14") / memory("v1.10")).toBeLessThan(2.2);
  });
});
