// Reports whether a plan's VMs fit on the hosts that the user listed, and how many more they need.

import {greatest, sort, sum} from "d3-array";
import {formatList} from "../common/text/format.js";
import {formatMessage, formatVariant} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {listHostTypes} from "../inputs/scenario/field-kinds.js";
import type {Design} from "../model/design/design.js";
import type {HostedLoad, ListedHosts} from "../model/design/hosts.js";
import {
  canPlaceVms,
  computeHostUtilization,
  type HostUtilization,
  measureHosts
} from "../model/evaluation/host-usage.js";
import {countApprovedHosts, listInstalledHosts} from "../model/plan/existing-design.js";
import type {Plan} from "../model/plan/values.js";
import {describeLoadMargin} from "./other-load.js";

/** How much of one host resource the VMs use, and how much is available to them with one host down. */
interface HostResourceUsage extends Pick<HostUtilization, "used" | "capacity"> {
  readonly of: Exclude<HostUtilization["resource"], "servers">;
}

/**
 * The result of checking whether VMs fit on the user's existing hosts. In a result for several regions, fields such as
 * `hosts` describe the region that needs the most additional hosts.
 */
export interface ExistingHostCapacityCheck {
  readonly region: string;
  /** The number of hosts in the region, or 0 if the scenario gives only their free capacity. */
  readonly hosts: number;
  /** The number of hosts in all regions that run VMs. */
  readonly hostsInAll: number;
  /**
   * The capacity for VMs in all regions, with one host down in each. `storageGB` is `null` if no disk size is given.
   */
  readonly free: {readonly vcpu: number; readonly memoryGiB: number; readonly storageGB: number | null};
  /** The use and capacity of each host resource. Resources whose capacity the user did not enter are omitted. */
  readonly uses: readonly HostResourceUsage[];
  readonly fits: boolean;
  /** Whether all VMs still fit with one host down. */
  readonly fitsWithOneLost: boolean;
  /** The number of hosts required for N+1: the existing hosts plus additional hosts of the largest existing size. */
  readonly needed: number;
  /** The number of hosts to add, summed over all regions. */
  readonly more: number;
  /** The resources that fall short, such as "CPU and memory", or "" if the VMs fit with one host down. */
  readonly lack: string;
  /**
   * Whether the hosts in every region also have disk space for object storage. If the scenario gives no disk size, the
   * hosts are assumed to have no space for it.
   */
  readonly objectsFit: boolean;
  /** The price of one additional host in USD. */
  readonly usd: number;
}

/** Summarizes the evaluation of a plan on the listed hosts. Returns `undefined` if the user listed none. */
export function checkExistingHostCapacity(plan: Plan, catalog: Catalog): ExistingHostCapacityCheck | undefined {
  const regions = listInstalledHosts(plan).map((hosts) => summarizeRegion(hosts, plan.design, catalog));
  const worst = greatest(regions, ({more, fitsWithOneLost}) => more + Number(!fitsWithOneLost));
  if (!worst) return undefined;
  return {
    ...worst,
    hostsInAll: sum(regions, ({hosts}) => hosts),
    free: {
      vcpu: sum(regions, ({free}) => free.vcpu),
      memoryGiB: sum(regions, ({free}) => free.memoryGiB),
      storageGB: worst.free.storageGB === null ? null : sum(regions, ({free}) => free.storageGB ?? 0)
    },
    more: sum(regions, ({more}) => more),
    objectsFit: regions.every(({objectsFit}) => objectsFit)
  };
}

function summarizeRegion(listed: ListedHosts, design: Design, catalog: Catalog): ExistingHostCapacityCheck {
  const {region, free, sizes} = listed;
  const load = design.hosted.find((other) => other.region === region) as HostedLoad;
  const usages = measureHosts({hosted: [load], hosts: [listed]});
  const objects = usages.find(({resource}) => resource === "objectTB");
  const others = usages.filter((usage) => usage !== objects);
  const find = (name: HostUtilization["resource"]) => others.find(({resource}) => resource === name);

  const exceeded = others.filter(({isExceeded}) => isExceeded);
  const quorum = exceeded.find(({resource}) => resource === "hosts");
  const lacking = quorum ? [quorum] : sort(exceeded, (usage) => -computeHostUtilization(usage));
  const hasOnlyTotals = Object.keys(free).length > 0;
  const count = hasOnlyTotals ? (free.hosts ?? 0) : sum(sizes, ({hosts}) => hosts);
  const more = sum(design.hosts, (hosts) => (hosts.region === region && hosts.kind === "listed" ? hosts.added : 0));
  const withAdded = more ? measureHosts({hosted: [load], hosts: [{...listed, added: more}]}) : usages;
  const objectsWithAdded = withAdded.find(({resource}) => resource === "objectTB");
  const getCapacity = (key: "vcpu" | "memoryGiB") => find(key)?.capacity ?? sum(load.vms, (vm) => vm.count * vm[key]);

  return {
    region,
    hosts: count,
    hostsInAll: count,
    uses: others.map(({resource, used, capacity}) => ({of: resource as HostResourceUsage["of"], used, capacity})),
    fits: !lacking.length || (!hasOnlyTotals && canPlaceVms(load, listed)),
    fitsWithOneLost: !lacking.length,
    needed: count + more,
    free: {
      vcpu: getCapacity("vcpu"),
      memoryGiB: getCapacity("memoryGiB"),
      storageGB: find("storageGB")?.capacity ?? null
    },
    more,
    lack: formatList(lacking.map(({resource, used}) => formatVariant(catalog, "own-hosts", resource, {members: used}))),
    objectsFit: !load.objectTB || load.isObjectStorageExternal || objectsWithAdded?.isExceeded === false,
    usd: sizes[0].usd
  };
}

/** Says whether the VMs fit on the existing hosts, and what is missing or how far the other load can rise beside `plan`. */
export function describeExistingHostCapacityCheck(
  fit: ExistingHostCapacityCheck,
  plan: Plan,
  catalog: Catalog
): string {
  const {hosts, hostsInAll, fits, fitsWithOneLost, lack, objectsFit, free, usd} = fit;
  const approved = countApprovedHosts(plan.scenario);
  const missing = sum(plan.design.hosts, (each) =>
    each.kind === "listed" ? Math.max(0, each.added - countApprovedHosts(plan.scenario, each.region)) : 0
  );
  const more = approved ? missing : fit.more;
  const verdict = fitsWithOneLost ? "safe" : approved && !more ? "approved" : fits ? "full" : "short";
  const inAll = hostsInAll > hosts && hostsInAll;
  const region = listHostTypes(plan.scenario.ownHosts).some((type) => type.region) && fit.region;
  const isUniform = Boolean(inAll) && !region;
  const sentence = formatVariant(catalog, "own-hosts", verdict, {
    hosts,
    inAll,
    region,
    isUniform,
    isDiskUnknown: free.storageGB === null,
    lack,
    approved,
    more,
    usd: more * usd
  });
  const isKnown = free.storageGB !== null;
  const objects = !objectsFit && formatMessage(catalog, "own-hosts/objects", {isKnown});
  return [sentence, describeLoadMargin(plan, catalog), objects].filter(Boolean).join(" ");
}
