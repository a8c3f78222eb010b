// Estimates the IOPS, throughput and latency that each BOM line requires of its disks.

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

const DISK_WRITES_FILE = "demand/disk-writes.csv";

/** The peak IOPS, peak throughput (MB/s) and 99th percentile write latency (ms) that a disk must support. */
export type DiskWrites = Pick<BillLineValues, "iops" | "writeMBps" | "latencyMs">;

export const noWrites: DiskWrites = {iops: null, latencyMs: null};

type Cell = "bytes" | "times" | "kBPerWrite" | "iopsAtLeast" | "writeMs";

function getWriteParameters(id: string, {catalog}: SizingContext) {
  const row = rowById(catalog.diskWrites, id, DISK_WRITES_FILE);
  return {row, cell: (column: Cell) => fromTable(DISK_WRITES_FILE, row, column)};
}

/** Estimates the disk requirements of a component in disk-writes.csv. `load` is samples per second or a node count. */
export function writesFor(id: string, load: Value, context: SizingContext): DiskWrites {
  const {row, cell} = getWriteParameters(id, context);
  const writeMBps = figure(`${row.label}: peak write throughput`, "MB/s")`
    ceil({bytes per sample or node}${cell("bytes")} × {samples/s or nodes}${load}
    × {peak-to-average ratio}${cell("times")} / 10^6)`;
  const iops = figure(`${row.label}: IOPS`, "IOPS")`
    max({minimum}${cell("iopsAtLeast")}, 10 × ceil({MB/s}${writeMBps} × 100 / {kB per write}${cell("kBPerWrite")}))`;
  return {iops, writeMBps, latencyMs: cell("writeMs")};
}

/** Returns etcd's disk requirements, derived from its IOPS and fsync latency targets. */
export function etcdWrites(targets: readonly TargetValues[], context: SizingContext): DiskWrites {
  const iops = targetValue(targets, "iops") ?? null;
  const latencyMs = targetValue(targets, "fsync-p99") ?? null;
  if (iops === null) return {iops, latencyMs};

  const {cell} = getWriteParameters("etcd", context);
  const writeMBps = figure("etcd: peak write throughput", "MB/s")`
    ceil({IOPS}${iops} × {kB per write}${cell("kBPerWrite")} / 1000)`;
  return {iops, writeMBps, latencyMs};
}

function combineWrites([first = noWrites, ...others]: readonly DiskWrites[]): DiskWrites {
  if (!others.length) return first;
  const collect = (key: keyof DiskWrites) => [first, ...others].flatMap((writes) => writes[key] ?? []);
  return {
    iops: sumValues("IOPS", "IOPS", collect("iops")),
    writeMBps: sumValues("Peak write throughput", "MB/s", collect("writeMBps")),
    latencyMs: figure("Write latency (p99)", "ms", smallest, ...collect("latencyMs"))
  };
}

export function samplesPerSecond(series: Value, {input}: SizingContext): Value {
  return figure("Samples per second", "samples/s")`${series} / ${input("scrapeSeconds")}`;
}

/**
 * Returns a function that gives a BOM line's disk requirements, from the etcd, Prometheus and log store that it runs.
 */
export function disksOf(
  rows: readonly BillLineSpec[],
  demand: DemandValues,
  targets: () => readonly TargetValues[],
  context: SizingContext
): (row: BillLineSpec) => DiskWrites {
  const platform = resolvePlatform(context);
  const prometheusRole = metricsAt(rows);
  const workerRole = controllersAt(rows)?.row.role ?? "control-plane";
  const hasLogs = platform.components.some(({row}) => row.topic === "logs");

  return (row) => {
    const {role, hostsEtcd} = row;
    const writes: DiskWrites[] = [];
    if (hostsEtcd) writes.push(etcdWrites(targets(), context));
    if (role === prometheusRole) {
      writes.push(
        writesFor("prometheus", samplesPerSecond(countSeriesPerNode(row, demand, context), context), context)
      );
    }
    if (role === workerRole && hasLogs) {
      const nodes = rows.map((row) => row.nodes.plan);
      writes.push(writesFor("logs", sumValues("Nodes that send logs", "nodes", nodes), context));
    }
    return combineWrites(writes);
  };
}

/** Returns the series written on one node: one shard on a shared node, or all local shards on a dedicated node. */
function countSeriesPerNode({role, nodes}: BillLineSpec, demand: DemandValues, context: SizingContext): Value {
  const series = demand.series.likely;
  if (role !== "observability")
    return figure("Series per Prometheus shard", "series")`
      {total series}${series} / {shards}${prometheusShardCount(demand, false, context)}`;
  return figure("Series per Prometheus node", "series")`
    {replicas}${context.rule("prometheus-replicas")} × {total series}${series} / {nodes}${nodes.plan}`;
}

const writeMetrics = [
  ["write-iops", "iops", "IOPS"],
  ["write-throughput", "writeMBps", "MB/s"],
  ["write-p99", "latencyMs", "ms"]
] as const;

/** Returns disk targets for each role, taken from its BOM line with the highest IOPS. etcd has separate targets. */
export function writeTargets(bill: readonly BillLineValues[]): TargetValues[] {
  const lines = bill.filter(({hostsEtcd, iops}) => !hostsEtcd && iops !== null);
  return Array.from(group(lines, ({role}) => role)).flatMap(([role, roleLines]) => {
    const line = greatest(roleLines, ({iops}) => representativeNumber(iops ?? 0)) as BillLineValues;
    return writeMetrics.flatMap(([metric, key, unit]): TargetValues[] => {
      const value = line[key];
      if (value === null || value === undefined) return [];
      const provenance = {
        source: "headroom",
        section: "Disk writes",
        kind: "estimate",
        printed: "",
        correction: ""
      } as const;
      const reason = `Based on peak write load (${line.component})`;
      return [{role, metric, value, unit, source: provenance.source, reason, alternatives: [{...provenance, value}]}];
    });
  });
}
