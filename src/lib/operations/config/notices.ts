// Produces the warnings, notes and summary that accompany the generated configuration.

import {compareVersions} from "../../catalog/versions.js";
import {factsOf, managerOf} from "../../catalog/vocabulary.js";
import {withInfeasibleText} from "../../plan/headline.js";
import {allManaged, type Plan} from "../../plan/plan.js";
import {dayText} from "../../text/dates.js";
import {formatCount, formatList, formatNumber} from "../../text/format.js";
import type {ConfigFile, ConfigValue} from "./config-file.js";
import type {ConfigContext, ConfigVersions} from "./context.js";
import {syncLimit} from "./controllers/settings.js";
import {controlPlaneProviderOf, controlPlanesOf, hasTemplates, shippedManagers} from "./providers.js";
import {chosenComponents, etcdOf, supportOf} from "./versions.js";
import {objectsOf, type TemplateParams} from "./yaml.js";

export interface ConfigNotice {
  readonly level: "warning" | "note";
  readonly code: string;
  readonly message: string;
  readonly source?: string;
}

/** Returns the notices from data/flags/objects.yaml that apply to the plan and its component versions. */
export function configNotices(context: ConfigContext): ConfigNotice[] {
  const {plan, tables} = context;
  const {scenario, management} = plan;
  const managers = shippedManagers(context);
  const {own: hasSelfManaged, without: hasHosted} = controlPlanesOf(scenario);
  const controlPlaneProvider = controlPlaneProviderOf(context);
  const {name, isUnknown} = factsOf(scenario.provider);

  return objectsOf(tables, "notices", {
    ...scenario,
    ...buildVersionParams(context),
    single: managers.flatMap(({row}) => (row.shardable ? [] : row)),
    shards: management.shards > 1 && formatNumber(management.shards),
    isUnknown,
    uncovered: !isUnknown && !managers.some(({manager}) => manager === "infrastructure") && name,
    syncLimits: managers.flatMap((controller) =>
      [syncLimit(controller, context) ?? []].flat().map((limit) => ({...controller.row, ...limit}))
    ),
    several: allManaged(plan).length > 1 && formatNumber(allManaged(plan).length),
    largest: plan.ladder.largestManagementCluster,
    hasPools: hasTemplates(context) && plan.demand.managementClusters.some(({pools}) => pools),
    hasOwn: hasSelfManaged,
    hasNoMaker: hasHosted && !controlPlaneProvider,
    makers: controlPlaneProvider ? [controlPlaneProvider] : []
  }) as ConfigNotice[];
}

function buildVersionParams({plan, tables, versions}: ConfigContext): TemplateParams {
  const {managementFrom, managementTo, laterTo, ...support} = supportOf(tables, versions.capi);
  const {kubernetes} = versions;
  const newest = laterTo ?? managementTo;
  const isManaged = plan.scenario.managedControlPlane;
  const kubeadmDefaults = etcdOf(tables, kubernetes);
  const names = {...(!isManaged && {etcd: "etcd"}), kubernetes: "Kubernetes"};

  return {
    ...versions,
    ...support,
    ended: support.ended && dayText(support.ended),
    tested: `${managementFrom} to ${newest}`,
    isUntested: compareVersions(kubernetes, managementFrom) < 0 || compareVersions(kubernetes, newest) > 0,
    pairs: plan.notices
      .filter(({code}) => code === "untested-versions")
      .map(({level, message}) => ({message, level: level === "warning" ? level : "note"})),
    otherEtcd:
      !isManaged && kubeadmDefaults?.etcd && kubeadmDefaults.etcd !== versions.etcd
        ? [{...kubeadmDefaults, chosen: versions.etcd}]
        : [],
    noted: chosenComponents.flatMap((component) =>
      tables.configVersions
        .filter(({id, note}) => id === `${component}-${versions[component]}` && note && names[component])
        .map((row) => ({...row, name: names[component]}))
    )
  };
}

export function configHeadline(files: readonly ConfigFile[], {plan, versions, catalog}: ConfigContext): string {
  const instruction = "Follow the steps in README.md.";
  return withInfeasibleText(plan, `${instruction} ${valuesSentence(files, versions, plan)}`, catalog);
}

/** Formats a summary of how many settings the files override, and which component versions they target. */
export function valuesSentence(files: readonly ConfigFile[], versions: ConfigVersions, plan: Plan): string {
  const values = distinctValues(files);
  const overridden = values.filter(({isDefault}) => !isDefault).length;
  const unchanged = values.length - overridden;
  const unchangedNote = unchanged
    ? ` Another ${formatNumber(unchanged)} ${unchanged === 1 ? "was checked and needs" : "were checked and need"} no change.`
    : "";
  return `The files override ${formatCount(overridden, "settings")}.${unchangedNote} The files target ${formatVersionList(versions, plan)}.`;
}

/** Formats the versions as a list, such as "Cluster API v1.14, CAPX v1.10, etcd v3.7 and Kubernetes v1.36". */
function formatVersionList({capi, provider, bmo, etcd, kubernetes}: ConfigVersions, {scenario}: Plan): string {
  const name = managerOf(scenario.provider)?.toUpperCase();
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

type SettingWithPath = ConfigValue & Pick<ConfigFile, "path">;

/**
 * Returns each distinct setting once, with the path of the first file that contains it. Settings of different
 * Deployments count separately.
 */
export function distinctValues(files: readonly ConfigFile[]): SettingWithPath[] {
  const known = new Map<string, SettingWithPath>();
  const seen = new Set<ConfigValue>();
  for (const {path, values} of files) {
    for (const value of values) {
      const key = [value.component, value.of, value.name, value.value, value.explain ?? value.why].join("\n");
      if (!seen.has(value) && !known.has(key)) known.set(key, {...value, path});
      seen.add(value);
    }
  }
  return [...known.values()];
}
