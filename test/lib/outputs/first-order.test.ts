// Checks that the BOM, the order files and the cost pages agree about a plan's orders.

import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {forecastAnnualCosts} from "../../../src/lib/analyses/growth/annual-cost.js";
import {approvePlan} from "../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {getFirstOrder} from "../../../src/lib/analyses/growth/orders/pending.js";
import {listPurchases} from "../../../src/lib/analyses/growth/orders/purchases.js";
import {getOrder} from "../../../src/lib/analyses/growth/orders/schedule.js";
import {buildOrderTable} from "../../../src/lib/analyses/growth/orders/table.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../support/library.js";
import {readPurchaseCsv} from "../../support/tables.js";

const TODAY = "2026-12-15";
const onprem = await pricedCatalog("onprem");
const forecast = (input: ScenarioInput, catalog = onprem) => forecastGrowth(input, catalog, TODAY);

describe("the first order", () => {
  test("licenses the workers that it adds for growth", () => {
    // At 7.06 cores per worker and with a spare, 64 cores need 11 workers today, and 72 need 12 in a year.
    const result = forecast({clusters: 300});
    const license = listPurchases(result.current, onprem, getFirstOrder(result)).find(
      ({kind}) => kind === "management-license"
    );
    expect(license).toMatchObject({required: 88, forGrowth: 8, quantity: 96});
  });

  test("is not licensed again after its approval", () => {
    const input: ScenarioInput = {clusters: 900, basis: "larger", platform: "rancher"};
    const result = forecast({...input, ...approvePlan(forecast(input))});
    expect(listPurchases(result.current, onprem, getFirstOrder(result)).map(({quantity}) => quantity)).toEqual([0, 0]);
  });

  test("asks for servers after the three-month lead time", () => {
    const servers = getOrder(forecast({hosts: "new"}), 0).find(({kind}) => kind === "server");
    expect(servers).toMatchObject({orderBy: TODAY, neededBy: "2027-03-15"});
  });

  test("stays in the purchase list once it is approved", () => {
    const input: ScenarioInput = {hosts: "new", serverCount: ["5"]};
    const result = forecast({...input, ...approvePlan(forecast(input))});
    expect(readPurchaseCsv(result)[0]).toMatchObject({Item: "Server", Quantity: "5"});
    expect(listPurchases(result.current, onprem, getFirstOrder(result))[0]).toMatchObject({quantity: 0, approved: 5});
  });

  test.each([{name: "uk", priceRegion: "uksouth"}, {name: "UK South"}])(
    "goes to the unpriced region %j",
    async (region) => {
      const result = forecast({provider: "azure", regions: [{...region, share: 1}]}, await pricedCatalog("azure"));
      expect(getOrder(result, 0).find(({kind}) => kind === "instance")?.cloudRegion).toBe("uksouth");
    }
  );

  test("charges the hard drives to object storage", () => {
    const planned = plan({clusters: 1_800, hosts: "new", centraliseMetrics: true}, onprem);
    const drives = listPurchases(planned, onprem).find(({kind}) => kind === "drives");
    expect(drives?.upfront).toBeGreaterThan(0);
    expect(buildBom(planned).lines.find(({objectTB}) => objectTB)?.upfront).toBe(drives?.upfront);
  });
});

describe("later orders", () => {
  test("release instances without shrinking the disks of the rest", async () => {
    const keepsWorkerSize = {"rule/worker-vcpu": 8, "rule/ladder-memory-ratio": 3};
    const result = forecast(
      {clusters: 800, to: 300, by: "2029-01", provider: "aws", overrides: keepsWorkerSize},
      await pricedCatalog("aws")
    );
    const disks = result.periods.map(
      ({plan}) => plan.provisioned?.lines.find(({role}) => role === "platform")?.disk?.sizeGiB.plan
    );
    expect(new Set(disks).size).toBe(1);
    expect(buildOrderTable(result).periods[2]?.deadline).toBe("Release in Jan 2028");
    expect(forecastAnnualCosts(result)?.years.map(({clusters}) => clusters)).toEqual([550, 300]);
  });

  test("depreciate added hosts over 60 months", () => {
    const ownHosts = {hosts: 4, cores: 32, memoryGiB: 512, usedPercent: 50};
    const result = forecast({clusters: 200, growthPercent: 0, ownHosts, growthEvents: ["2028-03:300"]});
    // A host costs $4,000 + 32 × $85 + 512 × $35 + 3.84 × $750. One is 36 months old at the horizon, and the other 22.
    expect(forecastAnnualCosts(result)?.residualValue).toBe(Math.round((27_520 * (24 + 38)) / 60));
  });
});
