import {spawn, spawnSync} from "node:child_process";
import {mkdtempSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {reserveFreePort} from "../../../../lab/processes.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {computeEtcdFlags} from "../../../../src/operations/config/control-plane.js";
import {formatFlagArgument} from "../../../../src/operations/config/flags.js";
import {contextFor, tables} from "../../../support/config-context.js";

const etcdPath = "/usr/bin/etcd";
const installed = spawnSync(etcdPath, ["--version"], {encoding: "utf8"}).stdout ?? "";

describe("a real etcd 3.4 binary", () => {
  test("is installed (apt-get install etcd-server)", () => {
    expect(installed, "/usr/bin/etcd is missing: install Debian's etcd-server").toMatch(/etcd Version: 3\.4\./);
  });

  test("accepts the flags that the flag catalog lists for it", () => {
    const patch = /etcd Version: (3\.4\.\d+)/.exec(installed)?.[1];
    const help = spawnSync(etcdPath, ["--help"], {encoding: "utf8"});
    const flagsInHelp = new Set(
      `${help.stdout}${help.stderr}`.match(/^ +(--[a-z0-9-]+)/gm)?.map((flag) => flag.trim())
    );
    const listed = tables.flags.filter(({component, since, removed}) => {
      const [, minor, step] = since.split(".").map(Number);
      const isIntroduced = minor === 4 && (step ?? 0) <= Number(patch?.split(".")[2]);
      return component === "etcd" && isIntroduced && removed !== "v3.4.0";
    });
    const names = new Set(listed.map(({name}) => name));
    expect([...flagsInHelp].filter((name) => !names.has(name))).toEqual([]);
    const sample = {bool: "true", int: "1", duration: "1s"} as Readonly<Record<string, string>>;
    for (const {name, type} of listed.filter((flag) => !flagsInHelp.has(flag.name))) {
      const {stdout, stderr} = spawnSync(etcdPath, ["--version", `${name}=${sample[type] ?? "x"}`], {encoding: "utf8"});
      expect(`${stdout}${stderr}`, name).not.toContain("flag provided but not defined");
    }
  });

  const fleets: readonly [string, ScenarioInput][] = [
    ["small", {clusters: 5, machines: 50}],
    ["medium", {clusters: 60, machines: 1_200}],
    ["large, 80 ms apart", {clusters: 400, machines: 9_000, rttMs: 80}],
    ["extreme, 1,000 ms apart", {clusters: 15_000, machines: 300_000, rttMs: 1_000}]
  ];

  for (const [title, scenario] of fleets)
    test(`starts and serves a key with the generated flags (fleet: ${title})`, async () => {
      const flags = computeEtcdFlags(contextFor(scenario, {etcd: "v3.4"})).map(formatFlagArgument);
      await withEtcd(etcdPath, flags, async (url) => {
        await post(`${url}/v3/kv/put`, {key: encode("capacity"), value: encode(title)});
        const {kvs} = await post(`${url}/v3/kv/range`, {key: encode("capacity")});
        expect(Buffer.from(kvs?.[0]?.value ?? "", "base64").toString()).toBe(title);
      });
    });

  test("uses the last value of a repeated flag, so appended patches override kubeadm", async () => {
    const first = await reserveFreePort();
    const last = await reserveFreePort();
    const addresses = [first, last].map((port) => `--listen-metrics-urls=http://127.0.0.1:${port}`);
    const quotas = ["--quota-backend-bytes=2147483648", "--quota-backend-bytes=8589934592"];
    await withEtcd(etcdPath, [...addresses, ...quotas], async () => {
      const metrics = await (await fetch(`http://127.0.0.1:${last}/metrics`)).text();
      expect(metrics).toContain("etcd_server_quota_backend_bytes 8.589934592e+09");
      await expect(fetch(`http://127.0.0.1:${first}/metrics`)).rejects.toThrow();
    });
  });
});

const encode = (text: string) => Buffer.from(text).toString("base64");

interface Range {
  readonly kvs?: readonly {readonly value: string}[];
}

async function post(url: string, body: object): Promise<Range> {
  const response = await fetch(url, {method: "POST", body: JSON.stringify(body)});
  if (!response.ok) throw new Error(`${url}: ${response.status} ${await response.text()}`);
  return (await response.json()) as Range;
}

/** Runs a single etcd member on loopback with the given flags until `work` finishes. */
async function withEtcd(
  command: string,
  flags: readonly string[],
  work: (url: string) => Promise<void>
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "headroom-etcd-"));
  const url = `http://127.0.0.1:${await reserveFreePort()}`;
  const peer = `http://127.0.0.1:${await reserveFreePort()}`;
  const memberFlags = [
    `--data-dir=${folder}`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`
  ];
  const member = spawn(command, [...memberFlags, ...flags], {stdio: ["ignore", "ignore", "pipe"]});
  const stderrChunks: string[] = [];
  member.stderr.on("data", (chunk) => stderrChunks.push(String(chunk)));
  const exited = new Promise((resolve) => member.once("exit", resolve));
  try {
    await waitUntilReady(url, () => member.exitCode, stderrChunks);
    await work(url);
  } finally {
    member.kill("SIGTERM");
    await exited;
    rmSync(folder, {recursive: true, force: true});
  }
}

async function waitUntilReady(
  url: string,
  exitCode: () => number | null,
  stderrChunks: readonly string[]
): Promise<void> {
  for (let attempt = 0; attempt < 300; attempt++) {
    if (exitCode() !== null) throw new Error(`etcd ended: ${stderrChunks.join("").slice(-500)}`);
    const response = await fetch(`${url}/health`).catch(() => undefined);
    if (response?.ok && ((await response.json()) as {health: string}).health === "true") return;
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error(`etcd is not ready: ${stderrChunks.join("").slice(-500)}`);
}
