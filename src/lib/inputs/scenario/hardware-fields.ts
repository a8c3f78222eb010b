// Defines the scenario fields with which users choose the hardware of the management plane.

import {booleanFieldConstraints, defineField, defineTextConstraints} from "./field-kinds.js";
import {acceptLocalPrices} from "./local-prices.js";
import {validatePoolChoices} from "./pool-choices.js";
import {runningTierIds, validateRunningTiers} from "./running-tiers.js";
import {validateVmSizes} from "./vm-sizes.js";

export const hardwareFields = {
  pools: defineField(
    "Management nodes",
    "Chosen node pools",
    {type: "names", maxItems: 600, validate: validatePoolChoices},
    []
  )`
    Node count, size or disk of a node pool, as [environment/]pool[@region]=[count][:size][:disk], such as control-plane=5:8x32 or platform@eu=6:m6i.4xlarge:200GiB. Whatever you omit stays automatic.`,
  lockHardware: defineField("Management nodes", "Hardware locked", booleanFieldConstraints, false)`
    Give each management cluster only the chosen node pools, so that no tier moves to dedicated nodes as the fleet grows.`,
  lockedCounts: defineField("Management nodes", "Locked management clusters", defineTextConstraints(200), "")`
    Management clusters of each environment, customer or provider that has its own, in order, such as 3+2. It divides the chosen or minimum count. Locking the hardware or opening a saved plan sets it if the total alone would be divided differently.`,
  runningTiers: defineField(
    "Management nodes",
    "Tiers that you already run",
    {type: "names", maxItems: runningTierIds.length, validate: validateRunningTiers},
    []
  )`
    Tiers that run beside your existing management nodes, such as thanos,etcd. They count as owned, at the size that today's fleet requires. The others are fleet and canary. Any other tier that you turn on is ordered.`,
  vmSizes: defineField(
    "Management nodes",
    "VM sizes",
    {type: "names", maxItems: 50, validate: acceptLocalPrices(validateVmSizes)},
    []
  )`
    VM sizes that you can order, as vCPU x GiB, such as 4x16,8x32,16x64. Names and monthly chargeback prices are optional, as in small=4x16@120 (USD). By default, on-premises VMs have standard sizes. Enter "any" to allow every size.`,
  instanceFamilies: defineField("Management nodes", "Instance families", {type: "names", maxItems: 30}, [])`
    Cloud instance families to choose from, such as m6i,r6i. By default, every family in the price book is allowed.`
};

/** The settings for hardware that the user already has. On the site, only the Orders page edits them. */
export const ownedHardwareKeys: readonly string[] = [
  "ownNodes",
  "runningTiers",
  "ownHosts",
  "free",
  "owned",
  "approved"
];
