// Defines the queries that pages send to the planning Web Worker, and the type of each result.

import type {PriceBookId} from "../../inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import type {SliderRange} from "../../inputs/scenario/slider-range.js";
import type {FleetSizeSliderMode, ManagementClusterCountBreakpoint} from "../../model/plan/design-zones.js";
import type {DesignAssessment} from "../designs/assessment/assess.js";
import type {ComponentOffer} from "../designs/offers/components.js";
import type {LayoutQuestionnaire} from "../designs/offers/layout-advice.js";
import type {DesignReport} from "../designs/report.js";
import type {SearchOptions} from "../designs/search.js";
import type {CostForecast} from "../growth/annual-cost.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {MonthlyManagementPlaneSize} from "../growth/growth-path.js";
import type {LimitUtilizationForecast} from "../growth/limits-forecast.js";
import type {DesignOptions} from "../offers/options.js";
import type {BomTierOffer} from "../offers/price-change.js";
import type {FleetGrowthMonteCarloResults} from "../risk/growth-risk.js";
import type {LoadRanges} from "../risk/load-ranges.js";
import type {MonteCarloReport} from "../risk/risk.js";
import type {OutcomeSensitivity, SimulationOutcomeId} from "../risk/sensitivity.js";
import type {DesignOffer} from "../search/offers.js";
import type {FleetSizeWithClusterProfiles, ScaleMapPlanSummary} from "../sweep/fleet-summary.js";
import type {CostOfAddingClusters} from "../whatif/marginal-cost.js";
import type {HostingCost} from "./hosting-cost.js";
import type {ClusterLayoutComparison} from "./layout-forecast.js";
import type {OrdersForecast} from "./orders.js";
import type {OverviewPageGrowthForecast} from "./overview.js";
import type {OverviewPageDetails} from "./overview-details.js";
import type {PoolOutlook} from "./pool-outlook.js";
import type {PoolP90, WorkloadClusterQuery} from "./ranges.js";

/**
 * The scenario, simulation settings and prices for a query. It holds only plain data, because it is sent to a Web
 * Worker.
 */
export interface PlannerQueryInputs {
  readonly input: ScenarioInput;
  /** Today's ISO date. */
  readonly today?: string;
  /** A URL query string whose `u.*` parameters configure the Monte Carlo simulation. Other parameters are ignored. */
  readonly uncertainty: string;
  /** The price book, optionally with the user's own prices. Without it, results have no cost. */
  readonly book?: {readonly id: PriceBookId; readonly custom?: {readonly name: string; readonly text: string}};
}

/** A request to the Web Worker that runs slow planning calculations. `type` selects the calculation. */
export type PlannerQuery =
  | {readonly type: "fleets"; readonly fleets: readonly FleetSizeWithClusterProfiles[]; readonly isPriced: boolean}
  | {readonly type: "marginal"}
  | {readonly type: "pools"; readonly today: string}
  | ({readonly type: "poolP90"} & DatedQuery)
  | {readonly type: "ranges"; readonly workload?: WorkloadClusterQuery}
  | ({readonly type: "cost" | "limits" | "orders" | "approval" | "ineffectiveOverrides"} & DatedQuery)
  | {readonly type: "outcome"; readonly outcome: SimulationOutcomeId}
  | ({readonly type: "growth"} & DatedQuery)
  | {readonly type: "zones"; readonly kind: FleetSizeSliderMode; readonly range: SliderRange}
  | ({readonly type: "forecast" | "overview" | "money"} & DatedQuery)
  | ({readonly type: "layouts" | "assessment" | "options" | "cheaperDesign" | "questions"} & DatedQuery)
  | ({readonly type: "tiers" | "canary" | "path" | "nkpGuidance" | "metricsStore" | "hosting"} & DatedQuery)
  | ({readonly type: "designs"} & DatedQuery & SearchOptions)
  | {readonly type: "budgetClusters"}
  | BudgetQuery;

interface BudgetQuery extends DatedQuery {
  readonly type: "budget";
  /**
   * The scenario's cost summary, if another Web Worker has already computed it. Passing it avoids repeating the
   * forecast.
   */
  readonly money?: GrowthForecast["money"];
}

interface DatedQuery {
  readonly today: string;
}

/** The name of a calculation that the planning Web Worker can run. */
export type PlannerQueryName = PlannerQuery["type"];

/** The result type of each kind of Web Worker query. */
export interface PlannerQueryResults {
  readonly outcome: OutcomeSensitivity;
  readonly growth: FleetGrowthMonteCarloResults;
  readonly zones: readonly ManagementClusterCountBreakpoint[];
  readonly fleets: readonly ScaleMapPlanSummary[];
  readonly forecast: OverviewPageGrowthForecast;
  readonly overview: OverviewPageDetails;
  readonly designs: DesignReport;
  readonly assessment: DesignAssessment;
  readonly budgetClusters: number | undefined;
  readonly options: DesignOptions;
  readonly questions: LayoutQuestionnaire;
  readonly tiers: Readonly<Record<string, BomTierOffer>>;
  readonly canary: ComponentOffer | undefined;
  readonly cheaperDesign: DesignOffer | null;
  readonly path: MonthlyManagementPlaneSize[];
  /** The NKP scaling guide's clusters per management cluster, with the cost of following it. It can be "". */
  readonly nkpGuidance: string;
  readonly metricsStore: ComponentOffer | undefined;
  readonly hosting: HostingCost | undefined;
  readonly layouts: ClusterLayoutComparison;
  readonly money: GrowthForecast["money"];
  readonly budget: number | undefined;
  readonly cost: CostForecast | undefined;
  readonly pools: PoolOutlook;
  readonly poolP90: PoolP90;
  readonly ranges: LoadRanges;
  readonly marginal: CostOfAddingClusters | undefined;
  readonly ineffectiveOverrides: readonly string[];
  readonly limits: LimitUtilizationForecast;
  readonly orders: OrdersForecast;
  readonly approval: ScenarioInput;
}

/** The display name and unit of a simulated result, such as vCPU or monthly cost. */
export interface SimulationOutcomeLabel {
  readonly outcome: SimulationOutcomeId;
  readonly name: string;
  readonly unit: string;
}

/** The display names and units of the plan results that a sensitivity analysis can examine. */
export const hardwareAndCostOutcomeLabels = [
  {outcome: "month", name: "Amortized monthly", unit: "USD a month"},
  {outcome: "nodes", name: "Nodes required", unit: "nodes"},
  {outcome: "vcpu", name: "vCPU required", unit: "vCPU"},
  {outcome: "memoryGiB", name: "RAM required", unit: "GiB"},
  {outcome: "storageGB", name: "Disk required", unit: "GB"},
  {outcome: "objectTB", name: "Object storage", unit: "TB"},
  {outcome: "managementClusters", name: "Management clusters", unit: "management clusters"}
] as const satisfies readonly SimulationOutcomeLabel[];

/** Lists the results available for sensitivity analysis: hardware and cost totals, then each limit's utilization. */
export function listSimulationOutcomes({
  results,
  limits
}: Pick<MonteCarloReport, "results" | "limits">): SimulationOutcomeLabel[] {
  const available = hardwareAndCostOutcomeLabels.filter(
    ({outcome}) => outcome === "managementClusters" || results[outcome] !== undefined
  );
  const limitOutcomes = limits.map(
    ({id, label}): SimulationOutcomeLabel => ({outcome: `limit/${id}`, name: label, unit: "used"})
  );
  return [...available, ...limitOutcomes];
}

/** Returns the unit to show after an outcome's name, or `undefined` if the name already begins with it. */
export function getOutcomeUnitSuffix({name, unit}: Pick<SimulationOutcomeLabel, "name" | "unit">): string | undefined {
  if (unit.startsWith("USD")) return "USD";
  return name.toLowerCase().startsWith(unit.toLowerCase()) ? undefined : unit;
}
