import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {providers, type ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {everyCase, everyFile, fleetContextFor, knownProviders} from "../../support/fleet-context.js";

/** Removes code blocks and spans from Markdown, because their content is never rendered as HTML. */
const prose = (text: string) => text.replace(/^```[\s\S]*?^```$/gm, "").replace(/`[^`\n]*`/g, "");

describe("generated Markdown", () => {
  test("escapes HTML in fleet and region names", () => {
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
});

const fleet = {clusters: 140, machines: 3_100, platform: "argo-cd"} as const;
const generateFiles = (input: ScenarioInput) =>
  new Map(generateConfigFiles(fleetContextFor({...fleet, ...input})).map(({path, text}) => [path, text]));
const generateReadme = (input: ScenarioInput) => generateFiles(input).get("README.md") ?? "";

function expectInOrder(text: string, steps: readonly string[]): void {
  const positions = steps.map((step) => [step, text.indexOf(step)] as const);
  expect(positions.filter(([, position]) => position < 0)).toEqual([]);
  expect(positions.toSorted(([, a], [, b]) => a - b)).toEqual(positions);
}

describe("generated README.md", () => {
  test("refers only to files that exist", () => {
    const FILE = /(?<![\w/=>.-])(?:\.\/)?((?:[\w-]+\/)*[\w-]+\.(?:sh|yaml|md))\b/g;
    // The README explains how to create these files.
    const createdByUser = ["values.sh", "management.sh", "operator.yaml", "cluster.yaml", "clouds.yaml"];
    for (const {name, context} of everyCase()) {
      const files = generateConfigFiles(context);
      const steps = files[0]?.text.replace(/^> .*$/gm, "") ?? "";
      const paths = [...createdByUser, ...files.map(({path}) => path)];
      const absent = [...steps.matchAll(FILE)].map(([, path = ""]) => path).filter((path) => !paths.includes(path));
      expect([name, absent]).toEqual([name, []]);
    }
  });

  test("sets up external etcd before the control plane and up.sh", () => {
    const steps = ["etcd/certificates.sh", "etcd/install-member.sh", "<kubeadm/external-etcd.yaml", "./up.sh"];
    expectInOrder(generateReadme({etcdNodes: "own"}), steps);
    expect(generateReadme({})).not.toContain("etcd/certificates.sh");
    expect(generateReadme({etcdNodes: "own", platform: "nkp"})).toContain("regenerate with `--etcd-nodes shared`");
  });

  test("installs cert-manager before the Bare Metal Operator on Metal3", () => {
    const steps = ["./platform.sh cert-manager", 'baremetal-operator/config?ref=release-0.13"', "./up.sh"];
    expectInOrder(generateReadme({provider: "metal3"}), steps);
  });

  test("covers the machine image and management cluster bootstrap for every provider", () => {
    for (const provider of knownProviders.filter((name) => name !== "in-memory")) {
      const readme = generateReadme({provider});
      expect(readme, provider).toMatch(/^- (An?|Your own) .*(image|AMI|template).* for your Kubernetes version/m);
      expect(readme, provider).toContain(provider === "metal3" ? "kubeadm init" : "./management.sh");
    }
  });

  test("lists the cloud quota increases that the plan requires", () => {
    expect(generateReadme({provider: "aws"})).toMatch(
      /^- Default quotas are too low for this fleet\. Ask AWS for an increase to [\d,]+ vCPU, \d+ Elastic IPs/m
    );
  });

  test("states the node capacity that thanos.yaml requires", () => {
    const files = generateFiles({clusters: 1_800, machines: 36_000, provider: "metal3", centraliseMetrics: true});
    const pods = parseAllDocuments(files.get("thanos.yaml") ?? "").flatMap((document) => {
      const {replicas, template} = document.toJS().spec ?? {};
      return template ? Array(replicas).fill(template.spec.containers[0].resources.requests) : [];
    });
    const total = (resource: string) =>
      pods.reduce((sum, requests) => sum + Number.parseInt(requests[resource], 10), 0);
    expect(pods.length).toBeGreaterThan(4);
    // The requests are in millicores and MiB. They leave room for the per-node overhead, but fill most of the nodes.
    const [, vcpu, gib] = /: (\d+) vCPU and (\d+) GiB in total/.exec(files.get("README.md") ?? "")?.map(Number) ?? [];
    for (const share of [total("cpu") / 1_000 / Number(vcpu), total("memory") / 1_024 / Number(gib)]) {
      expect(share).toBeGreaterThan(0.5);
      expect(share).toBeLessThan(0.95);
    }
  });

  test("has a step to install the cloud controller manager only if no manifest installs it", () => {
    const step = "## Install the ";
    for (const provider of providers) {
      const files = generateFiles({provider, machineDeployments: 2});
      const waits = (files.get("clusters/template-cluster.yaml") ?? "").includes("cloud-provider");
      const addonText = ["clusters/addons.yaml", "clusters/shared.yaml"].map((path) => files.get(path)).join("\n");
      const isNeeded = waits && !/cloud-provider|cloud-controller/.test(addonText);
      expect([provider, files.get("README.md")?.includes(step)]).toEqual([provider, isNeeded]);
      if (isNeeded)
        expectInOrder(files.get("README.md") ?? "", [step, `cloud-provider-${provider}`, "./cluster.sh first"]);
      expect(generateReadme({provider})).not.toContain(step); // The upstream template installs it.
    }
  });
});

describe("Azure cluster identity", () => {
  test("has a managed identity resource ID only before CAPZ v1.11", () => {
    const identity = (provider: string) => {
      const files = everyFile(fleetContextFor({clusters: 60, provider: "azure"}, {provider}));
      return parse(files.find(({path}) => path === "clusters/shared.yaml")?.text ?? "").spec.resourceID;
    };
    expect(identity("v1.10")).toMatch(/^\/subscriptions\/.*\/userAssignedIdentities\/\$\{CLUSTER_IDENTITY_NAME\}$/);
    expect(identity("v1.11")).toBeUndefined();
  });
});

describe("the README's cloud and zone steps", () => {
  test("require the management tag on dedicated etcd disks on AWS only", () => {
    const prerequisites = (provider: "aws" | "gcp") =>
      generateReadme({provider, etcdNodes: "own"}).split("## Node pools")[0];
    expect(prerequisites("aws")).toMatch(/`headroom-role=management`.*dedicated etcd nodes and their disks/);
    expect(prerequisites("gcp")).not.toContain("headroom-role");
  });

  test("create an S3 gateway endpoint only for a metrics bucket on AWS", () => {
    const script = "object-store/create-endpoint.sh";
    expect(generateReadme({provider: "aws", centraliseMetrics: true})).toContain(script);
    expect(generateFiles({provider: "aws", clusters: 5, machines: 50}).has(script)).toBe(false);
    expect(generateFiles({provider: "gcp", centraliseMetrics: true}).has(script)).toBe(false);
  });

  test("require zone labels if the ingesters are divided among zones", () => {
    const input = {clusters: 300, machines: 7_500, provider: "vsphere", centraliseMetrics: true} as const;
    expect(generateReadme({...input, survive: "zone"})).toContain("topology.kubernetes.io/zone");
    expect(generateReadme(input)).not.toContain("topology.kubernetes.io/zone");
  });
});
