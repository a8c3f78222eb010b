import {DaemonSet} from "kubernetes-models/apps/v1/DaemonSet";
import {ClusterRole} from "kubernetes-models/rbac.authorization.k8s.io/v1/ClusterRole";
import {ClusterRoleBinding} from "kubernetes-models/rbac.authorization.k8s.io/v1/ClusterRoleBinding";
import {RoleBinding} from "kubernetes-models/rbac.authorization.k8s.io/v1/RoleBinding";
import {ServiceAccount} from "kubernetes-models/v1/ServiceAccount";
import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {addonFiles, addonsOf} from "../../../../../src/lib/operations/config/clusters/addons.js";
import {clusterTemplates, sharedFiles} from "../../../../../src/lib/operations/config/clusters/templates.js";
import {providers} from "../../../../../src/lib/scenario/fields.js";
import {clusterObjectProblem} from "../../../../cluster-object-problem.js";
import {tables} from "../../../../config-context.js";
import {everyCase, fleetContextFor, knownProviders} from "../../../../fleet-context.js";

/** What clusterctl would fill in. */
const filled = (text: string) => text.replace(/\$\{([A-Z_]+)\}/g, (_, name: string) => name.toLowerCase());
const proxiesOf = (context: ReturnType<typeof fleetContextFor>) =>
  addonFiles(context).flatMap(({text}) => parseAllDocuments(filled(text)).map((document) => document.toJS()));
/** A chart that brings the definitions of another one. */
const isDefinitions = ({spec}: {spec: {releaseName: string}}) => spec.releaseName.endsWith("-definitions");
const contextOf = (provider: (typeof providers)[number], versions = {}) =>
  fleetContextFor({clusters: 60, provider}, versions);

test("addonsOf(every provider) says what becomes of network plugin, cloud controller manager and CSI driver", () => {
  for (const provider of knownProviders)
    expect([provider, ...addonsOf(contextOf(provider)).map(({addon}) => addon)]).toEqual([
      provider,
      "cni",
      "ccm",
      "csi"
    ]);
  for (const {id, by, label, repo, chart, release, namespace, versionVariable} of tables.addons) {
    const ofChart = [repo, chart, release, namespace].map((cell) => cell !== "");
    expect([id, ...ofChart]).toEqual([id, ...ofChart.map(() => by === "HelmChartProxy")]);
    const isOurs = by === "HelmChartProxy" || by === "ClusterResourceSet";
    expect([id, label !== "", versionVariable !== ""]).toEqual([id, isOurs, isOurs]);
  }
});

test("addonFiles(every case) hold to the type of HelmChartProxy, select clusters by a label of the templates, and have values that parse", () => {
  for (const {name, context} of everyCase()) {
    const proxies = proxiesOf(context);
    const labels = clusterTemplates(context).map(
      ({text}) => parseAllDocuments(filled(text))[0]?.toJS().metadata.labels ?? {}
    );
    for (const proxy of proxies) {
      expect(clusterObjectProblem(proxy), name).toBeUndefined();
      for (const of of labels) expect(of).toMatchObject(proxy.spec.clusterSelector.matchLabels);
      if (isDefinitions(proxy)) continue;
      const values = parse(proxy.spec.valuesTemplate.replace(/\{\{.*?\}\}/g, "filled-in"));
      expect(Object.keys(values).length).toBeGreaterThan(0);
    }
    const installed = addonsOf(context).filter(({label}) => label);
    for (const of of labels) expect(Object.keys(of)).toHaveLength(installed.length);
  }
});

test("clusters/shared.yaml(gcp) brings the cloud controller manager, without which no cluster becomes available", () => {
  const objects = sharedFiles(contextOf("gcp")).flatMap(({text}) => parseAllDocuments(filled(text)));
  const [set, map] = objects.map((document) => document.toJS());
  const [cluster] = parseAllDocuments(filled(clusterTemplates(contextOf("gcp"))[0]?.text ?? ""));
  expect(cluster?.toJS().metadata.labels).toMatchObject(set.spec.clusterSelector.matchLabels);
  expect(set.spec.resources).toEqual([{kind: map.kind, name: map.metadata.name}]);
  const models = {ClusterRole, ClusterRoleBinding, DaemonSet, RoleBinding, ServiceAccount};
  const installed = parseAllDocuments(map.data["manifest.yaml"]).map((document) => document.toJS());
  expect(new Set(installed.map(({kind}) => kind))).toEqual(new Set(Object.keys(models)));
  for (const object of installed) {
    const Model = models[object.kind as keyof typeof models];
    expect(() => new Model(object).validate(), object.kind).not.toThrow();
  }
});

test("addonFiles(provider) has a chart only where it is right without secrets", () => {
  const charts = (provider: (typeof providers)[number]) =>
    proxiesOf(contextOf(provider)).map(({spec}) => spec.chartName);
  const calico = ["crd.projectcalico.org.v1", "tigera-operator"]; // from v3.32 on the operator's has no definitions
  expect(charts("nutanix")).toEqual(calico);
  expect(charts("aws")).toEqual([...calico, "aws-cloud-controller-manager", "aws-ebs-csi-driver"]);
  expect(charts("gcp")).toEqual(calico);
  expect(charts("azure")).toEqual([...calico, "cloud-provider-azure", "azuredisk-csi-driver"]);
  expect(charts("openstack")).toEqual([...calico, "openstack-cloud-controller-manager", "openstack-cinder-csi"]);
  expect(charts("vsphere")).toEqual(calico);
  expect(charts("metal3")).toEqual(calico);
  expect(charts("in-memory")).toEqual([]);
  for (const provider of providers)
    for (const {text} of addonFiles(contextOf(provider))) expect(text).not.toMatch(/kind: Secret|password|access_key/);
});

test("clusterTemplates(provider) names nodes and the external cloud provider as the provider's own templates do", () => {
  const planeOf = (provider: (typeof providers)[number], capi: string) => {
    const [file] = clusterTemplates(contextOf(provider, {capi}));
    const objects = parseAllDocuments(filled(file?.text ?? "")).map((document) => document.toJS());
    const plane = objects.find(({kind}) => kind === "KubeadmControlPlane").spec.kubeadmConfigSpec;
    const worker = objects.find(({kind}) => kind === "KubeadmConfigTemplate").spec?.template.spec;
    return {plane, worker};
  };
  const names = {
    aws: "{{ ds.meta_data.local_hostname }}",
    gcp: '{{ ds.meta_data.local_hostname.split(".")[0] }}',
    azure: '{{ ds.meta_data["local_hostname"] }}',
    openstack: "{{ local_hostname }}",
    vsphere: "{{ local_hostname }}"
  } as const;
  const more = {openstack: {"provider-id": "openstack:///'{{ instance_id }}'"}} as const;
  for (const provider of ["aws", "gcp", "azure", "openstack", "vsphere"] as const) {
    const {plane, worker} = planeOf(provider, "v1.10");
    for (const {nodeRegistration} of [plane.initConfiguration, plane.joinConfiguration, worker.joinConfiguration])
      expect(nodeRegistration).toEqual({
        name: names[provider],
        kubeletExtraArgs: {"cloud-provider": "external", ...(provider in more ? more[provider as "openstack"] : {})}
      });
    expect(plane.clusterConfiguration.controllerManager.extraArgs["cloud-provider"]).toBe("external");
  }
  const azure = planeOf("azure", "v1.14");
  expect(azure.plane.files[0].contentFrom.secret).toEqual({
    name: "cluster_name-control-plane-azure-json",
    key: "control-plane-azure.json"
  });
  expect(azure.worker.files[0].contentFrom.secret).toEqual({
    name: "cluster_name-worker-azure-json",
    key: "worker-node-azure.json"
  });
  expect(azure.plane.clusterConfiguration.etcd.local.dataDir).toBe("/var/lib/etcddisk/etcd");
});
