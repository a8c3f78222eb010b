// Decides the etcd quota that a management cluster will really have.

import {createValueCitingScenarioField, type ModelValue} from "../../common/engine/value.js";
import {ETCD_QUOTA_OVERRIDE_ID, findInstalledQuotaRule} from "../../inputs/scenario/platform.js";
import type {ClusterContext} from "../base/context.js";

/**
 * Returns the quota in GiB. The generated files set the largest that etcd recommends. Where they cannot, the cluster
 * keeps the quota that it has, or else the one that it is installed with. The user's override comes before either.
 */
export function getEtcdQuotaGiB({scenario, limit, rule}: ClusterContext): ModelValue {
  const installed = findInstalledQuotaRule(scenario);
  if (!installed || Object.hasOwn(scenario.overrides, ETCD_QUOTA_OVERRIDE_ID)) return limit("etcd-db");

  const existing = scenario.ownNodes.etcdQuotaGiB;
  return existing ? createValueCitingScenarioField("ownNodes", "Your etcd quota", "GiB", existing) : rule(installed);
}
