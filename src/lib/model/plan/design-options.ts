// Prices the alternatives to a plan's design: other management cluster counts, layouts and topologies.
//
// Sizing never reads prices. It uses the fewest management clusters that the limits allow, so this module reports when
// another design happens to fit the available instance, server or vendor sizes at a lower cost.

import {least, sort} from "d3-array";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {type ScenarioInput, scenarioFields} from "../../inputs/scenario/fields.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import {isFeasible} from "../evaluation/violations.js";
import {type Plan, plan} from "./plan.js";
import {diffPlans, type PricedScenarioChange} from "./tiers.js";

/** An alternative design for the management clusters, such as one per region, with its effect on the monthly cost. */
export interface ManagementDesignAlternative extends PricedScenarioChange {
  readonly id:
    | "more-clusters"
    | "one-per-region"
    | "centralized"
    | "dedicated-nodes"
    | "five-members"
    | "compact"
    | "single-node";
  /** Text that describes the design and the change in cost. */
  readonly text: string;
  /** The label of a button that selects the design. */
  readonly action: string;
}

interface Alternative extends Pick<ManagementDesignAlternative, "id" | "input"> {
  readonly changed: Plan;
  /** The display name of the component that moves to dedicated nodes, such as "etcd" or "Prometheus". */
  readonly tier?: string;
}

/**
 * Lists the alternative management cluster designs to offer for a plan. The list is empty if the plan has no prices or
 * is sized by the NKP scaling guide.
 */
export function listManagementDesignAlternatives(planned: Plan, catalog: Catalog): ManagementDesignAlternative[] {
  if (!planned.cost || getSizingMethodTraits(planned.scenario).usesScaleTiers) return [];

  const finders = [
    findOnePerRegion,
    findCentralized,
    findCheaperCount,
    findCheaperPool,
    findCheaperEtcd,
    findSmallerTopologies
  ];
  return finders
    .flatMap((find) => find(planned, catalog) ?? [])
    .map(({id, input, changed, tier}) => {
      const {month = 0, price} = diffPlans(planned, changed, catalog);
      const params = {
        clusters: changed.management.clusters,
        current: planned.management.clusters,
        region: changed.scenario.regions[0]?.name,
        nodes: changed.bill[0]?.nodes.plan,
        isFewer: changed.management.clusters < planned.management.clusters,
        tier,
        price
      };
      const text = formatMessage(catalog, `design-option/${id}`, params);
      const label = formatMessage(catalog, `design-label/${id}`, params);
      return {id, input, month, price, label, text, action: formatMessage(catalog, `design-action/${id}`, params)};
    });
}

function planAlternative(
  id: ManagementDesignAlternative["id"],
  input: ScenarioInput,
  {scenario}: Plan,
  catalog: Catalog
): Alternative {
  return {id, input, changed: plan({...scenario, ...input}, catalog)};
}

const getMonthlyCost = ({cost}: Plan): number => cost?.month.plan ?? 0;

/** Returns whether `changed` is fully priced and cheaper per month than `planned` by over 1% (the default margin). */
function savesMoney(changed: Plan, planned: Plan, catalog: Catalog): boolean {
  const tiePercent = getModelParameterRow(catalog, "costs-alike").value;
  return getMonthlyCost(changed) < getMonthlyCost(planned) * (1 - tiePercent / 100) && !changed.cost?.unpriced.length;
}

function findCheapestSaving(
  alternatives: readonly Alternative[],
  planned: Plan,
  catalog: Catalog
): Alternative | undefined {
  const cheaper = alternatives.filter(({changed}) => savesMoney(changed, planned, catalog));
  return least(cheaper, ({changed}) => getMonthlyCost(changed));
}

const isLayoutAutomatic = ({scenario}: Plan): boolean =>
  scenario.layout === "auto" && scenario.managementClusters === "auto";

function findOnePerRegion(planned: Plan, catalog: Catalog): Alternative | undefined {
  const hasRemoteRegions = planned.management.regions.some(
    ({managementClusters, workloadClusters}) => !managementClusters && workloadClusters > 0
  );
  if (!hasRemoteRegions || !isLayoutAutomatic(planned)) return undefined;
  return planAlternative("one-per-region", {layout: "regional"}, planned, catalog);
}

/**
 * Returns the Centralized layout if it needs fewer management clusters or costs less. That can happen because it rounds
 * the management cluster count up once for the fleet, instead of once per region.
 */
function findCentralized(planned: Plan, catalog: Catalog): Alternative | undefined {
  const {management, scenario} = planned;
  if (!management.raised || scenario.regions.length < 2 || !isLayoutAutomatic(planned)) return undefined;

  const alternative = planAlternative("centralized", {layout: "multi"}, planned, catalog);
  const {changed} = alternative;
  const isAllowed =
    (changed.management.clusters < management.clusters || savesMoney(changed, planned, catalog)) &&
    isFeasible(changed.evaluation.violations) &&
    changed.evaluation.violations.placement.every(({code}) => code !== "hosted-from-afar");
  return isAllowed ? alternative : undefined;
}

/**
 * The multiple of the plan's cost at which the search for a cheaper management cluster count stops. Higher counts are
 * unlikely to cost less, because each management cluster adds a fixed overhead.
 */
const MAX_SEARCHED_COST_RATIO = 1.25;

/** Finds the cheapest management cluster count above the plan's, if any is cheaper. */
function findCheaperCount(planned: Plan, catalog: Catalog): Alternative | undefined {
  const {management, scenario} = planned;
  if (scenario.managementClusters !== "auto" || ["single", "sharded"].includes(scenario.layout)) return undefined;

  // A vendor's next smaller size may require several times as many management clusters.
  const hasVendorSizes = catalog.makerSizes.some(({platform}) => platform === planned.platform?.id);
  const maxCount = Math.min(scenario.clusters, scenarioFields.managementClusters.max);
  const alternatives: Alternative[] = [];
  for (const managementClusters of listLargerManagementClusterCounts(management.clusters, scenario.regions.length)) {
    if (managementClusters > maxCount) break;
    const alternative = planAlternative("more-clusters", {managementClusters}, planned, catalog);
    alternatives.push(alternative);
    const costRatio = getMonthlyCost(alternative.changed) / getMonthlyCost(planned);
    if (costRatio > MAX_SEARCHED_COST_RATIO * (hasVendorSizes ? 2 : 1)) break;
  }

  return findCheapestSaving(alternatives, planned, catalog);
}

/** Lists the management cluster counts above `count` that are worth planning, in ascending order. */
export function listLargerManagementClusterCounts(count: number, regions: number): number[] {
  const steps = [1, 2, 3, 4, regions, 2 * regions, ...[0.25, 0.5, 1, 2].map((share) => Math.ceil(share * count))];
  return sort(new Set(steps.map((step) => count + step)));
}

const dedicatedPools = [
  {setting: "etcdNodes", tier: "etcd"},
  {setting: "observabilityNodes", tier: "Prometheus"},
  {setting: "controllerNodes", tier: "the controllers"}
] as const;

/**
 * Finds the component (etcd, Prometheus or the controllers) whose move to dedicated nodes saves the most, if any. A
 * move can save money because the nodes that ran the component can then be smaller.
 */
function findCheaperPool(planned: Plan, catalog: Catalog): Alternative | undefined {
  const alternatives = dedicatedPools
    .filter(({setting}) => planned.scenario[setting] === "auto")
    .map(({setting, tier}) => ({...planAlternative("dedicated-nodes", {[setting]: "own"}, planned, catalog), tier}));
  return findCheapestSaving(alternatives, planned, catalog);
}

/**
 * Returns a design with five etcd members if it costs less. When the platform runs on the control plane nodes, five
 * small nodes can be cheaper than three large ones.
 */
function findCheaperEtcd(planned: Plan, catalog: Catalog): Alternative | undefined {
  const hasWorkers = planned.bill.some(({role}) => role === "platform");
  if (hasWorkers || planned.scenario.etcdMembers !== "auto") return undefined;
  const alternative = planAlternative("five-members", {etcdMembers: 5}, planned, catalog);
  return savesMoney(alternative.changed, planned, catalog) ? alternative : undefined;
}

/**
 * Returns the compact and single-node topologies, which have no worker nodes, if every management cluster can use them
 * and they cost less. A single node is offered only to small fleets.
 */
function findSmallerTopologies(planned: Plan, catalog: Catalog): Alternative[] {
  const topologies = ["standard", "compact", "single-node"] as const;
  const current = topologies.indexOf(planned.scenario.managementTopology);
  const hasOnePool = ({bill}: Plan) =>
    bill.every(({managementCluster, role}) => !managementCluster || role === "control-plane");

  const isSmall = planned.scenario.clusters <= getModelParameterRow(catalog, "small-fleet-clusters").value;

  return (["compact", "single-node"] as const)
    .slice(current, isSmall ? undefined : 1)
    .map((managementTopology) => planAlternative(managementTopology, {managementTopology}, planned, catalog))
    .filter(({changed}) => hasOnePool(changed) && savesMoney(changed, planned, catalog));
}
