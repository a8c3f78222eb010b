import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {loadPriceBook} from "../../../../src/lib/inputs/catalog/price-tables.js";
import type {Scenario, ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listIgnoredInputWarnings, listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {listBlockers} from "../../../../src/lib/notices/problems.js";
import {catalog} from "../../../support/library.js";

const onprem = {...catalog, prices: await loadPriceBook("onprem", readDataFile)};
const planServers = (input: ScenarioInput) => plan({provider: "metal3", clusters: 50, ...input}, onprem);
const getModel = ({cost}: Plan) => cost?.hosts[0]?.server;
const findNotice = (planned: Plan) => listNotices(planned).find(({code}) => code === "server-settings");

const forecast = (input: ScenarioInput) => forecastGrowth({provider: "metal3", ...input}, onprem, "2026-12-21");

describe("the automatic server", () => {
  test("is chosen for the forecast, so a growing fleet gets a larger one", () => {
    const getCores = (clustersPercent: number) => planServers({clusters: 700, clustersPercent}).cost?.hosts[0]?.cores;
    expect(getCores(100)).toBeGreaterThan(Number(getCores(0)));
  });

  test("gets larger SSDs instead of more servers for a load that is bound by disk", () => {
    const [small, large] = ["100GiB", "2000GiB"].map(
      (disk) => planServers({clustersPercent: 0, pools: [`control-plane=3:8x32:${disk}`]}).cost?.hosts[0]
    );
    // Three 2,148 GB disks, twice replicated and 70% full, need 18.4 TB on three servers.
    expect(large).toMatchObject({cores: small?.cores, diskTB: 7.68, hosts: {plan: 4}});
  });

  test("gets more RAM instead of more cores for a load that is bound by memory", () => {
    const {cost} = planServers({clustersPercent: 0, pools: ["control-plane=3:4x400"]});
    expect(cost?.hosts[0]).toMatchObject({cores: 16, memoryGiB: 512, hosts: {plan: 4}});
  });

  test("is a complete server from the price book if the user entered a quote for one", () => {
    expect(getModel(planServers({prices: {"onprem/16-cores/server-usd": 6_500}}))).toBe("16-cores");
    expect(getModel(planServers({prices: {"onprem/16-cores/server-usd": 60_000, "onprem/16-cores/cores": 16}}))).toBe(
      "32-cores"
    );
  });

  test("reserves a storage controller only on a hyperconverged platform", () => {
    const getSize = (provider: Scenario["provider"], prices = {}) =>
      planServers({provider, hosts: "new", server: ["32x256"], prices}).design.hosts[0];
    expect(getSize("nutanix")).toMatchObject({size: {cores: 32 - 6 - 2, memoryGiB: 256 - 32 - 8}});
    expect(getSize("vsphere")).toMatchObject({size: {cores: 32 - 2, memoryGiB: 256 - 8}});
    expect(getSize("proxmox", {"onprem/cvm-cores": 4})).toMatchObject({size: {cores: 32 - 4 - 2}});
  });
});

describe("the cost of servers", () => {
  test("matches an independent calculation from the parts", () => {
    const input = {clusters: 50, clustersPercent: 0, server: ["32x512:7.68TB"]};
    const usd = 4_000 + 32 * 85 + 512 * 35 + 7.68 * 750;
    const watts = 32 * 2 * (0.74 + 0.5 * (3.5 - 0.74)) + 512 * 0.392 + 7.68 * 1.2;
    const monthly = 4 * (watts / 1_000) * (730 * 1.54 * 0.146 + 184.06);

    const {money} = forecast(input);
    expect(money?.atStart).toBe(4 * usd); // Three etcd members on separate servers, and a spare.
    expect(money?.eachMonth).toBeCloseTo(monthly, 1);
    expect(money?.amortizedMonthly).toBeCloseTo(monthly + (4 * usd) / 60, 1);
    expect(Math.abs(Number(money?.tco) - (4 * usd + 36 * monthly))).toBeLessThan(1);
  });

  test.each([
    ["64x256:7.68TB", 14_700 + 256 * (35 - 16) + 7.68 * (750 - 150)],
    ["128x512:15.36TB", 33_300 + 512 * (35 - 16) + 15.36 * (750 - 150)]
  ])("from parts is within 1% of the quote for %s, repriced for RAM and SSD", (server, quoted) => {
    expect(Number(planServers({server: [server]}).cost?.upfront.plan) / 4 / quoted).toBeCloseTo(1, 2);
  });

  test("uses a quote, and cites the user for it", () => {
    const {cost} = planServers({server: ["R660=40x320:5TB@16000"]});
    expect(cost?.upfront.plan).toBe(4 * 16_000);
    expect(cost?.hosts[0]).toMatchObject({name: "R660", cores: 40, memoryGiB: 320, diskTB: 5});
    expect(cost?.lines.find(({kind}) => kind === "server")?.source).toBe("own");
  });
});

describe("chosen servers", () => {
  test("have the released size that the user selected", () => {
    const planned = planServers({serverSize: "32-cores"});
    expect(planned.cost?.upfront.plan).toBe(4 * 16_300);
    expect(findNotice(planned)).toBeUndefined();
  });

  test.each<ScenarioInput>([{serverSize: "16-cores"}, {server: ["16x128:3.84TB"]}])(
    "are marked, and not changed, if a node does not fit: %j",
    (choice) => {
      const planned = planServers({...choice, pools: ["control-plane=3:8x200"]});
      expect(planned.cost).toMatchObject({unpriced: [], hosts: [{cores: 16, memoryGiB: 128}]});
      expect(planned.evaluation.verdict).toBe("infeasible");
      expect(
        listBlockers(planned)
          .map(({reason}) => reason)
          .join()
      ).toMatch(/200 GiB.* 120 /);
    }
  );

  test("are marked, and not changed, if there are too few", () => {
    const planned = planServers({serverCount: ["2"], server: ["32x256:3.84TB@10000"]});
    expect(planned.cost).toMatchObject({upfront: {plan: 20_000}, hosts: [{hosts: {plan: 2}, required: 4}]});
    expect(planned.evaluation.verdict).toBe("infeasible");
  });

  test("are counted by region", () => {
    const regions = ["north", "south"].map((name) => ({name, share: 0.5}));
    const planned = planServers({regions, layout: "regional", serverCount: ["5", "south:7", "west:2"]});
    expect(planned.cost?.hosts.map(({hosts}) => hosts.plan)).toEqual([5, 7]);
    expect(listIgnoredInputWarnings(planned)).toMatchObject([{field: "serverCount"}]);
  });

  test("are the whole first order, and growth adds more later", () => {
    const {orders} = forecast({clusters: 700, clustersPercent: 100, serverCount: ["4"], server: ["24x192:3.84TB"]});
    const [first, ...later] = orders.filter(({kind}) => kind === "server");
    expect(first).toMatchObject({month: 0, quantity: 4});
    expect(later.length).toBeGreaterThan(0);
  });

  test.each([
    ["32-cores", true],
    ["128-cores", false]
  ] as const)("are reported as outgrown only if future nodes do not fit (%s: %s)", (serverSize, isOutgrown) => {
    const {money} = forecast({platform: "acm", clusters: 50, to: 600, horizon: 6, serverSize});
    expect(money?.serversOutgrownOn !== undefined).toBe(isOutgrown);
  });
});

describe("bare-metal nodes", () => {
  test("need three servers and a spare for a management cluster without worker nodes", () => {
    const planned = planServers({bareMetal: true, managementTopology: "compact", clusters: 15});
    expect(planned.cost?.upfront.plan).toBe(4 * (4_000 + 8 * 85 + 64 * 35 + 1.92 * 750));
    expect(buildBom(planned).lines).toMatchObject([{item: "Bare-metal node", quantity: 3}]);
    expect(planned.cost?.notIncluded.map(({id}) => id)).not.toContain("hypervisor");
  });

  test.each(["low", "plan", "high"] as const)("each get their own server in the %s estimate", (bound) => {
    const {bill, cost} = planServers({bareMetal: true, clusters: 1_800});
    expect(cost?.hosts[0]?.hosts[bound]).toBe(sum(bill, ({nodes}) => nodes[bound]) + 1);
  });

  test("share three more servers and the spare among Thanos and four Ceph pods", () => {
    const {bill, cost} = planServers({bareMetal: true, centraliseMetrics: true, clusters: 15, server: ["16x64"]});
    expect(cost?.hosts[0]?.hosts.plan).toBe(sum(bill, ({nodes}) => nodes.plan) + 3 + 1);
  });

  test("are ignored, with a notice, if the plan uses existing hosts", () => {
    const planned = planServers({bareMetal: true, hosts: "existing"});
    expect(planned.cost?.month).toEqual(planServers({hosts: "existing"}).cost?.month);
    expect(findNotice(planned)?.field).toBe("hosts");
  });
});

test("provisioned cloud disk sizes satisfy low <= planned <= high", async () => {
  const hetzner = {...catalog, prices: await loadPriceBook("hetzner", readDataFile)};
  const {provisioned} = plan({clusters: 1_461, machines: 8_766, provider: "hetzner", platform: "cluster-api"}, hetzner);
  const sizes = provisioned?.lines.flatMap(({disk}) => disk?.sizeGiB ?? []) ?? [];
  expect(sizes.length).toBeGreaterThan(0);
  expect(sizes.filter(({low, plan, high}) => low > plan || plan > high)).toEqual([]);
});

test.each(["8x128", "16x32", "512x32", "32x256:0.5TB"])(
  "a Nutanix server of %s holds no VM, so the plan is infeasible",
  (server) => {
    const {evaluation, cost} = planServers({provider: "nutanix", hosts: "new", server: [server]});
    expect(evaluation.verdict).toBe("infeasible");
    expect(cost?.upfront.plan).toBeGreaterThan(0);
  }
);

test("a Nutanix server loses 0.6 TB before replication", () => {
  const {design} = planServers({provider: "nutanix", hosts: "new", server: ["32x256:1.92TB"]});
  expect(design.hosts).toMatchObject([{size: {diskGB: expect.closeTo((1_320 / 2) * 0.7)}}]);
});
