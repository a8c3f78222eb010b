// Reads the generated node pools back, and compares them with the BOM.

import {range, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {scaleTierPresets} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {generateBootstrapFiles} from "../../../src/operations/config/bootstrap.js";
import {listNodePools} from "../../../src/operations/config/node-pools.js";
import {listConfigNotices} from "../../../src/operations/config/notices.js";
import {generateSizingOnlyConfigFiles} from "../../../src/operations/config/sizing-overlays.js";
import {pricedContextFor} from "../../support/priced-context.js";

const clouds = ["aws", "azure", "gcp", "oci", "hetzner"] as const;

const plans: readonly {label: string; input: ScenarioInput}[] = [
  ...scaleTierPresets,
  {
    label: "an edited BOM",
    input: {clusters: 60, pools: ["control-plane=5:8x32", "platform=7:16x64", "observability=4"]}
  }
];

function readPoolValues(input: ScenarioInput) {
  const context = pricedContextFor(input);
  const file = generateSizingOnlyConfigFiles(context).find(({path}) => path === "values/node-pools.yaml");
  return {plan: context.plan, pools: parse(file?.text ?? "").nodePools};
}

describe.each(clouds)("node pools on %s", (provider) => {
  test.each(plans)("equal the BOM and spread evenly over the zones: $label", ({input}) => {
    const {plan, pools} = readPoolValues({...input, provider});
    const lines = (plan.provisioned?.lines ?? []).filter(
      ({role, managementCluster}) => managementCluster === plan.selectedClusterId || /^(?:thanos|fleet)-/.test(role)
    );
    expect(Object.keys(pools).sort()).toEqual(lines.map(({role}) => role).sort());

    for (const {role, count, vcpu, memoryGiB, item} of lines) {
      const size = {replicas: count.plan, vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, instanceType: item};
      expect(pools[role], role).toMatchObject(size);
      const even = range(3).map((zone) => Math.floor((count.plan + zone) / 3));
      const generated = pools[role].nodesPerZone?.toSorted((a: number, b: number) => a - b);
      expect(generated, role).toEqual(provider === "hetzner" ? undefined : even);
    }
  });

  // Bootstrap does not build external etcd.
  test.each(plans)("become MachineDeployments with the BOM's worker count: $label", ({input}) => {
    const context = pricedContextFor({...input, provider, etcdNodes: "shared"});
    const files = new Map(generateBootstrapFiles(context).map(({path, text}) => [path, text]));
    const read = (folder: string) => parse(files.get(`clusters/upstream/${folder}/kustomization.yaml`) ?? "");
    const folders: string[] = read("management-cluster").resources.slice(1, -1);
    const countReplicas = (folder: string): number =>
      read(`management-cluster/${folder}`)
        .patches.flatMap(({patch}: {patch: string}) => parse(patch).spec?.replicas ?? [])
        .at(-1);

    const {provisioned, selectedClusterId} = context.plan;
    const workers = provisioned?.lines.filter(
      ({role, managementCluster}) => managementCluster === selectedClusterId && role !== "control-plane"
    );
    expect(workers?.length).toBeGreaterThan(1);
    for (const {role, count} of workers ?? []) {
      const parts = folders.filter((folder) => folder.startsWith(role));
      expect(parts, role).toHaveLength(provider === "hetzner" ? 1 : 3);
      expect(sum(parts, countReplicas), role).toBe(count.plan);
    }
  });
});

describe("chosen hardware", () => {
  test.each([
    ["aws", "r6i.4xlarge", {instanceType: "r6i.4xlarge", rootVolume: {size: 300}}],
    ["azure", "Standard_E16s_v5", {vmSize: "Standard_E16s_v5"}],
    ["gcp", "n2-highmem-16", {instanceType: "n2-highmem-16", rootDeviceSize: 300}],
    ["hetzner", "ccx43", {type: "ccx43"}],
    ["oci", "16x128", {shapeConfig: {ocpus: "8", memoryInGBs: "128"}, bootVolumeSizeInGBs: "300"}],
    ["vsphere", "16x128", {numCPUs: 16, memoryMiB: 131_072, diskGiB: 300}]
  ] as const)("reaches the %s machine template", (provider, size, machineSpec) => {
    const {platform} = readPoolValues({
      clusters: 60,
      provider,
      observabilityNodes: "own",
      pools: [`platform=5:${size}:300GiB`]
    }).pools;
    expect(platform).toMatchObject({replicas: 5, machineSpec});
  });

  test("adds nodes without moving any to another zone", () => {
    const spread = (count: number) =>
      listNodePools(pricedContextFor({clusters: 60, provider: "aws", pools: [`platform=${count}`]})).find(
        ({role}) => role === "platform"
      )?.nodesPerZone ?? [];
    for (const count of [2, 3, 4]) {
      const added = spread(count + 1).map((nodes, zone) => nodes - Number(spread(count)[zone]));
      expect(added.sort()).toEqual([0, 0, 1]);
    }
  });
});

describe("persistent volumes", () => {
  /** Returns the GiB that the generated pods claim, and the GiB that the BOM leaves for them on a pool. */
  function compareClaims(role: string, input: ScenarioInput) {
    const context = pricedContextFor({provider: "gcp", ...input});
    const files = generateSizingOnlyConfigFiles(context);
    const read = (name: string) => parse(files.find(({path}) => path === `values/${name}.yaml`)?.text ?? "{}");
    const {replicas, storageSpec} = read("kube-prometheus-stack").prometheus.prometheusSpec;
    const ingesters = read("thanos")["thanos-ingester"];
    const claimedGB =
      replicas * Number.parseFloat(storageSpec.volumeClaimTemplate.spec.resources.requests.storage) +
      (ingesters ? ingesters.replicas * Number.parseFloat(ingesters.persistence.size) : 0);
    const pool = read("node-pools").nodePools[role];
    return {pool, claimed: (claimedGB * 1e9) / 2 ** 30, available: pool.replicas * (pool.dataDisk?.sizeGiB ?? 0)};
  }

  test("fit in the priced storage of workers that also run Prometheus", () => {
    const {claimed, available} = compareClaims("platform", {
      clusters: 100,
      centraliseMetrics: true,
      observabilityNodes: "shared"
    });
    expect(claimed).toBeGreaterThan(100);
    expect(claimed).toBeLessThanOrEqual(available);
  });

  test("leave the rest of a chosen worker disk to the root disk", () => {
    const {pool, claimed, available} = compareClaims("platform", {clusters: 100, pools: ["platform=4:300GiB"]});
    expect(pool.rootDisk.sizeGiB + pool.dataDisk.sizeGiB).toBe(300);
    expect(available - claimed).toBeGreaterThanOrEqual(0);
    expect(available - claimed).toBeLessThan(4);
  });

  test.each([
    {clusters: 100, pools: ["observability=2:2000GiB"]},
    {clusters: 600, centraliseMetrics: true, pools: ["observability=6:2000GiB"]}
  ])("fill a chosen observability disk: %j", (input) => {
    const {claimed, available} = compareClaims("observability", input);
    expect(claimed / available).toBeCloseTo(1, 2);
  });
});

describe("warnings about what the files leave to the user", () => {
  const listCodes = (input: ScenarioInput) =>
    listConfigNotices(pricedContextFor({clusters: 60, ...input})).map(({code}) => code);

  test.each([...clouds, "vsphere"] as const)("on %s, cover zones and address ranges", (provider) => {
    const codes = listCodes({provider, survive: "zone", centraliseMetrics: true, remoteWritePath: "private"});
    expect(codes.includes("single-zone")).toBe(["hetzner", "vsphere"].includes(provider));
    expect(codes.includes("overlapping-networks")).toBe(["gcp", "oci", "hetzner"].includes(provider));
    expect(listCodes({provider}).join()).not.toMatch(/single-zone|overlapping-networks/);
  });
});

describe("the default StorageClass", () => {
  const readParameters = (input: ScenarioInput) => {
    const files = generateBootstrapFiles(pricedContextFor({clusters: 300, centraliseMetrics: true, ...input}));
    const script = files.find(({path}) => path === "management.sh")?.text ?? "";
    return JSON.parse(/^parameters: (.*)$/m.exec(script)?.[1] ?? "");
  };

  // The parameters are from the Azure Disk CSI driver's docs/driver-parameters.md.
  test("has the priced Premium SSD v2 on Azure, which does not support host caching", () => {
    expect(readParameters({provider: "azure"})).toEqual({skuName: "PremiumV2_LRS", cachingMode: "None"});
  });

  test("keeps the driver's default if another price book is used", () => {
    expect(readParameters({provider: "azure", priceBook: "aws"})).toEqual({});
  });
});
