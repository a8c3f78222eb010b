import {spawnSync} from "node:child_process";
import {chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {type LabWorkspace, reserveFreePort, runInWorkspace, startServer} from "../../../../lab/processes.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {generateCommonManagementClusterManifests} from "../../../../src/operations/config/monitoring/objects.js";
import {writeFilesToDirectory} from "../../../../src/system/write-files.js";
import {fleetContextFor} from "../../../support/fleet-context.js";

/** Fake remote commands. Each remote machine is a folder under $MACHINES, named for its address. */
const remoteCommands = {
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

/** Runs the README's "Start etcd" commands with loopback addresses. */
async function installMembers({folder}: LabWorkspace) {
  const context = fleetContextFor({clusters: 900, basis: "guide", etcdMembers: 3, platform: "flux"}, {etcd: "v3.4"});
  writeFilesToDirectory(join(folder, "config"), generateConfigFiles(context));
  const programs = join(folder, "programs");
  mkdirSync(programs);
  for (const [name, text] of Object.entries(remoteCommands)) {
    writeFileSync(join(programs, name), `#!/usr/bin/env bash\nset -euo pipefail\n${text}\n`);
    chmodSync(join(programs, name), 0o755);
  }
  const members = await Promise.all(
    [1, 2, 3].map(async (number): Promise<Member> => {
      const address = `127.0.0.${number + 1}`;
      const [client, peer] = [await reserveFreePort(), await reserveFreePort()].map(
        (port) => `https://${address}:${port}`
      );
      return {address, folder: join(folder, "machines", address), client: client ?? "", peer: peer ?? ""};
    })
  );
  const readme = readFileSync(join(folder, "config/README.md"), "utf8");
  const [, commands = ""] = /## Start etcd[^#]*?\n```bash\n([^`]*)```/.exec(readme) ?? [];
  const localCommands = members.reduce(
    (text, {peer}, index) => text.replace(`https://10.0.0.${index + 1}:2380`, peer),
    commands
  );
  const env = {PATH: `${programs}:${process.env.PATH}`, MACHINES: join(folder, "machines")};
  const cwd = join(folder, "config");
  mkdirSync(join(cwd, "certificates"));
  writeFileSync(join(cwd, "certificates/ca.key"), ""); // This simulates a file left by an interrupted run.
  const runInstall = () => {
    const run = spawnSync("bash", ["-euo", "pipefail", "-c", localCommands], {cwd, env, encoding: "utf8"});
    expect(run.status, run.stderr).toBe(0);
  };
  runInstall();
  return {members, follow: runInstall};
}

/** Starts the member's systemd unit command on free ports. */
async function startUnit(workspace: LabWorkspace, {address, folder, client, peer}: Member) {
  const unit = readFileSync(join(folder, "units/etcd.service"), "utf8");
  const variables = [...unit.matchAll(/"([A-Z_]+)=([^"]*)"/g)].map(([, name, value]) => [name, value]);
  const [program = "", ...flags] = /^ExecStart=(.*)$/m.exec(unit)?.[1]?.trim().split(" ") ?? [];
  const metrics = `http://${address}:${await reserveFreePort()}`;
  const addressFlags = [
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--listen-metrics-urls=${metrics}`
  ];
  const env = Object.fromEntries(variables);
  return startServer(workspace, program, [...flags, ...addressFlags], `${metrics}/health`, {
    env,
    name: `etcd-${address}`
  });
}

describe("external etcd setup", () => {
  test("builds a working mutual-TLS cluster that can be backed up and defragmented", () =>
    runInWorkspace(3, async (workspace) => {
      // Install the members as the README describes.
      const {members, follow: runInstall} = await installMembers(workspace);
      const readSystemctlLogs = () =>
        members.map(({folder}) => readFileSync(join(folder, "units/etcd.service.log"), "utf8"));
      const installed = "daemon-reload\nenable etcd\nrestart etcd\n";
      expect(readSystemctlLogs()).toEqual(members.map(() => installed));
      runInstall(); // A second run must not restart running members.
      const again = "daemon-reload\nenable etcd\n--quiet is-active etcd\n";
      expect(readSystemctlLogs()).toEqual(members.map(() => installed + again));
      await Promise.all(members.map((member) => startUnit(workspace, member)));

      // The API server's certificate can write and read. A client without a certificate is rejected.
      const [first, , last] = members as [Member, Member, Member];
      const config = join(workspace.folder, "config");
      const {external} = parse(readFileSync(join(config, "kubeadm/external-etcd.yaml"), "utf8")).etcd;
      const nodePath = (file: string) => join(workspace.folder, "machines/NODE", file);
      const etcdctl = ({client}: Member, ...args: string[]) =>
        spawnSync("etcdctl", [`--endpoints=${client}`, `--cacert=${nodePath(external.caFile)}`, ...args], {
          encoding: "utf8",
          env: {PATH: process.env.PATH, ETCDCTL_API: "3"}
        });
      const asApiServer = [`--cert=${nodePath(external.certFile)}`, `--key=${nodePath(external.keyFile)}`];
      const {status, stderr} = etcdctl(first, ...asApiServer, "put", "capacity", "secured");
      expect(status, stderr).toBe(0);
      expect(etcdctl(last, ...asApiServer, "get", "capacity", "--print-value-only").stdout.trim()).toBe("secured");
      expect(etcdctl(first, "--command-timeout=2s", "get", "capacity").status).not.toBe(0);

      // The maintenance and snapshot scripts work on a member.
      const onMember = (script: string, env: Readonly<Record<string, string>>) =>
        spawnSync("bash", [join(config, script)], {
          encoding: "utf8",
          env: {PATH: process.env.PATH, CERTIFICATES: join(first.folder, "etc/kubernetes/pki/etcd"), ...env}
        });
      const dryRun = onMember("etcd/maintain.sh", {
        DRY_RUN: "1",
        ENDPOINTS: members.map(({client}) => client).join(",")
      });
      expect(dryRun.stdout, dryRun.stderr).toContain("no alarms");
      const FOLDER = join(first.folder, "backups");
      expect(onMember("backup/snapshot.sh", {ENDPOINT: first.client, FOLDER, UPLOAD: "true"})).toMatchObject({
        status: 0
      });
      expect(readdirSync(FOLDER)).toHaveLength(2);

      // The snapshot CronJob for stacked etcd also works, because its certificates have the same names.
      const job = generateCommonManagementClusterManifests(fleetContextFor({clusters: 8}))
        .flatMap(({text}) => [...parseAllDocuments(text)])
        .map((document) => document.toJS())
        .find(({kind}) => kind === "CronJob").spec.jobTemplate.spec.template.spec;
      const localize = (text: string) =>
        text
          .replace("/etc/kubernetes", join(first.folder, "etc/kubernetes"))
          .replace("https://127.0.0.1:2379", first.client)
          .replace("/snapshot/", `${FOLDER}/`);
      const [{command, env: variables}] = job.initContainers;
      const jobEnv = Object.fromEntries(
        variables.map(({name, value}: {name: string; value: string}) => [name, localize(value)])
      );
      const saved = spawnSync("etcdctl", command.slice(1).map(localize), {env: {PATH: process.env.PATH, ...jobEnv}});
      expect(saved.status, String(saved.stderr)).toBe(0);
      const rclone = 'rclone() { [ "$1" = copyto ] && cp "$2" "$3"; }; ';
      spawnSync("sh", ["-c", rclone + localize(job.containers[0].command[2])], {
        env: {PATH: process.env.PATH, TARGET: config}
      });
      const copies = readdirSync(config).filter((name) => /^etcd-\d{8}T\d{6}Z\.db$/.test(name));
      expect(copies.map((name) => readFileSync(join(config, name)).includes("secured"))).toEqual([true]);

      // The defragmentation script handles every member, with the leader last.
      const {stdout, stderr: defragmentErrors} = spawnSync("sh", [resolve("data/scripts/etcd/defragment.sh")], {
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
      expect([...defragmented].sort(), defragmentErrors).toEqual(members.map(({client}) => client).sort());
      expect(defragmented.at(-1)).toBe(leader);
      expect(stdout).toMatch(/^compacted revision \d+$/m);
    }));
});

/** Creates a fake kubectl that runs etcdctl locally with a member's certificates, and a sleep that returns at once. */
function fakePods({folder}: LabWorkspace): string {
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
