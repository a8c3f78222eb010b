import type {Catalog} from "../catalog/tables.js";
import {measurableFigures} from "../catalog/vocabulary.js";
import {numberOf} from "../engine/value.js";
import {nodesApart} from "../growth/existing-node-check.js";
import {formatMessage} from "../model/messages.js";
import {largestClusterDemand, type Plan, plan} from "../plan/plan.js";
import {shownValue} from "../scenario/link.js";
import {targetValue} from "../sizing/demand/targets.js";
import {toThreeDigits} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import {nodeFigures, type OwnCluster, scenarioOf} from "./health-check/cluster.js";
import {measuredAgainst} from "./health-check/compare.js";
import {plannedNodes} from "./health-check/limits.js";
import type {VerifyTables} from "./health-check/tables.js";
import {ruleOf} from "./pace.js";

/**
 * Where a running cluster is not what its plan says, a sentence each with the likely cause. Its figures are held against the
 * model for the fleet that is there, so that a fleet of another size is no cause of those.
 */
export function differences(own: OwnCluster, madeBy: Plan, catalog: Catalog, tables: VerifyTables): string[] {
  const {measured: factors = {}, ownNodes = {}, ...found} = scenarioOf(own, tables.queries, catalog);
  const told = (holds: unknown, id: string, words: MessageParams) =>
    holds ? formatMessage(tables, `differs/${id}`, words) : [];
  const {id = "", clusters = 0, machines = 0} = largestClusterDemand(madeBy) ?? {};
  const {clusters: there = 0, machines: machinesThere = Number.NaN} = found;
  const offPlan = (name: string, is: number, planned: number) => {
    const words = {is: toThreeDigits(is), planned: toThreeDigits(planned), isMore: is > planned};
    return told(Math.abs(is / planned - 1) > ruleOf(tables, "off-plan") / 100, name, words);
  };
  const fleet = [offPlan("clusters", there, clusters), offPlan("machines", machinesThere / there, machines / clusters)];
  const chosen = {...madeBy.scenario, platform: madeBy.platform?.id ?? madeBy.scenario.platform};
  const software = (["provider", "platform", "capiVersion", "providerVersion"] as const).map((key) => {
    const isOpen =
      ["auto", "newest"].includes(chosen[key]) || (key === "providerVersion" && found.provider !== chosen.provider);
    const words = found[key] && {is: shownValue(key, found), planned: shownValue(key, chosen)};
    return told(words && found[key] !== chosen[key] && !isOpen, key, {...words});
  });
  const bought = plannedNodes(madeBy, id).flatMap(({role, nodes, vcpu, memoryGiB}) => {
    const size = {nodes: numberOf(nodes.plan), vcpu: numberOf(vcpu.plan), memoryGiB: numberOf(memoryGiB.plan)};
    const isSeen = role !== "etcd" && (role !== "control-plane" || !madeBy.scenario.managedControlPlane);
    return isSeen ? ({...size, storageGB: 0, role: role === "control-plane" ? role : "worker"} as const) : [];
  });
  const [is, planned] = nodesApart(ownNodes, nodeFigures(bought, catalog), tables);
  const [quota, wanted = 0] = [ownNodes.etcdQuotaGiB, targetValue(madeBy.targets, "quota")];
  const {demand} = measuredAgainst(plan(found, catalog), [own.answers], {...tables, catalog});
  const figures = measurableFigures.flatMap((key) => {
    const row = demand.find(({id}) => tables.queries.some((query) => query.id === id && query.figure === key));
    if (!row?.measured || row.place === "inside") return [];
    const [value, low, high, factor] = [row.measured, row.modelled.low, row.modelled.high, factors[key] ?? 1].map(
      toThreeDigits
    );
    const cause = formatMessage(tables, `cause/${key}`, {isMore: row.place === "above"});
    return told(true, "figure", {label: row.label, unit: row.unit, value, low, high, factor, cause});
  });
  const all = [
    ...[...fleet, ...software],
    told(is && is !== planned, "nodes", {is, planned}),
    told(quota && quota < wanted, "quota", {is: quota, planned: wanted}),
    ...figures
  ].flat();
  return all.length ? all : [formatMessage(tables, "differs/none")];
}
