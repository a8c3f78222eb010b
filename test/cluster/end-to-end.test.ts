// Follows the generated README.md from start to finish for each provider and for NKP. The output is saved in LOGS.

import {spawn} from "node:child_process";
import {once} from "node:events";
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync
} from "node:fs";
import {rm} from "node:fs/promises";
import {basename, dirname, join, resolve} from "node:path";
import {text} from "node:stream/consumers";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace, waitUntil} from "../../lab/processes.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {prepareConfigFolderUpdate} from "../../src/operations/config/user-values/update-folder.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {CAPH_MISSING} from "../crds/hetzner-source.js";
import {fleetContextFor} from "../support/fleet-context.js";
import {isFullRun} from "../support/tries.js";
import {firingAlerts} from "./firing-alerts.js";
import {sampleValueFor} from "./generated-objects.js";
import {type ManagementCluster, startManagementCluster} from "./management-cluster.js";
import {hasProviderSource, type ShippingProvider, writeReleases} from "./provider-releases.js";

const LOGS = "node_modules/.cache/headroom/end-to-end";
const SECRET = btoa("never to be committed");
const workspace = openWorkspace(60);
const kindWorkspace = openWorkspace(40);
const WAITING = join(workspace.folder, "waiting");
const STOPS = join(workspace.folder, "stops");
/**
 * Steps are also identified by their kubeconfig's name. This copy has the name that management.sh uses, so that no
 * step is interrupted twice.
 */
const MANAGEMENT_KUBECONFIG = join(workspace.folder, "management.kubeconfig");
const BUCKET = join(workspace.folder, "bucket");
const home = join(workspace.folder, "home");
let kind: ManagementCluster | undefined;
let management: ManagementCluster | undefined;
let environment: Readonly<Record<string, string>>;

/** The number of commands in each vendor's quick start up to the first cluster, not counting variable assignments. */
const VENDOR_QUICK_START_STEPS = {
  vsphere: 5,
  aws: 7,
  azure: 7,
  gcp: 6,
  metal3: 5,
  nutanix: 5,
  openstack: 6,
  // These three are held to the shortest of the quick starts above.
  proxmox: 5,
  oci: 5,
  hetzner: 5,
  nkp: 2
};

type Setup = keyof typeof VENDOR_QUICK_START_STEPS;

const SETUPS: Setup[] = isFullRun
  ? (Object.keys(VENDOR_QUICK_START_STEPS) as Setup[])
  : ["vsphere", "proxmox", "oci", "hetzner", "nkp"];

const EXTRA_SETTINGS: Partial<Record<ShippingProvider, ScenarioInput>> = {
  vsphere: {platform: "flux", centraliseMetrics: true, managementClusters: 2}
};

/**
 * Writes a fleet's folder and returns helpers that run commands in it. Secrets are set in the environment, and other
 * variables use the examples in values.sh.
 */
function createFleet(name: string, input: ScenarioInput, wanted: string[] = []) {
  const folder = join(workspace.folder, name);
  const fleet = {clusters: 20, machines: 400, platform: "argo-cd", capiVersion: "v1.14", ...input} as const;
  writeFilesToDirectory(folder, prepareConfigFolderUpdate(fleetContextFor(fleet), wanted, () => undefined).files);
  const read = (path: string) => readFileSync(join(folder, path), "utf8");
  const secrets: Record<string, string> = {};
  const needed: string[] = /^needed_here=\(([^)]*)\)/m.exec(read("variables.sh"))?.[1]?.match(/\w+/g) ?? [];
  const filled = read("values.sh").replace(/^# (.*)\nexport (\w+)=.*:-\}"$/gm, (lines, about: string, id: string) => {
    if (about.includes(" Default: ")) return lines;
    if (about.includes("Secret:")) secrets[id] = id.endsWith("_URL") ? `https://example.com/${SECRET}` : SECRET;
    const example = /.*, such as (.*?)\.(?: Find it with |$)/.exec(about)?.[1] ?? sampleValueFor(id);
    return id in secrets || !needed.includes(id) ? lines : lines.replace(/\}"$/, () => `${example}}"`);
  });
  writeFileSync(`${folder}.filled`, filled);
  writeFileSync(`${folder}.cloud`, "");
  const fleetEnv = {
    ...secrets,
    CLOUD: `${folder}.cloud`,
    EDITOR: `cp ${folder}.filled`,
    ETCD_SNAPSHOT_TARGET: BUCKET,
    NUTANIX_REGISTRY_USERNAME: "puller"
  };

  async function attempt(commands: string, cluster = management, extraEnv = {}) {
    const env = {...environment, ...fleetEnv, KUBECONFIG: cluster?.kubeconfig, ...extraEnv};
    const shell = spawn("bash", ["--norc", "-evc", `exec 2>&1\n${commands}`], {
      cwd: folder,
      env,
      signal: workspace.signal
    });
    const printed = text(shell.stdout);
    const ended = once(shell, "close");
    try {
      const isOver = async () => {
        if (existsSync(WAITING)) await rm(WAITING).then(() => cluster?.provision(boot));
        return shell.exitCode !== null;
      };
      await waitUntil(isOver, workspace.signal, 50);
    } finally {
      shell.kill();
    }
    appendFileSync(join(LOGS, `${name}.log`), await printed);
    return {status: (await ended)[0], printed: await printed};
  }
  const run = async (...args: Parameters<typeof attempt>) => {
    const {status, printed} = await attempt(...args);
    expect(status, printed).toBe(0);
    return printed;
  };
  /**
   * Reruns commands until they succeed, making each step fail the first time. Returns the number of interruptions.
   */
  async function runWithInterruptions(commands: string, cluster = management, extraEnv = {}): Promise<number> {
    for (let stops = 0; ; stops++) {
      const before = statSync(STOPS).size;
      const {status, printed} = await attempt(commands, cluster, {...extraEnv, STOPS});
      if (status === 0) return stops;
      expect(statSync(STOPS).size, printed).toBeGreaterThan(before);
    }
  }
  const cloud = () => readFileSync(`${folder}.cloud`, "utf8").split("\n").sort();
  return {folder, read, attempt, run, runStopped: runWithInterruptions, cloud};
}

interface Fleet {
  readonly folder: string;
  readonly read: (path: string) => string;
  readonly run: (commands: string) => Promise<string>;
  readonly cloud: () => string[];
}

/**
 * Gives the cluster that management.sh requests the nodes in its manifests and the CSI driver of the vSphere
 * template.
 */
async function boot(name: string, namespace: string): Promise<string> {
  if (!management) throw new Error("no cluster");
  if (!kind || name !== "management") return management.kubeconfig;
  const [{spec: plane}] = await kind.items("-n", namespace, "kubeadmcontrolplanes");
  const pools: KubernetesManifest[] = await kind.items("-n", namespace, "machinedeployments");
  const templates = await kind.items("-n", namespace, "vspheremachinetemplates");
  const groups = [plane, ...pools.map(({spec}) => spec)].map(({replicas}, index) => {
    const {numCPUs, memoryMiB} = templates[index].spec.template.spec;
    return {count: replicas, vcpu: numCPUs, memoryGiB: memoryMiB / 1_024};
  });
  await management.addNodes(groups, plane.kubeadmConfigSpec.joinConfiguration.nodeRegistration.taints?.length !== 0);
  const maps = JSON.stringify(await kind.items("-n", namespace, "configmaps"));
  const driver = /kind: CSIDriver\\nmetadata:\\n {2}name: ([\w.]+)/.exec(maps)?.[1] ?? "";
  await management.api.apply({apiVersion: "storage.k8s.io/v1", kind: "CSIDriver", metadata: {name: driver}, spec: {}});
  return management.kubeconfig;
}

/** Returns the commands in a README, except those that set up a control plane on its own machines. */
const extractCommands = (readme: string) =>
  [...readme.replace(/^## Set up the control plane.*?(?=^## )/ms, "").matchAll(/^```bash\n(.*?)^```/gms)]
    .map(([, block]) => block)
    .join("");

const SET_UP =
  /^(?:deployments|statefulsets|services|resourcequotas|configmaps|secrets|cronjobs|mutatingadmissionpolic\w+|serviceaccounts|(?:cluster)?role(?:binding)?s|.*\.(?:cluster\.x-k8s\.io|coreos\.com|cert-manager\.io))\b.*/gm;

/**
 * Returns every object that the scripts created, without the addresses, tokens and keys that differ between
 * clusters.
 */
async function readClusterState({kubectl, items}: ManagementCluster): Promise<Record<string, KubernetesManifest>> {
  const builtInNames = /^(?:management|kubernetes$|kube-root-ca|extension-apiserver|kube-apiserver-legacy|system:)/;
  const kinds = (await kubectl("api-resources", "-o", "name")).match(SET_UP);
  const objects = JSON.parse(JSON.stringify(await items(String(kinds), "--all-namespaces")), (key, value) =>
    /^(?:clusterIPs?|nodePort)$/.test(key) ? undefined : value
  );
  return Object.fromEntries(
    objects.flatMap(({metadata: {name, namespace, labels}, status, data, ...rest}: KubernetesManifest) => {
      if (rest.kind !== "Prometheus" && rest.kind !== "Alertmanager" && builtInNames.test(name)) return [];
      const isRandom = /^kubernetes.io\/(?:service-account-token|tls)$/.test(String(rest.type));
      const object = {...rest, metadata: {name, namespace, labels}, data: isRandom || data};
      return [[`${rest.kind} ${namespace}/${name}`, object]];
    })
  );
}

/** Deletes the objects that were created since the given state was recorded. */
async function restoreState(cluster: ManagementCluster, to: Record<string, KubernetesManifest>): Promise<void> {
  const items = Object.entries(await readClusterState(cluster)).flatMap(([key, object]) => (key in to ? [] : object));
  const file = join(workspace.folder, "made.json");
  writeFileSync(file, JSON.stringify({apiVersion: "v1", kind: "List", items}));
  if (items.length) await cluster.kubectl("delete", "-f", file, "--ignore-not-found", "--wait=false");
}

/**
 * Checks that each controller uses leader election in a namespace that hold-managers.sh covers, and may update
 * leases.
 */
async function expectLeasesCovered({api, items, kubectl}: ManagementCluster, {read}: Fleet): Promise<void> {
  const managers = await items("deployments", "--all-namespaces", "--selector", "cluster.x-k8s.io/provider");
  const heldNamespaces = read("backup/hold-managers.sh").match(/(?<=^ {2})[\w-]+(?=\/)/gm) ?? [];
  for (const {metadata, spec} of managers) {
    const {serviceAccountName = "default", containers} = spec.template.spec;
    expect(heldNamespaces).toContain(metadata.namespace);
    expect(containers[0].args, metadata.name).toContainEqual(expect.stringMatching(/leader-elect(?:ion)?(?:=true)?$/));
    // The account's groups are omitted because they have full access in the lab.
    const user = `system:serviceaccount:${metadata.namespace}:${serviceAccountName}`;
    const resourceAttributes = {
      namespace: metadata.namespace,
      group: "coordination.k8s.io",
      resource: "leases",
      verb: "update"
    };
    const review = {method: "POST", body: {spec: {user, resourceAttributes}}};
    const {body} = await api.call("/apis/authorization.k8s.io/v1/subjectaccessreviews", review);
    expect(JSON.parse(body).status.allowed, user).toBe(true);
  }
  await kubectl("get", "namespace", ...heldNamespaces);
}

/** Returns the first inline command in the README that starts with the given text, and throws if there is none. */
function findInlineCommand({read}: Fleet, start: string): string {
  const command = new RegExp(`\`(${start}[^\`]*)\``).exec(read("README.md"))?.[1];
  if (!command) throw new Error(`README.md has no inline command that starts with "${start}"`);
  return command;
}

/**
 * Checks that every Secret that Thanos mounts exists, and that the first cluster gets an agent and a write-only
 * certificate.
 */
async function expectCentralMetrics(cluster: ManagementCluster, fleet: Fleet): Promise<void> {
  await fleet.run(findInlineCommand(fleet, "./apply-thanos.sh"));
  await cluster.provision(boot);
  const state = await readClusterState(cluster);
  const running = JSON.stringify(await cluster.items("-n", "monitoring", "deployments,statefulsets,prometheuses"));
  const mounted = [...running.matchAll(/"secretName":"([\w-]+)"/g)].map(([, name]) => `Secret monitoring/${name}`);
  expect(mounted).toContain("Secret monitoring/thanos-query-tls");
  expect(Object.keys(state)).toEqual(expect.arrayContaining(mounted));

  const [first, agent, set, secret] = await cluster.items(
    ...["-n", "fleet-clusters", "cluster.cluster.x-k8s.io/first", "helmchartproxy/metrics-agent"],
    ...["clusterresourceset/metrics-of-first", "secret/metrics-of-first"]
  );
  for (const {spec} of [agent, set]) expect(first.metadata.labels).toMatchObject(spec.clusterSelector.matchLabels);
  expect(agent.spec.valuesTemplate).toMatch(/https:\/\/10\.0\.0\.9:8443\/.*writeRelabelConfigs/s);
  expect(atob(secret.data["secret.yaml"])).toContain(btoa("first, signed by metrics-writers-ca"));
}

/**
 * Checks that the README's commands deliver two clusters from Git. This function does the work of
 * kustomize-controller.
 */
async function expectDelivery(cluster: ManagementCluster, fleet: Fleet): Promise<void> {
  const write = findInlineCommand(fleet, "OUT=");
  await fleet.run(`export CONTROL_PLANE_ENDPOINT_HOST=10.0.0.11\n${write}\n${write.replaceAll("second", "third")}`);
  await expectSecretsKept(fleet);
  const clone = `${fleet.folder}.clone`;
  const commit = `git add . && git -c user.name=me -c user.email=me@example.com commit -qm fleet && git clone -q . ${clone}`;
  const bootstrap = findInlineCommand(fleet, "flux bootstrap git");
  await fleet.run([commit, bootstrap, findInlineCommand(fleet, "kubectl apply -f flux")].join("\n"));
  const before = await readClusterState(cluster);
  const followed = (await cluster.items("-n", "flux-system", "kustomizations")).map(
    ({spec}: {spec: {path: string}}) => spec.path
  );
  // Flux follows no folder of mc2.
  expect(followed).toEqual(["./management", "./regions/region-1/mc1"]);
  for (const folder of followed.map((path: string) => join(clone, path))) {
    writeFileSync(join(folder, "kustomization.yaml"), JSON.stringify({resources: readdirSync(folder)}));
    await cluster.kubectl("apply", "--server-side", "--force-conflicts", "--field-manager=flux", "-k", folder);
  }
  const after = await readClusterState(cluster);
  expect(after).toMatchObject(before);
  expect(Object.keys(after).filter((key) => key.startsWith("Cluster "))).toEqual(
    ["first", "second", "third"].map((name) => `Cluster fleet-clusters/${name}`)
  );
}

/** Checks that files with secrets or keys are ignored by Git and readable only by their owner. */
async function expectSecretsKept({folder, run}: Fleet): Promise<void> {
  const secret = new RegExp([SECRET, btoa(SECRET), "PRIVATE KEY", '"token":'].join("|"));
  const paths = readdirSync(folder, {recursive: true, encoding: "utf8"}).map((path) => join(folder, path));
  const secretFiles = paths.filter((path) => statSync(path).isFile() && secret.test(readFileSync(path, "utf8")));
  expect(secretFiles.filter((path) => statSync(path).mode & 0o077)).toEqual([]);
  const committed = (await run("git init -q 2>/dev/null && git add --dry-run .")).match(/(?<=^add ').*(?=')/gm) ?? [];
  expect(committed).toContain("up.sh");
  expect(committed.filter((path) => secretFiles.includes(join(folder, path)))).toEqual([]);
}

/**
 * Checks the etcd snapshot command in backup/README.md. kwok runs no containers, so this function runs the Job's
 * commands itself, against an etcd without TLS.
 */
async function expectSnapshot({read, run}: Fleet, name: string): Promise<void> {
  rmSync(BUCKET, {recursive: true, force: true});
  const command = /`(kubectl [^`]*--from=cronjob[^`]*)`/.exec(read("backup/README.md"))?.[1]?.replace("NAME", name);
  await run(`${command}\nkubectl -n kube-system wait job/${name} --for=condition=Complete --timeout=2m`);
  const [{spec}] = (await management?.items("-n", "kube-system", "pods", "-l", `job-name=${name}`)) ?? [];
  expect(spec.nodeName).toMatch(/^node-0-/);
  const [, ...save] = spec.initContainers[0].command;
  const [, , upload] = spec.containers[0].command;
  const {name: secret, key} = spec.containers[0].env[0].valueFrom.secretKeyRef;
  const commands = [
    `export TARGET=$(kubectl -n kube-system get secret ${secret} -o jsonpath={.data.${key}} | base64 -d)`,
    `${await buildGoProgram("etcdctl")} --endpoints ${management?.etcd} ${save.join(" ")} 2>/dev/null`,
    upload,
    `${await buildGoProgram("etcdutl")} snapshot status -w json ${BUCKET}/etcd-*.db 2>/dev/null`
  ];
  const printed = await run(commands.join("\n").replaceAll("/snapshot/", `${workspace.folder}/`));
  expect(Number(/"totalKey":(\d+)/.exec(printed)?.[1])).toBeGreaterThan(300);
}

describe("end-to-end deployment", {retry: 0, timeout: 1_200_000}, () => {
  beforeAll(async () => {
    rmSync(LOGS, {recursive: true, force: true});
    for (const folder of [LOGS, join(home, ".ssh")]) mkdirSync(folder, {recursive: true});
    writeFileSync(join(home, ".ssh/id_ed25519.pub"), SECRET);
    const releases = await writeReleases(join(workspace.folder, "releases"));
    management = await startManagementCluster(workspace);
    cpSync(management.kubeconfig, MANAGEMENT_KUBECONFIG);
    writeFileSync(STOPS, "");
    environment = {
      ...releases,
      HOME: home,
      PATH: `${resolve("test/cluster/outside")}:${process.env.PATH}`,
      SECRET,
      REAL_KUBECTL: await buildGoProgram("kubectl"),
      REAL_CLUSTERCTL: await buildGoProgram("clusterctl"),
      AWS_CONTROLLER_IAM_ROLE: "arn:aws:iam::123456789012:role/capa",
      GCP_SERVICE_ACCOUNT: "capg@fleet-123456.iam.gserviceaccount.com",
      WAITING,
      MADE_BY_NKP: management.kubeconfig
    };
  });
  afterAll(() => kindWorkspace.close().then(workspace.close));

  test("management.sh resumes after any interruption and reaches the same cluster state as up.sh", async () => {
    if (!management) throw new Error("no cluster");
    kind = await startManagementCluster(kindWorkspace);
    const fleet = createFleet("first-management-cluster", {provider: "vsphere"}, ["bootstrap"]);
    await kind.addNodes([{count: 1, vcpu: 4, memoryGiB: 8}], false);
    await fleet.run("$EDITOR values.sh");
    const address = {CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.5"};
    expect(await fleet.runStopped("./management.sh", kind, address)).toBeGreaterThan(20);
    const names = async (cluster: ManagementCluster) =>
      (await cluster.kubectl("-n", "fleet-clusters", "get", "clusters,machines,vsphereclusters", "-o", "name")).match(
        /\/.*/g
      );
    expect([await names(kind), (await names(management))?.length]).toEqual([null, 5]);
    await expectSecretsKept(fleet);

    await kind.addStorage();
    await fleet.run("./up.sh", kind);
    expect(await readClusterState(management)).toEqual(await readClusterState(kind));
    await kindWorkspace.close();
    // The Cluster API controllers and the Helm charts stay installed, because every fleet needs them.
    const fleetKinds = "cluster-api,secrets,configmaps,helmchartproxies,podmonitors,servicemonitors,prometheusrules";
    for (const namespace of ["fleet-clusters", "monitoring"])
      await management.kubectl("-n", namespace, "delete", fleetKinds, "--all", "--wait=false");
    await management.kubectl("delete", "mutatingadmissionpolicies,mutatingadmissionpolicybindings", "--all");
    await management.kubectl("-n", "capv-system", "delete", "deployments,providers", "--all");
  });

  for (const name of SETUPS)
    test(`the README steps for ${name} can be rerun, and create a cluster with backups and no alerts`, async (context) => {
      context.skip(!hasProviderSource(name), CAPH_MISSING);
      const cluster = management;
      if (!cluster) throw new Error("no cluster");
      // The stub installs neither CAPX nor NKP's applications, so its fleet is too small to tune them.
      const input =
        name === "nkp"
          ? ({provider: "nutanix", platform: name, machines: 240} as const)
          : {provider: name, ...EXTRA_SETTINGS[name]};
      const fleet = createFleet(name, input);
      const stopped = createFleet(`${name}-stopped`, input);
      const nodeRequirements = [
        ...fleet.read("README.md").matchAll(/(\d+) nodes? \((\d+) vCPU and (\d+) GiB per node\)/g)
      ];
      const groups = nodeRequirements.map(([, ...numbers]) => numbers.map(Number));
      await cluster.addNodes(
        groups.map(([count = 0, vcpu = 0, memoryGiB = 0]) => ({count, vcpu, memoryGiB})),
        groups.length > 1
      );
      await cluster.addStorage();
      const steps = extractCommands(fleet.read("README.md"));
      expect(steps.match(/^(?!#|export |\$EDITOR)./gm)?.length).toBeLessThanOrEqual(VENDOR_QUICK_START_STEPS[name]);
      const before = await readClusterState(cluster);
      context.onTestFinished(() => restoreState(cluster, before));
      if (name === "metal3") {
        await cluster.kubectl(
          "delete",
          "--ignore-not-found",
          "crd",
          "certificates.cert-manager.io",
          "issuers.cert-manager.io"
        );
        await cluster.kubectl("-n", "cert-manager", "delete", "deployments", "--all");
        expect((await fleet.attempt(steps)).printed).toMatch(/^Missing: hosts .* No namespace has 20 /m);
        await fleet.run("kubectl create namespace fleet-clusters --dry-run=client -o yaml | kubectl apply -f -");
        await cluster.addHosts(20);
      }

      // An interrupted setup ends in the same state as an uninterrupted one.
      const [setUp = "", makeCluster = ""] = steps.split(/(?<=^\.\/up\.sh.*\n)/m);
      const ended = async ({cloud}: Fleet) =>
        cluster.provision(boot).then(async () => [await readClusterState(cluster), cloud()]);
      expect(await stopped.runStopped(setUp, cluster, {KUBECONFIG: MANAGEMENT_KUBECONFIG})).toBeGreaterThan(1);
      const afterStops = await ended(stopped);
      await restoreState(cluster, before);
      await fleet.run(setUp);
      expect(afterStops).toEqual(await ended(fleet));
      for (const again of [steps, makeCluster])
        expect(await fleet.run(again)).toMatch(/cluster\.x-k8s\.io\/first condition met/);

      expect(
        await firingAlerts(cluster, workspace, name === "nkp" ? undefined : fleet.read("kubeadm/stacked-etcd.yaml"))
      ).toEqual([]);
      if (name === "vsphere")
        expect(await firingAlerts(cluster, workspace, "")).toEqual(["EtcdMetricsMissing", "TargetDown"]);

      // On GCP, the controller's credentials refer to a projected service account token.
      if (name === "gcp") {
        const [{spec}] = await cluster.items("-n", "capg-system", "deployments");
        const {volumes, containers} = spec.template.spec;
        const volumeAt = (path: string) => {
          const mount = containers[0].volumeMounts.find(
            ({mountPath}: KubernetesManifest) => mountPath === dirname(path)
          );
          return volumes.find((volume: KubernetesManifest) => volume.name === mount.name);
        };
        const file = containers[0].env.find(
          (variable: KubernetesManifest) => variable.name === "GOOGLE_APPLICATION_CREDENTIALS"
        ).value;
        const secret = `kubectl -n capg-system get secret ${volumeAt(file).secret.secretName} -o jsonpath='{.data.*}'`;
        const account = JSON.parse((await fleet.run(`${secret} | base64 -d`)).match(/^\{"type.*/ms)?.[0] ?? "");
        const token = account.credential_source.file;
        expect(volumeAt(token).projected.sources).toMatchObject([
          {serviceAccountToken: {audience: `https:${account.audience}`, path: basename(token)}}
        ]);
      }

      if (name !== "nkp") await expectLeasesCovered(cluster, fleet);
      await expectSnapshot(fleet, name);
      await fleet.run("TRIES=1 backup/clusters.sh saved");
      const saved = readdirSync(join(fleet.folder, "saved"), {recursive: true, encoding: "utf8"}).join(" ");
      expect(saved).toMatch(/\/Cluster_[\w-]+_first\.yaml/);
      if (name !== "nkp") {
        const machineKindPrefix = name === "hetzner" ? "HCloud" : name;
        expect(saved).toMatch(new RegExp(`/${name}Cluster_`, "i"));
        expect(saved).toMatch(new RegExp(`/${machineKindPrefix}MachineTemplate_`, "i"));
      }
      if (existsSync(join(fleet.folder, "thanos.yaml"))) await expectCentralMetrics(cluster, fleet);
      await (existsSync(join(fleet.folder, "flux.yaml")) ? expectDelivery(cluster, fleet) : expectSecretsKept(fleet));
    });
});
