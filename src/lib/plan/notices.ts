import type {Catalog} from "../catalog/tables.js";
import {factsOf} from "../catalog/vocabulary.js";
import {type Evaluated, evaluateAsNumbers, numberOf, shownNumbers} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {createNotice} from "../model/messages.js";
import {upgradeMisfit, upgradeOf} from "../rollout/upgrade.js";
import {fields} from "../scenario/fields.js";
import {traitsOf} from "../sizing/base/basis-traits.js";
import {createSizingContext, type FleetShare} from "../sizing/base/context.js";
import {contextOfPart} from "../sizing/base/environments.js";
import {editionRow} from "../sizing/base/guide.js";
import {layerOf} from "../sizing/cluster/shared-services.js";
import type {FleetSizing} from "../sizing/fleet/size-fleet.js";
import {tierName} from "../text/format.js";
import {demandNotices, limitsOver} from "./demand-notices.js";
import {layoutNotices} from "./layout-notices.js";
import type {PlanValues} from "./values.js";

/** Notices that stand among what to do and when as well. */
export const saidByActions: readonly string[] = ["quotas", "contract-ends", "flags-needed"];

interface Facts {
  readonly plan: Omit<PlanValues, "notices">;
  readonly managementClusters: number;
  readonly parts: readonly Evaluated<FleetShare>[];
  readonly catalog: Catalog;
}

export function noticesOf(plan: Facts["plan"], made: FleetSizing): Notice[] {
  const {catalog} = made.context;
  const parts = made.sized.map(({part}) => shownNumbers(part));
  const facts: Facts = {plan, managementClusters: numberOf(plan.management.clusters), parts, catalog};
  const asked = traitsOf(plan.scenario).byTier ? [...ofTheGuide, ...checks] : checks;
  return warningsFirst([
    ...asked.flatMap((check) => check(facts) || []),
    ...layoutNotices(plan, made),
    ...demandNotices(plan, made)
  ]);
}

/** Those that can say why a plan cannot be built: an answer asks for them, and need not wait for all others. */
export function blockingNotices(plan: Facts["plan"], made: FleetSizing): Notice[] {
  const {catalog} = made.context;
  return [unshardedProvider({plan, catalog}) ?? [], layoutNotices(plan, made), limitsOver(plan, catalog)].flat();
}

export function warningsFirst(notices: readonly Notice[]): Notice[] {
  return [...notices].sort((a, b) => Number(a.level === "info") - Number(b.level === "info"));
}

type Check = (facts: Facts) => Notice | readonly Notice[] | false | undefined;

const ofTheGuide: readonly Check[] = [dimensionConflict, beyondGuide, density, boundary];

const checks: readonly Check[] = [
  unshardedProvider,
  editionLimit,
  editionByGuide,
  editionFleet,
  stretchedEtcd,
  hierarchicalAsRegional,
  sharedPlatformNodes,
  upgrades
];

function dimensionConflict({plan: {tier, scenario}, catalog}: Facts) {
  const {clusters, machines} = scenario;
  const [byClusters, byMachines] = [tierName(tier.byClusters), tierName(tier.byMachines)];
  const field = tier.id === tier.byMachines ? "machines" : "clusters";
  return (
    tier.conflict && createNotice(catalog, "dimension-conflict", {clusters, machines, byClusters, byMachines}, {field})
  );
}

function beyondGuide({parts, catalog, plan: {management}}: Facts) {
  const {value: mostClusters, source} = ruleRow(catalog, "xl-clusters-per-management-cluster");
  const {value: mostMachines} = ruleRow(catalog, "xl-machines-per-management-cluster");
  const load = (part: Evaluated<FleetShare>) => Math.max(part.clusters / mostClusters, part.machines / mostMachines);
  const beyond = parts.filter((part) => load(part) > 1).sort((a, b) => load(b) - load(a));
  const [worst] = beyond;
  if (!worst) return undefined;
  const {id, clusters, machines} = worst;
  const others = beyond.length - 1;
  const fillings = {mostClusters, mostMachines, worst: id, clusters, machines, others};
  const field = management.layout === "single" || management.layout === "sharded" ? "layout" : "managementClusters";
  return createNotice(catalog, "beyond-guide", fillings, {field, source});
}

function density({plan: {scenario}, catalog}: Facts) {
  const machines = scenario.machines / scenario.clusters;
  const [low, high] = [ruleRow(catalog, "density-low").value, ruleRow(catalog, "density-high").value];
  return (machines < low || machines > high) && createNotice(catalog, "density", {machines, low, high});
}

function unshardedProvider({plan: {management, scenario}, catalog}: Pick<Facts, "plan" | "catalog">) {
  const {name, manager = "", cannotShard} = factsOf(scenario.provider);
  if (management.layout !== "sharded" || !cannotShard) return undefined;
  return createNotice(catalog, "sharding-capx", {name, manager: manager.toUpperCase()}, {source: manager});
}

function editionLimit({plan: {scenario}, parts, catalog}: Facts) {
  const row = editionRow(scenario.edition, catalog);
  if (!row) return undefined;
  const clusters = row.per === "fleet" ? scenario.clusters : Math.max(...parts.map((part) => part.clusters));
  if (clusters <= row.clustersHigh) return undefined;
  const fillings = {edition: row.label, recommended: row.printedClusters, clusters};
  return createNotice(catalog, `edition-limit/${row.per}`, fillings, {
    level: row.openEnded ? "info" : "warning",
    source: row.source
  });
}

/** A vendor's support may ask for the sizes of the guide, which the plan by demand does not have. */
function editionByGuide({plan: {scenario}, catalog}: Facts) {
  const row = !traitsOf(scenario).byTier && scenario.edition !== "none" && editionRow(scenario.edition, catalog);
  return row && createNotice(catalog, "edition-by-guide", {edition: row.label}, {source: row.source});
}

function editionFleet({plan: {scenario}, managementClusters, catalog}: Facts) {
  const row = editionRow(scenario.edition, catalog);
  if (row?.fleetManagement !== "No" || managementClusters < 2) return undefined;
  return createNotice(
    catalog,
    "edition-fleet-management",
    {edition: row.label, managementClusters},
    {source: row.source}
  );
}

function stretchedEtcd({plan: {scenario}, catalog}: Facts) {
  const {value, source} = ruleRow(catalog, "stretched-rtt");
  return scenario.rttMs > value && createNotice(catalog, "stretched-etcd", {ms: scenario.rttMs}, {source});
}

function hierarchicalAsRegional({plan: {management, bill, tier}, managementClusters, catalog}: Facts) {
  if (management.layout !== "hierarchical" || layerOf({bill}) === "hierarchical") return undefined;
  const id = `hierarchical-as-regional/${managementClusters < 2 ? "one" : "tier"}`;
  return createNotice(catalog, id, {tier: tierName(tier.id)});
}

function boundary({plan: {tier, scenario}, catalog}: Facts) {
  const {clusters, machines} = scenario;
  const field = tier.byClusters === tier.id ? "clusters" : "machines";
  return tier.boundary && createNotice(catalog, "boundary", {clusters, machines, tier: tierName(tier.id)}, {field});
}

function sharedPlatformNodes({plan: {bill}, catalog}: Facts) {
  return bill.some(({role}) => role === "prometheus") && createNotice(catalog, "shared-platform-nodes");
}

/** What an upgrade of the largest management cluster's fleet takes: room on own hosts, and maybe more than its window. */
function upgrades({plan: {scenario, ladder, management}, parts, catalog}: Facts): Notice[] {
  const largest = parts.find(({id}) => id === ladder.largestManagementCluster);
  if (!largest) return [];
  const upgrade = evaluateAsNumbers(() =>
    upgradeOf(largest, contextOfPart(largest.id, management, createSizingContext(scenario, catalog)))
  );
  const {clusterHours, providerHours, providerAtOnce, windowHours, surgeOfAll} = upgrade;
  const fillings = {
    misfit: upgradeMisfit(upgrade, catalog),
    machines: providerHours > windowHours && providerAtOnce,
    deployments: clusterHours.likely > windowHours && "MachineDeployments"
  };
  const room = {managementCluster: largest.id, machines: surgeOfAll.likely};
  const isAssumed = windowHours === fields.upgradeWindowHours.default;
  return [
    ...(scenario.priceBook === "onprem" && scenario.hosts === "existing"
      ? [createNotice(catalog, "managers-upgrade", room)]
      : []),
    ...(upgrade.holds.likely
      ? []
      : [createNotice(catalog, `upgrade-window/${isAssumed ? "assumed" : "set"}`, fillings)])
  ];
}
