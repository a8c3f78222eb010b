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

/** Those of data/flags/objects.yaml that hold for a plan and its versions. */
export function configNotices(context: ConfigContext): ConfigNotice[] {
  const {plan, tables} = context;
  const {scenario, management} = plan;
  const managers = shippedManagers(context);
  const {own, without} = controlPlanesOf(scenario);
  const maker = controlPlaneProviderOf(context);
  const {name, isUnknown} = factsOf(scenario.provider);
  return objectsOf(tables, "notices", {
    ...scenario,
    ...versionPlaces(context),
    single: managers.flatMap(({row}) => (row.shardable ? [] : row)),
    shards: management.shards > 1 && formatNumber(management.shards),
    isUnknown,
    uncovered: !isUnknown && !managers.some(({manager}) => manager === "infrastructure") && name,
    syncLimits: managers.flatMap((one) =>
      [syncLimit(one, context) ?? []].flat().map((limit) => ({...one.row, ...limit}))
    ),
    several: allManaged(plan).length > 1 && formatNumber(allManaged(plan).length),
    largest: plan.ladder.largestManagementCluster,
    hasPools: hasTemplates(context) && plan.demand.managementClusters.some(({pools}) => pools),
    hasOwn: own,
    hasNoMaker: without && !maker,
    makers: maker ? [maker] : []
  }) as ConfigNotice[];
}

function versionPlaces({plan, tables, versions}: ConfigContext): TemplateParams {
  const {managementFrom, managementTo, laterTo, ...support} = supportOf(tables, versions.capi);
  const [kubernetes, newest] = [versions.kubernetes, laterTo ?? managementTo];
  const isManaged = plan.scenario.managedControlPlane;
  const ofKubeadm = etcdOf(tables, kubernetes);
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
      !isManaged && ofKubeadm?.etcd && ofKubeadm.etcd !== versions.etcd ? [{...ofKubeadm, chosen: versions.etcd}] : [],
    noted: chosenComponents.flatMap((component) =>
      tables.configVersions
        .filter(({id, note}) => id === `${component}-${versions[component]}` && note && names[component])
        .map((row) => ({...row, name: names[component]}))
    )
  };
}

export function configHeadline(files: readonly ConfigFile[], {plan, versions, catalog}: ConfigContext): string {
  const said = "Follow the steps in README.md.";
  return withInfeasibleText(plan, `${said} ${valuesSentence(files, versions, plan)}`, catalog);
}

export function valuesSentence(files: readonly ConfigFile[], versions: ConfigVersions, plan: Plan): string {
  const values = distinctValues(files);
  const set = values.filter(({isDefault}) => !isDefault).length;
  const left = values.length - set;
  const kept = left
    ? ` Another ${formatNumber(left)} ${left === 1 ? "was checked and needs" : "were checked and need"} no change.`
    : "";
  return `The files override ${formatCount(set, "settings")}.${kept} The files target ${versionsText(versions, plan)}.`;
}

/** The versions in words: "Cluster API v1.14, CAPX v1.10, etcd v3.7 and Kubernetes v1.36". */
function versionsText({capi, provider, bmo, etcd, kubernetes}: ConfigVersions, {scenario}: Plan): string {
  const name = managerOf(scenario.provider)?.toUpperCase();
  const ofProvider = name && provider ? [`${name} ${provider}`] : [];
  const operator = bmo ? [`BMO ${bmo}`] : [];
  const ofEtcd = scenario.managedControlPlane ? [] : [`etcd ${etcd}`];
  return formatList([`Cluster API ${capi}`, ...ofProvider, ...operator, ...ofEtcd, `Kubernetes ${kubernetes}`]);
}

type PlacedValue = ConfigValue & Pick<ConfigFile, "path">;

/** Scripts, patches and files of kubeadm hold the same values: each counts once, and by Deployment where it has one. */
export function distinctValues(files: readonly ConfigFile[]): PlacedValue[] {
  const known = new Map<string, PlacedValue>();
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
