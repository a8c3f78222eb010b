import {sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {dateText} from "../growth/dates.js";
import type {GrowthAhead} from "../growth/growth.js";
import {ruleRow} from "../model/rows.js";
import {say} from "../model/say.js";
import {capacityOfNodes, type HardwareCapacity, nodesNeeded} from "../plan/capacity.js";
import type {Plan} from "../plan/plan.js";
import {limitName} from "../sizing/limits.js";
import {type OwnNodes, ownNodesOf, rowOf} from "../sizing/own-nodes.js";
import {formatPercent} from "../text/format.js";

/** Whether the nodes that a scenario says one has are enough, and until when, and what to do if not. */
export function ownNodesAdvice(plan: Plan, catalog: Catalog, months?: GrowthAhead["months"]) {
  const nodes = ownNodesOf(plan.scenario);
  return nodes.length ? nodesVerdict(nodes, plan, catalog, months) : {sentence: "", needed: []};
}

/** What comes before the nodes: an etcd beyond the alarm of a quota that can rise; "" where it has room. */
export function quotaWords({limits}: Plan, catalog: Catalog): string {
  const {capacity = 0, withoutFlags: own} = limits.find(({id}) => id === "etcd-db") ?? {};
  if (own?.status !== "over" || own.capacity >= capacity) return "";
  const share = (own.utilisation * ruleRow(catalog, "quota-alarm").value) / 100;
  return `${say(catalog, "nodes/quota", {share: formatPercent(share)})} `;
}

/**
 * How many clusters of a plan's kind some nodes carry, in one management cluster.
 *
 * @param months a fleet that grows: it then says until when they are enough
 */
export function nodesVerdict(
  nodes: readonly OwnNodes[],
  plan: Plan,
  catalog: Catalog,
  months: GrowthAhead["months"] = []
) {
  const hardware = {managementClusters: 1, rows: nodes.map(rowOf)};
  const carried = capacityOfNodes(plan.scenario, hardware, "advice", catalog);
  const enough = carried.clusters >= plan.scenario.clusters;
  const until = enough ? months.find(({fleet}) => fleet.clusters > carried.clusters)?.fleet.date : undefined;
  const needed = enough ? [] : nodesNeeded(nodes, plan, catalog);
  if (carried.lack?.nodes === "others") needed.reverse(); // what is short first comes first
  const sentence = quotaWords(plan, catalog) + enoughWords(nodes, carried, plan, until, catalog);
  return {enough, clusters: carried.clusters, until, needed, sentence};
}

function enoughWords(
  own: readonly OwnNodes[],
  {clusters, lack, stoppedBy}: HardwareCapacity,
  {scenario}: Plan,
  until: string | undefined,
  catalog: Catalog
): string {
  const told = {
    nodes: sum(own, (size) => size.nodes),
    clusters,
    wanted: scenario.clusters,
    until: until && dateText(until),
    isOthers: lack?.nodes === "others",
    isCpu: lack?.of === "vcpu",
    limit: stoppedBy && limitName(stoppedBy)
  };
  const answer = say(catalog, `nodes/${clusters < scenario.clusters ? "short" : "enough"}`, told);
  const first = lack ? "lack" : stoppedBy && "limit";
  return first ? `${answer} ${say(catalog, `nodes/${first}`, told)}` : answer;
}
