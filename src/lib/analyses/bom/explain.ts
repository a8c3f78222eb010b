// Explains the BOM figures that are not in the plan itself: disks in orderable sizes, and the NKP scaling guide's disk
// targets.

import {formatNumber} from "../../common/text/format.js";
import {getPriceTablePath} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {filterBomLinesByQuery} from "../../model/base/bill.js";
import type {Explanation} from "../../model/base/explanation.js";
import {DISK_SIZE_INCREMENT_GIB} from "../../model/cost/disk-size.js";
import {getRegionCatalog} from "../../model/cost/pricing.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {explain} from "../explain/explain.js";
import {buildBom} from "./bom.js";
import {findScalingGuideDiskTargets, getDiskSizeGiB} from "./disk-targets.js";
import {sumBomLines} from "./groups.js";
import {findCloudDiskPerformance} from "./volume-limits.js";

/**
 * Returns the formula and sources of the number at a dotted path, such as "totals.vcpu.plan". Paths that start with
 * "bom." refer to disk sizes and disk performance targets, which the BOM shows but the plan does not store.
 */
export function explainPlanOrBomNumberAtPath(bomPlan: BomPlan, catalog: Catalog, path: string): Explanation {
  const [, subject = "", figure] = /^bom\.(.*)\.(\w+)$/.exec(path) ?? [];
  if (figure === "diskGiB") return explainDiskSpace(bomPlan, catalog, subject);
  if (figure === "diskSizeGiB") return explainDiskSize(bomPlan, catalog, subject);
  if (figure === "volumeMBps" || figure === "instanceIops" || figure === "instanceMBps")
    return explainCloudDiskLimit(bomPlan, catalog, subject, figure);
  if (figure === "guideTarget") return explainGuideTarget(bomPlan, catalog, subject);
  return explain(bomPlan, catalog, path);
}

function explainDiskSpace(bomPlan: BomPlan, catalog: Catalog, condition: string): Explanation {
  const plan = bomPlan.ordered;
  const ids = new Set((condition ? filterBomLinesByQuery(plan.bill, condition) : plan.bill).map(({id}) => id));
  const lines = buildBom(plan).lines.filter(({id, diskGiB}) => ids.has(id) && diskGiB > 0);
  return {
    label: "Disk space to order",
    value: sumBomLines(lines).diskGiB,
    unit: "GiB",
    formula: `sum of VMs × disk size, with each disk rounded up to a multiple of ${DISK_SIZE_INCREMENT_GIB} GiB`,
    substituted: lines.map(({quantity, diskGiB}) => `${formatNumber(quantity)} × ${formatNumber(diskGiB)}`).join(" + "),
    terms: [explain(bomPlan, catalog, `bought.${condition || "totals"}.storageGB.plan`)]
  };
}

function explainDiskSize(bomPlan: BomPlan, catalog: Catalog, lineId: string): Explanation {
  const sizeGiB = getDiskSizeGiB(bomPlan.ordered, lineId);
  const required = explain(bomPlan, catalog, `bill.${lineId}.storageGB.plan`);
  return {
    label: "Disk size to order",
    value: sizeGiB,
    unit: "GiB",
    formula: `required size, rounded up to a multiple of ${DISK_SIZE_INCREMENT_GIB} GiB or a power of two`,
    substituted: `${formatNumber(required.value)} GB per node, ordered as ${formatNumber(sizeGiB)} GiB`,
    terms: [required]
  };
}

const cloudDiskLimits = {
  volumeMBps: {label: "Throughput included with the volume", unit: "MB/s", table: "volumes", column: "includedMiBps"},
  instanceIops: {label: "Sustained volume IOPS of the instance", unit: "IOPS", table: "shapes", column: "volumeIops"},
  instanceMBps: {
    label: "Sustained volume throughput of the instance",
    unit: "MB/s",
    table: "shapes",
    column: "volumeMBps"
  }
} as const;

function explainCloudDiskLimit(
  bomPlan: BomPlan,
  catalog: Catalog,
  lineId: string,
  limit: keyof typeof cloudDiskLimits
): Explanation {
  const plan = bomPlan.ordered;
  const {label, unit, table, column} = cloudDiskLimits[limit];
  const disk = findCloudDiskPerformance(plan, catalog, lineId);
  const row = table === "volumes" ? disk?.volume : disk?.instance;
  const value = disk?.[limit];
  const {prices} = getRegionCatalog(plan.bill.find(({id}) => id === lineId)?.region ?? "", plan.scenario, catalog);
  if (!prices || !row || !value) throw new Error(`the price book has no such limit for ${lineId}`);

  const {id, source, section, kind} = row;
  const cell = {file: getPriceTablePath(prices.id, table), row: id, column};
  const perIops = limit === "volumeMBps" && !disk.volume?.includedMiBps && disk.volume?.miBpsPerIops;
  if (!perIops) return {label, value, unit, source, section, kind, cell};

  const rate = {label: "Throughput per IOPS", value: perIops, unit: "MiB/s", source, section, kind};
  return {
    label,
    value,
    unit,
    formula: "IOPS × throughput per IOPS, up to the volume's maximum",
    substituted: `${formatNumber(disk.volumeIops ?? 0)} × ${perIops} MiB/s`,
    terms: [
      explain(bomPlan, catalog, `bought.lines.${lineId}.disk.iops`),
      {...rate, cell: {...cell, column: "miBpsPerIops"}}
    ]
  };
}

function explainGuideTarget(bomPlan: BomPlan, catalog: Catalog, metric: string): Explanation {
  const targets = findScalingGuideDiskTargets(bomPlan.today.tier.id, catalog);
  const row = metric === "iops" ? targets.iops : targets.latency;
  if (!row) throw new Error(`the guide has no ${metric} target for this scale tier`);

  const {id, value, unit, source, section, kind} = row;
  const label = metric === "iops" ? "Minimum etcd disk IOPS" : "Maximum etcd p99 fsync latency";
  return {label, value, unit, source, section, kind, cell: {file: "guide/settings.csv", row: id, column: "value"}};
}
