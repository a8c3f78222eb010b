import {describe, expect, test} from "vitest";
import {listDiskRequirements} from "../../../../src/lib/analyses/bom/disk-targets.js";
import {findCloudDiskPerformance} from "../../../../src/lib/analyses/bom/volume-limits.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import {cloudProviders} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {findMachines} from "../../../../src/lib/model/cost/bom-costs.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, priceBook} from "../../../support/library.js";

const fleets: ScenarioInput[] = [
  {clusters: 10},
  {clusters: 300},
  {clusters: 1_000},
  {clusters: 1_000, basis: "guide"},
  {clusters: 3_000, centraliseMetrics: true},
  {clusters: 200, hostedControlPlanes: "k0smotron"}
];

describe.each(cloudProviders)("disks on %s", (provider) => {
  test.each(fleets)("meet their targets, and are billed as ordered: %j", async (input) => {
    const priced = withPriceBooks(catalog, [await priceBook(provider)]);
    const result = plan({provider, ...input}, priced);
    const disks = listDiskRequirements(result);
    expect(result.cost?.unpriced).toEqual([]);
    expect(disks.length).toBeGreaterThan(0);

    for (const {line, sizeGiB} of disks) {
      const disk = findCloudDiskPerformance(result, priced, line.id);
      expect(Math.min(disk?.volumeIops ?? 0, disk?.instanceIops ?? Infinity), line.id).toBeGreaterThanOrEqual(
        line.iops ?? 0
      );
      // The price books have no throughput for local NVMe.
      if (!disk?.volume) continue;

      const target = Math.max(line.recoveryMBps ?? 0, line.writeMBps ?? 0);
      if (line.hostsEtcd) expect(target).toBeGreaterThanOrEqual(10);
      expect(Math.min(disk.volumeMBps ?? 0, disk.instanceMBps ?? Infinity), line.id).toBeGreaterThanOrEqual(target);

      const billed = result.cost?.lines.find(({id}) => id === `${line.id}/capacity`)?.quantity.plan;
      if (disk.volume.minGiB < disk.volume.maxGiB)
        expect(billed, line.id).toBe(sizeGiB * (findMachines(result, line.id)?.count.plan ?? 0));
    }
  });
});

test("Oracle's etcd disk has 210 GiB, for 100 MB/s at 0.48 MB/s per GiB", async () => {
  const result = plan({provider: "oci", clusters: 1_000}, withPriceBooks(catalog, [await priceBook("oci")]));
  expect(listDiskRequirements(result).find(({line}) => line.hostsEtcd)?.sizeGiB).toBe(210);
});

test("hosted control plane workers have 50 IOPS for each of 600 etcd members, with one worker down", () => {
  const {bill} = plan({provider: "gcp", clusters: 200, hostedControlPlanes: "k0smotron"}, catalog);
  const workers = bill.find(({role}) => role === "hosted-control-planes");
  expect(workers?.iops).toBe(50 * Math.ceil(600 / ((workers?.nodes.plan ?? 0) - 1)));
  expect(workers?.iops).toBeGreaterThanOrEqual(1_500);
});
