// Decides whether several management clusters cost less than the fewest that the limits allow, because their smaller
// nodes fit on cheaper servers. See docs/contributing/fleet-sizing.md.

import {max} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {evaluateAsNumbers, lazy} from "../../common/engine/value.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {price} from "../cost/price.js";
import {createPricingContext} from "../cost/pricing.js";
import {listClusters} from "../design/design.js";
import {type ResolvedDesign, resolveDesign} from "../fleet/resolve-design.js";
import {listExistingNodeGroups} from "../nodes/existing-nodes.js";
import {sampleLaterBills} from "./later-bills.js";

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
    return (
      split.monthlyUsd < current.monthlyUsd * (1 - rule("hub-split-saving") / 100) &&
      split.usdPerServer < current.usdPerServer
    );
  });
}

/** Returns a design's amortized monthly cost and its upfront cost per server. They are NaN if a price is missing. */
function priceServers({design, demand}: ResolvedDesign, scenario: Scenario, catalog: Catalog, hubCount?: number) {
  const {cost, provisioned} = evaluateAsNumbers(() => {
    const forecast = lazy(() => sampleLaterBills(scenario, design, catalog, hubCount));
    const priced = price(design, demand, createPricingContext(scenario, catalog, {}, forecast));
    return {cost: priced.cost?.(), provisioned: priced.provisioned?.()};
  });
  const servers = provisioned?.orders.find(({id}) => id === "host")?.count.plan;
  if (!cost || !servers || cost.unpriced.length) return {monthlyUsd: Number.NaN, usdPerServer: Number.NaN};
  return {monthlyUsd: cost.month.plan, usdPerServer: cost.upfront.plan / servers};
}
