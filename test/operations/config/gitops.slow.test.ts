import {posix} from "node:path";
import {ApplicationSet} from "@kubernetes-models/argo-cd/argoproj.io/v1alpha1/ApplicationSet";
import {AppProject} from "@kubernetes-models/argo-cd/argoproj.io/v1alpha1/AppProject";
import {unzipSync} from "fflate";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {ConfigFile} from "../../../src/operations/config/config-file.js";
import {toKubernetesSlug, toUniqueSlugs} from "../../../src/operations/config/context.js";
import {generateGitOpsTree} from "../../../src/operations/config/gitops.js";
import {zipConfigFiles} from "../../../src/operations/config/zip.js";
import {everyCase, everyFile, fleetContextFor} from "../../support/fleet-context.js";

const textOf = (files: readonly ConfigFile[], path: string) => files.find((file) => file.path === path)?.text ?? "";

describe("GitOps files", () => {
  test("include a valid Argo CD ApplicationSet and the AppProject that it requires", () => {
    for (const {context} of everyCase()) {
      const files = generateGitOpsTree(context, false);
      const set = parse(textOf(files, "argo-cd/application-set.yaml"));
      expect(() => new ApplicationSet(set).validate()).not.toThrow();
      expect(() => new AppProject(parse(textOf(files, "argo-cd/project.yaml"))).validate()).not.toThrow();
      expect(set.spec.generators[0].list.elements).toHaveLength(context.plan.management.clusters);
      const {project, ...rest} = set.spec.template.spec;
      expect(project).toBe("management-clusters");
      const without = {...set, spec: {...set.spec, template: {...set.spec.template, spec: rest}}};
      expect(() => new ApplicationSet(without).validate()).toThrow("project");
    }
  });

  test("refer only to kustomization resources that exist", () => {
    for (const {name, context} of everyCase()) {
      const files = everyFile(context);
      const paths = new Set(files.map(({path}) => path));
      expect(paths.size, name).toBe(files.length);
      for (const {path, text} of files) {
        if (!path.endsWith("/kustomization.yaml") || /^(controllers|shards)\//.test(path)) continue;
        const folder = posix.dirname(path);
        for (const resource of parse(text).resources) {
          const target = posix.join(folder, resource);
          if (/^clusters\/.*\/template\.yaml$/.test(target)) continue; // The scripts supply this file.
          const found = paths.has(target) || paths.has(`${target}/kustomization.yaml`);
          expect(found, `${name} ${path}: ${resource}`).toBe(true);
          if (paths.has(target))
            expect(posix.dirname(target), "kustomize reads files of its own folder only").toBe(folder);
        }
      }
    }
  });

  /** Lists the files that Argo CD applies from a folder by following its kustomizations. */
  function listAppliedFiles(folder: string, texts: ReadonlyMap<string, string>): string[] {
    const resources: readonly string[] = parse(texts.get(`${folder}/kustomization.yaml`) ?? "").resources;
    return resources
      .map((resource) => posix.join(folder, resource))
      .flatMap((path) => (texts.has(path) ? [path] : listAppliedFiles(path, texts)));
  }

  test("include the Secrets that Prometheus needs, except those with access keys, which metrics.sh creates", () => {
    for (const provider of ["aws", "gcp", "azure", "nutanix"] as const) {
      const files = everyFile(fleetContextFor({clusters: 300, centraliseMetrics: true, provider}));
      const texts = new Map(files.map(({path, text}) => [path, text]));
      const [site = ""] = [...texts.keys()].filter((path) => path.endsWith("/prometheus.yaml"));
      const applied = listAppliedFiles(posix.dirname(site), texts);
      const objects = applied.flatMap((path) =>
        parseAllDocuments(texts.get(path) ?? "").map((document) => document.toJS())
      );
      const secretNames = objects.flatMap(({kind, metadata, spec}) =>
        kind === "Secret" ? [metadata.name] : kind === "Certificate" ? [spec.secretName] : []
      );
      const {volumes, thanos} = parse(texts.get(site) ?? "").spec;
      // With Thanos Receive, the querier in front of the sidecars mounts the certificate instead of Prometheus.
      const tlsSecret =
        volumes?.[0].secret.secretName ??
        texts.get(site.replace("prometheus", "thanos-receive"))?.match(/secretName: (\S+-tls)/)?.[1];
      expect(secretNames, provider).toContain(tlsSecret);
      expect(secretNames.includes(thanos.objectStorageConfig.name), provider).toBe(provider !== "nutanix");
      expect(texts.get("metrics.sh")).toContain("envsubst <object-store/secret.yaml |");
    }
  });

  test("use distinct names for inputs that differ only in alphabet, punctuation or letter case", () => {
    const names = ["本番", "開発", "Ünïcode", "unicode", "UNICODE", "a.b", "a b", "Cluster class"];
    const classes = names.map((name) => ({
      name,
      clusters: 1,
      controlPlaneMachines: 1,
      workers: 1,
      machineDeployments: 1
    }));
    const regions = names.map((name) => ({name, share: 1 / names.length}));
    const files = everyFile(fleetContextFor({classes, regions, layout: "regional", managementClusters: names.length}));
    const paths = files.map(({path}) => path);
    expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(paths.length);
    expect(paths.filter((path) => path.startsWith("clusters/template-"))).toHaveLength(names.length);
    expect(paths.filter((path) => path.startsWith("clusterclass/"))).toHaveLength(names.length + 1);
    const sites = files.filter(({path}) => path.endsWith("/prometheus.yaml"));
    expect(new Set(sites.map(({text}) => parse(text).spec.externalLabels.region)).size).toBe(names.length);
    const profileTemplate = files.find(({path}) => path === "clusters/template-u672c-u756a.yaml");
    expect(profileTemplate?.text).toMatch(/^# Template for a workload cluster in the 本番 profile \(2 machines\)/);
    expect(textOf(files, "README.md")).toContain("`u672c-u756a` (本番)");
    expect(Object.keys(unzipSync(zipConfigFiles(files))).sort()).toEqual(paths.sort());
  });
});

describe("name slugs", () => {
  test("are valid Kubernetes names", () => {
    expect(["US-West 1", "Süd", "--", "a.b/c", "ÄÖÜ!"].map(toKubernetesSlug)).toEqual([
      "us-west-1",
      "su-d",
      "unnamed",
      "a-b-c",
      "a-o-u"
    ]);
  });

  test("get a numeric suffix when they collide", () => {
    expect(toUniqueSlugs(["A b", "a-b", "a b"])).toEqual(["a-b", "a-b-2", "a-b-3"]);
  });
});
