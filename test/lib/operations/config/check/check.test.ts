import {readdirSync, readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {parseAllDocuments, stringify, visit} from "yaml";
import {checkFlags, checkText} from "../../../../../src/lib/operations/config/check/check.js";
import {variable} from "../../../../../src/lib/operations/config/context.js";
import {newest, tables} from "../../../../config-context.js";
import {everyFile, fleetContextFor} from "../../../../fleet-context.js";

const check = (text: string, versions = {}) => checkText(text, {...newest, ...versions}, tables);
const named = (text: string, versions = {}) =>
  check(text, versions).findings.map(({line, component, name, problem}) => [line, component, name, problem]);
const fixture = (name: string) => readFileSync(`test/fixtures/manifests/${name}`, "utf8");

/** What is wrong in each fixture, and the sentence about it; the fixtures have the shapes of real files. */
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

for (const [name, [sentence, ...wrong]] of Object.entries(fixtures))
  test(`checkText(${name}) counts what it checked, and names what is wrong with its line`, () => {
    expect(named(fixture(name))).toEqual(wrong);
    expect(check(fixture(name)).sentence).toBe(sentence);
  });

test("checkText(any file) tells of every word with two dashes outside of comments and prose", () => {
  for (const name of readdirSync("test/fixtures/manifests")) {
    const text = fixture(name).replace(/^ *#.*$|.*(?:Description|Set by|last-applied).*/gm, "");
    const {checked, unlisted, unknown} = check(text);
    const told = [...checked, ...unknown].reduce((sum, {flags}) => sum + flags, unlisted);
    expect([name, told]).toEqual([name, Math.max(told, text.match(/(?<![\w-])--[a-z]/g)?.length ?? 0)]);
  }
});

test("checkText(with the line ends of Windows, copied with its fence, on one line of JSON) finds the same", () => {
  for (const name of ["kubeadm-v1beta3.yaml", "etcd.service", "patch.sh"]) {
    const {findings, sentence} = check(fixture(name));
    for (const end of ["\r\n", "\r"])
      expect(check(fixture(name).replaceAll("\n", end))).toMatchObject({findings, sentence});
    expect(check(`Raise \`--v\`:\n\`\`\`\n${fixture(name)}\`\`\`\nSee --help.\n`).sentence).toBe(sentence);
  }
  const tabs = fixture("kubeadm-v1beta3.yaml").replace(/^ +/gm, (blanks) => "\t".repeat(blanks.length / 2));
  expect(check(tabs).findings).toEqual(check(fixture("kubeadm-v1beta3.yaml")).findings);
  const json = JSON.stringify(JSON.parse(fixture("capa-live.json")));
  expect(check(json).sentence).toBe(check(fixture("capa-live.json")).sentence);
});

test("checkText(static pods of kubeadm and RKE2) holds them to the versions of their images, and finds none wrong", () => {
  for (const [name, flags, versions] of [
    ["kubeadm-static-pods.yaml", 75, ["v1.36.2"]],
    ["rke2-static-pods.yaml", 86, ["v1.33.5", "v1.36"]]
  ] as const) {
    const {findings, checked} = check(fixture(name));
    expect([name, findings.filter(({problem}) => problem !== "not-listed")]).toEqual([name, []]);
    expect([name, checked.reduce((sum, one) => sum + one.flags, 0)]).toEqual([name, flags]);
    expect(checked.find(({component}) => component === "kube-apiserver")?.versions).toEqual(versions);
  }
});

test("checkText(configuration of a cluster) holds it to the Kubernetes version that it names, and to its etcd", () => {
  const versionsOf = (text: string, versions = {}) =>
    check(text, versions).checked.map(({component, versions}) => [component, ...versions]);
  const kubeadm = (version: string) =>
    `kind: ClusterConfiguration\nkubernetesVersion: ${version}\netcd:\n  local:\n    extraArgs:\n      experimental-initial-corrupt-check: "true"\napiServer:\n  extraArgs:\n    v: "2"\n`;
  expect(check(kubeadm("1.30.4")).findings).toEqual([]);
  expect(versionsOf(kubeadm("1.30.4"))).toEqual([
    ["etcd", "v3.5"],
    ["kube-apiserver", "v1.30.4"]
  ]);
  expect(versionsOf(kubeadm("1.28.2"))[0]).toEqual(["etcd"]); // with one that the tables do not know
  expect(versionsOf(kubeadm("1.30.4"), {asked: ["etcd", "kubernetes"]})).toEqual([
    ["etcd", newest.etcd],
    ["kube-apiserver", newest.kubernetes]
  ]);
  const patch = (condition: string) =>
    `patches:\n- ${condition}name: a\n  value:\n    apiServer:\n      extraArgs:\n        cloud-provider: external\n`;
  expect(named(patch(""))).toEqual([[6, "kube-apiserver", "--cloud-provider", "removed"]]); // CHANGELOG-1.33
  expect(named(patch("enabledIf: '{{ semverCompare \"<1.33\" .version }}'\n  ").replace(/^\S+\n/, ""))).toEqual([]);
});

const deployment = (name: string, container: string) =>
  `kind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  template:\n    spec:\n      containers:\n      - ${container}\n`;

test("checkText(what only looks like a component) leaves sidecars, other workloads and other programs alone", () => {
  const unknown = (text: string) => [named(text), check(text).unknown.map(({name}) => name)];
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
  expect(named("systemctl restart etcd --no-block\nhelm upgrade capi-controller-manager --install\n")).toEqual([]);
  expect(check("apiVersion: v1\nkind: Pod\n")).toMatchObject({
    isEmpty: true,
    sentence: expect.stringMatching(/^Nothing/)
  });
});

const IMAGE = "registry.k8s.io/cluster-api/cluster-api-controller:v1.9.3";
const ADD = {op: "add", path: "/spec/template/spec/containers/0/args/-", value: "--nonsense=1"};
const target = {kind: "Deployment", name: "capi-controller-manager"};
const inBraces = (value: unknown, lineWidth = 0) => stringify(value, {collectionStyle: "flow", lineWidth}).trim();
const indented = (text: string, blanks: number) => text.replace(/^/gm, " ".repeat(blanks));

test.each([
  [
    "a container in braces",
    deployment("a", `{name: manager, image: "${IMAGE}", args: ["--leader-elect", "--nonsense=1"]}`)
  ],
  [
    "braces over several lines",
    deployment("a", `{args: [--nonsense=1],\n        image: ${IMAGE},\n        name: manager}`)
  ],
  [
    "metadata in braces",
    "kind: Deployment\nmetadata: {name: capi-controller-manager}\nspec: {template: {spec: {containers: [{name: manager, args: [--nonsense=1]}]}}}"
  ],
  [
    "a shell in a list",
    deployment(target.name, 'name: manager\n        command: [sh, -c, "exec /manager --nonsense=1"]')
  ],
  [
    "a shell's command as an item",
    deployment(
      target.name,
      "name: manager\n        command:\n        - /bin/sh\n        - -c\n        - /manager --nonsense=1"
    )
  ],
  [
    "a shell's script",
    deployment(
      target.name,
      'command: ["/bin/bash", "-c"]\n        args:\n        - |\n          cd / && exec /manager \\\n            --nonsense=1'
    )
  ]
])("checkText(%s) knows whose flags they are", (_, text) => {
  expect(check(text).findings).toMatchObject([
    {component: "core", name: "--nonsense", problem: "unknown", isGuess: false}
  ]);
  expect(check(text).checked).toMatchObject([{guessed: 0, versions: [text.includes(IMAGE) ? "v1.9.3" : newest.capi]}]);
});

test("checkText(a kustomization) finds the same in every spelling of target and patch", () => {
  const targets = [`\n${indented(stringify(target), 4).trimEnd()}`, inBraces(target), JSON.stringify(target)];
  const patches = [
    stringify([ADD]),
    `- ${inBraces(ADD)}`,
    inBraces([ADD]),
    inBraces([ADD], 30),
    JSON.stringify([ADD]),
    JSON.stringify([ADD], null, 2)
  ];
  const written = [...patches.map((patch) => `|-\n${indented(patch, 4)}`), `'${JSON.stringify([ADD])}'`];
  for (const one of targets)
    for (const patch of written)
      for (const text of [
        `patches:\n- target: ${one}\n  patch: ${patch}`,
        `patches:\n- patch: ${patch}\n  target: ${one}`
      ])
        expect(check(text).findings, text).toMatchObject([{component: "core", name: "--nonsense", value: "1"}]);
});

test("checkText(a fixture, with all that lies below some depth in braces) finds what it finds in blocks", () => {
  const found = (text: string) => named(text).map(([, ...finding]) => finding);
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

test("checkText(a provider of cluster-api-operator) knows it by kind and name, and reads the fields of its manager as flags", () => {
  const provider = (kind: string, name: string, spec: string) =>
    `kind: ${kind}\nmetadata: {name: ${name}}\nspec:\n  ${spec}\n`;
  const args = 'deployment: {containers: [{name: manager, args: {"--kube-api-qps": many}}]}';
  expect(named(provider("ControlPlaneProvider", "kubeadm", args))).toEqual([[4, "kcp", "--kube-api-qps", "bad-value"]]);
  expect(named(provider("BootstrapProvider", "kubeadm", args))).toEqual([[4, "cabpk", "--kube-api-qps", "bad-value"]]);
  expect(named(provider("BootstrapProvider", "talos", args))).toEqual([]);
  const workers = "manager: {controller: {groupKindConcurrency: {AzureMachine: many}}}";
  const beside = `additionalDeployments:\n    azureserviceoperator-controller-manager: {${args}}`;
  const azure = provider("InfrastructureProvider", "azure", `${workers}\n  ${beside}`);
  expect(named(azure)).toEqual([[4, "capz", "--azuremachine-concurrency", "bad-value"]]);
  expect(check(azure).unknown).toMatchObject([{flags: 1, line: 6}]);
  const own = deployment(
    "capi-operator-controller-manager",
    "name: manager\n        args: [--leader-elect, --watch-configsecret]"
  );
  expect([named(own), check(own).unknown]).toEqual([
    [],
    [{name: "Deployment capi-operator-controller-manager", flags: 2, line: 9}]
  ]);
});

test("checkText(a list) takes the component of its heading, or else the one that lists most of its flags", () => {
  const list = "--kubeadmcontrolplane-concurrency=10\n--kube-api-qps=many\n";
  expect(check(list).checked).toMatchObject([{component: "kcp", flags: 2, guessed: 2}]);
  expect(named(`capi-controller-manager\n${list}`)).toEqual([
    [2, "core", "--kubeadmcontrolplane-concurrency", "unknown"],
    [3, "core", "--kube-api-qps", "bad-value"]
  ]);
  expect(check("--this\n--that\n")).toMatchObject({isEmpty: true, unknown: [{flags: 2, line: 1}]});
});

test("checkText(the configuration that Headroom writes) finds flags in it, and none of them wrong", () => {
  for (const provider of ["nutanix", "aws", "metal3"] as const) {
    const fleet = {clusters: 400, machines: 9_000, layout: "sharded", provider, syncPeriodMin: 30} as const;
    const context = fleetContextFor(fleet, {capi: "v1.9"});
    let flags = 0;
    for (const {path, text, values} of everyFile(context)) {
      const {findings, checked} = checkText(text, context.versions, tables);
      expect([path, findings.filter(({problem}) => problem !== "not-listed")]).toEqual([path, []]);
      flags += checked.reduce((sum, one) => sum + one.flags, 0);
      const isSet = values.some(({name, isDefault}) => name.startsWith("--") && !isDefault);
      if (isSet && /^(?:kubeadm|etcd|controllers|shards)\//.test(path))
        expect([path, checked.length > 0]).toEqual([path, true]);
    }
    expect(flags).toBeGreaterThan(50);
  }
});

test("checkFlags(every row of wrong-flags.csv) names its replacement at the newest versions", () => {
  for (const {component, name, replacement, what} of tables.wrongFlags) {
    const [finding] =
      what === "flag"
        ? checkFlags([{component, name, value: "", hasValue: false, line: 0, isGuess: false}], newest, tables)
        : check(`system:serviceaccount:${name.replace("/", ":")}`).findings;
    expect(finding, `${component} ${name}`).toMatchObject({replacement});
    expect(finding?.message).toContain(replacement === "nothing" ? "Remove the flag" : replacement);
  }
});

test("checkFlags(version) tells unknown, new, removed, deprecated and unlisted flags apart", () => {
  const problem = (text: string, versions = {}) => named(text, versions).map((one) => one[3]);
  expect(problem("core:\n- --kube-api-qps=100", {capi: "v1.4"})).toEqual(["too-new"]);
  expect(problem("core:\n- --kube-api-qps=100", {capi: "v1.5"})).toEqual([]);
  expect(problem("core:\n- --does-not-exist")).toEqual(["unknown"]);
  expect(problem("etcd:\n- --enable-v2=true", {etcd: "v3.6"})).toEqual(["removed"]);
  expect(problem("etcd:\n- --max-snapshots=5", {etcd: "v3.7"})).toEqual(["deprecated"]);
  expect(problem("kube-apiserver:\n- --no-such-flag=x")).toEqual(["not-listed"]);
  expect(problem("core:\n- --label-selector=a", {capi: "v0.4"})).toEqual(["wrong"]); // at every version
});

// apiserver v0.36.3, options/etcd.go; the spans of the other flags in their programs' sources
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
])("checkText(%j, %j) fails only where the program would not start", (text, versions, problems, wrong) => {
  expect([named(text, versions).map((one) => one[3]), check(text, versions).wrong]).toEqual([problems, wrong]);
});

test("checkText(values that variables have unless they are set) checks those, and leaves the others open", () => {
  const gates = (value: string) => check(`kube-apiserver --feature-gates=${value}`).findings.length;
  const defaults = ['GATES:-"NodeSwap=true"', 'GATES:-""', "GATES", 'GATES:-"NoGate=true"'];
  expect(defaults.map(variable).map(gates)).toEqual([0, 0, 0, 1]);
  expect(gates(`NodeSwap=${variable("SWAP:=true")}`)).toBe(0);
});

test("checkText(hostile text) takes time by its length alone", () => {
  const blanks = " ".repeat(80_000);
  const texts = [blanks, `kind:${blanks}ServiceAccount`, `- kind: ${blanks}\n  name: a`, `--a=${"<".repeat(80_000)}`];
  const repeated = [
    "'",
    '"',
    "$(",
    "{{",
    "${",
    "[",
    "--a ",
    "--a=",
    '--a="',
    "- - ",
    "a: ",
    "--a\n",
    "x:\n",
    "{a: ",
    "{a: [",
    '{a: "',
    "[{a: b},\n "
  ];
  for (const text of [...texts, ...repeated.map((piece) => piece.repeat(10_000))]) expect(check(text).wrong).toBe(0);
  expect(check("__proto__:\n  args: [--a]\nconstructor:\n  extraArgs: [--b]\ntoString-arg: [c=1]\n").wrong).toBe(0);
});

test("checkText(a container of etcd's image) holds flags to the program of its command", () => {
  const wrong = (command: string) =>
    named(`containers:\n- image: registry.k8s.io/etcd:3.6.4-0\n  command: ${command}`).map(([, , name]) => name);
  const forms = (program: string) => [
    `[${program}, --endpoints=etcd:2379]`,
    `\n  - ${program}\n  - --endpoints=etcd:2379`,
    `["${program}"]\n  args: [--endpoints=etcd:2379]`,
    `\n    - ${program}\n  args:\n    - --endpoints=etcd:2379`
  ];
  for (const tool of ["etcdctl", "/usr/local/bin/etcdutl"]) expect(forms(tool).flatMap(wrong)).toEqual([]);
  for (const program of ["etcd", "/usr/local/bin/etcd", "/scripts/start.sh"])
    expect(forms(program).flatMap(wrong)).toEqual(Array(4).fill("--endpoints"));
});
