// Produces the warnings, notes and summary that accompany the generated configuration.

import {formatLongDate} from "../../lib/common/text/dates.js";
import {formatCount, formatList, formatNumber} from "../../lib/common/text/format.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import {compareVersions} from "../../lib/inputs/catalog/versions.js";
import {getProviderControllerId, getProviderMetadata} from "../../lib/inputs/catalog/vocabulary.js";
import {listFleetProviders} from "../../lib/inputs/scenario/region-providers.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {checkAlertMetrics, checkDownsampling} from "../../lib/notices/metrics-history.js";
import {allowsCompactClusters} from "../../lib/notices/topology-notices.js";
import {buildVersionNotices} from "../../lib/notices/version-notices.js";
import {findManagementClusterReplicaCounts} from "./bootstrap.js";
import {findNetworkRangeOverlay, usesPrivateNetwork} from "./clusters/manifest-overlays.js";
import type {ConfigFile, ConfigSettingWithRationale} from "./config-file.js";
import {
  type ConfigGenerationInputs,
  findPlatformInstaller,
  listLargestManagementClusterBomLines,
  listManagementClusterLocations,
  type TargetComponentVersions
} from "./context.js";
import {findExceededSyncPeriodLimit} from "./controllers/settings.js";
import {listOtherFolders} from "./folder-scope.js";
import {listTiersOmittedByInstaller} from "./installer-pools.js";
import {listZoneNumbers, supportsZones} from "./node-pools.js";
import {buildPodLimitParams} from "./pod-limit.js";
import {
  detectWorkloadControlPlaneTypes,
  findHostedControlPlaneProvider,
  listCapiControllerDeployments,
  needsClusterTemplates
} from "./providers.js";
import {type ManifestTemplateParams, renderKubernetesObjectsByTemplateId} from "./template-renderer.js";
import {findKubernetesVersionRow, getClusterApiSupportWindow, VERSION_SELECTABLE_COMPONENTS} from "./versions.js";

/** A warning or note that is shown to the user together with the generated configuration. */
export interface ConfigNotice {
  readonly level: "warning" | "note";
  readonly code: string;
  readonly message: string;
  readonly source?: string;
}

/** Returns the warnings and notes about the generated configuration that apply to the plan and its versions. */
export function listConfigNotices(context: ConfigGenerationInputs): ConfigNotice[] {
  const {plan, tables} = context;
  const {scenario, management} = plan;
  const managers = listCapiControllerDeployments(context);
  const {hasMachineBased: hasSelfManaged, hasHostedOrManaged: hasHosted} = detectWorkloadControlPlaneTypes(scenario);
  const controlPlaneProvider = findHostedControlPlaneProvider(context);
  const {name, isUnknown} = getProviderMetadata(scenario.provider);
  const siteCount = listManagementClusterLocations(plan).length;

  const notices = renderKubernetesObjectsByTemplateId(tables, "notices", {
    ...scenario,
    ...buildVersionParams(context),
    ...buildTopologyParams(context),
    ...buildPodLimitParams(context),
    single: managers.flatMap(({row}) => (row.shardable ? [] : row)),
    shards: management.shards > 1 && formatNumber(management.shards),
    isUnknown,
    omittedTiers: listTiersOmittedByInstaller(context).join(", "),
    lacksZones: scenario.survive === "zone" && !supportsZones(context),
    zoneCount: listZoneNumbers(context).length,
    lacksNetworkRanges: usesPrivateNetwork(context) && !findNetworkRangeOverlay(context),
    uncovered: !isUnknown && !managers.some(({manager}) => manager === "infrastructure") && name,
    syncLimits: managers.flatMap((controller) =>
      [findExceededSyncPeriodLimit(controller, context) ?? []].flat().map((limit) => ({...controller.row, ...limit}))
    ),
    several: siteCount > 1 && formatNumber(siteCount),
    largest: plan.selectedClusterId,
    hasPools: needsClusterTemplates(context) && plan.demand.managementClusters.some(({pools}) => pools),
    hasOwn: hasSelfManaged,
    hasNoMaker: hasHosted && !controlPlaneProvider,
    makers: controlPlaneProvider ? [controlPlaneProvider] : []
  }) as ConfigNotice[];
  const metrics = [checkDownsampling(plan, context.catalog), checkAlertMetrics(plan, context.catalog)];
  return [
    ...listOtherProviderNotices(context),
    ...metrics.flatMap((notice) => (notice ? {...notice, level: "warning" as const} : [])),
    ...notices
  ];
}

/** Names the providers of a hybrid fleet that the generated files do not cover. */
function listOtherProviderNotices({plan, catalog}: ConfigGenerationInputs): ConfigNotice[] {
  const {scenario} = plan;
  const [provider, ...others] = listFleetProviders(scenario).map((id) => getProviderMetadata(id).name);
  if (!others.length) return [];
  const message = formatMessage(catalog, `hybrid-config/${scenario.hybridManagement}`, {
    ids: listManagementClusterLocations(plan).map(({id}) => id),
    provider,
    others,
    folders: listOtherFolders(plan).map(({name, id}) => `--management-cluster ${id} for ${name}`)
  });
  return [{level: scenario.hybridManagement === "hub" ? "warning" : "note", code: "other-providers", message}];
}

/** Matches the codes of notices about cluster templates and setup scripts. */
const FULL_STACK_NOTICE =
  /^(?:installer-omits-tiers|overlapping-networks|no-pool-templates|control-planes-elsewhere|provider-left-out|(?:compact|single-node)-topology)/;

/** Returns the warnings and notes for `config --only sizing`, which generates no cluster templates or setup scripts. */
export const listSizingOnlyConfigNotices = (context: ConfigGenerationInputs): ConfigNotice[] =>
  listConfigNotices(context).filter(({code}) => !FULL_STACK_NOTICE.test(code));

/**
 * Returns the conditions that select the notices about a compact management cluster (one without worker nodes): whether
 * it is planned, is created by the scripts, needs manual setup, or was requested but is unavailable.
 */
function buildTopologyParams(context: ConfigGenerationInputs): ManifestTemplateParams {
  const {scenario} = context.plan;
  const isRequested = scenario.managementTopology !== "standard";
  const isCompact =
    isRequested &&
    allowsCompactClusters(context.plan, context.catalog) &&
    listLargestManagementClusterBomLines(context).length === 1;
  const isBuilt = isCompact && findManagementClusterReplicaCounts(context) !== undefined;
  return {
    isCompact,
    isCompactBuilt: isBuilt,
    isCompactManual: isCompact && !isBuilt,
    isCompactUnavailable: isRequested && !isCompact
  };
}

function buildVersionParams(context: ConfigGenerationInputs): ManifestTemplateParams {
  const {plan, catalog, tables, versions} = context;
  const {managementFrom, managementTo, laterTo, ...support} = getClusterApiSupportWindow(tables, versions.capi);
  const {kubernetes} = versions;
  const newest = laterTo ?? managementTo;
  const isManaged = plan.scenario.managedControlPlane;
  const kubeadmDefaults = findKubernetesVersionRow(tables, kubernetes);
  const ended = support.ended && formatLongDate(support.ended);
  const isBundled = findPlatformInstaller(context) !== undefined;
  const names = {...(!isManaged && {etcd: "etcd"}), kubernetes: "Kubernetes"};

  return {
    ...versions,
    ...support,
    ended: !isBundled && ended,
    bundledEnded: isBundled && ended,
    tested: `${managementFrom} to ${newest}`,
    isUntested: compareVersions(kubernetes, managementFrom) < 0 || compareVersions(kubernetes, newest) > 0,
    pairs: buildVersionNotices(plan.scenario, catalog)
      .filter(({code}) => code === "untested-versions" || code === "contract-ends")
      .map(({level, message}) => ({message, level: level === "warning" ? level : "note"})),
    otherEtcd:
      !isManaged && kubeadmDefaults?.etcd && kubeadmDefaults.etcd !== versions.etcd
        ? [{...kubeadmDefaults, chosen: versions.etcd}]
        : [],
    noted: VERSION_SELECTABLE_COMPONENTS.flatMap((component) =>
      tables.configVersions
        .filter(({id, note}) => id === `${component}-${versions[component]}` && note && names[component])
        .map((row) => ({...row, name: names[component]}))
    )
  };
}

/** Formats a summary of how many settings the files override, and which component versions they target. */
export function formatOverriddenSettingsSummary(
  files: readonly ConfigFile[],
  versions: TargetComponentVersions,
  plan: Plan
): string {
  const values = listDistinctSettings(files);
  const overridden = values.filter(({isDefault}) => !isDefault).length;
  const unchanged = values.length - overridden;
  const unchangedNote = unchanged
    ? ` Another ${formatNumber(unchanged)} ${unchanged === 1 ? "setting keeps its default" : "settings keep their defaults"}.`
    : "";
  return `The files override ${formatCount(overridden, "settings")}.${unchangedNote} The files target ${formatVersionList(versions, plan)}.`;
}

/** Formats the versions as a list, such as "Cluster API v1.14, CAPX v1.10, etcd v3.7 and Kubernetes v1.36". */
function formatVersionList({capi, provider, bmo, etcd, kubernetes}: TargetComponentVersions, {scenario}: Plan): string {
  const name = getProviderControllerId(scenario.provider)?.toUpperCase();
  const providerVersion = name && provider ? [`${name} ${provider}`] : [];
  const operator = bmo ? [`BMO ${bmo}`] : [];
  const etcdVersion = scenario.managedControlPlane ? [] : [`etcd ${etcd}`];
  return formatList([
    `Cluster API ${capi}`,
    ...providerVersion,
    ...operator,
    ...etcdVersion,
    `Kubernetes ${kubernetes}`
  ]);
}

type SettingWithPath = ConfigSettingWithRationale & Pick<ConfigFile, "path">;

/**
 * Returns each distinct setting once, with the path of the first file that contains it. Settings of different
 * Deployments count separately.
 */
export function listDistinctSettings(files: readonly ConfigFile[]): SettingWithPath[] {
  const known = new Map<string, SettingWithPath>();
  const seen = new Set<ConfigSettingWithRationale>();
  for (const {path, values} of files) {
    for (const value of values) {
      const key = [value.component, value.of, value.name, value.value, value.explain ?? value.why].join("\n");
      if (!seen.has(value) && !known.has(key)) known.set(key, {...value, path});
      seen.add(value);
    }
  }
  return [...known.values()];
}
