// Checks the properties that every plan must have. Each function lists the ways in which a fleet's plan violates one.

import {range} from "d3-array";
import {listNodeUtilization} from "../../src/lib/plan/node-utilization.js";
import type {Plan} from "../../src/lib/plan/plan.js";
import {listInfeasibilityReasons} from "../../src/lib/plan/violation-notices.js";
import {catalogs} from "../priced.js";
import {type Fleet, planFleet} from "./fleets.js";

const hasNotice = ({notices}: Plan, code: string): boolean => notices.some((notice) => notice.code === code);

/** The warnings that name a requirement which a management cluster count violates. */
const requirementWarnings = ["hosted-from-afar", "management-clusters-not-used"];

function meetsLimitsAndRequirements(planned: Plan): boolean {
  return (
    planned.limits.every(({needs, demand, usable, withoutFlags}) => !needs || withoutFlags || demand <= usable) &&
    planned.demand.managementClusters.every(({clusters}) => clusters <= 3_619) && // Red Hat's largest benchmark
    !listInfeasibilityReasons(planned).length &&
    !requirementWarnings.some((code) => hasNotice(planned, code))
  );
}

/** Lists lower management cluster counts that would be enough. */
export function findSufficientLowerCounts(fleet: Fleet): string[] {
  const count = planFleet(fleet).management.clusters;
  return range(Math.max(1, count - 4), Math.min(count, 201))
    .filter((managementClusters) => meetsLimitsAndRequirements(planFleet({...fleet, managementClusters})))
    .map((lower) => `${lower} instead of ${count}`);
}

export function findUnpricedLines(fleet: Fleet): string[] {
  return planFleet(fleet).cost?.unpriced.map(({message}) => message) ?? ["The plan has no cost"];
}

/** Lists the paths of the ranges whose planned value is not between their low and high values. */
export function findUnorderedRanges(fleet: Fleet): string[] {
  const search = (value: unknown, path: string): string[] => {
    if (typeof value !== "object" || value === null) return [];
    if ("low" in value && "plan" in value && "high" in value && typeof value.plan === "number") {
      const [low = 0, planned = 0, high = 0] = [value.low, value.plan, value.high].map(Number);
      return low <= planned + 1e-6 && planned <= high + 1e-6 ? [] : [`${path}: ${low}, ${planned}, ${high}`];
    }
    return Object.entries(value).flatMap(([key, child]) => search(child, `${path}.${key}`));
  };

  const {bill, totals, cost, bought} = planFleet(fleet);
  return search({bill, totals, cost, bought}, "plan");
}

/** Lists the node pools whose likely load, with one node down, exceeds the nodes that the plan buys. */
export function findOverloadedNodes(fleet: Fleet): string[] {
  const planned = planFleet(fleet);
  return listNodeUtilization(planned, catalogs[planned.scenario.priceBook])
    .filter(({used, nodeSize}) => !(used <= nodeSize))
    .map(({pool, used, nodeSize, unit}) => `${pool}: ${used} of ${nodeSize} ${unit}`);
}
