import {range} from "d3-array";
import {configRule} from "../../catalog/flags.js";
import type {Catalog, ConfigTables, Operations} from "../../catalog/tables.js";
import type {CapiComponent} from "../../catalog/vocabulary.js";
import {evaluateAsNumbers} from "../../engine/value.js";
import {allManaged, largestClusterDemand, type Plan} from "../../plan/plan.js";
import {kindsOf, limitRowOf} from "../../sizing/base/context.js";
import {fullestType} from "../../sizing/cluster/limit-usage.js";
import {platformIdOf} from "../../sizing/demand/platform.js";

export interface ConfigContext {
  readonly plan: Plan;
  readonly catalog: Catalog;
  readonly tables: ConfigTables;
  readonly versions: ConfigVersions;
  /** What every object of data/manifests gets beside its own labels. */
  readonly labels?: Readonly<Record<string, string>>;
  /** The user's addresses by their variable in values.sh. Manifests get placeholders for a variable that is absent. */
  readonly addresses?: ReadonlyMap<string, readonly string[]>;
}

/** The versions that configuration is generated for, minors or patches; a provider without known versions has "". */
export interface ConfigVersions {
  readonly capi: string;
  readonly provider: string;
  readonly etcd: string;
  readonly kubernetes: string;
  /** Whose version `provider` is; any provider's where it is not given. */
  readonly infrastructure?: CapiComponent;
  /** The Bare Metal Operator beside CAPM3. */
  readonly bmo?: string;
  /** The newest that the catalogue has, unless given. */
  readonly thanos?: string;
  readonly stateMetrics?: string;
}

export interface FleetContext extends ConfigContext {
  readonly operations: Pick<Operations, "alerts" | "queries">;
  /** What a fleet that grows asks one to do, and when. */
  readonly actions?: readonly string[];
}

export const platformSetupOf = ({plan, tables}: Pick<ConfigContext, "plan" | "tables">) =>
  tables.platformSetups.find(({id}) => id === platformIdOf(plan.scenario));

/** Of a platform that comes with Cluster API and makes the management cluster itself: what it brings is left to it. */
export const installerOf = (context: Pick<ConfigContext, "plan" | "tables">) => platformSetupOf(context)?.installer;

export const managementLines = ({plan}: Pick<ConfigContext, "plan">) =>
  plan.bill.filter((line) => line.managementCluster === plan.ladder.largestManagementCluster && line.nodes.plan > 0);

export function largestDemand({plan}: Pick<ConfigContext, "plan">) {
  const {largestManagementCluster: id} = plan.ladder;
  const demand = largestClusterDemand(plan);
  if (!demand) throw new Error(`the plan has no management cluster ${id}`);
  return demand;
}

/** A fleet that is far from what tuned managers and the alerts on scale are for. */
export const isSmall = (context: Pick<ConfigContext, "plan" | "tables">) =>
  context.plan.scenario.machines <= configRule(context, "small-fleet") && !context.plan.scenario.centraliseMetrics;

const CLUSTERS = "fleet-clusters";

/** That of an installer, one for each shard, or as many as keep the objects of a type below what Kubernetes advises for a namespace. */
export function clusterNamespaces(context: Pick<ConfigContext, "plan" | "catalog" | "tables">): string[] {
  const shards = shardNumbers(context).map(shardNamespace);
  const installer = installerOf(context);
  if (installer) return [installer.namespace, ...shards];
  if (shards.length) return shards;
  const count = namespacesFor(context);
  return count > 1 ? range(1, count + 1).map((number) => `${CLUSTERS}-${number}`) : [CLUSTERS];
}

/** From 1 on; none where one instance of each manager does all. */
export const shardNumbers = ({plan}: Pick<ConfigContext, "plan">) =>
  plan.management.shards > 1 ? range(1, plan.management.shards + 1) : [];

function namespacesFor({plan, catalog}: Pick<ConfigContext, "plan" | "catalog">): number {
  const load = largestDemand({plan});
  const most = {
    count: limitRowOf("objects-per-namespace", catalog).value,
    megabytes: limitRowOf("bytes-per-namespace", catalog).value
  };
  const {by, all} = evaluateAsNumbers(() => fullestType(load, most, kindsOf(catalog, plan.scenario.provider)));
  return Math.min(load.clusters, Math.ceil(all / most[by])); // a cluster is in one of them
}

export const shardNamespace = (shard: number) => `capi-shard-${shard}`;

export const managerNamespace = (shard: number) => `${shardNamespace(shard)}-system`;

/** What the names of a shard's managers, roles and service accounts end in. */
export const nameSuffix = (shard: number) => `-shard-${shard}`;

export type Site = ReturnType<typeof sitesOf>[number];

export function sitesOf(plan: Pick<Plan, "demand">) {
  const regions = [...new Set(allManaged(plan).map(({region}) => region))];
  const named = new Map(slugs(regions).map((name, index) => [regions[index], name]));
  return allManaged(plan).map(({id, region, clusters}) => {
    const regionSlug = named.get(region) ?? slug(region);
    return {id, region, regionSlug, path: `regions/${regionSlug}/${slug(id)}`, clusters};
  });
}

/**
 * A name as Kubernetes and file systems take it: lower-case letters, digits and dashes, 40 characters at most. Letters
 * that Latin has not are written by their numbers in Unicode: 本番 is u672c-u756a.
 */
export function slug(name: string): string {
  const plain = [...name.normalize("NFC")]
    .map(plainLetter)
    .join("")
    .replace(/-+/g, "-")
    .replace(/^-/, "")
    .slice(0, 40)
    .replace(/-$/, "");
  return plain || "unnamed";
}

function plainLetter(letter: string): string {
  const plain = letter
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-");
  const isOther = plain === "-" && /(?!\p{Script=Latin})[\p{L}\p{M}\p{N}]/u.test(letter);
  return isOther ? `-u${letter.codePointAt(0)?.toString(16)}-` : plain;
}

/** Slugs in the order of the names, none of them among those that are taken; the second of two alike gets a number. */
export function slugs(names: readonly string[], reserved: readonly string[] = []): string[] {
  const taken = new Set(reserved);
  return names.map((name) => {
    const plain = slug(name);
    let unique = plain;
    for (let number = 2; taken.has(unique); number++) unique = `${plain}-${number}`;
    taken.add(unique);
    return unique;
  });
}

/** The label that tells management clusters apart, which each Prometheus gives its samples. */
export const CLUSTER_LABEL = "management_cluster";

/** A name that clusterctl or envsubst fills in: ${NAME}. */
export const variable = (name: string) => `\${${name}}`;

/** A number as it stands in a formula: six digits at most. */
export const sixDigits = (value: number) => String(Number(value.toPrecision(6)));

/** Where etcd serves its metrics and nothing else: the port of kubeadm. */
export const ETCD_METRICS_PORT = 2381;

/** The file by which the Prometheus of a management cluster reads an etcd outside of it. */
export const ETCD_METRICS = "etcd-metrics.yaml";

export function hasStackedEtcd({plan}: Pick<ConfigContext, "plan">): boolean {
  return (
    !plan.scenario.managedControlPlane && plan.bill.some(({role, hostsEtcd}) => role === "control-plane" && hostsEtcd)
  );
}

/** Whether etcd runs on machines of its own, where no monitor of pods or Services finds it. */
export const hasOwnEtcd = (context: Pick<ConfigContext, "plan">) =>
  !context.plan.scenario.managedControlPlane && !hasStackedEtcd(context);

/** A name to put an address in for each member of a management cluster's etcd, wherever they run. */
export function memberHosts({plan}: Pick<ConfigContext, "plan">, id: string): string[] {
  const line = plan.bill.find(({hostsEtcd, managementCluster}) => hostsEtcd && managementCluster === id);
  if (!line) throw new Error(`the BOM has no etcd nodes for ${id}`);
  return Array.from({length: line.nodes.plan}, (_, index) => `etcd-${index}.example.com`);
}
