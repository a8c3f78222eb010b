// Defines the work that the model benchmark measures. It imports only types, so it can run against any commit.

import type * as tables from "../../src/data/embedded-tables.js";
import type {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {plan} from "../../src/lib/model/plan/plan.js";
import type * as library from "../../src/library.js";

interface Model extends Pick<typeof tables, "books" | "catalog"> {
  readonly library: typeof library;
  readonly plan: typeof plan;
  readonly forecastGrowth: typeof forecastGrowth;
  readonly searchDesigns: (...args: Parameters<typeof forecastGrowth>) => unknown;
}

/** Asks for the CPU milliseconds of one call per fleet, or for the heap in MB after a number of plans. */
export type ModelRequest =
  | {readonly work: "totals" | "plan" | "forecast" | "approved" | "search" | "survive" | "risk"; readonly round: number}
  | {readonly work: "heap"; readonly plans: number};

type Fleet = ScenarioInput & {readonly clusters: number; readonly priceBook: "onprem" | "aws" | "azure"};

const TODAY = "2027-01-01";

const createRegions = (count: number) =>
  Array.from({length: count}, (_, index) => ({name: `region-${index + 1}`, share: 1 / count}));

const fleets: Readonly<Record<string, Fleet>> = {
  "60 clusters on Metal3": {clusters: 60, provider: "metal3", priceBook: "onprem"},
  "140 clusters on Nutanix": {clusters: 140, provider: "nutanix", priceBook: "onprem"},
  "300 clusters on AWS": {clusters: 300, provider: "aws", priceBook: "aws", centraliseMetrics: true},
  "900 clusters on Azure": {clusters: 900, provider: "azure", priceBook: "azure", regions: createRegions(2)},
  "1,800 clusters on Nutanix": {
    clusters: 1_800,
    provider: "nutanix",
    priceBook: "onprem",
    regions: createRegions(3),
    etcdNodes: "own",
    observabilityNodes: "own",
    fleetController: true,
    centraliseMetrics: true
  }
};

const bank: Fleet = {
  clusters: 420,
  priceBook: "onprem",
  regions: [
    {name: "London", share: 0.6},
    {name: "Dublin", share: 0.4}
  ],
  growthPercent: 25,
  hosts: "new",
  etcdNodes: "own",
  centraliseMetrics: true,
  objectRetentionDays: 396,
  survive: "region"
};

const XL_FLEET = "1,800 clusters on Nutanix";

/** Lists the fleets that a workload runs on. The search takes seconds, so it runs only on the XL fleet. */
export const listFleetNames = (work: ModelRequest["work"]): string[] =>
  work === "approved" ? ["Bank"] : work === "search" || work === "survive" ? [XL_FLEET] : Object.keys(fleets);

/** Returns the fleets of a round. Both the size and the machines per cluster change, so that rounds share no loads. */
function varyFleets(round: number, work: ModelRequest["work"]): Fleet[] {
  return listFleetNames(work).map((name) => {
    const fleet = fleets[name] ?? bank;
    const clusters = fleet.clusters + round;
    // The reference commit has another default, and both sides must calculate the same BOM.
    return {...fleet, sizedFor: "first-order", clusters, machines: clusters * (15 + ((7 * round) % 17))};
  });
}

/** Answers the parent process's requests until it disconnects. */
export function serveWorkloads(model: Model): void {
  const withPrices = (id: Fleet["priceBook"]) => ({...model.catalog, prices: model.books[id]});
  const catalogs = {onprem: withPrices("onprem"), aws: withPrices("aws"), azure: withPrices("azure")};
  const approve = (fleet: Fleet): Fleet => ({
    ...fleet,
    approved: model.library.plan(fleet, {today: TODAY}).approval ?? null
  });
  const forecast = (fleet: Fleet) =>
    model.forecastGrowth({...fleet, horizon: 36}, catalogs[fleet.priceBook], TODAY).money;
  const workloads = {
    totals: (fleet: Fleet) => model.library.plan(fleet).limits,
    plan: (fleet: Fleet) => JSON.stringify(model.library.plan(fleet)),
    forecast,
    approved: forecast,
    search: (fleet: Fleet) => model.searchDesigns({...fleet, horizon: 36}, catalogs[fleet.priceBook], TODAY),
    survive: (fleet: Fleet) =>
      model.searchDesigns({...fleet, horizon: 36, survive: "management-cluster"}, catalogs[fleet.priceBook], TODAY),
    risk: (fleet: Fleet) => model.library.risk(fleet, {draws: 500})
  };

  const measureHeapMB = (plans: number) => {
    for (let round = 0; round * Object.keys(fleets).length < plans; round++)
      for (const fleet of varyFleets(round, "heap"))
        if (!model.plan(fleet, catalogs[fleet.priceBook]).cost?.month.plan) throw new Error("a plan has no cost");
    globalThis.gc?.();
    return process.memoryUsage().heapUsed / 1e6;
  };

  process.on("message", (request: ModelRequest) => {
    if (request.work === "heap") process.send?.([measureHeapMB(request.plans)]);
    else
      process.send?.(
        varyFleets(request.round, request.work)
          .map((fleet) => (request.work === "approved" ? approve(fleet) : fleet))
          .map((fleet) => measureCpuMs(() => workloads[request.work](fleet)))
      );
  });
}

function measureCpuMs(work: () => unknown): number {
  const start = process.cpuUsage();
  work();
  const {user, system} = process.cpuUsage(start);
  return (user + system) / 1_000;
}
