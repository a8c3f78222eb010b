import {describe, expect, test} from "vitest";
import {ScenarioStore} from "../src/components/state/store.js";
import {approvePlan} from "../src/lib/analyses/growth/approve.js";
import {listPendingItems} from "../src/lib/analyses/growth/orders/pending.js";
import {parseLocalizedNumber} from "../src/lib/common/text/numbers.js";
import {changeExchangeRate} from "../src/lib/inputs/scenario/exchange-rate.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {parseProfileGrowth} from "../src/lib/inputs/scenario/fleet/profile-growth.js";
import {toRows} from "../src/lib/inputs/scenario/fleet/rows.js";
import {editFleet} from "../src/lib/inputs/scenario/fleet/table-changes.js";
import {keepClustersOf, removeRegion} from "../src/lib/inputs/scenario/forms/region-edits.js";
import {unitPickerFormsBySetting} from "../src/lib/inputs/scenario/forms/unit-forms.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {at, forecast} from "./sheet/plans.js";
import {fleetOf} from "./support/fleet-tables.js";
import {catalog} from "./support/library.js";
import {readPurchaseCsv} from "./support/tables.js";

describe("a box", () => {
  test.each([
    ["33,100", "EUR", 33_100],
    ["£21,500", "GBP", 21_500],
    ["CHF\u00a01,250.50", "CHF", 1_250.5],
    ["22.5k", "machines", 22_500],
    ["1,0825", "", 1.0825],
    ["12,5", "EUR", 12.5],
    ["12,5%", "%", 12.5],
    ["0,125", "USD/kWh", 0.125]
  ])("reads %s in %s as %d", (text, unit, value) => {
    expect(parseLocalizedNumber(text, {unit, written: "box"})).toEqual({value});
  });

  test("still asks what 33.100 and 47,9000 mean, and refuses another currency", () => {
    for (const text of ["33.100", "47,9000", "$33,100"])
      expect(parseLocalizedNumber(text, {unit: "EUR", written: "box"})).toHaveProperty("problem");
  });
});

describe("values that are applied while typing", () => {
  function type(store: ScenarioStore, isAccepted: boolean, ...values: number[]): void {
    const end = store.beginTyping();
    for (const headroomPercent of values) {
      store.set({headroomPercent});
      store.settle();
    }
    end(isAccepted);
  }

  test("are one undo step", () => {
    const store = new ScenarioStore(catalog, {});
    type(store, true, 10);
    type(store, true, 3, 33);
    store.undo();
    expect(store.value).toEqual({headroomPercent: 10});
  });

  test("leave no trace if the final text is refused", () => {
    const store = new ScenarioStore(catalog, {});
    type(store, true, 10);
    type(store, false, 3, 33);
    store.redo();
    expect(store.value).toEqual({headroomPercent: 10});
    store.undo();
    expect(store.value).toEqual({});
  });
});

describe("keeping the clusters of a removed region", () => {
  const row = (name: string, region: string, clusters: number, workers: number) => ({
    name,
    region,
    clusters,
    controlPlaneMachines: 3,
    workers,
    machineDeployments: 1
  });
  const fleet: ScenarioInput = {
    ...at("Frankfurt", "Dublin", "Leeds"),
    classes: [
      row("Production", "Frankfurt", 60, 12),
      row("Analytics", "Dublin", 40, 30),
      row("Stores", "Leeds", 120, 2)
    ],
    profileGrowth: ["Stores@Leeds:300"]
  };

  test.each(["Dublin", "Leeds"])("moves the rows of %s with their sizes and targets", (region) => {
    const store = new ScenarioStore(catalog, fleet);
    const before = completeScenario(fleet, catalog);
    store.set(removeRegion(region, before));
    store.set(keepClustersOf(region, before));

    const totals: Record<string, number> = {};
    for (const {name, workers, clusters, growth} of toRows(store.value)) {
      totals[`${name} with ${workers}`] = (totals[`${name} with ${workers}`] ?? 0) + clusters;
      totals.target = (totals.target ?? 0) + (growth && "target" in growth ? growth.target : 0);
    }
    expect(totals).toEqual({"Production with 12": 60, "Analytics with 30": 40, "Stores with 2": 120, target: 300});
    expect(store.value.classes?.map((each) => each.region)).not.toContain(region);
  });
});

describe("naming the only region in the fleet table", () => {
  test.each<ScenarioInput>([
    {clusters: 240, machines: 2_511},
    {clusters: 240, provider: "aws"},
    {...fleetOf("web:60:3:12", "db:20:1:4"), profileGrowth: ["db:50"]}
  ])("is no what-if for %j", (input) => {
    const store = new ScenarioStore(catalog, input);
    const edit = (index: number, column: "region" | "clusters", text: string) =>
      store.set(editFleet(completeScenario(store.value, catalog), {index}, column, text));

    for (const index of (input.classes ?? [input]).keys()) {
      edit(index, "region", "Main site");
      expect(store.baseline.regions?.[0]?.name).toBe("Main site");
      expect(store.differsFromBaseline).toBe(false);
    }
    edit(0, "clusters", "+1");
    expect(store.differsFromBaseline).toBe(true);
  });
});

test("a target for a quarter or a half year is due in its last month", () => {
  const months = ["Q4 2028", "2028 Q1", "H1 2029", "Oct 2028"].map((date) => parseProfileGrowth(`to 300 by ${date}`));
  expect(months).toEqual(["2028-12", "2028-03", "2029-06", "2028-10"].map((by) => ({target: 300, by})));
});

test("a license price that is entered after an approval is noted beside the approved price", () => {
  const priced = (usd: number): ScenarioInput => ({
    clusters: 120,
    provider: "vsphere",
    hosts: "new",
    prices: {"onprem/licence-usd-per-core": usd}
  });
  const corrected = forecast({...priced(300), ...approvePlan(forecast(priced(200)))});
  const scheduled = listPendingItems(corrected).find(({kind}) => kind === "license");
  const listed = readPurchaseCsv(corrected).find(({Item}) => Item === scheduled?.name);
  const cores = Number(scheduled?.quantity);
  const monthly = expect.closeTo((cores * 200) / 12, 2);
  expect([scheduled?.monthly, Number(listed?.["Monthly (USD)"])]).toEqual([monthly, monthly]);
  expect(listed?.Notes).toContain(`Now priced at $${(cores * 300).toLocaleString("en-US")} per year`);
});

describe("the exchange rate", () => {
  const plan: ScenarioInput = {
    clusters: 150,
    provider: "vsphere",
    hosts: "new",
    currency: {GBP: 0.75},
    server: [`32x512:7.68TB@${21_500 / 0.75}`]
  };

  test("leaves an approved order at its amount in pounds, and orders nothing again", () => {
    const approved = {...plan, ...approvePlan(forecast(plan))};
    const corrected = {...approved, ...changeExchangeRate(approved, {code: "GBP", rate: 0.75}, 0.85)};
    const servers = forecast(corrected).growth.scenario.approved?.order.find(({kind}) => kind === "server");
    expect(Math.round(Number(servers?.upfront) * 0.85)).toBe(21_500 * Number(servers?.quantity));
    expect(forecast(corrected).money?.atStart).toBe(0);
    const listQuantities = ({approved}: ScenarioInput) =>
      [...(approved?.order ?? []), ...(approved?.licenses ?? [])].map(({quantity, total}) => [quantity, total]);
    expect(listQuantities(corrected)).toEqual(listQuantities(approved));
  });

  test("is not passed on to another currency", () => {
    const context = {input: plan, scenario: completeScenario(plan, catalog), catalog};
    const edit = (code: string) =>
      unitPickerFormsBySetting.currency.afterEdit?.([{code, value: "0,750"}], 0, "code", context);
    expect([edit("JPY"), edit("gbp")]).toEqual([[{code: "JPY", value: ""}], [{code: "gbp", value: "0,750"}]]);
  });
});
