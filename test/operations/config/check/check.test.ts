import {readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseAllDocuments, stringify, visit} from "yaml";
import {checkFlagUse, validateFlagsAndServiceAccounts} from "../../../../src/operations/config/check/check.js";
import {formatEnvsubstPlaceholder} from "../../../../src/operations/config/context.js";
import {newest, tables} from "../../../support/config-context.js";

const check = (text: string, versions = {}) => validateFlagsAndServiceAccounts(text, {...newest, ...versions}, tables);
const listFindings = (text: string, versions = {}) =>
  check(text, versions).findings.map(({line, component, name, problem}) => [line, component, name, problem]);
const fixture = (name: string) => readFileSync(`test/fixtures/manifests/${name}`, "utf8");

/** The expected summary and findings of each fixture. The fixtures are modeled on real files. */
const fixtures: Readonly<Record<string, readonly [sentence: string, ...wrong: (readonly unknown[])[]]>> = {
  "core-components.yaml": [
    "Checked 5 flags in 1 component: 1 error. Could not validate the value of 1 flag.",
    [45, "core", "--feature-gates", "unknown-gate"]
  ],
  "capx-components.yaml": [
    "Checked 3 flags in 1 component: 1 error. Skipped 1 unrecognized container.",
    [14, "capx", "--kube-api-qps", "wrong"]
  ],
  "capa-live.json": [
    "Checked 3 flags in 1 component: 1 error. Could not validate the value of 1 flag.",
    [20, "capa", "--feature-gates", "unknown-gate"]
  ],
  "operator.yaml": [
    "Checked 6 flags in 1 component: 5 errors. Skipped 1 unrecognized container.",
    [12, "core", "--machine-concurrency", "bad-value"],
    [13, "core", "--label-selector", "wrong"],
    [19, "core", "--max-concurrent-reconciles", "unknown"],
    [20, "core", "--feature-gates", "unknown-gate"],
    [35, "core", "--no-such-flag", "unknown"]
  ],
  "kubeadm-v1beta3.yaml": [
    "Checked 9 flags in 5 components: 4 errors, 1 warning. Could not validate the value of 1 flag.",
    [5, "kubelet", "--max-pods", "bad-value"],
    [12, "kube-apiserver", "--target-ram-mb", "wrong"],
    [17, "kube-controller-manager", "--node-monitor-period", "bad-value"],
    [20, "kube-scheduler", "--kube-api-qps", "deprecated"],
    [24, "etcd", "--heartbeat-interval", "bad-value"]
  ],
  "control-plane.yaml": [
    "Checked 7 flags in 4 components: 4 errors. Could not validate the value of 2 flags. Skipped 1 unrecognized container.",
    [11, "etcd", "--election-timeout", "out-of-range"],
    [17, "kube-apiserver", "--goaway-chance", "out-of-range"],
    [36, "kube-scheduler", "--leader-elect", "bad-value"],
    [39, "etcd", "--auto-compaction-mode", "out-of-range"]
  ],
  "rke2-config.yaml": [
    "Checked 5 flags in 4 components: 2 errors.",
    [6, "etcd", "--heartbeat-interval", "bad-value"],
    [10, "kube-controller-manager", "--node-monitor-grace-period", "bad-value"]
  ],
  "etcd.service": [
    "Checked 5 flags in 1 component: 3 errors. Could not validate the value of 2 flags.",
    [4, "etcd", "--snapshot-count", "bad-value"],
    [7, "etcd", "--heartbeat-interval", "bad-value"],
    [8, "etcd", "--enable-v2", "removed"]
  ],
  "kustomization.yaml": [
    "Checked 4 flags in 2 components: 3 errors. Skipped 1 unrecognized container.",
    [15, "core", "--label-selector", "wrong"],
    [18, "core", "--no-such-flag", "unknown"],
    [34, "kcp", "--etcd-dial-timeout-duration", "bad-value"]
  ],
  "values.yaml": [
    "Checked 2 flags in 2 components: 1 error. Could not validate the value of 1 flag. Skipped 2 unrecognized containers.",
    [5, "etcd", "--heartbeat-interval", "bad-value"]
  ],
  "patch.sh": [
    "Checked 5 flags in 2 components: 3 errors. Could not validate the value of 1 flag. Skipped 1 unrecognized container.",
    [4, "core", "--label-selector", "wrong"],
    [4, "core", "--kube-api-qps", "bad-value"],
    [6, "etcd", "--heartbeat-interval", "bad-value"]
  ]
};

describe("flag check of manifest files", () => {
  for (const [name, [summary, ...expectedFindings]] of Object.entries(fixtures))
    test(`reports a summary and the line of each invalid flag in ${name}`, () => {
      expect(listFindings(fixture(name))).toEqual(expectedFindings);
      expect(check(fixture(name)).sentence).toBe(summary);
    });

  test("counts every flag that is not in a comment or description", () => {
    for (const name of readdirSync("test/fixtures/manifests")) {
      const text = fixture(name).replace(/^ *#.*$|.*(?:Description|Set by|last-applied).*/gm, "");
      const {checked, unlisted, unknown} = check(text);
      const reportedCount = [...checked, ...unknown].reduce((sum, {flags}) => sum + flags, unlisted);
      expect([name, reportedCount]).toEqual([
        name,
        Math.max(reportedCount, text.match(/(?<![\w-])--[a-z]/g)?.length ?? 0)
      ]);
    }
  });

  test("gives the same result with other line endings or a Markdown code fence", () => {
    for (const name of ["kubeadm-v1beta3.yaml", "etcd.service", "patch.sh"]) {
      const {findings, sentence} = check(fixture(name));
      for (const end of ["\r\n", "\r"])
        expect(check(fixture(name).replaceAll("\n", end))).toMatchObject({findings, sentence});
      expect(check(`Raise \`--v\`:\n\`\`\`\n${fixture(name)}\`\`\`\nSee --help.\n`).sentence).toBe(sentence);
    }
  });

  test("gives the same findings for YAML indented with tabs", () => {
    const tabs = fixture("kubeadm-v1beta3.yaml").replace(/^ +/gm, (spaces) => "\t".repeat(spaces.length / 2));
    expect(check(tabs).findings).toEqual(check(fixture("kubeadm-v1beta3.yaml")).findings);
  });

  test("gives the same summary for minified and indented JSON", () => {
    const json = JSON.stringify(JSON.parse(fixture("capa-live.json")));
    expect(check(json).sentence).toBe(check(fixture("capa-live.json")).sentence);
  });

  test("validates kubeadm and RKE2 static pods against their image versions", () => {
    for (const [name, flags, versions] of [
      ["kubeadm-static-pods.yaml", 75, ["v1.36.2"]],
      ["rke2-static-pods.yaml", 86, ["v1.33.5", "v1.37"]]
    ] as const) {
      const {findings, checked} = check(fixture(name));
      expect([name, findings.filter(({problem}) => problem !== "not-listed")]).toEqual([name, []]);
      expect([name, checked.reduce((sum, entry) => sum + entry.flags, 0)]).toEqual([name, flags]);
      expect(checked.find(({component}) => component === "kube-apiserver")?.versions).toEqual(versions);
    }
  });

  test("validates a kubeadm configuration against its own Kubernetes and etcd versions", () => {
    const checkedVersions = (text: string, versions = {}) =>
      check(text, versions).checked.map(({component, versions}) => [component, ...versions]);
    const kubeadm = (version: string) =>
      `kind: ClusterConfiguration\nkubernetesVersion: ${version}\netcd:\n  local:\n    extraArgs:\n      experimental-initial-corrupt-check: "true"\napiServer:\n  extraArgs:\n    v: "2"\n`;
    expect(check(kubeadm("1.30.4")).findings).toEqual([]);
    expect(checkedVersions(kubeadm("1.30.4"))).toEqual([
      ["etcd", "v3.5"],
      ["kube-apiserver", "v1.30.4"]
    ]);
    expect(checkedVersions(kubeadm("1.28.2"))[0]).toEqual(["etcd"]); // The catalog lacks this release's etcd version.
    expect(checkedVersions(kubeadm("1.30.4"), {explicitFields: ["etcd", "kubernetes"]})).toEqual([
      ["etcd", newest.etcd],
      ["kube-apiserver", newest.kubernetes]
    ]);
  });

  test("reports a removed flag in a ClusterClass patch unless enabledIf limits the patch to older versions", () => {
    const patch = (condition: string) =>
      `patches:\n- ${condition}name: a\n  value:\n    apiServer:\n      extraArgs:\n        cloud-provider: external\n`;
    expect(listFindings(patch(""))).toEqual([[6, "kube-apiserver", "--cloud-provider", "removed"]]); // CHANGELOG-1.33
    expect(
      listFindings(patch("enabledIf: '{{ semverCompare \"<1.33\" .version }}'\n  ").replace(/^\S+\n/, ""))
    ).toEqual([]);
  });
});

const deployment = (name: string, container: string) =>
  `kind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  template:\n    spec:\n      containers:\n      - ${container}\n`;

describe("flag check: component detection", () => {
  test("skips sidecars, unrelated workloads and other programs", () => {
    const unknown = (text: string) => [listFindings(text), check(text).unknown.map(({name}) => name)];
    const proxy = deployment("capi-controller-manager", "args: [--v=10]\n        name: kube-rbac-proxy");
    expect(unknown(proxy)).toEqual([[], ["container kube-rbac-proxy"]]);
    const nameless = deployment("capi-controller-manager", "args: [--x=1]\n        image: example.com/proxy:v1");
    expect(unknown(nameless)).toEqual([[], ["container proxy"]]);
    const operator = deployment("azureserviceoperator-controller-manager", "args: [--x=1]\n        name: manager");
    expect(unknown(operator)).toEqual([[], ["Deployment azureserviceoperator-controller-manager"]]);
    const helm = "controllerManager:\n  manager:\n    args:\n    - --metrics-bind-address=:8443\n";
    expect(unknown(helm)).toEqual([[], ["controllerManager"]]);
    expect(unknown("etcd grpc-proxy start --endpoints=a\ncurl --fail http://etcd:2379\n")).toEqual([
      [],
      ["grpc-proxy", "curl"]
    ]);
    expect(unknown('etcd() {\n  etcdctl "$@"\n}\netcd --endpoints=a member list\n')).toEqual([[], ["etcd"]]);
    expect(listFindings("systemctl restart etcd --no-block\nhelm upgrade capi-controller-manager --install\n")).toEqual(
      []
    );
  });

  test("reports a manifest without flags as empty", () => {
    expect(check("apiVersion: v1\nkind: Pod\n")).toMatchObject({
      isEmpty: true,
      sentence: expect.stringMatching(/^Nothing/)
    });
  });

  const IMAGE = "registry.k8s.io/cluster-api/cluster-api-controller:v1.9.3";
  const ADD = {op: "add", path: "/spec/template/spec/containers/0/args/-", value: "--nonsense=1"};
  const target = {kind: "Deployment", name: "capi-controller-manager"};
  const toFlowStyle = (value: unknown, lineWidth = 0) => stringify(value, {collectionStyle: "flow", lineWidth}).trim();
  const indent = (text: string, spaces: number) => text.replace(/^/gm, " ".repeat(spaces));

  test.each([
    [
      "a flow-style container",
      deployment("a", `{name: manager, image: "${IMAGE}", args: ["--leader-elect", "--nonsense=1"]}`)
    ],
    [
      "a multiline flow-style container",
      deployment("a", `{args: [--nonsense=1],\n        image: ${IMAGE},\n        name: manager}`)
    ],
    [
      "flow-style metadata",
      "kind: Deployment\nmetadata: {name: capi-controller-manager}\nspec: {template: {spec: {containers: [{name: manager, args: [--nonsense=1]}]}}}"
    ],
    [
      "a shell command in a flow-style list",
      deployment(target.name, 'name: manager\n        command: [sh, -c, "exec /manager --nonsense=1"]')
    ],
    [
      "a shell command in a block-style list",
      deployment(
        target.name,
        "name: manager\n        command:\n        - /bin/sh\n        - -c\n        - /manager --nonsense=1"
      )
    ],
    [
      "a multiline shell script",
      deployment(
        target.name,
        'command: ["/bin/bash", "-c"]\n        args:\n        - |\n          cd / && exec /manager \\\n            --nonsense=1'
      )
    ]
  ])("attributes flags to the core Cluster API controller given %s", (_, text) => {
    expect(check(text).findings).toMatchObject([
      {component: "core", name: "--nonsense", problem: "unknown", isGuess: false}
    ]);
    expect(check(text).checked).toMatchObject([
      {guessed: 0, versions: [text.includes(IMAGE) ? "v1.9.3" : newest.capi]}
    ]);
  });

  test("finds a kustomization's flag in every YAML style of target and patch", () => {
    const targets = [`\n${indent(stringify(target), 4).trimEnd()}`, toFlowStyle(target), JSON.stringify(target)];
    const patches = [
      stringify([ADD]),
      `- ${toFlowStyle(ADD)}`,
      toFlowStyle([ADD]),
      toFlowStyle([ADD], 30),
      JSON.stringify([ADD]),
      JSON.stringify([ADD], null, 2)
    ];
    const patchTexts = [...patches.map((patch) => `|-\n${indent(patch, 4)}`), `'${JSON.stringify([ADD])}'`];
    for (const targetText of targets)
      for (const patch of patchTexts)
        for (const text of [
          `patches:\n- target: ${targetText}\n  patch: ${patch}`,
          `patches:\n- patch: ${patch}\n  target: ${targetText}`
        ])
          expect(check(text).findings, text).toMatchObject([{component: "core", name: "--nonsense", value: "1"}]);
  });

  test("gives the same findings in flow style as in block style", () => {
    const found = (text: string) => listFindings(text).map(([, ...finding]) => finding);
    for (const name of ["capx-components.yaml", "core-components.yaml", "kubeadm-v1beta3.yaml", "control-plane.yaml"])
      for (const depth of [2, 4, 6, 8, 10]) {
        const documents = parseAllDocuments(fixture(name)).map((document) => {
          visit(document, {
            Collection(_, node, path) {
              node.flow = path.length > depth;
            }
          });
          return document.toString({lineWidth: 0, doubleQuotedAsJSON: true});
        });
        expect(found(documents.join("---\n")), `${name} ${depth}`).toEqual(found(fixture(name)));
      }
  });

  test("identifies a cluster-api-operator provider by its kind and name", () => {
    const provider = (kind: string, name: string, spec: string) =>
      `kind: ${kind}\nmetadata: {name: ${name}}\nspec:\n  ${spec}\n`;
    const args = 'deployment: {containers: [{name: manager, args: {"--kube-api-qps": many}}]}';
    expect(listFindings(provider("ControlPlaneProvider", "kubeadm", args))).toEqual([
      [4, "kcp", "--kube-api-qps", "bad-value"]
    ]);
    expect(listFindings(provider("BootstrapProvider", "kubeadm", args))).toEqual([
      [4, "cabpk", "--kube-api-qps", "bad-value"]
    ]);
    expect(listFindings(provider("BootstrapProvider", "talos", args))).toEqual([]);
    const workers = "manager: {controller: {groupKindConcurrency: {AzureMachine: many}}}";
    const additional = `additionalDeployments:\n    azureserviceoperator-controller-manager: {${args}}`;
    const azure = provider("InfrastructureProvider", "azure", `${workers}\n  ${additional}`);
    expect(listFindings(azure)).toEqual([[4, "capz", "--azuremachine-concurrency", "bad-value"]]);
    expect(check(azure).unknown).toMatchObject([{flags: 1, line: 6}]);
  });

  test("does not mistake the cluster-api-operator Deployment for a provider", () => {
    const operatorDeployment = deployment(
      "capi-operator-controller-manager",
      "name: manager\n        args: [--leader-elect, --watch-configsecret]"
    );
    expect([listFindings(operatorDeployment), check(operatorDeployment).unknown]).toEqual([
      [],
      [{name: "Deployment capi-operator-controller-manager", flags: 2, line: 9}]
    ]);
  });

  test("attributes a bare list of flags to the component that its heading names, or else to the best match", () => {
    const list = "--kubeadmcontrolplane-concurrency=10\n--kube-api-qps=many\n";
    expect(check(list).checked).toMatchObject([{component: "kcp", flags: 2, guessed: 2}]);
    expect(listFindings(`capi-controller-manager\n${list}`)).toEqual([
      [2, "core", "--kubeadmcontrolplane-concurrency", "unknown"],
      [3, "core", "--kube-api-qps", "bad-value"]
    ]);
    expect(check("--this\n--that\n")).toMatchObject({isEmpty: true, unknown: [{flags: 2, line: 1}]});
  });
});

describe("flag check: findings", () => {
  test("suggests the replacement for every entry in wrong-flags.csv", () => {
    for (const {component, name, replacement, what} of tables.wrongFlags) {
      const finding =
        what === "flag"
          ? checkFlagUse({component, name, value: "", hasValue: false, line: 0, isGuess: false}, newest, tables).finding
          : check(`system:serviceaccount:${name.replace("/", ":")}`).findings[0];
      expect(finding, `${component} ${name}`).toMatchObject({replacement});
      expect(finding?.message).toContain(replacement === "nothing" ? "Remove the flag" : replacement);
    }
  });

  test("distinguishes flags that are unknown, too new, removed, deprecated or not in the catalog", () => {
    const problem = (text: string, versions = {}) => listFindings(text, versions).map((finding) => finding[3]);
    expect(problem("core:\n- --kube-api-qps=100", {capi: "v1.4"})).toEqual(["too-new"]);
    expect(problem("core:\n- --kube-api-qps=100", {capi: "v1.5"})).toEqual([]);
    expect(problem("core:\n- --does-not-exist")).toEqual(["unknown"]);
    expect(problem("etcd:\n- --enable-v2=true", {etcd: "v3.6"})).toEqual(["removed"]);
    expect(problem("etcd:\n- --max-snapshots=5", {etcd: "v3.7"})).toEqual(["deprecated"]);
    expect(problem("kube-apiserver:\n- --no-such-flag=x")).toEqual(["not-listed"]);
    expect(problem("core:\n- --label-selector=a", {capi: "v0.4"})).toEqual(["wrong"]); // No version has this flag.
  });

  // Sources: apiserver v0.36.3, options/etcd.go. The other flags' version ranges come from their programs' source code.
  test.each([
    ["kube-apiserver --watch-cache-sizes=pods#1000,nodes#0", {}, ["ignored"], 0],
    ["kube-apiserver --watch-cache-sizes=pods#0,nodes#0", {}, [], 0],
    ["kube-apiserver --watch-cache-sizes=pods=1000", {}, ["bad-value"], 1],
    ["kube-apiserver --default-watch-cache-size=500", {}, ["deprecated"], 0],
    ["kube-apiserver --default-watch-cache-size=many", {}, ["bad-value"], 1],
    ["kube-apiserver --target-ram-mb=4000", {kubernetes: "v1.23"}, ["ignored"], 0],
    ["kube-apiserver --target-ram-mb=4000", {kubernetes: "v1.24"}, ["wrong"], 1],
    ["cabpk:\n- --cluster-concurrency=5", {capi: "v1.12"}, ["deprecated"], 0],
    ["cabpk:\n- --cluster-concurrency=5", {capi: "v1.13"}, ["wrong"], 1]
  ])(
    "counts only flags that prevent startup as errors (text %j, versions %j)",
    (text, versions, problems, errorCount) => {
      expect([listFindings(text, versions).map((finding) => finding[3]), check(text, versions).wrong]).toEqual([
        problems,
        errorCount
      ]);
    }
  );

  test("validates the default value of a template variable in a flag, and skips variables without one", () => {
    const gates = (value: string) => check(`kube-apiserver --feature-gates=${value}`).findings.length;
    const defaults = ['GATES:-"NodeSwap=true"', 'GATES:-""', "GATES", 'GATES:-"NoGate=true"'];
    expect(defaults.map(formatEnvsubstPlaceholder).map(gates)).toEqual([0, 0, 0, 1]);
    expect(gates(`NodeSwap=${formatEnvsubstPlaceholder("SWAP:=true")}`)).toBe(0);
  });

  test("applies etcd's flags to the etcd server but not to etcdctl or etcdutl", () => {
    const invalidFlags = (command: string) =>
      listFindings(`containers:\n- image: registry.k8s.io/etcd:3.6.4-0\n  command: ${command}`).map(
        ([, , name]) => name
      );
    const forms = (program: string) => [
      `[${program}, --endpoints=etcd:2379]`,
      `\n  - ${program}\n  - --endpoints=etcd:2379`,
      `["${program}"]\n  args: [--endpoints=etcd:2379]`,
      `\n    - ${program}\n  args:\n    - --endpoints=etcd:2379`
    ];
    for (const tool of ["etcdctl", "/usr/local/bin/etcdutl"]) expect(forms(tool).flatMap(invalidFlags)).toEqual([]);
    for (const program of ["etcd", "/usr/local/bin/etcd", "/scripts/start.sh"])
      expect(forms(program).flatMap(invalidFlags)).toEqual(Array(4).fill("--endpoints"));
  });
});

describe("flag check: Cluster API Operator Helm values", () => {
  test.each([
    ["core: cluster-api\nmanager:\n  featureGates:\n    core:\n      Nonsense: true", "core"],
    ["infrastructure: docker;capa-system:aws:v2.9.0\nmanager:\n  featureGates:\n    aws: {Nonsense: true}", "capa"],
    ["core:\n  cluster-api:\n    manager:\n      featureGates:\n        Nonsense: true", "core"],
    ["infrastructure:\n  aws:\n    manager:\n      featureGates:\n        Nonsense: true\n    version: v2.9.0", "capa"]
  ])("reports the unknown feature gate in %j", (text, component) => {
    expect(listFindings(text)).toEqual([[4, component, "--feature-gates", "unknown-gate"]]);
  });
});

describe("flag check: commands in multiline YAML strings", () => {
  test.each([
    "args:\n  - >-\n    exec etcd\n    --name=a\n    --nonsense=1",
    "command: >\n  etcdctl\n  --endpoints=a &&\n  etcd --name\n  a --nonsense=1",
    'command: >\n  sh -c "etcd\n  --name=a\n  --data-dir=/b\n  --nonsense=1"',
    'command:\n  - sh\n  - -c\n  - "etcd --name\n    a --nonsense=1"',
    "services:\n  db:\n    command: etcd\n      --name=a\n      --nonsense=1",
    'command: >\n  sh -c "\n  etcd --name=a\n  --data-dir=/b\n  --nonsense=1"'
  ])("finds the unknown etcd flag on a continuation line of %j", (text) => {
    expect(listFindings(text)).toEqual([[5, "etcd", "--nonsense", "unknown"]]);
  });
});
