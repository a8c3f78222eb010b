// Recomputes plan costs from the BOM and the price tables, with code that shares nothing with the cost model. An
// independent implementation is unlikely to make the same mistakes.

import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../src/lib/inputs/scenario/scenario.js";
import {createBomLineHardware} from "../src/lib/model/base/bill.js";
import {computeCost} from "../src/lib/model/cost/cost.js";
import {type Plan, plan} from "../src/lib/model/plan/plan.js";
import {
  computeHostLowerBounds,
  countSpares,
  drivesFor,
  driveWatts,
  type HostLowerBound,
  hostWatts
} from "./recompute/hosts.js";
import {costBreakdownCents, recompute, summarizeCost, summarizeRecomputed} from "./recompute/recompute.js";
import {bounds, hostInput, priceIds} from "./recompute/tables.js";
import {getCatalog} from "./sizing-properties/fleets.js";
import {logUniform} from "./support/distributions.js";
import {catalog, priceBook} from "./support/library.js";
import {scenario} from "./support/scenarios.js";
import {tries} from "./support/tries.js";

/** Returns equally sized regions in the given price regions. */
const places = (...priceRegions: string[]) => ({
  regions: priceRegions.map((priceRegion, index) => ({
    name: `r${index + 1}`,
    share: 1 / priceRegions.length,
    ...(priceRegion && {priceRegion})
  }))
});

const twice = (names: string[]) => [...names, ...names].slice(0, 10);
const priceRegions = {
  aws: ["us-east-1", "us-west-2", "eu-west-1", "eu-central-1", "ap-southeast-1", "ap-northeast-1"],
  gcp: ["us-central1", "us-east4", "europe-west3", "europe-west4", "asia-southeast1", "asia-northeast1"],
  azure: ["eastus2", "westus2", "northeurope", "westeurope", "southeastasia", "japaneast"]
};

const clouds: Record<string, ScenarioInput> = {
  "one cluster in AWS": {priceBook: "aws", clusters: 1},
  "one cluster in Google Cloud": {priceBook: "gcp", clusters: 1},
  "one cluster in Azure": {priceBook: "azure", clusters: 1},
  "60 clusters in AWS": {priceBook: "aws"},
  "60 clusters in Google Cloud": {priceBook: "gcp"},
  "60 clusters in Azure, another region": {priceBook: "azure", ...places("germanywestcentral")},
  "300 clusters in AWS for a year": {priceBook: "aws", clusters: 300, commitment: "1yr"},
  "300 clusters in Google Cloud for three years": {priceBook: "gcp", clusters: 300, commitment: "3yr"},
  "300 clusters in Azure for three years": {priceBook: "azure", clusters: 300, commitment: "3yr"},
  "classes of edge clusters": {
    priceBook: "aws",
    classes: [
      {name: "edge", clusters: 1_200, controlPlaneMachines: 1, workers: 0, machineDeployments: 0},
      {name: "core", clusters: 30, controlPlaneMachines: 3, workers: 120, machineDeployments: 4}
    ],
    ...places("us-east-1", "ap-southeast-1")
  },
  "1,500 clusters on two continents in AWS": {
    priceBook: "aws",
    clusters: 1_500,
    ...places("ap-southeast-1", "eu-west-1")
  },
  "1,500 clusters on three continents in Google Cloud": {
    priceBook: "gcp",
    clusters: 1_500,
    ...places("europe-west1", "us-central1", "asia-northeast1")
  },
  "1,500 clusters in three regions of Azure": {
    priceBook: "azure",
    clusters: 1_500,
    commitment: "1yr",
    ...places("eastus2", "westus2", "japaneast")
  },
  "regions that are managed from another": {
    provider: "aws",
    clusters: 1_500,
    layout: "regional",
    managementClusters: 2,
    ...places("us-east-1", "ap-northeast-1", "us-east-1", "eu-west-1")
  },
  "15,000 clusters in ten regions of AWS": {priceBook: "aws", clusters: 15_000, ...places(...twice(priceRegions.aws))},
  "15,000 clusters in ten regions of Google Cloud": {
    priceBook: "gcp",
    clusters: 15_000,
    commitment: "1yr",
    ...places(...twice(priceRegions.gcp))
  },
  "15,000 clusters in ten regions of Azure": {
    priceBook: "azure",
    clusters: 15_000,
    ...places(...twice(priceRegions.azure))
  },
  "50,000 clusters, hierarchical": {
    priceBook: "aws",
    clusters: 50_000,
    layout: "hierarchical",
    ...places(...priceRegions.aws)
  },
  "Arm in AWS": {priceBook: "aws", clusters: 1_500, architecture: "arm", commitment: "1yr", ...places("", "")},
  "Arm in Google Cloud, which sells none here": {priceBook: "gcp", architecture: "arm"},
  "whichever is cheaper in AWS": {
    priceBook: "aws",
    clusters: 1_500,
    architecture: "any",
    commitment: "3yr",
    ...places("eu-central-1", "us-east-1")
  },
  "whichever is cheaper in Azure": {priceBook: "azure", clusters: 600, architecture: "any"},
  "managed control planes in AWS": {
    priceBook: "aws",
    clusters: 1_500,
    managedControlPlane: true,
    ...places("us-east-1", "eu-west-1")
  },
  "old and larger ones": {priceBook: "aws", managedControlPlane: true, extendedSupport: true, controlPlaneTier: "xl"},
  "a managed control plane in Google Cloud": {priceBook: "gcp", managedControlPlane: true},
  "managed control planes in Azure, hierarchical": {
    priceBook: "azure",
    clusters: 3_000,
    layout: "hierarchical",
    managedControlPlane: true,
    ...places("eastus2", "westeurope")
  },
  "changed prices": {
    priceBook: "aws",
    clusters: 1_500,
    prices: {
      "aws/us-east-1/m6i.4xlarge/on-demand": 0.1,
      "aws/us-east-1/gp3/capacity": 0.123456,
      "aws/us-east-1/gp3/iops": 0.05,
      "aws/us-east-1/object/capacity/51200": 0.5,
      "aws/us-east-1/transfer/zone": 0.033,
      "traffic/kb-per-write": 5.5,
      "aws/all/control-plane/standard": 0.3
    },
    ...places("us-east-1", "eu-west-1")
  },
  "costs of one's own": {priceBook: "gcp", clusters: 300, ownCosts: {staff: 12_000.505, licences: 0, logs: 99.99}},
  "sized by the demand": {priceBook: "aws", clusters: 1_500, basis: "demand", ...places("us-east-1", "eu-west-1")},
  "sized by the guide": {priceBook: "azure", clusters: 1_500, basis: "guide", ...places("eastus2", "westeurope")},
  "the upper end of small": {priceBook: "aws", clusters: 20, machines: 400},
  "the lower end of medium": {priceBook: "gcp", clusters: 21, machines: 420},
  "the upper end of large": {priceBook: "azure", clusters: 500},
  "the lower end of XL": {priceBook: "aws", clusters: 501},
  "the lower end of extreme": {priceBook: "gcp", clusters: 2_001},
  "hosted control planes": {priceBook: "gcp", clusters: 700, controlPlaneMachines: 0, hostedControlPlanes: "kamaji"},
  "a fleet on AWS that is managed from Azure": {
    provider: "aws",
    priceBook: "azure",
    clusters: 600,
    centraliseMetrics: true,
    layout: "single",
    ...places("", "")
  },
  "metrics in the middle": {
    priceBook: "aws",
    clusters: 600,
    centraliseMetrics: true,
    ...places("us-east-1", "us-east-1")
  }
};

const hosts: Record<string, ScenarioInput> = {
  "one cluster": {clusters: 1},
  "60 clusters": {},
  "300 clusters": {clusters: 300},
  "classes of edge clusters": {
    classes: [
      {name: "edge", clusters: 900, controlPlaneMachines: 1, workers: 0, machineDeployments: 0},
      {name: "core", clusters: 30, controlPlaneMachines: 3, workers: 120, machineDeployments: 4}
    ]
  },
  "1,500 clusters in two regions": {clusters: 1_500, ...places("", "")},
  "1,500 clusters in three regions": {clusters: 1_500, ...places("", "", "")},
  "15,000 clusters in ten regions": {clusters: 15_000, ...places(...twice(["", "", "", "", ""]))},
  "3,000 clusters, hierarchical": {clusters: 3_000, layout: "hierarchical", ...places("", "")},
  "sized by the demand": {clusters: 1_500, basis: "demand"},
  "sized by the guide": {clusters: 1_500, basis: "guide"},
  "the end of large": {clusters: 500},
  "three machines for everything": {clusters: 30, provider: "vsphere"},
  "a fleet on Google Cloud that is managed on premises": {
    provider: "gcp",
    priceBook: "onprem",
    clusters: 600,
    centraliseMetrics: true,
    layout: "single",
    ...places("", "")
  },
  "little object storage": {clusters: 20, centraliseMetrics: true},
  "much object storage": {clusters: 1_800, centraliseMetrics: true, ...places("", "")},
  "object storage that is bought elsewhere": {
    clusters: 300,
    centraliseMetrics: true,
    prices: {"onprem/object-usd-per-tb-month": 3.6}
  },
  "costs of one's own": {clusters: 300, ownCosts: {staff: 12_000.505, "prism-central": 0.01}},
  "changed hosts": {
    clusters: 1_500,
    prices: {
      "onprem/server-usd": 61_234.56,
      "onprem/amortisation-months": 37,
      "onprem/support-rate": 0.0725,
      "onprem/pue": 1.37,
      "onprem/usd-per-kwh": 0.2113,
      "onprem/usd-per-kw-month": 151.17,
      "onprem/utilisation": 0.33,
      "onprem/memory-gib": 1_024,
      "onprem/overcommit": 3,
      "onprem/reserve-hosts": 2,
      "onprem/fill-limit": 0.8,
      "onprem/object-usd-per-tb-month": 4.567
    }
  },
  "hosts that some machines are too large for": {
    clusters: 3_000,
    layout: "hierarchical",
    prices: {"onprem/cores": 32, "onprem/memory-gib": 128}
  },
  "half cents": {
    clusters: 1,
    prices: {"onprem/server-usd": 19_999.99, "onprem/amortisation-months": 12, "onprem/reserve-hosts": 3}
  },
  "small hosts with slow disks": {
    clusters: 300,
    prices: {"onprem/cores": 48, "onprem/memory-gib": 256, "onprem/disk-tb": 4, "onprem/disk-iops": 12_000}
  }
};

type Costed = Plan & {readonly cost: NonNullable<Plan["cost"]>};

function withCost(found: Plan): Costed {
  if (!found.cost) throw new Error("the plan has no cost");
  return {...found, cost: found.cost};
}

const planned = (input: ScenarioInput) => withCost(plan(input, getCatalog(input)));

/** Asserts that every total matches to the cent at the low, plan and high estimates. */
function expectSameCost(found: Costed) {
  const recomputed = summarizeRecomputed(recompute(found));
  expect(summarizeCost(found.cost)).toEqual(recomputed);
  const {byKind, byRegion, year} = costBreakdownCents(found.cost);
  expect({byKind, byRegion}).toEqual({byKind: recomputed.byKind, byRegion: recomputed.byRegion});
  expect(year).toEqual(recomputed.month.map((cents) => 12 * cents));
}

/** Asserts that the plan has at least as many hosts as any packing needs, and reports the right constraints. */
function expectEnoughHosts(found: Costed) {
  for (const {region, hosts, drives, reserve, needs, watts, wattsWithPue} of found.cost.hosts) {
    if (drives.plan > 0) expect(drives).toEqual(drivesFor(found, region, hosts));
    const floors = computeHostLowerBounds(found, region);
    expect({region, ...needs}).toEqual({region, ...floors.plan.needs});
    expect(reserve).toBe(countSpares(found));
    for (const bound of bounds) {
      expect(hosts[bound] - reserve).toBeGreaterThanOrEqual(minHostCount(floors[bound]));
    }
    const all = (Number(hostWatts(found)) * hosts.plan + Number(driveWatts(found)) * drives.plan) / 1e24;
    expect(watts).toBeCloseTo(all, 6);
    expect(wattsWithPue).toBeCloseTo(all * hostInput("pue", found.scenario), 6);
  }
}

const minHostCount = ({needs}: HostLowerBound) => Math.max(...Object.values(needs));

/** Asserts that the plan uses the minimum host count whenever first-fit packing reaches that minimum. */
function expectNoExtraHosts(found: Costed) {
  for (const {region, hosts, reserve} of found.cost.hosts) {
    const floors = computeHostLowerBounds(found, region);
    for (const bound of bounds) {
      const minHosts = minHostCount(floors[bound]);
      if (floors[bound].firstFit === minHosts) expect(hosts[bound] - reserve).toBe(minHosts);
    }
  }
}

describe("cloud cost matches an independent calculation", () => {
  test.each(Object.entries(clouds))("for the scenario: %s", (_, input) => {
    expectSameCost(planned(input));
  });
});

describe("new server cost matches an independent calculation", () => {
  test.each(Object.entries(hosts))("for the scenario: %s", (_, input) => {
    const found = planned({...input, hosts: "new"});
    expect(found.cost.hosts.length).toBeGreaterThan(0);
    expectSameCost(found);
    expectEnoughHosts(found);
    expectNoExtraHosts(found);
  });
});

describe("existing host cost matches an independent calculation", () => {
  test.each(Object.entries(hosts))("for the scenario: %s", (_, input) => {
    const found = planned({...input, hosts: "existing"});
    expect(found.cost.hosts).toEqual([]);
    expectSameCost(found);
  });
});

describe("on-premises pricing", () => {
  test("prices object storage on existing hosts like VM disk", async () => {
    const found = planned({clusters: 1_800, centraliseMetrics: true, hosts: "existing"});
    const [store] = found.bill.filter(({role}) => role === "object-storage");
    const [machine] = found.bill.filter(({id}) => id === "thanos-store");
    if (!store || !machine) throw new Error("the bill lacks a line");
    const pricing = {
      book: await priceBook("onprem"),
      scenario: found.scenario,
      catalog
    };
    const all = (value: number) => ({low: value, plan: value, high: value});
    const usd = (line: typeof store) =>
      evaluateAsNumbers(() => computeCost({...found, bill: [line]}, {...pricing})).month.plan;
    const withDisk = (gb: number) => ({
      ...machine,
      ...evaluateAsNumbers(() => createBomLineHardware(machine, {...machine, storageGB: all(gb)}, machine.nodes))
    });
    const ofDisks = usd(withDisk(72_100)) - usd(withDisk(100));
    expect(usd({...store, objectTB: all(72)})).toBeCloseTo(ofDisks / (machine.instances ?? 1), 1);
  });

  test("leaves a VM unpriced if it fits on no host", () => {
    const {cost} = planned({clusters: 3_000, basis: "guide", prices: {"onprem/memory-gib": 128}});
    expect(cost.unpriced.length).toBeGreaterThan(0);
  });
});

/** The ID of every cloud price, so that any of them can be overridden. */
const ids = {aws: priceIds("aws"), gcp: priceIds("gcp"), azure: priceIds("azure")};

/** Generates price overrides, including zero and absurdly high prices. */
const changes = (priceBook: keyof typeof ids) =>
  fc
    .array(fc.tuple(fc.constantFrom(...ids[priceBook]), fc.constantFrom(0, 0.0000125, 0.05, 0.333333, 7.005, 120)), {
      maxLength: 40
    })
    .map((pairs) => Object.fromEntries(pairs));

const inCloud = fc.constantFrom("aws" as const, "gcp" as const, "azure" as const).chain((priceBook) =>
  fc
    .tuple(
      scenario,
      fc.oneof(fc.constant({}), changes(priceBook)),
      fc.array(fc.constantFrom("", ...priceRegions[priceBook]), {minLength: 10, maxLength: 10})
    )
    .map(([input, prices, picks]): ScenarioInput => {
      // One cloud's region names mean nothing in the price book of another.
      const hasOneCloud = resolvePriceBookIds({...input, priceBook}).length === 1;
      const regions = (input.regions ?? []).map((region, index) => {
        const priceRegion = hasOneCloud && picks[index];
        return {...region, ...(priceRegion && {priceRegion})};
      });
      return {...input, priceBook, prices, regions};
    })
);

describe("an independent cost calculation", () => {
  test("matches the cloud cost of random fleets", async () => {
    await fc.assert(
      fc.property(inCloud, (input) => expectSameCost(planned(input))),
      {numRuns: tries(50, 6)}
    );
  });

  test("matches the cloud cost of environments in several small regions", () => {
    const regions = [1, 40, 1, 1, 1].map((part, index) => ({name: `r${index}`, share: part / 44}));
    const environments = [
      {name: "production", share: 0.333333},
      {name: "test", share: 0.333333},
      {name: "edge", share: 0.333333, sharesWith: "production"}
    ];
    const metrics = {centraliseMetrics: true, seriesPerCluster: 7_606, seriesChurn: 5.5};
    const fleet = {clusters: 110, machines: 550, machineDeployments: 4, edition: "none", rttMs: 0} as const;
    expectSameCost(planned({...fleet, ...metrics, regions, environments, priceBook: "aws"}));
  });

  /** Generates ordered low, plan and high values across orders of magnitude. */
  const range = (max: number) =>
    fc.array(fc.oneof(fc.integer({min: 1, max}), logUniform(max)), {minLength: 3, maxLength: 3}).map((values) => {
      const [low = 1, plan = 1, high = 1] = values.sort((a, b) => a - b);
      return {low, plan, high};
    });

  /** Generates BOM line requirements, including ones that sizing would never produce. */
  const lineRequirements = fc.record({
    role: fc.constantFrom("control-plane", "etcd", "platform", "central-observability", "regional-observability"),
    nodes: range(12),
    vcpu: range(120),
    memoryGiB: range(800),
    storageGB: fc.oneof(range(70_000), fc.constant({low: 0, plan: 0, high: 0})),
    iops: fc.oneof(fc.constant(null), fc.constantFrom(500, 3_000, 3_001, 5_000, 6_400, 20_000, 64_001, 120_000)),
    latencyMs: fc.constantFrom(null, 1, 2, 4, 10)
  } as const);

  test("matches the cloud cost of random BOMs", async () => {
    const costed = async (id: keyof typeof priceRegions) => {
      const [first = "", second = ""] = priceRegions[id];
      const found = planned({provider: id, clusters: 1_500, centraliseMetrics: true, ...places(first, second)});
      const [platform] = found.bill.filter(({role}) => role === "platform");
      const [store] = found.bill.filter(({role}) => role === "object-storage");
      if (!platform || !store) throw new Error("the bill lacks a line");
      return {book: await priceBook(id), found, platform, store};
    };
    const plans = {aws: await costed("aws"), gcp: await costed("gcp"), azure: await costed("azure")};
    const terms = fc.record({
      architecture: fc.constantFrom("x86" as const, "arm" as const, "any" as const),
      commitment: fc.constantFrom("on-demand" as const, "1yr" as const, "3yr" as const)
    });
    const cloud = fc.constantFrom("aws" as const, "gcp" as const, "azure" as const);
    await fc.assert(
      fc.property(
        cloud,
        terms,
        fc.array(lineRequirements, {maxLength: 8}),
        range(2_000),
        (id, terms, lines, objectTB) => {
          const {book, found, platform, store} = plans[id];
          const machines = lines.map((line, index) => ({
            ...platform,
            ...line,
            id: `line-${index}`,
            hostsEtcd: line.role === "etcd",
            // Lines are identified by their totals, so each line needs its own.
            total: {vcpu: line.vcpu, memoryGiB: line.memoryGiB, storageGB: line.storageGB}
          }));
          const changed = {
            ...found,
            bill: [...machines, {...store, objectTB}],
            scenario: {...found.scenario, ...terms}
          };
          const cost = evaluateAsNumbers(() => computeCost(changed, {book, scenario: changed.scenario, catalog}));
          expectSameCost({...changed, cost});
        }
      ),
      {numRuns: tries(100)}
    );
  });

  /** Generates realistic overrides of the host parameters. */
  const hostChanges = fc.record(
    {
      "onprem/server-usd": fc.constantFrom(0, 19_999.99, 123_456.78),
      "onprem/amortisation-months": fc.integer({min: 1, max: 84}),
      "onprem/cores": fc.integer({min: 16, max: 256}),
      "onprem/memory-gib": fc.integer({min: 96, max: 2_048}),
      "onprem/overcommit": fc.constantFrom(1, 2.5, 4),
      "onprem/reserve-hosts": fc.integer({min: 0, max: 3}),
      "onprem/utilisation": fc.constantFrom(0, 0.35, 1),
      "onprem/pue": fc.constantFrom(1, 1.375),
      "onprem/usd-per-kwh": fc.constantFrom(0, 0.2113)
    },
    {requiredKeys: []}
  );

  test("matches the on-premises cost of random fleets", async () => {
    await fc.assert(
      fc.property(scenario, fc.constantFrom("existing", "new"), hostChanges, (input, hosts, prices) => {
        const found = planned({...input, priceBook: "onprem", hosts, prices});
        expectSameCost(found);
        expectEnoughHosts(found);
      }),
      {numRuns: tries(50)}
    );
  });

  test("reproduces AWS's published pricing examples", async () => {
    const input: ScenarioInput = {priceBook: "aws", clusters: 1_500, basis: "guide"};
    const found = planned(input);
    // Every other instance type gets an absurd price, so the example's type is chosen.
    const others = priceIds("aws").filter((id) => /us-east-1.*on-demand$/.test(id) && !id.includes("/m6i.4xlarge/"));
    const scenario = {...found.scenario, prices: Object.fromEntries(others.map((id) => [id, 1_000]))};
    const all = (value: number) => ({low: value, plan: value, high: value});
    const etcd = {nodes: all(1), vcpu: all(16), memoryGiB: all(64), storageGB: all(536.870912), iops: 5_000};
    const bill = found.bill
      .filter(({id}) => id === "mc1-etcd" || id === "object-storage")
      .map((line) => (line.id === "mc1-etcd" ? {...line, ...etcd} : {...line, objectTB: all(60)}));
    const pricing = {book: await priceBook("aws"), scenario, catalog};
    const cost = evaluateAsNumbers(() => computeCost({...found, scenario, bill}, pricing));
    const month = (id: string) => cost.lines.filter((line) => line.id.startsWith(id)).map((line) => line.month.plan);
    expect(month("mc1-etcd/")).toEqual([560.64, 40, 10]);
    expect(month("object-storage/tier").reduce((sum, usd) => sum + usd, 0)).toBeCloseTo(1_280.55, 10);
    const recomputed = summarizeRecomputed(recompute({...found, scenario, bill}));
    expect(recomputed.byLine).toMatchObject({"mc1-etcd": [61_064, 61_064, 61_064]});
    expect(recomputed.byLine["object-storage"]).toEqual(summarizeCost(cost).byLine["object-storage"]);
  });
});
