// Chooses the number of management clusters where prices decide it.

import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import type {Counts} from "../design/design.js";
import {planAsGiven, planWithoutStock} from "./assemble.js";
import {cacheChoice} from "./choice-cache.js";
import {chooseFailoverCounts, weighsFailoverReserve} from "./failover-count.js";
import {chooseHubCounts, estimateTcoOnServers, leavesCountToPrices} from "./hub-count.js";
import {getCountInputs} from "./legacy-sizing.js";
import {getPlanOrigin} from "./origin.js";
import type {Plan} from "./values.js";

/** Returns the number of management clusters of each subfleet, if prices make it more than the fewest. */
export function findHubCounts(scenario: Scenario, catalog: Catalog): Counts | undefined {
  const isPriced = leavesCountToPrices(scenario) || (weighsFailoverReserve(scenario) && catalog.prices);
  return isPriced ? chooseCounts(scenario, catalog) : undefined;
}

const chooseCounts = cacheChoice((given, tables) =>
  evaluateAsNumbers(() => {
    const {scenario, catalog} = getCountInputs(given, tables);
    const getTco = memoizeByValue((minCounts: Counts) => estimateTco(planAsGiven(scenario, catalog, {minCounts})));
    const hubs = leavesCountToPrices(scenario) ? chooseHubCounts(scenario, catalog, getTco) : undefined;
    return weighsFailoverReserve(scenario) ? chooseFailoverCounts(scenario, catalog, getTco, hubs) : hubs;
  })
);

/** Estimates a new plan's TCO in USD, to compare designs. It is NaN if a price is missing. */
export function estimateTco(current: Plan): number {
  const {catalog, pricing} = getPlanOrigin(current);
  if (usesNewOnPremServers(current.scenario)) return estimateTcoOnServers(current, pricing);

  const periods = planWithoutStock(current, (fleet, given) => planAsGiven(fleet, catalog, given));
  return periods.reduce((tco, {start, end, plan: {cost}}) => tco + (end - start) * (cost?.month.plan ?? Number.NaN), 0);
}
