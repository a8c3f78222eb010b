// Checks the rules that keep a slightly larger fleet from costing less.

import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {describeServerWithoutLicense} from "../../../src/lib/analyses/growth/nominal-license.js";
import {formatUsd} from "../../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {getServerModel} from "../../../src/lib/model/plan/hardware.js";
import {getCatalog} from "../../sizing-properties/fleets.js";

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), "2027-01-12");
const listCounts = (input: ScenarioInput) => forecast(input).periods.map(({plan}) => plan.management.clusters);
const halves = (...names: string[]) => names.map((name) => ({name, share: 0.5}));

describe("building a management cluster early", () => {
  // Either of two management clusters must hold all 20,000 machines. At 20% a year, they pass 26,000 in month 18.
  const fleet: ScenarioInput = {
    clusters: 1_000,
    machines: 20_000,
    provider: "gcp",
    platform: "flux",
    regions: halves("us-central1", "europe-west1"),
    survive: "management-cluster"
  };

  test("starts with the third, so that the first two keep small nodes", () => {
    expect(listCounts(fleet)).toEqual([3, 3, 3, 3, 3, 3]);
    expect(listCounts({...fleet, lookahead: "first-period"})).toEqual([2, 2, 3, 3, 3, 3]);
    expect(forecast(fleet).money?.tco).toBeLessThan(forecast({...fleet, lookahead: "first-period"}).money?.tco ?? 0);
  });

  test("leaves a count that the user has", () => {
    expect(listCounts({...fleet, minManagementClusters: 2})[0]).toBe(2);
  });

  test("waits on listed hosts, whose room is limited", () => {
    const ownHosts = {hosts: 8, cores: 64, memoryGiB: 1_024, usedPercent: 50};
    const growing: ScenarioInput = {clusters: 900, machines: 18_000, provider: "metal3", hosts: "existing"};
    expect(listCounts(growing)[0]).toBe(2);
    expect(listCounts({...growing, ownHosts})[0]).toBe(1);
    expect(forecast({...growing, ownHosts}).money?.atStart).toBe(0);
  });

  test("waits if the nodes stay the same", () => {
    // The policy allows 100 clusters each. The fleet has 96 after one year and 115 after two. NKP keeps its worker size.
    const small: ScenarioInput = {clusters: 80, machines: 800, policyCap: 100, headroomPercent: 0};
    expect(listCounts(small)).toEqual([1, 2, 2]);
  });
});

describe("new servers", () => {
  const fleet: ScenarioInput = {
    clusters: 140,
    machines: 3_080,
    provider: "vsphere",
    platform: "argo-cd",
    hosts: "new",
    centraliseMetrics: true
  };
  const listSizes = (input: ScenarioInput) =>
    forecast(input).periods.map(({plan}) => plan.bill.find(({role}) => role === "observability")?.vcpu.plan);

  test("start with the node size that the last period's fleet would get", () => {
    // 140 × 1.2³ = 242 clusters.
    const final = listSizes({...fleet, clusters: 242, machines: 5_324, growthPercent: 0})[0];
    expect(listSizes(fleet)).toEqual([final, final, final]);
    expect(listSizes({...fleet, lookahead: "first-period"})[0]).toBeLessThan(final ?? 0);
  });

  test("come with the price of the server that the nominal license ruled out, if it did", () => {
    const notes = [60, 110, 160, 210, 260, 310].map((clusters) => {
      const input = {...fleet, clusters, machines: 22 * clusters};
      const [nominal, free] = [forecast(input), forecast({...input, prices: {"onprem/licence-usd-per-core": 0}})];
      const isDecided = getServerModel(nominal.plan) !== getServerModel(free.plan);
      const note = describeServerWithoutLicense(nominal, getCatalog(input));
      expect(note.includes(`its TCO would be ${formatUsd(free.money?.tco ?? 0)}`)).toBe(isDecided);
      expect(describeServerWithoutLicense(free, getCatalog(input))).toBe("");
      return Boolean(note);
    });
    expect(new Set(notes).size).toBe(2);
  });

  test("are not bought for Prism Central alone", () => {
    const input: ScenarioInput = {clusters: 40, machines: 360, hosts: "new", regions: halves("north", "south")};
    const {design, bill, vmManagers = []} = forecast({...input, includeVmManagers: true}).bomPlan.ordered;
    expect(design.hosts.map(({region}) => region)).toEqual(["north"]);
    expect(bill.filter(({role}) => role === "vm-manager").map(({region}) => region)).toEqual(["north"]);
    expect(vmManagers.map(({region}) => region)).toEqual(["north", "south"]);
  });
});

test("a fleet that grows 28-fold builds nothing for its last years at the start", () => {
  // Its 16 clusters become 88 in the first six months, and 448 by the horizon.
  const fleet: ScenarioInput = {clusters: 16, provider: "oci", platform: "gdc", centraliseMetrics: true};
  const counts = listCounts({...fleet, mode: "linear", per: "month", clustersNumber: 12});
  expect(counts[0]).toBeLessThanOrEqual((counts.at(-1) ?? 0) / 2);
});
