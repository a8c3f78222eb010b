import {describe, expect, test} from "vitest";
import {
  computeCurrentRemainingCapacity,
  formatResourceHeadroomRow
} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../../support/library.js";
import {xlOnNkp} from "../../../support/xl.js";

const catalog = await pricedCatalog("onprem");

describe("the utilization in the headroom table", () => {
  test("is that of the limits table, with or without headroom", () => {
    const {scenario, limits} = plan(xlOnNkp, catalog);
    const {rows} = computeCurrentRemainingCapacity(scenario, catalog);
    const shared = rows.flatMap((row) => limits.filter(({id}) => id === row.id).map((limit) => ({row, limit})));

    expect(shared.some(({row}) => row.capacity < row.maximum)).toBe(true);
    for (const {row, limit} of shared) {
      expect(row.used / row.maximum, row.id).toBeCloseTo(limit.utilisation, 6);
      expect(row.capacity, row.id).toBeCloseTo(limit.usable, 6);
    }
  });

  test("is that of the node pool table", () => {
    const planned = plan({clusters: 100, pools: ["control-plane=3:8x32", "platform=12:4x16"]}, catalog);
    const {rows} = computeCurrentRemainingCapacity(planned.scenario, catalog);

    for (const pool of ["control-plane", "platform"]) {
      const row = rows.find(({id}) => id === `machines/${pool}`);
      const usage = listPoolRows(planned, catalog).find(({location}) => location.pool === pool)?.usage;
      const {used = 0, nodeSize = 0} = usage?.[row?.unit === "vCPU per node" ? "vcpu" : "memoryGiB"] ?? {};
      expect(row && row.used / row.maximum, pool).toBeCloseTo(used / nodeSize, 6);
    }
  });

  test("is stated against the full limit", () => {
    const row = {id: "", name: "", note: "", unit: "", later: null, clusters: null, runsOut: null};
    expect(formatResourceHeadroomRow({...row, used: 750, capacity: 800, maximum: 1_000}).now).toBe("750 of 1,000");
  });
});

test("a pool's capacity is the size of one of its nodes", () => {
  const planned = plan({clusters: 15, observabilityNodes: "own", pools: ["observability=2:4x16"]}, catalog);
  const row = computeCurrentRemainingCapacity(planned.scenario, catalog).rows.find(
    ({id}) => id === "machines/observability"
  );

  expect(row).toMatchObject({unit: "GiB per node", maximum: 16});
  expect(row?.capacity).toBeLessThanOrEqual(16);
  expect(row?.capacity).toBeGreaterThan(Number(row?.used));
});
