// Drags the cluster slider of plans whose design or TCO once changed back.

import {pairs, range} from "d3-array";
import {expect, test} from "vitest";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {getCatalog, resize, type SizedInput} from "../sizing-properties/fleets.js";
import {sampleCases} from "../support/tries.js";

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

test.each(sampleCases(sensitive))("the TCO never falls by over 5% in a drag of %j", (input) => {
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
