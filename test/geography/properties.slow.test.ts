// Draws fleets in real places, and checks their hubs against measured round trips instead of Headroom's estimates.

import {max, min, range, sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {designs, regions as listRegions, plan, sweep} from "../../src/library.js";
import {logUniformReal} from "../support/distributions.js";
import {getMeasuredMs, sites} from "../support/places.js";
import {tries} from "../support/tries.js";

const MAX_MS = 200;
/** No estimate between these sites is further from its measurement. Entered round trips are exact. */
const TOLERANCE_MS = 30;
const UNLOCATED = "Warehouse 7";
const options = {today: "2027-01-12"};

type Fleet = ScenarioInput & Required<Pick<ScenarioInput, "regions" | "clusters" | "machines">>;

const pick = <const T>(...values: T[]) => fc.noBias(fc.constantFrom(...values));
const choose = <T>(items: readonly T[], count: number): T[][] =>
  count ? items.flatMap((item, i) => choose(items.slice(i + 1), count - 1).map((rest) => [item, ...rest])) : [[]];

const fleets: fc.Arbitrary<Fleet> = fc.noBias(
  fc
    .record({
      naming: pick("city", "city", "azure", "numbered"),
      places: pick("", "", "", "", "", "", "europe", "america", "asia").chain((area) => {
        const within = sites.filter((site) => !area || site.area === area);
        return fc.shuffledSubarray(within, {minLength: 3, maxLength: Math.min(9, within.length)});
      }),
      weights: fc.oneof(fc.constant([]), fc.array(pick(1, 2, 5, 10, 20), {minLength: 9, maxLength: 9})),
      hasUnlocated: pick(true, false, false),
      size: logUniformReal(60, 2_400),
      machinesPerCluster: pick(5, 12, 20, 25),
      centraliseMetrics: fc.boolean(),
      survive: pick("", "", "", "", "region", "region", "management-cluster"),
      hubs: pick(0, 0, 0, 0, 0, 0, 2, 3, 4)
    })
    .map(({naming, places, weights, hasUnlocated, size, machinesPerCluster, centraliseMetrics, survive, hubs}) => {
      const names = places.map((place) => place[naming]);
      const weighted = names.map((name, index) => ({name, weight: weights[index] ?? 5}));
      if (naming === "city" && hasUnlocated) weighted.push({name: UNLOCATED, weight: 1});
      const total = sum(weighted, ({weight}) => weight);
      const clusters = total * Math.ceil(size / total);
      const pairs = choose(names, 2).map(([a = "", b = ""]) => [`${a}/${b}`, getMeasuredMs(a, b)]);
      return {
        basis: "demand",
        sizedFor: "first-order",
        clusters,
        machines: clusters * machinesPerCluster,
        regions: weighted.map(({name, weight}) => ({name, share: weight / total})),
        centraliseMetrics,
        ...(naming === "numbered" && {regionRtt: Object.fromEntries(pairs)}),
        ...(naming === "azure" ? {provider: "azure"} : {provider: "vsphere", hosts: "new"}),
        ...(survive && {survive}),
        ...(hubs && {layout: "regional", managementRegions: Math.min(hubs, names.length - 1)})
      };
    })
);

const isLocated = (name: string) => name !== UNLOCATED;
const getTolerance = ({regionRtt}: ScenarioInput) => (regionRtt ? 0 : TOLERANCE_MS);
const getNearestMs = (name: string, hubs: readonly string[]) =>
  min(hubs.filter(isLocated), (hub) => getMeasuredMs(name, hub)) ?? 0;

function place(scenario: ScenarioInput) {
  const rows = listRegions(scenario, options);
  const links = rows
    .filter(({name, managedFrom}) => isLocated(name) && isLocated(managedFrom))
    .map(({name, managedFrom}) => ({name, ms: getMeasuredMs(name, managedFrom)}));
  return {
    names: rows.map(({name}) => name),
    count: sum(rows, (row) => row.managementClusters),
    hubs: rows.filter((row) => row.managementClusters).map(({name}) => name),
    managers: Object.fromEntries(rows.map(({name, managedFrom}) => [name, managedFrom])),
    links,
    worstMs: max(links, ({ms}) => ms) ?? 0
  };
}

/** Tries every choice of hubs that includes the home, and returns the shortest worst round trip. */
function findBestMs({regions}: Fleet, count: number): number {
  const [home = "", ...others] = regions.map(({name}) => name).filter(isLocated);
  const choices = choose(others, Math.min(count - 1, others.length));
  return min(choices, (hubs) => max(others, (name) => getNearestMs(name, [home, ...hubs]))) ?? 0;
}

const reorder = (fleet: Fleet): Fleet => ({
  ...fleet,
  regions: [...fleet.regions.slice(0, 1), ...fleet.regions.slice(1).reverse()]
});

const scale = (fleet: Fleet, factor: number): Fleet => ({
  ...fleet,
  clusters: factor * fleet.clusters,
  machines: factor * fleet.machines
});

const check = async (property: (fleet: Fleet) => void, numRuns = 30, drawn = fleets) =>
  await fc.assert(fc.property(drawn, property), {numRuns: tries(numRuns, numRuns), endOnFailure: true});

describe("a fleet in real places", () => {
  test("keeps its regions in order, has a hub at its home, and is managed from the nearest hubs", async () => {
    await check((fleet) => {
      const {names, hubs, links} = place(fleet);
      expect(names).toEqual(fleet.regions.map(({name}) => name));
      expect(hubs[0]).toBe(names[0]);
      for (const {name, ms} of links) expect(ms).toBeLessThanOrEqual(getNearestMs(name, hubs) + getTolerance(fleet));
    });
  });

  test("has the same hubs, assignments and TCO in any order of the other regions", async () => {
    // Growth leaves remainders, which go to the earlier regions and can tip a node size.
    const getTco = (fleet: Fleet) => sweep({}, {...fleet, growthPercent: 0}, {...options, tco: true})[0]?.tcoUsd ?? 0;
    await check((fleet) => {
      expect(place(reorder(fleet)).managers).toEqual(place(fleet).managers);
      expect(Math.abs(getTco(reorder(fleet)) / getTco(fleet) - 1)).toBeLessThanOrEqual(0.01);
    }, 15);
  });

  test("has no tiny hub next door to a large region that would serve as well", async () => {
    await check((fleet) => {
      const {hubs, links, names} = place(fleet);
      const others = fleet.regions.slice(1).filter(({name}) => isLocated(name));
      const serves = (name: string) =>
        links.every((link) => getNearestMs(link.name, [names[0] ?? "", name]) <= MAX_MS - getTolerance(fleet));
      for (const hub of others.filter(({name}) => hubs.includes(name))) {
        const neighbors = others.filter(({name}) => !hubs.includes(name) && getMeasuredMs(hub.name, name) <= 20);
        expect(neighbors.filter(({name, share}) => share > 4.9 * hub.share && serves(name))).toEqual([]);
      }
    });
  });

  test("stays within 200 ms if its chosen number of hubs can", async () => {
    const withCount = fleets.filter(({managementRegions}) => managementRegions !== undefined);
    await check(
      (fleet) => {
        const {hubs, worstMs} = place(fleet);
        fc.pre(findBestMs(fleet, hubs.length) <= MAX_MS - getTolerance(fleet));
        expect(worstMs).toBeLessThanOrEqual(MAX_MS + getTolerance(fleet));
      },
      15,
      withCount
    );
  });

  test("gets the latency warning exactly if a link is slow", async () => {
    await check((fleet) => {
      const {worstMs} = place(fleet);
      const isWarned = plan(fleet, options).notices.some(({code}) => code === "latency");
      if (isWarned) expect(worstMs).toBeGreaterThan(MAX_MS - getTolerance(fleet));
      else expect(worstMs).toBeLessThanOrEqual(MAX_MS + getTolerance(fleet));
    });
  });

  test("adds no management cluster for distance alone, but is advised the fewest hubs within 200 ms", async () => {
    const automatic = fleets.filter(
      (fleet) => !fleet.layout && !fleet.survive && findBestMs(fleet, 1) > MAX_MS + getTolerance(fleet)
    );
    await check(
      (fleet) => {
        // If one management cluster lasts beyond the planning horizon, only distance can call for another.
        fc.pre(place({...scale(fleet, 2), layout: "multi"}).count === 1);
        expect(place(fleet).count).toBe(1);

        const advised = place(designs(fleet, options).find(({recommended}) => recommended)?.scenario ?? fleet);
        const enough = range(1, 10).find((count) => findBestMs(fleet, count) <= MAX_MS - getTolerance(fleet));
        expect(advised.worstMs).toBeLessThanOrEqual(MAX_MS + getTolerance(fleet));
        expect(advised.hubs.length).toBeLessThanOrEqual(enough ?? 0);
      },
      6,
      automatic
    );
  });

  const toTable = ({regions, clusters, machines, ...settings}: Fleet): ScenarioInput => ({
    ...settings,
    regions: regions.map(({name}) => ({name, share: 1 / regions.length})),
    classes: regions.map(({name, share}) => ({
      name: "all",
      region: name,
      clusters: Math.round(share * clusters),
      controlPlaneMachines: 3,
      workers: machines / clusters - 3,
      machineDeployments: 1
    }))
  });

  test.each([
    ["fleet", (fleet: Fleet): ScenarioInput => fleet],
    ["fleet table", toTable]
  ])("closes no hub as the %s grows in proportion", async (_, toScenario) => {
    await check((fleet) => {
      let hubs: string[] = [];
      for (const factor of [1, 1.13, 1.3, 1.7, 2, 3, 4]) {
        const clusters = Math.round(factor * fleet.clusters);
        const machines = clusters * (fleet.machines / fleet.clusters);
        const grown = place(toScenario({...fleet, clusters, machines, sizedFor: "today"})).hubs;
        expect(grown).toEqual(expect.arrayContaining(hubs));
        hubs = grown;
      }
    }, 20);
  });
});
