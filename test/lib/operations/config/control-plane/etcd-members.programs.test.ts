import {spawnSync} from "node:child_process";
import {chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {freePort, inWorkspace, startServer, type Workspace} from "../../../../../lab/processes.js";
import {filesFor} from "../../../../../src/lib/operations/config/files.js";
import {managementObjects} from "../../../../../src/lib/operations/config/monitoring/objects.js";
import {writeFiles} from "../../../../../src/system/write-files.js";
import {fleetContextFor} from "../../../../fleet-context.js";

/** Other machines are folders below $MACHINES, by their addresses. */
const machines = {
  scp: `machine=$MACHINES/\${3%%:*} to=\${3#*:}
machine=\${machine/root@/}
if [[ $to != /* ]]; then to=/root/$to; fi
mkdir -p "$machine$to"
cp -r "$2" "$machine$to"`,
  ssh: `machine=$MACHINES/\${1#root@}
mkdir -p "$machine"/{usr,units}
export CERTIFICATES=$machine/etc/kubernetes/pki/etcd DATA_DIR=$machine/data
export PROGRAM=$machine/usr/start-etcd-member UNIT=$machine/units/etcd.service
cd "$machine/root" && bash -c "$2"`,
  systemctl: 'echo "$*" >>"$UNIT.log"'
};

interface Member {
  readonly address: string;
  readonly folder: string;
  readonly client: string;
  readonly peer: string;
}

/** Follows the first step of the README, with addresses of this machine. */
async function followed({folder}: Workspace) {
  const context = fleetContextFor({clusters: 900, basis: "guide", etcdMembers: 3, platform: "flux"}, {etcd: "v3.4"});
  writeFiles(join(folder, "config"), filesFor(context));
  const programs = join(folder, "programs");
  mkdirSync(programs);
  for (const [name, text] of Object.entries(machines)) {
    writeFileSync(join(programs, name), `#!/usr/bin/env bash\nset -euo pipefail\n${text}\n`);
    chmodSync(join(programs, name), 0o755);
  }
  const members = await Promise.all(
    [1, 2, 3].map(async (number): Promise<Member> => {
      const address = `127.0.0.${number + 1}`;
      const [client, peer] = [await freePort(), await freePort()].map((port) => `https://${address}:${port}`);
      return {address, folder: join(folder, "machines", address), client: client ?? "", peer: peer ?? ""};
    })
  );
  const readme = readFileSync(join(folder, "config/README.md"), "utf8");
  const [, commands = ""] = /## Start etcd[^#]*?\n```bash\n([^`]*)```/.exec(readme) ?? [];
  const here = members.reduce(
    (text, {peer}, index) => text.replace(`https://10.0.0.${index + 1}:2380`, peer),
    commands
  );
  const env = {PATH: `${programs}:${process.env.PATH}`, MACHINES: join(folder, "machines")};
  const cwd = join(folder, "config");
  mkdirSync(join(cwd, "certificates"));
  writeFileSync(join(cwd, "certificates/ca.key"), ""); // of a run that broke off
  const follow = () => {
    const run = spawnSync("bash", ["-euo", "pipefail", "-c", here], {cwd, env, encoding: "utf8"});
    expect(run.status, run.stderr).toBe(0);
  };
  follow();
  return {members, follow};
}

/** Runs what systemd would, on ports that are free. */
async function startUnit(workspace: Workspace, {address, folder, client, peer}: Member) {
  const unit = readFileSync(join(folder, "units/etcd.service"), "utf8");
  const variables = [...unit.matchAll(/"([A-Z_]+)=([^"]*)"/g)].map(([, name, value]) => [name, value]);
  const [program = "", ...flags] = /^ExecStart=(.*)$/m.exec(unit)?.[1]?.trim().split(" ") ?? [];
  const metrics = `http://${address}:${await freePort()}`;
  const own = [
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--listen-metrics-urls=${metrics}`
  ];
  const env = Object.fromEntries(variables);
  return startServer(workspace, program, [...flags, ...own], `${metrics}/health`, {env, name: `etcd-${address}`});
}

test("README.md(etcd of its own): from empty machines to members that API servers and scripts reach, and nobody else", () =>
  inWorkspace(3, async (workspace) => {
    const {members, follow} = await followed(workspace);
    const asked = () => members.map(({folder}) => readFileSync(join(folder, "units/etcd.service.log"), "utf8"));
    const installed = "daemon-reload\nenable etcd\nrestart etcd\n";
    expect(asked()).toEqual(members.map(() => installed));
    follow(); // a second time leaves members up that run
    const again = "daemon-reload\nenable etcd\n--quiet is-active etcd\n";
    expect(asked()).toEqual(members.map(() => installed + again));
    await Promise.all(members.map((member) => startUnit(workspace, member)));

    const [first, , last] = members as [Member, Member, Member];
    const config = join(workspace.folder, "config");
    const {external} = parse(readFileSync(join(config, "kubeadm/external-etcd.yaml"), "utf8")).etcd;
    const ofNode = (file: string) => join(workspace.folder, "machines/NODE", file);
    const etcdctl = ({client}: Member, ...args: string[]) =>
      spawnSync("etcdctl", [`--endpoints=${client}`, `--cacert=${ofNode(external.caFile)}`, ...args], {
        encoding: "utf8",
        env: {PATH: process.env.PATH, ETCDCTL_API: "3"}
      });
    const asApiServer = [`--cert=${ofNode(external.certFile)}`, `--key=${ofNode(external.keyFile)}`];
    const {status, stderr} = etcdctl(first, ...asApiServer, "put", "capacity", "secured");
    expect(status, stderr).toBe(0);
    expect(etcdctl(last, ...asApiServer, "get", "capacity", "--print-value-only").stdout.trim()).toBe("secured");
    expect(etcdctl(first, "--command-timeout=2s", "get", "capacity").status).not.toBe(0);

    const onMember = (script: string, env: Readonly<Record<string, string>>) =>
      spawnSync("bash", [join(config, script)], {
        encoding: "utf8",
        env: {PATH: process.env.PATH, CERTIFICATES: join(first.folder, "etc/kubernetes/pki/etcd"), ...env}
      });
    const looked = onMember("etcd/maintain.sh", {DRY_RUN: "1", ENDPOINTS: members.map(({client}) => client).join(",")});
    expect(looked.stdout, looked.stderr).toContain("no alarms");
    const FOLDER = join(first.folder, "backups");
    expect(onMember("backup/snapshot.sh", {ENDPOINT: first.client, FOLDER, UPLOAD: "true"})).toMatchObject({status: 0});
    expect(readdirSync(FOLDER)).toHaveLength(2);

    // the CronJob of an etcd on the control plane, whose certificates have the same names
    const job = parseAllDocuments(managementObjects(fleetContextFor({clusters: 8})).text)
      .map((one) => one.toJS())
      .find(({kind}) => kind === "CronJob").spec.jobTemplate.spec.template.spec;
    const here = (text: string) =>
      text
        .replace("/etc/kubernetes", join(first.folder, "etc/kubernetes"))
        .replace("https://127.0.0.1:2379", first.client)
        .replace("/snapshot/", `${FOLDER}/`);
    const [{command, env: variables}] = job.initContainers;
    const ofJob = Object.fromEntries(
      variables.map(({name, value}: {name: string; value: string}) => [name, here(value)])
    );
    const saved = spawnSync("etcdctl", command.slice(1).map(here), {env: {PATH: process.env.PATH, ...ofJob}});
    expect(saved.status, String(saved.stderr)).toBe(0);
    const rclone = 'rclone() { [ "$1" = copyto ] && cp "$2" "$3"; }; ';
    spawnSync("sh", ["-c", rclone + here(job.containers[0].command[2])], {
      env: {PATH: process.env.PATH, TARGET: config}
    });
    const copies = readdirSync(config).filter((name) => /^etcd-\d{8}T\d{6}Z\.db$/.test(name));
    expect(copies.map((name) => readFileSync(join(config, name)).includes("secured"))).toEqual([true]);

    const {stdout, stderr: said} = spawnSync("sh", [resolve("data/scripts/etcd/defragment.sh")], {
      encoding: "utf8",
      env: {PATH: `${fakePods(workspace)}:${process.env.PATH}`, ROOT: first.folder, CLIENT: first.client}
    });
    const statuses = members.map(
      (member) => JSON.parse(etcdctl(member, ...asApiServer, "endpoint", "status", "-w=json").stdout)[0]
    );
    const leader = statuses.find(({Status: {header, leader}}) => header.member_id === leader)?.Endpoint;
    const defragmented = Array.from(
      stdout.matchAll(/Finished defragmenting etcd member\[(.*)\]/g),
      ([, member]) => member
    );
    expect([...defragmented].sort(), said).toEqual(members.map(({client}) => client).sort());
    expect(defragmented.at(-1)).toBe(leader);
    expect(stdout).toMatch(/^compacted revision \d+$/m);
  }));

/** A kubectl that runs etcdctl here with the certificates of a member, and pauses that take no time. */
function fakePods({folder}: Workspace): string {
  const programs = join(folder, "pods");
  mkdirSync(programs);
  const kubectl = `case "$*" in *"get pods"*) echo pod/etcd-0; exit;; esac
args=("\${@:6}")
args=("\${args[@]/https:\\/\\/127.0.0.1:2379/$CLIENT}")
exec "\${args[@]/\\/etc\\/kubernetes/$ROOT/etc/kubernetes}"`;
  for (const [name, text] of Object.entries({kubectl, sleep: ""})) {
    writeFileSync(join(programs, name), `#!/usr/bin/env bash\n${text}\n`);
    chmodSync(join(programs, name), 0o755);
  }
  return programs;
}
