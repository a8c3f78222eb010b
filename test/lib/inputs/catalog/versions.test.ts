import {describe, expect, test} from "vitest";
import {
  compareVersions,
  findControllerDefaultRow,
  getControllerSettingDefault
} from "../../../../src/lib/inputs/catalog/versions.js";
import {capiControllerIds} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {catalog} from "../../../support/library.js";

const getDefault = (
  ...rest: Parameters<typeof getControllerSettingDefault> extends [unknown, ...infer R] ? R : never
) => getControllerSettingDefault(catalog, ...rest);

describe("controller flag defaults by version", () => {
  test("match Cluster API's main.go for QPS, burst and sync period", () => {
    for (const component of ["core", "kcp", "cabpk"] as const) {
      expect([getDefault(component, "qps", "v1.12.0"), getDefault(component, "burst", "v1.12.0")]).toEqual([20, 30]);
      expect([getDefault(component, "qps", "v1.13.0"), getDefault(component, "burst", "v1.13.0")]).toEqual([100, 200]);
      expect([getDefault(component, "qps", "v1.14"), getDefault(component, "burst", "v1.14")]).toEqual([100, 200]);
      expect([getDefault(component, "qps", "v1.4.9"), getDefault(component, "burst", "v1.3")]).toEqual([20, 30]);
      expect([
        getDefault(component, "sync-period-min", "v1.3"),
        getDefault(component, "sync-period-min", "v1.14")
      ]).toEqual([10, 10]);
    }
  });

  test("match Cluster API's main.go for each reconciler's concurrency", () => {
    const core = ["cluster", "clustertopology", "machine", "machineset", "machinedeployment", "machinehealthcheck"];
    expect(core.map((reconciler) => getDefault("core", "concurrency", "v1.12.11", reconciler))).toEqual(
      Array(6).fill(10)
    );
    expect(core.map((reconciler) => getDefault("core", "concurrency", "v1.13.0", reconciler))).toEqual([
      50, 50, 100, 50, 50, 50
    ]);
    expect(getDefault("kcp", "concurrency", "v1.12", "kubeadmcontrolplane")).toBe(10);
    expect(getDefault("kcp", "concurrency", "v1.13", "kubeadmcontrolplane")).toBe(100);
    expect(getDefault("cabpk", "concurrency", "v1.12", "kubeadmconfig")).toBe(10);
    expect(getDefault("cabpk", "concurrency", "v1.13", "kubeadmconfig")).toBe(100);
    expect(getDefault("core", "concurrency", "v1.14", "clusterclass")).toBe(10);
  });

  test("follow the renames of the cluster cache flags between versions", () => {
    expect(getDefault("core", "clustercache-concurrency", "v1.5.8")).toBeUndefined();
    expect(getDefault("core", "clustercache-concurrency", "v1.8")).toBe(10);
    expect(getDefault("core", "clustercache-concurrency", "v1.9.0")).toBe(100);
    expect(getDefault("core", "clustercache-qps", "v1.7.4")).toBeUndefined();
    expect(getDefault("core", "clustercache-qps", "v1.7.5")).toBe(20);
    expect(getDefault("core", "clustercache-qps", "v1.7")).toBe(20);
    expect(getDefault("kcp", "clustercache-burst", "v1.14")).toBe(30);
  });

  test("are undefined for versions that do not have the flag", () => {
    expect(getDefault("cabpk", "concurrency", "v1.4", "cluster")).toBeUndefined();
    expect(getDefault("cabpk", "concurrency", "v1.12.0", "cluster")).toBe(10);
    expect(findControllerDefaultRow(catalog, "cabpk", "concurrency", "v1.12.0", "cluster")?.note).toMatch(
      /^Deprecated and has no effect/
    );
    expect(getDefault("cabpk", "concurrency", "v1.13.0", "cluster")).toBeUndefined();
    expect(getDefault("core", "concurrency", "v1.14", "nothing")).toBeUndefined();
  });

  test("have no client rate limit for CAPX from v1.9", () => {
    expect([getDefault("capx", "qps", "v1.8.6"), getDefault("capx", "burst", "v1.8")]).toEqual([20, 30]);
    expect([getDefault("capx", "qps", "v1.9.0"), getDefault("capx", "burst", "v1.10")]).toEqual([null, null]);
  });

  test("include CAPX's concurrency, sync period and work queue rate limit", () => {
    expect(getDefault("capx", "concurrency", "v1.10", "nutanix")).toBe(10);
    expect(getDefault("capx", "sync-period-min", "v1.10")).toBe(600);
    expect([getDefault("capx", "rate-limiter-qps", "v1.4"), getDefault("capx", "rate-limiter-burst", "v1.10")]).toEqual(
      [10, 100]
    );
  });

  test("have no client rate limit for recent CAPA, CAPG and CAPZ versions", () => {
    expect([
      getDefault("capa", "qps", "v2.9"),
      getDefault("capg", "qps", "v1.10"),
      getDefault("capz", "qps", "v1.21")
    ]).toEqual([20, 20, 20]);
    expect([
      getDefault("capa", "qps", "v2.10"),
      getDefault("capg", "burst", "v1.11"),
      getDefault("capz", "qps", "v1.22")
    ]).toEqual([null, null, null]);
  });

  test("raise CAPD's QPS from 20 to 100 in v1.13", () => {
    expect([
      getDefault("capd", "qps", "v1.12"),
      getDefault("capd", "qps", "v1.13"),
      getDefault("capim", "burst", "v1.9")
    ]).toEqual([20, 100, 30]);
  });

  test("include the reconciler concurrency of CAPA and CAPD", () => {
    expect([
      getDefault("capa", "concurrency", "v2.1", "awscluster"),
      getDefault("capa", "concurrency", "v2.11", "awsmachine")
    ]).toEqual([5, 10]);
    expect(getDefault("capd", "concurrency", "v1.13", "dev")).toBe(100);
    expect(getDefault("capd", "concurrency", "v1.14", "dev")).toBeUndefined();
    expect(getDefault("capd", "concurrency", "v1.14", "devmachine")).toBe(50);
  });

  test("include --kube-api-qps for Bare Metal Operator from v0.3.1", () => {
    const flags = ["v0.3.0", "v0.3.1", "v0.3", "v0.13.2"].map(
      (version) => findControllerDefaultRow(catalog, "bmo", "qps", version)?.flag
    );
    expect(flags).toEqual(["", "--kube-api-qps", "--kube-api-qps", "--kube-api-qps"]);
  });

  test("include the CAPM3 cluster cache flags from v1.9.0", () => {
    const values = ["v1.8", "v1.9.0", "v1.13"].map((version) => getDefault("capm3", "clustercache-qps", version));
    expect(values).toEqual([undefined, 20, 20]);
    expect(getDefault("capm3", "clustercache-burst", "v1.13")).toBe(30);
  });

  test("match the rate limits and concurrency of CAPM3 and Bare Metal Operator", () => {
    expect([getDefault("capm3", "qps", "v1.4"), getDefault("capm3", "burst", "v1.4")]).toEqual([20, 30]);
    expect([getDefault("capm3", "qps", "v1.13"), getDefault("capm3", "burst", "v1.13")]).toEqual([20, 30]);
    const machines = ["v1.3", "v1.4", "v1.5.3", "v1.6", "v1.13"];
    expect(machines.map((version) => getDefault("capm3", "concurrency", version, "metal3machine"))).toEqual([
      undefined,
      10,
      1,
      10,
      10
    ]);
    expect([
      getDefault("bmo", "qps", "v0.3.0"),
      getDefault("bmo", "qps", "v0.13"),
      getDefault("bmo", "concurrency", "v0.4")
    ]).toEqual([20, 20, undefined]);
  });

  test("match CAPO's main.go at v0.10.0 and v0.14.7", () => {
    expect([getDefault("capo", "qps", "v0.10"), getDefault("capo", "burst", "v0.14")]).toEqual([20, 30]);
    expect(getDefault("capo", "concurrency", "v0.14", "openstackmachine")).toBe(10);
  });

  // Source: controller-runtime's default, then CAPV's main.go at v1.15.3 and v1.16.0.
  test("raise CAPV's QPS and burst to 100 and 200 in v1.16", () => {
    expect([
      getDefault("capv", "qps", "v1.7"),
      getDefault("capv", "qps", "v1.15"),
      getDefault("capv", "qps", "v1.16")
    ]).toEqual([20, 20, 100]);
    expect([getDefault("capv", "burst", "v1.8"), getDefault("capv", "burst", "v1.16")]).toEqual([30, 200]);
    expect(getDefault("capv", "concurrency", "v1.16", "vspherevm")).toBe(10);
  });

  test("have no overlapping version ranges", () => {
    const settings = new Map<string, typeof catalog.capiDefaults>();
    for (const row of catalog.capiDefaults) {
      const key = [row.component, row.what, row.reconciler].join(" ");
      settings.set(key, [...(settings.get(key) ?? []), row]);
    }
    for (const rows of settings.values()) {
      for (const [index, {id, until}] of rows.slice(0, -1).entries()) {
        const next = rows[index + 1];
        expect([id, until && next && compareVersions(until, next.since)]).toEqual([id, -1]);
      }
    }
  });

  test("cover every Cluster API component", () => {
    expect(new Set(catalog.capiDefaults.map(({component}) => component))).toEqual(new Set(capiControllerIds));
  });

  test("define a QPS default for every supported version", () => {
    for (const {component, version} of catalog.capiVersions) {
      const managers = component === "capi" ? (["core", "kcp", "cabpk"] as const) : [component];
      for (const manager of managers) expect(getDefault(manager, "qps", version)).not.toBeUndefined();
    }
  });

  test("list the Cluster API versions in order and include seven CAPX versions", () => {
    const ranks = catalog.capiVersions.filter(({component}) => component === "capi").map(({rank}) => rank);
    expect(ranks).toEqual([...ranks].sort((a, b) => a - b));
    expect(catalog.capiVersions.filter(({component}) => component === "capx")).toHaveLength(7);
  });
});

describe("version comparison", () => {
  test("compares version components numerically", () => {
    expect(compareVersions("v1.9", "v1.13")).toBeLessThan(0);
    expect(compareVersions("v1.13.0", "v1.13")).toBe(0);
    expect(compareVersions("v1.13.10", "v1.13.9")).toBeGreaterThan(0);
    expect(compareVersions("v0.13", "v1.0")).toBeLessThan(0);
  });

  test("rejects a version without the v prefix", () => {
    expect(() => compareVersions("1.13", "v1.13")).toThrowErrorMatchingInlineSnapshot(
      `[Error: 1.13: must be a version such as v1.13 or v1.13.0]`
    );
  });
});
