import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {capiVersions} from "../../../../src/lib/inputs/scenario/fields.js";
import {generateClusterTemplates} from "../../../../src/operations/config/clusters/templates.js";
import type {TargetComponentVersions} from "../../../../src/operations/config/context.js";
import {
  generateKubeStateMetricsFiles,
  generateMonitoringHelmValues
} from "../../../../src/operations/config/monitoring/kube-state-metrics.js";
import {everyCase, everyFile, fleetContextFor} from "../../../support/fleet-context.js";
import {operations, verify} from "../../../support/library.js";
import {stateMetricsProblem} from "../../../support/state-metrics-schema.js";

type Path = readonly string[];
interface Metric {
  readonly name: string;
  readonly labelsFromPath?: Readonly<Record<string, Path>>;
  readonly each: {
    readonly type: string;
    readonly info?: {readonly labelsFromPath: Readonly<Record<string, Path>>};
    readonly gauge?: {readonly path: Path};
    readonly stateSet?: {
      readonly labelName: string;
      readonly path: Path;
      readonly list: readonly string[];
      readonly labelsFromPath?: Readonly<Record<string, Path>>;
    };
  };
}
interface Resource {
  readonly groupVersionKind: {readonly group: string; readonly version: string; readonly kind: string};
  readonly resourcePlural: string;
  readonly metricNamePrefix: string;
  readonly labelsFromPath: Readonly<Record<string, Path>>;
  readonly metrics: readonly Metric[];
}

const createFileReader = (versions: Partial<TargetComponentVersions> = {}) => {
  const files = generateKubeStateMetricsFiles(fleetContextFor({clusters: 60}, versions));
  return (end: string) =>
    parseAllDocuments(files.find(({path}) => path.endsWith(end))?.text ?? "").map((document) => document.toJS());
};
const parseConfig = (versions: Partial<TargetComponentVersions> = {}) =>
  parse(createFileReader(versions)("-config.yaml")[0]?.data["cluster-api.yaml"]);
const listResources = (versions: Partial<TargetComponentVersions> = {}): readonly Resource[] =>
  parseConfig(versions).spec.resources;
const listMetrics = (versions: Partial<TargetComponentVersions> = {}) =>
  listResources(versions).flatMap(({metricNamePrefix, metrics}) =>
    metrics.map((metric) => ({...metric, full: `${metricNamePrefix}_${metric.name}`}))
  );

/** Finds the Cluster API metric names in a text, ignoring wildcard patterns. */
const findCapiMetrics = (text: string) => new Set(text.match(/\bcapi_[a-z_]*[a-z]/g) ?? []);

describe("kube-state-metrics configuration", () => {
  test("defines every capi_ metric that an alert, panel or query uses", () => {
    // Alerts depend on the version, so they are read from the generated files below.
    const queries = operations.queries.map(({expr}) => expr);
    const queryText = [...queries, ...verify().queries.map(({query}) => query)].join("\n");
    expect(findCapiMetrics(queryText).size).toBeGreaterThanOrEqual(5);
    for (const {name, context} of everyCase()) {
      const defined = new Set(listMetrics(context.versions).map(({full}) => full));
      // Skip the files that define the metrics.
      const generated = everyFile(context).filter(({path}) => !/kube-state-metrics|^management\//.test(path));
      const texts = generated.map(({text}) => text).join("\n");
      expect([name, [...findCapiMetrics(`${queryText}\n${texts}`)].filter((metric) => !defined.has(metric))]).toEqual([
        name,
        []
      ]);
    }
  });

  test("is valid and has one entry per kind at every Cluster API version", () => {
    for (const capi of capiVersions) {
      expect(stateMetricsProblem(parseConfig({capi})), capi).toBeUndefined();
      const kinds = listResources({capi}).map(({groupVersionKind}) => groupVersionKind.kind);
      // MachineHealthChecks have usable conditions from v1.9 on.
      const withChecks = Number(capi.split(".")[1]) >= 9 ? ["MachineHealthCheck"] : [];
      expect(kinds).toEqual(["Cluster", "Machine", "KubeadmControlPlane", ...withChecks]);
      const names = listMetrics({capi}).map(({full}) => full);
      expect(new Set(names).size).toBe(names.length);
    }
  });

  test("exposes every state and label that an alert or query selects", () => {
    const metrics = new Map(listMetrics().map((metric) => [metric.full, metric]));
    const selectors = [...operations.alerts, ...operations.queries].flatMap(({expr}) => [
      ...expr.matchAll(/\b(capi_[a-z_]+)\{([a-z_]+)="([^"]*)"/g)
    ]);
    expect(selectors.length).toBeGreaterThan(0);
    for (const [, metric = "", label, value = ""] of selectors) {
      const {labelName, list, labelsFromPath = {}} = metrics.get(metric)?.each.stateSet ?? {};
      if (label === labelName) expect(list).toContain(value);
      else expect(Object.keys(labelsFromPath)).toContain(label); // The label is a condition's type.
    }
  });

  const valueAt = (object: unknown, path: Path): unknown =>
    path.reduce<unknown>((part, key) => (part as Readonly<Record<string, unknown>> | undefined)?.[key], object);

  /** Builds sample objects by kind from the generated templates. The Machine comes from its MachineDeployment. */
  function createSampleObjects(capi: string): Map<string, object> {
    const [file] = generateClusterTemplates(fleetContextFor({clusters: 60}, {capi}));
    const documents = parseAllDocuments(file?.text ?? "").map((document) => document.toJS());
    const deployment = documents.find(({kind}) => kind === "MachineDeployment");
    const conditions = [{type: "Available", status: "True"}];
    const status = {phase: "Provisioning", conditions, v1beta2: {conditions}};
    const metadata = {name: "a", namespace: "b", creationTimestamp: "2026-11-22T00:00:00Z"};
    const machine = {kind: "Machine", spec: deployment.spec.template.spec};
    return new Map([...documents, machine].map((object) => [object.kind, {...object, metadata, status}]));
  }

  test("uses only field paths that exist at each Cluster API version", () => {
    for (const capi of capiVersions) {
      const objects = createSampleObjects(capi);
      for (const {groupVersionKind, metrics, labelsFromPath} of listResources({capi})) {
        const object = objects.get(groupVersionKind.kind);
        for (const path of Object.values(labelsFromPath)) expect(valueAt(object, path)).toBeTypeOf("string");
        for (const {name, each, labelsFromPath: metricLabels = {}} of metrics) {
          const found = Object.values(each.info?.labelsFromPath ?? {}).filter(
            (path) => valueAt(object, path) !== undefined
          );
          if (each.info) expect(found.length, `${capi} ${name}`).toBeGreaterThan(0);
          const path = each.gauge?.path ?? each.stateSet?.path;
          for (const fieldPath of [...(path ? [path] : []), ...Object.values(metricLabels)])
            expect(valueAt(object, fieldPath), `${capi} ${groupVersionKind.kind} ${fieldPath.join(".")}`).toBeDefined();
        }
      }
    }
  });

  test("grants only list and watch, on only the kinds that it reads", () => {
    for (const capi of capiVersions) {
      const [role, binding] = createFileReader({capi})("-access.yaml");
      const granted = role.rules.flatMap(({apiGroups, resources}: {apiGroups: string[]; resources: string[]}) =>
        resources.map((resource) => `${apiGroups[0]}/${resource}`)
      );
      const counted = listResources({capi}).map(
        ({groupVersionKind, resourcePlural}) => `${groupVersionKind.group}/${resourcePlural}`
      );
      expect(granted.sort()).toEqual([...counted, "apiextensions.k8s.io/customresourcedefinitions"].sort());
      expect(new Set(role.rules.flatMap(({verbs}: {verbs: string[]}) => verbs))).toEqual(new Set(["list", "watch"]));
      expect(binding.roleRef.name).toBe(role.metadata.name);
      expect(binding.subjects).toEqual([{kind: "ServiceAccount", name: "kube-state-metrics", namespace: "monitoring"}]);
    }
  });

  test("disables the chart's monitors for loopback-only or already scraped components", () => {
    const values = parse(generateMonitoringHelmValues(fleetContextFor({clusters: 60})).text);
    for (const part of ["kubeProxy", "kubeApiServer", "kubelet", "kubeEtcd", "kubeScheduler", "kubeControllerManager"])
      expect(values[part], part).toEqual({enabled: false});
  });

  test("mounts the ConfigMap at the path that its flag names", () => {
    const values = parse(generateMonitoringHelmValues(fleetContextFor({clusters: 60})).text)["kube-state-metrics"];
    const [map] = createFileReader()("-config.yaml");
    const [[flag, file]] = values.extraArgs.map((argument: string) => argument.split("="));
    expect(flag).toBe("--custom-resource-state-config-file");
    expect(file).toBe(`${values.volumeMounts[0].mountPath}/${Object.keys(map.data)[0]}`);
    expect(values.volumes[0]).toEqual({name: values.volumeMounts[0].name, configMap: {name: map.metadata.name}});
  });

  test("preserves the objects' namespace labels with honorLabels", () => {
    const [monitor] = createFileReader()("-monitor.yaml");
    expect(monitor.spec.endpoints.map(({honorLabels}: {honorLabels: boolean}) => honorLabels)).toEqual([true, true]);
  });
});
