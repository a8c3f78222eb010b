// Checks that a report says where its plan differs from the imported clusters, and that its flags fix that.

import {describe, expect, test} from "vitest";
import {readManifestFolder} from "../../src/system/read-folder.js";
import {commandLine} from "../support/cli-files.js";
import {MANIFESTS} from "../support/import-list.js";

interface Notice {
  readonly level: string;
  readonly code: string;
  readonly message: string;
}

const run = (line: string, texts: Record<string, string> = {}) =>
  commandLine(line, texts, {readManifests: readManifestFolder});

async function planJson(flags: string, texts?: Record<string, string>) {
  const plan = JSON.parse((await run(`plan --format json ${flags}`, texts)).output);
  const warnings = (plan.notices as Notice[]).filter(({code}) => code.startsWith("import-"));
  return {plan, warnings};
}

/** Plans with some flags, and again with the flags that the warning adds. */
async function followAdvice(flags: string, texts?: Record<string, string>) {
  const all = (await planJson(flags, texts)).warnings;
  const assumed = all.filter(({message}) => message.startsWith("Assumed the default"));
  const warnings = all.slice(assumed.length);
  expect(warnings).toMatchObject([{level: "warning", code: "import-mismatch"}]);

  const followed = await planJson(`${flags} ${warnings[0]?.message.split("To match them, add ")[1]}`, texts);
  expect(followed.warnings).toEqual(assumed);
  return followed.plan;
}

const hosted = `--classes ${MANIFESTS}/hosted-fleet`;
const inStockholm = {provider: "aws", regions: [{name: "eu-north-1"}]};

describe("the flags of a mismatch", () => {
  test.each([
    ["class-fleet", {provider: "azure", regions: [{name: "swedencentral"}]}],
    ["vks-fleet", {provider: "vsphere"}],
    ["k0rdent-fleet", inStockholm],
    ["mixed-hive", inStockholm],
    ["aws-with-sandbox", inStockholm],
    ["autopilot-fleet", {provider: "gcp", regions: [{name: "europe-west4"}], hostedControlPlanes: "managed"}]
  ])("give %s its settings", async (name, settings) => {
    expect((await followAdvice(`--classes ${MANIFESTS}/${name}`)).scenario).toMatchObject(settings);
  });

  test.each([
    "",
    "--provider aws --regions eu-north-1",
    "--provider aws",
    "--provider gcp --regions a,b --region-clusters a:6,b:6",
    "--provider gcp --regions a,b --region-clusters a:6,b:6 --region-machines a:24,b:24"
  ])("give hosted control planes their nodes after %j", async (flags) => {
    const {scenario, bom} = await followAdvice(`${hosted} ${flags}`);
    expect(scenario).toMatchObject({...inStockholm, hostedControlPlanes: "hypershift", clusters: 12, machines: 48});
    expect(bom).toContainEqual(expect.objectContaining({tier: "Hosted control planes"}));
  });

  test("replace the regions of a hybrid scenario", async () => {
    const scenario = {
      provider: "vsphere",
      regions: ["dc1", "us-east-1"],
      regionMachines: {dc1: 600, "us-east-1": 600},
      regionProviders: ["us-east-1:aws"]
    };
    const plan = await followAdvice(`${hosted} --scenario a.json`, {"a.json": JSON.stringify(scenario)});
    expect(plan.scenario).toMatchObject({...inStockholm, regionProviders: []});
  });

  test("apply the provider column of a list without regions", async () => {
    const plan = await followAdvice("--classes a.csv", {"a.csv": "name,provider,nodes\na,vSphere,9\nb,EKS,5"});
    expect(plan.scenario).toMatchObject({provider: "vsphere", regionProviders: ["aws:aws"]});
  });
});

describe("a mismatch", () => {
  const scenarios = {"a.json": '{"provider": "vsphere"}', "b.json": '{"provider": "aws", "regions": ["eu-north-1"]}'};

  test("leaves the plan's defaults unchanged", async () => {
    expect((await planJson(hosted)).plan.scenario).toMatchObject({provider: "nutanix", hostedControlPlanes: "managed"});
  });

  test.each([
    "plan --format table",
    "bom --format table",
    "bom --format markdown",
    "grow --format table",
    "grow --format json",
    "compare a.json b.json --format markdown",
    "compare a.json b.json --format json"
  ])("is in the report of %s", async (command) => {
    const {output} = await run(`${command} ${hosted}`, scenarios);
    expect(output).toContain("--hosted-control-planes hypershift");
  });

  test("is that of the last scenario in a comparison", async () => {
    const {output} = await run(`compare a.json b.json --format markdown ${hosted}`, scenarios);
    expect(output).toContain("add `--hosted-control-planes hypershift`");
  });

  test.each(["bom --format csv", "plan --format scenario"])("is only on standard error for %s", async (command) => {
    const {output, said} = await run(`${command} ${hosted}`);
    expect([output, said.join()].map((text) => text.includes("--hosted-control-planes"))).toEqual([false, true]);
  });

  test.each(["Stockholm", "north@eu-north-1"])("does not arise if the region is named %s", async (region) => {
    const {warnings} = await planJson(`--classes ${MANIFESTS}/k0rdent-fleet --provider aws --regions ${region}`);
    expect(warnings).toEqual([]);
  });
});

test.each([
  ["nested", ["import-incomplete", "import-incomplete"]],
  ["rendered/nested", []],
  ["placeholder-pool", []]
])("the report on %s has the warnings %j", async (name, codes) => {
  const {warnings} = await planJson(`--classes ${MANIFESTS}/${name} --provider vsphere`);
  expect(warnings.map(({code}) => code)).toEqual(codes);
});
