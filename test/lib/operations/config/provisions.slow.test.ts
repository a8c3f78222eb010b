import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {variable} from "../../../../src/lib/operations/config/context.js";
import {alertRules} from "../../../../src/lib/operations/config/monitoring/alerts.js";
import {panelQuery} from "../../../../src/lib/operations/config/monitoring/dashboard.js";
import type {ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {everyFile, fleetContextFor} from "../../../fleet-context.js";

/*
 * What schemas accept and a cluster does not run: each of these was written otherwise once, and found on the real
 * programs or in their sources.
 */

type Fleet = Parameters<typeof fleetContextFor>;

interface Document {
  readonly kind: string;
  readonly metadata: {readonly name: string; readonly annotations?: object; readonly namespace?: string};
  // biome-ignore lint/suspicious/noExplicitAny: documents of many kinds
  readonly [field: string]: any;
}

const cache = new Map<string, ReadonlyMap<string, string>>();

/** The texts of a plan by their paths. */
function texts(...fleet: Fleet): ReadonlyMap<string, string> {
  const id = JSON.stringify(fleet);
  const found = cache.get(id) ?? new Map(everyFile(fleetContextFor(...fleet)).map(({path, text}) => [path, text]));
  cache.set(id, found);
  return found;
}

const documents = (path: string, ...fleet: Fleet): Document[] =>
  parseAllDocuments(texts(...fleet).get(path) ?? "").map((document) => document.toJS());
const TEMPLATE = "clusters/template-cluster.yaml";
const fleet = {clusters: 140, machines: 3_100} as const;

test("metal3: kubelets bear the id of their host, by which CAPM3 finds the node, and machines have a data template", () => {
  const objects = documents(TEMPLATE, {...fleet, provider: "metal3"});
  const label = "metal3.io/uuid={{ ds.meta_data.uuid }}";
  const plane = objects.find(({kind}) => kind === "KubeadmControlPlane")?.spec.kubeadmConfigSpec;
  const worker = objects.find(({kind}) => kind === "KubeadmConfigTemplate")?.spec.template.spec;
  for (const {nodeRegistration} of [plane.initConfiguration, plane.joinConfiguration, worker.joinConfiguration])
    expect(nodeRegistration.kubeletExtraArgs).toContainEqual({name: "node-labels", value: label});
  const names = objects.filter(({kind}) => kind === "Metal3DataTemplate").map(({metadata}) => metadata.name);
  for (const {spec} of objects.filter(({kind}) => kind === "Metal3MachineTemplate"))
    expect(names).toContain(spec.template.spec.dataTemplate.name);
});

test("metal3: a host has more than its hour to start before it is replaced, and is rebooted first", () => {
  const checks = documents(TEMPLATE, {...fleet, provider: "metal3"}).filter(({kind}) => kind === "MachineHealthCheck");
  expect(checks).toHaveLength(2);
  for (const {spec} of checks) {
    expect(spec.checks.nodeStartupTimeoutSeconds).toBeGreaterThan(3_600);
    expect(spec.remediation.templateRef.kind).toBe("Metal3RemediationTemplate");
  }
});

test("any provider: a group of one or two machines has one replaced, though 40 % of it are rounded down to none", () => {
  const classes = [1, 2, 3].map((workers) => ({
    name: `of ${workers}`,
    clusters: 5,
    controlPlaneMachines: 3,
    workers,
    machineDeployments: 1
  }));
  for (const capi of ["v1.10", "v1.14"]) {
    const mostOf = (body: Document | undefined) =>
      body?.maxUnhealthy ?? body?.remediation?.triggerIf.unhealthyLessThanOrEqualTo;
    const most = classes.map(({workers}) => {
      const own = documents(`clusters/template-of-${workers}.yaml`, {classes}, {capi});
      const checks = own.filter(({kind}) => kind === "MachineHealthCheck").map(({spec}) => mostOf(spec));
      const [cluster] = documents(`clusterclass/of-${workers}.yaml`, {classes}, {capi});
      const {controlPlane, workers: groups} = cluster?.spec.topology ?? {};
      const ofClass = [controlPlane, groups.machineDeployments[0]];
      return [...checks, ...ofClass.map((group) => mostOf(group.healthCheck ?? group.machineHealthCheck))];
    });
    expect(most).toEqual([
      ["40%", 1, undefined, 1],
      ["40%", 1, undefined, 1],
      ["40%", "40%", undefined, undefined]
    ]);
  }
});

test("any provider: a machine has longer to start than the provider needs for the batch that it is created in", () => {
  // the last 300 clusters come in 6 batches of 50 with 20 machines; 10 machines take a minute: 100 min, and 10 to start
  const large = {clusters: 400, machines: 8_000} as const;
  const checks = documents(TEMPLATE, large).filter(({kind}) => kind === "MachineHealthCheck");
  const [{spec}] = documents("clusterclass/cluster-class.yaml", large) as [Document];
  const ofClass = [spec.controlPlane, ...spec.workers.machineDeployments].map(({healthCheck}) => healthCheck.checks);
  const all = [...checks.map((check) => check.spec.checks), ...ofClass];
  expect(all).toHaveLength(5);
  for (const {nodeStartupTimeoutSeconds} of all) expect(nodeStartupTimeoutSeconds).toBeGreaterThanOrEqual(110 * 60);
});

test("clouds: a machine does not wait for others, unless somebody has set how many are created at once", () => {
  const startup = (set: ScenarioInput) =>
    documents(TEMPLATE, {clusters: 400, machines: 8_000, provider: "aws", ...set}).find(
      ({kind}) => kind === "MachineHealthCheck"
    )?.spec.checks.nodeStartupTimeoutSeconds;
  expect(startup({})).toBe(600);
  expect(startup({prismConcurrency: 5})).toBeGreaterThan(600);
});

test("any provider: a node that cannot be drained, or whose API server is gone, does not hold up its deletion for ever", () => {
  for (const capi of ["v1.10", "v1.14"]) {
    const objects = documents(TEMPLATE, fleet, {capi, provider: "v1.8"});
    const plane = objects.find(({kind}) => kind === "KubeadmControlPlane")?.spec.machineTemplate;
    const worker = objects.find(({kind}) => kind === "MachineDeployment")?.spec.template.spec;
    for (const machine of capi === "v1.10" ? [plane, worker] : [plane.spec.deletion, worker.deletion])
      for (const what of ["nodeDrainTimeout", "nodeVolumeDetachTimeout", "nodeDeletionTimeout"])
        expect(
          Number.parseInt(machine[capi === "v1.10" ? what : `${what}Seconds`], 10),
          `${capi} ${what}`
        ).toBeGreaterThan(0);
  }
});

test("aws: the API servers stand behind a network load balancer, as the classic one closes idle watches", () => {
  const cluster = documents(TEMPLATE, {...fleet, provider: "aws"}).find(({kind}) => kind === "AWSCluster");
  expect(cluster?.spec.controlPlaneLoadBalancer.loadBalancerType).toBe("nlb");
});

test("aws, azure: machines take images that must be named, as their makers delete the public ones", () => {
  const specs = (provider: "aws" | "azure") =>
    [TEMPLATE, "clusterclass/cluster-class.yaml"].flatMap((path) =>
      documents(path, {...fleet, provider}).map(({kind, spec}) => ({kind, spec: spec?.template?.spec ?? spec}))
    );
  const clusters = specs("aws").filter(({kind}) => /^AWSCluster(Template)?$/.test(kind));
  expect(clusters.map(({spec}) => spec.imageLookupOrg)).toEqual(Array(2).fill(variable("AWS_IMAGE_ACCOUNT")));
  const ids = specs("azure").flatMap(({kind, spec}) => (kind === "AzureMachineTemplate" ? [spec.image.id] : []));
  const ofClass = "MACHINE_IMAGE"; // until the patch of that variable of the class replaces it
  expect(ids).toEqual([...Array(2).fill(variable("AZURE_IMAGE_ID")), ofClass, ofClass]);
});

test("aws: the disk of a node holds more than the 10 GB that CAPA's own tests need for these add-ons", () => {
  const machines = documents(TEMPLATE, {...fleet, provider: "aws"}).filter(({kind}) => kind === "AWSMachineTemplate");
  expect(machines).toHaveLength(2);
  for (const {spec} of machines) expect(spec.template.spec.rootVolume.size).toBeGreaterThan(10);
});

test("aws: the cloud controller manager starts on a node that has no address yet and is not ready", () => {
  const proxy = documents("clusters/addons.yaml", {...fleet, provider: "aws"}).find(
    ({metadata}) => metadata.name === "aws-cloud-controller-manager"
  );
  const {hostNetworking, tolerations} = parse(proxy?.spec.valuesTemplate);
  expect(hostNetworking).toBe(true);
  const keys = tolerations.map(({key}: {key: string}) => key);
  for (const key of ["node.cloudprovider.kubernetes.io/uninitialized", "node.kubernetes.io/not-ready"])
    expect(keys).toContain(key);
});

test("nutanix: each machine takes the name that Prism gave it before kubeadm runs, or all are called alike", () => {
  const objects = documents(TEMPLATE, fleet);
  const plane = objects.find(({kind}) => kind === "KubeadmControlPlane")?.spec.kubeadmConfigSpec;
  const worker = objects.find(({kind}) => kind === "KubeadmConfigTemplate")?.spec.template.spec;
  for (const {preKubeadmCommands} of [plane, worker])
    expect(preKubeadmCommands).toContainEqual(expect.stringMatching(/^hostnamectl set-hostname .*ds\.meta_data/));
});

test("azure: clusters name an identity, and the control plane, where the cloud provider runs, has one and a disk for etcd", () => {
  const objects = documents(TEMPLATE, {...fleet, provider: "azure"});
  expect(objects.find(({kind}) => kind === "AzureCluster")?.spec.identityRef.kind).toBe("AzureClusterIdentity");
  const plane = objects.find(
    ({metadata, kind}) => kind === "AzureMachineTemplate" && /control-plane/.test(metadata.name)
  );
  expect(plane?.spec.template.spec).toMatchObject({
    identity: "UserAssigned",
    userAssignedIdentities: [{providerID: expect.stringContaining("userAssignedIdentities")}],
    dataDisks: [{nameSuffix: "etcddisk"}]
  });
});

test("nutanix, vsphere, openstack: the credentials of a cluster are a file of their own, which the others name", () => {
  const named = {
    nutanix: (spec: Document["spec"]) => spec.prismCentral.credentialRef.name,
    vsphere: (spec: Document["spec"]) => spec.identityRef.name,
    openstack: (spec: Document["spec"]) => spec.identityRef.name
  };
  for (const provider of ["nutanix", "vsphere", "openstack"] as const) {
    const [secret] = documents("clusters/credentials.yaml", {...fleet, provider});
    const [, cluster] = documents(TEMPLATE, {...fleet, provider});
    expect([provider, secret?.kind, secret?.metadata.name]).toEqual([
      provider,
      "Secret",
      named[provider](cluster?.spec)
    ]);
    expect(texts({...fleet, provider}).get("clusterclass/cluster.yaml")).toContain("clusters/credentials.yaml");
  }
});

test("in-memory: clusters have an annotation, without which their controller fails for ever", () => {
  const objects = documents(TEMPLATE, {...fleet, provider: "in-memory"});
  expect(objects.find(({kind}) => kind === "DevCluster")?.metadata.annotations).toBeDefined();
});

test("addons: Calico's definitions are a chart of their own, before the one that needs them", () => {
  const charts = documents("clusters/addons.yaml", fleet).map(({spec}) => spec.chartName);
  expect(charts.indexOf("crd.projectcalico.org.v1")).toBeGreaterThanOrEqual(0);
  expect(charts.indexOf("crd.projectcalico.org.v1")).toBeLessThan(charts.indexOf("tigera-operator"));
});

test("controllers: clusterctl installs them with classes allowed and keeps the inventory by which it upgrades them", () => {
  const install = texts(fleet).get("controllers/install.sh") ?? "";
  expect(install.indexOf("export CLUSTER_TOPOLOGY=")).toBeGreaterThan(0);
  expect(install.indexOf("export CLUSTER_TOPOLOGY=")).toBeLessThan(install.indexOf("init --wait-providers"));
  expect(texts(fleet).get("controllers/fetch-components.sh")).toContain("export CLUSTER_TOPOLOGY=");
  expect(texts(fleet).get("controllers/README.md")).toContain("cert-manager");
});

test("monitoring: what kubeadm starts can be scraped, and Prometheus tells an Alertmanager that exists", () => {
  const kubeadm = parse(texts(fleet).get("kubeadm/stacked-etcd.yaml") ?? "");
  expect(kubeadm.etcd.local.extraArgs).toContainEqual({name: "listen-metrics-urls", value: "http://0.0.0.0:2381"});
  for (const part of [kubeadm.scheduler, kubeadm.controllerManager])
    expect(part.extraArgs).toContainEqual({name: "bind-address", value: "0.0.0.0"});
  const monitors = documents("monitoring/component-monitors.yaml", fleet).map(({metadata}) => metadata.name);
  for (const name of ["kube-apiserver", "kubelet", "etcd", "kube-scheduler", "cert-manager", "prometheus"])
    expect(monitors).toContain(name);
  const [prometheus] = documents("regions/region-1/mc1/prometheus.yaml", fleet);
  expect(prometheus?.spec.alerting.alertmanagers).toHaveLength(1);
  expect(documents("monitoring/alertmanager.yaml", fleet).map(({kind}) => kind)).toContain("Alertmanager");
});

test("monitoring: Grafana's data sources lead to the Services of the operator, as the chart's own servers are left out", () => {
  const {grafana, prometheus, alertmanager} = parse(texts(fleet).get("monitoring/stack-values.yaml") ?? "");
  expect([prometheus, alertmanager]).toEqual([{enabled: false}, {enabled: false}]);
  expect(grafana.sidecar.datasources).toEqual({
    url: "http://prometheus-operated.monitoring.svc:9090",
    defaultDatasourceScrapeInterval: "30s",
    alertmanager: {url: "http://alertmanager-operated.monitoring.svc:9093"}
  });
});

test("monitoring: Grafana has the dashboard of the plan, and none that asks for series of rules that are turned off", () => {
  const {grafana, defaultRules} = parse(texts(fleet).get("monitoring/stack-values.yaml") ?? "");
  expect([defaultRules.create, grafana.defaultDashboardsEnabled]).toEqual([false, false]);
  const {configMapGenerator} = parse(texts(fleet).get("monitoring/kustomization.yaml") ?? "");
  // the label and its value that the chart has Grafana's sidecar look for, at 88.5.3
  expect(configMapGenerator).toMatchObject([{files: ["dashboard.json"], options: {labels: {grafana_dashboard: "1"}}}]);
});

test("monitoring: whatever keeps data on a volume may write there, though its image does not run as root", () => {
  const specs = ["regions/region-1/mc1/prometheus.yaml", "thanos/store.yaml", "thanos/compact.yaml"].map(
    (path) => documents(path, {clusters: 300, centraliseMetrics: true})[0]?.spec
  );
  for (const spec of specs) expect((spec.template?.spec ?? spec).securityContext.fsGroup).toBeGreaterThan(0);
});

test("monitoring: each metric that an alert or a panel asks for has a monitor, and each job that an alert names", () => {
  const context = fleetContextFor(fleet);
  const paths = [...texts(fleet).keys()].filter((path) => /^monitoring\/.*monitors?\.yaml$/.test(path));
  const monitors = paths.flatMap((path) => documents(path, fleet));
  const names = monitors.map(({metadata}) => metadata.name);
  const exprs = [
    ...alertRules(context).map(({expr}) => expr),
    ...context.tables.panels.map((panel) => panelQuery(panel, context))
  ];
  const prefixes = new Set(exprs.flatMap(metricsIn).map((metric) => metric.slice(0, metric.indexOf("_"))));
  expect(prefixes.size).toBeGreaterThan(8);
  for (const prefix of prefixes) expect(names, prefix).toContain(servedBy[prefix]);
  const jobs = exprs.flatMap((expr) => [...expr.matchAll(/\bjob="([\w-]+)"/g)].map(([, job]) => job));
  expect(jobs).toContain("apiserver");
  const given = monitors.map(({spec}) => spec.selector.matchLabels?.[spec.jobLabel]);
  for (const job of jobs) expect(given).toContain(job);
});

/** What is left of a query without matchers, groupings and functions. */
const metricsIn = (expr: string) =>
  expr.replace(/\{[^}]*\}|\b(?:by|on) \([^)]*\)/g, "").match(/\b[a-z]+_\w+\b(?!\()/g) ?? [];

/** Who serves metrics, by how their names begin. */
const servedBy: Readonly<Record<string, string>> = {
  etcd: "etcd",
  apiserver: "kube-apiserver",
  scheduler: "kube-scheduler",
  container: "kubelet",
  certmanager: "cert-manager",
  prometheus: "prometheus",
  capi: "kube-state-metrics",
  kube: "kube-state-metrics",
  controller: "cluster-api-managers",
  leader: "cluster-api-managers",
  workqueue: "cluster-api-managers"
};

test("managed control planes: nothing is generated for what the cloud runs, and nothing waits for its metrics", () => {
  const [own, managed] = [false, true].map((managedControlPlane) =>
    texts({...fleet, provider: "aws", managedControlPlane})
  );
  const left = [...(own?.keys() ?? [])].filter((path) => !managed?.has(path));
  expect(left.sort()).toEqual([
    "backup/encryption.yaml",
    "backup/restore.sh",
    "backup/snapshot.sh",
    "clusters/upstream/management-cluster/health-checks.yaml",
    "clusters/upstream/management-cluster/kustomization.yaml",
    "etcd/certificates.sh",
    "etcd/install-member.sh",
    "etcd/maintain.sh",
    "etcd/start-member.sh",
    "kubeadm/external-etcd.yaml",
    "kubeadm/patches/etcd0+json.yaml",
    "kubeadm/patches/kube-apiserver0+json.yaml",
    "kubeadm/patches/kube-controller-manager0+json.yaml",
    "kubeadm/patches/kube-scheduler0+json.yaml",
    "kubeadm/stacked-etcd.yaml",
    "management.sh",
    "scheduler/kube-scheduler-config.yaml"
  ]);
  for (const path of ["prometheus-rule.yaml", "component-monitors.yaml", "dashboard.json"]) {
    const metric = /\b(?:etcd|scheduler)_|name: (?:etcd|kube-scheduler|kube-controller-manager),/;
    expect(own?.get(`monitoring/${path}`), path).toMatch(metric);
    expect(managed?.get(`monitoring/${path}`), path).not.toMatch(metric);
  }
  const readme = managed?.get("README.md") ?? "";
  expect(readme).toContain("with a managed control plane");
  for (const text of [readme, managed?.get("backup/README.md")])
    expect(text).not.toMatch(/kubeadm[ /]|snapshot\.sh|etcdutl|encryption\.yaml/);
});

test("addons: Calico does not come back to a node that is drained, starts on a new one, and fits Azure's packets", () => {
  const valuesOf = (provider: "aws" | "azure", chart: string) =>
    parse(
      documents("clusters/addons.yaml", {...fleet, provider}).find(({spec}) => spec.chartName === chart)?.spec
        .valuesTemplate
    );
  const {installation, tolerations} = valuesOf("azure", "tigera-operator");
  for (const list of [tolerations, installation.typhaDeployment.spec.template.spec.tolerations]) {
    const tolerates = (taint: string) =>
      list.some(({key = taint, effect = "NoSchedule"}) => key === taint && effect === "NoSchedule");
    const taints = [
      "kubernetes.io/unschedulable",
      "kubernetes.io/not-ready",
      "cloudprovider.kubernetes.io/uninitialized"
    ];
    expect(taints.map((taint) => tolerates(`node.${taint}`))).toEqual([false, true, true]);
  }
  expect(installation.calicoNetwork.mtu).toBe(1_350); // CAPZ v1.26.0, calico.yaml
  expect(valuesOf("aws", "tigera-operator").installation.calicoNetwork.mtu).toBeUndefined();
  expect(valuesOf("aws", "aws-ebs-csi-driver").defaultStorageClass).toEqual({enabled: true});
});

test("monitoring: a Prometheus is limited to less than its node has", () => {
  const central = {clusters: 300, provider: "metal3", centraliseMetrics: true} as const;
  const {bill, demand} = fleetContextFor(central).plan;
  const nodeMiB = 1_024 * (bill.find(({role}) => role === "observability")?.memoryGiB.plan ?? 0);
  expect(demand.managementClusters[0]?.prometheusMemoryGB.high).toBeGreaterThan(nodeMiB / 953);
  const {requests, limits} = documents("regions/region-1/mc1/prometheus.yaml", central)[0]?.spec.resources ?? {};
  expect(Number.parseInt(limits.memory, 10)).toBeLessThan(nodeMiB);
  expect(Number.parseInt(limits.memory, 10)).toBeGreaterThan(Number.parseInt(requests.memory, 10));
});

test("monitoring: the key that every workload cluster gets is of no authority that the sidecars of Thanos trust", () => {
  const central = {clusters: 300, provider: "metal3", centraliseMetrics: true} as const;
  const objects = ["monitoring/remote-write.yaml", "thanos.yaml", "regions/region-1/mc1/thanos-sidecar.yaml"].flatMap(
    (path) => documents(path, central)
  );
  const specOf = (kind: string, name: string) =>
    objects.find((one) => one.kind === kind && one.metadata.name === name)?.spec;
  const ofClusters = /issuerRef: \{kind: Issuer, name: ([\w-]+)/.exec(texts(central).get("metrics.sh") ?? "")?.[1];
  const issuers = ["remote-write", "thanos-query", "thanos-sidecar"].map(
    (name) => specOf("Certificate", name).issuerRef.name
  );
  const authorities = [ofClusters, ...issuers].map((name) => specOf("Issuer", name).ca.secretName);
  const [writers, , readers] = authorities;
  expect(authorities).toEqual([writers, writers, readers, readers]);
  expect(writers).not.toBe(readers);
  const made = [...(texts(central).get("metrics.sh") ?? "").matchAll(/^authority (\w+) (\S+)$/gm)];
  expect(made.map(([, , secret]) => secret)).toEqual([readers, writers]);
  expect(new Set(made.map(([, file]) => file)).size).toBe(2);
});

test("NKP gets the alerts that its Prometheus can answer, under the labels by which it finds them", () => {
  const objects = documents("management/objects.yaml", fleet).filter(({apiVersion}) => apiVersion.includes("coreos"));
  for (const {metadata} of objects)
    expect(metadata).toMatchObject({labels: {"prometheus.kommander.d2iq.io/select": "true"}});
  const rules = JSON.stringify(objects.find(({kind}) => kind === "PrometheusRule"));
  expect(rules).toContain("etcd_server_has_leader");
  expect(rules).not.toMatch(/capi_cluster_|capi_machine|scheduler_pending/);
});
