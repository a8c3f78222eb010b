import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {filesFor} from "../../../../src/lib/operations/config/files.js";
import {providers, type ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {everyCase, everyFile, fleetContextFor, knownProviders} from "../../../fleet-context.js";

/** Markdown without its code, in which nothing is read as HTML. */
const prose = (text: string) => text.replace(/^```[\s\S]*?^```$/gm, "").replace(/`[^`\n]*`/g, "");

test("no README has HTML from the names of a fleet", () => {
  const names = ["<img src=x>", "a`<b>`", "c](https://example.org)"];
  const regions = names.map((name) => ({name, share: 1 / names.length}));
  const files = everyFile(
    fleetContextFor({clusters: 300, name: "<script>", layout: "regional", regions, platform: "flux"})
  );
  const readmes = files.filter(({path}) => path.endsWith(".md"));
  expect(readmes.length).toBeGreaterThan(2);
  expect(readmes.map(({text}) => text).join("")).toContain("\\<img src=x\\>");
  for (const {path, text} of readmes)
    expect([path, prose(text).match(/(?<!\\)<[a-z!/][^\n]*/gi)]).toEqual([path, null]);
});

const fleet = {clusters: 140, machines: 3_100, platform: "argo-cd"} as const;
const filesOf = (input: ScenarioInput) =>
  new Map(filesFor(fleetContextFor({...fleet, ...input})).map(({path, text}) => [path, text]));
const readmeOf = (input: ScenarioInput) => filesOf(input).get("README.md") ?? "";

function expectInOrder(text: string, steps: readonly string[]): void {
  const places = steps.map((step) => [step, text.indexOf(step)] as const);
  expect(places.filter(([, at]) => at < 0)).toEqual([]);
  expect(places.toSorted(([, a], [, b]) => a - b)).toEqual(places);
}

test("README.md(every case) names no file that is not written beside it", () => {
  const FILE = /(?<![\w/=>.-])(?:\.\/)?((?:[\w-]+\/)*[\w-]+\.(?:sh|yaml|md))\b/g;
  const made = ["values.sh", "management.sh", "operator.yaml", "cluster.yaml", "iam.yaml", "clouds.yaml"]; // as it says
  for (const {name, context} of everyCase()) {
    const files = filesFor(context);
    const steps = files[0]?.text.replace(/^> .*$/gm, "") ?? "";
    const paths = [...made, ...files.map(({path}) => path)];
    const absent = [...steps.matchAll(FILE)].map(([, path = ""]) => path).filter((path) => !paths.includes(path));
    expect([name, absent]).toEqual([name, []]);
  }
});

test("README.md(etcd of its own) starts etcd, then the control plane, then the rest", () => {
  const steps = ["etcd/certificates.sh", "etcd/install-member.sh", "<kubeadm/external-etcd.yaml", "./up.sh"];
  expectInOrder(readmeOf({etcdNodes: "own"}), steps);
  expect(readmeOf({})).not.toContain("etcd/certificates.sh");
  expect(readmeOf({etcdNodes: "own", platform: "nkp"})).toContain("external etcd cluster, use `--with external-etcd`");
});

test("README.md(metal3) has cert-manager before the operator of the hosts, by a branch that exists", () => {
  const steps = ["install cert-manager", 'baremetal-operator/config?ref=release-0.13"', "./up.sh"];
  expectInOrder(readmeOf({provider: "metal3"}), steps);
});

test("README.md(every provider) says what machines are made of, and how there comes to be a management cluster", () => {
  for (const provider of knownProviders.filter((one) => one !== "in-memory")) {
    const readme = readmeOf({provider});
    expect(readme, provider).toMatch(/^- (An?|Your own) .*(image|AMI|template).* for your Kubernetes version/m);
    expect(readme, provider).toContain(provider === "metal3" ? "kubeadm init" : "./management.sh");
  }
});

test("README.md names the quotas that the plan needs", () => {
  expect(readmeOf({provider: "aws"})).toMatch(
    /^- Default quotas are too low for this fleet\. Ask AWS for an increase to [\d,]+ vCPU, \d+ Elastic IPs/m
  );
});

test("README.md(metrics of all) asks for the room that thanos.yaml requests", () => {
  const files = filesOf({clusters: 1_800, machines: 36_000, provider: "metal3", centraliseMetrics: true});
  const pods = parseAllDocuments(files.get("thanos.yaml") ?? "").flatMap((one) => {
    const {replicas, template} = one.toJS().spec ?? {};
    return template ? Array(replicas).fill(template.spec.containers[0].resources.requests) : [];
  });
  const total = (of: string) => pods.reduce((sum, requests) => sum + Number.parseInt(requests[of], 10), 0);
  expect(pods.length).toBeGreaterThan(4);
  expect(files.get("README.md")).toContain(`: ${total("cpu")} vCPU and ${total("memory")} GiB`);
});

test("README.md has the cloud provider installed before the first cluster, where its nodes wait for one that nothing brings", () => {
  const step = "## Install the ";
  for (const provider of providers) {
    const files = filesOf({provider, machineDeployments: 2});
    const waits = (files.get("clusters/template-cluster.yaml") ?? "").includes("cloud-provider");
    const brought = ["clusters/addons.yaml", "clusters/shared.yaml"].map((path) => files.get(path)).join("\n");
    const isNeeded = waits && !/cloud-provider|cloud-controller/.test(brought);
    expect([provider, files.get("README.md")?.includes(step)]).toEqual([provider, isNeeded]);
    if (isNeeded)
      expectInOrder(files.get("README.md") ?? "", [step, `cloud-provider-${provider}`, "./cluster.sh first"]);
    expect(readmeOf({provider})).not.toContain(step); // the provider's own template brings it
  }
});

test("before v1.11 CAPZ signs in by the identity of its machines, and finds it by its path", () => {
  const identity = (provider: string) => {
    const files = everyFile(fleetContextFor({clusters: 60, provider: "azure"}, {provider}));
    return parse(files.find(({path}) => path === "clusters/shared.yaml")?.text ?? "").spec.resourceID;
  };
  expect(identity("v1.10")).toMatch(/^\/subscriptions\/.*\/userAssignedIdentities\/\$\{CLUSTER_IDENTITY_NAME\}$/);
  expect(identity("v1.11")).toBeUndefined();
});
