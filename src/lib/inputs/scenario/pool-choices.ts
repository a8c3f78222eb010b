// Parses and formats the user's hardware choices for node pools, such as "platform@eu=6:16x64".

import {groups} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {formatList} from "../../common/text/format.js";
import {quoteForMessage} from "../../common/text/parse.js";
import {suggestClosestName} from "../../common/text/suggest.js";
import {type BomComponentRole, bomTiers, getBomComponentRoleDefinition, listBomTierRoles} from "../tiers/registry.js";
import {parseNodeShape} from "./vm-sizes.js";

/** The node pools that a choice applies to. An omitted environment or region matches every one. */
export interface PoolSelector {
  readonly pool: BomComponentRole;
  readonly environment?: string | undefined;
  readonly region?: string | undefined;
}

/** The hardware that the user chose for a pool. Whatever is omitted is automatic. */
export interface PoolSettings {
  readonly count?: number | undefined;
  /** A shape such as "8x32", an instance type, or the name of one of the user's VM sizes. */
  readonly size?: string | undefined;
  /** The disk of each node, as an amount with its unit, such as "500GiB". */
  readonly disk?: string | undefined;
}

export interface PoolChoice extends PoolSelector, PoolSettings {}

/** The name that selects the canary management cluster in place of an environment. */
export const CANARY_ENVIRONMENT = "canary";

const STANDBY_SUFFIX = ".standby";

/** Returns the name that selects a region's standby in place of the region, such as "eu.standby". */
export const nameStandby = (region: string): string => region + STANDBY_SUFFIX;

/** Returns the region that a selector's name refers to, whether it names that region or its standby. */
export const getSelectedRegion = (name: string, regions: readonly {readonly name: string}[]): string =>
  regions.some((region) => region.name === name)
    ? name
    : (regions.find((region) => nameStandby(region.name) === name)?.name ?? name);

/** The roles of the BOM lines whose hardware can be chosen. Appliances and buckets have no choice of nodes. */
export const poolRoles: readonly BomComponentRole[] = bomTiers
  .filter(({scope, id}) => scope !== "region" && id !== "object-storage")
  .flatMap(listBomTierRoles);

/** Kubernetes supports no larger cluster. */
const MAX_POOL_NODES = 5_000;
/** Each etcd member adds write latency, so etcd recommends at most seven. */
const MAX_QUORUM_NODES = 7;
const MAX_DISK_GIB = 65_536;

const GB_PER_UNIT: Readonly<Record<string, number>> = {GB: 1, GiB: 2 ** 30 / 1e9, TB: 1_000, TiB: 2 ** 40 / 1e9};
const DISK = /^(\d+(?:\.\d+)?) ?([GT]i?B)$/i;
const SIZE_NAME = /^[a-z][\w.-]{0,59}$/i;
const EXAMPLE = "control-plane=5:8x32, platform=16x64 or platform@eu=6";

/** Returns whether a pool runs a control plane or etcd, and so grows by larger nodes instead of more nodes. */
export const isQuorumPool = (pool: BomComponentRole): boolean =>
  getBomComponentRoleDefinition(pool).isControlPlane === true;

/** Parses `[environment/]pool[@region]=[count][:size][:disk]`. An error message omits the field's name. */
export function parsePoolChoice(text: string): PoolChoice | {readonly problem: string} {
  const [, environment, pool = "", region, settings = ""] =
    /^(?:([^/@=]+)\/)?([^@=]+)(?:@(.+))?=([^=]+)$/.exec(text)?.map((part) => part?.trim()) ?? [];
  if (!pool) return {problem: `must name a pool and its hardware, such as ${EXAMPLE}, got ${quoteForMessage(text)}`};

  const role = poolRoles.find((known) => known === pool.toLowerCase());
  if (!role) return {problem: describeUnknownPool(pool)};

  const parsed: Record<string, number | string> = {};
  for (const part of settings.split(":").map((word) => word.trim())) {
    const setting = parseSetting(part, role);
    if ("problem" in setting) return setting;
    if (setting.key in parsed)
      return {problem: `must set the ${setting.key} once, as in ${role}=5:8x32:200GiB, got ${quoteForMessage(text)}`};
    parsed[setting.key] = setting.value;
  }
  return {pool: role, environment, region, ...parsed};
}

function describeUnknownPool(pool: string): string {
  const suggestion = suggestClosestName(pool, poolRoles);
  const known = suggestion ? `Did you mean ${suggestion}?` : `The pools are ${formatList(poolRoles)}.`;
  return `must name a node pool, got ${quoteForMessage(pool)}. ${known} For example: control-plane=5:8x32`;
}

type ParsedSetting = {readonly key: keyof PoolSettings; readonly value: number | string} | {readonly problem: string};

function parseSetting(text: string, pool: BomComponentRole): ParsedSetting {
  if (/^-?[\d.]+$/.test(text)) return parseCount(text, pool);
  if (DISK.test(text)) return parseDisk(text, pool);

  const shape = parseNodeShape(text);
  if (shape) return {key: "size", value: `${shape.vcpu}x${shape.memoryGiB}`};
  if (SIZE_NAME.test(text)) return {key: "size", value: text};
  return {
    problem: `must give a node count, a size (vCPU x GiB) or a disk, such as ${pool}=5:8x32:200GiB, got ${quoteForMessage(text)}`
  };
}

function parseCount(text: string, pool: BomComponentRole): ParsedSetting {
  const count = Number(text);
  const max = isQuorumPool(pool) ? MAX_QUORUM_NODES : MAX_POOL_NODES;
  // API servers need no quorum, so a control plane with dedicated etcd can have an even count.
  const mustBeOdd = isQuorumPool(pool) && pool !== "control-plane";
  if (Number.isInteger(count) && count >= 1 && count <= max && (!mustBeOdd || count % 2))
    return {key: "count", value: count};

  const kind = mustBeOdd ? "an odd number of" : "a whole number of";
  return {problem: `must give ${pool} ${kind} nodes from 1 to ${max}, such as ${pool}=3, got ${text}`};
}

function parseDisk(text: string, pool: BomComponentRole): ParsedSetting {
  const [, amount = "", typedUnit = ""] = DISK.exec(text) ?? [];
  const unit = Object.keys(GB_PER_UNIT).find((known) => known.toLowerCase() === typedUnit.toLowerCase());
  const value = `${Number(amount)}${unit}`;
  const gb = toDiskGB(value);
  if (gb >= 1 && gb <= toDiskGB(`${MAX_DISK_GIB}GiB`)) return {key: "disk", value};
  return {problem: `must give ${pool} a disk from 1 GiB to 64 TiB, such as ${pool}=200GiB, got ${text}`};
}

/** Converts a disk such as "500GiB" to whole GB. It rounds down, so that the GiB to order are the ones entered. */
export function toDiskGB(disk: string): number {
  const [, amount, unit = ""] = DISK.exec(disk) ?? [];
  return Math.floor(Number(amount) * (GB_PER_UNIT[unit] ?? 1));
}

export function formatPoolSelector({pool, environment, region}: PoolSelector): string {
  return `${environment ? `${environment}/` : ""}${pool}${region ? `@${region}` : ""}`;
}

export function formatPoolChoice(choice: PoolChoice): string {
  return `${formatPoolSelector(choice)}=${[choice.count, choice.size, choice.disk].filter(Boolean).join(":")}`;
}

/** Parses the entries of the `pools` setting, which are already validated. */
export const listPoolChoices = memoize((pools: readonly string[]): readonly PoolChoice[] =>
  pools.map((text) => parsePoolChoice(text)).filter((choice) => "pool" in choice)
);

/** Combines choices for one pool. A later choice wins for each of the count, the size and the disk that it sets. */
function mergePoolSettings(choices: readonly PoolSettings[]): PoolSettings {
  const last = <Key extends keyof PoolSettings>(key: Key) => choices.findLast((choice) => choice[key])?.[key];
  return {count: last("count"), size: last("size"), disk: last("disk")};
}

/** Returns the entries of the `pools` setting for some choices, with one entry per selector. */
export function formatPoolChoices(choices: readonly PoolChoice[]): string[] {
  return groups(choices, formatPoolSelector)
    .map(([, same]) => ({...(same[0] as PoolChoice), ...mergePoolSettings(same)}))
    .filter(({count, size, disk}) => count || size || disk)
    .map(formatPoolChoice);
}

/** Validates the entries of the `pools` setting, and returns them in their standard form. */
export function validatePoolChoices(entries: readonly string[]): {value: string[]} | {readonly problem: string} {
  const problem = entries.map((text) => parsePoolChoice(text)).find((parsed) => "problem" in parsed);
  return problem ?? {value: formatPoolChoices(listPoolChoices(entries))};
}

/**
 * Returns the choices that apply in an environment, from the most general to the most specific.
 *
 * @param names The names that select the environment, with the most specific last. An empty name matches the choices
 *   that name no environment.
 */
export function selectEnvironmentChoices(pools: readonly string[], names: readonly string[]): string[] {
  return names.flatMap((name) =>
    listPoolChoices(pools).flatMap(({environment = "", ...choice}) =>
      environment === name ? formatPoolChoice(choice) : []
    )
  );
}

/**
 * Returns what the user chose for a pool, or `undefined` if it is automatic.
 *
 * @param places The pool's region, and then its standby if the pool belongs to one. The last name wins.
 */
export function findPoolSettings(
  pools: readonly string[],
  pool: BomComponentRole,
  ...places: string[]
): PoolSettings | undefined {
  const choices = listPoolChoices(pools).filter((choice) => choice.pool === pool && !choice.environment);
  const matching = [undefined, ...places].flatMap((name) => choices.filter((choice) => choice.region === name));
  return matching.length ? mergePoolSettings(matching) : undefined;
}
