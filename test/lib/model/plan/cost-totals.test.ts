import {cross} from "d3-array";
import {beforeAll, describe, expect, test} from "vitest";
import {lowPlanHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import {type PriceBookId, priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import {commitmentTerms} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {managementLayoutIds, type ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {listExpenses} from "../../../../src/lib/model/cost/bom-costs.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {buildCostTableRows} from "../../../../src/lib/outputs/cost.js";
import {sumBomByComponentRole, sumBomByTier} from "../../../support/bom-subtotals.js";
import {pricedCatalog} from "../../../support/library.js";
import {readBomCsv} from "../../../support/tables.js";
import {sampleCases} from "../../../support/tries.js";

const catalogs = {} as Record<PriceBookId, Catalog>;

beforeAll(async () => {
  for (const id of priceBookIds) catalogs[id] = await pricedCatalog(id);
});

const regions = ["us-east", "eu-west", "ap-south"].map((name) => ({name, share: 1 / 3}));
const fleets: readonly ScenarioInput[] = [
  {clusters: 140, machines: 3_100, regions: regions.slice(0, 2).map(({name}) => ({name, share: 0.5}))},
  {clusters: 1_800, machines: 36_000, regions, ownCosts: {licences: 1_234.56, staff: 0.1}},
  {clusters: 15_000, machines: 300_000, regions: ["a", "b", "c", "d", "e"].map((name) => ({name, share: 0.2}))}
];

const inCents = (usd: unknown) => Math.round(Number(usd) * 100);
const sum = (amounts: readonly unknown[]) => amounts.reduce<number>((total, usd) => total + inCents(usd ?? 0), 0);

const bills = priceBookIds.flatMap((priceBook) => {
  const terms = priceBook === "onprem" ? (["on-demand"] as const) : commitmentTerms;
  return cross(managementLayoutIds, terms, fleets, (layout, commitment, fleet) => ({
    ...fleet,
    priceBook,
    layout,
    commitment
  }));
});

describe("BOM cost totals", () => {
  test("equal the sum of the rows to the cent for each price book, layout and commitment term", () => {
    expect(bills).toHaveLength((1 + (priceBookIds.length - 1) * 3) * managementLayoutIds.length * fleets.length);
    for (const input of sampleCases(bills, 24)) {
      const {priceBook} = input;
      const planned = plan(input, catalogs[priceBook]);
      const {cost} = planned;
      const extras = listExpenses(cost);
      for (const bound of lowPlanHighKeys) {
        const total = inCents(cost?.month[bound]);
        expect(total).toBeGreaterThan(0);
        for (const rollUp of [sumBomByTier, sumBomByComponentRole])
          expect(sum([...rollUp(planned), ...extras].map(({month}) => month?.[bound]))).toBe(total);
      }
      const totalCents = inCents(cost?.month.plan);
      expect(sum(readBomCsv(planned).map((row) => row["Amortized monthly (USD)"]))).toBe(totalCents);
      // The rows include both the lines and their total.
      expect(sum(buildCostTableRows(planned, catalogs[priceBook]).map(({month}) => month))).toBe(2 * totalCents);
    }
  });
});
