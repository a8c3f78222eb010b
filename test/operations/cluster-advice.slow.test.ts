import {describe, expect, test} from "vitest";
import {listDataTemplates, readDataFile} from "../../src/data/read-data.js";
import {capiVersions} from "../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {assessRunningCluster} from "../../src/operations/cluster-assessment.js";
import {isFlagSupportedInVersion} from "../../src/operations/config/flags.js";
import {loadConfigTables} from "../../src/operations/config/load-tables.js";
import {runHealthCheck} from "../../src/operations/health-check/measurements.js";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../../src/operations/health-check/snapshot.js";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";
import {catalog, library, verify} from "../support/library.js";

const tables = {...loadConfigTables(readDataFile, listDataTemplates, library), ...verify()};

const TODAY = "2026-12-22";

type Replacement = readonly [from: string | RegExp, to: string];

const assessSnapshot = (...changes: readonly Replacement[]) => assessSnapshotOn(TODAY, ...changes);

/** Assesses the sample snapshot on a date, after applying the text replacements. */
function assessSnapshotOn(today: string, ...changes: readonly Replacement[]) {
  const text = changes.reduce((all, [from, to]) => all.replace(from, to), formatSnapshot(lines));
  const snapshot = parseClusterSnapshot(text);
  const planned = plan(inferScenarioFromSnapshot(snapshot, verify().queries, catalog), catalog);
  const {limits} = runHealthCheck({snapshot}, withoutOrder(planned), {...verify(), catalog}).measured ?? {};
  return assessRunningCluster(snapshot, planned, catalog, tables, today, limits);
}

describe("advice for a running cluster", () => {
  test("starts with etcd remedies when the database nears its quota", () => {
    const {enough, clusters, mends} = assessSnapshot(); // The database uses 1.5 GB of its 2 GiB quota.
    expect(enough).toBe(Number(clusters) >= 140);
    expect(mends.slice(0, 3).map(({setting}) => setting)).toEqual([
      "etcd",
      "--quota-backend-bytes",
      "--quota-backend-bytes"
    ]);
  });

  test("reports a nearly full etcd before undersized nodes", () => {
    const small = assessSnapshot(
      ["database 1.5e+09", "database 2.0e+09"],
      [/worker 8 32780988Ki/, "worker 1 2000000Ki"]
    );
    expect(small.enough).toBe(false);
    expect(small.sentence).toMatch(
      /^Address the etcd quota first: the database is 93% full[.] Your 7 nodes are too small for 140/
    );
  });

  test("recommends only defragmentation if etcd already has the maximum quota", () => {
    const {mends} = assessSnapshot(["=2147483648", "=8589934592"], ["database 1.5e+09", "database 6e+09"]);
    expect(mends.filter(({setting}) => /etcd|quota/.test(setting))).toHaveLength(1);
  });

  test("raises --sync-period if a controller needs longer to catch up after a restart, and never lowers it", () => {
    const advisedSyncPeriod = (flag: string) =>
      assessSnapshot(
        [/v1.12.3 1 .*/, `v1.14.0 1 --leader-elect ${flag}`],
        [/nutanix/g, "aws"],
        ["argoproj.io", "example.org"],
        [/ 140\b/g, " 1000"],
        [/ 3100/g, " 15900"]
      )
        .mends.flatMap(({command}) => /--sync-period=\w+/.exec(command) ?? [])
        .join();
    expect(["", "--sync-period=15m0s", "--sync-period=1h"].map(advisedSyncPeriod)).toEqual([
      "--sync-period=20m",
      "--sync-period=20m",
      ""
    ]);
  });
});

const managers = ["cluster-api", "control-plane-kubeadm", "bootstrap-kubeadm"];
const components = {
  "capi-controller-manager": "core",
  "capi-kubeadm-control-plane-controller-manager": "kcp",
  "capi-kubeadm-bootstrap-controller-manager": "cabpk"
} as const;

/**
 * Follows the advice for the given versions, and lists its upgrades, reconfigured controllers and blockers in
 * order.
 */
function followAdvice(capi: string, kubernetes: string, platform = "argoproj.io", today = TODAY): string[] {
  const running = managers.map((provider) => `manager ${provider} ${capi}.0 1 --leader-elect`);
  const {mends} = assessSnapshotOn(
    today,
    [/manager cluster-api .*/, running.join("\n")],
    [/kubernetes v.*/, `kubernetes ${kubernetes}.4`],
    [/nodes .*\nnodes .*/, "unread nodes"], // This skips node sizing, which would compute a dozen plans.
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
    expect(flags.filter((flag) => !isFlagSupportedInVersion(tables, component, flag, version))).toEqual([]);
    return flags.length ? [component] : [];
  });
}

describe("remediation steps for a running cluster", () => {
  test("use only flags that the Cluster API version installed at each step supports", () => {
    const managed = tables.capiSupport.flatMap(({capi, managementFrom, managementTo}) => [
      ...followAdvice(capi, managementFrom),
      ...followAdvice(capi, managementTo)
    ]);
    expect(managed.filter((step) => step === "core").length).toBeGreaterThan(capiVersions.length);
  });

  const getPatch = (version: string) => catalog.capiVersions.find(({id}) => id === `capi-${version}`)?.patch;

  // Kubernetes v1.31 supports Cluster API up to v1.12, four minor versions after v1.8. One upgrade can span only three.
  test("upgrade Cluster API before setting flags", () => {
    const steps = followAdvice("v1.8", "v1.31", "argoproj.io", "2026-12-07"); // This is the last day of support for v1.12.
    expect(steps).toEqual([getPatch("v1.11"), getPatch("v1.12"), "core", "kcp", "cabpk"]);
  });

  test("upgrade from Cluster API v1.12 after its end of life", () => {
    expect(followAdvice("v1.12", "v1.32")).toEqual([getPatch("v1.13")]);
  });

  test("set flags first if the Cluster API upgrade is blocked", () => {
    const old = followAdvice("v1.8", "v1.31");
    expect(old.slice(0, 3)).toEqual(["core", "kcp", "cabpk"]);
    expect(old[3]).toMatch(/require Kubernetes v1[.]32 or later/); // v1.13 is the oldest maintained release.
    expect(followAdvice("v1.8", "v1.32", "kommander.mesosphere.io")[3]).toMatch(
      /Upgrade NKP Pro or Ultimate, which bundles/
    );
  });

  test("set no flags for a Cluster API version that is not in the catalog", () => {
    expect(
      assessSnapshot([/cluster-api v\S+/, "cluster-api v1.99.0"])
        .mends.map(({setting}) => setting)
        .join()
    ).not.toContain("qps");
  });

  test("add a management cluster when third-party custom resources near the limit", () => {
    // Together with Cluster API's 6,340 objects, these reach 90% of the limit of 80,000.
    const {mends} = assessSnapshot(["unread use", "objects other 66000"]);
    expect(mends.map(({problem}) => problem)).toContainEqual(expect.stringMatching(/^Add a management cluster/));
    expect(assessSnapshot().mends.map(({problem}) => problem)).not.toContainEqual(
      expect.stringMatching(/^Add a management cluster/)
    );
  });

  test("list node resizes by urgency, ahead of the fix for Prism Central's VM limit", () => {
    const snapshot = parseClusterSnapshot(formatSnapshot(lines));
    const scenario = {
      ...inferScenarioFromSnapshot(snapshot, verify().queries, catalog),
      clusters: 900,
      machines: 18_000,
      vmManagerScope: "management-cluster" as const
    };
    const {mends, room} = assessRunningCluster(snapshot, plan(scenario, catalog), catalog, tables, "2026-12-22");
    const short = room.filter(({id}) => id.startsWith("machines/")).map(({id}) => id === "machines/platform");
    expect(mends.filter(({command}) => !command).map(({setting}) => setting)).toEqual([
      ...short.map((isWorker) => (isWorker ? "worker" : "control-plane")),
      "prism-vms"
    ]);
    // The capacity is 80% of Prism Central's 12,500 machines, at 20 machines per cluster.
    expect(mends.find(({setting}) => setting === "prism-vms")?.problem).toContain("capacity: 500 clusters");
  });
});
