// Decides which facts about the user's organization apply to a plan, and which of them are answered. It needs no forecast.

import type {Catalog} from "../../../inputs/catalog/tables.js";
import {type FactId, factIds} from "../../../inputs/scenario/confirmed.js";
import {type Scenario, scenarioFields} from "../../../inputs/scenario/fields.js";
import {growsOnlyByProfile} from "../../../inputs/scenario/forms/growth-model.js";
import {
  DEFAULT_QUOTA_RULE,
  ETCD_QUOTA_OVERRIDE_ID,
  findInstalledQuotaRule,
  usesGitOps
} from "../../../inputs/scenario/platform.js";
import {findPodsPerMachine} from "../../../inputs/scenario/pods-per-machine.js";
import {
  getHostingPriceBookId,
  listFleetPriceBookIds,
  listWorkloadClouds
} from "../../../inputs/scenario/region-providers.js";
import {usesBareMetalNodes} from "../../../inputs/scenario/scenario.js";
import {getServerSpec, SERVER_PRICE_ID} from "../../../inputs/scenario/server-spec.js";
import {hasChargebackPrices} from "../../../inputs/scenario/vm-sizes.js";
import {isUserSupplied} from "../../../model/base/cost-parameters.js";
import {paysChargebackRates, usesExistingHosts} from "../../../model/cost/chargeback-rates.js";
import {hasHypervisorLicensePrice} from "../../../model/cost/licenses.js";
import {specifiesGrowth} from "../../../model/fleet/projection.js";

/** The number of open facts that the Overview, the memo and the terminal start with. */
export const TOP_FACTS = 3;

type Predicate = (scenario: Scenario, catalog: Catalog) => boolean;

/** Returns whether a price book ID is the price of a server or of one of its parts. */
export const isServerPriceId = (id: string): boolean => /\/server-usd$|\/parts\/.*usd/.test(id);

const isOnPremises = (scenario: Scenario) => getHostingPriceBookId(scenario) === "onprem";

const paysChargeback: Predicate = (scenario, {prices}) =>
  paysChargebackRates(scenario, prices) || (usesExistingHosts(scenario) && hasChargebackPrices(scenario.vmSizes));

const paysForHosts: Predicate = (scenario, catalog) => isOnPremises(scenario) && !paysChargeback(scenario, catalog);

function hasServerPrice(scenario: Scenario, {prices: book}: Catalog): boolean {
  const isEntered = (id: string) => !!book && isUserSupplied(id, {book, scenario});
  if (usesExistingHosts(scenario)) return isEntered(SERVER_PRICE_ID);
  return (
    getServerSpec(scenario.server).usd !== undefined ||
    !!book?.host.some(({id}) => isServerPriceId(id) && isEntered(id))
  );
}

const rules: Readonly<Record<FactId, {readonly applies: Predicate; readonly isEntered: Predicate}>> = {
  license: {
    applies: (scenario, catalog) => paysForHosts(scenario, catalog) && !usesBareMetalNodes(scenario),
    isEntered: (scenario, {prices}) => hasHypervisorLicensePrice(scenario, prices)
  },
  chargeback: {applies: (scenario) => isOnPremises(scenario) && usesExistingHosts(scenario), isEntered: paysChargeback},
  metrics: {
    applies: ({centraliseMetrics, managedMetrics}) => centraliseMetrics || managedMetrics,
    isEntered: ({metricsFilter, seriesPerCluster}) => metricsFilter !== "filtered" || seriesPerCluster !== "auto"
  },
  server: {applies: paysForHosts, isEntered: hasServerPrice},
  discount: {
    applies: (scenario) =>
      listFleetPriceBookIds(scenario).some((id) => id !== "onprem") || listWorkloadClouds(scenario).length > 0,
    isEntered: ({discountPercent}) => discountPercent > 0
  },
  applications: {
    applies: usesGitOps,
    isEntered: ({applicationsPerCluster}) => applicationsPerCluster !== scenarioFields.applicationsPerCluster.default
  },
  // A target, milestones or the fleet table leave no rate to ask for.
  growth: {
    applies: (scenario) =>
      !growsOnlyByProfile(scenario) &&
      !specifiesGrowth({...scenario, growthPercent: "auto", profileGrowth: [], growthEvents: []}),
    isEntered: ({growthPercent}) => growthPercent !== "auto"
  },
  pods: {applies: () => true, isEntered: (scenario) => findPodsPerMachine(scenario) !== undefined},
  quota: {
    applies: (scenario) => findInstalledQuotaRule(scenario) === DEFAULT_QUOTA_RULE,
    isEntered: ({overrides, ownNodes}) => Boolean(overrides[ETCD_QUOTA_OVERRIDE_ID] ?? ownNodes.etcdQuotaGiB)
  }
};

/** Returns whether a fact is asked for only if it moves the TCO. Most fleets are far from etcd's quota. */
export const isRarelyDecisive = (id: FactId): boolean => id === "quota";

/** Lists the facts that apply to a plan. A fact is answered once it has a value of the user's, or is confirmed. */
export function listFacts(scenario: Scenario, catalog: Catalog): Record<"open" | "answered", FactId[]> {
  const facts = factIds.filter((id) => rules[id].applies(scenario, catalog));
  const answered = facts.filter((id) => scenario.confirmed.includes(id) || rules[id].isEntered(scenario, catalog));
  return {open: facts.filter((id) => !answered.includes(id)), answered};
}
