import fc from "fast-check";
import {expect, test} from "vitest";
import {evaluateAsNumbers} from "../../../src/lib/engine/value.js";
import {scheduleActions} from "../../../src/lib/growth/actions.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {forecastHeadroom, computeCurrentHeadroom} from "../../../src/lib/growth/headroom/table.js";
import {explain} from "../../../src/lib/plan/explain.js";
import {buildQuotaTableRows} from "../../../src/lib/plan/open-quotas.js";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {
  sumManagementPlaneByRegion,
  checkProviderQuotas as quotasFor,
  filterExceededQuotas,
  formatQuotaShortfalls
} from "../../../src/lib/sizing/fleet/quotas.js";
import {distributeFleetAcrossRegions, scaleScenario} from "../../../src/lib/sizing/placement/placement.js";
import {catalog} from "../../library.js";

const quotasOf = (input: ScenarioInput) => plan(input, catalog).quotas;
const quota = (input: ScenarioInput, id: string) => quotasOf(input).find((row) => row.id === id);

const besideVcpu = (quotas: Plan["quotas"]) => quotas.filter(({id}) => !id.endsWith("vcpu"));

function requests(input: ScenarioInput): string[] {
  const {quotas, scenario} = plan(input, catalog);
  return filterExceededQuotas(besideVcpu(quotas)).flatMap((each) =>
    filterExceededQuotas(each.places).map(
      (place) =>
        `${formatQuotaShortfalls([{...each, ...place, region: place.id}], scenario, catalog)} (cluster ${place.endsAt})`
    )
  );
}

// Each cluster, the management cluster too, takes a VPC beside the default one, 3 NAT gateways with an Elastic IP each, and a
// Network Load Balancer, of 5, 5, 5 in each zone, and 50
test("quotas of AWS name, beside vCPU, Elastic IPs at the first cluster, then VPCs, NAT gateways and load balancers", () => {
  expect(requests({provider: "aws", clusters: 100})).toEqual([
    "Ask AWS for an increase to 303 Elastic IPs (cluster 1)",
    "Ask AWS for an increase to 102 VPCs (cluster 4)",
    "Ask AWS for an increase to 101 NAT gateways per zone (cluster 5)",
    "Ask AWS for an increase to 101 Network Load Balancers (cluster 50)"
  ]);
});

// krops issues 351 and 382: a hub and one EKS cluster had 6 Elastic IPs of 5 and, with the default one, 3 VPCs
test("one workload cluster on AWS needs six Elastic IPs, three of them for its management cluster", () => {
  const krops = {
    provider: "aws",
    clusters: 1,
    machines: 3,
    controlPlaneMachines: 0,
    workersIn: "managed-pools"
  } as const;
  expect(quota(krops, "aws/elastic-ips")).toMatchObject({demand: 6, status: "over", endsAt: 1});
  expect(quota(krops, "aws/vpcs")?.demand).toBe(3);
  expect(quota({...krops, priceBook: "gcp"}, "aws/elastic-ips")?.demand).toBe(3); // its management cluster is elsewhere
  expect(quota({...krops, clusters: 100, machines: 300, managedControlPlane: true}, "aws/eks-clusters")?.demand).toBe(
    101
  );
});

test("quotas of managed services count the clusters that they run; one that nobody raises takes another project", () => {
  const fleet = {clusters: 150, controlPlaneMachines: 0} as const;
  expect(requests({...fleet, provider: "azure"})).toEqual([
    "Ask Azure for an increase to 150 AKS clusters (cluster 101)"
  ]);
  expect(requests({...fleet, provider: "gcp"})).toEqual([
    "Spread the clusters across 2 projects (the limit is 100 GKE clusters per project) (cluster 101)"
  ]);
  // CAPA makes a network for each EKS cluster as well, but no load balancer
  expect(filterExceededQuotas(besideVcpu(quotasOf({...fleet, provider: "aws"}))).map(({id}) => id)).toEqual([
    "aws/elastic-ips",
    "aws/vpcs",
    "aws/nat-gateways",
    "aws/eks-clusters",
    "aws/api-calls"
  ]);
  const kind = {name: "a", clusters: 60, controlPlaneMachines: 3, workers: 2, machineDeployments: 1} as const;
  const classes = [kind, {...kind, name: "b", clusters: 40, controlPlaneMachines: 0}];
  const mixed = (id: string) => quota({provider: "aws", classes}, id)?.demand;
  expect(["aws/elastic-ips", "aws/load-balancers", "aws/eks-clusters"].map(mixed)).toEqual([303, 61, 40]);
});

test("quotas count each region by itself, and those of a subscription all regions together", () => {
  const regions = [
    {name: "westeurope", share: 0.25},
    {name: "eastus", share: 0.75}
  ];
  const azure = {provider: "azure", clusters: 1_000, regions} as const;
  const tables = quota(azure, "azure/route-tables");
  expect(tables).toMatchObject({region: "eastus", demand: 752, status: "over", endsAt: 199});
  expect(tables?.places.map(({id, demand}) => [id, demand])).toEqual([
    ["westeurope", 251],
    ["eastus", 752] // with two management clusters
  ]);
  expect(quota(azure, "azure/resource-groups")).toMatchObject({region: "", demand: 1_003, endsAt: 978});
  expect(requests(azure)).toContain("Ask Azure for an increase to 502 public IP addresses in westeurope (cluster 5)");
});

// Giant Swarm: 1,061 machines have 2,000 to 2,976 reconciles in 10 minutes, 3.3 to 5 a second (prometheus-rules 2113, 2102)
test("quotas of calls follow machines and resyncs, which CAPA never has more than 10 minutes apart", () => {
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

test("a user of vCenter has 550 sessions, of which each cluster takes three", () => {
  const sessions = (clusters: number) => quota({provider: "vsphere", clusters}, "vsphere/sessions");
  expect(sessions(5)).toMatchObject({demand: 18, status: "ok"});
  expect(requests({provider: "vsphere", clusters: 200})).toEqual([
    "Spread the clusters across 2 service accounts (the limit is 550 vCenter sessions per service account) (cluster 183)"
  ]);
});

test("a quota buys no management cluster, and a provider without quotas has none", () => {
  const clusters = (provider: "aws" | "metal3") =>
    plan({provider, clusters: 400, platform: "cluster-api", basis: "demand"}, catalog).management.clusters;
  expect(clusters("aws")).toBe(clusters("metal3"));
  expect(quotasOf({provider: "nutanix", clusters: 300})).toEqual([]);
});

test("a quota is enough for every cluster before the one at which it ends, and not for that one", () => {
  fc.assert(
    fc.property(
      fc.constantFrom("aws", "azure", "gcp", "openstack"),
      fc.integer({min: 2, max: 2_000}),
      (provider, count) => {
        const planned = plan({provider, clusters: count, machines: 10 * count}, catalog);
        for (const {id, endsAt} of planned.quotas) {
          const at = (clusters: number) => quotasAt(planned, clusters).find((one) => one.id === id)?.status;
          if (endsAt > 50_000) continue;
          expect([id, at(endsAt)]).toEqual([id, "over"]);
          if (endsAt > 1) expect([id, at(endsAt - 1)]).not.toEqual([id, "over"]);
        }
      }
    ),
    {numRuns: 10}
  );
});

/** The quotas of the fleet grown or shrunk to a number of clusters, with the management clusters of its plan. */
function quotasAt(planned: Plan, clusters: number) {
  const scenario = scaleScenario(planned.scenario, clusters);
  const regions = distributeFleetAcrossRegions(scenario.regions, scenario);
  return evaluateAsNumbers(
    () => quotasFor({scenario, regions, managers: sumManagementPlaneByRegion(planned)}, catalog).quotas
  );
}

test("a fleet is not told to ask before a cluster that it has long since", () => {
  const {notices} = plan({clusters: 180, provider: "aws"}, catalog);
  const {message} = notices.find(({code}) => code === "quotas") ?? {};
  expect(message).toMatch(
    /^Default quotas are too low for this fleet\. Ask AWS for an increase to [\d,]+ vCPU, 543 Elastic IPs, 182 VPCs, /
  ); // three for each cluster, and for the one that manages them
  expect(message).not.toContain("No action needed until");
});

const said = (input: ScenarioInput, code = "quotas") =>
  plan(input, catalog).notices.find((notice) => notice.code === code)?.message;
const three = {provider: "azure", clusters: 3, machines: 18, platform: "cluster-api"} as const;

// MicrosoftDocs/azure-docs issue 64126: a new subscription allows 20 vCPU, and the first cluster asks for 36.
// openshift/release issues 18219, 33366 and 33708: clusters of 44 vCPU fill the 350 of a region before there are ten.
test("the vCPU of an Azure subscription stop the first cluster, and with 350 the eighth", () => {
  const elsewhere = {provider: "azure", priceBook: "onprem"} as const; // neither had a management cluster there
  const first = {...elsewhere, clusters: 1, machines: 6};
  expect(quota(first, "azure/vcpu")).toMatchObject({demand: 36, capacity: 20, status: "over", endsAt: 1});
  expect(said(first)).toMatch(
    /^Default quotas are too low for this fleet\. Ask Azure for an increase to 36 vCPU, unless you have already done so\./
  );
  const sizes = {machineSizes: {controlPlaneVcpu: 8, workerVcpu: 5}, quota: {"azure/vcpu": 350}};
  const ten = {...elsewhere, clusters: 10, machines: 70, ...sizes};
  expect(quota(ten, "azure/vcpu")).toMatchObject({demand: 440, capacity: 350, status: "over", endsAt: 8});
  expect(said(ten)).toContain("440 vCPU (currently 350)");
});

test.each([
  ["azure/vcpu", "vcpu", 9 * 4 + 9 * 8],
  ["aws/vcpu", "vcpu", 9 * 4 + 9 * 8],
  ["gcp/vcpu", "vcpu", 9 * 4 + 9 * 8],
  ["gcp/all-vcpu", "vcpu", 9 * 4 + 9 * 8],
  ["openstack/cores", "vcpu", 9 * 4 + 9 * 8],
  ["openstack/ram", "memoryGiB", 9 * 16 + 9 * 32]
] as const)("%s counts the machines of the clusters and the whole bill", (id, of, ofClusters) => {
  const planned = plan({...three, provider: id.split("/")[0] as "aws", centraliseMetrics: true}, catalog);
  const demand = ofClusters + planned.totals[of].plan;
  expect(planned.quotas.find((one) => one.id === id)?.demand).toBe(demand);
  expect(explain(planned, catalog, `quotas.${id}.demand`).value).toBe(demand);
});

test("a quota without a number is unchecked until it is entered, also in one region of two", () => {
  const regions = ["eu", "us"].map((name) => ({name, share: 0.5}));
  const family = (input: ScenarioInput) =>
    buildQuotaTableRows(plan({...three, ...input}, catalog), catalog).flatMap(({id, region, status}) =>
      id === "azure/family-vcpu" ? `${region} ${status}` : []
    );
  expect(family({})).toEqual(["region-1 unchecked"]);
  expect(family({quota: {"azure/family-vcpu": 1_000}})).toEqual(["region-1 ok"]);
  expect(family({regions, quota: {"azure/family-vcpu@eu": 1_000}})).toEqual(["eu ok", "us unchecked"]);
  expect(family({regions, quota: {"azure/family-vcpu": 1_000, "azure/family-vcpu@us": 2}})).toEqual(["us over"]);
  expect(said({...three, quota: {"azure/vcpu": 350}})).toMatch(
    /^Some provider quotas are unknown\. Check that your subscription allows 128 vCPU for your VM family/
  );
  expect(said({...three, quota: {"azure/vcpu": 350, "azure/family-vcpu": 350}})).toBeUndefined();
});

test("a fleet that runs beyond a default has had it raised, but not beyond what was entered", () => {
  const status = (quota = {}) =>
    buildQuotaTableRows(plan({...three, ownNodes: {workloadClusters: 3}, quota}, catalog), catalog)[0]?.status;
  expect([status(), status({"azure/vcpu": 100})]).toEqual(["raised", "over"]);
});

// CAPG makes a network and a router for a cluster that names a network which is not there; a project has 5, with the default one
test("what each cluster takes can be entered: a network of its own, or a VPC that all share", () => {
  const gcp = {provider: "gcp", clusters: 10} as const;
  expect(quota(gcp, "gcp/networks")).toMatchObject({demand: 1, status: "ok", endsAt: 50_001});
  expect(quota({...gcp, quotaEach: {"gcp/networks": 1}}, "gcp/networks")).toMatchObject({demand: 12, endsAt: 4});
  expect(quota({provider: "aws", quotaEach: {"aws/vpcs": 0}}, "aws/vpcs")?.status).toBe("ok");
});

test.each([
  ["azure/cpu", 'azure/vcpu, azure/family-vcpu, .* got "azure/cpu"'],
  ["azure/vcpu@mars", 'one of your regions \\(region-1\\) .* got "azure/vcpu@mars"'],
  ["aws/vcpu", "^$"] // it waits for the day that the provider is AWS again
])("an entered quota %s is not used", (name, words) => {
  expect(said({...three, quota: {[name]: 500}}, "quota-unknown") ?? "").toMatch(new RegExp(words));
  expect(quota({...three, quota: {[name]: 500}}, "azure/vcpu")?.capacity).toBe(20);
});

// Each cluster takes 36 vCPU, and their management cluster is elsewhere: 350 are enough for nine
test("a quota that was entered ends the room, and is asked for when the fleet grows beyond it", () => {
  const fleet = {...three, priceBook: "onprem", to: 15, by: "2028-01-01", start: "2027-01-01"} as const;
  const entered = {"azure/vcpu": 350, "azure/family-vcpu": 5_000, "azure/public-ips": 500};
  const ahead = forecastGrowth({...fleet, quota: entered}, catalog, "2026-12-01");
  const {enough, rows} = forecastHeadroom(ahead);
  expect([enough, rows[0]]).toMatchObject([9, {id: "azure/vcpu", used: 108, capacity: 350, clusters: 9}]);
  const tenth = ahead.months.find(({fleet}) => fleet.clusters >= 10)?.fleet.date;
  expect(scheduleActions(ahead, catalog).filter(({kind}) => kind === "quota")).toMatchObject([
    {neededBy: tenth, why: expect.stringContaining("Ask Azure for an increase to 540 vCPU (currently 350).")}
  ]);
  expect(computeCurrentHeadroom(plan(fleet, catalog).scenario, catalog).enough).toBeGreaterThan(9);
});
