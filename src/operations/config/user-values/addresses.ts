// Defines the user's addresses that Headroom writes into manifests. These manifests are applied as they are, often from
// Git, so they cannot refer to a shell variable.

import {parseAllDocuments} from "yaml";
import {exceedsYamlItemLimit} from "../../../lib/common/text/yaml-size.js";
import {
  type ConfigAndAlertGenerationInputs,
  ETCD_METRICS_FILE_NAME,
  hasExternalEtcd,
  listManagementClusterLocations,
  type ManagementClusterLocation
} from "../context.js";
import type {MetricsBucket, RemoteEndpoint} from "../monitoring/ingestion.js";
import {formatThanosManifestPath, listMetricsBuckets, listRemoteEndpoints} from "../monitoring/ingestion.js";
import {
  ETCD_ENDPOINTS_VARIABLE,
  formatEtcdTargetsVariableName,
  formatThanosSidecarsVariableName,
  GIT_REPOSITORY_URL_VARIABLE
} from "./address-names.js";

/**
 * A variable in values.sh in which the user lists endpoints or URLs, such as the etcd endpoints. Headroom copies them
 * into the generated manifests.
 */
export interface EndpointShellVariable {
  /** The name of the shell variable in values.sh, which holds a space-separated list of addresses. */
  readonly name: string;
  readonly description: string;
  readonly example: string;
  /** Matches one valid address. */
  readonly format: RegExp;
  /** The number of addresses that the plan needs. */
  readonly count: number;
  /** The generated files that can contain the addresses. */
  readonly paths: readonly string[];
  /** Returns the addresses, including placeholders, in the text of a generated file listed in `paths`. */
  readonly extract: (text: string) => string[];
}

const HOST_AND_PORT = /^(?:[\w.+-]+|\[[\da-f:]+\]):\d+$/i;

/** Matches the example.com addresses that Headroom, in any version, writes if the user has set none. */
const PLACEHOLDER =
  /^(?:https:\/\/git\.example\.com\/fleet\.git|(?:https:\/\/)?(?:etcd-\d+|thanos-sidecar[\w-]*\.[\w-]+)\.example\.com:\d+)$/;

export const isPlaceholderAddress = (address: string): boolean => PLACEHOLDER.test(address);

/**
 * Returns the values.sh variables for the addresses that the given generated files need, such as the Git repository URL
 * and the etcd endpoints.
 */
export function listEndpointShellVariables(
  paths: readonly string[],
  context: ConfigAndAlertGenerationInputs
): EndpointShellVariable[] {
  const sites = listManagementClusterLocations(context.plan);
  const settings = [
    gitRepository,
    etcdEndpoints(context),
    ...(hasExternalEtcd(context) ? sites.map((site) => etcdTargets(site, context)) : []),
    ...listMetricsBuckets(context).flatMap((bucket) =>
      listRemoteEndpoints(bucket, context).map((endpoint) => thanosSidecars(endpoint, bucket))
    )
  ];
  return settings.filter((setting) => setting.paths.some((path) => paths.includes(path)));
}

const gitRepository: EndpointShellVariable = {
  name: GIT_REPOSITORY_URL_VARIABLE,
  description: "URL of the Git repository that Argo CD syncs this directory from",
  example: "https://github.com/acme/fleet.git",
  format: /^\S+:\S+$/,
  count: 1,
  paths: ["argo-cd.yaml", "argo-cd/application-set.yaml", "argo-cd/project.yaml"],
  extract(text) {
    const objects = parseObjects(text);
    const urls = [...findStrings(objects, "repoURL"), ...findStrings(objects, "sourceRepos")];
    return urls.filter((url) => url !== "*" && !isPlaceholderAddress(url)).slice(0, 1);
  }
};

function etcdEndpoints(context: ConfigAndAlertGenerationInputs): EndpointShellVariable {
  return {
    name: ETCD_ENDPOINTS_VARIABLE,
    description: "External etcd client URLs for kubeadm",
    example: "https://10.0.0.1:2379 https://10.0.0.2:2379 https://10.0.0.3:2379",
    format: /^https?:\/\/\S+$/,
    count: countEtcdMembers(context.plan.selectedClusterId, context),
    paths: ["kubeadm/external-etcd.yaml"],
    extract: (text) => findStrings(parseObjects(text), "endpoints")
  };
}

function etcdTargets(
  {id, path}: ManagementClusterLocation,
  context: ConfigAndAlertGenerationInputs
): EndpointShellVariable {
  return {
    name: formatEtcdTargetsVariableName(id),
    description: `Metrics addresses of the etcd members in ${id}`,
    example: "10.0.0.1:2381 10.0.0.2:2381 10.0.0.3:2381",
    format: HOST_AND_PORT,
    count: countEtcdMembers(id, context),
    paths: [`${path}/${ETCD_METRICS_FILE_NAME}`],
    extract: (text) => findStrings(parseObjects(text), "targets")
  };
}

function thanosSidecars({id, services}: RemoteEndpoint, bucket: MetricsBucket): EndpointShellVariable {
  return {
    name: formatThanosSidecarsVariableName(id),
    description: `Load balancer addresses of the thanos-sidecar-* Services in ${id}`,
    example: services.map((_, index) => `10.0.1.${index + 1}:10901`).join(" "),
    format: HOST_AND_PORT,
    count: services.length,
    paths: [formatThanosManifestPath(bucket), ...(bucket.slug ? [] : ["thanos/endpoints.yaml"])],
    extract(text) {
      const lists = findStrings(parseObjects(text), "endpoints.yaml").flatMap(parseObjects);
      const endpoints = findValues(lists, "endpoints");
      const siteEndpoints = endpoints.filter((endpoint) =>
        findStrings(endpoint, "server_name").includes(`thanos-sidecar.${id}`)
      );
      return findStrings(siteEndpoints, "address");
    }
  };
}

function countEtcdMembers(id: string, {plan}: ConfigAndAlertGenerationInputs): number {
  return plan.bill.find((line) => line.hostsEtcd && line.managementCluster === id)?.nodes.plan ?? 0;
}

const MAX_YAML_ITEMS = 50_000;

/** Parses the YAML documents. It throws on a syntax error, because an address could be missed. */
function parseObjects(text: string): unknown[] {
  if (exceedsYamlItemLimit(text, MAX_YAML_ITEMS))
    throw new Error("has a list of more than 50,000 items: correct or delete the file");
  return parseAllDocuments(text).map((document) => {
    const [error] = document.errors;
    if (error) throw new Error(`is not valid YAML at line ${error.linePos?.[0].line}: correct or delete the file`);
    return document.toJS();
  });
}

/** Returns the values of every field with this key, at any depth. Lists are flattened. */
function findValues(content: unknown, key: string): unknown[] {
  if (typeof content !== "object" || content === null) return [];
  return Object.entries(content).flatMap(([name, value]) => (name === key ? value : findValues(value, key)));
}

function findStrings(content: unknown, key: string): string[] {
  return findValues(content, key).filter((value) => typeof value === "string");
}
