import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {InstanceTypeRow, VolumeTypeRow} from "../../../../src/lib/inputs/catalog/price-schemas.js";
import {listPrices, listReferenceRegions} from "../../../../src/lib/inputs/catalog/regional-prices.js";
import {commitmentTerms} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {
  type CloudRegionOfferings,
  computeVolumeMonthlyCost,
  findCheapestInstance,
  getCloudRegionOfferings,
  type InstanceRequirements,
  type PricedInstanceWithDisks
} from "../../../../src/lib/model/cost/instances.js";
import {catalog} from "../../../support/library.js";
import {aws, azure, clouds, gcp} from "../../../support/price-books.js";
import {tries} from "../../../support/tries.js";

const smallNode: InstanceRequirements = {
  vcpu: 4,
  memoryGiB: 16,
  storageGB: 0,
  systemGB: 40,
  iops: null,
  latencyMs: null,
  critical: false,
  hostsEtcd: false,
  divisible: false
};
const market = (book: PriceBook, region: string, input: ScenarioInput = {}) =>
  getCloudRegionOfferings(book, region, completeScenario({...input, priceBook: book.id}, catalog));
const fitNeed = (need: Partial<InstanceRequirements>, offers: CloudRegionOfferings) =>
  findCheapestInstance({...smallNode, ...need}, offers);
const chosen = (need: Partial<InstanceRequirements>, offers: CloudRegionOfferings): PricedInstanceWithDisks => {
  const found = fitNeed(need, offers).chosen;
  if (!found) throw new Error("nothing fits");
  return found;
};
const reasons = (need: Partial<InstanceRequirements>, offers: CloudRegionOfferings) =>
  fitNeed(need, offers).rejected.map(({reason}) => reason);
const virginia = market(aws, "us-east-1");
/** Returns a copy of the price book that offers only the given instance types. */
const withInstances = (book: PriceBook, ...instances: string[]): PriceBook => ({
  ...book,
  builtIn: book,
  shapes: book.shapes.filter(({instance}) => instances.includes(instance))
});
const volumeIn = (offers: CloudRegionOfferings, name: string) => {
  const found = offers.volumes.find((volume) => volume.name === name);
  if (!found) throw new Error(`${name} has no price`);
  return found;
};

describe("cloud instance and volume selection", () => {
  test("picks the cheapest instance and disk, priced at 730 hours per month", () => {
    expect(chosen({vcpu: 16, memoryGiB: 64}, market(withInstances(aws, "m6i.4xlarge"), "us-east-1"))).toMatchObject({
      instance: "m6i.4xlarge",
      parts: 1,
      disk: {volume: "none", usdPerMonth: 0},
      system: {volume: "gp3", sizeGiB: 40}, // 40 GB
      usdPerMonth: 560.64 + 3.2
    });
    const etcd = chosen({vcpu: 16, memoryGiB: 64, storageGB: 500, iops: 5_000, latencyMs: 5, critical: true}, virginia);
    expect(etcd).toMatchObject({instance: "m6a.4xlarge", disk: {volume: "gp3", sizeGiB: 470, extraIops: 2_000}});
    expect(etcd.usdPerMonth).toBeCloseTo(0.6912 * 730 + 470 * 0.08 + 10, 9);
  });

  test("prices a volume by capacity plus tiered IOPS above the included amount", () => {
    const gp3 = volumeIn(virginia, "gp3");
    expect([0, 3_000, 5_000].map((iops) => computeVolumeMonthlyCost(gp3, 500, iops))).toEqual([40, 40, 50]);
    const io2 = 0.125 * 100 + 0.065 * 32_000 + 0.046 * 32_000 + 0.032 * 6_000;
    expect(computeVolumeMonthlyCost(volumeIn(virginia, "io2"), 100, 70_000)).toBeCloseTo(io2, 9);
  });

  test("enlarges a volume to reach the required IOPS", () => {
    const m6i = market(withInstances(aws, "m6i.4xlarge"), "us-east-1");
    expect(chosen({storageGB: 10, iops: 20_000}, m6i).disk).toMatchObject({volume: "gp3", sizeGiB: 40});
    expect(chosen({storageGB: 10, iops: 3_000}, m6i).disk).toMatchObject({volume: "gp3", sizeGiB: 10, extraIops: 0});
    const iowa = market(withInstances(gcp, "n2-standard-4"), "us-central1");
    expect(chosen({storageGB: 100, iops: 9_000}, iowa).disk).toMatchObject({volume: "pd-ssd", sizeGiB: 100});
    expect(chosen({storageGB: 100, iops: 20_000}, iowa).disk).toMatchObject({volume: "pd-ssd", sizeGiB: 470});
  });

  test("picks the smallest fixed-size disk that meets capacity and IOPS", () => {
    const fixed = {...azure, volumes: azure.volumes.filter(({iopsBy}) => iopsBy === "fixed")};
    const offers = market(fixed, "eastus2");
    expect(chosen({storageGB: 130}, offers).disk).toEqual({
      volume: "standard-ssd-e10",
      sizeGiB: 128,
      extraIops: 0,
      usdPerMonth: 9.6
    });
    expect(chosen({storageGB: 130, iops: 3_000}, offers).disk).toMatchObject({
      volume: "premium-ssd-p30",
      sizeGiB: 1_024
    });
  });

  test("never places etcd or control plane nodes on shared-core instances", () => {
    const iowa = market(withInstances(gcp, "e2-standard-4", "n2d-standard-4"), "us-central1");
    expect(chosen({}, iowa).instance).toBe("e2-standard-4");
    expect(chosen({critical: true}, iowa).instance).toBe("n2d-standard-4");
    expect(reasons({critical: true}, iowa)).toMatchInlineSnapshot(`
    [
      "e2-standard-4: shared-core instance",
    ]
  `);
  });

  test("stores data on a local disk that is large and fast enough", () => {
    const local = {...aws, volumes: aws.volumes.filter(({id}) => id === "aws/gp3")};
    expect(chosen({storageGB: 900, iops: 50_000}, market(local, "us-east-1")).disk.volume).toBe("local");
    expect(chosen({storageGB: 900, iops: 50_000}, market(local, "us-east-1")).instance).toBe("i4i.xlarge");
    const within = {disk: {volume: "local"}, system: {volume: "gp3", sizeGiB: 40}};
    expect(chosen({storageGB: 200}, market(withInstances(local, "m6id.xlarge"), "us-east-1"))).toMatchObject(within);
  });

  test("rejects an instance whose only disk is temporary", () => {
    const temporary = market(withInstances({...azure, volumes: []}, "Standard_D4ds_v5"), "eastus2");
    expect(fitNeed({storageGB: 100}, temporary)).toMatchInlineSnapshot(`
    {
      "chosen": null,
      "constraint": "disk",
      "params": {
        "architecture": "x86",
        "memoryGiB": 16,
        "place": "eastus2",
        "vcpu": 4,
        "volume": "no priced volume type",
      },
      "rejected": [
        {
          "instance": "Standard_D4ds_v5",
          "reason": "Standard_D4ds_v5: local disk is temporary",
        },
      ],
    }
  `);
  });

  test("skips instances whose volume IOPS limit is too low", () => {
    const offers = market(withInstances(aws, "m6i.xlarge", "m6i.2xlarge"), "us-east-1");
    expect(chosen({storageGB: 100, iops: 6_000}, offers).instance).toBe("m6i.xlarge");
    expect(chosen({storageGB: 100, iops: 6_001}, offers).instance).toBe("m6i.2xlarge");
    const unstated = market(withInstances(gcp, "n2-standard-4"), "us-central1");
    expect(chosen({storageGB: 100, iops: 60_000}, unstated).disk.volume).toBe("pd-ssd");
  });

  test("skips volume types whose known write latency exceeds the target", () => {
    expect(
      chosen({storageGB: 100, latencyMs: 4}, market({...aws, shapes: withoutLocal(aws)}, "us-east-1")).disk.volume
    ).toBe("gp3");
    expect(
      chosen({storageGB: 100, latencyMs: 3}, market({...aws, shapes: withoutLocal(aws)}, "us-east-1")).disk.volume
    ).toBe("io2");
    expect(
      fitNeed({storageGB: 100, latencyMs: 1}, market({...aws, shapes: withoutLocal(aws)}, "us-east-1"))
    ).toMatchObject({
      chosen: null
    });
    expect(chosen({storageGB: 100, latencyMs: 1}, market(gcp, "us-central1")).disk.volume).toBe("pd-balanced");
  });

  test("splits a service that is too large for any instance across the fewest equal instances", () => {
    const unit = {vcpu: 96, memoryGiB: 384, storageGB: 10_000, divisible: true};
    expect(chosen(unit, virginia)).toMatchObject({instance: "m6a.24xlarge", parts: 1});
    const frankfurt = market(withInstances(aws, "m6i.8xlarge"), "eu-central-1");
    const split = chosen(unit, frankfurt);
    expect(split).toMatchObject({instance: "m6i.8xlarge", parts: 3, disk: {sizeGiB: 3_110}});
    expect(split.usdPerMonth).toBeCloseTo(3 * (1.84 * 730 + 3_110 * 0.0952), 6);
    expect(fitNeed({...unit, divisible: false}, frankfurt)).toMatchObject({chosen: null});
  });

  test("applies the sustained use discount only to on-demand prices", () => {
    const n2 = withInstances(gcp, "n2-standard-4");
    expect(chosen({}, market(n2, "us-central1")).usdPerMonth).toBeCloseTo(0.194236 * (1 - 0.1998) * 730 + 4, 9);
    expect(chosen({}, market(n2, "us-central1", {commitment: "1yr"})).usdPerMonth).toBeCloseTo(0.122364 * 730 + 4, 9);
  });
});

const withoutLocal = ({shapes}: PriceBook) => shapes.filter(({localDisk}) => localDisk === "");

const needs: fc.Arbitrary<InstanceRequirements> = fc.record({
  vcpu: fc.integer({min: 1, max: 100}),
  memoryGiB: fc.integer({min: 1, max: 800}),
  storageGB: fc.oneof(fc.constant(0), fc.integer({min: 1, max: 12_000})),
  systemGB: fc.constant(40),
  iops: fc.option(fc.integer({min: 0, max: 120_000})),
  latencyMs: fc.option(fc.constantFrom(1, 2, 4, 5, 10)),
  critical: fc.boolean(),
  hostsEtcd: fc.boolean(),
  divisible: fc.constant(false)
});
const places = fc
  .constantFrom(...clouds)
  .chain((book) =>
    fc.tuple(fc.constant(book), fc.constantFrom(...listReferenceRegions(book).map(({region}) => region)))
  );
const terms = fc.record({
  commitment: fc.constantFrom(...commitmentTerms),
  architecture: fc.constantFrom("x86" as const, "arm" as const, "any" as const)
});

/** Finds the lowest monthly cost by brute force, trying every instance type with every disk that it supports. */
function findLowestCost(
  need: InstanceRequirements,
  book: PriceBook,
  region: string,
  {commitment, architecture}: ScenarioInput
): number {
  const rows = listPrices(
    book,
    book.regions.filter((row) => row.region === region)
  );
  const priceOf = (item: string, term: string | null) =>
    rows.filter((row) => [region, "all"].includes(row.region) && row.item === item && row.term === term);
  const compute = (shape: InstanceTypeRow) => {
    const eligibleTerms = commitmentTerms.slice(0, commitmentTerms.indexOf(commitment ?? "on-demand") + 1).reverse();
    const row = eligibleTerms.flatMap((term) => priceOf(shape.instance, term))[0];
    if (!row) return Number.POSITIVE_INFINITY;
    return row.usd * 730 * (row.term === "on-demand" ? 1 - shape.sustainedUse : 1);
  };
  const tiered = (item: string, quantity: number) =>
    priceOf(item, null).reduce(
      (sum, {usd, above, upTo}) =>
        sum + usd * Math.max(0, Math.min(quantity, upTo ?? Number.POSITIVE_INFINITY) - above),
      0
    );
  const disk = (volume: VolumeTypeRow, need: InstanceRequirements) => {
    const name = volume.id.replace(/^[a-z]+\//, "");
    const iops = need.iops ?? 0;
    const isKnownSlow = need.latencyMs !== null && volume.writeMsHigh !== null && volume.writeMsHigh > need.latencyMs;
    const slow = isKnownSlow || (need.latencyMs !== null && !volume.steady);
    if (slow || !volume.solidState || iops > volume.maxIops) return Number.POSITIVE_INFINITY;
    let size = Math.max(volume.minGiB, Math.ceil((need.storageGB * 1e9) / 2 ** 30));
    const enough = () => {
      if (iops <= volume.includedIops) return true;
      if (volume.iopsBy === "fixed") return false;
      if (volume.iopsBy === "size") return volume.includedIops + (volume.iopsPerGiB ?? 0) * size >= iops;
      return (volume.iopsPerGiB ?? Number.POSITIVE_INFINITY) * size >= iops;
    };
    while (!enough() && size <= volume.maxGiB) size++;
    if (size > volume.maxGiB || !enough()) return Number.POSITIVE_INFINITY;
    const fixed = priceOf(`${name}/disk`, null)[0];
    if (fixed) return fixed.usd;
    while (size % 10 && !Number.isInteger(Math.log2(size))) size++;
    if (!priceOf(`${name}/capacity`, null).length) return Number.POSITIVE_INFINITY;
    if (volume.iopsBy !== "provisioned" || iops <= volume.includedIops) return tiered(`${name}/capacity`, size);
    if (!priceOf(`${name}/iops`, null).length) return Number.POSITIVE_INFINITY;
    return tiered(`${name}/capacity`, size) + tiered(`${name}/iops`, iops);
  };
  const priceVolumes = (volumes: readonly VolumeTypeRow[], need: InstanceRequirements) =>
    new Map(volumes.map((volume) => [volume.id.replace(/^[a-z]+\//, ""), disk(volume, need)]));
  const bootable = book.volumes.filter(({boots}) => boots);
  const systems = priceVolumes(bootable, {...need, storageGB: need.systemGB, iops: null, latencyMs: null});
  const disks = priceVolumes(book.volumes, need);
  const cheapestOf = (names: readonly string[], cost: (name: string) => number | undefined) =>
    Math.min(...names.map((name) => cost(name) ?? Number.POSITIVE_INFINITY));
  return Math.min(
    ...book.shapes.map((shape) => {
      if (architecture !== "any" && shape.architecture !== architecture) return Number.POSITIVE_INFINITY;
      if (shape.vcpu < need.vcpu || shape.memoryGiB < need.memoryGiB) return Number.POSITIVE_INFINITY;
      if (need.critical && shape.sharedCores) return Number.POSITIVE_INFINITY;
      const local =
        shape.localDisk === "nvme" &&
        (shape.localDiskGB ?? 0) >= need.storageGB &&
        (need.iops === null || (shape.localIops !== null && shape.localIops >= need.iops));
      const carries = need.iops === null || shape.volumeIops === null || need.iops <= shape.volumeIops;
      const boot = cheapestOf(shape.volumes, (name) => systems.get(name));
      const lowestCost = cheapestOf(carries ? shape.volumes : [], (name) => {
        const diskCost = disks.get(name) ?? Number.POSITIVE_INFINITY;
        return systems.has(name) ? diskCost : diskCost + boot;
      });
      return compute(shape) + (need.storageGB === 0 ? boot : Math.min(lowestCost, local ? boot : lowestCost));
    })
  );
}

describe("cloud instance selection for any requirement", () => {
  test("matches the cheapest option found by brute force", async () => {
    await fc.assert(
      fc.property(needs, places, terms, (need, [book, region], options) => {
        const found =
          findCheapestInstance(need, market(book, region, options)).chosen?.usdPerMonth ?? Number.POSITIVE_INFINITY;
        const lowestCost = findLowestCost(need, book, region, options);
        if (lowestCost === Number.POSITIVE_INFINITY) expect(found).toBe(lowestCost);
        else expect(found).toBeCloseTo(lowestCost, 6);
      }),
      {numRuns: tries(300)}
    );
  });

  const enlargements: fc.Arbitrary<(need: InstanceRequirements) => InstanceRequirements> = fc.constantFrom<
    ((need: InstanceRequirements) => InstanceRequirements)[]
  >(
    (need) => ({...need, vcpu: need.vcpu + 3}),
    (need) => ({...need, memoryGiB: need.memoryGiB * 1.5}),
    (need) => ({...need, storageGB: need.storageGB + 700}),
    (need) => ({...need, iops: (need.iops ?? 0) + 4_000}),
    (need) => ({...need, latencyMs: need.latencyMs === null ? 10 : need.latencyMs / 2}),
    (need) => ({...need, critical: true})
  );

  test("never costs less for a larger requirement or a shorter commitment", async () => {
    const month = (need: InstanceRequirements, offers: CloudRegionOfferings) =>
      findCheapestInstance(need, offers).chosen?.usdPerMonth ?? Number.POSITIVE_INFINITY;
    await fc.assert(
      fc.property(needs, enlargements, places, terms, (need, larger, [book, region], options) => {
        const offers = market(book, region, options);
        expect(month(larger(need), offers)).toBeGreaterThanOrEqual(month(need, offers));
        const [onDemand, oneYear, threeYears] = commitmentTerms.map((commitment) =>
          month(need, market(book, region, {...options, commitment}))
        );
        expect(oneYear).toBeLessThanOrEqual(onDemand ?? 0);
        expect(threeYears).toBeLessThanOrEqual(oneYear ?? 0);
      }),
      {numRuns: tries(500)}
    );
  });
});
