// Decides which part of a hybrid fleet a configuration folder covers. Its scripts install one infrastructure provider,
// so it has only that provider's regions and management clusters.

import {greatest, group, sum} from "d3-array";
import {getProviderMetadata} from "../../lib/inputs/catalog/vocabulary.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {getRegionProvider, isHybridFleet} from "../../lib/inputs/scenario/region-providers.js";
import {listManagementClusterDemands} from "../../lib/model/plan/hardware.js";
import type {Plan} from "../../lib/model/plan/plan.js";

/** Returns whether a region, or the global tier, runs on the provider that the folder installs. */
export const coversRegion = (region: string, {scenario}: Pick<Plan, "scenario">): boolean =>
  getRegionProvider(region, scenario) === scenario.provider;

/** Counts the workload clusters and machines on the folder's provider. */
export function countCoveredFleet(plan: Plan): {clusters: number; machines: number} {
  if (!isHybridFleet(plan.scenario)) return plan.scenario;
  const regions = plan.management.regions.filter(({name}) => coversRegion(name, plan));
  return {
    clusters: Math.round(sum(regions, ({workloadClusters}) => workloadClusters)),
    machines: Math.round(sum(regions, ({machines}) => machines))
  };
}

/** The folder of one provider. */
export interface ProviderFolder {
  readonly provider: Scenario["provider"];
  /** The provider's display name. */
  readonly name: string;
  /** The provider's largest management cluster, which `--management-cluster` takes to generate the folder. */
  readonly id: string;
}

/** Lists one folder for each provider that hosts management clusters. */
export function listProviderFolders(plan: Plan): ProviderFolder[] {
  const byProvider = group(listManagementClusterDemands(plan), ({region}) => getRegionProvider(region, plan.scenario));
  return Array.from(byProvider, ([provider, demands]) => ({
    provider,
    name: getProviderMetadata(provider).name,
    id: greatest(demands, ({machines}) => machines)?.id ?? ""
  }));
}

export const listOtherFolders = (plan: Plan): ProviderFolder[] =>
  listProviderFolders(plan).filter(({provider}) => provider !== plan.scenario.provider);
