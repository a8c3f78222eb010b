// Generates the backup and restore scripts for a management cluster, and their README.

import {configRuleRow, fileIn} from "../../catalog/flags.js";
import {compareVersions} from "../../catalog/versions.js";
import {ruleRow} from "../../model/catalog-lookup.js";
import {addonsOf} from "./clusters/addons.js";
import {bashList, type ConfigFile, configFile, plannedValue} from "./config-file.js";
import {
  clusterNamespaces,
  type FleetContext,
  hasStackedEtcd,
  isSmall,
  managerNamespace,
  shardNumbers
} from "./context.js";
import {shippedManagers} from "./providers.js";
import {renderTextTemplate, scriptFile} from "./yaml.js";

/** Returns whether the fleet is small enough to verify a restore manually, without the comparison script. */
const isVerifiedManually = (context: FleetContext) =>
  isSmall(context) && context.plan.scenario.clusters <= ruleRow(context.catalog, "small-fleet-clusters").value;

/** Generates the files in backup/. The script that verifies a restore is omitted by default for very small fleets. */
export function backupFiles(context: FleetContext, includeComparison = !isVerifiedManually(context)): ConfigFile[] {
  const namespaces = `(${clusterNamespaces(context).join(" ")})`;
  return [
    generateBackupReadme(context, includeComparison),
    scriptFile("backup/clusters.sh", context, {planned: {left: namespaces}}),
    scriptFile("backup/hold-managers.sh", context, {planned: {leases: bashList(listLeases(context))}}),
    ...(includeComparison ? [scriptFile("backup/compare-clusters.sh", context, {planned: {namespaces}})] : []),
    ...(context.plan.scenario.managedControlPlane ? [] : generateEtcdBackup(context))
  ];
}

/** Returns the program that restores an etcd snapshot, which is etcdctl up to v3.4. Source: etcd, disaster recovery. */
const restoreProgram = ({versions}: FleetContext) =>
  compareVersions(versions.etcd, "v3.5") < 0 ? "etcdctl" : "etcdutl";

/**
 * Generates the snapshot and restore scripts for self-managed etcd. A restore forms a new cluster from all members, and
 * bumps the revision beyond any that a client has seen.
 */
function generateEtcdBackup(context: FleetContext): ConfigFile[] {
  const {value, why, source} = configRuleRow(context, "restore-revisions");
  return [
    ...(hasStackedEtcd(context) ? [] : [scriptFile("backup/snapshot.sh", context)]),
    scriptFile("backup/restore.sh", context, {
      planned: {etcdutl: `\${ETCDUTL:-${restoreProgram(context)}}`, revisions: value},
      values: [plannedValue({name: "--bump-revision", component: "etcd", value, why, source})]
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
function listLeases(context: FleetContext): string[] {
  const shardNamespaces = shardNumbers(context).map(managerNamespace);
  const controllerLeases = shippedManagers(context).flatMap(({row}) => [
    ...(row.shardable && shardNamespaces.length ? shardNamespaces : [row.namespace]).map(
      (namespace) => `${namespace}/${row.lease}`
    ),
    ...row.otherLeases
  ]);
  const hasCharts = addonsOf(context).some(({by}) => by === "HelmChartProxy");
  return [...controllerLeases, ...(hasCharts ? [CHARTS_LEASE] : [])];
}

/**
 * Generates the restore instructions. Clusters must be compared, by the provider ID that Machines and nodes share,
 * before the controllers resume, because the control plane controller removes etcd members that have no Machine.
 * Source: Cluster API, reconcileEtcdMembers; the Cluster API book, contracts.
 */
function generateBackupReadme(context: FleetContext, includeComparison: boolean): ConfigFile {
  const params = {
    compares: includeComparison,
    hasHosts: context.versions.bmo,
    own: !context.plan.scenario.managedControlPlane,
    stacked: hasStackedEtcd(context),
    program: restoreProgram(context),
    namespaces: clusterNamespaces(context).join(", "),
    words: clusterNamespaces(context).join(" ")
  };
  return configFile({
    path: "backup/README.md",
    text: renderTextTemplate(fileIn(context.tables.scripts, "backup/README.md"), params),
    about: "What is backed up, how to restore it and how to test a restore."
  });
}
