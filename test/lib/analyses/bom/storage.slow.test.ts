import {sum} from "d3";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {listEndpointRows} from "../../../../src/lib/analyses/bom/endpoints.js";
import {explainStoragePageValue} from "../../../../src/lib/analyses/bom/explain-io.js";
import {listNetworkRows} from "../../../../src/lib/analyses/bom/network.js";
import {listStorageRows} from "../../../../src/lib/analyses/bom/storage.js";
import {findCloudDiskPerformance} from "../../../../src/lib/analyses/bom/volume-limits.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {findCheapestInstance, getCloudRegionOfferings} from "../../../../src/lib/model/cost/instances.js";
import {findNumericPerformanceTarget} from "../../../../src/lib/model/demand/targets.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {priceBook} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";
import {catalogForScenario} from "./plans.js";

const regions = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));
const xl: ScenarioInput = {clusters: 1_800, machines: 45_000, regions, centraliseMetrics: true};
const SECONDS_PER_MONTH = 730 * 3_600;

function planStorage(input: ScenarioInput) {
  const catalog = catalogForScenario(input);
  const planned = plan(input, catalog);
  return {catalog, planned, rows: listStorageRows(planned, catalog)};
}

describe("the storage table", () => {
  test("has the BOM's capacity in every region, for any fleet", async () => {
    await fc.assert(
      fc.property(scenario, fc.constantFrom("onprem", "aws", "azure", "hetzner"), (fleet, book) => {
        const {planned, rows} = planStorage({...fleet, priceBook: book});
        const {lines} = buildBom(planned);

        for (const [index, {name}] of planned.scenario.regions.entries()) {
          const bom = lines.filter(({region}) => region === name || (region === "global" && index === 0));
          const local = rows.filter(({region}) => region === name);
          expect(sum(local, ({diskGiB}) => diskGiB)).toBe(sum(bom, ({quantity, diskGiB}) => quantity * diskGiB));
          expect(sum(local, ({objectTB}) => objectTB)).toBeCloseTo(
            sum(bom, ({objectTB}) => objectTB),
            0
          );
        }
      }),
      {numRuns: tries(200, 25)}
    );
  });

  test("states the object storage requests that the cloud bills", () => {
    const {planned, rows} = planStorage({...xl, provider: "aws"});
    const countBilled = (item: string) =>
      1_000 * sum(planned.cost?.lines ?? [], (line) => (line.item === item ? line.quantity.plan : 0));
    const bucket = rows.find(({storageClass}) => storageClass === "object");

    expect(bucket).toMatchObject({region: "us-west", readIops: null, writeIops: null, minIopsPerDisk: null});
    expect(bucket?.getsPerSecond).toBeCloseTo(countBilled("object/read") / SECONDS_PER_MONTH, 3);
    expect(bucket?.putsPerSecond).toBeCloseTo(countBilled("object/write") / SECONDS_PER_MONTH, 3);
    expect(buildBom(planned).lines.find(({objectTB}) => objectTB)?.iops).toBeUndefined();
  });

  test("separates etcd's expected load from its minimum", () => {
    const {planned, rows} = planStorage({clusters: 300, etcdNodes: "own", platform: "argo-cd"});
    const writes = planned.demand.managementClusters[0]?.peakWritesPerSecond.likely ?? 0;
    const etcd = rows.find(({storageClass}) => storageClass === "etcd");
    const members = planned.bill.find(({hostsEtcd}) => hostsEtcd)?.nodes.plan ?? 0;

    // A write takes 3.3 operations, and each of ten commits per second takes 7.
    expect(etcd?.writeIops).toBe(Math.ceil(members * (writes * 3.3 + 10 * 7)));
    expect(etcd).toMatchObject({disks: members, minIopsPerDisk: 1_200, maxLatencyMs: 10});
  });

  test("follows an override of the read ratio", () => {
    const {rows} = planStorage({clusters: 300, overrides: {"io/reads-prometheus": 2}});
    const general = rows.find(({storageClass}) => storageClass === "general");
    expect(general?.readMBps).toBe(2 * Number(general?.writeMBps));
  });
});

describe("storage and network explanations", () => {
  test.each<[string, ScenarioInput]>([
    ["XL on AWS", {...xl, provider: "aws"}],
    ["data residency", {...xl, residency: ["eu"]}],
    ["one compact cluster", {clusters: 5, managementTopology: "compact"}],
    ["the guide's sizing", {...xl, basis: "guide"}],
    ["hosted control planes", {clusters: 30, hostedControlPlanes: "hypershift"}]
  ])("give the number in every cell for %s", (_, input) => {
    const {planned, catalog, rows} = planStorage(input);
    const tables = {
      storage: rows,
      network: listNetworkRows(planned, catalog),
      endpoints: listEndpointRows(planned, catalog)
    };

    for (const [table, tableRows] of Object.entries(tables)) {
      expect(tableRows.length).toBeGreaterThan(0);
      for (const row of tableRows)
        for (const [key, value] of Object.entries(row).filter(([, cell]) => typeof cell === "number"))
          expect(
            explainStoragePageValue(withoutOrder(planned), catalog, `${table}.${row.id}.${key}`).value
          ).toBeCloseTo(value, 6);
    }
  });

  test("name the valid rows and figures after a mistake", () => {
    const {planned, catalog} = planStorage({clusters: 20});
    const explain = (path: string) => () => explainStoragePageValue(withoutOrder(planned), catalog, path);
    expect(explain("storage.eu.disks")).toThrow(/"eu" is not a row.*region1-etcd/);
    expect(explain("network.etcd.link")).toThrow(/is not a number.*peakMbps/);
  });
});

describe("cloud disks", () => {
  test.each(["aws", "azure"] as const)("stay within the volume's and the instance's limits on %s", (provider) => {
    const {planned, catalog} = planStorage({...xl, provider});
    const lines = planned.bill.filter(({iops, objectTB}) => iops && !objectTB);
    expect(lines.length).toBeGreaterThan(3);

    for (const {id, iops, writeMBps = 0} of lines) {
      const disk = findCloudDiskPerformance(planned, catalog, id);
      for (const limit of [disk?.volumeIops, disk?.instanceIops])
        expect(limit, id).toBeGreaterThanOrEqual(Number(iops));
      for (const limit of [disk?.volumeMBps, disk?.instanceMBps]) expect(limit, id).toBeGreaterThanOrEqual(writeMBps);
    }
  });

  test("need a larger instance if the smallest cannot sustain their throughput", async () => {
    const {planned} = planStorage({provider: "aws"});
    const market = getCloudRegionOfferings(await priceBook("aws"), "us-east-1", planned.scenario);
    const m6a = {...market, offers: market.offers.filter(({shape}) => shape.family === "m6a")};
    const need = {vcpu: 2, memoryGiB: 8, storageGB: 100, systemGB: 50, iops: 100, latencyMs: 20};
    const choose = (writeMBps: number) =>
      findCheapestInstance({...need, writeMBps, critical: false, hostsEtcd: false, divisible: false}, m6a).chosen;

    // AWS documents a baseline of 156.25 MB/s for m6a.xlarge and 312.5 MB/s for m6a.2xlarge.
    expect([choose(150)?.instance, choose(160)?.instance]).toEqual(["m6a.xlarge", "m6a.2xlarge"]);
  });
});

describe("etcd's disk targets", () => {
  test("require 100 sequential IOPS next to a 10 ms fsync", () => {
    const {targets} = planStorage({clusters: 10}).planned;
    expect(findNumericPerformanceTarget(targets, "fsync-p99")).toBe(10);
    expect(findNumericPerformanceTarget(targets, "sequential-iops")).toBe(100);
  });
});
