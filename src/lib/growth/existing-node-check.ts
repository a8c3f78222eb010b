import {sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {lacks, nodesNeeded, nodesWords} from "../plan/capacity.js";
import type {Plan} from "../plan/plan.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {type Limit, limitUsed, tightFrom} from "../sizing/base/limits.js";
import {ownNodesOf} from "../sizing/nodes/existing-nodes.js";
import {formatPercent} from "../text/format.js";
import {dateText} from "./dates.js";
import {type Room, roomNow} from "./headroom/table.js";

/** Two sets of nodes in words, without the role in which they are alike. */
export function nodesApart(a: Scenario["ownNodes"], b: Scenario["ownNodes"], texts: Pick<Catalog, "sentences">) {
  const words = (without: object) => [a, b].map((nodes) => formatMessage(texts, "nodes-of", {...nodes, ...without}));
  const [workers, controlPlanes] = [words({controlPlanes: 0}), words({workers: 0})];
  const apart = [workers, controlPlanes].filter(([one, other]) => one !== other);
  return apart.length === 1 && apart[0]?.every(Boolean) ? apart[0] : words({});
}

function ofOwnQuota({limits}: Plan) {
  const {capacity = 0, withoutFlags: own} = limits.find(({id}) => id === "etcd-db") ?? {};
  return own && own.capacity < capacity ? own : undefined;
}

/** What comes before the nodes: an etcd beyond the alarm of a quota that can rise; "" where it has room. */
export function quotaWords(plan: Plan, catalog: Catalog): string {
  const own = ofOwnQuota(plan);
  if (own?.status !== "over") return "";
  const share = (own.utilisation * ruleRow(catalog, "quota-alarm").value) / 100;
  return `${formatMessage(catalog, "nodes/quota", {share: formatPercent(share)})} `;
}

/**
 * How many clusters of a plan's kind the nodes of its scenario carry, by the rows of its room. A quota of etcd that can rise
 * is no matter of the nodes, and is told apart.
 *
 * @param room of a fleet that grows: it then says until when they are enough
 */
export function nodesVerdict(plan: Plan, catalog: Catalog, {rows}: Room = roomNow(plan.scenario, catalog)) {
  const quota = ofOwnQuota(plan) && rows.find(({id}) => id === "etcd-db");
  const first = rows.find((row) => row !== quota && row.clusters !== null);
  const [clusters, wanted] = [first?.clusters ?? fields.clusters.max, plan.scenario.clusters];
  const enough = clusters >= wanted;
  const until = (enough && first?.runsOut) || undefined;
  const nodes = sum(ownNodesOf(plan.scenario), (size) => size.nodes);
  const before = quota?.clusters ?? clusters;
  const sentence = formatMessage(catalog, `nodes/${enough ? "enough" : "short"}`, {
    ...{nodes, clusters, wanted, until: until && dateText(until), first: first?.name, isSeveral: nodes > 1},
    free: plan.scenario.headroomPercent,
    quota: before >= wanted && before < clusters && before
  });
  return {enough, clusters, until, sentence: quotaWords(plan, catalog) + sentence, room: rows};
}

/**
 * The nodes that carry a plan's fleet, and on which no limit that was measured is tight: further workers, or a control plane
 * that grows by halves of what it has.
 */
export function nodeChanges(plan: Plan, limits: readonly Limit[], catalog: Catalog) {
  const nodes = ownNodesOf(plan.scenario);
  const changes = new Map(
    nodesNeeded(nodes, plan, catalog).map(({needed, why, own}) => [own.role, {own, needed, why}])
  );
  for (const {nodes: where, of, limit: id} of lacks) {
    const limit = limits.find((one) => one.id === id && one.status !== "ok");
    const own = nodes.find(({role}) => (role === "worker") === (where === "others"));
    if (!limit || !own) continue;
    const times = limit.utilisation / tightFrom(plan.scenario, catalog);
    const [key, least] =
      own.role === "worker"
        ? (["nodes", Math.floor(Math.max(1, own.nodes - 1) * times) + 2] as const)
        : ([of, Math.ceil((own[of] * (Math.floor(2 * times) + 1)) / 2)] as const);
    const needed = changes.get(own.role)?.needed ?? own;
    const why = formatMessage(catalog, "nodes/tight", {use: limitUsed(limit), share: formatPercent(limit.utilisation)});
    if (least > needed[key]) changes.set(own.role, {own, needed: {...needed, [key]: least}, why});
  }
  return Array.from(changes.values(), ({own, needed, why}) => ({needed, what: nodesWords(own, needed, catalog), why}));
}
