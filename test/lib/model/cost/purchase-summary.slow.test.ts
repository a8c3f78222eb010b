import * as fc from "fast-check";
import {beforeAll, describe, expect, test} from "vitest";
import {lowPlanHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import {type PriceBookId, priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import type {ProvisionedHardware} from "../../../../src/lib/model/cost/purchase-summary.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const catalogs = {} as Record<PriceBookId, Catalog>;

beforeAll(async () => {
  for (const id of priceBookIds) catalogs[id] = await pricedCatalog(id);
});

function planPurchases(input: ScenarioInput): Plan & {provisioned: ProvisionedHardware} {
  const planned = plan(input, catalogs[resolvePriceBookId(input)]);
  if (!planned.provisioned) throw new Error("A priced plan must have a purchase summary.");
  return {...planned, provisioned: planned.provisioned};
}

describe("purchase summary", () => {
  test("buys at least the resources that each BOM line requires, for any scenario", async () => {
    let lines = 0;
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = planPurchases(input);
        for (const {lineId, count, vcpu, memoryGiB, disk} of planned.provisioned.lines) {
          const required = planned.bill.find(({id}) => id === lineId);
          for (const bound of lowPlanHighKeys) {
            const units = Math.max(
              required?.instanceRange?.[bound] ?? required?.instances ?? 0,
              required?.nodes[bound] ?? 0
            );
            expect(count[bound]).toBeGreaterThanOrEqual(units);
            expect(count[bound] * vcpu[bound] + 1e-6).toBeGreaterThanOrEqual(required?.total.vcpu[bound] ?? Number.NaN);
            expect(count[bound] * memoryGiB[bound] + 1e-6).toBeGreaterThanOrEqual(
              required?.total.memoryGiB[bound] ?? 0
            );
            expect(disk?.sizeGiB[bound] ?? 0).toBeGreaterThanOrEqual(units && disk ? 1 : 0);
          }
          lines++;
        }
      }),
      {numRuns: tries(100)}
    );
    expect(lines).toBeGreaterThan(0);
  });

  test("allocates all of a region's servers across the BOM lines that run on them", () => {
    const {
      provisioned: {lines, orders},
      cost
    } = planPurchases({
      clusters: 300,
      hosts: "new",
      components: {"nkp-autoscaler": 0}
    });
    const allocatedHosts = lines.reduce((sum, {hosts}) => sum + (hosts?.plan ?? 0), 0);
    expect(allocatedHosts).toBeCloseTo(cost?.hosts[0]?.hosts.plan ?? 0, 9);
    expect(orders).toMatchObject([{id: "host", count: cost?.hosts[0]?.hosts, cores: 24, memoryGiB: 192}]);
  });
});
