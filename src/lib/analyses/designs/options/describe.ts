// Turns an assessed design into a row: its name, its price against the plan on screen, its failures and its problems.

import {memoize} from "../../../common/engine/memoize.js";
import {lowerFirst, upperFirst} from "../../../common/text/format.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import {listLinks} from "../../../model/placement/latency.js";
import {type LargestFailures, summarizeLargestFailures} from "../../failure/largest.js";
import {findWorstRoundTrip} from "../../regions/round-trips.js";
import type {DesignAssessment} from "../assessment/assess.js";
import {survivedFailureLabels} from "../assessment/survival.js";
import {sumWanMbps} from "../assessment/wan.js";
import type {Fleet} from "../candidates/settings.js";
import {priceOffer} from "../offers/offer.js";
import {nameDesign} from "./names.js";
import {type Outcome, qualifies} from "./outcomes.js";
import type {Option} from "./rows.js";

/** Each failure plans its survivors, so another design than the plan on screen is tested at its most exposed hubs. */
const MAX_TESTED_HUBS = 3;

/** Returns a row without labels. */
export function toOption(id: string, outcome: Outcome, fleet: Fleet): Option {
  const {input, scenario, catalog, today, planBom} = fleet;
  const {changes, design, keepsLevel} = outcome;
  const {name, description} = nameDesign(changes, fleet);
  const isCurrent = !Object.keys(changes).length;
  const text = (key: MessageKey<"layout-row">, params: MessageParams) =>
    formatMessage(catalog, `layout-row/${key}`, params);

  const {ordered} = planBom(changes);
  const maxHubs = isCurrent ? Infinity : MAX_TESTED_HUBS;
  const failures = getFailures(design, maxHubs, () => summarizeLargestFailures(ordered, catalog, maxHubs));
  const {isCovered} = scenario.survive === "region" ? failures.regionFailure : failures.clusterFailure;

  const misses = design.misses.map(({summary}) => summary);
  const failure = survivedFailureLabels[scenario.survive];
  const drops = !keepsLevel && text("drops", {failure, isCovered});
  const moves = design.movedClusters > 0 && formatMessage(catalog, "design/moves", {moved: design.movedClusters});
  const tradeOffs = [
    design.drawback,
    design.tradeOff,
    moves && !lowerFirst(design.tradeOff).includes(moves) && upperFirst(moves)
  ];
  const fault = design.fault && text("fault", {fault: upperFirst(design.fault)});
  const join = (sentences: readonly (string | false)[]) => sentences.filter(Boolean).join(". ");

  return {
    id,
    name,
    description,
    changes,
    isCurrent,
    offer: {...priceOffer(input, changes, catalog, today), id, label: name},
    level: outcome.level,
    regions: ordered.management.regions.map(({managementClusters}) => managementClusters),
    hubs: outcome.hubs,
    roundTrip: findWorstRoundTrip(listLinks(ordered, catalog)),
    wanMbps: sumWanMbps(ordered, catalog),
    isSlow: outcome.reach === "slow",
    unmanagedShare: failures.regionFailure.unmanaged / ordered.scenario.clusters,
    ...failures,
    problem: fault || join([drops && text("misses", {failure}), ...misses]),
    tradeOffs: fault ? "" : join(tradeOffs),
    verdict: fault || join([drops, ...misses, ...tradeOffs]),
    note: design.layout === "hierarchical" ? formatMessage(catalog, "layout-note/hierarchical") : "",
    keepsLevel,
    meetsRequirements: design.meetsRequirements && keepsLevel,
    qualifies: qualifies(outcome),
    isBest: false,
    isRecommended: false,
    reason: "",
    isLowestCost: false
  };
}

/** Keeps a design's failures with its assessment, because a page asks for the same rows at several depths. */
const getFailures = memoize(
  (_design: DesignAssessment, _maxHubs: number, summarize: () => LargestFailures) => summarize(),
  (design, maxHubs) => [design, maxHubs]
);
