import {describe, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {capiVersions} from "../../../src/lib/inputs/scenario/fields.js";
import {generateClusterClassFiles} from "../../../src/operations/config/clusters/cluster-class.js";
import {listWorkloadClusterSizes} from "../../../src/operations/config/clusters/sizes.js";
import {generateClusterTemplates} from "../../../src/operations/config/clusters/templates.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {everyCase, fleetContextFor, knownProviders} from "../../support/fleet-context.js";
import {pricedContextFor} from "../../support/priced-context.js";
import {tries} from "../../support/tries.js";

const VARIABLE_PATTERN = /\$\{([A-Z_]+)\}/g;
/** Substitutes variables as clusterctl would. */
const substituteVariables = (text: string) =>
  text.replace(/\$\{\w+:=([^}]+)\}/g, "$1").replace(VARIABLE_PATTERN, (_, name: string) => {
    if (name === "KUBERNETES_VERSION") return "v1.34.0";
    return name === "CONTROL_PLANE_KIND" ? "HostedControlPlane" : name.toLowerCase().replaceAll("_", "-");
  });
const parseObjects = (text: string) => parseAllDocuments(substituteVariables(text)).map((document) => document.toJS());

describe("cluster templates", () => {
  test("use the v1beta2 API from Cluster API v1.11 on, and v1beta1 before", () => {
    for (const capi of capiVersions) {
      const [file] = generateClusterTemplates(fleetContextFor({clusters: 60}, {capi}));
      const isNew = Number(capi.split(".")[1]) >= 11;
      expect(parseObjects(file?.text ?? "")[0].apiVersion).toBe(`cluster.x-k8s.io/v1beta${isNew ? 2 : 1}`);
      expect(file?.text.includes("apiGroup:"), capi).toBe(isNew);
    }
  });

  test("split the planned machines between the control plane and MachineDeployments", () => {
    const machines = (scenario: Parameters<typeof fleetContextFor>[0]) =>
      generateClusterTemplates(fleetContextFor(scenario)).map(({path, text}) => [
        path,
        ...parseObjects(text).flatMap(({spec}) => (spec?.replicas === undefined ? [] : [spec.replicas]))
      ]);
    expect(machines({clusters: 60})).toEqual([["clusters/template-cluster.yaml", 3, 17]]);
    expect(machines({clusters: 60, machineDeployments: 3})).toEqual([["clusters/template-cluster.yaml", 3, 6, 6, 5]]);
    expect(machines({clusters: 1_000, machines: 1_000})).toEqual([["clusters/template-cluster.yaml", 1]]);
    expect(machines({clusters: 10, machines: 20})).toEqual([["clusters/template-cluster.yaml", 1, 1]]);
    expect(machines({clusters: 60, controlPlaneMachines: 0})).toEqual([["clusters/template-cluster.yaml", 20]]);
    const classes = [
      {name: "Edge", clusters: 40, controlPlaneMachines: 1, workers: 0, machineDeployments: 1},
      {name: "Core sites", clusters: 5, controlPlaneMachines: 5, workers: 30, machineDeployments: 2}
    ];
    expect(machines({classes})).toEqual([
      ["clusters/template-edge.yaml", 1],
      ["clusters/template-core-sites.yaml", 5, 15, 15]
    ]);
  });

  test("use the in-memory cluster kind that each Cluster API version supports", () => {
    const kindAt = (capi: string) => {
      const [file] = generateClusterTemplates(
        fleetContextFor({clusters: 60, provider: "in-memory"}, {capi, provider: ""})
      );
      return file && parseObjects(file.text)[1].kind;
    };
    expect(["v1.4", "v1.5", "v1.9", "v1.10", "v1.14"].map(kindAt)).toEqual([
      undefined,
      "InMemoryCluster",
      "InMemoryCluster",
      "DevCluster",
      "DevCluster"
    ]);
  });
});

describe("ClusterClass files", () => {
  test("have resolvable references and patch paths for every provider", () => {
    for (const provider of knownProviders) {
      const [file, cluster] = generateClusterClassFiles(fleetContextFor({clusters: 60, provider}));
      const [{metadata, spec}, ...templates] = parseObjects(file?.text ?? "");
      expect(parseObjects(cluster?.text ?? "")[0].spec.topology.classRef.name, provider).toBe(metadata.name);
      const names = new Set(templates.map(({kind, metadata: {name}}) => `${kind}/${name}`));
      const refs = [...JSON.stringify(spec).matchAll(/"kind":"(\w+)","name":"([\w-]+)"/g)];
      expect(refs.length).toBeGreaterThanOrEqual(5);
      for (const [, kind, name] of refs) expect(names, provider).toContain(`${kind}/${name}`);
      for (const {selector, jsonPatches} of (spec.patches ?? []).flatMap((patch: Patch) => patch.definitions)) {
        const patched = templates.filter(({kind}) => kind === selector.kind);
        expect(patched.length).toBeGreaterThan(0);
        for (const template of patched)
          for (const {path} of jsonPatches) expect(valueAt(template, path), `${provider} ${path}`).toBeDefined();
      }
    }
  });
});

interface Patch {
  readonly definitions: readonly {
    readonly selector: {readonly kind: string};
    readonly jsonPatches: readonly {readonly path: string}[];
  }[];
}

/** Returns the value at a JSON patch path. A trailing dash refers to the list itself. */
const valueAt = (object: Readonly<Record<string, unknown>>, path: string) =>
  path
    .replace(/\/-$/, "")
    .split("/")
    .slice(1)
    .reduce<unknown>((parent, key) => (parent as Readonly<Record<string, unknown>> | undefined)?.[key], object);

describe("cluster template variables", () => {
  test("are quoted so that a value such as 007 stays a string", () => {
    const templates = everyCase().flatMap(({files}) =>
      files().filter(({path}) => path.startsWith("clusters/template-"))
    );
    expect(templates.length).toBeGreaterThan(tries(30, 20));
    for (const {text} of templates) {
      expect(text).not.toMatch(/: \$\{(?!\w+:=)/); // Variables with defaults are numbers or lists, and stay unquoted.
      expect(text).not.toMatch(/- \$\{/);
    }
  });
});

describe("cluster sizes", () => {
  test("always have an odd number of control plane machines", () => {
    for (const machines of [60, 90, 120, 150, 240, 1_200])
      for (const {controlPlaneMachines} of listWorkloadClusterSizes(
        fleetContextFor({clusters: 60, machines, controlPlaneMachines: 5}).plan
      ))
        expect(controlPlaneMachines % 2).toBe(1);
  });
});

const hosted = {clusters: 300, machines: 3_000, controlPlaneMachines: 0} as const;
const generateFiles = (scenario: Parameters<typeof fleetContextFor>[0]) =>
  new Map(generateConfigFiles(fleetContextFor(scenario)).map(({path, text}) => [path, text]));

describe("generated files for hosted control planes", () => {
  test("replace cluster templates with HyperShift or Kubermatic instructions", () => {
    for (const [hostedControlPlanes, objects, command] of [
      [
        "hypershift",
        "hypershift.openshift.io",
        "hypershift create cluster openstack --name first --node-pool-replicas 10 "
      ],
      ["kkp", "kubermatic.k8c.io", "kubectl get clusters.kubermatic.k8c.io"]
    ] as const) {
      const files = generateFiles({...hosted, provider: "openstack", hostedControlPlanes});
      expect(
        [...files.keys()].filter((path) => /^(clusters\/(template|shared|addons)|clusterclass|scale-test)/.test(path))
      ).toEqual([]);
      const readme = files.get("README.md") ?? "";
      const [notes = "", steps = ""] = readme.split("## Prerequisites");
      expect(notes).toContain(objects);
      expect(steps).toContain(`\n${command}`);
      expect([files.has("cluster.sh"), steps.includes("./cluster.sh")]).toEqual([false, false]);
    }
  });

  test("cover a fleet that mixes clusters with control plane machines and clusters on HyperShift", () => {
    const classes = [
      {name: "own", clusters: 5, controlPlaneMachines: 3, workers: 2, machineDeployments: 1},
      {name: "hosted", clusters: 5, controlPlaneMachines: 0, workers: 7, machineDeployments: 1}
    ];
    const mixed = generateFiles({classes, provider: "openstack", hostedControlPlanes: "hypershift"});
    expect(mixed.get("variables.sh")).toContain('sizes=("own 3 2")');
    expect(mixed.get("README.md")).toContain("--node-pool-replicas 7 ");
  });

  test("give an EKS managed node group the instance type that the user enters", () => {
    const files = generateFiles({...hosted, provider: "aws", workersIn: "managed-pools"});
    expect(files.get("cluster.sh")).toContain("overlay clusters/eks-managedmachinepool");
    expect(files.get("clusters/eks-managedmachinepool/kustomization.yaml")).toMatch(
      /kind: AWSManagedMachinePool.*instanceType: "?\$\{AWS_NODE_MACHINE_TYPE\}/s
    );
  });

  test("say which nodes the fleet controller needs if no script creates it", () => {
    const getReadme = (fleetController: boolean) =>
      generateConfigFiles(
        pricedContextFor({clusters: 900, managementClusters: 2, platform: "argo-cd", fleetController})
      ).find(({path}) => path === "README.md")?.text;
    expect(getReadme(true)).toMatch(/No script creates this tier.* 3 control plane nodes \(\d+ vCPU.* and \d+ workers/);
    expect(getReadme(false)).not.toContain("fleet controller (once");
  });

  test("use the provider's own template flavor for EKS, AKS and GKE", () => {
    const steps = (scenario: Parameters<typeof fleetContextFor>[0]) => {
      const files = generateFiles({...hosted, ...scenario});
      expect([...files.keys()].filter((path) => path.startsWith("clusters/template"))).toEqual([]);
      const variables = files.get("variables.sh") ?? "";
      expect(variables).toContain("export EXP_MACHINE_POOL=true");
      return [/--flavor (\S+)/.exec(files.get("cluster.sh") ?? "")?.[1], variables.includes("EXP_CAPG_GKE=true")];
    };
    expect(steps({provider: "aws"})).toEqual(["eks", false]);
    expect(steps({provider: "aws", workersIn: "managed-pools"})).toEqual(["eks-managedmachinepool", false]);
    expect(steps({provider: "azure"})).toEqual(["aks", false]);
    expect(steps({provider: "gcp"})).toEqual(["gke", true]);
  });
});
