import {describe, expect, test} from "vitest";
import {listPurchases} from "../../../../src/lib/analyses/growth/orders/purchases.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {lacksLicenseCosts} from "../../../../src/lib/model/cost/cost.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, priceBook} from "../../../support/library.js";

const onprem = withPriceBooks(catalog, [await priceBook("onprem")]);
const findLicense = (kind: string, input: ScenarioInput) =>
  listPurchases(plan(input, onprem), onprem).find((purchase) => purchase.kind === `${kind}-license`);

describe("licenses", () => {
  test("NKP counts worker vCPU", () => {
    expect(findLicense("workload", {})).toMatchObject({quantity: 60 * 17 * 8, unit: "vCPU"});
    // 60 clusters need 33 cores, at 7.06 per worker, and a spare.
    expect(findLicense("management", {})).toMatchObject({quantity: 6 * 8, unit: "vCPU"});
  });

  // Three control plane nodes and two workers each have a server. The sixth is a spare.
  test.each<[ScenarioInput, number]>([
    [{platform: "argo-cd", licences: {managementCore: 500}}, 5 * 32],
    [{platform: "argo-cd", licences: {managementVcpu: 250}}, 5 * 64],
    [{platform: "nkp-starter", clusters: 5}, 2 * 64]
  ])("bare metal counts every core of a node's server with %j", (input, quantity) => {
    const servers: ScenarioInput = {provider: "metal3", hosts: "new", bareMetal: true, server: ["32x256"]};
    expect(findLicense("management", {...servers, ...input})?.quantity).toBe(quantity);
  });

  const profile = (name: string, controlPlaneMachines: number, workers: number) => ({
    name,
    clusters: 10,
    controlPlaneMachines,
    workers,
    machineDeployments: workers && 1
  });
  test.each<[ScenarioInput, number]>([
    [{clusters: 200, machines: 200, controlPlaneMachines: 1}, 200 * 8],
    [{clusters: 200, machines: 600, machineSizes: {controlPlaneVcpu: 16}}, 600 * 16],
    [{clusters: 20, machines: 110, classes: [profile("compact", 3, 0), profile("standard", 3, 5)]}, (30 + 50) * 8]
  ])("a cluster without workers counts its control plane in %j", (input, vcpu) => {
    expect(findLicense("workload", {platform: "acm", ...input})?.quantity).toBe(vcpu / 2);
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

  const hypervisor = {prices: {"onprem/licence-usd-per-core": 300}};
  const platform = {licences: {managementVcpu: 70}};
  test.each<[ScenarioInput, boolean]>([
    [{hosts: "new", ...hypervisor}, true],
    [{hosts: "new", ...platform}, true],
    [{hosts: "new", ...hypervisor, ...platform}, false],
    [{hosts: "new", ...hypervisor, platform: "argo-cd"}, false],
    [{hosts: "new", ...hypervisor, platform: "nkp-starter"}, false],
    [{hosts: "existing", ...hypervisor}, true],
    [{hosts: "existing", ...platform}, false]
  ])("the total of %j lacks a license, as the BOM says: %s", (input, isLacking) => {
    const planned = plan(input, onprem);
    const isUnpriced = listPurchases(planned, onprem).some(
      ({kind, unitPrice, includedWith}) => kind !== "workload-license" && unitPrice === undefined && !includedWith
    );
    expect([planned.cost && lacksLicenseCosts(planned.cost), isUnpriced]).toEqual([isLacking, isLacking]);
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
