// Generates the backup and restore scripts for a management cluster, and their README.

import {getConfigRuleRow, getBundledFile} from "../../catalog/flags.js";
import {compareVersions} from "../../catalog/versions.js";
import {getRuleRow} from "../../model/catalog-lookup.js";
import {listRequiredAddons} from "./clusters/addons.js";
import {formatBashArray, type ConfigFile, createConfigFile, createSettingWithoutDefault} from "./config-file.js";
import {
  listWorkloadClusterNamespaces,
  type FleetConfigContext,
  hasStackedEtcd,
  isSmallFleet,
  formatShardControllerNamespace,
  listShardNumbers
} from "./context.js";
import {listControllerDeployments} from "./providers.js";
import {renderTextTemplate, renderScriptFile} from "./template-renderer.js";

/** Returns whether the fleet is small enough to verify a restore manually, without the comparison script. */
const isVerifiedManually = (context: FleetConfigContext) =>
  isSmallFleet(context) && context.plan.scenario.clusters <= getRuleRow(context.catalog, "small-fleet-clusters").value;

/** Generates the files in backup/. The script that verifies a restore is omitted by default for very small fleets. */
export function generateBackupFiles(
  context: FleetConfigContext,
  includeComparison = !isVerifiedManually(context)
): ConfigFile[] {
  const namespaces = `(${listWorkloadClusterNamespaces(context).join(" ")})`;
  return [
    generateBackupReadme(context, includeComparison),
    renderScriptFile("backup/clusters.sh", context, {planned: {left: namespaces}}),
    renderScriptFile("backup/hold-managers.sh", context, {planned: {leases: formatBashArray(listLeases(context))}}),
    ...(includeComparison ? [renderScriptFile("backup/compare-clusters.sh", context, {planned: {namespaces}})] : []),
    ...(context.plan.scenario.managedControlPlane ? [] : generateEtcdBackup(context))
  ];
}

/** Returns the program that restores an etcd snapshot, which is etcdctl up to v3.4. Source: etcd, disaster recovery. */
const restoreProgram = ({versions}: FleetConfigContext) =>
  compareVersions(versions.etcd, "v3.5") < 0 ? "etcdctl" : "etcdutl";

/**
 * Generates the snapshot and restore scripts for self-managed etcd. A restore forms a new cluster from all members, and
 * bumps the revision beyond any that a client has seen.
 */
function generateEtcdBackup(context: FleetConfigContext): ConfigFile[] {
  const {value, why, source} = getConfigRuleRow(context, "restore-revisions");
  return [
    ...(hasStackedEtcd(context) ? [] : [renderScriptFile("backup/snapshot.sh", context)]),
    renderScriptFile("backup/restore.sh", context, {
      planned: {etcdutl: `\${ETCDUTL:-${restoreProgram(context)}}`, revisions: value},
      values: [createSettingWithoutDefault({name: "--bump-revision", component: "etcd", value, why, source})]
    })
  ];
}

/** The leader election lease of the Helm add-on provider. Source: cluster-api-addon-provider-helm v0.6.4, main.go. */
const CHARTS_LEASE = "caaph-system/controller-leader-election-caaph";

/**
 * Returns the controllers' leader election leases as NAMESPACE/NAME.
 *
 * Holding a lease pauses reconciliation but keeps the webhooks running, which every change to a Cluster API object
 * requires. The webhook-only instance in a sharded layout does not reconcile, so its lease is omitted. Source:
 * client-go, tools/leaderelection.
 */
function listLeases(context: FleetConfigContext): string[] {
  const shardNamespaces = listShardNumbers(context).map(formatShardControllerNamespace);
  const controllerLeases = listControllerDeployments(context).flatMap(({row}) => [
    ...(row.shardable && shardNamespaces.length ? shardNamespaces : [row.namespace]).map(
      (namespace) => `${namespace}/${row.lease}`
    ),
    ...row.otherLeases
  ]);
  const hasCharts = listRequiredAddons(context).some(({by}) => by === "HelmChartProxy");
  return [...controllerLeases, ...(hasCharts ? [CHARTS_LEASE] : [])];
}

/**
 * Generates the restore instructions. Clusters must be compared, by the provider ID that Machines and nodes share,
 * before the controllers resume, because the control plane controller removes etcd members that have no Machine.
 * Source: Cluster API, reconcileEtcdMembers; the Cluster API book, contracts.
 */
function generateBackupReadme(context: FleetConfigContext, includeComparison: boolean): ConfigFile {
  const params = {
    compares: includeComparison,
    hasHosts: context.versions.bmo,
    own: !context.plan.scenario.managedControlPlane,
    stacked: hasStackedEtcd(context),
    program: restoreProgram(context),
    namespaces: listWorkloadClusterNamespaces(context).join(", "),
    words: listWorkloadClusterNamespaces(context).join(" ")
  };
  return createConfigFile({
    path: "backup/README.md",
    text: renderTextTemplate(getBundledFile(context.tables.scripts, "backup/README.md"), params),
    about: "What is backed up, how to restore it and how to test a restore."
  });
}
