// Checks that the library rejects what the CLI rejects, and that its totals relate as docs/api.md says.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {bom, designs, explain, forecast, plan, planJson, risk, sweep} from "../src/library.js";
import {reopenPlanJson} from "./support/plan-json.js";

describe("invalid input", () => {
  test.each<[ScenarioInput, RegExp]>([
    [{provider: "aws", pools: ["platform=m6i.zz"]}, /^pools must give a size .*"m6i.zz"/],
    [{pools: ["platform@mars=3"]}, /^pools must name one of the plan's regions/],
    [{pools: ["control-plane=4"]}, /^pools must give control-plane an odd number/],
    [{provider: "aws", instanceFamilies: ["z9"]}, /^instanceFamilies must be among/],
    [{provider: "aws", quota: {nothing: 3}}, /^quota .*nothing/],
    [{prices: {nothing: 3}}, /^prices must use price IDs/]
  ])("%j throws in every function", (input, message) => {
    for (const call of [plan, planJson, bom, forecast, designs, risk]) expect(() => call(input)).toThrow(message);
    expect(() => explain(input, "totals.nodes.plan")).toThrow(message);
    expect(() => sweep({clusters: [10, 20]}, input)).toThrow(message);
  });

  test.each(["2027-13-45", "2027-02-29", "2027-03", "March 3, 2027"])("the date %s throws", (today) => {
    for (const call of [plan, forecast, designs]) expect(() => call({horizon: 2}, {today})).toThrow(/^options.today/);
  });

  test.each([{draws: 0}, {draws: 100.5}, {seed: Number.NaN}])("the simulation options %o throw", (options) => {
    expect(() => risk({}, options)).toThrow(/^options.(draws|seed) must/);
  });

  test("a forecast by milestones requires one", () => {
    expect(() => forecast({mode: "milestones"})).toThrow(/^milestones must/);
  });

  test("a sweep rejects an unusable value of an axis, but not a fixed input that suits some rows", () => {
    expect(() => sweep({pools: [[], ["platform=m6i.zz"]]}, {provider: "aws"})).toThrow(/^pools/);
    expect(sweep({provider: ["aws", "gcp"]}, {instanceFamilies: ["m6i"]})).toHaveLength(2);
  });
});

describe("the totals", () => {
  test.each<ScenarioInput>([
    {provider: "vsphere", clusters: 10, vmSizes: ["any"]},
    {provider: "aws", clusters: 300, managedControlPlane: true, centraliseMetrics: true},
    {provider: "azure", clusters: 900, centraliseMetrics: true},
    {provider: "gcp", clusters: 2_000, basis: "guide"},
    {provider: "metal3", clusters: 500, centraliseMetrics: true},
    {provider: "nutanix", clusters: 1_800, basis: "guide"},
    {provider: "vsphere", clusters: 400, includeVmManagers: true}
  ])("of bom() are those of `bought` for %j", (input) => {
    const rows = bom(input);
    const bought = reopenPlanJson(planJson(input)).bought?.totals;
    expect(sum(rows, ({nodes}) => nodes)).toBe(bought?.instances.plan);
    expect(sum(rows, ({vcpu}) => vcpu)).toBeCloseTo(bought?.vcpu.plan ?? 0);
    expect(sum(rows, ({memoryGiB}) => memoryGiB)).toBeCloseTo(bought?.memoryGiB.plan ?? 0);

    // Each node has up to two disks, and each disk is rounded up by less than 10 GiB.
    const addedGiB = sum(rows, ({diskGiB}) => diskGiB) - ((bought?.storageGB.plan ?? 0) * 1e9) / 2 ** 30;
    expect(addedGiB).toBeGreaterThan(-1e-6);
    expect(addedGiB).toBeLessThan(20 * sum(rows, ({nodes}) => nodes));
  });

  test("that explain() calls `totals` are the requirement, before sizes are rounded up to 2 vCPU", () => {
    const input: ScenarioInput = {provider: "vsphere", clusters: 10, vmSizes: ["any"]};
    expect(explain(input, "totals.vcpu.plan").value).toBe(3 * 5);
    expect(sum(bom(input), ({vcpu}) => vcpu)).toBe(3 * 6);
  });
});

describe("a sweep over clusters", () => {
  const listMachines = (scenario: ScenarioInput) =>
    sweep({clusters: [150, 1_200]}, scenario).map((row) => row.machines);

  test("keeps the machines per cluster of a returned scenario", () => {
    expect(listMachines(plan({clusters: 300}).scenario)).toEqual([150 * 20, 1_200 * 20]);
  });

  test("keeps a number of machines that is given without clusters", () => {
    expect(listMachines({machines: 6_000})).toEqual([6_000, 6_000]);
  });
});

test("a plan's summary dates a missed budget by the first month that exceeds it", () => {
  const input = {clusters: 300, provider: "aws", growthPercent: 40, budget: 2_000} as const;
  const options = {today: "2027-01-08"};
  const {date = ""} =
    forecast(input, options).find(({amortizedMonthlyUsd}) => Number(amortizedMonthlyUsd) > 2_000) ?? {};
  const month = new Date(date).toLocaleDateString("en-US", {month: "long", year: "numeric", timeZone: "UTC"});
  expect(plan(input, options).summary.problems).toContain(`from ${month}`);
});
