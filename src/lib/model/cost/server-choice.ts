// Chooses the server that a plan buys: the one with the lowest TCO over the forecast.

import {greatest, groups, least, max, mean, sort, sum} from "d3-array";
import {formula} from "../../common/engine/formula.js";
import {
  branchOnNestedModelValues,
  evaluateAsNumbers,
  type ModelValue,
  type ModelValuesAsNumbers,
  toNumbersFromOneSample
} from "../../common/engine/value.js";
import {findChosenServerCount} from "../../inputs/scenario/server-spec.js";
import type {TraceableBomLine} from "../base/bill.js";
import {
  countHostsForLoad,
  findOversizedVmResource,
  type IdenticalVmGroup,
  sumVmResource
} from "../nodes/bin-packing.js";
import {computeServerLowerBound, countServers, type ServerPlacementRules} from "../nodes/server-packing.js";
import {
  convertBomLineToVmGroup,
  getHostCapacityAndOvercommit,
  getServerPlacementRules,
  type HostCapacityAndOvercommit,
  isObjectStorageBomLine,
  limitToHostSize,
  listBomLinesHostedInRegion,
  roundUpToVmSizes
} from "./host-packing.js";
import {listOwnedServers} from "./owned-servers.js";
import {cacheByRates} from "./price-cache.js";
import {
  type BomLineHardwareNeeds,
  getOnPremCostParameter,
  type PricingContext,
  pickBomLineHardwareNeeds,
  type RateContext
} from "./pricing.js";
import {getServerModelCostParameter, listAutomaticServerModels, listChosenServerModels} from "./server-models.js";
import {
  computeHardDriveMonthlyCost,
  computeHostCapacityAndWatts,
  computeServerMonthlyCost,
  getHardDrivePriceAndPower
} from "./servers.js";

/**
 * The formula for the number of servers that get hard drives for object storage: enough to hold the data and to keep
 * each replica on a separate server, plus spares.
 */
export const objectStorageServerCountFormula = formula(
  "min({hosts}, max(ceil({GB} / {hard drive GB per server}), ceil({replicas})) + ceil({spare hosts}))"
);

/** A server model, with or without hard drives for object storage. */
export interface SelectedServerModel {
  readonly size: string;
  readonly hasDrives: boolean;
}

/** The price of one piece of equipment and its amortized monthly cost, in USD. */
interface Costs {
  readonly usd: number;
  readonly monthlyUsd: number;
}

interface Offer extends Costs {
  readonly model: string;
  /** What the server offers to VMs if it has hard drives. */
  readonly setting: ModelValuesAsNumbers<HostCapacityAndOvercommit>;
}

/** What one region runs at each of several times in the forecast, starting with today. */
interface RegionLoad {
  readonly samples: readonly (readonly BomLineHardwareNeeds[])[];
  readonly chosenCount: number | undefined;
}

interface Terms {
  /** The depreciation period in months. */
  readonly lifetime: number;
  readonly drives: Costs & {readonly copies: number};
}

interface Problem extends Terms {
  readonly regions: readonly RegionLoad[];
  readonly rules: ServerPlacementRules;
  /** The months that the TCO covers. */
  readonly months: number;
}

/**
 * Chooses the server for a BOM, among those that match the user's choice. Servers that are already deployed are kept.
 * Hard drives are added once object storage would cost more on SSDs.
 */
export function chooseServerModel(machines: readonly TraceableBomLine[], pricing: PricingContext): SelectedServerModel {
  const {serverModel, packing} = pricing;
  if (packing) return {size: serverModel ?? "", hasDrives: packing.hasDrives};

  const today = groupByRegion(machines, pricing);
  const choose = (lines: LinesByRegion) => evaluateAsNumbers(() => chooseForForecast(lines, pricing));
  const size = serverModel ?? choose(toNumbersFromOneSample(today));
  if (!today.some((lines) => lines.some(isObjectStorageBomLine))) return {size, hasDrives: false};

  const rules = getServerPlacementRules(pricing);
  const values = {today, offer: describeOffer(size, pricing), terms: getTerms(pricing)};
  const hasDrives = branchOnNestedModelValues(
    values,
    ({today, offer, terms}) => findCheapest([[offer]], describeProblem([today], terms, rules, pricing)).hasDrives
  );
  return {size, hasDrives};
}

type LinesByRegion = readonly (readonly BomLineHardwareNeeds[])[];

function groupByRegion(machines: readonly TraceableBomLine[], pricing: PricingContext) {
  return pricing.scenario.regions.map(({name}, index) =>
    listBomLinesHostedInRegion(machines, name, index === 0, pricing).map(pickBomLineHardwareNeeds)
  );
}

function groupLaterBills(pricing: PricingContext): LinesByRegion[] {
  return (pricing.forecast?.().bills ?? []).map((bill) =>
    toNumbersFromOneSample(
      groupByRegion(
        bill.map((line) => roundUpToVmSizes(line, pricing)),
        pricing
      )
    )
  );
}

/** Estimates the TCO in USD of the servers for a BOM over the sampled forecast. Call it with the number evaluator. */
export function estimateServerTco(bill: readonly TraceableBomLine[], model: string, pricing: PricingContext): number {
  const today = toNumbersFromOneSample(
    groupByRegion(
      bill.map((line) => roundUpToVmSizes(line, pricing)),
      pricing
    )
  );
  const terms = toNumbersFromOneSample(getTerms(pricing));
  const problem = describeProblem(
    [today, ...groupLaterBills(pricing)],
    terms,
    getServerPlacementRules(pricing),
    pricing
  );
  return findCheapest(listOffers(pricing, [model]), problem).tco;
}

function chooseForForecast(today: LinesByRegion, pricing: PricingContext): string {
  const listFitting = (shapes: readonly Shape[], samples: readonly LinesByRegion[]) =>
    shapes.filter(([offer]) => samples.flat(2).every((line) => holdsVm(offer, line)));

  const chosen = listChosenServerModels(pricing);
  const [owned] = listOwnedServers(pricing.scenario).map(({model = ""}) => model);
  if (
    owned !== undefined &&
    chosen?.includes(owned) !== false &&
    listFitting(listOffers(pricing, [owned]), [today]).length
  )
    return owned;

  const isOutgrown =
    chosen && pricing.outgrowsChosenServers && !listFitting(listOffers(pricing, chosen), [today]).length;
  const models = chosen && !isOutgrown ? chosen : listAutomaticServerModels(pricing);
  if (models.length < 2) return models[0] ?? "";

  const later = groupLaterBills(pricing);
  const shapes = listOffers(pricing, models);
  const describe = (samples: readonly LinesByRegion[]) =>
    describeProblem(samples, toNumbersFromOneSample(getTerms(pricing)), getServerPlacementRules(pricing), pricing);
  for (const samples of [[today, ...later], [today]]) {
    const fitting = listFitting(shapes, samples);
    if (fitting.length) return findCheapest(fitting, describe(samples)).model;
  }

  // No server holds the largest VM, so the plan gets the largest server and reports the shortage.
  const largest = greatest(shapes, ([{setting}]) => setting.host.memoryGiB * setting.host.cores) as Shape;
  return findCheapest([largest], describe([today])).model;
}

const holdsVm = ({setting}: Offer, line: BomLineHardwareNeeds): boolean =>
  !findOversizedVmResource(convertBomLineToVmGroup(line, "plan", setting), setting.host);

/** Offers with the same cores and memory. They differ in their SSDs, which do not affect bin-packing. */
type Shape = readonly [Offer, ...Offer[]];

function describeOffer(model: string, rates: RateContext) {
  return {
    model,
    setting: getHostCapacityAndOvercommit(rates, computeHostCapacityAndWatts(rates, model, true)),
    usd: getServerModelCostParameter("server-usd", model, rates),
    monthlyUsd: computeServerMonthlyCost(rates, model)
  };
}

const listOffersCached = cacheByRates((rates, models: string): readonly Shape[] => {
  const offers = models.split(",").map((model): Offer => toNumbersFromOneSample(describeOffer(model, rates)));
  return groups(offers, ({setting: {host}}) => `${host.cores}x${host.memoryGiB}`).map(
    ([, same]) => same as [Offer, ...Offer[]]
  );
});

const listOffers = (rates: RateContext, models: readonly string[]) => listOffersCached(rates, models.join());

function getTerms(pricing: PricingContext) {
  return {
    lifetime: getOnPremCostParameter("amortisation-months", pricing),
    drives: {
      usd: getHardDrivePriceAndPower(pricing).price,
      monthlyUsd: computeHardDriveMonthlyCost(pricing),
      copies: getObjectStorageRedundancy(pricing).copies
    }
  };
}

/** A single sample has no forecast, so it is compared over the depreciation period. */
function describeProblem(
  samples: readonly LinesByRegion[],
  terms: Terms,
  rules: ServerPlacementRules,
  pricing: PricingContext
): Problem {
  const {regions, serverCount} = pricing.scenario;
  return {
    ...terms,
    regions: regions.map(({name}, index) => ({
      samples: samples.map((byRegion) => byRegion[index] ?? []),
      chosenCount: findChosenServerCount(serverCount, name)
    })),
    rules,
    months: (samples.length > 1 && pricing.forecast?.().months) || terms.lifetime
  };
}

/** What a region needs at one time, apart from spares. `hosts` covers everything but disk space. */
interface Need {
  readonly hosts: number;
  readonly diskGB: number;
  readonly objectGB: number;
}

interface Outcome {
  readonly model: string;
  readonly hasDrives: boolean;
  /** The number of servers that today's VMs need beyond the user's count. */
  readonly missing: number;
  readonly tco: number;
}

const compareOutcomes = (a: Outcome, b: Outcome): number => a.missing - b.missing || a.tco - b.tco;

function findCheapest(shapes: readonly Shape[], problem: Problem): Outcome {
  const {regions, rules} = problem;
  const assess = (shape: Shape, countHosts: (vms: readonly IdenticalVmGroup[]) => number): Outcome => {
    const [{setting}] = shape;
    const needs = regions.map(({samples}) =>
      samples.map((lines): Need => {
        const vms = lines.map((line) => limitToHostSize(convertBomLineToVmGroup(line, "plan", setting), setting.host));
        return {
          hosts: vms.length && countHosts(vms),
          diskGB: sumVmResource(vms, "diskGB"),
          objectGB: sumVmResource(vms, "drivesGB")
        };
      })
    );
    const driveOptions = needs.flat().some(({objectGB}) => objectGB) ? [false, true] : [false];
    const outcomes = shape.flatMap((offer) =>
      driveOptions.map((hasDrives) => computeTco(offer, hasDrives, needs, problem))
    );
    return least(outcomes, compareOutcomes) as Outcome;
  };
  const withoutDisks = ([{setting}]: Shape) => ({...setting.host, diskGB: Infinity, drivesGB: Infinity});

  // Packing is slow, so a shape is packed only if its lowest possible TCO could beat the best one so far.
  const candidates = shapes.map((shape) => {
    const bound = assess(shape, (vms) => {
      const {needs, reason} = computeServerLowerBound(vms, withoutDisks(shape), rules);
      return needs[reason];
    });
    return {shape, bound};
  });

  let best: Outcome | undefined;
  for (const {shape, bound} of sort(candidates, (a, b) => compareOutcomes(a.bound, b.bound))) {
    if (best && compareOutcomes(bound, best) >= 0) break;
    const outcome = assess(shape, (vms) => countServers(vms, withoutDisks(shape), rules).hosts);
    if (!best || compareOutcomes(outcome, best) < 0) best = outcome;
  }
  return best as Outcome;
}

/** Estimates the TCO of an offer: the most equipment that each region ever needs, plus the average running cost. */
function computeTco(offer: Offer, hasDrives: boolean, needs: readonly (readonly Need[])[], problem: Problem): Outcome {
  const {regions, rules, drives, months, lifetime} = problem;
  const {host} = offer.setting;
  const cost = (counts: readonly number[], {usd, monthlyUsd}: Costs) =>
    (max(counts) ?? 0) * usd * Math.ceil(months / lifetime) +
    (mean(counts) ?? 0) * (monthlyUsd - usd / lifetime) * months;

  let missing = 0;
  const tco = sum(needs, (samples, index) => {
    const required = samples.map(({hosts, diskGB, objectGB}) => {
      const forDisks = countHostsForLoad(diskGB + (hasDrives ? 0 : objectGB), host.diskGB);
      const forDrives = hasDrives ? countHostsForLoad(objectGB, host.drivesGB) : 0;
      return hosts || objectGB ? Math.max(hosts, forDisks, forDrives) + rules.spares : 0;
    });
    const {chosenCount} = regions[index] as RegionLoad;
    if (chosenCount) missing += Math.max(0, (required[0] ?? 0) - chosenCount);

    const servers = required.map((count) => count && Math.max(count, chosenCount ?? 0));
    const withDrives = samples.map(({objectGB}, sample) =>
      hasDrives && objectGB
        ? objectStorageServerCountFormula.apply(
            servers[sample] ?? 0,
            objectGB,
            host.drivesGB,
            drives.copies,
            rules.spares
          )
        : 0
    );
    return cost(servers, offer) + cost(withDrives, drives);
  });
  return {model: offer.model, hasDrives, missing, tco};
}

/**
 * Returns the settings for object storage on hard drives: the number of copies of each object, and the number of spare
 * servers.
 */
export function getObjectStorageRedundancy(
  pricing: PricingContext
): Readonly<Record<"copies" | "reserve", ModelValue>> {
  return {
    copies: getOnPremCostParameter("replication-factor", pricing),
    reserve: getOnPremCostParameter("reserve-hosts", pricing)
  };
}
