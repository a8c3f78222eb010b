import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {describeNextOrder} from "../../../../src/lib/analyses/growth/next-order.js";
import {getOrder} from "../../../../src/lib/analyses/growth/orders/schedule.js";
import {describeChangeSinceApproval} from "../../../../src/lib/analyses/growth/since-approval.js";
import {
  addedHostsForm,
  deliveredServersForm,
  listedServersForm,
  reservedVmsForm
} from "../../../../src/lib/analyses/hardware/owned-host-forms.js";
import {ownedPoolsForm} from "../../../../src/lib/analyses/hardware/owned-pool-form.js";
import {buildOrdersForecast} from "../../../../src/lib/analyses/queries/orders.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {FormRowValues, SettingFormDefinition} from "../../../../src/lib/inputs/scenario/forms/form.js";
import {renameRegion} from "../../../../src/lib/inputs/scenario/forms/region-edits.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";

const TODAY = "2026-12-29";
const regions = [
  {name: "east", share: 0.5},
  {name: "west", share: 0.5}
];
const fleet: ScenarioInput = {clusters: 200, basis: "demand", platform: "cluster-api", horizon: 12};

const forecast = (input: ScenarioInput, today = TODAY) => forecastGrowth(input, getCatalog(input), today);
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});
const listFirstOrder = (input: ScenarioInput, kind: string) =>
  getOrder(forecast(input), 0).flatMap((item) => (item.kind === kind ? [[item.region, item.quantity]] : []));

type Rows = readonly FormRowValues[];

/** Edits the rows of a form, and returns the scenario that results. `add` presses the form's Add button. */
function edit(
  input: ScenarioInput,
  form: SettingFormDefinition,
  change: (rows: Rows, add: (rows: Rows) => Rows) => Rows
): ScenarioInput {
  const catalog = getCatalog(input);
  const context = {input, catalog, scenario: completeScenario(input, catalog)};
  const rows = change(form.toRows(context), (before) => form.list?.add(before, context) ?? before);
  const entries = Object.entries({...input, ...form.toChanges(rows, context)});
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

const reduceFirstCount = (rows: Rows): Rows => rows.with(0, {...rows[0], count: String(Number(rows[0]?.count) - 1)});

describe("node pools", () => {
  test("store one running cluster like --existing-nodes, and keep its etcd quota", () => {
    const input = edit({...fleet, ownNodes: {etcdQuotaGiB: 4}}, ownedPoolsForm, (rows, add) => add(rows));
    expect(input.owned).toBeUndefined();
    expect(input.ownNodes).toMatchObject({controlPlanes: 3, controlPlaneVcpu: 4, workerGiB: 32, etcdQuotaGiB: 4});
    expect(edit(input, ownedPoolsForm, () => []).ownNodes).toBeUndefined();
  });

  test.each<[string, ScenarioInput]>([
    ["regions", {regions}],
    ["one region", {}],
    ["a cloud", {regions, provider: "aws"}],
    ["a managed service", {regions, provider: "aws", managedControlPlane: true}],
    [
      "environments",
      {
        upgradeFirst: "all",
        environments: [
          {name: "production", share: 0.5},
          {name: "test", share: 0.5}
        ]
      }
    ]
  ])("order nothing for two large running clusters in %s", (_, settings) => {
    const input = edit({...fleet, ...settings}, ownedPoolsForm, (rows, add) =>
      add(add(rows)).map((row) => ({...row, vcpu: "16", memoryGiB: "64"}))
    );
    const result = forecast(input);
    expect(input.ownNodes).toBeUndefined();
    expect(result.months[0]?.plan.management.clusters).toBe(2);
    expect(result.orders.filter(({kind}) => kind !== "service")).toEqual([]);
    expect(buildOrdersForecast(result).heading).toMatch(/^Add nothing through /);
  });

  test("order workers only for the region that lacks them", () => {
    const input = edit({...fleet, clusters: 2_000, regions}, ownedPoolsForm, (rows, add) =>
      add(add(rows)).map((row, index) => ({
        ...row,
        ...(index === 3 ? {count: "2", vcpu: "4", memoryGiB: "16"} : {vcpu: "16", memoryGiB: "64"})
      }))
    );
    expect(new Set(listFirstOrder(input, "node").map(([region]) => region))).toEqual(new Set(["west"]));
  });

  test("name the row and the cell that is invalid", () => {
    expect(() => edit(fleet, ownedPoolsForm, (rows, add) => add(rows).map((row) => ({...row, vcpu: ""})))).toThrow(
      "Node pools, row 1: vCPU is required."
    );
  });
});

describe("an approved plan", () => {
  const listed = {ownHosts: {hosts: 2, cores: 16, memoryGiB: 128, usedPercent: 90}};
  const cases: [string, ScenarioInput, SettingFormDefinition][] = [
    ["server", {hosts: "new"}, deliveredServersForm],
    ["server", {hosts: "new", serverSize: "64-cores"}, deliveredServersForm],
    ["server", listed, addedHostsForm],
    ["vm", {}, reservedVmsForm]
  ];

  test.each(cases)("orders the %s that was not delivered with %j", (kind, settings, form) => {
    const approved = approve({...fleet, regions, ...settings});
    expect(edit(approved, form, (rows) => rows).owned).toBeUndefined();
    expect(edit(approved, ownedPoolsForm, (rows) => rows).owned).toBeUndefined();

    const corrected = edit(approved, form, reduceFirstCount);
    expect(corrected.approved).toBe(approved.approved);
    expect(listFirstOrder(corrected, kind)).toEqual([["east", 1]]);
  });

  test.each(cases)("keeps its %s when a region is renamed with %j", (_, settings, form) => {
    const approved = approve({...fleet, regions, ...settings});
    const rename = (input: ScenarioInput) =>
      ({...input, ...renameRegion("east", "north", completeScenario(input, getCatalog(input)))}) as ScenarioInput;
    expect(getOrder(forecast(rename(approved)), 0)).toEqual([]);
    expect(forecast(rename(approved)).money?.tco).toBe(forecast(approved).money?.tco);
    expect(rename(edit(approved, form, reduceFirstCount)).owned?.hosts[0]?.region).toBe("north");
  });

  test("remembers what the user had before", () => {
    const corrected = edit(approve({...fleet, hosts: "new"}), deliveredServersForm, reduceFirstCount);
    expect(approve(corrected).approved?.ownedBefore).toEqual(corrected.owned);
  });

  test("is compared with its forecast for the same month", () => {
    const approved = approve({...fleet, mode: "linear", per: "month", clustersNumber: 10});
    const describeOn = (clusters: number) =>
      describeChangeSinceApproval(forecast({...approved, clusters}, "2027-03-15"));
    expect(describeOn(320)).toMatch(
      /^Since .* December 29, 2026, the fleet has grown to 320 clusters instead of 230\./
    );
    expect(describeOn(230)).toContain("is on its forecast");
    expect(describeOn(200)).toMatch(/^Enter today's fleet size.* 200 clusters, and expected 230 by April 2027\.$/);
  });
});

test("servers that the user has are subtracted from the first order", () => {
  const input: ScenarioInput = {
    ...fleet,
    provider: "metal3",
    growthPercent: 0,
    server: ["16x128:3.84TB"],
    serverCount: ["10"]
  };
  const row = {hosts: "9", cores: "16", memoryGiB: "128", diskTB: "3.84"};
  expect(describeNextOrder(forecast(input))).toBe("Order 10 servers now");
  expect(describeNextOrder(forecast(edit(input, listedServersForm, () => [row])))).toBe("Order 1 server now");
});
