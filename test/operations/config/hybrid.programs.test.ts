import {cpSync, readFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import type {Scenario, ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import type {ConfigFile} from "../../../src/operations/config/config-file.js";
import type {ConfigAndAlertGenerationInputs} from "../../../src/operations/config/context.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {resolveTargetComponentVersions} from "../../../src/operations/config/versions.js";
import {targetConfigFilesAtManagementCluster} from "../../../src/operations/selected-cluster.js";
import {commandLine} from "../../support/cli-files.js";
import {fleetContextFor} from "../../support/fleet-context.js";
import {tempDirForFile} from "../../support/temporary.js";
import {createFleetFolder} from "./fake-programs.js";

const parent = tempDirForFile();
const success = {status: 0, stderr: ""};

/** The home has mc1 for 60 clusters of 10 machines, and the other region has mc2 for 40 clusters of 25. */
const createFleet = (home: string, other: string): ScenarioInput => ({
  provider: home as Scenario["provider"],
  platform: "argo-cd",
  centraliseMetrics: true,
  regions: [
    {name: "home", share: 0.6},
    {name: "away", share: 0.4}
  ],
  regionProviders: [`away:${other}`],
  classes: [
    {name: "Retail", region: "home", clusters: 60, controlPlaneMachines: 3, workers: 7, machineDeployments: 1},
    {name: "Data", region: "away", clusters: 40, controlPlaneMachines: 3, workers: 22, machineDeployments: 1}
  ]
});
const fleet = createFleet("vsphere", "aws");

function selectCluster(id: string, input: ScenarioInput): ConfigAndAlertGenerationInputs {
  const context = fleetContextFor(input);
  const plan = targetConfigFilesAtManagementCluster(context.plan, id);
  return {...context, plan, versions: resolveTargetComponentVersions(plan.scenario, {}, context.tables)};
}

const generate = (id: string, input = fleet, groups: string[] = []): Map<string, string> =>
  new Map(generateConfigFiles(selectCluster(id, input), groups).map(({path, text}) => [path, text]));

function createFolder(id: string, input = fleet) {
  const folder = createFleetFolder(parent, input, [], () => selectCluster(id, input));
  folder.setClusterState("default-class");
  folder.setClusterState("machines", "aws:///eu-west-1a/i-0123");
  return folder;
}

const readBucket = (secret = "") => parse(parse(secret).stringData["objstore.yaml"]);

describe("the folders of a hybrid fleet", () => {
  test("each install their own provider by following their README, with one certificate authority", () => {
    const [home, away] = [createFolder("mc1"), createFolder("mc2")];
    const readStep = ({folder}: typeof home) =>
      /^\.\/up\.sh \w+/m.exec(readFileSync(join(folder, "README.md"), "utf8"))?.[0] ?? "";
    expect([home, away].map(readStep)).toEqual(["./up.sh mc1", "./up.sh mc2"]);

    expect(home.run(readStep(home)).status).toBe(0);
    expect(away.run(readStep(away))).toMatchObject({status: 1, stderr: expect.stringMatching(/authority.*vSphere/)});
    expect(away.calls(/clusterctl init/)).toEqual([]);
    for (const name of ["authority.crt", "authority.key"])
      cpSync(join(home.folder, "secrets", name), join(away.folder, "secrets", name));
    expect(away.run(readStep(away)).status).toBe(0);

    expect(home.calls(/clusterctl init/)).toEqual([expect.stringContaining("--infrastructure vsphere")]);
    expect(away.calls(/clusterctl init/)).toEqual([expect.stringContaining("--infrastructure aws")]);
    expect(away.run(`cmp secrets/authority.crt ${home.folder}/secrets/authority.crt`)).toMatchObject(success);
  });

  test.each(["./up.sh mc2", "BARE=1 ./up.sh mc2", "mkdir -p regions/away/mc2; ./metrics.sh regions/away/mc2"])(
    "refuse `%s` on vSphere before they touch the cluster",
    (command) => {
      const home = createFolder("mc1");
      expect(home.run(command)).toMatchObject({status: 1, stderr: expect.stringMatching(/one of: \S*mc1\n$/)});
      expect(home.calls()).toEqual([]);
    }
  );

  test("have only their own management clusters, cluster profiles, Thanos pools and quotas", () => {
    const [home, away] = [generate("mc1", fleet, ["all"]), generate("mc2", fleet, ["all"])];
    expect([...home.keys()].filter((path) => /mc2|\/data\//.test(path))).toEqual([]);
    expect([...away.keys()].filter((path) => /mc1|retail|^thanos.*yaml$/.test(path))).toEqual([]);
    expect([...away].filter(([path, text]) => path.endsWith(".yaml") && /\bmc1\b/.test(text))).toEqual([]);

    expect(home.get("README.md")).toMatch(/^\| thanos-compactor /m);
    expect(home.get("README.md")).not.toMatch(/quota/i);
    expect(away.get("README.md")).not.toMatch(/^\| thanos-/m);
    expect(away.get("README.md")).toContain("A vCPU quota for 1,000 machines");
    expect(away.get("README.md")).toContain("Ask AWS for an increase");
  });

  test("let the home's querier read the management clusters of every provider", () => {
    expect(generate("mc1").get("thanos.yaml")).toMatch(/thanos-sidecar\.mc1.*thanos-sidecar\.mc2/s);
  });

  test.each([
    ["vsphere", "aws", "S3", "secret_key"],
    ["aws", "vsphere", "S3", "secret_key"],
    ["gcp", "aws", "GCS", "service_account"],
    ["azure", "gcp", "AZURE", "storage_account_key"]
  ])("upload to the home's bucket on %s from %s, with a key", (home, other, type, key) => {
    const away = generate("mc2", createFleet(home, other), ["gitops"]);
    const bucket = readBucket(away.get("object-store/secret.yaml"));
    expect(bucket).toMatchObject({type, config: {[key]: expect.stringMatching(/^\$\{OBJECT_STORE_\w+\}$/)}});
    expect(JSON.stringify(bucket)).not.toContain("AWS_REGION");
    expect(away.has("object-store/grant-access.sh")).toBe(false);
    expect(away.get("policies/kustomization.yaml")).not.toContain("object-store");
  });

  test("use the nodes' identity for a bucket in their own cloud", () => {
    const home = generate("mc1", createFleet("aws", "vsphere"));
    expect(readBucket(home.get("object-store/secret.yaml")).config.aws_sdk_auth).toBe(true);

    const away = generate("mc2", {...fleet, residency: ["away"]});
    expect(away.has("object-store/secret.yaml")).toBe(false);
    expect(readBucket(away.get("object-store-away/secret.yaml")).config.aws_sdk_auth).toBe(true);
    expect([...away.keys()].filter((path) => /^thanos.*yaml$/.test(path))).toEqual(["thanos-away.yaml"]);
  });

  test("never run the NKP installer for Nutanix on another provider", () => {
    const input: ScenarioInput = {...createFleet("nutanix", "aws"), platform: "nkp", workspaces: 2};
    expect(generate("mc1", input).get("up.sh")).toContain("create cluster nutanix");
    expect(
      [...generate("mc2", input)].filter(
        ([path, text]) => path.endsWith(".sh") && /nutanix|NUTANIX/.test(text.replace(/^#.*/gm, ""))
      )
    ).toEqual([]);

    const away = createFolder("mc2", input);
    const name = {MANAGEMENT_CLUSTER_NAME: "away"};
    expect(away.run("./up.sh mc2", name)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/secrets\/authority.crt.*away.conf/s)
    });
    const prepare = "mkdir secrets && echo ca | tee secrets/authority.{crt,key} && echo away >away.conf";
    away.setClusterState("providers", "CoreProvider cluster-api", "away");
    const {status, stderr} = away.run(`${prepare} && ./up.sh mc2`, name);
    expect(status, stderr).toBe(0);
    expect(away.calls(/nkp create/)).toEqual([expect.stringContaining("away: nkp create workspace fleet-clusters-2")]);
  });

  test("keep their provider when another provider's management cluster becomes the largest", async () => {
    const flags = "--provider vsphere --regions home,away --region-providers away:aws --region-clusters";
    let files: readonly ConfigFile[] = [];
    const read = (name: string) => files.find(({path}) => path === name)?.text;
    const config = (more: string) =>
      commandLine(
        `config --out here --force ${flags} ${more}`,
        {},
        {
          readIfPresent: (_, path) => read(path),
          write: (_, written) => {
            files = written;
            return undefined;
          }
        }
      );

    const {output} = await config("home:60,away:40");
    expect(output).toMatch(/\nFor AWS, run this command again with --management-cluster mc2 .*\n$/);
    await config("home:60,away:200");
    expect(read("variables.sh")).toMatch(/^provider=vsphere$/m);
    await config("home:60,away:200 --management-cluster mc2");
    expect(read("variables.sh")).toMatch(/^provider=aws$/m);
  });
});

test.each(["\n", "\r\n"])("a Google key with the line break %j gives a valid Secret", (lineBreak) => {
  const away = createFolder("mc2", createFleet("gcp", "vsphere"));
  const key = {type: "service_account", private_key: "first\nsecond\n"};
  const substitute = `envsubst() {
    local text; text=$(cat)
    printf '%s' "\${text/'\${OBJECT_STORE_SERVICE_ACCOUNT}'/"$OBJECT_STORE_SERVICE_ACCOUNT"}" >"$STATE/first/secret"
  }; export -f envsubst`;
  const env = {OBJECT_STORE_SERVICE_ACCOUNT: JSON.stringify(key, null, 2).replaceAll("\n", lineBreak)};
  expect(away.run(`${substitute}; ./metrics.sh`, env).status).toBe(0);
  expect(JSON.parse(readBucket(away.readClusterState("secret")).config.service_account)).toEqual(key);
});
