// Prices the hosts that a plan adds to the listed ones. Its VMs already pay for the share of a host that they use, so
// this is the depreciation of the rest. The forecast orders these hosts and pays for them.

import {mean, rollups, sum} from "d3-array";
import {createExactLowPlanHigh} from "../../common/engine/estimates.js";
import {createValueCitingScenarioField, figure} from "../../common/engine/value.js";
import {findCostParameterRow} from "../base/cost-parameters.js";
import {getHostRegion} from "../base/host-region.js";
import type {Design} from "../design/design.js";
import type {AddedHosts, ListedHosts} from "../design/hosts.js";
import {measureHosts} from "../evaluation/host-usage.js";
import {isChargebackLine} from "./host-shares.js";
import {
  attributeCostToRegion,
  createCostLine,
  findPricedSite,
  getOnPremCostParameter,
  getRegionPricing,
  type PricingContext,
  sumCostAmounts,
  type TraceableCostLine
} from "./pricing.js";
import {computeDepreciationShareOfHostCost} from "./servers.js";

type HostedDesign = Pick<Design, "hosted" | "hosts">;

/** Returns whether a cost line is that of added hosts. Unlike a new server's line, it has no upfront amount. */
export const isAddedHostLine = ({kind, upfront}: {kind: string; upfront: unknown}): boolean =>
  kind === "server" && !upfront;

/** Returns the fraction of a design's load that fits on the listed hosts, averaged over its regions. */
export function measureListedShare({hosted, hosts}: HostedDesign): number {
  const listed = hosts.flatMap((each): ListedHosts | [] =>
    each.kind === "listed" ? {...each, added: 0, objectTB: 0} : []
  );
  const usages = listed.length ? measureHosts({hosted, hosts: listed}) : [];
  const shares = rollups(
    usages.filter(({resource, used}) => used > 0 && resource !== "objectTB"),
    (inRegion) => Math.min(1, ...inRegion.map(({used, capacity}) => Math.max(0, capacity) / used)),
    ({region}) => region
  );
  return mean(shares, ([, share]) => share) ?? 1;
}

/** Lists the regions in which a design adds hosts to the listed ones. */
export function listAddedHosts({hosted, hosts}: HostedDesign): AddedHosts[] {
  return hosts.flatMap((each): AddedHosts | [] => {
    if (each.kind !== "listed" || !each.added) return [];
    const {region, added: count, sizes} = each;
    const listedShare = measureListedShare({hosted: hosted.filter((load) => load.region === region), hosts: [each]});
    return {region, count, usd: sizes[0].usd, loadShare: 1 - listedShare};
  });
}

/** @param lines The plan's other cost lines, which include the VMs' shares of hosts. */
export function priceAddedHosts(lines: readonly TraceableCostLine[], pricing: PricingContext): TraceableCostLine[] {
  const {scenario} = pricing;
  return (pricing.listAddedHosts?.() ?? []).map(({region, count, usd, loadShare}) => {
    const rates = getRegionPricing(region, pricing);
    const cite = (label: string, unit: string, value: number) =>
      createValueCitingScenarioField("ownHosts", label, unit, value);
    const shares = lines.filter(
      (line) => line.kind === "hosts" && !isChargebackLine(line) && getHostRegion(line.region, scenario) === region
    );

    const perHost = figure("Depreciation of an additional host", "USD/host-month")`
      {price}${cite("Price of an additional host", "USD", usd)}
      / max(1, {depreciation months}${getOnPremCostParameter("amortisation-months", rates)})`;
    const counted = figure("Depreciation that the VMs on additional hosts already pay", "USD/month")`
      {cost of the VMs}${sumCostAmounts("Cost of the VMs' share of hosts", "USD/month", shares)}
      × {depreciation share}${computeDepreciationShareOfHostCost(rates, findPricedSite(region, rates))}
      × {share on additional hosts}${cite("Share of the load that the listed hosts cannot carry", "ratio", loadShare)}`;
    const unused = figure("Unused part of the additional hosts", "hosts")`
      max(0, {hosts}${cite("Additional hosts", "hosts", count)} − {already paid}${counted} / max(0.01, {per host}${perHost}))`;

    const number = 1 + scenario.regions.findIndex(({name}) => name === region);
    const [, row] = findCostParameterRow("onprem/server-usd", rates.book);
    const identity = {
      ...attributeCostToRegion(`region${number}/added-hosts`, "server", region),
      item: "Unused part of additional hosts",
      priceId: row.id,
      unit: "host-month"
    };
    return createCostLine(identity, createExactLowPlanHigh(perHost), unused, row, rates);
  });
}

/** Returns the amortized monthly cost, in USD, of the unused part of added hosts. */
export const sumAddedHostCost = (lines: readonly {kind: string; upfront: unknown; month: {plan: number}}[]): number =>
  sum(lines.filter(isAddedHostLine), ({month}) => month.plan);
