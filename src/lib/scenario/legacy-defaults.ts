import type {ScenarioInput} from "./fields.js";
import {bookOfScenario, buysServers, defaultControlPlaneMachines, scenarioProblem} from "./scenario.js";

/**
 * What a scenario leaves out means what it meant to the version that wrote it. Each line has the defaults that ended with a
 * version, also of fields that came later where their default changes a plan.
 *
 * Who changes such a default adds a line at the end with what held until then: links and files name the next version from
 * there on. `prices` are those of the server that a price of one's own was for.
 */
const LEGACY_DEFAULTS: readonly ScenarioInput[] = [
  {basis: "larger"}, // 1, from 22 November 2026
  {
    // 2, from 21 December 2026
    platform: "cluster-api",
    headroomPercent: 0,
    fleetController: true,
    capiVersion: "v1.14",
    prismConcurrency: 10,
    prismCreateSeconds: 60,
    priceBook: "onprem",
    hosts: "new",
    prices: {"onprem/cores": 128, "onprem/memory-gib": 480, "onprem/disk-tb": 24}
  },
  {seriesPerCluster: 7_606}, // 3, from 22 December 2026
  {purchaseMonths: 3}, // 4, from 23 December 2026
  {}, // 5: see below
  {startsOnDelivery: false}, // 6, from 25 December 2026
  {controlPlaneMachines: 3} // 7, also for hosted control planes
];

/** Up to version 5 these were the newest of their providers, and came with Cluster API v1.14. */
const onceNewest: Readonly<Record<string, string>> = {aws: "v2.11", gcp: "v1.12"};

function capiOfFifth({provider, providerVersion = "newest", capiVersion = "auto"}: ScenarioInput): ScenarioInput {
  const was = provider && onceNewest[provider];
  return was && capiVersion === "auto" && [was, "newest"].includes(providerVersion) ? {capiVersion: "v1.14"} : {};
}

/** The version whose defaults are those of the fields. */
export const VERSION = LEGACY_DEFAULTS.length + 1;

/** The days on which the versions ended that did not name themselves. */
export const endOf = {1: "December 21, 2026", 2: "December 22, 2026"} as const;

const fieldsOfFirstTwo =
  `name clusters machines regions layout managementClusters edition basis etcdMembers rttMs controlPlaneMachines
  hostedControlPlanes hostedFigures tenants ownTenant machineDeployments workersIn classes crsPayloadKB provider providerVersion
  capiVersion shards syncPeriodMin scrapeSeconds prometheusRetentionDays objectRetentionDays resolutions centraliseMetrics
  seriesPerCluster upgradeWindowHours prismConcurrency prismCreateSeconds policyCap ipAddresses provisioningWindowHours priceBook
  commitment architecture managedControlPlane prices ownBook ownCosts regionRtt residency`.split(/\s+/);

/** Who names a field that came later, or none at all, means a later version. */
export function mayBeOfFirstTwo(input: ScenarioInput): boolean {
  const keys = Object.keys(input);
  return keys.length > 0 && keys.every((key) => fieldsOfFirstTwo.includes(key));
}

const SERVER = "onprem/server-usd";

/** Returns the defaults of a version that differ from today's. */
export function retiredDefaults(version: number): ScenarioInput {
  return Object.assign({}, ...LEGACY_DEFAULTS.slice(version - 1).reverse());
}

/** A scenario with what the version that wrote it took for what is left out. */
export function applyLegacyDefaults(input: ScenarioInput, version: number): ScenarioInput {
  const all = retiredDefaults(version);
  const {prices: ofServer, seriesPerCluster, purchaseMonths, startsOnDelivery, controlPlaneMachines, ...defaults} = all;
  const series = input.centraliseMetrics && seriesPerCluster && {seriesPerCluster}; // else nobody counts them
  const prices = ofServer && input.prices?.[SERVER] !== undefined && {prices: {...ofServer, ...input.prices}};
  const isOwn = bookOfScenario({...defaults, ...input}) === "onprem";
  const purchases = isOwn && purchaseMonths && {purchaseMonths}; // clouds sell by the hour
  const start = startsOnDelivery === false && buysServers({...defaults, ...input}) && {startsOnDelivery};
  const capi = version <= 5 && capiOfFifth(input);
  const controlPlane = controlPlaneMachines && defaultControlPlaneMachines(input) === 0 && {controlPlaneMachines};
  const whole = {...defaults, ...series, ...purchases, ...start, ...controlPlane, ...input, ...prices, ...capi};
  return scenarioProblem(whole) ? {...whole, capiVersion: input.capiVersion ?? "auto"} : whole; // version 1 took any pair
}

/** Own hardware for who names its prices, also where the machines are those of a cloud; else the same scenario. */
export function withOwnBook(input: ScenarioInput): ScenarioInput {
  const isOwn = !input.priceBook && Object.keys(input.prices ?? {}).some((id) => id.startsWith("onprem/"));
  return isOwn && bookOfScenario(input) !== "onprem" ? {...input, priceBook: "onprem"} : input;
}
