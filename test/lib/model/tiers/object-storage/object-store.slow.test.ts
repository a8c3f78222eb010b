// Checks the hard drives, the object store and the replica that a metrics bucket gets.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {listNetworkRows} from "../../../../../src/lib/analyses/bom/network.js";
import {offerBucketReplica} from "../../../../../src/lib/analyses/designs/offers/bucket-replica.js";
import {approvePlan} from "../../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../../src/lib/analyses/growth/forecast.js";
import {listPurchases} from "../../../../../src/lib/analyses/growth/orders/purchases.js";
import {getOrder} from "../../../../../src/lib/analyses/growth/orders/schedule.js";
import type {Approval} from "../../../../../src/lib/inputs/scenario/approval.js";
import type {Scenario, ScenarioInput} from "../../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../../src/lib/inputs/scenario/file.js";
import {driveSetCountFormula} from "../../../../../src/lib/model/cost/drive-sets.js";
import type {Plan} from "../../../../../src/lib/model/plan/plan.js";
import {listRegionsWithOnlyCopy} from "../../../../../src/lib/model/tiers/object-storage/bucket-replica.js";
import {listNotices} from "../../../../../src/lib/notices/plan-notices.js";
import {generateConfigFiles} from "../../../../../src/operations/config/files.js";
import {getCatalog, planScenario} from "../../../../sizing-properties/fleets.js";
import {pricedContextFor} from "../../../../support/priced-context.js";

const TODAY = "2026-12-30";
const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), TODAY);
const approve = (input: ScenarioInput): ScenarioInput =>
  validateScenario(JSON.parse(JSON.stringify({...input, ...approvePlan(forecast(input))})));
const listLines = ({bill}: Plan, wanted: string) => bill.filter(({role}) => role === wanted);
const listCodes = (input: ScenarioInput) => listNotices(planScenario(input)).map(({code}) => code);

const bank: ScenarioInput = {
  clusters: 420,
  machines: 7_500,
  growthPercent: 25,
  regions: [
    {name: "London", share: 0.6},
    {name: "Dublin", share: 0.4}
  ],
  survive: "region",
  etcdNodes: "own",
  centraliseMetrics: true,
  seriesEstimate: "openshift",
  objectRetentionDays: 396,
  hosts: "new",
  sizedFor: "first-order"
};

// A drive costs $9,012 / 12 = $751, and holds 12 TB / 2 copies × 70% = 4.2 TB.
describe("hard drives", () => {
  test.each([
    // servers, sets per server, TB, TB per set, sets
    [4, 6, 1, 8.4, 3],
    [4, 6, 16.8, 8.4, 3],
    [4, 6, 17, 8.4, 4],
    // The server that is down takes two sets with it.
    [4, 6, 26, 8.4, 6],
    [4, 6, 999, 8.4, 24],
    [2, 6, 1, 8.4, 2],
    [4, 1, 999, 50.4, 4]
  ])("on %i servers with up to %i sets hold %d TB in sets of %d TB: %i", (hosts, perServer, tb, setTB, sets) => {
    expect(driveSetCountFormula.apply(hosts, perServer, 2, 1, 1_000 * tb, 1_000 * setTB)).toBe(sets);
  });

  test("are six for 10.3 TB", () => {
    const {plan, catalog} = forecast(bank);
    expect(listPurchases(plan, catalog).find(({kind}) => kind === "drives")).toMatchObject({
      quantity: 3,
      unitPrice: 2 * 751,
      disk: {rawTB: 6 * 12, usableTB: expect.closeTo(4 * 4.2)}
    });
  });

  test.each([50, 100, 150])("come in one size of set that holds the horizon's data at %i%% growth", (growthPercent) => {
    const {periods} = forecast({...bank, survive: "none", growthPercent});
    const servers = periods.flatMap(({plan}) => plan.cost?.hosts[0] ?? []);
    const storedTB = periods.at(-1)?.plan.totals.objectTB.plan ?? 0;
    const expected = [2, 3, 4, 6].find((drives) => 3 * drives * 4.2 >= storedTB) ?? 12;
    expect(new Set(servers.map(({drivesPerSet}) => drivesPerSet))).toEqual(new Set([expected]));
  });

  test("are the set that the user specified", () => {
    expect(planScenario({...bank, prices: {"onprem/drives-tb": 96}}).cost?.hosts[0]?.drivesPerSet).toBe(12);
  });

  test("keep their approved size, and fill empty bays if the data outgrows them", () => {
    const approved = approve(bank);
    expect(getOrder(forecast(approved), 0)).toEqual([]);

    const order = getOrder(forecast({...approved, tieredRetention: false}), 0);
    const drives = order.find(({kind}) => kind === "drives");
    expect(drives?.total).toBeGreaterThan(5);
    expect(drives?.upfront).toBeCloseTo((drives?.quantity ?? 0) * 2 * 751);
  });

  test("cost the price of their set if they are first ordered after an approval", () => {
    const approved = approve({...bank, centraliseMetrics: false});
    const drives = getOrder(forecast({...approved, centraliseMetrics: true}), 0).find(({kind}) => kind === "drives");
    expect(drives).toMatchObject({quantity: 3, upfront: 3 * 2 * 751});
  });
});

describe("an object store", () => {
  const sumStore = (input: ScenarioInput) => {
    const lines = listLines(planScenario({...bank, ...input}), "object-store");
    return [sum(lines, ({total}) => total.vcpu.plan), sum(lines, ({total}) => total.memoryGiB.plan)];
  };

  test.each<[ScenarioInput, number, number]>([
    [{}, 3 * 10 + 2 * 2, 3 * 32 + 2 * 4],
    [{residency: ["Dublin"], replicateMetrics: true}, 2 * 34, 2 * 104],
    [{provider: "vsphere", vmSizes: ["any"]}, 4 * 8, 4 * 20],
    [{provider: "vsphere"}, 4 * 8, 4 * 32],
    [{hosts: "existing"}, 0, 0],
    [{centraliseMetrics: false}, 0, 0],
    [{prices: {"onprem/object-usd-per-tb-month": 10}}, 0, 0]
  ])("with %j reserves %i vCPU and %i GiB", (input, vcpu, memoryGiB) => {
    expect(sumStore(input)).toEqual([vcpu, memoryGiB]);
  });

  test("runs on the servers", () => {
    const [london] = planScenario(bank).design.hosted;
    expect(
      sum(london?.vms ?? [], ({id, count, memoryGiB}) => (id.startsWith("object-store") ? count * memoryGiB : 0))
    ).toBe(104);
  });

  test("is not added to an approval from before 0.8.0, which keeps its twelve drives per set", () => {
    const input = approve(bank);
    const {design, ...rest} = input.approved as Approval;
    const globalTier = design.globalTier.filter(({role}) => role !== "object-store");
    const hosts = design.hosts.map(({drivesPerSet: _, ...others}) => others);
    const older = {...input, approved: {...rest, design: {...design, globalTier, hosts}}};
    const {plan} = forecast(older);
    const replicated = forecast({...older, replicateMetrics: true}).plan;

    expect(listLines(plan, "object-store")).toEqual([]);
    expect(listLines(replicated, "object-store").map(({region}) => region)).toEqual(["Dublin", "Dublin"]);
    expect(plan.cost?.hosts[0]?.drivesPerSet).toBe(12);
  });
});

describe("a bucket replica", () => {
  const replicated = {...bank, replicateMetrics: true};

  test("has the bucket's size in the second region, with a standby store gateway and compactor", () => {
    const [without, {plan}] = [forecast(bank).plan, forecast(replicated)];
    const objectTB = {plan: without.totals.objectTB.plan};
    expect(listLines(plan, "object-storage")).toMatchObject([{objectTB}]);
    expect(listLines(plan, "bucket-replica")).toMatchObject([{region: "Dublin", objectTB}]);
    for (const role of ["thanos-store", "thanos-compactor"])
      expect(listLines(plan, role).map(({region}) => region)).toEqual(["global", "Dublin"]);
  });

  test.each<[ScenarioInput, string[], string[]]>([
    [{}, ["London"], ["metrics-history"]],
    [{replicateMetrics: true}, [], []],
    [{replicateMetrics: true, centraliseMetrics: false}, [], []],
    [{replicateMetrics: true, residency: ["Dublin"]}, ["Dublin"], ["metrics-history"]],
    [{replicateMetrics: true, residency: ["London"]}, ["London"], ["metrics-replica"]],
    [{replicateMetrics: true, survive: "none", layout: "single"}, ["London"], ["metrics-replica"]]
  ])("with %j leaves the only copy in %j", (input, regions, codes) => {
    expect(listRegionsWithOnlyCopy(planScenario({...bank, ...input}))).toEqual(regions);
    expect(listCodes({...bank, ...input}).filter((code) => /^metrics-(history|replica)/.test(code))).toEqual(codes);
  });

  test("is sent 6.6 bytes per sample, at $0.02 per GiB between AWS regions", () => {
    const regions = ["us-east-1", "us-west-2"].map((name) => ({name, share: 0.5}));
    const input: ScenarioInput = {...replicated, provider: "aws", hosts: "existing", regions};
    const planned = planScenario(input);
    const gib = (((2 * planned.demand.fleet.series.likely) / 30) * 730 * 3_600 * 6.6) / 2 ** 30;

    const line = planned.cost?.lines.find(({id}) => id.startsWith("region2/replica"));
    expect(line?.region).toBe("us-east-1");
    expect(line?.month.plan).toBeCloseTo(0.02 * gib, 1);
    expect(listNetworkRows(planned, getCatalog(input)).some(({traffic}) => /bucket replication/i.test(traffic))).toBe(
      true
    );
  });

  const inRegions = (provider: Scenario["provider"], ...names: string[]): ScenarioInput => ({
    ...replicated,
    provider,
    regions: names.map((name) => ({name, share: 0.5}))
  });
  const betweenClouds: ScenarioInput = {
    ...inRegions("aws", "us-east-1", "us-central1"),
    regionProviders: ["us-central1:gcp"]
  };

  test.each<[string, ScenarioInput, RegExp]>([
    ["AWS", inRegions("aws", "us-east-1", "us-west-2"), /delete marker/],
    ["Azure", inRegions("azure", "eastus", "westus2"), /change feed/],
    ["Google Cloud", inRegions("gcp", "Iowa", "Oregon"), /deleteObjectsUniqueInSink/],
    ["Oracle Cloud", inRegions("oci", "Ashburn", "Phoenix"), /replication policy/],
    ["Hetzner", inRegions("hetzner", "Falkenstein", "Helsinki"), /Hetzner has no/],
    ["Ceph", {...replicated, provider: "vsphere"}, /multisite/],
    ["Nutanix Objects", replicated, /Nutanix Objects/],
    ["existing hosts", {...replicated, hosts: "existing"}, /same object store/],
    ["two clouds", betweenClouds, /same object store/]
  ])("has a method that also deletes on %s", (_, input, method) => {
    const notices = listNotices(planScenario(input)).filter(({code}) => code === "replica-method");
    expect(notices.map(({message}) => message)).toEqual([expect.stringMatching(method)]);
  });

  test("pays $0.045 per GiB for NAT only if it is pulled from another cloud", () => {
    const findNat = (input: ScenarioInput) =>
      planScenario(input).cost?.lines.find(({id}) => id === "region2/nat-replica");
    expect(findNat(betweenClouds)).toMatchObject({region: "us-central1", unitPrice: {plan: 0.045}});
    expect(findNat(inRegions("aws", "us-east-1", "us-west-2"))).toBeUndefined();
  });

  test("is offered at the price that applying it adds", () => {
    const offer = offerBucketReplica(bank, getCatalog(bank), TODAY);
    const added = (forecast({...bank, ...offer?.changes}).money?.tco ?? 0) - (forecast(bank).money?.tco ?? 0);
    expect(added).toBeGreaterThan(0);
    expect(offer?.addedUsd).toBeCloseTo(added, -1);
  });

  test.each<ScenarioInput>([
    {survive: "none"},
    {replicateMetrics: true},
    {residency: ["London"]},
    {centraliseMetrics: false}
  ])("is not offered with %j", (input) =>
    expect(offerBucketReplica({...bank, ...input}, getCatalog(bank), TODAY)).toBeUndefined()
  );

  test("gets a README step, and no management cluster uploads to it", () => {
    const [without, files] = [bank, replicated].map((input) =>
      generateConfigFiles(pricedContextFor({...input, platform: "cluster-api"}))
    );
    const mentionsReplica = (some = without) =>
      some?.find(({path}) => path === "README.md")?.text.includes("test that deletions reach the replica");
    expect([mentionsReplica(without), mentionsReplica(files)]).toEqual([false, true]);
    expect(files?.map(({path}) => path)).toEqual(without?.map(({path}) => path));
  });
});
