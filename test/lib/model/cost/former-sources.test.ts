import {describe, expect, test} from "vitest";
import {loadBuiltInPriceBook} from "../../../../src/data/tables.js";
import {findPrice} from "../../../../src/lib/inputs/catalog/regional-prices.js";
import {loadCustomPriceBook} from "../../../../src/lib/model/cost/custom-price-book.js";

const aws = await loadBuiltInPriceBook("aws");

// These rows have the prices, dates and sources of 0.12.0. The first is stored, and the second is derived from a rate.
describe.each([
  ["aws/us-east-1/m6i.xlarge/on-demand", 0.192, "2026-07-20", "karpenter-aws"],
  ["aws/eu-west-2/m6i.xlarge/on-demand", 0.222, "2024-08-09", "coroot-pricing"]
])("%s in a price book that 0.12.0 exported", (id, usd, asOf, source) => {
  const importAt = (price: number) =>
    findPrice(loadCustomPriceBook(`id,usd,as_of,source\n${id},${price},${asOf},${source}`, aws).book, id);

  test("remains a built-in price if it is unchanged", () => {
    expect(importAt(usd)).toMatchObject({usd, asOf, source, section: findPrice(aws, id)?.section});
  });

  test("cites the user if it was edited", () => {
    expect(importAt(0.15)).toMatchObject({usd: 0.15, source: "own", note: ""});
  });
});
