import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {loadPriceBook} from "../../../../src/lib/inputs/catalog/price-tables.js";
import type {Scenario, ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";

const onprem = {...catalog, prices: await loadPriceBook("onprem", readDataFile)};
const planServers = (input: ScenarioInput) => plan({provider: "metal3", clusters: 50, ...input}, onprem);
const getModel = ({cost}: Plan) => cost?.hosts[0]?.server;
const findNotice = (planned: Plan) => listNotices(planned).find(({code}) => code === "server-settings");

describe("the server model chosen for a plan", () => {
  test.each<ScenarioInput>([
    {clusters: 60, machines: 900},
    {clusters: 700, clustersPercent: 60},
    {clusters: 300, centraliseMetrics: true}
  ])("is within 5% of the lowest TCO of all sizes, even as the fleet grows: %j", (input) => {
    const getTco = (serverSize: Scenario["serverSize"]) =>
      Number(forecastGrowth({provider: "metal3", ...input, serverSize}, onprem, "2026-12-21").money?.tco);
    const sizes = ["16-cores", "32-cores", "64-cores", "96-cores", "128-cores"] as const;
    expect(getTco("auto")).toBeLessThan(1.05 * Math.min(...sizes.map(getTco)));
  });

  test("is not the smallest model if that model is overpriced", () => {
    expect(getModel(planServers({}))).toBe("16-cores");
    expect(getModel(planServers({prices: {"onprem/16-cores/server-usd": 60_000}}))).toBe("32-cores");
  });

  test("has the size that the user selected", () => {
    const planned = planServers({serverSize: "32-cores"});
    expect(planned.cost?.upfront.plan).toBe(4 * 10_400); // Three etcd members on separate servers, and a spare.
    expect(findNotice(planned)).toBeUndefined();
  });

  test.each([
    ["32-cores", true],
    ["128-cores", false]
  ] as const)(
    "is reported as outgrown only if future nodes do not fit (size: %s, outgrown: %s)",
    (serverSize, isOutgrown) => {
      const input = {provider: "metal3", platform: "acm", clusters: 50, to: 600, horizon: 6, serverSize} as const;
      expect(forecastGrowth(input, onprem, "2026-12-21").money?.serversOutgrownOn !== undefined).toBe(isOutgrown);
    }
  );

  test("is larger than requested, with a warning, if a node does not fit the requested size", () => {
    const planned = planServers({serverSize: "16-cores", platform: "acm", clusters: 400});
    expect(planned.cost?.unpriced).toEqual([]);
    expect(findNotice(planned)).toMatchObject({level: "warning", field: "serverSize"});
  });
});

describe("bare-metal nodes", () => {
  test("need three servers and a spare for a management cluster without worker nodes", () => {
    const planned = planServers({bareMetal: true, managementTopology: "compact", clusters: 15});
    expect(planned.cost?.upfront.plan).toBe(4 * 8_000);
    expect(buildBom(planned).lines).toMatchObject([{item: "Bare-metal node", quantity: 3}]);
    expect(planned.cost?.notIncluded.map(({id}) => id)).not.toContain("hypervisor");
  });

  test.each(["low", "plan", "high"] as const)("each get their own server in the %s estimate", (bound) => {
    const {bill, cost} = planServers({bareMetal: true, clusters: 1_800});
    expect(cost?.hosts[0]?.hosts[bound]).toBe(sum(bill, ({nodes}) => nodes[bound]) + 1);
  });

  test("need only one more server for all Thanos pods of a small fleet", () => {
    const {bill, cost} = planServers({bareMetal: true, centraliseMetrics: true, clusters: 15});
    expect(cost?.hosts[0]?.hosts.plan).toBe(sum(bill, ({nodes}) => nodes.plan) + 1 + 1);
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
