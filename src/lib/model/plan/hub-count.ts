// Decides whether several management clusters cost less than the fewest that the limits allow, because their smaller
// nodes fit on cheaper servers. See docs/contributing/fleet-sizing.md.

import {max, sum} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {evaluateAsNumbers, lazy, toNumberFromOneSample, toNumbersFromOneSample} from "../../common/engine/value.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {price} from "../cost/price.js";
import {createPricingContext, getRegionPricing, serverCostCategories} from "../cost/pricing.js";
import {estimateServerTco} from "../cost/server-choice.js";
import {getServerModelCostParameter} from "../cost/server-models.js";
import {listClusters} from "../design/design.js";
import {type ResolvedDesign, resolveDesign} from "../fleet/resolve-design.js";
import {listExistingNodeGroups} from "../nodes/existing-nodes.js";
import {sampleLaterBills, selectOnPremisesLines} from "./later-bills.js";

/** The multiples of the fewest count that are priced. A multiple keeps the regions in the same proportions. */
const COUNT_FACTORS = [2, 3];

/**
 * Returns the number of management clusters to start with, if that is more than the fewest. It is `undefined` unless the
 * fewest need large nodes, and a multiple of them clearly saves money on cheaper servers.
 */
export function chooseHubCount(scenario: Scenario, catalog: Catalog): number | undefined {
  return leavesCountToPrices(scenario) ? getChooser(catalog)(scenario) : undefined;
}

/** Returns whether a scenario buys servers, and makes no choice that determines the count or the size of the nodes. */
function leavesCountToPrices(scenario: Scenario): boolean {
  return (
    scenario.hosts === "new" &&
    scenario.priceBook === "onprem" &&
    scenario.basis === "demand" &&
    scenario.layout !== "single" &&
    scenario.layout !== "sharded" &&
    scenario.managementClusters === "auto" &&
    scenario.minManagementClusters === "none" &&
    !scenario.pools.length &&
    !getOwnedHardware(scenario)?.clusters.length &&
    !listExistingNodeGroups(scenario).length
  );
}

const getChooser = memoize((catalog: Catalog) =>
  memoizeByValue((scenario: Scenario) => evaluateAsNumbers(() => findCheaperCount(scenario, catalog)))
);

function findCheaperCount(scenario: Scenario, catalog: Catalog): number | undefined {
  const rule = (id: string) => getModelParameterRow(catalog, id).value;
  const fewest = resolveDesign(scenario, catalog);

  // Pricing is slow, and nodes of an ordinary size fit on any server.
  const clusters = listClusters(evaluateAsNumbers(() => fewest.design));
  const largestVcpu = max(clusters, ({pools}) => max(pools, ({vcpu}) => vcpu.plan)) ?? 0;
  if (largestVcpu <= rule("hub-split-vcpu")) return undefined;

  const current = priceServers(fewest, scenario, catalog);
  const maxCount = Math.min(scenarioFields.managementClusters.max, scenario.clusters);
  const counts = COUNT_FACTORS.map((factor) => factor * clusters.length).filter((count) => count <= maxCount);

  return counts.find((hubCount) => {
    const split = priceServers(resolveDesign(scenario, catalog, {hubCount}), scenario, catalog, hubCount);
    return split.tco < current.tco * (1 - rule("hub-split-saving") / 100) && split.usdPerServer < current.usdPerServer;
  });
}

/** Returns a design's estimated TCO and the price of one server. They are NaN if a price is missing. */
function priceServers({design, demand}: ResolvedDesign, scenario: Scenario, catalog: Catalog, hubCount?: number) {
  const forecast = lazy(() => sampleLaterBills(scenario, design, catalog, hubCount));
  const pricing = createPricingContext(scenario, catalog, {}, forecast);
  const {bill, cost: getCost} = price(design, demand, pricing);
  const cost = getCost && toNumbersFromOneSample(getCost());
  const [servers] = cost?.hosts ?? [];
  if (!pricing || !cost || !servers || cost.unpriced.length) return {tco: Number.NaN, usdPerServer: Number.NaN};

  const local = getRegionPricing(servers.region, pricing);
  const otherMonthly = sum(cost.lines, ({kind, month}) => (serverCostCategories.includes(kind) ? 0 : month.plan));
  return {
    tco:
      estimateServerTco(selectOnPremisesLines(bill(), scenario), servers.server, local) +
      otherMonthly * forecast().months,
    usdPerServer: toNumberFromOneSample(getServerModelCostParameter("server-usd", servers.server, local))
  };
}
