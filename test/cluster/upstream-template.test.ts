import {execFile} from "node:child_process";
import {existsSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {sum} from "d3-array";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {listWorkloadClusterNamespaces} from "../../src/operations/config/context.js";
import {generateControllerAdmissionPolicies} from "../../src/operations/config/controllers/settings-policy.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {generateSizingOnlyConfigFiles} from "../../src/operations/config/sizing-overlays.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {CAPH_MISSING} from "../crds/hetzner-source.js";
import {findSharedObjects} from "../operations/config/clusters/shared-objects.js";
import {pricedContextFor} from "../support/priced-context.js";
import {startControlPlane} from "./control-plane.js";
import {sampleValueFor} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";
import {
  getProviderVersion,
  hasProviderSource,
  type ShippingProvider,
  shippedKinds,
  shippingProviders,
  writeReleases
} from "./provider-releases.js";

const presetVariables = {
  CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10",
  AZURE_CLIENT_ID: "made-before",
  AZURE_NODE_IDENTITY_NAME: "made-before",
  MANAGEMENT_AZURE_IDENTITY_NAME: "management-only",
  MANAGEMENT_GCP_PROJECT: "management-only",
  MANAGEMENT_AWS_ZONES: "eu-west-1a eu-west-1b eu-west-1c",
  MANAGEMENT_GCP_ZONES: "us-east1-b us-east1-c us-east1-d",
  NODE_IP_RANGE: "10.0.1.1-10.0.1.254"
};

/** OpenStack has no price book, so the user names the flavors. */
const openStackFlavors = {
  MANAGEMENT_CONTROL_PLANE_TYPE: "control-plane",
  MANAGEMENT_PLATFORM_TYPE: "platform",
  MANAGEMENT_OBSERVABILITY_TYPE: "observability"
};
const workspace = openWorkspace(30);
let releases: Readonly<Record<string, string>>;
let server: ApiServerProcess;

beforeAll(async () => {
  releases = await writeReleases(join(workspace.folder, "releases"));
  server = await startControlPlane(workspace);
  await installDefinitions(server.api, new Set([...(await shippedKinds()), "MachineHealthCheck"]), workspace.signal);
});
afterAll(() => workspace.close());

/** The fleets cover a cluster without workers, dedicated pools, and Thanos in one of two management clusters. */
const FLEETS: Partial<Record<ShippingProvider, ScenarioInput>> = {
  vsphere: {clusters: 8},
  aws: {clusters: 600, centraliseMetrics: true, managementClusters: 2, etcdNodes: "shared"}
};

const ZONES: Partial<Record<ShippingProvider, readonly string[]>> = {
  aws: presetVariables.MANAGEMENT_AWS_ZONES.split(" "),
  gcp: presetVariables.MANAGEMENT_GCP_ZONES.split(" "),
  azure: ["1", "2", "3"],
  oci: ["1", "2", "3"]
};

const buildContext = (provider: ShippingProvider, input?: ScenarioInput) =>
  pricedContextFor(
    {
      provider,
      platform: "flux",
      machineSizes: {workerVcpu: 6, workerGiB: 24, controlPlaneVcpu: 2, controlPlaneGiB: 8},
      ...(FLEETS[provider] ?? {clusters: 60, observabilityNodes: "own"}),
      ...input
    },
    {provider: getProviderVersion(provider)}
  );

/**
 * Writes a fleet's files, and returns their folder and an environment with every variable that variables.sh
 * requires.
 */
function prepareFleet(
  provider: ShippingProvider,
  groups = ["bootstrap"],
  input?: ScenarioInput
): {folder: string; env: Record<string, string | undefined>} {
  const folder = join(workspace.folder, [provider, ...groups, ...Object.keys(input ?? {})].join("-"));
  const files = generateConfigFiles(buildContext(provider, input), groups);
  writeFilesToDirectory(folder, files, {force: true});
  const text = readFileSync(join(folder, "variables.sh"), "utf8");
  const requiredNames = [...(/needed_here=\(([^)]*)\)/.exec(text)?.[1] ?? "").matchAll(/\w+/g)].map(([name]) => name);
  const filled = requiredNames.map((name) => [name, sampleValueFor(name)]);
  const env = {...process.env, ...releases, ...Object.fromEntries(filled), ...presetVariables};
  return {folder, env: provider === "openstack" ? {...env, ...openStackFlavors} : env};
}

/** Generates a cluster with the real clusterctl and kubectl, applies it, and returns its objects. */
async function createCluster(
  provider: ShippingProvider,
  size: string,
  values = {},
  input?: ScenarioInput
): Promise<KubernetesManifest[]> {
  const {folder, env} = prepareFleet(provider, ["bootstrap"], input);
  for (const namespace of listWorkloadClusterNamespaces(buildContext(provider, input)))
    await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  const outputPath = join(folder, "cluster.yaml");
  const kubectl = join(folder, "kubectl");
  const program = `${await buildGoProgram("kubectl")} --kubeconfig=${server.kubeconfig("admin")}`;
  writeFileSync(kubectl, `#!/usr/bin/env bash\nexec ${program} "$@"\n`, {mode: 0o755});
  const programs = {KUBECTL: kubectl, CLUSTERCTL: await buildGoProgram("clusterctl")};
  const options = {env: {...env, ...programs, ...values, OUT: outputPath}};
  await promisify(execFile)("bash", [join(folder, "cluster.sh"), `${provider}-${size}`, size], options);
  const objects = parseAllDocuments(readFileSync(outputPath, "utf8")).map(
    (document) => document.toJS() as KubernetesManifest
  );
  for (const object of objects) await server.api.apply(object);
  return objects;
}

const specs = (objects: readonly KubernetesManifest[], kind: string) =>
  objects.filter((object) => object.kind === kind).map(({spec}) => JSON.stringify(spec));

/** Returns the control plane and each MachineDeployment, with the templates that they refer to. */
function readPools(objects: readonly KubernetesManifest[]) {
  const resolve = (ref: {kind: string; name: string}) =>
    JSON.parse(
      specs(
        objects.filter(({metadata}) => metadata.name === ref.name),
        ref.kind
      ).join()
    ).template.spec;
  const {replicas, machineTemplate, kubeadmConfigSpec} = JSON.parse(specs(objects, "KubeadmControlPlane").join());
  const {infrastructureRef} = machineTemplate.spec ?? machineTemplate;
  const controlPlane = {
    replicas,
    zone: undefined,
    labels: {"node-role.kubernetes.io/control-plane": ""},
    name: infrastructureRef.name,
    machine: resolve(infrastructureRef),
    kubeadm: kubeadmConfigSpec
  };
  const workers = specs(objects, "MachineDeployment").map((text) => {
    const {
      replicas,
      template: {metadata, spec}
    } = JSON.parse(text);
    return {
      replicas,
      zone: spec.failureDomain,
      labels: metadata?.labels,
      name: spec.infrastructureRef.name,
      machine: resolve(spec.infrastructureRef),
      kubeadm: resolve(spec.bootstrap.configRef)
    };
  });
  return [controlPlane, ...workers];
}

const sizeFields = (vcpu: number, GiB: number) => ({
  vsphere: {numCPUs: vcpu, memoryMiB: 1_024 * GiB},
  proxmox: {numSockets: 1, numCores: vcpu, memoryMiB: 1_024 * GiB},
  nutanix: {vcpusPerSocket: 1, vcpuSockets: vcpu, memorySize: `${GiB}Gi`},
  oci: {shapeConfig: {ocpus: String(vcpu / 2), memoryInGBs: String(GiB)}}
});

/** Text from each provider's template or patches that the planned flags must not replace. */
const KEPT_SETTINGS: Partial<Record<ShippingProvider, RegExp>> = {
  gcp: /multizone = true/,
  hetzner: /"apiServer":\{"extraArgs":\[\{"name":"kubelet-preferred-address-types","value":"InternalIP"/,
  nutanix: /"scheduler":\{"extraArgs":\[\{"name":"tls-cipher-suites"/,
  proxmox: /provider-id/
};

describe("clusters built from upstream templates", () => {
  for (const provider of shippingProviders.filter((name) => name !== "metal3"))
    test(`the ${provider} management cluster can run 250 pods per node`, async ({skip}) => {
      skip(!hasProviderSource(provider), CAPH_MISSING);
      const objects = await createCluster(provider, "management-cluster", {}, {overrides: {"rule/node-pods": 250}});
      const [controlPlane, ...workers] = readPools(objects).map(({kubeadm}) => JSON.stringify(kubeadm));

      for (const kubeadm of workers.length ? workers : [controlPlane])
        expect(kubeadm).toMatch(/"max-pods"(,"value")?:"250"/);
      expect(controlPlane).toMatch(/"node-cidr-mask-size"(,"value")?:"23"/);
      expect(specs(objects, "Cluster").join()).toMatch(/"pods":\{"cidrBlocks":\["[\d.]+\/16"/);
    });

  for (const provider of shippingProviders.filter((name) => name !== "metal3"))
    test(`the ${provider} management cluster has the machines on the BOM and exposes etcd metrics`, async ({skip}) => {
      skip(!hasProviderSource(provider), CAPH_MISSING);
      const objects = await createCluster(provider, `management-cluster${provider === "aws" ? "-thanos" : ""}`);
      const pools = readPools(objects);
      const lines =
        buildContext(provider).plan.provisioned?.lines.filter(
          (line) => line.managementCluster === "mc1" || line.role.startsWith("thanos-")
        ) ?? [];
      const zones = ZONES[provider];
      expect(pools).toHaveLength(1 + (lines.length - 1) * (zones?.length ?? 1));
      expect(objects.filter(({kind}) => kind.endsWith("MachineTemplate"))).toHaveLength(lines.length);

      for (const {role, count, item, vcpu, memoryGiB, disk, systemDisk} of lines) {
        const key = `node-role.kubernetes.io/${role}`;
        const parts = pools.filter(({labels}) => key in labels);
        const [pool] = parts;
        const rootType = (systemDisk ?? disk)?.item;
        const machine = {
          ...sizeFields(vcpu.plan, memoryGiB.plan),
          aws: {instanceType: item, rootVolume: {type: rootType}},
          gcp: {instanceType: item, rootDeviceType: rootType},
          azure: {
            vmSize: item,
            osDisk: {diskSizeGB: systemDisk?.sizeGiB ?? (role === "observability" ? 40 : disk?.sizeGiB.plan)}
          },
          hetzner: {type: item},
          openstack: {flavor: role}
        }[provider];
        for (const part of parts) expect(part, role).toMatchObject({machine});
        const replicas = parts.map((part) => part.replicas);
        expect(sum(replicas), role).toBe(count.plan);
        expect(Math.max(...replicas) - Math.min(...replicas), role).toBeLessThanOrEqual(1);
        if (zones && role !== "control-plane") expect(parts.map(({zone}) => zone).sort(), role).toEqual(zones);

        const otherTaints = pools.length === 1 ? [] : undefined;
        expect(pool?.kubeadm.joinConfiguration.nodeRegistration.taints, role).toEqual(
          /^(observability|thanos-)/.test(role) ? [{key, effect: "NoSchedule"}] : otherTaints
        );
        if (provider === "azure")
          expect(pool?.kubeadm.files[0].contentFrom.secret.name).toBe(`${pool?.name}-azure-json`);
      }

      const [controlPlane = ""] = specs(objects, "KubeadmControlPlane");
      for (const text of ["http://0.0.0.0:2381", "bind-address", "quota-backend-bytes"])
        expect(controlPlane).toContain(text);
      expect(controlPlane).toMatch(KEPT_SETTINGS[provider] ?? /cloud-provider/);
      expect(specs(objects, "VSphereMachineTemplate").join()).not.toContain("storagePolicyName");
    });

  test("a chosen count, instance type and disk reach the machines, in a region with two zones", async () => {
    const input = {
      managementClusters: 1,
      centraliseMetrics: false,
      observabilityNodes: "own" as const,
      pools: ["platform=7:r6i.4xlarge:300GiB"]
    };
    const objects = await createCluster("aws", "management-cluster", {MANAGEMENT_AWS_ZONES: "west-a west-c"}, input);
    const parts = readPools(objects).filter(({labels}) => "node-role.kubernetes.io/platform" in labels);

    expect(parts.map(({replicas}) => replicas).sort()).toEqual([2, 2, 3]);
    expect(parts.map(({zone}) => zone).sort()).toEqual(["west-a", "west-a", "west-c"]);
    for (const {machine} of parts)
      expect(machine).toMatchObject({instanceType: "r6i.4xlarge", rootVolume: {size: 300}});
  });

  test("Azure workers have no zone in a region without zones", async () => {
    const pools = readPools(await createCluster("azure", "management-cluster", {MANAGEMENT_AZURE_ZONES: "none"}));
    expect(pools.filter(({zone}) => zone)).toEqual([]);
  });

  const peered = {centraliseMetrics: true, remoteWritePath: "private", managementClusters: 1} as const;

  test("a peered AWS cluster gets its own address range", async () => {
    const objects = await createCluster("aws", "management-cluster", {NETWORK_CIDR: "10.7.16.0/20"}, peered);
    const {network} = JSON.parse(specs(objects, "AWSCluster").join());
    expect(network.vpc.cidrBlock).toBe("10.7.16.0/20");
    expect(network.cni.cniIngressRules).not.toEqual([]);
  });

  test("a peered Azure cluster divides its address range between two subnets", async () => {
    // cluster.sh creates the identity for the metrics bucket with az.
    writeFileSync(join(workspace.folder, "az"), "#!/bin/sh\necho stub\n", {mode: 0o755});
    const values = {NETWORK_CIDR: "10.7.16.0/20", PATH: `${workspace.folder}:${process.env.PATH}`};
    const objects = await createCluster("azure", "management-cluster", values, peered);
    expect(JSON.parse(specs(objects, "AzureCluster").join()).networkSpec).toMatchObject({
      vnet: {name: "azure-management-cluster-vnet", cidrBlocks: ["10.7.16.0/20"]},
      subnets: [{cidrBlocks: ["10.7.16.0/21"]}, {cidrBlocks: ["10.7.24.0/21"]}]
    });
  });

  test.each([
    ["aws", /iamInstanceProfile":"[^"]+/g],
    ["azure", /userAssignedIdentities\/[^"]+/g],
    ["gcp", /"project":"[^"]+/g]
  ] as const)("the %s management cluster shares no identity with a workload cluster", async (provider, pattern) => {
    const listIdentities = async (size: string): Promise<string[]> =>
      JSON.stringify(await createCluster(provider, size)).match(pattern) ?? [];
    const management = await listIdentities("management-cluster");
    const workload = await listIdentities("cluster");

    expect(Math.min(management.length, workload.length)).toBeGreaterThan(0);
    expect(management.filter((identity) => workload.includes(identity))).toEqual([]);
  });

  for (const provider of ["vsphere", "proxmox", "nutanix", "oci"] as const)
    test(`a ${provider} workload cluster has the scenario's machine sizes`, async () => {
      const worker = sizeFields(6, 24)[provider];
      const controlPlane = provider === "nutanix" ? worker : sizeFields(2, 8)[provider]; // CAPX has one template
      expect(readPools(await createCluster(provider, "cluster"))).toMatchObject([
        {machine: controlPlane},
        {machine: worker}
      ]);
    });

  test("a vSphere password can contain quotes, and reaches only the Secrets that the cluster refers to", async () => {
    const password = `it's "\\#1"`;
    const objects = await createCluster("vsphere", "cluster", {VSPHERE_PASSWORD: password});
    expect(JSON.stringify(objects)).not.toContain("#1");

    const secrets = `/api/v1/namespaces/${objects[0]?.metadata.namespace}/secrets`;
    const login = (await server.api.get(`${secrets}/vsphere-cluster`)) as {data: {password: string}};
    expect(atob(login.data.password)).toBe(password);

    const resources: {kind: string; name: string}[] = JSON.parse(specs(objects, "ClusterResourceSet").join()).resources;
    expect(resources).toHaveLength(4);
    for (const {kind, name} of resources)
      if (kind === "Secret") await server.api.get(`${secrets}/${name}`);
      else expect(objects).toContainEqual(expect.objectContaining({kind, metadata: expect.objectContaining({name})}));
  });

  test("optional vSphere fields are kept only if they have a value", async () => {
    const [{machine} = {}] = readPools(await createCluster("vsphere", "cluster", {VSPHERE_FOLDER: "/dc/vm/fleet"}));
    expect(machine.folder).toBe("/dc/vm/fleet");
    expect(machine).not.toHaveProperty("resourcePool");
  });

  test("names that are numbers remain strings", async () => {
    const [nutanix] = readPools(await createCluster("nutanix", "cluster", {NUTANIX_SUBNET_NAME: "100"}));
    expect(nutanix?.machine.subnet).toEqual([{type: "name", name: "100"}]);
    const [, openStack] = readPools(await createCluster("openstack", "cluster", {OPENSTACK_NODE_MACHINE_FLAVOR: "2"}));
    expect(openStack?.machine.flavor).toBe("2");
  });
});

describe("templates that build.sh exports", () => {
  for (const provider of shippingProviders)
    test(`a ${provider} template renders, and shares no object between clusters`, async ({skip}) => {
      skip(!hasProviderSource(provider), CAPH_MISSING);
      const {folder, env} = prepareFleet(provider, []);
      const clusterctl = await buildGoProgram("clusterctl");
      const options = {cwd: join(folder, "clusters/upstream"), env: {...env, KUBECONFIG: server.kubeconfig("admin")}};
      const programs = {KUBECTL: await buildGoProgram("kubectl"), CLUSTERCTL: clusterctl};
      await promisify(execFile)("./build.sh", [getProviderVersion(provider)], {
        ...options,
        env: {...options.env, ...programs, VSPHERE_PASSWORD: "TOP-SECRET", NUTANIX_PASSWORD: "TOP-SECRET"}
      });

      const paths = ["template-cluster.yaml", "credentials.yaml"].map((name) => join(options.cwd, name));
      const text = paths.flatMap((path) => (existsSync(path) ? readFileSync(path, "utf8") : [])).join("---\n");
      expect(text).not.toMatch(/TOP-SECRET|-of-cluster/);
      expect(findSharedObjects(text)).toEqual([]);

      const generate = `. ../../variables.sh && ${clusterctl} generate yaml --from template-cluster.yaml`;
      const {stdout} = await promisify(execFile)("bash", ["-c", generate], {
        ...options,
        env: {...options.env, CLUSTER_NAME: "shop", KUBERNETES_VERSION: "v1.35.2"}
      });
      expect(stdout).toContain("version: v1.35.2");
    });
});

describe("the generated admission policy for controllers", () => {
  test("applies the planned settings to a recreated controller Deployment", async () => {
    const context = pricedContextFor({
      clusters: 400,
      provider: "aws",
      capiVersion: "v1.14",
      syncPeriodMin: 20,
      pools: ["controllers=2"]
    });
    const folder = join(workspace.folder, "sizing");
    const kubectl = await buildGoProgram("kubectl");
    const run = async (...args: string[]) =>
      (await promisify(execFile)(kubectl, [`--kubeconfig=${server.kubeconfig("admin")}`, ...args], {cwd: folder}))
        .stdout;

    const [version = ""] = readdirSync(join(`${releases.RELEASES}`, "cluster-api")).filter((name) =>
      name.startsWith("v")
    );
    const released = readFileSync(join(`${releases.RELEASES}`, "cluster-api", version, "components.yaml"), "utf8");
    writeFilesToDirectory(folder, [
      ...generateSizingOnlyConfigFiles(context),
      ...generateControllerAdmissionPolicies(context)
    ]);
    writeFileSync(
      join(folder, "core.yaml"),
      released.split(/^---\n/m).find((text) => /^kind: Deployment$/m.test(text)) ?? ""
    );
    writeFileSync(join(folder, "kustomization.yaml"), "resources: [core.yaml]\ncomponents: [controllers]\n");
    await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: "capi-system"}});

    const create = async (...source: string[]) =>
      JSON.parse(await run("create", "--dry-run=server", "-o=json", ...source)).spec;
    const tuned = await create("-k", ".");
    expect(tuned.replicas).toBe(2);
    expect(tuned.template.spec.affinity).toHaveProperty("nodeAffinity");
    expect(tuned.template.spec.affinity.podAntiAffinity).toHaveProperty(
      "requiredDuringSchedulingIgnoredDuringExecution"
    );
    expect(tuned.template.spec.containers[0].args).toContainEqual(expect.stringMatching(/^--sync-period=20m/));
    await run("apply", "--server-side", "-f", "controllers/settings-policy.yaml");
    await expect.poll(() => create("-f", "core.yaml"), {timeout: 30_000, interval: 1_000}).toEqual(tuned);
  });
});
