import {describe, expect, test} from "vitest";
import {keepSlots} from "../../../../src/components/assumptions/slots.js";
import {ScenarioStore} from "../../../../src/components/state/store.js";
import {answerFact, confirmFact, reopenFact} from "../../../../src/lib/analyses/decision/assumptions/answers.js";
import {listFacts} from "../../../../src/lib/analyses/decision/assumptions/facts.js";
import {getQuestion} from "../../../../src/lib/analyses/decision/assumptions/questions.js";
import {factIds} from "../../../../src/lib/inputs/scenario/confirmed.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {attachResult, findResult} from "../../../../src/lib/inputs/scenario/saved-result.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {commandLine} from "../../../support/cli-files.js";
import {catalog, pricedCatalog} from "../../../support/library.js";

const onprem = await pricedCatalog("onprem");
const toContext = (input: ScenarioInput) => ({scenario: completeScenario(input, onprem), catalog: onprem});
const listOpen = (input: ScenarioInput) => listFacts(completeScenario(input, onprem), onprem).open.join(" ");

/** Every fact applies to this fleet but etcd's quota, which on NKP takes the place of its GitOps applications. */
const hybrid: ScenarioInput = {
  provider: "vsphere",
  centraliseMetrics: true,
  regions: ["dc1", "us-east-1"].map((name) => ({name, share: 0.5})),
  regionProviders: ["us-east-1:aws"]
};

describe("the open facts", () => {
  test.each<[ScenarioInput, string]>([
    [{}, "license chargeback server growth pods quota"],
    [hybrid, factIds.filter((id) => id !== "quota").join(" ")],
    [{...hybrid, platform: "nkp"}, factIds.filter((id) => id !== "applications").join(" ")],
    [{hosts: "new", to: 200}, "license server pods quota"],
    [{hosts: "new", bareMetal: true, growthPercent: 20}, "server pods quota"],
    [{provider: "aws", applicationsPerCluster: 7}, "discount growth pods"],
    [{prices: {"onprem/usd-per-gib-month": 4}}, "growth pods quota"],
    [{vmSizes: ["4x16@120"], overrides: {"constant/pods-per-node": 30}}, "growth quota"],
    [{hosts: "new", server: ["32x512:7.68TB@16000"], prices: {"onprem/licence-usd-per-core": 0}}, "growth pods quota"],
    [
      {provider: "aws", centraliseMetrics: true, seriesPerCluster: 9_000, confirmed: ["discount", "pods"]},
      "applications growth"
    ]
  ])("of %j are %s", (input, open) => {
    expect(listOpen(input)).toBe(open);
  });

  test("are the rows of the table", () => {
    expect([...new Set(catalog.assumptions.map(({id}) => id.split("/")[0]))]).toEqual(factIds);
  });
});

describe.each(factIds)("the %s fact", (id) => {
  const fleet: ScenarioInput = id === "quota" ? {...hybrid, platform: "nkp"} : hybrid;
  const applying = factIds.filter((other) => other !== (id === "quota" ? "applications" : "quota"));
  const confirmed = {...fleet, ...confirmFact(id, toContext(fleet))};

  test("stays confirmed in a link and a file, until it is reopened", () => {
    const others = applying.filter((other) => other !== id).join(" ");
    expect(listOpen(parseScenarioQuery(formatScenarioQuery(confirmed, catalog), catalog).input)).toBe(others);
    expect(listOpen(parseScenarioFile(formatScenarioFile(confirmed), catalog).input)).toBe(others);
    expect(listOpen({...confirmed, ...reopenFact(id, toContext(confirmed))})).toBe(applying.join(" "));
  });

  test("is answered by typing the assumed value", () => {
    const [input] = getQuestion(id, toContext(fleet)).inputs;
    const changes = answerFact(id, input?.write(input.assumed ?? 7_000, fleet) ?? {}, toContext(fleet));
    const linked = parseScenarioQuery(formatScenarioQuery({...fleet, ...changes}, catalog), catalog).input;
    expect(listOpen(linked)).not.toContain(id);
  });
});

test("a confirmation keeps the result that a plan was saved with", () => {
  const saved = attachResult({clusters: 50}, {counts: {fleet: 2}}, catalog);
  expect(findResult({...saved, confirmed: ["pods"]}, catalog)?.counts).toEqual({fleet: 2});
});

test("--confirmed names the valid facts", async () => {
  await expect(commandLine("plan --confirmed pod")).rejects.toThrow(/confirmed.*license, chargeback.*"pod"/);
});

test("an answer changes the baseline too, and is one undo step", () => {
  const store = new ScenarioStore(catalog, {clusters: 50});
  store.set({currency: {EUR: 0.9}});
  store.settle();
  expect(store.answer({podsPerMachine: 45})).toBe("");
  store.settle();
  expect(store.baseline).toEqual({clusters: 50, podsPerMachine: 45});
  expect(store.value).toEqual({clusters: 50, currency: {EUR: 0.9}, podsPerMachine: 45});

  store.undo();
  expect([store.baseline, store.value]).toEqual([{clusters: 50}, {clusters: 50, currency: {EUR: 0.9}}]);
});

describe("pods per machine", () => {
  const getResult = (input: ScenarioInput) => {
    const {demand, platform, bill} = plan({clusters: 200, machines: 5_000, ...input}, onprem);
    return JSON.stringify([demand, platform, bill]);
  };

  test.each<ScenarioInput>([
    {platform: "nkp"},
    {platform: "argo-cd"},
    {platform: "cluster-api", centraliseMetrics: true}
  ])("raises the load of %j, as its override does", (input) => {
    const dense = getResult({...input, podsPerMachine: 60});
    expect(dense).not.toBe(getResult({...input, podsPerMachine: 30}));
    expect(dense).toBe(getResult({...input, overrides: {"constant/pods-per-node": 60}}));
  });

  test("replaces its override on the site, and the other way around", () => {
    const store = new ScenarioStore(catalog, {overrides: {"constant/pods-per-node": 60}});
    store.set({podsPerMachine: 45});
    expect(store.value).toEqual({overrides: {}, podsPerMachine: 45});
    store.trySetEntry("overrides", "constant/pods-per-node", 20);
    expect(store.value).toEqual({overrides: {"constant/pods-per-node": 20}});
  });
});

test.each([
  ["abc", "bcd", "a", "abc"],
  ["abc", "bcd", "b", "dbc"],
  ["abc", "cb", "b", "abc"],
  ["abc", "de", "b", "dbe"]
])("rows %s that should become %s, with the focus in %s, become %s", (shown, wanted, focused, expected) => {
  expect(keepSlots([...shown], [...wanted], focused).join("")).toBe(expected);
});

describe("a price box", () => {
  const warn = (id: "server" | "license", usd: number, input: ScenarioInput = {}) => {
    const ask = (settings: ScenarioInput) =>
      getQuestion(id, {...toContext(settings), serverModel: "32x512:7.68TB"}).inputs[0];
    return ask({...input, ...ask(input)?.write(usd, input)})?.warning;
  };

  test("questions an amount that is 100 times off, in the plan's currency", () => {
    expect(warn("server", 44, {currency: {EUR: 0.75}})).toMatch(/^Host price: 33 EUR is [\d,]+× lower/);
    expect(warn("server", 0, {hosts: "new"})).toMatch(/^Server price: at a price of 0/);
    expect(warn("license", 35_000)).toMatch(/^Hypervisor license: 35,?000 USD is 100× higher/);
  });

  test("accepts a plausible amount", () => {
    expect([warn("server", 20_000), warn("license", 190), warn("license", 0)].filter(Boolean)).toEqual([]);
  });
});
