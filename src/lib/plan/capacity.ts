import {groups, maxIndex, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {type LimitClass, limitClasses} from "../catalog/vocabulary.js";
import {memoize} from "../engine/memoize.js";
import {type Evaluated, evaluateAsNumbers} from "../engine/value.js";
import type {BillLineSpec} from "../model/bill.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {Scenario} from "../scenario/fields.js";
import {createSizingContext, type FleetShare} from "../sizing/base/context.js";
import {contextOfPart, isSplit} from "../sizing/base/environments.js";
import {tierOf} from "../sizing/base/guide.js";
import {type Limit, limitsOf, withFixedNodes} from "../sizing/base/limits.js";
import {limitUsage} from "../sizing/cluster/limit-usage.js";
import {demandOf} from "../sizing/demand/demand.js";
import {managedFleet} from "../sizing/fleet/subfleets.js";
import {type OwnNodes, rowOf} from "../sizing/nodes/existing-nodes.js";
import {managementNodeCount} from "../sizing/nodes/node-groups.js";
import {placeManagementClusters, scaleScenario, splitFleet} from "../sizing/placement/placement.js";
import {hardwareOf, type Plan, type PlannedHardware, plan} from "./plan.js";

/** Whether a limit counts for a class: each class includes the ones before it, as with --fail-on. */
export function isInClass(limit: Pick<Limit, "class">, upTo: LimitClass): boolean {
  return limitClasses.indexOf(limit.class) <= limitClasses.indexOf(upTo);
}

interface Hardware {
  readonly managementClusters: number;
  readonly rows: readonly Evaluated<BillLineSpec>[];
}

export function limitsOnHardware(
  scenario: Scenario,
  {managementClusters, rows}: Hardware,
  clusters: number,
  catalog: Catalog
): Limit[] {
  const several = scenario.regions.length > 1 ? "regional" : "multi";
  const one = scenario.layout === "sharded" ? "sharded" : "single";
  const layout = managementClusters > 1 ? several : one;
  const given = withFixedNodes({...scaleScenario(scenario, clusters), managementClusters, layout});
  return evaluateAsNumbers(() => {
    const whole = createSizingContext(given, catalog);
    const managed = isSplit(given) ? managedFleet(whole).management : placeManagementClusters(whole);
    // a hundred of one size count once, since the fullest one counts
    const uses = groups(splitFleet(managed), (part) => `${part.clusters} ${part.machines}`).map(([, [first]]) => {
      const part = first as FleetShare;
      const context = contextOfPart(part.id, managed, whole);
      const demand = demandOf(part, managementNodeCount(context), context);
      return {...part, uses: limitUsage({...managed, demand, rows, fleetTier: tierOf(context).id, context})};
    });
    return limitsOf(uses, whole);
  });
}

/** The smallest number above `low` that is past a border, as `high` is; none beyond the border lies before it again. */
export function bisectFirst(low: number, high: number, isPast: (clusters: number) => boolean): number {
  let [before, past] = [low, high];
  while (past - before > 1) {
    const middle = Math.floor((before + past) / 2);
    if (isPast(middle)) past = middle;
    else before = middle;
  }
  return past;
}

interface Shortage {
  readonly nodes: "control plane" | "others";
  readonly of: "vcpu" | "memoryGiB";
  /** The limit that is over where they have too little of it. */
  readonly limit: string;
}

/** The vCPU or memory that the demand of so many clusters asks of the largest management cluster, in workers as one has them. */
function amountAsked(scenario: Scenario, {managementClusters, rows}: Hardware, lack: Shortage, tables: Catalog) {
  const catalog = asOneHas(lack.of, rows.find(({role}) => role === "platform")?.[lack.of].plan, tables);
  return (clusters: number): number => {
    const {bill, ladder} = plan({...scaleScenario(scenario, clusters), basis: "demand", managementClusters}, catalog);
    const isAsked = ({managementCluster, instances}: (typeof bill)[number]) =>
      managementCluster === ladder.largestManagementCluster && instances === undefined;
    return total(bill.filter(isAsked), lack);
  };
}

/** The nodes that carry a plan's fleet, for those that do not: more workers like one's own, or a larger control plane. */
export function nodesNeeded(nodes: readonly OwnNodes[], {scenario}: Plan, catalog: Catalog) {
  const hardware = {managementClusters: 1, rows: nodes.map(rowOf)};
  const {clusters} = scenario;
  const over = limitsOnHardware(scenario, hardware, clusters, catalog).filter(({status}) => status === "over");
  const usual = {vcpu: ruleRow(catalog, "worker-vcpu").value, memoryGiB: ruleRow(catalog, "worker-memory").value};
  const none = nodes.some(({role}) => role === "worker")
    ? []
    : [{...usual, role: "worker", nodes: 0, storageGB: 0} as const];
  return [...nodes, ...none].flatMap((own) => {
    const isWorker = own.role === "worker";
    const lacking = lacks.filter((lack) => (lack.nodes === "others") === isWorker);
    const sizes = lacking.map((lack) => {
      const asked = amountAsked(scenario, hardware, lack, catalog);
      const all = asked(clusters);
      const isShort = all > asked(1) || over.some(({id}) => id === lack.limit); // no plan has less
      return {size: byHalves(own[lack.of], all / own.nodes), count: isShort ? all / own[lack.of] : 0};
    });
    const count = Math.ceil(Math.max(...sizes.map((one) => one.count)));
    if (count <= own.nodes) return [];
    const [vcpu = 0, memoryGiB = 0] = sizes.map(({size}) => size);
    const needed = {...own, ...(isWorker ? {nodes: count} : {vcpu, memoryGiB})};
    const [what, why] = [nodesWords(own, needed, catalog), formatMessage(catalog, "nodes/needed", {clusters})];
    const of = lacking[maxIndex(sizes, ({count}) => count)]?.of;
    return [{own, needed, of, what, why}];
  });
}

export function nodesWords(own: OwnNodes, needed: OwnNodes, catalog: Catalog): string {
  const from = `${own.vcpu} vCPU and ${own.memoryGiB} GiB`;
  return formatMessage(catalog, `nodes/${own.role}`, {
    ...needed,
    from,
    more: needed.nodes - own.nodes,
    isMore: own.nodes > 0
  });
}

/** Nodes grow by halves of what they have: nobody enlarges them by a GiB. */
const byHalves = (own: number, needed: number) => Math.ceil((own * Math.max(2, Math.ceil((2 * needed) / own))) / 2);

const usualWorker = {vcpu: "worker-vcpu", memoryGiB: "worker-memory"} as const;

/**
 * The usual worker has what one's own have, and plenty of the rest: how many it takes is then decided by that alone. Beside
 * etcd's example machines nothing else runs: the limit of the API servers' CPU leaves room for etcd.
 */
const asOneHas = memoize((of: Shortage["of"], own: number | undefined, catalog: Catalog): Catalog => {
  const sizeOf = (id: string, usual: number) => {
    if (id === "usual-fleet-clusters" && own) return 0; // a small fleet, too, stands on both kinds of nodes
    if (id === usualWorker[of]) return Math.max(own ?? usual, usual / 4); // most of less goes to what runs on every node
    return Object.values<string>(usualWorker).includes(id) ? 100 * usual : usual;
  };
  const rules = catalog.rules.map((rule) => ({...rule, value: sizeOf(rule.id, rule.value)}));
  return {...catalog, rules, etcdClasses: catalog.etcdClasses.map((row) => ({...row, vcpu: 0}))};
});

export const lacks: readonly Shortage[] = [
  {nodes: "control plane", of: "vcpu", limit: "api-cpu"},
  {nodes: "control plane", of: "memoryGiB", limit: "api-memory"},
  {nodes: "others", of: "vcpu", limit: "controller-cpu"},
  {nodes: "others", of: "memoryGiB", limit: "controller-memory"}
];

function total(rows: readonly Evaluated<BillLineSpec>[], {nodes, of}: Shortage): number {
  const own = rows.filter(({role}) => (role === "control-plane" || role === "etcd") === (nodes === "control plane"));
  return sum(own, (row) => row.nodes.plan * row[of].plan);
}

type CapacityReached = ReturnType<typeof capacityReached>;

/** What comes where a plan is outgrown: another management cluster, or nothing where their number stays as it is. */
export function outgrownName(outgrown: CapacityReached, {management}: Pick<Plan, "management">): string {
  return outgrown && outgrown.takes <= management.clusters ? "Capacity exceeded" : "Next management cluster";
}

/**
 * The least number of clusters that the plan's management clusters do not carry, which is where its room ends, with how many
 * it takes from then on. `by` is the limit that money cannot buy away; none where their size alone asks for more.
 */
export function capacityReached({room, scenario, management, limits}: Plan) {
  const {next} = room;
  if (!next) return null;
  const clusters = room.clusters + 1;
  const takes = next.managementClusters;
  const by = takes > management.clusters ? undefined : limits.find(({id}) => id === next.limit);
  return {clusters, machines: scaleScenario(scenario, clusters).machines, ...(by && {by}), takes};
}

export type Lasting = ReturnType<typeof lastingOf>;

/**
 * How far a plan lasts: the most workload clusters for which it has `bought` enough, the most that its `layout` carries, and
 * what it takes `more` from the one to the other.
 */
export function lastingOf({scenario, room, ...now}: Plan, catalog: Catalog) {
  const own = hardwareOf(now);
  const at = (clusters: number) => hardwareOf(plan(scaleScenario(scenario, clusters), catalog));
  const isMore = ({vcpu, memoryGiB, hosts}: PlannedHardware) =>
    hosts && own.hosts ? hosts.plan > own.hosts.plan : vcpu.plan > own.vcpu.plan || memoryGiB.plan > own.memoryGiB.plan;
  const layout = Math.max(scenario.clusters, room.clusters);
  const last = layout > scenario.clusters ? at(layout) : own;
  const bought = isMore(last) ? bisectFirst(scenario.clusters, layout, (clusters) => isMore(at(clusters))) - 1 : layout;
  const more = (of: "nodes" | "vcpu" | "memoryGiB") => Math.max(0, last[of].plan - own[of].plan);
  return {
    bought,
    layout: room.clusters,
    more: {nodes: more("nodes"), vcpu: more("vcpu"), memoryGiB: more("memoryGiB")}
  };
}
