/** Arranges a plan's BOM as the architecture diagram shows it: the global tier, the regions and their management clusters. */

import {group, groups} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {computeBlastRadii} from "../failure/losses.js";
import {listAllClusterDemands, type Plan} from "../plan/plan.js";
import {GLOBAL_REGION} from "../scenario/parse.js";
import type {Bom, BomLine} from "./bom.js";

/** One management cluster, or several with the same hardware. */
export interface ClusterCard {
  readonly ids: readonly string[];
  /** The environment that it serves; "" if the fleet has none. */
  readonly environment: string;
  /** The workload clusters that each one manages, at most. */
  readonly workloadClusters: number;
  /** The node pools of one management cluster. */
  readonly pools: readonly BomLine[];
}

export interface RegionBox {
  readonly name: string;
  readonly workloadClusters: number;
  readonly machines: number;
  /** The region that manages this region's workload clusters. */
  readonly managedFrom: string;
  readonly cards: readonly ClusterCard[];
  /** Lines in the region that belong to no management cluster, such as regional observability. */
  readonly shared: readonly BomLine[];
  readonly lines: readonly BomLine[];
}

export interface Architecture {
  readonly global: readonly BomLine[];
  /** The region that hosts the global tier. */
  readonly globalRegion: string;
  readonly regions: readonly RegionBox[];
}

/** With more management clusters than this in the fleet or in a region, those with the same hardware share a card. */
const MAX_CARDS = {fleet: 12, region: 4};

export function buildArchitecture(plan: Plan, {lines}: Bom): Architecture {
  const byRegion = group(lines, ({region}) => region);
  const workloadClusters = new Map(listAllClusterDemands(plan).map(({id, clusters}) => [id, clusters]));
  const environments = new Map(plan.management.environments?.flatMap(({name, ids}) => ids.map((id) => [id, name])));

  const regions = plan.management.regions.map(({name, managedFrom, ...load}): RegionBox => {
    const inRegion = byRegion.get(name) ?? [];
    const inClusters = inRegion.filter(({managementCluster}) => managementCluster);
    const cards = groups(inClusters, ({managementCluster}) => managementCluster).map(
      ([id, pools]): ClusterCard => ({
        ids: [id],
        environment: environments.get(id) ?? "",
        workloadClusters: workloadClusters.get(id) ?? 0,
        pools
      })
    );
    const isCrowded = cards.length > MAX_CARDS.region || plan.management.clusters > MAX_CARDS.fleet;
    return {
      name,
      workloadClusters: load.workloadClusters,
      machines: load.machines,
      managedFrom,
      cards: isCrowded ? mergeIdentical(cards) : cards,
      shared: inRegion.filter(({managementCluster}) => !managementCluster),
      lines: inRegion
    };
  });
  return {global: byRegion.get(GLOBAL_REGION) ?? [], globalRegion: plan.scenario.regions[0]?.name ?? "", regions};
}

function mergeIdentical(cards: readonly ClusterCard[]): ClusterCard[] {
  const signature = ({ids, environment, pools}: ClusterCard) =>
    JSON.stringify([
      environment,
      ids.includes("canary"),
      pools.map(({role, quantity, vcpu, memoryGiB}) => [role, quantity, vcpu, memoryGiB])
    ]);
  return groups(cards, signature).map(([, alike]) => ({
    ...(alike[0] as ClusterCard),
    ids: alike.flatMap(({ids}) => ids),
    workloadClusters: Math.max(...alike.map(({workloadClusters}) => workloadClusters))
  }));
}

/** Returns the title of a card: "mc1", "mc1–mc7" or, if the ids are not consecutive, "mc1 and 6 more". */
export function cardTitle({ids}: Pick<ClusterCard, "ids">): string {
  const [first = ""] = ids;
  const last = ids.at(-1) ?? "";
  if (ids.length === 1) return first;
  const span = Number(last.slice("mc".length)) - Number(first.slice("mc".length)) + 1;
  return span === ids.length ? `${first}–${last}` : `${first} and ${ids.length - 1} more`;
}

/** What the failure of one region affects. */
export interface BlastRadius {
  readonly region: string;
  readonly down: number;
  readonly unmanaged: number;
  /** The affected share of all workload clusters. */
  readonly share: number;
  /** Other regions with workload clusters that the failed region manages. */
  readonly dependentRegions: readonly string[];
  readonly losesGlobalTier: boolean;
}

/** Returns the blast radius of a region failure, or `undefined` if the plan has no such region. */
export function findBlastRadius(region: string, plan: Plan, catalog: Catalog): BlastRadius | undefined {
  const loss = evaluateAsNumbers(() => computeBlastRadii(plan, catalog)).find(
    ({scope, id}) => scope === "region" && id === region
  );
  if (!loss) return undefined;

  const {regions, environments = []} = plan.management;
  const placements = environments.length ? environments.flatMap((environment) => environment.regions) : regions;
  const dependent = placements.filter(
    ({name, managedFrom, workloadClusters}) => name !== region && managedFrom === region && workloadClusters > 0
  );
  return {
    region,
    down: loss.down.clusters,
    unmanaged: loss.unmanaged.clusters,
    share: loss.clusterShare,
    dependentRegions: [...new Set(dependent.map(({name}) => name))],
    losesGlobalTier:
      region === plan.scenario.regions[0]?.name && plan.bill.some((line) => line.region === GLOBAL_REGION)
  };
}
