// Drags the cluster slider of drawn plans, and checks that the design only moves up.

import {pairs, range} from "d3-array";
import * as fc from "fast-check";
import {expect, test} from "vitest";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {referenceCases} from "../answers/cases.js";
import {tries} from "../support/tries.js";
import {getCatalog, realisticFleet, toScenario} from "./fleets.js";

type SizedInput = ScenarioInput & {readonly clusters: number; readonly machines: number};

const STEPS = 18;

const resize = (input: SizedInput, clusters: number): SizedInput => ({
  ...input,
  clusters,
  machines: Math.round((clusters * input.machines) / input.clusters)
});

/** Plans the first order from half to twice a fleet's size, and returns the count and the tiers at each stop. */
function drag(input: SizedInput) {
  return range(STEPS + 1).map((step) => {
    const stop = resize(input, Math.round((input.clusters / 2) * 4 ** (step / STEPS)));
    const {management, design} = planBom(stop, getCatalog(stop)).ordered;
    const tiers = design.subfleets[0]?.clusters[0]?.pools.map(({role}) => role) ?? [];
    return {clusters: stop.clusters, count: management.clusters, tiers};
  });
}

const drawn = (
  await fc.sample(
    fc.tuple(
      realisticFleet.filter(({clusters}) => clusters >= 20 && clusters <= 3_000),
      fc.noBias(
        fc.constantFrom<ScenarioInput>({}, {hosts: "new"}, {survive: "region"}, {survive: "region", hosts: "new"})
      )
    ),
    {numRuns: tries(60, 16), seed: Number(process.env.SEED ?? 1)}
  )
).map(([fleet, settings]) => ({...toScenario(fleet), ...settings, sizedFor: "first-order"}) as SizedInput);

const [bank, retailer, cloud] = [referenceCases.bank, referenceCases.retailer, referenceCases.cloud].map(
  (create) => create().input as SizedInput
) as [SizedInput, SizedInput, SizedInput];

/** At 432 clusters, this fleet's dedicated Observability nodes cost clearly more than shared workers. */
const costlySplit: SizedInput = {
  clusters: 504,
  machines: 46_368,
  provider: "openstack",
  platform: "cluster-api",
  centraliseMetrics: true,
  hosts: "new",
  sizedFor: "first-order"
};

const dragged = [bank, retailer, cloud, costlySplit, ...drawn];

test.each(dragged)("no count falls and no tier changes back in a drag of %j", (input) => {
  // Another management cluster divides the load, so tiers are compared only at the same count.
  const faults = pairs(drag(input)).flatMap(([before, after]) => {
    if (after.count < before.count) return `${before.count} management clusters become ${after.count}`;
    const lost = after.count === before.count ? before.tiers.filter((tier) => !after.tiers.includes(tier)) : [];
    return lost.map((tier) => `${tier} is gone at ${after.clusters} clusters`);
  });
  expect(faults).toEqual([]);
});

test("the Controllers tier of a Metal3 fleet stays once a drag has added it", () => {
  // Looking further ahead, the plan would build a second management cluster instead of the tier.
  const input: SizedInput = {provider: "metal3", clusters: 100, machines: 1_000, lookahead: "first-period"};
  const hasTier = range(1_280, 1_601, 40).map((clusters) => {
    const {bill} = planBom(resize(input, clusters), getCatalog(input)).ordered;
    return bill.some(({role}) => role === "controllers");
  });
  expect(hasTier).toEqual(hasTier.toSorted());
  expect(new Set(hasTier).size).toBe(2);
});

const halves = (...names: string[]) => names.map((name) => ({name, share: 0.5}));
const onServers = {clusters: 140, machines: 3_080, platform: "argo-cd", hosts: "new", centraliseMetrics: true} as const;

/** The TCO of these fleets is sensitive to the timing of a management cluster, or to the size of a pool's nodes. */
const sensitive: SizedInput[] = [
  {...onServers, provider: "vsphere", regions: halves("Frankfurt", "Dublin")},
  {...onServers, provider: "proxmox"},
  {clusters: 1_750, machines: 35_000, provider: "metal3", server: ["48x384:3.84TB"]},
  {
    clusters: 1_146,
    machines: 22_920,
    provider: "gcp",
    platform: "flux",
    regions: halves("us-central1", "europe-west1"),
    survive: "management-cluster"
  }
];

test.each(sensitive)("the TCO never falls by over 5% in a drag of %j", (input) => {
  const stops = range(31).map((step) => {
    const stop = resize(input, Math.round((input.clusters / 2) * 4 ** (step / 30)));
    return {clusters: stop.clusters, tco: forecastGrowth(stop, getCatalog(stop), "2027-01-12").money?.tco ?? 0};
  });
  const falls = pairs(stops).filter(([before, after]) => !(after.tco > 0.95 * before.tco));

  // One known miss, which must not grow: 2,909 clusters fill four management clusters by the horizon, on larger nodes.
  // Nothing is built early, because the fleet needs no fifth. 3,047 clusters start with five, and need a server fewer.
  expect(falls.map(([before]) => before.clusters)).toEqual(input.provider === "metal3" ? [2_909] : []);
  for (const [before, after] of falls) expect(after.tco / before.tco).toBeGreaterThan(0.9);
});
