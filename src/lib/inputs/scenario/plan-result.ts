// Reads the management clusters, node pools and servers in plan JSON from before 0.9.0, which has no recorded result.

import {greatest, groups, sum} from "d3-array";
import type {BomComponentRole} from "../tiers/registry.js";
import type {SavedResult, Scenario, ScenarioInput} from "./fields.js";
import {formatKeptHub} from "./kept-placement.js";
import {GLOBAL_REGION} from "./parse.js";
import type {PoolChoice} from "./pool-choices.js";
import {CANARY_ENVIRONMENT, formatPoolChoices, formatPoolSelector, poolRoles, toDiskGB} from "./pool-choices.js";
import type {UnsealedResult} from "./saved-result.js";
import {toRecord} from "./saved-result.js";
import {formatServerCounts, serverModelIdBySizeSetting} from "./server-spec.js";
import {formatNodeShape} from "./vm-sizes.js";

interface Amount {
  readonly plan: number;
}

interface BomLine {
  readonly id: string;
  readonly role: BomComponentRole;
  readonly region: string;
  readonly managementCluster: string | null;
  readonly nodes: Amount;
  readonly instances?: number;
  readonly storageGB: Amount;
}

interface Machines extends Record<"count" | "vcpu" | "memoryGiB", Amount> {
  readonly lineId: string;
  readonly item: string;
  readonly hosts: Amount | null;
}

interface ManagedRegion {
  readonly name: string;
  readonly managementClusters: number;
  readonly workloadClusters: number;
  readonly managedFrom: string;
}

interface Subfleet {
  readonly name: string;
  readonly regions: readonly ManagedRegion[];
}

interface PlanJson {
  readonly management: {
    readonly clusters: number;
    readonly regions: readonly ManagedRegion[];
    readonly environments?: readonly (Subfleet & {readonly ids: readonly string[]})[];
  };
  readonly bill: readonly BomLine[];
  readonly bought: {readonly lines: readonly Machines[]};
  readonly cost: {readonly hosts: readonly {region: string; server?: string; ownedId?: string; hosts: Amount}[]};
}

/**
 * Returns the result in a plan file. It is `undefined` for any other file, and if the fleet was edited, because the
 * result is then for another fleet.
 */
export function readPlanResult(file: object, input: ScenarioInput): UnsealedResult | undefined {
  try {
    const {firstOrder, scenario, ...today} = file as PlanJson & {firstOrder?: PlanJson; scenario: {clusters: number}};
    const planned = today.management && Math.round(sum(today.management.regions, (each) => each.workloadClusters));
    if (planned && planned !== scenario.clusters) return undefined;

    const bom = firstOrder ?? today;
    const {environments, regions} = bom.management;
    const subfleets: readonly Subfleet[] = environments ?? [{name: "", regions}];
    const hardware = input.lockHardware ? undefined : readHardware(bom);
    return toRecord({
      checksum: "",
      counts: Object.fromEntries(subfleets.map((each) => [each.name, sum(each.regions, (r) => r.managementClusters)])),
      ...(regions.length > 1 && {placement: subfleets.flatMap((subfleet) => listHubs(subfleet, input))}),
      ...(hardware && {hardware})
    });
  } catch {
    return undefined; // Only the scenario is required to open a plan file.
  }
}

/** Lists a subfleet's entries of `keptPlacement`. Its name starts with its environment, as in "test on AWS". */
function listHubs({name, regions}: Subfleet, {environments = [], customers = "none"}: ScenarioInput): string[] {
  const candidates = environments.map((each) => each.name).filter((each) => name.startsWith(each));
  const environment = customers === "none" ? greatest(candidates, (each) => each.length) : name.replace(/ on .*/, "");
  return regions.flatMap(({name: hub, managementClusters: count}) => {
    const managed = regions.filter((region) => region.managedFrom === hub && region.name !== hub);
    return count
      ? formatKeptHub({hub, count, regions: managed.map((each) => each.name), environment: environment ?? ""})
      : [];
  });
}

/** Returns the settings that lock the hardware, or `undefined` if the file lacks any. They are not validated. */
function readHardware(content: PlanJson): SavedResult["hardware"] {
  try {
    const hardware = {...readPools(content), ...readServers(content)};
    return Object.keys(hardware).length ? hardware : undefined;
  } catch {
    return undefined; // A plan without prices lists no machines.
  }
}

/** Pools are left out unless settings can state all of them exactly, which takes one size per pool and region. */
function readPools({management, bill, bought}: PlanJson): ScenarioInput {
  const choices: PoolChoice[] = [];
  for (const line of bill.filter(({role}) => poolRoles.includes(role))) {
    const machines = bought.lines.find(({lineId}) => lineId === line.id);
    if (!machines) return {};

    const count = machines.count.plan;
    const diskGB = Math.ceil((line.storageGB.plan * (line.instances ?? line.nodes.plan)) / count);
    const owner = line.managementCluster ?? "";
    choices.push({
      pool: line.role,
      environment:
        owner === CANARY_ENVIRONMENT ? owner : management.environments?.find(({ids}) => ids.includes(owner))?.name,
      region: line.region === GLOBAL_REGION ? undefined : line.region,
      count,
      size: machines.hosts
        ? formatNodeShape({vcpu: machines.vcpu.plan, memoryGiB: machines.memoryGiB.plan})
        : machines.item,
      disk: diskGB ? `${diskGB}GB` : undefined
    });
  }

  const alike = groups(choices, formatPoolSelector).map(([, same]) => same);
  if (alike.some((same) => new Set(same.map(({count, size}) => `${count}:${size}`)).size > 1)) return {};

  const counts = management.environments?.map(({ids}) => ids.length) ?? [];
  return {
    pools: formatPoolChoices(alike.flatMap((same) => greatest(same, ({disk}) => (disk ? toDiskGB(disk) : 0)) ?? [])),
    lockHardware: true,
    managementClusters: management.clusters,
    ...(counts.length > 1 && {lockedCounts: counts.join("+")})
  };
}

function readServers({cost}: PlanJson): ScenarioInput {
  const purchases = cost.hosts.filter(({ownedId, hosts}) => !ownedId && hosts.plan);
  const model = purchases[0]?.server;
  if (model === undefined) return {};

  const serverCount = formatServerCounts(purchases.map(({region, hosts}) => [region, hosts.plan]));
  const [serverSize] = Object.entries(serverModelIdBySizeSetting).find(([, id]) => id === model) ?? [];
  return serverSize ? {serverCount, serverSize: serverSize as Scenario["serverSize"]} : {serverCount, server: [model]};
}
