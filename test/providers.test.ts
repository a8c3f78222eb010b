// Tests provider support against user input, cluster snapshots and public reports.

import {describe, expect, test} from "vitest";
import {type ScenarioInput, scenarioFields} from "../src/lib/inputs/scenario/fields.js";
import {parseFieldText} from "../src/lib/inputs/scenario/parse.js";
import {plan} from "../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../src/lib/model/rollout/rollout.js";
import {listNotices} from "../src/lib/notices/plan-notices.js";
import {generateConfigFiles} from "../src/operations/config/files.js";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../src/operations/health-check/snapshot.js";
import {formatSnapshot, lines} from "./support/cluster-snapshot.js";
import {fleetContextFor} from "./support/fleet-context.js";
import {catalog, pricedCatalog, verify} from "./support/library.js";
import {onprem as priced} from "./support/priced.js";

const generateFiles = (input: ScenarioInput) =>
  new Map(generateConfigFiles(fleetContextFor({clusters: 20, ...input})).map(({path, text}) => [path, text]));

describe("provider selection", () => {
  test("accepts common aliases for provider names", () => {
    const typed = {oci: "oci", Oracle: "oci", "Oracle Cloud": "oci", hcloud: "hetzner", PVE: "proxmox", other: "other"};
    for (const [word, value] of Object.entries(typed))
      expect(parseFieldText(scenarioFields.provider, word)).toEqual({value});
  });

  test('suggests "other" when a provider is not supported', () => {
    expect(parseFieldText(scenarioFields.provider, "kubevirt")).toEqual({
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
  ])("maps %s in a cluster snapshot to the %s provider", (type, provider) => {
    const snapshot = parseClusterSnapshot(formatSnapshot(lines.map((line) => line.replace("nutanixmachines", type))));
    expect(inferScenarioFromSnapshot(snapshot, verify().queries, catalog)).toMatchObject({
      provider,
      clusters: 140,
      machines: 3_100
    });
  });

  test("sizes and prices an unlisted provider like vSphere, with a warning", () => {
    const [other, vsphere] = (["other", "vsphere"] as const).map((provider) => plan({clusters: 300, provider}, priced));
    const bought = (of: typeof other) => [of?.totals.vcpu.plan, of?.totals.memoryGiB.plan, of?.cost?.month.plan];
    expect(bought(other)).toEqual(bought(vsphere));
    expect(bought(other)).not.toContain(undefined);
    expect(listNotices(other ?? expect.unreachable()).find(({code}) => code === "provider-not-counted")).toMatchObject({
      level: "warning"
    });
  });

  test("omits provider-specific configuration for an unlisted provider", () => {
    const files = generateFiles({provider: "other", clusters: 300});
    expect(files.get("README.md")).toMatch(/^> These files omit .* clusterctl init --infrastructure NAME/m);
    expect(files.get("controllers/patch-controllers.sh")?.match(/^patch_manager \S+/gm)).toHaveLength(3);
    expect([...files.keys()].filter((path) => path.startsWith("cluster"))).toEqual([]);
  });
});

describe("the model for Hetzner and Oracle Cloud (OCI)", () => {
  test("warns above 3,600 Hetzner API calls per hour (cluster-api-provider-hetzner#1331)", () => {
    const planFleet = (clusters: number) => plan({clusters, machines: 20 * clusters, provider: "hetzner"}, catalog);
    const apiCallQuota = (clusters: number) => planFleet(clusters).quotas.find(({id}) => id === "hetzner/api-calls");
    expect([apiCallQuota(3), apiCallQuota(30)]).toMatchObject([
      {capacity: 3_600, status: "ok"},
      {capacity: 3_600, status: "over"}
    ]);
    // Each node is looked up every 5 minutes.
    expect(apiCallQuota(3)?.endsAt).toBeLessThanOrEqual(3_600 / 12 / 20);
    expect(listNotices(planFleet(30)).find(({code}) => code === "quotas")?.message).toMatch(
      /across 3 \w+s \(the limit is 3,600 API calls per hour/
    );
  });

  test("estimates 65 to 144 Hetzner nodes provisioned per hour (karpenter-provider-hetzner#70)", () => {
    const {provisioning} = estimateCreationAndUpgradeTimes(
      plan({clusters: 30, machines: 600, provider: "hetzner"}, catalog),
      catalog
    );

    // The report has 25 to 55 API calls per node.
    expect(600 / provisioning.hours).toBeGreaterThan(65);
    expect(600 / provisioning.hours).toBeLessThan(144);
  });

  test("estimates 10 to 17 minutes to create an OCI cluster (cluster-api-provider-oci#246)", () => {
    const {newCluster} = estimateCreationAndUpgradeTimes(
      plan({clusters: 1, machines: 6, provider: "oci"}, catalog),
      catalog
    );

    // The three control plane machines are created one after another.
    expect(newCluster.likely).toBeGreaterThan(10);
    expect(newCluster.likely).toBeLessThan(1.7 * 10);
  });

  test("generates a Hetzner token Secret per cluster, and no placement group for worker nodes", () => {
    const files = generateFiles({provider: "hetzner"});
    expect(files.get("clusters/upstream/provider-secrets/credentials.yaml")).toMatch(
      /\{CLUSTER_NAME\}-hcloud.*\{HCLOUD_TOKEN\}/s
    );
    expect(files.get("clusters/upstream/cluster/kustomization.yaml")).toMatch(/-md-0.*placementGroupName: null/s);
  });

  test("matches the list prices of a Hetzner ccx33 and an OCI E5 instance", async () => {
    const hourly = async (book: "hetzner" | "oci", name: string) =>
      (await pricedCatalog(book)).prices?.instances.find(({item}) => item === name)?.usd ?? 0;

    // A ccx33 costs €138.99/month. An E5 costs $0.03 per OCPU-hour and $0.002 per GB-hour.
    expect((730 * (await hourly("hetzner", "ccx33"))) / 1.18).toBeCloseTo(138.99, 2);
    expect(await hourly("oci", "VM.Standard.E5.Flex.4.32")).toBeCloseTo(4 * 0.03 + 32 * 0.002, 6);
  });
});
