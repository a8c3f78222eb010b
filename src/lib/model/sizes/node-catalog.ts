// Lists the node sizes that a plan can order, and rounds a required size up to one of them.

import {greatest, min, sort} from "d3-array";
import type {Formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  branchOnModelValues,
  createValueCitingScenarioField,
  createValueCitingTableCell,
  figure,
  type ModelValue,
  type Operand,
  toNumberFromOneSample
} from "../../common/engine/value.js";
import {getModelParameterRow, getModelParameterValue, getRuleFraction} from "../../inputs/catalog/lookup.js";
import {getPriceTablePath, type PriceBook} from "../../inputs/catalog/price-books.js";
import type {InstanceTypeRow} from "../../inputs/catalog/price-schemas.js";
import {findPriceTiers} from "../../inputs/catalog/regional-prices.js";
import type {FieldKey, Scenario} from "../../inputs/scenario/fields.js";
import {findPoolSettings, toDiskGB} from "../../inputs/scenario/pool-choices.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {
  hasChargebackPrices,
  listCustomVmSizes,
  type NodeShape,
  parseNodeShape,
  standardVmSizes,
  type VmSize
} from "../../inputs/scenario/vm-sizes.js";
import type {BomComponentRole} from "../../inputs/tiers/registry.js";
import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {ChosenNodeSize, HardwareChoice} from "../base/bill.js";
import {nodeGroupSizeFieldLabels} from "../base/guide.js";
import {cacheInPlanner, type SettingsContext} from "../base/planner.js";
import {findPriceRegion} from "../base/price-regions.js";
import {type CpuAndMemory, type CpuOrMemoryKey, mapCpuAndMemory} from "../base/resources.js";
import {listAllowedInstanceTypes} from "./instance-families.js";

/** The sizes that automatic node pools are chosen from. */
export interface NodeCatalog {
  /** The sizes that can be ordered, cheapest first, or `undefined` if a node can have any size. */
  readonly sizes: readonly VmSize[] | undefined;
  /** The largest node that can be ordered. */
  readonly largest: CpuAndMemory;
  /** The VM sizes or instance types that can be ordered, cheapest first. It is empty if nodes have no fixed sizes. */
  readonly offers: readonly NodeOffer[];
  /** The offers for nodes that run etcd, whose cores are neither shared nor overcommitted. */
  readonly dedicatedOffers: readonly NodeOffer[];
  /** The size of a platform worker, unless a pod needs more. */
  readonly standardWorker: CpuAndMemory;
  /** Returns the cheapest size that meets a requirement, or the largest size if none does. */
  readonly roundUp: (label: string, required: CpuAndMemory<Operand>) => CpuAndMemory<Operand>;
}

/** A size that can be ordered. */
export interface NodeOffer extends NodeShape {
  readonly instanceType?: string;
  readonly sharedCores?: boolean;
  /** The list price, in a unit that serves only to compare offers. */
  readonly price: number;
}

const catalogSettingKeys = [
  "priceBook",
  "hosts",
  "bareMetal",
  "basis",
  "architecture",
  "vmSizes",
  "instanceFamilies"
] as const;

type CatalogContext = SettingsContext<(typeof catalogSettingKeys)[number]>;

/** Without prices, one vCPU counts as this much memory. It is the ratio of the weights that allocate host cost. */
const GIB_PER_VCPU = 7.5;

/** A vCPU that is not overcommitted occupies this many times the cores of another, at the default overcommit ratios. */
const DEDICATED_VCPU_FACTOR = 2;

const weigh = ({vcpu, memoryGiB}: NodeShape): number => GIB_PER_VCPU * vcpu + memoryGiB;

export const getNodeCatalog = cacheInPlanner(catalogSettingKeys, (context): NodeCatalog => {
  const instances = listInstanceTypes(context);
  const limit = findLargestAvailableNode(instances, context);
  const sizes = listOrderableSizes(
    mapCpuAndMemory((key) => toNumberFromOneSample(limit[key])),
    context
  );
  const largestSize = sizes && findLargest(sizes);

  const largest = largestSize ? citeSize("Largest VM size", "vmSizes", largestSize) : limit;
  const roundUp = sizes ? createSizeLookup(sizes) : createIntegerRounding(limit);
  // VMs on new servers cost what the servers do, whatever their chargeback price.
  const buysServers = context.scenario.priceBook === "onprem" && context.scenario.hosts === "new";
  const isPriced = hasChargebackPrices(context.scenario.vmSizes) && !buysServers;
  const gibPerVcpu = buysServers ? getModelParameterRow(context.catalog, "server-gib-per-vcpu").value : GIB_PER_VCPU;
  const priceSize = (size: VmSize) => (isPriced ? (size.usdPerMonth ?? 0) : gibPerVcpu * size.vcpu + size.memoryGiB);
  const offers = sizes
    ? sort(
        sizes.map((size) => ({...size, price: priceSize(size)})),
        ({price}) => price
      )
    : instances;
  const standardWorker = findStandardWorker(sizes ?? sort(instances, weigh), context);
  const withDisks = isPriced ? offers : addDiskCost(offers, standardWorker, context);
  const dedicatedPremium = sizes && !isPriced ? (DEDICATED_VCPU_FACTOR - 1) * gibPerVcpu : 0;
  const dedicatedOffers = sort(
    withDisks.flatMap((offer: NodeOffer) =>
      offer.sharedCores ? [] : {...offer, price: offer.price + dedicatedPremium * offer.vcpu}
    ),
    ({price}) => price
  );
  return {
    sizes,
    offers: withDisks,
    dedicatedOffers,
    largest,
    roundUp,
    standardWorker
  };
});

/** Adds the cost of the disk that every node has, whatever its size. A chargeback price already includes it. */
function addDiskCost(
  offers: readonly NodeOffer[],
  standardWorker: CpuAndMemory,
  {catalog}: CatalogContext
): NodeOffer[] {
  const standard = offers.find((offer) =>
    holds(
      offer,
      mapCpuAndMemory((key) => toNumberFromOneSample(standardWorker[key]))
    )
  );
  const disk = getRuleFraction(catalog, "node-disk-cost") * (standard?.price ?? 0);
  return offers.map((offer) => ({...offer, price: offer.price + disk}));
}

/** Returns the largest available node: the largest VM size, or the largest allowed instance type. */
export const getMaxNodeSize = (context: CatalogContext): CpuAndMemory => getNodeCatalog(context).largest;

/** Returns the threads and memory that each bare-metal node has to itself, or `undefined` if nodes are VMs. */
export function getBareMetalSize({
  scenario,
  serverSize
}: SettingsContext<"bareMetal" | "priceBook" | "hosts"> & {readonly serverSize?: NodeShape | undefined}):
  | CpuAndMemory
  | undefined {
  return serverSize && usesBareMetalNodes(scenario) ? citeSize("Bare-metal server", "server", serverSize) : undefined;
}

const findLargest = <Size extends NodeShape>(sizes: readonly Size[]) =>
  greatest(sizes, (a, b) => a.memoryGiB - b.memoryGiB || a.vcpu - b.vcpu);

export const holds = (size: NodeShape, required: NodeShape) =>
  size.vcpu >= required.vcpu - 1e-9 && size.memoryGiB >= required.memoryGiB - 1e-9;

/** Presents a node size as a value that comes from a scenario field. */
export const citeSize = (label: string, field: FieldKey, size: NodeShape): CpuAndMemory =>
  mapCpuAndMemory((key) =>
    createValueCitingScenarioField(
      field,
      `${label}: ${nodeGroupSizeFieldLabels[key].name}`,
      nodeGroupSizeFieldLabels[key].unit,
      size[key]
    )
  );

function listOrderableSizes(limit: NodeShape, {scenario}: CatalogContext): readonly VmSize[] | undefined {
  // A bare-metal node is a whole server, whatever size it requires.
  if (usesBareMetalNodes(scenario)) return undefined;

  // Clouds have instance types instead, and the NKP scaling guide has sizes of its own.
  const custom = listCustomVmSizes(scenario.vmSizes);
  const isStandard =
    !scenario.vmSizes.length && scenario.priceBook === "onprem" && !getSizingMethodTraits(scenario).usesScaleTiers;
  const sizes = isStandard ? standardVmSizes.filter((size) => holds(limit, size)) : custom;
  if (!sizes.length) return undefined;
  return sort(
    sizes,
    ({usdPerMonth = 0}) => usdPerMonth,
    weigh,
    ({vcpu}) => vcpu
  );
}

/**
 * Lists the allowed instance types by on-demand price in the price book's default region, so that neither regional prices nor
 * a discount change the design. The list is empty on premises and without prices.
 */
function listInstanceTypes({scenario, catalog: {prices: book}}: CatalogContext): (InstanceTypeRow & NodeOffer)[] {
  if (book?.id !== scenario.priceBook) return [];

  const prices = indexListPrices(book, book.regions.find(({isDefault}) => isDefault)?.region);
  const offers = listAllowedInstanceTypes(book, scenario).map((shape) => ({
    ...shape,
    instanceType: shape.instance,
    price: (prices.get(shape.instance) ?? Number.POSITIVE_INFINITY) * (1 - shape.sustainedUse)
  }));
  return sort(offers, ({price}) => price);
}

/** Returns the on-demand price of each instance type that a region sells. */
function indexListPrices(book: PriceBook, region = "all"): ReadonlyMap<string, number> {
  const rows = book.shapes
    .flatMap(({instance}) => findPriceTiers(book, region, instance, "on-demand"))
    .filter(({isUnlisted}) => !isUnlisted);
  return new Map(rows.map(({item, usd}) => [item, usd]));
}

const listUnsoldTypes = memoize((book: PriceBook, region: string | undefined): readonly string[] => {
  const prices = indexListPrices(book, region);
  return book.shapes.flatMap(({instance}) => (prices.has(instance) ? [] : instance));
});

/** Lists the instance types that a region of the fleet does not sell. */
export function listTypesNotSoldIn(
  region: string,
  {scenario, catalog: {prices: book}}: SettingsContext<"regions" | "priceBook" | "prices" | "approved">
): readonly string[] {
  return book?.id === scenario.priceBook && book.shapes.length
    ? listUnsoldTypes(book, findPriceRegion(region, {book, scenario}))
    : [];
}

function findLargestAvailableNode(
  instances: readonly (InstanceTypeRow & NodeOffer)[],
  {scenario, catalog}: CatalogContext
): CpuAndMemory {
  const {priceBook, instanceFamilies} = scenario;
  if (priceBook === "onprem")
    return {
      vcpu: getModelParameterValue(catalog, "largest-vcpu-onprem"),
      memoryGiB: getModelParameterValue(catalog, "largest-memory-onprem")
    };

  const inFamilies = instanceFamilies.length ? findLargest(instances) : undefined;
  const largest = inFamilies ?? catalog.largestInstances[priceBook];
  return mapCpuAndMemory((key) => createValueCitingTableCell(getPriceTablePath(priceBook, "shapes"), largest, key));
}

/** Returns the first of `sizes` that holds a standard worker, so that workers are counted at the size that they have. */
function findStandardWorker(sizes: readonly NodeShape[], {scenario, catalog}: CatalogContext): CpuAndMemory {
  const preferred = {
    vcpu: getModelParameterValue(catalog, "worker-vcpu"),
    memoryGiB: relaxMemoryFloor(getModelParameterValue(catalog, "worker-memory"), {scenario})
  };
  const shape = mapCpuAndMemory((key) => toNumberFromOneSample(preferred[key]));
  const bought = sizes.find((size) => holds(size, shape)) ?? findLargest(sizes);
  if (!bought || (holds(shape, bought) && holds(bought, shape))) return preferred;
  return citeSize("Standard worker", scenario.vmSizes.length ? "vmSizes" : "instanceFamilies", bought);
}

/** A size within this fraction of a minimum has the same nominal size, as 16,000 MiB and 16 GiB do. */
const NOMINAL_SIZE_FRACTION = 0.95;

/** Lowers a minimum memory (GiB) to that of a VM size of the user's that nominally meets it. Never pass it a load. */
export function relaxMemoryFloor(
  floor: ModelValue,
  {scenario}: {readonly scenario: Pick<Scenario, "vmSizes">}
): ModelValue {
  if (!scenario.vmSizes.length) return floor;

  const sizes = listCustomVmSizes(scenario.vmSizes).map(({memoryGiB}) => memoryGiB);
  const nominal = branchOnModelValues(
    (gib) => min(sizes.filter((size) => size < gib && size >= NOMINAL_SIZE_FRACTION * gib)),
    floor
  );
  return nominal === undefined
    ? floor
    : createValueCitingScenarioField("vmSizes", "Your VM size within 5% of the minimum memory", "GiB", nominal);
}

function createIntegerRounding(largest: CpuAndMemory): NodeCatalog["roundUp"] {
  return (label, required) =>
    mapCpuAndMemory(
      (key) => figure(`${label}: ${nodeGroupSizeFieldLabels[key].name}`, nodeGroupSizeFieldLabels[key].unit)`
        min(ceil({required size}${required[key]}), {largest node size}${largest[key]})`
    );
}

function createSizeLookup(sizes: readonly VmSize[]): NodeCatalog["roundUp"] {
  const formulas = mapCpuAndMemory((key) => createVmSizeLookupFormula(key, sizes));
  return (label, {vcpu, memoryGiB}) =>
    mapCpuAndMemory((key) => {
      const {name, unit} = nodeGroupSizeFieldLabels[key];
      return figure(`${label}: ${name}`, unit, formulas[key], vcpu, memoryGiB);
    });
}

/** Creates the formula for a property of the first of `sizes` that is large enough, or else of the largest. */
export function createVmSizeLookupFormula(key: CpuOrMemoryKey | "usdPerMonth", sizes: readonly VmSize[]): Formula {
  const property = {vcpu: "vCPU", memoryGiB: "memory", usdPerMonth: "price"}[key];
  return {
    prose: "looked-up",
    names: ["required vCPU", "required memory"],
    format: (vcpu, memoryGiB) => `${property} of the cheapest VM size with at least ${vcpu} vCPU and ${memoryGiB} GiB`,
    apply: (vcpu, memoryGiB) => (sizes.find((size) => holds(size, {vcpu, memoryGiB})) ?? findLargest(sizes))?.[key] ?? 0
  };
}

/**
 * Resolves a size that the user typed: a shape such as "8x32", the name of one of their VM sizes, or an instance type.
 * Returns `undefined` if nothing has that name.
 */
export function findNodeSize(
  text: string,
  {scenario, catalog}: SettingsContext<"vmSizes" | "priceBook">
): ChosenNodeSize | undefined {
  const isNamed = (name: string | undefined) => name?.toLowerCase() === text.toLowerCase();
  const shape = parseNodeShape(text) ?? listCustomVmSizes(scenario.vmSizes).find(({name}) => isNamed(name));
  if (shape) return {vcpu: shape.vcpu, memoryGiB: shape.memoryGiB};

  const types = catalog.prices?.id === scenario.priceBook ? catalog.prices.shapes : [];
  const type = types.find(({instance}) => isNamed(instance));
  return type && {vcpu: type.vcpu, memoryGiB: type.memoryGiB, instanceType: type.instance};
}

/** Returns the hardware that the user chose for a pool in a region, or `undefined` if the pool is automatic. */
export function findHardwareChoice(
  role: BomComponentRole,
  region: string,
  context: SettingsContext<"pools" | "vmSizes" | "priceBook">,
  place = region
): HardwareChoice | undefined {
  const settings = findPoolSettings(context.scenario.pools, role, region, place);
  if (!settings) return undefined;

  const size = settings.size && findNodeSize(settings.size, context);
  return {
    ...(settings.count && {count: settings.count}),
    ...(size && {size}),
    ...(settings.disk && {diskGB: toDiskGB(settings.disk)})
  };
}
