import {expect, test} from "vitest";
import {
  type CommittedAsset,
  type MonthlyAssetRequirement,
  computeAssetCosts
} from "../../../src/lib/growth/inventory.js";

/** Paid at the start of three months: 30 USD a unit, 10 a month. */
const kept = (units: number, kind = "m6a", rest: Partial<CommittedAsset> = {}): CommittedAsset => ({
  kind,
  region: "us-east-1",
  family: kind,
  termMonths: 3,
  units,
  monthEach: 10,
  upfrontEach: 30,
  ...rest
});
const month = (clusters: number, ...all: CommittedAsset[]): MonthlyAssetRequirement => ({
  fleet: {clusters, machines: 10 * clusters},
  assets: all,
  monthsCovered: 1
});

test("ownedCosts(months) keeps what a smaller fleet does without until it runs out, and renews what it then needs, by hand", () => {
  // 8 units for 240 USD last three months; 5 and 4 would do, and 4 are renewed for 120
  expect(computeAssetCosts([month(8, kept(8)), month(5, kept(5)), month(4, kept(4)), month(4, kept(4))])).toMatchObject(
    [
      {idle: 0, share: 80, bought: 240, renewed: 0},
      {idle: 30, share: 80, bought: 0, renewed: 0},
      {idle: 40, share: 80, bought: 0, renewed: 0},
      {idle: 0, share: 40, bought: 0, renewed: 120}
    ]
  );
});

test("ownedCosts(months) buys only what is not there, for as many months as a purchase is for", () => {
  const growing = [month(1, kept(2)), month(2, kept(3)), month(3, kept(5)), month(4, kept(5))];
  const bought = (ahead: number) =>
    computeAssetCosts(growing.map((one, index) => (index === 1 ? {...one, monthsCovered: ahead} : one))).map(
      (held) => held.bought
    );
  expect(bought(1)).toEqual([60, 30, 60, 0]);
  expect(bought(2)).toEqual([60, 90, 0, 0]);
  // the two units of the start run out in month 3 and are renewed for 60
  expect(computeAssetCosts(growing)[3]).toMatchObject({idle: 0, share: 50, bought: 0, renewed: 60});
});

test("ownedCosts(months) has the shares of a term add up to what was paid for it, to the cent", () => {
  // 100 USD for three months: 33.33 twice, and 33.34 in the last
  const third = kept(1, "m6a", {monthEach: 100 / 3, upfrontEach: 100});
  const held = computeAssetCosts([month(1, third), month(1, third), month(1, third), month(1, third)]);
  expect(held.map(({share, rounding}) => [share, rounding])).toEqual([
    [33.33, 0],
    [33.33, 0],
    [33.34, 0.01],
    [33.33, 0]
  ]);
});
