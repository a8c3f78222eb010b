import type {PriceBookId} from "../catalog/price-books.js";
import type {CostForecast} from "../growth/annual-cost.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {LimitsForecast} from "../growth/limits-forecast.js";
import type {ReserveNow} from "../growth/reserve.js";
import type {DesignZone, SliderKind} from "../plan/design-zones.js";
import type {GrowthRisk} from "../risk/growth-risk.js";
import type {Risk} from "../risk/risk.js";
import type {Outcome, outcomeAnswer} from "../risk/sensitivity.js";
import type {ScenarioInput} from "../scenario/fields.js";
import type {SliderRange} from "../scenario/slider-range.js";
import type {FleetInput, FleetSummary} from "../sweep/fleet-summary.js";
import type {MarginalCost} from "../whatif/marginal-cost.js";
import type {LayoutsAhead} from "./layout-forecast.js";
import type {Forecast, OverviewDetails} from "./overview.js";

/** Which plan is asked about. It travels to a worker, and so holds data alone. */
export interface RiskSetting {
  readonly input: ScenarioInput;
  /** Marks, draws and seed as a link has them; what else stands there is left alone. */
  readonly uncertainty: string;
  /** The price book; without one there is no cost. */
  readonly book?: {readonly id: PriceBookId; readonly own?: {readonly name: string; readonly text: string}};
}

export type Question =
  | {readonly about: "fleets"; readonly fleets: readonly FleetInput[]; readonly isPriced: boolean}
  | {readonly about: "risk"}
  | {readonly about: "marginal"}
  | ({readonly about: "cost" | "limits"} & SeenFrom)
  | {readonly about: "outcome"; readonly outcome: Outcome}
  | ({readonly about: "growth"} & SeenFrom)
  | {readonly about: "zones"; readonly kind: SliderKind; readonly range: SliderRange}
  | ({readonly about: "forecast" | "overview" | "layouts" | "money" | "budget"} & SeenFrom);

interface SeenFrom {
  readonly today: string;
}

export type Subject = Question["about"];

export type RiskSummary = Omit<Risk, "plan" | "parameters">;

export interface Answers {
  /** With a sentence for each mark that cannot be used for this plan. */
  readonly risk: {readonly risk: RiskSummary; readonly problems: readonly string[]};
  readonly outcome: ReturnType<typeof outcomeAnswer>;
  readonly growth: GrowthRisk;
  readonly zones: readonly DesignZone[];
  readonly fleets: readonly FleetSummary[];
  readonly forecast: Forecast;
  readonly overview: OverviewDetails;
  readonly layouts: LayoutsAhead;
  readonly money: Pick<GrowthForecast, "money" | "payments"> & {readonly reserve: ReserveNow | undefined};
  readonly budget: number | undefined;
  readonly cost: CostForecast | undefined;
  readonly marginal: MarginalCost | undefined;
  readonly limits: LimitsForecast;
}

export interface OutcomeWords {
  readonly outcome: Outcome;
  readonly name: string;
  readonly unit: string;
}

export const resultWords = [
  {outcome: "month", name: "Amortized monthly", unit: "USD a month"},
  {outcome: "nodes", name: "Nodes required", unit: "nodes"},
  {outcome: "vcpu", name: "vCPU required", unit: "vCPU"},
  {outcome: "memoryGiB", name: "RAM required", unit: "GiB"},
  {outcome: "storageGB", name: "Disk required", unit: "GB"},
  {outcome: "objectTB", name: "Object storage", unit: "TB"},
  {outcome: "managementClusters", name: "Management clusters", unit: "management clusters"}
] as const satisfies readonly OutcomeWords[];

export function outcomesOf({results, limits}: Pick<RiskSummary, "results" | "limits">): OutcomeWords[] {
  const there = resultWords.filter(({outcome}) => outcome === "managementClusters" || results[outcome] !== undefined);
  const ofLimits = limits.map(({id, label}): OutcomeWords => ({outcome: `limit/${id}`, name: label, unit: "used"}));
  return [...there, ...ofLimits];
}

/** The unit beside a name that does not begin with it, as "Nodes needed" does. */
export function unitBeside({name, unit}: Pick<OutcomeWords, "name" | "unit">): string | undefined {
  if (unit.startsWith("USD")) return "USD";
  return name.toLowerCase().startsWith(unit.toLowerCase()) ? undefined : unit;
}
