import {expect, test} from "vitest";
import {forecastGrowth} from "../src/lib/analyses/growth/forecast.js";
import {initialExampleScenario} from "../src/lib/inputs/scenario/scale-tiers.js";
import {countDesigns} from "./support/count-designs.js";
import {onprem} from "./support/priced.js";

test("the XL forecast resolves at most 10 designs", async () => {
  // A copy of the catalog has empty caches.
  const count = await countDesigns(() => forecastGrowth(initialExampleScenario, {...onprem}, "2026-12-29").money);
  expect(count).toBeGreaterThan(3);
  expect(count).toBeLessThanOrEqual(10);
});
