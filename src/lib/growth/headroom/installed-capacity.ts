import {greatest, group} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import {hasKnownHosts, ownHostsIn} from "../../cost/existing-hosts.js";
import {ruleRow} from "../../model/catalog-lookup.js";
import {nodesNeeded} from "../../plan/capacity.js";
import {type Plan, plan} from "../../plan/plan.js";
import {type OwnNodes, ownNodesOf} from "../../sizing/nodes/existing-nodes.js";
import type {GrowthForecast} from "../forecast.js";
import {type Inventory, isShort, requiredInventory} from "../inventory.js";
import {
  accountGauges,
  type Gauge,
  limitGauges,
  machineGauges,
  nodeGauges,
  objectGauges,
  ownHostGauges,
  serverGauges,
  sizeGauge
} from "./gauges.js";

/** What stands from a month of a growth on, until something takes its place; the first of a kind stands before the start. */
export interface InstalledCapacity {
  readonly month: number;
  readonly isShort: (planned: Plan) => boolean;
  readonly gauges: (planned: Plan) => readonly Gauge[];
  /** What changed for it, where it is the nodes of a running cluster. */
  readonly changes?: ReturnType<typeof nodesNeeded>;
}

/** Of several kinds that run out with the same cluster, the first is the reason. */
export const supplyKinds = ["management", "limits", "quota", "hardware", "objects", "account"] as const;
export type SupplyKind = (typeof supplyKinds)[number];

const BEFORE = -1;

const byGauges = (month: number, gauges: InstalledCapacity["gauges"]): InstalledCapacity => ({
  month,
  gauges,
  isShort: (planned) => gauges(planned).some(({isShort}) => isShort)
});

export function suppliesOf(ahead: GrowthForecast, catalog: Catalog): Record<SupplyKind, InstalledCapacity[]> {
  const untilMended = (gauges: InstalledCapacity["gauges"]) => {
    const first = byGauges(BEFORE, gauges);
    const mended = ahead.months.find(({plan}) => first.isShort(plan));
    return mended ? [first, byGauges(mended.fleet.month, () => [])] : [first];
  };
  const isQuota = ({kind}: Gauge) => kind === "quota";
  const hasQuota = ahead.growth.scenario.ownNodes.etcdQuotaGiB !== undefined;
  return {
    quota: untilMended((planned) => (hasQuota ? limitGauges(planned, catalog, true).filter(isQuota) : [])),
    management: managementSupplies(ahead, catalog),
    limits: [byGauges(BEFORE, (planned) => limitGauges(planned, catalog))], // which no further management cluster mends
    hardware: hardwareSupplies(ahead, catalog),
    objects: untilMended((planned) => objectGauges(planned, catalog)),
    account: untilMended(accountGauges)
  };
}

/** A fleet in so many management clusters, whatever it asks for. */
export function planWithFixedClusterCount(
  {layout, clusters}: Plan["management"],
  scenario: Plan["scenario"],
  catalog: Catalog
): Plan {
  return plan({...scenario, layout, managementClusters: clusters}, catalog);
}

/** The management clusters that there are before anything is done: one that runs, or those of the plan. */
export function firstManagement({scenario, management}: Plan, catalog: Catalog): Plan["management"] {
  const isOne = ownNodesOf(scenario).length > 0 && management.clusters > 1;
  return isOne ? plan({...scenario, layout: "single", managementClusters: 1}, catalog).management : management;
}

const filled = ({used, capacity = used}: Gauge) => used / capacity;

function managementSupplies({months, rises}: GrowthForecast, catalog: Catalog): InstalledCapacity[] {
  const standing = new Map<string, number>();
  const supply = (month: number, management: Plan["management"]): InstalledCapacity => {
    for (const {name, managementClusters} of management.regions)
      standing.set(name, Math.max(managementClusters, standing.get(name) ?? 0));
    const counts = new Map(standing);
    const isShort = (planned: Plan) =>
      planned.management.regions.some(({name, managementClusters}) => managementClusters > (counts.get(name) ?? 0));
    const gauges = (planned: Plan) => {
      const held = isShort(planned) ? planWithFixedClusterCount(management, planned.scenario, catalog) : planned;
      const isLifted = ({id}: Gauge) => planned.limits.every((own) => own.id !== id || own.demand <= own.usable);
      const limits = limitGauges(held, catalog).filter(isLifted);
      const fullest = isShort(planned) && greatest(limits, filled);
      const isReason = fullest && filled(fullest) > ruleRow(catalog, "nearly-full").value / 100;
      return [
        ...limits.map((one) => (isReason && one === fullest ? {...one, isShort: true} : one)),
        sizeGauge(held, isShort(planned) && !isReason)
      ];
    };
    return {month, isShort, gauges};
  };
  const rising = group(rises, ({month}) => month);
  return months.flatMap(({plan: planned}, month) => {
    if (month) return rising.has(month) ? supply(month, planned.management) : [];
    const first = supply(BEFORE, firstManagement(planned, catalog));
    return first.isShort(planned) ? [first, supply(0, planned.management)] : first;
  });
}

/** The nodes of a running cluster count until the fleet takes another management cluster. */
function hardwareSupplies(ahead: GrowthForecast, catalog: Catalog): InstalledCapacity[] {
  const {growth, months, orders} = ahead;
  const [start] = months;
  if (!start) return [];
  const isKnown = hasKnownHosts(growth.scenario);
  const supply = (month: number, standing: Inventory): InstalledCapacity => ({
    month,
    isShort: (planned) =>
      isKnown
        ? ownHostsIn(planned, catalog, standing.hosts).some(({fitsWithOneLost}) => !fitsWithOneLost)
        : isShort(standing, requiredInventory(planned, catalog)),
    gauges: (planned) =>
      isKnown
        ? ownHostGauges(planned, standing.hosts, catalog)
        : [...serverGauges(planned, standing, catalog), ...machineGauges(planned, standing, catalog)]
  });
  const standingIn = (at: number) =>
    orders.findLast(({month}) => month <= at)?.next ?? requiredInventory(start.plan, catalog);
  const ordered = (after: number) => orders.flatMap(({month, next}) => (month > after ? supply(month, next) : []));
  const nodes = ownNodesOf(growth.scenario);
  if (nodes.length) {
    const several = months.findIndex(({plan, fleet}) => fleet.month > 0 && plan.management.clusters > 1);
    if (several < 0) return nodeSupplies(nodes, months, catalog);
    const own = nodeSupplies(nodes, months.slice(0, several), catalog);
    return [...own, supply(several, standingIn(several)), ...ordered(several)];
  }
  if (!isKnown) return [supply(BEFORE, standingIn(0)), ...ordered(0)];
  return [supply(BEFORE, {...standingIn(0), hosts: new Map()}), ...ordered(BEFORE)];
}

const YEAR = 12;

/** What is short at the start is mended for that fleet, and what gets short later for a year. */
function nodeSupplies(
  first: readonly OwnNodes[],
  months: GrowthForecast["months"],
  catalog: Catalog
): InstalledCapacity[] {
  const supply = (month: number, nodes: readonly OwnNodes[]) =>
    byGauges(month, (planned) => nodeGauges(planned, nodes, catalog));
  let nodes = first;
  const later = months.flatMap(({plan}, month) => {
    if (!nodesNeeded(nodes, plan, catalog).length) return [];
    const largest = greatest(months.slice(month, month + (month ? YEAR : 1)), ({fleet}) => fleet.machines);
    const changes = nodesNeeded(nodes, largest?.plan ?? plan, catalog);
    const changed = changes.map(({needed}) => needed);
    nodes = [...nodes.filter(({role}) => changed.every((one) => one.role !== role)), ...changed];
    return {...supply(month, nodes), changes};
  });
  return [supply(BEFORE, first), ...later];
}
