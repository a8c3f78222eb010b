// Finds the design with the lowest TCO that meets a scenario's requirements in every month. It screens the design space
// at a few sample months, and then forecasts only the candidates that could win and those that show the trade-offs.
// See docs/designs.md.

import {groups, least, min, sort, sum} from "d3-array";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {FieldKey, Scenario, ScenarioInput} from "../../inputs/scenario/fields.js";
import {createScreener, type SampledFleet, type ScreenedCandidate, sampleFleet} from "../search/screen.js";
import {findBetterServer} from "../search/servers.js";
import {applyChanges, assessDesign, type DesignAssessment} from "./assessment/assess.js";
import {
  formatRequirementValue,
  hasRequirements,
  type RequirementId,
  requirementIds
} from "./assessment/requirements.js";
import {survivedFailureLabels} from "./assessment/survival.js";
import {type CandidateSeries, listPlacements, listRequiredReserves, listTopologies} from "./candidates/space.js";
import {mapInSteps, runPart, runSteps, type Steps} from "./steps.js";

/** A design that the search has forecast. */
export interface RankedDesign extends DesignAssessment {
  /** The settings that turn the searched scenario into this design. It is empty for the current design. */
  readonly changes: ScenarioInput;
  /** The searched scenario with `changes` applied. */
  readonly scenario: ScenarioInput;
  readonly isCurrent: boolean;
  readonly isRecommended: boolean;
  /** Whether the design has the lowest TCO of those that qualify. Unlike the recommendation, it can have a trade-off. */
  readonly isLowestCost: boolean;
}

/** A change to one requirement with which a design qualifies. */
export interface Relaxation {
  readonly requirement: RequirementId;
  /** The change in words, such as "Allow an RTO of 64 min". */
  readonly label: string;
  /** The settings that relax the requirement and select the design. */
  readonly changes: ScenarioInput;
  /** The name of the design that then qualifies. */
  readonly design: string;
  readonly tco: number;
}

export interface DesignSearchResult {
  /**
   * The designs that qualify, from the lowest TCO to the highest and with trade-offs last, and then the others, closest
   * first. The current design is always among them.
   */
  readonly designs: readonly RankedDesign[];
  /** The ways to relax one requirement. The list is empty if a design is recommended. */
  readonly relaxations: readonly Relaxation[];
  readonly hasRequirements: boolean;
  /** The number of months in the TCO. */
  readonly months: number;
  /** The ISO date of the planning horizon. */
  readonly until: string;
  /** The number of distinct candidates that were screened. */
  readonly screened: number;
}

export interface SearchOptions {
  /** Whether to skip the designs that only show a trade-off. It about halves the time, for callers that need the best. */
  readonly skipsTradeOffs?: boolean | undefined;
}

/** A series ends once a qualifying count costs this many times the best one, because each cluster adds fixed overhead. */
const MAX_COST_RATIO = 1.5;
/**
 * A candidate is forecast if its estimate, corrected by the forecasts so far, is within this fraction of the best TCO.
 * Estimates are this uncertain because node sizes can change between the sample months.
 */
const ESTIMATE_MARGIN = 0.05;
const MAX_FINALISTS = 12;
/** Sample months only approximate the forecast's costs, so a budget that they miss by this factor may still be met. */
const BUDGET_TOLERANCE = 1.1;
/** The most designs that are forecast to show each trade-off: lower cost, and more resilience. */
const MAX_TRADE_OFFS = 3;
/** A costlier design is shown only if it cuts the recovery time or the blast radius to this fraction or less. */
const MIN_IMPROVEMENT = 0.85;

/**
 * Searches layouts, growth policies, failover reserves, topologies and servers.
 *
 * @param today the current ISO date, in UTC
 * @throws Error if the catalog has no price book
 */
export function searchDesigns(input: ScenarioInput, catalog: Catalog, today: string): DesignSearchResult {
  return runSteps(searchDesignsInSteps(input, catalog, today));
}

export function* searchDesignsInSteps(
  input: ScenarioInput,
  catalog: Catalog,
  today: string,
  {skipsTradeOffs}: SearchOptions = {}
): Steps<DesignSearchResult> {
  const fleet = sampleFleet(input, catalog, today);
  const {scenario} = fleet;
  const screen = createScreener(fleet);

  const forecasts = new Map<ScreenedCandidate, DesignAssessment>();
  const forecast = (candidate: ScreenedCandidate) => {
    const assessment = assessDesign(applyChanges(input, candidate.changes), catalog, today);
    forecasts.set(candidate, assessment);
    return assessment;
  };

  // A candidate that looks like the current design can still differ between the samples, which matters if this one fails.
  const current = screen({});
  const knownKeys = new Set(qualifies(forecast(current)) ? [current.key] : []);
  const isNew = ({key}: ScreenedCandidate) => !knownKeys.has(key) && knownKeys.add(key);
  yield 0.05;

  // Screen the designs that can be recommended.
  const reserves = listRequiredReserves(scenario);
  const placements = yield* runPart(screenSeries(listPlacements(reserves, fleet), screen, fleet), 0.05, 0.4);
  const candidates = rank(placements.filter(isNew), scenario);

  // Find the recommendation, and then any design that costs less by giving something up.
  const withTradeOffs = candidates.filter(({tradeOff}) => tradeOff);
  yield* runPart(forecastFinalists(candidates, compareDesigns, forecast, forecasts, scenario), 0.4, 0.6);
  yield* runPart(forecastFinalists(withTradeOffs, compareIgnoringTradeOffs, forecast, forecasts, scenario), 0.6, 0.7);
  const [best = current] = sort(forecasts.keys(), (a, b) =>
    compareDesigns(forecasts.get(a) ?? a, forecasts.get(b) ?? b, scenario)
  );
  const server = findBetterServer(applyChanges(input, best.changes), catalog, today);
  if (server) forecast(screen({...best.changes, ...server}));

  // Show what failover costs: with a reserve if none is required, and without one if it is.
  const otherSeries = skipsTradeOffs
    ? []
    : listPlacements(reserves.includes("none") ? ["spread", "standby"] : ["none"], fleet);
  const others = otherSeries
    .flatMap((series) => series.slice(0, 2))
    .filter(({hybridManagement}) => hybridManagement !== "hub")
    .map((changes) => ({...best.changes, ...changes}));
  const [otherReserve] = rank((yield* runPart(mapInSteps(others, screen), 0.7, 0.75)).filter(isNew), scenario);

  const tradeOffs = [
    ...selectNearMisses(candidates, best, forecasts.get(best) ?? best, scenario),
    ...selectMoreResilient(candidates, best),
    ...selectHubs(candidates, scenario),
    ...(otherReserve && !otherReserve.fault ? [otherReserve] : [])
  ];
  const remaining = [...new Set(tradeOffs)].filter((candidate) => !forecasts.has(candidate));
  yield* runPart(mapInSteps(skipsTradeOffs ? [] : remaining, forecast), 0.75, 1);

  const designs = rankForecasts(forecasts, current, input, scenario, catalog);
  const last = fleet.samples.at(-1) ?? fleet.samples[0];
  return {
    designs,
    relaxations: designs[0]?.isRecommended ? [] : listRelaxations(designs, scenario, catalog),
    hasRequirements: hasRequirements(scenario),
    months: last.month,
    until: last.date,
    screened: knownKeys.size
  };
}

/**
 * Returns whether the screening finds any design without a trade-off that is estimated to cost less than the current
 * one. It forecasts no candidate, so it rules out a large saving in a fraction of the time of a search.
 */
export function* screenForCheaperDesign(input: ScenarioInput, catalog: Catalog, today: string): Steps<boolean> {
  const fleet = sampleFleet(input, catalog, today);
  const screen = createScreener(fleet);
  const current = screen({});
  const candidates = yield* screenSeries(listPlacements(listRequiredReserves(fleet.scenario), fleet), screen, fleet);
  return candidates.some(({tco, fault, tradeOff}) => !fault && !tradeOff && tco < current.tco);
}

type Outcome = Pick<DesignAssessment, "tco" | "misses" | "fault" | "drawback" | "tradeOff">;
type Comparator = (a: Outcome, b: Outcome, scenario: Scenario) => number;

/** Returns whether a design can be recommended. */
export const qualifies = ({misses, fault, drawback}: Outcome): boolean => !misses.length && !fault && !drawback;

/** Orders designs that qualify by TCO, with trade-offs last, and the others by how close they come. */
function compareDesigns(a: Outcome, b: Outcome, scenario: Scenario): number {
  const countProblems = ({misses, drawback}: Outcome) => misses.length + Number(Boolean(drawback));
  // The TCO already orders the designs that are over budget.
  const sumExcess = ({misses}: Outcome) =>
    sum(misses, ({requirement, needed}) =>
      requirement === "budget" ? 0 : needed === null ? 1 : needed / Number(scenario[requirement]) - 1
    );

  return (
    Number(Boolean(a.fault)) - Number(Boolean(b.fault)) ||
    countProblems(a) - countProblems(b) ||
    sumExcess(a) - sumExcess(b) ||
    Number(Boolean(a.tradeOff)) - Number(Boolean(b.tradeOff)) ||
    a.tco - b.tco
  );
}

const compareIgnoringTradeOffs: Comparator = (a, b, scenario) =>
  compareDesigns({...a, tradeOff: ""}, {...b, tradeOff: ""}, scenario);

/** Returns a candidate's likely outcome, giving it the benefit of the doubt if it is only just over budget. */
function forgiveEstimate(candidate: ScreenedCandidate, {budget}: Scenario): Outcome {
  const misses = candidate.misses.filter(
    ({requirement, needed}) => requirement !== "budget" || needed === null || needed > Number(budget) * BUDGET_TOLERANCE
  );
  return {...candidate, misses};
}

function rank(
  candidates: readonly ScreenedCandidate[],
  scenario: Scenario,
  compare: Comparator = compareDesigns
): ScreenedCandidate[] {
  return candidates.toSorted((a, b) => compare(forgiveEstimate(a, scenario), forgiveEstimate(b, scenario), scenario));
}

/** Screens each series from its lowest count upward, in every topology, until more management clusters only add cost. */
function* screenSeries(
  allSeries: readonly CandidateSeries[],
  screen: (changes: ScenarioInput) => ScreenedCandidate,
  fleet: SampledFleet
): Steps<ScreenedCandidate[]> {
  const screened: ScreenedCandidate[] = [];
  // A design with a trade-off competes only for the lowest cost, and does not rule out a design without one.
  const isTooCostly = ({tco, tradeOff}: ScreenedCandidate) =>
    screened.some((other) => qualifies(other) && (tradeOff || !other.tradeOff) && tco > MAX_COST_RATIO * other.tco);

  for (const [index, series] of allSeries.entries())
    for (const placement of series) {
      const candidates = listTopologies(placement, fleet).map(screen);
      screened.push(...candidates);
      yield index / allSeries.length;

      if (candidates.every(isTooCostly)) break;
    }

  return screened;
}

/** Forecasts candidates in order of their estimates, until none of the rest is likely to beat the best so far. */
function* forecastFinalists(
  candidates: readonly ScreenedCandidate[],
  compare: Comparator,
  forecast: (candidate: ScreenedCandidate) => DesignAssessment,
  forecasts: ReadonlyMap<ScreenedCandidate, DesignAssessment>,
  scenario: Scenario
): Steps<void> {
  for (const [index, candidate] of rank(candidates, scenario, compare).slice(0, MAX_FINALISTS).entries()) {
    const best = least(forecasts.values(), (a, b) => compare(a, b, scenario)) as DesignAssessment;
    const correction = min(forecasts, ([estimate, {tco}]) => tco - estimate.tco) ?? 0;
    const tco = candidate.tco + correction - ESTIMATE_MARGIN * best.tco;
    // The estimates are corrected only by the current design so far, so the leader is forecast in any case.
    const isUncorrected = forecasts.size === 1 && index === 0;
    if (!isUncorrected && compare({...forgiveEstimate(candidate, scenario), tco}, best, scenario) > 0) return;

    if (!forecasts.has(candidate)) forecast(candidate);
    yield (index + 1) / (index + 3);
  }
}

/**
 * Selects the best candidate for each combination of missed requirements. If a design qualifies, only cheaper candidates
 * are of interest.
 */
function selectNearMisses(
  candidates: readonly ScreenedCandidate[],
  best: ScreenedCandidate,
  outcome: Outcome,
  scenario: Scenario
): ScreenedCandidate[] {
  const missing = candidates.filter(({misses, fault, drawback}) => misses.length && !fault && !drawback);
  const isSolved = qualifies(outcome);
  const ordered = isSolved
    ? sort(
        missing.filter(({tco}) => tco < best.tco),
        ({tco}) => tco
      )
    : rank(missing, scenario);

  // Missing a requirement from the start is a different trade-off than missing it later.
  const byMisses = groups(ordered, ({misses}) =>
    misses.map(({requirement, month}) => `${requirement}${isSolved && month > 0}`).join()
  );
  return byMisses.slice(0, MAX_TRADE_OFFS).flatMap(([, [first]]) => first ?? []);
}

/** Selects the cheapest candidates that each improve clearly on the recovery time or blast radius of the one before. */
function selectMoreResilient(candidates: readonly ScreenedCandidate[], best: ScreenedCandidate): ScreenedCandidate[] {
  const selected: ScreenedCandidate[] = [];
  let {recoveryMinutes, blastRadius} = best;

  for (const candidate of sort(candidates, ({tco}) => tco)) {
    const isBetter =
      candidate.recoveryMinutes <= MIN_IMPROVEMENT * recoveryMinutes ||
      (candidate.blastRadius <= MIN_IMPROVEMENT * blastRadius && candidate.recoveryMinutes <= recoveryMinutes);
    if (!isBetter || candidate.fault || candidate.drawback || candidate.tradeOff) continue;

    selected.push(candidate);
    ({recoveryMinutes, blastRadius} = candidate);
  }
  return selected.slice(0, MAX_TRADE_OFFS);
}

/** Selects the best candidate with one hub in each provider of a hybrid fleet. */
function selectHubs(candidates: readonly ScreenedCandidate[], scenario: Scenario): ScreenedCandidate[] {
  const hubs = candidates.filter(({changes, fault}) => changes.hybridManagement === "hub" && !fault);
  // The topology is a separate trade-off, so each hub is shown with the scenario's own.
  const comparable = hubs.filter(
    ({changes}) => changes.managementTopology !== "compact" || scenario.managementTopology === "compact"
  );
  return groups(rank(comparable, scenario), ({changes}) => changes.globalRegion).flatMap(([, [first]]) => first ?? []);
}

/** Ranks the forecast designs, and drops those that do not work or turned out to be the same as an earlier one. */
function rankForecasts(
  forecasts: ReadonlyMap<ScreenedCandidate, DesignAssessment>,
  current: ScreenedCandidate,
  input: ScenarioInput,
  scenario: Scenario,
  catalog: Catalog
): RankedDesign[] {
  const distinct = groups(forecasts, ([, {name, tco, failoverReserve, misses, tradeOff}]) =>
    [name, tco, failoverReserve, misses.length, tradeOff].join()
  ).flatMap(([, [first]]) => (first && (first[0] === current || !first[1].fault) ? [first] : []));

  // The current design wins a tie, so that a negligible saving never replaces it.
  const tieFactor = 1 - getModelParameterRow(catalog, "costs-alike").value / 100;
  const favorCurrent = (design: DesignAssessment) =>
    design === forecasts.get(current) ? {...design, tco: design.tco * tieFactor} : design;

  const ranked = distinct.sort(([, a], [, b]) => compareDesigns(favorCurrent(a), favorCurrent(b), scenario));
  const qualifying = ranked.map(([, assessment]) => assessment).filter(qualifies);
  const lowestCost = least(qualifying, (design) => Math.round(favorCurrent(design).tco));
  return ranked.map(([candidate, assessment], index) => ({
    ...assessment,
    changes: omitUnchanged(candidate.changes, scenario),
    scenario: applyChanges(input, candidate.changes),
    isCurrent: candidate === current,
    isRecommended: index === 0 && qualifies(assessment),
    isLowestCost: assessment === lowestCost
  }));
}

/** Removes the settings that the scenario already has, so that a design's flags show only what differs. */
function omitUnchanged(changes: ScenarioInput, scenario: Scenario): ScenarioInput {
  return Object.fromEntries(Object.entries(changes).filter(([key, value]) => scenario[key as FieldKey] !== value));
}

/** Finds, for each requirement, the closest design that misses only that one. */
function listRelaxations(designs: readonly RankedDesign[], scenario: Scenario, catalog: Catalog): Relaxation[] {
  return requirementIds.flatMap((requirement) => {
    const design = designs.find(
      ({misses, fault, drawback}) =>
        misses.length === 1 && misses[0]?.requirement === requirement && !fault && !drawback
    );
    const needed = design?.misses[0]?.needed ?? null;
    if (!design || (needed === null && requirement !== "survive")) return [];

    const value = requirement === "survive" ? "none" : needed;
    const label = formatMessage(catalog, `design/relax/${requirement}`, {
      failure: survivedFailureLabels[scenario.survive],
      value: requirement !== "survive" && formatRequirementValue(requirement, needed ?? 0)
    });
    // Without the requirement, "auto" would no longer keep the design's reserve.
    const reserve = requirement === "survive" && {failoverReserve: design.failoverReserve};
    const changes = {...design.changes, ...reserve, [requirement]: value};
    const {tco} = design;
    return {requirement, label, changes, design: design.name, tco};
  });
}
