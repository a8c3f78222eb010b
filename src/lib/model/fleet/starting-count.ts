// Counts the management clusters that a new plan starts with, by looking ahead at its growth.

import {memoize} from "../../common/engine/memoize.js";
import {evaluateAsNumbers, lazy} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import type {NodeShape} from "../../inputs/scenario/vm-sizes.js";
import type {SizingRules} from "../design/design.js";
import {resolveFailoverReserve} from "../placement/failover-policy.js";
import type {NamedSubfleet} from "./cluster-count.js";
import {countEarlyClusters, findEarlyFleet} from "./early-clusters.js";
import {findCountedFleet, findLargestFleet, opensRegionsEarly} from "./lookahead.js";
import {isFleetSmallerOrEqual} from "./projection.js";
import {listPooledManagers} from "./regional-peaks.js";
import {resolveFromCounts} from "./size-design.js";

/**
 * Counts the management clusters that each subfleet needs at the peak of the first purchase period. A region that gets
 * its first one later gets it now, because its workload clusters would otherwise have to move. So does a fleet whose
 * management clusters would otherwise need larger nodes in the meantime.
 */
export const countStartingClusters = memoize(
  (
    scenario: Scenario,
    catalog: Catalog,
    serverSize: NodeShape | undefined
  ): Pick<SizingRules, "minCounts" | "countRule"> => {
    const first = findCountedFleet(scenario, catalog);
    const getLast = () => (opensRegionsEarly(scenario) ? findLargestFleet("horizon", scenario, catalog) : scenario);
    const later = findEarlyFleet(scenario, catalog);
    if (first === scenario && getLast() === scenario && !later) return {minCounts: undefined};

    return evaluateAsNumbers(() => {
      const solve = memoize((fleet: Scenario) => resolveFromCounts(fleet, catalog, {}, serverSize).managed.subfleets);
      if (scenario.regions.length > 1 && scenario.profileGrowth.length) {
        // Regions that peak at different times can still share one management cluster.
        const within = opensRegionsEarly(scenario) ? "horizon" : "first-period";
        const pooled = solve(findLargestFleet(within, scenario, catalog, listPooledManagers(scenario)));
        if (pooled.every(({parts}) => parts.length === 1)) return {minCounts: undefined};
      }

      const final = lazy(() => (isFleetSmallerOrEqual(getLast(), first) ? [] : solve(getLast())));
      const countRegions = (subfleet?: NamedSubfleet) => new Set(subfleet?.parts.map(({region}) => region)).size;

      // Every region gets one management cluster before any gets another, so a count is enough to place them.
      const counts = solve(first).map((subfleet) => {
        const {name, parts, management} = subfleet;
        const findLast = () => final().find((last) => last.name === name);
        const opened = countRegions(subfleet);
        const added = opened < management.regions.length ? Math.max(0, countRegions(findLast()) - opened) : 0;
        const atHorizon = startsAtHorizon(scenario) ? (findLast()?.parts.length ?? 0) : 0;
        const solveAlone = (fleet: Scenario) => solve(fleet).find((other) => other.name === name);
        const forNodes = later && !atHorizon ? countEarlyClusters(scenario, first, later, solveAlone) : 0;
        return {name, forRegions: parts.length + added, added, atHorizon, forNodes};
      });

      const minCounts = Object.fromEntries(
        counts.map((each) => [each.name, Math.max(each.forRegions, each.atHorizon, each.forNodes)])
      );
      if (counts.some(({forRegions, atHorizon}) => atHorizon > forRegions)) return {minCounts, countRule: "failover"};
      if (counts.some(({forRegions, forNodes}) => forNodes > forRegions)) return {minCounts, countRule: "nodes"};
      return {minCounts, countRule: counts.some(({added}) => added > 0) ? "regions" : "first-period"};
    });
  }
);

/** Servers that were bought for a large failover reserve would sit idle once more management clusters divide it. */
function startsAtHorizon(scenario: Scenario): boolean {
  const hasReserve = scenario.survive === "region" && resolveFailoverReserve(scenario) !== "none";
  const isAutomatic = scenario.layout === "auto" && opensRegionsEarly(scenario);
  return hasReserve && isAutomatic && usesNewOnPremServers(scenario);
}
