import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import {loadPriceBook} from "../../../../src/lib/inputs/catalog/price-tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {priceNewServers} from "../../../../src/lib/model/cost/hosts.js";
import type {PricingContext} from "../../../../src/lib/model/cost/pricing.js";
import {plan, type TraceablePlan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const onprem = await loadPriceBook("onprem", readDataFile);

function buildPricing(planned: Pick<TraceablePlan, "scenario">, book: PriceBook): PricingContext {
  return {book, scenario: planned.scenario, catalog};
}

function priceScenario(input: ScenarioInput, book = onprem) {
  const planned = plan({hosts: "new", ...input}, catalog);
  return evaluateAsNumbers(() => priceNewServers(planned, buildPricing(planned, book)));
}

describe("server cost", () => {
  test("has finite low <= planned <= high estimates and server counts that add up, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const {lines, hosts} = priceScenario({...input, priceBook: "onprem"});
        for (const {month, quantity} of lines) {
          expect(month.low).toBeLessThanOrEqual(month.plan);
          expect(month.plan).toBeLessThanOrEqual(month.high);
          expect(quantity.low).toBeGreaterThan(0);
          expect(Number.isFinite(month.high)).toBe(true);
        }
        for (const {hosts: count, needs, reserve, gaps, reason} of hosts) {
          expect(count.low).toBeLessThanOrEqual(count.plan);
          expect(count.plan).toBeLessThanOrEqual(count.high);
          expect(count.plan).toBe(needs[reason] + gaps + reserve);
          expect(gaps).toBeGreaterThanOrEqual(0);
        }
      }),
      {numRuns: tries(60)}
    );
  });
});
