// Reprices the same fleet under alternatives: other price books and managed metrics.

import {sum} from "d3-array";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../../common/engine/value.js";
import {formatCount} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {type PriceBook, type PriceBookId, priceBookIds, priceBookLabels} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Region} from "../../inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {findNearestByCoordinates} from "../../model/base/price-regions.js";
import type {PlanCostBreakdown} from "../../model/cost/cost.js";
import {convertVcpuToCores, getCpuOvercommitRatios} from "../../model/cost/host-packing.js";
import {getLikelyCostParameter, type PricingContext} from "../../model/cost/pricing.js";
import type {ProvisionedHardware} from "../../model/cost/purchase-summary.js";
import {type Plan, plan} from "../../model/plan/plan.js";

/** The cost of a fleet under one price book, which is the price list of one cloud or of on-premises hardware. */
export interface CostUnderPriceBook extends Pick<PlanCostBreakdown, "month" | "upfront"> {
  readonly book: PriceBookId;
  /** The number of CPU hardware threads that the plan pays for. */
  readonly threads: number;
  /** The amortized USD per month for each thread, excluding licenses and other costs that the user entered. */
  readonly perThread: number;
  /** The servers that today's fleet requires, such as "4 new servers with 64 cores", or "" if the plan buys none. */
  readonly servers: string;
  /** The number of items that have no price, and so are missing from the totals. */
  readonly unpriced: number;
}

/** Prices the same fleet with every loaded price book, regardless of the book that the scenario selects. */
export function comparePriceBooks(
  input: ScenarioInput,
  catalogs: Readonly<Partial<Record<PriceBookId, Catalog>>>
): CostUnderPriceBook[] {
  const books = priceBookIds.flatMap((id) => catalogs[id]?.prices ?? []);
  return books.flatMap((book) => {
    const catalog = catalogs[book.id];
    const repricedInput = switchScenarioPriceBook(input, book, books);
    const {cost, provisioned, scenario} = (catalog && plan(repricedInput, catalog)) ?? {};
    if (!catalog || !cost || !provisioned || !scenario) return [];

    const threads = countHardwareThreads(provisioned, {book, scenario, catalog});
    const order = provisioned.orders.find(({id}) => id === "host");
    const userEnteredUsd = cost.byRole.find(({id}) => id === "own")?.month.plan ?? 0;
    return {
      book: book.id,
      month: cost.month,
      upfront: cost.upfront,
      threads,
      perThread: threads ? (cost.month.plan - userEnteredUsd) / threads : 0,
      servers: order ? `${formatCount(order.count.plan, "new servers")} with ${order.cores} cores` : "",
      unpriced: cost.unpriced.length
    };
  });
}

/**
 * Returns the scenario repriced with `book`, the price list of another cloud or of on-premises hardware. Each cloud
 * region in the scenario is mapped to the nearest region in that price list.
 */
export function switchScenarioPriceBook(
  input: ScenarioInput,
  book: PriceBook,
  books: readonly PriceBook[]
): ScenarioInput {
  const {regions} = input;
  return {
    ...input,
    ...(regions && {regions: mapRegionsToBook(book, regions, books)}),
    priceBook: book.id,
    ownBook: book.customName
  };
}

/**
 * Describes the monthly cost of workload cluster metrics, self-hosted and with the cloud's managed service. Returns
 * `undefined` if the scenario collects no such metrics or the cloud has no managed service.
 */
export function describeSelfHostedVsManagedMetricsCost(
  {scenario}: Pick<Plan, "scenario">,
  catalog: Catalog
): string | undefined {
  const hasManagedService = catalog.prices?.services.some(({item}) => item === "metrics/samples");
  if (!hasManagedService || !(scenario.centraliseMetrics || scenario.managedMetrics)) return undefined;

  const usd = (centraliseMetrics: boolean, managedMetrics: boolean) =>
    plan({...scenario, centraliseMetrics, managedMetrics}, catalog).cost?.month.plan ?? 0;
  const withoutMetrics = usd(false, false);
  const selfHosted = Math.round(usd(true, false) - withoutMetrics);
  const managed = Math.round(usd(false, true) - withoutMetrics);
  return formatMessage(catalog, "metrics-offer", {own: selfHosted, managed, book: priceBookLabels[scenario.priceBook]});
}

/**
 * Replaces each region's `priceRegion` from another cloud with the nearest region in `book`. It is left unchanged if no
 * price book knows it, or if `book` is on premises and so has no regions.
 */
function mapRegionsToBook(book: PriceBook, regions: readonly Region[], books: readonly PriceBook[]): readonly Region[] {
  return regions.map((region) => {
    const priceRegion = region.priceRegion && findPriceRegionInBook(book, region.priceRegion, books);
    return priceRegion ? {...region, priceRegion} : region;
  });
}

function findPriceRegionInBook(book: PriceBook, name: string, books: readonly PriceBook[]): string | undefined {
  if (book.regions.some(({region}) => region === name)) return name;
  const place = books.flatMap(({regions}) => regions).find(({region}) => region === name);
  return place && findNearestByCoordinates(place, book.regions)?.region;
}

/**
 * Counts the hardware threads that a plan pays for: in cloud instances, new servers or the used part of existing hosts.
 */
function countHardwareThreads(
  {orders, lines}: Pick<ProvisionedHardware, "orders" | "lines">,
  pricing: ModelValuesAsNumbers<PricingContext>
): number {
  const {book, scenario} = pricing;
  if (book.id !== "onprem") return sum(orders, ({count, cores}) => count.plan * cores);

  const threadsPerCore = evaluateAsNumbers(() => getLikelyCostParameter("onprem/threads-per-core", pricing));
  const overcommit = evaluateAsNumbers(() => getCpuOvercommitRatios(pricing));
  if (scenario.hosts === "new") return sum(orders, ({count, cores}) => count.plan * cores) * threadsPerCore;
  return sum(lines, (line) => line.count.plan * convertVcpuToCores(line, line.vcpu.plan, overcommit)) * threadsPerCore;
}
