// Decides whether to advise a change, and says why the best design is the best.

import {least, sort} from "d3-array";
import {formatUsdInCurrency, getDisplayCurrency} from "../../../common/text/currency.js";
import {formatPercent} from "../../../common/text/format.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import {getRegionProvider} from "../../../inputs/scenario/region-providers.js";
import {getMaxRttMs} from "../../../model/base/round-trips.js";
import {keepsLoadRule} from "../../../model/placement/rule.js";
import {hasRequirements} from "../assessment/requirements.js";
import {survivedFailureLabels} from "../assessment/survival.js";
import {countMigrations} from "../candidates/migrations.js";
import type {Fleet} from "../candidates/settings.js";
import {hasAutomaticLayout} from "./arrangements.js";
import {covers, hasSmallerBlastRadius, isNearer, type Outcome, qualifies, rankLevel, savesEnough} from "./outcomes.js";

const getTco = ({design}: Outcome): number => Math.round(design.tco);

/**
 * Returns the plan on screen, unless it does not qualify, or a row is clearly better and gives up nothing. Returns
 * `undefined` if no row qualifies.
 */
export function findBest(current: Outcome, outcomes: readonly Outcome[], fleet: Fleet): Outcome | undefined {
  const qualifying = sort(outcomes.filter(qualifies), getTco);
  if (!qualifies(current))
    return (
      qualifying.find((other) => keepsNamedHubs(other, fleet) && rankLevel(other) >= rankLevel(current)) ??
      qualifying[0]
    );

  const isBetter = (other: Outcome) =>
    savesEnough(other.design, current.design, fleet.catalog) ||
    (getTco(other) <= getTco(current) && (rankLevel(other) > rankLevel(current) || isNearer(other, current)));
  return (
    qualifying.find((other) => isBetter(other) && covers(other, current) && keepsChoices(other, current, fleet)) ??
    current
  );
}

const keepsNamedHubs = ({hubs}: Outcome, {scenario}: Fleet): boolean =>
  scenario.hubs.every((hub) => hubs.includes(hub));

/** A provider of a hybrid fleet that has no hub depends on another one. */
const countProviders = ({hubs}: Outcome, {scenario}: Fleet): number =>
  new Set(hubs.map((hub) => getRegionProvider(hub, scenario))).size;

const hasController = ({design}: Outcome): boolean => Boolean(design.tcoParts.fleet);

/** Nobody asked for the blast radius of an automatic count, so another design may exceed it by this factor. */
const BLAST_RADIUS_FACTOR = 1.5;

/** Returns whether a design keeps the blast radius of the plan on screen, and what the user chose or may be running. */
function keepsChoices(other: Outcome, current: Outcome, fleet: Fleet): boolean {
  const {scenario, planToday} = fleet;
  if (countProviders(other, fleet) < countProviders(current, fleet)) return false;
  if (hasAutomaticLayout(scenario)) return other.design.blastRadius <= BLAST_RADIUS_FACTOR * current.design.blastRadius;

  const isKept = keepsLoadRule(scenario) || scenario.keptPlacement.length > 0;
  return (
    keepsNamedHubs(other, fleet) &&
    !hasSmallerBlastRadius(current, other) &&
    (hasController(other) || !hasController(current)) &&
    !(isKept && countMigrations(planToday({}), planToday(other.changes)))
  );
}

/** Names the main thing that a design offers beyond another, such as "manages every region locally", or returns "". */
function describeGain(a: Outcome, b: Outcome, fleet: Fleet): string {
  const {scenario, catalog} = fleet;
  const text = (id: MessageKey<"option-gain">, params = {}) => formatMessage(catalog, `option-gain/${id}`, params);
  const maxMs = getMaxRttMs(scenario, catalog);
  const survivesMore = rankLevel(a) > rankLevel(b);
  const isLocal = a.reach === "local";

  const gains = [
    b.design.misses.length > a.design.misses.length && text("meets"),
    survivesMore && text("survives", {failure: survivedFailureLabels[a.level]}),
    !b.keepsLevel && text("meets"),
    isNearer(a, b) && text("nearer", {isLocal, ms: a.ms, otherMs: b.ms, maxMs: b.reach === "slow" && maxMs}),
    !keepsNamedHubs(b, fleet) && keepsNamedHubs(a, fleet) && text("hubs"),
    countProviders(a, fleet) > countProviders(b, fleet) && text("providers"),
    hasSmallerBlastRadius(a, b) &&
      text("blast-radius", {share: formatPercent(a.design.blastRadius), other: formatPercent(b.design.blastRadius)}),
    b.hasSlowTakeover && !a.hasSlowTakeover && !survivesMore && a.level !== "none" && text("takeover", {maxMs}),
    a.design.movedClusters < b.design.movedClusters &&
      text("moves", {moved: b.design.movedClusters - a.design.movedClusters}),
    b.isUntested && !a.isUntested && text("tested"),
    hasController(a) && !hasController(b) && text("controller")
  ];
  return gains.find(Boolean) || "";
}

/**
 * Says in one sentence what the best design buys, and what the cheapest row would save. Amounts are in the plan's
 * currency, so that they equal the differences between the rows.
 *
 * @param names the name of each row
 */
export function explainBest(
  best: Outcome,
  current: Outcome,
  names: ReadonlyMap<Outcome, string>,
  fleet: Fleet
): string {
  const {scenario, catalog} = fleet;
  const currency = getDisplayCurrency(scenario);
  const formatGap = (a: Outcome, b: Outcome) => {
    const amount = Math.round(a.design.tco * currency.rate) - Math.round(b.design.tco * currency.rate);
    return amount > 0 && formatUsdInCurrency(amount / currency.rate, currency);
  };

  // A cheaper row that meets the requirements matters more than one that does not.
  const cheaper = [...names.keys()].filter((other) => !other.design.fault && formatGap(best, other));
  const meeting = cheaper.filter(({keepsLevel, design}) => keepsLevel && design.meetsRequirements);
  const isChoice = best === current && !hasAutomaticLayout(scenario);
  const rival = least(meeting.length ? meeting : cheaper, getTco);
  const params = {
    name: rival && names.get(rival),
    amount: rival && formatGap(best, rival),
    gain: rival && describeGain(best, rival, fleet)
  };

  if (best !== current && qualifies(current))
    return formatMessage(catalog, "option-reason/better", {
      ...params,
      isShort: rival && !meeting.length,
      less: formatGap(current, best),
      gain: describeGain(best, current, fleet)
    });
  if (!rival)
    return formatMessage(catalog, "option-reason/cheapest", {isChoice, isRequired: hasRequirements(scenario)});
  if (isChoice) return formatMessage(catalog, "option-reason/choice", params);
  return formatMessage(catalog, params.gain ? "option-reason/buys" : "option-reason/small", params);
}
