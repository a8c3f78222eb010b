import {expect, test} from "vitest";
import type {PriceBook} from "../../../src/lib/catalog/price-books.js";
import {mapToPriceRegion} from "../../../src/lib/cost/pricing.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {pricedCatalog} from "../../library.js";
import {aws, azure, gcp, onprem} from "../../price-books.js";

const placed = (book: PriceBook, ...names: string[]) =>
  names.map((name) => {
    const [region = "", priceRegion] = name.split("@");
    const found = mapToPriceRegion({name: region, share: 1, ...(priceRegion && {priceRegion})}, book);
    return found && `${found.priceRegion} ${found.origin}`;
  });

test("pricePlace(region, book) takes the place from a name that is a cloud's", () => {
  const names = ["eu-west-1", "eu-west", "westeurope", "europe-west4", "us-east-1a", "Frankfurt", "EU", "apac"];
  expect(placed(aws, ...names)).toEqual([
    "eu-west-1 name",
    "eu-west-1 name",
    "eu-central-1 name",
    "eu-central-1 nearest",
    "us-east-1 name",
    "eu-central-1 name",
    "eu-west-1 name",
    "ap-southeast-1 name"
  ]);
  expect(placed(gcp, "eu-west-1", "us-east", "europe-west4", "westeurope")).toEqual([
    "europe-west1 nearest",
    "us-east1 name",
    "europe-west4 name",
    "europe-west4 name"
  ]);
  expect(placed(azure, "eu-west-1", "westeurope", "eu-central", "us-west")).toEqual([
    "northeurope nearest",
    "westeurope name",
    "germanywestcentral name",
    "westus2 name"
  ]);
});

test("pricePlace(region, book) keeps what is set, takes the nearest to another provider's, and the usual one without a hint", () => {
  expect(placed(aws, "eu-west@us-west-2", "eu@europe-west3", "eu@mars-1", "plant 7", "constructor", "")).toEqual([
    "us-west-2 set",
    "eu-central-1 nearest",
    undefined,
    "us-east-1 default",
    "us-east-1 default",
    "us-east-1 default"
  ]);
  expect(placed(onprem, "eu-west-1")).toEqual([undefined]);
});

test("pricePlace(region, book) finds a place for a region of the cloud that the book lacks, named or set", () => {
  expect(placed(aws, "us-west-1", "b@ap-southeast-2", "ap-southeast-2", "b@ap-south-1", "ap-south-1")).toEqual([
    "us-west-2 nearest",
    "ap-southeast-1 nearest",
    "ap-southeast-1 nearest",
    "ap-southeast-1 nearest",
    "ap-southeast-1 nearest"
  ]);
});

test("plan() prices a region the same way by its name and by its price region", async () => {
  const catalog = await pricedCatalog("aws");
  const costWith = (...regions: ScenarioInput["regions"] & object) =>
    plan({clusters: 700, machines: 14_000, provider: "aws", priceBook: "aws", regions}, catalog);
  const byName = costWith({name: "us-east-1", share: 0.5}, {name: "ap-southeast-2", share: 0.5});
  const set = costWith(
    {name: "a", share: 0.5, priceRegion: "us-east-1"},
    {name: "b", share: 0.5, priceRegion: "ap-southeast-2"}
  );
  expect(set.cost?.unpriced).toEqual([]);
  expect(set.cost?.month).toEqual(byName.cost?.month);
  const said = [byName, set].map(({notices}) => notices.find(({code}) => code === "price-region-nearest"));
  expect(said.map((notice) => notice && `${notice.level}: ${notice.message}`)).toMatchInlineSnapshot(`
    [
      "warning: The aws price book has no prices for ap-southeast-2. The plan uses prices from ap-southeast-1 (Singapore) instead.",
      "warning: The aws price book has no prices for ap-southeast-2. The plan uses prices from ap-southeast-1 (Singapore) instead.",
    ]
  `);
});
