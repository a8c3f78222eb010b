// Checks a running cluster's etcd quota against the one that the plan recommends.

import {formatPercent} from "../../common/text/format.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {EvaluatedCapacityLimit} from "../../model/base/limits.js";
import type {Plan} from "../../model/plan/plan.js";

/**
 * Returns etcd's usage against its current storage quota if the plan recommends a larger quota, or else `undefined`.
 */
export function findRaisableEtcdQuota({limits}: Plan): EvaluatedCapacityLimit["withoutFlags"] {
  const {capacity = 0, withoutFlags} = limits.find(({id}) => id === "etcd-db") ?? {};
  return withoutFlags && withoutFlags.capacity < capacity ? withoutFlags : undefined;
}

/**
 * Returns a warning if the etcd database is above the alarm threshold of its current storage quota and the plan
 * recommends a larger quota. Otherwise returns "". The warning ends with a space, so that it can precede other text.
 */
export function describeEtcdQuotaAlarm(plan: Plan, catalog: Catalog): string {
  const quota = findRaisableEtcdQuota(plan);
  if (quota?.status !== "over") return "";
  const share = (quota.utilisation * getModelParameterRow(catalog, "quota-alarm").value) / 100;
  return `${formatMessage(catalog, "nodes/quota", {share: formatPercent(share)})} `;
}
