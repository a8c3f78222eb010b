// Describes how a running management cluster differs from the baseline plan that it was deployed from.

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
 * Returns one sentence, with the likely cause, for each difference between a snapshot and its baseline plan. Resource
 * usage is compared with the model for the actual fleet, so that a change in fleet size does not count twice.
 */
export function differences(snapshot: OwnCluster, baseline: Plan, catalog: Catalog, tables: VerifyTables): string[] {
  const {measured: factors = {}, ownNodes = {}, ...detected} = scenarioOf(snapshot, tables.queries, catalog);
  const describeIf = (condition: unknown, id: string, params: MessageParams) =>
    condition ? formatMessage(tables, `differs/${id}`, params) : [];

  const {id = "", clusters = 0, machines = 0} = largestClusterDemand(baseline) ?? {};
  const {clusters: actualClusters = 0, machines: actualMachines = Number.NaN} = detected;
  const describeDeviation = (name: string, actual: number, planned: number) => {
    const params = {is: toThreeDigits(actual), planned: toThreeDigits(planned), isMore: actual > planned};
    return describeIf(Math.abs(actual / planned - 1) > ruleOf(tables, "off-plan") / 100, name, params);
  };
  const fleet = [
    describeDeviation("clusters", actualClusters, clusters),
    describeDeviation("machines", actualMachines / actualClusters, machines / clusters)
  ];

  const baselineScenario = {...baseline.scenario, platform: baseline.platform?.id ?? baseline.scenario.platform};
  const software = (["provider", "platform", "capiVersion", "providerVersion"] as const).map((key) => {
    const isUnspecified =
      ["auto", "newest"].includes(baselineScenario[key]) ||
      (key === "providerVersion" && detected.provider !== baselineScenario.provider);
    const params = detected[key] && {is: shownValue(key, detected), planned: shownValue(key, baselineScenario)};
    return describeIf(params && detected[key] !== baselineScenario[key] && !isUnspecified, key, {...params});
  });

  const baselineNodes = plannedNodes(baseline, id).flatMap(({role, nodes, vcpu, memoryGiB}) => {
    const size = {nodes: numberOf(nodes.plan), vcpu: numberOf(vcpu.plan), memoryGiB: numberOf(memoryGiB.plan)};
    const isInSnapshot = role !== "etcd" && (role !== "control-plane" || !baseline.scenario.managedControlPlane);
    return isInSnapshot ? ({...size, storageGB: 0, role: role === "control-plane" ? role : "worker"} as const) : [];
  });
  const [actual, planned] = nodesApart(ownNodes, nodeFigures(baselineNodes, catalog), tables);
  const quota = ownNodes.etcdQuotaGiB;
  const targetQuota = targetValue(baseline.targets, "quota") ?? 0;

  const {demand} = measuredAgainst(plan(detected, catalog), [snapshot.answers], {...tables, catalog});
  const figures = measurableFigures.flatMap((key) => {
    const row = demand.find(({id}) => tables.queries.some((query) => query.id === id && query.figure === key));
    if (!row?.measured || row.place === "inside") return [];
    const [value, low, high, factor] = [row.measured, row.modelled.low, row.modelled.high, factors[key] ?? 1].map(
      toThreeDigits
    );
    const cause = formatMessage(tables, `cause/${key}`, {isMore: row.place === "above"});
    return describeIf(true, "figure", {label: row.label, unit: row.unit, value, low, high, factor, cause});
  });

  const sentences = [
    ...fleet,
    ...software,
    describeIf(actual && actual !== planned, "nodes", {is: actual, planned}),
    describeIf(quota && quota < targetQuota, "quota", {is: quota, planned: targetQuota}),
    ...figures
  ].flat();
  return sentences.length ? sentences : [formatMessage(tables, "differs/none")];
}
