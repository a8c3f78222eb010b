import {describe, expect, test} from "vitest";
import {listPurchases} from "../../../../src/lib/analyses/bom/purchases.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, priceBook} from "../../../support/library.js";

const onprem = withPriceBooks(catalog, [await priceBook("onprem")]);
const findLicense = (kind: string, input: ScenarioInput) =>
  listPurchases(plan(input, onprem), onprem).find((purchase) => purchase.kind === `${kind}-license`);

describe("licenses", () => {
  test("NKP counts worker vCPU", () => {
    expect(findLicense("workload", {})).toMatchObject({quantity: 60 * 17 * 8, unit: "vCPU"});
    expect(findLicense("management", {})).toMatchObject({quantity: 4 * 8, unit: "vCPU"});
  });

  test("a price per core keeps its unit", () => {
    expect(findLicense("workload", {licences: {fleetCore: 12}})).toMatchObject({
      quantity: 4_080,
      unit: "cores",
      monthly: 4_080
    });
  });

  test.each([
    ["management", {platform: "acm"}, true],
    ["workload", {platform: "acm"}, false],
    ["workload", {platform: "nkp-starter"}, true],
    ["workload", {platform: "nkp-starter", provider: "vsphere"}, false],
    ["workload", {platform: "nkp-starter", licences: {fleetVcpu: 1}}, false]
  ] as const)("the %s license of %j is included: %s", (kind, input, isIncluded) => {
    expect(Boolean(findLicense(kind, input)?.includedWith)).toBe(isIncluded);
  });

  test.each([
    ["vsphere", 64],
    ["proxmox", 48]
  ] as const)("four 12-core servers on %s need %i", (provider, cores) => {
    const servers = {hosts: "new", server: ["12x256"], serverCount: ["4"]} as const;
    const license = findLicense("hypervisor", {provider, ...servers, prices: {"onprem/licence-usd-per-core": 120}});
    expect(license).toMatchObject({quantity: cores, unitPrice: 120, monthly: 10 * cores});
  });
});
