// Formats the sentences that summarize a plan: its management clusters, hardware, cost and feasibility.

import {greatest} from "d3-array";
import {evaluateAsNumbers} from "../common/engine/value.js";
import {
  formatCount,
  formatList,
  formatNumber,
  formatPercent,
  formatScaleTierName,
  formatTwoDecimals,
  formatUsd,
  lowerFirst,
  upperFirst
} from "../common/text/format.js";
import {formatTruncatedList} from "../common/text/message-template.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import {cloudCommitmentTermLabels, priceBookLabels} from "../inputs/catalog/price-books.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {describeDiscount} from "../inputs/scenario/discount.js";
import {describeHybridHosting, getHostingPriceBookId} from "../inputs/scenario/region-providers.js";
import {getSizingMethodTraits} from "../model/base/basis-traits.js";
import {summarizeMostUtilizedLimit} from "../model/base/limits.js";
import {getCloudRegionToDeployIn} from "../model/base/price-regions.js";
import {isHierarchical} from "../model/cluster/shared-services.js";
import {
  describeMonthlyReservationBilling,
  formatInScenarioCurrency,
  getHostingTermMonths,
  listUnratedStorage,
  nameMissingLicenses,
  type PlanCostBreakdown,
  prorateCostByServerUtilization,
  type TraceablePlanCost
} from "../model/cost/cost.js";
import {hasExistingHostInventory} from "../model/cost/existing-hosts.js";
import {isChargebackLine} from "../model/cost/host-shares.js";
import {getLicenseCostLineId, managementLicenseUnits} from "../model/cost/licenses.js";
import {getCostBreakdownEntryLabel, getOnPremCostParameter} from "../model/cost/pricing.js";
import {BARE_METAL_NODE_HARDWARE_NAME, type ProvisionedHardware} from "../model/cost/purchase-summary.js";
import {type BomPlan, isSizedForGrowth} from "../model/plan/bom-plan.js";
import {getPurchasedServerCount} from "../model/plan/hardware.js";
import {getPlanOrigin} from "../model/plan/origin.js";
import type {Plan} from "../model/plan/plan.js";
import {describeRegionsUsingDefaultPrices, listPriceRegionsInUse} from "./cost-notices.js";
import {listNotices} from "./plan-notices.js";
import {isInfeasible, listPlanProblems, prependInfeasibilityReason} from "./problems.js";

/**
 * Summarizes a plan in a few sentences: its management clusters, its hardware and its most utilized capacity limit. If
 * the plan is infeasible, the summary starts with the reason.
 */
export function formatPlanHeadline(bomPlan: BomPlan, catalog: Catalog, hasFailed = false): string {
  const plan = bomPlan.ordered;
  const {scenario, limits} = plan;
  const {clusters, machines} = bomPlan.inputs;
  const managers = describeManagementClusters(plan, catalog, getSizingMethodTraits(scenario).usesScaleTiers);
  const hardware = plan.provisioned
    ? describePurchasedHardware(plan.provisioned, catalog)
    : formatMessage(catalog, "purchase/planned", getPlannedSizes(plan.totals));

  const {message, status} = summarizeMostUtilizedLimit(limits, catalog);
  const flags = listNotices(plan).find(({code}) => code === "flags-needed")?.message;
  const sentences = [
    formatMessage(catalog, `headline/${chooseHeadlineVariant(plan)}`, {
      clusters,
      machines,
      managers,
      hardware
    }),
    isSizedForGrowth(bomPlan) &&
      formatMessage(catalog, "sized-for", {clusters: scenario.clusters, machines: scenario.machines}),
    listPlanProblems(plan).find(({severity}) => severity === "cost")?.message,
    // Below a failed check, "Well within all limits" would read as a pass.
    (!hasFailed || status === "over") && message,
    flags
  ];
  return prependInfeasibilityReason(plan, sentences.filter(Boolean).join(" "), catalog);
}

/**
 * Chooses how a plan's headline words its management cluster count:
 * - "need": the planner chose the count, or one management cluster is enough.
 * - "over": the user's count or layout gives too few, so a limit is exceeded.
 * - "get": the user's count or layout applies, and may give more than the fleet needs.
 */
function chooseHeadlineVariant(plan: Plan): "need" | "get" | "over" {
  const {scenario, management, needed} = plan;
  if (scenario.layout === "auto" && scenario.managementClusters === "auto") return "need";

  const requiredCount = Math.max(...Object.values(needed).map(({managementClusters}) => managementClusters));
  if (requiredCount > management.clusters) return "over";
  return management.clusters === 1 && !isInfeasible(plan) ? "need" : "get";
}

/**
 * Describes the management clusters, such as "one management cluster" or "3 management clusters in 2 regions".
 *
 * @param byTier whether to also name the NKP scaling guide's scale tier
 */
export function describeManagementClusters(
  plan: Pick<Plan, "bill" | "management" | "tier" | "scenario">,
  catalog: Catalog,
  byTier = false
): string {
  const {clusters, regions, sizedAs, canary} = plan.management;
  const matchesScaleTier = sizedAs.join() === plan.tier.id || (plan.tier.id === "extreme" && sizedAs.join() === "xl");
  const kind = clusters === 1 ? "one" : isHierarchical(plan) ? "hierarchical" : "several";

  return formatMessage(catalog, `managers/${kind}`, {
    hasCanary: canary !== undefined,
    clusters,
    regions: regions.filter(({managementClusters}) => managementClusters > 0).length,
    tier: byTier && formatScaleTierName(plan.tier.id),
    sizes: byTier && !matchesScaleTier && sizedAs.map(formatScaleTierName)
  });
}

/** The highest utilization of the purchased servers at which Headroom suggests sharing them with other workloads. */
const MAX_SHARE_FOR_HOST_SHARING = 0.7;

/** The upfront payment and the monthly payment that follows it, in USD. */
export interface UpfrontAndMonthlyPayments {
  readonly atStart: number;
  readonly eachMonth: number;
}

/**
 * Formats the upfront and monthly payments, such as "$58,800 upfront plus $701/month". `paid` overrides the plan's own
 * amounts. Returns "" if the plan has no prices.
 */
export function formatUpfrontAndMonthlyPayments(
  {cost, scenario}: Pick<Plan, "cost" | "scenario">,
  catalog: Catalog,
  paid?: UpfrontAndMonthlyPayments
): string {
  if (!cost) return "";
  const {atStart, eachMonth} = paid ?? {atStart: cost.upfront.plan, eachMonth: cost.eachMonth.plan};
  return formatMessage(catalog, "paid", {
    atStart: Math.round(atStart) > 0 && formatInUsdAndScenarioCurrency(atStart, scenario),
    eachMonth: formatUsd(eachMonth),
    inCurrency: formatInScenarioCurrency(eachMonth, scenario)
  });
}

/** Formats an amount in whole US dollars, adding the scenario's second currency if one is set: "$429 (395 EUR)". */
function formatInUsdAndScenarioCurrency(usd: number, scenario: Plan["scenario"]): string {
  const converted = formatInScenarioCurrency(usd, scenario);
  return converted ? `${formatUsd(usd)} (${converted})` : formatUsd(usd);
}

/** Describes a plan's cost, what the cost excludes and which prices are overridden. */
export function describePlanCost(plan: Pick<Plan, "cost" | "scenario">, catalog: Catalog): string {
  const {cost} = plan;
  if (!cost) return formatMessage(catalog, "cost-loading");

  const params = {
    book: priceBookLabels[getHostingPriceBookId(plan.scenario)],
    hybrid: describeHybridHosting(plan.scenario),
    isOnHosts: getHostingPriceBookId(plan.scenario) === "onprem",
    paid: formatUpfrontAndMonthlyPayments(plan, catalog),
    discount: describeDiscount(plan.scenario)
  };
  const price = formatMessage(catalog, hasAnyPricedItem(cost) ? "cost-price" : "cost-none", params);
  return [price, describeCostTerms(cost, catalog)].filter(Boolean).join(" ");
}

/** Describes what a cost excludes, its payment terms and which prices are overridden. */
export function describeCostTerms(cost: PlanCostBreakdown, catalog: Catalog): string {
  const missing = hasAnyPricedItem(cost) && upperFirst(nameMissingLicenses(cost));
  const licenses = missing && formatMessage(catalog, "cost-licences", {missing});
  return [licenses, describePaymentTermsAndPriceCaveats(cost, catalog)].filter(Boolean).join(" ");
}

/** Returns whether any part of the plan has a price. */
export function hasAnyPricedItem(cost: PlanCostBreakdown): boolean {
  return !cost.unpriced.length || cost.month.high > 0;
}

/** Describes the payment terms behind a plan's cost, and which prices are estimated, overridden or missing. */
export function describePaymentTermsAndPriceCaveats(cost: PlanCostBreakdown, catalog: Catalog): string {
  const unrated = listUnratedStorage(cost).map(lowerFirst);
  const sentences = [
    ...(hasAnyPricedItem(cost) ? describePurchaseTerms(cost, catalog) : []),
    cost.ownBook && formatMessage(catalog, "cost-own-book", {book: cost.ownBook}),
    cost.changedPrices > 0 && formatMessage(catalog, "cost-changed", {prices: cost.changedPrices}),
    unrated.length > 0 && formatMessage(catalog, "cost-unrated", {parts: unrated}),
    cost.unpriced.length > 0 && formatMessage(catalog, "cost-missing", {parts: cost.unpriced.length})
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Returns whether the amortized monthly cost includes upfront payments, and so differs from the monthly payment. */
export const hasAmortizedCost = ({month, eachMonth}: Pick<PlanCostBreakdown, "month" | "eachMonth">): boolean =>
  month.plan !== eachMonth.plan;

/** Describes the amortized monthly cost, the cost per cluster and the largest cost item. Returns "" without prices. */
export function describeAmortizedCost({cost, scenario}: Pick<Plan, "cost" | "scenario">, catalog: Catalog): string {
  if (!cost || !catalog.prices) return "";
  const {month, perCluster, byRole} = cost;
  const largest = byRole.length > 1 && greatest(byRole, ({share}) => share);

  const sentences = [
    formatMessage(catalog, "cost-spread", {
      isOnHosts: getHostingPriceBookId(scenario) === "onprem",
      months: hasAmortizedCost(cost) && getHostingTermMonths(scenario, catalog.prices),
      usd: Math.round(month.plan),
      clusters: scenario.clusters,
      each: perCluster.plan < 10 ? formatTwoDecimals(perCluster.plan) : Math.round(perCluster.plan)
    }),
    largest &&
      formatMessage(catalog, "cost-largest", {
        share: formatPercent(largest.share),
        part: getCostBreakdownEntryLabel(largest.id)
      }),
    describeCostOnSharedHosts(cost, scenario, catalog)
  ];
  return sentences.filter(Boolean).join(" ");
}

export const isOnExistingHosts = ({lines}: Pick<PlanCostBreakdown, "lines">): boolean =>
  lines.some(({kind}) => kind === "hosts");

/**
 * Describes what a plan costs on hosts that it shares with other applications. For existing hosts, the text says that
 * only the capacity in use is counted. For new servers, it gives the cost of the fraction that the plan uses. Returns
 * "" in a cloud, or if the plan uses most of its new servers.
 */
export function describeCostOnSharedHosts(
  cost: PlanCostBreakdown,
  scenario: Plan["scenario"],
  catalog: Catalog
): string {
  // If the hosts are specified, a separate message reports whether the plan fits on them.
  if (isOnExistingHosts(cost))
    return formatMessage(catalog, `cost-existing-hosts/${hasExistingHostInventory(scenario) ? "known" : "unknown"}`);

  const used = prorateCostByServerUtilization(cost);
  if (!used || used.part > MAX_SHARE_FOR_HOST_SHARING) return "";
  return formatMessage(catalog, "cost-shared-hosts", {share: formatPercent(used.part), usd: Math.round(used.month)});
}

export function listPurchaseRegions(cost: Pick<TraceablePlanCost, "places" | "lines">): string[] {
  return [...new Set(listPriceRegionsInUse(cost).map(getCloudRegionToDeployIn))];
}

function describePurchaseTerms(cost: PlanCostBreakdown, catalog: Catalog): (string | false)[] {
  const {priceBook, commitment} = cost;
  const isPrepaid = cost.lines.some(({kind, upfront}) => kind === "compute" && upfront !== null && upfront.plan > 0);
  return [
    (priceBook !== "onprem" || cost.fits.length > 0) &&
      formatMessage(catalog, `cost-terms/${isPrepaid ? "upfront" : "monthly"}`, {
        regions: listPurchaseRegions(cost),
        commitment: cloudCommitmentTermLabels[commitment],
        alternative: describeMonthlyReservationBilling(priceBook)
      }),
    describeRegionsUsingDefaultPrices(cost, catalog)
  ];
}

/**
 * Describes the purchased hardware, such as "3 × m6a.xlarge with 12 vCPU and 48 GiB" in a cloud, "9 virtual machines
 * with ..." on existing hosts, or "9 virtual machines with ... on 4 servers" on new servers.
 */
export function describePurchasedHardware(bought: ProvisionedHardware, catalog: Catalog): string {
  const {instances: nodes, ...sizes} = bought.totals;
  const params = {...getPlannedSizes({...sizes, nodes}), order: formatItemsToOrder(bought)};
  if (!bought.lines.some(({hosts}) => hosts)) return formatMessage(catalog, "purchase/types", params);
  const isBareMetal = bought.lines.some(({item}) => item === BARE_METAL_NODE_HARDWARE_NAME);
  return formatMessage(catalog, isBareMetal ? "purchase/bare-metal" : "purchase/machines", {
    ...params,
    servers: getPurchasedServerCount(bought)?.plan ?? false
  });
}

function getPlannedSizes({nodes, vcpu, memoryGiB}: Pick<Plan["totals"], "nodes" | "vcpu" | "memoryGiB">) {
  return {nodes: nodes.plan, vcpu: vcpu.plan, memoryGiB: memoryGiB.plan};
}

/** Formats the items to order, such as "3 × m6a.xlarge and 6 × m6a.2xlarge" or "4 servers". */
function formatItemsToOrder({orders}: Pick<ProvisionedHardware, "orders">): string {
  if (!orders.length) return "unpriced hardware";
  return formatTruncatedList(
    orders.map(({id, count}) =>
      id.startsWith("host")
        ? formatCount(count.plan, "servers")
        : `${formatNumber(count.plan)} × ${id.replace(", ", " / ")}`
    )
  );
}

/** Describes the servers to order, with their cores, memory and drives. Returns "" if the plan buys no servers. */
export function describeServersToOrder(
  {orders}: Pick<ProvisionedHardware, "orders">,
  {hosts}: PlanCostBreakdown,
  catalog: Catalog
): string {
  const [first] = orders;
  if (first?.id !== "host") return "";
  const drives = hosts.reduce((sum, host) => sum + host.drives.plan, 0);
  const models = orders.filter(({id, count}) => id.startsWith("host") && count.plan);
  const servers = models.map(({count, cores, memoryGiB}) =>
    formatMessage(catalog, "order-servers/model", {servers: count.plan, cores, memoryGiB})
  );
  return formatMessage(catalog, "order-servers", {servers: servers.join("; "), drives});
}

/** Returns whether a plan pays for hypervisor licenses. */
export const paysForLicenses = ({cost}: Plan): boolean =>
  cost?.lines.some(({kind, month}) => kind === "licence" && month.plan > 0) ?? false;

/** Returns whether a plan pays for a support contract. The built-in server prices include support. */
export function paysForSupport(plan: Plan): boolean {
  const {pricing} = getPlanOrigin(plan);
  if (plan.cost?.hosts.length) return plan.cost.lines.some(({kind, month}) => kind === "support" && month.plan > 0);
  if (pricing?.book.id !== "onprem") return false;
  return Number(evaluateAsNumbers(() => getOnPremCostParameter("support-rate", pricing))) > 0;
}

/** Lists what servers cost each month, such as "power and rack space". */
export const listRunningCosts = (hasSupport: boolean, hasLicenses: boolean): string =>
  formatList([
    "power",
    "rack space",
    ...(hasSupport ? ["support"] : []),
    ...(hasLicenses ? ["hypervisor licenses"] : [])
  ]);

/** Names what a plan's monthly payment is for, such as "Power, rack space and hypervisor licenses". */
export function describeMonthlyCharges(plan: Plan): string {
  const {scenario} = plan;
  const lines = plan.cost?.lines ?? [];
  const discount = describeDiscount(scenario);
  const cloud = `cloud charges${discount && ` after your ${discount}`}`;
  const hosts = lines.some(isChargebackLine)
    ? ["VM chargeback"]
    : describeHybridHosting(scenario)
      ? ["host running costs"]
      : ["power", "rack space", ...(paysForSupport(plan) ? ["support"] : [])];

  const entered = lines.filter(({kind, month}) => kind === "own" && month.plan > 0);
  const platform = entered.filter(({id}) => managementLicenseUnits.some((unit) => id === getLicenseCostLineId(unit)));
  const licenses = [paysForLicenses(plan) && "hypervisor", platform.length > 0 && "platform"].filter(Boolean);
  const isOnPremises = getHostingPriceBookId(scenario) === "onprem";
  const items = [
    ...(!isOnPremises || describeHybridHosting(scenario) ? [cloud] : []),
    ...(isOnPremises ? hosts : []),
    ...(licenses.length ? [licenses.length > 1 ? "licenses" : `${licenses[0]} licenses`] : []),
    ...(entered.length > platform.length ? ["costs that you entered"] : [])
  ];
  return upperFirst(formatList(items));
}
