// Selects the three designs that the Overview, the Layouts page and the decision memo present side by side.

import {groups, least} from "d3-array";
import {lowerFirst, upperFirst} from "../../common/text/format.js";
import {listLoadedPriceBooks} from "../../inputs/catalog/catalog-prices.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {cloudCommitmentTermLabels} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {commitmentTermMonths} from "../../model/cost/cost.js";
import {plan} from "../../model/plan/plan.js";
import {
  applyChanges,
  assessDesign,
  type DesignAssessment,
  describeDesignVerdict
} from "../designs/assessment/assess.js";
import {findSurvivalObstacle} from "../designs/assessment/survival.js";
import {automaticPlacement} from "../designs/assessment/trade-offs.js";
import {getLayoutNameAndDescription} from "../designs/candidates/describe.js";
import {type DesignSearchResult, searchDesignsInSteps} from "../designs/search.js";
import {runPart, runSteps, type Steps} from "../designs/steps.js";
import {type LargestFailures, summarizeLargestFailures} from "../failure/largest.js";
import {usesRecommendedServer} from "../search/servers.js";

/** Why a design is presented. A design that is in the list only because it is the plan on screen has no role. */
export type DesignRole = "lowest-cost" | "recommended" | "survives-region";

/** One column of the options table. */
export interface DesignOption extends LargestFailures {
  /** It has several entries if options coincide. */
  readonly roles: readonly DesignRole[];
  /** The roles in words, such as "Lowest cost and recommended", or "This plan" if it has none. */
  readonly label: string;
  readonly isCurrent: boolean;
  /** The settings that turn the scenario into this option. It is empty for the current plan. */
  readonly changes: ScenarioInput;
  readonly design: DesignAssessment;
  /** The management clusters in words, such as "1 management cluster per region". */
  readonly description: string;
  /** What else sets the option apart, such as its reserve or commitment. It can be "". */
  readonly details: string;
  /** What the option gives up or fails to meet. It can be "". */
  readonly verdict: string;
}

export interface DesignOptions {
  /** The options in display order. The current plan is always among them. */
  readonly options: readonly DesignOption[];
  /** A sentence for each role that no design fills. */
  readonly notes: readonly string[];
  /** The number of months in the TCO. */
  readonly months: number;
}

interface Candidate {
  readonly role?: DesignRole;
  readonly changes: ScenarioInput;
}

/**
 * Finds the lowest-cost design, the recommended design and the design that survives a region, under the scenario's
 * requirements.
 *
 * @param today the current ISO date, in UTC
 * @throws Error if the catalog has no price book
 */
export function findDesignOptions(input: ScenarioInput, catalog: Catalog, today: string): DesignOptions {
  return runSteps(findDesignOptionsInSteps(input, catalog, today));
}

/** @param searched the scenario's search without trade-offs, if the caller already has it */
export function* findDesignOptionsInSteps(
  input: ScenarioInput,
  catalog: Catalog,
  today: string,
  searched?: DesignSearchResult
): Steps<DesignOptions> {
  const scenario = completeScenario(input, catalog);
  const search = (changes: ScenarioInput) =>
    searchDesignsInSteps(applyChanges(input, changes), catalog, today, {skipsTradeOffs: true});

  const result = searched ?? (yield* runPart(search({}), 0, 0.5));
  const recommended = result.designs.find(({isRecommended}) => isRecommended);
  const lowest = result.designs.find(({isLowestCost}) => isLowestCost);

  const needsSearch = scenario.survive !== "region" && scenario.regions.length > 1;
  const requirement: ScenarioInput = {
    ...(scenario.survive !== "region" && {survive: "region"}),
    // A server that Headroom recommended for this design need not suit one with a failover reserve.
    ...(needsSearch && usesRecommendedServer(input, catalog, today) && {...automaticPlacement, server: []})
  };
  const surviving = findSurvivingDesign(
    needsSearch ? yield* runPart(search(requirement), 0.5, 0.95) : scenario.survive === "region" ? result : undefined
  );

  const candidates: (Candidate | undefined)[] = [
    lowest && {role: "lowest-cost", changes: addCheapestCommitment(input, lowest.changes, catalog, today)},
    recommended && {role: "recommended", changes: recommended.changes},
    surviving && {role: "survives-region", changes: {...requirement, ...surviving.changes}},
    {changes: {}}
  ];

  const explainNoSurvivor = () => findSurvivalObstacle(plan(applyChanges(input, requirement), catalog), catalog);
  const notes = [
    !recommended && formatMessage(catalog, "option/no-recommendation", {hasRequirements: result.hasRequirements}),
    !surviving && formatMessage(catalog, "option/no-survivor", {reason: explainNoSurvivor()})
  ];
  return {
    options: mergeCandidates(
      candidates.flatMap((candidate) => candidate ?? []),
      input,
      catalog,
      today
    ),
    notes: notes.flatMap((note) => note || []),
    months: result.months
  };
}

/** Returns the best design that works and survives, even if it misses another requirement, such as the budget. */
function findSurvivingDesign(result: DesignSearchResult | undefined) {
  return result?.designs.find(
    ({fault, misses}) => !fault && !misses.some(({requirement}) => requirement === "survive")
  );
}

/** Adds the commitment that lowers the TCO most and ends within the forecast, if the scenario pays on demand and the saving is significant. */
function addCheapestCommitment(
  input: ScenarioInput,
  changes: ScenarioInput,
  catalog: Catalog,
  today: string
): ScenarioInput {
  if (completeScenario(input, catalog).commitment !== "on-demand") return changes;

  const assess = (candidate: ScenarioInput) => assessDesign(applyChanges(input, candidate), catalog, today);
  const threshold = assess(changes).tco * (1 - getModelParameterRow(catalog, "costs-alike").value / 100);
  const committed = (["1yr", "3yr"] as const)
    .filter((term) => (commitmentTermMonths[term] ?? 0) <= assess(changes).months)
    .filter((term) => listLoadedPriceBooks(catalog).some(({instances}) => instances.some((row) => row.term === term)))
    .map((commitment) => ({...changes, commitment}))
    .filter((candidate) => assess(candidate).meetsRequirements && assess(candidate).tco < threshold);
  return least(committed, (candidate) => assess(candidate).tco) ?? changes;
}

/** Turns candidates into options. Those with the same design and cost become one option with several roles. */
function mergeCandidates(
  candidates: readonly Candidate[],
  input: ScenarioInput,
  catalog: Catalog,
  today: string
): DesignOption[] {
  const assessed = candidates.map((candidate) => ({
    ...candidate,
    design: assessDesign(applyChanges(input, candidate.changes), catalog, today)
  }));
  const alike = groups(assessed, ({design}) => [design.name, design.details, design.tco, design.tradeOff].join());

  return alike.map(([, members]) => {
    const roles = members.flatMap(({role}) => role ?? []);
    const current = members.find(({role}) => !role);
    const {changes, design} = (current ?? members[0]) as (typeof members)[number];
    const planned = plan(applyChanges(input, changes), catalog);

    const names = roles.map((role) => formatMessage(catalog, `option/${role}`));
    const commitment = changes.commitment && cloudCommitmentTermLabels[changes.commitment];
    return {
      roles,
      label: upperFirst(formatMessage(catalog, "option/label", {names})),
      isCurrent: current !== undefined,
      changes,
      design,
      description: upperFirst(getLayoutNameAndDescription(planned, catalog).description),
      details: upperFirst([commitment, lowerFirst(design.details)].filter(Boolean).join(", ")),
      verdict: describeDesignVerdict(design),
      ...summarizeLargestFailures(planned, catalog)
    };
  });
}
