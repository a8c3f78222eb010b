import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {
  computeCurrentRemainingCapacity,
  forecastRemainingCapacity
} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import {getRegionLoads} from "../../../../src/lib/model/base/region-loads.js";
import {
  formatQuotaShortfalls,
  checkProviderQuotas as quotasFor,
  selectExceededQuotas,
  sumManagementResourcesByRegion
} from "../../../../src/lib/model/fleet/quotas.js";
import {scaleScenarioToClusterCount} from "../../../../src/lib/model/placement/fleet-scaling.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {buildQuotaTableRows} from "../../../../src/lib/notices/open-quotas.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";

const planQuotas = (input: ScenarioInput) => plan(input, catalog).quotas;
const quota = (input: ScenarioInput, id: string) => planQuotas(input).find((row) => row.id === id);

const withoutVcpu = (quotas: Plan["quotas"]) => quotas.filter(({id}) => !id.endsWith("vcpu"));

function requests(input: ScenarioInput): string[] {
  const {quotas, scenario} = plan(input, catalog);
  return selectExceededQuotas(withoutVcpu(quotas)).flatMap((each) =>
    selectExceededQuotas(each.places).map(
      (place) =>
        `${formatQuotaShortfalls([{...each, ...place, region: place.id}], scenario, catalog)} (cluster ${place.endsAt})`
    )
  );
}

describe("the provider quota check", () => {
  // Each cluster, including the management cluster, uses one VPC in addition to the default VPC, three NAT gateways
  // with an Elastic IP each, and one Network Load Balancer. The default quotas are 5 VPCs, 5 Elastic IPs, 5 NAT
  // gateways per zone and 50 load balancers.
  test("lists AWS network quota increases in the order that the quotas run out", () => {
    expect(requests({provider: "aws", clusters: 100})).toEqual([
      "Ask AWS for an increase to 303 Elastic IPs (staying within 5 Elastic IPs would require 101 accounts) (cluster 1)",
      "Ask AWS for an increase to 102 VPCs (staying within 5 VPCs would require 26 accounts) (cluster 4)",
      "Ask AWS for an increase to 101 NAT gateways per zone (staying within 5 NAT gateways per zone would require 21 accounts) (cluster 5)",
      "Ask AWS for an increase to 101 Network Load Balancers (cluster 50)"
    ]);
  });

  // In krops issues 351 and 382, a hub and one EKS cluster needed 6 Elastic IPs (the quota is 5) and 3 VPCs, including
  // the default VPC.
  test("counts the management cluster toward AWS quotas only when it runs on AWS", () => {
    const krops = {
      provider: "aws",
      clusters: 1,
      machines: 3,
      controlPlaneMachines: 0,
      workersIn: "managed-pools"
    } as const;
    expect(quota(krops, "aws/elastic-ips")).toMatchObject({demand: 6, status: "over", endsAt: 1});
    expect(quota(krops, "aws/vpcs")?.demand).toBe(3);
    // This management cluster runs outside AWS.
    expect(quota({...krops, priceBook: "gcp"}, "aws/elastic-ips")?.demand).toBe(3);
    expect(quota({...krops, clusters: 100, machines: 300, managedControlPlane: true}, "aws/eks-clusters")?.demand).toBe(
      101
    );
  });

  const fleet = {clusters: 150, controlPlaneMachines: 0} as const;

  test("recommends a quota increase on AKS, but additional projects on GKE, whose limit is fixed", () => {
    expect(requests({...fleet, provider: "azure"})).toEqual([
      "Ask Azure for an increase to 150 AKS clusters (cluster 101)"
    ]);
    expect(requests({...fleet, provider: "gcp"})).toEqual([
      "Spread the clusters across 2 projects (the limit is 100 GKE clusters per project) (cluster 101)"
    ]);
  });

  test("counts networks but no load balancers for EKS clusters", () => {
    // CAPA creates a network for each EKS cluster, but no load balancer.
    expect(selectExceededQuotas(withoutVcpu(planQuotas({...fleet, provider: "aws"}))).map(({id}) => id)).toEqual([
      "aws/elastic-ips",
      "aws/vpcs",
      "aws/nat-gateways",
      "aws/network-interfaces",
      "aws/eks-clusters",
      "aws/api-calls",
      "aws/ebs-storage"
    ]);
  });

  test("counts EKS and self-managed cluster profiles separately", () => {
    const kind = {name: "a", clusters: 60, controlPlaneMachines: 3, workers: 2, machineDeployments: 1} as const;
    const classes = [kind, {...kind, name: "b", clusters: 40, controlPlaneMachines: 0}];
    const mixed = (id: string) => quota({provider: "aws", classes}, id)?.demand;
    expect(["aws/elastic-ips", "aws/load-balancers", "aws/eks-clusters"].map(mixed)).toEqual([303, 61, 40]);
  });

  test("checks regional quotas per region and subscription quotas across regions", () => {
    const regions = [
      {name: "westeurope", share: 0.25},
      {name: "eastus", share: 0.75}
    ];
    const azure = {provider: "azure", clusters: 1_000, regions, layout: "regional", managementClusters: 3} as const;
    const tables = quota(azure, "azure/route-tables");
    expect(tables).toMatchObject({region: "eastus", demand: 752, status: "over", endsAt: 199});
    expect(tables?.places.map(({id, demand}) => [id, demand])).toEqual([
      ["westeurope", 251],
      // This region has two management clusters.
      ["eastus", 752]
    ]);
    expect(quota(azure, "azure/resource-groups")).toMatchObject({region: "", demand: 1_003, endsAt: 978});
    expect(requests(azure)).toContain(
      "Ask Azure for an increase to 502 public IP addresses in westeurope (staying within 10 public IP addresses would require 51 subscriptions) (cluster 5)"
    );
  });

  // Giant Swarm saw 2,000 to 2,976 reconciles in 10 minutes for 1,061 machines, or 3.3 to 5 per second
  // (prometheus-rules 2113 and 2102).
  test("scales AWS API calls with machines and a sync period capped at 10 minutes", () => {
    const calls = (input: ScenarioInput) =>
      quota({provider: "aws", clusters: 30, ...input}, "aws/api-calls")?.demand ?? 0;
    const creating = calls({machines: 30}) - (30 * 2.5) / 600;
    expect(creating).toBeGreaterThan(1);
    const atRest = calls({machines: 1_061}) - creating;
    expect([atRest >= 3.3, atRest <= 5]).toEqual([true, true]);
    expect(calls({machines: 1_061, syncPeriodMin: 5}) - creating).toBeCloseTo(2 * atRest);
    expect(calls({machines: 1_061, syncPeriodMin: 30})).toBe(calls({machines: 1_061}));
    expect(calls({machines: 1_061, workersIn: "machine-pools"}) - creating).toBeCloseTo((90 * 2.5) / 600);
    expect(calls({machines: 1_061, workersIn: "pool-machines"})).toBe(calls({machines: 1_061}));
  });

  test("counts vCenters for the limit of 3,000 sessions, at two per cluster", () => {
    // Broadcom's article 375546 gives the limit. The management cluster is one more cluster.
    const sessions = (clusters: number) =>
      quota({provider: "vsphere", clusters, machines: 3 * clusters}, "vsphere/sessions-total");
    expect(sessions(200)).toMatchObject({demand: 402, capacity: 3_000, status: "ok"});
    expect(requests({provider: "vsphere", clusters: 200})).toEqual([]);
    expect(sessions(2_500)).toMatchObject({status: "over", remedy: "ask", accounts: 2});
    expect(requests({provider: "vsphere", clusters: 3_000, machines: 9_000}).join()).toContain("require 3 vCenters");
  });

  test("says that a quota for vCenter sessions per service account is ignored", () => {
    const notices = listNotices(plan({provider: "vsphere", quota: {"vsphere/sessions": 1_000}}, catalog));
    expect(notices.filter(({code}) => code.startsWith("quota-")).map(({code}) => code)).toEqual(["quota-removed"]);
  });

  test("never adds a management cluster because of a quota", () => {
    const clusters = (provider: "aws" | "metal3") =>
      plan({provider, clusters: 400, platform: "cluster-api", basis: "demand"}, catalog).management.clusters;
    expect(clusters("aws")).toBe(clusters("metal3"));
  });

  test("lists no quotas for a provider that has none", () => {
    expect(planQuotas({provider: "nutanix", clusters: 300})).toEqual([]);
  });

  test("reports the exact cluster count at which each quota is first exceeded", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom("aws", "azure", "gcp", "openstack"),
        fc.integer({min: 2, max: 2_000}),
        (provider, count) => {
          const planned = plan({provider, clusters: count, machines: 10 * count}, catalog);
          for (const {id, endsAt} of planned.quotas) {
            const at = (clusters: number) => quotasAt(planned, clusters).find((entry) => entry.id === id)?.status;
            if (endsAt > 50_000) continue;
            expect([id, at(endsAt)]).toEqual([id, "over"]);
            if (endsAt > 1) expect([id, at(endsAt - 1)]).not.toEqual([id, "over"]);
          }
        }
      ),
      {numRuns: tries(40)}
    );
  });
});

/** Returns the quotas after scaling the fleet to `clusters` while keeping the plan's management clusters. */
function quotasAt(planned: Plan, clusters: number) {
  const scenario = scaleScenarioToClusterCount(planned.scenario, clusters);
  const regions = getRegionLoads(createSizingContext(scenario, catalog));
  return evaluateAsNumbers(
    () => quotasFor({scenario, regions, managementUsage: sumManagementResourcesByRegion(planned)}, catalog).quotas
  );
}

describe("the quota warning", () => {
  test("asks for an increase now when the fleet already exceeds a default quota", () => {
    const notices = listNotices(plan({clusters: 180, provider: "aws"}, catalog));
    const {message} = notices.find(({code}) => code === "quotas") ?? {};
    // Each workload cluster and the management cluster use three Elastic IPs.
    expect(message).toMatch(
      /^Default quotas are too low for this fleet\. Ask AWS for an increase to [\d,]+ vCPU, 543 Elastic IPs, 182 VPCs, /
    );
    expect(message).not.toContain("No action needed until");
  });
});

const findMessage = (input: ScenarioInput, code = "quotas") =>
  listNotices(plan(input, catalog)).find((notice) => notice.code === code)?.message;
const smallAzureFleet = {provider: "azure", clusters: 3, machines: 18, platform: "cluster-api"} as const;

describe("the check of vCPU quotas and user-entered quotas", () => {
  // In MicrosoftDocs/azure-docs issue 64126, a new subscription allows 20 vCPU and the first cluster requires 36. In
  // openshift/release issues 18219, 33366 and 33708, fewer than ten clusters of 44 vCPU exhaust a region's 350.
  test("finds the cluster count that exceeds a default or user-entered Azure vCPU quota", () => {
    // Neither report had a management cluster on Azure.
    const elsewhere = {provider: "azure", priceBook: "onprem"} as const;
    const first = {...elsewhere, clusters: 1, machines: 6};
    expect(quota(first, "azure/vcpu")).toMatchObject({demand: 36, capacity: 20, status: "over", endsAt: 1});
    expect(findMessage(first)).toMatch(
      /^Default quotas are too low for this fleet\. Ask Azure for an increase to 36 vCPU, unless you have already done so\./
    );
    const sizes = {machineSizes: {controlPlaneVcpu: 8, workerVcpu: 5}, quota: {"azure/vcpu": 350}};
    const ten = {...elsewhere, clusters: 10, machines: 70, ...sizes};
    expect(quota(ten, "azure/vcpu")).toMatchObject({demand: 440, capacity: 350, status: "over", endsAt: 8});
    expect(findMessage(ten)).toContain("440 vCPU (currently 350)");
  });

  test.each([
    ["azure/vcpu", "vcpu", 9 * 4 + 9 * 8],
    ["aws/vcpu", "vcpu", 9 * 4 + 9 * 8],
    ["gcp/vcpu", "vcpu", 9 * 4 + 9 * 8],
    ["gcp/all-vcpu", "vcpu", 9 * 4 + 9 * 8],
    ["openstack/cores", "vcpu", 9 * 4 + 9 * 8],
    ["openstack/ram", "memoryGiB", 9 * 16 + 9 * 32]
  ] as const)("counts both workload machines and the management plane toward %s", (id, resource, workloadDemand) => {
    const planned = plan({...smallAzureFleet, provider: id.split("/")[0] as "aws", centraliseMetrics: true}, catalog);
    const demand = workloadDemand + planned.totals[resource].plan;
    expect(planned.quotas.find((entry) => entry.id === id)?.demand).toBe(demand);
    expect(explain(withoutOrder(planned), catalog, `quotas.${id}.demand`).value).toBe(demand);
  });

  test("marks a quota with no default as unchecked until it is entered for the region", () => {
    const regions = ["eu", "us"].map((name) => ({name, share: 0.5}));
    const family = (input: ScenarioInput) =>
      buildQuotaTableRows(plan({...smallAzureFleet, ...input}, catalog), catalog).flatMap(({id, region, status}) =>
        id === "azure/family-vcpu" ? `${region} ${status}` : []
      );
    expect(family({})).toEqual(["region-1 unchecked"]);
    expect(family({quota: {"azure/family-vcpu": 1_000}})).toEqual(["region-1 ok"]);
    expect(family({regions, quota: {"azure/family-vcpu@eu": 1_000}})).toEqual(["eu ok", "us unchecked"]);
    expect(family({regions, quota: {"azure/family-vcpu": 1_000, "azure/family-vcpu@us": 2}})).toEqual(["us over"]);
    expect(findMessage({...smallAzureFleet, quota: {"azure/vcpu": 350}})).toMatch(
      /^Some provider quotas are unknown\. Check that your subscription allows 128 vCPU for your VM family/
    );
    expect(findMessage({...smallAzureFleet, quota: {"azure/vcpu": 350, "azure/family-vcpu": 350}})).toBeUndefined();
  });

  test("assumes that a running fleet's default quota was already raised, unless the user enters a quota", () => {
    const status = (quota = {}) =>
      buildQuotaTableRows(plan({...smallAzureFleet, ownNodes: {workloadClusters: 3}, quota}, catalog), catalog)[0]
        ?.status;
    expect([status(), status({"azure/vcpu": 100})]).toEqual(["raised", "over"]);
  });

  // CAPG creates a network and a router if a cluster names a network that does not exist. A project allows 5 networks,
  // including the default one.
  test("accepts custom per-cluster usage, such as a dedicated network or a shared VPC", () => {
    const gcp = {provider: "gcp", clusters: 10} as const;
    expect(quota(gcp, "gcp/networks")).toMatchObject({demand: 1, status: "ok", endsAt: 50_001});
    expect(quota({...gcp, quotaEach: {"gcp/networks": 1}}, "gcp/networks")).toMatchObject({demand: 12, endsAt: 4});
    expect(quota({provider: "aws", quotaEach: {"aws/vpcs": 0}}, "aws/vpcs")?.status).toBe("ok");
  });

  test.each([
    ["azure/cpu", 'azure/vcpu, azure/family-vcpu, .* got "azure/cpu"'],
    ["azure/vcpu@mars", 'one of your regions \\(region-1\\) .* got "azure/vcpu@mars"'],
    // This quota is kept without a warning, in case the provider changes back to AWS.
    ["aws/vcpu", "^$"]
  ])("ignores the inapplicable quota %s", (name, pattern) => {
    expect(findMessage({...smallAzureFleet, quota: {[name]: 500}}, "quota-unknown") ?? "").toMatch(new RegExp(pattern));
    expect(quota({...smallAzureFleet, quota: {[name]: 500}}, "azure/vcpu")?.capacity).toBe(20);
  });

  // Each cluster uses 36 vCPU and the management cluster runs elsewhere, so 350 vCPU support nine clusters.
  test("caps capacity at an entered quota and schedules an increase before it runs out", () => {
    const fleet = {...smallAzureFleet, priceBook: "onprem", to: 15, by: "2028-01-01", start: "2027-01-01"} as const;
    const entered = {"azure/vcpu": 350, "azure/family-vcpu": 5_000, "azure/public-ips": 500};
    const forecast = forecastGrowth({...fleet, quota: entered}, catalog, "2026-12-01");
    const {enough, rows} = forecastRemainingCapacity(forecast);
    expect([enough, rows[0]]).toMatchObject([9, {id: "azure/vcpu", used: 108, capacity: 350, clusters: 9}]);
    const tenth = forecast.months.find(({fleet}) => fleet.clusters >= 10)?.fleet.date;
    expect(buildActionPlan(forecast, catalog).filter(({kind}) => kind === "quota")).toMatchObject([
      {neededBy: tenth, why: expect.stringContaining("Ask Azure for an increase to 540 vCPU (currently 350).")}
    ]);
    expect(computeCurrentRemainingCapacity(plan(fleet, catalog).scenario, catalog).enough).toBeGreaterThan(9);
  });
});

test("the instance quota counts the VMs of Thanos", () => {
  const planned = plan({clusters: 100, machines: 1_000, provider: "openstack", centraliseMetrics: true}, catalog);
  // Thanos has two queriers, two store gateways and a compactor, which are not Kubernetes nodes.
  expect(planned.quotas.find(({id}) => id === "openstack/instances")?.demand).toBe(
    1_000 + sum(planned.bill, ({nodes}) => nodes.plan) + 5
  );
});

test("a regional quota names the region in which it runs out", () => {
  const regions = ["east", "west"].map((name) => ({name, share: 0.5}));
  const rows = buildQuotaTableRows(plan({clusters: 100, provider: "azure", regions}, catalog), catalog);
  expect(rows.find(({id}) => id === "azure/route-tables")?.action).toMatch(/runs out at 200 clusters in east$/);
});
