// Writes the text around the list of options: its finding, its scope and its notes.

import {formatUsd, lowerFirst} from "../../../common/text/format.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import {cloudCommitmentTermLabels} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {describeDiscount} from "../../../inputs/scenario/discount.js";
import {formatFleetProviders, listFleetPriceBookIds} from "../../../inputs/scenario/region-providers.js";
import {formatForecastDate} from "../../../model/base/forecast-dates.js";
import {getMaxRttMs} from "../../../model/base/round-trips.js";
import type {MonthlyFleetSize} from "../../../model/fleet/projection.js";
import {describeHistoryLoss} from "../../../notices/metrics-history.js";
import {hasRequirements, isBudget} from "../assessment/requirements.js";
import type {Fleet} from "../candidates/settings.js";
import {type Advice, getCurrentOption, type Option} from "./rows.js";

type Fixes = Pick<Advice, "budgetFixes">;

/** Says what the list means for the plan on screen. Returns "" if its hubs say more about it. */
export function describeFinding(rows: readonly Option[], advice: Fixes, fleet: Fleet): string {
  const {scenario, catalog, planToday} = fleet;
  const current = getCurrentOption(rows);
  const best = rows.find(({isBest}) => isBest);
  if (best === current) {
    if (!hasRequirements(scenario) || scenario.regions.length > 1) return "";
    return formatMessage(catalog, "layout-headline/met", {loss: describeHistoryLoss(planToday({}), catalog)});
  }

  const missesOthers = current.offer.design.misses.some(({requirement}) => requirement !== "maxRttMs");
  if (best && current.isSlow && !missesOthers) {
    const added = best.hubs.filter((hub) => !current.hubs.includes(hub));
    return formatMessage(catalog, "layout-headline/nearer", {
      added,
      removed: current.hubs.filter((hub) => !best.hubs.includes(hub)),
      count: added.length > 1 && added.length,
      maxMs: getMaxRttMs(scenario, catalog)
    });
  }
  return current.meetsRequirements && !hasRequirements(scenario) ? "" : summarizeAdvice(rows, advice, fleet);
}

/**
 * States the advice, such as "4 management clusters meet your requirements for $31,000 more".
 *
 * @param hasSavings whether ways to save are listed with it
 */
export function summarizeAdvice(rows: readonly Option[], advice: Fixes, fleet: Fleet, hasSavings = false): string {
  const {scenario, catalog, planToday} = fleet;
  const isRequired = hasRequirements(scenario);
  const text = (id: MessageKey<"design/headline">, params = {}) =>
    formatMessage(catalog, `design/headline/${id}`, {hasRequirements: isRequired, ...params});

  const best = rows.find(({isBest}) => isBest);
  if (!best) {
    const [fix] = advice.budgetFixes;
    const {misses} = getCurrentOption(rows).offer.design;
    const design = misses.some(({requirement}) => !isBudget(requirement)) && fix?.design;
    if (fix) return text("budget", {change: lowerFirst(fix.label), design});
    if (rows.every(({offer}) => offer.design.fault)) return text("unusable");
    return text(rows.some(({meetsRequirements}) => meetsRequirements) ? "drawbacks" : "none");
  }

  const loss = isRequired && describeHistoryLoss(planToday(best.changes), catalog);
  const qualify = (verdict: string) => (loss ? `${verdict}, but ${loss}` : verdict);
  if (best.isCurrent) {
    const isCheapest = best === rows.find(({qualifies}) => qualifies) && !hasSavings;
    return qualify(text(isCheapest ? "current" : best.isRecommended ? "recommended" : "sound"));
  }

  const {addedUsd, design} = best.offer;
  const params = {
    count: design.managementClusters,
    more: addedUsd > 0 && formatUsd(addedUsd),
    less: addedUsd < 0 && formatUsd(-addedUsd)
  };
  return qualify(text(addedUsd < 0 && getCurrentOption(rows).meetsRequirements ? "save" : "fix", params));
}

/** Lists what the cells of some rows do not show. */
export function listNotes(rows: readonly Option[], catalog: Catalog): string[] {
  const losing = rows.filter(({historyRegions}) => historyRegions.length);
  const regions = [...new Set(losing.flatMap(({historyRegions}) => historyRegions))];
  const layouts = losing.length < rows.length && losing.map(({name}) => name);
  const history =
    regions.length > 0 && formatMessage(catalog, "layout-note/history", {regions, isOwn: regions.length > 1, layouts});
  return [...new Set([history, ...rows.map(({note}) => note)].flatMap((note) => note || []))];
}

export function describeScope({scenario, months, catalog}: Fleet): string {
  const {clusters, regions, commitment} = scenario;
  const last = months.at(-1) as MonthlyFleetSize;
  return formatMessage(catalog, "layout-scope", {
    clusters,
    regions: regions.length > 1 && regions.length,
    providers: formatFleetProviders(scenario),
    later: last.clusters !== clusters && last.clusters,
    date: formatForecastDate((months.find((month) => month.clusters === last.clusters) ?? last).date),
    terms:
      listFleetPriceBookIds(scenario).some((id) => id !== "onprem") &&
      [lowerFirst(cloudCommitmentTermLabels[commitment]), describeDiscount(scenario)].filter(Boolean).join(", ")
  });
}
