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

/** So few clusters are compared with their objects by eye. */
const areFew = (context: FleetContext) =>
  isSmall(context) && context.plan.scenario.clusters <= ruleRow(context.catalog, "small-fleet-clusters").value;

export function backupFiles(context: FleetContext, compares = !areFew(context)): ConfigFile[] {
  const namespaces = `(${clusterNamespaces(context).join(" ")})`;
  return [
    backupReadme(context, compares),
    scriptFile("backup/clusters.sh", context, {planned: {left: namespaces}}),
    scriptFile("backup/hold-managers.sh", context, {planned: {leases: bashList(leasesOf(context))}}),
    ...(compares ? [scriptFile("backup/compare-clusters.sh", context, {planned: {namespaces}})] : []),
    ...(context.plan.scenario.managedControlPlane ? [] : etcdBackup(context))
  ];
}

/** The program that restores a snapshot: etcdctl did until v3.4. Source: etcd, disaster recovery. */
const restoreProgram = ({versions}: FleetContext) =>
  compareVersions(versions.etcd, "v3.5") < 0 ? "etcdctl" : "etcdutl";

/** For an etcd that the cloud does not look after. Restored, all members form one new cluster, with revisions that no client has seen. */
function etcdBackup(context: FleetContext): ConfigFile[] {
  const {value, why, source} = configRuleRow(context, "restore-revisions");
  return [
    ...(hasStackedEtcd(context) ? [] : [scriptFile("backup/snapshot.sh", context)]),
    scriptFile("backup/restore.sh", context, {
      planned: {etcdutl: `\${ETCDUTL:-${restoreProgram(context)}}`, revisions: value},
      values: [plannedValue({name: "--bump-revision", component: "etcd", value, why, source})]
    })
  ];
}

/** Of the provider that installs charts. Source: cluster-api-addon-provider-helm v0.6.4, main.go. */
const CHARTS_LEASE = "caaph-system/controller-leader-election-caaph";

/**
 * Each lease as NAMESPACE/NAME: who holds it keeps a manager from reconciling while its webhooks go on, without which no
 * object of Cluster API can be changed. What serves the webhooks of shards reconciles nothing and needs no holding.
 * Source: client-go, tools/leaderelection.
 */
function leasesOf(context: FleetContext): string[] {
  const ofShards = shardNumbers(context).map(managerNamespace);
  const ofManagers = shippedManagers(context).flatMap(({row}) => [
    ...(row.shardable && ofShards.length ? ofShards : [row.namespace]).map((namespace) => `${namespace}/${row.lease}`),
    ...row.otherLeases
  ]);
  const hasCharts = addonsOf(context).some(({by}) => by === "HelmChartProxy");
  return [...ofManagers, ...(hasCharts ? [CHARTS_LEASE] : [])];
}

/**
 * Clusters are compared before managers work: the one for control planes removes members of etcd that have no Machine.
 * Machines and nodes bear the same provider ID. Source: Cluster API, reconcileEtcdMembers; its book, contracts.
 */
function backupReadme(context: FleetContext, compares: boolean): ConfigFile {
  const places = {
    compares,
    hasHosts: context.versions.bmo,
    own: !context.plan.scenario.managedControlPlane,
    stacked: hasStackedEtcd(context),
    program: restoreProgram(context),
    namespaces: clusterNamespaces(context).join(", "),
    words: clusterNamespaces(context).join(" ")
  };
  return configFile({
    path: "backup/README.md",
    text: renderTextTemplate(fileIn(context.tables.scripts, "backup/README.md"), places),
    about: "What is backed up, how to restore it and how to test a restore."
  });
}
