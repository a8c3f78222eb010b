// Tests the CLI and the scenario readers on files in the formats that real users supply.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../src/cli/arguments.js";
import {runCliCommand} from "../src/cli/run.js";
import {parseComparisonQuery} from "../src/lib/analyses/compare/link.js";
import {parseSavedScenarios, parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {parseSavedScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {plan} from "../src/lib/model/plan/plan.js";
import type {FlagValidationResult} from "../src/operations/config/check/check.js";
import {cliFiles} from "./support/cli-files.js";
import {catalog} from "./support/library.js";

const readFixture = (name: string) => readFileSync(`test/fixtures/brought/${name}`, "utf8");
const headroom = (args: string, read = readFixture) =>
  runCliCommand(parseArguments(args.split(" ")), catalog, cliFiles({read}));

describe("headroom config --check", () => {
  // According to the Kubernetes changelogs, --pod-eviction-timeout was removed in v1.27, the API server's
  // --cloud-provider in v1.33, and --pod-infra-container-image in v1.35. The API server ignores watch cache sizes, and
  // fails to start if an entry has no #.
  test.each([
    ["kind-v1.33-kubelet-flag.yaml", "v1.33.1", false, ["--pod-infra-container-image deprecated"]],
    ["kind-patches-for-all-nodes.yaml", "v1.34.0", false, ["--pod-infra-container-image deprecated"]],
    ["kind-patches.yaml", "v1.33.1", false, ["--watch-cache-sizes ignored"]],
    ["kubeadm-two-documents.yaml", "v1.33.2", true, ["--watch-cache-sizes bad-value"]],
    ["talos-patch.yaml", "v1.33.1", true, ["--pod-eviction-timeout removed"]],
    ["talos-v1.33.yaml", "v1.33.1", false, ["--pod-infra-container-image deprecated"]],
    ["kubespray-k8s-cluster.yml", "v1.32.5", true, ["--node-monitor-period bad-value"]],
    ["deployment-container-in-braces.yaml", "v1.9.3", true, ["--nonsense unknown"]],
    ["kustomization-json-patch.yaml", undefined, true, ["--nonsense unknown"]],
    ["kustomization-target-in-braces.yaml", undefined, true, ["--nonsense unknown"]]
  ])("reports the flag problems in %s (version %s)", async (name, version, fails, expected) => {
    const {output, over} = await headroom(`config --check ${name} --format json`);
    const {findings, checked, unknown, unlisted}: FlagValidationResult = JSON.parse(output);
    const found = findings.map(({name, problem}) => `${name} ${problem}`);
    expect(found.filter((finding) => expected.includes(finding) || !finding.endsWith("deprecated"))).toEqual(expected);
    expect([over !== "", unknown, unlisted]).toEqual([fails, [], 0]);
    const versions = checked.flatMap(({component, versions}) => (component === "etcd" ? [] : versions));
    if (version) expect(new Set(versions)).toEqual(new Set([version]));
  });
});

describe("headroom verify", () => {
  test("reads the fdatasync result from a support bundle's fio output", async () => {
    const {output, over} = await headroom("verify --clusters 300 --fio fio-fsperf-3.28.json");
    expect([output, over]).toEqual([expect.stringContaining("12.9"), expect.stringMatching(/^targets missed:/)]);
  });

  test("rejects fio output that does not simulate etcd writes", async () => {
    await expect(headroom("verify --clusters 300 --fio fio-randwrite-json-plus-normal.txt")).rejects.toThrow(
      "no job simulates etcd writes"
    );
  });

  test("matches a VictoriaMetrics response to a query by its file name", async () => {
    const read = () => readFixture("vm-answer.json");
    expect((await headroom("verify --clusters 300 --prometheus fsync-p99.json", read)).output).toContain("14.3");
  });

  test("rejects a metrics file that is not named after a query ID", async () => {
    await expect(headroom("verify --clusters 300 --prometheus vm-answer.json")).rejects.toThrow(
      "Name the file after a query ID"
    );
  });
});

describe("loading data saved by earlier versions", () => {
  test("keeps the etcd member count and price book of saved scenarios", () => {
    const openScenario = (name: string) => parseScenarioFile(readFixture(name), catalog).input;
    const {bill} = plan(openScenario("small-fleet-five-members.json"), catalog);
    expect(bill.filter(({hostsEtcd}) => hostsEtcd).map(({nodes}) => nodes.plan)).toEqual([5]);
    expect(completeScenario(openScenario("saved-azure-with-own-server-price.json"), catalog).priceBook).toBe("azure");
  });

  test("opens every scenario that an earlier site saved in browser storage", () => {
    const storage: Record<string, string> = JSON.parse(readFixture("browser-storage-2ca3ad6f.json"));
    const saved = parseSavedScenarios(storage["headroom.saved"] ?? "").scenarios.map(({query}) => query);
    const fleets = [storage["headroom.last"], storage["headroom.today"], ...saved].map((query = "") => {
      const {input, problems} = parseSavedScenarioQuery(query, catalog);
      const {clusters, priceBook} = completeScenario(input, catalog);
      return [clusters, priceBook, ...problems].join(" ");
    });
    expect(fleets).toEqual(["410 aws", "300 aws", "60 onprem", "300 aws", "900 onprem", "700 azure", "120 onprem"]);
    const {scenarios} = parseComparisonQuery(storage["headroom.comparison"] ?? "", catalog).comparison;
    expect(scenarios.map(({layout}) => layout)).toEqual([undefined, "multi", "regional", "hierarchical"]);
  });
});
