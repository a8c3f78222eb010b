import {spawnSync} from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync
} from "node:fs";
import {hostname, tmpdir} from "node:os";
import {dirname, join} from "node:path";
import {afterAll, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {backupFiles} from "../../../src/lib/config/backup.js";
import {scaleTest} from "../../../src/lib/config/clusters/creation.js";
import {etcdMaintenance} from "../../../src/lib/config/control-plane.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {everyCase, everyFile, fleetContextFor} from "../../fleet-context.js";

const folder = mkdtempSync(join(tmpdir(), "headroom-scripts-"));
afterAll(() => rmSync(folder, {recursive: true, force: true}));

function program(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), {recursive: true});
  writeFileSync(path, text);
  chmodSync(path, 0o755);
  return path;
}

const run = (command: string, args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
  spawnSync(command, args, {encoding: "utf8", env: {...process.env, ...env}, timeout: 20_000});

test("everyFile(every case): every script passes shellcheck, with the variables of its fleet", () => {
  const read = new Set<string>();
  const isNew = (text: string) => read.size < read.add(text.replace(/^# From a plan .*$/m, "")).size;
  const others: ScenarioInput[] = [
    {clusters: 1_800, provider: "metal3", centraliseMetrics: true},
    {clusters: 400, machines: 9_000, provider: "azure", layout: "sharded"},
    {clusters: 60, provider: "azure", controlPlaneMachines: 0, platform: "rancher"}
  ];
  const fleets = [...everyCase().map(({files}) => files()), ...others.map((one) => everyFile(fleetContextFor(one)))];
  const paths = fleets.flatMap((files, index) => {
    const scripts = files.filter(({language}) => language === "shell");
    for (const {path, text} of scripts) program(`fleet-${index}/${path}`, text);
    return scripts.filter(({text}) => isNew(text)).map(({path}) => join(folder, `fleet-${index}`, path));
  });
  const {status, stdout} = spawnSync("shellcheck", ["-x", "-P", "SCRIPTDIR", ...paths], {encoding: "utf8"});
  expect(status, stdout).toBe(0);
});

test("what one pastes into a shell passes shellcheck for any of them, and has no comments", () => {
  const pasted = ["defragment", "keep-quota"].map((name) => `data/scripts/etcd/${name}.sh`);
  expect(run("shellcheck", ["--shell=sh", ...pasted]).stdout).toBe("");
  for (const path of pasted) expect(readFileSync(path, "utf8")).not.toMatch(/(^|\s)#/);
});

/** Three members: a and b with much free space, c with little; b leads. Writes down what it is asked to do. */
const ETCDCTL = `#!/usr/bin/env bash
arguments="$*"
for argument in "$@"; do if [[ $argument == --endpoints=* ]]; then endpoints=\${argument#*=}; fi; done
case $arguments in
  *"member list"*)
    for name in a b c; do echo "8e9e, started, $name, https://$name:2380, https://$name:2379, false"; done ;;
  *"endpoint status -w simple"*) # as etcd 3.6 writes it: the fifth column is a size
    leader=false; [[ $endpoints == https://b:2379 ]] && leader=true
    echo "$endpoints, 8e9e, 3.6.16, 3.6.0, 20 MB, 18 MB, 10%, 2.1 GB, $leader, false, 2, 4, 4, , , false" ;;
  *"endpoint status -w json"*)
    used=100000000; [[ $endpoints == https://c:2379 ]] && used=480000000
    member=1; [[ $endpoints == https://b:2379 ]] && member=18446744073709551615
    echo "[{\\"Endpoint\\":\\"$endpoints\\",\\"Status\\":{\\"header\\":{\\"member_id\\":$member},\\"dbSize\\":500000000,\\"leader\\":18446744073709551615,\\"dbSizeInUse\\":$used,\\"dbSizeQuota\\":2147483648}}]" ;;
  *"endpoint health"*) exit 1 ;; # as it does from etcd 3.5 on while there is an alarm
  *"get health") [[ $endpoints != "$SICK" ]] || exit 1 ;;
  *"snapshot save"*) touch "\${@: -1}" ;;
esac
echo "$arguments" >>"$LOG"
`;

function maintain(env: Readonly<Record<string, string>> = {}) {
  const script = program("maintain.sh", etcdMaintenance(fleetContextFor({clusters: 60})).text);
  const log = join(folder, "etcd.log");
  writeFileSync(log, "");
  const ETCD = program("etcdctl", ETCDCTL);
  const BACKUPS = join(folder, "backups");
  const own = {ETCDCTL: ETCD, LOG: log, PAUSE: "0", SICK: "", BACKUPS};
  const {status, stdout, stderr} = run("bash", [script], {...own, ...env});
  const calls = readFileSync(log, "utf8").trim().split("\n");
  return {status, stdout, stderr, calls};
}

test("etcdMaintenance(plan) defragments one member at a time, the leader last, and none that has little free space", () => {
  const {status, stderr, calls} = maintain();
  expect(status, stderr).toBe(0);
  const defragmented = calls.filter((call) => call.endsWith("defrag")).map((call) => /https:\/\/(\w)/.exec(call)?.[1]);
  expect(defragmented).toEqual(["a", "b"]);
  for (const call of calls) expect(call).toMatch(/--cacert=\S+ca\.crt --cert=\S+\.crt --key=\S+\.key/);
  expect(calls.findIndex((call) => call.includes("snapshot save"))).toBeLessThan(
    calls.findIndex((call) => call.endsWith("defrag"))
  );
});

test("etcdMaintenance(plan) keeps two snapshots, and nobody else's files go", () => {
  const BACKUPS = join(folder, "weekly");
  mkdirSync(BACKUPS);
  const old = ["etcd-20260101-030000.db", "etcd-20260108-030000.db", "etcd-20260115-030000.db", "etcd-by-hand.db"];
  for (const name of old) writeFileSync(join(BACKUPS, name), "");
  expect(maintain({BACKUPS})).toMatchObject({status: 0, stderr: ""});
  const left = readdirSync(BACKUPS).sort();
  expect(left).toHaveLength(3);
  expect(left).toEqual(expect.arrayContaining(["etcd-20260115-030000.db", "etcd-by-hand.db"]));
});

test("etcdMaintenance(plan) does nothing while a member is sick, nor where it only looks", () => {
  const sick = maintain({SICK: "https://c:2379"});
  expect(sick.status).not.toBe(0);
  expect(sick.calls.some((call) => call.endsWith("defrag"))).toBe(false);
  const looking = maintain({DRY_RUN: "1"});
  expect(looking.status).toBe(0);
  expect(looking.calls.some((call) => /defrag$|snapshot/.test(call))).toBe(false);
  expect(looking.stdout).toContain("https://b:2379: would be defragmented");
  expect(maintain({ENDPOINTS: "https://c:2379"}).stdout).toContain("not worth defragmenting");
});

/** Clusters are files in a folder, with the status of their condition; the webhook times out once at $SLOW. */
const KUBECTL = `#!/usr/bin/env bash
case "$*" in
  *" get "*) cat "$STATE/\${4##*/}" 2>/dev/null || true ;;
  *apply*)
    name=$(cat)
    if [[ $name == *credentials ]]; then echo "$name" >>"$STATE.secrets"; exit; fi
    echo "$2 $name" >>"$STATE.log"
    if [[ $name == "$SLOW" && ! -e $STATE/$name ]]; then echo False >"$STATE/$name"; exit 1; fi
    echo False >"$STATE/$name" ;;
  *wait*)
    echo "wait \${4##*/} $5" >>"$STATE.log"
    [[ \${4##*/} != "$FAILS" ]] && echo True >"$STATE/\${4##*/}" ;;
esac
`;

function createClusters(
  scenario: Parameters<typeof fleetContextFor>[0],
  state: string,
  {fails = "", slow = ""}: {readonly fails?: string; readonly slow?: string} = {}
) {
  const script = program(
    "scale/create-clusters.sh",
    scaleTest(fleetContextFor({...scenario, platform: "flux"})).text.replaceAll(' 300"', ' 0"')
  );
  const STATE = join(folder, state);
  mkdirSync(STATE, {recursive: true});
  writeFileSync(`${STATE}.log`, "");
  const {status, stdout, stderr} = run("bash", [script, "template.yaml", "v1.34.0"], {
    STATE,
    FAILS: fails,
    SLOW: slow,
    KUBECTL: program("kubectl", KUBECTL),
    CLUSTERCTL: program(
      "clusterctl",
      '#!/usr/bin/env bash\necho "$CLUSTER_NAME$(sed -n "s/.*credentials.yaml/ credentials/p" <<<"$4")"\n'
    )
  });
  return {status, stdout, stderr, log: readFileSync(`${STATE}.log`, "utf8").trim().split("\n")};
}

test("scaleTest(plan) creates the clusters in the batches of the rollout, and waits for each", () => {
  const {status, stdout, log} = createClusters({clusters: 25, machines: 100}, "tens");
  expect(status).toBe(0);
  expect(stdout).toContain("clusters 1 to 10 of 25");
  expect(stdout).toContain("clusters 21 to 25 of 25");
  expect(log.filter((line) => !line.startsWith("wait"))).toHaveLength(25);
  expect(log).toContain("wait scale-test-25 --for=condition=Available");
});

test("scaleTest(plan) brings each cluster its credentials, where the provider asks for some of its own", () => {
  program("clusters/credentials.yaml", "");
  const secrets = (provider: "nutanix" | "aws") => {
    expect(createClusters({clusters: 2, machines: 8, provider}, provider).status).toBe(0);
    const path = join(folder, `${provider}.secrets`);
    return existsSync(path) ? readFileSync(path, "utf8") : "";
  };
  expect(secrets("nutanix")).toBe("scale-test-1 credentials\nscale-test-2 credentials\n");
});

test("scaleTest(plan) gives a batch twice the time that the plan counts on", () => {
  const timeoutOf = (scenario: Parameters<typeof fleetContextFor>[0]) =>
    /TIMEOUT:-(\d+)m/.exec(scaleTest(fleetContextFor(scenario)).text)?.[1];
  // the last 300 clusters in 6 batches of 50 with 20 machines, of which 10 come in a minute: 100 min, and 10 to start
  expect(timeoutOf({clusters: 400, machines: 8_000})).toBe("220");
  // 1,000 hosts, of which Ironic installs 20 at once in 20 min: 1,000 min, and 60 to start
  expect(timeoutOf({clusters: 400, machines: 8_000, provider: "metal3"})).toBe("2120");
});

test("scaleTest(plan) stops where a cluster does not get ready, and goes on with the first that is not", () => {
  const fleet = {clusters: 15, machines: 60};
  const broken = createClusters(fleet, "again", {fails: "scale-test-3"});
  expect(broken.status).not.toBe(0);
  expect(broken.stderr).toContain("goes on with the first cluster that is not ready");
  expect(broken.log.at(-1)).toContain("scale-test-3");
  const again = createClusters(fleet, "again");
  expect(again).toMatchObject({status: 0, stderr: ""});
  expect(again.log[0]).toBe("fleet-clusters scale-test-3");
  expect(again.stdout).toMatch(/^clusters 3 to 10 of 15$/m);
  expect(again.log).toContain("wait scale-test-10 --for=condition=Available");
  expect(createClusters(fleet, "again")).toMatchObject({status: 0, stdout: "", log: [""]});
});

test("scaleTest(plan) completes a cluster that a webhook left half made, and waits for those before it", () => {
  const fleet = {clusters: 5, machines: 20};
  const broken = createClusters(fleet, "half", {slow: "scale-test-3"});
  expect([broken.status, broken.log.at(-1)]).toEqual([1, "fleet-clusters scale-test-3"]);
  const again = createClusters(fleet, "half", {slow: "scale-test-3"});
  expect(again.status, again.stderr).toBe(0);
  const names = [1, 2, 3, 4, 5].map((number) => `scale-test-${number}`);
  expect(again.log).toEqual([
    ...names.map((name) => `fleet-clusters ${name}`),
    ...names.map((name) => `wait ${name} --for=condition=Available`)
  ]);
});

test("scaleTest(shards) spreads the clusters over the namespaces of the shards", () => {
  const {log} = createClusters({clusters: 4, machines: 16, layout: "sharded", shards: 2}, "shards");
  expect(log.filter((line) => !line.startsWith("wait"))).toEqual([
    "capi-shard-1 scale-test-1",
    "capi-shard-2 scale-test-2",
    "capi-shard-1 scale-test-3",
    "capi-shard-2 scale-test-4"
  ]);
});

/** Takes no provider twice, and runs out of time once, after the core and bootstrap providers. */
const INIT = `#!/usr/bin/env bash
set -eu
[[ $1 == init && $2 == --wait-providers ]]
shift 2
while (($#)); do
  kind=\${1#--} name=\${2%%:*}
  if grep -qs "^$kind $name$" "$STATE"; then echo "there is already an instance of the $name provider" >&2; exit 1; fi
  if [[ $kind == infrastructure && ! -e $STATE.late ]]; then touch "$STATE.late"; exit 1; fi
  echo "$kind $name" >>"$STATE"
  shift 2
done
`;

const PROVIDERS = `#!/usr/bin/env bash
case "$*" in
  "get providers."*)
    sed 's/^core/CoreProvider/; s/^bootstrap/BootstrapProvider/; s/^control-plane/ControlPlaneProvider/
      s/^infra[a-z]*/InfrastructureProvider/; s/^addon/AddonProvider/' "$STATE" 2>/dev/null ;;
  wait*) echo "$*" >>"$STATE.waits" ;;
esac
`;

test("controllerFiles(install.sh) goes on with the providers that are missing after a run that broke off", () => {
  const files = everyFile(fleetContextFor({clusters: 60, provider: "aws"}));
  const own = join(folder, "install");
  mkdirSync(own);
  program("install/install.sh", files.find(({path}) => path === "controllers/install.sh")?.text ?? "");
  program("install/patch-controllers.sh", "#!/usr/bin/env bash\necho patched\n");
  const STATE = join(own, "providers");
  const env = {STATE, CLUSTERCTL: program("clusterctl-init", INIT), KUBECTL: program("kubectl-init", PROVIDERS)};
  const install = () => run("bash", [join(own, "install.sh"), "v1.14.0", "v2.11.1"], env);
  expect(install()).toMatchObject({status: 1, stderr: "", stdout: ""});
  const all = ["addon helm", "bootstrap kubeadm", "control-plane kubeadm", "core cluster-api", "infrastructure aws"];
  for (const _ of ["goes on", "has nothing to do"]) {
    const {status, stdout, stderr} = install();
    expect([status, stderr]).toEqual([0, ""]);
    expect(stdout).toContain("cluster-api is installed already");
    expect(stdout.trim().endsWith("patched")).toBe(true);
    expect(readFileSync(STATE, "utf8").trim().split("\n").sort()).toEqual(all);
  }
  expect(readFileSync(`${STATE}.waits`, "utf8")).toContain("--for condition=Available");
});

const backupScript = (name: string, scenario: Parameters<typeof fleetContextFor>[0]) =>
  program(
    name,
    backupFiles(fleetContextFor({...scenario, platform: "flux"})).find(({path}) => path === `backup/${name}`)?.text ??
      ""
  );

const SAVE = `#!/usr/bin/env bash
case $* in
  *"snapshot save"*) echo snapshot >"\${@: -1}" ;;
  *"endpoint status -w json") echo "[{\\"Status\\":{\\"dbSize\\":\${SIZE:-1000}}}]" ;;
esac
`;

test("backupFiles(snapshot.sh) saves a snapshot of etcd with its checksum, copies both off the site, and keeps the newest", () => {
  const [here, afar] = ["snapshots", "afar"].map((name) => join(folder, name)) as [string, string];
  for (const path of [here, afar]) mkdirSync(path);
  for (const day of [1, 2]) writeFileSync(join(here, `${hostname()}-2025010${day}T000000Z.db`), "old");
  const ETCDCTL = program("etcdctl-save", SAVE);
  const env = {ETCDCTL, FOLDER: here, KEEP: "1", UPLOAD: `cp FILE ${afar}/`};
  const {status, stderr} = run("bash", [backupScript("snapshot.sh", {clusters: 60, etcdNodes: "own"})], env);
  expect([status, stderr]).toEqual([0, ""]);
  const kept = readdirSync(here);
  expect(kept).toHaveLength(2);
  expect(readdirSync(afar)).toEqual(kept);
  expect(run("sha256sum", ["--check", join(here, kept.find((name) => name.endsWith(".sha256")) ?? "")]).status).toBe(0);
});

test("backupFiles(snapshot.sh) leaves the disk room where copies fail every day, and where the database is too large", () => {
  const FOLDER = join(folder, "daily");
  mkdirSync(FOLDER);
  for (const day of [1, 2, 3]) writeFileSync(join(FOLDER, `${hostname()}-2025010${day}T000000Z.db`), "old");
  writeFileSync(join(FOLDER, "other-20250101T000000Z.db"), "of another member");
  const script = backupScript("snapshot.sh", {clusters: 60, etcdNodes: "own"});
  const env = {ETCDCTL: program("etcdctl-save", SAVE), FOLDER, KEEP: "2"};
  const failed = run("bash", [script], {...env, UPLOAD: "false FILE"});
  expect(failed.status).toBe(1);
  const kept = readdirSync(FOLDER).filter((name) => name.endsWith(".db"));
  expect(kept).toHaveLength(3);
  expect(kept).toEqual(expect.arrayContaining([`${hostname()}-20250103T000000Z.db`, "other-20250101T000000Z.db"]));
  const large = run("bash", [script], {...env, SIZE: String(1e18)});
  expect([large.status, large.stderr]).toEqual([1, expect.stringMatching(/^NO SNAPSHOT: .* bytes free/)]);
});

/** Refuses a namespace as often as its file in $STATE has lines, and breaks off once while it saves $BREAKS. */
const MOVE = `#!/usr/bin/env bash
[[ $1 == move && $2 == --namespace && $4 == --to-directory ]] || exit 2
if [[ -s $STATE/$3 ]]; then
  sed -i 1d "$STATE/$3"
  echo "cannot start the move operation while a Machine of $3 is still provisioning the node" >&2
  exit 1
fi
if [[ -e $STATE/$3.paused ]]; then echo "the following Clusters are paused: $3/one" >&2; exit 1; fi
touch "$STATE/$3.paused"
if [[ $3 == "$BREAKS" && ! -e $STATE/broke ]]; then touch "$STATE/broke"; exit 1; fi
echo saved >"$5/Cluster_$3_one.yaml"
rm "$STATE/$3.paused"
`;

/** Each namespace has a cluster, which a file says to be paused; the API server does not answer while there is one called down. */
const PAUSED = `#!/usr/bin/env bash
if [[ -e $STATE/broke && -s $STATE/down ]]; then sed -i 1d "$STATE/down"; exit 1; fi
case "$*" in
  *" get clusters."*) if [[ -e $STATE/$2.paused ]]; then echo "one true"; else echo "one "; fi ;;
  *'patch clusters.cluster.x-k8s.io one --type merge -p {"spec":{"paused":null}}') rm "$STATE/$2.paused" ;;
esac
`;

/** Runs clusters.sh for two shards, of which the first is refused so many times. */
function saveClusters(name: string, refusals: number, env: Readonly<Record<string, string>> = {}) {
  const [STATE, saved] = [join(folder, `${name}-state`), join(folder, name)];
  mkdirSync(STATE);
  writeFileSync(join(STATE, "capi-shard-1"), "no\n".repeat(refusals));
  writeFileSync(join(STATE, "down"), "no\n".repeat(Number(env.DOWN ?? 0)));
  if (env.PAUSED) writeFileSync(join(STATE, `${env.PAUSED}.paused`), "");
  const script = backupScript("clusters.sh", {
    clusters: 4,
    machines: 16,
    layout: "sharded",
    shards: 2,
    platform: "flux"
  });
  const CLUSTERCTL = program("clusterctl-move", MOVE);
  const own = {CLUSTERCTL, KUBECTL: program("kubectl-paused", PAUSED), STATE, BREAKS: "", PAUSE: "0"};
  const {status, stderr} = run("bash", [script, saved], {...own, ...env});
  const paused = readdirSync(STATE).filter((path) => path.endsWith(".paused"));
  const paths = readdirSync(saved, {recursive: true, encoding: "utf8"}).filter((path) => path.endsWith(".yaml"));
  return {status, stderr, saved, paused, files: paths.map((path) => path.split("/").slice(1).join("/")).sort()};
}
const ofShard = (shard: number) => `capi-shard-${shard}/Cluster_capi-shard-${shard}_one.yaml`;

test("backupFiles(clusters.sh) saves every shard, and tries again where clusterctl refuses one", () => {
  expect(saveClusters("at-once", 0)).toMatchObject({status: 0, stderr: "", files: [ofShard(1), ofShard(2)]});
  const later = saveClusters("later", 2);
  expect(later).toMatchObject({status: 0, files: [ofShard(1), ofShard(2)]});
  expect(later.stderr).toContain("Not saved yet, for the reason above: capi-shard-1. Try 3 of 13");
});

test("backupFiles(clusters.sh) ends with 1 and says so where a shard has no backup, and saves the others", () => {
  const refused = saveClusters("refused", 9, {TRIES: "3"});
  expect(refused).toMatchObject({status: 1, files: [ofShard(2)]});
  expect(refused.stderr.match(/still provisioning/g)).toHaveLength(3);
  expect(refused.stderr).toContain("NO BACKUP of capi-shard-1: clusterctl says above");
});

test("backupFiles(clusters.sh) lets the clusters go on where clusterctl breaks off, saves them then, and leaves those that were paused", () => {
  const all = {status: 0, paused: [], files: [ofShard(1), ofShard(2)]};
  expect(saveClusters("broken", 0, {BREAKS: "capi-shard-1"})).toMatchObject(all);
  expect(saveClusters("nobody-answers", 0, {BREAKS: "capi-shard-1", DOWN: "3"})).toMatchObject(all);
  const gone = saveClusters("gone", 0, {BREAKS: "capi-shard-1", DOWN: "99", TRIES: "2"});
  expect(gone.stderr).toContain("The clusters of capi-shard-1 are still PAUSED");
  expect(gone.status).toBe(1);
  const byHand = saveClusters("by-hand", 0, {PAUSED: "capi-shard-2", TRIES: "2"});
  expect(byHand).toMatchObject({status: 1, paused: ["capi-shard-2.paused"], files: [ofShard(1)]});
});

test("backupFiles(clusters.sh) keeps the newest backups of each namespace, for nobody else to read", () => {
  const old = ["20250101T000000Z/capi-shard-1", "20250102T000000Z/capi-shard-1", "20250102T000000Z/capi-shard-2"];
  for (const path of [...old, "notes/capi-shard-1"]) mkdirSync(join(folder, "kept", path), {recursive: true});
  const {saved} = saveClusters("kept", 0, {KEEP: "2"});
  const [ignored, second, newest = "", ...others] = readdirSync(saved).sort();
  expect([ignored, second, ...others]).toEqual([".gitignore", "20250102T000000Z", "notes"]);
  expect(statSync(join(saved, newest)).mode & 0o077).toBe(0);
});

test("backupFiles(README.md) restores the newest whole backup of each namespace", () => {
  const {saved} = saveClusters("restored", 1);
  for (const path of [
    "20200101T000000Z/capi-shard-1",
    "20200101T000000Z/capi-shard-2",
    "21000101T000000Z/capi-shard-1.partial"
  ])
    mkdirSync(join(saved, path), {recursive: true});
  const context = fleetContextFor({clusters: 4, machines: 16, layout: "sharded", shards: 2, platform: "flux"});
  const readme = backupFiles(context).find(({path}) => path === "backup/README.md")?.text ?? "";
  const [, commands = ""] = /```bash\n([^`]*--from-directory[^`]*)```/.exec(readme) ?? [];
  const clusterctl = 'clusterctl() { [[ "$1 $2" == "move --from-directory" ]] && ls "$3"; }\n';
  const {stdout} = run("bash", ["-c", clusterctl + commands.replaceAll("FOLDER", saved)]);
  expect(stdout.trim().split("\n")).toEqual(["Cluster_capi-shard-1_one.yaml", "Cluster_capi-shard-2_one.yaml"]);
});

/** A management cluster with a cluster as its objects say, one after an upgrade, and others that are down, paused or new. */
const FLEET = `#!/usr/bin/env bash
echo "$*" >>"$LOG"
case "$*" in
  *"get clusters"*) printf 'same/\\nupgraded/\\ndown/\\nagain/true\\nbare/\\n' ;;
  *"get secret bare-"*) ;;
  *"get secret"*) if [[ -n \${BREAKS:-} ]]; then exit 1; fi; set -- "\${5%-kubeconfig}"; base64 <<<"$1" ;;
  *"get machines."*=same*) printf 'id://1\\nid://2\\n\\n' ;; # the last has no machine yet
  *"get machinepools."*=same*) echo id://3 ;;
  *"get machines."*) printf 'id://1\\nid://2\\n' ;;
  *"get nodes"*)
    config=\${1#--kubeconfig=}
    case $(<"$config") in
      same) printf 'id://3\\nid://2\\nid://1\\n' ;;
      again) printf 'id://2\\nid://1\\n' ;;
      upgraded) printf 'id://2\\nid://9\\n' ;;
      *) exit 1 ;;
    esac ;;
esac
`;

test("backupFiles(compare-clusters.sh) pauses each cluster whose nodes are not those of its objects, and no other", () => {
  const LOG = join(folder, "compare.log");
  const script = backupScript("compare-clusters.sh", {clusters: 60});
  const {status, stdout, stderr} = run("bash", [script], {KUBECTL: program("kubectl-fleet", FLEET), LOG});
  expect([status, stderr]).toEqual([0, ""]);
  expect(stdout.trim().split("\n")).toEqual([
    "fleet-clusters/upgraded is paused:",
    "  runs without an object: id://9",
    "  has an object but no node: id://1",
    "fleet-clusters/down is paused:",
    "  its API server does not answer",
    "fleet-clusters/again is still paused, though its nodes are those of its objects.",
    "fleet-clusters/bare is paused:",
    "  has no kubeconfig",
    "1 clusters are as their objects say, 4 are paused."
  ]);
  const paused = readFileSync(LOG, "utf8").match(/(?<=patch clusters\.cluster\.x-k8s\.io )\w+/g);
  expect(paused).toEqual(["upgraded", "down", "bare"]);
});

test("backupFiles(compare-clusters.sh) pauses nothing where it is the management cluster that does not answer", () => {
  const LOG = join(folder, "compare-broken.log");
  const script = backupScript("compare-clusters.sh", {clusters: 60});
  const {status} = run("bash", [script], {KUBECTL: program("kubectl-broken", FLEET), LOG, BREAKS: "yes"});
  expect(status).toBe(1);
  expect(readFileSync(LOG, "utf8")).not.toContain("patch");
});

test("backupFiles(hold-managers.sh) holds the lease of every manager, and those of each shard where they lie", () => {
  const leases = (scenario: Parameters<typeof fleetContextFor>[0], ...args: string[]) => {
    const KUBECTL = program("kubectl-lease", '#!/usr/bin/env bash\necho "$1"\nif [[ $1 != get ]]; then cat; fi\n');
    const {stdout} = run("bash", [backupScript("hold-managers.sh", scenario), ...args], {KUBECTL});
    const [verb, ...manifests] = stdout.split("\n");
    const documents = parseAllDocuments(manifests.join("\n")).map((document) => document.toJS());
    return [verb, ...documents.map(({metadata}) => `${metadata.namespace}/${metadata.name}`)];
  };
  const core = "controller-leader-election-capi";
  expect(leases({clusters: 60})).toEqual([
    "apply",
    `capi-system/${core}`,
    "capi-kubeadm-control-plane-system/kubeadm-control-plane-manager-leader-election-capi",
    "capi-kubeadm-bootstrap-system/kubeadm-bootstrap-manager-leader-election-capi",
    "capx-system/f265110d.cluster.x-k8s.io",
    "caaph-system/controller-leader-election-caaph"
  ]);
  expect(leases({clusters: 60, provider: "azure"})).toContain(
    "capz-system/controllers-leader-election-azinfra-generated" // of Azure Service Operator, which owns AKS clusters
  );
  const sharded = leases({clusters: 4, machines: 16, layout: "sharded", shards: 2}, "release");
  expect(sharded).toEqual(
    expect.arrayContaining(["delete", `capi-shard-1-system/${core}`, `capi-shard-2-system/${core}`])
  );
  expect(sharded).not.toContain(`capi-system/${core}`);
});

// ip-address-manager, config/default/kustomization.yaml at each tag: it has a namespace of its own from v1.10.0 on
test("backupFiles(hold-managers.sh) looks for the lease of Metal3's addresses where each version has it", () => {
  const context = fleetContextFor({clusters: 60, provider: "metal3"});
  for (const minor of [4, 5, 6, 7, 8, 9, 10, 11, 12, 13]) {
    const files = backupFiles({...context, versions: {...context.versions, provider: `v1.${minor}`}});
    expect(files.find(({path}) => path.endsWith("hold-managers.sh"))?.text, `v1.${minor}`).toContain(
      `  ${minor < 10 ? "capm3" : "metal3-ipam"}-system/controller-leader-election-ipam-capm3`
    );
  }
});
