import {sum} from "d3-array";
import {numberOf} from "../engine/value.js";
import type {Notice} from "../model/bill.js";
import {layoutConstant} from "../model/catalog-lookup.js";
import {createNotice} from "../model/messages.js";
import type {SizingContext} from "../sizing/base/context.js";
import {isBeyondLarge} from "../sizing/base/guide.js";
import type {FiguresValues, FleetSizing} from "../sizing/fleet/size-fleet.js";
import {
  hasResidencyElsewhere,
  hostsControlPlanes,
  inOneRegion,
  type ManagedRegion,
  managedRegions,
  needsSecondManagementCluster,
  type Placement
} from "../sizing/placement/placement.js";

type Planned = Pick<FiguresValues, "scenario" | "management" | "tier">;
type Check = (plan: Planned, made: FleetSizing) => Notice | false | undefined;

export const layoutNotices = (plan: Planned, made: FleetSizing): Notice[] =>
  checks.flatMap((check) => check(plan, made) || []);

const checks: readonly Check[] = [
  managedRemotely,
  residencyBroken,
  remoteForbidden,
  hostedFromAfar,
  numberNotUsed,
  whySeveral,
  tooFew,
  proportions,
  sitesPull
];

const afar = ({management}: {readonly management: Placement}) =>
  managedRegions(management).filter(
    ({name, managedFrom, workloadClusters}) => name !== managedFrom && numberOf(workloadClusters) > 0
  );

const namesOf = (regions: readonly ManagedRegion[]) => ({
  regions: [...new Set(regions.map(({name}) => name))],
  managers: [...new Set(regions.map(({managedFrom}) => managedFrom))]
});

function managedRemotely(plan: Planned, {context: {catalog}}: FleetSizing) {
  const {layout, regions, environments} = plan.management;
  const without = environments ? afar(plan) : regions.filter(({managementClusters}) => !numberOf(managementClusters));
  if (!without.length) return undefined;
  const names = namesOf(without);
  if (environments) return createNotice(catalog, "regions-ignored/environments", names);
  if (!inOneRegion(layout)) return createNotice(catalog, "regions-without-management-cluster", names);
  return createNotice(catalog, "regions-ignored", {first: names.managers, others: names.regions});
}

function residencyBroken(plan: Planned, {context: {catalog, scenario}}: FleetSizing) {
  const broken = afar(plan).filter(({name}) => scenario.residency.includes(name));
  const id = inOneRegion(plan.management.layout) ? "residency/layout" : "residency/too-few";
  return broken.length > 0 && createNotice(catalog, id, namesOf(broken));
}

function remoteForbidden(plan: Planned, {context: {catalog, scenario}}: FleetSizing) {
  const broken = scenario.remoteManagement ? [] : afar(plan);
  return broken.length > 0 && createNotice(catalog, "remote-management", namesOf(broken));
}

function hostedFromAfar(_: Planned, {subfleets, context: {catalog}}: FleetSizing) {
  const hosted = subfleets.filter(({context}) => hostsControlPlanes(context.scenario));
  const broken = hosted.flatMap((one) => afar(one));
  return broken.length > 0 && createNotice(catalog, "hosted-from-afar", namesOf(broken));
}

function numberNotUsed({management, scenario}: Planned, {context: {catalog}}: FleetSizing) {
  const {clusters, managementClusters: wanted} = scenario;
  const planned = numberOf(management.clusters);
  if (wanted === "auto" || wanted === planned) return undefined;
  const hasOne = planned === 1 && (management.layout === "single" || management.layout === "sharded");
  const reason = hasOne
    ? "layout"
    : (management.environments?.length ?? 1) > 1 && planned < Math.max(clusters, wanted)
      ? "environments"
      : "fleet";
  return createNotice(catalog, `management-clusters-not-used/${reason}`, {wanted, clusters, planned});
}

function whySeveral({management, scenario, tier}: Planned, {subfleets, context: {catalog}}: FleetSizing) {
  const managementClusters = numberOf(management.clusters);
  if (managementClusters === 1)
    return scenario.layout === "multi" && scenario.clusters > 1 && createNotice(catalog, "several-not-needed");
  if (scenario.layout !== "auto" || management.raised || managementClusters === subfleets.length) return undefined;
  const isKept = hasResidencyElsewhere(scenario);
  if (scenario.managementClusters !== "auto")
    return (
      !isKept &&
      !isBeyondLarge(tier.id) &&
      subfleets.length < 2 &&
      createNotice(catalog, "several-as-set", {managementClusters})
    );
  if (isKept) return createNotice(catalog, "several-as-kept", {regions: scenario.residency});
  return scenario.regions.length > 1 && hostsControlPlanes(scenario) && createNotice(catalog, "several-as-hosted");
}

/** One management cluster where the answers take two. */
function tooFew(_: Planned, {subfleets, context: {catalog}}: FleetSizing) {
  const alone = subfleets.find(
    ({sized, context}) => sized.length === 1 && context.scenario.clusters > 1 && needsSecondManagementCluster(context)
  );
  if (!alone) return undefined;
  const {upgradeFirst, outageMinutes} = alone.context.scenario;
  return createNotice(catalog, upgradeFirst === "part" ? "takes-two/upgrade" : "takes-two/outage", {
    minutes: outageMinutes
  });
}

/** Numbers of clusters that the environments were given, and do not have. */
function proportions({scenario, management: {environments = []}}: Planned, {context: {catalog}}: FleetSizing) {
  const given = sum(scenario.environments, ({clusters}) => clusters);
  const isByClasses = scenario.environments.some(({classes, share, clusters}) => classes && (share ?? clusters));
  if (!isByClasses && (!given || given === scenario.clusters)) return undefined;
  const sizes = environments.map(({name, workloadClusters}) => `${numberOf(workloadClusters)} in ${name}`);
  return createNotice(catalog, `environment-sizes/${isByClasses ? "classes" : "fleet"}`, {
    given,
    clusters: scenario.clusters,
    sizes
  });
}

/** Whether sites had better pull their state from Git than be reached from a management cluster. */
export const shouldPull = ({scenario, catalog}: Pick<SizingContext, "scenario" | "catalog">) =>
  scenario.connection === "unsteady" &&
  !hostsControlPlanes(scenario) &&
  scenario.clusters >= numberOf(layoutConstant("pulling-sites", catalog).likely);

function sitesPull({scenario}: Planned, {context}: FleetSizing) {
  if (scenario.connection === "steady") return undefined;
  const id = shouldPull(context) ? "pull" : hostsControlPlanes(scenario) ? "hosted" : "few";
  return createNotice(context.catalog, `unsteady/${id}`, {clusters: scenario.clusters});
}
