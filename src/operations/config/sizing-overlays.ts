// Generates the output of `config --only sizing`: the planned sizes as overlays for a stack that already exists.

import {parseAllDocuments} from "yaml";
import {escapeMarkdown} from "../../lib/common/text/format.js";
import {getBundledScriptOrManifest} from "../../lib/inputs/catalog/flags.js";
import {prependInfeasibilityReason} from "../../lib/notices/problems.js";
import {type ConfigFile, createConfigFile} from "./config-file.js";
import {type ConfigAndAlertGenerationInputs, hasExternalEtcd, listManagementClusterLocations} from "./context.js";
import {generateApfManifest, generateExternalEtcdScripts, generateKubeadmPatches} from "./control-plane.js";
import {buildDeploymentPatchTarget, generateDeploymentPatches} from "./controllers/kustomize.js";
import {listControllersWithPlannedSettings} from "./controllers/settings.js";
import {addGeneratedFileHeader} from "./files.js";
import {formatFlagArgument, omitDefaultSettings} from "./flags.js";
import {formatManagementTable} from "./management-table.js";
import {generatePrometheusRuleManifest} from "./monitoring/alerts.js";
import {listMetricsSites} from "./monitoring/ingestion.js";
import {generateMonitoringHelmValues} from "./monitoring/kube-state-metrics.js";
import {generatePrometheusManifests} from "./monitoring/prometheus.js";
import {RECEIVE_FILE_NAME} from "./monitoring/receive.js";
import {generateThanosFiles} from "./monitoring/thanos.js";
import {
  buildPoolMachineTemplateFields,
  doesPriceBookMatchProvider,
  formatNodePoolTable,
  listFleetControllerPools,
  listNodePools
} from "./node-pools.js";
import {generateArgoCdHelmValues} from "./platform/argo-cd.js";
import {findMaxPods} from "./pod-limit.js";
import {createKustomizationFile, renderTextTemplate, toYaml} from "./template-renderer.js";

/**
 * Generates the output of `config --only sizing`: overlays that apply the planned sizes to an existing installation,
 * and their README. The overlays contain no scripts, credentials or variables.
 */
export function generateSizingOnlyConfigFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const files = [
    generateNodePoolValues(context),
    ...generateControllerComponent(context),
    ...generateControlPlaneSettings(context),
    generateApfManifest(context),
    generatePrometheusValues(context),
    ...generateArgoCdHelmValues(context),
    ...generateThanosValues(context),
    {...generatePrometheusRuleManifest(context), path: "alerts.yaml"}
  ];
  return [generateReadme(files, context), ...files.map((file) => addGeneratedFileHeader(file, context))];
}

function generateReadme(files: readonly ConfigFile[], context: ConfigAndAlertGenerationInputs): ConfigFile {
  const {plan, catalog, tables, versions} = context;
  const has = (prefix: string) => files.some(({path}) => path.startsWith(prefix));
  const introduction = `These files size the existing management cluster ${plan.selectedClusterId}, with Cluster API ${versions.capi} and Kubernetes ${versions.kubernetes}.`;
  const text = renderTextTemplate(getBundledScriptOrManifest(tables.scripts, "readme/sizing.md"), {
    name: escapeMarkdown(plan.scenario.name || "Management cluster"),
    introduction: prependInfeasibilityReason(plan, introduction, catalog),
    managementTable: formatManagementTable(context),
    nodePools: formatNodePoolTable(listNodePools(context)),
    shards: plan.management.shards > 1 && plan.management.shards,
    hasKubeadm: has("kubeadm/"),
    hasEtcd: has("values/etcd"),
    hasArgoCd: has("values/argo-cd"),
    hasThanos: has("values/thanos")
  });
  return createConfigFile({path: "README.md", text, about: "How to add each file to your existing setup."});
}

function generateNodePoolValues(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const pools = [...listNodePools(context), ...listFleetControllerPools(context)].map((pool) => {
    const {id, count, ...size} = pool;
    const machineSpec = buildPoolMachineTemplateFields(
      pool,
      doesPriceBookMatchProvider(context) ? pool.instanceType : undefined,
      context
    );
    return [
      id,
      {
        replicas: count,
        ...size,
        maxPods: pool.role === "etcd" ? undefined : findMaxPods(pool.role, context),
        machineSpec
      }
    ];
  });
  return createConfigFile({
    path: "values/node-pools.yaml",
    text: toYaml({nodePools: Object.fromEntries(pools)}),
    about:
      "One node pool per BOM line. If Cluster API manages the nodes, merge each machineSpec into spec.template.spec of the pool's machine template."
  });
}

function generateControllerComponent(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const patches = listControllersWithPlannedSettings(context).flatMap((controller) =>
    generateDeploymentPatches(controller, context).map((file) => ({
      file,
      target: buildDeploymentPatchTarget(controller)
    }))
  );
  const component = {
    apiVersion: "kustomize.config.k8s.io/v1alpha1",
    kind: "Component",
    patches: patches.map(({file, target}) => ({path: file.path.replace("controllers/", ""), target}))
  };
  const about = "A Kustomize component that tunes the Cluster API controllers.";
  return [createKustomizationFile("controllers", component, about), ...patches.map(({file}) => file)];
}

function generateControlPlaneSettings(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (context.plan.scenario.managedControlPlane) return [];
  const patches = generateKubeadmPatches(context);
  if (!hasExternalEtcd(context)) return patches;

  const values = generateExternalEtcdScripts(context).find(({path}) => path === "etcd/start-member.sh")?.values ?? [];
  const text = toYaml({args: omitDefaultSettings(values).map(formatFlagArgument)});
  return [
    ...patches,
    createConfigFile({path: "values/etcd.yaml", text, about: "Flags for each external etcd member.", values})
  ];
}

/**
 * Parses the Kubernetes objects in a generated YAML file. The sizing overlays copy their values from these objects, so
 * that they always agree with the full configuration.
 */
const readObjects = (file: ConfigFile | undefined) =>
  parseAllDocuments(file?.text ?? "").map((document) => document.toJS());

function generatePrometheusValues(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const {plan} = context;
  const index = listManagementClusterLocations(plan).findIndex(({id}) => id === plan.selectedClusterId);
  const manifest = generatePrometheusManifests(context)[index];
  const {replicas, shards, scrapeInterval, query, retention, resources, storage, affinity, tolerations} =
    readObjects(manifest)[0].spec;
  const prometheusSpec = {
    replicas,
    shards,
    scrapeInterval,
    query,
    retention,
    resources,
    storageSpec: storage,
    affinity: affinity.nodeAffinity && {nodeAffinity: affinity.nodeAffinity}, // the chart adds its own anti-affinity
    tolerations
  };
  const stateMetrics = readObjects(generateMonitoringHelmValues(context))[0]["kube-state-metrics"];
  return createConfigFile({
    path: "values/kube-prometheus-stack.yaml",
    text: toYaml({prometheus: {prometheusSpec}, "kube-state-metrics": {resources: stateMetrics.resources}}),
    about: "Prometheus and kube-state-metrics sizes for the kube-prometheus-stack chart.",
    values: manifest?.values ?? []
  });
}

function generateThanosValues(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const largest = listMetricsSites(context).find(({id}) => id === context.plan.selectedClusterId);
  // An existing installation has its own hashring, and its values are read by the key thanos-ingester.
  const workloads = generateThanosFiles({...context, omitsHostGroups: true})
    .filter(({path}) => path === "thanos.yaml" || path === `${largest?.path}/${RECEIVE_FILE_NAME}`)
    .flatMap(readObjects)
    .filter(({kind}) => kind === "Deployment" || kind === "StatefulSet");
  if (!workloads.length) return [];

  const sizes = workloads.map(({metadata, spec}) => {
    const size = spec.volumeClaimTemplates?.[0].spec.resources.requests.storage;
    const {resources} = spec.template.spec.containers[0];
    return [metadata.name, {replicas: spec.replicas, resources, persistence: size && {size}}];
  });
  const about =
    "Replicas, resources and volume sizes for each Thanos component. Key names differ between Thanos charts.";
  return [createConfigFile({path: "values/thanos.yaml", text: toYaml(Object.fromEntries(sizes)), about})];
}
