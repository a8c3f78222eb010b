// Describes what changed in a management cluster between two snapshots.

import {greatest, sum} from "d3-array";
import {checkExistingNodeCapacity, describeDifferingNodePools} from "../lib/analyses/growth/existing-node-check.js";
import {formatPercent, roundToThreeDigits} from "../lib/common/text/format.js";
import type {MessageParams} from "../lib/common/text/message-template.js";
import {formatMessage, type MessageKey} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {plan} from "../lib/model/plan/plan.js";
import {
  BYTES_PER_GIBIBYTE,
  computeNodeCountAndMeanSizeByRole,
  getEtcdQuotaBytes,
  inferScenarioFromSnapshot,
  type ManagementClusterSnapshot
} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {getMetricValueFromSnapshot} from "./observed-growth.js";

/**
 * Returns one sentence for each difference in fleet size, etcd, nodes, versions or flags between two snapshots of a
 * running management cluster.
 */
export function describeChangesBetweenSnapshots(
  before: ManagementClusterSnapshot,
  now: ManagementClusterSnapshot,
  catalog: Catalog,
  tables: HealthCheckDefinitions
): string[] {
  const compare = <T>(read: (snapshot: ManagementClusterSnapshot) => T) => ({from: read(before), to: read(now)});
  const compareMetric = (id: string) =>
    compare((snapshot) => roundToThreeDigits(getMetricValueFromSnapshot(snapshot, id, tables)));
  const describeIf = (condition: unknown, id: MessageKey<"change">, params: MessageParams) =>
    condition ? formatMessage(tables, `change/${id}`, params) : [];

  const counts = (["clusters", "machines"] as const).map((noun) => {
    const {from, to} = compareMetric(noun);
    return describeIf(to - from, noun, {to, more: Math.max(0, to - from), fewer: from - to});
  });

  const database = compareMetric("etcd-size");
  const growthRatio = ({from, to}: typeof database) => to / from - 1;
  const fleetGrowth = Math.max(
    growthRatio(compareMetric("clusters")) || 0,
    growthRatio(compareMetric("machines")) || 0
  );
  const noise = (tables.trends.find(({id}) => id === "etcd-size")?.noisePercent ?? 0) / 100;

  const added = [...now.objects].map(([type, count]) => ({type, more: count - (before.objects.get(type) ?? count)}));
  const suspects = added.filter(({type, more}) => !type.startsWith("unnamed") && more > 0);
  const objects = sum(before.objects.values());
  const type = sum(added, ({more}) => more) / objects > fleetGrowth + noise && greatest(suspects, ({more}) => more);

  const quota = compare((snapshot) => (getEtcdQuotaBytes(snapshot) ?? Number.NaN) / BYTES_PER_GIBIBYTE);
  const quotaUsage = compare((snapshot) => (snapshot.databaseBytes ?? 0) / (getEtcdQuotaBytes(snapshot) ?? Number.NaN));
  const shares = quotaUsage.from > 0 &&
    quotaUsage.to > 0 && {was: formatPercent(quotaUsage.from), is: formatPercent(quotaUsage.to)};

  const etcd = [
    describeIf(growthRatio(database) > Math.max(0, fleetGrowth) + noise, "database", {
      ...database,
      ...type,
      share: formatPercent(growthRatio(database)),
      fleet: fleetGrowth >= 0.005 && formatPercent(fleetGrowth)
    }),
    describeIf(growthRatio(database) < Math.min(0, fleetGrowth) - noise, "defragmented", {
      ...database,
      ...(!(quota.to - quota.from) && shares)
    }),
    describeIf(quota.to - quota.from, "quota", {...quota, ...shares, isRaised: quota.to > quota.from})
  ];

  const [from, to] = describeDifferingNodePools(
    computeNodeCountAndMeanSizeByRole(before.nodes, catalog),
    computeNodeCountAndMeanSizeByRole(now.nodes, catalog),
    tables
  );
  const isResized = from && to && from !== to;
  const scenario = isResized ? inferScenarioFromSnapshot(now, tables.queries, catalog) : undefined;
  const clusterCapacity = ({nodes}: ManagementClusterSnapshot) =>
    checkExistingNodeCapacity(
      plan({...scenario, ownNodes: computeNodeCountAndMeanSizeByRole(nodes, catalog)}, catalog),
      catalog
    ).clusters;
  const capacity = scenario && compare(clusterCapacity);

  const trend = ({from, to}: typeof database) => ({isSame: from === to, isMore: to > from});
  const versions = compare(({kubernetes}) => kubernetes);
  const managers = now.controllers.flatMap(({provider: name, version, flags}) => {
    const previous = before.controllers.find(({provider}) => provider === name);
    if (!previous) return [describeIf(before.controllers.length, "manager", {name, version})];
    const changedFlags = [...flags].flatMap(([flag, value]) =>
      previous.flags.get(flag) === value ? [] : `${flag}=${value}`
    );
    const removedFlags = [...previous.flags.keys()].filter((flag) => !flags.has(flag));
    return [
      describeIf(previous.version !== version, "version", {name, from: previous.version, to: version}),
      describeIf(changedFlags.length + removedFlags.length, "flags", {name, set: changedFlags, gone: removedFlags})
    ];
  });

  const sentences = [
    ...counts,
    ...etcd,
    capacity ? describeIf(true, "nodes", {from, to, was: capacity.from, is: capacity.to, ...trend(capacity)}) : [],
    describeIf(versions.from && versions.to && versions.from !== versions.to, "version", {
      name: "Kubernetes",
      ...versions
    }),
    ...managers
  ].flat();
  return sentences.length ? sentences : [formatMessage(tables, "change/none")];
}
