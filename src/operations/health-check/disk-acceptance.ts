// Defines an etcd disk test that a storage team can run and evaluate without Headroom.

import {getEtcdDiskTargets} from "../../lib/analyses/bom/prerequisites.js";
import {formatNumber} from "../../lib/common/text/format.js";
import type {PlanBomLine} from "../../lib/model/base/bill.js";
import {findNumericPerformanceTarget} from "../../lib/model/demand/targets.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import type {DiskTestText} from "../../lib/outputs/tables/storage.js";
import {buildFioCommand} from "./fio.js";
import type {HealthCheckDefinitions} from "./tables.js";

/** One result of the disk test, and the value that it must reach. */
export interface DiskTestCriterion {
  readonly name: string;
  readonly job: string;
  /** The path to the result within a job of fio's JSON output. */
  readonly field: string;
  /** The bound in the field's own unit, such as "≥ 500". */
  readonly threshold: string;
}

export interface DiskAcceptanceTest {
  readonly command: string;
  readonly criteria: readonly DiskTestCriterion[];
}

/** `scale` converts the plan's target from `unit` to the unit of fio's field. */
const checks = [
  {
    metric: "fsync-p99",
    name: "p99 fsync latency",
    unit: "ms",
    job: "etcd-wal",
    field: 'sync.lat_ns.percentile["99.000000"]',
    bound: "≤",
    scale: 1e6
  },
  {
    metric: "sequential-iops",
    name: "Sequential writes with fdatasync",
    unit: "IOPS",
    job: "etcd-wal",
    field: "write.iops",
    bound: "≥",
    scale: 1
  },
  {metric: "iops", name: "Parallel writes", unit: "IOPS", job: "concurrent", field: "write.iops", bound: "≥", scale: 1},
  {
    metric: "recovery-throughput",
    name: "Throughput",
    unit: "MB/s",
    job: "throughput",
    field: "write.bw_bytes",
    bound: "≥",
    scale: 1e6
  }
] as const;

/** The health check's fio jobs write small blocks, so throughput requires a separate run. */
const THROUGHPUT_COMMAND = [
  "fio --directory=/var/lib/etcd --unlink=1 --output-format=json --output=throughput.json",
  "--name=throughput --rw=write --ioengine=libaio --direct=1 --bs=1m --iodepth=4 --size=1g"
].join(" \\\n  ");

/**
 * Returns the fio commands that measure a plan's etcd disk targets, and the pass criterion for each target.
 *
 * @param line the BOM line whose disks are tested. By default, they are those of the largest management cluster.
 */
export function buildDiskAcceptanceTest(
  plan: Plan,
  fioOptions: HealthCheckDefinitions["fioOptions"],
  line?: PlanBomLine
): DiskAcceptanceTest {
  const {sequentialIops, throughputMBps} = line ? getEtcdDiskTargets([line], plan) : {};
  const own = {
    "fsync-p99": line?.latencyMs,
    "sequential-iops": sequentialIops,
    iops: line?.iops,
    "recovery-throughput": throughputMBps
  };
  const criteria = checks.flatMap(({metric, name, unit, job, field, bound, scale}) => {
    const target = own[metric] ?? findNumericPerformanceTarget(plan.targets, metric);
    if (target === undefined) return [];
    // One writer waits for each flush, so this rate also limits the average latency.
    const average = metric === "sequential-iops" ? `, or ${formatNumber(1_000 / target)} ms on average` : "";
    return {
      name: `${name}: ${formatNumber(target)} ${unit}${average}`,
      job,
      field,
      threshold: `${bound} ${formatNumber(target * scale)}`
    };
  });
  return {command: `${buildFioCommand(fioOptions).command}\n${THROUGHPUT_COMMAND}`, criteria};
}

/** Returns the same test on two lines of text, for the cells of a CSV file. */
export function describeDiskAcceptanceTest(...args: Parameters<typeof buildDiskAcceptanceTest>): DiskTestText {
  const {command, criteria} = buildDiskAcceptanceTest(...args);
  return {
    command: command.replaceAll(" \\\n  ", " ").replaceAll("\n", " && "),
    criteria: criteria.map(({name, job, field, threshold}) => `${name} (job ${job}, ${field} ${threshold})`).join("; ")
  };
}
