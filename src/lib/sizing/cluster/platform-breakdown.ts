import {groups} from "d3-array";
import type {ComponentRow} from "../../catalog/platform-schemas.js";
import {
  type componentTopics,
  managerNames,
  operatorNames,
  type PlatformId,
  type platformGroups,
  type Role
} from "../../catalog/vocabulary.js";
import {clampedDifference, largest, product, sumValues} from "../../engine/common-formulas.js";
import type {Estimate, Range} from "../../engine/estimates.js";
import {
  defineLazyProperties,
  estimateOf,
  figure,
  fromScenario,
  fromTable,
  type Operand,
  rangeOf,
  type Value,
  withLocation
} from "../../engine/value.js";
import type {BillLineSpec} from "../../model/bill.js";
import {estimateIn} from "../../model/catalog-lookup.js";
import type {SizingContext} from "../base/context.js";
import {type AmountKey, amountBy, amountUnits, amountWords, mapResources, type Resources} from "../base/resources.js";
import type {DemandValues} from "../demand/demand.js";
import {
  type Component,
  objectsPerCluster,
  PLATFORMS,
  type Platform,
  requestOf,
  requestRange,
  resolvePlatform
} from "../demand/platform.js";
import {isSizedByMaker, makersUse, measuredUse, vendorSizes} from "../nodes/node-groups.js";
import {monitoringRequests} from "../nodes/node-sizes.js";
import {controllersAt, metricsAt} from "./limit-usage.js";
import type {SizedManagementCluster} from "./size-cluster.js";

/** What asks for the nodes of the management clusters, all together: requests or use, in cores and GiB. */
interface PlatformPart extends Readonly<Record<AmountKey, Range<Value>>> {
  readonly id: string;
  readonly name: string;
  readonly group: (typeof platformGroups)[number];
  /** What a component is for; null for what is none. */
  readonly topic: (typeof componentTopics)[number] | null;
  /** The row of the bill whose nodes carry it; null where each has its part. */
  readonly role: Role | null;
  readonly source: string;
}

export interface PlannedPlatform {
  /** Never auto. */
  readonly id: PlatformId;
  readonly name: string;
  /** What the maker asks for at least, for one management cluster. */
  readonly minimum: (Resources & {readonly source: string}) | null;
  /** Their sum lies below the nodes; the rest is headroom. */
  readonly parts: readonly PlatformPart[];
  /** How long Argo CD takes to sync all its applications, with its own client limit and with one of 200; null without it. */
  readonly syncMinutes: {readonly byDefault: Estimate<Value>; readonly tuned: Estimate<Value>} | null;
}

interface Site {
  readonly part: {readonly id: string};
  readonly demand: DemandValues;
  readonly rows: readonly Pick<BillLineSpec, "role" | "hostsEtcd" | "nodes">[];
}

export function plannedPlatform(sized: readonly SizedManagementCluster[], context: SizingContext): PlannedPlatform {
  const sites = sized.map(({part, demand, rows, context}) => ({part, demand: demand(), rows: rows(), context}));
  const platform = resolvePlatform(context);
  const known = {id: platform.row.id, name: platform.row.label};
  return defineLazyProperties(known, {
    minimum: () => minimumOf(platform, sites, context),
    parts: () => inAll(sites.map((site) => ({id: site.part.id, parts: partsOn(site, platform, site.context)}))),
    syncMinutes: () => syncOf(platform, sites, context)
  });
}

/** Of the management cluster with most applications. */
function syncOf(
  {components}: Platform,
  sites: readonly Site[],
  context: SizingContext
): PlannedPlatform["syncMinutes"] {
  const each = components.some(({row}) => row.id === "argo-cd") ? objectsPerCluster("argo-cd", context) : null;
  if (!each) return null;
  const clusters = mostOf("clusters", sites);
  const minutes = (id: string) =>
    estimateOf(figure("Sync time for all applications", "min")`
      {seconds per application}${estimateIn("rollout/constants.csv", context.catalog.rolloutConstants, id)}
      × {applications per cluster}${each} × {clusters}${clusters} / 60`);
  return {byDefault: minutes("argo-sync"), tuned: minutes("argo-sync-tuned")};
}

/** What the maker asks for at least: always, or for as many clusters and machines as the largest management cluster has. */
function minimumOf({row}: Platform, sites: readonly Site[], context: SizingContext): PlannedPlatform["minimum"] {
  const {source} = row;
  if (row.vcpu !== null) return {...mapResources((key) => fromTable(PLATFORMS, row, key)), source};
  if (row.sizedBy !== "sizes") return null;
  const size = vendorSizes(row.id, {clusters: mostOf("clusters", sites), machines: mostOf("machines", sites)}, context);
  return {...amountBy<Value>(`${row.label} vendor minimum`, product, size.nodes, size), source};
}

const mostOf = (key: "clusters" | "machines", sites: readonly Site[]) =>
  figure(`Max. ${key} per management cluster`, key, largest, ...sites.map(({demand}) => demand[key]));

/** Management clusters of different environments need not run the same. */
function inAll(each: readonly {readonly id: string; readonly parts: readonly PlatformPart[]}[]) {
  const [first, ...others] = each;
  if (!first || !others.length) return first?.parts ?? [];
  const all = each.flatMap(({id, parts}) => parts.map((part) => ({place: id, part})));
  return groups(all, ({part}) => `${part.group}/${part.id}/${part.name}`).map(([, alike]) => {
    const {part} = alike[0] as (typeof all)[number];
    const total = (key: AmountKey) => {
      const terms = alike.map(({place, part}) => withLocation(place, part[key]));
      return sumValues(`${part.name}: total ${amountWords[key]}`, amountUnits[key], terms);
    };
    return {...part, ...mapResources(total)};
  });
}

interface Scene extends Site {
  readonly platform: Platform;
  readonly context: SizingContext;
}

function partsOn(site: Site, platform: Platform, context: SizingContext): PlatformPart[] {
  const scene = {...site, platform, context};
  const own = [...serverParts(scene), ...clusterApiParts(scene)];
  const {demand, rows} = site;
  const role = workersIn(rows);
  return [
    ...own,
    ...makersPart(own, scene),
    ...platform.components.map((one) =>
      part({...named(one.row), group: "platform", role}, requestRange(one, demand, context))
    ),
    ...platform.onNodes.map((one) => part({...named(one.row), group: "node", role: null}, onNodes(one, scene)))
  ];
}

/** The row whose nodes carry the controllers: the control plane's where there are no others. */
const workersIn = (rows: Site["rows"]) => controllersAt(rows)?.row.role ?? "control-plane";

function serverParts(scene: Scene): PlatformPart[] {
  const group = "control-plane";
  const etcdRole = scene.rows.find(({hostsEtcd}) => hostsEtcd)?.role ?? null;
  const scheduler = {id: "scheduler", name: "Controller manager and scheduler", group, role: group} as const;
  return [
    part({id: "api-server", name: "API server", group, role: group}, apiServers(scene)),
    part({id: "etcd", name: "etcd", group, role: etcdRole}, etcdMembers(scene)),
    part(scheduler, otherServers(scene))
  ];
}

/** Cluster API's managers and their metrics; a platform that was measured has its own in what it uses. */
function clusterApiParts({demand, rows, platform, context}: Scene): PlatformPart[] {
  const role = workersIn(rows);
  const running = [
    ...demand.controllers.map((one) => ({...one, name: managerNames[one.id]})),
    ...demand.operators.map((one) => ({...one, name: operatorNames[one.id]}))
  ];
  const managers = running.map(({id, name, cores: vcpu, memoryGiB}) =>
    part({id, name, group: "cluster-api", role}, {vcpu, memoryGiB})
  );
  if (platform.row.sizedBy === "use") return managers;
  const monitoring = {group: "monitoring", role: metricsAt(rows)} as const;
  const metrics = {id: "prometheus", name: "Prometheus and kube-state-metrics", ...monitoring};
  return [...managers, part(metrics, monitoringRequests(platform, demand, context))];
}

const named = ({id, label: name, topic, source}: ComponentRow) => ({id, name, topic, source});

type What = Pick<PlatformPart, "id" | "name" | "group" | "role"> & Partial<Pick<PlatformPart, "topic" | "source">>;

function part(
  {id, name, group, topic = null, role, source = "headroom"}: What,
  amount: Resources<Operand>
): PlatformPart {
  return {id, name, group, topic, role, ...mapResources((key) => rangeOf(amount[key])), source};
}

function nodesOf(rows: Site["rows"]): Range<Value> {
  const each = rows.map(({nodes}) => nodes);
  return sumValues("Nodes", "nodes", each);
}

function apiServers({demand, rows, context}: Scene): Resources<Operand> {
  const {rule} = context;
  const servers = nodesOf(rows.filter(isServer));
  const requests = figure("Total API server CPU requests", "cores", product, servers, rule("api-server-request"));
  return {
    vcpu: figure("Total API server CPU", "cores", largest, requests, demand.apiServerCores),
    memoryGiB: figure("Total API server memory", "GiB")`
      ({replicas}${servers} × {memory per replica}${demand.apiServerMemoryGB}) GB in GiB`
  };
}

const isServer = ({role}: Site["rows"][number]) => role === "control-plane";

const onAll = (name: string, nodes: Operand, each: Resources<Operand>) => amountBy(name, product, nodes, each);

function etcdMembers({demand, rows, context}: Scene): Resources<Operand> {
  const each: Resources<Operand> = {vcpu: context.rule("etcd-request"), memoryGiB: demand.etcdMemoryGiB};
  const members = rows.filter(({hostsEtcd}) => hostsEtcd);
  return onAll("All etcd members", nodesOf(members), each);
}

/** Controller manager and scheduler, whose memory nobody asks for. */
function otherServers({rows, context}: Scene): Resources<Operand> {
  const each = {
    vcpu: context.rule("control-plane-request"),
    memoryGiB: fromScenario("platform", "Memory request (none set)", "GiB", 0)
  };
  return onAll("Controller managers and schedulers", nodesOf(rows.filter(isServer)), each);
}

function onNodes(one: Component, {demand, rows, context}: Scene): Resources<Operand> {
  const own = rows.filter(({role}) => role !== "hosted-control-planes");
  return onAll(`${one.row.label} on all nodes`, nodesOf(own), requestOf(one, demand, context));
}

/** What the maker's figure, or the measured use, leaves beside the parts on the same nodes, which it contains. */
function makersPart(others: readonly PlatformPart[], {demand, platform, context}: Scene): PlatformPart[] {
  const {row} = platform;
  if (row.sizedBy !== "sizes" && row.sizedBy !== "use") return [];
  const isMeasured = row.sizedBy === "use";
  const role = isMeasured || isSizedByMaker(platform, "control-plane", context) ? "control-plane" : "platform";
  const isInside = ({group}: PlatformPart) => (group === "control-plane") === (role === "control-plane");
  const all = isMeasured ? measuredUse(row.id, demand, context) : makersUse(row.id, demand, context);
  const inside = others.filter(isInside);
  const left = mapResources((key) => {
    const [label, unit] = [`${row.label}: ${amountWords[key]}`, amountUnits[key]];
    const values = inside.map((one) => one[key].plan);
    const known = sumValues(`${label} already listed for other components`, unit, values);
    return figure(label, unit, clampedDifference, all[key], known);
  });
  const {id, label: name, source} = row;
  return [part({id, name, group: "platform", topic: null, role, source}, left)];
}
