// Exports a plan as JSON, and its detailed BOM as CSV.

import {type PlanV2, toPlanV2} from "../../analyses/explain/plan-v2.js";
import {analyzeZoneClusterAndRegionOutages} from "../../analyses/failure/failure.js";
import type {FailureAnalysis} from "../../analyses/failure/messages.js";
import type {ActionPlanStep} from "../../analyses/growth/actions.js";
import {approvePlan} from "../../analyses/growth/approve.js";
import {computeCurrentRemainingCapacity, type RemainingCapacityForecast} from "../../analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../analyses/growth/forecast.js";
import type {P10P50P90, P10P90Interval} from "../../analyses/risk/summary.js";
import {recordResult} from "../../analyses/saved/record.js";
import {roundToCents} from "../../common/engine/formula-compiler.js";
import {defineLazyProperties, evaluateAsNumbers, lazy} from "../../common/engine/value.js";
import {
  type ColumnDefinitions,
  defineConstantValueColumns,
  expandToLowPlanHighColumns,
  pickColumns,
  renderCsv
} from "../../common/text/columns.js";
import {roundToThreeDigits} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Approval} from "../../inputs/scenario/approval.js";
import type {SavedResult, Scenario} from "../../inputs/scenario/fields.js";
import {pickSealedSettings} from "../../inputs/scenario/file.js";
import type {RoundedProfile} from "../../inputs/scenario/fleet/json-form.js";
import {CURRENT_DEFAULTS_VERSION} from "../../inputs/scenario/legacy-defaults.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {sealResult} from "../../inputs/scenario/saved-result.js";
import {findMachines, listExpenses} from "../../model/cost/bom-costs.js";
import {getCloudCommitmentTerm} from "../../model/cost/cost.js";
import {getMachineProvisioningSpeed} from "../../model/demand/provisioning.js";
import {estimateSeriesPerWorkloadCluster} from "../../model/demand/workload-series.js";
import {pinDatedGrowth} from "../../model/fleet/calendar.js";
import {specifiesGrowth} from "../../model/fleet/projection.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {listUnmergedBomRows, splitBomUsageIntoCapiAndPlatform} from "../../model/plan/roll-up.js";
import {listNotices} from "../../notices/plan-notices.js";
import {buildDetailedBomColumns, type DetailedBomRow} from "../detailed-bom.js";
import {type PlanSummary, summarizePlan} from "../plan-summary.js";
import {selectExportedParts} from "./exported-forecast.js";
import {type ReleasedCapacityForecast, toReleasedCapacityForecast, toReleasedCapacityRows} from "./forecast.js";
import type {MaxSupportedWorkloadClusters} from "./lasts.js";
import {describeHowLongPlanLasts} from "./lasts.js";
import type {HardwareAndCostForecast} from "./outlook.js";
import {toJsonForm} from "./scenario-json.js";

/**
 * The settings whose "auto" value is replaced by the calculated number in a plan's JSON, for backward compatibility.
 */
export const autoFieldKeysExportedAsNumbers = ["seriesPerCluster", "prismConcurrency", "prismCreateSeconds"] as const;

type ResolvedAutoField = (typeof autoFieldKeysExportedAsNumbers)[number];

/** A plan as exported to JSON, with its failure analysis, capacity for growth, and P10 to P90 cost range. */
export interface PlanFile extends PlanV2 {
  readonly scenario: {
    readonly classes: readonly RoundedProfile[];
    /** The version of the defaults, so that these settings mean the same outside the plan. */
    readonly version: number;
    /** The numbers that replaced "auto". A setting that still has its number is calculated again when it is read. */
    readonly estimates: Readonly<Partial<Record<ResolvedAutoField, number>>>;
  } & Scenario &
    Readonly<Record<ResolvedAutoField, number>>;
  /** The scenario fields that were left at "auto". In `scenario`, they hold the numbers that the plan calculated. */
  readonly auto: readonly ResolvedAutoField[];
  /** The version of the scenario defaults in the release that wrote the plan. Each release has a higher one. */
  readonly version: number;
  /** The ISO date on which the plan was made, which `--approved` reads as the day of its approval. */
  readonly date?: string;
  /** The key figures of the Overview page, under the names that a sweep uses. */
  readonly summary: PlanSummary;
  readonly failure: FailureAnalysis;
  /** The P10, P50 and P90 of `cost.month`, the amortized monthly cost. It is omitted if there are no prices. */
  readonly costInterval?: P10P50P90;
  /**
   * The plan's capacity in workload clusters. `clusters` is the maximum under the management clusters' limits, and
   * `enough` is the maximum before any resource runs out. A growth forecast adds the capacity by month and its
   * shortages.
   */
  readonly room: PlanV2["room"] &
    Pick<RemainingCapacityForecast, "enough" | "rows"> &
    Partial<Pick<ReleasedCapacityForecast, "months" | "shortages">>;
  /** How large the fleet can grow on the purchased hardware, and on the current management clusters. */
  readonly lasts: MaxSupportedWorkloadClusters;
  /** The monthly growth forecast up to the scenario's `by` date. It is omitted if the fleet does not grow. */
  readonly outlook?: HardwareAndCostForecast;
  /** The dated steps that growth requires, such as ordering servers. They are omitted if the fleet does not grow. */
  readonly actions?: readonly ActionPlanStep[];
  /** The record that approves this plan and its first order, which `--approved` reads. It requires a forecast. */
  readonly approval?: Approval;
  /** The hardware to order. It is present if `sizedFor` is "first-order". The other fields describe today's fleet. */
  readonly firstOrder?: FirstOrderPlan;
  /** The result that is compared when the file is opened as a scenario. It is omitted for an approved plan. */
  readonly saved?: SavedResult;
}

/** The design of the first purchase period, which the BOM shows. */
interface FirstOrderPlan extends Pick<PlanV2, "management" | "bill" | "totals" | "bought" | "cost"> {
  /** The number of workload clusters that the order is sized for. */
  readonly clusters: number;
  /** The number of machines that the order is sized for. */
  readonly machines: number;
  /** The total cost of ownership over the planning horizon in USD, including later orders. It requires prices. */
  readonly tco?: number;
}

/**
 * Converts a plan to its JSON format, which adds failure analysis, capacity and any growth forecast. Each property is
 * computed on first access.
 *
 * @param catalog The tables that the plan was calculated with, including its price book.
 * @param date The ISO date that the forecast starts from.
 * @param isUndated Whether only the summary uses the date. The file then has no forecast.
 */
export function buildPlanFile(
  bomPlan: BomPlan,
  catalog: Catalog,
  interval: P10P50P90 | undefined,
  date: string,
  isUndated = false
): PlanFile {
  const today = isUndated ? undefined : date;
  const plan = bomPlan.today;
  const isOrder = plan.scenario.sizedFor === "first-order";
  // The results for a fleet without an order, growth settings or an approval do not depend on the date.
  const isDated = isOrder || specifiesGrowth(plan.scenario) || plan.scenario.approved !== null;
  const forecast = today && isDated ? forecastGrowth(plan.scenario, catalog, today) : undefined;
  const growth = forecast && specifiesGrowth(plan.scenario) ? selectExportedParts(forecast) : undefined;
  const released = toPlanV2(plan, catalog);
  const resolved = lazy(() => resolveAutoFields(plan.scenario, catalog));
  const scenario = lazy(() => {
    const dated = today ? pinDatedGrowth(resolved().scenario, catalog, today) : resolved().scenario;
    const estimates = Object.fromEntries(resolved().auto.map((key) => [key, resolved().scenario[key]]));
    return {...toJsonForm(dated), estimates, saved: null};
  });
  const seal = () =>
    sealResult(
      recordResult(bomPlan, forecast?.money?.tco) ?? {},
      pickSealedSettings({scenario: scenario(), auto: resolved().auto, version: CURRENT_DEFAULTS_VERSION})
    );

  return defineLazyProperties(toPlanV2(plan, catalog), {
    scenario,
    auto: () => resolved().auto,
    version: () => CURRENT_DEFAULTS_VERSION,
    ...(today && {date: () => today}),
    summary: () => summarizePlan(forecast ?? forecastGrowth(plan.scenario, catalog, date)),
    failure: () => analyzeZoneClusterAndRegionOutages(plan, catalog),
    lasts: () => describeHowLongPlanLasts(plan, catalog),
    ...(interval && {costInterval: () => ({p10: interval.p10, p50: interval.p50, p90: interval.p90})}),
    room: () => {
      const {enough, rows} = growth?.capacity ?? computeCurrentRemainingCapacity(plan.scenario, catalog);
      return {
        ...released.room,
        enough,
        rows: toReleasedCapacityRows(rows),
        ...(growth && toReleasedCapacityForecast(growth.capacity))
      };
    },
    ...(growth && {outlook: () => growth.outlook, actions: () => growth.actions}),
    ...(forecast && {approval: () => approvePlan(forecast).approved as Approval}),
    ...(isOrder && {firstOrder: () => toFirstOrder(bomPlan, catalog, forecast?.money?.tco)}),
    ...(!plan.scenario.approved && {saved: seal})
  });
}

function toFirstOrder({ordered}: BomPlan, catalog: Catalog, tco: number | undefined): FirstOrderPlan {
  const {clusters, machines} = ordered.scenario;
  const {management, bill, totals, bought, cost} = toPlanV2(ordered, catalog);
  return {
    clusters,
    machines,
    management,
    bill,
    totals,
    ...(bought && cost && {bought, cost}),
    ...(tco !== undefined && {tco})
  };
}

/** Replaces "auto" settings with their calculated numbers, and lists which settings were replaced. */
function resolveAutoFields(
  scenario: Scenario,
  catalog: Catalog
): {scenario: Scenario & Record<ResolvedAutoField, number>; auto: ResolvedAutoField[]} {
  const {seconds, atOnce} = evaluateAsNumbers(() => getMachineProvisioningSpeed({scenario, catalog}));
  const numbers = {
    seriesPerCluster: estimateSeriesPerWorkloadCluster(scenario, catalog),
    prismConcurrency: atOnce,
    prismCreateSeconds: seconds.likely
  };
  return {
    scenario: {...scenario, ...numbers},
    auto: autoFieldKeysExportedAsNumbers.filter((key) => scenario[key] === "auto")
  };
}

/** Serializes a plan as indented JSON, including its failure analysis, remaining capacity and any growth forecast. */
export function formatPlanJson(...planArgs: Parameters<typeof buildPlanFile>): string {
  return `${JSON.stringify(buildPlanFile(...planArgs), null, 2)}\n`;
}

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
