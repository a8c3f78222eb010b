import type {Catalog} from "../catalog/tables.js";
import {plan} from "../plan/plan.js";
import type {Scenario} from "../scenario/fields.js";
import {atClusters} from "../sizing/management.js";

/** Numbers of clusters from 1 to `to`, evenly spaced on a log scale. */
export function spacedCounts(to: number, steps: number): number[] {
  return [...new Set(Array.from({length: steps + 1}, (_, index) => Math.round(to ** (index / steps))))];
}

export function limitsPoint(scenario: Scenario, clusters: number, catalog: Catalog) {
  const {management, totals, limits} = plan(atClusters(scenario, clusters), catalog);
  return {
    clusters,
    managementClusters: management.clusters,
    nodes: totals.nodes.plan,
    vcpu: totals.vcpu.plan,
    utilisations: Object.fromEntries(limits.map(({id, utilisation}) => [id, utilisation])) as Record<string, number>
  };
}
