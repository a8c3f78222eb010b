// Declares what a BOM tier must define. The catalog and the scenario derive their roles and settings from the tiers, so
// this directory cannot import them. Instead, the model passes each tier the values that it needs.

import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import type {ModelValue} from "../../common/engine/value.js";

/**
 * The definition of a BOM tier, which is a section of the BOM such as Control plane or Thanos. `Role` lists the kinds
 * of BOM line in the tier, and `Setting` is the scenario field that enables it.
 */
export type BomTierDefinition<Role extends string = string, Setting extends string = string> =
  | NodePoolTierDefinition<Role, Setting>
  | RegionalTierDefinition<Role>
  | GlobalVmTierDefinition<Role, Setting>
  | ObjectStorageTierDefinition<Role, Setting>;

interface TierIdentity<Role extends string> {
  readonly id: string;
  /** The label of the tier in the BOM, the diagram and the exports. */
  readonly name: string;
  /** The color of the tier in the downloadable diagram. The site's theme colors are in src/style/tokens.css. */
  readonly color: `#${string}`;
  readonly roles: Readonly<Record<Role, BomComponentRoleDefinition>>;
  /** The scenario fields that the BOM tier adds. Each becomes a CLI flag, a URL parameter and a control in Settings. */
  readonly settings?: Readonly<Record<string, object>>;
}

/** The definition of a role, which is one kind of BOM line such as "etcd": its label and the constraints on its VMs. */
export interface BomComponentRoleDefinition {
  readonly name: string;
  /** Whether the VMs run a Kubernetes control plane or etcd, and so need dedicated cores and host anti-affinity. */
  readonly isControlPlane?: boolean;
  /**
   * Whether the VMs run other clusters' etcd as pods. They need etcd's disks and dedicated cores, but can share hosts.
   */
  readonly runsEtcdPods?: boolean;
  /** Whether a cloud's managed Kubernetes service replaces the VMs. */
  readonly isCloudManaged?: boolean;
  /** Whether a VM that is too large for a host or an instance type can be split into smaller VMs. */
  readonly isDivisible?: boolean;
  /** Whether the VMs hold copies of the same data, which must not share a server. */
  readonly hasCopies?: boolean;
}

/**
 * A section of the BOM that is a node pool in each management cluster, such as Control plane. It is priced as VMs with
 * disks.
 */
export interface NodePoolTierDefinition<Role extends string = string, Setting extends string = string>
  extends TierIdentity<Role> {
  readonly scope: "cluster";
  readonly storage: "block";
  readonly switch: {readonly kind: "none"} | DedicatedNodesSettingDefinition<Setting>;
}

/** A BOM tier of appliance VMs that run in each region, outside Kubernetes. It has no switch in the diagram. */
export interface RegionalTierDefinition<Role extends string = string> extends TierIdentity<Role> {
  readonly scope: "region";
  readonly storage: "block";
  readonly switch: {readonly kind: "none"};
}

interface GlobalTierIdentity<Role extends string> extends TierIdentity<Role> {
  readonly scope: "global";
  /**
   * Whether the NKP scaling guide has sizes for this BOM tier in data/guide/bill.csv. If not, its size is always
   * calculated.
   */
  readonly isInGuide: boolean;
  /** Whether the tier stores workload data, so that each region with data residency needs a copy of its own. */
  readonly followsResidency?: boolean;
}

/** A BOM tier for a service that all management clusters share, such as Thanos. It is priced as VMs with disks. */
export interface GlobalVmTierDefinition<Role extends string = string, Setting extends string = string>
  extends GlobalTierIdentity<Role> {
  readonly storage: "block";
  readonly switch: BomTierToggleDefinition<Setting>;
}

/**
 * A BOM tier for an object storage bucket that all management clusters share. In a cloud, it is priced by capacity and
 * requests. On premises, it uses the hosts' disks or is priced per TB.
 */
export interface ObjectStorageTierDefinition<Role extends string = string, Setting extends string = string>
  extends GlobalTierIdentity<Role> {
  readonly storage: "object";
  readonly switch: BomTierToggleDefinition<Setting> | InheritedBomTierToggle<Setting>;
  /**
   * The scenario field that holds the bucket's retention in days. Omit it to show no retention in the architecture
   * diagram.
   */
  readonly retentionSetting?: Setting;
}

/**
 * A switch that moves a BOM tier from shared to dedicated nodes. Its setting is "auto", "own" (dedicated) or "shared".
 */
export interface DedicatedNodesSettingDefinition<Setting extends string = string> {
  readonly kind: "dedicated-nodes";
  readonly setting: Setting;
  /**
   * The rules that apply when the setting is "auto". The BOM tier gets dedicated nodes once any rule reaches its
   * threshold.
   */
  readonly rules: readonly [DedicatedNodesThresholdCheck, ...DedicatedNodesThresholdCheck[]];
  /**
   * Whether platform benchmarks already include this BOM tier's usage. If so, `rules` are skipped for platforms that
   * are sized from benchmarks, unless metrics are centralized.
   */
  readonly isInMeasuredUsage?: boolean;
}

/** A rule that returns a management cluster's load and the threshold at which a BOM tier gets dedicated nodes. */
export type DedicatedNodesThresholdCheck = (
  context: DedicatedNodesThresholdCheckInput
) => DedicatedNodesThresholdCheckResult;

/** The load on one management cluster, used to decide whether a component such as etcd gets dedicated nodes. */
export interface DedicatedNodesThresholdCheckInput extends Pick<SizingParameterGetters, "rule"> {
  readonly clusters: ModelValue;
  readonly machines: ModelValue;
  /** Returns the fraction of a default-size worker node that the BOM tier would use. */
  readonly estimateWorkerFill: () => ModelValue;
}

/**
 * A load on a management cluster, and the threshold at which that load gives a BOM tier dedicated nodes. The load must
 * grow linearly with the fleet.
 */
export interface DedicatedNodesThresholdCheckResult {
  /**
   * The key of the message `tier/<reason>`, which tells the user why the BOM tier is on. The message can use the
   * placeholders {load}, {share} and {threshold}.
   */
  readonly reason: string;
  readonly load: ModelValue;
  readonly threshold: ModelValue;
  /** Whether the threshold is a percentage and the load is a fraction. Otherwise, both have the same unit. */
  readonly isPercent?: boolean;
}

/** A switch that turns a BOM tier on or off through a boolean scenario field. */
export interface BomTierToggleDefinition<Setting extends string = string> {
  readonly kind: "setting";
  readonly setting: Setting;
  readonly decide: (request: GlobalTierEnablementInput) => BomTierEnablementDecision;
  /** Returns why the user cannot toggle the switch, or "" if they can. Omit it for a switch that is never locked. */
  readonly describeLock?: (state: GlobalTierSwitchState) => string;
}

/**
 * A switch that follows another BOM tier (`tier`). For example, object storage is on whenever Thanos is on. `bomTiers`
 * must list the followed tier first.
 */
export interface InheritedBomTierToggle<Setting extends string = string> {
  readonly kind: "follows";
  readonly tier: GlobalVmTierDefinition<string, Setting>;
}

/** The inputs that decide whether a service that all management clusters share, such as Thanos, is in the BOM. */
export interface GlobalTierEnablementInput {
  /** Whether the user turned on the scenario field that enables the BOM tier. */
  readonly isRequested: boolean;
  readonly hasSeveralManagementClusters: boolean;
  readonly isHierarchical: boolean;
}

/** Whether a BOM tier is enabled, and why. `reason` selects the message `tier/<reason>` in data/text/messages. */
export interface BomTierEnablementDecision {
  readonly isOn: boolean;
  readonly reason: string;
}

/** The facts about a plan that decide whether the user can turn a shared service, such as Thanos, on or off. */
export interface GlobalTierSwitchState extends GlobalTierEnablementInput {
  /**
   * Whether the BOM contains the tier. Sizing from the NKP scaling guide can add or omit it regardless of the user's
   * setting.
   */
  readonly isOn: boolean;
  readonly basis: "guide" | "demand" | "larger";
  readonly isAboveLargeScaleTier: boolean;
  /** The text "Set by the guide" for a disabled switch, or "" if the plan does not use the NKP scaling guide. */
  readonly guideLock: string;
}

/**
 * The scenario, with the functions that a BOM tier uses to look up scenario fields, sizing rules and model constants.
 */
export interface SizingParameterGetters {
  readonly scenario: Readonly<Record<string, unknown>>;
  /** Returns the value of a numeric scenario field. */
  input(key: string): ModelValue;
  /** Returns the value of a row in data/rules.csv. */
  readonly rule: (id: string) => ModelValue;
  /** Returns the low, likely and high value of a row in data/demand/constants.csv. */
  readonly constant: (id: string) => LowLikelyHigh<ModelValue>;
}
