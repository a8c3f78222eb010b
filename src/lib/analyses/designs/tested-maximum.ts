// Tells whether the largest benchmarked size, which is not a breaking point, is all that separates the costs of the
// Centralized and Regional layouts.

import {formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Plan} from "../../model/plan/plan.js";
import {countLargestShare} from "../failure/resilience.js";
import {assessCandidate, type DesignAssessment} from "./assessment/assess.js";
import type {Fleet} from "./candidates/settings.js";
import type {Option} from "./options/rows.js";

export interface TestedMaximum {
  /** The ID of the override that changes the maximum. */
  readonly id: string;
  readonly noun: string;
  readonly tested: number;
  /** A round maximum at which both layouts cost the same. */
  readonly needed: number;
  /** The TCO of the Regional layout with that maximum, in USD. */
  readonly tco: number;
}

/**
 * Returns `undefined` unless the rows have both layouts, Regional costs more than Centralized, and raising one tested
 * maximum makes them equal.
 */
export function findTestedMaximum(rows: readonly Option[], fleet: Fleet): TestedMaximum | undefined {
  const {scenario, catalog} = fleet;
  const [central, spread] = [1, scenario.regions.length].map(
    (count) => rows.find(({level, hubs}) => level === "none" && hubs.length === count)?.changes
  );
  if (scenario.regions.length < 2 || !central || !spread) return undefined;

  const assessBoth = (overrides = scenario.overrides) =>
    [central, spread].map((changes) => assessCandidate({...changes, overrides}, fleet).design) as Pair;
  const before = assessBoth();
  const count = before[0].finalManagementClusters;
  if (!isWorking(before) || costAlike(before, catalog)) return undefined;
  if (count < scenario.regions.length || count >= before[1].finalManagementClusters) return undefined;

  // Regional would have to manage the largest fleet with no more management clusters than Centralized has.
  const exceeded = findExceededMaximum(fleet.planPeak({...spread, managementClusters: count}), catalog);
  if (!exceeded) return undefined;

  const after = assessBoth({...scenario.overrides, [exceeded.id]: exceeded.needed});
  return isWorking(after) && costAlike(after, catalog) ? {...exceeded, tco: after[1].tco} : undefined;
}

/** Names the tested maximum that separates the layouts' costs, or returns "". */
export function describeTestedMaximum(rows: readonly Option[], fleet: Fleet): string {
  const maximum = findTestedMaximum(rows, fleet);
  if (!maximum) return "";
  const tco = formatUsdInCurrency(maximum.tco, getDisplayCurrency(fleet.scenario));
  return formatMessage(fleet.catalog, "layout-note/tested", {...maximum, tco});
}

type Pair = [central: DesignAssessment, spread: DesignAssessment];

const isWorking = (designs: Pair): boolean => designs.every(({fault}) => !fault);

const costAlike = ([central, spread]: Pair, catalog: Catalog): boolean =>
  100 * Math.abs(spread.tco / central.tco - 1) < getModelParameterRow(catalog, "costs-alike").value;

function findExceededMaximum(planned: Plan, catalog: Catalog): Omit<TestedMaximum, "tco"> | undefined {
  const objects = catalog.largestRuns.flatMap(({id, label, objects: tested, by, kind}) => {
    const limit = planned.limits.find((each) => each.by === by && each.capacity === tested);
    return limit && kind === "measured"
      ? {id: `tested/${id}`, noun: `${label} objects`, tested, load: limit.demand}
      : [];
  });
  const clusters = {
    id: "rule/hub-clusters",
    noun: "workload clusters",
    tested: getModelParameterRow(catalog, "hub-clusters").value,
    load: countLargestShare(planned)
  };

  const exceeded = [...objects, clusters].find(({load, tested}) => load > tested);
  if (!exceeded) return undefined;

  const {load, ...maximum} = exceeded;
  const step = 10 ** (Math.floor(Math.log10(load)) - 1);
  return {...maximum, needed: step * Math.ceil(load / step)};
}
