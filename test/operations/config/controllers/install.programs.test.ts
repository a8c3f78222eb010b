import {spawnSync} from "node:child_process";
import {chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {Deployment} from "kubernetes-models/apps/v1/Deployment";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {getProviderMetadata, providerControllerIds} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {providers} from "../../../../src/lib/inputs/scenario/fields.js";
import type {ConfigFile} from "../../../../src/operations/config/config-file.js";
import {listControllersWithPlannedSettings} from "../../../../src/operations/config/controllers/settings.js";
import {omitDefaultSettings} from "../../../../src/operations/config/flags.js";
import {allVersions, contextFor, controllerFiles, flagFiles} from "../../../support/config-context.js";
import {catalog} from "../../../support/library.js";

type Context = Parameters<typeof listControllersWithPlannedSettings>[0];

interface PatchOperation {
  readonly op: string;
  readonly path: string;
  readonly value: unknown;
}

const large = {clusters: 400, machines: 9_000};
const textOf = (files: readonly ConfigFile[], path: string) => files.find((file) => file.path === path)?.text ?? "";
const getSettings = (context: Context, component: string) =>
  Object.fromEntries(
    (
      listControllersWithPlannedSettings(context).find((manager) => manager.component === component)?.settings ?? []
    ).map(({name, value}) => [name, value])
  );

describe("controller tuning", () => {
  test("applies the scale-tested v1.13 defaults to a large fleet on v1.12", () => {
    const core = getSettings(contextFor(large, {capi: "v1.12"}), "core");
    expect(core).toMatchObject({
      "--kube-api-qps": 100,
      "--kube-api-burst": 200,
      "--cluster-concurrency": 50,
      "--machine-concurrency": 100,
      "--sync-period": "10m"
    });
  });

  test("keeps the default QPS for a small fleet on v1.12", () => {
    expect(getSettings(contextFor({clusters: 5, machines: 50}, {capi: "v1.12"}), "core")).toMatchObject({
      "--kube-api-qps": 20
    });
  });

  // A restart makes 10 calls per cluster and 3 per machine. At 11 ms each, 61,500 calls take 11 minutes.
  test("raises --sync-period to the time that a controller needs to catch up after a restart, up to 20 minutes", () => {
    const periods = (fleet: Parameters<typeof contextFor>[0]) =>
      ["core", "kcp", "cabpk"].map((manager) => getSettings(contextFor(fleet), manager)["--sync-period"]);
    const full = {
      clusters: 1_500,
      machines: 15_500,
      growthPercent: 0,
      provider: "aws",
      platform: "cluster-api"
    } as const;
    expect(periods(full)).toEqual(["20m", "10m", "10m"]);
    expect(periods({...full, syncPeriodMin: 25})).toEqual(["25m", "25m", "25m"]);
    expect(periods({clusters: 100, machines: 2_000, growthPercent: 0, syncPeriodMin: 1})).toEqual(["4m", "1m", "1m"]);
    expect(contextFor(full).plan.limits.filter(({status}) => status === "over")).toEqual([]);
  });

  test("never sets a value below its default", () => {
    for (const fleet of [
      {clusters: 1, machines: 1},
      large,
      {clusters: 15_000, machines: 300_000, managementClusters: 1}
    ])
      for (const {settings} of listControllersWithPlannedSettings(contextFor(fleet)))
        for (const {name, value, default: defaultValue} of settings)
          if (typeof defaultValue === "number") expect(Number(value), name).toBeGreaterThanOrEqual(defaultValue);
  });

  test("sets the provider's concurrency flags to cover the machines that are created at once", () => {
    const flags = {
      vsphere: ["capv", "--vspheremachine-concurrency", "--vspherevm-concurrency"],
      openstack: ["capo", "--openstackmachine-concurrency"],
      aws: ["capa", "--awsmachine-concurrency"],
      gcp: ["capg", "--gcpmachine-concurrency"],
      azure: ["capz", "--azuremachine-concurrency"]
    } as const;
    for (const provider of ["vsphere", "openstack", "aws", "gcp", "azure"] as const) {
      const [component, ...names] = flags[provider];
      const findManager = (prismConcurrency: number) =>
        listControllersWithPlannedSettings(contextFor({...large, provider, prismConcurrency})).find(
          (manager) => manager.component === component
        );
      for (const name of names) {
        const [few, many] = [5, 40].map((atOnce) =>
          findManager(atOnce)?.settings.find((setting) => setting.name === name)
        );
        expect([name, few?.value, many?.value]).toEqual([name, few?.default, 40]);
        expect(many?.why).toBe("One worker per machine that the provider creates concurrently");
      }
    }
    const clusters = getSettings(contextFor({...large, provider: "vsphere", prismConcurrency: 40}), "capv");
    expect(clusters).toHaveProperty("--vspherecluster-concurrency", 10);
    const old = contextFor({...large, provider: "vsphere", prismConcurrency: 40}, {capi: "v1.4", provider: "v1.7"});
    expect(getSettings(old, "capv")).toHaveProperty("--max-concurrent-reconciles", 40);
  });

  test("keeps container requests and limits within the planned node size", () => {
    const amounts = (context: Context, key: string) =>
      listControllersWithPlannedSettings(context).flatMap(({resources}) =>
        resources.filter(({name}) => name.endsWith(key)).map(({value}) => Number.parseInt(String(value), 10))
      );
    const fleets = [
      {clusters: 2_000, machines: 9_000, provider: "aws", managementClusters: 1},
      {clusters: 2_000, machines: 2_000, provider: "metal3"},
      {clusters: 60, basis: "guide"},
      {clusters: 5, machines: 50, basis: "guide"}
    ] as const;
    for (const fleet of fleets) {
      const context = contextFor(fleet);
      const nodes = context.plan.bill.filter(({role}) => /controllers|platform|observability/.test(role));
      const node = nodes.find(({role}) => role === "controllers") ?? nodes[0];
      expect(Math.max(...amounts(context, ".cpu"))).toBeLessThanOrEqual((node?.vcpu.plan ?? 0) * 1_000);
      expect(Math.max(...amounts(context, ".memory"))).toBeLessThanOrEqual((node?.memoryGiB.plan ?? 0) * 1_024);
      expect(Math.max(...amounts(context, "requests.cpu"))).toBeLessThan((node?.vcpu.plan ?? 0) * 500);
    }
    expect(amounts(contextFor(fleets[0]), "limits.cpu")).toEqual([]); // A throttled controller loses its lease.
  });

  test("justifies flags only with plan values that explain() can resolve", () => {
    for (const scenario of [
      {clusters: 60},
      {...large, rttMs: 80},
      {...large, layout: "sharded"},
      {clusters: 3_000}
    ] as const) {
      const context = contextFor(scenario);
      const paths = flagFiles(context).flatMap(({values}) => values.flatMap(({explain: path}) => path ?? []));
      expect(paths.length).toBeGreaterThan(10);
      for (const path of new Set(paths))
        expect(explain(context.bomPlan, catalog, path).value, path).toBeTypeOf("number");
    }
  });
});

describe("controller manifests", () => {
  test("give cluster-api-operator the same providers and resources as install.sh", () => {
    const kinds = {
      core: "CoreProvider",
      bootstrap: "BootstrapProvider",
      "control-plane": "ControlPlaneProvider",
      infrastructure: "InfrastructureProvider",
      addon: "AddonProvider",
      ipam: "IPAMProvider"
    } as const;
    for (const provider of providers) {
      const files = controllerFiles(contextFor({...large, provider}));
      const documents = parseAllDocuments(textOf(files, "operator/providers.yaml")).map((document) => document.toJS());
      const installed = textOf(files, "controllers/install.sh").matchAll(/^want \w+ --([a-z-]+) "?([a-z][a-z0-9-]*)/gm);
      const installedProviders = [...installed].map(([, flag, name]) => `${kinds[flag as keyof typeof kinds]} ${name}`);
      const providerObjects = documents.filter(({kind}) => kind !== "Namespace");
      expect(providerObjects.map(({kind, metadata}) => `${kind} ${metadata.name}`).sort()).toEqual(
        installedProviders.sort()
      );
      const patches = files.filter(({path}) => path.endsWith("-resources.yaml")).map(({text}) => parse(text));
      for (const {metadata, spec} of providerObjects.filter(({spec}) => spec)) {
        const patch = patches.find((candidate) => candidate.metadata.namespace === metadata.namespace);
        const [{resources}] = patch.spec.template.spec.containers;
        // The merge patch removes the controller's upstream CPU limit.
        const {cpu: cpuLimit, ...limits} = resources.limits;
        expect([spec.deployment.containers[0].resources, cpuLimit ?? null]).toEqual([{...resources, limits}, null]);
        expect([spec.deployment.replicas, spec.deployment.affinity]).toEqual([
          patch.spec.replicas,
          patch.spec.template.spec.affinity
        ]);
      }
    }
  });

  test("run multiple replicas only with leader election enabled", () => {
    const elects = (args: readonly string[]) =>
      args.some((arg) => /^--(enable-)?leader-elect(ion)?(=true)?$/.test(arg));
    const replicatedComponents = new Set<string>();
    for (const provider of providers)
      for (const versions of allVersions(provider))
        for (const layout of ["single", "sharded"] as const) {
          const context = contextFor({...large, provider, layout}, versions);
          const files = controllerFiles(context);
          const operator = parseAllDocuments(textOf(files, "operator/providers.yaml")).map((document) =>
            document.toJS()
          );
          for (const {component, row} of listControllersWithPlannedSettings(context)) {
            const folder = `controllers/${row.shardable ? "cluster-api" : "infrastructure"}`;
            const {replicas} = parse(textOf(files, `${folder}/${component}-resources.yaml`)).spec;
            if (replicas === 1) continue;
            replicatedComponents.add(component);
            const patch: {value: string}[] = parse(textOf(files, `${folder}/${component}-arguments.yaml`)) ?? [];
            const byPatches = patch.map(({value}) => value);
            const call = textOf(files, "controllers/patch-controllers.sh").split(`patch_manager ${row.namespace} `)[1];
            const byScript = call?.split(" -- ")[0]?.split(/[\s\\]+/);
            const spec = operator.find(({metadata, spec}) => spec && metadata.namespace === row.namespace)?.spec;
            const byOperator =
              spec && Object.entries(spec.deployment.containers[0].args ?? {}).map((pair) => pair.join("="));
            for (const args of [byPatches, byScript, byOperator])
              if (args) expect(elects([row.elects, ...args]), `${component} ${JSON.stringify(versions)}`).toBe(true);
          }
        }
    expect([...replicatedComponents].sort()).toEqual(
      ["bmo", "cabpk", "core", "kcp", ...providerControllerIds].sort() // Only the simulated providers are missing.
    );
  });

  /**
   * Builds an upstream Deployment, which has arguments but no resources. Before CAPX v1.7, a proxy container is
   * first.
   */
  function createUpstreamDeployment(name: string, namespace: string, proxy = false) {
    const manager = {name: "manager", image: "controller", args: ["--leader-elect", "--sync-period=5m"]};
    const containers = proxy ? [{name: "kube-rbac-proxy", image: "proxy", args: ["--v=10"]}, manager] : [manager];
    const labels = {"control-plane": "controller-manager"};
    return {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: {name, namespace},
      spec: {selector: {matchLabels: labels}, template: {metadata: {labels}, spec: {containers}}}
    } as const;
  }

  type Container = {name: string; image: string; args: string[]; resources?: object};

  /** Pairs each provider's oldest and newest version with the oldest and newest Cluster API that support it. */
  function listVersionExtremes() {
    return providers.flatMap((name) => {
      const {versions} = getProviderMetadata(name);
      return [
        [name, "v1.5", versions[0] ?? ""],
        [name, "v1.14", versions.at(-1) ?? ""]
      ] as const;
    });
  }

  test("patch only the manager container and keep its upstream arguments", () => {
    for (const [name, capi, provider] of listVersionExtremes()) {
      const context = contextFor({...large, provider: name, prismConcurrency: 40}, {capi, provider});
      const files = controllerFiles(context);
      for (const {component, row, settings} of listControllersWithPlannedSettings(context)) {
        const folder = `controllers/${row.shardable ? "cluster-api" : "infrastructure"}`;
        const deployment = structuredClone(
          createUpstreamDeployment(row.deployment, row.namespace, row.containerIndex === 1)
        );
        const containers = deployment.spec.template.spec.containers as unknown as Container[];
        applyOperations(containers, parse(textOf(files, `${folder}/${component}-arguments.yaml`)) ?? []);
        // In a merge patch, null removes the upstream value.
        const merge = parse(textOf(files, `${folder}/${component}-resources.yaml`), (_, value) => value ?? undefined);
        for (const {name, resources} of merge.spec.template.spec.containers)
          Object.assign(containers.find((container) => container.name === name) ?? {}, {resources});
        new Deployment(deployment as never).validate();
        const manager = containers.find(({name}) => name === "manager");
        expect(manager?.args.slice(0, 2)).toEqual(["--leader-elect", "--sync-period=5m"]);
        expect(manager?.args).toHaveLength(2 + omitDefaultSettings(settings).length);
        expect(manager?.resources).toBeDefined();
        expect(containers.find(({name}) => name === "kube-rbac-proxy")?.args ?? ["--v=10"]).toEqual(["--v=10"]);
      }
    }
  });

  function applyOperations(containers: Container[], operations: readonly PatchOperation[]): void {
    for (const {op, path, value} of operations) {
      const [, index = "", key] = /containers\/(\d+)\/(name|args\/-)$/.exec(path) ?? [];
      const container = containers[Number(index)];
      if (op === "test") expect(container?.name, path).toBe(value);
      else if (key === "args/-") container?.args.push(String(value));
      else throw new Error(`${op} ${path} is not expected`);
    }
  }

  test("give each shard its own namespace and serve webhooks from one separate set of controllers", () => {
    const context = contextFor({...large, layout: "sharded"});
    const files = controllerFiles(context);
    const {shards} = context.plan.management;
    expect(shards).toBe(3);
    const namespaces = parseAllDocuments(textOf(files, "shards/namespaces.yaml")).map(
      (document) => document.toJS().metadata.name
    );
    expect(new Set(namespaces).size).toBe(2 * shards);
    const owner = textOf(files, "shards/webhook-owner/kustomization.yaml");
    expect(owner).toContain("--watch-filter=webhooks-only");
    expect(owner).not.toContain("--namespace");
    for (let shard = 1; shard <= shards; shard++) {
      const {namespace, nameSuffix, patches} = parse(textOf(files, `shards/shard-${shard}/kustomization.yaml`));
      expect([namespace, nameSuffix]).toEqual([`capi-shard-${shard}-system`, `-shard-${shard}`]);
      const deleted = patches.filter(({patch}: {patch: string}) => patch.includes("$patch: delete"));
      expect(deleted.map(({target}: {target: {kind: string}}) => target.kind)).toEqual([
        "Namespace",
        "CustomResourceDefinition",
        "ValidatingWebhookConfiguration",
        "MutatingWebhookConfiguration"
      ]);
      const flagged = patches.filter(({patch}: {patch: string}) => patch.includes(`--namespace=capi-shard-${shard}`));
      expect(flagged).toHaveLength(3);
    }
    expect(textOf(files, "controllers/README.md")).toContain("capx-controller-manager cannot be sharded");
  });
});

describe("infrastructure provider concurrency", () => {
  test("scales with the objects reconciled per sync period, never below the default", () => {
    // 100,000 machines / 600 s × 0.2 s / 70% = 47.6 workers. By the same formula, 5,000 clusters require 2.4.
    const fleet = {clusters: 5_000, machines: 100_000, managementClusters: 1} as const;
    expect(getSettings(contextFor({...fleet, provider: "aws"}), "capa")).toEqual({
      "--awscluster-concurrency": 5,
      "--awsmachine-concurrency": 48,
      "--instance-state-concurrency": 5,
      "--sync-period": "10m"
    });
    expect(getSettings(contextFor({...fleet, provider: "gcp"}), "capg")).toMatchObject({
      "--gcpmachine-concurrency": 48
    });
    expect(getSettings(contextFor({...fleet, provider: "azure"}), "capz")).toMatchObject({
      "--azurecluster-concurrency": 10,
      "--azuremachine-concurrency": 48
    });
    const memory = {...fleet, provider: "in-memory"} as const;
    expect(getSettings(contextFor(memory), "capd")).toMatchObject({"--devmachine-concurrency": 50});
    expect(getSettings(contextFor(memory, {capi: "v1.12"}), "capd")).toMatchObject({"--concurrency": 48});
    expect(getSettings(contextFor(memory, {capi: "v1.9"}), "capim")).toMatchObject({"--machine-concurrency": 48});
  });
});

const folder = mkdtempSync(join(tmpdir(), "headroom-config-"));

describe("controller scripts", () => {
  test("pass bash -n and shellcheck", () => {
    const found = spawnSync("shellcheck", ["--version"]).status;
    expect(found, "shellcheck is missing: install Debian's shellcheck").toBe(0);
    const others = providers.map((provider) => ({...large, provider}));
    const scripts = [{clusters: 5}, {...large, layout: "sharded"} as const, ...others].flatMap((scenario) =>
      ["v1.3", "v1.14"].flatMap((capi) =>
        flagFiles(contextFor(scenario, {capi})).filter(({language}) => language === "shell")
      )
    );
    const texts = [...new Set(scripts.map(({text}) => text))];
    expect(texts.length).toBeGreaterThan(20);
    const paths = texts.map((text, index) => {
      const path = join(folder, `script-${index}.sh`);
      writeFileSync(path, text);
      return path;
    });
    for (const path of paths) expect(spawnSync("bash", ["-n", path], {encoding: "utf8"}).stderr).toBe("");
    expect(spawnSync("shellcheck", paths, {encoding: "utf8"}).stdout).toBe("");
  });

  test("replace existing flags and append new ones in the manager container", () => {
    const log = join(folder, "calls");
    const kubectl = join(folder, "kubectl");
    writeFileSync(
      kubectl,
      `#!/usr/bin/env bash
case "$*" in
  *.name*) printf 'kube-rbac-proxy\\nmanager\\n' ;;
  *.args*) printf -- '--leader-elect\\n--kube-api-qps=20\\n--sync-period=30m\\n' ;;
  *" patch "*) printf '%s\\n' "\${@: -1}" >> ${log} ;;
esac
`
    );
    chmodSync(kubectl, 0o755);
    const script = join(folder, "patch.sh");
    writeFileSync(
      script,
      textOf(controllerFiles(contextFor(large, {capi: "v1.12"})), "controllers/patch-controllers.sh")
    );
    const run = spawnSync("bash", [script], {encoding: "utf8", env: {...process.env, KUBECTL: kubectl}});
    expect(run.stderr).toBe("");
    const [core] = readFileSync(log, "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    const container = "/spec/template/spec/containers/1";
    expect(core[0]).toEqual({op: "test", path: `${container}/name`, value: "manager"});
    expect(core[1]).toMatchObject({op: "add", path: `${container}/resources`});
    expect(core.slice(2, 6).map(({path}: {path: string}) => path)).toEqual([
      "/spec/replicas",
      "/spec/template/spec/affinity",
      "/spec/template/spec/affinity/podAntiAffinity",
      "/spec/template/spec/priorityClassName"
    ]);
    expect(core[6]).toEqual({op: "replace", path: `${container}/args/1`, value: "--kube-api-qps=100"});
    expect(core[7]).toEqual({op: "add", path: `${container}/args/-`, value: "--kube-api-burst=200"});
    // An earlier plan changed the sync period, so the script must restore the default of 10m.
    expect(core).toContainEqual({op: "replace", path: `${container}/args/2`, value: "--sync-period=10m"});
    expect(core.filter(({value}: {value: unknown}) => String(value).startsWith("--clusterclass"))).toEqual([]);
    rmSync(folder, {recursive: true});
  });
});
