// Checks that the BOM page's rows and the purchase list keep what was approved.

import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {getFirstOrder} from "../../../src/lib/analyses/growth/orders/pending.js";
import {listNetworkEquipment, listPurchases} from "../../../src/lib/analyses/growth/orders/purchases.js";
import {sumWorkloadLicenses} from "../../../src/lib/analyses/growth/workload-licenses.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {describeWorkloadLicenses} from "../../../src/lib/notices/workload-licenses.js";
import {getCatalog} from "../../sizing-properties/fleets.js";
import {readPurchaseCsv} from "../../support/tables.js";

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), "2026-12-30");
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});

function listRows(input: ScenarioInput, kind: string) {
  const result = forecast(input);
  return listPurchases(result.plan, result.catalog, getFirstOrder(result)).filter((row) => row.kind === kind);
}

const fleet: ScenarioInput = {clusters: 100, machines: 2_000, growthPercent: 20, horizon: 12, hosts: "new"};

test("approving keeps the cost of the workload licenses", () => {
  const input = {...fleet, licences: {fleetVcpu: 12}};
  // 120 clusters × 17 workers × 8 vCPU, at $1 per month
  for (const plan of [input, approve(input)]) {
    expect(listRows(plan, "workload-license")).toMatchObject([{monthly: 16_320}]);
    expect(describeWorkloadLicenses(forecast(plan).plan, USD)).toContain("$16,320/month");
  }
  expect(sumWorkloadLicenses(forecast(approve(input)))).toBe(sumWorkloadLicenses(forecast(input)));
});

describe("a later order of another server model", () => {
  const approved = approve({...fleet, server: ["16x128:1.92TB"]});
  const grown = {...approved, clusters: 1_500, machines: 30_000, server: ["64x1024:15.36TB"]};

  test("leaves the approval on the approved model's row", () => {
    const rows = listRows(grown, "server").map(({specification, approved}) => [specification.slice(0, 8), approved]);
    expect(Object.fromEntries(rows)).toEqual({"16 cores": listRows(approved, "server")[0]?.owned, "64 cores": 0});
  });

  test("shares the first order's switches, before and after its own approval", () => {
    expect(listNetworkEquipment(listRows(grown, "server"))).toMatchObject([{switches: 0}]);
    for (const plan of [grown, approve(grown)]) {
      const switches = readPurchaseCsv(forecast(plan)).filter(({Item}) => Item === "Switch");
      expect(switches.map(({Quantity}) => Quantity)).toEqual(["2"]);
    }
  });
});
