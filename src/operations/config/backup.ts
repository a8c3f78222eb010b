// Generates the backup and restore scripts for a management cluster, and their README.

import {getBundledScriptOrManifest, getDeploymentConfigParameterRow} from "../../lib/inputs/catalog/flags.js";
import {getModelParameterRow} from "../../lib/inputs/catalog/lookup.js";
import {compareVersions} from "../../lib/inputs/catalog/versions.js";
import {listHostedData} from "../../lib/model/plan/hosted-data.js";
import {listRequiredAddons} from "./clusters/addons.js";
import {type ConfigFile, createConfigFile, createSettingWithoutDefault, formatBashArray} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  findPlatformInstaller,
  formatShardControllerNamespace,
  hasExternalEtcd,
  hasStackedEtcd,
  isFleetTooSmallToNeedTuning,
  listBackupNamespaces,
  listManagementClusterLocations,
  listShardNumbers
} from "./context.js";
import {listCapiControllerDeployments} from "./providers.js";
import {renderScriptFile, renderTextTemplate} from "./template-renderer.js";

/** Returns whether the fleet is small enough to verify a restore manually, without backup/compare-clusters.sh. */
const isVerifiedManually = (context: ConfigAndAlertGenerationInputs) =>
  isFleetTooSmallToNeedTuning(context) &&
  context.plan.scenario.clusters <= getModelParameterRow(context.catalog, "small-fleet-clusters").value;

/** Generates the files in backup/. The script that verifies a restore is omitted by default for very small fleets. */
export function generateBackupFiles(
  context: ConfigAndAlertGenerationInputs,
  includeComparison = !isVerifiedManually(context)
): ConfigFile[] {
  const namespaces = `(${listBackupNamespaces(context).join(" ")})`;
  return [
    generateBackupReadme(context, includeComparison),
    renderScriptFile("backup/clusters.sh", context, {planned: {left: namespaces}}),
    renderScriptFile("backup/hold-managers.sh", context, {planned: {leases: formatBashArray(listLeases(context))}}),
    ...(includeComparison ? [renderScriptFile("backup/compare-clusters.sh", context, {planned: {namespaces}})] : []),
    ...(context.plan.scenario.managedControlPlane ? [] : generateEtcdBackup(context))
  ];
}

/**
 * Returns the program that restores an etcd snapshot: etcdctl up to etcd v3.4, and etcdutl from v3.5 on. Source: etcd,
 * disaster recovery.
 */
const restoreProgram = ({versions}: ConfigAndAlertGenerationInputs) =>
  compareVersions(versions.etcd, "v3.5") < 0 ? "etcdctl" : "etcdutl";

/**
 * Generates the etcd restore script, plus a snapshot script unless etcd is stacked on the control plane nodes. The
 * restore script rebuilds all members, and raises the etcd revision above any that a client has seen.
 */
function generateEtcdBackup(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const {value, why, source} = getDeploymentConfigParameterRow(context, "restore-revisions");
  const cloud = findSnapshotGrantCloud(context);
  return [
    ...(cloud ? [renderScriptFile(`backup/grant-access-${cloud}.sh`, context, {path: "backup/grant-access.sh"})] : []),
    ...(hasStackedEtcd(context) ? [] : [renderScriptFile("backup/snapshot.sh", context)]),
    renderScriptFile("backup/restore.sh", context, {
      planned: {etcdutl: `\${ETCDUTL:-${restoreProgram(context)}}`, revisions: value},
      values: [createSettingWithoutDefault({name: "--bump-revision", component: "etcd", value, why, source})]
    })
  ];
}

const SNAPSHOT_GRANT_CLOUDS = ["aws", "azure", "gcp"] as const;

/** Returns the cloud whose machine identity uploads the snapshots, or `undefined` if the upload needs an access key. */
function findSnapshotGrantCloud(context: ConfigAndAlertGenerationInputs): string | undefined {
  if (findPlatformInstaller(context)) return undefined;
  return SNAPSHOT_GRANT_CLOUDS.find((cloud) => cloud === context.plan.scenario.provider);
}

/** The leader election lease of the Helm add-on provider. Source: cluster-api-addon-provider-helm v0.6.4, main.go. */
const CHARTS_LEASE = "caaph-system/controller-leader-election-caaph";

/**
 * Returns the controllers' leader election Leases as NAMESPACE/NAME. Taking over a Lease pauses its controller but not
 * its webhooks, which are needed to change any Cluster API object.
 *
 * A sharded installation's webhook-only instance is omitted, because it reconciles nothing. Source: client-go,
 * tools/leaderelection.
 */
function listLeases(context: ConfigAndAlertGenerationInputs): string[] {
  const shardNamespaces = listShardNumbers(context).map(formatShardControllerNamespace);
  const controllerLeases = listCapiControllerDeployments(context).flatMap(({row}) => [
    ...(row.shardable && shardNamespaces.length ? shardNamespaces : [row.namespace]).map(
      (namespace) => `${namespace}/${row.lease}`
    ),
    ...row.otherLeases
  ]);
  const hasCharts = listRequiredAddons(context).some(({by}) => by === "HelmChartProxy");
  return [...controllerLeases, ...(hasCharts ? [CHARTS_LEASE] : [])];
}

/**
 * Generates the README that explains how to restore a backup.
 *
 * It tells the user to match Machines to nodes by provider ID before resuming the controllers, because the control
 * plane controller removes etcd members that have no Machine. Source: Cluster API, reconcileEtcdMembers; the Cluster
 * API book, contracts.
 */
function generateBackupReadme(context: ConfigAndAlertGenerationInputs, includeComparison: boolean): ConfigFile {
  const cloud = findSnapshotGrantCloud(context);
  const params = {
    days: getModelParameterRow(context.catalog, "backup-snapshots").value,
    ...Object.fromEntries(SNAPSHOT_GRANT_CLOUDS.map((name) => [name, name === cloud])),
    site: listManagementClusterLocations(context.plan)[0]?.id,
    usesAccessKey: !cloud,
    oci: context.plan.scenario.provider === "oci",
    compares: includeComparison,
    hasHosts: context.versions.bmo,
    isHosting: listHostedData(context.plan).length > 0,
    isKamaji: context.plan.scenario.hostedControlPlanes === "kamaji",
    own: !context.plan.scenario.managedControlPlane,
    stacked: !hasExternalEtcd(context),
    program: restoreProgram(context),
    namespaces: listBackupNamespaces(context).join(", "),
    words: listBackupNamespaces(context).join(" ")
  };
  return createConfigFile({
    path: "backup/README.md",
    text: renderTextTemplate(getBundledScriptOrManifest(context.tables.scripts, "backup/README.md"), params),
    about: "What is backed up, how to restore it and how to test a restore."
  });
}
