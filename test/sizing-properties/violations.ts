// Checks the properties that every plan must have. Each function lists the ways in which a fleet's plan violates one.

import {greatest, max, pairs, range, rollup} from "d3-array";
import {type BomLine, buildBom} from "../../src/lib/analyses/bom/bom.js";
import {lockHardware} from "../../src/lib/analyses/hardware/edits.js";
import {listPoolRows} from "../../src/lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {scenarioFields} from "../../src/lib/inputs/scenario/fields.js";
import type {Design} from "../../src/lib/model/design/design.js";
import type {Evaluation} from "../../src/lib/model/evaluation/evaluate.js";
import {evaluateFleet} from "../../src/lib/model/fleet/resolve-design.js";
import {scaleScenarioToClusterCount} from "../../src/lib/model/placement/fleet-scaling.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {hasOwnedPools} from "../../src/lib/model/plan/existing-design.js";
import type {Plan} from "../../src/lib/model/plan/plan.js";
import {listNotices} from "../../src/lib/notices/plan-notices.js";
import {listBlockers} from "../../src/lib/notices/problems.js";
import {catalogs} from "../support/priced.js";
import {type Fleet, getCatalog, planFleet, planScenario} from "./fleets.js";

const hasNotice = (planned: Plan, code: string): boolean => listNotices(planned).some((notice) => notice.code === code);

/** The warnings that name a requirement which a management cluster count violates. */
const requirementWarnings = ["hosted-from-afar", "management-clusters-not-used"];

function meetsLimitsAndRequirements(planned: Plan): boolean {
  return (
    planned.limits.every(({needs, demand, usable, withoutFlags}) => !needs || withoutFlags || demand <= usable) &&
    planned.demand.managementClusters.every(({clusters}) => clusters <= 3_619) && // Red Hat's largest benchmark
    !listBlockers(planned).map(({reason}) => reason).length &&
    !requirementWarnings.some((code) => hasNotice(planned, code))
  );
}

/** Lists lower management cluster counts that would be enough. */
export function findSufficientLowerCounts(fleet: Fleet): string[] {
  // Without a minimum, the plan can add management clusters to use cheaper servers.
  const count = planFleet({...fleet, minManagementClusters: 1}).management.clusters;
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

  const {bill, totals, cost, provisioned} = planFleet(fleet);
  return search({bill, totals, cost, bought: provisioned}, "plan");
}

/** Lists the node pools whose likely load, with one node down, exceeds the nodes that the plan buys. */
export function findOverloadedNodes(fleet: Fleet): string[] {
  const planned = planFleet(fleet);
  return listPoolRows(planned, catalogs[planned.scenario.priceBook]).flatMap(({id, usage}) =>
    Object.entries(usage).flatMap(([key, {used, nodeSize}]) =>
      used <= nodeSize + 1e-9 ? [] : `${id}: ${used} of ${nodeSize} ${key}`
    )
  );
}

/** Returns a function that evaluates a plan's design, after a round trip through JSON, at any cluster count. */
function fixDesign({design, scenario}: Plan): (clusters: number) => Evaluation {
  const stored: Design = JSON.parse(JSON.stringify(design));
  return (clusters) =>
    evaluateFleet(stored, scaleScenarioToClusterCount(scenario, clusters), catalogs[scenario.priceBook]);
}

const MAX_COUNT = scenarioFields.managementClusters.max;

export function findViolationsOfAutomaticDesign(fleet: Fleet): string[] {
  const planned = planFleet(fleet);
  // A fleet that needs more than the most management clusters exceeds a limit, and its plan says so.
  const {clusters, environments} = planned.management;
  const counts = environments?.map(({ids}) => ids.length) ?? [clusters];
  const isReported = counts.includes(MAX_COUNT) && planned.limits.some(({status}) => status === "over");
  return [planned.evaluation, fixDesign(planned)(fleet.clusters)]
    .flatMap(({violations: {placement, limits, pools}}) => [...placement, ...(isReported ? [] : limits), ...pools])
    .map((violation) => JSON.stringify(violation));
}

/** Lists the node pools of a fixed design whose peak utilization falls when the fleet grows. */
export function findFallingUtilization(fleet: Fleet): string[] {
  const evaluateAt = fixDesign(planFleet(fleet));
  const peaks = [1, 1.01, 1.3, 2].map((factor) =>
    rollup(
      evaluateAt(Math.ceil(factor * fleet.clusters)).pools,
      (pools) => ({
        used: max(pools, ({utilization}) => utilization) ?? 0,
        hasOversizedPod: pools.some(({oversizedPod}) => oversizedPod),
        lacksNodes: greatest(pools, ({utilization}) => utilization)?.resource === "nodes"
      }),
      ({role}) => role
    )
  );
  return pairs(peaks).flatMap(([before, after]) =>
    [...before].flatMap(([role, {used, lacksNodes}]) => {
      const later = after.get(role);
      // A pod that fits no node is worse than a lack of nodes, and has no node count to compare.
      const isWorse = (lacksNodes && later?.hasOversizedPod) || Number(later?.used) >= used - 1e-9;
      return isWorse ? [] : `${role}: ${used} to ${later?.used}`;
    })
  );
}

/** Lists the BOM lines that change, in hardware or in cost, when the automatic design is locked. */
export function findChangesOnLock(input: ScenarioInput): string[] {
  const planned = planScenario(input);
  // Existing nodes are fixed already, so the workbook offers no lock for them.
  if (hasOwnedPools(planned)) return [];

  const locked = planScenario({...input, ...lockHardware(withoutOrder(planned), getCatalog(input))});
  // The shortfall of a pool from the NKP scaling guide is a warning, which locking moves to the pool's line.
  const warning = listNotices(planned).find(({code}) => code === "guide-below-demand")?.message ?? "";
  const describe = (other: Plan) =>
    buildBom(other).lines.map(({id, quantity, item, vcpu, memoryGiB, diskGiB, amortized, shortfall = ""}) =>
      [id, quantity, item, vcpu, memoryGiB, diskGiB, amortized, warning.includes(shortfall) ? "" : shortfall].join(" ")
    );
  const [before, after] = [describe(planned), describe(locked)];
  return [
    ...before.flatMap((line) => (after.includes(line) ? [] : `automatic: ${line}`)),
    ...after.flatMap((line) => (before.includes(line) ? [] : `locked: ${line}`))
  ];
}

/** Lists the on-premises VMs whose size is in neither the standard catalog nor a custom one. */
export function findSizesOutsideCatalog(fleet: Fleet): string[] {
  const isStandard = (vcpu: number, memoryGiB: number) =>
    ([2, 4, 8, 16, 32, 48, 64, 80].includes(vcpu) && [2, 4, 8].includes(memoryGiB / vcpu)) ||
    (vcpu === 12 && memoryGiB === 96);
  const custom = ["3x10", "7x30", "15x126"];
  // Nutanix and VMware set the size of their own appliances.
  const isAppliance = ({tier, component}: BomLine) => tier === "vm-managers" || component.startsWith("Nutanix Objects");
  const listVms = (vmSizes: string[]) =>
    buildBom(planFleet({...fleet, vmSizes})).lines.filter((line) => line.item === "VM" && !isAppliance(line));
  return [
    ...listVms([]).filter(({vcpu, memoryGiB}) => !isStandard(vcpu, memoryGiB)),
    ...listVms(custom).filter(({vcpu, memoryGiB}) => !custom.includes(`${vcpu}x${memoryGiB}`))
  ].map(({id, vcpu, memoryGiB}) => `${id}: ${vcpu}x${memoryGiB}`);
}
