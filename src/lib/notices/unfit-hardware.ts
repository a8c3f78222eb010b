// Reports the user's own hardware if no order can make the plan work on it: hosts that are too small, and a slow disk.

import {greatest} from "d3-array";
import {toNumberBranchingOnSamples} from "../common/engine/value.js";
import {formatNumber} from "../common/text/format.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../inputs/catalog/vocabulary.js";
import {hasExistingHostInventory} from "../inputs/scenario/scenario.js";
import type {Notice} from "../model/base/bill.js";
import {countHostsToAdd} from "../model/cost/design-hosts.js";
import {findNumericPerformanceTarget} from "../model/demand/targets.js";
import type {HostedLoad, ListedHosts} from "../model/design/hosts.js";
import type {Plan, TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

type AnyPlan = Plan | TraceablePlan;

export const describeUnfitHardware = (plan: AnyPlan, catalog: Catalog): Notice[] => [
  ...describeSmallHosts(plan, catalog),
  ...describeSlowDisk(plan, catalog)
];

/** Returns a warning for each region whose VMs fit on no number of the listed hosts. */
function describeSmallHosts(plan: AnyPlan, catalog: Catalog): Notice[] {
  if (!hasExistingHostInventory(plan.scenario)) return [];

  const {hosted, hosts} = plan.design;
  return hosted.flatMap((load) => {
    const listed = hosts.find(({region}) => region === load.region);
    if (listed?.kind !== "listed" || listed.added || countHostsToAdd(load, listed) !== undefined) return [];
    return createNotice(catalog, "hosts-too-small", {
      region: hosted.length > 1 && load.region,
      shortfall: describeOversizedVm(load, listed, plan)
    });
  });
}

/** Compares the largest VM with the hosts that an order would add. Returns "" if it fits. */
function describeOversizedVm({vms}: HostedLoad, {sizes: [host]}: ListedHosts, {bill}: AnyPlan): string {
  for (const [resource, unit] of [
    ["memoryGiB", "GiB of RAM"],
    ["cores", "cores"]
  ] as const) {
    const available = Math.max(0, host.allocatable[resource]);
    const vm = greatest(vms, (each) => each[resource]);
    const role = bill.find(({id}) => id === vm?.id)?.role;
    if (vm && role && vm[resource] > available)
      return `Each ${getBomRoleDisplayName(role)} VM needs ${formatNumber(vm[resource])} ${unit}, and a host has ${formatNumber(available)} for VMs`;
  }
  return "";
}

function describeSlowDisk(plan: AnyPlan, catalog: Catalog): Notice[] {
  const {etcdDiskMs: latency, managedControlPlane} = plan.scenario;
  if (latency === "none" || managedControlPlane) return [];

  const required = findNumericPerformanceTarget((plan as TraceablePlan).targets, "fsync-p99");
  const target = required === undefined ? Infinity : toNumberBranchingOnSamples(required);
  return latency > target ? [createNotice(catalog, "slow-disk", {latency, target})] : [];
}
