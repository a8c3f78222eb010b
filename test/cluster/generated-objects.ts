// Extracts the Kubernetes objects from generated files, with sample values for their variables.

import {parseAllDocuments} from "yaml";
import type {KubernetesManifest} from "../../lab/kubernetes.js";
import type {ConfigFile} from "../../src/operations/config/config-file.js";
import {hasDefinition} from "../crds/upstream-crds.js";

/** Substitutes variables as clusterctl and envsubst would. */
export function substituteVariables(text: string): string {
  return text.replace(
    /\$\{([A-Z][A-Z0-9_]*)(?::=([^}]+))?\}/g,
    (_, name: string, defaultValue?: string) => defaultValue ?? sampleValueFor(name)
  );
}

/** Returns a sample value for a variable. A variable without a required format gets its own name in kebab case. */
export const sampleValueFor = (name: string): string => values[name] ?? name.toLowerCase().replaceAll("_", "-");

const values: Readonly<Record<string, string>> = {
  KUBERNETES_VERSION: "v1.35.0",
  CAPI_VERSION: "v1.14.0",
  PROVIDER_VERSION: "v1.10.3",
  CONTROL_PLANE_KIND: "HostedControlPlane",
  CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10",
  HCLOUD_REGION: "nbg1",
  NODE_IP_RANGE: "10.0.1.1-10.0.1.254",
  PROXMOX_IP_PREFIX: "22",
  PROXMOX_TEMPLATE_VMID: "100",
  OCI_TENANCY_ID_B64: "b2NpZDE=",
  OCI_REGION_B64: "b2NpZDE=",
  OCI_USER_ID_B64: "b2NpZDE=",
  OCI_CREDENTIALS_FINGERPRINT_B64: "b2NpZDE=",
  OCI_CREDENTIALS_KEY_B64: "b2NpZDE=",
  CPI_IMAGE_K8S_VERSION: "v1.35.0",
  IMAGE_URL: "http://10.0.0.2/image.qcow2",
  OPENSTACK_EXTERNAL_NETWORK_ID: "7c5b0cd4-4bb5-4b5c-9f2f-0c1c4f1b5c39",
  AZURE_SSH_PUBLIC_KEY_B64: "c3NoLXJzYQ==",
  OPENSTACK_CLOUD_YAML_B64: "Y2xvdWRz",
  OPENSTACK_CLOUD_CACERT_B64: "Y2VydA=="
};

/** These files are read by kubeadm, the scheduler, Kustomize or Helm, and are never sent to an API server. */
const nonManifestPaths = [
  /^kubeadm\//,
  /^scheduler\//,
  /kustomization\.yaml$/,
  /-values\.yaml$/,
  /^values\//,
  /^controllers\//,
  /^backup\/encryption/,
  /issuer-names\.yaml$/
];

export interface GeneratedObject {
  readonly path: string;
  readonly manifest: KubernetesManifest;
}

/** Returns every object in the files as it would be applied. */
export function generatedObjects(files: readonly ConfigFile[]): GeneratedObject[] {
  return files
    .filter(({path, language}) => language === "yaml" && !nonManifestPaths.some((pattern) => pattern.test(path)))
    .flatMap(({path, text}) =>
      parseAllDocuments(substituteVariables(text)).map((document) => ({
        path,
        manifest: document.toJS() as KubernetesManifest
      }))
    )
    .filter(({manifest}) => hasDefinition(manifest.kind));
}
