// Checks that what-ifs move the TCO in the expected direction, and that a new plan buys no needless hardware.

import {pairs, range, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {searchDesigns} from "../support/designs.js";
import {sampleCases} from "../support/tries.js";
import {getCatalog} from "./fleets.js";

const TODAY = "2026-12-30";
const WORKER_VCPU = 8;

const inRegions = (...weights: number[]): ScenarioInput => ({
  regions: weights.map((weight, index) => ({name: `region-${index + 1}`, share: weight / sum(weights)}))
});

const xl: ScenarioInput = {
  ...inRegions(1, 1, 1),
  etcdNodes: "own",
  observabilityNodes: "own",
  fleetController: true,
  centraliseMetrics: true
};

/** Servers are chosen at this license price. A TCO without the license can fall when a larger server is chosen. */
const newServers: ScenarioInput = {hosts: "new", prices: {"onprem/licence-usd-per-core": 135}};

const configurations = Object.entries<ScenarioInput>({
  Nutanix: {},
  "Nutanix with the global tier": xl,
  "new servers": newServers,
  "new servers with the global tier": {...xl, ...newServers},
  "AWS with Thanos": {provider: "aws", centraliseMetrics: true},
  Metal3: {provider: "metal3"}
});

const ofSize = (clusters: number): ScenarioInput => ({clusters, machines: 25 * clusters});

function measure(input: ScenarioInput) {
  const {money, periods} = forecastGrowth(input, getCatalog(input), TODAY);
  const {management, totals, cost} = (periods.at(-1) ?? periods[0]).plan;
  return {
    tco: money?.tco ?? Number.NaN,
    moved: sum(periods, ({moved}) => moved),
    startsWith: periods[0].plan.management.clusters,
    endsWith: management.clusters,
    vcpu: totals.vcpu.plan,
    buysServers: Boolean(cost?.hosts.length)
  };
}

const listSteps = (from: number, to: number, count: number): number[] =>
  range(count).map((step) => Math.round(from * (to / from) ** (step / (count - 1))));

/** Below 100 clusters, almost every pool has its minimum size. */
const sliders: Record<string, ScenarioInput[]> = {
  clusters: [...listSteps(5, 80, 7), ...listSteps(100, 5_000, 42)].map(ofSize),
  machines: listSteps(6_000, 60_000, 13).map((machines) => ({clusters: 600, machines}))
};

describe.each(sampleCases(configurations))("on %s", (_, base) => {
  describe.each(Object.entries(sliders))("more %s", (_, fleets) => {
    let measured: (ScenarioInput & ReturnType<typeof measure>)[] | undefined;
    const listResults = () => {
      measured ??= fleets.map((fleet) => ({...fleet, ...measure({...base, ...fleet})}));
      return measured;
    };

    test("never lower the TCO by more than 5%, or 11% if one worker or management cluster decides the servers", () => {
      const falls = pairs(listResults()).filter(([before, after]) => {
        // A larger fleet can scale out a period earlier, need a worker fewer or smaller control plane nodes, and then
        // fit on fewer servers.
        const savedVcpu = before.vcpu - after.vcpu;
        const addsCluster = after.startsWith + after.endsWith > before.startsWith + before.endsWith;
        const savesServers = before.buysServers && savedVcpu > 0 && (savedVcpu <= WORKER_VCPU || addsCluster);
        return after.tco < (savesServers ? 0.89 : 0.95) * before.tco;
      });
      expect(falls).toEqual([]);
    });

    test("raise the TCO 25% faster than the fleet only with another management cluster", () => {
      const jumps = pairs(listResults()).filter(
        ([before, after]) =>
          after.tco / before.tco > (1.25 * Number(after.machines)) / Number(before.machines) &&
          after.startsWith + after.endsWith <= before.startsWith + before.endsWith
      );
      expect(jumps).toEqual([]);
    });

    test("never lower the number of management clusters, or schedule a migration", () => {
      expect(pairs(listResults()).filter(([before, after]) => after.startsWith < before.startsWith)).toEqual([]);
      expect(listResults().filter(({moved}) => moved)).toEqual([]);
    });
  });

  test("a stricter requirement or a higher price never lowers the TCO", () => {
    const isInRegions = base.regions !== undefined;
    const orderings: (readonly [cheaper: ScenarioInput, dearer: ScenarioInput] | false | undefined)[] = [
      [{}, {survive: "zone"}],
      [{}, {survive: "management-cluster"}],
      isInRegions && [{survive: "management-cluster"}, {survive: "region"}],
      isInRegions && [{}, {remoteManagement: false}],
      [{}, {headroomPercent: 30}],
      // Five stacked members are also five API servers, which can be smaller than three. Dedicated ones only add nodes.
      [{etcdNodes: "own"}, {etcdNodes: "own", etcdMembers: 5}],
      [{tenants: {nkp: 0}}, {tenants: {nkp: 0}, etcdMembers: 5}],
      [{}, {upgradeFirst: "part"}],
      [{}, {outageMinutes: 30}],
      [{}, {policyCap: 300}],
      [{}, {upgradeWindowHours: 2}],
      [{}, {growthPercent: 30}],
      [{prometheusRetentionDays: 7}, {}],
      base.centraliseMetrics && [{objectRetentionDays: 180}, {}],
      base.centraliseMetrics && [{rawRetentionDays: 14}, {}],
      base.provider === "aws" ? [{discountPercent: 10}, {}] : [{prices: {"onprem/parts/usd-per-gib": 20}}, {}]
    ];

    const getTco = (changes: ScenarioInput) =>
      measure({...base, ...ofSize(450), ...changes, prices: {...base.prices, ...changes.prices}}).tco;
    const reversed = orderings.filter((ordering) => ordering && !(getTco(ordering[1]) >= 0.999 * getTco(ordering[0])));
    expect(reversed).toEqual([]);
  });
});

test.each(
  sampleCases<[string, ScenarioInput]>([
    ["XL", {...xl, ...ofSize(1_800)}],
    ["a fleet that fits in two of three regions", {...xl, ...ofSize(450)}],
    ["four regions that scale out", {...inRegions(1, 1, 1, 1), ...ofSize(1_800)}],
    ["uneven regions", {...inRegions(5, 3, 2), ...ofSize(1_100), provider: "vsphere"}],
    ["new servers", {...inRegions(1, 1, 1), ...ofSize(1_100), hosts: "new"}],
    ["AWS", {...inRegions(1, 1, 1), ...ofSize(1_300), provider: "aws"}]
  ])
)("with region failover, the recommendation for %s is within 5 percent of the best design", (_, fleet) => {
  const input: ScenarioInput = {...fleet, survive: "region"};
  const {designs} = searchDesigns(input, getCatalog(input), TODAY);
  const [automatic, best] = [designs.find(({isCurrent}) => isCurrent), designs.find(({isLowestCost}) => isLowestCost)];

  expect(automatic?.meetsRequirements).toBe(true);
  expect(designs.find(({isRecommended}) => isRecommended)?.tco).toBeLessThanOrEqual(1.05 * Number(best?.tco));
});
