import {isDeepStrictEqual} from "node:util";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {type LowPlanHigh, lowPlanHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {listBlockers} from "../../../../src/lib/notices/problems.js";
import {logUniform} from "../../../support/distributions.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const buildPlan = (input: ScenarioInput) => plan(input, catalog);

describe("plan() for any scenario", () => {
  test("has low <= planned <= high estimates, exact totals and odd etcd member counts", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = buildPlan(input);
        const {management, bill, totals, scenario: used} = planned;
        // Every exceeded hard limit is a blocker, also one that no notice calls an obstacle.
        const obstacles = listNotices(planned).flatMap(({obstacle}) => obstacle ?? []);
        const blockers = listBlockers(planned).filter(({reason, isLimit}) => !isLimit || obstacles.includes(reason));
        expect(blockers.map(({reason}) => reason).toSorted()).toEqual(obstacles.toSorted());
        expect(
          ranges(planned).filter(({low, plan, high}) => !(0 <= low && low <= plan && plan <= high && high < Infinity))
        ).toEqual([]);
        for (const bound of lowPlanHighKeys) {
          expect(bill.filter((line) => !addsUp(line, bound))).toEqual([]);
          const add = (getValue: (line: PlanBomLine) => number) => bill.reduce((sum, line) => sum + getValue(line), 0);
          expect(totals.vcpu[bound]).toBe(add(({total}) => total.vcpu[bound]));
          expect(totals.nodes[bound]).toBe(
            add(({nodes, instances, instanceRange, objectTB}) =>
              objectTB ? 0 : (instanceRange?.[bound] ?? instances ?? nodes[bound])
            )
          );
          expect(totals.memoryGiB[bound]).toBe(add(({total}) => total.memoryGiB[bound]));
          expect(totals.storageGB[bound]).toBe(add(({total}) => total.storageGB[bound]));
          expect(totals.objectTB[bound]).toBe(add(({objectTB}) => objectTB?.[bound] ?? 0));
        }
        const add = (getValue: (region: (typeof management.regions)[number]) => number) =>
          management.regions.reduce((sum, region) => sum + getValue(region), 0);
        expect(add(({managementClusters}) => managementClusters)).toBe(management.clusters);
        expect(add(({workloadClusters}) => workloadClusters)).toBe(used.clusters);
        expect(add(({machines}) => machines)).toBe(used.machines);
        expect(management.clusters).toBeLessThanOrEqual(used.clusters);
        expect(new Set(bill.map(({id}) => id)).size).toBe(bill.length);
        const billed = new Set(bill.flatMap(({managementCluster}) => managementCluster ?? []));
        expect(billed.delete("canary")).toBe(management.canary !== undefined);
        expect(billed.size).toBe(management.clusters);
      }),
      {numRuns: tries(400, 50)}
    );
  });
});

/** Checks that each total is the count times the unit size, and that etcd has an odd number of nodes. */
function addsUp(
  {nodes, instances = 0, instanceRange, vcpu, memoryGiB, storageGB, total, hostsEtcd}: PlanBomLine,
  bound: "low" | "plan" | "high"
): boolean {
  const count = Math.max(nodes[bound], instanceRange?.[bound] ?? instances);
  return (
    total.vcpu[bound] === count * vcpu[bound] &&
    total.memoryGiB[bound] === count * memoryGiB[bound] &&
    total.storageGB[bound] === count * storageGB[bound] &&
    (!hostsEtcd || nodes[bound] % 2 === 1)
  );
}

function ranges({bill, totals}: Plan): LowPlanHigh[] {
  const lines = bill.flatMap(({nodes, vcpu, memoryGiB, storageGB, objectTB, total}) => [
    nodes,
    vcpu,
    memoryGiB,
    storageGB,
    ...(objectTB ? [objectTB] : []),
    ...Object.values(total)
  ]);
  return [...lines, ...Object.values(totals)];
}

/** For this fleet, the ratio of high to likely Prometheus series falls with each added cluster. */
const prometheusOnSeveral: ScenarioInput = {
  clusters: 21,
  machines: 21,
  centraliseMetrics: true,
  seriesPerCluster: 140_656,
  seriesChurn: 5.5,
  managementClusters: 1
};

/** For this fleet, the ratio of high to likely series falls with each added machine. */
const thanosOnSeveral: ScenarioInput = {
  clusters: 600,
  machines: 15_000,
  centraliseMetrics: true,
  seriesPerCluster: 7_606,
  managementClusters: 111
};

/** With more machines, the controllers of this fleet move to dedicated nodes. */
const controllersNearThreshold: ScenarioInput = {
  clusters: 156,
  machines: 34788,
  controlPlaneMachines: 3,
  applicationsPerCluster: 20,
  headroomPercent: 50,
  hostedFigures: {nodeVolumes: 10},
  quota: {"azure/family-vcpu": 350, "aws/vcpu": 5000},
  machineDeployments: 30,
  crsPayloadKB: 1000,
  provider: "vsphere",
  shards: "auto",
  syncPeriodMin: 1,
  scrapeSeconds: 60,
  prometheusRetentionDays: 1,
  centraliseMetrics: true,
  seriesPerCluster: 0,
  seriesChurn: 5.5,
  upgradeWindowHours: 72,
  reactionMinutes: 120,
  policyCap: 1855,
  ipAddresses: "none",
  provisioningWindowHours: 24,
  priceBook: "hetzner",
  commitment: "1yr",
  architecture: "any",
  managedControlPlane: true,
  regions: [
    {name: "-?-", share: 0.176864},
    {name: "aY./=YZ", share: 0.007648},
    {name: "aY", share: 0.118547},
    {name: "ß_#é", share: 0.260038},
    {name: "é.%/Y.1#Y", share: 0.077438},
    {name: "/", share: 0.283939},
    {name: "Y0 &ß10#", share: 0.052581},
    {name: "é0&cb =é9?a", share: 0.022945}
  ],
  layout: "regional",
  managementClusters: "auto",
  edition: "starter",
  basis: "demand",
  rttMs: 496
};

/** With one more cluster, the first fleet moves Prometheus to dedicated nodes and the second gains two workers. */
const beforeSteps: ScenarioInput[] = [
  {
    clusters: 12,
    machines: 12,
    platform: "rancher",
    headroomPercent: 50,
    centraliseMetrics: true,
    seriesPerCluster: 140_656
  },
  {clusters: 59, machines: 59, platform: "flux"}
];

let comparedPlans = 0;

/**
 * Checks that adding `clusters` and `machines` to a fleet does not reduce its hardware. There are three exceptions:
 *
 * - Hardware comes in steps. With N+1, three nodes need a quarter less capacity than two, so a total may fall by that much.
 * - From XL to Extreme, the automatic layout replaces one Prometheus per management cluster with one observability unit
 *   per hub, which is smaller from 12 management clusters on. Such plans are compared only with calculated sizing,
 *   which has the same roles in both scale tiers.
 * - The low and high estimates are not compared, because their node counts and sizes are estimated separately.
 */
function expectNoLessHardware({classes: _, ...input}: ScenarioInput, clusters: number, machines: number): void {
  const before = buildPlan(input);
  const after = buildPlan(growFleet(before, input, clusters, machines));
  if (!isDeepStrictEqual(countManagementClusters(before), countManagementClusters(after))) return;
  if ((before.management.environments?.length ?? 1) > 1 && losesMachines(before, after)) return;
  const isOneLayer = hasFederation(before) === hasFederation(after) || before.management.clusters < 12;
  if (!isOneLayer && before.scenario.basis !== "demand") return;

  comparedPlans++;
  if (before.scenario.basis === "larger" && joinLineIds(before) !== joinLineIds(after)) {
    // The guide's next table has different roles, and the larger value is taken per role. The guide's total is
    // therefore the only lower bound.
    expect(after.totals.vcpu.plan).toBeGreaterThanOrEqual(after.bases.guide.vcpu.plan);
    expect(after.totals.memoryGiB.plan).toBeGreaterThanOrEqual(after.bases.guide.memoryGiB.plan);
    return;
  }

  // Nodes that are sized by memory have the minimum vCPU and disk, so fewer and larger ones have less of both in total.
  const hasFewerNodes = after.totals.nodes.plan < before.totals.nodes.plan;
  const factor = after.totals.nodes.plan === before.totals.nodes.plan ? 1 : 0.75;
  // Every worker has space for Prometheus's volume until Prometheus gets dedicated nodes.
  const hasOwnNodes = ({bill}: Plan) => bill.some(({role}) => role === "observability");
  const freesDisks = hasOwnNodes(after) && !hasOwnNodes(before);
  const resources = ["memoryGiB", "vcpu", "storageGB"] as const;
  for (const key of resources.slice(0, hasFewerNodes ? 1 : freesDisks ? 2 : 3))
    expect(after.totals[key].plan, key).toBeGreaterThanOrEqual(factor * before.totals[key].plan);
}

describe("plan() as the fleet grows", () => {
  test("never needs much less vCPU, memory or storage for more clusters or machines", async () => {
    comparedPlans = 0;
    await fc.assert(fc.property(scenario, logUniform(3_000), logUniform(60_000), expectNoLessHardware), {
      numRuns: tries(300),
      examples: [
        [prometheusOnSeveral, 1, 1],
        [thanosOnSeveral, 1, 8_975],
        [controllersNearThreshold, 1, 1_231],
        [{clusters: 8_356, machines: 8_356, layout: "single", edition: "none"}, 5, 130],
        ...beforeSteps.map((input): [ScenarioInput, number, number] => [input, 1, 1])
      ]
    });
    expect(comparedPlans).toBeGreaterThan(0);
  });
});

/**
 * Counts the management clusters of each environment. Setting the total does not fix these counts, and a management
 * cluster that moves to another environment changes the load and rounding of all others.
 */
function countManagementClusters({management}: Plan): number[] {
  return management.environments?.map(({ids}) => ids.length) ?? [management.clusters];
}

/** Returns the scenario with added clusters and machines and the same number of management clusters. */
function growFleet({management, scenario: used}: Plan, input: ScenarioInput, clusters: number, machines: number) {
  const more = Math.min(50_000, used.clusters + clusters);
  return {
    ...input,
    clusters: more,
    machines: Math.max(more, Math.min(2_000_000, used.machines + machines)),
    managementClusters: management.clusters
  };
}

/**
 * Checks whether a management cluster loses machines. Machines are split by cluster count, so this happens in an
 * environment that gets none of the new clusters.
 */
const losesMachines = (before: Plan, after: Plan) =>
  before.demand.managementClusters.some(
    ({machines}, index) => machines > (after.demand.managementClusters[index]?.machines ?? 0)
  );

const joinLineIds = ({bill}: Plan) => bill.map(({id}) => id).join();
const hasFederation = ({bill}: Plan) => bill.some(({role}) => role === "federation-controller");
