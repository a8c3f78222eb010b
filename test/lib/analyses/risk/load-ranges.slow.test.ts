// Checks the P10 to P90 ranges that the site draws, and sizing for the P90.

import {quantile, range} from "d3-array";
import {describe, expect, test} from "vitest";
import {editPools, lockHardware} from "../../../../src/lib/analyses/hardware/edits.js";
import {getPoolKey, listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import {computePoolP90} from "../../../../src/lib/analyses/queries/ranges.js";
import {
  simulateManagementClusterRanges,
  simulateWorkloadClusterRanges
} from "../../../../src/lib/analyses/risk/load-ranges.js";
import {simulatePoolLoads, sizeForP90} from "../../../../src/lib/analyses/risk/pool-p90.js";
import {sizeWorkloadCluster} from "../../../../src/lib/analyses/workload/workload.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {reference} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";

const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
const metrics: ScenarioInput = {clusters: 600, machines: 12_000, regions, centraliseMetrics: true};
const ownNodes = {
  controlPlanes: 3,
  controlPlaneVcpu: 8,
  controlPlaneGiB: 32,
  workers: 4,
  workerVcpu: 16,
  workerGiB: 64
};
const fleets: readonly [name: string, input: ScenarioInput, catalog: Catalog][] = [
  ["two regions with Thanos", metrics, onprem],
  ["EKS", {clusters: 400, provider: "aws", managedControlPlane: true, centraliseMetrics: true}, aws],
  ["chosen pools", {...metrics, scrapeSeconds: 25, pools: ["platform=9:16x64"]}, onprem],
  ["new servers", {clusters: 300, hosts: "new", centraliseMetrics: true}, onprem],
  ["existing nodes", {clusters: 140, provider: "openstack", ownNodes}, onprem],
  ["hosted control planes", {clusters: 150, controlPlaneMachines: 0, hostedControlPlanes: "kamaji"}, onprem]
];

/** Returns a catalog in which each constant has a single value, by default its likely one. */
function fixConstants(catalog: Catalog, values: ReadonlyMap<string, number> = new Map()): Catalog {
  const constants = catalog.constants.map((row) => {
    const value = values.get(`constant/${row.id}`) ?? row.likely;
    return {...row, low: value, likely: value, high: value};
  });
  return {...catalog, constants};
}

function listOverloadedAtP90(planned: Plan, catalog: Catalog): string[] {
  const {p90} = simulatePoolLoads(planned, catalog);
  const overloaded = listPoolRows(planned, catalog).filter((row) =>
    (["vcpu", "memoryGiB"] as const).some((key) => (p90[getPoolKey(row)]?.[key] ?? 0) > row.usage[key].nodeSize)
  );
  return overloaded.map(getPoolKey);
}

describe("the P90 of a node pool", () => {
  test("equals the 90th percentile of ordinary plans on the same locked hardware", () => {
    const planned = plan(metrics, onprem);
    const {p90, draws} = simulatePoolLoads(planned, onprem, {marks: {}, draws: 20, seed: 1});
    const locked = {...metrics, ...lockHardware(withoutOrder(planned), onprem)};
    const rowsByDraw = range(draws.count).map((draw) => {
      const values = draws.parameters.map(({id}, index) => [id, draws.getValues(index)[draw] as number] as const);
      const catalog = fixConstants(onprem, new Map(values));
      return listPoolRows(plan(locked, catalog), catalog);
    });

    for (const key of listPoolRows(planned, onprem).map(getPoolKey)) {
      const loads = rowsByDraw.map((rows) => rows.find((row) => getPoolKey(row) === key)?.usage.memoryGiB.used);
      expect(p90[key]?.memoryGiB, key).toBeCloseTo(quantile(loads, 0.9) as number, 6);
    }
  });

  test.each(fleets)("is the likely load if no parameter is uncertain: %s", (_, input, tables) => {
    const catalog = fixConstants(tables);
    const planned = plan(input, catalog);
    const {p90} = simulatePoolLoads(planned, catalog);
    for (const row of listPoolRows(planned, catalog))
      expect(p90[getPoolKey(row)]?.memoryGiB, row.id).toBeCloseTo(row.usage.memoryGiB.used, 6);

    const {limits} = simulateManagementClusterRanges(planned, catalog);
    for (const {id, utilisation} of planned.limits) expect(limits[id]?.p90, id).toBeCloseTo(utilisation, 6);
  });

  test("follows a range that the user gave the fleet size", () => {
    const planned = plan({clusters: 300}, onprem);
    const marks = {"input/clusters": {kind: "pert", low: 300, likely: 600, high: 900}} as const;
    const getMemory = (settings?: Parameters<typeof simulatePoolLoads>[2]) =>
      Object.values(simulatePoolLoads(planned, onprem, settings).p90)[0]?.memoryGiB ?? 0;
    expect(getMemory({marks, draws: 100, seed: 1})).toBeGreaterThan(1.3 * getMemory());
  });
});

describe("sizing for the P90", () => {
  test.each(fleets.slice(0, 4))(
    "enlarges exactly the overloaded pools, for less than the high estimate: %s",
    (_, input, catalog) => {
      const planned = plan(input, catalog);
      const overloaded = listOverloadedAtP90(planned, catalog);
      expect(overloaded).not.toEqual([]);

      const sized = plan(
        {
          ...input,
          pools: editPools(
            planned,
            catalog,
            sizeForP90(withoutOrder(planned), catalog, simulatePoolLoads(planned, catalog))
          )
        },
        catalog
      );
      expect(listOverloadedAtP90(sized, catalog)).toEqual([]);
      expect(sized.evaluation.violations.pools).toEqual([]);
      expect(sized.cost?.month.plan).toBeLessThan(planned.cost?.month.high ?? 0);

      const describePool = (other: Plan, key: string) =>
        listPoolRows(other, catalog).find((row) => getPoolKey(row) === key)?.hardware;
      for (const key of listPoolRows(planned, catalog).map(getPoolKey))
        if (!overloaded.includes(key)) expect(describePool(sized, key), key).toEqual(describePool(planned, key));
    }
  );

  test("also covers a compactor, whose memory a second node does not halve", () => {
    const {input} = parseScenarioQuery("?clusters=600&machines=12000&centraliseMetrics=true&basis=demand&v=12", onprem);
    const {offer} = computePoolP90(input, onprem, "2027-01-08");

    expect(offer).toBeDefined();
    expect(listOverloadedAtP90(plan({...input, ...offer?.changes} as ScenarioInput, onprem), onprem)).toEqual([]);
  });

  test("changes nothing if every P90 fits", () => {
    const planned = plan({clusters: 45}, onprem);
    expect(sizeForP90(withoutOrder(planned), onprem, simulatePoolLoads(planned, onprem))).toEqual([]);
  });
});

test("a workload cluster's simulated ranges are narrower than its low and high estimates", () => {
  const planned = plan({}, onprem);
  const tables = {catalog: onprem, reference};
  const {metrics: ranges} = simulateWorkloadClusterRanges(planned, {}, tables);
  const {figures} = sizeWorkloadCluster(planned, {}, tables);
  for (const [id, {low, high}] of Object.entries(figures)) {
    expect(ranges[id]?.p10, id).toBeGreaterThanOrEqual(low);
    expect(ranges[id]?.p90, id).toBeLessThanOrEqual(high);
  }

  const narrower = Object.entries(figures).filter(([id, {likely, high}]) => {
    const p90 = ranges[id]?.p90 ?? 0;
    return likely < p90 && p90 < high;
  });
  expect(narrower.length).toBeGreaterThan(5);
});
