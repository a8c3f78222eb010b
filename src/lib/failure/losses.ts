import {greatest} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {fractionOf, sumOver, sumValues} from "../engine/common-formulas.js";
import {figure, fromScenario, numberOf, type Value, withLocation} from "../engine/value.js";
import {layoutConstant} from "../model/catalog-lookup.js";
import type {PlanValues} from "../plan/plan.js";
import type {Scenario} from "../scenario/fields.js";
import {createSizingContext, type PartLoad, type SizingContext} from "../sizing/base/context.js";
import {contextOfPart, subfleetsOf} from "../sizing/base/environments.js";
import type {DemandValues} from "../sizing/demand/demand.js";
import {hostedClusters} from "../sizing/demand/hosted-control-planes.js";

/** What may fail as one, the smallest first; a site is one of the zones or buildings that a region's nodes stand in. */
export const failureScopes = ["site", "management-cluster", "region"] as const;
export type FailureScope = (typeof failureScopes)[number];

export interface LossValues {
  readonly scope: FailureScope;
  /** The management cluster or the region that fails; for a site the region that it is in. */
  readonly id: string;
  readonly region: string;
  /** Workload clusters and machines that run in what fails, or have their control planes there: they go down with it. */
  readonly down: PartLoad;
  /** Those that run on, while nobody creates, scales, upgrades or repairs their machines. */
  readonly unmanaged: PartLoad;
  /** Workload clusters that are down or unmanaged, of all. */
  readonly clusterShare: Value;
}

export function sitesOf(catalog: Catalog): Value {
  return layoutConstant("sites", catalog).likely;
}

/** Whether the etcd of a management cluster keeps no majority without the site that has the most of its members. */
function losesQuorum(id: string, {bill}: PlanValues, catalog: Catalog): boolean {
  const line = bill.find(({hostsEtcd, managementCluster}) => hostsEtcd && managementCluster === id);
  if (!line) return false; // the cloud runs the control plane, in sites of its own
  const [members, sites] = [numberOf(line.nodes.plan), numberOf(sitesOf(catalog))];
  return members - Math.ceil(members / sites) <= members / 2;
}

/** Machines of a site, and the workload clusters whose only control-plane machine is among them. */
function downWithSite(region: string, {management, scenario}: PlanValues, catalog: Catalog): PartLoad {
  const there = management.regions.find(({name}) => name === region);
  const sites = sitesOf(catalog);
  const inSite = (what: string, unit: string, all: Value | undefined, share: number) => {
    const there = all ?? fromScenario("regions", `None in ${region}`, unit, 0);
    const lost = fromScenario("controlPlaneMachines", `Share of ${unit} exposed to a zone failure`, "", share);
    // spread as evenly as can be: the fullest
    return figure(`${what} in one zone`, unit)`
      ceil({region total}${there} × {share}${lost} / {zones}${sites})`;
  };
  return {
    clusters: inSite("Workload clusters", "clusters", there?.workloadClusters, shareOfSingles(scenario)),
    machines: inSite("Machines", "machines", there?.machines, 1)
  };
}

/** The share of workload clusters with one control-plane machine, which no other site stands in for. */
function shareOfSingles({classes, clusters, machines, controlPlaneMachines}: Scenario): number {
  const singles = classes.filter((each) => each.controlPlaneMachines === 1);
  if (classes.length) return singles.reduce((sum, each) => sum + each.clusters, 0) / clusters;
  const isSingle = controlPlaneMachines === 1 || (controlPlaneMachines > 0 && machines < 2 * clusters);
  return isSingle ? 1 : 0;
}

export function lossesOf(plan: PlanValues, catalog: Catalog): LossValues[] {
  const largest = largestOf(plan.demand.managementClusters);
  const regions = plan.management.regions.map(({name}) => regionLoss(name, plan, catalog));
  if (!largest) return regions;
  return [siteLoss(largest.region, plan, catalog), managementLoss(largest, plan, catalog), ...regions];
}

/** Its members stand in several sites: etcd goes on where more than half of them are left. */
function siteLoss(region: string, plan: PlanValues, catalog: Catalog): LossValues {
  const parts = plan.demand.managementClusters.filter((part) => part.region === region);
  const stopped = parts.filter(({id}) => losesQuorum(id, plan, catalog));
  const down = downWithSite(region, plan, catalog);
  return lossOf("site", region, region, down, loadOf(`managed from ${region}`, stopped), plan);
}

/** What it manages runs on without a manager, but for control planes that it hosts. */
function managementLoss(part: DemandValues, plan: PlanValues, catalog: Catalog): LossValues {
  const {id, region, clusters, machines} = part;
  const {down, unmanaged} = withHosted(noLoad(), {clusters, machines}, [
    {clusters, context: contextOfPart(id, plan.management, createSizingContext(plan.scenario, catalog))}
  ]);
  return lossOf("management-cluster", id, region, down, unmanaged, plan);
}

/** What runs in the region is down; what it manages elsewhere runs on without a manager, but for control planes there. */
function regionLoss(region: string, plan: PlanValues, catalog: Catalog): LossValues {
  const {management} = plan;
  const loadsIn = (regions: typeof management.regions, isHit: (region: (typeof regions)[number]) => boolean) =>
    regions.filter(isHit).map(({name: id, workloadClusters: clusters, machines}) => ({id, clusters, machines}));
  const where = `in other regions, managed from ${region}`;
  const afar = subfleetsOf(createSizingContext(plan.scenario, catalog)).map(({context}, index) => {
    const {regions} = management.environments?.[index] ?? management;
    const loads = loadsIn(regions, ({name, managedFrom}) => name !== region && managedFrom === region);
    return {loads, clusters: loadOf(where, loads).clusters, context};
  });
  const inRegion = loadsIn(management.regions, ({name}) => name === region);
  const elsewhere = afar.flatMap(({loads}) => loads);
  const {down, unmanaged} = withHosted(loadOf(`in ${region}`, inRegion), loadOf(where, elsewhere), afar);
  return lossOf("region", region, region, down, unmanaged, plan);
}

function lossOf(
  scope: FailureScope,
  id: string,
  region: string,
  down: PartLoad,
  unmanaged: PartLoad,
  {scenario}: PlanValues
): LossValues {
  const both = [withLocation("down", down.clusters), withLocation("unmanaged", unmanaged.clusters)];
  const hit = sumValues("Workload clusters down or unmanaged", "clusters", both);
  const all = fromScenario("clusters", "Workload clusters", "clusters", scenario.clusters);
  const clusterShare = figure("Blast radius (share of workload clusters)", "ratio", fractionOf, hit, all);
  return {scope, id, region, down, unmanaged, clusterShare};
}

function loadOf(where: string, parts: readonly (PartLoad & {readonly id: string})[]): PartLoad {
  return {
    clusters: sumOver(`Workload clusters ${where}`, "clusters", parts, ({clusters}) => clusters),
    machines: sumOver(`Machines ${where}`, "machines", parts, ({machines}) => machines)
  };
}

export const noLoad = () => loadOf("affected", []);

/** The management cluster with the most workload clusters, then machines; the first of equals. */
const largestOf = (parts: readonly DemandValues[]) =>
  greatest(parts, (a, b) => numberOf(a.clusters) - numberOf(b.clusters) || numberOf(a.machines) - numberOf(b.machines));

/** Clusters whose control planes the management cluster hosts go down with it, though their machines run on. */
function withHosted(
  down: PartLoad,
  unmanaged: PartLoad,
  byEnvironment: readonly {readonly clusters: Value; readonly context: SizingContext}[]
): Pick<LossValues, "down" | "unmanaged"> {
  const shares = byEnvironment.flatMap((one) => hostedClusters(one, one.context) ?? []);
  if (!shares.length || numberOf(unmanaged.clusters) === 0) return {down, unmanaged};
  const share = sumValues("Clusters with a hosted control plane", "clusters", shares);
  // A share of the clusters of each class, as whole clusters.
  const hosted = figure("Hosted control planes", "clusters")`round({clusters}${share})`;
  const all = [
    withLocation("in the failure domain", down.clusters),
    withLocation("hosted in the failure domain", hosted)
  ];
  const others = figure("Workload clusters with their own control planes", "clusters");
  return {
    down: {...down, clusters: sumValues("Workload clusters that go down", "clusters", all)},
    unmanaged: {...unmanaged, clusters: others`max(0, {affected}${unmanaged.clusters} − {hosted}${hosted})`}
  };
}

/** Whether control planes go down whose machines run on: they come back from backups of their own etcd. */
export function losesHosted({scope, id, down}: LossValues, {management}: PlanValues): boolean {
  if (scope === "site") return false;
  const own = scope === "region" ? management.regions.find(({name}) => name === id)?.workloadClusters : undefined;
  return numberOf(down.clusters) > (own === undefined ? 0 : numberOf(own));
}
