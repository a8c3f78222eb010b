import {PodMonitor} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PodMonitor";
import {ServiceMonitor} from "@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/ServiceMonitor";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {providers} from "../../../../src/lib/inputs/scenario/fields.js";
import {
  generateControllerMonitors,
  generatePrometheusManifests
} from "../../../../src/operations/config/monitoring/prometheus.js";
import {renderManifestFile} from "../../../../src/operations/config/template-renderer.js";
import {everyCase, everyFile, fleetContextFor} from "../../../support/fleet-context.js";

/** Returns a plan's file contents by path, and the kind and name of each component monitor. */
function generateFiles(scenario: Parameters<typeof fleetContextFor>[0]) {
  const files = new Map(everyFile(fleetContextFor(scenario)).map(({path, text}) => [path, text]));
  const kinds = parseAllDocuments(files.get("monitoring/component-monitors.yaml") ?? "")
    .map((document) => document.toJS())
    .map(({kind, metadata}) => `${kind}/${metadata.name}`);
  return {files, kinds};
}

describe("Prometheus scrape configuration", () => {
  test("scrapes every external etcd member on its metrics port", () => {
    const {files, kinds} = generateFiles({clusters: 900, basis: "guide", platform: "cluster-api"});
    expect(kinds).not.toContain("PodMonitor/etcd"); // External etcd has no pods.
    expect(kinds).toContain("PodMonitor/kube-scheduler");
    expect(files.get("etcd/start-member.sh")).toContain('--listen-metrics-urls="http://$address:2381"');
    const {endpoints} = parse(files.get("kubeadm/external-etcd.yaml") ?? "").etcd.external;
    for (const site of ["regions/region-1/mc1", "regions/region-1/mc2"]) {
      const {metadata, spec} = parse(files.get(`${site}/etcd-metrics.yaml`) ?? "");
      expect(parse(files.get(`${site}/kustomization.yaml`) ?? "").resources).toContain("etcd-metrics.yaml");
      const [{targets, labels}] = spec.staticConfigs;
      expect(labels).toEqual({job: "etcd"});
      expect(targets).toHaveLength(5); // The guide specifies five members.
      const prometheus = parse(files.get(`${site}/prometheus.yaml`) ?? "");
      expect(metadata.labels).toMatchObject(prometheus.spec.scrapeConfigSelector.matchLabels);
      expect(metadata.namespace).toBe(prometheus.metadata.namespace);
      expect(targets.map((target: string) => `https://${target.replace("2381", "2379")}`)).toEqual(endpoints);
    }
    expect(files.get("README.md")).toContain("`regions/region-1/mc1/etcd-metrics.yaml`");
  });

  test("passes the operator's monitor schemas for every plan", () => {
    const objects = [...everyCase()].flatMap(({context}) =>
      generateControllerMonitors(context).flatMap(({text}) =>
        parseAllDocuments(text).map((document) => document.toJS())
      )
    );
    for (const Monitor of [PodMonitor, ServiceMonitor]) {
      const monitors = objects.filter(({kind}) => kind === Monitor.kind);
      expect(monitors.length, Monitor.kind).toBeGreaterThan(0);
      for (const monitor of monitors) new Monitor(monitor).validate();
    }
  });

  test("uses a PodMonitor from Cluster API v1.6 on, and a ServiceMonitor for CAPX", () => {
    const paths = (scenario: Parameters<typeof fleetContextFor>[0], versions = {}) =>
      generateControllerMonitors(fleetContextFor({clusters: 60, ...scenario}, versions)).map(
        ({path}) => path.split("/")[1]
      );
    expect(paths({})).toEqual(["token.yaml", "pod-monitor.yaml", "service-monitor.yaml"]);
    expect(paths({}, {capi: "v1.5"})).toEqual(["token.yaml", "service-monitor.yaml"]);
    expect(paths({provider: "metal3"}, {provider: "v1.5", capi: "v1.5"})).toEqual([
      "token.yaml",
      "service-monitor.yaml"
    ]);
  });

  test("uses the metrics port and authentication of each provider version", () => {
    const monitor = (provider: (typeof providers)[number], versions: object, file: string) => {
      const files = generateControllerMonitors(fleetContextFor({clusters: 60, provider}, versions));
      const text = files.find(({path}) => path === `monitoring/${file}`)?.text;
      return text === undefined ? undefined : parse(text).spec;
    };
    const labels = (spec: {selector: {matchExpressions: [{values: string[]}]}}) =>
      spec.selector.matchExpressions[0].values;
    for (const [provider, namespace, label] of [
      ["aws", "capa-system", "capa-controller-manager"],
      ["gcp", "capg-system", "capg-controller-manager"],
      ["azure", "capz-system", "capz-controller-manager"],
      ["in-memory", "capd-system", "controller-manager"]
    ] as const) {
      const spec = monitor(provider, {}, "pod-monitor.yaml");
      expect(spec.namespaceSelector.matchNames).toContain(namespace);
      expect(labels(spec)).toContain(label);
      expect(spec.podMetricsEndpoints[0]).toMatchObject({
        port: "metrics",
        authorization: {credentials: {key: "token"}}
      });
    }
    const unauthenticated = monitor("aws", {provider: "v2.3"}, "capa-pod-monitor.yaml").podMetricsEndpoints[0];
    expect(unauthenticated).toMatchObject({port: "healthz", scheme: "http", relabelings: [{replacement: "$1:8080"}]});
    expect(unauthenticated).not.toHaveProperty("authorization");
    expect(monitor("gcp", {provider: "v1.5"}, "pod-monitor.yaml").namespaceSelector.matchNames).not.toContain(
      "capg-system"
    );
    expect(monitor("azure", {provider: "v1.12"}, "pod-monitor.yaml").namespaceSelector.matchNames).not.toContain(
      "capz-system"
    );
    for (const provider of ["v1.4", "v1.13"])
      expect(monitor("metal3", {provider}, "service-monitor.yaml")).toMatchObject({
        namespaceSelector: {matchNames: ["baremetal-operator-system"]},
        endpoints: [{port: "https", scheme: "https"}]
      });
  });

  test("authenticates monitors with a service account token from their namespace", () => {
    const files = generateControllerMonitors(fleetContextFor({clusters: 60}));
    const documents = files.flatMap(({text}) => parseAllDocuments(text).map((document) => document.toJS()));
    const findByKind = (kind: string) => documents.find((document) => document.kind === kind);
    const [account, secret, role, binding] = ["ServiceAccount", "Secret", "ClusterRole", "ClusterRoleBinding"].map(
      findByKind
    );
    expect(secret.type).toBe("kubernetes.io/service-account-token");
    expect(secret.metadata.annotations).toEqual({"kubernetes.io/service-account.name": account.metadata.name});
    expect(binding.roleRef).toEqual({
      apiGroup: "rbac.authorization.k8s.io",
      kind: "ClusterRole",
      name: role.metadata.name
    });
    expect(binding.subjects).toEqual([{kind: "ServiceAccount", ...account.metadata}]);
    const monitors = documents.filter(({kind}) => kind.endsWith("Monitor"));
    expect(monitors.map(({kind}) => kind)).toEqual(["PodMonitor", "ServiceMonitor"]);
    for (const {metadata, spec} of monitors) {
      expect(metadata.namespace).toBe(secret.metadata.namespace);
      for (const {scheme, authorization} of spec.podMetricsEndpoints ?? spec.endpoints)
        expect([scheme, authorization]).toEqual(["https", {credentials: {name: secret.metadata.name, key: "token"}}]);
    }
  });

  test("grants Prometheus service discovery access, but no access to Secrets", () => {
    const {text} = renderManifestFile("monitoring/prometheus-access.yaml", fleetContextFor({}));
    const [account, role, binding] = parseAllDocuments(text).map((document) => document.toJS());
    expect(binding.subjects).toEqual([{kind: "ServiceAccount", ...account.metadata}]);
    expect(binding.roleRef.name).toBe(role.metadata.name);
    const watchRules = role.rules.filter(({verbs}: {verbs: string[]}) => verbs.includes("watch"));
    const watchedResources = watchRules.flatMap(({resources}: {resources: string[]}) => resources);
    expect(watchedResources).toEqual(expect.arrayContaining(["pods", "services", "endpoints", "endpointslices"]));
    expect(JSON.stringify(role)).not.toContain("secrets");
    for (const {context} of everyCase())
      for (const {text} of generatePrometheusManifests(context)) {
        const {metadata, spec} = parse(text);
        expect([spec.serviceAccountName, metadata.namespace]).toEqual([
          account.metadata.name,
          account.metadata.namespace
        ]);
      }
  });
});
