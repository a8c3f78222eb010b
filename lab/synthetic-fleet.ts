// Makes up what a fleet stores in etcd and shows to Prometheus: for etcd-load.ts and prometheus-load.ts.

import {randomInt, randomLcg, range} from "d3";
import type {ObjectKind, SeriesRow} from "../src/lib/catalog/demand-schemas.js";
import type {perUnits} from "../src/lib/catalog/vocabulary.js";

type Unit = (typeof perUnits)[number];

/** What a cluster of the synthetic fleet consists of: 20 machines, three of them control plane, in one MachineDeployment. */
export const perCluster: Readonly<Record<Unit, number>> = {
  cluster: 1,
  machineDeployment: 1,
  controlPlaneMachine: 3,
  worker: 17,
  machinePool: 0,
  managedPool: 0,
  poolMachine: 0
};

/** One owner of rows of a table in one cluster: the third worker of cluster 7, say. Both are counted from 0. */
interface Member {
  readonly cluster: number;
  readonly index: number;
}

/** The rows of a table for one cluster, each as often as its owner occurs there. */
export function rowsOfCluster<T extends {per: Unit}>(rows: readonly T[], cluster: number): (Member & {row: T})[] {
  return rows.flatMap((row) => range(perCluster[row.per]).map((index) => ({cluster, index, row})));
}

/** As many whole clusters as come nearest to a target, at least one. */
export function clustersFor(target: number, eachCluster: number): number {
  return Math.max(1, Math.round(target / eachCluster));
}

/** The name of a cluster, which is that of its namespace as well. */
function clusterName(cluster: number): string {
  return `fleet-${String(cluster).padStart(5, "0")}`;
}

/** A name as Cluster API composes it; control plane machines and workers of one index differ by the suffix. */
export function memberName({cluster, index}: Member, per: Unit): string {
  const name = clusterName(cluster);
  if (per === "cluster") return name;
  const suffix = ((cluster * 64 + index + 1) * 2_654_435_761).toString(36).slice(-5);
  if (per === "machineDeployment") return `${name}-md-${index}`;
  return per === "worker" ? `${name}-md-0-x7k2p-${suffix}` : `${name}-cp-${suffix}`;
}

/** A custom resource to store; `bytes` is the size of its value. */
export interface CustomResource {
  readonly cluster: number;
  readonly type: string;
  readonly name: string;
  readonly key: string;
  readonly bytes: number;
}

/** The custom resources of a fleet, cluster by cluster; Secrets and other built-in types are left out. */
export function customResources(kinds: readonly ObjectKind[], clusters: number): CustomResource[] {
  const stored = kinds.filter(({customResource}) => customResource);
  return range(clusters).flatMap((cluster) =>
    rowsOfCluster(stored, cluster).flatMap(({index, row: {type, per, count, bytes}}) =>
      range(count).map((copy) => {
        const name = `${memberName({cluster, index}, per)}${copy ? `-${copy}` : ""}`;
        const key = `/registry/cluster.x-k8s.io/${type.toLowerCase()}s/${clusterName(cluster)}/${name}`;
        return {cluster, type, name, key, bytes};
      })
    )
  );
}

/** Gives a text of so many characters, another one at every call. */
export type RandomText = (length: number) => string;

const POOL = 1 << 20;
const letters = "abcdefghijklmnopqrstuvwxyz0123456789-.:/ ABCDEFGHIJKLMNOPQRSTUV";

/** Texts cut from a pool of 1 MiB that does not repeat; the same seed gives the same texts. */
export function randomText(seed: number): RandomText {
  const random = randomLcg(seed);
  const letter = randomInt.source(random)(letters.length);
  const pool = Array.from({length: POOL}, () => letters[letter()]).join("");
  return (length) => {
    const start = Math.floor(random() * (POOL - length));
    return pool.slice(start, start + length);
  };
}

/** The value of a custom resource: JSON of exactly its size, with a text that does not repeat. */
export function resourceJson({type, name, cluster, bytes}: CustomResource, text: RandomText): string {
  const json = (message: string) =>
    `{"kind":"${type}","metadata":{"name":"${name}","namespace":"${clusterName(cluster)}"},"status":{"message":"${message}"}}`;
  return json(text(bytes - json("").length));
}

/** A page in the text format of Prometheus. `flips` are the places of the 0 or 1 of each series of a condition. */
export interface SeriesPage {
  readonly body: Buffer;
  readonly series: number;
  readonly flips: Uint32Array;
}

/** The page of kube-state-metrics for the Cluster API objects of so many clusters. */
export function seriesPage(rows: readonly SeriesRow[], clusters: number): SeriesPage {
  const parts: Buffer[] = [];
  const flips: number[] = [];
  let series = 0;
  let length = 0;
  for (let cluster = 0; cluster < clusters; cluster++) {
    const lines = rowsOfCluster(rows, cluster).flatMap(({index, row}) => seriesLines(row, {cluster, index}));
    series += lines.length;
    parts.push(Buffer.from(`${lines.join("\n")}\n`, "latin1"));
    for (const line of lines) {
      length += line.length + 1;
      if (line.includes("_status_condition{")) flips.push(length - 2);
    }
  }
  return {body: Buffer.concat(parts), series, flips: Uint32Array.from(flips)};
}

/**
 * The series of one object: for each condition three statuses and the time of the last transition, one with what the
 * object is made of, and single numbers. The names of these matter to no figure.
 */
function seriesLines({id, type, per, series, conditions}: SeriesRow, member: Member): string[] {
  const [name, namespace] = [memberName(member, per), clusterName(member.cluster)];
  const kind = `customresource_group="cluster.x-k8s.io",customresource_kind="${type}",customresource_version="v1beta2"`;
  const common = `${kind},cluster_name="${namespace}",name="${name}",namespace="${namespace}",uid="${uidOf(`${id}/${name}`)}"`;
  const line = (metric: string, value: number, labels = "") =>
    `capi_${type.toLowerCase()}_${metric}{${common}${labels}} ${value}`;
  const ofConditions = range(conditions).flatMap((condition) => [
    ...["True", "False", "Unknown"].map((status) =>
      line("status_condition", Number(status === "True"), `,status="${status}",type="ConditionNumber${condition}"`)
    ),
    line("status_condition_last_transition_time", 1_790_000_000, `,status="True",type="ConditionNumber${condition}"`)
  ]);
  const info = `,os_image="Rocky Linux 9.6 (Blue Onyx)",provider_id="nutanix://${uidOf(name)}",version="v1.34.1"`;
  const single = range(1, series - ofConditions.length).map((number) => line(`status_number_${number}`, 1));
  return [...ofConditions, line("info", 1, info), ...single];
}

/** A text in the form of an UID that depends on nothing but the name (FNV-1a, four times over). */
function uidOf(name: string): string {
  const words = [1, 2, 3, 4].map((seed) => {
    let hash = 2_166_136_261 ^ seed;
    for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 16_777_619);
    return (hash >>> 0).toString(16).padStart(8, "0");
  });
  return words.join("").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Turns the values of a share of all series, drawn from those of conditions, from 0 to 1 and back, in the page itself. */
export function changeValues({body, series, flips}: SeriesPage, share: number, random = randomLcg()): void {
  const pick = randomInt.source(random)(flips.length);
  for (let changed = 0; changed < series * share; changed++) {
    const place = flips[pick()] ?? 0;
    body.writeUInt8(body.readUInt8(place) ^ 1, place);
  }
}
