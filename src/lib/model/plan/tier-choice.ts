// Decides whether a tier gets dedicated nodes before its load requires them. Its small nodes can fill the gaps on a
// few servers, or let a large control plane fit a smaller size.

import {least, sum} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {evaluateAsNumbers, toNumberFromOneSample} from "../../common/engine/value.js";
import {getModelParameterRow, getRuleFraction} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesBareMetalNodes, usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import type {BomComponentRole, WorkerTier} from "../../inputs/tiers/registry.js";
import {createSizingContext} from "../base/context.js";
import type {SizedManagementCluster} from "../cluster/size-cluster.js";
import {getPlatformWithEnabledComponents, isPrometheusInPlatformBenchmark} from "../demand/platform.js";
import {hasBuiltClusters} from "../fleet/lookahead.js";
import {computeTierShareOfOneWorkerNode} from "../nodes/dedicated-nodes.js";
import {isPlatformOnControlPlane} from "../nodes/vendor-sizes.js";
import {planAsGiven} from "./assemble.js";
import {cacheChoice} from "./choice-cache.js";
import {estimateTco} from "./counts.js";
import {getPlanOrigin} from "./origin.js";
import type {Plan} from "./values.js";

const settingByTier = {controllers: "controllerNodes", observability: "observabilityNodes"} as const;

/** Returns the tier whose dedicated nodes clearly lower a new plan's TCO, or `null` if there is none. */
export function findEarlyTier(scenario: Scenario, catalog: Catalog): WorkerTier | null {
  return leavesTiersToPrices(scenario, catalog) ? chooseTier(scenario, catalog) : null;
}

/** Elsewhere, cost follows the size of the workers, so a tier that adds nodes cannot save much. */
function leavesTiersToPrices(scenario: Scenario, catalog: Catalog): boolean {
  const {basis, pools, managementTopology} = scenario;
  if (!catalog.prices || basis !== "demand" || pools.length || managementTopology !== "standard") return false;
  if (hasBuiltClusters(scenario) || usesBareMetalNodes(scenario)) return false;
  if (usesNewOnPremServers(scenario)) return true;

  return evaluateAsNumbers(() => {
    const context = createSizingContext(scenario, catalog);
    return isPlatformOnControlPlane(getPlatformWithEnabledComponents(context), context);
  });
}

/** Lists the shared tiers of a small plan that run on its control plane, or are a large part of a worker. */
export function listTiersToPrice(planned: Plan): WorkerTier[] {
  const {scenario} = planned;
  const {catalog, resolved} = getPlanOrigin(planned);
  if (!leavesTiersToPrices(scenario, catalog)) return [];

  return evaluateAsNumbers(() => {
    const {sized} = resolved.managed;
    const vcpu = sum(sized, ({rows}) => sum(rows(), ({total}) => toNumberFromOneSample(total.vcpu.plan)));
    if (vcpu > getModelParameterRow(catalog, "early-tier-vcpu").value) return [];

    const isWorthPricing = (tier: WorkerTier, {rows, sharedDemand, context}: SizedManagementCluster) => {
      const hasPool = (wanted: BomComponentRole) => rows().some(({role}) => role === wanted);
      if (hasPool(tier) || (tier === "observability" && isPrometheusInPlatformBenchmark(context))) return false;
      const share = toNumberFromOneSample(computeTierShareOfOneWorkerNode(tier, sharedDemand(), context));
      return !hasPool("platform") || share >= getRuleFraction(catalog, "early-tier-from");
    };
    return (["controllers", "observability"] as const).filter(
      (tier) => scenario[settingByTier[tier]] === "auto" && sized.some((cluster) => isWorthPricing(tier, cluster))
    );
  });
}

const chooseTier = cacheChoice((scenario, catalog): WorkerTier | null => {
  const shared = planAsGiven(scenario, catalog, {});
  const tiers = listTiersToPrice(shared);
  if (!tiers.length) return null;

  return evaluateAsNumbers(() => {
    // A smaller control plane can also lower the count, which saved plans, slider bands and the scale map rely on.
    const getTco = memoize((earlyTier: WorkerTier) => {
      const planned = planAsGiven(scenario, catalog, {earlyTier});
      return planned.management.clusters === shared.management.clusters ? estimateTco(planned) : Infinity;
    });
    const cheapest = least(tiers, (tier) => getTco(tier));
    const limit = (1 - getRuleFraction(catalog, "early-tier-saving")) * estimateTco(shared);
    return cheapest && getTco(cheapest) < limit ? cheapest : null;
  });
});
