// Quotes the NKP scaling guide's figures for a scale tier. They depend on nothing but that tier.

import {formatNumber, lowerFirst} from "../../../common/text/format.js";
import {getModelParameterRow} from "../../../inputs/catalog/lookup.js";
import type {ScalingGuideBomRow} from "../../../inputs/catalog/schemas.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../../inputs/catalog/vocabulary.js";
import {getScaleTierRow, isXlOrExtremeScaleTier} from "../../../model/base/guide.js";

/** Some figures of the guide, with the section that prints them. */
export interface Quotation {
  readonly lines: readonly string[];
  readonly section: string;
}

/** Returns the data tables without the user's overrides. */
const getPrinted = (catalog: Catalog): Catalog => ({...catalog, ...catalog.overridden?.originalTables});

const joinSections = (rows: readonly {readonly section: string}[]): string =>
  [...new Set(rows.map(({section}) => section))].join("; ");

const formatRange = (low: number | null, high: number | null): string =>
  low === high ? formatNumber(low ?? 0) : `${formatNumber(low ?? 0)}–${formatNumber(high ?? 0)}`;

/** Writes a range of gigabytes as the guide does, such as "500 GB–1 TB". */
function formatSize(low: number, high: number): string {
  const format = (size: number) => (size < 1_000 ? `${size} GB` : `${size / 1_000} TB`);
  if (low === high) return format(low);
  return high < 1_000 ? `${low}–${high} GB` : `${format(low)}–${format(high)}`;
}

function formatRow(row: ScalingGuideBomRow): string {
  if (row.objectTBHigh) return `${formatRange(row.objectTBLow, row.objectTBHigh)} TB`;

  const size = [
    `${formatRange(row.vcpuLow, row.vcpuHigh)} vCPU`,
    formatSize(row.memoryGiBLow, row.memoryGiBHigh),
    row.storageGBHigh > 0 && `${formatSize(row.storageGBLow, row.storageGBHigh)} ${row.storageClass || "disk"}`
  ]
    .filter(Boolean)
    .join(", ");
  if (row.nodesHigh) return `${formatRange(row.nodesLow, row.nodesHigh)} × ${size}`;
  if (row.per === "management-cluster") return `${size} per region`;
  return row.instancesHigh === 1 ? `${size}, central` : `${formatRange(row.instancesLow, row.instancesHigh)} × ${size}`;
}

/** Quotes the rows for some roles. Extreme prints only the total of a management cluster, which is that of XL. */
export function quoteRoles(tier: ScalingGuideTierId, roles: readonly string[], catalog: Catalog): Quotation {
  const tables: readonly string[] = isXlOrExtremeScaleTier(tier) ? [tier, "xl", "fleet", "federated"] : [tier];
  const rows = getPrinted(catalog).bill.filter(({table, role}) => tables.includes(table) && roles.includes(role));
  return {
    lines: rows.map((row) => (rows.length > 1 ? `${row.component}: ${formatRow(row)}` : formatRow(row))),
    section: joinSections(rows)
  };
}

/** Quotes how many workload clusters the guide gives a management cluster. */
export function quoteManagementClusters(tier: ScalingGuideTierId, catalog: Catalog): Quotation {
  const printed = getPrinted(catalog);
  const row = getScaleTierRow(tier, printed);
  if (!isXlOrExtremeScaleTier(tier))
    return {lines: [`Up to ${formatNumber(row.clustersTo ?? 0)}`, row.architecture], section: "Scale Tiers Overview"};

  const clusters = getModelParameterRow(printed, `${tier}-clusters-per-management-cluster`);
  const machines = getModelParameterRow(printed, "xl-machines-per-management-cluster");
  const combined = printed.bill.filter(({table, role}) => table === tier && role === "management-cluster");
  return {
    lines:
      tier === "xl"
        ? [`About ${formatNumber(clusters.value)}, with ${formatNumber(machines.value)} machines`]
        : [formatNumber(clusters.value), ...combined.map((each) => `Management clusters: ${formatRow(each)}`)],
    section: joinSections([clusters, ...combined])
  };
}

/** Quotes the etcd disk, and returns its IOPS. The guide prints none beyond Large, so larger tiers get that one. */
export function quoteEtcdDisk(tier: ScalingGuideTierId, catalog: Catalog): Quotation & {readonly iops: number} {
  const scope = isXlOrExtremeScaleTier(tier) ? "large" : tier;
  const rows = getPrinted(catalog).settings.filter(
    (row) =>
      row.source === "S001" && row.scope.includes(scope) && ["disk-class", "iops", "fsync-p99"].includes(row.metric)
  );
  const text = rows.map(({metric, printed}) => (metric === "iops" ? `${printed} IOPS` : printed)).join(", ");
  return {
    lines: [scope === tier ? text : `None for this tier. For Large: ${text}`],
    section: joinSections(rows),
    iops: rows.find(({metric}) => metric === "iops")?.value ?? 0
  };
}

/** Quotes the size for a tier. The guide also gives ranges of VMs, so it can have another size for a small fleet. */
export function quotePrismCentral(tier: ScalingGuideTierId, vms: number, catalog: Catalog): Quotation {
  const {prismSizes} = getPrinted(catalog);
  const byVms = prismSizes.find(({vmsTo}) => vmsTo === null || vms <= vmsTo);
  const rows = prismSizes.filter((row) => row.tiers.includes(tier) || row === byVms);
  return {lines: rows.map(({size, printed}) => `${size}: ${lowerFirst(printed)}`), section: joinSections(rows)};
}

/** Quotes the tier's total vCPU and RAM. Those of XL leave out its fleet controller and Thanos. */
export function quoteTotal(tier: ScalingGuideTierId, catalog: Catalog): Quotation {
  const rows = getPrinted(catalog).stated.filter(
    ({row, quantity}) => row === "total" && (quantity === "vcpu" || quantity === "memoryGiB")
  );
  const select = (table: string) => rows.filter((row) => row.table === table);
  const format = (table: string) =>
    select(table)
      .map(({printed}) => printed.replace("-", "–"))
      .join(", ");
  return {
    lines:
      tier === "xl"
        ? [
            `${format(tier)} per region`,
            `${format("xl-three-regions")} in three, before the fleet controller and Thanos`
          ]
        : [format(tier)],
    section: joinSections(select(tier))
  };
}
