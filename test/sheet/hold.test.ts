import {describe, expect, test} from "vitest";
import {followOptions} from "../../src/components/scenario/follow-options.js";
import {deleteOption, getSheet, requireSurvival, useOffer, useVariant} from "../../src/components/state/options.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {applyOption, describeUnmet, findUnsurvived, updateOption} from "../../src/lib/analyses/compare/sheet/sheet.js";
import {formatSheet, parseSheet} from "../../src/lib/analyses/compare/sheet/stored.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {lockHardware} from "../../src/lib/analyses/hardware/edits.js";
import {resetHardware} from "../../src/lib/inputs/scenario/chosen-hardware.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {removeRegion, renameRegion} from "../../src/lib/inputs/scenario/forms/region-edits.js";
import {listRegionNames} from "../../src/lib/inputs/scenario/region-references.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {isComparable} from "../../src/lib/outputs/sheet/columns.js";
import {listColumnLabels} from "../../src/lib/outputs/sheet/rows.js";
import {catalog} from "../support/library.js";
import {buildSheet} from "../support/sheet.js";
import {describeArchitecture} from "./architecture.js";
import {at, books, context, forecast, getKey, prepare, today} from "./plans.js";

const plan: ScenarioInput = {
  clusters: 150,
  machines: 2_250,
  provider: "vsphere",
  hosts: "new",
  centraliseMetrics: true,
  horizon: 12,
  ...at("Frankfurt", "Dallas", "Sydney")
};
const sharedFailover: ScenarioInput = {layout: "regional", survive: "region", placement: "balanced"};

const listPlans = (store: ScenarioStore) =>
  getSheet(store).options.map((option) => applyOption(getSheet(store), option).input);
const listHubs = (store: ScenarioStore) => listPlans(store).map((input) => describeArchitecture(input).hubs);
const select = (store: ScenarioStore, optionId: number) => useVariant(store, {optionId}, "");

/** Returns a store whose automatic plan is named "One central hub", with other options. The last one is selected. */
function createStore(...variants: ScenarioInput[]): ScenarioStore {
  const store = new ScenarioStore(catalog, plan);
  store.usePriceBooks(books);
  store.setSheet(updateOption(getSheet(store), 0, {name: "One central hub"}));
  for (const changes of variants) useVariant(store, {optionId: 0, changes}, "");
  return store;
}

describe("a named option", () => {
  test("shows a shortfall when a failure becomes a requirement", () => {
    const store = createStore();
    requireSurvival(store, "region");
    expect(listHubs(store)).toEqual([["Frankfurt"]]);
    expect(findUnsurvived(getSheet(store))).toBe("region");
  });

  test.each<[string, ScenarioInput]>([
    ["a round-trip limit", {maxRttMs: 100}],
    ["data residency", {residency: ["Sydney"]}],
    ["local management", {remoteManagement: false}],
    ["a failure to survive", {survive: "region"}],
    ["a fleet of ten times the size", {clusters: 1_500, machines: 22_500}]
  ])("keeps its hub under %s, whichever option is selected", (_, changes) => {
    expect(describeArchitecture({...plan, ...changes}).hubs.length).toBeGreaterThan(1);
    for (const selected of [0, 1]) {
      const store = createStore({layout: "regional"});
      select(store, selected);
      store.set(changes);
      expect(listHubs(store)[0]).toEqual(["Frankfurt"]);
      expect(store.value).toMatchObject(changes);
    }
  });

  test("says that it misses data residency, until that is lifted", () => {
    const store = createStore({layout: "regional"});
    const listUnmet = () => getSheet(store).options.map((option) => describeUnmet(getSheet(store), option).length);
    store.set({residency: ["Sydney"]});
    expect(listUnmet()).toEqual([1, 0]);
    store.set({residency: undefined});
    expect(listUnmet()).toEqual([0, 0]);
  });

  test("gives way to a new option if the plan on screen must change, and says so", () => {
    const store = createStore();
    const messages: string[] = [];
    followOptions(store, async () => books[0] as never);
    store.on("message", (text) => messages.push(text));

    store.set({residency: ["Sydney"]});
    expect(listHubs(store)).toEqual([["Frankfurt"], ["Frankfurt", "Sydney"]]);
    expect(messages.at(-1)).toContain("One central hub keeps its design");
  });

  test("no longer applies once its hub is removed", () => {
    const store = createStore({layout: "regional"});
    store.set(removeRegion("Frankfurt", completeScenario(store.value, catalog)));
    expect(applyOption(getSheet(store), getSheet(store).options[0]).problem).toContain("Frankfurt");
    expect(describeArchitecture(store.value).hubs).toEqual(["Dallas", "Sydney"]);
  });

  test("follows a region that is renamed while the fleet grows", () => {
    const store = createStore({layout: "regional"});
    store.answer({...renameRegion("Frankfurt", "Site A", completeScenario(store.value, catalog)), clusters: 200});
    expect(listHubs(store)[0]).toEqual(["Site A"]);
  });

  test("keeps its shared failover when the requirement is lowered", () => {
    const store = createStore(sharedFailover);
    store.set({survive: undefined});
    expect(listPlans(store)[1]).toMatchObject(sharedFailover);
    expect(store.value.survive).toBeUndefined();
  });

  test("keeps its shared failover when a round trip is entered", () => {
    for (const selected of [0, 1]) {
      const store = createStore(sharedFailover);
      select(store, selected);
      store.set({regionRtt: {"Frankfurt/Dallas": 120}});
      expect(listPlans(store)[1]).toMatchObject({...sharedFailover, regionRtt: {"Frankfurt/Dallas": 120}});
    }
  });
});

describe("an offer", () => {
  test("adds a column, or selects the one that it would repeat", () => {
    const store = createStore();
    for (const _ of [1, 2]) {
      select(store, 0);
      useOffer(store, {layout: "regional"}, "");
    }
    expect(listPlans(store).map(getKey)).toEqual([plan, {...plan, layout: "regional" as const}].map(getKey));
    expect(store.sheet?.selected).toBe(1);
  });

  test("relaxes a requirement for every option", () => {
    const store = createStore({layout: "regional"});
    store.set({rtoMinutes: 5});
    useOffer(store, {rtoMinutes: 90, layout: "multi"}, "");
    expect(listPlans(store).map(({rtoMinutes}) => rtoMinutes)).toEqual([90, 90, 90]);
  });
});

describe("a cloud's managed metrics", () => {
  const read = (plans: ScenarioInput[]) => plans.map(({managedMetrics}) => managedMetrics);

  test("stay in that cloud", () => {
    const store = createStore({priceBook: "aws"});
    store.set({managedMetrics: true});
    expect(read(listPlans(store))).toEqual([undefined, true]);
  });

  test("that 1.0.0 stored for all places open in each cloud", () => {
    const text = formatSheet(getSheet(createStore({priceBook: "aws"}, {layout: "regional"})));
    const stored = {...JSON.parse(text), version: 20, selected: 1};
    stored.hidden = {place: {hosts: "new"}};
    const {sheet} = parseSheet(JSON.stringify(stored), {...plan, priceBook: "aws", managedMetrics: true}, context);
    expect(read(sheet?.options.map((option) => applyOption(sheet, option).input) ?? [])).toEqual([
      undefined,
      true,
      undefined
    ]);
  });
});

describe("the labels of a column", () => {
  const listLabels = (sheet: ReturnType<typeof buildSheet>) =>
    sheet.columns.map((column) => listColumnLabels(column, sheet));

  test("call only the approved design Approved", () => {
    const approved = {...plan, ...approvePlan(forecast(plan))};
    const tco = Math.round(approved.approved?.tco ?? 0).toLocaleString("en-US");
    const plans = {
      approved,
      larger: {...approved, clusters: 600, machines: 9_000, layout: "multi"},
      other: {...approved, layout: "regional"}
    } as const;
    expect(listLabels(buildSheet(plans, today))).toEqual([
      ["Approved"],
      [`Approved at $${tco}`],
      [expect.stringMatching(/^Not approved/)]
    ]);
  });

  test("name a missing price book, which also rules out a ranking", () => {
    const sheet = buildSheet({cloud: {...plan, priceBook: "aws"}, own: {...plan, ownBook: "ours.csv"}}, today);
    expect(listLabels(sheet)).toEqual([[], [expect.stringContaining("ours.csv")]]);
    expect(sheet.columns.map((column) => isComparable(column, sheet.columns[0] ?? column))).toEqual([true, false]);
  });
});

test("a removed layout stays removed in a link", () => {
  const store = createStore({layout: "regional"});
  deleteOption(store, 1, "Regional");
  expect(parseSheet(formatSheet(getSheet(store)), store.value, context).sheet?.removed).toEqual(["layout:Regional"]);
});

test("Reset keeps a region's new name after the home has moved", () => {
  const store = new ScenarioStore(catalog, plan);
  store.set({globalRegion: "Dallas"});
  store.set(renameRegion("Sydney", "Site C", completeScenario(store.value, catalog)));
  expect(listRegionNames(store.baseline)).toEqual(["Frankfurt", "Dallas", "Site C"]);
});

test("unlocking a copy of a locked option leaves the original locked, in the cloud that it was moved to", () => {
  const store = createStore();
  const {input, catalog: priced} = prepare(store.value);
  store.set(lockHardware(planBom(input, priced), priced));
  store.set({provider: "aws", hosts: undefined});
  useVariant(store, {optionId: 0, changes: {commitment: "3yr"}}, "");

  const before = getKey(listPlans(store)[0] ?? {});
  store.set(resetHardware(completeScenario(store.value, catalog)));
  expect(store.value.lockHardware).toBeUndefined();
  expect(getKey(listPlans(store)[0] ?? {})).toBe(before);
});
