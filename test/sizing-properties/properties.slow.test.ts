// Checks the sizing properties on realistic fleets, and on the fleets that once violated them.

import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {inCities} from "../support/places.js";
import {tries} from "../support/tries.js";
import {type Fleet, planFleet, realisticFleet, toScenario} from "./fleets.js";
import {findUncoveredMonths, findWrongCapacity} from "./ledger.js";
import {
  findChangesOnLock,
  findFallingUtilization,
  findOverloadedNodes,
  findSizesOutsideCatalog,
  findSufficientLowerCounts,
  findUnorderedRanges,
  findUnpricedLines,
  findViolationsOfAutomaticDesign
} from "./violations.js";

const fiveRegions = ["a", "b", "c", "d", "e"].map((name) => ({name, share: 0.2}));

const twoRegions = ["a", "b"].map((name) => ({name, share: 0.5}));

const threeRegions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));

const twoEnvironments = [
  {name: "production", share: 0.7},
  {name: "test", share: 0.3}
];

const smallAndScattered = {
  ...inCities(["Tokyo", "Chicago", "Frankfurt", "Osaka", "prod"]),
  machinesPerCluster: 3,
  controlPlaneMachines: 1,
  remoteManagement: false,
  environments: twoEnvironments
};

const regressions: readonly Fleet[] = [
  // At 1.3 times this fleet, a pool lacks a node. At twice the fleet, one of its pods fits no node.
  {clusters: 11_565, machinesPerCluster: 11, provider: "hetzner", etcdNodes: "own"},
  // Test has three clusters in five regions, and each needs its own management cluster.
  {clusters: 10, ...smallAndScattered},
  // A region had 9 machines for three clusters in a fleet of 15, and 8 in a fleet of 19.
  {clusters: 14, ...smallAndScattered},
  // Production has six clusters in the first region in a fleet of 15, and five in a fleet of 16.
  {
    clusters: 11,
    machinesPerCluster: 3,
    controlPlaneMachines: 0,
    hostedControlPlanes: "hypershift",
    platform: "cluster-api",
    centraliseMetrics: true,
    regions: twoRegions,
    remoteManagement: false,
    environments: twoEnvironments
  },
  // The control plane's disks hold the volumes of Thanos Receive, which exceed those of a Prometheus pair.
  {
    ...inCities({Frankfurt: 0.7, Sydney: 0.3}),
    clusters: 279,
    machinesPerCluster: 44,
    provider: "oci",
    platform: "aks-local",
    centraliseMetrics: true
  },
  // Thanos Receive's routers, queriers and rulers run on Rancher's control plane.
  {
    clusters: 11,
    machinesPerCluster: 75,
    provider: "oci",
    platform: "rancher",
    centraliseMetrics: true,
    regions: twoRegions
  },
  // On the way to its 12 × 96 Ceph nodes, the fleet alone would get 16 × 64.
  {clusters: 794, machinesPerCluster: 61, provider: "metal3", centraliseMetrics: true, regions: twoRegions},
  {clusters: 675, machinesPerCluster: 72, provider: "azure", headroomPercent: 30, regions: twoRegions},
  {clusters: 640, machinesPerCluster: 50, provider: "gcp"},
  {clusters: 267, machinesPerCluster: 60, provider: "aws", platform: "flux"},
  {clusters: 400, machinesPerCluster: 67, provider: "metal3", platform: "nkp"},
  {clusters: 711, machinesPerCluster: 20, provider: "aws", regions: fiveRegions},
  {clusters: 8_979, machinesPerCluster: 20, provider: "aws", centraliseMetrics: true},
  {clusters: 11_619, machinesPerCluster: 8, provider: "hetzner", centraliseMetrics: true},
  {clusters: 1_461, machinesPerCluster: 6, provider: "hetzner", platform: "cluster-api"},
  {clusters: 300, machinesPerCluster: 20, provider: "aws", platform: "cluster-api"},
  {clusters: 400, machinesPerCluster: 20, provider: "aws", platform: "acm", centraliseMetrics: true},
  {clusters: 5_588, machinesPerCluster: 9, provider: "other", platform: "nkp-starter"},
  {clusters: 9_290, machinesPerCluster: 6, provider: "metal3", platform: "nkp"},
  {clusters: 13_000, machinesPerCluster: 6, provider: "azure"},
  {clusters: 139, machinesPerCluster: 30, provider: "vsphere", centraliseMetrics: true, etcdNodes: "own"},
  {
    clusters: 1_016,
    machinesPerCluster: 57,
    platform: "cluster-api",
    centraliseMetrics: true,
    etcdNodes: "own",
    regions: threeRegions,
    environments: [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ]
  },
  {
    clusters: 1_499,
    machinesPerCluster: 82,
    provider: "metal3",
    platform: "cluster-api",
    centraliseMetrics: true,
    remoteManagement: false
  }
];

const properties: Readonly<Record<string, (fleet: Fleet) => readonly string[]>> = {
  "uses the fewest management clusters": findSufficientLowerCounts,
  "passes evaluation, including its headroom": findViolationsOfAutomaticDesign,
  "has node pools whose utilization never falls with more load": findFallingUtilization,
  "passes evaluation at its reported capacity, and fails with one more cluster": (fleet) =>
    findWrongCapacity({...toScenario(fleet), horizon: 1}),
  "carries its fleet in every month of a forecast": (fleet) =>
    findUncoveredMonths({...toScenario(fleet), clustersPercent: 80, horizon: 8}),
  "has the same BOM and cost when it is locked": (fleet) => findChangesOnLock(toScenario(fleet)),
  "takes every VM size from the catalog": findSizesOutsideCatalog,
  "has a price for every BOM line": findUnpricedLines,
  "has low ≤ plan ≤ high in every range": findUnorderedRanges,
  "fits the nodes that it buys with one node down": findOverloadedNodes
};

function expectProperties(fleet: Fleet): void {
  const violations = Object.entries(properties).flatMap(([name, find]) =>
    find(fleet).map((text) => `${name}: ${text}`)
  );
  expect(violations).toEqual([]);
}

describe("the sizing properties", () => {
  test.each(regressions)("hold for %j", expectProperties);

  test("hold for realistic fleets", () =>
    fc.assert(fc.property(realisticFleet, expectProperties), {numRuns: tries(400, 40)}));
});

// Each region needs ceil(2,113 / 32) = 67 management clusters, and a plan has at most 200.
test("a fleet that needs more than the most management clusters reports the limit that it exceeds", () => {
  const fleet: Fleet = {
    clusters: 6_339,
    machinesPerCluster: 3,
    controlPlaneMachines: 1,
    platform: "aks-local",
    centraliseMetrics: true,
    regions: threeRegions
  };
  const {management, limits} = planFleet(fleet);
  expect(management.clusters).toBe(200);
  expect(limits.find(({id}) => id === "platform-clusters")).toMatchObject({demand: 33, capacity: 32, status: "over"});
  expect(findViolationsOfAutomaticDesign(fleet)).toEqual([]);
});

test("an environment that needs more than the most management clusters reports the limit that it exceeds", () => {
  // Production has 0.7 × 5,100 × 56 = 199,920 machines, and a management cluster of this platform at most 1,000.
  const fleet: Fleet = {
    clusters: 5_100,
    machinesPerCluster: 56,
    platform: "gdc",
    regions: ["a", "b", "c", "d"].map((name) => ({name, share: 0.25})),
    remoteManagement: false,
    environments: [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ]
  };
  expect(planFleet(fleet).limits.find(({id}) => id === "platform-machines")?.status).toBe("over");
  expect(findViolationsOfAutomaticDesign(fleet)).toEqual([]);
});
