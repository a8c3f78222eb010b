// Lists the BOM tiers, and derives the tier IDs, roles and settings from the list. To add a tier, see
// docs/contributing/architecture.md.

import {controlPlaneTier} from "./control-plane.js";
import {controllersTier} from "./controllers.js";
import type {RoleDefinition, SettingSwitch, TierDefinition} from "./definition.js";
import {etcdTier} from "./etcd.js";
import {fleetControllerTier} from "./fleet-controller.js";
import {hostedControlPlanesTier} from "./hosted-control-planes.js";
import {metricsStorageTier} from "./metrics-storage.js";
import {observabilityTier} from "./observability.js";
import {platformTier} from "./platform.js";
import {thanosTier} from "./thanos.js";

const definitions = [
  controlPlaneTier,
  etcdTier,
  observabilityTier,
  controllersTier,
  platformTier,
  hostedControlPlanesTier,
  fleetControllerTier,
  thanosTier,
  metricsStorageTier
] as const;

type Definition = (typeof definitions)[number];
type KeysOfEach<Union> = Union extends unknown ? keyof Union : never;
type Intersection<Union> = (Union extends unknown ? (member: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

export type TierId = Definition["id"];
export type BillRole = KeysOfEach<Definition["roles"]>;

/** The ID of a tier that can run on either shared or dedicated nodes. It is also the tier's only role. */
export type DedicatedTierId = Extract<Definition, {switch: {kind: "dedicated-nodes"}}>["id"];

/** The scenario fields that tiers refer to. A name that is not a field fails to compile where it is read. */
export type TierSettingKey =
  | Extract<Definition["switch"], {setting: string}>["setting"]
  | Extract<Definition, {retentionSetting: string}>["retentionSetting"];

/** A tier in the registry. */
export type BomTier = TierDefinition<string, TierSettingKey> & {readonly id: TierId};

/** A registered tier that all management clusters share. */
export type GlobalBomTier = Extract<BomTier, {scope: "global"}>;

/** Every tier, in the order of the BOM. */
export const bomTiers: readonly BomTier[] = definitions;

export const globalBomTiers: readonly GlobalBomTier[] = bomTiers.filter((tier) => tier.scope === "global");

type TierSettings = object & Intersection<Extract<Definition, {settings: object}>["settings"]>;

/** The scenario fields that tier modules define. scenario/fields.ts includes them and checks their types. */
export const tierSettings: TierSettings = Object.assign({}, ...bomTiers.map(({settings}) => settings));

/** Returns the roles of a tier's BOM lines, in the order of the BOM. */
export const listTierRoles = (tier: BomTier): BillRole[] => Object.keys(tier.roles) as BillRole[];

const tiersById = Object.fromEntries(bomTiers.map((tier) => [tier.id, tier])) as Record<TierId, BomTier>;

const tiersByRole = Object.fromEntries(
  bomTiers.flatMap((tier) => listTierRoles(tier).map((role) => [role, tier]))
) as Record<BillRole, BomTier>;

const rolesById: Record<BillRole, RoleDefinition> = Object.assign({}, ...bomTiers.map(({roles}) => roles));

export const getTier = (id: TierId): BomTier => tiersById[id];

export const getTierForRole = (role: BillRole): BomTier => tiersByRole[role];

export const getRoleDefinition = (role: BillRole): RoleDefinition => rolesById[role];

/** Returns whether any of the BOM lines belongs to a tier. */
export function includesTier(lines: readonly {readonly role: BillRole}[], id: TierId): boolean {
  return lines.some(({role}) => getTierForRole(role).id === id);
}

/** Returns the switch that controls a global tier: its own, or that of the tier that it follows. */
export function getControllingSwitch({switch: tierSwitch}: GlobalBomTier): SettingSwitch<TierSettingKey> {
  return tierSwitch.kind === "follows" ? tierSwitch.tier.switch : tierSwitch;
}
