import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {findCheaperServer} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {joinHostTypes} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {applyLegacyDefaults} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {buildBomTable} from "../../../../src/lib/outputs/tables/bom.js";
import {addServers, onprem} from "../../../support/priced.js";
import {readTableCsv} from "../../../support/tables.js";

const fleet: ScenarioInput = {clusters: 200, provider: "vsphere", hosts: "new"};
const small = {cores: 32, memoryGiB: 512, diskTB: 8};
const large = {cores: 48, memoryGiB: 768, diskTB: 8};

const list = (...types: [number, typeof small, string?][]) =>
  joinHostTypes(types.map(([hosts, size, region = ""]) => ({region, spec: {hosts, ...size}})));
const forecast = (input: ScenarioInput) => forecastGrowth({...fleet, ...input}, onprem, "2026-12-29");
const listServerOrders = (input: ScenarioInput) => forecast(input).orders.filter(({kind}) => kind === "server");
const countOrdered = (input: ScenarioInput) => sum(listServerOrders(input), ({quantity}) => quantity);

// Three control plane nodes and a spare need four servers.
describe("servers of several models", () => {
  test.each([
    [1, 6, 0],
    [2, 2, 0],
    [1, 2, 1],
    [1, 1, 2]
  ])("%i and %i of them leave %i to order", (first, second, ordered) => {
    expect(countOrdered({ownHosts: list([first, small], [second, large])})).toBe(ordered);
  });

  test("can differ by region", () => {
    const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
    expect(countOrdered({regions, layout: "regional", ownHosts: list([4, small, "us"], [4, large, "eu"])})).toBe(0);
  });

  test("in regions that run nothing do not decide which model is bought", () => {
    const regions = ["a", "b", "c", "d"].map((name) => ({name, share: 0.25}));
    const input = {clusters: 201, machines: 804, provider: "nutanix", platform: "palette", regions} as const;
    const owned = {cores: 32, memoryGiB: 768, diskTB: 8};
    const getUpfront = (ownHosts: ScenarioInput["ownHosts"] = {}) =>
      sum(listServerOrders({...input, ownHosts}), ({upfront}) => upfront);
    expect(getUpfront(list([1, owned]))).toBe(getUpfront(list([1, owned, "a"])));
    expect(getUpfront(list([1, owned]))).toBeLessThanOrEqual(getUpfront());
  });

  test("all need a license", () => {
    const {cost} = forecast({
      ownHosts: list([2, small], [2, large]),
      prices: {"onprem/licence-usd-per-core": 12}
    }).current;
    expect(sum(cost?.lines ?? [], ({kind, month}) => (kind === "licence" ? month.plan : 0))).toBe(2 * 32 + 2 * 48);
  });

  test("are all recorded by an approval", () => {
    const input = {ownHosts: list([1, small], [1, large])};
    const approved = {...input, ...approvePlan(forecast(input))};
    expect(countOrdered(approved)).toBe(0);
    expect(forecast(approved).money?.tco).toBeCloseTo(Number(forecast(input).money?.tco), -1);
  });
});

describe("approved servers", () => {
  test("give way to a list that the user enters afterward", () => {
    expect(countOrdered({...approvePlan(forecast({})), ownHosts: list([1, large])})).toBe(3);
  });

  test("stay in service next to one larger model when the fleet outgrows them", () => {
    const input = {...approvePlan(forecast({server: ["16x64:1.92TB"], clusters: 50})), clusters: 900};
    expect(new Set(listServerOrders(input).map(({specification}) => specification)).size).toBe(1);
    expect(forecast(input).periods.at(-1)?.design.hosts).toMatchObject([{others: [{model: "16x64:1.92TB", hosts: 4}]}]);
  });
});

test("a plan from 0.4.0 keeps its list of hosts, and still buys its own servers", () => {
  const ownHosts = list([4, large]);
  const input = applyLegacyDefaults({...fleet, ownHosts}, 10);
  expect(input.ownHosts).toEqual(ownHosts);
  expect(listServerOrders(input)[0]).toMatchObject({month: 0, quantity: 4});
  expect(countOrdered(applyLegacyDefaults({...fleet, ownHosts}, 12))).toBe(0);
});

test("the BOM rows that are required today add up to the plan's upfront cost", () => {
  const {current} = forecast({serverSize: "16-cores", sizedFor: "today"});
  const rows = readTableCsv(buildBomTable(addServers(current, 1, 10_000), "2026-12-30"));
  const sumUpfront = (isForGrowth: boolean) =>
    sum(rows, (row) => (row.Component?.includes("for growth") === isForGrowth ? Number(row["Upfront (USD)"]) : 0));
  expect(sumUpfront(false)).toBeCloseTo(4 * 12_700);
  expect(sumUpfront(true)).toBe(10_000);
});

describe("the server of the next order after an approval", () => {
  function reopen(approvedWith: ScenarioInput, clusters: number) {
    const input = {...fleet, ...approvedWith};
    const {approved = null} = approvePlan(forecastGrowth(input, onprem, "2026-12-30"));
    const assess = (changes: ScenarioInput) => {
      const {current, money} = forecastGrowth({...input, approved, clusters, ...changes}, onprem, "2027-08-30");
      return {model: current.cost?.hosts[0]?.server, tco: money?.tco ?? Number.NaN};
    };
    const owned = approved?.design.hosts[0]?.model ?? "";
    const [offer] = findCheaperServer(createFleet({...input, approved, clusters}, onprem, "2027-08-30"));
    return {
      owned,
      automatic: assess({}),
      offered: assess(offer?.changes ?? {}),
      getTco: (model: string) => assess({server: [model]}).tco
    };
  }

  const alternatives = ["16x128:1.92TB", "24x192:3.84TB", "24x256:3.84TB", "32x192:3.84TB", "48x384:7.68TB"];
  const regions = ["fra", "ams"].map((name) => ({name, share: 0.5}));
  const withThanos: ScenarioInput = {clusters: 700, regions, layout: "regional", centraliseMetrics: true};

  test.each<[ScenarioInput, number]>([
    [withThanos, 975],
    [withThanos, 988],
    [{clusters: 300, provider: "nutanix"}, 600],
    [{clusters: 200}, 420]
  ])("of %j, at %i clusters, is the owned model, with an offer if another clearly saves money", (input, clusters) => {
    const {owned, automatic, offered, getTco} = reopen(input, clusters);
    const lowest = Math.min(...[owned, ...alternatives].map(getTco));

    expect(automatic.model).toBe(owned);
    expect(offered.tco).toBeLessThan(1.06 * lowest);
    expect(offered.model === owned || offered.tco < 0.96 * getTco(owned)).toBe(true);
  });
});
