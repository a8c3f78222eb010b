// Declares what a BOM tier must define. The catalog and the scenario derive their roles and settings from the tiers, so
// this directory cannot import them. Instead, the model passes each tier the values that it needs.

import type {Estimate, Range} from "../engine/estimates.js";
import type {Operand, Value} from "../engine/value.js";

/**
 * A BOM tier. `Role` is the set of roles that its BOM lines can have, and `Setting` is the scenario field that switches
 * it on.
 */
export type TierDefinition<Role extends string = string, Setting extends string = string> =
  | ClusterTierDefinition<Role, Setting>
  | GlobalVmTierDefinition<Role, Setting>
  | ObjectStorageTierDefinition<Role, Setting>;

interface TierIdentity<Role extends string> {
  readonly id: string;
  /** The label of the tier in the BOM, the diagram and the exports. */
  readonly name: string;
  /** The color of the tier in the downloadable diagram. The site's theme colors are in src/style/tokens.css. */
  readonly color: `#${string}`;
  readonly roles: Readonly<Record<Role, RoleDefinition>>;
  /** The scenario fields that the tier adds. Each becomes a flag, a link parameter and a control in Settings. */
  readonly settings?: Readonly<Record<string, object>>;
}

/** The label of one kind of BOM line, and the constraints on its VMs. */
export interface RoleDefinition {
  readonly name: string;
  /** Whether the VMs run a Kubernetes control plane or etcd, and so need dedicated cores and host anti-affinity. */
  readonly isControlPlane?: boolean;
  /** Whether a cloud's managed Kubernetes service replaces the VMs. */
  readonly isCloudManaged?: boolean;
  /** Whether a VM that is too large for a host or an instance type can be split into smaller VMs. */
  readonly isDivisible?: boolean;
}

/**
 * A node pool in each management cluster, priced as VMs with disks. Pools take load from each other, so
 * `sizeNodeGroupsByDemand()` sizes them together.
 */
export interface ClusterTierDefinition<Role extends string = string, Setting extends string = string>
  extends TierIdentity<Role> {
  readonly scope: "cluster";
  readonly storage: "block";
  readonly switch: {readonly kind: "none"} | DedicatedNodesSwitch<Setting>;
}

interface GlobalTierIdentity<Role extends string> extends TierIdentity<Role> {
  readonly scope: "global";
  /** Whether data/guide/bill.csv sizes the tier under the guide's sizing. If not, its size is always calculated. */
  readonly isInGuide: boolean;
}

/** A service that all management clusters share, priced as VMs with disks. */
export interface GlobalVmTierDefinition<Role extends string = string, Setting extends string = string>
  extends GlobalTierIdentity<Role> {
  readonly storage: "block";
  readonly switch: SettingSwitch<Setting>;
  readonly sizeComponents: (context: TierSizingContext) => readonly ComponentSize<Role>[];
}

/**
 * A bucket that all management clusters share. A cloud charges for its capacity and requests. On premises, it uses the
 * hosts' disks or is bought by the TB.
 */
export interface ObjectStorageTierDefinition<Role extends string = string, Setting extends string = string>
  extends GlobalTierIdentity<Role> {
  readonly storage: "object";
  readonly switch: SettingSwitch<Setting> | FollowerSwitch<Setting>;
  /** The scenario field that holds the retention in days, if the diagram should show one. */
  readonly retentionSetting?: Setting;
  readonly sizeBucket: (context: TierSizingContext) => BucketSize<Role>;
  readonly estimateRequests: (context: BucketUsageContext) => BucketRequests;
}

/** A switch that moves a tier from shared to dedicated nodes. Its setting is "auto", "own" or "shared". */
export interface DedicatedNodesSwitch<Setting extends string = string> {
  readonly kind: "dedicated-nodes";
  readonly setting: Setting;
  /** With the setting on "auto", the tier gets dedicated nodes as soon as one rule reaches its threshold. */
  readonly rules: readonly [DedicatedNodesRule, ...DedicatedNodesRule[]];
  /** Whether a platform's measured usage already includes the tier. If so, the rules do not apply to that platform. */
  readonly isInMeasuredUsage?: boolean;
}

/** Compares the load of one management cluster with the threshold at which a tier gets dedicated nodes. */
export type DedicatedNodesRule = (context: DedicatedNodesContext) => ThresholdCheck;

/** The load of one management cluster, as a rule for dedicated nodes sees it. */
export interface DedicatedNodesContext extends Pick<ModelInputs, "rule"> {
  readonly clusters: Value;
  readonly machines: Value;
  /** Returns the fraction of a standard worker that the tier would fill. */
  readonly estimateWorkerFill: () => Value;
}

/** A load and the threshold that it is compared with. The load must grow linearly with the fleet. */
export interface ThresholdCheck {
  /** The message `tier/<reason>` explains why the tier is on. It can use {load}, {share} and {threshold}. */
  readonly reason: string;
  readonly load: Value;
  readonly threshold: Value;
  /** Whether the threshold is a percentage and the load is a fraction. Otherwise, both have the same unit. */
  readonly isPercent?: boolean;
}

/** A switch that a boolean scenario field controls. */
export interface SettingSwitch<Setting extends string = string> {
  readonly kind: "setting";
  readonly setting: Setting;
  readonly decide: (request: TierRequest) => TierDecision;
  /** Returns why the user cannot flip the switch, or "" if they can. Omit it if they always can. */
  readonly describeLock?: (state: TierSwitchState) => string;
}

/** A switch that turns a bucket on and off with the tier that writes to it. List that tier first in the registry. */
export interface FollowerSwitch<Setting extends string = string> {
  readonly kind: "follows";
  readonly tier: GlobalVmTierDefinition<string, Setting>;
}

/** The facts that decide whether a global tier is enabled. */
export interface TierRequest {
  /** Whether the tier's setting is on. */
  readonly isRequested: boolean;
  readonly hasSeveralManagementClusters: boolean;
  readonly isHierarchical: boolean;
}

/** Whether a tier is enabled. The message `tier/<reason>` in data/text/messages explains why. */
export interface TierDecision {
  readonly isOn: boolean;
  readonly reason: string;
}

/** The state of a global tier in a finished plan. */
export interface TierSwitchState extends TierRequest {
  /** Whether the BOM has the tier. The guide can add or omit it regardless of the setting. */
  readonly isOn: boolean;
  readonly basis: "guide" | "demand" | "larger";
  readonly isAboveLargeScaleTier: boolean;
  /** The text for a switch that the guide controls, or "" under calculated sizing. */
  readonly guideLock: string;
}

interface ModelInputs {
  /** Returns the value of a numeric scenario field. */
  readonly input: (key: string) => Value;
  /** Returns the value of a row in data/rules.csv. */
  readonly rule: (id: string) => Value;
  /** Returns the low, likely and high value of a row in data/demand/constants.csv. */
  readonly constant: (id: string) => Estimate<Value>;
}

/** The inputs for sizing a global tier. */
export interface TierSizingContext extends ModelInputs {
  readonly isHierarchical: boolean;
  /** Returns the demand of all management clusters together. */
  readonly demand: () => Readonly<Record<"series" | "compactorDiskGB" | "objectStorageTB", Estimate<Value>>>;
  /** Returns the smallest standard pool of workers. */
  readonly getMinimumWorkers: () => Readonly<Record<"nodes" | "vcpu" | "memoryGiB" | "storageGB", Value>>;
  /** Returns the number of regional hubs, or `undefined` if the layout has none. */
  readonly countHubs: () => Value | undefined;
}

interface LineIdentity<Role extends string> {
  readonly role: Role;
  /** The load that the role's row in data/demand/disk-writes.csv converts to disk targets, if it has a row. */
  readonly writeLoad?: Value;
}

/** The count and size of a component. It has one instance, unless `nodes`, `instances` or `hubs` is set. */
export interface ComponentSize<Role extends string = string> extends LineIdentity<Role> {
  /** The node count, if the component is a Kubernetes node pool. */
  readonly nodes?: Value;
  /** The instance count, if the component runs as pods and scales out. */
  readonly instances?: Operand;
  /** The hub count, if each regional hub runs one instance. */
  readonly hubs?: Value;
  readonly vcpu: Operand;
  readonly memoryGiB: Operand;
  /** The data disk of each node or instance. Omit it if the component is stateless. */
  readonly storageGB?: Operand;
}

/** The capacity of a bucket. */
export interface BucketSize<Role extends string = string> extends LineIdentity<Role> {
  readonly objectTB: Operand;
}

/** The inputs for estimating the requests to a bucket. */
export interface BucketUsageContext extends ModelInputs {
  readonly objectTB: Range<Value>;
  readonly managementClusters: Value;
  /** Returns the low, likely and high value of a row in data/prices/traffic.csv. */
  readonly traffic: (name: string) => Estimate<Value>;
  /** Returns the total instances of a role in the BOM, as a figure with the given label. */
  readonly countInstances: (label: string, role: string) => Value;
}

/** The requests to a bucket, in thousands per month. Writes include list requests. */
export interface BucketRequests {
  readonly reads: Operand;
  readonly writes: Operand;
}
