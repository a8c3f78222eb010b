// Estimates a candidate's TCO and checks its requirements from a few sample months. This takes a fraction of the time of
// a forecast, so the search can discard most candidates without one.

import {greatest, max, pairs, range, sort, sum} from "d3-array";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario, ScenarioInput} from "../../inputs/scenario/fields.js";
import {usesHybridHub} from "../../inputs/scenario/region-providers.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {
  type MonthlyFleetSize,
  projectFleetAtMonth,
  resolveForecastInputs,
  withFleetSize
} from "../../model/fleet/projection.js";
import {outgrowsServers} from "../../model/plan/periods.js";
import {getServerModel, type Plan, plan} from "../../model/plan/plan.js";
import {explainRejection, findDrawback, getKeptReserve} from "../designs/assessment/assess.js";
import {findRequirementMisses, type RequirementMiss} from "../designs/assessment/requirements.js";
import {describeTradeOff} from "../designs/assessment/trade-offs.js";
import {countLargestShare, findSlowestRecovery} from "../failure/resilience.js";

/** A scenario with the months of its forecast at which candidates are sampled. */
export interface SampledFleet {
  readonly scenario: Scenario;
  readonly catalog: Catalog;
  /** The first, middle, largest and last fleets, in order of time. */
  readonly samples: readonly [MonthlyFleetSize, ...MonthlyFleetSize[]];
  /** The sample with the most machines. */
  readonly peak: MonthlyFleetSize;
}

export function sampleFleet(input: ScenarioInput, catalog: Catalog, today: string): SampledFleet {
  const scenario = completeScenario(input, catalog);
  const growth = resolveForecastInputs(scenario, today);
  const {horizon} = growth.settings;
  const fleets = range(horizon + 1).map((month) => projectFleetAtMonth(month, growth));

  const peak = greatest(fleets.toReversed(), ({machines}) => machines) as MonthlyFleetSize;
  const months = sort(new Set([0, Math.floor(horizon / 2), peak.month, horizon]));
  const samples = months.map((month) => fleets[month]) as [MonthlyFleetSize, ...MonthlyFleetSize[]];
  return {scenario, catalog, samples, peak};
}

/** Designs a candidate from scratch for one month's fleet. */
export function planSample(
  changes: ScenarioInput,
  fleet: MonthlyFleetSize,
  {scenario, catalog}: SampledFleet,
  serverModel?: string
): Plan {
  return plan({...withFleetSize(scenario, fleet), ...changes}, catalog, {serverModel});
}

/** What the sample months show about a candidate. */
export interface ScreenedCandidate {
  readonly changes: ScenarioInput;
  /** A key that is equal for candidates with the same hardware in every sample month. */
  readonly key: string;
  /** An approximation of the TCO in USD. It differs from the forecast by a similar amount for all candidates. */
  readonly tco: number;
  readonly recoveryMinutes: number;
  readonly blastRadius: number;
  readonly misses: readonly RequirementMiss[];
  readonly fault: string;
  readonly drawback: string;
  readonly tradeOff: string;
}

/** Creates a function that screens candidates. Candidates that agree in a sample month share that month's plan. */
export function createScreener(fleet: SampledFleet): (changes: ScenarioInput) => ScreenedCandidate {
  const {samples, catalog} = fleet;
  const plansByKey = new Map<string, Plan>();
  const screenedByKey = new Map<string, ScreenedCandidate>();

  // A plan is priced on first use, which takes much longer than placing its management clusters.
  const planOnce = (changes: ScenarioInput, sample: MonthlyFleetSize, serverModel?: string) => {
    const planned = planSample(changes, sample, fleet, serverModel);
    const key = [sample.clusters, sample.machines, serverModel, identifyDesign(planned)].join();
    if (!plansByKey.has(key)) plansByKey.set(key, planned);
    return {key, plan: plansByKey.get(key) as Plan};
  };

  const planLater = (changes: ScenarioInput, sample: MonthlyFleetSize, serverModel: string | undefined) => {
    const kept = planOnce(changes, sample, serverModel);
    const isOutgrown = serverModel !== undefined && outgrowsServers(kept.plan);
    return isOutgrown ? planOnce({...changes, server: [], serverSize: "auto"}, sample) : kept;
  };

  return (changes) => {
    const first = planOnce(changes, samples[0]);
    const months = [first, ...samples.slice(1).map((sample) => planLater(changes, sample, getServerModel(first.plan)))];
    const key = months.map((month) => month.key).join(";");

    const screened = screenedByKey.get(key) ?? {
      changes,
      key,
      tco: estimateTco(
        months.map((month) => month.plan),
        samples
      ),
      recoveryMinutes: findSlowestRecovery(first.plan, catalog).minutes,
      blastRadius: countLargestShare(first.plan) / first.plan.scenario.clusters,
      misses: findRequirementMisses(months, catalog),
      fault: explainRejection(months, catalog),
      drawback: findDrawback(months, catalog),
      tradeOff: describeTradeOff(months, catalog)
    };
    screenedByKey.set(key, screened);
    return {...screened, changes};
  };
}

/** Returns a key that is equal for plans of one fleet that have the same management clusters and settings. */
function identifyDesign(planned: Plan): string {
  const {management, scenario} = planned;
  const counts = (management.environments ?? [management]).map(({regions}) =>
    regions.map(({managementClusters}) => managementClusters).join("+")
  );
  const addsHardware = management.layout === "sharded" || management.layout === "hierarchical";
  return [
    counts.join("/"),
    addsHardware && management.layout,
    usesHybridHub(scenario) && scenario.regions[0]?.name,
    getKeptReserve(planned),
    scenario.managementTopology,
    scenario.server
  ].join();
}

/** Adds up the sample months. Servers count at their full price, because the TCO does not credit their residual value. */
function estimateTco(plans: readonly Plan[], samples: readonly MonthlyFleetSize[]): number {
  const buysServers = plans.some((planned) => getServerModel(planned) !== undefined);
  const points = plans.map(({cost}, index) => ({
    month: samples[index]?.month ?? 0,
    usd: (buysServers ? cost?.eachMonth.plan : cost?.month.plan) ?? 0
  }));
  const recurring = sum(pairs(points), ([from, to]) => ((to.month - from.month) * (from.usd + to.usd)) / 2);
  if (!buysServers) return recurring;

  // Outgrown servers are replaced, so each model is paid for separately.
  const paidFor = (model: string | undefined) =>
    max(plans, (planned) => (getServerModel(planned) === model ? planned.cost?.upfront.plan : 0));
  return recurring + sum(new Set(plans.map(getServerModel)), paidFor);
}
