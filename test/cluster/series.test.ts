import {execFile} from "node:child_process";
import {cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import {promisify} from "node:util";
import {buildSync} from "esbuild";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess} from "../../lab/kubernetes.js";
import {forEachConcurrently, openWorkspace, waitUntil} from "../../lab/processes.js";
import type {ClusterReview} from "../../src/lib/operations/review.js";
import {headroom} from "../headroom.js";
import {commentServer} from "../site/comment-server.js";
import {actionSteps, git, runStep} from "../site/pipelines.js";
import {startControlPlane} from "./control-plane.js";
import {installDefinitions} from "./install-definitions.js";

const workspace = openWorkspace(15);
const at = (name: string) => join(workspace.folder, name);
const script = resolve("data/verify/headroom-cluster.sh");
const ACCOUNT = "system:serviceaccount:headroom:headroom";
/** What names anything here has this word in it, but for the namespaces of Headroom and Kubernetes. */
const NAMES = /private|laboratory|127[.]0[.]0[.]1|[\da-f]{8}-[\da-f]{4}-/;
/** The fleet at four looks, each a month after the other. */
const fleets = [40, 51, 59, 70];
const secondsAt = (look: number) => Date.UTC(2026, 8, 1) / 1_000 + look * 2_629_800;
let server: ApiServerProcess;
let PATH = "";
/** What is said after the third look, and after the fourth. */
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

/** Runs the command of the CronJob as its service account, with the volumes as folders. */
async function runCronJob(look: number): Promise<void> {
  const [{command}] = (await cronJob()).spec.jobTemplate.spec.template.spec.containers;
  const words = command.map((word) => word.replace(/^\/(script|tmp)\//, `${at("pod")}/`));
  await shell(words.join(" "), {KUBECONFIG: at("account.kubeconfig"), NOW: String(secondsAt(look))});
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

/** Three nodes, and a manager with two pods that elect no leader. */
async function furnish(): Promise<void> {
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
    ...{apiVersion: "apps/v1", kind: "Deployment"},
    metadata: {name: "capi-controller-manager", namespace: "capi-system", labels},
    spec: {replicas: 2, selector: {matchLabels: labels}, template: {metadata: {labels}, spec: {containers}}}
  });
}

async function reviewOfWeeks(): Promise<ClusterReview> {
  await shell(`sh ${script} --fetch`);
  const flags = ["--today", "2026-12-02", "--format", "json"];
  return JSON.parse(headroom("verify", "--cluster", at("headroom-weeks.txt"), ...flags).stdout).cluster;
}

/** Pauses take no time, it is as late as NOW says, and the API server counts its objects all the time. */
beforeAll(async () => {
  if (inject("leftOut")) return;
  for (const name of ["programs", "pod"]) mkdirSync(at(name));
  symlinkSync(await buildGoProgram("kubectl"), at("programs/kubectl"));
  for (const [name, text] of Object.entries({sleep: "", date: `PATH='${process.env.PATH}' exec date -d "@$NOW" "$@"`}))
    writeFileSync(at(`programs/${name}`), `#!/bin/sh\n${text}\n`, {mode: 0o755});
  PATH = `${at("programs")}:${process.env.PATH}`;
  const rules = [{level: "Metadata", users: [ACCOUNT, "reader"], omitStages: ["RequestReceived"]}];
  writeFileSync(at("audit.json"), JSON.stringify({apiVersion: "audit.k8s.io/v1", kind: "Policy", rules}));
  const audit = [`--audit-policy-file=${at("audit.json")}`, `--audit-log-path=${at("audit.log")}`];
  server = await startControlPlane(workspace, ["--etcd-count-metric-poll-period=500ms", ...audit]);
  await furnish();
  const install = `sh ${script} --print cronjob --user reader | kubectl apply --warnings-as-errors -f -`;
  await shell(`${install}
    kubectl -n headroom get configmap headroom-script -o 'go-template={{index .data "headroom-cluster.sh"}}' >pod/headroom-cluster.sh
    cp "$KUBECONFIG" account.kubeconfig
    kubectl --kubeconfig account.kubeconfig config set-credentials user --token "$(kubectl -n headroom create token headroom)"`);
  for (const [look, clusters] of fleets.entries()) {
    await growTo(fleets[look - 1] ?? 0, clusters);
    if (look === 3) await shell(`${reviews[0]?.steps[0]?.command}\n${install}`); // installing again keeps the weeks
    await runCronJob(look);
    if (look >= 2) reviews.push(await reviewOfWeeks());
  }
});
afterAll(() => workspace.close());

const onServer = test.skipIf(inject("leftOut"));

onServer("the fourth look is within the forecast of the three before", () => {
  const [forecast = [], fourth = []] = reviews.map(({pace}) => pace.trends);
  expect(fourth.map(({id}) => id)).toEqual(["clusters", "machines", "objects", "etcd-size", "api-memory"]);
  expect(fourth.slice(0, 3).map(({now}) => now)).toEqual([70, 210, 490]);
  expect(forecast[0]?.inMonth.likely).toBeCloseTo(59 + (59 - 40) / 2);
  for (const [index, {id, inMonth}] of forecast.entries()) {
    expect(fourth[index]?.now, id).toBeGreaterThanOrEqual(inMonth.low);
    expect(fourth[index]?.now, id).toBeLessThanOrEqual(inMonth.high);
  }
});

onServer("a step that was taken is among what changed, and no longer among what to change", () => {
  const hasStep = reviews.map(({steps}) => steps.some(({problem}) => problem.includes("Enable leader election")));
  expect(hasStep).toEqual([true, false]);
  expect(reviews[1]?.changes).toContain("The cluster-api controller now runs with --leader-elect=true.");
});

onServer(
  "the pod of the CronJob is let into its restricted namespace, and keeps no name, address or secret",
  async () => {
    const body = {metadata: {name: "look"}, spec: (await cronJob()).spec.jobTemplate.spec.template.spec};
    expect((await server.api.call("/api/v1/namespaces/headroom/pods?dryRun=All", {method: "POST", body})).status).toBe(
      201
    );
    const weeks = readFileSync(at("headroom-weeks.txt"), "utf8");
    expect(weeks.match(/^fingerprint \d+$/gm)).toHaveLength(4);
    expect(weeks).not.toMatch(NAMES);
    const may = (what: string) => shell(`kubectl auth can-i ${what} --as ${ACCOUNT} || true`);
    const asked = [
      "get secrets -A",
      "patch configmap/headroom-script -n headroom",
      "delete machines -A",
      "create pods -n headroom"
    ];
    for (const what of asked) expect(await may(what), what).toBe("no\n");
  }
);

onServer(
  "the action adds a look to the repository, reports to the run or the pull request, and fails on a bound",
  {retry: 0},
  async () => {
    const [installed, repository] = [at("headroom/node_modules/headroom"), at("repository")];
    cpSync("templates", join(installed, "templates"), {recursive: true});
    buildSync({entryPoints: ["src/comment.ts"], outdir: join(installed, "build"), format: "esm"});
    mkdirSync(join(installed, "build/command"));
    symlinkSync(resolve("bin/headroom.js"), join(installed, "build/command/start.js"));
    writeFileSync(join(installed, "package.json"), '{"type": "module"}');
    git(workspace.folder, "init", "--quiet", "--bare", "origin");
    git(workspace.folder, "clone", "--quiet", "origin", "repository");
    writeFileSync(join(repository, "fleet.json"), '{"clusters": 40}');
    const {address, comments, close} = await commentServer();
    workspace.onClose(async () => close());
    const act = (look: number, failOn: string, request: string) => {
      const {run = "", env} =
        actionSteps({
          ...{
            "inputs.package": "",
            "inputs.looks": "capacity",
            "inputs.scenario": "fleet.json",
            "inputs.fail-on": failOn
          },
          ...{
            "inputs.token": "private",
            "github.event.pull_request.base.sha": "",
            "github.event.pull_request.number": request
          }
        }).at(-1) ?? {};
      const runner = {RUNNER_TEMP: workspace.folder, GITHUB_STEP_SUMMARY: at("summary.md"), GITHUB_API_URL: address};
      const reader = {
        PATH,
        HOME: workspace.folder,
        KUBECONFIG: server.kubeconfig("reader"),
        NOW: String(secondsAt(look))
      };
      return runStep({run, env: {...env, ...runner, ...reader, GITHUB_REPOSITORY: "a/b"}}, repository);
    };
    const scheduled = await act(3, "", "");
    await growTo(70, 75);
    const requested = await act(4, "cost>1", "7");
    expect([scheduled.status, requested.status], scheduled.said + requested.said).toEqual([0, 3]);
    expect(git(at("origin"), "log", "--all", "--name-only", "--format=")).toBe("capacity/2026-12-01.txt\n");
    expect(comments[1]?.body).toMatch(
      /Changes since December 1, 2026.*cluster count is now \d+ \(up 5\).*USED TODAY.*the plan has 40.*Check failed/s
    );
    const summary = readFileSync(at("summary.md"), "utf8");
    expect(summary.match(/^### Headroom$/gm)).toHaveLength(2);
    const looks = readdirSync(join(repository, "capacity")).map((name) =>
      readFileSync(join(repository, "capacity", name))
    );
    expect([summary, scheduled.said, requested.said, ...looks].join()).not.toMatch(NAMES);
  }
);

onServer("the script was refused nothing, asked for lists in pages, and changed only its ConfigMap", () => {
  const calls: {verb: string; requestURI: string; responseStatus: {code: number}}[] = readFileSync(
    at("audit.log"),
    "utf8"
  )
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(calls.filter(({responseStatus}) => responseStatus.code === 403)).toEqual([]);
  const paths = (is: (verb: string) => boolean) => calls.flatMap(({verb, requestURI}) => (is(verb) ? requestURI : []));
  expect(new Set(paths((verb) => verb === "list").map((path) => /limit=(\d+)/.exec(path)?.[1]))).toEqual(
    new Set(["200"])
  );
  expect(paths((verb) => verb !== "get" && verb !== "list")).toEqual(
    fleets.map(() => expect.stringContaining("/namespaces/headroom/configmaps/headroom-weeks"))
  );
});
