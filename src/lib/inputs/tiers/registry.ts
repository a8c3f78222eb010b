// Lists the BOM tiers, and derives the tier IDs, roles and settings from the list. To add a tier, see
// docs/contributing/architecture.md.

import {controlPlaneBomTier} from "./control-plane.js";
import {controllersBomTier} from "./controllers.js";
import type {BomComponentRoleDefinition, BomTierDefinition, BomTierToggleDefinition} from "./definition.js";
import {etcdBomTier} from "./etcd.js";
import {fleetControllerBomTier} from "./fleet-controller.js";
import {hostedControlPlanesBomTier} from "./hosted-control-planes.js";
import {metricsStorageBomTier} from "./metrics-storage.js";
import {observabilityBomTier} from "./observability.js";
import {platformBomTier} from "./platform.js";
import {thanosBomTier} from "./thanos.js";
import {vmManagersBomTier} from "./vm-managers.js";

const definitions = [
  controlPlaneBomTier,
  etcdBomTier,
  observabilityBomTier,
  controllersBomTier,
  platformBomTier,
  hostedControlPlanesBomTier,
  vmManagersBomTier,
  fleetControllerBomTier,
  thanosBomTier,
  metricsStorageBomTier
] as const;

type Definition = (typeof definitions)[number];
type KeysOfEach<Union> = Union extends unknown ? keyof Union : never;
type Intersection<Union> = (Union extends unknown ? (member: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

export type BomTierId = Definition["id"];
/** The ID of a global tier with the given kind of storage. */
export type GlobalTierId<Storage> = Extract<Definition, {scope: "global"; storage: Storage}>["id"];
/** The kind of a BOM line, such as "control-plane" or "thanos-query". Each role belongs to one BOM tier. */
export type BomComponentRole = KeysOfEach<Definition["roles"]>;

/**
 * The ID of a BOM tier that can run on either shared or dedicated nodes, such as "etcd". It is also a
 * `BomComponentRole`.
 */
export type DedicatedNodesEligibleTierId = Extract<Definition, {switch: {kind: "dedicated-nodes"}}>["id"];

/**
 * The name of a scenario field that turns a BOM tier on or sets its retention. The type is derived from the tier
 * definitions, so a misspelled name fails to compile where the field is read.
 */
export type BomTierScenarioFieldKey =
  | Extract<Definition["switch"], {setting: string}>["setting"]
  | Extract<Definition, {retentionSetting: string}>["retentionSetting"];

/** The definition of a registered BOM tier, such as Control plane or Thanos. */
export type BomTier = BomTierDefinition<string, BomTierScenarioFieldKey> & {readonly id: BomTierId};

/** A BOM tier that all management clusters share, such as Thanos. */
export type GlobalBomTier = Extract<BomTier, {scope: "global"}>;

/** All BOM tiers, in the order in which the BOM lists them. */
export const bomTiers: readonly BomTier[] = definitions;

export const globalBomTiers: readonly GlobalBomTier[] = bomTiers.filter((tier) => tier.scope === "global");

type TierSettings = object & Intersection<Extract<Definition, {settings: object}>["settings"]>;

/**
 * The scenario fields that BOM tiers add. scenario/fields.ts merges them with the other fields and checks their types.
 */
export const bomTierScenarioFields: TierSettings = Object.assign({}, ...bomTiers.map(({settings}) => settings));

/**
 * Returns the roles in a BOM tier, such as "thanos-query" and "thanos-store", in the order in which the BOM lists them.
 */
export const listBomTierRoles = (tier: BomTier): BomComponentRole[] => Object.keys(tier.roles) as BomComponentRole[];

const tiersById = Object.fromEntries(bomTiers.map((tier) => [tier.id, tier])) as Record<BomTierId, BomTier>;

const tiersByRole = Object.fromEntries(
  bomTiers.flatMap((tier) => listBomTierRoles(tier).map((role) => [role, tier]))
) as Record<BomComponentRole, BomTier>;

const rolesById: Record<BomComponentRole, BomComponentRoleDefinition> = Object.assign(
  {},
  ...bomTiers.map(({roles}) => roles)
);

export const getBomTier = (id: BomTierId): BomTier => tiersById[id];

export const getBomTierContainingRole = (role: BomComponentRole): BomTier => tiersByRole[role];

export const getBomComponentRoleDefinition = (role: BomComponentRole): BomComponentRoleDefinition => rolesById[role];

/** Returns whether any of `lines` belongs to the BOM tier `id`. */
export function includesBomTier(lines: readonly {readonly role: BomComponentRole}[], id: BomTierId): boolean {
  return lines.some(({role}) => getBomTierContainingRole(role).id === id);
}

/** Returns the on/off switch of a shared service. Object storage has none of its own, so it uses Thanos's switch. */
export function getGlobalTierSwitch({
  switch: tierSwitch
}: GlobalBomTier): BomTierToggleDefinition<BomTierScenarioFieldKey> {
  return tierSwitch.kind === "follows" ? tierSwitch.tier.switch : tierSwitch;
}
