// Checks NKP's own objects and writes, and the limits of an NKP management cluster.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, reference} from "../../../support/library.js";

const fleet = {clusters: 1_000, machines: 10_000, growthPercent: 0};
const findLimit = (id: string, input: ScenarioInput) => plan(input, catalog).limits.find((limit) => limit.id === id);
const getDemand = (platform: ScenarioInput["platform"] & string) => plan({...fleet, platform}, catalog).demand.fleet;

describe("NKP's own load", () => {
  test.each([
    ["nkp", 16 + 19 + 16 + 20 + 5],
    ["nkp-starter", 7 + 9 + 7 + 20 + 5]
  ] as const)("on %s is %i objects per workload cluster", (platform, objects) => {
    expect(getDemand(platform).objects.likely - getDemand("cluster-api").objects.likely).toBe(1_000 * objects);
  });

  test("includes 40 leases, a health check of each cluster every 10 s, and 6 writes per object and hour", () => {
    const added = getDemand("nkp").steadyWritesPerSecond.likely - getDemand("cluster-api").steadyWritesPerSecond.likely;
    expect(added).toBeCloseTo(40 / 2 + 1_000 / 10 + (76_000 * 6) / 3_600);
  });
});

describe("the limit on NKP's objects per type", () => {
  test("compares 19 HelmReleaseStatuses per cluster with the tested count, beside the Machines", () => {
    expect(findLimit("nkp-objects", fleet)).toMatchObject({demand: 19_000, usable: 64_000, status: "ok"});
    expect(findLimit("objects-per-type", fleet)).toMatchObject({of: "Machine", demand: 10_000});
  });

  test("adds a management cluster for a fleet with four times the objects", () => {
    expect(plan({...fleet, tenants: {nkp: 4 * 76}}, catalog).management.clusters).toBe(2);
  });

  test("is the largest run that met the Kubernetes objectives of 30 s per list and 1 s per write", () => {
    const runs = reference.smallObjectsLoad as readonly Record<string, unknown>[];
    const passed = runs.findLast((run) => Number(run.slowestListSeconds) <= 30 && Number(run.updateP99Ms) <= 1_000);
    expect(findLimit("nkp-objects", fleet)?.capacity).toBe(Number(passed?.objects));
  });
});

describe("the limit of 1,200 clusters", () => {
  test.each([
    ["nkp", 1_200, 1],
    ["nkp", 1_201, 2],
    ["nkp-starter", 1_201, 2],
    ["cluster-api", 1_201, 1]
  ] as const)("gives %s with %i clusters %i management clusters", (platform, clusters, count) => {
    expect(plan({...fleet, platform, clusters}, catalog).management.clusters).toBe(count);
  });

  test("is a soft limit that is labeled as an estimate", () => {
    const limit = findLimit("nkp-clusters", {...fleet, clusters: 1_800, managementClusters: 1});
    expect(limit).toMatchObject({class: "advice", status: "over", by: expect.stringContaining("estimate")});
  });
});
