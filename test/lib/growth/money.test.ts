import {csvParse} from "d3";
import {expect, test} from "vitest";
import {paymentsCsv} from "../../../src/lib/export/growth.js";
import {growthOf} from "../../../src/lib/growth/growth.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {bookOfScenario} from "../../../src/lib/scenario/scenario.js";
import {catalog, pricedCatalog} from "../../library.js";

const TODAY = "2026-12-21";
const regions = ["westeurope", "eastus", "japaneast"].map((name) => ({name, share: 1 / 3}));
const azure = {provider: "azure", priceBook: "azure", commitment: "3yr", platform: "cluster-api"} as const;

test("a term that runs out is paid at the start and again later, and no month has a share of it, by hand", async () => {
  const scenario = {clusters: 300, regions, layout: "regional", ...azure} as const;
  const ahead = growthOf(scenario, {clustersPercent: 0, horizon: 37}, await pricedCatalog("azure"), TODAY);
  // fifteen Standard_D4s_v5 in three regions, as the test of payments has them
  const {atStart, eachMonth, lastMonth, allMonths, later, total} = ahead.money ?? expect.fail("there are prices");
  expect([atStart, later]).toEqual([34_773.57, 34_773.57]);
  const {cost} = ahead.months[0]?.plan ?? {};
  const machines = cost?.lines.filter(({kind}) => kind === "compute").map(({month}) => month.plan) ?? [];
  expect(eachMonth).toBeCloseTo((cost?.month.plan ?? 0) - machines.reduce((a, b) => a + b), 6);
  expect(lastMonth).toBe(eachMonth);
  expect(allMonths).toBeCloseTo(37 * eachMonth, 6);
  expect(total).toBeCloseTo(2 * 34_773.57 + 37 * eachMonth, 6);
});

test("a month on hosts that are there has no share of their price, by hand", async () => {
  // without electricity and space a server of 35,000 USD is 583.33 for its price and 291.67 for support: a third is paid
  const prices = {"onprem/usd-per-kwh": 0, "onprem/usd-per-kw-month": 0};
  const {money, months} = growthOf({clusters: 60, prices}, {}, await pricedCatalog("onprem"), TODAY);
  expect(money?.eachMonth).toBeCloseTo((months[0]?.cost?.plan ?? 0) / 3, 2);
  expect(money).toMatchObject({atStart: 0, later: 0, total: money?.allMonths});
});

const fleets: readonly ScenarioInput[] = [
  {clusters: 1_800, machines: 45_000, provider: "metal3", hosts: "new", regions},
  {clusters: 140, provider: "aws", priceBook: "aws", commitment: "3yr"},
  {clusters: 60, provider: "nutanix", to: 200, by: "2028-12-01"}
];

test("the start, all months and what comes later are the total, to the cent, and what the file of payments adds up to", async () => {
  const inCents = (usd: number) => Math.round(100 * usd);
  for (const scenario of fleets) {
    const ahead = growthOf(scenario, {}, await pricedCatalog(bookOfScenario(scenario)), TODAY);
    const money = ahead.money ?? expect.fail("there are prices");
    expect(inCents(money.atStart) + inCents(money.allMonths) + inCents(money.later)).toBe(inCents(money.total));
    const rows = csvParse(paymentsCsv(ahead, catalog, ""));
    expect(rows.reduce((sum, row) => sum + inCents(Number(row.usd_total)), 0)).toBe(inCents(money.total));
  }
  expect(growthOf({clusters: 60}, {}, catalog, TODAY).money).toBeUndefined();
});

test("one-time costs are paid once at the start, whatever is renewed later, and change no month", async () => {
  for (const scenario of [...fleets, {clusters: 140, provider: "aws", commitment: "1yr"} as const]) {
    const priced = await pricedCatalog(bookOfScenario(scenario));
    const [without, withThem] = [{}, {network: 9_000.5, installation: 1_000}].map(
      (oneTimeCosts) => growthOf({...scenario, oneTimeCosts}, {}, priced, TODAY).money ?? expect.fail("has prices")
    );
    const more = (["atStart", "eachMonth", "allMonths", "later", "total"] as const).map((key) =>
      Math.round(100 * ((withThem?.[key] ?? 0) - (without?.[key] ?? 0)))
    );
    expect(more).toEqual([1_000_050, 0, 0, 0, 1_000_050]);
  }
});
