import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {findWorstFailure} from "../../../../src/lib/analyses/failure/messages.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../../support/library.js";
import {readPurchaseCsv} from "../../../support/tables.js";
import {xlOnNkp as xl} from "../../../support/xl.js";

const onprem = await pricedCatalog("onprem");
const planXl = (input: ScenarioInput = {}) => plan({...xl, ...input}, onprem);

// XL has 15,000 VMs per region. With 20% headroom, a Prism Central holds 10,000 and a vCenter 32,000.
describe("Prism Central and vCenter instances", () => {
  test.each<[ScenarioInput, object]>([
    [{}, {instances: 2, demand: 7_500, size: "Large", nodes: 2}],
    [{layout: "multi"}, {instances: 2}],
    [{machines: 30_000}, {instances: 1, size: "Large"}],
    [{machines: 30_003}, {instances: 2}],
    [{machines: 6_000}, {instances: 1, size: "Small"}],
    [{overrides: {"limit/prism-vms": 25_000}}, {instances: 1, size: "Large scale-out", nodes: 3}],
    [{provider: "vsphere"}, {name: "vCenter", instances: 1, size: "X-Large"}]
  ])("follow the VMs in each region: %j", (input, group) => {
    expect(planXl(input).vmManagers).toMatchObject([group, group, group]);
  });

  test("add management clusters only if each must have its own", () => {
    expect(planXl().management.clusters).toBe(3);
    expect(planXl({vmManagerScope: "management-cluster"}).management.clusters).toBe(6);
  });

  test("are added to the hardware and the cost on request", () => {
    const [without, included] = [planXl(), planXl({includeVmManagers: true})];
    expect(included.totals.vcpu.plan - without.totals.vcpu.plan).toBe(6 * 10);
    expect(included.cost?.month.plan).toBeGreaterThan(without.cost?.month.plan ?? Infinity);
    expect(included.cost?.notIncluded.map(({id}) => id)).not.toContain("prism-central");
  });

  test("are prerequisites in the purchase list", () => {
    const rows = readPurchaseCsv(forecastGrowth({...xl, sizedFor: "today", horizon: 1}, onprem, "2027-01-01"));
    const managers = rows.filter(({Item}) => Item === "Prerequisite: Prism Central");
    const perRegion = {Quantity: "2", Specification: expect.stringMatching(/^Large/), Notes: "Not priced"};
    expect(managers).toMatchObject(["us-west", "us-east", "eu"].map((Region) => ({Region, ...perRegion})));
  });

  test("explain their limit", () => {
    expect(explain(withoutOrder(planXl()), onprem, "limits.prism-vms.capacity")).toMatchObject({value: 12_500});
  });

  test("keep their VMs when a management cluster fails", () => {
    const planned = planXl({vmManagerScope: "management-cluster", includeVmManagers: true});
    const failure = findWorstFailure(analyzeZoneClusterAndRegionOutages(planned, onprem), "management-cluster");
    expect(failure.limitsPassed).toBe(0);
    expect(JSON.stringify(failure.missing)).not.toContain("vm-manager");
  });
});
