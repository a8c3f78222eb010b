import {describe, expect, test} from "vitest";
import type {ConfigurableComponentId} from "../../../../src/lib/inputs/catalog/flags.js";
import {compareVersions} from "../../../../src/lib/inputs/catalog/versions.js";
import {checkFlagUse, validateFlagsAndServiceAccounts} from "../../../../src/operations/config/check/check.js";
import {formatEnvsubstPlaceholder} from "../../../../src/operations/config/context.js";
import {listFlagHistory} from "../../../../src/operations/config/flags.js";
import {newest, tables} from "../../../support/config-context.js";

function problems(component: ConfigurableComponentId, name: string, value: string, versions = {}) {
  const use = {component, name, value, line: 1, isGuess: false, hasValue: true};
  const {finding} = checkFlagUse(use, {...newest, ...versions}, tables);
  return finding ? [finding.problem] : [];
}

describe("flag value validation", () => {
  test("rejects values that Go cannot parse as the flag's type", () => {
    const invalidCases: readonly (readonly [ConfigurableComponentId, string, readonly string[]])[] = [
      ["core", "--sync-period", ["600", "10 m", "", "10min", "1h 5m"]],
      ["core", "--kube-api-qps", ["abc", "1,5", "", "20/s"]],
      ["core", "--machine-concurrency", ["10.5", "ten", "", "1e3"]],
      ["core", "--leader-elect", ["yes", "on", ""]],
      ["etcd", "--heartbeat-interval", ["100ms", ""]]
    ];
    for (const [component, name, values] of invalidCases)
      for (const value of values)
        expect([name, value, problems(component, name, value)]).toEqual([name, value, ["bad-value"]]);
  });

  test("accepts values that Go can parse, and template placeholders", () => {
    const validCases: readonly (readonly [ConfigurableComponentId, string, readonly string[]])[] = [
      [
        "core",
        "--sync-period",
        ["10m", "1h30m", "0", "1.5h", "-1s", formatEnvsubstPlaceholder("SYNC:=10m"), "{{ .sync }}", "$SYNC", "<period>"]
      ],
      ["core", "--kube-api-qps", ["20", "20.5", ".5", "1e3", "-1"]],
      ["core", "--machine-concurrency", ["10", "0x10", "1_000", "+5"]],
      ["core", "--leader-elect", ["true", "False", "1", "t"]],
      ["etcd", "--heartbeat-interval", ["100"]]
    ];
    for (const [component, name, values] of validCases)
      for (const value of values) expect([name, value, problems(component, name, value)]).toEqual([name, value, []]);
  });

  test("accepts a boolean flag without a value", () => {
    const flag = {
      component: "core",
      name: "--leader-elect",
      value: "",
      line: 1,
      isGuess: false,
      hasValue: false
    } as const;
    expect(checkFlagUse(flag, newest, tables).finding).toBeUndefined();
  });

  test("accepts values within each documented range and rejects values outside it", () => {
    expect(tables.flagRanges.length).toBeGreaterThan(30);
    for (const {components, name, min, max, among, since, removed} of tables.flagRanges) {
      const inside = [...(min === null ? [] : [min]), ...(max === null ? [] : [max]), ...among].map(String);
      const outside = [
        ...(min === null ? [] : [min - 1]),
        ...(max === null ? [] : [max + 1]),
        ...(among.length ? ["x"] : [])
      ].map(String);
      for (const component of components) {
        const rows = listFlagHistory(tables, component, name);
        const unit = rows[0]?.type === "duration" ? "s" : "";
        const versions = [
          since ?? (removed ? rows[0]?.since : rows.at(-1)?.since),
          tables.oldestVersions.find((row) => row.components.includes(component))?.version
        ];
        const version =
          versions
            .flatMap((candidate) => candidate ?? [])
            .sort(compareVersions)
            .at(-1) ?? "";
        const findProblems = (value: string) => {
          const use = {component, name, value: value + unit, line: 1, isGuess: false, hasValue: true, version} as const;
          const {finding} = checkFlagUse(use, newest, tables);
          return finding ? [finding.problem] : [];
        };
        expect([component, rows.length > 0]).toEqual([component, true]);
        for (const value of inside)
          expect([component, name, value, findProblems(value)]).toEqual([component, name, value, []]);
        for (const value of outside)
          expect([component, name, value, findProblems(value)]).toEqual([component, name, value, ["out-of-range"]]);
      }
    }
  });

  test("validates each item in a list of MachineSet preflight checks", () => {
    expect(problems("core", "--machineset-preflight-checks", "KubeadmVersionSkew,ControlPlaneIsStable")).toEqual([]);
    expect(problems("core", "--machineset-preflight-checks", "KubeadmVersionSkew,Nothing")).toEqual(["out-of-range"]);
    expect(problems("core", "--machineset-preflight-checks", "All", {capi: "v1.9"})).toEqual(["too-new"]);
  });

  test("validates feature gate names and values for each component version", () => {
    const gates = (component: ConfigurableComponentId, value: string, versions = {}) =>
      problems(component, "--feature-gates", value, versions);
    expect(gates("core", "ClusterTopology=true,MachinePool=false")).toEqual([]);
    expect(gates("core", "ClusterTopologies=true")).toEqual(["unknown-gate"]);
    expect(
      gates(
        "core",
        `ClusterTopology=${formatEnvsubstPlaceholder("A:=false")},Nothing=${formatEnvsubstPlaceholder("B:=true")}`
      )
    ).toEqual(["unknown-gate"]);
    expect(gates("core", "ClusterTopology=yes")).toEqual(["bad-value"]);
    expect(gates("core", "ClusterTopology")).toEqual(["bad-value"]);
    expect(gates("kcp", "PriorityQueue=true", {capi: "v1.9"})).toEqual(["unknown-gate"]);
    expect(gates("kcp", "PriorityQueue=true", {capi: "v1.10"})).toEqual([]);
    expect(gates("cabpk", "ClusterResourceSet=true", {capi: "v1.12"})).toEqual(["unknown-gate"]);
    expect(gates("core", "AllAlpha=true")).toEqual([]);
    const capa = {infrastructure: "capa", provider: "v2.7"};
    expect(gates("capa", "EKS=true,ClusterTopology=true", capa)).toEqual([]);
    expect(gates("capa", "MachinePoolMachines=true", capa)).toEqual(["unknown-gate"]);
    expect(gates("capz", "ASOAPI=true,NoGate=true", {infrastructure: "capz", provider: "v1.26"})).toEqual([
      "unknown-gate"
    ]);
    expect(gates("etcd", "FastLeaseKeepAlive=true", {etcd: "v3.6"})).toEqual(["unknown-gate"]);
    expect(gates("etcd", "FastLeaseKeepAlive=true", {etcd: "v3.7"})).toEqual([]);
    expect(gates("capx", "AnyGate=true")).toEqual([]); // The catalog lists no CAPX gates.
    for (const component of ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"] as const) {
      expect(gates(component, "NodeSwap=true,AllBeta=false")).toEqual([]);
      expect(gates(component, "NoSuchGate=true")).toEqual(["unknown-gate"]);
    }
    expect(gates("kube-apiserver", "kube:NodeSwap=true,kube:NoSuchGate=true")).toEqual(["unknown-gate"]);
    expect(gates("kube-apiserver", "APISelfSubjectReview=true", {kubernetes: "v1.29"})).toEqual([]);
    expect(gates("kube-apiserver", "APISelfSubjectReview=true", {kubernetes: "v1.36"})).toEqual(["unknown-gate"]);
    // Source: versioned_feature_list.yaml in Kubernetes v1.37.0 and v1.38.0-rc.0.
    for (const [gate, present, absent] of [
      ["NodeSwap", "v1.37", "v1.38"],
      ["SystemdWatchdog", "v1.37", "v1.38"],
      ["ConsistentGetFromCache", "v1.38", "v1.37"]
    ] as const) {
      expect(gates("kube-apiserver", `${gate}=true`, {kubernetes: present})).toEqual([]);
      expect(gates("kube-apiserver", `${gate}=true`, {kubernetes: absent})).toEqual(["unknown-gate"]);
    }
    // The catalog's list of gates does not go back to this version.
    expect(gates("kube-apiserver", "OfOldDays=true", {kubernetes: "v1.28"})).toEqual([]);
  });

  test("validates admission plugin names for each API server version", () => {
    const plugins = (value: string, kubernetes = newest.kubernetes) =>
      problems("kube-apiserver", "--enable-admission-plugins", value, {kubernetes});
    expect(plugins("NodeRestriction,PodSecurity")).toEqual([]);
    expect(plugins("NodeRestriction,PodSecurityPolicy")).toEqual(["out-of-range"]);
    expect(plugins("SecurityContextDeny", "v1.29")).toEqual([]);
    expect(plugins("SecurityContextDeny", "v1.30")).toEqual(["out-of-range"]);
    expect(plugins("PodSecurityPolicy", "v1.24")).toEqual([]);
    expect(plugins(`NodeRestriction,${formatEnvsubstPlaceholder("MORE:=PodSecurity,Priority")}`)).toEqual([]);
    expect(plugins(`NodeRestriction,${formatEnvsubstPlaceholder("MORE:=PodSecurity,NoPlugin")}`)).toEqual([
      "out-of-range"
    ]);
    expect(plugins(`NodeRestriction,${formatEnvsubstPlaceholder("MORE")}`)).toEqual([]);
    expect(plugins("")).toEqual([]);
  });

  // Source: each controller's main.go and util/flags/manager.go at these Cluster API tags.
  test.each([
    ["--clustercache-client-allowed-exec-provider-commands", ["v1.13.9", "v1.14.5", "v1.14"], ["v1.13.8", "v1.14.4"]],
    ["--tls-curve-preferences", ["v1.14.2", "v1.14"], ["v1.13.9", "v1.14.1"]]
  ])("accepts %s only in the patch releases that have it", (name, present, absent) => {
    for (const component of ["core", "kcp", "cabpk", "capd"] as const) {
      for (const capi of present) expect(problems(component, name, "29", {capi}), capi).toEqual([]);
      for (const capi of absent) expect(problems(component, name, "29", {capi}), capi).toHaveLength(1);
    }
  });

  test("rejects a CAPA sync period above 10 minutes unless EKS support is off", () => {
    const capa = (...flags: readonly string[]) => {
      const text = ["capa:", ...flags.map((flag) => `- ${flag}`)].join("\n");
      return validateFlagsAndServiceAccounts(text, {...newest, infrastructure: "capa", provider: "v2.11"}, tables)
        .findings;
    };
    expect(capa("--sync-period=10m")).toEqual([]);
    expect(capa("--sync-period=10m1s")).toMatchObject([
      {problem: "out-of-range", message: expect.stringMatching("600 s")}
    ]);
    expect(
      capa("--sync-period=30m", `--feature-gates=EKS=${formatEnvsubstPlaceholder("CAPA_EKS:=true")},ROSA=false`)
    ).toHaveLength(1);
    expect(
      capa("--sync-period=30m", `--feature-gates=ROSA=false,EKS=${formatEnvsubstPlaceholder("CAPA_EKS:=false")}`)
    ).toEqual([]);
  });
});
