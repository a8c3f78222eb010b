// Generates the etcd objects and Prometheus series of a synthetic fleet, for load tests without real controllers.

import {randomInt, randomLcg, range} from "d3";
import type {EtcdFootprintRow, PrometheusSeriesPerObjectRow} from "../src/lib/inputs/catalog/demand-schemas.js";
import type {scalingUnitIds} from "../src/lib/inputs/catalog/vocabulary.js";

type Unit = (typeof scalingUnitIds)[number];

/** Each synthetic cluster has 20 machines: 3 control plane machines and 17 workers in one MachineDeployment. */
export const syntheticClusterCounts: Readonly<Record<Unit, number>> = {
  cluster: 1,
  machineDeployment: 1,
  controlPlaneMachine: 3,
  worker: 17,
  machinePool: 0,
  managedPool: 0,
  poolMachine: 0
};

/** A member identifies what an object belongs to, such as the third worker of cluster 7. Both numbers start at 0. */
interface Member {
  readonly cluster: number;
  readonly index: number;
}

/** Repeats each table row once for every unit that it applies to in one cluster, such as once per worker. */
export function expandRowsForCluster<T extends {per: Unit}>(
  rows: readonly T[],
  cluster: number
): (Member & {row: T})[] {
  return rows.flatMap((row) => range(syntheticClusterCounts[row.per]).map((index) => ({cluster, index, row})));
}

/** Returns the number of clusters whose objects or series come closest to a target count. The minimum is 1. */
export function countClustersForTarget(target: number, countPerCluster: number): number {
  return Math.max(1, Math.round(target / countPerCluster));
}

/** Returns the name of a cluster, which is also the name of its namespace. */
function clusterName(cluster: number): string {
  return `fleet-${String(cluster).padStart(5, "0")}`;
}

/** Generates an object name in the style of Cluster API, such as "fleet-00007-md-0-x7k2p-abcde" for a worker. */
export function generateObjectName({cluster, index}: Member, per: Unit): string {
  const name = clusterName(cluster);
  if (per === "cluster") return name;
  const suffix = ((cluster * 64 + index + 1) * 2_654_435_761).toString(36).slice(-5);
  if (per === "machineDeployment") return `${name}-md-${index}`;
  return per === "worker" ? `${name}-md-0-x7k2p-${suffix}` : `${name}-cp-${suffix}`;
}

/** A synthetic custom resource has an etcd key, and the size in `bytes` that its value must have. */
export interface SyntheticCustomResource {
  readonly cluster: number;
  readonly type: string;
  readonly name: string;
  readonly key: string;
  readonly bytes: number;
}

/** Lists the custom resources of a synthetic fleet by cluster. Secrets and other built-in kinds are excluded. */
export function generateCustomResources(
  kinds: readonly EtcdFootprintRow[],
  clusters: number
): SyntheticCustomResource[] {
  const stored = kinds.filter(({customResource}) => customResource);
  return range(clusters).flatMap((cluster) =>
    expandRowsForCluster(stored, cluster).flatMap(({index, row: {type, per, count, bytes}}) =>
      range(count).map((copy) => {
        const name = `${generateObjectName({cluster, index}, per)}${copy ? `-${copy}` : ""}`;
        const key = `/registry/cluster.x-k8s.io/${type.toLowerCase()}s/${clusterName(cluster)}/${name}`;
        return {cluster, type, name, key, bytes};
      })
    )
  );
}

/** Returns a different random string of the given length on each call. */
export type RandomTextGenerator = (length: number) => string;

const POOL_SIZE = 1 << 20;
const letters = "abcdefghijklmnopqrstuvwxyz0123456789-.:/ ABCDEFGHIJKLMNOPQRSTUV";

/** Creates a generator of strings that are cut from a random 1 MiB pool. The same seed gives the same strings. */
export function createRandomTextGenerator(seed: number): RandomTextGenerator {
  const random = randomLcg(seed);
  const letter = randomInt.source(random)(letters.length);
  const pool = Array.from({length: POOL_SIZE}, () => letters[letter()]).join("");
  return (length) => {
    const start = Math.floor(random() * (POOL_SIZE - length));
    return pool.slice(start, start + length);
  };
}

/** Returns the JSON value of a custom resource, padded with random text to exactly its size. */
export function generateResourceJson(
  {type, name, cluster, bytes}: SyntheticCustomResource,
  text: RandomTextGenerator
): string {
  const json = (message: string) =>
    `{"kind":"${type}","metadata":{"name":"${name}","namespace":"${clusterName(cluster)}"},"status":{"message":"${message}"}}`;
  return json(text(bytes - json("").length));
}

/** A metrics page is in the Prometheus text format. `flips` holds the byte offset of each condition's 0 or 1 value. */
export interface SyntheticMetricsPage {
  readonly body: Buffer;
  readonly series: number;
  readonly flips: Uint32Array;
}

/** Generates the kube-state-metrics page for the Cluster API objects of the given number of clusters. */
export function generateMetricsPage(
  rows: readonly PrometheusSeriesPerObjectRow[],
  clusters: number
): SyntheticMetricsPage {
  const chunks: Buffer[] = [];
  const flips: number[] = [];
  let series = 0;
  let length = 0;
  for (let cluster = 0; cluster < clusters; cluster++) {
    const lines = expandRowsForCluster(rows, cluster).flatMap(({index, row}) => seriesLines(row, {cluster, index}));
    series += lines.length;
    chunks.push(Buffer.from(`${lines.join("\n")}\n`, "latin1"));
    for (const line of lines) {
      length += line.length + 1;
      if (line.includes("_status_condition{")) flips.push(length - 2);
    }
  }
  return {body: Buffer.concat(chunks), series, flips: Uint32Array.from(flips)};
}

/**
 * Generates the series of one object: three statuses and a transition time per condition, one info series, and plain
 * gauges for the remainder. The metric names do not affect the measurements.
 */
function seriesLines({id, type, per, series, conditions}: PrometheusSeriesPerObjectRow, member: Member): string[] {
  const name = generateObjectName(member, per);
  const namespace = clusterName(member.cluster);
  const kind = `customresource_group="cluster.x-k8s.io",customresource_kind="${type}",customresource_version="v1beta2"`;
  const common = `${kind},cluster_name="${namespace}",name="${name}",namespace="${namespace}",uid="${deriveUid(`${id}/${name}`)}"`;
  const line = (metric: string, value: number, labels = "") =>
    `capi_${type.toLowerCase()}_${metric}{${common}${labels}} ${value}`;

  const conditionLines = range(conditions).flatMap((condition) => [
    ...["True", "False", "Unknown"].map((status) =>
      line("status_condition", Number(status === "True"), `,status="${status}",type="ConditionNumber${condition}"`)
    ),
    line("status_condition_last_transition_time", 1_790_000_000, `,status="True",type="ConditionNumber${condition}"`)
  ]);
  const info = `,os_image="Rocky Linux 9.6 (Blue Onyx)",provider_id="nutanix://${deriveUid(name)}",version="v1.34.1"`;
  const gaugeLines = range(1, series - conditionLines.length).map((number) => line(`status_number_${number}`, 1));
  return [...conditionLines, line("info", 1, info), ...gaugeLines];
}

/** Derives a deterministic UID from a name, using four FNV-1a hashes. */
function deriveUid(name: string): string {
  const hashes = [1, 2, 3, 4].map((seed) => {
    let hash = 2_166_136_261 ^ seed;
    for (let i = 0; i < name.length; i++) hash = Math.imul(hash ^ name.charCodeAt(i), 16_777_619);
    return (hash >>> 0).toString(16).padStart(8, "0");
  });
  return hashes.join("").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Flips randomly chosen condition values between 0 and 1 in place. `share` is a fraction of all series on the page. */
export function flipConditionValues(
  {body, series, flips}: SyntheticMetricsPage,
  share: number,
  random = randomLcg()
): void {
  const pick = randomInt.source(random)(flips.length);
  for (let changed = 0; changed < series * share; changed++) {
    const offset = flips[pick()] ?? 0;
    body.writeUInt8(body.readUInt8(offset) ^ 1, offset);
  }
}
