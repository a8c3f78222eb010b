import {greatest, least, sum} from "d3-array";
import type {Query} from "../../catalog/operations-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {minorOf} from "../../catalog/versions.js";
import {factsOf, measurableFigures, type PlatformId} from "../../catalog/vocabulary.js";
import {ruleRow} from "../../model/catalog-lookup.js";
import {largestClusterDemand, plan} from "../../plan/plan.js";
import {capiVersions, fields, type Scenario, type ScenarioInput} from "../../scenario/fields.js";
import {scenarioProblem} from "../../scenario/scenario.js";
import type {OwnNodes} from "../../sizing/nodes/existing-nodes.js";
import {findProviderTypes, withMachinePools} from "./detect-fleet.js";
import {measuredValues} from "./limits.js";
import {type Answers, answersFrom} from "./prometheus.js";
import {asInputs} from "./verdict.js";

export type OwnManager = OwnCluster["managers"][number];

/** What headroom-cluster.sh told of a management cluster at one time: a look at it. */
export type OwnCluster = ReturnType<typeof readCluster>;

const again = "Run headroom-cluster.sh again";
export const GIB = 2 ** 30;
const LAST_SECOND = Date.UTC(2200, 0) / 1000;

/** The values that a line has at least behind its first word: numbers (#) and words (w). */
const shapes = new Map(
  Object.entries({
    ...{taken: "#", fingerprint: "w", kubernetes: "w", group: "w", unread: "w", etcd: "", manager: "ww#"},
    ...{nodes: "#w###", "node-use": "##", "manager-use": "w##", "control-planes": "##", pools: "##"},
    ...{objects: "w#", bytes: "w#", database: "#", "api-server": "######"}
  })
);

/** @throws Error with one line of what is wrong with the file and what to do instead */
export function readCluster(text: string) {
  const lines = text
    .replace(/^\ufeff/, "")
    .trim()
    .split(/\s*\n\s*/);
  if (lines[0] !== "headroom-cluster 1")
    throw new Error(
      `not a snapshot from headroom-cluster.sh: expected "headroom-cluster 1" on line 1, got ${JSON.stringify((lines[0] ?? "").slice(0, 40))}`
    );
  const [, told] = /^end (\d+)$/.exec(lines.at(-1) ?? "") ?? [];
  if (told === undefined) throw new Error(`the snapshot is truncated after line ${lines.length}. ${again}`);
  if (Number(told) !== lines.length - 1)
    throw new Error(`the snapshot should have ${told} lines, but has ${lines.length - 1}. ${again}`);
  const rows = lines.slice(1, -1).map((line) => line.split(/\s+/));
  rows.forEach(check);
  const of = (name: string) => rows.flatMap(([first, ...rest]) => (first === name ? [rest] : []));
  const objects = countsOf(of("objects"));
  if (!objects.has("clusters.cluster.x-k8s.io"))
    throw new Error(
      objects.size
        ? "the snapshot is from a cluster without Cluster API. Run headroom-cluster.sh against the management cluster"
        : "the snapshot has no object counts. Run headroom-cluster.sh as a user who can read API server metrics or Cluster API objects"
    );
  const etcd = least(of("etcd").map(flagsIn), (flags) => quotaOf({etcd: flags}));
  const seconds = Number(of("taken")[0]?.[0] ?? of("api-server")[0]?.[1]);
  const unknown = of("objects").flatMap(([type = "", count]) => (Number(count) < 0 ? type : []));
  return {
    /** When it was read, as an ISO time; "" where the file does not tell. */
    taken: seconds > 0 && seconds < LAST_SECOND ? new Date(1000 * seconds).toISOString() : "",
    fingerprint: of("fingerprint")[0]?.[0],
    objects,
    pools: {count: objects.get(`machinepools.${CORE}`) ?? 0, replicas: sumReplicas(of("pools"))},
    controlPlaneMachines: sumReplicas(of("control-planes")),
    databaseBytes: of("database").map(([bytes]) => Number(bytes))[0],
    kubernetes: of("kubernetes")[0]?.[0],
    nodes: of("nodes").map(nodesIn),
    /** `provider` is as Cluster API labels it: cluster-api, control-plane-kubeadm, infrastructure-aws. */
    managers: of("manager").map(([provider = "", version = "", copies, ...flags]) => ({
      provider,
      version: version.replace(/^(?=\d)/, "v"),
      copies: Number(copies),
      flags: flagsIn(flags)
    })),
    /** Flags of the member of etcd with the smallest quota; undefined where the control plane is managed and shows none. */
    etcd,
    platform: platformOf(of("group").flat()),
    /** Display names of the data that the script could not read, and of the types that the API server could not count. */
    unread: [...new Set([...of("unread").flat(), ...unknown])].map(describeUnread),
    /** What it says to the queries that a plan is held against. */
    answers: answersOf(objects, of, quotaOf({etcd}))
  };
}

/** Display names of the parts that a snapshot can list as `unread`. headroom-cluster.sh prints the same names. */
const unreadNames: ReadonlyMap<string, string> = new Map([
  ["fingerprint", "cluster fingerprint"],
  ["version", "Kubernetes version"],
  ["platforms", "installed platforms"],
  ["nodes", "node sizes"],
  ["use", "resource usage from metrics-server"],
  ["managers", "controller Deployments"],
  ["etcd", "etcd flags"],
  ["control_planes", "KubeadmControlPlane replicas"],
  ["pools", "MachinePool replicas"],
  ["metrics", "API server metrics"],
  ["count", "Cluster API object counts"],
  ["other", "third-party custom resource counts"]
]);

/** Returns the display name of an `unread` entry, which is either a part of the script or a resource type. */
function describeUnread(part: string): string {
  return unreadNames.get(part) ?? `object count for ${part}`;
}

function check([name = "", ...values]: readonly string[], index: number): void {
  const [shape, line] = [shapes.get(name), `line ${index + 2}`];
  if (shape === undefined)
    throw new Error(`${line} starts with the unknown keyword ${JSON.stringify(name.slice(0, 40))}. ${again}`);
  if (values.length < shape.length) throw new Error(`${line} (${name}) has too few values. ${again}`);
  const wrong = values.find((value, place) => shape[place] === "#" && !QUANTITY.test(value));
  if (wrong !== undefined)
    throw new Error(`${line} (${name}) has ${JSON.stringify(wrong.slice(0, 40))} instead of a number. ${again}`);
}

/** A number as Kubernetes and Prometheus write it: 8, 7910m, 32780988Ki, 1.7e+09; -1 where an API server could not count. */
const QUANTITY = /^(-1|\d+(?:\.\d+)?(?:e[+-]?\d+)?)([num]|[KMGT]i?)?$/;
const powers = ["n", "u", "m", "", "K", "M", "G", "T"];

function quantity(text = ""): number {
  const [, number, unit = ""] = QUANTITY.exec(text) ?? [];
  return Number(number) * (unit.endsWith("i") ? 1024 : 1000) ** (powers.indexOf(unit.charAt(0)) - powers.indexOf(""));
}

function nodesIn([count, role, cpu, memory, storage]: readonly string[]): OwnNodes {
  return {
    nodes: Number(count),
    role: role === "control-plane" ? role : "worker",
    vcpu: quantity(cpu),
    memoryGiB: quantity(memory) / GIB,
    storageGB: quantity(storage) / 1e9
  };
}

function flagsIn(words: readonly string[]): ReadonlyMap<string, string> {
  return new Map(words.map((word) => [word.split("=")[0] ?? "", word.split("=")[1] ?? "true"]));
}

/** Platforms by a group of types that no other has, those that bring others along first. */
const platforms: Readonly<Record<string, PlatformId>> = {
  "kommander.mesosphere.io": "nkp",
  "management.cattle.io": "rancher",
  "cluster.open-cluster-management.io": "acm",
  "cluster.spectrocloud.com": "palette",
  "argoproj.io": "argo-cd",
  "kustomize.toolkit.fluxcd.io": "flux"
};

function platformOf(groups: readonly string[]): PlatformId | undefined {
  const found = Object.keys(platforms).find((group) => groups.includes(group));
  return found ? platforms[found] : groups.includes("read") ? "cluster-api" : undefined;
}

export const CORE = "cluster.x-k8s.io";
/** Groups with a dot are of definitions, but for Kubernetes' own. */
const isCustom = (type: string) => type.startsWith("unnamed ") || (/[.].*[.]/.test(type) && !/[.]k8s[.]io$/.test(type));

/** Counts by type; those of types that somebody else defined have no names, so each stands for itself. */
function countsOf(rows: readonly (readonly string[])[]): ReadonlyMap<string, number> {
  const counted = rows.filter(([, count]) => Number(count) >= 0);
  return new Map(
    counted.map(([type = "", count], at) => [type === "other" ? `unnamed type ${at + 1}` : type, Number(count)])
  );
}

type RowsOf = (name: string) => readonly (readonly string[])[];

/** The file's figures as answers to the queries that ask a Prometheus for the same. */
function answersOf(objects: ReadonlyMap<string, number>, of: RowsOf, quota: number | undefined): Answers {
  const ofCapi = sum(objects, ([type, count]) => (type.endsWith(CORE) ? count : 0));
  const custom = [...objects].filter(([type]) => isCustom(type));
  const largest = greatest(custom, ([, count]) => count);
  const controllers = of("manager").map(([label = ""]) => label);
  const [first, later] = of("api-server").map((values) => values.map(Number));
  const servers = sum(of("nodes"), ([count, role]) => (role === "control-plane" ? Number(count) : 0));
  const database = of("database").map(([bytes]) => Number(bytes))[0];
  const rates = first && later && ratesOf(first, later);
  return answersFrom({
    clusters: objects.get(`clusters.${CORE}`),
    machines: objects.get(`machines.${CORE}`),
    "machine-deployments": objects.get(`machinedeployments.${CORE}`),
    "control-plane-machines": sumReplicas(of("control-planes")) ?? 0,
    "capi-resources": ofCapi,
    objects: objects.has("secrets") ? ofCapi + (objects.get("secrets") ?? 0) : undefined,
    "custom-resources": sum(custom, ([, count]) => count),
    "largest-type": largest && [largest],
    namespaces: objects.get("namespaces"),
    provider: findProviderTypes(objects, controllers),
    "etcd-size": database,
    "etcd-quota": quota,
    "etcd-quota-share": quota && database ? database / quota : undefined,
    "api-memory": first?.[2],
    "api-cpu": rates && servers ? rates.cores * servers : undefined,
    "api-calls": rates && servers ? rates.calls * servers : undefined,
    "api-rejected": rates?.rejected,
    "controller-memory": useOf(of("manager-use"), 2),
    "controller-cpu": useOf(of("manager-use"), 1)
  });
}

/** Sums rows of the form "count replicas". Returns `undefined` if there are no rows. */
function sumReplicas(rows: readonly (readonly string[])[]): number | undefined {
  return rows.length ? sum(rows, ([count, replicas]) => Number(count) * Number(replicas)) : undefined;
}

const useOf = (rows: readonly (readonly string[])[], column: number) =>
  rows.length ? sum(rows, (values) => quantity(values[column])) : undefined;

/** What an API server did in each second between two readings. With several of them each is taken to do the same. */
function ratesOf(first: readonly number[], later: readonly number[]) {
  const [, seconds = 0, , cores = 0, calls = 0, rejected = 0] = later.map(
    (value, index) => value - (first[index] ?? 0)
  );
  return seconds > 0 ? {cores: cores / seconds, calls: calls / seconds, rejected: rejected / seconds} : undefined;
}

export function fleetOf(answers: readonly Answers[], queries: readonly Query[], catalog: Catalog): ScenarioInput {
  return asInputs(measuredValues(queries, answers), plan({}, catalog), {});
}

/** Adds the MachinePools of a snapshot, if there is one, to a measured fleet. */
export function withSnapshotPools(fleet: ScenarioInput, snapshot: OwnCluster | undefined): ScenarioInput {
  return snapshot ? withMachinePools(fleet, snapshot) : fleet;
}

/**
 * The scenario that a cluster is: its fleet, versions and platform, and how much more or less than by the model it takes of
 * what it tells of itself.
 */
export function scenarioOf(own: OwnCluster, queries: readonly Query[], catalog: Catalog): ScenarioInput {
  const values = measuredValues(queries, [own.answers]);
  const input = withMachinePools(fleetOf([own.answers], queries, catalog), own);
  const quota = quotaOf(own);
  const ownNodes = {
    ...nodeFigures(own.nodes, catalog),
    ...(quota && {etcdQuotaGiB: Number((quota / GIB).toFixed(2))}),
    ...(input.clusters && {workloadClusters: Math.min(input.clusters, fields.ownNodes.max)})
  };
  const found = {...input, ...softwareOf(own, input), ...(Object.keys(ownNodes).length && {ownNodes})};
  const modelled = largestClusterDemand(plan(found, catalog));
  const measured = measurableFigures.flatMap((key): [string, number][] => {
    const value = values.find(({query}) => query.figure === key)?.value;
    return value && modelled ? [[key, Number((value / modelled[key].likely).toPrecision(5))]] : [];
  });
  return measured.length ? {...found, measured: Object.fromEntries(measured)} : found;
}

/** etcd's quota in bytes, 2 GiB until somebody sets it; undefined where nobody sees its flags. */
export const quotaOf = ({etcd}: {readonly etcd: ReadonlyMap<string, string> | undefined}) =>
  etcd && (Number(etcd.get("--quota-backend-bytes")) || 2 * GIB);

/** How many nodes there are, each as large as they are on average, with the memory that they were bought with. */
export function nodeFigures(nodes: readonly OwnNodes[], catalog: Catalog): Scenario["ownNodes"] {
  const kept = ruleRow(catalog, "memory-kept").value / 100;
  const names = {"control-plane": "controlPlane", worker: "worker"} as const;
  const figures = Object.entries(names).flatMap(([role, name]): [string, number][] => {
    const own = nodes.filter((size) => size.role === role);
    const count = sum(own, (size) => size.nodes);
    const each = (of: (size: OwnNodes) => number) => Math.round(sum(own, (size) => size.nodes * of(size)) / count);
    if (!count) return [];
    return [
      [`${name}s`, count],
      [`${name}Vcpu`, each(({vcpu}) => vcpu)],
      [`${name}GiB`, each(({memoryGiB}) => soldMemory(memoryGiB, kept))]
    ];
  });
  return Object.fromEntries(figures);
}

/** Machines come in round sizes: the roundest one of which no more is missing than is kept. 31.3 GiB are 32, and 23.2 are 24. */
function soldMemory(reported: number, kept: number): number {
  const most = reported / (1 - kept);
  let step = 2 ** Math.floor(Math.log2(most));
  while (Math.ceil(reported / step) * step > most) step /= 2;
  return Math.ceil(reported / step) * step || 0; // a file may say 0
}

function softwareOf({managers, platform}: OwnCluster, input: ScenarioInput): ScenarioInput {
  const isRun = (label: RegExp) => (minor: string) =>
    managers.some(({provider, version}) => label.test(provider) && minorOf(version) === minor);
  const capiVersion = capiVersions.find(isRun(/^cluster-api$/));
  const providerVersion = factsOf(input.provider ?? fields.provider.default).versions.find(isRun(/^infrastructure-/));
  const found = {...(platform && {platform}), ...(capiVersion && {capiVersion})};
  const whole = {...found, ...(providerVersion && {providerVersion})};
  return scenarioProblem({...input, ...whole}) ? found : whole;
}
