import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {loadBuiltInPriceBook} from "../../../src/data/tables.js";
import type {Catalog} from "../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {loadCustomPriceBook} from "../../../src/lib/model/cost/custom-price-book.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {formatCostCsv} from "../../../src/lib/outputs/cost.js";
import {aws, onprem} from "../../support/priced.js";

const PRICE_ID = "aws/us-east-1/m6a.xlarge/on-demand";

function listLineItems(input: ScenarioInput, catalog: Catalog) {
  return csvParse(formatCostCsv(plan({clusters: 20, ...input}, catalog), catalog, "").slice(1));
}

/** Returns the line item of an m6a.xlarge instance in an AWS region. */
function findInstanceItem(region: string, input: ScenarioInput = {}, catalog: Catalog = aws) {
  const regions = [{name: region, share: 1}];
  return listLineItems({provider: "aws", regions, ...input}, catalog).find(({item}) => item === "m6a.xlarge");
}

describe("the source of a line item", () => {
  // Source: skypilot-org/skypilot-catalog at 4d20ee158 (August 22, 2026), catalogs/v7/aws/vms.csv.
  test.each([
    ["us-east-1", 0.1728],
    ["eu-west-1", 0.1926],
    ["eu-west-2", 0.1998],
    ["ap-south-1", 0.1111]
  ])("gives the list price in %s, its date and its copy", (region, usd) => {
    expect(findInstanceItem(region)).toMatchObject({
      "Unit price (USD)": String(usd),
      "Price as of": "2026-08-22",
      Source: "List price from skypilot-catalog",
      source: "skypilot-catalog",
      source_title: "SkyPilot's copy of the AWS price list"
    });
  });

  test("keeps the earlier date and copy in a region that the catalog lacks", () => {
    expect(findInstanceItem("sa-east-1")).toMatchObject({
      "Price as of": "2024-08-09",
      Source: "List price from coroot-pricing"
    });
  });

  test("says that a list price is discounted", () => {
    expect(findInstanceItem("us-east-1", {discountPercent: 25})).toMatchObject({
      "Unit price (USD)": "0.1296", // 0.1728 × 0.75
      Source: "Discounted list price from skypilot-catalog"
    });
  });

  test("does not call an override a list price", () => {
    expect(findInstanceItem("us-east-1", {prices: {[PRICE_ID]: 0.15}})?.Source).toBe("own");
  });

  test("does not call an imported quote a list price", async () => {
    const {book} = loadCustomPriceBook(`id,usd,source\n${PRICE_ID},0.15,quote 17`, await loadBuiltInPriceBook("aws"));
    expect(findInstanceItem("us-east-1", {}, {...aws, prices: book})?.Source).toBe("quote 17");
  });

  test("does not call an estimate or an on-premises cost a list price", () => {
    const committed = listLineItems(
      {provider: "aws", regions: [{name: "eu-west-2", share: 1}], commitment: "3yr"},
      aws
    );
    const estimated = committed.filter(({price_kind}) => price_kind === "estimate");
    expect(estimated).not.toEqual([]);
    for (const row of [...estimated, ...listLineItems({priceBook: "onprem"}, onprem)])
      expect(row.Source).toBe(row.source);
  });
});
