// Plans from host, cluster and flavor lists in the shape of real exports.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {runCliCommand} from "../../src/cli/run.js";
import {parseHostList} from "../../src/importers/hosts/hosts.js";
import {parseVmSizeList} from "../../src/importers/hosts/vm-sizes.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {cliFiles} from "../support/cli-files.js";
import {catalog, operations} from "../support/library.js";
import {reopenPlanJson} from "../support/plan-json.js";

const read = (name: string) => readFileSync(`test/fixtures/lists/${name}`, "utf8");
const readHosts = (text: string) => parseHostList(text, operations).value;
const headroom = async (args: string) =>
  (await runCliCommand(parseArguments(`plan ${args}`.split(" ")), catalog, cliFiles({read}))).output.replace(
    /\s+/g,
    " "
  );

describe("host lists", () => {
  test.each([
    ["prism-v4-storage-only.json", {hosts: 2, cores: 32, memoryGiB: 503}, "do not fit"],
    ["prism-v2-full-disks.json", {hosts: 4, diskTB: 4, diskPercent: 97}, "do not fit"],
    [
      "prism-v4-page-array.json",
      {hosts: 4, cores: 32, memoryGiB: 503},
      "even with one host down (N+1). Disk space was not checked"
    ]
  ])("%s", async (name, hosts, verdict) => {
    expect(readHosts(read(name))).toMatchObject(hosts);
    expect(await headroom(`--format table --existing-hosts ${name}`)).toContain(verdict);
  });

  test.each([
    ["disk TB,disk free TB", "10,2"],
    ["Storage (GB),Storage used (GB)", "10000,8000"],
    ["disk TB,disk used %", "10,80%"]
  ])("give disk usage as %s", (headings, cells) => {
    expect(readHosts(`name,cores,memory,${headings}\na,32,512,${cells}`)).toMatchObject({diskTB: 10, diskPercent: 80});
  });

  test("pool the disks of storage-only hosts", () => {
    const rows = ["a,32,512,COMPUTE_ONLY,,", "b,32,512,COMPUTE_ONLY,,", "c,8,64,STORAGE_ONLY,20,15"];
    expect(readHosts(`name,cores,memory,host type,disk TB,disk free TB\n${rows.join("\n")}`)).toMatchObject({
      hosts: 2,
      diskTB: 10,
      diskPercent: 25
    });
  });

  test("leave disks unchecked if a host lacks the statistics", () => {
    const text = read("prism-v2-full-disks.json").replace("usage_stats", "other");
    expect(readHosts(text)).not.toHaveProperty("diskTB");
  });

  test("report a page that is missing from an array", () => {
    const [first] = JSON.parse(read("prism-v4-page-array.json"));
    expect(parseHostList(JSON.stringify([first]), operations).notes.join()).toContain("more pages");
  });

  test("can be an array of arrays", () => {
    const pages = ["a", "b"].map((name) => [{name, cores: 32, memory: 512}]);
    expect(readHosts(JSON.stringify(pages)).hosts).toBe(2);
  });
});

test("a cluster list's zones select their region with --provider alone", async () => {
  const {scenario, cost} = reopenPlanJson(await headroom("--provider gke --classes gcloud-upgrade.txt"));
  expect(scenario.clusters).toBe(2);
  expect(cost?.places).toMatchObject([{priceRegion: "europe-west4"}]);
});

describe("flavors just under a minimum", () => {
  const vmSizes = parseVmSizeList(read("flavors-long.txt"), operations).value;

  test("need the same vCPU as round ones", () => {
    const countVcpu = (input: ScenarioInput) => plan({provider: "openstack", ...input}, catalog).totals.vcpu.plan;
    expect(countVcpu({vmSizes})).toBe(countVcpu({}));
    // NKP has three control plane nodes with 4 vCPU, and six workers with 8 for the 33 cores of 60 clusters.
    expect(countVcpu({vmSizes, platform: "nkp"})).toBe(3 * 4 + 6 * 8);
  });

  test.each([10, 150, 300, 450, 600, 900, 1_500])("still hold the load of %i clusters", (clusters) => {
    expect(plan({provider: "openstack", vmSizes, clusters}, catalog).evaluation.violations.pools).toEqual([]);
  });

  test("meet a vendor's minimum", () => {
    expect(plan({provider: "openstack", platform: "rancher", vmSizes}, catalog).totals.vcpu.plan).toBe(3 * 4);
  });

  test("do not include one of 14 GiB", () => {
    const {bill} = plan({provider: "openstack", vmSizes: ["4x14", "8x32"]}, catalog);
    expect(bill[0]?.memoryGiB.plan).toBe(32);
  });
});
