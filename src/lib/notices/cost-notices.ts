// Builds the notices about a plan's prices, such as missing, estimated, overridden or substituted prices.

import {extent, group, max, sum} from "d3-array";
import {HOURS_PER_MONTH} from "../common/engine/common-formulas.js";
import {toNumberBranchingOnSamples} from "../common/engine/value.js";
import {formatMonthAndYear} from "../common/text/dates.js";
import {formatList, formatPercent} from "../common/text/format.js";
import type {MessageParams} from "../common/text/message-template.js";
import {listLoadedPriceBooks} from "../inputs/catalog/catalog-prices.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import {getProviderPriceBookId, type PriceBook, priceBookIds, priceBookLabels} from "../inputs/catalog/price-books.js";
import {findPrice, findPriceTiers} from "../inputs/catalog/regional-prices.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import type {Scenario} from "../inputs/scenario/fields.js";
import {scenarioFields} from "../inputs/scenario/fields.js";
import {getOptionLabel} from "../inputs/scenario/link.js";
import {GLOBAL_REGION} from "../inputs/scenario/parse.js";
import {managedControlPlanePriceTiers} from "../inputs/scenario/price-fields.js";
import {describeUnknownSite} from "../inputs/scenario/site-prices.js";
import type {Notice} from "../model/base/bill.js";
import {
  findPriceRegion,
  findPriceRegionMapping,
  hasPricesOnlyFor,
  mapToPriceRegion,
  mapToReferenceRegion
} from "../model/base/price-regions.js";
import {findBorrowedPrice} from "../model/cost/borrowed-prices.js";
import {chargebackRateIds, paysChargebackRates, usesExistingHosts} from "../model/cost/chargeback-rates.js";
import type {TraceablePlanCost} from "../model/cost/cost.js";
import type {InstanceTypesChosenForBomLine} from "../model/cost/instances.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../model/cost/licenses.js";
import {
  getEffectivePriceUsd,
  isOverridablePrice,
  type PlanForPricing,
  type TraceableCostLine
} from "../model/cost/pricing.js";
import {canPeerNetworks, getFlowKind} from "../model/cost/traffic.js";
import {createNotice} from "./notice.js";

interface PriceCheckInput {
  readonly plan: PlanForPricing;
  readonly cost: TraceablePlanCost;
  readonly book: PriceBook;
  readonly catalog: Catalog;
}

/** Returns the warnings and notes about a plan's prices, such as missing, estimated or overridden prices. */
export function buildPriceWarningsAndNotes(
  plan: PlanForPricing,
  cost: TraceablePlanCost,
  book: PriceBook,
  catalog: Catalog
): Notice[] {
  // A hybrid fleet's cloud settings are checked against its first cloud's book, and all others against its own.
  const cloudBook =
    listLoadedPriceBooks(catalog).find(({id}) => id !== "onprem" && cost.priceBooks?.includes(id)) ?? book;
  return Object.entries(checks).flatMap(
    ([code, check]) => check({plan, cost, book: cloudCheckCodes.includes(code) ? cloudBook : book, catalog}) || []
  );
}

const cloudCheckCodes = [
  "price-region-nearest",
  "price-region-overrides",
  "control-plane-fee",
  "control-plane-terms",
  "no-managed-control-plane"
];

/** The functions that check a plan's prices, keyed by the code of the warning or note that each one produces. */
const checks: Readonly<Record<string, (facts: PriceCheckInput) => Notice | Notice[] | false | undefined>> = {
  "no-price": checkUnpriced,
  "provider-prices": checkProviderMismatch,
  "price-region": checkDefaultedRegions,
  "price-region-nearest": checkSubstitutedRegions,
  "price-region-overrides": checkUnappliedPrices,
  "unlisted-instances": checkUnlistedInstances,
  "own-book-missing": ({plan, catalog}) => checkOwnBook(plan.scenario, catalog),
  "unknown-price": checkUnknownPrices,
  "unknown-price-region": ({plan: {scenario}, catalog}) => {
    const problem = describeUnknownSite(scenario);
    return problem !== undefined && createNotice(catalog, "unknown-price-region", {problem});
  },
  "chargeback-not-used": checkUnusedRates,
  "license-included": ({plan: {scenario}, book, catalog}) =>
    paysChargebackRates(scenario, book) &&
    Boolean(scenario.prices[HYPERVISOR_LICENSE_PRICE_ID]) &&
    createNotice(catalog, "license-included"),
  "prices-changed": checkOverriddenPrices,
  "ephemeral-etcd": createFitWarningCheck("ephemeral-etcd"),
  "shared-cores": createFitWarningCheck("shared-cores"),
  "instance-disk-limit": createFitWarningCheck("instance-disk-limit"),
  "mixed-dates": checkMixedDates,
  "estimated-prices": checkEstimatedPrices,
  "shorter-term": createFitWarningCheck("shorter-term", (lines, {commitment}) => ({lines: lines.length, commitment})),
  "latency-unknown": createFitWarningCheck("latency-unknown"),
  "control-plane-fee": checkHigherFees,
  "control-plane-terms": checkMissingFees,
  "remote-write-nat": checkNatProcessing,
  "no-managed-control-plane": ({plan: {scenario}, book, catalog}) =>
    scenario.managedControlPlane && book.id === "onprem" && createNotice(catalog, "no-managed-control-plane")
};

/** The codes of the warnings and notes about prices. Warnings about the choice of hardware are excluded. */
export const priceWarningAndNoteCodes = Object.keys(checks).filter(
  (code) => !["ephemeral-etcd", "shared-cores", "instance-disk-limit", "latency-unknown"].includes(code)
);

/** Reports the NAT gateway charges that sending Prometheus remote write traffic over a private network would avoid. */
function checkNatProcessing({plan, cost, catalog}: PriceCheckInput) {
  const usd = sum(cost.lines, (line) =>
    line.kind === "transfer" && getFlowKind(line) === "nat-write" ? toNumberBranchingOnSamples(line.month.plan) : 0
  );
  if (usd < 1) return undefined;

  const canPeer = canPeerNetworks(plan.demand.managementClusters, {scenario: plan.scenario, catalog});
  const isBilled =
    canPeer && cost.lines.some((line) => getFlowKind(line) === "nat-write" && line.priceId.startsWith("azure/"));
  return createNotice(catalog, "remote-write-nat", {usd: Math.round(usd), canPeer, isBilled});
}

function checkUnpriced({cost, catalog}: PriceCheckInput) {
  const [first, ...others] = cost.unpriced;
  if (!first) return undefined;
  const params = {reason: first.message, others: others.length};
  return createNotice(catalog, `no-price/${others.length ? "several" : "one"}`, params, {field: first.field});
}

const getFeeLines = ({lines}: TraceablePlanCost) => lines.filter(({kind}) => kind === "fee");

/** Reports how much more a managed control plane would cost with extended support or in a higher service tier. */
function checkHigherFees({plan: {scenario, demand}, cost, book, catalog}: PriceCheckInput) {
  const [fee] = getFeeLines(cost);
  if (!fee) return undefined;

  const place = findPriceRegion(fee.region, {book, scenario}) ?? "";
  const usd = (name: string) =>
    findPriceTiers(book, place, `control-plane/${name}`).map((row) =>
      Math.round(getEffectivePriceUsd(row, scenario) * HOURS_PER_MONTH)
    );
  const [standard = 0, ...larger] = managedControlPlanePriceTiers.flatMap(usd);
  const [extendedFee = standard] = scenario.extendedSupport ? [] : usd("extended");
  const [minFee, maxFee] = scenario.controlPlaneTier === "standard" ? extent(larger) : [];

  const writes = max(demand.managementClusters, (cluster) =>
    Math.ceil(toNumberBranchingOnSamples(cluster.peakWritesPerSecond.likely))
  );
  const extended = Math.max(0, extendedFee - standard);
  return (
    Boolean(extended || maxFee) &&
    createNotice(catalog, "control-plane-fee", {extended, least: minFee, most: maxFee, writes})
  );
}

/** Reports that the price book has no fee for the requested control plane service tier or for extended support. */
function checkMissingFees({plan: {scenario}, cost, book, catalog}: PriceCheckInput) {
  const fees = getFeeLines(cost);
  const lacks = (name: string) => fees.length > 0 && !fees.some(({item}) => item === `control-plane/${name}`);
  const {controlPlaneTier, extendedSupport} = scenario;
  const tier = controlPlaneTier !== "standard" && lacks(controlPlaneTier) && controlPlaneTier;
  const extended = extendedSupport && lacks("extended");
  return (
    Boolean(tier || extended) &&
    createNotice(catalog, "control-plane-terms", {book: priceBookLabels[book.id], tier, extended})
  );
}

/** Reports that the price book does not belong to the fleet's infrastructure provider. */
function checkProviderMismatch({plan: {scenario}, cost: {priceBook}, catalog}: PriceCheckInput) {
  const {provider} = scenario;
  if (getProviderMetadata(provider).machinesOn === "nothing" || getProviderPriceBookId(provider) === priceBook)
    return undefined;
  const params = {
    provider: getOptionLabel(scenarioFields.provider, provider),
    book: getOptionLabel(scenarioFields.priceBook, priceBook)
  };
  return createNotice(catalog, `provider-prices/${priceBook === "onprem" ? "onprem" : "cloud"}`, params);
}

function checkDefaultedRegions({cost: {places}, plan, catalog}: PriceCheckInput) {
  const unplaced = places.filter(({origin}) => origin === "default");
  const [first] = unplaced;
  if (!first) return undefined;
  const {priceRegion, place} = first;
  const regions = unplaced.map(({region}) => region);
  const unknown = plan.scenario.regions.flatMap(
    (region) => (regions.includes(region.name) && region.priceRegion) || []
  );
  const params = {regions, unknown: unique(unknown), priceRegion, place};
  return createNotice(catalog, "price-region", params, {
    level: places.length > 1 || unknown.length ? "warning" : "info"
  });
}

/** Reports regions that the price book lacks, and that therefore use the prices of the nearest region. */
function checkSubstitutedRegions({cost, plan, book, catalog}: PriceCheckInput) {
  const replaced = cost.places.filter(
    ({origin, cloudRegion}) => origin === "nearest" && !book.regions.some(({region}) => region === cloudRegion)
  );
  if (!replaced.length) return undefined;
  const requested = replaced.map(
    ({region}) => plan.scenario.regions.find(({name}) => name === region)?.priceRegion ?? region
  );
  const priceRegions = replaced.map(({priceRegion, place}) => `${priceRegion} (${place})`);
  const params = {book: book.customName || book.id, regions: unique(requested), priceRegions: unique(priceRegions)};
  const isKnown = requested.every((name) => book.places?.some(({region}) => region === name));
  return createNotice(catalog, "price-region-nearest", params, {level: isKnown ? "info" : "warning"});
}

/** Reports whether the user's prices for a reference region apply to a region near it that has its own list prices. */
function checkUnappliedPrices({cost, plan: {scenario}, book, catalog}: PriceCheckInput) {
  return scenario.regions.flatMap((region) => {
    const {priceRegion: own, origin} = mapToPriceRegion(region, book) ?? {};
    const reference = mapToReferenceRegion(region, book)?.priceRegion;
    const used = findPriceRegionMapping(cost.places, region.name)?.priceRegion;
    if (!used || !own || !reference || origin === "set" || !hasPricesOnlyFor(reference, own, {book, scenario}))
      return [];

    const params = {region: region.name, own, reference};
    return createNotice(catalog, `price-region-overrides/${used === reference ? "applied" : "unapplied"}`, params);
  });
}

/** Reports the instance types that no source lists in their region. */
function checkUnlistedInstances({cost, plan, catalog}: PriceCheckInput) {
  const types = cost.lines.flatMap((line) => {
    const price = line.kind === "compute" ? findBorrowedPrice(line, plan.scenario, catalog)?.price : undefined;
    return price?.isUnlisted ? `${price.item} in ${price.region}` : [];
  });
  return types.length > 0 && createNotice(catalog, "unlisted-instances", {types: unique(types)});
}

const unique = (names: readonly string[]) => [...new Set(names)];

/** Reports overrides of unknown price IDs. Overrides for other providers' price books are allowed and ignored. */
function checkUnknownPrices({plan: {scenario}, book, catalog}: PriceCheckInput) {
  const others = priceBookIds.filter((id) => id !== book.id);
  const prices = Object.keys(scenario.prices).filter(
    (id) => !isOverridablePrice(book, id) && !others.some((other) => id.startsWith(`${other}/`))
  );
  return prices.length > 0 && createNotice(catalog, "unknown-price", {prices, book: book.id});
}

/** Reports chargeback rates that price nothing. */
function checkUnusedRates({plan: {scenario}, book, catalog}: PriceCheckInput) {
  const {vcpu, memory, disk} = chargebackRateIds;
  if (paysChargebackRates(scenario, book) || ![vcpu, memory, disk].some((id) => scenario.prices[id])) return undefined;
  return createNotice(catalog, `chargeback-not-used/${usesExistingHosts(scenario) ? "disk" : "hosts"}`, {
    isInCloud: scenario.priceBook !== "onprem"
  });
}

function checkOverriddenPrices({cost, book, catalog}: PriceCheckInput) {
  if (book.customName)
    return createNotice(catalog, "prices-changed/own", {
      book: book.customName,
      changed: cost.changedPrices || undefined
    });
  return cost.changedPrices > 0 && createNotice(catalog, "prices-changed/some", {changed: cost.changedPrices});
}

/**
 * Returns a function that turns one kind of instance selection warning (`code`) into a single message naming all
 * affected BOM lines. For example, "ephemeral-etcd" warns that etcd is on local disks.
 */
function createFitWarningCheck(
  code: InstanceTypesChosenForBomLine["warnings"][number],
  buildParams = (lines: string[], _: TraceablePlanCost): MessageParams => ({lines})
) {
  return ({cost, catalog}: PriceCheckInput) => {
    const lines = cost.fits.flatMap(({warnings, lineId}) => (warnings.includes(code) ? lineId : []));
    return lines.length > 0 && createNotice(catalog, code, buildParams(lines, cost));
  };
}

function checkMixedDates({cost, catalog}: PriceCheckInput) {
  const computeLines = cost.lines.filter(({kind}) => kind === "compute");
  const dates = Array.from(
    group(computeLines, ({region}) => region),
    ([, lines]) => formatList(unique(lines.map(({asOf}) => asOf ?? "undated")).sort())
  );
  const different = unique(dates).sort();
  return different.length > 1 && createNotice(catalog, "mixed-dates/regions", {dates: different.join("; ")});
}

/**
 * Reports the percentage of the cost that rests on estimated prices: on-premises defaults, prices from third parties
 * and prices derived from other prices.
 */
function checkEstimatedPrices({cost, book, catalog}: PriceCheckInput) {
  const total = toNumberBranchingOnSamples(cost.month.plan);
  const estimated = listEstimatedCostLines(cost.lines);
  const share = sum(estimated, ({month}) => toNumberBranchingOnSamples(month.plan)) / total;
  if (!(share > 0)) return undefined;

  const upfrontShare =
    sum(estimated, ({upfront}) => toNumberBranchingOnSamples(upfront?.plan ?? 0)) /
    toNumberBranchingOnSamples(cost.upfront.plan);
  const quoted = estimated.filter(({priceId}) => !findPrice(book, priceId)?.ratioOf);
  return createNotice(catalog, `estimated-prices/${book.id === "onprem" ? "own" : "book"}`, {
    share: formatPercent(share),
    ...(upfrontShare > 0 && {atStart: formatPercent(upfrontShare)}),
    quoted: quoted.length > 0,
    undated: quoted.some(({asOf}) => asOf === null),
    derived: quoted.length < estimated.length
  });
}

/** Returns only the cost lines that use an estimated price. Costs that the user entered do not count as estimates. */
function listEstimatedCostLines<Line extends TraceableCostLine>(lines: readonly Line[]): Line[] {
  return lines.filter(hasEstimatedPrice);
}

/** Only a price book's prices have an ID. */
const hasEstimatedPrice = ({priceKind, priceId}: Pick<TraceableCostLine, "priceKind" | "priceId">): boolean =>
  priceKind === "estimate" && priceId !== "";

type RegionalCost = Pick<TraceablePlanCost, "places" | "lines">;

/**
 * Lists the regions that run management plane VMs, each with the price book region whose prices it uses. VMs of
 * fleet-wide services such as Thanos count toward the scenario's first region.
 */
export function listPriceRegionsInUse({places, lines}: RegionalCost): TraceablePlanCost["places"] {
  const regionsWithVms = new Set(lines.flatMap(({lineId, region}) => (lineId ? [region] : [])));
  return places.filter(
    ({region}, index) => regionsWithVms.has(region) || (index === 0 && regionsWithVms.has(GLOBAL_REGION))
  );
}

/**
 * Returns a sentence warning that some region names were not recognized, so the default cloud region's prices were
 * used. Returns "" if there are none. The scenario's placeholder region name is ignored.
 */
export function describeRegionsUsingDefaultPrices(cost: RegionalCost, catalog: Catalog): string {
  const [unnamed] = scenarioFields.regions.default;
  const guessed = listPriceRegionsInUse(cost).filter(
    ({region, origin}) => origin === "default" && region !== unnamed?.name
  );
  const regions = guessed.map(({region}) => region);
  return guessed[0] ? formatMessage(catalog, "guessed-prices", {regions, priceRegion: guessed[0].priceRegion}) : "";
}

type DatedPrice = Pick<TraceableCostLine, "priceId" | "asOf">;

/** Labels an estimated price. Hardware prices change within months, so theirs include the date. */
export function describeEstimatedPrice(line: DatedPrice & Pick<TraceableCostLine, "kind" | "priceKind">): string {
  if (!hasEstimatedPrice(line)) return "";
  const isDated = line.asOf !== null && (line.kind === "server" || line.kind === "drives");
  return isDated ? `Estimated price as of ${formatPriceDateRange([line])}` : "Estimated price";
}

/**
 * Formats the month, or range of months, in which the cost lines' prices were recorded. Returns "undated" if unknown.
 */
export function formatPriceDateRange(lines: readonly DatedPrice[]): string {
  const priced = lines.filter(({priceId}) => priceId);
  const dates = priced
    .flatMap(({asOf}) => asOf ?? [])
    .sort()
    .map((date) => (/^\d{4}-\d{2}/.test(date) ? formatMonthAndYear(`${date.slice(0, 7)}-01`) : date));
  const undated = priced.some(({asOf}) => asOf === null);
  const first = dates[0];
  const last = dates.at(-1);
  if (first === undefined || last === undefined) return "undated";
  return `${first === last ? first : `${first} to ${last}`}${undated ? " (some sources give no date)" : ""}`;
}

/** Warns if built-in prices stand in for the price book that a scenario names. */
export function checkOwnBook({ownBook}: Pick<Scenario, "ownBook">, catalog: Catalog): Notice | undefined {
  const isMissing = ownBook && catalog.prices && !catalog.prices.customName;
  return isMissing ? createNotice(catalog, "own-book-missing", {book: ownBook}) : undefined;
}
