// Generates fleets that a platform team might really plan, and prices them.

import * as fc from "fast-check";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import {withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import type {PriceBookId} from "../../src/lib/inputs/catalog/price-books.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../src/lib/inputs/scenario/scenario.js";
import {type Plan, plan} from "../../src/lib/model/plan/plan.js";
import {logUniformReal} from "../support/distributions.js";
import {catalog} from "../support/library.js";
import {inCities} from "../support/places.js";
import {catalogs} from "../support/priced.js";

/** A scenario whose machine count follows its cluster count. */
export interface Fleet extends ScenarioInput {
  readonly clusters: number;
  readonly machinesPerCluster: number;
}

export const MAX_CLUSTERS = 15_000;

const getCatalogWithBooks = memoize(
  (...ids: PriceBookId[]): Catalog =>
    withPriceBooks(
      catalog,
      ids.flatMap((id) => catalogs[id].prices ?? [])
    )
);

/** Returns the catalog with every price book that a scenario needs. */
export const getCatalog = (input: ScenarioInput): Catalog => getCatalogWithBooks(...resolvePriceBookIds(input));

export const planScenario = (input: ScenarioInput): Plan => plan(input, getCatalog(input));

export const toScenario = ({machinesPerCluster, ...input}: Fleet): ScenarioInput => ({
  ...input,
  machines: input.clusters * machinesPerCluster
});

/** Returns a fleet's plan. All the properties that are checked on one fleet share it. */
export const planFleet = memoize((fleet: Fleet): Plan => planScenario(toScenario(fleet)));

/** Returns a plan's amortized cost in USD per month. */
export const getMonthlyCost = ({cost}: Plan): number => cost?.month.plan ?? Number.NaN;

const pick = <const T>(...values: T[]): fc.Arbitrary<T> => fc.noBias(fc.constantFrom(...values));

/** Picks one of `options` with the given probability in percent, and otherwise no settings. */
const sometimes = (percent: number, ...options: ScenarioInput[]): fc.Arbitrary<ScenarioInput> =>
  fc.noBias(
    fc.oneof({weight: 100 - percent, arbitrary: fc.constant({})}, {weight: percent, arbitrary: pick(...options)})
  );

const inRegions = (...shares: number[]): ScenarioInput => ({
  regions: shares.map((share, index) => ({name: `region-${index + 1}`, share}))
});

const regionOptions = [
  inRegions(0.5, 0.5),
  inCities({Frankfurt: 0.7, Sydney: 0.3}),
  inCities(["London", "Amsterdam", "Paris"]),
  inRegions(0.25, 0.25, 0.25, 0.25),
  inCities({Ashburn: 0.4, Dublin: 0.3, Singapore: 0.2, "Sao Paulo": 0.1}),
  inCities(["Tokyo", "Chicago", "Frankfurt", "Osaka", "prod"])
];

const providers = [
  "nutanix",
  "vsphere",
  "openstack",
  "proxmox",
  "metal3",
  "aws",
  "gcp",
  "azure",
  "hetzner",
  "oci"
] as const;
const platforms = [
  "cluster-api",
  "flux",
  "argo-cd",
  "nkp-starter",
  "nkp",
  "rancher",
  "acm",
  "palette",
  "gdc",
  "aks-local"
] as const;
const hostedTypes = ["hypershift", "kkp", "kamaji", "k0smotron"] as const;

/** Draws 3 to 15,000 clusters of 3 to 100 machines, with every order of magnitude equally likely. */
export const realisticFleet: fc.Arbitrary<Fleet> = fc
  .record({
    clusters: logUniformReal(3, MAX_CLUSTERS).map(Math.round),
    machinesPerCluster: logUniformReal(3, 100).map(Math.round),
    provider: pick(...providers, "other"),
    settings: fc.tuple(
      sometimes(60, ...platforms.map((platform) => ({platform}))),
      sometimes(35, {centraliseMetrics: true}),
      sometimes(15, {etcdNodes: "own"}),
      sometimes(15, {headroomPercent: 10}, {headroomPercent: 30}),
      sometimes(15, ...hostedTypes.map((hostedControlPlanes) => ({hostedControlPlanes, controlPlaneMachines: 0})))
    ),
    placement: fc.tuple(
      sometimes(50, ...regionOptions),
      sometimes(30, {remoteManagement: false}),
      sometimes(20, {
        environments: [
          {name: "production", share: 0.7},
          {name: "test", share: 0.3}
        ]
      })
    )
  })
  .map(({settings, placement, ...fleet}) =>
    Object.assign(
      fleet,
      fleet.machinesPerCluster < 5 && {controlPlaneMachines: 1},
      ...settings,
      ...(fleet.clusters >= 10 ? placement : [])
    )
  );

export type SizedInput = ScenarioInput & {readonly clusters: number; readonly machines: number};

/** Returns a scenario with another number of clusters of the same size. */
export const resize = (input: SizedInput, clusters: number): SizedInput => ({
  ...input,
  clusters,
  machines: Math.round((clusters * input.machines) / input.clusters)
});
