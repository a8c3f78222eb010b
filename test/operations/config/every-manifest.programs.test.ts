import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import type {ConfigFile} from "../../../src/operations/config/config-file.js";
import {generateSchedulerConfig} from "../../../src/operations/config/control-plane.js";
import {isHetznerKind} from "../../crds/upstream-crds.js";
import {contextFor} from "../../support/config-context.js";
import {everyCase, everyFile, fleetContextFor} from "../../support/fleet-context.js";
import {manifestProblem} from "../../support/manifest-problem.js";

/**
 * Detects a strategic merge patch, which is not a complete object. controllers/install.programs.test.ts checks
 * those.
 */
const isMerge = ({path}: ConfigFile) => /^controllers\/.*-resources\.yaml$/.test(path);
/** Detects Helm chart values, which are not a manifest. */
const isValues = ({path}: ConfigFile) => path.endsWith("-values.yaml") || path.startsWith("values/");
/** The schema package predates admission policies, so test/cluster sends them to a real API server. */
const isPolicy = ({path}: ConfigFile) => path === "controllers/settings-policy.yaml";

/** Substitutes variables as clusterctl would. */
const substituteVariables = (text: string) =>
  text
    .replace(/\$\{\w+:=([^}]+)\}/g, "$1")
    .replace(/\$\{([A-Z0-9_]+)\}/g, (_, name: string) =>
      name === "KUBERNETES_VERSION"
        ? "v1.34.0"
        : name === "CONTROL_PLANE_KIND"
          ? "Hosted"
          : name.includes("_B64")
            ? btoa(name)
            : name.toLowerCase().replaceAll("_", "-")
    );
const parseDocuments = (text: string) =>
  parseAllDocuments(substituteVariables(text)).map((document) => document.toJS());

describe("generated manifests", () => {
  test("match their schemas for every preset, provider and version", () => {
    const seen = new Set<string>();
    for (const {name, files} of everyCase())
      for (const file of files()) {
        if (file.language !== "yaml" || isMerge(file) || isValues(file) || isPolicy(file) || seen.has(file.text))
          continue;
        seen.add(file.text);
        // Not every Go proxy serves CAPH, so test/cluster/hetzner-manifests.test.ts checks its kinds.
        for (const document of parseDocuments(file.text))
          if (!isHetznerKind(document?.kind ?? ""))
            expect(manifestProblem(document), `${name} ${file.path}`).toBeUndefined();
      }
    expect(seen.size).toBeGreaterThan(100);
  });

  test("contain only valid inline patches in a sharded layout", () => {
    const files = everyFile(fleetContextFor({clusters: 400, machines: 9_000, layout: "sharded"}));
    const inline = files
      .filter(({path}) => /^(controllers|shards)\/.*kustomization\.yaml$/.test(path))
      .flatMap(({text}) => parse(text).patches ?? [])
      .flatMap(({patch}: {patch?: string}) => (patch ? [parse(patch)] : []));
    const operations = inline.filter(Array.isArray);
    expect(operations.length).toBeGreaterThanOrEqual(12);
    for (const candidate of operations) expect(manifestProblem(candidate)).toBeUndefined();
    const others = inline.filter((candidate) => !Array.isArray(candidate));
    for (const candidate of others)
      expect(candidate.$patch === "delete" || candidate.spec.template.spec.containers.length === 1).toBe(true);
  });

  test("include a valid scheduler configuration for 1,000 nodes", () => {
    const file = generateSchedulerConfig(contextFor({clusters: 400, machines: 9_000}), 1_000);
    expect(manifestProblem(parse(file?.text ?? ""))).toBeUndefined();
  });
});

const generateText = (path: string, versions = {}, scenario: ScenarioInput = {clusters: 400, machines: 9_000}) =>
  everyFile(fleetContextFor(scenario, versions)).find((file) => file.path === path)?.text ?? "";

describe("manifest schema validation", () => {
  test("rejects broken kubeadm configurations and names the invalid field", () => {
    const stacked = parse(generateText("kubeadm/stacked-etcd.yaml"));
    const external = parse(generateText("kubeadm/external-etcd.yaml", {}, {clusters: 400, platform: "cluster-api"}));
    const old = parse(generateText("kubeadm/stacked-etcd.yaml", {kubernetes: "v1.30"}));
    const {certFile: _, ...withoutCertificate} = external.etcd.external;
    const broken = [
      {...stacked, apiserver: stacked.apiServer},
      {...stacked, etcd: {local: {extraArgs: {"quota-backend-bytes": "8589934592"}}}},
      {...stacked, etcd: {local: {extraArgs: [{name: "--quota-backend-bytes", value: "8589934592"}]}}},
      {...stacked, etcd: {local: {extraArgs: [{name: "quota-backend-bytes", value: 8_589_934_592}]}}},
      {...stacked, etcd: {...stacked.etcd, ...external.etcd}},
      {...external, etcd: {external: withoutCertificate}},
      {...external, etcd: {external: {...external.etcd.external, endpoints: ["etcd-0:2379"]}}},
      {...old, etcd: stacked.etcd},
      {...old, proxy: {disabled: true}},
      {...stacked, apiVersion: "kubeadm.k8s.io/v1beta2"}
    ];
    for (const candidate of broken) expect(manifestProblem(candidate), JSON.stringify(candidate)).toBeTypeOf("string");
    expect(manifestProblem(broken[0])).toContain("apiserver");
    expect(manifestProblem(broken[5])).toContain("certFile");
    expect(manifestProblem(broken[9])).toBe("kubeadm.k8s.io/v1beta2 ClusterConfiguration: no schema");
  });
});

describe("CRD validation", () => {
  test("rejects an unknown field", () => {
    const proxy = parseDocuments(generateText("clusters/addons.yaml"))[0];
    expect(manifestProblem(proxy)).toBeUndefined();
    expect(manifestProblem({...proxy, spec: {...proxy.spec, bogusField: 1}})).toContain("bogusField");
  });
});
