// Checks the figures that appear with a BOM's servers, pools and prerequisites.

import {describe, expect, test} from "vitest";
import {listPrerequisites} from "../../../../src/lib/analyses/bom/prerequisites.js";
import {listPurchases} from "../../../../src/lib/analyses/growth/orders/purchases.js";
import {findPoolCapacity, listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getCapacity} from "../../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {aws, onprem} from "../../../support/priced.js";
import {xlOnNkp as xl} from "../../../support/xl.js";

test("servers state their spare, and their raw and usable disk", () => {
  const planned = plan({clusters: 300, hosts: "new", server: ["64x512:15.36TB"], serverCount: ["5"]}, onprem);
  expect(listPurchases(planned, onprem)[0]).toMatchObject({
    spares: 1,
    disk: {
      rawTB: 5 * 15.36,
      usableTB: expect.closeTo(((4 * (15.36 - 0.6)) / 2) * 0.7),
      requiredTB: expect.closeTo((planned.provisioned?.totals.storageGB.plan ?? 0) / 1_000, 0)
    }
  });
});

describe("the backup location", () => {
  const findDetails = (input: ScenarioInput, catalog = onprem) =>
    listPrerequisites(plan(input, catalog)).find(({name}) => name === "Backup location")?.details;

  test("holds 30 snapshots of each database", () => {
    const databaseMB = plan(xl, onprem).demand.managementClusters[0]?.etcdDbMB.likely ?? 0;
    expect(Number.parseInt(findDetails(xl) ?? "", 10)).toBe(Math.ceil((3 * 30 * databaseMB) / 1_000));
  });

  test("has no size if the cloud provider runs etcd", () => {
    expect(findDetails({provider: "aws", managedControlPlane: true}, aws)).toBeUndefined();
  });
});

describe("a pool's capacity", () => {
  const planned = plan(xl, onprem);
  const find = (pool: string) =>
    listPoolRows(planned, onprem)
      .filter(({location}) => location.pool === pool)
      .map((row) => findPoolCapacity(row, getCapacity(planned), planned, onprem))[0];

  // Three management clusters hold 3 × 26,000 Machines, which is 3,120 of these clusters.
  test("is shown only up to the management clusters' limit", () => {
    expect(getCapacity(planned).ofPool(["mc1-etcd"]).clusters).toBeGreaterThan(3_120);
    expect(find("etcd")?.clusters).toBeNull();
    expect(find("observability")?.clusters).toBeLessThanOrEqual(3_120);
  });

  test("is the series per query for Thanos Query, beyond which recording rules are required", () => {
    const hasNotice = (input: ScenarioInput) =>
      listNotices(plan(input, onprem)).some(({code}) => code === "query-size");
    expect(find("thanos-query")).toMatchObject({clusters: null, querySeries: 500_000});
    expect([xl, {clusters: 60, centraliseMetrics: true}].map(hasNotice)).toEqual([true, false]);
  });
});
