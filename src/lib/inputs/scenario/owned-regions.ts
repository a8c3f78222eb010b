// Renames the regions in the records of approved and owned hardware.

import type {Approval, OwnedHardware} from "./approval.js";

type Rename = (region: string) => string;

export function renameHardwareRegions(hardware: OwnedHardware, rename: Rename): OwnedHardware {
  return {
    ...hardware,
    clusters: hardware.clusters.map((cluster) => ({...cluster, region: rename(cluster.region)})),
    hosts: hardware.hosts.map((hosts) => ({...hosts, region: rename(hosts.region)})),
    prepaid: hardware.prepaid.map((payment) => {
      // A commitment belongs to a cloud region, which has the provider's name.
      const {kind, family, region} = payment;
      const prefix = `${family}/${region}`;
      if (!kind.startsWith(prefix)) return payment;
      return {...payment, region: rename(region), kind: `${family}/${rename(region)}${kind.slice(prefix.length)}`};
    })
  };
}

export function renameApprovalRegions(approval: Approval, rename: Rename): Approval {
  const {order, design, ownedBefore} = approval;
  return {
    ...approval,
    order: order.map((item) => ({...item, region: rename(item.region)})),
    design: renameHardwareRegions(design, rename),
    ...(ownedBefore && {ownedBefore: renameHardwareRegions(ownedBefore, rename)})
  };
}
