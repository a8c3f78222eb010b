// Generates the README that explains how to deploy the generated configuration.

import {sum} from "d3-array";
import {configRule, fileIn} from "../../catalog/flags.js";
import {factsOf} from "../../catalog/vocabulary.js";
import {withInfeasibleText} from "../../plan/headline.js";
import {upgradeSteps} from "../../rollout/upgrade-order.js";
import {platformIdOf} from "../../sizing/demand/platform.js";
import {escapeMarkdown, formatCount, formatList, upperFirst} from "../../text/format.js";
import {managementSize} from "./bootstrap.js";
import {addonsOf} from "./clusters/addons.js";
import {clusterSizes, workersOf} from "./clusters/sizes.js";
import {infrastructureOf, sizesOfOurs} from "./clusters/templates.js";
import {type ConfigFile, configFile} from "./config-file.js";
import {
  type FleetContext,
  hasOwnEtcd,
  installerOf,
  isSmall,
  managementLines,
  memberHosts,
  platformSetupOf,
  sitesOf
} from "./context.js";
import {managerCredentials, releaseOf} from "./controllers/installed.js";
import {configNotices} from "./notices.js";
import {parts} from "./parts.js";
import {controlPlaneProviderOf} from "./providers.js";
import {madeSizes} from "./setup.js";
import {etcdTargetsVariable, sidecarsVariable} from "./user-values/address-names.js";
import {namesIn, renderObjectTemplate, renderTextTemplate, type TemplateParams} from "./yaml.js";

/**
 * Generates the README for the files with these paths: the prerequisites, the deployment steps and the follow-up tasks.
 */
export function readme(paths: ReadonlySet<string>, context: FleetContext): ConfigFile {
  const {plan, versions, tables, actions = []} = context;
  const {scenario, management} = plan;
  const fleet = `${formatCount(scenario.clusters, "workload clusters")} with ${formatCount(scenario.machines, "machines")}`;
  const introduction = `These files set up ${formatCount(management.clusters, "management clusters")} for ${fleet}, using Cluster API ${versions.capi} and Kubernetes ${versions.kubernetes}.`;
  const warnings = configNotices(context).filter(({level}) => level === "warning");

  const params = {
    ...versions,
    ...buildPrerequisiteParams(paths, context),
    ...buildControlPlaneParams(paths, context),
    ...buildClusterParams(paths, context),
    ...buildSiteParams(context),
    name: escapeMarkdown(scenario.name || "Management clusters"),
    introduction: withInfeasibleText(plan, introduction, context.catalog),
    warnings: warnings.flatMap(({message}, index) => [...(index ? [">"] : []), `> ${escapeMarkdown(message)}`]),
    parts: parts.map(({name}) => name).join(", "),
    growth: actions.length ? ["## As the fleet grows", "", ...bullets(actions.map(escapeMarkdown))] : []
  };

  const text = renderTextTemplate(fileIn(tables.scripts, "readme/README.md"), params);
  return configFile({path: "README.md", text, about: "Prerequisites and the three deployment steps."});
}

const bullets = (lines: readonly string[]) => lines.map((line) => `- ${line}`);

/** Returns the template parameters for the README's prerequisites. */
function buildPrerequisiteParams(paths: ReadonlySet<string>, context: FleetContext): TemplateParams {
  const {plan, catalog, tables} = context;
  const {scenario} = plan;
  const isInstaller = installerOf(context) !== undefined;
  const provider = isInstaller ? undefined : infrastructureOf(context);
  const {tools = [], commands = []} = (provider && managerCredentials(context)) ?? {};
  const hostingProvider = scenario.priceBook === "onprem" ? scenario.provider : scenario.priceBook;

  const thanos = plan.bill.filter(({role}) => role.startsWith("thanos-"));
  const thanosTotal = (resource: "vcpu" | "memoryGiB") =>
    sum(thanos, (line) => (line.instances ?? 1) * line[resource].plan);
  const largest = (resource: "vcpu" | "memoryGiB") => Math.max(...thanos.map((line) => line[resource].plan));
  const nodes = managementLines(context).map(
    ({nodes, vcpu, memoryGiB}) =>
      `${formatCount(nodes.plan, "nodes")} (${vcpu.plan} vCPU and ${memoryGiB.plan} GiB per node)`
  );

  const templateFollowUp = paths.has("clusters/upstream/build.sh") && provider?.upstream?.later;
  const quotas = plan.notices.filter(({code}) => code === "quotas" || code === "provider-needs");

  return {
    isInstaller,
    isTuned:
      !isInstaller &&
      (paths.has("controllers/patch-controllers.sh") || plan.management.shards > 1 || provider?.afterInstall),
    isSmall: isSmall(context),
    smallFleet: configRule(context, "small-fleet"),
    nodes: formatList(nodes),
    storageDriver: tables.addons.find(({id, by}) => id === `${hostingProvider}/csi` && by !== "nothing")?.name,
    tools: formatList(
      ["kubectl", "helm", "envsubst", "clusterctl", ...tools, ...(provider?.tools ?? [])].map((tool) => `\`${tool}\``)
    ),
    ownMaker: plan.management.clusters > 1 && factsOf(scenario.provider).maker?.name,
    hasThanos: paths.has("thanos.yaml"),
    thanosNodes:
      thanos.length &&
      `${thanosTotal("vcpu")} vCPU and ${thanosTotal("memoryGiB")} GiB in total, including ${largest("vcpu")} vCPU and ${largest("memoryGiB")} GiB on a single node`,
    needs: bullets([
      ...(provider?.needs ?? []),
      ...catalog.sentences.flatMap(({id, text}) => (id === `installer/${platformIdOf(scenario)}` ? text : [])),
      ...quotas.map(({message}) => escapeMarkdown(message))
    ]),
    commands,
    later: bullets([...(provider?.later ?? []), ...(templateFollowUp ? [templateFollowUp] : [])])
  };
}

function buildControlPlaneParams(paths: ReadonlySet<string>, context: FleetContext): TemplateParams {
  const {plan, catalog, versions} = context;
  const isManaged = plan.scenario.managedControlPlane;
  const isSelfManaged = !isManaged && !installerOf(context);
  const hasEtcdSteps = hasOwnEtcd(context) && paths.has("etcd/certificates.sh");
  const members = hasEtcdSteps ? memberHosts(context, plan.ladder.largestManagementCluster) : [];
  const canBootstrap = managementSize(context) !== undefined;
  return {
    isManaged,
    canBootstrap,
    hasBootstrap: paths.has("management.sh"),
    opensMetrics: isSelfManaged,
    byKubeadm: hasEtcdSteps || (isSelfManaged && !canBootstrap),
    etcdPlace: hasOwnEtcd(context) ? "external" : "stacked",
    hasOwnEtcd: hasEtcdSteps,
    etcdLeftOut: hasOwnEtcd(context) && !hasEtcdSteps,
    members: members.map((_, index) => `etcd-${index}=https://10.0.0.${index + 1}:2380`).join(","),
    hostOperator: versions.bmo && releaseOf({component: "bmo", version: versions.bmo}, catalog)
  };
}

function buildClusterParams(paths: ReadonlySet<string>, context: FleetContext): TemplateParams {
  const {plan} = context;
  const installer = installerOf(context);
  const infrastructure = infrastructureOf(context);
  const host = "CONTROL_PLANE_ENDPOINT_HOST";
  // Kubelets wait for a cloud controller manager, which only the provider's upstream template installs.
  const needsCloudProvider = !installer && sizesOfOurs(context).length > 0;
  const cloudProvider = addonsOf(context).find(
    ({addon, by}) => needsCloudProvider && addon === "ccm" && by === "yourself"
  );
  const hosted = clusterSizes(plan).find(({controlPlaneMachines}) => controlPlaneMachines === 0);
  const controlPlaneProvider = controlPlaneProviderOf(context);
  const classes = madeSizes(context).map(({id, profile = id}) => `\`${id}\` (${escapeMarkdown(profile)})`);

  return {
    hasClusterScript: paths.has("cluster.sh"),
    addresses:
      installer?.addresses ??
      infrastructure?.addresses ??
      (namesIn(JSON.stringify(infrastructure ?? {})).includes(host) && `${host}=10.0.0.10`),
    classes: classes.length > 1 && formatList(classes),
    cloudProvider: cloudProvider?.name,
    cloudProviderNote: cloudProvider?.note,
    maker: !controlPlaneProvider?.flavor && controlPlaneProvider?.name,
    hostedWorkers: hosted && workersOf(hosted),
    isHyperShift: controlPlaneProvider?.id === "hypershift",
    isKubermatic: controlPlaneProvider?.id === "kkp",
    hyperShiftPlatform: controlPlaneProvider?.platforms[plan.scenario.provider] ?? "PLATFORM"
  };
}

function buildSiteParams(context: FleetContext): TemplateParams {
  const {plan} = context;
  const sites = sitesOf(plan);
  const firstSite = sites[0]?.id;
  const {environments, canary} = plan.management;
  const siteLabels = sites.map(({id, region}) => {
    const environment = environments?.find(({ids}) => ids.includes(id))?.name;
    return `\`${id}\` ${environment ? `for ${escapeMarkdown(environment)} ` : ""}in ${escapeMarkdown(region)}`;
  });
  const steps = upgradeSteps(plan, context.catalog);

  return {
    firstSite,
    site: sites[0]?.path,
    etcdTargetsVariable: firstSite && etcdTargetsVariable(firstSite),
    sidecarsVariables: formatList(sites.map(({id}) => `\`${sidecarsVariable(id)}\``)),
    sizedFor: (environments || canary !== undefined) && sites.length > 1 && plan.ladder.largestManagementCluster,
    hasUpgradeOrder: steps.length > 0,
    upgradeOrder: steps.map((step, index) => `${index + 1}. ${escapeMarkdown(upperFirst(step))}.`),
    sites: sites.length > 1 && !installerOf(context) && formatList(siteLabels),
    installerSites: sites.length > 1 && installerOf(context) && formatList(siteLabels),
    managedFrom: plan.management.regions.flatMap(({name, managementClusters, managedFrom}) =>
      managementClusters
        ? []
        : `Clusters in ${escapeMarkdown(name)} are managed from ${escapeMarkdown(String(managedFrom))}.`
    ),
    delivery: renderObjectTemplate(platformSetupOf(context)?.delivery?.how, {firstSite, severalSites: sites.length > 1})
  };
}
