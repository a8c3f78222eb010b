import {describe, expect, test} from "vitest";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type IdenticalVmGroup, packVmsCached} from "../../../../src/lib/model/nodes/bin-packing.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {plan as planWithLibrary} from "../../../../src/library.js";
import {pricedCatalog} from "../../../support/library.js";
import {numberedRegions} from "../../analyses/designs/fleets.js";

const onprem = await pricedCatalog("onprem");

/** Settings that keep most node sizes the same, but change what those nodes cost or where they run. */
const settings: readonly ScenarioInput[] = [
  {},
  {prices: {"onprem/overcommit": 2}},
  {prices: {"onprem/usd-per-kwh": 0.5}},
  {discountPercent: 30},
  {bareMetal: true},
  {serverSize: "32-cores"},
  {managementTopology: "compact"},
  {centraliseMetrics: true},
  {layout: "regional", regions: numberedRegions(2)}
];

function serializePricing(input: ScenarioInput, catalog: Catalog): string {
  const {cost, provisioned} = plan(input, catalog);
  return JSON.stringify({cost, bought: provisioned});
}

describe("the caches of cloud prices", () => {
  test("give the same results as empty caches", async () => {
    const aws = await pricedCatalog("aws");
    for (const setting of [...settings, {commitment: "3yr"}, {architecture: "any"}] as const) {
      for (const clusters of [20, 21, 900]) {
        const input = {...setting, provider: "aws", clusters} as const;
        expect(serializePricing(input, aws), JSON.stringify(input)).toBe(serializePricing(input, {...aws}));
      }
    }
  });
});

describe("the caches of on-premises prices", () => {
  test.each(["existing", "new"] as const)("give the same results as empty caches on %s hosts", (hosts) => {
    for (const setting of settings) {
      for (const clusters of [20, 21, 900]) {
        const input = {...setting, hosts, clusters};
        // Caches are keyed by the catalog's identity, so a copy starts with empty caches.
        expect(serializePricing(input, onprem), JSON.stringify(input)).toBe(serializePricing(input, {...onprem}));
      }
    }
  });

  test("add hosts when only the disks of the same VMs grow", () => {
    const host = {cores: 32, memoryGiB: 256, diskGB: 1_000, drivesGB: 0, iops: 10_000};
    const vm: IdenticalVmGroup = {
      id: "a",
      group: null,
      count: 4,
      cores: 2,
      memoryGiB: 8,
      diskGB: 100,
      drivesGB: 0,
      iops: 0
    };
    expect(packVmsCached([vm], host).hosts).toBe(1);
    expect(packVmsCached([{...vm, diskGB: 700}], host)).toMatchObject({hosts: 3, reason: "disk"}); // 2,800 GB
  });

  test("follow a library caller that modifies its prices between calls", () => {
    const prices = {"onprem/usd-per-kwh": 0.31};
    const getCost = () => planWithLibrary({clusters: 20, prices}).summary.monthlyUsd;
    const before = getCost();
    prices["onprem/usd-per-kwh"] = 0.9;
    expect(getCost()).toBeGreaterThan(before);
  });

  test("are not affected when a library caller modifies a plan", () => {
    const first = planWithLibrary({clusters: 20}, {details: true});
    const original = JSON.stringify(first);
    for (const {month} of first.costLines ?? []) Object.assign(month, {plan: -1});
    expect(JSON.stringify(planWithLibrary({clusters: 20}, {details: true}))).toBe(original);
  });
});
