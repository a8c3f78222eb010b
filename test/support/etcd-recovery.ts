// Tests the generated backup, restore and maintenance scripts against a real three-member etcd cluster.

import {spawnSync} from "node:child_process";
import {chmodSync, mkdirSync, readdirSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {expect, test} from "vitest";
import {
  type LabWorkspace,
  reserveFreePort,
  runInWorkspace,
  type ServerProcess,
  startServer
} from "../../lab/processes.js";
import {everyFile, fleetContextFor} from "./fleet-context.js";

/** The paths of the etcd binaries. `restores` is the one that restores snapshots. */
export interface EtcdPrograms {
  readonly etcd: string;
  readonly etcdctl: string;
  readonly restores: string;
}

interface Member {
  readonly name: string;
  readonly client: string;
  readonly peer: string;
  readonly data: string;
}

const MEMBERS = ["a", "b", "c"];
const TIMEOUT_MINUTES = 3;

/** Registers the recovery tests for one etcd version. */
export function recoveryTests(version: string, programs: () => Promise<EtcdPrograms>): void {
  test(`restore.sh restores a three-member etcd ${version} cluster from a snapshot`, () =>
    runInWorkspace(TIMEOUT_MINUTES, async (workspace) => {
      const etcd = await threeMembers(workspace, version, await programs());
      let running = await etcd.start();
      const [first] = etcd.members as [Member];

      // Take a snapshot, then overwrite the key.
      etcd.call(first, "put", "capacity", "restored");
      expect(etcd.script("backup/snapshot.sh", [], {ENDPOINT: first.client, UPLOAD: "true"})).toMatchObject({
        status: 0
      });
      const [snapshot = ""] = readdirSync(join(workspace.folder, "snapshots")).filter((name) => name.endsWith(".db"));
      etcd.call(first, "put", "capacity", "lost");

      const restore = (member: Member, env = {}) =>
        etcd.script("backup/restore.sh", [join(workspace.folder, "snapshots", snapshot)], {
          NAME: member.name,
          DATA_DIR: member.data,
          ...env
        });

      // The script refuses to run while etcd or the API server is up, or for an unknown member.
      expect(restore(first)).toMatchObject({status: 1, stderr: expect.stringContaining("etcd is still running")});
      for (const member of running) await member.stop();
      const manifests = join(workspace.folder, "manifests");
      mkdirSync(manifests);
      writeFileSync(join(manifests, "kube-apiserver.yaml"), "");
      expect(restore(first, {MANIFESTS: manifests})).toMatchObject({
        status: 1,
        stderr: expect.stringMatching(/move .* out of /)
      });
      expect(restore({...first, name: "d"})).toMatchObject({
        status: 1,
        stderr: expect.stringContaining("does not include d")
      });

      // Restore every member. A second run changes nothing.
      for (const member of etcd.members) {
        const {status, stderr} = restore(member);
        expect(status, stderr).toBe(0);
      }
      const files = readdirSync(first.data);
      expect(restore(first)).toMatchObject({
        status: 0,
        stdout: expect.stringContaining("already restored from this snapshot")
      });
      expect(readdirSync(first.data)).toEqual(files);
      running = await etcd.start();
      for (const member of etcd.members)
        expect(etcd.call(member, "get", "capacity", "--print-value-only")).toBe("restored");
      expect(etcd.call(first, "member", "list").split("\n")).toHaveLength(MEMBERS.length);
      const revision = Number(/"revision":(\d+)/.exec(etcd.call(first, "endpoint", "status", "-w", "json"))?.[1]);
      // etcd v3.4 has no flag to bump the revision.
      expect(revision > 1e9).toBe(version !== "v3.4");
    }));

  test(`maintain.sh recovers a full etcd ${version} only if every member is up`, () =>
    runInWorkspace(TIMEOUT_MINUTES, async (workspace) => {
      const etcd = await threeMembers(workspace, version, await programs());
      const running = await etcd.start("--quota-backend-bytes=16777216");
      const [first] = etcd.members as [Member];
      const value = "x".repeat(100_000);
      const isFull = () => etcd.try(first, "put", "key", value).stderr.includes("database space exceeded");
      for (let write = 0; write < 500 && !isFull(); write++);
      expect(etcd.call(first, "alarm", "list")).toContain("NOSPACE");

      const ENDPOINTS = etcd.members.map(({client}) => client).join(",");
      const maintain = () =>
        etcd.script("etcd/maintain.sh", [], {ENDPOINTS, SNAPSHOT: join(workspace.folder, "before.db")});
      await running.at(-1)?.stop();
      expect(maintain()).toMatchObject({status: 1, stderr: expect.stringContaining("does not respond")});
      expect(etcd.call(first, "alarm", "list")).toContain("NOSPACE");

      await etcd.startOne(etcd.members.at(-1) as Member, "--quota-backend-bytes=16777216");
      const {status, stdout, stderr} = maintain();
      expect(status, stdout + stderr).toBe(0);
      expect(etcd.call(first, "alarm", "list")).toBe("");
      expect(etcd.call(first, "put", "key", value)).toBe("OK");
    }));

  test(`snapshot.sh fails promptly if etcd ${version} is unreachable`, () =>
    runInWorkspace(TIMEOUT_MINUTES, async (workspace) => {
      const etcd = await threeMembers(workspace, version, await programs());
      const ENDPOINT = `http://127.0.0.1:${await reserveFreePort()}`;
      const {status, stderr} = etcd.script("backup/snapshot.sh", [], {ENDPOINT});
      expect([status, stderr]).toEqual([1, expect.stringContaining("SNAPSHOT FAILED")]);
    }));
}

/** Prepares three members on loopback, and a runner that points the generated scripts at them. */
async function threeMembers(workspace: LabWorkspace, version: string, {etcd, etcdctl, restores}: EtcdPrograms) {
  const {folder} = workspace;
  const files = everyFile(fleetContextFor({clusters: 900, basis: "guide", platform: "cluster-api"}, {etcd: version}));
  const members = await Promise.all(
    MEMBERS.map(async (name): Promise<Member> => {
      const client = `http://127.0.0.1:${await reserveFreePort()}`;
      const peer = `http://127.0.0.1:${await reserveFreePort()}`;
      return {name, client, peer, data: join(folder, name)};
    })
  );
  const initialCluster = members.map(({name, peer}) => `${name}=${peer}`).join(",");
  const plain = join(folder, "etcdctl");
  writeFileSync(plain, withoutCertificates(etcdctl));
  chmodSync(plain, 0o755);

  const startOne = ({name, client, peer, data}: Member, ...flags: string[]): Promise<ServerProcess> =>
    startServer(
      workspace,
      etcd,
      [
        `--name=${name}`,
        `--data-dir=${data}`,
        `--listen-client-urls=${client}`,
        `--advertise-client-urls=${client}`,
        `--listen-peer-urls=${peer}`,
        `--initial-advertise-peer-urls=${peer}`,
        `--initial-cluster=${initialCluster}`,
        ...flags
      ],
      `${client}/version`,
      {name: `etcd-${name}`}
    );
  const attempt = (member: Member, ...args: string[]) =>
    spawnSync(etcdctl, [`--endpoints=${member.client}`, "--command-timeout=20s", ...args], {
      encoding: "utf8",
      env: {ETCDCTL_API: "3"}
    });
  return {
    members,
    startOne,
    start: (...flags: string[]) => Promise.all(members.map((member) => startOne(member, ...flags))),
    try: attempt,
    call: (member: Member, ...args: string[]): string => {
      const {status, stdout, stderr} = attempt(member, ...args);
      if (status !== 0) throw new Error(`etcdctl ${args[0]}: ${stderr}`);
      return stdout.trim();
    },
    script: (path: string, args: readonly string[], env: Readonly<Record<string, string>>) => {
      const file = join(folder, path.replace("/", "-"));
      writeFileSync(file, files.find((generated) => generated.path === path)?.text ?? "");
      const defaults = {
        ETCDCTL: plain,
        ETCDUTL: restores,
        MEMBERS: initialCluster,
        FOLDER: join(folder, "snapshots"),
        PAUSE: "0"
      };
      return spawnSync("bash", [file, ...args], {
        encoding: "utf8",
        env: {PATH: process.env.PATH, MANIFESTS: join(folder, "none"), ...defaults, ...env},
        timeout: 60_000
      });
    }
  };
}

/** Returns an etcdctl wrapper that drops the scripts' certificate flags, because the members serve plain HTTP. */
const withoutCertificates = (etcdctl: string) => `#!/usr/bin/env bash
own=()
for argument in "$@"; do
  case $argument in --cacert=*.crt | --cert=*.crt | --key=*.key) ;; *) own+=("$argument") ;; esac
done
exec ${etcdctl} "\${own[@]}"
`;
