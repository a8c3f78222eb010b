// Runs the generated setup scripts against fake versions of kubectl, clusterctl, helm and the cloud CLIs.

import {type SpawnSyncReturns, spawnSync} from "node:child_process";
import {appendFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {writeFilesToDirectory} from "../../../src/system/write-files.js";
import {fleetContextFor} from "../../support/fleet-context.js";

/**
 * The preamble of every fake program. A cluster is a folder of state files, and a kubeconfig holds the folder's
 * name.
 */
const PREAMBLE = `#!/usr/bin/env bash
set -euo pipefail
config=\${KUBECONFIG:-}
if [[ \${1:-} == --kubeconfig ]]; then config=$2; shift 2; fi
cluster=first
if [[ -n $config ]]; then read -r cluster <"$config"; fi
state=$STATE/$cluster
[[ -d $state ]] || mkdir "$state"
echo "$cluster: \${0##*/} $*" >>"$STATE/calls"
refuse() { echo "\${0##*/}: $*" >&2; exit 1; }
show() { if [[ -e $state/$1 ]]; then cat "$state/$1"; fi; }
`;

const FINDS_IMAGE = 'grep -qx no-image "$CLOUD" || echo image';

/** The fake programs. Each rejects unknown commands, and commands that the real program would reject in that state. */
const programs = {
  kubectl: `case "$*" in
  *"metadata.name=ipam-controller-manager"*) echo metal3-ipam-system ;;
  "get deployments --all-namespaces"*|"get deployments,statefulsets,daemonsets --all-namespaces"*) show images ;;
  *"create role"*|*"create configmap"*) ;;
  "get deployments --selector"*) show "labelled-\${4##*=}" ;;
  *"set resources deployment/"*) ;;
  "-n kommander get appdeployments."*) show "overrides-\${4#*/}" ;;
  "-n kommander patch appdeployments."*|*"patch persistentvolumeclaim/"*|*"delete prometheusrules "*) ;;
  "-n kommander get persistentvolumeclaims"*) show claims ;;
  "get storageclasses"*) show default-class ;;
  "get namespace kube-system"*) echo "$cluster" ;;
  "get providers.clusterctl"*) show providers ;;
  "get --raw /.well-known/openid-configuration") echo "{\\"issuer\\":\\"$(show issuer)\\"}" ;;
  "get --raw /openid/v1/jwks") echo '{"keys":[]}' ;;
  "get services --all-namespaces"*) show addresses ;;
  *"wait service headroom-probe"*) [[ ! -e $state/no-load-balancer ]] ;;
  *"create service loadbalancer"*|*"delete service headroom-probe"*) ;;
  "get customresourcedefinitions"*|*"wait deployment baremetal"*) [[ -e $state/host-operator ]] ;;
  "get crd/prometheusrules"*) [[ -e $state/starter ]] || printf '%s\\n' "$2" "$3" "$4" ;;
  "wait crd/"*) ;;
  "get nkpclusters"*) [[ ! -e $state/no-nkpclusters ]] || refuse "no such type"; show clusters | cut -d ' ' -f 1 ;;
  "get clusters.cluster.x-k8s.io --all-namespaces --field-selector "*) show clusters | sed -n "s| \${5#*=}$||p" ;;
  "get clusters.cluster.x-k8s.io --all-namespaces"*) show clusters | cut -d ' ' -f 1 ;;
  *"get machines.cluster.x-k8s.io,clusters."*) show clusters | sed -n "s|^$2 |cluster.cluster.x-k8s.io/|p" ;;
  "get namespace/"*) show "workspace-\${2#*/}" ;;
  "-n "*" get cluster.cluster.x-k8s.io/"*" --ignore-not-found -o name") show clusters | grep -x "$2 \${4#*/}" || true ;;
  *"get clusters.cluster.x-k8s.io -o name") show clusters | sed -n "s|^$2 |cluster.cluster.x-k8s.io/|p" ;;
  "get --raw /apis/admissionregistration.k8s.io/v1") echo mutatingadmissionpolicies ;;
  "get nodes -o "*taints*) show taints ;;
  "get nodes -o "*providerID*) show nodes ;;
  "get nodes --selector"*) show machines ;;
  "wait csidriver/"*|"get csidriver/"*) [[ -e $state/driver ]] ;;
  *"--selector metrics=central -o name") show clusters | sed -n "s|^$2 |cluster.cluster.x-k8s.io/|p" ;;
  *"--ignore-not-found -o name"|*"get issuer metrics-writers"|*" label --overwrite "*) ;;
  "get -n "*" nkpclusters."*".spec.capiCluster.topology.workers"*) show topology ;;
  "patch -n "*" nkpclusters."*kubeletConfiguration*) ;;
  *"get cluster.cluster.x-k8s.io/"*) show clusters | grep -qx "$2 \${4#*/}" ;;
  *"get clusterresourceset"*) exit 1 ;;
  *"get machinedeployments.cluster"*) show "pool-\${8##*=}" ;;
  *"patch machinedeployment/"*) ;;
  *"get machines.cluster"*) show clusters ;;
  *"get baremetalhosts"*) show "hosts-$2" ;;
  *"get secret etcd-snapshot") exit 1 ;;
  *"get deployment "*) [[ -e $state/providers ]] || refuse "no such Deployment"; if [[ $* == *.name* ]]; then echo manager; fi ;;
  *"patch deployment"*|*"rollout status"*|*"set env"*|*" wait "*|"create namespace"*|"kustomize https:"*) ;;
  kustomize*) cat "$2/template.yaml" ;;
  "create --dry-run=client -f "*) [[ -e $4 ]] || refuse "no file $4"; show planned-sets ;;
  *"get statefulsets --selector"*) show running-sets | sed -n 's|^\\(thanos-ingester[^ ]*\\).*|statefulset.apps/\\1|p' ;;
  *"get statefulset "*) show running-sets | sed -n "/^$5 /p" ;;
  *"get pods --selector app.kubernetes.io/name=thanos-ingester"*) show ingesters ;;
  "get node "*host-group*) show "group-of-$3" ;;
  *"get persistentvolumeclaims"*|*"delete statefulset "*) ;;
  *"create secret tls"*) [[ -s \${7#*=} && -s \${8#*=} ]] || refuse "no certificate or no key" ;;
  *"create secret generic"*/dev/stdin*) cat ;;
  *"create secret generic"*|*"get secret metrics-of-"*) ;;
  *"get service remote-write"*) echo 10.0.0.9 ;;
  *apply*"-f -"*) sed -n 's/^made //p' >"$state/new"; if ! grep -qsxFf "$state/new" "$state/clusters"; then cat "$state/new" >>"$state/clusters"; fi ;;
  "wait deployments"*) ;;
  apply*) while [[ $1 != -[fk] ]]; do shift; done; [[ -e $2 || $2 == https://* ]] || refuse "no file $2" ;;
  *) refuse "unknown: $*" ;;
esac`,
  clusterctl: `case "$*" in
  init*) shift 2
    while (($#)); do
      kind=$(sed 's/--core/Core/; s/--control-plane/ControlPlane/; s/--bootstrap/Bootstrap/; s/--infrastructure/Infrastructure/; s/--addon/Addon/; s/--ipam/IPAM/' <<<"$1")
      if grep -qsx "\${kind}Provider \${2%%:*}" "$state/providers"; then refuse "$2 is installed already"; fi
      echo "\${AWS_B64ENCODED_CREDENTIALS:-}" >"$state/credentials"
      echo "\${kind}Provider \${2%%:*}" >>"$state/providers"
      shift 2
    done ;;
  "generate provider"*) [[ $4 != *:* || $4 =~ :v[0-9]+\\.[0-9]+\\.[0-9]+$ ]] || refuse "no release $4"; touch "$6" ;;
  *--list-variables|"generate cluster "*" --flavor  --target-namespace "*) ;;
  "generate yaml --from"*) [[ -e $4 ]] || refuse "no file $4" ;;
  "generate cluster"*) [[ $4 != --from || -e $5 ]] || refuse "no file $5"; echo "made \${*: -1} $3" ;;
  *"get kubeconfig"*) grep -qx "$2 $5" "$state/clusters"; echo "$5" ;;
  "move --namespace "*" --to-kubeconfig "*) read -r target <"$5"
    [[ $target != "$cluster" ]] || refuse "would delete what it has moved"
    [[ -e $STATE/$target/providers ]] || refuse "provider cluster-api not found in the target cluster"
    grep "^$3 " "$state/clusters" >>"$STATE/$target/clusters" || true
    sed -i "/^$3 /d" "$state/clusters" ;;
  *) refuse "unknown: $*" ;;
esac`,
  helm: `case $1 in
  status) [[ -e $state/release-$2 ]] ;;
  template) [[ -e \${*: -1} ]] || refuse "no file \${*: -1}"
    printf '%s\\n' metadata: '  namespace: default' spec: '  groups:' '  - name: apps' '    rules: []' ;;
  upgrade) image=\${4/kube-prometheus-stack/prometheus-operator}; image=\${image/argo-cd/argocd}
    if [[ ! -e $state/release-$3 ]] && grep -qs "/$image:" "$state/images"; then refuse "exists and cannot be imported"; fi
    touch "$state/release-$3"; echo "example.com/$image:1" >>"$state/images" ;;
  *) refuse "unknown: $*" ;;
esac`,
  ...Object.fromEntries(["az", "curl"].map((name) => [name, `exec ${resolve("test/cluster/outside", name)} "$@"`])),
  nkp: `case "$*" in
  version) echo "nkp: v\${NKP_RELEASE:-2.19}.0" ;;
  "create cluster nutanix --help") [[ \${NKP_RELEASE:-2.19} < 2.19 ]] || echo "--nutanix-registry-password string" ;;
  "create cluster nutanix "*--self-managed) echo "$5" >"$5.conf"; mkdir -p "$STATE/$5"; echo "kommander $5" >"$STATE/$5/clusters"
    touch "$STATE/$5/providers" ;;
  "create cluster nutanix "*) [[ $7 == kommander-default-workspace || -e $state/workspace-$7 ]] || refuse "no workspace $7"
    echo "$7 $5" >>"$state/clusters" ;;
  "create workspace "*) [[ ! -e $state/workspace-$5 ]] || refuse "$3 exists"; echo "namespace/$5" >"$state/workspace-$5" ;;
  "create nodepool nutanix "*" --namespace kommander "*) [[ ! -e $state/pool-$4 ]] || refuse "$4 exists"
    echo "machinedeployment/$4" >"$state/pool-$4" ;;
  *) refuse "unknown: $*" ;;
esac`,
  aws: `case "$*" in
  "ec2 describe-instances --instance-ids i-"*) echo vpc-1 ;;
  "ec2 describe-route-tables "*) show route-tables ;;
  "ec2 describe-vpc-endpoints "*) show routed-tables ;;
  "ec2 describe-tags "*) show vpc-owner ;;
  "ec2 create-vpc-endpoint "*) grep -o 'rtb-[0-9]*' <<<"$*" >>"$state/routed-tables"; echo vpce-1 ;;
  *) ${FINDS_IMAGE} ;;
esac`,
  ...Object.fromEntries(["govc", "openstack"].map((name) => [name, FINDS_IMAGE])),
  gcloud: `case "$*" in
  "compute images list"*) ${FINDS_IMAGE} ;;
  "projects describe "*) echo "number-of-$3" ;;
  "storage buckets list "*) echo "bucket-in-$5" ;;
  *"pools create"*) echo "pools/$4" >"$state/pool" ;;
  *"pools describe"*) cat "$state/pool" ;;
  *"providers update-oidc"*|*add-iam-policy-binding*) ;;
  *) refuse "unknown: $*" ;;
esac`,
  clusterawsadm: 'if [[ $2 == iam ]]; then { echo ---; cat "$5"; } >>"$CLOUD"; else echo keys; fi',
  envsubst: "cat"
};

/** Sample values for the variables that require a specific format. */
const sampleValues: Readonly<Record<string, string>> = {
  AZURE_IMAGE_ID: "/subscriptions/id/images/node",
  IMAGE_URL: "http://images.example.com/node.qcow2",
  SSH_PUBLIC_KEY_FILE: "variables.sh"
};

/** A folder of generated files, with functions that control and inspect the fake cluster and cloud. */
export interface FleetFolder {
  readonly folder: string;
  /** Writes a state file of a fake cluster. */
  setClusterState(stateFile: string, text?: string, cluster?: string): void;
  /** Returns the state of the fake cloud, one fact per line. */
  readCloudState(): string;
  /** Adds a fact to the state of the fake cloud. */
  addCloudState(fact: string): void;
  /** Reads a state file of a fake cluster. */
  readClusterState(stateFile: string, cluster?: string): string;
  /** Returns the logged calls to fake programs that match the pattern. */
  calls(pattern?: RegExp): string[];
  /** Runs a shell command in the folder, with optional extra environment variables. */
  run(command: string, extraEnv?: Readonly<Record<string, string>>): SpawnSyncReturns<string>;
}

/** Generates a fleet's files under `parent`, installs the fake programs, and sets the required variables. */
export function createFleetFolder(
  parent: string,
  input: ScenarioInput,
  wanted: readonly string[] = [],
  buildContext = fleetContextFor
): FleetFolder {
  const root = mkdtempSync(join(parent, "fleet-"));
  const folder = join(root, "fleet");
  const state = join(root, "state");
  const bin = join(root, "bin");
  const files = generateConfigFiles(buildContext(input), wanted);
  writeFilesToDirectory(folder, files);

  for (const directory of [state, bin]) mkdirSync(directory);
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(bin, name), `${PREAMBLE}${text}\n`, {mode: 0o755});
  const cloud = join(state, "cloud");
  for (const file of [join(state, "calls"), cloud]) writeFileSync(file, "");

  const variables = files.find(({path}) => path === "variables.sh")?.text ?? "";
  const names = /^needed_here=\(([^)]*)\)/m.exec(variables)?.[1]?.match(/\w+/g) ?? [];
  const requiredVariables = Object.fromEntries(
    names.flatMap((name) =>
      variables.includes(`{${name}:-}`) ? [[name, sampleValues[name] ?? name.toLowerCase()]] : []
    )
  );

  return {
    folder,
    setClusterState(stateFile: string, text = "true", cluster = "first") {
      mkdirSync(join(state, cluster), {recursive: true});
      writeFileSync(join(state, cluster, stateFile), `${text}\n`);
    },
    readCloudState: () => readFileSync(cloud, "utf8"),
    addCloudState: (fact: string) => appendFileSync(cloud, `${fact}\n`),
    readClusterState: (stateFile: string, cluster = "first") => readFileSync(join(state, cluster, stateFile), "utf8"),
    calls: (pattern = /./) =>
      readFileSync(join(state, "calls"), "utf8")
        .split("\n")
        .filter((call) => pattern.test(call)),
    run(command: string, extraEnv: Readonly<Record<string, string>> = {}) {
      const env = {
        PATH: `${bin}:${process.env.PATH}`,
        STATE: state,
        CLOUD: cloud,
        GCP_SERVICE_ACCOUNT: "capg@example.com",
        NUTANIX_REGISTRY_USERNAME: "puller",
        NUTANIX_REGISTRY_PASSWORD: "registry-token",
        ...requiredVariables,
        ...extraEnv
      };
      return spawnSync("bash", ["--norc", "-c", command], {cwd: folder, env, encoding: "utf8"});
    }
  };
}
