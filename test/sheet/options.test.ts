import {describe, expect, test} from "vitest";
import {followOptions} from "../../src/components/scenario/follow-options.js";
import {deleteOption, getSheet, keepWhatIfAsOption, useVariant} from "../../src/components/state/options.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {addCopy} from "../../src/lib/analyses/compare/sheet/migrate.js";
import {listOptionChanges, nameOptions} from "../../src/lib/analyses/compare/sheet/names.js";
import {
  applyOption,
  createSheet,
  listOwnFacts,
  type Sheet,
  type SheetOption,
  shareFacts
} from "../../src/lib/analyses/compare/sheet/sheet.js";
import {formatSheet, parseSheet} from "../../src/lib/analyses/compare/sheet/stored.js";
import {formatHostingTitle, listHostingChoices} from "../../src/lib/analyses/designs/candidates/providers.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {removeRegion, renameRegion} from "../../src/lib/inputs/scenario/forms/region-edits.js";
import {applyLegacyDefaults} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../src/lib/model/cost/licenses.js";
import {catalog} from "../support/library.js";
import {xlOnNkp} from "../support/xl.js";
import {at, books, context, getKey, getTco} from "./plans.js";

const plan: ScenarioInput = {
  clusters: 150,
  machines: 3_000,
  provider: "vsphere",
  hosts: "new",
  ...at("Frankfurt", "Dublin")
};
const failover: ScenarioInput = {layout: "regional", survive: "region"};
const license = {prices: {[HYPERVISOR_LICENSE_PRICE_ID]: 350}};

const listPlans = (sheet: Sheet) => sheet.options.map((option) => applyOption(sheet, option).input);
const use = (store: ScenarioStore, changes: ScenarioInput) =>
  useVariant(store, {optionId: getSheet(store).selected, changes}, "");
const select = (store: ScenarioStore, optionId: number) => useVariant(store, {optionId}, "");

function usePlace(store: ScenarioStore, title: string): void {
  const choice = listHostingChoices(store.value, books, catalog).find((each) => formatHostingTitle(each) === title);
  use(store, choice?.changes as ScenarioInput);
}

/** Returns a store with the plan and one variant of it, which is selected. */
function createStore(changes = failover, input = plan): ScenarioStore {
  const store = new ScenarioStore(catalog, input);
  use(store, changes);
  return store;
}

describe("options", () => {
  test("follow a price and a fleet size that are entered later", () => {
    const store = createStore();
    select(store, 0);
    store.set({...license, clusters: 450, machines: 9_000});

    const later = {...plan, ...license, clusters: 450, machines: 9_000};
    expect(listPlans(getSheet(store)).map(getTco)).toEqual([later, {...later, ...failover}].map(getTco));
  });

  test("keep a price book, racks and a pool with the servers during a trip to a cloud", () => {
    const own = {...plan, ownBook: "ours.csv", oneTimeCosts: {racks: 9_000}, pools: ["platform=8x32"]};
    const store = new ScenarioStore(catalog, own);
    usePlace(store, "AWS (3-year commitment)");
    expect([store.value.ownBook, store.value.oneTimeCosts]).toEqual([undefined, undefined]);

    store.set({pools: ["platform=m6i.4xlarge"], discountPercent: 18});
    usePlace(store, "New servers");
    expect(store.value).toBe(own);

    usePlace(store, "AWS (3-year commitment)");
    expect(store.value).toMatchObject({pools: ["platform=m6i.4xlarge"], discountPercent: 18});
    expect(store.sheet?.options).toHaveLength(2);
  });

  test("say why they do not apply once their hub is removed, and recover with it", () => {
    const three = {...plan, ...at("Frankfurt", "Dublin", "Dallas")};
    const store = createStore({hubs: ["Dallas"]}, three);
    const getProblem = () => applyOption(getSheet(store), getSheet(store).options[1]).problem;
    select(store, 0);

    store.set(removeRegion("Dallas", completeScenario(store.value, catalog)));
    select(store, 1);
    expect(getProblem()).toContain("Dallas");
    expect(store.sheet?.selected).toBe(0);

    store.set(at("Frankfurt", "Dublin", "Dallas"));
    expect(getProblem()).toBe("");
  });

  test("are named after their layout, and after their place if that is another", () => {
    const store = createStore();
    const titles = ["Centralized", "Regional", "Regional", "Regional"].map((layout) => ({
      layout,
      managementClusters: 2
    }));
    expect(nameOptions(getSheet(store), titles, catalog)).toEqual(["Centralized", "Regional"]);

    usePlace(store, "AWS (on demand)");
    usePlace(store, "AWS (3-year commitment)");
    expect(nameOptions(getSheet(store), titles, catalog)).toEqual([
      "Centralized",
      "Regional",
      "Regional on AWS",
      "Regional on AWS (3-year commitment)"
    ]);
  });

  test("list what they change", () => {
    const sheet = getSheet(createStore({centraliseMetrics: true}));
    expect(listOptionChanges(sheet, sheet.options[1] as SheetOption, catalog).map(({cell}) => cell)).toEqual([
      "centraliseMetrics"
    ]);
  });
});

describe("a what-if that is kept as an option", () => {
  test("takes the choices, and leaves a new fleet size with every option", () => {
    const store = new ScenarioStore(catalog, plan);
    store.set({clusters: 450, centraliseMetrics: true});
    keepWhatIfAsOption(store, "With Thanos");

    const shown = listPlans(getSheet(store)).map(({clusters, centraliseMetrics}) => [clusters, centraliseMetrics]);
    expect(shown).toEqual([
      [450, undefined],
      [450, true]
    ]);
  });

  test("has its own fleet if it has nothing else", () => {
    const store = new ScenarioStore(catalog, plan);
    store.set({clusters: 450});
    keepWhatIfAsOption(store, "Merger");

    const sheet = getSheet(store);
    expect(listPlans(sheet).map(({clusters}) => clusters)).toEqual([150, 450]);
    expect(sheet.options.map((option) => listOwnFacts(sheet, option))).toEqual([[], ["fleet"]]);
  });
});

describe("the baseline", () => {
  test("is restored without losing an option that was added since", () => {
    const store = createStore();
    store.set({clusters: 450});
    store.replace(store.baseline);
    expect(listPlans(getSheet(store)).map(getKey)).toEqual([plan, {...plan, ...failover}].map(getKey));
    expect(store.sheet?.selected).toBe(0);
  });

  test("keeps its fleet when its option is removed", () => {
    const store = createStore();
    store.set({clusters: 450});
    deleteOption(store, 0, "Centralized");
    expect([store.baseline, store.value].map(getKey)).toEqual(
      [150, 450].map((clusters) => getKey({...plan, ...failover, clusters}))
    );
  });
});

describe("an edit", () => {
  test("says which options it applies to, and can be confined after several digits", () => {
    const store = createStore();
    const messages: Parameters<ScenarioStore["notify"]>[] = [];
    followOptions(store, async () => books[0] as never);
    store.on("message", (...message) => message[0] && messages.push(message));

    for (const days of [9, 90, 90]) store.set({prometheusRetentionDays: days});
    expect(messages.at(-1)?.[0]).toContain("every option");
    messages.at(-1)?.[2]?.accept();
    expect(listPlans(getSheet(store)).map((input) => input.prometheusRetentionDays)).toEqual([undefined, 90]);

    store.set({prometheusRetentionDays: 60});
    expect(messages.at(-1)?.[0]).toContain("this option only");
  });
});

describe("renaming a region of the example", () => {
  const rename = (store: ScenarioStore) =>
    store.set(renameRegion("us-east", "Site B", completeScenario(store.value, catalog)));

  test("keeps its shared failover", () => {
    const shared = {...xlOnNkp, layout: "regional", survive: "region", placement: "balanced"} as const;
    const store = new ScenarioStore(catalog, shared);
    rename(store);
    expect(getTco(store.value)).toBe(getTco(shared));
  });

  test("keeps its price on AWS", () => {
    const onAws = {...xlOnNkp, priceBook: "aws"} as const;
    const store = new ScenarioStore(catalog, onAws);
    store.set(renameRegion("eu", "Site C", completeScenario(onAws, catalog)));
    expect(getTco(store.value)).toBe(getTco(onAws));
  });
});

describe("a copy that an earlier release saved", () => {
  test("keeps its figures and says that its prices differ, until it follows the plan", () => {
    const {sheet, option} = addCopy(
      createSheet({...plan, ...license}),
      {input: {...plan, ...failover}, name: ""},
      context
    );
    expect(getTco(applyOption(sheet, option).input)).toBe(getTco({...plan, ...failover}));
    expect(listOwnFacts(sheet, option)).toEqual(["prices"]);
    expect(listPlans(shareFacts(sheet, option)).map(getKey)[1]).toBe(getKey({...plan, ...failover, ...license}));
  });
});

describe("a stored sheet", () => {
  const store = createStore();
  const text = formatSheet(getSheet(store));
  const read = (edit: (stored: {options: object[]}) => object, input = store.value) =>
    parseSheet(JSON.stringify(edit(JSON.parse(text))), input, context);

  test("has the same text in whatever order its cells were edited", () => {
    const sheet = getSheet(store);
    const cells = Object.entries({"pools|aws": ["platform=8x32"], "discountPercent|aws": 10});
    const format = (added: typeof cells) =>
      formatSheet({...sheet, shared: {...sheet.shared, ...Object.fromEntries(added)}});
    expect(format(cells)).toContain("discountPercent|aws");
    expect(format(cells.toReversed())).toBe(format(cells));
  });

  test("gives a hand edit of the plan to every option", () => {
    const {sheet} = read((stored) => stored, {...store.value, clusters: 450});
    expect(listPlans(sheet as Sheet).map(({clusters}) => clusters)).toEqual([450, 450]);
  });

  test.each([
    ["a value of the wrong type", {headroomPercent: "much"}],
    ["an unknown setting", {constructor: 1}],
    ["a group that is not an object", {layout: 7}],
    ["a price that is not a number", {"prices.onprem/usd-per-kwh": "<b>"}]
  ])("leaves out %s, and says so", (_, changes) => {
    const {sheet, problems} = read((stored) => ({
      ...stored,
      options: stored.options.with(0, {id: 0, name: "", changes})
    }));
    expect(problems).toHaveLength(1);
    expect(listPlans(sheet as Sheet).map(getKey)).toEqual(listPlans(getSheet(store)).map(getKey));
  });

  test.each(["{", "null", '{"options":[]}', text.replace('"selected":1', '"selected":9')])(
    "is reported as damaged: %s",
    (damaged) => {
      expect(parseSheet(damaged, store.value, context)).toEqual({
        sheet: undefined,
        problems: [expect.stringContaining("damaged")]
      });
    }
  );

  test("keeps the defaults of its version in every option", () => {
    const {sheet} = read((stored) => ({...stored, version: 9}), applyLegacyDefaults(store.value, 9));
    const expected = [plan, {...plan, ...failover}].map((input) => getTco(applyLegacyDefaults(input, 9)));
    expect(expected[0]).not.toBe(getTco(plan));
    expect(listPlans(sheet as Sheet).map(getTco)).toEqual(expected);
  });
});
