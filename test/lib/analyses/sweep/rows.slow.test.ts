import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {countSweepScenarios, getSweepScenario} from "../../../../src/lib/analyses/sweep/grid.js";
import {createSweepPlanner, getShardIndexRange, parseSweepShard} from "../../../../src/lib/analyses/sweep/rows.js";
import {catalog} from "../../../support/library.js";
import {books, buildTestGrid, planSeparately, renderSweep} from "./grids.js";

describe("sweep sharding", () => {
  test("parses i/n with shards numbered from 1", () => {
    expect(parseSweepShard("1/1")).toEqual({index: 1, of: 1});
    expect(parseSweepShard("7/7")).toEqual({index: 7, of: 7});
  });

  test("rejects a malformed or out-of-range shard", () => {
    expect(() => parseSweepShard("8/7")).toThrow('1 ≤ i ≤ n ≤ 1000000, got "8/7"');
    for (const text of ["0/3", "x/y", "3", "1/0", "-1/3", "1.5/3", "1/2/3", "", "1/1000001"])
      expect(() => parseSweepShard(text)).toThrow("must be i/n, such as 2/4, with integers");
  });

  test("splits 10 rows into 7 consecutive shards", () => {
    const ranges = Array.from({length: 7}, (_, index) => getShardIndexRange(10, {index: index + 1, of: 7}));
    expect(ranges.map(({from, to}) => to - from)).toEqual([1, 1, 2, 1, 2, 1, 2]);
    expect(ranges.map(({from}) => from)).toEqual([0, 1, 2, 4, 5, 7, 8]);
  });

  test("covers all rows with contiguous shards whose sizes differ by at most one", () => {
    for (const size of [0, 1, 6, 7, 8, 999_999, 1_000_000])
      for (const of of [1, 2, 3, 7, 64, 1_000]) {
        const ranges = Array.from({length: of}, (_, index) => getShardIndexRange(size, {index: index + 1, of}));
        expect([ranges[0]?.from, ranges.at(-1)?.to]).toEqual([0, size]);
        for (const [index, {from}] of ranges.entries()) if (index) expect(from).toBe(ranges[index - 1]?.to);
        const sizes = new Set(ranges.map(({from, to}) => to - from));
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
      }
  });
});

const parseCsv = (text: string) => csvParse(text.replace(/^\ufeff/, ""));
const parseNdjson = (text: string) =>
  text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as Record<string, unknown>);

describe("sweep output", () => {
  test("matches the NKP scaling guide's Large and XL designs", () => {
    const middle = parseCsv(renderSweep(buildTestGrid({clusters: "300"}, {machines: 6_000, basis: "guide"}), "csv"))[0];
    expect(middle).toMatchObject({
      tier: "large",
      planned_management_clusters: "1",
      nodes: "22",
      vcpu: "360",
      memory_gib: "1360"
    });
    const [oneRegion, threeRegions] = parseCsv(
      renderSweep(buildTestGrid({"regions-count": "1,3"}, {clusters: 1_800, machines: 45_000, basis: "guide"}), "csv")
    );
    expect([oneRegion?.regions_count, threeRegions?.regions_count]).toEqual(["1", "3"]);
    expect(threeRegions).toMatchObject({tier: "xl", planned_layout: "regional", planned_management_clusters: "3"});
  });

  test("matches planBom() for every row in CSV and NDJSON", () => {
    const grid = buildTestGrid({
      clusters: "20..3000/log4",
      "regions-count": "1,3",
      layout: "auto,single,regional",
      commitment: "on-demand,3yr",
      priceBook: "onprem,aws"
    });
    const csv = parseCsv(renderSweep(grid, "csv"));
    const json = parseNdjson(renderSweep(grid, "ndjson"));
    expect([csv.length, json.length]).toEqual([96, 96]);
    for (const [rowIndex, row] of json.entries()) {
      const input = getSweepScenario(grid, rowIndex);
      const {tier, management, totals, cost, limits, needed} = planSeparately(input);
      expect(row).toMatchObject({
        row: rowIndex + 1,
        clusters: input.clusters,
        machines: (input.clusters ?? 0) * 20,
        regions_count: input.regions?.length,
        layout: input.layout,
        price_book: input.priceBook,
        commitment: input.commitment,
        tier: tier.id,
        planned_layout: management.layout,
        planned_management_clusters: management.clusters,
        nodes: totals.nodes.plan,
        vcpu: totals.vcpu.plan,
        memory_gib: totals.memoryGiB.plan,
        storage_gb: totals.storageGB.plan,
        object_tb: totals.objectTB.plan,
        usd_month: cost?.month.plan,
        binding_limit: limits[0]?.id,
        binding_class: limits[0]?.class,
        binding_utilisation: limits[0]?.utilisation,
        needed_management_clusters_hard: needed.hard.managementClusters,
        error: null,
        data_version: catalog.version
      });
      const over = limits
        .filter(({status, class: limitClass}) => status === "over" && limitClass === "advice")
        .map(({id}) => id);
      expect(row.over_advice).toBe(over.join(" "));
      expect(csv[rowIndex]?.usd_month).toBe(cost?.month.plan.toFixed(2));
      for (const [column, value] of Object.entries(row))
        if (!column.startsWith("usd_")) expect(csv[rowIndex]?.[column]).toBe(value === null ? "" : String(value));
    }
  });

  test("plans each scenario independently of the previous ones", () => {
    const grid = buildTestGrid(
      {priceBook: "onprem,aws", clusters: "50,800", managedControlPlane: "true,false", architecture: "x86,arm"},
      {ownCosts: {staff: 1_000}}
    );
    const planScenario = createSweepPlanner(catalog, books, "2026-11-22");
    for (let rowIndex = 0; rowIndex < countSweepScenarios(grid); rowIndex++) {
      const input = getSweepScenario(grid, rowIndex);
      expect(planScenario(input).ordered).toEqual(planSeparately(input));
    }
  });

  test("fails if the scenario's price book is not loaded", () => {
    expect(() => createSweepPlanner(catalog, new Map(), "2026-11-22")({})).toThrowError(
      "price book onprem is not loaded"
    );
  });

  test("is identical to the concatenated output of its shards", () => {
    const grid = buildTestGrid({clusters: "1..2000/log9", machines: "100..40000/lin3"}, {edition: "pro"});
    for (const format of ["csv", "ndjson"] as const) {
      const unsharded = renderSweep(grid, format);
      for (const of of [1, 7, 40]) {
        const parts = Array.from({length: of}, (_, index) => renderSweep(grid, format, {index: index + 1, of}));
        expect(parts.join("")).toBe(unsharded);
        expect(parts.map((part) => part.split("\n").length - 1).reduce((a, b) => a + b)).toBe(
          27 + Number(format === "csv")
        );
      }
    }
  });
});
