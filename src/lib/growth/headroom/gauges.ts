import {greatest, sort, sum} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import type {Role} from "../../catalog/vocabulary.js";
import {tierGroups} from "../../catalog/vocabulary.js";
import {filled, type HostUse, loadIn, ownHostsIn, usesOn} from "../../cost/existing-hosts.js";
import {pricingFor} from "../../cost/pricing.js";
import {hostOf} from "../../cost/servers.js";
import {memoize} from "../../engine/memoize.js";
import {evaluateAsNumbers} from "../../engine/value.js";
import {formatMessage} from "../../model/messages.js";
import {nodesNeeded} from "../../plan/capacity.js";
import {largestClusterDemand, type Plan, plan} from "../../plan/plan.js";
import {createSizingContext, limitRowOf} from "../../sizing/base/context.js";
import {contextOfPart} from "../../sizing/base/environments.js";
import {hostedLoads} from "../../sizing/demand/hosted-control-planes.js";
import type {OwnNodes} from "../../sizing/nodes/existing-nodes.js";
import {formatQuantity, lowerFirst, toThreeDigits} from "../../text/format.js";
import type {MessageParams} from "../../text/message-template.js";
import {type Amount, type Inventory, isShort, requiredInventory} from "../inventory.js";

export interface Gauge {
  /** "hosts/memoryGiB", "machines/platform", or the id of a limit. */
  readonly id: string;
  /** Tells gauges of one id apart: the region, or the resource. */
  readonly part: string;
  /** Its sentences are `room/KIND`, `room-note/KIND` and `room-lack/KIND`. */
  readonly kind: "hosts" | "apart" | "objects" | "machines" | "limit" | "quota" | "account" | "size";
  readonly words: MessageParams;
  readonly unit: string;
  readonly used: number;
  /** Undefined where rules of sizing decide: it is then what the largest fleet uses that fits. */
  readonly capacity: number | undefined;
  readonly isShort: boolean;
}

const units: Record<string, string> = {nodes: "", vcpu: "vCPU", memoryGiB: "GiB", storageGB: "GB", objectTB: "TB"};

/** Machines leave gaps on hosts: where they do not fit though no sum is too large, the fullest resource is short. */
function onHosts(uses: readonly HostUse[], areShort: boolean, region: string, words: MessageParams, catalog: Catalog) {
  const fullest = greatest(uses, filled);
  return uses.map(
    (use): Gauge => ({
      ...{id: `hosts/${use.of}`, part: region, kind: use.of === "hosts" ? "apart" : "hosts"},
      words: {...words, resource: formatMessage(catalog, `own-hosts/${use.of}`, {members: use.used})},
      ...{unit: units[use.of] ?? use.of, used: use.used, capacity: use.capacity},
      isShort: areShort && (use === fullest || use.used > use.capacity)
    })
  );
}

/** Of the hosts one has, with so many added in each region. */
export function ownHostGauges(planned: Plan, added: Inventory["hosts"], catalog: Catalog): Gauge[] {
  return ownHostsIn(planned, catalog, added).flatMap(({region, uses, fitsWithOneLost}, _, all) =>
    onHosts(uses, !fitsWithOneLost, region, {region: all.length > 1 && region}, catalog)
  );
}

/** Of the disks of the hosts one has, for what object storage takes beside the machines. */
export function objectGauges(planned: Plan, catalog: Catalog): Gauge[] {
  const pricing = pricingFor(planned.scenario, catalog);
  return ownHostsIn(planned, catalog).flatMap(({region, free: {storageGB}, objectsFit}): Gauge[] => {
    const load = pricing && loadIn(region, planned, pricing);
    if (!load?.objectTB || storageGB === null) return [];
    const use = {unit: "TB", used: load.objectTB, capacity: Math.max(0, storageGB - load.storageGB) / 1000};
    return [{id: "objects", part: region, kind: "objects", words: {}, ...use, isShort: !objectsFit}];
  });
}

/** Of servers that were bought; object storage has hard drives in some of them, or takes of their disks. */
export function serverGauges(planned: Plan, standing: Inventory, catalog: Catalog): Gauge[] {
  const pricing = pricingFor(planned.scenario, catalog);
  return (planned.cost?.hosts ?? []).flatMap(({region, server, reserve, hosts, drives}) => {
    const [servers = 0, withDrives = 0] = [standing.hosts?.get(region), standing.drives.get(region)];
    if (!pricing) return [];
    if (!servers) return onHosts([{of: "hosts", used: hosts.plan, capacity: 0}], true, region, {region}, catalog); // with a new management cluster
    const host = evaluateAsNumbers(() => hostOf(pricing, server, true));
    const load = loadIn(region, planned, pricing);
    const storageGB = load.storageGB + (withDrives ? 0 : Math.round(1000 * load.objectTB));
    const uses = usesOn([{...host, hosts: servers - reserve}], {...load, storageGB});
    const words = {servers, isBought: true, region: (standing.hosts?.size ?? 0) > 1 && region};
    const gauges = onHosts(uses, hosts.plan > servers, region, words, catalog);
    const areFull = drives.plan > withDrives;
    if (!withDrives) return gauges.map((one) => (areFull && one.unit === "GB" ? {...one, isShort: true} : one));
    const stored = {
      of: "objectTB",
      used: load.objectTB,
      capacity: ((withDrives - reserve) * host.drivesGB) / 1000
    } as const;
    return [...gauges, ...onHosts([stored], areFull, region, {...words, servers: withDrives}, catalog)];
  });
}

type TierId = (typeof tierGroups)[number]["id"];

export const tierOfRole = (role: Role): TierId =>
  tierGroups.find(({roles}) => roles.some((one) => one === role))?.id ?? "platform";

/** The tier among those that stand whose machines carry a role: what has none of its own runs on those of others. */
function carrierOf(role: Role, standing: ReadonlySet<TierId>): TierId | undefined {
  const shared = ["platform", "controllers", "control-plane"] as const;
  return [tierOfRole(role), ...(role === "etcd" ? shared.toReversed() : shared)].find((id) => standing.has(id));
}

/** What runs on the machines of a tier asks for, or else what the bill does for them. */
function askedOf(tier: TierId, of: Amount, {platform, bill}: Plan, standing: ReadonlySet<TierId>): number {
  const isOnIt = ({role}: {readonly role: Role | null}) => role !== null && carrierOf(role, standing) === tier;
  if (of === "objectTB" || of === "nodes") return sum(bill.filter(isOnIt), (line) => line[of]?.plan);
  const parts = of === "storageGB" ? 0 : sum(platform?.parts.filter(isOnIt) ?? [], (part) => part[of].plan);
  return parts || sum(bill.filter(isOnIt), ({total}) => total[of].plan);
}

function onMachines(tier: TierId, of: string, used: number, isShort: boolean, planned: Plan, catalog: Catalog): Gauge {
  const [machines, resource] = [formatMessage(catalog, `machines/${tier}`), formatMessage(catalog, `own-hosts/${of}`)];
  const words = {machines, resource, percent: tier === "platform" && planned.scenario.headroomPercent};
  const unit = units[of] ?? of; // what is counted is its own unit
  return {id: `machines/${tier}`, part: of, kind: "machines", words, unit, used, capacity: undefined, isShort};
}

/** Of the machines of each tier, where these are bought or room is reserved for them. */
export function machineGauges(planned: Plan, standing: Inventory, catalog: Catalog): Gauge[] {
  const {counted} = standing;
  if (!counted.length) return [];
  const needed = requiredInventory(planned, catalog);
  const there = standing.roles.size ? standing : needed; // a control plane that a cloud runs may be all that stands
  const held = [...there.roles.values()].filter((one) => counted.some((of) => one[of] > 0)); // not what a later month brings
  const tiers = new Set(held.map(({role}) => tierOfRole(role)));
  const grown = Array.from(isShort(standing, needed) ? needed.roles : []).flatMap(([key, holding]) =>
    counted.some((of) => holding[of] > (standing.roles.get(key)?.[of] ?? 0))
      ? (carrierOf(holding.role, tiers) ?? [...tiers][0])
      : []
  );
  return Array.from(tiers).flatMap((tier) => {
    if (tier === "hosted-control-planes") return hostedGauges(planned, grown.includes(tier), catalog);
    const total = ({roles}: Inventory, of: Amount) =>
      sum(roles.values(), (holding) => (carrierOf(holding.role, tiers) === tier ? holding[of] : 0));
    const sizes = counted
      .filter((of) => of !== "nodes" && total(there, of) > 0)
      .map((of) => ({of, used: askedOf(tier, of, planned, tiers), has: total(standing, of)}));
    const larger = sizes.filter(({of, has}) => total(needed, of) > has);
    const lacking = greatest(larger.length ? larger : sizes, ({used, has}) => used / has);
    return sizes.map((size) =>
      onMachines(tier, size.of, size.used, size === lacking && grown.includes(tier), planned, catalog)
    );
  });
}

/** Nodes of hosted control planes run out of pods or volumes as well; what fills most of them is short, and stands first. */
function hostedGauges(planned: Plan, isShort: boolean, catalog: Catalog): Gauge[] {
  const contextAt = (id: string) =>
    contextOfPart(id, planned.management, createSizingContext(planned.scenario, catalog));
  const loads = evaluateAsNumbers(() =>
    planned.demand.managementClusters.flatMap((one) => hostedLoads(one, contextAt(one.id)))
  );
  const total = (key: "used" | "nodes", of: string) => sum(loads, (load) => (load.of === of ? load[key] : 0));
  return sort(new Set(loads.map(({of}) => of)), (of) => -total("nodes", of)).map((of, index) =>
    onMachines("hosted-control-planes", of, total("used", of), isShort && !index, planned, catalog)
  );
}

/** Returns the tables without the rule that runs a small fleet's platform on the control plane nodes. */
const withWorkersAtAnySize = memoize(
  (catalog: Catalog): Catalog => ({
    ...catalog,
    rules: catalog.rules.map((rule) => (rule.id === "usual-fleet-clusters" ? {...rule, value: 0} : rule))
  })
);

export function nodeGauges({scenario}: Plan, nodes: readonly OwnNodes[], catalog: Catalog): Gauge[] {
  // If the cluster has workers, the load of the platform counts against them, however small the fleet is.
  const tables = nodes.some(({role}) => role === "worker") ? withWorkersAtAnySize(catalog) : catalog;
  const single = plan({...scenario, basis: "demand", managementClusters: 1}, tables);
  const tierOf = ({role}: OwnNodes) => (role === "worker" ? "platform" : role);
  const tiers = new Set(nodes.map(tierOf));
  const lacks = nodesNeeded(nodes, single, catalog);
  return Array.from(tiers).flatMap((tier) => {
    const lack = lacks.find(({own}) => carrierOf(tierOf(own), tiers) === tier);
    return (["vcpu", "memoryGiB"] as const).map((of) =>
      onMachines(tier, of, askedOf(tier, of, single, tiers), lack?.of === of, single, catalog)
    );
  });
}

/**
 * Of each limit that no flag raises, with what is to be kept free.
 *
 * @param isAsItRuns whether etcd has the quota that the scenario says it has
 */
export function limitGauges({limits, management, scenario}: Plan, catalog: Catalog, isAsItRuns = false): Gauge[] {
  return limits.flatMap(
    ({id, label, of, noun, by, unit, demand: used, usable, capacity, withoutFlags, source}): Gauge[] => {
      const {mend} = limitRowOf(id, catalog);
      if (mend === "flags") return [];
      const quota = isAsItRuns && id === "etcd-db" && scenario.ownNodes.etcdQuotaGiB;
      const alarm = quota && withoutFlags && withoutFlags.capacity < usable && withoutFlags.capacity;
      const percent = usable < capacity && Math.round((100 * usable) / capacity);
      const isNamed = of !== "" && noun.includes(of); // such as "Machine objects"
      const isCounted = isNamed || !/^[MG]i?B$|^cores$|\/s$/.test(unit);
      const words = {
        thing: isNamed ? noun : lowerFirst(label),
        by,
        capacity: formatQuantity(toThreeDigits(capacity), isCounted ? "" : unit),
        percent,
        quota,
        several: management.clusters > 1,
        isUntested: isNamed && catalog.largestRuns.some((run) => run.source === source && run.kind === "measured")
      };
      const use = {unit: isCounted ? "" : unit, used, capacity: alarm || usable, isShort: used > (alarm || usable)};
      return [{id, part: "", kind: alarm ? "quota" : "limit", words, ...use}];
    }
  );
}

/** Of the provider's quotas that were entered: defaults say too little of an account to end its room. */
export function accountGauges(planned: Plan): Gauge[] {
  if (!Object.keys(planned.scenario.quota).length) return [];
  return planned.quotas.flatMap(({id, noun, places}) =>
    places.flatMap(({id: part, demand: used, capacity, isEntered}): Gauge[] => {
      const words = {noun, region: places.length > 1 && part};
      return isEntered ? [{id, part, kind: "account", words, unit: "", used, capacity, isShort: used > capacity}] : [];
    })
  );
}

/** Of the size of management clusters, which may ask for more of them before any limit does. */
export function sizeGauge(planned: Plan, isShort: boolean): Gauge {
  const used = largestClusterDemand(planned)?.clusters ?? 0;
  const words = {several: planned.management.clusters > 1};
  return {id: "size", part: "", kind: "size", words, unit: "clusters", used, capacity: undefined, isShort};
}
