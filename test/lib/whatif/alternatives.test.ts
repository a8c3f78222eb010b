import {describe, expect, test} from "vitest";
import {priceBookIds} from "../../../src/lib/catalog/price-books.js";
import {computeTotalPaidAfterMonths} from "../../../src/lib/cost/cost.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {compareCloudCommitmentCosts, comparePriceBooks} from "../../../src/lib/whatif/alternatives.js";
import {pricedCatalog} from "../../library.js";
import {aws} from "../../priced.js";

describe("cumulative payments", () => {
  test("include each commitment's prepayment at the start of its term", () => {
    const yearly = {upfront: 1_200, termMonths: 12, month: 10};
    expect([0, 1, 12, 13, 24, 25].map((months) => computeTotalPaidAfterMonths(yearly, months))).toEqual([
      1_200, 1_210, 1_320, 2_530, 2_640, 3_850
    ]);
    expect(computeTotalPaidAfterMonths({upfront: 0, termMonths: 12, month: 7}, 3)).toBe(21);
    expect(computeTotalPaidAfterMonths({...yearly, once: 5}, 25)).toBe(3_855);
  });
});

const catalogs = Object.fromEntries(await Promise.all(priceBookIds.map(async (id) => [id, await pricedCatalog(id)])));
const compareByBook = (input: Parameters<typeof comparePriceBooks>[0]) =>
  Object.fromEntries(comparePriceBooks(input, catalogs).map((row) => [row.book, row]));

describe("price book comparison", () => {
  test("prices the same fleet in every price book, regardless of the selected one", () => {
    const rows = comparePriceBooks({clusters: 300, priceBook: "gcp"}, catalogs);
    expect(rows.map(({book}) => book)).toEqual(priceBookIds);
    for (const {book, month, upfront} of rows) {
      const {cost} = plan({clusters: 300, priceBook: book}, catalogs[book]);
      expect({month, upfront}).toEqual({month: cost?.month, upfront: cost?.upfront});
    }
  });

  test("calculates the cost per hardware thread from the threads purchased, not the vCPU required", () => {
    const guide = {clusters: 140, machines: 3_100, basis: "larger", hosts: "new"} as const;
    const {onprem, aws} = compareByBook(guide);
    // For the 274 vCPU required, AWS has 14 instances of 16 vCPU and 5 of 32. On premises, there are 6 hosts of 64
    // cores with two threads each.
    expect(aws?.threads).toBe(384);
    expect(onprem?.threads).toBe(2 * 64 * (plan(guide, catalogs.onprem).cost?.hosts[0]?.hosts.plan ?? 0));
    expect(onprem?.perThread).toBeCloseTo((onprem?.month.plan ?? 0) / (onprem?.threads ?? 1), 9);
  });

  test("maps another provider's region to the nearest one in each price book", () => {
    const regions = [
      {name: "eu", share: 0.5, priceRegion: "eu-central-1"},
      {name: "mars", share: 0.5, priceRegion: "mars-1"}
    ];
    const {aws, gcp, azure, onprem} = compareByBook({clusters: 1_000, regions, priceBook: "aws"});
    const inFrankfurt = {
      clusters: 1_000,
      regions: regions.with(0, {name: "eu", share: 0.5, priceRegion: "europe-west3"})
    };
    expect(gcp?.month).toEqual(plan({...inFrankfurt, priceBook: "gcp"}, catalogs.gcp).cost?.month);
    for (const row of [aws, gcp, azure]) expect(row?.unpriced).toBeGreaterThan(0);
    expect(onprem?.unpriced).toBe(0);
  });
});

describe("commitment comparison", () => {
  test("reports the cost of each commitment and its saving over on-demand", () => {
    const input = {clusters: 300, priceBook: "aws"} as const;
    const rows = compareCloudCommitmentCosts(input, aws);
    expect(rows.map(({commitment}) => commitment)).toEqual(["on-demand", "1yr", "3yr"]);
    const [onDemand, ...others] = rows;
    expect(onDemand).toMatchObject({saving: 0, savingShare: 0, upfront: {plan: 0}});
    for (const {commitment, month, year, saving, savingShare, upfront} of others) {
      const {cost} = plan({...input, commitment}, aws);
      expect({month, year, upfront}).toEqual({month: cost?.month, year: cost?.year, upfront: cost?.upfront});
      expect(saving).toBeCloseTo((onDemand?.month.plan ?? 0) - month.plan, 6);
      expect(savingShare).toBeGreaterThan(0);
      expect(savingShare).toBeLessThan(1);
    }
  });
});
