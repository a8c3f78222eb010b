// Sends web workers the queries that need many plans: forecasts, layout comparisons and simulations.

import type {SearchOptions} from "../../lib/analyses/designs/search.js";
import type {DesignCost} from "../../lib/analyses/offers/price-change.js";
import type {
  PlannerQuery,
  PlannerQueryInputs,
  PlannerQueryName,
  PlannerQueryResults
} from "../../lib/analyses/queries/protocol.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../lib/inputs/scenario/scenario.js";
import type {SliderRange} from "../../lib/inputs/scenario/slider-range.js";
import type {FleetSizeSliderMode} from "../../lib/model/plan/design-zones.js";
import {readSavedPriceBook} from "../state/storage.js";
import {getTodayIsoDate} from "../state/today.js";
import {comparer, forecaster, searcher, simulator} from "../workers.js";
import type {WebWorkerRequestQueue} from "./worker-queue.js";

/**
 * Sends a query to a Web Worker and resolves to its result. A new query replaces a queued query with the same `channel`
 * name, and the replaced query's promise never settles.
 */
export function sendWebWorkerQuery<S extends PlannerQueryName>(
  queue: WebWorkerRequestQueue,
  channel: string,
  input: ScenarioInput,
  question: PlannerQuery & {readonly type: S},
  uncertainty = ""
): Promise<PlannerQueryResults[S]> {
  return queue.request(channel, {question, setting: buildQueryContext(input, uncertainty)}) as Promise<
    PlannerQueryResults[S]
  >;
}

/** Requests the current scenario's growth forecast from a Web Worker. */
export const requestGrowthForecast = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  sendWebWorkerQuery(forecaster, "forecast", input, {type: "forecast", today: getTodayIsoDate()});

/**
 * Requests the baseline's growth forecast from a Web Worker, without canceling a pending request for the current plan.
 */
export const requestBaselineGrowthForecast = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  sendWebWorkerQuery(forecaster, "baseline", input, {type: "forecast", today: getTodayIsoDate()});

/** Requests a growth forecast for a file export, without canceling a pending request for the forecast on screen. */
export const requestGrowthForecastForExport = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  sendWebWorkerQuery(forecaster, "export", input, {type: "forecast", today: getTodayIsoDate()});

/** Requests the changes that record a plan as approved today. */
export const requestApproval = (input: ScenarioInput): Promise<ScenarioInput> =>
  sendWebWorkerQuery(forecaster, "approval", input, {type: "approval", today: getTodayIsoDate()});

/** Requests resource utilization and failure tolerance from a Web Worker. */
export const requestOverviewPageDetails = (input: ScenarioInput): Promise<PlannerQueryResults["overview"]> =>
  sendWebWorkerQuery(forecaster, "overview", input, {type: "overview", today: getTodayIsoDate()});

/** Requests the fleet size at which each node pool is full. */
export const requestPoolOutlook = (input: ScenarioInput): Promise<PlannerQueryResults["pools"]> =>
  sendWebWorkerQuery(forecaster, "pools", input, {type: "pools", today: getTodayIsoDate()});

/** Requests the IDs of the overrides that make no difference to the plan. */
export const requestIneffectiveOverrides = (input: ScenarioInput): Promise<readonly string[]> =>
  sendWebWorkerQuery(comparer, "overrides", input, {type: "ineffectiveOverrides", today: getTodayIsoDate()});

/** Requests the cost and blast radius of each named layout. */
export const requestLayoutComparison = (input: ScenarioInput): Promise<PlannerQueryResults["layouts"]> =>
  sendWebWorkerQuery(comparer, "layouts", input, {type: "layouts", today: getTodayIsoDate()});

/** Requests the layout questions, with the price of each other answer. Amounts are in USD only, for the page to convert. */
export const requestLayoutQuestions = (input: ScenarioInput): Promise<PlannerQueryResults["questions"]> =>
  sendWebWorkerQuery(forecaster, "questions", {...input, currency: {}}, {type: "questions", today: getTodayIsoDate()});

/** The BOM tiers that are off, and the cost of the plan on screen to compare them with. */
export interface BomTierOffers {
  readonly tiers: PlannerQueryResults["tiers"];
  readonly current: DesignCost | undefined;
}

/** Requests the cost of each BOM tier that is off. One worker forecasts those while another forecasts the current plan. */
export async function requestBomTierOffers(input: ScenarioInput): Promise<BomTierOffers> {
  const [tiers, money] = await Promise.all([
    sendWebWorkerQuery(comparer, "tiers", input, {type: "tiers", today: getTodayIsoDate()}),
    requestCostTotals(input)
  ]);
  const current = money && {upfront: money.atStart, monthly: money.eachMonth, tco: money.tco, months: money.months};
  return {tiers, current};
}

/** Requests the price of a canary management cluster. */
export const requestCanaryOffer = (input: ScenarioInput): Promise<PlannerQueryResults["canary"]> =>
  sendWebWorkerQuery(forecaster, "canary", input, {type: "canary", today: getTodayIsoDate()});

/** Requests the cost of following the NKP scaling guide's clusters per management cluster. */
export const requestNkpGuidance = (input: ScenarioInput): Promise<string> =>
  sendWebWorkerQuery(comparer, "nkp-guidance", input, {type: "nkpGuidance", today: getTodayIsoDate()});

/** Requests the ranked designs and ways to save. `onProgress` receives the fraction of the search that is done. */
export function requestDesignReport(
  input: ScenarioInput,
  options: SearchOptions,
  onProgress?: (fraction: number) => void
): Promise<PlannerQueryResults["designs"]> {
  const question: PlannerQuery = {type: "designs", today: getTodayIsoDate(), ...options};
  const message = {question, setting: buildQueryContext(input, "")};
  return searcher.request("designs", message, onProgress) as Promise<PlannerQueryResults["designs"]>;
}

/** Requests the lowest-cost design, the recommended design and the design that survives a region. */
export const requestDesignOptions = (input: ScenarioInput): Promise<PlannerQueryResults["options"]> =>
  sendWebWorkerQuery(searcher, "options", input, {type: "options", today: getTodayIsoDate()});

/** Requests the recommended design, if it costs clearly less than the plan. */
export const requestCheaperDesign = (input: ScenarioInput): Promise<PlannerQueryResults["cheaperDesign"]> =>
  sendWebWorkerQuery(searcher, "cheaper-design", input, {type: "cheaperDesign", today: getTodayIsoDate()});

export function cancelDesignSearch(): void {
  searcher.cancel("cheaper-design");
  searcher.cancel("designs");
  searcher.cancel("options");
}

/** Requests the forecast cost of a scenario with some savings applied. */
export const requestCombinedSavings = (input: ScenarioInput): Promise<PlannerQueryResults["assessment"]> =>
  sendWebWorkerQuery(searcher, "savings", input, {type: "assessment", today: getTodayIsoDate()});

/** Requests the number of workload clusters that the budget covers. It is `undefined` without a budget. */
export async function requestClustersWithinBudget(input: ScenarioInput): Promise<number | undefined> {
  if (typeof input.budget !== "number") return undefined;
  return sendWebWorkerQuery(forecaster, "budget-clusters", input, {type: "budgetClusters"});
}

/** How the current plan measures up to the requirements. */
export interface RequirementStatus {
  readonly design: PlannerQueryResults["assessment"];
  readonly clustersWithinBudget: number | undefined;
}

export async function requestRequirementStatus(input: ScenarioInput): Promise<RequirementStatus> {
  const [design, clustersWithinBudget] = await Promise.all([
    sendWebWorkerQuery(forecaster, "assessment", input, {type: "assessment", today: getTodayIsoDate()}),
    requestClustersWithinBudget(input)
  ]);
  return {design, clustersWithinBudget};
}

/** Asks a Web Worker to split a fleet size slider's range into segments by the number of management clusters needed. */
export const requestManagementClusterCountRanges = (
  input: ScenarioInput,
  kind: FleetSizeSliderMode,
  range: SliderRange
): Promise<PlannerQueryResults["zones"]> =>
  sendWebWorkerQuery(comparer, kind === "machines" ? "machine-zones" : "cluster-zones", input, {
    type: "zones",
    kind,
    range
  });

/**
 * Requests the P90 budget: the TCO in USD that 90% of simulations stay below. It uses the uncertainty ranges in the
 * URL.
 */
export async function requestP90TcoUsd(input: ScenarioInput): Promise<PlannerQueryResults["budget"]> {
  const today = getTodayIsoDate();
  const uncertainty = readUncertaintyParameters();

  return sendWebWorkerQuery(simulator, "budget", input, {type: "budget", today}, uncertainty);
}

const requestCostTotals = (input: ScenarioInput): Promise<PlannerQueryResults["money"]> =>
  sendWebWorkerQuery(forecaster, "budget-money", input, {type: "money", today: getTodayIsoDate()});

/** Requests a simulation of how much each uncertain parameter affects the amortized monthly cost. */
export const requestCostSensitivity = (input: ScenarioInput): Promise<PlannerQueryResults["outcome"]> =>
  sendWebWorkerQuery(simulator, "outcome", input, {type: "outcome", outcome: "month"}, readUncertaintyParameters());

/** Requests a simulation of the fleet's growth, using the uncertainty ranges in the page's URL. */
export const requestGrowthSimulation = (input: ScenarioInput): Promise<PlannerQueryResults["growth"]> =>
  sendWebWorkerQuery(
    simulator,
    "growth",
    input,
    {type: "growth", today: getTodayIsoDate()},
    readUncertaintyParameters()
  );

/** Returns the parameters of the page's URL that configure simulations. */
export function readUncertaintyParameters(): string {
  const parameters = location.search.slice(1).split("&");
  return parameters.filter((parameter) => parameter.startsWith("u.")).join("&");
}

function buildQueryContext(input: ScenarioInput, uncertainty: string): PlannerQueryInputs {
  const text = input.ownBook ? readSavedPriceBook(input.ownBook) : "";
  const customBook = text && input.ownBook ? {custom: {name: input.ownBook, text}} : {};
  // A link always names the sizing method and orders the settings, and its scenario must still find its cached results.
  const settings = Object.entries({...input, basis: input.basis ?? scenarioFields.basis.default});
  const sorted = Object.fromEntries(settings.sort(([a], [b]) => (a < b ? -1 : 1)));
  return {input: sorted, today: getTodayIsoDate(), uncertainty, book: {id: resolvePriceBookId(input), ...customBook}};
}
