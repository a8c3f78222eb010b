// Converts results to the flat rows that the library returns for Arquero and Plot. All amounts are in USD.

import type {BomLine} from "../analyses/bom/bom.js";
import {buildBom, nameTierOfLine} from "../analyses/bom/bom.js";
import {toTargetFields, toTotalFields} from "../analyses/bom/columns.js";
import {sumBomLines} from "../analyses/bom/groups.js";
import {type DesignAssessment, describeDesignVerdict} from "../analyses/designs/assessment/assess.js";
import type {ReportedOption} from "../analyses/designs/report.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildOrderBom, type CostedPlan} from "../analyses/growth/order-bom.js";
import type {Currency} from "../common/text/currency.js";
import {getDisplayCurrency} from "../common/text/currency.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {withVersion} from "../inputs/scenario/file-version.js";
import {addAliases} from "../inputs/scenario/short-forms.js";
import {type BomPlan, withoutOrder} from "../model/plan/bom-plan.js";
import type {Plan} from "../model/plan/plan.js";
import {isInfeasible, listBlockers} from "../notices/problems.js";

/** The cost of some hardware. */
export interface CostColumns {
  readonly upfrontUsd: number;
  /** The recurring payment. */
  readonly monthlyUsd: number;
  /** The recurring payment plus depreciation and prepaid commitments. */
  readonly amortizedMonthlyUsd: number;
}

/** The total size of some hardware. */
export interface HardwareColumns {
  readonly nodes: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly diskGiB: number;
  readonly objectStorageTB: number;
}

/** One line of the BOM. Its hardware and cost columns are totals, so rows can be summed. */
export interface BomRow extends HardwareColumns, CostColumns {
  readonly id: string;
  /** The region. It is "global" for the global tier, and `null` for a cost without hardware. */
  readonly region: string | null;
  readonly managementCluster: string | null;
  /** The tier, such as "Control plane", or "Other costs". */
  readonly tier: string;
  readonly component: string;
  /** What to order, such as "VM" or an instance type. */
  readonly item: string;
  readonly vcpuPerNode: number;
  readonly memoryGiBPerNode: number;
  readonly diskGiBPerNode: number;
  readonly iopsPerDisk: number | null;
  /** The highest p99 write latency that a disk may have. */
  readonly writeLatencyMs: number | null;
  /** What a chosen pool lacks, or `null` if it is large enough. */
  readonly shortfall: string | null;
}

/** A fleet and the hardware that manages it. */
export interface FleetColumns extends HardwareColumns {
  readonly clusters: number;
  readonly machines: number;
  readonly managementClusters: number;
  /** The name of the limit with the highest utilization. */
  readonly closestLimit: string | null;
  /** The utilization of that limit, where 1 is the limit itself. */
  readonly utilization: number;
}

/** One month of a forecast. */
export interface ForecastRow extends SweepRow {
  /** The number of months from today. */
  readonly month: number;
  /** The ISO date. */
  readonly date: string;
  /** The payments for servers and commitments that are bought or renewed in this month. */
  readonly upfrontUsd: number;
}

/** One design of the search. */
export interface DesignRow extends CostColumns {
  readonly rank: number;
  readonly name: string;
  readonly recommended: boolean;
  readonly current: boolean;
  readonly meetsRequirements: boolean;
  /** The requirements that the design misses, or "". */
  readonly problems: string;
  readonly layout: string;
  readonly managementClusters: number;
  readonly tcoUsd: number;
  /** The slowest recovery from one failure, after any wait of `hardwareWaitDays`. */
  readonly rtoMinutes: number;
  readonly hardwareWaitDays: number;
  /** The largest share of the fleet under one management cluster, from 0 to 1. */
  readonly blastRadius: number;
  /** The whole scenario of this design, which any other function accepts. */
  readonly scenario: ScenarioInput;
}

/** The results for one scenario of a sweep. */
export interface SweepRow extends FleetColumns, CostColumns {
  /** Whether the plan can be built as specified. It may still exceed a soft limit many times over. */
  readonly feasible: boolean;
  /** Whether the plan is feasible and exceeds no limit, including soft limits and your own. */
  readonly withinLimits: boolean;
}

/** The columns that the `tco` option adds to a sweep. */
export interface TcoColumns {
  /** The TCO over the planning horizon. */
  readonly tcoUsd: number;
  /** Whether the plan works and meets every requirement, such as `budget`, through the planning horizon. */
  readonly meetsRequirements: boolean;
  /** The requirements that the plan misses, or "". */
  readonly problems: string;
}

const USD: Currency = getDisplayCurrency({});

const toTotals = (lines: readonly BomLine[]): HardwareColumns & CostColumns => toTotalFields(sumBomLines(lines));

export function toBomRows(source: CostedPlan): BomRow[] {
  const {lines} = buildOrderBom(source, USD);
  return lines.map((line) => ({
    id: line.id,
    region: line.region || null,
    managementCluster: line.managementCluster || null,
    tier: nameTierOfLine(line),
    component: line.component,
    item: line.item,
    vcpuPerNode: line.vcpu,
    memoryGiBPerNode: line.memoryGiB,
    diskGiBPerNode: line.diskGiB,
    ...toTargetFields(line),
    ...toTotals([line]),
    shortfall: line.shortfall ?? null
  }));
}

export function toSweepRow(bomPlan: BomPlan): SweepRow {
  const scenario = bomPlan.inputs;
  const {management, limits} = bomPlan.ordered;
  const [closest] = limits;
  const feasible = !isInfeasible(bomPlan.ordered);
  return {
    clusters: scenario.clusters,
    machines: scenario.machines,
    managementClusters: management.clusters,
    ...toTotals(buildBom(bomPlan.ordered, {currency: USD}).lines),
    closestLimit: closest?.label ?? null,
    utilization: closest?.utilisation ?? 0,
    feasible,
    withinLimits: feasible && limits.every(({utilisation}) => utilisation <= 1)
  };
}

export function toForecastRows({months}: GrowthForecast): ForecastRow[] {
  return months.map(({fleet: {month, date}, plan: planned, cost, paid}) => ({
    month,
    date,
    ...toSweepRow(withoutOrder(planned)),
    upfrontUsd: paid ? paid.purchased + paid.renewed : 0,
    monthlyUsd: paid?.byMonth ?? 0,
    amortizedMonthlyUsd: cost?.plan ?? 0
  }));
}

/** An assessment compares designs, so it leaves out what all of them share, such as a failing disk. */
export function toTcoColumns(design: DesignAssessment, plan: Plan): TcoColumns {
  const {tco, meetsRequirements, fault} = design;
  const [blocker] = fault ? [] : listBlockers(plan);
  if (blocker) return {tcoUsd: tco, meetsRequirements: false, problems: blocker.message};
  return {tcoUsd: tco, meetsRequirements, problems: meetsRequirements ? "" : describeDesignVerdict(design)};
}

export function toDesignRows(rows: readonly ReportedOption[]): DesignRow[] {
  return rows.map(({design, ...row}, index) => ({
    rank: index + 1,
    name: row.name,
    recommended: row.isBest,
    current: row.isCurrent,
    meetsRequirements: row.meetsRequirements,
    problems: row.meetsRequirements ? "" : describeDesignVerdict(design),
    layout: design.layout,
    managementClusters: design.managementClusters,
    upfrontUsd: design.upfront,
    monthlyUsd: design.monthly,
    amortizedMonthlyUsd: design.amortizedMonthly,
    tcoUsd: design.tco,
    rtoMinutes: design.recoveryMinutes,
    blastRadius: design.blastRadius,
    scenario: addAliases(structuredClone(withVersion(row.scenario))),
    hardwareWaitDays: design.hardwareWaitDays
  }));
}
