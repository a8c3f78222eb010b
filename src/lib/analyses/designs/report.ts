// Combines the design search and the ways to save into the one result that the site and the CLI show.

import {least} from "d3-array";
import {formatUsd, lowerFirst} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {type DesignOffer, offerCheaperDesign} from "../search/offers.js";
import {countClustersWithinBudget} from "./assessment/budget.js";
import {findWaysToSave, type WaysToSave} from "./offers/savings.js";
import {
  type DesignSearchResult,
  qualifies,
  type RankedDesign,
  type SearchOptions,
  searchDesignsInSteps
} from "./search.js";
import {runPart, runSteps, type Steps} from "./steps.js";

/** The ranked designs and savings for a scenario. It holds only plain data. */
export interface DesignReport extends DesignSearchResult, WaysToSave {
  /** The finding in one line, such as "4 management clusters meet your requirements for $31,000 more". */
  readonly headline: string;
  /** The recommended design, or `null` unless the current plan costs over 5% more. */
  readonly cheaperDesign: DesignOffer | null;
  /** The number of workload clusters that the budget covers with the current settings, or `null` without a budget. */
  readonly clustersWithinBudget: number | null;
}

/**
 * Ranks the designs and the ways to save for a scenario.
 *
 * @param today the current ISO date, in UTC
 * @throws Error if the catalog has no price book
 */
export function buildDesignReport(input: ScenarioInput, catalog: Catalog, today: string): DesignReport {
  return runSteps(buildDesignReportInSteps(input, catalog, today));
}

export function* buildDesignReportInSteps(
  input: ScenarioInput,
  catalog: Catalog,
  today: string,
  options?: SearchOptions
): Steps<DesignReport> {
  const search = yield* runPart(searchDesignsInSteps(input, catalog, today, options), 0, 0.65);

  // A design that misses only the budget is still worth combining with other savings.
  const affordable = search.designs.filter(
    ({misses, fault, drawback}) => !fault && !drawback && misses.every(({requirement}) => requirement === "budget")
  );
  const cheaper = [affordable.find(({tradeOff}) => !tradeOff), least(affordable, ({tco}) => Math.round(tco))].flatMap(
    (design) => design ?? []
  );
  const waysToSave = yield* runPart(findWaysToSave(input, catalog, today, ...new Set(cheaper)), 0.65, 1);

  return {
    headline: formatHeadline(search, waysToSave, catalog),
    ...search,
    ...waysToSave,
    cheaperDesign: offerCheaperDesign(search, catalog),
    clustersWithinBudget: countClustersWithinBudget(completeScenario(input, catalog), catalog) ?? null
  };
}

export const getCurrentDesign = ({designs}: DesignSearchResult): RankedDesign =>
  designs.find(({isCurrent}) => isCurrent) as RankedDesign;

function formatHeadline(search: DesignSearchResult, {withinBudget}: WaysToSave, catalog: Catalog): string {
  const {designs, hasRequirements} = search;
  const current = getCurrentDesign(search);
  const recommended = designs.find(({isRecommended}) => isRecommended);
  const text = (id: string, params = {}) =>
    formatMessage(catalog, `design/headline/${id}`, {hasRequirements, ...params});

  if (!recommended) {
    if (withinBudget && current.misses.length === 1) return text("savings", {count: withinBudget.ids.length});
    if (designs.every(({fault}) => fault)) return text("unusable");
    return text(designs.some(({meetsRequirements}) => meetsRequirements) ? "drawbacks" : "none");
  }
  if (recommended === current) return text(current.isLowestCost ? "current" : "recommended");

  const change = Math.round(recommended.tco) - Math.round(current.tco);
  const params = {
    count: recommended.managementClusters,
    more: change > 0 && formatUsd(change),
    less: change < 0 && formatUsd(-change)
  };
  if (change > 0 && qualifies(current)) return text("trade-off", {...params, tradeOff: lowerFirst(current.tradeOff)});
  return text(change < 0 && current.meetsRequirements ? "save" : "fix", params);
}
