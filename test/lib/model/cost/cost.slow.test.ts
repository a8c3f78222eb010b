import * as fc from "fast-check";
import {beforeAll, describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {lowPlanHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import {roundToCents} from "../../../../src/lib/common/engine/formula-compiler.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {type PriceBookId, priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {
  computeCostTotals,
  groupIdenticalCostLines,
  type PlanCostBreakdown
} from "../../../../src/lib/model/cost/cost.js";
import {createPricingContext} from "../../../../src/lib/model/cost/pricing.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {createExplanationChecker} from "../../../support/explanation-checker.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {aws} from "../../../support/priced.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const catalogs = {} as Record<PriceBookId, Catalog>;

beforeAll(async () => {
  for (const id of priceBookIds) catalogs[id] = await pricedCatalog(id);
});

function planWithCost(input: ScenarioInput): Plan & {cost: PlanCostBreakdown} {
  const planned = plan(input, catalogs[resolvePriceBookId(input)]);
  if (!planned.cost) throw new Error("A priced plan must have a cost.");
  return {...planned, cost: planned.cost};
}

const inCents = (usd: number) => Math.round(usd * 100);

/** Returns the IDs of the lines and totals that violate low <= plan <= high. */
function findUnorderedRanges(cost: PlanCostBreakdown): string[] {
  const totals = Object.entries({
    month: cost.month,
    year: cost.year,
    perCluster: cost.perCluster,
    perMachine: cost.perMachine,
    upfront: cost.upfront
  });
  const lines = cost.lines.flatMap(({id, unitPrice, quantity, month, upfront}) =>
    [unitPrice, quantity, month, upfront ?? month].map((range) => [id, range] as const)
  );
  const shares = cost.byLine.map(({id, month}) => [id, month] as const);
  return [...totals, ...lines, ...shares].flatMap(([id, {low, plan, high}]) =>
    low <= plan && plan <= high ? [] : [id]
  );
}

describe("plan() cost", () => {
  test("has line items that add up to every subtotal and total, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const {cost} = planWithCost(input);
        for (const bound of lowPlanHighKeys) {
          const total = (rows: readonly {month: PlanCostBreakdown["month"]}[]) =>
            rows.reduce((sum, {month}) => sum + inCents(month[bound]), 0);
          for (const {unitPrice, quantity, month} of cost.lines)
            expect(month[bound]).toBe(roundToCents(unitPrice[bound] * quantity[bound]));
          const month = inCents(cost.month[bound]);
          const sums = [cost.lines, cost.byRole, cost.byRegion, cost.byManagementCluster, cost.byKind, cost.byLine];
          expect(sums.map(total)).toEqual(sums.map(() => month));
          expect(inCents(cost.year[bound])).toBe(12 * month);
          const upfront = cost.lines.reduce((sum, line) => sum + inCents(line.upfront?.[bound] ?? 0), 0);
          expect(inCents(cost.upfront[bound])).toBe(upfront);
          const paid = (key: "atStart" | "eachMonth") =>
            cost.byLine.reduce((sum, line) => sum + inCents(line[key][bound]), 0);
          expect([paid("atStart"), paid("eachMonth")]).toEqual([upfront, inCents(cost.eachMonth[bound])]);
        }
        expect(findUnorderedRanges(cost)).toEqual([]);
        expect(new Set(cost.lines.map(({id}) => id)).size).toBe(cost.lines.length);
      }),
      {numRuns: tries(150)}
    );
  });

  test("keeps the planned cost between the low and high estimates when their instance types differ", () => {
    const longRetention = {prometheusRetentionDays: 365};
    const frequentScrapes = {scrapeSeconds: 5};
    const millions = {
      clusters: 229,
      machines: 2_000_000,
      managementClusters: 200,
      edition: "ultimate",
      resolutions: 1
    } as const;
    const cases: ScenarioInput[] = [
      {...millions, ...longRetention, ...frequentScrapes, priceBook: "aws", commitment: "3yr", architecture: "any"},
      {
        clusters: 34,
        machines: 1_156,
        layout: "multi",
        ...longRetention,
        ...frequentScrapes,
        priceBook: "azure",
        commitment: "1yr"
      }
    ];
    for (const input of cases)
      for (const basis of ["demand", "guide", "larger"] as const) {
        const {cost} = planWithCost({...input, basis});
        expect([basis, cost.lines.length > 3, findUnorderedRanges(cost)]).toEqual([basis, true, []]);
      }
  });

  test("never increases with a longer commitment", async () => {
    await fc.assert(
      fc.property(scenario, fc.constantFrom("aws" as const, "gcp" as const, "azure" as const), (input, priceBook) => {
        const planned = plan({...input, prices: {}, priceBook}, catalog);
        const month = (commitment: "on-demand" | "1yr" | "3yr") => {
          const pricing = createPricingContext({...planned.scenario, commitment}, catalogs[priceBook]);
          return pricing ? evaluateAsNumbers(() => computeCostTotals(planned, pricing)).month.plan : Number.NaN;
        };
        expect(month("1yr")).toBeLessThanOrEqual(month("on-demand"));
        expect(month("3yr")).toBeLessThanOrEqual(month("1yr"));
      }),
      {numRuns: tries(60)}
    );
  });
});

/** Lists the calculated numbers of a cost with their paths. It skips decisions, such as the choice of instance. */
function listNumbers(value: unknown, path: readonly string[]): [path: string, value: number][] {
  if (typeof value === "number") return [[path.join("."), value]];
  if (typeof value !== "object" || value === null) return [];
  const decisionKeys = ["fits", "hosts", "notIncluded", "changedPrices"];
  return Object.entries(value).flatMap(([key, next]) => {
    if (path.length === 1 && decisionKeys.includes(key)) return [];
    const id = (next as {id?: unknown} | null)?.id;
    return listNumbers(next, [...path, Array.isArray(value) && typeof id === "string" ? id : key]);
  });
}

describe("explain() for costs", () => {
  test("traces every number in the plan's cost to scenario inputs and data table cells", () => {
    const inputs: ScenarioInput[] = [
      {clusters: 300, priceBook: "onprem", hosts: "new", ownCosts: {staff: 900}},
      {clusters: 60, priceBook: "aws", commitment: "3yr", prices: {"aws/us-east-1/gp3/capacity": 0.1}},
      {
        clusters: 700,
        priceBook: "gcp",
        regions: [
          {name: "a", share: 0.5},
          {name: "b.c", share: 0.5}
        ]
      }
    ];
    for (const input of inputs) {
      const planned = planWithCost(input);
      const costs = listNumbers(planned.cost, ["cost"]);
      expect(costs.length).toBeGreaterThan(60);
      const isSound = createExplanationChecker(({field, cell}) => Boolean(field ?? cell?.file));
      for (const [path, value] of costs) {
        const explanation = explain(withoutOrder(planned), catalogs[resolvePriceBookId(input)], path);
        expect([path, explanation.value, isSound(explanation)]).toEqual([path, value, true]);
      }
    }
  });
});

describe("cost line grouping", () => {
  test("merges identical cost lines into rows whose totals match the plan and explain()", () => {
    const planned = plan({clusters: 5_000, priceBook: "aws"}, aws);
    const lines = planned.cost?.lines ?? [];
    const folds = groupIdenticalCostLines(lines);
    expect(folds.reduce((sum, {count}) => sum + count, 0)).toBe(lines.length);
    expect(folds.length).toBeLessThan(lines.length / 2);
    const cents = folds.reduce((sum, {month}) => sum + Math.round(month.plan * 100), 0);
    expect(cents / 100).toBe(planned.cost?.month.plan);
    for (const {path, month, quantity} of folds) {
      expect(explain(withoutOrder(planned), aws, `${path}.month.plan`).value).toBe(month.plan);
      expect(explain(withoutOrder(planned), aws, `${path}.quantity.high`).value).toBeCloseTo(quantity.high, 6);
    }
  });
});
