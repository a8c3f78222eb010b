// Files in the shapes that people bring, each tried as its owner would.

import {readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {parseArguments} from "../src/lib/cli/arguments.js";
import {runCliCommand} from "../src/lib/cli/run.js";
import {parseComparison} from "../src/lib/compare/link.js";
import type {ConfigCheckResult} from "../src/lib/operations/config/check/check.js";
import {plan} from "../src/lib/plan/plan.js";
import {parseSavedScenarios, parseScenarioFile} from "../src/lib/scenario/file.js";
import {parseStoredLink} from "../src/lib/scenario/link.js";
import {completeScenario} from "../src/lib/scenario/scenario.js";
import {cliFiles} from "./cli-files.js";
import {catalog} from "./library.js";

const brought = (name: string) => readFileSync(`test/fixtures/brought/${name}`, "utf8");
const headroom = (args: string, read = brought) =>
  runCliCommand(parseArguments(args.split(" ")), catalog, cliFiles({read}));

// Kubernetes' changelogs: --pod-eviction-timeout is gone from v1.27 on, --cloud-provider of the API server from v1.33 on, and
// --pod-infra-container-image from v1.35 on. The API server drops sizes of watch caches, and stops at one without #.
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
])("config --check %s holds it to %s", async (name, version, fails, expected) => {
  const {output, over} = await headroom(`config --check ${name} --format json`);
  const {findings, checked, unknown, unlisted}: ConfigCheckResult = JSON.parse(output);
  const found = findings.map(({name, problem}) => `${name} ${problem}`);
  expect(found.filter((one) => expected.includes(one) || !one.endsWith("deprecated"))).toEqual(expected);
  expect([over !== "", unknown, unlisted]).toEqual([fails, [], 0]);
  const versions = checked.flatMap(({component, versions}) => (component === "etcd" ? [] : versions));
  if (version) expect(new Set(versions)).toEqual(new Set([version]));
});

test("verify reads the fdatasync test of a support bundle, and says why another test of fio is of no use", async () => {
  const {output, over} = await headroom("verify --clusters 300 --fio fio-fsperf-3.28.json");
  expect([output, over]).toEqual([expect.stringContaining("12.9"), expect.stringMatching(/^targets missed:/)]);
  await expect(headroom("verify --clusters 300 --fio fio-randwrite-json-plus-normal.txt")).rejects.toThrow(
    "no job simulates etcd writes"
  );
});

test("verify reads an answer of VictoriaMetrics by the name of its file, and asks for such a name", async () => {
  const read = () => brought("vm-answer.json");
  expect((await headroom("verify --clusters 300 --prometheus fsync-p99.json", read)).output).toContain("14.3");
  await expect(headroom("verify --clusters 300 --prometheus vm-answer.json")).rejects.toThrow(
    "Name the file after a query ID"
  );
});

test("saved scenarios keep their five members of etcd, and the prices of their cloud", () => {
  const opened = (name: string) => parseScenarioFile(brought(name), catalog).input;
  const {bill} = plan(opened("small-fleet-five-members.json"), catalog);
  expect(bill.filter(({hostsEtcd}) => hostsEtcd).map(({nodes}) => nodes.plan)).toEqual([5]);
  expect(completeScenario(opened("saved-azure-with-own-server-price.json"), catalog).priceBook).toBe("azure");
});

test("all that an earlier site kept in a browser opens whole", () => {
  const kept: Record<string, string> = JSON.parse(brought("browser-storage-2ca3ad6f.json"));
  const saved = parseSavedScenarios(kept["headroom.saved"] ?? "").scenarios.map(({query}) => query);
  const fleets = [kept["headroom.last"], kept["headroom.today"], ...saved].map((query = "") => {
    const {input, problems} = parseStoredLink(query, catalog);
    const {clusters, priceBook} = completeScenario(input, catalog);
    return [clusters, priceBook, ...problems].join(" ");
  });
  expect(fleets).toEqual(["410 aws", "300 aws", "60 onprem", "300 aws", "900 onprem", "700 azure", "120 onprem"]);
  const {scenarios} = parseComparison(kept["headroom.comparison"] ?? "", catalog).comparison;
  expect(scenarios.map(({layout}) => layout)).toEqual([undefined, "multi", "regional", "hierarchical"]);
});
