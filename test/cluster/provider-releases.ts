// What the providers release, made of their Go modules, in a folder where the real clusterctl finds it.

import {execFileSync} from "node:child_process";
import {cpSync, mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {parse, stringify} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import {goModule} from "../crds/go-module.js";
import {crdModules, crdsOfKind} from "../crds/upstream-crds.js";
import {catalog} from "../library.js";

export const shippingProviders = [
  "vsphere",
  "aws",
  "azure",
  "gcp",
  "metal3",
  "nutanix",
  "openstack",
  "proxmox",
  "oci"
] as const;
export type ShippingProvider = (typeof shippingProviders)[number];

const [IPAM, HOST_OPERATOR] = ["ip-address-manager@v1.13.2", "baremetal-operator@v0.13.2"];
const FLUX = "github.com/fluxcd/kustomize-controller@v1.9.6";
const IN_CLUSTER = "sigs.k8s.io/cluster-api-ipam-provider-in-cluster@v1.1.0";
const ofMetal3 = (name: string) => `github.com/metal3-io/${name}`;
const modules = [
  ...Object.values(crdModules).map(([module]) => module),
  ofMetal3(IPAM),
  ofMetal3(HOST_OPERATOR),
  IN_CLUSTER,
  FLUX
];
const folderOf = (module: string) => goModule(module, modules) ?? "";
const versionOf = (module: string) => module.split("@")[1] ?? "";

export const releaseOf = (provider: ShippingProvider) => versionOf(crdModules[provider][0]);

const templateOf = (provider: ShippingProvider) =>
  join(
    folderOf(crdModules[provider][0]),
    provider === "metal3" ? "examples/clusterctl-templates/clusterctl-cluster.yaml" : "templates/cluster-template.yaml"
  );

/** What the templates have objects of, and the generated files beside them. */
export function shippedKinds(): ReadonlySet<string> {
  const texts = shippingProviders.map((provider) => readFileSync(templateOf(provider), "utf8"));
  return new Set(texts.flatMap((text) => [...text.matchAll(/^kind: (\w+)$/gm)].map(([, kind = ""]) => kind)));
}

const definitions = (...kinds: string[]) =>
  kinds
    .flatMap((kind) => crdsOfKind(kind)?.filter(({spec}) => spec.names.kind === kind) ?? [])
    .map((crd) => `---\n${JSON.stringify(crd)}\n`)
    .join("");

/** CAPM3's template is of another version than it stores, and nobody is here to convert. */
function inV1beta1(definition: string): string {
  const crd = parse(definition);
  const version = crd.spec.versions.find(({name}: {name: string}) => name === "v1beta1");
  return stringify({...crd, spec: {...crd.spec, versions: [{...version, storage: true}]}});
}

/**
 * The manifests of a project without its webhooks, which nobody serves here, and without definitions that nothing is made
 * of: an API server takes seconds for each.
 */
function components(kubectl: string, folder: string, kinds: ReadonlySet<string>): string {
  const isKept = (text: string) =>
    /^kind: CustomResourceDefinition$/m.test(text)
      ? kinds.has(/^ {4}kind: (\w+)$/m.exec(text)?.[1] ?? "")
      : !/^kind: \w+WebhookConfiguration$/m.test(text);
  return execFileSync(kubectl, ["kustomize", folder], {encoding: "utf8", maxBuffer: 2 ** 27, stdio: "pipe"})
    .split(/^---\n/m)
    .filter(isKept)
    .map((text) => (/^ {4}kind: Metal3(?:Cluster|DataTemplate|MachineTemplate)$/m.test(text) ? inV1beta1(text) : text))
    .join("---\n")
    .replace(/^ {2}conversion:\n(?: {4}.*\n)+/gm, "");
}

/** Writes the releases, and gives what clusterctl and the programs of outside/ need in their environment to find them. */
export async function writeReleases(folder: string): Promise<Readonly<Record<string, string>>> {
  const kubectl = await buildGoProgram("kubectl");
  const kinds = new Set([...shippedKinds(), "HelmChartProxy", "BareMetalHost", "Metal3RemediationTemplate"]);
  const release = (type: string, label: string, module: string, config: string, version = versionOf(module)) => {
    const at = (name: string) => join(folder, label, version, name);
    const isOfLaboratory = module === crdModules.core[0]; // which has its definitions and webhooks already
    mkdirSync(at(""), {recursive: true});
    const text = components(kubectl, join(folderOf(module), config), isOfLaboratory ? new Set() : kinds);
    writeFileSync(at("components.yaml"), text);
    cpSync(join(folderOf(module), "metadata.yaml"), at("metadata.yaml"));
    return {
      name: label.replace(/^(?:control-plane|(?!cluster)\w+)-/, ""),
      type: `${type}Provider`,
      url: at("components.yaml")
    };
  };
  const [capi] = crdModules.core;
  const patch = catalog.capiVersions.find(({id}) => id === `capi-${versionOf(capi).replace(/\.\d+$/, "")}`)?.patch;
  const providers = [
    release("Core", "cluster-api", capi, "core/config/default", patch),
    release("Bootstrap", "bootstrap-kubeadm", capi, "bootstrap/kubeadm/config/default", patch),
    release("ControlPlane", "control-plane-kubeadm", capi, "controlplane/kubeadm/config/default", patch),
    release("Addon", "addon-helm", crdModules.helm[0], "config/default"),
    release("IPAM", "ipam-metal3", ofMetal3(IPAM), "config/default"),
    release("IPAM", "ipam-in-cluster", IN_CLUSTER, "config/default"),
    ...shippingProviders.map((provider) => {
      const config = provider === "azure" ? "config/capz" : "config/default"; // which fetches Azure Service Operator
      const made = release("Infrastructure", `infrastructure-${provider}`, crdModules[provider][0], config);
      cpSync(templateOf(provider), join(made.url, "../cluster-template.yaml"));
      return made;
    })
  ];
  const certManager = {url: join(folder, "cert-manager/v1.20.0/cert-manager.yaml"), version: "v1.20.0"};
  mkdirSync(join(certManager.url, ".."), {recursive: true});
  const files = {
    "cert-manager.yaml": definitions("Certificate", "Issuer"),
    "flux.yaml": readFileSync(join(folderOf(FLUX), "config/crd/bases/kustomize.toolkit.fluxcd.io_kustomizations.yaml")),
    "prometheus-operator.yaml": definitions(
      "Prometheus",
      "Alertmanager",
      "PrometheusRule",
      "PodMonitor",
      "ServiceMonitor"
    ),
    "baremetal-operator.yaml": components(kubectl, join(folderOf(ofMetal3(HOST_OPERATOR)), "config"), kinds),
    "cluster-api/clusterctl.yaml": JSON.stringify({providers, "cert-manager": certManager})
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  cpSync(join(folder, "cert-manager.yaml"), certManager.url);
  return {RELEASES: folder, XDG_CONFIG_HOME: folder, CLUSTERCTL_DISABLE_VERSIONCHECK: "true"};
}
