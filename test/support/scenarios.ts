// Generates random scenarios for property tests.

import * as fc from "fast-check";
import {priceBookIds} from "../../src/lib/inputs/catalog/price-books.js";
import {capiWorkerPoolResourceTypes, commitmentTerms, platformIds} from "../../src/lib/inputs/catalog/vocabulary.js";
import type {ClusterProfile, FleetDeploymentEnvironment, Region} from "../../src/lib/inputs/scenario/field-kinds.js";
import {
  capiVersions,
  managementLayoutIds,
  nkpEditionIds,
  providers,
  type ScenarioInput,
  scenarioFields,
  sizingMethodIds
} from "../../src/lib/inputs/scenario/fields.js";
import {logUniform} from "./distributions.js";

/** Generates region names, including awkward ones. */
const name = fc
  .string({minLength: 1, maxLength: 12, unit: fc.constantFrom(..."abcXYZ019 -_.=+&#%?/éß".split(""))})
  .map((text) => text.trim())
  .filter((text) => text !== "" && text !== "global");

/** One to ten regions with equal shares, or with uneven ones in thousandths. */
export const regions: fc.Arbitrary<Region[]> = fc.uniqueArray(name, {minLength: 1, maxLength: 10}).chain((names) =>
  fc.oneof(
    fc.constant(names.map((name) => ({name, share: 1 / names.length}))),
    fc
      .array(fc.integer({min: 1, max: 300}), {minLength: names.length, maxLength: names.length})
      .map((weights) => weightRegions(names, weights))
  )
);

function weightRegions(names: readonly string[], weights: readonly number[]): Region[] {
  const total = weights.reduce((a, b) => a + b, 0);
  return names.map((name, index) => ({name, share: Number(((weights[index] ?? 0) / total).toFixed(6)) || 1e-6}));
}

/** A scenario that uses every paid cloud service and license. */
export const withServices: ScenarioInput = {
  clusters: 100,
  machines: 600,
  controlPlaneMachines: 0,
  hostedControlPlanes: "kamaji",
  provider: "aws",
  managedControlPlane: true,
  controlPlaneTier: "xl",
  extendedSupport: true,
  centraliseMetrics: true,
  managedMetrics: true,
  licences: {fleetCore: 100, managementVcpu: 72.5}
};

/** Generates fleet sizes across the whole valid range, including the scale tier boundaries. */
export const fleet = fc
  .tuple(
    fc.oneof(
      logUniform(scenarioFields.clusters.max),
      fc.constantFrom(1, 20, 21, 100, 101, 166, 167, 500, 501, 600, 2_000, 2_001, 15_000, 50_000)
    ),
    fc.oneof(logUniform(500), fc.constantFrom(1, 20, 25))
  )
  .map(([clusters, density]) => ({
    clusters,
    machines: Math.min(scenarioFields.machines.max, Math.max(clusters, clusters * density))
  }));

/** Generates up to four cluster profiles that together make up a fleet. */
export const classes: fc.Arbitrary<ClusterProfile[]> = fc
  .uniqueArray(name, {minLength: 1, maxLength: 4})
  .chain((names) =>
    fc.tuple(
      ...names.map((name) =>
        fc.record({
          name: fc.constant(name.replace(/[,:]/g, "") || "x"),
          clusters: logUniform(5_000),
          controlPlaneMachines: fc.constantFrom(0, 1, 3, 5),
          workers: logUniform(60),
          machineDeployments: fc.integer({min: 0, max: 4})
        })
      )
    )
  );

/** Generates the cluster, software and metrics settings. */
const details = fc.record(
  {
    controlPlaneMachines: fc.constantFrom(0, 1, 3, 5),
    hostedControlPlanes: fc.constantFrom("managed", "managed", "hypershift", "kkp", "kamaji", "k0smotron"),
    platform: fc.constantFrom("auto", ...platformIds),
    components: fc.constantFrom({}, {}, {harbor: 1, "nkp-ceph": 0}, {"argo-cd": 1, vault: 2}),
    applicationsPerCluster: fc.constantFrom(0, 2.5, 20, 200),
    objectsPerApplication: fc.constantFrom(1, 18, 500),
    headroomPercent: fc.constantFrom(0, 20, 35.5, 50),
    hostedFigures: fc.constantFrom({}, {pods: 40}, {cores: 2, memoryGiB: 8}, {volumes: 0}, {nodeVolumes: 10}),
    tenants: fc.constantFrom({}, {}, {"argo-cd": 20}, {ocm: 30, own: 0.5}),
    ownTenant: fc.constantFrom({}, {meanKB: 2, crds: 60, watchers: 1, seconds: 2, workers: 10}),
    machineSizes: fc.constantFrom({}, {workerVcpu: 2, controlPlaneGiB: 8}),
    quota: fc.constantFrom({}, {"azure/family-vcpu": 350, "aws/vcpu": 5_000}),
    quotaEach: fc.constantFrom({}, {"aws/vpcs": 0, "gcp/networks": 1}),
    machineDeployments: fc.integer({min: 0, max: 50}),
    workersIn: fc.constantFrom("machine-deployments", ...capiWorkerPoolResourceTypes),
    crsPayloadKB: fc.constantFrom(0, 95, 1_000),
    provider: fc.constantFrom(...providers),
    capiVersion: fc.constantFrom(...capiVersions),
    shards: fc.oneof(fc.constant("auto" as const), fc.integer({min: 1, max: 50})),
    syncPeriodMin: fc.constantFrom(1, 10, 30),
    scrapeSeconds: fc.constantFrom(15, 30, 60),
    prometheusRetentionDays: fc.constantFrom(1, 15, 90),
    centraliseMetrics: fc.boolean(),
    seriesPerCluster: fc.constantFrom(0, 7_606, 140_656),
    seriesChurn: fc.constantFrom(1, 5.5),
    upgradeWindowHours: fc.constantFrom(1, 8, 72),
    reactionMinutes: fc.constantFrom(0, 30, 120),
    policyCap: fc.oneof(fc.constant("auto" as const), fc.integer({min: 1, max: 2_000})),
    ipAddresses: fc.constantFrom("none" as const, 65_536),
    provisioningWindowHours: fc.constantFrom("none" as const, 24),
    priceBook: fc.constantFrom(...priceBookIds),
    commitment: fc.constantFrom(...commitmentTerms),
    architecture: fc.constantFrom("x86" as const, "arm" as const, "any" as const),
    managedControlPlane: fc.boolean(),
    prices: fc.constantFrom({}, {"onprem/server-usd": 30_000, "aws/us-east-1/m6i.4xlarge/on-demand": 0.7}),
    oneTimeCosts: fc.constantFrom({}, {}, {network: 9_000.5, installation: 0}),
    ownCosts: fc.constantFrom({}, {staff: 12_000.5, licences: 0})
  },
  {requiredKeys: []}
);

/** Generates unpartitioned scenarios, in which only limits and regions add management clusters. */
export const plainScenario: fc.Arbitrary<ScenarioInput> = fc
  .tuple(
    fc.oneof({weight: 4, arbitrary: fleet}, {weight: 1, arbitrary: classes.map((list) => ({classes: list}))}),
    regions,
    fc.constantFrom(...managementLayoutIds),
    fc.oneof(fc.constant("auto" as const), fc.integer({min: 1, max: 200})),
    fc.constantFrom(...nkpEditionIds),
    fc.constantFrom(...sizingMethodIds),
    fc.oneof(fc.integer({min: 0, max: 1_000}), fc.constantFrom(0.5, 12.25)),
    details
  )
  .map(([size, places, layout, managementClusters, edition, basis, rttMs, more]) => ({
    ...size,
    ...more,
    regions: places,
    layout,
    managementClusters,
    edition,
    basis,
    rttMs
  }));

/** Generates one to four environments. Some are limited to regions or profiles, or share a management cluster. */
function generateEnvironments({regions = [], classes = []}: ScenarioInput): fc.Arbitrary<FleetDeploymentEnvironment[]> {
  const pickNames = (all: readonly {name: string}[]) =>
    fc.subarray(all.map(({name}) => name).filter((name) => !/[/=+]/.test(name)));
  const environment = fc.record({
    weight: fc.integer({min: 1, max: 20}),
    regions: pickNames(regions),
    classes: pickNames(classes),
    shares: fc.boolean()
  });
  const sizes = fc.constantFrom("share", "clusters", "none");
  return fc.tuple(fc.array(environment, {minLength: 1, maxLength: 4}), sizes).map(([all, size]) => {
    const total = all.reduce((sum, {weight}) => sum + weight, 0);
    return all.map(({weight, regions, classes, shares}, index) => ({
      name: ["production", "test", "édge 1", "lab"][index] ?? "",
      ...(size === "share" && {share: Number((weight / total).toFixed(6))}),
      ...(size === "clusters" && {clusters: weight}),
      ...(regions.length > 0 && {regions}),
      ...(classes.length > 0 && {classes}),
      ...(shares && index > 0 && {sharesWith: "production"})
    }));
  });
}

/**
 * Generates scenarios with organizational requirements: environments, customers, connectivity, outages and upgrades.
 */
export const decidedScenario: fc.Arbitrary<ScenarioInput> = plainScenario.chain((input) =>
  fc
    .record(
      {
        environments: generateEnvironments(input),
        customers: fc.constantFrom("none" as const, "none" as const, 2, 3),
        remoteManagement: fc.boolean(),
        connection: fc.constantFrom(...scenarioFields.connection.options),
        outageMinutes: fc.constantFrom("none" as const, 0, 90, 1_440),
        upgradeFirst: fc.constantFrom(...scenarioFields.upgradeFirst.options)
      },
      {requiredKeys: []}
    )
    .map((decided) => ({...input, ...decided}))
);

/** Generates any scenario. */
export const scenario = fc.oneof({weight: 2, arbitrary: plainScenario}, {weight: 1, arbitrary: decidedScenario});
