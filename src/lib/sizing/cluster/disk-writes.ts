import {greatest, group} from "d3-array";
import {smallest, sumValues} from "../../engine/common-formulas.js";
import {figure, fromTable, representativeNumber, type Value} from "../../engine/value.js";
import type {BillLineSpec, BillLineValues} from "../../model/bill.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {SizingContext} from "../base/context.js";
import type {DemandValues} from "../demand/demand.js";
import {resolvePlatform} from "../demand/platform.js";
import {type TargetValues, targetValue} from "../demand/targets.js";
import {prometheusShardCount} from "../nodes/node-sizes.js";
import {controllersAt, metricsAt} from "./limit-usage.js";

const FILE = "demand/disk-writes.csv";

/** What a disk has to do at its busiest; the time of a write is its 99th percentile. */
export type DiskWrites = Pick<BillLineValues, "iops" | "writeMBps" | "latencyMs">;

export const noWrites: DiskWrites = {iops: null, latencyMs: null};

type Cell = "bytes" | "times" | "kBPerWrite" | "iopsAtLeast" | "writeMs";

function rowOf(id: string, {catalog}: SizingContext) {
  const row = rowById(catalog.diskWrites, id, FILE);
  return {row, cell: (column: Cell) => fromTable(FILE, row, column)};
}

/** What a program writes for so many samples a second, or for so many nodes. */
export function writesFor(id: string, load: Value, context: SizingContext): DiskWrites {
  const {row, cell} = rowOf(id, context);
  const writeMBps = figure(`${row.label}: peak write throughput`, "MB/s")`
    ceil({bytes per sample or node}${cell("bytes")} × {samples/s or nodes}${load}
    × {peak-to-average ratio}${cell("times")} / 10^6)`;
  const iops = figure(`${row.label}: IOPS`, "IOPS")`
    max({minimum}${cell("iopsAtLeast")}, 10 × ceil({MB/s}${writeMBps} × 100 / {kB per write}${cell("kBPerWrite")}))`;
  return {iops, writeMBps, latencyMs: cell("writeMs")};
}

/** The same of etcd, of which the targets say how many writes there are, and how fast each has to be. */
export function etcdWrites(targets: readonly TargetValues[], context: SizingContext): DiskWrites {
  const iops = targetValue(targets, "iops") ?? null;
  const latencyMs = targetValue(targets, "fsync-p99") ?? null;
  if (iops === null) return {iops, latencyMs};
  const {cell} = rowOf("etcd", context);
  const writeMBps = figure("etcd: peak write throughput", "MB/s")`
    ceil({IOPS}${iops} × {kB per write}${cell("kBPerWrite")} / 1000)`;
  return {iops, writeMBps, latencyMs};
}

function together([first = noWrites, ...others]: readonly DiskWrites[]): DiskWrites {
  if (!others.length) return first;
  const of = (key: keyof DiskWrites) => [first, ...others].flatMap((writes) => writes[key] ?? []);
  return {
    iops: sumValues("IOPS", "IOPS", of("iops")),
    writeMBps: sumValues("Peak write throughput", "MB/s", of("writeMBps")),
    latencyMs: figure("Write latency (p99)", "ms", smallest, ...of("latencyMs"))
  };
}

export function samplesPerSecond(series: Value, {input}: SizingContext): Value {
  return figure("Samples per second", "samples/s")`${series} / ${input("scrapeSeconds")}`;
}

/** What is written on the nodes of a management cluster, by row: by etcd, a Prometheus, and a store of logs. */
export function disksOf(
  rows: readonly BillLineSpec[],
  demand: DemandValues,
  targets: () => readonly TargetValues[],
  context: SizingContext
): (row: BillLineSpec) => DiskWrites {
  const platform = resolvePlatform(context);
  const [metrics, workers] = [metricsAt(rows), controllersAt(rows)?.row.role ?? "control-plane"];
  const hasLogs = platform.components.some(({row}) => row.topic === "logs");
  return (row) => {
    const {role, hostsEtcd} = row;
    const writes: DiskWrites[] = [];
    if (hostsEtcd) writes.push(etcdWrites(targets(), context));
    if (role === metrics) {
      writes.push(writesFor("prometheus", samplesPerSecond(seriesOn(row, demand, context), context), context));
    }
    if (role === workers && hasLogs) {
      const nodes = rows.map((row) => row.nodes.plan);
      writes.push(writesFor("logs", sumValues("Nodes that send logs", "nodes", nodes), context));
    }
    return together(writes);
  };
}

/** The series of one Prometheus, or of all those on a node that has nothing else. */
function seriesOn({role, nodes}: BillLineSpec, demand: DemandValues, context: SizingContext): Value {
  const series = demand.series.likely;
  if (role !== "observability")
    return figure("Series per Prometheus shard", "series")`
      {total series}${series} / {shards}${prometheusShardCount(demand, false, context)}`;
  return figure("Series per Prometheus node", "series")`
    {replicas}${context.rule("prometheus-replicas")} × {total series}${series} / {nodes}${nodes.plan}`;
}

const metrics = [
  ["write-iops", "iops", "IOPS"],
  ["write-throughput", "writeMBps", "MB/s"],
  ["write-p99", "latencyMs", "ms"]
] as const;

/** What the disks of each role have to do, from its busiest line; etcd has targets of its own. */
export function writeTargets(bill: readonly BillLineValues[]): TargetValues[] {
  const lines = bill.filter(({hostsEtcd, iops}) => !hostsEtcd && iops !== null);
  return Array.from(group(lines, ({role}) => role)).flatMap(([role, own]) => {
    const line = greatest(own, ({iops}) => representativeNumber(iops ?? 0)) as BillLineValues;
    return metrics.flatMap(([metric, key, unit]): TargetValues[] => {
      const value = line[key];
      if (value === null || value === undefined) return [];
      const from = {source: "headroom", section: "Disk writes", kind: "estimate", printed: "", correction: ""} as const;
      const reason = `Based on peak write load (${line.component})`;
      return [{role, metric, value, unit, source: from.source, reason, alternatives: [{...from, value}]}];
    });
  });
}
