import {expect, test} from "vitest";
import {listData, readData} from "../../../src/data/read-data.js";
import {loadConfigTables} from "../../../src/lib/catalog/load.js";
import {isKnown} from "../../../src/lib/operations/config/flags.js";
import {readCluster, scenarioOf} from "../../../src/lib/operations/health-check/cluster.js";
import {resultsOf} from "../../../src/lib/operations/health-check/measurements.js";
import {judgeCluster} from "../../../src/lib/operations/own-cluster.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {capiVersions} from "../../../src/lib/scenario/fields.js";
import {catalog, library, verify} from "../../library.js";
import {lines, written} from "../../own-cluster.js";

const tables = {...loadConfigTables(readData, listData, library), ...verify()};

/** What is said of the cluster of a file, with some of its words replaced. */
function judged(...changes: readonly (readonly [from: string | RegExp, to: string])[]) {
  const text = changes.reduce((all, [from, to]) => all.replace(from, to), written(lines));
  const own = readCluster(text);
  const planned = plan(scenarioOf(own, verify().queries, catalog), catalog);
  const {limits} = resultsOf({own}, planned, {...verify(), catalog}).measured ?? {};
  return judgeCluster(own, planned, catalog, tables, "2026-12-22", limits);
}

test("judgeCluster(own, plan) says whether the nodes are enough, and first how to give etcd room", () => {
  const {enough, clusters, mends} = judged(); // 1.5 of 2 GiB
  expect(enough).toBe(Number(clusters) >= 140);
  expect(mends.slice(0, 3).map(({setting}) => setting)).toEqual([
    "etcd",
    "--quota-backend-bytes",
    "--quota-backend-bytes"
  ]);
  const small = judged(["database 1.5e+09", "database 2.0e+09"], [/worker 8 32780988Ki/, "worker 1 2000000Ki"]);
  expect(small.enough).toBe(false);
  expect(small.sentence).toMatch(
    /^Address the etcd quota first: the database is 93% full[.] Your 7 nodes are too small for 140/
  );
});

test("judgeCluster(own, plan) defragments an etcd that has the largest quota already", () => {
  const {mends} = judged(["=2147483648", "=8589934592"], ["database 1.5e+09", "database 6e+09"]);
  expect(mends.filter(({setting}) => /etcd|quota/.test(setting))).toHaveLength(1);
});

test("judgeCluster(own, plan) lengthens a sync period that a restart would outlast, and shortens none", () => {
  const advised = (flag: string) =>
    judged(
      [/v1.12.3 1 .*/, `v1.14.0 1 --leader-elect ${flag}`],
      [/nutanix/g, "aws"],
      ["argoproj.io", "example.org"],
      [/ 140\b/g, " 1000"],
      [/ 3100/g, " 15900"]
    )
      .mends.flatMap(({command}) => /--sync-period=\w+/.exec(command) ?? [])
      .join();
  expect(["", "--sync-period=15m0s", "--sync-period=1h"].map(advised)).toEqual([
    "--sync-period=20m",
    "--sync-period=20m",
    ""
  ]);
});

const managers = ["cluster-api", "control-plane-kubeadm", "bootstrap-kubeadm"];
const components = {
  "capi-controller-manager": "core",
  "capi-kubeadm-control-plane-controller-manager": "kcp",
  "capi-kubeadm-bootstrap-controller-manager": "cabpk"
} as const;

/** What is done of a cluster with that Cluster API and Kubernetes: upgrades, managers that get flags, and what stands in the way. */
function followed(capi: string, kubernetes: string, platform = "argoproj.io"): string[] {
  const running = managers.map((provider) => `manager ${provider} ${capi}.0 1 --leader-elect`);
  const {mends} = judged(
    [/manager cluster-api .*/, running.join("\n")],
    [/kubernetes v.*/, `kubernetes ${kubernetes}.4`],
    [/nodes .*\nnodes .*/, "unread nodes"], // how many there have to be takes a dozen plans
    ["argoproj.io", platform],
    [/end \d+/, `end ${lines.length + 1}`]
  );
  let version = `${capi}.0`;
  return mends.flatMap(({command, problem}) => {
    const upgrades = Array.from(command.matchAll(/--core cluster-api:(v\S+)/g), ([, next = ""]) => next);
    version = upgrades.at(-1) ?? version;
    const component = Object.entries(components).find(([name]) => command.includes(`deployment ${name} `))?.[1];
    if (!component) return command ? upgrades : [problem];
    const flags = Array.from(command.matchAll(/"value":"(--[^=]+)=/g), ([, flag = ""]) => flag);
    expect(flags.filter((flag) => !isKnown(tables, component, flag, version))).toEqual([]);
    return flags.length ? [component] : [];
  });
}

test("judgeCluster(own, plan) has no step with a flag that the version running then does not know", () => {
  const managed = tables.capiSupport.flatMap(({capi, managementFrom, managementTo}) => [
    ...followed(capi, managementFrom),
    ...followed(capi, managementTo)
  ]);
  expect(managed.filter((step) => step === "core").length).toBeGreaterThan(capiVersions.length);
});

/** Kubernetes v1.31 runs Cluster API up to v1.12, which is four minors after v1.8: an upgrade goes up three at most. */
test("judgeCluster(own, plan) upgrades Cluster API before it sets flags", () => {
  const {patch: between} = catalog.capiVersions.find(({id}) => id === "capi-v1.11") ?? {};
  const {patch: last} = catalog.capiVersions.find(({id}) => id === "capi-v1.12") ?? {};
  expect(followed("v1.8", "v1.31")).toEqual([between, last, "core", "kcp", "cabpk"]);
});

test("judgeCluster(own, plan) sets flags first where something else has to come before the upgrade", () => {
  const old = followed("v1.8", "v1.30");
  expect(old.slice(0, 3)).toEqual(["core", "kcp", "cabpk"]);
  expect(old[3]).toMatch(/require Kubernetes v1[.]31 or later/); // v1.12, the oldest that gets fixes
  expect(followed("v1.8", "v1.31", "kommander.mesosphere.io")[3]).toMatch(/Upgrade NKP Pro or Ultimate, which bundles/);
});

test("judgeCluster(own, plan) sets no flags of versions that the catalogue does not have", () => {
  expect(
    judged([/cluster-api v\S+/, "cluster-api v1.99.0"])
      .mends.map(({setting}) => setting)
      .join()
  ).not.toContain("qps");
});

test("judgeCluster(own, plan, limits) has a step for custom resources of others that fill the cluster", () => {
  const {mends} = judged(["unread use", "objects other 66000"]); // with 6,340 of Cluster API: 90 % of 80,000
  expect(mends.map(({problem}) => problem)).toContainEqual(expect.stringMatching(/^Add a management cluster/));
  expect(judged().mends.map(({problem}) => problem)).not.toContainEqual(
    expect.stringMatching(/^Add a management cluster/)
  );
});

test("judgeCluster(own, plan) mends first the nodes that are short first, and knows where nodes do not help", () => {
  const own = readCluster(written(lines));
  const scenario = {...scenarioOf(own, verify().queries, catalog), clusters: 900, machines: 18_000};
  const {mends, room} = judgeCluster(own, plan(scenario, catalog), catalog, tables, "2026-12-22");
  const short = room.filter(({id}) => id.startsWith("machines/")).map(({id}) => id === "machines/platform");
  expect(mends.filter(({command}) => !command).map(({setting}) => setting)).toEqual([
    ...short.map((isWorker) => (isWorker ? "worker" : "control-plane")),
    "prism-vms"
  ]);
  // 80 % of the 12,500 machines of a Prism Central, at 20 in each cluster
  expect(mends.find(({setting}) => setting === "prism-vms")?.problem).toContain("capacity: 500 clusters");
});
