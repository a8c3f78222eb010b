// Schedules the stages in which management clusters receive a new version of Cluster API.

import {least} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {getManagementLayoutParameter} from "../../inputs/catalog/lookup.js";
import {formatMessage, formatVariant} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {UnpricedPlan} from "../fleet/size-fleet.js";

type UpgradeOrderInput = Pick<UnpricedPlan, "management" | "demand">;

/** One stage of a Cluster API upgrade, in which a group of management clusters is upgraded. */
export interface ManagementUpgradeStage {
  /** A name for the management clusters that this stage upgrades, such as "the canary". */
  readonly who: string;
  readonly managementClusters: readonly string[];
  readonly days: number;
  /** The first day of the stage, counted from 1. */
  readonly from: number;
  /** The last day of the stage. */
  readonly to: number;
}

/**
 * Schedules a Cluster API upgrade across the management clusters. The canary goes first, then the non-production
 * environments from last listed to first, then the smallest production region or management cluster, and finally the
 * rest of production.
 */
export function scheduleUpgradeStages(
  {management, demand}: UpgradeOrderInput,
  catalog: Catalog
): ManagementUpgradeStage[] {
  const clusters = demand.managementClusters;
  const [production = {name: "", ids: clusters.map(({id}) => id)}, ...others] = management.environments ?? [];
  const productionClusters = clusters.filter(({id}) => production.ids.includes(id));
  const regions = [...new Set(productionClusters.map(({region}) => region))];
  const inRegion = (name?: string) => productionClusters.filter(({region}) => region === name);
  const region =
    regions.length > 1
      ? least(regions.toReversed(), (name) => inRegion(name).reduce((total, cluster) => total + cluster.clusters, 0))
      : undefined;
  const first = (region ? inRegion(region) : productionClusters.slice(1).slice(-1)).map(({id}) => id);

  const stages = [
    {kind: "canary", name: "", ids: management.canary === undefined ? [] : ["canary"]},
    ...others.toReversed().map(({name, ids}) => ({kind: "environment", name, ids})),
    {kind: "first", name: production.name, ids: first},
    {kind: "rest", name: production.name, ids: production.ids.filter((id) => !first.includes(id))}
  ];

  let lastDay = 0;
  return stages
    .filter(({ids}) => ids.length)
    .map(({kind, name, ids}) => {
      const days = evaluateAsNumbers(() => getManagementLayoutParameter(`upgrade-days-${kind}`, catalog)).likely;
      const description = formatVariant(
        catalog,
        "upgrade-stage",
        `${kind}${kind === "rest" && !first.length ? "/all" : ""}`,
        {
          name,
          region
        }
      );
      lastDay += days;
      return {who: description, managementClusters: ids, days, from: lastDay - days + 1, to: lastDay};
    });
}

/** Describes each upgrade stage, such as "the canary, days 1 to 7". The list is empty if there is only one stage. */
export function describeUpgradeStages(plan: UpgradeOrderInput, catalog: Catalog): string[] {
  const stages = scheduleUpgradeStages(plan, catalog);
  const descriptions = stages.map(({managementClusters: ids, ...stage}) =>
    formatMessage(catalog, "upgrade-step", {...stage, ids: ids[0] !== "canary" && ids})
  );
  return stages.length > 1 ? descriptions : [];
}
