import {greatest, min} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {factsNamed, tierGroups} from "../catalog/vocabulary.js";
import {toCents} from "../engine/formula-compiler.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {traitsOf} from "../sizing/base/basis-traits.js";
import {createSizingContext} from "../sizing/base/context.js";
import {demandOf} from "../sizing/demand/demand.js";
import {managementNodeCount} from "../sizing/nodes/node-groups.js";
import {type DedicatedTier, dedicatedFields, workerFillRatio} from "../sizing/nodes/node-sizes.js";
import {formatPercent, formatUsdDelta} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {hardwareOf, isRunByCloud, largestClusterDemand, type Plan, plan} from "./plan.js";
import {type RollUp, rollUpByGroup} from "./roll-up.js";

type Tier = (typeof tierGroups)[number]["id"];
type Added = ReturnType<typeof diffPlans>;

/**
 * The bill tier by tier, as people look for them. One that is off has zeros and is in no total: `input` switches it on, and
 * `added` is what the whole plan then takes more. That costs a plan of its own, so nobody should ask for these rows at every
 * step of a slider.
 */
export function tierRows(planned: Plan, catalog: Catalog) {
  const rolledUp = rollUpByGroup(planned);
  const metrics = metricsAdded(planned, catalog);
  return tierGroups.flatMap(({id, roles}, index) => {
    const row = rolledUp[index] as RollUp;
    const lines = planned.bill.filter(({role}) => roles.some((one) => one === role));
    const {iops = null, writeMBps = null} = greatest(lines, ({iops}) => iops ?? -1) ?? {};
    const latencyMs = min(lines, ({latencyMs}) => latencyMs) ?? null;
    const isOn = lines.length > 0;
    if (!isOn && (id === "hosted-control-planes" || id === "control-plane" || id === "platform")) return [];
    const {why, input} = tierStatus(id, isOn, planned, catalog);
    const added =
      input && (metrics?.[id] ?? diffPlans(planned, plan({...planned.scenario, ...input}, catalog), catalog));
    return [{...row, id, isOn, why, iops, writeMBps, latencyMs, input, added}];
  });
}

/**
 * Metrics of workload clusters switch two tiers on: object storage counts by itself, all else with Thanos. Servers that
 * are bought whole may have room for both, and cost no more.
 */
function metricsAdded(planned: Plan, catalog: Catalog): Partial<Record<Tier, Added>> | undefined {
  if (planned.scenario.centraliseMetrics) return undefined;
  const collected = plan({...planned.scenario, centraliseMetrics: true}, catalog);
  const all = diffPlans(planned, collected, catalog);
  const storage = rollUpByGroup(collected).at(-1) as RollUp;
  const month = storage.month && Math.max(0, Math.min(storage.month.plan, all.month ?? 0));
  const stored = {nodes: 0, vcpu: 0, memoryGiB: 0, objectTB: storage.objectTB.plan, month, price: ""};
  const rest = {...all, objectTB: 0, month: all.month === undefined ? undefined : toCents(all.month - (month ?? 0))};
  return {thanos: rest, "object-storage": stored};
}

export const optionalTiers = (planned: Plan, catalog: Catalog) =>
  tierRows(planned, catalog).flatMap(({added, input, ...row}) => (added && input ? [{...row, added, input}] : []));

export type OptionalTier = ReturnType<typeof optionalTiers>[number];

/**
 * The management cluster itself on the managed Kubernetes of the cloud whose prices the plan has, where it does not run there
 * yet. `month` is what the plan then costs more, in USD: below zero it is saved.
 */
export function managedOffer(planned: Plan, catalog: Catalog) {
  const {scenario, cost} = planned;
  const name = cost && factsNamed(cost.priceBook)?.managedService;
  if (!name || scenario.managedControlPlane) return undefined;
  const input = {managedControlPlane: true} satisfies ScenarioInput;
  const {month, price} = diffPlans(planned, plan({...scenario, ...input}, catalog), catalog);
  return month === undefined ? undefined : {name, input, month, price};
}

/** A small management cluster to try upgrades on, with its price in a line; undefined where the plan has one, or somebody chose. */
export function canaryOffer(planned: Plan, catalog: Catalog) {
  if (!planned.cost || planned.management.canary !== undefined || planned.scenario.upgradeFirst !== "auto")
    return undefined;
  const input = {upgradeFirst: "canary"} satisfies ScenarioInput;
  const {price} = diffPlans(planned, plan({...planned.scenario, ...input}, catalog), catalog);
  return {input, text: formatMessage(catalog, "canary-offer", {price})};
}

/** Which platform was assumed, and its share of the cost, in a sentence; undefined where somebody chose one. */
export function platformShare(planned: Plan, catalog: Catalog) {
  const {scenario, platform, cost} = planned;
  if (scenario.platform !== "auto" || !platform || !cost) return undefined;
  const bare = plan({...scenario, platform: "cluster-api"}, catalog);
  const share = 1 - (bare.cost?.month.plan ?? 0) / cost.month.plan;
  const parts = platform.parts.flatMap(({group, name}) => (group === "platform" ? name : []));
  const words = {name: platform.name, parts, share: share >= 0.01 && formatPercent(share)};
  return formatMessage(catalog, "platform-assumed", words);
}

export function diffPlans(before: Plan, after: Plan, catalog: Catalog) {
  const paid = (key: "upfront" | "eachMonth") =>
    Math.round((after.cost?.[key].plan ?? 0) - (before.cost?.[key].plan ?? 0));
  const signed = (usd: number) => usd !== 0 && formatUsdDelta(usd);
  const words = {
    atStart: signed(paid("upfront")),
    eachMonth: signed(paid("eachMonth")),
    isBought: paid("upfront") !== 0 && before.scenario.priceBook === "onprem"
  };
  const [less, more] = [hardwareOf(before), hardwareOf(after)];
  return {
    nodes: more.nodes.plan - less.nodes.plan,
    vcpu: more.vcpu.plan - less.vcpu.plan,
    memoryGiB: more.memoryGiB.plan - less.memoryGiB.plan,
    objectTB: after.totals.objectTB.plan - before.totals.objectTB.plan,
    month: after.cost && before.cost && toCents(after.cost.month.plan - before.cost.month.plan),
    /** What is paid more or less, at the start and each month, in words. */
    price: formatMessage(catalog, "added-price", words) || formatMessage(catalog, "added-nothing")
  };
}

function tierStatus(id: Tier, isOn: boolean, planned: Plan, catalog: Catalog) {
  const {scenario, management} = planned;
  const why = (reason: string, input: ScenarioInput | null = null, fillings: MessageParams = {}) => ({
    why: formatMessage(catalog, `tier/${reason}`, fillings),
    input
  });
  if (id === "etcd" || id === "observability" || id === "controllers") {
    if (isRunByCloud({role: id}, planned)) return why("managed");
    if (traitsOf(scenario).byTier) return why("guide");
    const field = dedicatedFields[id];
    const input = isOn ? null : {[field]: "own"};
    if (scenario[field] !== "auto") return why("chosen", input);
    return why(isOn ? "separate" : "shared", input, loadOf(id, planned, catalog));
  }
  if (id === "fleet") {
    if (isOn || management.clusters < 2) return why(isOn ? "fleet" : "no-fleet");
    return why("fleet-off", {fleetController: true});
  }
  if (id !== "thanos" && id !== "object-storage") return why("always");
  return isOn ? why("metrics") : why("metrics-off", {centraliseMetrics: true});
}

/** What a tier takes of a usual worker, and from how many clusters on it gets nodes of its own. */
function loadOf(tier: DedicatedTier, planned: Plan, catalog: Catalog): MessageParams {
  const share = shareAt(tier, planned, catalog);
  const now = share(1);
  const each = share(2) - now; // what it takes grows along a line
  const most = ruleRow(catalog, "own-nodes-from").value / 100;
  const clusters = largestClusterDemand(planned)?.clusters ?? 0;
  const from = clusters * (1 + (most - now) / each);
  const hasWorkers = planned.bill.some(({role}) => role === "platform");
  const isWithEtcd = tier === "etcd" || !hasWorkers;
  const ahead = each > 0 && {
    from: Number(from.toPrecision(2)),
    [planned.management.clusters > 1 ? "inEach" : "inOne"]: clusters
  };
  return {share: formatPercent(now), isWithEtcd, ...ahead};
}

/** What a tier fills of a usual worker with so many times the clusters in the largest management cluster. */
function shareAt(tier: DedicatedTier, planned: Plan, catalog: Catalog) {
  const {id, region, clusters, machines} = largestClusterDemand(planned) ?? {
    id: "",
    region: "",
    clusters: 1,
    machines: 1
  };
  return (times: number): number =>
    evaluateAsNumbers(() => {
      const context = createSizingContext(planned.scenario, catalog);
      const part = {id, region, clusters: times * clusters, machines: times * machines};
      return workerFillRatio(tier, demandOf(part as never, managementNodeCount(context), context), context);
    });
}
