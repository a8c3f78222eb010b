import {execFile} from "node:child_process";
import {cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import {promisify} from "node:util";
import {buildSync} from "esbuild";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess} from "../../lab/kubernetes.js";
import {forEachConcurrently, openWorkspace, waitUntil} from "../../lab/processes.js";
import type {ClusterReview} from "../../src/operations/review.js";
import {startCommentServer} from "../site/comment-server.js";
import {actionSteps, git, runStep} from "../site/pipelines.js";
import {headroom} from "../support/headroom.js";
import {startControlPlane} from "./control-plane.js";
import {installDefinitions} from "./install-definitions.js";

const workspace = openWorkspace(15);
const workspacePath = (name: string) => join(workspace.folder, name);
const script = resolve("data/verify/headroom-cluster.sh");
const ACCOUNT = "system:serviceaccount:headroom:headroom";
/**
 * Matches identifying data. Every name in this test contains "private", except the Headroom and Kubernetes
 * namespaces.
 */
const IDENTIFYING_DATA = /private|laboratory|127[.]0[.]0[.]1|[\da-f]{8}-[\da-f]{4}-/;
/** The cluster counts at four monthly snapshots. */
const fleets = [40, 51, 59, 70];
const secondsAt = (snapshotIndex: number) => Date.UTC(2026, 8, 1) / 1_000 + snapshotIndex * 2_629_800;
let server: ApiServerProcess;
let PATH = "";
/** The reviews after the third and fourth snapshots. */
const reviews: ClusterReview[] = [];

interface CronJob {
  readonly spec: {
    readonly jobTemplate: {
      readonly spec: {readonly template: {readonly spec: {readonly containers: [{readonly command: string[]}]}}};
    };
  };
}

const cronJob = async () => (await server.api.get("/apis/batch/v1/namespaces/headroom/cronjobs/headroom")) as CronJob;

async function shell(command: string, env: object = {KUBECONFIG: server.kubeconfig("admin")}): Promise<string> {
  const options = {cwd: workspace.folder, env: {PATH, HOME: workspace.folder, ...env}, signal: workspace.signal};
  return (await promisify(execFile)("sh", ["-ec", command], options)).stdout;
}

/** Runs the CronJob's command as its service account, with local folders in place of the volumes. */
async function runCronJob(snapshotIndex: number): Promise<void> {
  const [{command}] = (await cronJob()).spec.jobTemplate.spec.template.spec.containers;
  const args = command.map((word) => word.replace(/^\/(script|tmp)\//, `${workspacePath("pod")}/`));
  await shell(args.join(" "), {KUBECONFIG: workspacePath("account.kubeconfig"), NOW: String(secondsAt(snapshotIndex))});
}

async function growTo(from: number, to: number): Promise<void> {
  const {api} = server;
  const apiVersion = "cluster.x-k8s.io/v1beta2";
  await forEachConcurrently([...Array(to).keys()].slice(from), 4, async (number) => {
    const clusterName = `private-${number}`;
    await api.apply({apiVersion, kind: "Cluster", metadata: {name: clusterName}, spec: {paused: true}});
    for (const name of ["a", "b", "c"].map((letter) => `${clusterName}-${letter}`)) {
      const infrastructureRef = {apiGroup: "infrastructure.cluster.x-k8s.io", kind: "AWSMachine", name};
      const spec = {clusterName, bootstrap: {dataSecretName: name}, infrastructureRef};
      await api.apply({apiVersion, kind: "Machine", metadata: {name}, spec});
      await api.apply({apiVersion: "v1", kind: "Secret", metadata: {name}, stringData: {value: "private".repeat(500)}});
    }
  });
  const counts = Object.entries({clusters: to, machines: 3 * to, secrets: 3 * to});
  await waitUntil(async () => {
    const {body} = await api.call("/metrics");
    return counts.every(([type, count]) => new RegExp(`_objects{.*resource="${type}"} ${count}\n`).test(body));
  }, workspace.signal);
}

/** Creates three nodes and a controller that has two replicas and no leader election. */
async function createFixtures(): Promise<void> {
  const {api} = server;
  await installDefinitions(api, new Set(["Cluster", "Machine"]), workspace.signal);
  for (const name of ["private-1", "private-2", "private-3"]) {
    const body = {
      metadata: {name, labels: {"node-role.kubernetes.io/control-plane": ""}},
      status: {capacity: {cpu: "8", memory: "32Gi", "ephemeral-storage": "100Gi"}}
    };
    expect((await api.call("/api/v1/nodes", {method: "POST", body})).status).toBe(201);
  }
  const labels = {"cluster.x-k8s.io/provider": "cluster-api"};
  const containers = [
    {name: "manager", image: "private.example/capi:v1.13.0", args: ["--leader-elect=false", "--token=private"]}
  ];
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: "capi-system"}});
  await api.apply({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: {name: "capi-controller-manager", namespace: "capi-system", labels},
    spec: {replicas: 2, selector: {matchLabels: labels}, template: {metadata: {labels}, spec: {containers}}}
  });
}

async function reviewSnapshots(): Promise<ClusterReview> {
  await shell(`sh ${script} --fetch`);
  const flags = ["--today", "2026-12-02", "--format", "json"];
  return JSON.parse(headroom("verify", "--cluster", workspacePath("headroom-weeks.txt"), ...flags).stdout).cluster;
}

/** In this setup, sleep returns immediately, date reads NOW, and the API server counts its objects continuously. */
beforeAll(async () => {
  for (const name of ["programs", "pod"]) mkdirSync(workspacePath(name));
  symlinkSync(await buildGoProgram("kubectl"), workspacePath("programs/kubectl"));
  for (const [name, text] of Object.entries({sleep: "", date: `PATH='${process.env.PATH}' exec date -d "@$NOW" "$@"`}))
    writeFileSync(workspacePath(`programs/${name}`), `#!/bin/sh\n${text}\n`, {mode: 0o755});
  PATH = `${workspacePath("programs")}:${process.env.PATH}`;
  const rules = [{level: "Metadata", users: [ACCOUNT, "reader"], omitStages: ["RequestReceived"]}];
  writeFileSync(workspacePath("audit.json"), JSON.stringify({apiVersion: "audit.k8s.io/v1", kind: "Policy", rules}));
  const audit = [
    `--audit-policy-file=${workspacePath("audit.json")}`,
    `--audit-log-path=${workspacePath("audit.log")}`
  ];
  server = await startControlPlane(workspace, ["--etcd-count-metric-poll-period=500ms", ...audit]);
  await createFixtures();
  const install = `sh ${script} --print cronjob --user reader | kubectl apply --warnings-as-errors -f -`;
  await shell(`${install}
    kubectl -n headroom get configmap headroom-script -o 'go-template={{index .data "headroom-cluster.sh"}}' >pod/headroom-cluster.sh
    cp "$KUBECONFIG" account.kubeconfig
    kubectl --kubeconfig account.kubeconfig config set-credentials user --token "$(kubectl -n headroom create token headroom)"`);
  for (const [snapshotIndex, clusters] of fleets.entries()) {
    await growTo(fleets[snapshotIndex - 1] ?? 0, clusters);
    // Reinstalling must keep the earlier snapshots.
    if (snapshotIndex === 3) await shell(`${reviews[0]?.steps[0]?.command}\n${install}`);
    await runCronJob(snapshotIndex);
    if (snapshotIndex >= 2) reviews.push(await reviewSnapshots());
  }
});
afterAll(() => workspace.close());

describe("recurring cluster snapshots", () => {
  test("the fourth snapshot falls within the range forecast from the first three", () => {
    const [forecast = [], fourth = []] = reviews.map(({pace}) => pace.trends);
    expect(fourth.map(({id}) => id)).toEqual(["clusters", "machines", "objects", "etcd-size", "api-memory"]);
    expect(fourth.slice(0, 3).map(({now}) => now)).toEqual([70, 210, 490]);
    expect(forecast[0]?.inMonth.likely).toBeCloseTo(59 + (59 - 40) / 2);
    for (const [index, {id, inMonth}] of forecast.entries()) {
      expect(fourth[index]?.now, id).toBeGreaterThanOrEqual(inMonth.low);
      expect(fourth[index]?.now, id).toBeLessThanOrEqual(inMonth.high);
    }
  });

  test("an applied recommendation is reported as a change and is no longer recommended", () => {
    const hasStep = reviews.map(({steps}) => steps.some(({problem}) => problem.includes("Enable leader election")));
    expect(hasStep).toEqual([true, false]);
    expect(reviews[1]?.changes).toContain("The cluster-api controller now runs with --leader-elect=true.");
  });

  test("the CronJob runs with restricted privileges and stores no names, addresses or secrets", async () => {
    const body = {metadata: {name: "look"}, spec: (await cronJob()).spec.jobTemplate.spec.template.spec};
    expect((await server.api.call("/api/v1/namespaces/headroom/pods?dryRun=All", {method: "POST", body})).status).toBe(
      201
    );
    const weeks = readFileSync(workspacePath("headroom-weeks.txt"), "utf8");
    expect(weeks.match(/^fingerprint \d+$/gm)).toHaveLength(4);
    expect(weeks).not.toMatch(IDENTIFYING_DATA);
    const checkPermission = (action: string) => shell(`kubectl auth can-i ${action} --as ${ACCOUNT} || true`);
    const forbiddenActions = [
      "get secrets -A",
      "patch configmap/headroom-script -n headroom",
      "delete machines -A",
      "create pods -n headroom"
    ];
    for (const action of forbiddenActions) expect(await checkPermission(action), action).toBe("no\n");
  });

  test("the GitHub Action commits a snapshot, posts a report and fails on a threshold", {retry: 0}, async () => {
    const installed = workspacePath("headroom/node_modules/headroom");
    const repository = workspacePath("repository");
    cpSync("templates", join(installed, "templates"), {recursive: true});
    buildSync({entryPoints: ["src/comment.ts"], outdir: join(installed, "build"), format: "esm"});
    mkdirSync(join(installed, "build/command"));
    symlinkSync(resolve("bin/headroom.js"), join(installed, "build/command/start.js"));
    writeFileSync(join(installed, "package.json"), '{"type": "module"}');
    git(workspace.folder, "init", "--quiet", "--bare", "origin");
    git(workspace.folder, "clone", "--quiet", "origin", "repository");
    writeFileSync(join(repository, "fleet.json"), '{"clusters": 40}');
    const {address, comments, close} = await startCommentServer();
    workspace.onClose(async () => close());
    const runAction = (snapshotIndex: number, failOn: string, request: string) => {
      const {run = "", env} =
        actionSteps({
          "inputs.package": "",
          "inputs.snapshots": "capacity",
          "inputs.scenario": "fleet.json",
          "inputs.fail-on": failOn,
          "inputs.token": "private",
          "inputs.approved": "",
          "inputs.manifests": "",
          "github.event.pull_request.base.sha || github.event.before": "",
          "github.event.pull_request.number": request
        }).at(-1) ?? {};
      const runner = {
        RUNNER_TEMP: workspace.folder,
        GITHUB_STEP_SUMMARY: workspacePath("summary.md"),
        GITHUB_API_URL: address
      };
      const reader = {
        PATH,
        HOME: workspace.folder,
        KUBECONFIG: server.kubeconfig("reader"),
        NOW: String(secondsAt(snapshotIndex))
      };
      return runStep({run, env: {...env, ...runner, ...reader, GITHUB_REPOSITORY: "a/b"}}, repository);
    };
    const scheduled = await runAction(3, "", "");
    await growTo(70, 75);
    const requested = await runAction(4, "cost>1", "7");
    expect([scheduled.status, requested.status], scheduled.said + requested.said).toEqual([0, 3]);
    expect(git(workspacePath("origin"), "log", "--all", "--name-only", "--format=")).toBe("capacity/2026-12-01.txt\n");
    expect(comments[1]?.body).toMatch(
      /Check failed.*Changes since December 1, 2026.*cluster count is now \d+ \(up 5\).*USED TODAY.*the plan has 48/s
    );
    const summary = readFileSync(workspacePath("summary.md"), "utf8");
    expect(summary.match(/^### Headroom$/gm)).toHaveLength(2);
    const snapshots = readdirSync(join(repository, "capacity")).map((name) =>
      readFileSync(join(repository, "capacity", name))
    );
    expect([summary, scheduled.said, requested.said, ...snapshots].join()).not.toMatch(IDENTIFYING_DATA);
  });

  test("the script is never denied, paginates its lists and writes only its own ConfigMap", () => {
    const calls: {verb: string; requestURI: string; responseStatus: {code: number}}[] = readFileSync(
      workspacePath("audit.log"),
      "utf8"
    )
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(calls.filter(({responseStatus}) => responseStatus.code === 403)).toEqual([]);
    const paths = (matches: (verb: string) => boolean) =>
      calls.flatMap(({verb, requestURI}) => (matches(verb) ? requestURI : []));
    expect(new Set(paths((verb) => verb === "list").map((path) => /limit=(\d+)/.exec(path)?.[1]))).toEqual(
      new Set(["200"])
    );
    expect(paths((verb) => verb !== "get" && verb !== "list")).toEqual(
      fleets.map(() => expect.stringContaining("/namespaces/headroom/configmaps/headroom-weeks"))
    );
  });
});
