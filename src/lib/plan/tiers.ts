// Summarizes the BOM by tier, and quotes the cost of optional tiers and other changes by planning them and comparing.

import {greatest, min} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {billTierGroups, findProviderFacts} from "../catalog/vocabulary.js";
import {roundToCents} from "../engine/formula-compiler.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {getRuleRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {getSizingBasisTraits} from "../sizing/base/basis-traits.js";
import {createSizingContext} from "../sizing/base/context.js";
import {estimateClusterDemand} from "../sizing/demand/demand.js";
import {managementNodeCount} from "../sizing/nodes/node-groups.js";
import {type DedicatedTier, dedicatedTierFields, workerFillRatio} from "../sizing/nodes/node-sizes.js";
import {formatPercent, formatUsdDelta} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {findLargestClusterDemand, getPlannedHardware, isRunByCloud, type Plan, plan} from "./plan.js";
import {type BillRollUp, rollUpByGroup} from "./roll-up.js";

type Tier = (typeof billTierGroups)[number]["id"];

/** The change in hardware and cost from one plan to another. Negative numbers are savings. */
export interface PlanDifference {
  readonly nodes: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly objectTB: number;
  /** The change in amortized monthly cost in USD, or `undefined` if either plan has no prices. */
  readonly month: number | undefined;
  /** The change in upfront and monthly payments, formatted as text. */
  readonly price: string;
}

/** The totals of one BOM tier, with whether it is enabled and what enabling it would add. */
export interface BomTierRow extends BillRollUp {
  readonly id: Tier;
  readonly isOn: boolean;
  /** A sentence that explains why the tier is enabled or disabled. */
  readonly why: string;
  readonly iops: number | null;
  readonly writeMBps: number | null;
  readonly latencyMs: number | null;
  /** The scenario change that enables the tier, or null if it is already enabled or cannot be. */
  readonly input: ScenarioInput | null;
  /** The effect on the whole plan of enabling the tier, or null if `input` is null. */
  readonly added: PlanDifference | null;
}

/** A disabled BOM tier that the user can enable. */
export interface OptionalTier extends BomTierRow {
  readonly input: ScenarioInput;
  readonly added: PlanDifference;
}

/**
 * Returns one row per BOM tier. A disabled tier has zero totals and a quote for enabling it. Each quote builds another
 * plan, so do not call this on every step of a slider.
 */
export function buildTierRows(planned: Plan, catalog: Catalog): BomTierRow[] {
  const rolledUp = rollUpByGroup(planned);
  const metrics = quoteCentralizedMetrics(planned, catalog);
  return billTierGroups.flatMap(({id, roles}, index) => {
    const row = rolledUp[index] as BillRollUp;
    const lines = planned.bill.filter(({role}) => roles.some((tierRole) => tierRole === role));
    const {iops = null, writeMBps = null} = greatest(lines, ({iops}) => iops ?? -1) ?? {};
    const latencyMs = min(lines, ({latencyMs}) => latencyMs) ?? null;
    const isOn = lines.length > 0;
    if (!isOn && (id === "hosted-control-planes" || id === "control-plane" || id === "platform")) return [];

    const {why, input} = explainTierStatus(id, isOn, planned, catalog);
    const added =
      input && (metrics?.[id] ?? diffPlans(planned, plan({...planned.scenario, ...input}, catalog), catalog));
    return [{...row, id, isOn, why, iops, writeMBps, latencyMs, input, added}];
  });
}

/**
 * Quotes centralized metrics, which enable two tiers, or returns `undefined` if they are already on. Object storage
 * gets its own cost and Thanos gets the rest. Both can cost nothing if the purchased servers have spare capacity.
 */
function quoteCentralizedMetrics(planned: Plan, catalog: Catalog): Partial<Record<Tier, PlanDifference>> | undefined {
  if (planned.scenario.centraliseMetrics) return undefined;

  const withMetrics = plan({...planned.scenario, centraliseMetrics: true}, catalog);
  const difference = diffPlans(planned, withMetrics, catalog);
  const storage = rollUpByGroup(withMetrics).at(-1) as BillRollUp;
  const month = storage.month && Math.max(0, Math.min(storage.month.plan, difference.month ?? 0));
  const stored = {nodes: 0, vcpu: 0, memoryGiB: 0, objectTB: storage.objectTB.plan, month, price: ""};
  const rest = {
    ...difference,
    objectTB: 0,
    month: difference.month === undefined ? undefined : roundToCents(difference.month - (month ?? 0))
  };
  return {thanos: rest, "object-storage": stored};
}

/** Returns the disabled tiers that the user can enable, each with the hardware and cost that it would add. */
export const listOptionalTiers = (planned: Plan, catalog: Catalog): OptionalTier[] =>
  buildTierRows(planned, catalog).flatMap(({added, input, ...row}) => (added && input ? [{...row, added, input}] : []));

/** The cost of moving the management clusters to a cloud's managed Kubernetes service. */
export interface ManagedControlPlaneQuote extends Pick<PlanDifference, "price"> {
  /** The name of the service, such as EKS. */
  readonly name: string;
  readonly input: {readonly managedControlPlane: boolean};
  /** The change in amortized monthly cost in USD. A negative number is a saving. */
  readonly month: number;
}

/**
 * Quotes running the management clusters on the managed Kubernetes service of the plan's cloud. Returns `undefined` if
 * they already do, the cloud has no such service, or the plan has no prices.
 */
export function quoteManagedControlPlane(planned: Plan, catalog: Catalog): ManagedControlPlaneQuote | undefined {
  const {scenario, cost} = planned;
  const name = cost && findProviderFacts(cost.priceBook)?.managedService;
  if (!name || scenario.managedControlPlane) return undefined;

  const input = {managedControlPlane: true} satisfies ScenarioInput;
  const {month, price} = diffPlans(planned, plan({...scenario, ...input}, catalog), catalog);
  return month === undefined ? undefined : {name, input, month, price};
}

/** The scenario change that adds a canary management cluster, and a sentence that gives its price. */
export interface CanaryQuote {
  readonly input: {readonly upgradeFirst: "canary"};
  readonly text: string;
}

/** Quotes a canary. Returns `undefined` if the plan has one, has no prices, or the user has chosen an upgrade order. */
export function quoteCanaryCluster(planned: Plan, catalog: Catalog): CanaryQuote | undefined {
  if (!planned.cost || planned.management.canary !== undefined || planned.scenario.upgradeFirst !== "auto")
    return undefined;

  const input = {upgradeFirst: "canary"} satisfies ScenarioInput;
  const {price} = diffPlans(planned, plan({...planned.scenario, ...input}, catalog), catalog);
  return {input, text: formatMessage(catalog, "canary-offer", {price})};
}

/**
 * Describes the default platform and its share of the cost. Returns `undefined` if the user chose one or there is no
 * cost.
 */
export function describeAssumedPlatformCost(planned: Plan, catalog: Catalog): string | undefined {
  const {scenario, platform, cost} = planned;
  if (scenario.platform !== "auto" || !platform || !cost) return undefined;

  const withoutPlatform = plan({...scenario, platform: "cluster-api"}, catalog);
  const share = 1 - (withoutPlatform.cost?.month.plan ?? 0) / cost.month.plan;
  const componentNames = platform.parts.flatMap(({group, name}) => (group === "platform" ? name : []));
  const params = {name: platform.name, parts: componentNames, share: share >= 0.01 && formatPercent(share)};
  return formatMessage(catalog, "platform-assumed", params);
}

export function diffPlans(before: Plan, after: Plan, catalog: Catalog): PlanDifference {
  const paid = (key: "upfront" | "eachMonth") =>
    Math.round((after.cost?.[key].plan ?? 0) - (before.cost?.[key].plan ?? 0));
  const signed = (usd: number) => usd !== 0 && formatUsdDelta(usd);
  const params = {
    atStart: signed(paid("upfront")),
    eachMonth: signed(paid("eachMonth")),
    isBought: paid("upfront") !== 0 && before.scenario.priceBook === "onprem"
  };

  const hardwareBefore = getPlannedHardware(before);
  const hardwareAfter = getPlannedHardware(after);
  return {
    nodes: hardwareAfter.nodes.plan - hardwareBefore.nodes.plan,
    vcpu: hardwareAfter.vcpu.plan - hardwareBefore.vcpu.plan,
    memoryGiB: hardwareAfter.memoryGiB.plan - hardwareBefore.memoryGiB.plan,
    objectTB: after.totals.objectTB.plan - before.totals.objectTB.plan,
    month: after.cost && before.cost && roundToCents(after.cost.month.plan - before.cost.month.plan),
    price: formatMessage(catalog, "added-price", params) || formatMessage(catalog, "added-nothing")
  };
}

function explainTierStatus(id: Tier, isOn: boolean, planned: Plan, catalog: Catalog) {
  const {scenario, management} = planned;
  const status = (reason: string, input: ScenarioInput | null = null, params: MessageParams = {}) => ({
    why: formatMessage(catalog, `tier/${reason}`, params),
    input
  });

  if (id === "etcd" || id === "observability" || id === "controllers") {
    if (isRunByCloud({role: id}, planned)) return status("managed");
    if (getSizingBasisTraits(scenario).usesScaleTiers) return status("guide");
    const field = dedicatedTierFields[id];
    const input = isOn ? null : {[field]: "own"};
    if (scenario[field] !== "auto") return status("chosen", input);
    return status(isOn ? "separate" : "shared", input, describeTierLoad(id, planned, catalog));
  }

  if (id === "fleet") {
    if (isOn || management.clusters < 2) return status(isOn ? "fleet" : "no-fleet");
    return status("fleet-off", {fleetController: true});
  }

  if (id !== "thanos" && id !== "object-storage") return status("always");
  return isOn ? status("metrics") : status("metrics-off", {centraliseMetrics: true});
}

/**
 * Returns the message parameters for a tier's share of a worker and the cluster count at which it gets dedicated nodes.
 */
function describeTierLoad(tier: DedicatedTier, planned: Plan, catalog: Catalog): MessageParams {
  const fillRatioAt = createFillRatioEstimator(tier, planned, catalog);
  const currentRatio = fillRatioAt(1);
  const slope = fillRatioAt(2) - currentRatio; // The load grows linearly with the cluster count.
  const threshold = getRuleRow(catalog, "own-nodes-from").value / 100;
  const clusters = findLargestClusterDemand(planned)?.clusters ?? 0;
  const from = clusters * (1 + (threshold - currentRatio) / slope);

  const hasWorkers = planned.bill.some(({role}) => role === "platform");
  const isWithEtcd = tier === "etcd" || !hasWorkers;
  const forecast = slope > 0 && {
    from: Number(from.toPrecision(2)),
    [planned.management.clusters > 1 ? "inEach" : "inOne"]: clusters
  };
  return {share: formatPercent(currentRatio), isWithEtcd, ...forecast};
}

/** Returns a function that gives a tier's worker fill ratio if the largest management cluster's load is multiplied. */
function createFillRatioEstimator(tier: DedicatedTier, planned: Plan, catalog: Catalog) {
  const {id, region, clusters, machines} = findLargestClusterDemand(planned) ?? {
    id: "",
    region: "",
    clusters: 1,
    machines: 1
  };
  return (multiplier: number): number =>
    evaluateAsNumbers(() => {
      const context = createSizingContext(planned.scenario, catalog);
      const fleetShare = {id, region, clusters: multiplier * clusters, machines: multiplier * machines};
      return workerFillRatio(
        tier,
        estimateClusterDemand(fleetShare as never, managementNodeCount(context), context),
        context
      );
    });
}
