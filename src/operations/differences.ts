// Describes how a running management cluster differs from the baseline plan that it was deployed from.

import {describeDifferingNodePools} from "../lib/analyses/growth/existing-node-check.js";
import {toNumberBranchingOnSamples} from "../lib/common/engine/value.js";
import {roundToThreeDigits} from "../lib/common/text/format.js";
import type {MessageParams} from "../lib/common/text/message-template.js";
import {formatMessage, type MessageKey} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {metricKeysMeasurableWithoutPrometheus} from "../lib/inputs/catalog/vocabulary.js";
import {formatFieldForDisplay} from "../lib/inputs/scenario/link.js";
import {findNumericPerformanceTarget} from "../lib/model/demand/targets.js";
import type {BomPlan} from "../lib/model/plan/bom-plan.js";
import {findLargestManagementClusterDemand} from "../lib/model/plan/hardware.js";
import {plan} from "../lib/model/plan/plan.js";
import {compareMeasurementsWithPlan} from "./health-check/compare.js";
import {listPlannedNodeGroups} from "./health-check/limits.js";
import {
  computeNodeCountAndMeanSizeByRole,
  inferScenarioFromSnapshot,
  type ManagementClusterSnapshot
} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {getClusterReviewParameter} from "./observed-growth.js";

/**
 * Returns one sentence, with the probable cause, for each difference between a cluster snapshot and the plan that the
 * cluster was deployed from.
 */
export function describeDriftFromDeployedPlan(
  snapshot: ManagementClusterSnapshot,
  {today, ordered: baseline}: BomPlan,
  catalog: Catalog,
  tables: HealthCheckDefinitions
): string[] {
  // Resource usage is compared with the estimate for the actual fleet, so that a change in fleet size does not count
  // twice.
  const {
    measured: factors = {},
    ownNodes = {},
    ...detected
  } = inferScenarioFromSnapshot(snapshot, tables.queries, catalog);
  const describeIf = (condition: unknown, id: MessageKey<"differs">, params: MessageParams) =>
    condition ? formatMessage(tables, `differs/${id}`, params) : [];

  const {id = "", clusters = 0, machines = 0} = findLargestManagementClusterDemand(baseline) ?? {};
  const {clusters: actualClusters = 0, machines: actualMachines = Number.NaN} = detected;
  const describeDeviation = (name: MessageKey<"differs">, actual: number, planned: number) => {
    const params = {is: roundToThreeDigits(actual), planned: roundToThreeDigits(planned), isMore: actual > planned};
    return describeIf(
      Math.abs(actual / planned - 1) > getClusterReviewParameter(tables, "off-plan") / 100,
      name,
      params
    );
  };

  // A first order expects any fleet from the initial one to the one that it is sized for.
  const initialClusters = findLargestManagementClusterDemand(today)?.clusters ?? 0;
  const expectedClusters = Math.min(clusters, Math.max(initialClusters, actualClusters));
  const fleet = [
    describeDeviation("clusters", actualClusters, expectedClusters),
    describeDeviation("machines", actualMachines / actualClusters, machines / clusters)
  ];

  const baselineScenario = {...baseline.scenario, platform: baseline.platform?.id ?? baseline.scenario.platform};
  const software = (["provider", "platform", "capiVersion", "providerVersion"] as const).map((key) => {
    const isUnspecified =
      ["auto", "newest"].includes(baselineScenario[key]) ||
      (key === "providerVersion" && detected.provider !== baselineScenario.provider);
    const params = detected[key] && {
      is: formatFieldForDisplay(key, detected),
      planned: formatFieldForDisplay(key, baselineScenario)
    };
    return describeIf(params && detected[key] !== baselineScenario[key] && !isUnspecified, key, {...params});
  });

  const baselineNodes = listPlannedNodeGroups(baseline, id).flatMap(({role, nodes, vcpu, memoryGiB}) => {
    const size = {
      nodes: toNumberBranchingOnSamples(nodes.plan),
      vcpu: toNumberBranchingOnSamples(vcpu.plan),
      memoryGiB: toNumberBranchingOnSamples(memoryGiB.plan)
    };
    const isInSnapshot = role !== "etcd" && (role !== "control-plane" || !baseline.scenario.managedControlPlane);
    return isInSnapshot ? ({...size, storageGB: 0, role: role === "control-plane" ? role : "worker"} as const) : [];
  });
  const [actual, planned] = describeDifferingNodePools(
    ownNodes,
    computeNodeCountAndMeanSizeByRole(baselineNodes, catalog),
    tables
  );
  const quota = ownNodes.etcdQuotaGiB;
  const targetQuota = findNumericPerformanceTarget(baseline.targets, "quota") ?? 0;

  const {demand} = compareMeasurementsWithPlan(plan(detected, catalog, {minCounts: {}}), [snapshot.answers], {
    ...tables,
    catalog
  });
  const figures = metricKeysMeasurableWithoutPrometheus.flatMap((key) => {
    const row = demand.find(({id}) => tables.queries.some((query) => query.id === id && query.figure === key));
    if (!row?.measured || row.place === "inside") return [];
    const [value, low, high, factor] = [row.measured, row.modelled.low, row.modelled.high, factors[key] ?? 1].map(
      roundToThreeDigits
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
