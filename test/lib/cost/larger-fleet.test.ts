import fc from "fast-check";
import {expect, test} from "vitest";
import {priceBookIds} from "../../../src/lib/catalog/price-books.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {catalogs} from "../../priced.js";
import {tries} from "../../tries.js";

const share = fc.noBias(fc.integer({min: 0, max: 10_000})).map((x) => x / 10_000); // doubles are nearly all tiny
/** Spread over the decades. */
const clusters = share.map((x) => Math.round(3_000 ** x));

// One management cluster more makes each of them smaller, and may let all of them take the next smaller instance: on AWS
// 905 clusters of 20 machines cost 10 % more than 1,200. The promise holds for as many management clusters.
test("a fleet with as many management clusters that asks for no less never costs less, in any price book", () => {
  let [pairs, dearer] = [0, 0];
  fc.assert(
    fc.property(
      clusters,
      share,
      fc.constantFrom(1, 5, 20, 50),
      fc.constantFrom(...priceBookIds),
      (few, more, density, id) => {
        const planned = (clusters: number) =>
          plan({clusters, machines: clusters * density, priceBook: id}, catalogs[id]);
        const [smaller, larger] = [planned(few), planned(Math.ceil(few * (1.01 + 0.4 * more)))];
        const asksLess = (["vcpu", "memoryGiB", "storageGB"] as const).some(
          (size) => larger.totals[size].plan < smaller.totals[size].plan
        );
        if (asksLess || larger.management.clusters !== smaller.management.clusters) return;
        const [less, costs] = [smaller, larger].map(({cost}) => cost?.month.plan ?? Number.NaN);
        expect(costs).toBeGreaterThanOrEqual(less ?? Number.NaN);
        pairs++;
        if (costs !== less) dearer++;
      }
    ),
    {numRuns: tries(200)}
  );
  expect(pairs).toBeGreaterThan(0);
  expect(dearer).toBeGreaterThan(0);
});
