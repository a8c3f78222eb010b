import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalogs} from "../../../support/priced.js";
import {tries} from "../../../support/tries.js";

// Generates a fraction from integers, because nearly all generated doubles are tiny.
const share = fc.noBias(fc.integer({min: 0, max: 10_000})).map((x) => x / 10_000);
/** Generates cluster counts on a logarithmic scale. */
const clusters = share.map((x) => Math.round(3_000 ** x));

describe("cost as the fleet grows", () => {
  // An additional management cluster makes each one smaller, which may let all of them use a smaller instance type. On
  // AWS, 905 clusters of 20 machines cost 10% more than 1,200. The property therefore holds only for an equal number
  // of management clusters.
  test("never falls unless the management cluster count changes or less hardware is required", async () => {
    let pairs = 0;
    let costIncreases = 0;
    await fc.assert(
      fc.property(
        clusters,
        share,
        fc.constantFrom(1, 5, 20, 50),
        fc.constantFrom(...priceBookIds),
        (clusterCount, growth, density, id) => {
          const planned = (clusters: number) =>
            plan({clusters, machines: clusters * density, priceBook: id}, catalogs[id]);
          const smaller = planned(clusterCount);
          const larger = planned(Math.ceil(clusterCount * (1.01 + 0.4 * growth)));
          const needsLess = (["vcpu", "memoryGiB", "storageGB"] as const).some(
            (size) => larger.totals[size].plan < smaller.totals[size].plan
          );
          if (needsLess || larger.management.clusters !== smaller.management.clusters) return;
          const [smallerCost, largerCost] = [smaller, larger].map(({cost}) => cost?.month.plan ?? Number.NaN);
          expect(largerCost).toBeGreaterThanOrEqual(smallerCost ?? Number.NaN);
          pairs++;
          if (largerCost !== smallerCost) costIncreases++;
        }
      ),
      {numRuns: tries(200)}
    );
    expect(pairs).toBeGreaterThan(0);
    expect(costIncreases).toBeGreaterThan(0);
  });
});
