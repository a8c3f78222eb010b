// Finds each assumption of the sizing in the files that `headroom config` writes without further flags.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {capiControllerManagerDisplayNames} from "../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {getLargestManagementClusterLoad} from "../../../src/operations/config/context.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {findMaxPods} from "../../../src/operations/config/pod-limit.js";
import {pricedContextFor} from "../../support/priced-context.js";

type Manifest = ReturnType<typeof parse>;

const dense = {"rule/node-pods": 250};

const fleets: Readonly<Record<string, ScenarioInput>> = {
  "the example": initialExampleScenario,
  "NKP with 21,000 machines": {clusters: 300, machines: 21_000, edition: "ultimate"},
  "NKP with a year of metrics": {clusters: 600, prometheusRetentionDays: 365},
  "NKP with 250 pods per node": {clusters: 900, overrides: dense},
  "NKP with a Prometheus pair": {clusters: 60, centraliseMetrics: true},
  "NKP Starter with Thanos": {clusters: 20, platform: "nkp-starter", centraliseMetrics: true},
  "NKP with 400 clusters": {clusters: 400},
  "vSphere with Receive": {provider: "vsphere", clusters: 500, centraliseMetrics: true},
  "AWS with all metrics": {provider: "aws", clusters: 100, centraliseMetrics: true, metricsFilter: "all"},
  "Metal3 with 250 pods per node": {provider: "metal3", clusters: 800, overrides: dense}
};

/** Converts a quantity such as 512Mi or 100Gi to GB. */
const toGB = (quantity: string) => (Number.parseFloat(quantity) * (quantity.endsWith("Gi") ? 2 ** 30 : 2 ** 20)) / 1e9;

describe.each(Object.entries(fleets))("the default folder of %s", (_, input) => {
  const context = pricedContextFor(input);
  const {plan} = context;
  const {scenario, selectedClusterId} = plan;
  const load = getLargestManagementClusterLoad(context);
  const files = new Map(generateConfigFiles(context).map(({path, text}) => [path, text]));
  const read = (end: string) => [...files].find(([path]) => path === end || path.endsWith(`/${end}`))?.[1] ?? "";
  const readObjects = (end: string): Manifest[] => parseAllDocuments(read(end)).map((one) => one.toJS());
  const up = read("up.sh");
  const isNkp = up.includes("nkp=");
  const pods = plan.poolLoads
    .filter(({lineIds}) => lineIds.some((id) => id.startsWith(`${selectedClusterId}-`)))
    .flatMap((pool) => pool.pods);
  const findReplicas = (name: string) => sum(pods, (pod) => (pod.name === name ? pod.replicas : 0));
  const hasReceive = findReplicas("Thanos Receive ingesters") > 0;
  const calls = read("patch-controllers.sh")
    .split(/^patch_manager /m)
    .slice(1);

  test("sets the API rate limits that the limit check uses", () => {
    expect(up).toContain("controllers/patch-controllers.sh");
    for (const [index, id] of ["core", "kcp", "cabpk"].entries()) {
      const {tunedQps, defaultQps} = load.controllers.find((controller) => controller.id === id) ?? {};
      const qps = /--kube-api-qps=(\d+)/.exec(calls[index] ?? "")?.[1] ?? defaultQps;
      expect(Number(qps), id).toBeGreaterThanOrEqual(Number(tunedQps));
    }
  });

  test("runs the two replicas of each controller that the plan has room for", () => {
    expect(Object.values(capiControllerManagerDisplayNames).map(findReplicas)).toEqual([2, 2, 2, 2]);
    expect(calls.length).toBeGreaterThanOrEqual(4);
    expect(new Set(calls.map((call) => /^ +(\d+) \\$/m.exec(call)?.[1]))).toEqual(new Set(["2"]));
  });

  test("sets the planned pods per node, with an address for each", () => {
    const maxPods = findMaxPods("platform", context);
    const kubeadm = read("kubeadm/stacked-etcd.yaml") + read("kubeadm/external-etcd.yaml");
    const found = /(?:default_pods=|maxPods: )(\d+)/.exec(isNkp ? up : kubeadm)?.[1];
    expect(found && Number(found)).toBe(maxPods);
    expect(/podSubnet: \S+\/16/.test(kubeadm) && /node-cidr-mask-size\n +value: "23"/.test(kubeadm)).toBe(
      !isNkp && maxPods === 250
    );
  });

  test("starts every metrics pod that the plan has room for", () => {
    const objects = readObjects(`${selectedClusterId}/thanos-receive.yaml`);
    const count = (kind: string, name: string) =>
      sum(objects, (one) => (one.kind === kind && one.metadata.name.startsWith(name) ? one.spec.replicas : 0));
    expect(/^ *\.\/metrics\.sh "\$site"/m.test(up)).toBe(scenario.centraliseMetrics);
    expect(read("metrics.sh").includes('"$site/thanos-receive.yaml"')).toBe(hasReceive);
    expect(count("StatefulSet", "thanos-ingester")).toBeGreaterThanOrEqual(findReplicas("Thanos Receive ingesters"));
    expect(count("Deployment", "thanos-mixin-query")).toBe(findReplicas("Thanos Query for the standard alerts"));
    expect(count("ThanosRuler", "mixins")).toBe(findReplicas("Thanos Ruler for the standard alerts"));
    expect(count("ThanosRuler", "mixins") > 0).toBe(hasReceive);
  });

  test("evaluates the standard alerts if the agents send their series", () => {
    const owners = [...read("metrics.sh").matchAll(/^ *owner=(\S+)/gm)].map(([, owner]) => owner);
    const evaluators = ["thanos-receive", "prometheus"].flatMap((name) =>
      readObjects(`${selectedClusterId}/${name}.yaml`)
    );
    const selecting = evaluators.filter(
      ({spec}) => owners.length && spec?.ruleSelector?.matchLabels["app.kubernetes.io/part-of"] === owners.at(-1)
    );
    const expected = hasReceive ? "ThanosRuler" : "Prometheus";
    expect(selecting.map(({kind}) => kind)).toEqual(scenario.centraliseMetrics ? [expected] : []);
    expect(files.has("monitoring/mixin-values.yaml")).toBe(scenario.centraliseMetrics);
  });

  test("gives Prometheus the planned memory and disk", () => {
    const [own] = readObjects(`${selectedClusterId}/prometheus.yaml`);
    const raised = parse(read("nkp-kube-prometheus-stack.yaml"))?.prometheus.prometheusSpec;
    // NKP's defaults are from kommander-applications, kube-prometheus-stack 82.13.6.
    const limit = (own?.spec ?? raised)?.resources.limits.memory ?? "10922Mi";
    const disk: string =
      (own?.spec.storage ?? raised?.storageSpec)?.volumeClaimTemplate.spec.resources.requests.storage ?? "100Gi";
    const diskGB = disk.endsWith("G") ? Number.parseFloat(disk) : toGB(disk);
    // With Thanos Receive, Prometheus holds only the management cluster's own series.
    const share = hasReceive ? load.capiSeries.likely / load.series.likely : 1;
    expect(toGB(limit)).toBeGreaterThanOrEqual(share * load.prometheusMemoryGB.likely);
    expect(diskGB).toBeGreaterThanOrEqual(share * load.prometheusDiskGB.likely);
    expect(up.includes("./nkp-overrides.sh")).toBe(isNkp);
  });
});

test("the series per Machine are those that the generated kube-state-metrics configuration exports", () => {
  const input = {provider: "vsphere", clusters: 100, machines: 2_000, managementClusters: 1} as const;
  const countSeries = (machines: number) =>
    getLargestManagementClusterLoad(pricedContextFor({...input, machines, growthPercent: 0})).capiSeries.likely;
  const config = generateConfigFiles(pricedContextFor(input)).find(({path}) => path.endsWith("metrics-config.yaml"));
  const {resources} = parse(parse(config?.text ?? "").data["cluster-api.yaml"]).spec;
  const metrics: Manifest[] = resources.find(
    ({groupVersionKind}: Manifest) => groupVersionKind.kind === "Machine"
  ).metrics;
  expect(countSeries(2_100) - countSeries(2_000)).toBe(100 * sum(metrics, ({each}) => each.stateSet?.list.length ?? 1));
});

test("a management cluster with over 64 nodes of 250 pods gets a pod network with room to double", () => {
  const input: ScenarioInput = {provider: "vsphere", clusters: 100, overrides: dense, pools: ["platform=70:8x32"]};
  const kubeadm = generateConfigFiles(pricedContextFor(input)).find(({path}) => path.startsWith("kubeadm/"));
  expect(kubeadm?.text).toContain("podSubnet: 172.24.0.0/13");
});

describe("the default folder", () => {
  const generate = (input: ScenarioInput) => {
    const context = pricedContextFor(input);
    return {...context, files: new Map(generateConfigFiles(context).map(({path, text}) => [path, text]))};
  };
  const readPatches = (text = "") => parse(text).patches.map(({patch}: {patch: string}) => parse(patch));

  test("builds each NKP management cluster with the workers of its own BOM line", () => {
    const regions = [
      {name: "east", share: 0.8},
      {name: "west", share: 0.2}
    ];
    const {plan, files} = generate({clusters: 900, regions, layout: "regional"});
    const [east, west] = plan.bill.filter(({role}) => role === "platform").map(({nodes}) => nodes.plan);
    expect(west).not.toBe(east);
    expect(files.get("variables.sh")).toContain(`--worker-replicas ${east} `);
    expect(files.get("up.sh")?.split("== mc2 ]]; then")[1]?.split("\nfi")[0]).toContain(`--worker-replicas ${west} `);
    expect(files.get("README.md")).toContain("./up.sh mc1");
  });

  test.each(["aws", "azure", "gcp"] as const)("labels managed clusters on %s for the metrics agent", (provider) => {
    const {files} = generate({
      provider,
      hostedControlPlanes: "managed",
      controlPlaneMachines: 0,
      centraliseMetrics: true
    });
    const folder = /\n +overlay (\S+) \|\n +deliver\nfi/.exec(files.get("cluster.sh") ?? "")?.[1];
    const cluster = readPatches(files.get(`${folder}/kustomization.yaml`)).find(
      ({kind}: Manifest) => kind === "Cluster"
    );
    expect(Object.keys(cluster.metadata.labels)).toEqual(["metrics", "metrics-of"]);
  });

  test("keeps an edge cluster on the hosts of its site", () => {
    const {files} = generate({provider: "metal3", connection: "unsteady"});
    const [patch] = readPatches(files.get("clusters/host-site/kustomization.yaml"));
    expect(patch.spec.template.spec.hostSelector.matchLabels.site).toMatch(/^\$\{HOST_SITE\}$/);
    expect(files.get("cluster.sh")).toMatch(/--selector=site=\$HOST_SITE.*overlay clusters\/host-site/s);
  });

  test("limits a Prometheus on shared workers to their memory", () => {
    const {plan, files} = generate({clusters: 120, centraliseMetrics: true});
    const [, text = ""] = [...files].find(([path]) => path.endsWith("/prometheus.yaml")) ?? [];
    const prometheus = parseAllDocuments(text)
      .find((one) => one.get("kind") === "Prometheus")
      ?.toJS();
    const nodeGiB = Math.max(...plan.bill.map(({memoryGiB}) => memoryGiB.plan));
    expect(toGB(prometheus.spec.resources.limits.memory)).toBeLessThan((nodeGiB * 2 ** 30) / 1e9);
  });
});
