// Generates the scenarios that `npm run diff` compares and that the sizing properties are checked on. The seed is fixed,
// so every run gets the same scenarios.

import {range, shuffler} from "d3-array";
import {randomLcg} from "d3-random";
import type {FieldDefinition} from "../../src/lib/inputs/scenario/field-kinds.js";
import {type FieldKey, fieldKeys, type ScenarioInput, scenarioFields} from "../../src/lib/inputs/scenario/fields.js";

/** A value of a setting that has a fixed list of values. */
export type Choice = readonly [key: FieldKey, value: string | number | boolean];

type Random = () => number;

/** Every choice is tried with each of these providers: one on premises, and every cloud. */
export const coveredProviders = ["vsphere", "aws", "gcp", "azure", "hetzner", "oci"] as const;

const SCENARIOS_PER_PROVIDER = 28;
const COMBINED_SCENARIOS = 132;

/** These settings say where a fleet runs, so they are not combined with `coveredProviders`. */
const locationKeys: readonly FieldKey[] = ["provider", "priceBook"];

/** Lists every value of every choice and switch, except for the defaults. */
export function listChoices(): Choice[] {
  return fieldKeys.flatMap((key) => {
    const field: FieldDefinition = scenarioFields[key];
    return listValues(field).flatMap((value): Choice[] => (value === field.default ? [] : [[key, value]]));
  });
}

function listValues(field: FieldDefinition): readonly Choice[1][] {
  if (field.type === "choice") return field.options;
  if (field.type === "switch") return [true, false];
  return (field.type === "number" && field.allowedValues) || [];
}

const inRegions = (...shares: number[]): ScenarioInput => ({
  regions: shares.map((share, index) => ({name: `r${index + 1}`, share}))
});

const twoRegions = inRegions(0.6, 0.4);
const withMetrics: ScenarioInput = {centraliseMetrics: true};
const withManagedControlPlane: ScenarioInput = {managedControlPlane: true};

/** The settings without which a choice has no effect. */
const prerequisites: Partial<Record<FieldKey, ScenarioInput>> = {
  layout: twoRegions,
  survive: twoRegions,
  remoteManagement: twoRegions,
  matchRegionCount: twoRegions,
  hybridManagement: {...twoRegions, regionProviders: ["r2:openstack"]},
  failoverReserve: {survive: "management-cluster"},
  hostedControlPlanes: {controlPlaneMachines: 0},
  tieredRetention: withMetrics,
  remoteWritePath: withMetrics,
  metricsFilter: withMetrics,
  seriesEstimate: withMetrics,
  managedMetrics: withMetrics,
  controlPlaneTier: withManagedControlPlane,
  extendedSupport: withManagedControlPlane,
  server: {hosts: "new"},
  serverCount: {hosts: "new"},
  serverSize: {hosts: "new"},
  lockHardware: {pools: ["control-plane=3:16x64", "platform=4:16x64"]},
  per: {mode: "linear"}
};

/** The optional parts of the combined scenarios. Each has a probability and its alternatives. */
const features: readonly (readonly [probability: number, ...alternatives: ScenarioInput[]])[] = [
  [0.5, twoRegions, inRegions(0.5, 0.3, 0.2)],
  [0.35, withMetrics],
  [0.2, {...twoRegions, regionProviders: ["r2:aws"]}, {...inRegions(0.4, 0.4, 0.2), regionProviders: ["r3:azure"]}],
  [
    0.2,
    {
      environments: [
        {name: "production", share: 0.9},
        {name: "test", share: 0.1}
      ]
    }
  ],
  [0.2, {pools: ["platform=4:8x32"]}, {pools: ["control-plane=3:8x32"]}, {pools: ["observability=3:16x128"]}],
  [
    0.4,
    {hosts: "new"},
    {hosts: "new"},
    {ownHosts: {hosts: 4, cores: 64, memoryGiB: 512, usedPercent: 60}},
    {free: {vcpu: 96, memoryGiB: 512}},
    {
      ownNodes: {controlPlanes: 3, controlPlaneVcpu: 8, controlPlaneGiB: 32, workers: 4, workerVcpu: 8, workerGiB: 32}
    }
  ],
  [0.15, {commitment: "1yr"}, {commitment: "3yr"}],
  [0.1, {hostedControlPlanes: "hypershift"}, {hostedControlPlanes: "kamaji"}],
  [0.1, {survive: "zone"}, {survive: "management-cluster"}],
  [0.08, {vmSizes: ["small=4x16@120", "large=8x32@230", "huge=32x256@1100"]}],
  [0.4, {clustersPercent: 0}, {clustersPercent: 60}, {clustersPercent: 60}, {clustersPercent: -20}]
];

const pick = <T>(values: readonly T[], random: Random): T => values[Math.floor(random() * values.length)] as T;

/** Draws 10 to 3,000 clusters, with every order of magnitude equally likely. */
function drawFleet(random: Random): ScenarioInput {
  const clusters = Math.round(10 * 300 ** random());
  return {clusters, machines: clusters * pick([6, 12, 20, 25], random), horizon: pick([12, 18, 36], random)};
}

/** Deals the choices into a few scenarios, so that none gets two values for one setting. */
function coverChoices(provider: (typeof coveredProviders)[number], random: Random): ScenarioInput[] {
  const hands: ScenarioInput[] = range(SCENARIOS_PER_PROVIDER).map(() => ({}));
  const choices = listChoices().filter(([key]) => !locationKeys.includes(key) && key !== "placement");

  for (const [key, value] of shuffler(random)(choices)) {
    const settings = {...prerequisites[key], [key]: value};
    const isFree = (hand: ScenarioInput) =>
      Object.entries(settings).every(([name, wanted]) => (hand[name as FieldKey] ?? wanted) === wanted);
    hands.sort((a, b) => Object.keys(a).length - Object.keys(b).length);
    const hand = hands.find(isFree);
    if (hand) Object.assign(hand, settings);
    else hands.push(settings);
  }
  return hands.map((hand) => ({...drawFleet(random), provider, ...addGrowthForMode(hand)}));
}

function addGrowthForMode(input: ScenarioInput): ScenarioInput {
  if (input.mode === "linear") return {...input, clustersNumber: 12};
  return input.mode === "milestones" ? {...input, milestones: [{date: "2027-10-01", clusters: 900}]} : input;
}

/** Combines features at random. The first scenarios also try each provider and price book. */
function combineFeatures(random: Random): ScenarioInput[] {
  const locations = listChoices().filter(([key]) => locationKeys.includes(key));
  return range(COMBINED_SCENARIOS).map((index) => {
    const [key, value] = locations[index] ?? [
      "provider",
      pick(["nutanix", "nutanix", "vsphere", "vsphere", "metal3", ...coveredProviders], random)
    ];
    const chosen = features.map(([probability, ...alternatives]) =>
      random() < probability ? pick(alternatives, random) : {}
    );
    return Object.assign(drawFleet(random), {[key]: value}, ...chosen);
  });
}

const inCities: ScenarioInput = {
  ...inRegions(0.4, 0.3, 0.2, 0.1),
  regionLocations: ["r1:50.1/8.7/Frankfurt", "r2:41.9/-87.6/Chicago", "r3:1.3/103.9/Singapore", "r4:51.5/-0.1/London"]
};

/** Tries each placement rule on regions that have locations, without which they are the same. */
function coverPlacements(provider: (typeof coveredProviders)[number], random: Random): ScenarioInput[] {
  const requirements: ScenarioInput[] = [{}, {survive: "region"}, {maxRttMs: 100}, {residency: ["r1+r4"]}];
  return (["nearest", "balanced"] as const).map((placement) => ({
    ...drawFleet(random),
    ...inCities,
    ...pick(requirements, random),
    provider,
    placement
  }));
}

/** Returns about 300 scenarios. */
export function generateScenarios(): ScenarioInput[] {
  const random = randomLcg(0.5);
  return [
    ...coveredProviders.flatMap((provider) => coverChoices(provider, random)),
    ...combineFeatures(random),
    ...coveredProviders.flatMap((provider) => coverPlacements(provider, random))
  ];
}
