// Defines the record of an approved plan, and of the hardware that the user has. Both are stored as plain figures, so no
// later release recalculates them.

import {bomLineRoleIds} from "../catalog/vocabulary.js";
import type {BomComponentRole} from "../tiers/registry.js";
import {defineField} from "./field-kinds.js";
import {hasFields, isCountIn, isDate, isFlag, isListOf, isNumberIn, isOneOf, isText, optional} from "./record-shape.js";
import {isCompleteServerSize, MAX_SERVER_COUNT, parseServerSpec} from "./server-spec.js";

/** A group of identical nodes. Sizes are per node. */
export interface OwnedPool {
  readonly role: BomComponentRole;
  /** The pool's name on the BOM. By default, it is the name of its role. */
  readonly component?: string;
  readonly count: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly diskGB: number;
  /** The vCPU and GiB of the VM or instance that runs each node, if that is larger than the node. */
  readonly provisioned?: readonly [vcpu: number, memoryGiB: number];
  /** The vCPU that are not overcommitted, on a control plane node that also runs other pods. */
  readonly unsharedVcpu?: number;
  /** Whether the user chose this size, so that it was not rounded up to a standard VM size. */
  readonly isChosenSize?: boolean;
  /** The cloud instance type, if the user named one. */
  readonly instanceType?: string;
  /** Whether these nodes were running before any plan. They are enlarged, and never replaced. */
  readonly isRunning?: boolean;
}

/** The management clusters of one region that have the same pools. */
export interface OwnedClusters {
  /** The environment or customer. It is "" if the fleet is not split, and "canary" for the canary. */
  readonly environment: string;
  readonly layout: (typeof layouts)[number];
  readonly region: string;
  /** Where the nodes run, such as "onprem" or "aws". If it is absent, they run on the region's provider. */
  readonly priceBook?: string;
  readonly count: number;
  /** Whether the environment's management clusters include a standby. */
  readonly hasStandby?: boolean;
  /** The workload clusters and other regions that each one kept when management clusters were last added. */
  readonly retained?: number;
  readonly remoteRegions?: readonly string[];
  readonly pools: readonly OwnedPool[];
}

/** A pool of the global tier, such as the Thanos queriers. */
export interface OwnedService extends OwnedPool {
  /** The ID of the pool's BOM line. */
  readonly id: string;
}

/** What a region has on premises, besides the hosts in the `ownHosts` setting. Each kind uses only some quantities. */
export interface OwnedHosts {
  readonly kind: "servers" | "listed" | "reserved";
  readonly region: string;
  /** The model of the servers, such as "32x512:7.68TB" or "one-socket". */
  readonly model?: string;
  /** The number of servers, or of hosts that were added to the listed ones. */
  readonly count?: number;
  readonly withDrives?: number;
  readonly vcpu?: number;
  readonly memoryGiB?: number;
  readonly diskGiB?: number;
  readonly objectTB?: number;
  /** The VMs that a reservation is for. */
  readonly vms?: readonly (readonly [count: number, vcpu: number, memoryGiB: number])[];
}

/** Servers, a cloud commitment or a one-time cost that is already paid for. Prices are per unit, in USD. */
export interface Prepayment {
  /** A key that is equal for interchangeable servers or commitments. For a one-time cost, it is its name. */
  readonly kind: string;
  readonly region: string;
  /** The instance family, or "hosts", "drives" or "one-time". */
  readonly family: string;
  readonly units: number;
  readonly upfrontPerUnit: number;
  readonly monthlyPerUnit: number;
  /** The first day of the term. */
  readonly since: string;
  /** It is 0 for something that never needs to be renewed. */
  readonly termMonths: number;
}

export interface OwnedHardware {
  readonly clusters: readonly OwnedClusters[];
  readonly globalTier: readonly OwnedService[];
  readonly hosts: readonly OwnedHosts[];
  readonly prepaid: readonly Prepayment[];
  /** The `getHostListKey()` of the listed hosts that `hosts` accounts for. A different list replaces its servers. */
  readonly hostList?: readonly string[];
}

/** One item of the approved order. Amounts are in USD. */
export interface ApprovedItem {
  readonly name: string;
  readonly specification: string;
  readonly region: string;
  readonly quantity: number;
  readonly unit: string;
  readonly upfront: number;
}

export interface Approval {
  /** The day of the approval. */
  readonly date: string;
  /** The first day of the approved forecast. */
  readonly start: string;
  /** The number of workload clusters in each month, from `start` to the planning horizon. */
  readonly clusters: readonly number[];
  /** The initial number of machines. */
  readonly machines: number;
  /** The TCO in USD. It is absent if the plan had no prices. */
  readonly tco?: number;
  /** The month of the forecast from which purchase periods count. Approvals from before 0.6.0 have none. */
  readonly periodsFrom?: number;
  readonly order: readonly ApprovedItem[];
  /** The hardware once the order is delivered. */
  readonly design: OwnedHardware;
  /** What the user had before, which applies again if the approval is withdrawn. */
  readonly ownedBefore?: OwnedHardware;
}

export const NO_HARDWARE: OwnedHardware = {clusters: [], globalTier: [], hosts: [], prepaid: []};

const layouts = ["single", "sharded", "multi", "regional", "hierarchical"] as const;
const priceBookServers = ["", "16-cores", "32-cores", "one-socket", "two-sockets"];

const isAmount = isNumberIn(0, 1e12);
const isSize = isNumberIn(0.1, 1e6);

const poolFields = {
  role: isOneOf(bomLineRoleIds),
  component: optional(isText),
  count: isCountIn(1, 100_000),
  vcpu: isSize,
  memoryGiB: isSize,
  diskGB: isAmount,
  provisioned: optional(isListOf(isSize, 2, 2)),
  unsharedVcpu: optional(isAmount),
  isChosenSize: optional(isFlag),
  instanceType: optional(isText),
  isRunning: optional(isFlag)
};

function isServerModel(value: unknown, path: string): string {
  const spec = typeof value === "string" ? parseServerSpec(value) : {};
  const isValid = priceBookServers.includes(value as string) || (!("problem" in spec) && isCompleteServerSize(spec));
  return isValid ? "" : `must have a server such as 32x512:7.68TB in ${path}`;
}

const isHardware = hasFields<OwnedHardware>({
  clusters: isListOf(
    hasFields<OwnedClusters>({
      environment: isText,
      layout: isOneOf(layouts),
      region: isText,
      priceBook: optional(isText),
      count: isCountIn(1, 1_000),
      hasStandby: optional(isFlag),
      retained: optional(isCountIn(0, 1e6)),
      remoteRegions: optional(isListOf(isText)),
      pools: isListOf(hasFields<OwnedPool>(poolFields), 1, 10)
    })
  ),
  globalTier: isListOf(hasFields<OwnedService>({...poolFields, id: isText})),
  hosts: isListOf(
    hasFields<OwnedHosts>({
      kind: isOneOf(["servers", "listed", "reserved"]),
      region: isText,
      model: optional(isServerModel),
      count: optional(isCountIn(0, 10 * MAX_SERVER_COUNT)),
      withDrives: optional(isCountIn(0, 10 * MAX_SERVER_COUNT)),
      vcpu: optional(isAmount),
      memoryGiB: optional(isAmount),
      diskGiB: optional(isAmount),
      objectTB: optional(isAmount),
      vms: optional(isListOf(isListOf(isAmount, 3, 3)))
    })
  ),
  hostList: optional(isListOf(isText)),
  prepaid: isListOf(
    hasFields<Prepayment>({
      kind: isText,
      region: isText,
      family: isText,
      units: isAmount,
      upfrontPerUnit: isAmount,
      monthlyPerUnit: isAmount,
      since: isDate,
      termMonths: isCountIn(0, 1_200)
    })
  )
});

const isApproval = hasFields<Approval>({
  date: isDate,
  start: isDate,
  clusters: isListOf(isCountIn(1, 1e6), 1),
  machines: isCountIn(1, 1e8),
  tco: optional(isAmount),
  periodsFrom: optional(isCountIn(-1_200, 1_200)),
  order: isListOf(
    hasFields<ApprovedItem>({
      name: isText,
      specification: isText,
      region: isText,
      quantity: isNumberIn(-1e12, 1e12),
      unit: isText,
      upfront: isAmount
    })
  ),
  design: isHardware,
  ownedBefore: optional(isHardware)
});

export const approvalFields = {
  approved: defineField("Management nodes", "Approved plan", {type: "approval", check: isApproval}, null)`
    The date, design, first order, forecast and TCO of the plan that was approved. Its hardware counts as owned, so Headroom orders only the difference.`,
  owned: defineField("Management nodes", "What you have", {type: "hardware", check: isHardware}, null)`
    The management clusters, servers and reservations that you have, by region. It replaces the hardware of an approved plan, such as when less was delivered.`
};

/** Returns the hardware that the user entered, or else that of the approved plan, or `undefined` if there is neither. */
export function getOwnedHardware({
  owned,
  approved
}: {
  readonly owned?: OwnedHardware | null;
  readonly approved?: Approval | null;
}): OwnedHardware | undefined {
  return owned ?? approved?.design;
}
