// Reads the generated Helm values and README back, and compares them with the platform components in the plan.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {catalog} from "../../../support/library.js";

function generate(input: ScenarioInput) {
  const context = fleetContextFor({clusters: 100, provider: "aws", platform: "argo-cd", ...input});
  const files = generateConfigFiles(context);
  return {context, read: (path: string) => files.find((file) => file.path === path)?.text};
}

// biome-ignore lint/suspicious/noExplicitAny: Each chart has its own keys.
const getValue = (values: any, path: string) => path.split(".").reduce((parent, key) => parent[key], values);

const findRow = (readme = "", label: string) => readme.split("\n").find((line) => line.startsWith(`| ${label}`));

describe("platform charts", () => {
  const charts = fleetContextFor({clusters: 100}).tables.platformCharts;
  const {read} = generate({components: Object.fromEntries(charts.map(({id}) => [id, 1]))});

  test.each(charts)("$id requests the resources that components.csv specifies for 100 clusters", ({id, containers}) => {
    const values = parse(read(`values/${id === "ingress-nginx" ? "traefik" : id}.yaml`) ?? "");
    const total = (resource: string) =>
      sum(containers, ({replicasAt, resourcesAt}) => {
        const replicas = replicasAt ? getValue(values, replicasAt) : 1;
        return replicas * Number.parseFloat(getValue(values, resourcesAt).requests[resource]);
      });
    const row = catalog.components.find((component) => component.id === id);
    if (!row) throw new Error(`no component ${id}`);

    const vcpu = row.cores + 100 * row.coresPerCluster;
    const memoryGiB = row.memoryGiB + 100 * row.memoryGiBPerCluster;
    expect(total("cpu") / 1_000).toBeCloseTo(vcpu, 1);
    if (catalog.watchers.some(({components}) => components.includes(row.id)))
      expect(total("memory") / 1_024).toBeGreaterThan(memoryGiB);
    else expect(total("memory") / 1_024).toBeCloseTo(memoryGiB, 1);
  });

  test("cert-manager has the replica counts that its project recommends", () => {
    expect(parse(read("values/cert-manager.yaml") ?? "")).toMatchObject({
      replicaCount: 2,
      webhook: {replicaCount: 3},
      cainjector: {replicaCount: 2}
    });
  });

  test("only Kyverno's reports controller grows with the fleet", () => {
    const values = parse(read("values/kyverno.yaml") ?? "");
    expect(values.backgroundController.resources).toEqual({requests: {cpu: "100m", memory: "64Mi"}, limits: null});
    expect(Number.parseFloat(values.reportsController.resources.requests.memory)).toBeGreaterThan(64);
  });

  test("the node exporter gets its requests from the monitoring chart", () => {
    expect(parse(read("monitoring/stack-values.yaml") ?? "")["prometheus-node-exporter"]).toEqual({
      resources: {requests: {cpu: "100m", memory: "48Mi"}}
    });
  });

  test("a component that the scenario removes is not installed", () => {
    const {read} = generate({components: {kyverno: 0}});
    expect(read("values/kyverno.yaml")).toBeUndefined();
    expect(read("platform.sh")).not.toContain("is_needed kyverno");
  });
});

describe("Flux", () => {
  function readPatches(applicationsPerCluster: number, overrides = {}) {
    const {read} = generate({platform: "flux", applicationsPerCluster, overrides, managementClusters: 1});
    const text = read("values/flux-patches.yaml") ?? "";
    const requests = parseAllDocuments(text).map(
      (patch) => patch.toJS().spec.template.spec.containers[0].resources.requests
    );
    const list = (resource: string) => requests.map((request) => Number.parseFloat(request[resource]));
    return {text, millicores: list("cpu"), mebibytes: list("memory"), read};
  }

  test("requests 0.29 millicores and 0.0003 GiB per application, besides its base", () => {
    const {millicores, mebibytes} = readPatches(20);
    expect(sum(millicores)).toBe(350 + 580);
    expect(sum(mebibytes) / 1_024).toBeCloseTo(0.44 + 2_000 * 0.0003, 2);
  });

  test("requests half as much CPU per application at twice the interval", () => {
    const {millicores, read} = readPatches(20, {"rule/flux-interval": 20});
    expect(sum(millicores)).toBe(350 + 290);
    expect(read("flux.yaml")).toContain("interval: 20m");
  });

  // Each of the two controllers gets 0.145 millicores per application, and five workers per core, up to ten.
  test.each([
    [20, undefined],
    [70, "6"],
    [200, "10"]
  ])("with %i applications in each of 100 clusters advises a concurrency of %s", (applications, workers) => {
    expect(/--concurrent=(\d+)/.exec(readPatches(applications).text)?.[1]).toBe(workers);
  });

  test.each([
    [200, 1],
    [500, 2]
  ])("with %i applications in each of 100 clusters requests its planned CPU in %i shards", (applications, shards) => {
    const {millicores, text} = readPatches(applications, {"rule/worker-vcpu": 8});
    const [source = 0, kustomize = 0, helm = 0, notification = 0] = millicores;
    expect(Number(/(\d+)[\s#]+shards/.exec(text)?.[1] ?? 1)).toBe(shards);
    expect(source + shards * (kustomize + helm) + notification).toBe(350 + 29 * applications);
  });
});

test("Argo CD's Redis gets 0.2 GiB more for 20,000 applications", () => {
  const {redis} = parse(generate({applicationsPerCluster: 200}).read("values/argo-cd.yaml") ?? "");
  expect(redis.resources.requests.memory).toBe("332Mi");
});

describe("the Argo CD repo server", () => {
  // A render takes 2 s and 256 MiB. All applications render within 180 s, with at most 20 at once.
  test.each([
    {clusters: 1, applicationsPerCluster: 20, replicas: 1, memory: "256Mi", limit: 2},
    {clusters: 1, applicationsPerCluster: 900, replicas: 2, memory: "1280Mi", limit: 5},
    {clusters: 100, applicationsPerCluster: 200, replicas: 4, memory: "1280Mi", limit: 5}
  ])("is sized for $clusters × $applicationsPerCluster applications", ({replicas, memory, limit, ...fleet}) => {
    const {repoServer, configs} = parse(generate(fleet).read("values/argo-cd.yaml") ?? "");
    expect(repoServer).toMatchObject({replicas, resources: {requests: {memory}}});
    expect(configs.params["reposerver.parallelism.limit"]).toBe(limit);
  });
});

describe("the README", () => {
  test.each(["argo-cd", "flux"] as const)("says how to install every component of the %s platform", (platform) => {
    const readme = generate({platform}).read("README.md");
    const ids = catalog.platforms.find(({id}) => id === platform)?.components ?? [];
    expect(ids).toHaveLength(16);
    for (const {label} of catalog.components.filter(({id}) => ids.includes(id)))
      expect(findRow(readme, label), label).not.toContain("do not install");
  });

  test("has install steps for components that the user added, but not for those that NKP installs", () => {
    const {read} = generate({provider: "nutanix", platform: "nkp", components: {kyverno: 1}});
    expect(findRow(read("README.md"), "Log shipper")).toContain("NKP");
    expect(read("values/log-shipper.yaml")).toBeUndefined();
    expect(findRow(read("README.md"), "Kyverno")).toContain("platform.sh");
    expect(read("up.sh")).toContain("./platform.sh");
  });
});

describe("Kamaji's DataStores", () => {
  test("get values that keep their members on different nodes, which the README says to use", () => {
    const {read} = generate({provider: "vsphere", hostedControlPlanes: "kamaji"});
    expect(parse(read("values/kamaji-etcd.yaml") ?? "").topologySpreadConstraints).toContainEqual(
      expect.objectContaining({
        topologyKey: "kubernetes.io/hostname",
        minDomains: 3,
        whenUnsatisfiable: "DoNotSchedule"
      })
    );
    expect(read("README.md")).toContain("--values values/kamaji-etcd.yaml");
    expect(generate({hostedControlPlanes: "k0smotron"}).read("values/kamaji-etcd.yaml")).toBeUndefined();
  });
});
