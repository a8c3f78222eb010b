import {describe, expect, test, vi} from "vitest";
import {loadSheet, type PageColumn} from "../../src/components/sheet/columns.js";
import {listLayoutColumns} from "../../src/components/sheet/layout-columns.js";
import {deleteOption, getSheet, requireSurvival, useVariant} from "../../src/components/state/options.js";
import {ScenarioStore} from "../../src/components/state/store.js";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {findUnsurvived, updateOption} from "../../src/lib/analyses/compare/sheet/sheet.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {catalog} from "../support/library.js";
import {at, forecast, today} from "./plans.js";

vi.mock("../../src/components/workers/ask.js", async () => {
  const {createPlannerQueryService} = await import("../../src/lib/analyses/queries/service.js");
  const {catalog} = await import("../support/library.js");
  const {books, today} = await import("./plans.js");
  const book = books.find(({id}) => id === "aws");
  const {answer} = createPlannerQueryService({catalog: async () => catalog, book: async () => book as never});
  const ask = (name: "options", input: ScenarioInput, {args}: {args: ["short"]}) =>
    answer({name, args, input, today, uncertainty: "", book: {id: "aws"}});
  return {ask};
});

const plan: ScenarioInput = {
  clusters: 24,
  machines: 1_084,
  provider: "aws",
  platform: "argo-cd",
  horizon: 6,
  survive: "zone",
  residency: ["Dublin"],
  ...at("Dallas", "Dublin", "Sydney")
};

const use = (store: ScenarioStore, changes: ScenarioInput) => useVariant(store, {optionId: 0, changes}, "");

describe("a required failure", () => {
  test.each([
    ["zone", "zone", undefined],
    ["zone", "region", "zone"],
    ["zone", "management-cluster", "zone"],
    ["region", "management-cluster", "region"],
    ["management-cluster", "region", undefined],
    ["management-cluster", "none", "management-cluster"],
    ["none", "region", undefined]
  ] as const)("of %s, with a reserve for %s, leaves %s uncovered", (required, survive, expected) => {
    const store = new ScenarioStore(catalog, {...plan, survive: required});
    use(store, {layout: "regional", survive});
    expect(findUnsurvived(getSheet(store))).toBe(expected);
  });

  test("that the selected option misses is a missed requirement, a risk and an input of the memo", () => {
    const {bomPlan, catalog: priced} = forecast({...plan, layout: "regional", survive: "region"});
    const memo = buildDecisionMemo(bomPlan, priced, today, undefined, "zone");
    const inputs = memo.assumptions.flatMap(({assumptions}) => assumptions);

    expect(memo).toMatchObject({missesRequirements: true, decision: ""});
    expect(memo.warnings[0]).toContain("a zone");
    expect(memo.risks).toContain(memo.warnings[0]);
    expect(inputs.find(({label}) => label === "Survive the loss of")?.value).toMatch(/^A zone/);
  });
});

describe("using failover instead of a zone reserve", () => {
  const load = async (store: ScenarioStore) =>
    (await loadSheet(store, await listLayoutColumns(store, "test"), "test")).columns;
  const summarize = ({name, figures, unsurvived, isRecommended}: PageColumn) =>
    [name, figures?.cost?.design.tco, unsurvived, isRecommended] as const;

  test("leaves the other columns as they are", async () => {
    const store = new ScenarioStore(catalog, plan);
    const before = await load(store);
    useVariant(store, (before.find(({unsurvived}) => unsurvived) as PageColumn).request, "");

    expect(store.value.survive).toBe("region");
    expect((await load(store)).map(summarize)).toEqual(before.map(summarize));
  }, 30_000);

  test("recommends a column that meets a requirement which the named option misses", async () => {
    const store = new ScenarioStore(catalog, {...plan, survive: "none", residency: []});
    store.setSheet(updateOption(getSheet(store), 0, {name: "Ours"}));
    requireSurvival(store, "region");
    expect((await load(store)).filter(({isRecommended}) => isRecommended)).toMatchObject([
      {unsurvived: "", isSelected: false}
    ]);
  }, 30_000);

  test("does not suggest a layout that the user removed", async () => {
    const store = new ScenarioStore(catalog, plan);
    const {request, name} = (await load(store)).find(({unsurvived}) => unsurvived) as PageColumn;
    useVariant(store, request, "");
    deleteOption(store, 1, name);
    expect((await load(store)).map((column) => column.name)).not.toContain(name);
  }, 30_000);

  test("keeps the zone reserve in the suggestions after the first option is removed", async () => {
    const store = new ScenarioStore(catalog, plan);
    useVariant(store, {optionId: 0, changes: {layout: "regional", survive: "region"}, name: "Failover"}, "");
    deleteOption(store, 0, "");

    const regional = (await load(store)).find(({name}) => name === "Regional");
    expect(regional?.input.survive).toBe("zone");
  }, 30_000);
});
