import {describe, expect, test} from "vitest";
import {listHostingChoices} from "../../../../src/lib/analyses/designs/candidates/providers.js";
import {priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getRegionProvider} from "../../../../src/lib/inputs/scenario/region-providers.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, priceBook} from "../../../support/library.js";
import {aws} from "../../../support/priced.js";

const books = await Promise.all(priceBookIds.map(priceBook));
const listOnOwnTerms = (input: ScenarioInput) =>
  listHostingChoices(input, books, catalog).filter(({changes}) => !changes.commitment);

describe("listHostingChoices", () => {
  const hybrid: ScenarioInput = {
    provider: "vsphere",
    regions: ["dc1", "dc2", "eastus"].map((name) => ({name, share: 1 / 3})),
    regionProviders: ["eastus:azure"]
  };
  const describeHub = (book: string) => {
    const {changes} = listOnOwnTerms(hybrid).find((choice) => choice.book === book) ?? {};
    const scenario = completeScenario({...hybrid, ...changes}, catalog);
    return [
      scenario.hybridManagement,
      ...scenario.regions.map(({name}) => `${name}:${getRegionProvider(name, scenario)}`)
    ];
  };

  test("leads with the fleet's provider, on-premises and the three large clouds", () => {
    const leading = listOnOwnTerms({provider: "hetzner"}).flatMap(({book, isLeading}) => (isLeading ? book : []));
    expect(leading).toEqual(["onprem", "onprem", "aws", "gcp", "azure", "hetzner"]);
  });

  test.each<ScenarioInput>([{provider: "gcp"}, hybrid, {...hybrid, hybridManagement: "hub"}])(
    "lists the current plan once, and says what moves for every other choice",
    (input) => {
      const choices = listOnOwnTerms(input);
      expect(choices.filter(({moves}) => !moves).map(({changes}) => changes)).toEqual([{}]);
    }
  );

  test("lists existing hosts and new servers, with the setting that selects each", () => {
    const list = (input: ScenarioInput) =>
      listOnOwnTerms(input).flatMap(({name, book, changes}) => (book === "onprem" ? [[name, changes]] : []));
    expect(list({provider: "nutanix"})).toEqual([
      ["Existing hosts", {}],
      ["New servers", {hosts: "new"}]
    ]);
    expect(list({provider: "aws"})).toEqual([
      ["Existing hosts", {priceBook: "onprem", hosts: "existing"}],
      ["New servers", {priceBook: "onprem"}]
    ]);
  });

  test("moves only the hub to a provider that a hybrid fleet already uses", () => {
    expect(describeHub("azure")).toEqual(["hub", "eastus:azure", "dc1:vsphere", "dc2:vsphere"]);
    expect(describeHub("onprem")).toEqual(["hub", "dc1:vsphere", "dc2:vsphere", "eastus:azure"]);
  });

  test("leaves the data centers in place if the hub moves to another cloud", () => {
    expect(describeHub("aws")).toEqual(["hub", "eastus:aws", "dc1:vsphere", "dc2:vsphere"]);
  });

  test("maps another provider's region to the nearest one, whether it is named or set", () => {
    const regions = [
      {name: "eu", share: 0.4, priceRegion: "eu-central-1"},
      {name: "eu-central-1", share: 0.4},
      {name: "mars", share: 0.2, priceRegion: "mars-1"}
    ];
    const {changes} = listOnOwnTerms({regions, provider: "aws"}).find(({book}) => book === "gcp") ?? {};
    expect(changes?.regions?.map(({priceRegion}) => priceRegion)).toEqual(["europe-west3", "europe-west3", "mars-1"]);
  });
});

describe("cloud commitments", () => {
  test.each(["1yr", "3yr"] as const)("%s costs less than on-demand", (commitment) => {
    const input = {clusters: 300, priceBook: "aws"} as const;
    const onDemand = plan({...input, commitment: "on-demand"}, aws).cost;
    const committed = plan({...input, commitment}, aws).cost;

    expect(onDemand?.upfront.plan).toBe(0);
    expect(committed?.month.plan).toBeGreaterThan(0);
    expect(committed?.month.plan).toBeLessThan(onDemand?.month.plan ?? 0);
  });
});
