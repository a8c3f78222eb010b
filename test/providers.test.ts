// Providers as their users meet them: by what they type, what their clusters tell, and what others reported.

import {expect, test} from "vitest";
import {generateConfigFiles} from "../src/lib/operations/config/files.js";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../src/lib/operations/health-check/snapshot.js";
import {plan} from "../src/lib/plan/plan.js";
import {estimateRollout} from "../src/lib/rollout/rollout.js";
import {fields, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {parseFieldText} from "../src/lib/scenario/parse.js";
import {fleetContextFor} from "./fleet-context.js";
import {catalog, pricedCatalog, verify} from "./library.js";
import {lines, written} from "./own-cluster.js";
import {onprem as priced} from "./priced.js";

const filesOf = (input: ScenarioInput) =>
  new Map(generateConfigFiles(fleetContextFor({clusters: 20, ...input})).map(({path, text}) => [path, text]));

test("a provider is found by the words that people type, and a refusal names the way out", () => {
  const typed = {oci: "oci", Oracle: "oci", "Oracle Cloud": "oci", hcloud: "hetzner", PVE: "proxmox", other: "other"};
  for (const [word, value] of Object.entries(typed)) expect(parseFieldText(fields.provider, word)).toEqual({value});
  expect(parseFieldText(fields.provider, "kubevirt")).toEqual({
    problem: expect.stringMatching(/hetzner, oci, in-memory \(or "other" if yours is not listed\), got "kubevirt"$/)
  });
});

test.each([
  ["proxmoxmachines", "proxmox"],
  ["hcloudmachines", "hetzner"],
  ["hetznerbaremetalmachines", "hetzner"],
  ["ocimachinepoolmachines", "oci"],
  ["devmachines", "in-memory"],
  ["kubevirtmachines", "other"]
])("a cluster with %s is planned for %s", (type, provider) => {
  const own = parseClusterSnapshot(written(lines.map((line) => line.replace("nutanixmachines", type))));
  expect(inferScenarioFromSnapshot(own, verify().queries, catalog)).toMatchObject({
    provider,
    clusters: 140,
    machines: 3_100
  });
});

test("another provider is sized as vSphere is, priced as own hardware, and says what is left out", () => {
  const [other, vsphere] = (["other", "vsphere"] as const).map((provider) => plan({clusters: 300, provider}, priced));
  const bought = (of: typeof other) => [of?.totals.vcpu.plan, of?.totals.memoryGiB.plan, of?.cost?.month.plan];
  expect(bought(other)).toEqual(bought(vsphere));
  expect(bought(other)).not.toContain(undefined);
  expect(other?.notices.find(({code}) => code === "provider-not-counted")).toMatchObject({level: "warning"});
  const files = filesOf({provider: "other", clusters: 300});
  expect(files.get("README.md")).toMatch(/^> These files omit .* clusterctl init --infrastructure NAME/m);
  expect(files.get("controllers/patch-controllers.sh")?.match(/^patch_manager \S+/gm)).toHaveLength(3);
  expect([...files.keys()].filter((path) => path.startsWith("cluster"))).toEqual([]);
});

test("cluster-api-provider-hetzner#1331: a fleet that would never leave the 3,600 calls an hour is told before", () => {
  const fleetOf = (clusters: number) => plan({clusters, machines: 20 * clusters, provider: "hetzner"}, catalog);
  const callsOf = (clusters: number) => fleetOf(clusters).quotas.find(({id}) => id === "hetzner/api-calls");
  expect([callsOf(3), callsOf(30)]).toMatchObject([
    {capacity: 3_600, status: "ok"},
    {capacity: 3_600, status: "over"}
  ]);
  expect(callsOf(3)?.endsAt).toBeLessThanOrEqual(3_600 / 12 / 20); // each node is looked up every 5 minutes
  expect(fleetOf(30).notices.find(({code}) => code === "quotas")?.message).toMatch(
    /across 3 \w+s \(the limit is 3,600 API calls per hour/
  );
});

test("karpenter-provider-hetzner#70: at 25 to 55 calls each, a project makes 65 to 144 nodes an hour", () => {
  const {provisioning} = estimateRollout(plan({clusters: 30, machines: 600, provider: "hetzner"}, catalog), catalog);
  expect(600 / provisioning.hours).toBeGreaterThan(65);
  expect(600 / provisioning.hours).toBeLessThan(144);
});

test("cluster-api-provider-oci#246: three control-plane machines, one after the other, take more than 10 minutes", () => {
  const {newCluster} = estimateRollout(plan({clusters: 1, machines: 6, provider: "oci"}, catalog), catalog);
  expect(newCluster.likely).toBeGreaterThan(10);
  expect(newCluster.likely).toBeLessThan(1.7 * 10);
});

test("clusters on Hetzner have a token of their own, and no placement group for more than ten workers", () => {
  const files = filesOf({provider: "hetzner"});
  expect(files.get("clusters/upstream/credentials.yaml")).toMatch(/\{CLUSTER_NAME\}-hcloud.*\{HCLOUD_TOKEN\}/s);
  expect(files.get("clusters/upstream/cluster/kustomization.yaml")).toMatch(/-md-0.*placementGroupName: null/s);
});

test("machines cost what their lists say: a ccx33 138.99 EUR a month, and an E5 0.03 USD for an OCPU and 0.002 for a GB", async () => {
  const hourly = async (book: "hetzner" | "oci", name: string) =>
    (await pricedCatalog(book)).prices?.instances.find(({item}) => item === name)?.usd ?? 0;
  expect((730 * (await hourly("hetzner", "ccx33"))) / 1.18).toBeCloseTo(138.99, 2);
  expect(await hourly("oci", "VM.Standard.E5.Flex.4.32")).toBeCloseTo(4 * 0.03 + 32 * 0.002, 6);
});
