// Exports a plan's detailed BOM as CSV.

import type {P10P90Interval} from "../../analyses/risk/summary.js";
import {roundToCents} from "../../common/engine/formula-compiler.js";
import {
  type ColumnDefinitions,
  defineConstantValueColumns,
  expandToLowPlanHighColumns,
  pickColumns,
  renderCsv
} from "../../common/text/columns.js";
import {roundToThreeDigits} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {findMachines, listExpenses} from "../../model/cost/bom-costs.js";
import {getCloudCommitmentTerm} from "../../model/cost/cost.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {listUnmergedBomRows, splitBomUsageIntoCapiAndPlatform} from "../../model/plan/roll-up.js";
import {listNotices} from "../../notices/plan-notices.js";
import {buildDetailedBomColumns, type DetailedBomRow} from "../detailed-bom.js";

const AMOUNT_COLUMNS = `nodes vcpu_per_unit memory_gib_per_unit storage_gb_per_unit vcpu_total memory_gib_total storage_gb_total
  object_tb_total`;

/**
 * Formats the detailed BOM as CSV. It includes costs without hardware, such as traffic, so that the rows add up to the
 * plan's cost. New columns must go at the end, because users rely on the column order.
 */
export function formatDetailedBomCsv(
  {ordered: plan}: BomPlan,
  {sources}: Catalog,
  permalink: string,
  interval?: P10P90Interval,
  displayedColumns = buildDetailedBomColumns(plan)
): string {
  const {cost, scenario, dataVersion} = plan;
  const notices = listNotices(plan);
  const warnings = notices.filter(({level, code}) => level === "warning" || code === "extrapolated");
  const loads = plan.platform && splitBomUsageIntoCapiAndPlatform(plan);

  const findPurchase = ({items}: DetailedBomRow) => findMachines(plan, items[0]?.id ?? null);
  const findSource = ({line}: DetailedBomRow) => sources.find(({id}) => id === line.source);
  const loadColumn = (consumer: "clusterApi" | "platform", resource: "vcpu" | "memoryGiB") => (row: DetailedBomRow) => {
    const amount = loads?.get(row.line.id)?.[consumer][resource];
    return amount && roundToThreeDigits(amount);
  };

  const columns: ColumnDefinitions<DetailedBomRow> = {
    ...pickColumns(displayedColumns, "line region"),
    management_cluster: ({line}) => line.managementCluster,
    role: ({line}) => line.role,
    ...pickColumns(displayedColumns, "component"),
    hosts_etcd: ({line}) => line.hostsEtcd,
    bought_item: (row) => findPurchase(row)?.item,
    bought_count: (row) => findPurchase(row)?.count,
    bought_vcpu_each: (row) => findPurchase(row)?.vcpu,
    bought_memory_gib_each: (row) => findPurchase(row)?.memoryGiB,
    bought_disk: (row) => findPurchase(row)?.disk?.item,
    bought_disk_gib_each: (row) => findPurchase(row)?.disk?.sizeGiB,
    bought_disk_iops: (row) => findPurchase(row)?.disk?.iops,
    bought_disk_targets: (row) => findPurchase(row)?.disk?.targets,
    bought_system_disk: (row) => findPurchase(row)?.systemDisk?.item,
    bought_system_disk_gib_each: (row) => findPurchase(row)?.systemDisk?.sizeGiB,
    ...pickColumns(displayedColumns, `instances ${AMOUNT_COLUMNS} storage_class iops fsync_p99_ms`),
    usd_month: ({sum}) => sum.month,
    cost_share: ({sum: {month}}) => (month && cost?.month.plan ? month.plan / cost.month.plan : undefined),
    ...defineConstantValueColumns({
      total_usd_month: cost?.month.plan,
      total_usd_month_p10: interval && roundToCents(interval.p10),
      total_usd_month_p90: interval && roundToCents(interval.p90),
      price_book: cost && (cost.ownBook || cost.priceBook),
      commitment: getCloudCommitmentTerm(cost)
    }),
    basis: ({line}) => line.basis,
    notices: () => [...new Set(warnings.map(({code}) => code))].join(" "),
    source: ({line}) => line.source,
    source_title: (row) => findSource(row)?.title,
    source_date: (row) => findSource(row)?.date ?? (findSource(row) && `undated, accessed ${findSource(row)?.read}`),
    source_kind: (row) => findSource(row)?.kind,
    ...defineConstantValueColumns({scenario: scenario.name, permalink, data_version: dataVersion}),
    ...expandToLowPlanHighColumns({
      ...pickColumns(displayedColumns, AMOUNT_COLUMNS),
      usd_month: ({sum}: DetailedBomRow) => sum.month
    }),
    cluster_api_vcpu: loadColumn("clusterApi", "vcpu"),
    cluster_api_memory_gib: loadColumn("clusterApi", "memoryGiB"),
    platform_vcpu: loadColumn("platform", "vcpu"),
    platform_memory_gib: loadColumn("platform", "memoryGiB"),
    write_mb_per_second: ({line}) => line.writeMBps,
    usd_at_start: ({sum}) => sum.atStart,
    usd_each_month: ({sum}) => sum.eachMonth,
    ...displayedColumns
  };

  const extras = listExpenses(cost).map(({id, name: component, ...sum}) => ({
    line: {id, component},
    items: [],
    regions: [GLOBAL_REGION],
    sum
  }));
  return renderCsv(columns, [...listUnmergedBomRows(plan), ...extras]);
}
